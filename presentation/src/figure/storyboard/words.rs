//! The words of a storyboard.

use super::change::{Change, NAMED, Placed};
use super::snapshot::{DECISION, Snapshot};
use super::{Panel, Storyboard};
use crate::english::{self, NO_OP, are, count, have, joined, number, short_seconds, thousands, upper};
use crate::protocols::broadcast;
use crate::protocols::picture::Picture;
use crate::state::cluster::{Node, Status};
use crate::state::names::name_commands;
use crate::state::run;
use crate::text::shortened;
use consensus_engine::properties::{self, Property};
use consensus_engine::protocol::{LivenessCondition, NodeId, NodeSet};
use consensus_engine::session::describe;
use consensus_engine::simulation::{Event, EventKind, World};
use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

pub const SEVERAL: &str = "…";
pub const CUT_OFF: &str = "other side of the partition";
pub const DIFFERS: &str = "committed, but the nodes disagree";
pub const NEW: &str = "new in this panel";
pub const LOST: &str = "the earlier one is gone";
pub const MERGED: &str = "several entries";
pub const OMITTED: &str = "more, not drawn";

/// The most letters of a fault that serves as a title.
const TITLE: usize = 48;
/// The most clauses of a sentence with routine in it, and of any sentence.
const CLAUSES: (usize, usize) = (4, 7);

pub fn too_long(most: u64) -> String {
    format!("a storyboard shows up to {} entries; choose an earlier end", thousands(most as usize))
}

fn letter(index: usize) -> String {
    format!("({})", char::from(b'a' + index as u8))
}

/// Says which moments the panels show. Under a manual scheduler, times say nothing.
pub fn when(board: &Storyboard) -> String {
    let moment = |panel: &Panel| short_seconds(settled_at(&panel.snapshot.world));
    if board.panels[0].snapshot.world.network().manual() {
        return format!("in {}", count(board.panels.len(), "moment", "moments"));
    }
    format!("at {}", joined(&board.panels.iter().map(moment).collect::<Vec<_>>()))
}

/// Returns the time of a moment, µs. After a decision, that is the time of the last decision or fault: the run idles on.
fn settled_at(world: &World) -> u64 {
    let deliveries = run::nodes(world).filter_map(|node| Some(world.application(node).delivered.last()?.event));
    let last = deliveries.chain(run::faults(world).map(|(event, _)| event)).max().filter(|_| run::has_decided(world));
    last.and_then(|event| world.trace().events.get(event as usize)).map_or(world.now(), |event| event.at)
}

pub fn epoch_heading(snapshot: &Snapshot) -> &'static str {
    match snapshot.picture {
        Picture::Attempts(_) => "promised",
        _ if snapshot.world.scenario().protocol.is_leaderless_log() => "",
        _ => snapshot.cluster.epoch_word,
    }
}

/// Returns the epoch of a node. In a log, 0 is an epoch like any other; elsewhere it means that nothing has begun.
pub fn epoch(snapshot: &Snapshot, node: &Node) -> String {
    if node.epoch > 0 || snapshot.picture == Picture::Lists { node.epoch.to_string() } else { "–".to_owned() }
}

pub fn heading(picture: &Picture, places: &RangeInclusive<u64>) -> String {
    match (picture, *places.start(), *places.end()) {
        (_, DECISION, _) => "decided".to_owned(),
        (Picture::Attempts(_), ..) => "accepted".to_owned(),
        (Picture::Votes(_), ..) => "estimate".to_owned(),
        (Picture::Knowledge(_), ..) => String::new(),
        (_, first, last) if first == last => first.to_string(),
        (_, first, last) => format!("{first}–{last}"),
    }
}

/// Returns what a dashed cell means, and what a filled one does.
pub fn looks(picture: &Picture) -> [&'static str; 2] {
    match picture {
        Picture::Lists => ["not committed", "committed"],
        Picture::Orders(_) => ["", "delivered"],
        Picture::Attempts(_) => ["accepted, not chosen", "chosen"],
        Picture::Knowledge(_) => ["a value that the node knows", "decided"],
        Picture::Votes(_) => ["the node’s estimate", "decided"],
    }
}

