//! Generates practice questions about total-order broadcast with Lamport timestamps: a node has two messages in its
//! queue, and the learner says which of them it delivers when another timestamp arrives.
//!
//! Random runs are searched for a [`Moment`], the state just before a message arrives at node `to`, that matches the
//! wanted case. Running the real handler on a copy of that node gives the right answer. A deliberately broken *variant*
//! of the protocol may supply a typical wrong answer.

use super::moment::{Moment, Reaction};
use super::question::{Cell, Posed, Question, Row, Table, indexes_where, labels, sorted_unique};
use super::run::{self, Run};
use super::{Kind, find_question, words};
use crate::topics;
use consensus_protocols::protocol::{Command, NodeId, Protocol};
use consensus_protocols::protocols::lamport::{Lamport, Message};
use consensus_simulation::english;
use consensus_simulation::simulation::{Random, letters};
use consensus_simulation::sorting::CompactSort;
use serde_json::json;

pub(super) const DELIVER: Kind = Kind {
    id: "lamport-deliver",
    topic: topics::ORDER.title,
    title: "Lamport’s total order: deliver now?",
    about: "A timestamp arrives, and the queue has two messages.",
    generate,
};

const NODES: usize = 3;
const BROADCASTS_PER_RUN: u32 = 8;
/// The maximum time between two broadcasts.
const MAX_GAP_MS: u64 = 120;
/// The deliberately broken variant whose answer is shown as a typical mistake.
const BROKEN_VARIANT: &str = "no-tie-break";
const RULE: &str = "The queue is sorted by timestamp, then by sender. A message is delivered once every other node has \
                    been heard with a timestamp at least as high.";

/// The situation to ask about: which of the two queued messages are delivered.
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

/// A message that awaits delivery. The derived order is the delivery order: by timestamp, then by sender.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct QueuedMessage {
    time: u64,
    origin: NodeId,
    command: Command,
}

