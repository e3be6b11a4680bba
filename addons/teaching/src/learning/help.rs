//! Helps a learner who is stuck: reveals the author's hints one at a time, and then the solution as a list of
//! instructions.

use super::course::Activity;
use consensus_engine::learning::SolutionError;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::help::Help;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Action, Count, FOLLOWER, LEADER, Pattern, Scenario, Verb};
use consensus_views::{english, interventions};

pub use super::course::Helped;

/// The kind of help that the learner can request next.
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
    /// The number of simulation events before this step.
    pub event: u32,
}

impl Activity {
    /// Returns the author's help, or `None` on a page of a lesson that has no tasks.
    pub fn help(&self) -> Option<&Help> {
        match self {
            Activity::Lesson(progress) => match progress.exercise() {
                Exercise::Tasks { .. } => Some(&progress.current().help),
                _ => None,
            },
            Activity::Challenge(attempt) => Some(&attempt.challenge.help),
        }
    }

    /// Returns the hints revealed so far.
    pub fn hints(&self) -> &[String] {
        let Some(help) = self.help() else { return &[] };
        let revealed = self.helped().hints.min(help.hints.len());
        &help.hints[..revealed]
    }

    /// Returns the next help on offer: each hint in turn, and then the solution unless the author withholds it.
    pub fn offer(&self) -> Option<Offer> {
        let help = self.help()?;
        let helped = self.helped();
        if helped.watching {
            return None;
        }
        if helped.hints < help.hints.len() {
            return Some(if helped.hints == 0 { Offer::FirstHint } else { Offer::NextHint });
        }
        if help.withhold_solution { None } else { Some(Offer::Solution) }
    }

    /// Returns the run of the author's solution, rewound to before its first step, or `None` for an impossible
    /// challenge.
    pub fn solution(&self) -> Result<Option<Session>, SolutionError> {
        let (mut solved, initial) = match self {
            Activity::Lesson(progress) => {
                (progress.lesson.solved(progress.step)?, progress.lesson.open(progress.step)?)
            }
            Activity::Challenge(attempt) => match attempt.challenge.solution {
                Solution::Steps(_) => (Session::open(attempt.challenge.solved()?)?, Some(attempt.challenge.open()?)),
                Solution::Impossible { .. } => return Ok(None),
            },
        };
        let start_event = initial.map_or(0, |session| session.world().events());
        let first_step_event = solved.interventions().first().map_or(start_event, |step| step.event as u32);
        solved.seek(start_event.min(first_step_event));
        Ok(Some(solved))
    }
}

/// Returns the steps of a solution that [`Activity::solution`] has returned.
pub fn moves(session: &Session) -> Vec<Move> {
    let head = session.head();
    let scenario = session.scenario();
    let moves = session.interventions().iter().filter_map(|intervention| {
        let Action::Step(verb) = &intervention.action else { return None };
        let event = intervention.event as u32;
        let mut text = instruction(verb, scenario)?;
        if !head.network().manual() {
            let time_us = head.trace().events.get(event as usize)?.at;
            text = format!("At {}: {}", english::short_seconds(time_us), english::lower(&text));
        }
        Some(Move { text, event })
    });
    moves.collect()
}

/// Phrases a scripted step as an instruction, such as "Crash n2". Returns `None` for an assertion or an unknown timer.
pub(crate) fn instruction(verb: &Verb, scenario: &Scenario) -> Option<String> {
    let messages = |pattern, count| describe_messages(pattern, count, scenario);
    let time = |us: &u64| english::short_seconds(*us);
    Some(match verb {
        Verb::Propose { node, value } | Verb::ProposeOnce { node, value } => {
            format!("Write “{value}” to {}", node_name(node))
        }
        Verb::Crash { node } => format!("Crash {}", node_name(node)),
        Verb::Restart { node, disk_lost: false } => format!("Restart {}", node_name(node)),
        Verb::Restart { node, disk_lost: true } => format!("Restart {} with an empty disk", node_name(node)),
        Verb::Pause { node } => format!("Pause {}", node_name(node)),
        Verb::Resume { node } => format!("Resume {}", node_name(node)),
        Verb::Partition { groups } => format!("Partition the network: {}", describe_partition(groups, scenario)),
        Verb::Cut { from, to } => format!("Cut the link from {} to {}", node_name(from), node_name(to)),
        Verb::Join { from, to } => format!("Restore the link from {} to {}", node_name(from), node_name(to)),
        Verb::Drop { pattern, count } => format!("Drop {}", messages(pattern, count)),
        Verb::Duplicate { pattern, count } => format!("Duplicate {}", messages(pattern, count)),
        Verb::Delay { pattern, count, by_us } => format!("Delay {} by {}", messages(pattern, count), time(by_us)),
        Verb::Deliver { pattern, count } => format!("Deliver {}", messages(pattern, count)),
        Verb::Slow { node, by_us } => format!("Slow {} down by {}", node_name(node), time(by_us)),
        Verb::SlowLink { from, to, by_us } => {
            format!("Slow the link from {} to {} down by {}", node_name(from), node_name(to), time(by_us))
        }
        Verb::Skew { node, .. } => format!("Change the clock of {}", node_name(node)),
        Verb::Fire { node, timer } => {
            format!(
                "Let the {} timer of {} fire",
                scenario.protocol.timers().get(usize::from(*timer))?,
                node_name(node)
            )
        }
        Verb::Expect { .. } => return None,
        other => interventions::verb(other),
    })
}

/// Formats a partition as "n1 n2 | n3". The nodes that are in none of the `groups` form one more group.
fn describe_partition(groups: &[NodeSet], scenario: &Scenario) -> String {
    let is_listed = |node: &NodeId| groups.iter().any(|group| group.contains(*node));
    let unlisted: NodeSet = NodeId::all(scenario.nodes.into()).filter(|node| !is_listed(node)).collect();
    let describe = |group: NodeSet| group.iter().map(|node| node_name(&node)).collect::<Vec<_>>().join(" ");
    let mut sides: Vec<String> = groups.iter().copied().map(describe).collect();
    if !unlisted.is_empty() {
        sides.push(describe(unlisted));
    }
    sides.join(" | ")
}

fn node_name(node: &NodeId) -> String {
    match *node {
        LEADER => "the leader".to_owned(),
        FOLLOWER => "a follower".to_owned(),
        node => node.to_string(),
    }
}

/// Describes the messages that a step selects, such as "two Promise messages to n4".
fn describe_messages(pattern: &Pattern, count: &Count, scenario: &Scenario) -> String {
    let kind = pattern.kind.and_then(|kind| scenario.protocol.message_kinds().get(usize::from(kind)));
    let kind = kind.map_or_else(String::new, |kind| format!("{} ", kind.name));
    let mut text = match count {
        Count::Number(1) => format!("the {kind}message"),
        Count::Number(count) => format!("{} {kind}messages", english::number(*count as usize)),
        Count::All => format!("all {kind}messages"),
    };
    text.extend(pattern.from.map(|node| format!(" from {}", node_name(&node))));
    text.extend(pattern.to.map(|node| format!(" to {}", node_name(&node))));
    match pattern.skip {
        0 => text,
        1 => format!("{text}, skipping the oldest"),
        skip => format!("{text}, skipping the oldest {}", english::number(skip as usize)),
    }
}
