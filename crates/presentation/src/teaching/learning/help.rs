//! Hints in steps, and the solution after them.

use super::course::Activity;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::help::Help;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::{Action, Count, FOLLOWER, LEADER, Pattern, Scenario, Verb};
use consensus_engine::session::Session;
use consensus_stage::{english, interventions};

pub use super::course::Helped;

/// The next help on offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offer {
    FirstHint,
    NextHint,
    Solution,
}

/// A step of the solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// What to do, as an instruction.
    pub text: String,
    /// The number of events before it.
    pub event: u32,
}

impl Activity {
    /// Returns the author's help, or `None` on a page of a lesson that has no tasks.
    pub fn help(&self) -> Option<&Help> {
        match self {
            Activity::Lesson(progress) => {
                matches!(progress.exercise(), Exercise::Tasks { .. }).then(|| &progress.current().help)
            }
            Activity::Challenge(attempt) => Some(&attempt.challenge.help),
        }
    }

    /// Returns the hints that the learner has taken.
    pub fn hints(&self) -> &[String] {
        self.help().map_or(&[], |help| &help.hints[..self.helped().hints.min(help.hints.len())])
    }

    /// Returns the next help on offer: each hint in turn, and then the solution unless the author withholds it.
    pub fn offer(&self) -> Option<Offer> {
        let (help, Helped { hints, watching }) = (self.help()?, self.helped());
        match hints {
            _ if watching => None,
            taken if taken >= help.hints.len() => (!help.withhold_solution).then_some(Offer::Solution),
            0 => Some(Offer::FirstHint),
            _ => Some(Offer::NextHint),
        }
    }

    /// Returns the run of the author's solution, with its cursor before the first step. An impossible challenge has none.
    /// An error is one sentence.
    pub fn solution(&self) -> Result<Option<Session>, String> {
        let (mut solved, opening) = match self {
            Activity::Lesson(progress) => {
                (progress.lesson.solved(progress.step)?, progress.lesson.open(progress.step)?)
            }
            Activity::Challenge(attempt) => match attempt.challenge.solution {
                Solution::Steps(_) => (Session::open(attempt.challenge.solved()?)?, Some(attempt.challenge.open()?)),
                Solution::Impossible { .. } => return Ok(None),
            },
        };
        let opening = opening.map_or(0, |session| session.world().events());
        let first = solved.interventions().first().map_or(opening, |first| first.event as u32);
        solved.seek(opening.min(first));
        Ok(Some(solved))
    }
}

/// Returns the steps of a solution that [`Activity::solution`] has returned.
pub fn moves(session: &Session) -> Vec<Move> {
    let (head, scenario) = (session.head(), session.scenario());
    let moves = session.interventions().iter().filter_map(|intervention| {
        let Action::Step(verb) = &intervention.action else { return None };
        let event = intervention.event as u32;
        let mut text = instruction(verb, scenario)?;
        if !head.network().manual() {
            let at = head.trace().events.get(event as usize)?.at;
            text = format!("At {}: {}", english::short_seconds(at), english::lower(&text));
        }
        Some(Move { text, event })
    });
    moves.collect()
}

/// Says what a step of a script does, as an instruction. An expectation does nothing.
pub(crate) fn instruction(verb: &Verb, scenario: &Scenario) -> Option<String> {
    let messages = |pattern, count| messages(pattern, count, scenario);
    let time = |us: &u64| english::short_seconds(*us);
    Some(match verb {
        Verb::Propose { node, value } | Verb::ProposeOnce { node, value } => {
            format!("Write “{value}” to {}", name(node))
        }
        Verb::Crash { node } => format!("Crash {}", name(node)),
        Verb::Restart { node, disk_lost: false } => format!("Restart {}", name(node)),
        Verb::Restart { node, disk_lost: true } => format!("Restart {} with an empty disk", name(node)),
        Verb::Pause { node } => format!("Pause {}", name(node)),
        Verb::Resume { node } => format!("Resume {}", name(node)),
        Verb::Partition { groups } => {
            let named = |node: &NodeId| groups.iter().any(|group| group.contains(*node));
            let rest: NodeSet = NodeId::all(scenario.nodes.into()).filter(|node| !named(node)).collect();
            let side = |group: NodeSet| group.iter().map(|node| name(&node)).collect::<Vec<_>>().join(" ");
            let sides: Vec<_> = groups.iter().copied().chain((!rest.is_empty()).then_some(rest)).map(side).collect();
            format!("Partition the network: {}", sides.join(" | "))
        }
        Verb::Cut { from, to } => format!("Cut the link from {} to {}", name(from), name(to)),
        Verb::Join { from, to } => format!("Restore the link from {} to {}", name(from), name(to)),
        Verb::Drop { pattern, count } => format!("Drop {}", messages(pattern, count)),
        Verb::Duplicate { pattern, count } => format!("Duplicate {}", messages(pattern, count)),
        Verb::Delay { pattern, count, by_us } => format!("Delay {} by {}", messages(pattern, count), time(by_us)),
        Verb::Deliver { pattern, count } => format!("Deliver {}", messages(pattern, count)),
        Verb::Slow { node, by_us } => format!("Slow {} down by {}", name(node), time(by_us)),
        Verb::SlowLink { from, to, by_us } => {
            format!("Slow the link from {} to {} down by {}", name(from), name(to), time(by_us))
        }
        Verb::Skew { node, .. } => format!("Change the clock of {}", name(node)),
        Verb::Fire { node, timer } => {
            format!("Let the {} timer of {} fire", scenario.protocol.timers().get(usize::from(*timer))?, name(node))
        }
        Verb::Expect { .. } => return None,
        other => interventions::verb(other),
    })
}

fn name(node: &NodeId) -> String {
    match *node {
        LEADER => "the leader".to_owned(),
        FOLLOWER => "a follower".to_owned(),
        node => node.to_string(),
    }
}

/// Names the messages that a step selects: "two Promise messages to n4".
fn messages(pattern: &Pattern, count: &Count, scenario: &Scenario) -> String {
    let kind = pattern.kind.and_then(|kind| scenario.protocol.message_kinds().get(usize::from(kind)));
    let kind = kind.map_or_else(String::new, |kind| format!("{} ", kind.name));
    let mut text = match count {
        Count::Number(1) => format!("the {kind}message"),
        Count::Number(count) => format!("{} {kind}messages", english::number(*count as usize)),
        Count::All => format!("all {kind}messages"),
    };
    text.extend(pattern.from.map(|node| format!(" from {}", name(&node))));
    text.extend(pattern.to.map(|node| format!(" to {}", name(&node))));
    match pattern.skip {
        0 => text,
        1 => format!("{text}, skipping the oldest"),
        skip => format!("{text}, skipping the oldest {}", english::number(skip as usize)),
    }
}
