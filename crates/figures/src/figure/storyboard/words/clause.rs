//! A change in words.

use super::names::{doing, entries, name, nodes, quoted, span, values};
use crate::figure::storyboard::change::{Change, NAMED, Placed};
use crate::figure::storyboard::snapshot::Snapshot;
use consensus_engine::protocol::NodeSet;
use consensus_engine::session::describe;
use consensus_engine::simulation::{Event, EventKind, World};
use consensus_stage::claims::log::Election;
use consensus_stage::english::{self, are, count, have, joined, number};
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::origin::{has_chosen_step, keeps_chosen_entries};
use consensus_stage::state::run;
use consensus_stage::state::violation::{BrokenGuarantee, Disagreement};
use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// Returns the commands of a person that are committed at these positions.
pub fn among(positions: &RangeInclusive<u64>, snapshot: &Snapshot) -> Vec<Placed> {
    let own = snapshot.own_commands();
    let found = snapshot
        .entries()
        .filter(|(_, place, entry)| positions.contains(place) && entry.is_committed() && own.contains(&entry.name));
    let found: BTreeMap<u64, &Rc<str>> = found.map(|(_, place, entry)| (place, &entry.name)).collect();
    found.into_iter().map(|(place, own)| (place, own.clone())).collect()
}

/// Names the commands of a person after a stretch of entries.
fn with(own: &[Placed]) -> String {
    let named: Vec<String> = own.iter().map(|(place, own)| format!("{} as entry\u{a0}{place}", quoted(own))).collect();
    if named.is_empty() { String::new() } else { format!(", with {}", joined(&named)) }
}

