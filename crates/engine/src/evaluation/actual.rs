//! What is the case in a run, for people whose goal is not met.

use super::{Moment, commands, holds, past, searched};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::diagnosis::{diagnose, names};
use consensus_simulation::scenario::condition::{Condition, List, Lists, NodeState, Which};
use consensus_simulation::scenario::condition_words::measured;
use consensus_simulation::simulation::{EventKind, World};

/// The greatest number of parts of a condition on which a sentence reports.
const CLAUSES: usize = 4;

/// Says how the things stand that `condition` speaks of, as a clause without a full stop: "n1 leads in term 2".
pub fn actual(condition: &Condition, world: &World) -> String {
    let all = NodeId::all(usize::from(world.scenario().nodes));
    let met = holds(condition, world);
    match condition {
        Condition::All(parts) | Condition::Any(parts) => {
            let mut clauses: Vec<String> = Vec::new();
            for clause in parts.iter().filter(|part| holds(part, world) == met).map(|part| actual(part, world)) {
                if clauses.len() == CLAUSES {
                    break;
                }
                if !clauses.contains(&clause) {
                    clauses.push(clause);
                }
            }
            clauses.join(", and ")
        }
        Condition::Not(part) => actual(part, world),
        Condition::Over { .. } | Condition::Lasting { .. } if super::is_unknown(condition, world) => {
            "that is not known, because a search gave up".to_owned()
        }
        Condition::Over { .. } if condition.moment().is_some() => format!("the run is at {}", measured(world.now())),
        Condition::Over { time, condition, from_us, to_us } => {
            match past::decisive_moment(*time, condition, *from_us, *to_us, world) {
                Some((at, then)) => format!("at {}, {}", measured(at), actual(condition, &then)),
                None => past::undecided(*time, condition, *from_us, *to_us, world),
            }
        }
        Condition::Lasting { condition: inner, held, for_us, .. } => {
            past::lasting(condition, inner, *held, *for_us, world)
        }
        Condition::Leader { .. } => {
            let word = world.scenario().protocol.epoch_word();
            let leads = |node| Some(format!("{node} leads in {word} {}", world.leadership(node)?.epoch));
            let leaders: Vec<String> = all.filter_map(leads).collect();
            if leaders.is_empty() { "no node leads".to_owned() } else { leaders.join(" and ") }
        }
        Condition::Node { state: NodeState::Paused, .. } => {
            are(all.filter(|node| world.paused(*node)).collect(), "paused")
        }
        Condition::Node { .. } => are(all.filter(|node| !world.up().contains(*node)).collect(), "down"),
        Condition::Has { node, list, value, position } => {
            let has = |node| super::has(world, node, *list, value, *position);
            let holders: NodeSet = all.filter(|node| has(*node)).collect();
            let at = position.map_or(String::new(), |position| format!(" at position {position}"));
            let only = if met || holders.is_empty() { "" } else { "only " };
            let subject = format!("{only}{} {}", names(holders), if holders.len() > 1 { "have" } else { "has" });
            match (list, node) {
                (List::Decided, Which::One(_) | Which::Any) if holders.is_empty() => decisions(world),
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
        Condition::Network { .. } => Condition::Network { whole: world.network().whole() }.in_words(),
        Condition::Stalled(_) => match diagnose(world) {
            Some(diagnosis) => Condition::Stalled(Some(diagnosis.cause.to_owned())).in_words(),
            None => "the run is not stalled".to_owned(),
        },
        Condition::Broken(_) => {
            let broken = world.ledger().broken().iter();
            let broken = broken.map(|breach| Condition::Broken(Some(breach.assumption)).in_words());
            let timing = world.timing_breaches().into_iter().map(|breach| breach.assumption.breach().to_owned());
            let liars = world.too_many_liars().map(|own| own.breach).or(world.no_honest_quorum().map(|own| own.breach));
            let broken: Vec<String> = timing.chain(liars.map(str::to_owned)).chain(broken).collect();
            if broken.is_empty() { "no assumption is broken".to_owned() } else { broken.join(" and ") }
        }
        Condition::Possible(value) if searched::possible(world, value).is_none() => {
            format!("the search for a way to decide {value} gives up")
        }
        Condition::Possible(value) if !met => format!("the search finds no way to decide {value}"),
        Condition::Possible(_) => condition.in_words(),
        Condition::Number { of, .. } => {
            let crashes = world.trace().events.iter().filter(|event| event.kind == EventKind::Crash).count() as u64;
            let number = Moment::of_world(world, &mut Vec::new(), crashes).number(*of);
            Condition::Number { of: *of, least: number, most: number }.in_words()
        }
    }
}

fn are(nodes: NodeSet, state: &str) -> String {
    format!("{} {} {state}", names(nodes), if nodes.len() > 1 { "are" } else { "is" })
}

fn decisions(world: &World) -> String {
    let decided =
        |node| Some(format!("{node} has decided {}", world.values().show(commands(world, node).next()?.1.value)));
    let all: Vec<String> = NodeId::all(usize::from(world.scenario().nodes)).filter_map(decided).collect();
    if all.is_empty() { "no node has decided".to_owned() } else { all.join(" and ") }
}
