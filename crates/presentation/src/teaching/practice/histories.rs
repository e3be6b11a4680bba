//! Questions about a whole run: which orders its deliveries keep, and whether its clients' history is linearizable.

use super::question::{Cell, Posed, Question, Row, Table, choices, distinct, those};
use super::{Kind, drawn, run, search, words};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::properties::linearizable::{self, Witness};
use consensus_engine::properties::{Action, Name, Reply, Status};
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::report;
use consensus_engine::session::Session;
use consensus_engine::simulation::{ClientOperation, Random, letters};
use consensus_position::internal::Event;
use serde_json::json;

pub const ORDERS: Kind = Kind {
    id: "broadcast-order",
    topic: topics::ORDER.title,
    title: "FIFO, causal, total?",
    about: "Say which orders a run keeps.",
    generate: |random| {
        // Each protocol can give the orders beside it.
        let cases = [
            ("reliable", [false, false, false]),
            ("fifo", [true, false, false]),
            ("causal", [true, true, false]),
            ("sequencer", [false, false, true]),
            ("sequencer", [true, true, true]),
        ];
        search(random, &cases, orders)
    },
};

pub const LINEARIZABLE: Kind = Kind {
    id: "linearizable",
    topic: topics::CLIENTS.title,
    title: "Is it linearizable?",
    about: "Five clients read and write one register.",
    generate: |random| search(random, &[true, false], history),
};

const PROPERTIES: [Name; 3] = [Name::FifoOrder, Name::CausalOrder, Name::TotalOrder];

/// Plays to the end of a short run, without the long silence after which it would end by itself.
fn finish(session: &mut Session) {
    session.advance(1_000_000);
}

fn orders(random: &mut Random, (protocol, wanted): (&str, [bool; 3])) -> Option<Posed> {
    let script = run::requests(random, (0..3).map(letters), 40);
    // With instant writes, a node has delivered all that it may before it broadcasts.
    let fields = json!({"network": run::network(100), "disk": {"min_us": 0, "max_us": 0}, "script": script});
    let mut session = run::session(random, protocol, 3, fields);
    finish(&mut session);
    let properties = session.properties();
    let violations =
        PROPERTIES.map(|name| match &properties.iter().find(|property| property.name == name.text())?.status {
            Status::Violated { why, .. } | Status::NotPromised { counterexample: Some((_, why)) } => Some(why),
            _ => None,
        });
    if violations.map(|violation| violation.is_none()) != wanted {
        return None;
    }
    let world = session.world();
    let broadcasts: Vec<&ClientOperation> = world.clients().history().iter().collect();
    let steps = |node: NodeId| {
        let own = broadcasts.iter().filter(|broadcast| world.trace().events[broadcast.invoked.1 as usize].node == node);
        let deliveries =
            world.application(node).delivered.iter().map(|delivery| (delivery.event, true, delivery.command));
        distinct(own.map(|broadcast| (broadcast.invoked.1, false, broadcast.command)).chain(deliveries.clone()).map(
            |(event, delivers, command)| {
                (event, delivers, deliveries.clone().position(|(.., other)| other == command), command)
            },
        ))
    };
    let event = |(_, delivers, _, command): (_, bool, _, Command)| {
        let message = world.values().show(command.value);
        if delivers { Event::Deliver(message) } else { Event::Send(message) }
    };
    let position = drawn::diagram(NodeId::all(3).map(|node| steps(node).into_iter().map(event).collect()));
    let row = |node: NodeId| {
        let cells = steps(node).into_iter().enumerate().map(|(column, (_, delivers, _, command))| Cell {
            note: if delivers { "deliver" } else { "send" }.to_owned(),
            colour: broadcasts.iter().position(|sent| delivers && sent.command == command).map(|place| place as u64),
            ..Cell::new(column, world.values().show(command.value))
        });
        Row::new(node, cells)
    };
    let verdict = |(name, violation): (&Name, Option<&String>)| match (name, violation) {
        (_, Some(why)) => format!("{} is violated: {why}.", name.text()),
        (Name::FifoOrder, None) => "FIFO order holds: each sender’s messages are delivered as it sent them.".to_owned(),
        (Name::CausalOrder, None) => "Causal order holds: no message is delivered before its causal past.".to_owned(),
        (_, None) => "Total order holds: all nodes deliver in the same order.".to_owned(),
    };
    let question = Question {
        ask: "Which orders does this run keep?".to_owned(),
        given: "Three messages are broadcast. Each row shows what one node sends and delivers, in its own order. The \
                columns do not line up in time."
            .to_owned(),
        table: Table::in_time(NodeId::all(3).map(row).collect()),
        choices: choices(PROPERTIES.map(Name::text)),
        several: true,
        answer: those(&violations, Option::is_none),
        why: PROPERTIES.iter().zip(violations).map(verdict).collect::<Vec<_>>().join(" "),
        run: Some(session.recording()),
        ..Question::default()
    };
    Some(question.drawing(position))
}

