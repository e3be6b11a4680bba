//! Phrases each [`Change`] as an English clause, such as "n1 becomes leader of term 2".
//!
//! The clauses make up the captions of a storyboard, a figure that shows a run as a series of panels. `\u{a0}` is a
//! non-breaking space.
//!
//! The wording depends on the protocol family, which [`Picture`] identifies: a log (`Lists`), a broadcast (`Orders`) or
//! Ben-Or (`Votes`). An entry is *chosen* once it meets the commit condition, and *committed* once a node knows that.

use super::names::{entries, entry_range, name, nodes, quoted, values, with_verb};
use crate::figure::storyboard::change::{Change, IndexedEntry, MAX_NAMED_VALUES};
use crate::figure::storyboard::snapshot::Snapshot;
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{Event, EventKind, World};
use consensus_views::english::{self, are, count, have, joined, number};
use consensus_views::protocols::picture::Picture;
use consensus_views::state::origin::{has_chosen_step, keeps_chosen_entries};
use consensus_views::state::run;
use consensus_views::state::violation::{BrokenGuarantee, Disagreement};
use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// Returns the user's commands that are committed at these log indices.
pub(crate) fn committed_user_commands(indices: &RangeInclusive<u64>, snapshot: &Snapshot) -> Vec<IndexedEntry> {
    let user_commands = snapshot.user_commands();
    let found = snapshot.entries().filter(|(_, index, entry)| {
        indices.contains(index) && entry.is_committed() && user_commands.contains(&entry.name)
    });
    let found: BTreeMap<u64, &Rc<str>> = found.map(|(_, index, entry)| (index, &entry.name)).collect();
    found.into_iter().map(|(index, name)| (index, name.clone())).collect()
}

/// Returns a suffix for a range of entries, such as ", with x=1 as entry 4". It is empty if `commands` is.
fn user_commands_suffix(commands: &[IndexedEntry]) -> String {
    let named: Vec<String> =
        commands.iter().map(|(index, name)| format!("{} as entry\u{a0}{index}", quoted(name))).collect();
    if named.is_empty() { String::new() } else { format!(", with {}", joined(&named)) }
}

