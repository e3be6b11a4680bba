//! The topics of the built-in course, by which practice questions, scenarios and challenges are grouped and filtered.

mod shipped;
pub mod words;

use consensus_engine::learning::Challenge;
use consensus_protocols::protocol::{Problem, SettingValue, liars};
use consensus_simulation::scenario::{Scenario, Scheduler, library};

/// A subject of the course, such as quorums or leader election.
#[derive(Debug, PartialEq, Eq)]
pub struct Topic {
    /// The identifier that URLs use.
    pub id: &'static str,
    pub title: &'static str,
    /// The id of the built-in lesson that teaches the topic.
    pub lesson: &'static str,
}

const fn topic(id: &'static str, title: &'static str, lesson: &'static str) -> Topic {
    Topic { id, title, lesson }
}

pub(crate) const ORDER: Topic = topic("order", "FIFO, causal and total order", "the-answer-came-first");
pub(crate) const ROUNDS: Topic = topic("rounds", "Synchronous rounds", "rounds");
pub(crate) const NETWORKS: Topic = topic("networks", "Network models", "three-networks");
pub(crate) const QUORUMS: Topic = topic("quorums", "Quorums", "how-many-may-crash");
pub(crate) const ELECTIONS: Topic = topic("elections", "Leader election", "electing-a-leader");
const RECOVERY: Topic = topic("recovery", "Crash-recovery", "crash-and-recovery");
pub(crate) const PAXOS: Topic = topic("paxos", "Paxos", "paxos");
pub(crate) const FLP: Topic = topic("flp", "FLP and randomisation", "never-wrong-never-done");
pub(crate) const COMMITTING: Topic = topic("committing", "Logs and commits", "what-committed-means");
pub(crate) const LEADER_CHANGE: Topic = topic("leader-change", "Leader change", "same-crash-four-protocols");
pub(crate) const CLIENTS: Topic = topic("clients", "What clients see", "what-the-client-knows");
pub(crate) const BYZANTINE: Topic = topic("liars", "Byzantine faults and PBFT", "a-log-with-a-liar");

/// All topics, in the order of the course.
pub const TOPICS: &[Topic] =
    &[ORDER, ROUNDS, NETWORKS, QUORUMS, ELECTIONS, RECOVERY, PAXOS, FLP, COMMITTING, LEADER_CHANGE, CLIENTS, BYZANTINE];

/// Returns the topic with this id.
pub fn find(id: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.id == id)
}

/// Returns the topics of a scenario. `name` is its name in the [`library`].
pub fn of_scenario(name: &str, scenario: &Scenario) -> Vec<&'static Topic> {
    TOPICS.iter().filter(|topic| implies_topic(scenario, topic) || shipped::has_scenario(topic, name)).collect()
}

/// Returns the topics of a challenge. A lecturer's own challenge has only those that its scenario implies, if any.
pub fn of_challenge(challenge: &Challenge) -> Vec<&'static Topic> {
    let Challenge { id, scenario, .. } = challenge;
    TOPICS.iter().filter(|topic| implies_topic(scenario, topic) || shipped::has_challenge(topic, id)).collect()
}

/// Returns whether the scenario's protocol, variant, scheduler or number of Byzantine nodes implies `topic`.
fn implies_topic(scenario: &Scenario, topic: &Topic) -> bool {
    let is_protocol_topic = match consensus_views::protocols::view(scenario.protocol).topic {
        Some(id) => topic.id == id,
        None => *topic == ORDER && scenario.protocol.problem == Problem::Broadcast,
    };
    let enables_byzantine_nodes =
        |(name, value): &(&str, SettingValue)| *name == liars::LIARS.name && *value != SettingValue::Integer(0);
    // A deliberately broken variant has the topics of the built-in scenario that demonstrates its bug.
    let bug_scenario = library::bug(scenario.protocol.id, scenario.variant);
    is_protocol_topic
        || (*topic == BYZANTINE && scenario.settings.iter().any(enables_byzantine_nodes))
        || (*topic == FLP && scenario.network.scheduler == Scheduler::Adversary)
        || bug_scenario.is_some_and(|bug| shipped::has_scenario(topic, bug.stem))
}