pub fn status(snapshot: &Snapshot, status: Status) -> &'static str {
    match status {
        Status::Leads => snapshot.world.scenario().protocol.leader_word(),
        Status::Asks => "in an election",
        Status::Crashed => "crashed",
        Status::Paused => "paused",
        Status::Recovers => "recovering",
        Status::Follows | Status::NotStarted => "",
    }
}

/// Says what the numbers in and above the cells mean.
pub fn reading(snapshot: &Snapshot, shows_epochs: bool, has_corners: bool) -> Option<String> {
    let (position, epoch) = (snapshot.world.scenario().protocol.position_word, snapshot.cluster.epoch_word);
    match snapshot.picture {
        Picture::Lists if shows_epochs => Some(format!("A cell shows its entry’s {epoch}, under its {position}.")),
        Picture::Lists if has_corners => {
            Some(format!("Each command is under its {position}. A small number is its {epoch}."))
        }
        Picture::Lists => Some(format!("Each command is under its {position}.")),
        Picture::Orders(_) => Some("Each row is in the order of delivery.".to_owned()),
        Picture::Attempts(_) => Some("The small number is the ballot of the acceptance.".to_owned()),
        Picture::Knowledge(_) | Picture::Votes(_) => None,
    }
}

/// Returns what stands behind a row: the lasting faults that neither its disc nor its shade shows.
pub fn remark(snapshot: &Snapshot, node: NodeId) -> String {
    let (own, sides) = (&snapshot.cluster.nodes[node.index()], snapshot.sides());
    let side = sides.iter().position(|side| side.contains(node)).filter(|side| *side > 0 && sides.len() > 2);
    let remarks = [
        snapshot.world.lying().contains(node).then(|| "Byzantine".to_owned()),
        (own.status == Status::Recovers).then(|| "recovers".to_owned()),
        (own.slow_ms > 0).then(|| "slow".to_owned()),
        own.reaches.map(|_| "link cut".to_owned()),
        side.map(|side| format!("side {}", side + 1)),
    ];
    remarks.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

pub fn title(board: &Storyboard, index: usize) -> String {
    let panel = &board.panels[index];
    let own = state(&panel.snapshot);
    let is_turn = |change: &&Change| matches!(change, Change::Faults(_) | Change::Partitioned(_) | Change::Lie(_));
    let fault = panel.changes.iter().rfind(is_turn).map(|change| upper(&clause(change, &panel.snapshot)));
    // A title should not repeat the one before. Most states of a broadcast say less than its faults do.
    let repeats = board.before(panel).is_some_and(|before| state(before) == own);
    let is_weak = matches!(panel.snapshot.picture, Picture::Orders(_)) && panel.snapshot.stall.is_none();
    let state = match fault.filter(|fault| fault.len() <= TITLE) {
        Some(fault) if (repeats || is_weak) && panel.follows.is_none_or(|before| before + 1 == index) => fault,
        None if is_weak
            && index == 0
            && run::faults(&board.panels[board.panels.len() - 1].snapshot.world).next().is_some()
            && run::faults(&panel.snapshot.world).next().is_none() =>
        {
            "Before the first fault".to_owned()
        }
        _ => own,
    };
    match panel.follows.filter(|before| before + 1 < index) {
        Some(before) => format!("{} Or, after {}: {}", letter(index), letter(before), english::lower(&state)),
        None => format!("{} {state}", letter(index)),
    }
}

/// Sums up a moment in a few words.
fn state(snapshot: &Snapshot) -> String {
    let Snapshot { world, cluster, picture, stall, .. } = snapshot;
    let decisions: IndexSet<String> =
        snapshot.entries().filter(|(_, place, _)| *place == DECISION).map(|(.., entry)| name(&entry.name)).collect();
    let epoch = |epoch: u64| format!("{}\u{a0}{epoch}", cluster.epoch_word);
    let (leaders, newest) = (snapshot.leaders(), snapshot.newest_epoch());
    let leads = |node: NodeId| format!("{node} leads {}", epoch(cluster.nodes[node.index()].epoch));
    match (stall, picture) {
        _ if decisions.len() > 1 || snapshot.entries().any(|(.., entry)| entry.differs) => {
            "The nodes disagree".to_owned()
        }
        _ if let Some(place) = snapshot.equivocation() => format!("Two commands for entry\u{a0}{place}"),
        _ if decisions.len() == 1 => format!("The decision is {}", decisions[0]),
        (Some(stall), _) => format!("Stalled: {}", stall.cause),
        (_, Picture::Attempts(attempts)) => match attempts.chosen().and_then(|attempt| attempt.proposes.as_ref()) {
            Some(value) => format!("The value {} is chosen", name(&value.text)),
            None if newest == 0 => "No ballot yet".to_owned(),
            None => format!("Ballot {newest}: nothing is chosen"),
        },
        (_, Picture::Knowledge(_) | Picture::Votes(_)) if newest == 0 => "The start".to_owned(),
        (_, Picture::Knowledge(_) | Picture::Votes(_)) => upper(&epoch(newest)),
        (_, Picture::Orders(orders)) => {
            match snapshot.nodes(|node| node.up() && orders.sequences[node.id.index()].missing > 0) {
                _ if orders.total == 0 => "Nothing is delivered".to_owned(),
                lacking if lacking.is_empty() => "No running node lacks a delivery".to_owned(),
                lacking => upper(&doing(lacking, ["lacks deliveries", "lack deliveries"], world)),
            }
        }
        _ if cluster.has_no_roles() || world.scenario().protocol.is_leaderless_log() => match world.frontier() {
            0 => "Nothing is committed".to_owned(),
            last => format!("{} committed", upper(&count(last as usize, "entry is", "entries are"))),
        },
        _ if leaders.is_empty() => format!("No {}", world.scenario().protocol.leader_word()),
        _ => leaders.iter().map(leads).collect::<Vec<_>>().join(", "),
    }
}

/// Says what a student should know about the last moment, beyond its panel: how a broadcast has turned out, and what liars do.
pub fn outcome(snapshot: &Snapshot) -> Option<String> {
    let Snapshot { world, picture, .. } = snapshot;
    let mut sentences = Vec::new();
    if let Picture::Orders(orders) = picture {
        let is_kept = |name| snapshot.entries().any(|(node, _, own)| own.name == name && world.up().contains(node));
        let lost = snapshot.entries().find(|(node, _, own)| !world.up().contains(*node) && !is_kept(own.name.clone()));
        sentences.extend(lost.map(|(node, _, own)| {
            format!("{node} delivered {} before it crashed, and no running node has.", quoted(&own.name))
        }));
        sentences.extend(broadcast::words::order(orders).filter(|_| orders.inversion.is_some() || lost.is_none()));
        let is_missed =
            |own: &Property| matches!(own.status, properties::Status::NotPromised { counterexample: Some(_) });
        let missed: Vec<String> =
            world.properties(None).into_iter().filter(is_missed).map(|own| own.name.to_owned()).collect();
        sentences.extend(
            (!missed.is_empty())
                .then(|| format!("Violated here, but not promised by this protocol: {}.", joined(&missed))),
        );
    } else if !world.lying().is_empty() {
        sentences.push("The row of a Byzantine node shows only one of its copies.".to_owned());
        sentences.extend(
            (world.monitor().violated().is_none() && snapshot.entries().all(|(.., entry)| !entry.differs))
                .then(|| "No two honest nodes have committed different commands in one place.".to_owned()),
        );
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Says why the run stalls in a panel.
pub fn stall(index: usize, snapshot: &Snapshot) -> Option<String> {
    let why = name_commands(&snapshot.stall.as_ref()?.why, &snapshot.world);
    Some(format!("The stall in {}: {}.", letter(index), english::lower(why.trim_end_matches('.'))))
}

/// Returns the sentence under a panel. If it would be too long, routine goes first, and then the middle, which is marked.
pub fn sentence(panel: &Panel) -> String {
    let mut changes: Vec<&Change> = panel.changes.iter().collect();
    // The panel shows these by itself. They go kind by kind, since half of a kind would mislead.
    let is_first = panel.follows.is_none();
    let routine: [&dyn Fn(&Change) -> bool; 4] = [
        &|change| {
            matches!(change, Change::Round(_) | Change::StepDown(_))
                || is_first && matches!(change, Change::NoWinner(_))
        },
        &|change| matches!(change, Change::CatchUp(_)),
        &|change| {
            matches!(change, Change::Gain { .. })
                && !panel.changes.iter().any(|own| matches!(own, Change::Among { .. }))
        },
        &|change| matches!(change, Change::Committed(own) if among(own, &panel.snapshot).is_empty()),
    ];
    for (kind, is_routine) in routine.iter().enumerate() {
        // Whether the log grows is worth one more clause.
        if changes.len() > CLAUSES.0 + kind / 2 * 2 {
            changes.retain(|change| !is_routine(change));
        }
    }
    let mut clauses: Vec<String> = changes.iter().map(|change| clause(change, &panel.snapshot)).collect();
    if clauses.len() > CLAUSES.1 {
        let middle = CLAUSES.1 / 2..clauses.len() - CLAUSES.1 / 2;
        let more = format!("{} follow", count(middle.len(), "change", "other changes"));
        clauses.splice(middle, [more]);
    }
    match clauses[..] {
        [] if panel.follows.is_some() => "No fault and no new entry has followed.".to_owned(),
        [] => "This is the start.".to_owned(),
        _ => format!("{}.", upper(&clauses.join("; "))),
    }
}

fn name(name: &str) -> String {
    if name.is_empty() { NO_OP.to_owned() } else { shortened(name).replace(' ', "\u{a0}") }
}

fn nodes(nodes: NodeSet, world: &World) -> String {
    if nodes.len() > 2 && nodes.len() == run::nodes(world).count() {
        "all nodes".to_owned()
    } else {
        english::nodes(nodes)
    }
}

/// Returns the nodes with a verb, which is given for one node and for several.
fn doing(who: NodeSet, [one, many]: [&str; 2], world: &World) -> String {
    format!("{} {}", nodes(who, world), if who.len() == 1 { one } else { many })
}

fn span(first: u64, last: u64) -> String {
    match last - first {
        0 => format!("entry\u{a0}{first}"),
        1 => format!("entries {first} and {last}"),
        _ => format!("entries {first} to {last}"),
    }
}

fn entries(entries: &[Placed]) -> String {
    let places = || entries.iter().map(|(place, _)| *place);
    let (first, last) = (places().min().unwrap_or(0), places().max().unwrap_or(0));
    match entries {
        [(place, own)] => format!("entry\u{a0}{place} ({})", name(own)),
        _ if last - first + 1 == entries.len() as u64 => span(first, last),
        _ => count(entries.len(), "entry", "entries"),
    }
}

/// Returns a name, in quotation marks if it could be read as a word of the sentence.
fn quoted(value: &str) -> String {
    if value.ends_with(char::is_alphabetic) { format!("“{}”", name(value)) } else { name(value) }
}

fn values(values: &[Rc<str>], noun: &str) -> String {
    match values.len() {
        1..=NAMED => joined(&values.iter().map(|value| quoted(value)).collect::<Vec<_>>()),
        many => format!("{} {noun}", number(many)),
    }
}

/// Returns the commands of a person that are committed at these positions.
fn among(positions: &RangeInclusive<u64>, snapshot: &Snapshot) -> Vec<String> {
    let own = snapshot.own_commands();
    let found = snapshot
        .entries()
        .filter(|(_, place, entry)| positions.contains(place) && entry.is_final && own.contains(&entry.name));
    let found: BTreeMap<u64, &Rc<str>> = found.map(|(_, place, entry)| (place, &entry.name)).collect();
    found.into_iter().map(|(place, own)| format!("{} as entry\u{a0}{place}", quoted(own))).collect()
}

fn clause(change: &Change, snapshot: &Snapshot) -> String {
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
        Change::Silenced { node, to } => format!("{node}’s last messages do not reach {}", english::nodes(*to)),
        Change::Among { nodes, values: own } => {
            let own: Vec<String> = own.iter().map(|own| quoted(own)).collect();
            format!("among them, {} {}", doing(nodes, ["delivers", "deliver"]), own.join(" before "))
        }
        Change::Round(round) => format!("{}\u{a0}{round} begins", cluster.epoch_word),
        Change::Toss(nodes) => doing(nodes, ["tosses a coin", "toss coins"]),
        Change::Stale { nodes, entries: own } => {
            format!("{} the uncommitted {}", doing(nodes, ["still has", "still have"]), entries(own))
        }
        Change::Undelivered(own) => format!("no node has delivered {}", values(own, "waiting messages")),
        Change::Committed(own) => {
            let named = Some(among(own, snapshot)).filter(|named| !named.is_empty());
            let named = named.map_or_else(String::new, |named| format!(", with {}", joined(&named)));
            format!("{} {} committed{named}", span(*own.start(), *own.end()), is_or_are(own.start() < own.end()))
        }
        Change::Lose { nodes, .. } if nodes.iter().all(|node| is_wiped(node, snapshot)) => {
            doing(nodes, ["loses its log, which was only in memory", "lose their logs, which were only in memory"])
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
        Change::Violated(property) => format!("{property} is violated"),
        Change::Open { nodes: holders, entries: own } => {
            let (verb, only) = (is_or_are(own.len() > 1), if holders.len() == 1 { "only " } else { "" });
            format!("{} {verb} {only}on {}, not committed", entries(own), nodes(*holders, world))
        }
        Change::Lack { nodes: who, values: own } => {
            format!("{} {} not delivered {}", nodes(*who, world), have(*who), values(own, "messages"))
        }
        Change::HoldsBack(node, note) => format!("{node} {}", english::lower(note.trim_end_matches('.'))),
    }
}

/// Returns whether a node is down, in a protocol that keeps no log on disk.
fn is_wiped(node: NodeId, Snapshot { world, .. }: &Snapshot) -> bool {
    !world.up().contains(node) && world.scenario().protocol.liveness_condition == LivenessCondition::RecoveredMajority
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
        (EventKind::Drop, [_, _, _, ..]) => messages("dropped"),
        (EventKind::Delay, [_, _, _, ..]) => messages("delayed"),
        (EventKind::Duplicate, [_, _, _, ..]) => messages("duplicated"),
        (EventKind::Cut, [_, _, _, ..]) => format!("{} one-way links are cut", number(each.len())),
        _ if each.len() > NAMED => format!("{}, and {} more of that kind", each[0], number(each.len() - 1)),
        _ => joined(&each),
    }
}

/// Returns a panel in words, for screen readers.
pub fn description(board: &Storyboard, index: usize) -> String {
    /// The most entries at the end of a row that are read out.
    const READ: usize = 6;
    let panel = &board.panels[index];
    let snapshot = &panel.snapshot;
    let mut text = format!("{}. {} ", title(board, index), sentence(panel));
    for (node, row) in snapshot.cluster.nodes.iter().zip(&snapshot.rows) {
        let (heading, is_cut_off) = (epoch_heading(snapshot), !snapshot.sides()[0].contains(node.id));
        let mut parts = vec![node.id.to_string(), status(snapshot, node.status).to_owned(), remark(snapshot, node.id)];
        parts.extend((!heading.is_empty() && node.epoch > 0).then(|| format!("{heading} {}", node.epoch)));
        parts.extend(is_cut_off.then(|| CUT_OFF.to_owned()));
        parts.extend((row.len() > READ).then(|| count(row.len() - READ, "earlier entry", "earlier entries")));
        for (place, entry) in row.iter().skip(row.len().saturating_sub(READ)) {
            let epoch = if entry.epoch > 0 {
                format!(" of {} {}", snapshot.cluster.epoch_word, entry.epoch)
            } else {
                String::new()
            };
            let (place, look) = (self::heading(&snapshot.picture, &(*place..=*place)), looks(&snapshot.picture));
            parts.push(
                format!("{place} {}{epoch} ({})", name(&entry.name), look[usize::from(entry.is_final)])
                    .trim()
                    .to_owned(),
            );
        }
        parts.retain(|part| !part.is_empty());
        text += &format!("{}. ", parts.join(", "));
    }
    text
}