/// Describes a change that led to `snapshot`.
pub(crate) fn clause(change: &Change, snapshot: &Snapshot) -> String {
    let Snapshot { world, cluster, picture, .. } = snapshot;
    let protocol = world.scenario().protocol;
    let with_verb = |subject: &NodeSet, verb| with_verb(*subject, verb, world);
    match change {
        Change::Faults(events) => describe_faults(events, world),
        Change::Partitioned(sides) => match sides[..] {
            [_] => "the network is whole".to_owned(),
            [_, smaller] => format!("{} {} cut off from the rest", english::nodes(smaller), are(smaller)),
            _ => format!("the network splits into {} sides", number(sides.len())),
        },
        Change::Equivocate(nodes) => with_verb(nodes, ["turns Byzantine", "turn Byzantine"]),
        Change::Leads { node, .. } if cluster.epoch_word.is_empty() => {
            format!("{node} becomes {}", protocol.leader_word())
        }
        Change::Leads { node, epoch } => {
            format!("{node} becomes {} of {}\u{a0}{epoch}", protocol.leader_word(), cluster.epoch_word)
        }
        Change::StepDown(leaders) => with_verb(leaders, ["steps down", "step down"]),
        Change::NoWinner(epochs) => match epochs[..] {
            [epoch] => format!("nobody wins {}\u{a0}{epoch}", cluster.epoch_word),
            [one, other] => format!("nobody wins {}s {one} and\u{a0}{other}", cluster.epoch_word),
            _ => format!("at least {} elections fail", number(epochs.len())),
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
            if matches!(picture, Picture::Orders(_)) && snapshot.entries().any(|(.., entry)| entry.name == *value) =>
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
        Change::Among { nodes, values: delivered } => {
            let names: Vec<String> = delivered.iter().map(|value| quoted(value)).collect();
            format!("{} {}", with_verb(nodes, ["delivers", "deliver"]), names.join(" before "))
        }
        Change::Round(round) => format!("{}\u{a0}{round} begins", cluster.epoch_word),
        Change::Toss(nodes) => with_verb(nodes, ["tosses a coin", "toss coins"]),
        Change::Stale { nodes, entries: stale } => {
            format!("{} the uncommitted {}", with_verb(nodes, ["still has", "still have"]), entries(stale))
        }
        Change::Undelivered(waiting) => format!("no node has delivered {}", values(waiting, "waiting messages")),
        Change::Committed(range) => match &committed_user_commands(range, snapshot)[..] {
            [entry] if range.start() == range.end() => format!("{} is committed", entries(std::slice::from_ref(entry))),
            user_commands => {
                let verb = is_or_are(range.start() < range.end());
                format!(
                    "{} {verb} committed{}",
                    entry_range(*range.start(), *range.end()),
                    user_commands_suffix(user_commands)
                )
            }
        },
        Change::Forget(nodes) => {
            with_verb(nodes, ["loses its log, which was only in memory", "lose their logs, which were only in memory"])
        }
        // In a view change, a replica keeps only what it is prepared for. The new view restores a chosen entry from
        // those.
        Change::Lose { nodes, entries: lost, was_final: true }
            if protocol.tolerates_byzantine_faults() && keeps_chosen_entries(world) =>
        {
            let verb = ["drops its unprepared copy", "drop their unprepared copies"];
            format!("{} of {}", with_verb(nodes, verb), entries(lost))
        }
        Change::ProposesAgain { leader, entries: chosen } => {
            format!("{leader} must propose the chosen {} again", entries(chosen))
        }
        Change::Lose { nodes, entries: lost, was_final } => {
            let qualifier = if *was_final { "" } else { "the uncommitted " };
            let is_down = nodes.iter().all(|node| !world.up().contains(node));
            format!(
                "{} {qualifier}{}",
                with_verb(nodes, if is_down { ["loses", "lose"] } else { ["drops", "drop"] }),
                entries(lost)
            )
        }
        Change::CatchUp(nodes) => with_verb(nodes, ["catches up", "catch up"]),
        Change::Promised { proposer, ballot, nodes } if nodes.iter().all(|node| node == *proposer) => {
            format!("{proposer} begins ballot\u{a0}{ballot}")
        }
        Change::Promised { proposer, ballot, nodes } => {
            format!("{} {proposer}’s ballot\u{a0}{ballot}", with_verb(nodes, ["promises", "promise"]))
        }
        Change::Adopts { proposer, value, wanted } => {
            format!("{proposer} wanted {} but proposes {}, which a promise reported", name(wanted), name(value))
        }
        Change::Accepted { proposer, ballot, nodes, value, chosen } => {
            let outcome = if *chosen { ", so it is chosen" } else { "" };
            format!(
                "{} {} in {proposer}’s ballot {ballot}{outcome}",
                with_verb(nodes, ["accepts", "accept"]),
                name(value)
            )
        }
        Change::Gain { nodes, values: gained } => describe_gain(*nodes, gained, snapshot),
        Change::Decide { nodes, value } => format!("{} {}", with_verb(nodes, ["decides", "decide"]), name(value)),
        Change::Violated(property) => match BrokenGuarantee::of(world).and_then(|broken| broken.disagreement) {
            Some(Disagreement { index, sides: [(one, first), (other, second)], .. }) if *picture == Picture::Lists => {
                format!(
                    "{one} has committed {} as entry\u{a0}{index}, but {other} has committed {}",
                    quoted(&first),
                    quoted(&second)
                )
            }
            _ => format!("{property} is violated"),
        },
        Change::Open { nodes: holders, entries: pending, chosen } => {
            describe_uncommitted(*holders, pending, *chosen, snapshot)
        }
        Change::Lack { nodes: subject, values: missing } => {
            format!("{} {} not delivered {}", nodes(*subject, world), have(*subject), values(missing, "messages"))
        }
        Change::HoldsBack(node, note) => format!("{node} {}", english::lower(note.trim_end_matches('.'))),
    }
}

fn is_or_are(is_plural: bool) -> &'static str {
    if is_plural { "are" } else { "is" }
}

/// Describes newly gained values, as in "n1 delivers several messages".
fn describe_gain(nodes: NodeSet, gained: &[Rc<str>], Snapshot { world, picture, .. }: &Snapshot) -> String {
    let (verb, noun) = match picture {
        Picture::Orders(_) => (["delivers", "deliver"], "messages"),
        Picture::Votes(_) => (["takes", "take"], "estimates"),
        Picture::Lists => (["gets", "get"], "entries"),
        _ => (["gets", "get"], "values"),
    };
    let object = match picture {
        _ if gained.is_empty() => {
            format!("{} {noun}", if matches!(picture, Picture::Orders(_)) { "several" } else { "new" })
        }
        Picture::Votes(_) => format!("the estimate {}", gained.join(", then ")),
        _ => values(gained, noun),
    };
    format!("{} {object}", with_verb(nodes, verb, world))
}

