//! Generates exam-style practice questions from simulated runs.
//!
//! A [`Kind`] and a seed determine one [`Question`]. The seed first picks a *case*, such as "the candidate's log is
//! longer but ends in an older term", so that the right answers are spread over the choices. Random runs are then
//! simulated until that case occurs. The case selects the explanation, but the answer always comes from the engine.
//!
//! Questions about the logs of a whole Raft cluster work differently: their logs are generated at random, and the
//! solver in `consensus_position` answers them.

mod ben_or;
mod ben_or_log;
mod broadcast;
mod floodset;
mod floodset_log;
mod histories;
mod lamport;
mod leader_change;
mod moment;
mod networks;
mod paxos;
mod pbft;
mod positions;
mod question;
mod quorums;
mod raft;
mod raft_logs;
mod run;
mod valence;
pub mod words;

pub use question::{Cell, Mistake, Question, Row, Table};

use crate::topics::{TOPICS, Topic};
use consensus_simulation::simulation::Random;

pub use question::Posed;

/// Generates the question for `seed`, together with the cluster state that it shows.
pub fn pose(kind: &Kind, seed: u64) -> Option<Posed> {
    (kind.generate)(&mut Random::stream(seed, 0))
}

/// A kind of practice question, with its generator.
#[derive(Debug)]
pub struct Kind {
    /// The identifier that URLs and lesson files use.
    pub id: &'static str,
    /// The title of its [`Topic`].
    pub topic: &'static str,
    pub title: &'static str,
    /// A one-sentence description.
    pub about: &'static str,
    generate: fn(&mut Random) -> Option<Posed>,
}

impl Eq for Kind {}

impl PartialEq for Kind {
    fn eq(&self, other: &Kind) -> bool {
        self.id == other.id
    }
}

/// All kinds of question, grouped by topic.
pub const KINDS: &[Kind] = &[
    broadcast::FIFO,
    broadcast::CAUSAL,
    histories::ORDERS,
    lamport::DELIVER,
    floodset::ROUND,
    floodset_log::EPOCH,
    networks::MODEL,
    quorums::GROUP,
    raft::VOTE,
    raft::ELECTABLE,
    paxos::ACCEPT,
    paxos::VALUE,
    paxos::CHOSEN,
    valence::VALENCE,
    ben_or::STEP,
    ben_or_log::ROUND,
    raft::APPEND,
    raft::COMMIT,
    raft_logs::POSSIBLE,
    raft_logs::SAFE,
    leader_change::MULTI_PAXOS,
    leader_change::ZAB,
    leader_change::VR,
    histories::LINEARIZABLE,
    pbft::VOTES,
];

impl Kind {
    /// Returns the kind with this id.
    pub fn find(id: &str) -> Option<&'static Kind> {
        KINDS.iter().find(|kind| kind.id == id)
    }

    /// Returns the kinds of a topic, which may have none.
    pub fn of(topic: &Topic) -> impl Iterator<Item = &'static Kind> {
        KINDS.iter().filter(|kind| kind.topic == topic.title)
    }

    /// Returns the topic that this kind belongs to.
    pub fn topic(&self) -> &'static Topic {
        TOPICS.iter().find(|topic| topic.title == self.topic).expect("a kind names a topic")
    }

    /// Generates the question for `seed`, which is the same on every platform. Returns `None` if no run was suitable.
    pub fn question(&self, seed: u64) -> Option<Question> {
        pose(self, seed).map(|posed| posed.question)
    }
}

/// How many random runs are tried for one case before moving on to the next case.
const ATTEMPTS_PER_CASE: usize = 60;

/// Picks one of `cases` at random, and repeats `attempt` until it returns a question. Falls back to the other cases if
/// it never does. A case that is listed twice is picked twice as often.
fn find_question<Case: Copy, Found: Into<Posed>>(
    random: &mut Random,
    cases: &[Case],
    attempt: impl Fn(&mut Random, Case) -> Option<Found>,
) -> Option<Posed> {
    let first = random.below(cases.len() as u64) as usize;
    for case in cases.iter().cycle().skip(first).take(cases.len()) {
        if let Some(found) = (0..ATTEMPTS_PER_CASE).find_map(|_| attempt(random, *case)) {
            return Some(found.into());
        }
    }
    None
}