fn generate(random: &mut Random) -> Option<Posed> {
    find_question(random, &[Case::Neither, Case::First, Case::Both, Case::Tie, Case::NewWinsTie], |random, case| {
        let script = run::requests(random, (0..BROADCASTS_PER_RUN).map(letters), MAX_GAP_MS);
        let fields = json!({"network": run::network(60), "script": script});
        let session = run::session(random, Lamport::INFO.id, NODES as u8, fields);
        Run::new(session, &["Data", "Ack"], |moment: &Moment<'_, _>| question_at(moment, case)).play_script()
    })
}

/// Returns a message's sequence number on its link, and its Lamport timestamp.
fn sequence_and_timestamp(message: &Message) -> Option<(u64, u64)> {
    match *message {
        Message::Data { number, time, .. } | Message::Ack { number, time, .. } => Some((number, time)),
        _ => None,
    }
}

/// Returns whether all earlier messages on the link have arrived, and no later one. The receiver then processes the
/// arriving message at once, and no buffered message with it.
fn is_next_on_link(moment: &Moment<'_, Lamport>, sequence: u64) -> bool {
    let on_link = moment.earlier.iter().filter(|arrival| (arrival.from, arrival.to) == (moment.from, moment.to));
    let headers = on_link.filter_map(|arrival| sequence_and_timestamp(&arrival.message));
    let arrived = sorted_unique(headers.map(|(sequence, _)| sequence));
    arrived.into_iter().eq(1..sequence)
}

/// Builds the question if the queue has two messages, counting an arriving one, and the `wanted` case applies.
fn question_at(moment: &Moment<'_, Lamport>, wanted: Case) -> Option<Question> {
    let Moment { from, to, .. } = *moment;
    let (sequence, time) = sequence_and_timestamp(moment.message)?;
    let state = moment.state(to);
    let arriving = match *moment.message {
        Message::Data { command, .. } => Some(QueuedMessage { time, origin: from, command }),
        _ => None,
    };
    let waiting = state.queue().iter().map(|queued| QueuedMessage {
        time: queued.time,
        origin: queued.origin,
        command: queued.command,
    });
    let queue = sorted_unique(waiting.chain(arriving));
    let [first, second] = queue[..] else { return None };

    // Skip the start of a run, which would give nearly the same question for every seed.
    let is_start_of_run = NodeId::all(NODES).any(|node| node != to && state.heard(node) == 0);
    if is_start_of_run || !is_next_on_link(moment, sequence) {
        return None;
    }
    let reaction = moment.handle_arrival("correct");
    let case = match reaction.delivered.len() {
        0 => Case::Neither,
        1 => Case::First,
        _ if first.time < second.time => Case::Both,
        _ if arriving == Some(first) => Case::NewWinsTie,
        _ => Case::Tie,
    };
    if case != wanted {
        return None;
    }

    let why = explain(moment, &reaction, [first, second]);
    // Sort by name, so that the rows and the choices do not reveal the delivery order.
    let mut by_name = [first, second];
    by_name.compact_sort_by_key(|message| moment.text(message.command));
    let mut rows = vec![heard_row(moment)];
    for waiting in by_name.into_iter().filter(|message| Some(*message) != arriving) {
        let name = moment.text(waiting.command);
        rows.push(timestamp_row(format!("{name} is waiting"), waiting.origin, waiting.time));
    }

    let arriving_name = arriving.map_or("An Ack".to_owned(), |message| moment.text(message.command));
    rows.push(timestamp_row(format!("{arriving_name} arrives now"), from, time));

    // Offer every sequence in which none, one or both of the messages could be delivered.
    let [a, b] = by_name.map(|message| message.command);
    let outcomes = [vec![], vec![a], vec![b], vec![a, b], vec![b, a]];
    let choice = |outcome: &Vec<Command>| match outcome.len() {
        0 => "Nothing yet".to_owned(),
        1 => format!("Only {}", list_in_order(moment, outcome)),
        _ => format!("First {}", list_in_order(moment, outcome)),
    };
    let question = Question {
        ask: format!("What does {to} deliver now?"),
        given: format!(
            "You are {to} in Lamport’s total order, on FIFO links. The first row has the highest timestamp that you \
             have heard from each other node so far. Each further row has the timestamp of one message."
        ),
        table: Table { counts: "sender", columns: labels(NodeId::all(NODES)), rows },
        choices: outcomes.iter().map(choice).collect(),
        why,
        handled: true,
        ..Question::default()
    };
    Some(question.with_answers(Lamport::INFO.variants, &[BROKEN_VARIANT], |variant| {
        let delivered = moment.handle_arrival(variant).delivered;
        indexes_where(&outcomes, |outcome| *outcome == delivered)
    }))
}

/// Returns the table row with the highest timestamp that the receiver has heard from each other node.
fn heard_row(moment: &Moment<'_, Lamport>) -> Row {
    let state = moment.state(moment.to);
    let others = NodeId::all(NODES).filter(|node| *node != moment.to);
    let cells = others.map(|node| Cell { colour: Some(0), ..Cell::new(node.index(), state.heard(node)) });
    Row::new(format!("{} has heard", moment.to), cells)
}

fn timestamp_row(name: String, sender: NodeId, time: u64) -> Row {
    Row::new(name, [Cell::new(sender.index(), time)]).fact("sender", sender)
}

/// Explains which of the two queued messages the receiver delivers, and what the next one still waits for.
fn explain(moment: &Moment<'_, Lamport>, reaction: &Reaction<Lamport>, [first, second]: [QueuedMessage; 2]) -> String {
    let to = moment.to;
    let others = NodeId::all(NODES).filter(|node| *node != to);
    let heard = english::and(others.map(|node| format!("{node} up to {}", reaction.state.heard(node))));
    let mut why = format!("{RULE} {to} has now heard {heard}.");
    if !reaction.delivered.is_empty() {
        why += &format!(" It delivers {}.", list_in_order(moment, &reaction.delivered));
    }
    if let Some(next) = reaction.state.queue().first() {
        let awaited = english::and(reaction.state.awaited().iter());
        why += &format!(" {} has the timestamp {}, and waits for {awaited}.", moment.text(next.command), next.time);
    } else if first.time == second.time {
        why += &format!(" Their timestamps are equal, and {} comes before {}.", first.origin, second.origin);
    }
    why
}

/// Lists commands as in "a, then b".
fn list_in_order(moment: &Moment<'_, Lamport>, commands: &[Command]) -> String {
    words::join_with_then(commands.iter().map(|command| moment.text(*command)))
}