/// Says where uncommitted entries are, as in "entries 2 and 3 are only on n1, not chosen".
fn describe_uncommitted(holders: NodeSet, pending: &[IndexedEntry], is_chosen: bool, snapshot: &Snapshot) -> String {
    let verb = is_or_are(pending.len() > 1);
    let only = if holders.len() == 1 { "only " } else { "" };
    let mut commands_suffix = String::new();
    if pending.len() > 1 {
        let commands = snapshot.user_commands();
        let from_user: Vec<IndexedEntry> =
            pending.iter().filter(|(_, name)| commands.contains(name)).cloned().collect();
        if !from_user.is_empty() {
            commands_suffix = user_commands_suffix(&from_user) + ",";
        }
    }
    let status = uncommitted_status(is_chosen, holders, pending.len(), snapshot);
    format!("{}{commands_suffix} {verb} {only}on {}, {status}", entries(pending), nodes(holders, &snapshot.world))
}

/// Describes `count` entries that `holders` have and no node has committed.
fn uncommitted_status(is_chosen: bool, holders: NodeSet, count: usize, snapshot: &Snapshot) -> String {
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
    // A quorum holds the entries, so the reader would expect them to be chosen. Name the condition that is not met:
    // that of PBFT, of Raft (Figure 8 of its paper), or of the other protocols.
    let epoch = cluster.epoch_word;
    let (them, their) = if count == 1 { ("it", "its") } else { ("them", "their") };
    let durably = if holders.iter().any(|node| world.writing(node)) { "durably " } else { "" };
    let reason = if protocol.tolerates_byzantine_faults() {
        format!("too few replicas are {durably}prepared")
    } else if protocol.model().restricts_elections {
        format!("no majority has {durably}stored {them} in {their} own {epoch}")
    } else {
        format!("no quorum has {durably}accepted {them} in one {epoch}")
    };
    format!("but not chosen ({reason})")
}

/// Describes one or more faults of the same kind in one clause.
fn describe_faults(events: &[Event], world: &World) -> String {
    let affected: NodeSet = events.iter().map(|event| event.node).collect();
    let messages = |fate: &str| format!("{} {fate}", count(events.len(), "message is", "messages are"));
    // A `Slow` event with a delay (`data`) of 0 ends the slowdown.
    let describe_one = |event: &Event| match event.kind {
        EventKind::Slow if event.data == 0 && event.node == event.peer => format!("{} is no longer slow", event.node),
        EventKind::Slow if event.data == 0 => {
            format!("the link from {} to {} is no longer slow", event.node, event.peer)
        }
        _ => describe(world, event),
    };
    let descriptions: Vec<String> = events.iter().map(describe_one).collect::<IndexSet<_>>().into_iter().collect();
    match (events[0].kind, events) {
        (EventKind::Crash, _) => with_verb(affected, ["crashes", "crash"], world),
        (EventKind::Start, _) => with_verb(affected, ["restarts", "restart"], world),
        (EventKind::Pause, _) => with_verb(affected, ["is paused", "are paused"], world),
        (EventKind::Resume, _) => with_verb(affected, ["resumes", "resume"], world),
        (EventKind::Heal, _) => "the network heals".to_owned(),
        (EventKind::Cut, [one, back]) if (one.node, one.peer) == (back.peer, back.node) => {
            format!("the link between {} is cut", english::nodes(affected))
        }
        // Several copies of one message: `peer` is the sender, and `aux` is the kind of message.
        (EventKind::Drop, [first, _, ..])
            if events.iter().all(|event| (event.peer, event.aux) == (first.peer, first.aux)) =>
        {
            format!(
                "{}’s {} to {} is dropped",
                first.peer,
                run::message_kind(world, first.aux).name,
                english::nodes(affected)
            )
        }
        // Three or more faults are only counted.
        (EventKind::Drop, [_, _, _, ..]) => messages("dropped"),
        (EventKind::Delay, [_, _, _, ..]) => messages("delayed"),
        (EventKind::Duplicate, [_, _, _, ..]) => messages("duplicated"),
        (EventKind::Cut, [_, _, _, ..]) => format!("{} one-way links are cut", number(descriptions.len())),
        _ if descriptions.len() > MAX_NAMED_VALUES => {
            format!("{}, and {} more of that kind", descriptions[0], number(descriptions.len() - 1))
        }
        _ => joined(&descriptions),
    }
}