pub fn clause(change: &Change, snapshot: &Snapshot) -> String {
    let Snapshot { world, cluster, picture, .. } = snapshot;
    let protocol = world.scenario().protocol;
    let doing = |who: &NodeSet, verb| doing(*who, verb, world);
    let is_or_are = |many: bool| if many { "are" } else { "is" };
    match change {
        Change::Faults(events) => faults(events, world),
        Change::Partitioned(sides) => match sides[..] {
            [_] => "the network is whole".to_owned(),
            [_, smaller] => format!("{} {} cut off from the rest", english::nodes(smaller), are(smaller)),
            _ => format!("the network splits into {} sides", number(sides.len())),
        },
        Change::Lie(liars) => doing(liars, ["turns Byzantine", "turn Byzantine"]),
        Change::Leads { node, .. } if cluster.epoch_word.is_empty() => {
            format!("{node} becomes {}", protocol.leader_word())
        }
        Change::Leads { node, epoch } => {
            format!("{node} becomes {} of {}\u{a0}{epoch}", protocol.leader_word(), cluster.epoch_word)
        }
        Change::StepDown(leaders) => doing(leaders, ["steps down", "step down"]),
        Change::NoWinner(epochs) => match epochs[..] {
            [epoch] => format!("nobody wins {}\u{a0}{epoch}", cluster.epoch_word),
            [one, other] => format!("nobody wins {}s {one} and\u{a0}{other}", cluster.epoch_word),
            _ => format!("{} elections fail", number(epochs.len())),
        },
        Change::Skipped { epoch, primary } => {
            format!(
                "{}\u{a0}{epoch} fails, because its {} {primary} is down",
                cluster.epoch_word,
                protocol.leader_word()
            )
        }
        Change::LastMessages { node, reached, missed } => match (english::nodes(*reached), english::nodes(*missed)) {
            (reached, _) if missed.is_empty() => format!("{node}’s last messages still reach {reached}"),
            (_, missed) if reached.is_empty() => format!("{node}’s last messages do not reach {missed}"),
            (reached, missed) => format!("{node}’s last messages reach {reached}, but not {missed}"),
        },
        Change::Asked { node, value }
            if matches!(picture, Picture::Orders(_)) && snapshot.entries().any(|(.., own)| own.name == *value) =>
        {
            format!("{node} broadcasts {}", quoted(value))
        }
        Change::Asked { node, value } => format!("a client sends {} to {node}", quoted(value)),
        Change::Equivocation { position, versions } => {
            let version =
                |(command, nodes): &(Rc<str>, NodeSet)| format!("{} to {}", quoted(command), english::nodes(*nodes));
            format!(
                "as entry\u{a0}{position}, a Byzantine node gives {}",
                versions.iter().map(version).collect::<Vec<_>>().join(", but ")
            )
        }
        Change::Among { nodes, values: own } => {
            let own: Vec<String> = own.iter().map(|own| quoted(own)).collect();
            format!("{} {}", doing(nodes, ["delivers", "deliver"]), own.join(" before "))
        }
        Change::Round(round) => format!("{}\u{a0}{round} begins", cluster.epoch_word),
        Change::Toss(nodes) => doing(nodes, ["tosses a coin", "toss coins"]),
        Change::Stale { nodes, entries: own } => {
            format!("{} the uncommitted {}", doing(nodes, ["still has", "still have"]), entries(own))
        }
        Change::Undelivered(own) => format!("no node has delivered {}", values(own, "waiting messages")),
        Change::Committed(own) => match &among(own, snapshot)[..] {
            [entry] if own.start() == own.end() => format!("{} is committed", entries(std::slice::from_ref(entry))),
            named => {
                let verb = is_or_are(own.start() < own.end());
                format!("{} {verb} committed{}", span(*own.start(), *own.end()), with(named))
            }
        },
        Change::Forget(nodes) => {
            doing(nodes, ["loses its log, which was only in memory", "lose their logs, which were only in memory"])
        }
        // In a view change, a replica keeps only what it is prepared for. The new view restores a chosen entry from those.
        Change::Lose { nodes, entries: own, was_final: true }
            if protocol.tolerates_liars() && keeps_chosen_entries(world) =>
        {
            let verb = ["drops its unprepared copy", "drop their unprepared copies"];
            format!("{} of {}", doing(nodes, verb), entries(own))
        }
        Change::ProposesAgain { leader, entries: own } => {
            format!("{leader} must propose the chosen {} again", entries(own))
        }
        Change::Lose { nodes, entries: own, was_final } => {
            let which = if *was_final { "" } else { "the uncommitted " };
            let is_down = nodes.iter().all(|node| !world.up().contains(node));
            format!(
                "{} {which}{}",
                doing(nodes, if is_down { ["loses", "lose"] } else { ["drops", "drop"] }),
                entries(own)
            )
        }
        Change::CatchUp(nodes) => doing(nodes, ["catches up", "catch up"]),
        Change::Promised { proposer, ballot, nodes } if nodes.iter().all(|node| node == *proposer) => {
            format!("{proposer} begins ballot\u{a0}{ballot}")
        }
        Change::Promised { proposer, ballot, nodes } => {
            format!("{} {proposer}’s ballot\u{a0}{ballot}", doing(nodes, ["promises", "promise"]))
        }
        Change::Adopts { proposer, value, wanted } => {
            format!("{proposer} wanted {} but proposes {}, which a promise reported", name(wanted), name(value))
        }
        Change::Accepted { proposer, ballot, nodes, value, chosen } => {
            let outcome = if *chosen { ", so it is chosen" } else { "" };
            format!("{} {} in {proposer}’s ballot {ballot}{outcome}", doing(nodes, ["accepts", "accept"]), name(value))
        }
        Change::Gain { nodes, values: own } => {
            let (verb, noun) = match picture {
                Picture::Orders(_) => (["delivers", "deliver"], "messages"),
                Picture::Votes(_) => (["takes", "take"], "estimates"),
                Picture::Lists => (["gets", "get"], "entries"),
                _ => (["gets", "get"], "values"),
            };
            let what = match picture {
                _ if own.is_empty() => {
                    format!("{} {noun}", if matches!(picture, Picture::Orders(_)) { "several" } else { "new" })
                }
                Picture::Votes(_) => format!("the estimate {}", own.join(", then ")),
                _ => values(own, noun),
            };
            format!("{} {what}", doing(nodes, verb))
        }
        Change::Decide { nodes, value } => format!("{} {}", doing(nodes, ["decides", "decide"]), name(value)),
        Change::Violated(property) => match BrokenGuarantee::of(world).and_then(|broken| broken.disagreement) {
            Some(Disagreement { place, sides: [(one, first), (other, second)], .. }) if *picture == Picture::Lists => {
                format!(
                    "{one} has committed {} as entry\u{a0}{place}, but {other} has committed {}",
                    quoted(&first),
                    quoted(&second)
                )
            }
            _ => format!("{property} is violated"),
        },
        Change::Open { nodes: holders, entries: own, chosen } => {
            let (verb, only) = (is_or_are(own.len() > 1), if holders.len() == 1 { "only " } else { "" });
            let commands = snapshot.own_commands();
            let named: Vec<Placed> =
                own.iter().filter(|(_, name)| own.len() > 1 && commands.contains(name)).cloned().collect();
            let named = with(&named) + if named.is_empty() { "" } else { "," };
            let status = open_status(*chosen, *holders, own.len(), snapshot);
            format!("{}{named} {verb} {only}on {}, {status}", entries(own), nodes(*holders, world))
        }
        Change::Lack { nodes: who, values: own } => {
            format!("{} {} not delivered {}", nodes(*who, world), have(*who), values(own, "messages"))
        }
        Change::HoldsBack(node, note) => format!("{node} {}", english::lower(note.trim_end_matches('.'))),
    }
}

