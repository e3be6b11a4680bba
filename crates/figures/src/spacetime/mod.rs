//! Space–time diagrams, and their headlines: how a command was committed, or what has happened so far.
//!
//! ```text
//! milestones ─┬─ columns ──────────┬─ drawing    `diagram` chooses the contents for the page, and `figure` for paper.
//! transcript ─┴─ content → layout ─┘
//! ```
//!
//! `episodes` divides a run into the parts of which a figure shows one.

#[doc(hidden)]
pub mod axis;
pub(crate) mod barrier;
mod clock_view;
pub mod clock_words;
pub mod clocks;
pub(crate) mod columns;
pub mod commits;
pub(crate) mod content;
#[doc(hidden)]
pub mod diagram;
pub(crate) mod episodes;
#[doc(hidden)]
pub mod layout;
pub mod leaderless;
mod mark_text;
#[doc(hidden)]
pub mod markers;
pub(crate) mod milestones;
pub mod rounds;
pub(crate) mod story;
pub(crate) mod transcript;
pub mod words;

pub use crate::released::{history, shapes};

use crate::spacetime::rounds::{Round, Rounds};
use consensus_engine::protocol::{NodeId, NodeSet, Problem};
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, MilestoneKind, World};
use consensus_stage::events::detail::EventDetail;
use consensus_stage::state::node_log::NodeLog;
use consensus_stage::state::{origin, run};

/// How a command was committed.
#[derive(Clone, Debug, PartialEq)]
pub struct Confirmation {
    /// The command as a cell shows it.
    pub name: String,
    /// The node that committed it.
    pub leader: NodeId,
    /// The other nodes whose acknowledgements had arrived by then.
    pub acknowledged: NodeSet,
    /// Whether it is the one value that is decided, and not an entry of a log.
    pub decides: bool,
    /// How many nodes had it by then, as far as that node knew, and how many members there were.
    pub have: usize,
    pub nodes: usize,
    /// How many messages were answered later, or never.
    pub late: usize,
    /// The time from the first message to the commit, µs.
    pub took: u64,
    /// The event in which the round began, the time of its beginning and that of the last answer, µs.
    pub round: u32,
    pub from: u64,
    pub to: u64,
    /// The rule by which it was committed.
    pub rule: Option<&'static str>,
}

/// The time before and after a commit in which its round is searched, µs.
const BEFORE_US: u64 = 1_500_000;
const AFTER_US: u64 = 250_000;

impl Confirmation {
    /// Returns how the command was committed that a node delivered in an event; `None` if there is no such command, or no
    /// single round that brought it.
    pub fn of(session: &Session, detail: &EventDetail) -> Option<Confirmation> {
        // Only some protocols are known to commit in a single round of one node, and a liar's commit does not count.
        let protocol = session.scenario().protocol;
        if origin::commits_all_to_all(protocol) || origin::is_script(protocol) || session.scenario().setup().has_liars()
        {
            return None;
        }
        let trace = session.head().trace();
        let event = detail.number;
        let at = trace.events.get(event as usize)?.at;
        let events_until = |at: u64| trace.events.partition_point(|event| event.at <= at) as u32;
        let mut rounds = Rounds::default();
        rounds.read(session, events_until(at.saturating_sub(BEFORE_US)), events_until(at + AFTER_US));
        let round = rounds.all().iter().find(|round| round.news() && round.confirmed == Some(event))?;
        if protocol.problem == Problem::Replication && !is_counted(session, round, event) {
            return None;
        }
        let begin = trace.events.get(round.event as usize)?.at;
        let messages = round.messages.iter().filter_map(|id| trace.messages.get(*id as usize));
        let answers: Vec<_> = messages.filter_map(|message| rounds.answer(session, message)).collect();
        let ended = |event: u32| trace.events.get(event as usize).map(|event| event.at);
        let in_time = answers.iter().filter(|answer| answer.message.ended <= event);
        let acknowledgements = in_time.clone().filter(|answer| answer.acknowledges());
        let acknowledged: NodeSet = acknowledgements.map(|answer| answer.message.from).collect();
        let problem = session.scenario().protocol.problem;
        let (have, nodes) = (acknowledged.len() + 1, session.at(event).members().len());
        // Some nodes may have it from an earlier round.
        if 2 * have <= nodes || have > nodes || acknowledged.is_empty() || problem == Problem::Broadcast {
            return None;
        }
        Some(Confirmation {
            name: round.label(),
            leader: round.from,
            acknowledged,
            decides: problem == Problem::Consensus,
            have,
            nodes,
            late: round.messages.len() - in_time.count(),
            took: at - begin,
            round: round.event,
            from: begin,
            to: answers.iter().filter_map(|answer| ended(answer.message.ended)).max().unwrap_or(at).max(at),
            rule: detail.rule,
        })
    }
}

/// Returns whether the answers to a round are what its sender counted in the event `commit`. They are not if the round, or its
/// last entry, is from an earlier epoch: a later entry has then committed it.
fn is_counted(session: &Session, round: &Round, commit: u32) -> bool {
    let epoch = |world: &World| world.cluster().summary(round.from).map(|summary| summary.epoch);
    let (sent, committed) = (session.at(round.event + 1), session.at(commit + 1));
    let Some(log) = NodeLog::of(&committed, round.from) else { return false };
    let deliveries = committed.application(round.from).delivered.iter().rev();
    let mut of_commit = deliveries.take_while(|delivery| delivery.event == commit);
    let delivery = of_commit.find(|delivery| round.commands.last() == Some(&delivery.command));
    let entry_epoch = delivery.and_then(|delivery| log.entry(delivery.position)).map(|entry| entry.epoch);
    epoch(&sent) == epoch(&committed) && entry_epoch == epoch(&committed)
}

/// Returns whether the nodes of a run toss coins between rounds in which they act on the first messages only.
pub(crate) fn tosses_coins(world: &World) -> bool {
    consensus_stage::protocols::view(world.scenario().protocol).narration.coin_rounds.is_some()
}

/// Returns the event at which the command at a position was committed first.
pub fn confirmed_at(session: &Session, position: u64) -> Option<u32> {
    let mut milestones = session.head().trace().milestones.iter();
    milestones.rfind(|mark| mark.kind == MilestoneKind::Delivered { position }).map(|mark| mark.event)
}

/// What has happened so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Summary {
    /// How many times a node became the leader; `None` if the protocol has no leader.
    pub leaders: Option<usize>,
    /// The nodes that did.
    pub led: NodeSet,
    pub crashes: usize,
    /// The longest time without a leader after the first one, µs.
    pub longest_gap: u64,
    /// The time so far, µs.
    pub now: u64,
}

impl Summary {
    /// Returns what has happened up to the newest event.
    pub fn of(session: &Session) -> Summary {
        let world = session.head();
        let gaps = leaderless::from_leadership(world, 0, world.now());
        // The first period ends with the first election.
        let first = world.leaderships().get(0).map_or(u64::MAX, |leadership| leadership.from);
        Summary {
            leaders: (run::is_log(world) && !origin::may_be_leaderless(world)).then(|| world.leaderships().len()),
            led: world.leaderships().iter().map(|leadership| leadership.node).collect(),
            crashes: run::faults(world).filter(|(_, fault)| fault.kind == EventKind::Crash).count(),
            longest_gap: gaps.iter().filter(|(from, _)| *from >= first).map(|(from, to)| to - from).max().unwrap_or(0),
            now: world.now(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_stage::setup;

    #[test]
    fn three_of_five_had_it() {
        let mut session = Session::new(setup::opening()).unwrap();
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
