//! Formats the simulation's state for transcript tests, and implements their read-only commands, such as `show`.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Status;
use consensus_simulation::simulation::{MilestoneKind, World};
use std::fmt::Write as _;

/// Returns the output of a read-only command, or `None` if `command` is not one.
pub(super) fn query(session: &Session, command: &str, arguments: &[&str]) -> Option<String> {
    let world = session.world();
    let mut nodes: Vec<NodeId> = NodeId::all(usize::from(world.scenario().nodes)).collect();
    if let Some(node) = arguments.first().and_then(|word| word.parse().ok()) {
        nodes.retain(|other| *other == NodeId(node));
    }
    let per_node = |describe: fn(&World, NodeId) -> String| {
        nodes.iter().map(|node| format!("{node} {}", describe(world, *node)).trim_end().to_owned() + "\n").collect()
    };
    Some(match command {
        "show" => per_node(fields),
        "log" => per_node(log),
        "delivered" => per_node(delivered),
        "leaders" => leaders(world),
        "flights" => in_flight(world),
        "properties" => properties(session),
        "stalled" => session.diagnosis().map_or("no\n".to_owned(), |stalled| stalled.why(session.world()) + "\n"),
        _ => return None,
    })
}

fn fields(world: &World, node: NodeId) -> String {
    let Some(summary) = world.cluster().summary(node) else { return "is down".to_owned() };
    let show = |value| world.values().show(value);
    let fields = world.cluster().variables(node, &show);
    let fields: Vec<String> = fields.iter().map(|field| format!("{}={}", field.name, field.value)).collect();
    format!("{}: {}", summary.role, fields.join(" "))
}

/// Formats a node's log as `epoch:value` entries, with a bar before the first uncommitted one: "1:one 1:two | 2:three".
fn log(world: &World, node: NodeId) -> String {
    let Some(summary) = world.cluster().summary(node) else { return "is down".to_owned() };
    let mut text = if summary.first > 1 { format!("(snapshot up to {})", summary.first - 1) } else { String::new() };
    for index in summary.first..=summary.last {
        let bar = if index == summary.committed + 1 { " |" } else { "" };
        if let Some(row) = world.cluster().log_entry(node, index) {
            write!(text, "{bar} {}:{}", row.epoch, world.values().show(row.command.value)).unwrap();
        }
    }
    text.trim_start().to_owned()
}

fn delivered(world: &World, node: NodeId) -> String {
    let values: Vec<String> = world.application(node).values().map(|value| world.values().show(value)).collect();
    values.join(" ")
}

fn leaders(world: &World) -> String {
    let word = world.scenario().protocol.epoch_word();
    let line = |leadership: &consensus_simulation::simulation::LeadershipInterval| {
        let until = leadership.to.map_or("", |_| ", no longer");
        format!("{} {word} {}{until}\n", leadership.node, leadership.epoch)
    };
    let lines: String = world.leaderships().iter().map(line).collect();
    if lines.is_empty() { "nobody\n".to_owned() } else { lines }
}

fn in_flight(world: &World) -> String {
    let mut in_flight: Vec<_> = world.in_flight().collect();
    in_flight.sort_by_key(|(_, flight)| flight.id);
    let line = |(slot, flight): &(u32, &consensus_simulation::simulation::InFlight)| {
        format!("{} → {}: {}\n", flight.from, flight.to, message(world, *slot, flight.kind))
    };
    let lines: String = in_flight.iter().map(line).collect();
    if lines.is_empty() { "none\n".to_owned() } else { lines }
}

/// Lists the properties that do not hold, followed by the number that do.
fn properties(session: &Session) -> String {
    let (mut text, mut holding) = (String::new(), 0);
    for property in session.properties() {
        let name = property.name;
        match property.status {
            Status::Holds => holding += 1,
            Status::Violated { event, why } => writeln!(text, "{name} is violated by event {event}: {why}").unwrap(),
            Status::Pending { why } => writeln!(text, "{name} is pending: {why}").unwrap(),
            Status::Stalled { why } => writeln!(text, "{name} is stalled: {why}").unwrap(),
            Status::NotPromised { counterexample: Some((event, why)) } => {
                writeln!(text, "{name} is not promised; event {event}: {why}").unwrap();
            }
            Status::NotPromised { counterexample: None } => {}
        }
    }
    text + &format!("{holding} hold\n")
}

/// Lists the sent messages, starting at index `from`. Consecutive identical messages share a line.
pub(super) fn sent_messages(world: &World, from: usize) -> String {
    let mut lines: Vec<(String, String)> = Vec::new();
    for (id, record) in (from as u32..).zip(world.trace().messages.iter().skip(from)) {
        let flight = world.in_flight().find(|(_, flight)| flight.id == id);
        let text = match flight {
            Some((slot, flight)) => message(world, slot, flight.kind),
            None => format!("{}, lost", world.scenario().protocol.message_kinds()[usize::from(record.kind)].name),
        };
        match lines.last_mut() {
            Some((to, last)) if *last == text => *to += &format!(" {}", record.to),
            _ => lines.push((record.to.to_string(), text)),
        }
    }
    lines.iter().map(|(to, text)| format!("    → {to}: {text}\n")).collect()
}

/// Formats a message with its fields, such as "Promise bal=3 maxVBal=none".
fn message(world: &World, slot: u32, kind: u8) -> String {
    let show = |value| world.values().show(value);
    let fields = world.cluster().message_fields(slot, &show);
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!(" {name}={value}")).collect();
    world.scenario().protocol.message_kinds()[usize::from(kind)].name.to_owned() + &fields.concat()
}

/// Returns whether `event`, which must be recent, elected a leader or injected a fault.
pub(super) fn is_election_or_fault(world: &World, event: u32) -> bool {
    let is_notable = |kind| matches!(kind, MilestoneKind::Elected { .. } | MilestoneKind::Fault);
    world
        .trace()
        .milestones
        .iter()
        .rev()
        .take(50)
        .any(|milestone| milestone.event == event && is_notable(milestone.kind))
}

/// Formats the time of `event` as a right-aligned column, such as "3.410 ms".
pub(super) fn time(world: &World, event: u32) -> String {
    let at = world.trace().events[event as usize].at;
    format!("{:>6}.{:03} ms  ", at / 1000, at % 1000)
}