/// Asks about a register on top of reliable broadcast. Each node answers from its own copy, which is sometimes too old.
fn history(random: &mut Random, wanted: bool) -> Option<Question> {
    let mut operations = ["write 1", "write 2", "read", "read", "read"];
    operations[1..4].rotate_right(random.below(3) as usize);
    let script = run::requests(random, operations.map(str::to_owned), 40);
    let fields = json!({
        "network": run::network(40),
        "disk": {"min_us": 1000, "max_us": 40_000},
        "clients": {"state_machine": "register"},
        "script": script,
    });
    let mut session = run::session(random, "reliable", 3, fields);
    finish(&mut session);
    let world = session.world();
    let verdict = linearizable::check(&linearizable::parse(&report::history(world)).ok()?);
    let operations: Vec<&ClientOperation> = world.clients().history().iter().collect();
    let spans: Vec<(u32, u32)> =
        operations.iter().map(|operation| Some((operation.invoked.1, operation.answered?.1))).collect::<Option<_>>()?;
    let instants = distinct(spans.iter().flat_map(|(from, to)| [*from, *to]));
    let overlaps = spans.windows(2).filter(|pair| pair[1].0 < pair[0].1).count();
    if verdict.linearizable? != wanted || instants.len() < 2 * spans.len() || !(2..=3).contains(&overlaps) {
        return None;
    }
    let cell = |number: usize| {
        let ClientOperation { command, answered, .. } = *operations[number];
        let (note, value) = match (world.values().operation(command.value, world.clients().machine()).action, answered)
        {
            (Action::Write(value), _) => ("write", Some(value)),
            (_, Some((.., Reply::Read(value)))) => ("read", value),
            _ => ("read", None),
        };
        let column = |event: u32| instants.partition_point(|other| *other < event);
        let (from, to) = (column(spans[number].0), column(spans[number].1));
        let text = value.map_or("empty".to_owned(), |value| world.values().show(value));
        Cell { span: to - from + 1, note: note.to_owned(), colour: text.parse().ok(), ..Cell::new(from, text) }
    };
    let client = |number: usize| letters(number as u32).to_uppercase();
    let named = |number: &u32| {
        let Cell { note, text, .. } = cell(*number as usize);
        format!("{} ({note} {text})", client(*number as usize))
    };
    let why = match &verdict.witness {
        Witness::Linearization(order) => format!(
            "In this order, every read returns the latest write, and no operation comes before one that had already \
             ended when it began: {}.",
            words::then(order.iter().map(named))
        ),
        Witness::Conflict(conflict) => format!(
            "An operation that ends before another begins has to come first. No such order lets every read return the \
             latest write. Look at {}.",
            english::and(conflict.operations.iter().map(named))
        ),
        Witness::Unsettled { .. } => return None,
    };
    let row = |number: usize| Row::new(format!("Client {}", client(number)), [cell(number)]);
    Some(Question {
        ask: "Is this history linearizable?".to_owned(),
        given:
            "Five clients use one register, which is empty at first. Each bar lasts from a request to its response, \
                and shows the value that was written or read."
                .to_owned(),
        table: Table::in_time((0..operations.len()).map(row).collect()),
        choices: choices(["It is linearizable", "It is not"]),
        answer: vec![usize::from(!verdict.linearizable?)],
        why,
        about_clients: true,
        run: Some(session.recording()),
        ..Question::default()
    })
}
