//! Space–time diagrams, which show each node as a line and each message as an arrow. This file computes the facts for
//! their captions: how a command was committed ([`Confirmation`]), and statistics of the run ([`Summary`]).
//!
//! ```text
//! milestones ─┬─ columns ──────────┬─ drawing
//! transcript ─┴─ content → layout ─┘
//! ```
//!
//! `milestones` and `transcript` read the run. `columns` lays it out with one column per round of messages, and
//! `layout` along an axis of time or events. `diagram` chooses what the web page shows, and `episodes` divides a run
//! into parts that each fit one printed figure.

pub mod axis;
pub(crate) mod barrier;
mod clock_view;
pub mod clock_words;
pub mod clocks;
pub(crate) mod columns;
pub mod commits;
pub(crate) mod content;
pub mod diagram;
pub(crate) mod episodes;
pub mod layout;
pub(crate) mod leaderless;
mod mark_text;
pub mod markers;
pub(crate) mod milestones;
pub(crate) mod rounds;
pub(crate) mod story;
pub(crate) mod transcript;
pub mod words;

use crate::spacetime::rounds::{Round, Rounds};
use consensus_engine::session::Session;
use consensus_narration::events::detail::EventDetail;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::state::node_log::NodeLog;
use consensus_views::state::{origin, run};

/// How a command was committed.
#[derive(Clone, Debug, PartialEq)]
pub struct Confirmation {
    /// The command's short name, such as "A3".
    pub name: String,
    /// The node that committed it.
    pub(crate) leader: NodeId,
    /// The other nodes whose acknowledgements had arrived by then.
    pub acknowledged: NodeSet,
    /// Whether the command is the value of a single-decree protocol, as opposed to a log entry.
    pub(crate) decides: bool,
    /// How many nodes the leader knew to have stored the command at the commit, including itself.
    pub have: usize,
    /// The number of cluster members.
    pub(crate) nodes: usize,
    /// How many messages were answered later, or never.
    pub(crate) late: usize,
    /// The time from the first message to the commit, µs.
    pub(crate) took: u64,
    /// The event in which the leader broadcast the command.
    pub round: u32,
    /// The time of that broadcast, in µs.
    pub from: u64,
    /// The time of the last reply or of the commit, whichever is later, in µs.
    pub to: u64,
    /// The rule by which it was committed.
    pub(crate) rule: Option<&'static str>,
}

/// How far before a commit its broadcast is searched for, in µs.
const SEARCH_BEFORE_US: u64 = 1_500_000;
/// How far after a commit late replies are searched for, in µs.
const SEARCH_AFTER_US: u64 = 250_000;

impl Confirmation {
    /// Explains the commit in the event that `detail` describes. Returns `None` if the event commits nothing, or if no
    /// single round (a broadcast and its replies) accounts for the commit.
    pub fn of(session: &Session, detail: &EventDetail) -> Option<Confirmation> {
        // Only some protocols are known to commit in one round led by one node, and a Byzantine node's commit proves
        // nothing.
        let protocol = session.scenario().protocol;
        if origin::commits_all_to_all(protocol)
            || origin::is_javascript(protocol)
            || session.scenario().setup().has_byzantine_nodes()
        {
            return None;
        }
        let trace = session.head().trace();
        let event = detail.number;
        let at = trace.events.get(event as usize)?.at;
        let rounds = rounds_around(session, at);
        // Find the first broadcast of the command that this event commits. `news` excludes retransmissions.
        let round = rounds.all().iter().find(|round| round.news() && round.confirmed == Some(event))?;
        if protocol.problem == Problem::Replication && !is_committed_directly(session, round, event) {
            return None;
        }

        let start_us = trace.events.get(round.event as usize)?.at;
        let messages = round.messages.iter().filter_map(|id| trace.messages.get(*id as usize));
        let answers: Vec<_> = messages.filter_map(|message| rounds.answer(session, message)).collect();
        let time_of = |event: u32| trace.events.get(event as usize).map(|event| event.at);
        let in_time = answers.iter().filter(|answer| answer.message.ended <= event);
        let acknowledgements = in_time.clone().filter(|answer| answer.acknowledges());
        let acknowledged: NodeSet = acknowledgements.map(|answer| answer.message.from).collect();

        let problem = protocol.problem;
        // The leader counts towards its own quorum.
        let have = acknowledged.len() + 1;
        let world = session.at(event);
        let nodes = world.members().len();
        // This round may lack a quorum, because some nodes stored the command in an earlier round.
        let is_quorum = (world.quorum()..=nodes).contains(&have);
        if !is_quorum || acknowledged.is_empty() || problem == Problem::Broadcast {
            return None;
        }

        let last_answer_us = answers.iter().filter_map(|answer| time_of(answer.message.ended)).max().unwrap_or(at);
        Some(Confirmation {
            name: round.label(),
            leader: round.from,
            acknowledged,
            decides: problem == Problem::Consensus,
            have,
            nodes,
            late: round.messages.len() - in_time.count(),
            took: at - start_us,
            round: round.event,
            from: start_us,
            to: last_answer_us.max(at),
            rule: detail.rule,
        })
    }
}

