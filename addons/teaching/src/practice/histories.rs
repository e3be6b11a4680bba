//! Generates practice questions about a whole run: whether its deliveries satisfy FIFO, causal and total order, and
//! whether the history of its clients is linearizable.

use super::question::{Cell, Posed, Question, Row, Table, indexes_where, labels, sorted_unique, yes_or_no};
use super::{Kind, find_question, positions, run, words};
use crate::topics;
use consensus_position::Event;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::properties::linearizable::{self, Witness};
use consensus_simulation::properties::{Action, Name, Reply, Status};
use consensus_simulation::simulation::{ClientOperation, Random, World, letters};
use consensus_simulation::{english, report};
use serde_json::json;

pub(crate) const ORDERS: Kind = Kind {
    id: "broadcast-order",
    topic: topics::ORDER.title,
    title: "FIFO, causal, total?",
    about: "Say which orders a run keeps.",
    generate: |random| {
        let cases = [
            OrderCase { protocol: "reliable", fifo: false, causal: false, total: false },
            OrderCase { protocol: "fifo", fifo: true, causal: false, total: false },
            OrderCase { protocol: "causal", fifo: true, causal: true, total: false },
            OrderCase { protocol: "sequencer", fifo: false, causal: false, total: true },
            OrderCase { protocol: "sequencer", fifo: true, causal: true, total: true },
        ];
        find_question(random, &cases, order_question)
    },
};

pub(crate) const LINEARIZABLE: Kind = Kind {
    id: "linearizable",
    topic: topics::CLIENTS.title,
    title: "Is it linearizable?",
    about: "Five clients read and write one register.",
    generate: |random| {
        let wanted_verdicts = [true, false];
        find_question(random, &wanted_verdicts, linearizability_question)
    },
};

const PROPERTIES: [Name; 3] = [Name::FifoOrder, Name::CausalOrder, Name::TotalOrder];
const NODES: usize = 3;
const BROADCASTS: u32 = 3;
/// The maximum time between two requests.
const MAX_GAP_MS: u64 = 40;
/// How long a run is simulated. Left alone, it would stop only after a long idle period.
const RUN_US: u64 = 1_000_000;

/// A protocol to simulate, and the orders that its run should satisfy.
#[derive(Clone, Copy)]
struct OrderCase {
    protocol: &'static str,
    fifo: bool,
    causal: bool,
    total: bool,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum StepKind {
    Send,
    Deliver,
}

/// A node sends or delivers a message. The derived order is chronological.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NodeStep {
    /// The number of the simulation event in which the step happens.
    event: u32,
    kind: StepKind,
    /// The message's index among the node's deliveries, which orders several deliveries within one event.
    delivery_index: Option<usize>,
    command: Command,
}

/// Returns what `node` has sent and delivered, in order.
fn steps_of(world: &World, node: NodeId) -> Vec<NodeStep> {
    let deliveries = &world.application(node).delivered;
    let step = |event: u32, kind: StepKind, command: Command| {
        let delivery_index = deliveries.iter().position(|delivery| delivery.command == command);
        NodeStep { event, kind, delivery_index, command }
    };
    let mut steps = Vec::new();
    for broadcast in world.clients().history().iter() {
        let (_, event) = broadcast.invoked;
        if world.trace().events[event as usize].node == node {
            steps.push(step(event, StepKind::Send, broadcast.command));
        }
    }
    steps.extend(deliveries.iter().map(|delivery| step(delivery.event, StepKind::Deliver, delivery.command)));
    sorted_unique(steps)
}

