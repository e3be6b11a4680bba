//! Questions about Lamport's total order: which of two messages a node delivers when it hears another timestamp.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, choices, distinct, those};
use super::run::{self, Run};
use super::{Kind, search, words};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::protocol::{Command, NodeId, Protocol};
use consensus_engine::protocols::lamport::{Lamport, Message};
use consensus_engine::simulation::{Random, letters};
use serde_json::json;

pub const DELIVER: Kind = Kind {
    id: "lamport-deliver",
    topic: topics::ORDER.title,
    title: "Lamport’s total order: deliver now?",
    about: "A timestamp arrives, and the queue has two messages.",
    generate: ask,
};

const NODES: usize = 3;
const BROKEN: &str = "no-tie-break";
const RULE: &str = "The queue is sorted by timestamp, then by sender. A message is delivered once every other node has \
                    been heard with a timestamp at least as high.";

#[derive(Clone, Copy, PartialEq)]
enum Case {
    Neither,
    First,
    /// Both are delivered, and their timestamps differ.
    Both,
    /// Both are delivered, and their timestamps are equal.
    Tie,
    /// The new message wins a tie against the one that was waiting.
    NewWinsTie,
}

/// A broadcast message. The order of the fields is that of the queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Stamped {
    time: u64,
    origin: NodeId,
    command: Command,
}

fn ask(random: &mut Random) -> Option<Posed> {
    search(random, &[Case::Neither, Case::First, Case::Both, Case::Tie, Case::NewWinsTie], |random, case| {
        let script = run::requests(random, (0..8).map(letters), 120);
        let fields = json!({"network": run::network(60), "script": script});
        let session = run::session(random, Lamport::INFO.id, NODES as u8, fields);
        Run::new(session, &["Data", "Ack"], |moment: &Moment<'_, _>| deliver(moment, case)).play_script()
    })
}

fn number_and_time(message: &Message) -> Option<(u64, u64)> {
    match *message {
        Message::Data { number, time, .. } | Message::Ack { number, time, .. } => Some((number, time)),
        _ => None,
    }
}

/// Returns whether exactly the earlier messages of the sender have arrived. The receiver then takes this one and no other.
fn is_in_turn(moment: &Moment<'_, Lamport>, number: u64) -> bool {
    let on_link = moment.earlier.iter().filter(|arrival| (arrival.from, arrival.to) == (moment.from, moment.to));
    distinct(on_link.filter_map(|arrival| Some(number_and_time(&arrival.message)?.0))).into_iter().eq(1..number)
}

fn deliver(moment: &Moment<'_, Lamport>, wanted: Case) -> Option<Question> {
    let ((number, time), from, to) = (number_and_time(moment.message)?, moment.from, moment.to);
    let state = moment.state(to);
    let new = match *moment.message {
        Message::Data { command, .. } => Some(Stamped { time, origin: from, command }),
        _ => None,
    };
    let waiting = state.queue().iter().map(|own| Stamped { time: own.time, origin: own.origin, command: own.command });
    let [first, second] = <[Stamped; 2]>::try_from(distinct(waiting.chain(new))).ok()?;
    let others = || NodeId::all(NODES).filter(|node| *node != to);
    // The first moments of all runs look alike.
    if !is_in_turn(moment, number) || others().any(|node| state.heard(node) == 0) {
        return None;
    }
    let after = moment.react("correct");
    let case = match after.delivered.len() {
        0 => Case::Neither,
        1 => Case::First,
        _ if first.time < second.time => Case::Both,
        _ if new == Some(first) => Case::NewWinsTie,
        _ => Case::Tie,
    };
    if case != wanted {
        return None;
    }

    let name = |message: Stamped| moment.text(message.command);
    let in_order = |commands: &[Command]| words::then(commands.iter().map(|command| moment.text(*command)));
    let heard = english::and(others().map(|node| format!("{node} up to {}", after.state.heard(node))));
    let mut why = format!("{RULE} {to} has now heard {heard}.");
    if !after.delivered.is_empty() {
        why += &format!(" It delivers {}.", in_order(&after.delivered));
    }
    if let Some(next) = after.state.queue().first() {
        let awaited = english::and(after.state.awaited().iter());
        why += &format!(" {} has the timestamp {}, and waits for {awaited}.", moment.text(next.command), next.time);
    } else if first.time == second.time {
        why += &format!(" Their timestamps are equal, and {} comes before {}.", first.origin, second.origin);
    }

    // The order of the rows and of the choices must not give the order of the queue away.
    let mut shown = [first, second];
    shown.sort_by_key(|message| name(*message));
    let row = |name: String, sender: NodeId, time: u64| {
        Row::new(name, [Cell::new(sender.index(), time)]).fact("sender", sender)
    };
    let highest = others().map(|node| Cell { colour: Some(0), ..Cell::new(node.index(), state.heard(node)) });
    let mut rows = vec![Row::new(format!("{to} has heard"), highest)];
    let waiting = shown.into_iter().filter(|message| Some(*message) != new);
    rows.extend(waiting.map(|queued| row(format!("{} is waiting", name(queued)), queued.origin, queued.time)));
    rows.push(row(format!("{} arrives now", new.map_or("An Ack".to_owned(), name)), from, time));
    let [a, b] = shown.map(|message| message.command);
    let outcomes = [vec![], vec![a], vec![b], vec![a, b], vec![b, a]];
    let choice = |outcome: &Vec<Command>| match outcome.len() {
        0 => "Nothing yet".to_owned(),
        1 => format!("Only {}", in_order(outcome)),
        _ => format!("First {}", in_order(outcome)),
    };
    let question = Question {
        ask: format!("What does {to} deliver now?"),
        given: format!(
            "You are {to} in Lamport’s total order, on FIFO links. The first row has the highest timestamp that you have \
             heard from each other node so far. Each further row has the timestamp of one message."
        ),
        table: Table { counts: "sender", columns: choices(NodeId::all(NODES)), rows },
        choices: outcomes.iter().map(choice).collect(),
        why,
        handled: true,
        ..Question::default()
    };
    Some(question.answered_by(Lamport::INFO.variants, &[BROKEN], |variant| {
        let delivered = moment.react(variant).delivered;
        those(&outcomes, |outcome| *outcome == delivered)
    }))
}