/// Returns whether the sender of `round` committed in the event `commit` by counting that round's replies. If the round
/// or its last entry is from an earlier epoch (term), the entry was instead committed indirectly by a later one.
fn is_committed_directly(session: &Session, round: &Round, commit: u32) -> bool {
    let epoch = |world: &World| world.cluster().summary(round.from).map(|summary| summary.epoch);
    let sent = session.at(round.event + 1);
    let committed = session.at(commit + 1);
    let Some(log) = NodeLog::of(&committed, round.from) else { return false };
    let deliveries = committed.application(round.from).delivered.iter().rev();
    let mut of_commit = deliveries.take_while(|delivery| delivery.event == commit);
    let delivery = of_commit.find(|delivery| round.commands.last() == Some(&delivery.command));
    let entry_epoch = delivery.and_then(|delivery| log.entry(delivery.position)).map(|entry| entry.epoch);
    epoch(&sent) == epoch(&committed) && entry_epoch == epoch(&committed)
}

/// Returns whether the protocol is randomised like Ben-Or's: nodes count only the first messages of each round, and
/// toss coins between rounds.
pub(crate) fn tosses_coins(world: &World) -> bool {
    consensus_views::protocols::view(world.scenario().protocol).narration.coin_rounds.is_some()
}

/// Returns the event in which the entry at the log index `position` was first committed.
pub fn confirmed_at(session: &Session, position: u64) -> Option<u32> {
    let mut commits = session.head().account().commits().iter();
    commits.rfind(|commit| commit.first.index == position).map(|commit| commit.first.event)
}

/// Statistics about the leaders and crashes of a run so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Summary {
    /// How many times a node became the leader; `None` if the protocol has no leader, or a node is Byzantine.
    pub leaders: Option<usize>,
    /// The nodes that have been the leader.
    pub led: NodeSet,
    pub crashes: usize,
    /// The longest period without a leader since the first election, in µs.
    pub longest_gap: u64,
    /// The time so far, µs.
    pub(crate) now: u64,
}

impl Summary {
    /// Returns what has happened up to the newest event.
    pub fn of(session: &Session) -> Summary {
        let world = session.head();
        let gaps = leaderless::from_leadership(world, 0, world.now());
        // The period before the first election does not count as a gap.
        let first = world.leaderships().get(0).map_or(u64::MAX, |leadership| leadership.from);
        let knows_leaders =
            run::is_log(world) && !origin::may_be_leaderless(world) && world.byzantine_nodes().is_empty();
        Summary {
            leaders: knows_leaders.then(|| world.leaderships().len()),
            led: world.leaderships().iter().map(|leadership| leadership.node).collect(),
            crashes: world.account().faults().filter(|(_, fault)| fault.kind == EventKind::Crash).count(),
            longest_gap: gaps.iter().filter(|(from, _)| *from >= first).map(|(from, to)| to - from).max().unwrap_or(0),
            now: world.now(),
        }
    }
}

/// Reads the rounds shortly before and after the time `at`, in µs.
fn rounds_around(session: &Session, at: u64) -> Rounds {
    let trace = session.head().trace();
    let events_until = |at: u64| trace.events.partition_point(|event| event.at <= at) as u32;
    let mut rounds = Rounds::default();
    rounds.read(session, events_until(at.saturating_sub(SEARCH_BEFORE_US)), events_until(at + SEARCH_AFTER_US));
    rounds
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_views::setup;

    #[test]
    fn a_commit_is_explained_by_a_quorum_of_three_of_five() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(2 * setup::OPENING_US, 100_000);
        let mut seen = 0;
        for position in 3..9 {
            let event = confirmed_at(&session, position).expect("it is committed");
            let detail = EventDetail::of(&session, event).unwrap();
            let found = Confirmation::of(&session, &detail).expect("a round has brought it");
            assert_eq!((found.have, found.nodes, found.late), (3, 5, 2), "{found:?}");
            assert_eq!(detail.quorum.unwrap().0.len(), 3);
            assert!(found.took > 10_000 && found.took < 100_000 && found.to >= found.from + found.took, "{found:?}");
            assert_eq!(found.rule, Some("commitIndex ← N"));
            seen += 1;
        }
        assert_eq!(seen, 6);
        assert_eq!(Summary::of(&session).leaders, Some(1));
    }
}