/// Describes `count` entries that `holders` have and no node has committed.
fn open_status(is_chosen: bool, holders: NodeSet, count: usize, snapshot: &Snapshot) -> String {
    let Snapshot { world, cluster, .. } = snapshot;
    let protocol = world.scenario().protocol;
    if is_chosen {
        return "and chosen, although no node knows that yet".to_owned();
    }
    if !has_chosen_step(protocol) {
        return "not committed".to_owned();
    }
    if cluster.need.is_none_or(|need| holders.len() < need) {
        return "not chosen".to_owned();
    }
    let epoch = cluster.epoch_word;
    let (them, their) = if count == 1 { ("it", "its") } else { ("them", "their") };
    let durably = if holders.iter().any(|node| world.writing(node)) { "durably " } else { "" };
    let reason = if protocol.tolerates_liars() {
        format!("too few replicas are {durably}prepared")
    } else if matches!(snapshot.election(), Some(Election::Votes { .. })) {
        format!("no majority has {durably}stored {them} in {their} own {epoch}")
    } else {
        format!("no quorum has {durably}accepted {them} in one {epoch}")
    };
    format!("but not chosen ({reason})")
}

/// Names faults of one kind.
fn faults(events: &[Event], world: &World) -> String {
    let struck: NodeSet = events.iter().map(|event| event.node).collect();
    let messages = |fate: &str| format!("{} {fate}", count(events.len(), "message is", "messages are"));
    let one = |event: &Event| match event.kind {
        EventKind::Slow if event.data == 0 && event.node == event.peer => format!("{} is no longer slow", event.node),
        EventKind::Slow if event.data == 0 => {
            format!("the link from {} to {} is no longer slow", event.node, event.peer)
        }
        _ => describe(world, event),
    };
    let each: Vec<String> = events.iter().map(one).collect::<IndexSet<_>>().into_iter().collect();
    match (events[0].kind, events) {
        (EventKind::Crash, _) => doing(struck, ["crashes", "crash"], world),
        (EventKind::Start, _) => doing(struck, ["restarts", "restart"], world),
        (EventKind::Pause, _) => doing(struck, ["is paused", "are paused"], world),
        (EventKind::Resume, _) => doing(struck, ["resumes", "resume"], world),
        (EventKind::Heal, _) => "the network heals".to_owned(),
        (EventKind::Cut, [one, back]) if (one.node, one.peer) == (back.peer, back.node) => {
            format!("the link between {} is cut", english::nodes(struck))
        }
        (EventKind::Drop, [first, _, ..])
            if events.iter().all(|own| (own.peer, own.aux) == (first.peer, first.aux)) =>
        {
            format!(
                "{}’s {} to {} is dropped",
                first.peer,
                run::message_kind(world, first.aux).name,
                english::nodes(struck)
            )
        }
        (EventKind::Drop, [_, _, _, ..]) => messages("dropped"),
        (EventKind::Delay, [_, _, _, ..]) => messages("delayed"),
        (EventKind::Duplicate, [_, _, _, ..]) => messages("duplicated"),
        (EventKind::Cut, [_, _, _, ..]) => format!("{} one-way links are cut", number(each.len())),
        _ if each.len() > NAMED => format!("{}, and {} more of that kind", each[0], number(each.len() - 1)),
        _ => joined(&each),
    }
}