/// Simulates a random run, and builds the question if exactly the `wanted` [`PROPERTIES`] hold in it.
fn order_question(random: &mut Random, wanted: OrderCase) -> Option<Posed> {
    let script = run::requests(random, (0..BROADCASTS).map(letters), MAX_GAP_MS);
    // Disk writes take no time, so that a node has no delivery in progress when it broadcasts.
    let fields = json!({"network": run::network(100), "disk": {"min_us": 0, "max_us": 0}, "script": script});
    let mut session = run::session(random, wanted.protocol, NODES as u8, fields);
    session.advance(RUN_US);
    let properties = session.properties();
    let violations = PROPERTIES.map(|name| {
        let property = properties.iter().find(|property| property.name == name.text())?;
        match &property.status {
            Status::Violated { why, .. } | Status::NotPromised { counterexample: Some((_, why)) } => Some(why),
            _ => None,
        }
    });
    if violations.map(|violation| violation.is_none()) != [wanted.fifo, wanted.causal, wanted.total] {
        return None;
    }

    let world = session.world();
    let position = positions::diagram(NodeId::all(NODES).map(|node| diagram_events(world, node)));
    let verdicts: Vec<String> =
        PROPERTIES.iter().zip(violations).map(|(name, violation)| describe_verdict(name, violation)).collect();
    let question = Question {
        ask: "Which orders does this run keep?".to_owned(),
        given: "Three messages are broadcast. Each row shows what one node sends and delivers, in its own order. The \
                columns do not line up in time."
            .to_owned(),
        table: Table::timeline(NodeId::all(NODES).map(|node| node_row(world, node)).collect()),
        choices: labels(PROPERTIES.map(Name::text)),
        several: true,
        answer: indexes_where(&violations, Option::is_none),
        why: verdicts.join(" "),
        run: Some(session.recording()),
        ..Question::default()
    };
    Some(question.with_position(position))
}

/// Returns the steps of `node` as the events of a space–time diagram.
fn diagram_events(world: &World, node: NodeId) -> Vec<Event> {
    let to_event = |step: NodeStep| {
        let message = world.values().show(step.command.value);
        match step.kind {
            StepKind::Send => Event::Send(message),
            StepKind::Deliver => Event::Deliver(message),
        }
    };
    steps_of(world, node).into_iter().map(to_event).collect()
}

/// Returns the steps of `node` as a table row. All deliveries of one message have the same colour.
fn node_row(world: &World, node: NodeId) -> Row {
    let mut cells = Vec::new();
    for (column, step) in steps_of(world, node).into_iter().enumerate() {
        let mut cell = Cell::new(column, world.values().show(step.command.value));
        match step.kind {
            StepKind::Send => cell.note = "send".to_owned(),
            StepKind::Deliver => {
                let message_index = world.clients().history().iter().position(|sent| sent.command == step.command);
                cell.note = "deliver".to_owned();
                cell.colour = message_index.map(|index| index as u64);
            }
        }
        cells.push(cell);
    }
    Row::new(node, cells)
}

fn describe_verdict(name: &Name, violation: Option<&String>) -> String {
    match (name, violation) {
        (_, Some(why)) => format!("{} is violated: {why}.", name.text()),
        (Name::FifoOrder, None) => "FIFO order holds: each sender’s messages are delivered as it sent them.".to_owned(),
        (Name::CausalOrder, None) => "Causal order holds: no message is delivered before its causal past.".to_owned(),
        (_, None) => "Total order holds: all nodes deliver in the same order.".to_owned(),
    }
}

/// The simulation events at which a client operation starts and ends.
struct Span {
    start: u32,
    end: u32,
}

impl Span {
    /// Returns the span of `operation`, or `None` if it got no reply.
    fn of(operation: &ClientOperation) -> Option<Span> {
        let (_, start) = operation.invoked;
        let (_, end, _) = operation.answered?;
        Some(Span { start, end })
    }
}

