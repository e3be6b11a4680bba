//! Describes in English what actually happened in a run, so that a learner can see why a goal was not met.
//!
//! For the goal "n0 is the leader", the description might be "n1 leads in term 2". Where possible, this module builds
//! the condition that does hold, and reuses its wording through `Condition::in_words`.

use super::{Evaluator, applied_commands, describe_temporal, holds, searched};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::diagnosis::diagnose;
use consensus_simulation::english;
use consensus_simulation::scenario::condition::{Condition, List, Lists, NodeState, Which};
use consensus_simulation::scenario::condition_words::measured;
use consensus_simulation::simulation::{EventKind, World};

/// The maximum number of subconditions that one description covers.
const MAX_CLAUSES: usize = 4;

/// Describes the actual state of whatever `condition` tests, as a clause without a full stop: "n1 leads in term 2".
pub fn actual(condition: &Condition, world: &World) -> String {
    let nodes = NodeId::all(usize::from(world.scenario().nodes));
    let met = holds(condition, world);
    match condition {
        Condition::All(parts) | Condition::Any(parts) => describe_parts(parts, met, world),
        Condition::Not(part) => actual(part, world),
        Condition::Over { .. } | Condition::Lasting { .. } if super::is_unknown(condition, world) => {
            "that is not known, because a search gave up".to_owned()
        }
        Condition::Over { .. } if condition.is_at_ms() => format!("the run is at {}", measured(world.now())),
        // For "never", "always" and the like, describe the state that settled the result.
        Condition::Over { time, condition, from_us, to_us } => {
            match describe_temporal::decisive_moment(*time, condition, *from_us, *to_us, world) {
                Some((at, world_then)) => format!("at {}, {}", measured(at), actual(condition, &world_then)),
                None => describe_temporal::describe_undecided(*time, condition, *from_us, *to_us, world),
            }
        }
        Condition::Lasting { condition: inner, held, for_us, .. } => {
            describe_temporal::describe_longest_interval(condition, inner, *held, *for_us, world)
        }
        Condition::Leader { .. } => {
            let epoch_word = world.scenario().protocol.epoch_word();
            let leads = |node| Some(format!("{node} leads in {epoch_word} {}", world.leadership(node)?.epoch));
            let leaders: Vec<String> = nodes.filter_map(leads).collect();
            if leaders.is_empty() { "no node leads".to_owned() } else { leaders.join(" and ") }
        }
        Condition::Node { state: NodeState::Paused, .. } => {
            describe_nodes(nodes.filter(|node| world.paused(*node)).collect(), "paused")
        }
        Condition::Node { .. } => describe_nodes(nodes.filter(|node| !world.up().contains(*node)).collect(), "down"),
        Condition::Has { node, list, value, position } => {
            let holders: NodeSet =
                nodes.filter(|node| super::has_value(world, *node, *list, value, *position)).collect();
            let at = position.map_or(String::new(), |position| format!(" at position {position}"));
            let only = if met || holders.is_empty() { "" } else { "only " };
            let subject =
                format!("{only}{} {}", english::nodes(holders), if holders.len() > 1 { "have" } else { "has" });
            match (list, node) {
                (List::Decided, Which::One(_) | Which::Any) if holders.is_empty() => describe_decisions(world),
                (List::Decided, _) => format!("{subject} decided {value}"),
                (List::Delivered, _) => format!("{subject} delivered {value}{at}"),
                (List::Logged, _) => format!("{subject} logged {value}{at}"),
            }
        }
        Condition::Lists(Lists::Equal) if !met => "the nodes have not all delivered the same commands".to_owned(),
        Condition::Lists(Lists::Differ) if !met => {
            "no two nodes have delivered different commands at one position".into()
        }
        Condition::Lists(_) => condition.in_words(),
        Condition::Property { name, .. } => match searched::status(world, name.text()) {
            Some(status) => Condition::Property { name: *name, status }.in_words(),
            None => format!("{} is not checked in this protocol", name.text()),
        },
        Condition::Network { .. } => Condition::Network { whole: world.network().is_fully_connected() }.in_words(),
        Condition::Stalled(_) => match diagnose(world) {
            Some(diagnosis) => Condition::Stalled(Some(diagnosis.cause.name().to_owned())).in_words(),
            None => "the run is not stalled".to_owned(),
        },
        Condition::Broken(_) => describe_broken_assumptions(world),
        Condition::Possible(value) if searched::possible(world, value).is_none() => {
            format!("the search for a way to decide {value} gives up")
        }
        Condition::Possible(value) if !met => format!("the search finds no way to decide {value}"),
        Condition::Possible(_) => condition.in_words(),
        Condition::Number { of, .. } => {
            let crashes = world.trace().events.iter().filter(|event| event.kind == EventKind::Crash).count() as u64;
            let number = Evaluator::new(world, &mut Vec::new(), crashes).measure(*of);
            Condition::Number { of: *of, min: number, max: number }.in_words()
        }
    }
}

/// Describes the subconditions that explain the overall result: those whose own result equals `met`.
fn describe_parts(parts: &[Condition], met: bool, world: &World) -> String {
    let mut clauses: Vec<String> = Vec::new();
    for part in parts.iter().filter(|part| holds(part, world) == met) {
        if clauses.len() == MAX_CLAUSES {
            break;
        }
        let clause = actual(part, world);
        if !clauses.contains(&clause) {
            clauses.push(clause);
        }
    }
    clauses.join(", and ")
}

fn describe_broken_assumptions(world: &World) -> String {
    let mut clauses: Vec<String> =
        world.timing_breaches().into_iter().map(|breach| breach.assumption.breach().to_owned()).collect();
    let too_many_byzantine = world.too_many_byzantine().map(|assumption| assumption.breach);
    let no_honest_quorum = world.no_honest_quorum().map(|assumption| assumption.breach);
    clauses.extend(too_many_byzantine.or(no_honest_quorum).map(str::to_owned));
    let recorded = world.ledger().broken().iter();
    clauses.extend(recorded.map(|breach| Condition::Broken(Some(breach.assumption)).in_words()));
    if clauses.is_empty() { "no assumption is broken".to_owned() } else { clauses.join(" and ") }
}

/// Returns a clause such as "n1 is down".
fn describe_nodes(nodes: NodeSet, state: &str) -> String {
    format!("{} {} {state}", english::nodes(nodes), if nodes.len() > 1 { "are" } else { "is" })
}

fn describe_decisions(world: &World) -> String {
    let decided = |node| {
        let (_, command) = applied_commands(world, node).next()?;
        Some(format!("{node} has decided {}", world.values().show(command.value)))
    };
    let clauses: Vec<String> = NodeId::all(usize::from(world.scenario().nodes)).filter_map(decided).collect();
    if clauses.is_empty() { "no node has decided".to_owned() } else { clauses.join(" and ") }
}