/// Simulates a register on top of reliable broadcast, where each node answers from its own, possibly stale, copy.
/// Builds the question if the history is easy to read and has the wanted verdict.
fn linearizability_question(random: &mut Random, want_linearizable: bool) -> Option<Question> {
    let mut operations = ["write 1", "write 2", "read", "read", "read"];
    // Put up to two reads between the writes.
    operations[1..4].rotate_right(random.below(3) as usize);
    let script = run::requests(random, operations.map(str::to_owned), MAX_GAP_MS);
    let fields = json!({
        "network": run::network(40),
        "disk": {"min_us": 1000, "max_us": 40_000},
        "clients": {"state_machine": "register"},
        "script": script,
    });
    let mut session = run::session(random, "reliable", NODES as u8, fields);
    session.advance(RUN_US);
    let world = session.world();
    let history = linearizable::parse(&report::history(world)).ok()?;
    let verdict = linearizable::check(&history);
    let is_linearizable = verdict.linearizable?;
    let operations: Vec<&ClientOperation> = world.clients().history().iter().collect();
    let spans: Vec<Span> = operations.iter().copied().map(Span::of).collect::<Option<_>>()?;
    let instants = sorted_unique(spans.iter().flat_map(|span| [span.start, span.end]));

    // A readable history has a separate column for each start and end, and two or three overlapping operations.
    let has_simultaneous_endpoints = instants.len() < 2 * spans.len();
    let overlaps = spans.windows(2).filter(|pair| pair[1].start < pair[0].end).count();
    if is_linearizable != want_linearizable || has_simultaneous_endpoints || !(2..=3).contains(&overlaps) {
        return None;
    }

    let cells: Vec<Cell> = operations
        .iter()
        .zip(&spans)
        .map(|(operation, span)| operation_cell(world, operation, span, &instants))
        .collect();
    let why = explain_witness(&verdict.witness, &cells)?;
    let rows = (0..).zip(cells).map(|(index, cell)| Row::new(format!("Client {}", client_name(index)), [cell]));
    Some(Question {
        ask: "Is this history linearizable?".to_owned(),
        given:
            "Five clients use one register, which is empty at first. Each bar lasts from a request to its response, \
                and shows the value that was written or read."
                .to_owned(),
        table: Table::timeline(rows.collect()),
        choices: labels(["It is linearizable", "It is not"]),
        answer: yes_or_no(is_linearizable),
        why,
        about_clients: true,
        run: Some(session.recording()),
        ..Question::default()
    })
}

/// Returns the bar that shows `operation`. The table has a column for each of the sorted `instants`.
fn operation_cell(world: &World, operation: &ClientOperation, span: &Span, instants: &[u32]) -> Cell {
    let ClientOperation { command, answered, .. } = *operation;
    let action = world.values().operation(command.value, world.clients().machine()).action;
    let (note, value) = match (action, answered) {
        (Action::Write(value), _) => ("write", Some(value)),
        (_, Some((.., Reply::Read(value)))) => ("read", value),
        _ => ("read", None),
    };
    let column = |event: u32| instants.partition_point(|other| *other < event);
    let from = column(span.start);
    let to = column(span.end);
    let text = value.map_or("empty".to_owned(), |value| world.values().show(value));
    Cell { span: to - from + 1, note: note.to_owned(), colour: text.parse().ok(), ..Cell::new(from, text) }
}

fn client_name(index: u32) -> String {
    letters(index).to_uppercase()
}

/// Explains the checker's verdict, or returns `None` if it reached none. `cells` has one cell per operation.
fn explain_witness(witness: &Witness, cells: &[Cell]) -> Option<String> {
    let describe_operation = |index: &u32| {
        let Cell { note, text, .. } = &cells[*index as usize];
        format!("{} ({note} {text})", client_name(*index))
    };
    let why = match witness {
        Witness::Linearization(order) => format!(
            "In this order, every read returns the latest write, and no operation comes before one that had already \
             ended when it began: {}.",
            words::join_with_then(order.iter().map(describe_operation))
        ),
        Witness::Conflict(conflict) => format!(
            "An operation that ends before another begins has to come first. No such order lets every read return the \
             latest write. Look at {}.",
            english::and(conflict.operations.iter().map(describe_operation))
        ),
        Witness::Unsettled { .. } => return None,
    };
    Some(why)
}
