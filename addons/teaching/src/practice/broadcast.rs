//! Generates practice questions about FIFO and causal broadcast: a message arrives while others are held back, and the
//! learner says which of them the node can now deliver.
//!
//! Random runs are searched for a [`Moment`], the state just before a message arrives at node `to`, that matches the
//! wanted case. Running the real handler on a copy of that node gives the right answer. A deliberately broken *variant*
//! of the protocol may supply a typical wrong answer.

use super::moment::{Moment, nodes};
use super::question::{Cell, Posed, Question, Row, Table, indexes_where, labels};
use super::run::{self, Run};
use super::{Kind, find_question, positions, words};
use crate::topics;
use consensus_position::{Event, Position};
use consensus_protocols::protocol::{Command, NodeId, Protocol};
use consensus_protocols::protocols::causal::{CausalOrder, Vector};
use consensus_protocols::protocols::dissemination::{Broadcast, DeliveryRule, Envelope, Message};
use consensus_protocols::protocols::fifo::FifoOrder;
use consensus_simulation::simulation::{Random, letters};
use consensus_simulation::sorting::CompactSort;
use serde_json::json;

pub(super) const FIFO: Kind = Kind {
    id: "fifo-deliver",
    topic: topics::ORDER.title,
    title: "FIFO broadcast: deliver now?",
    about: "A message arrives, and others are waiting.",
    generate: generate::<FifoOrder>,
};

pub(crate) const CAUSAL: Kind = Kind {
    id: "causal-deliver",
    topic: topics::ORDER.title,
    title: "Causal broadcast: deliver now?",
    about: "A message arrives with its vector clock.",
    generate: generate::<CausalOrder>,
};

const NODES: usize = 3;
const BROADCASTS_PER_RUN: u32 = 10;
/// The maximum number of held-back messages in a question.
const MAX_WAITING: usize = 3;
const MAX_DELAY_MS: u64 = 100;
/// The message types whose arrival can become a question.
const MESSAGE_TYPES: &[&str] = &["Data", "Relay"];

/// Reliable broadcast that delivers in the order `R`.
type OrderedBroadcast<R> = Broadcast<R, true>;

/// The parts of the question that differ between FIFO and causal order.
trait Order: DeliveryRule {
    /// The maximum time between two broadcasts. Causal chains need time to form.
    const MAX_GAP_MS: u64;
    /// The id of the deliberately broken variant whose answer is shown as a typical mistake.
    const BROKEN_VARIANT: &'static str;
    /// The text that explains the counters in the question's table.
    const LEGEND: &'static str;
    /// The delivery rule, as the explanation of the answer states it.
    const RULE: &'static str;

    /// Returns the counter that a message carries for `node`, if it has one.
    fn counter(envelope: &Envelope<Self::Stamp>, node: NodeId) -> Option<u64>;
}

impl Order for FifoOrder {
    const MAX_GAP_MS: u64 = 12;
    const BROKEN_VARIANT: &'static str = "no-gap-check";
    const LEGEND: &'static str = "Each sender numbers its messages from 1.";
    const RULE: &'static str = "A message waits for all earlier messages of its own sender, and for no others.";

    fn counter(envelope: &Envelope<()>, node: NodeId) -> Option<u64> {
        (node == envelope.origin).then_some(envelope.number)
    }
}

impl Order for CausalOrder {
    const MAX_GAP_MS: u64 = 30;
    const BROKEN_VARIANT: &'static str = "sender-entry-only";
    const LEGEND: &'static str = "Each message carries a vector clock, in which its sender counts the message itself.";
    const RULE: &'static str = "A message waits until it is the next one of its sender, and until the node has \
                                delivered as many messages of each other node as its vector clock says.";

    fn counter(envelope: &Envelope<Vector>, node: NodeId) -> Option<u64> {
        Some(envelope.stamp.of(node))
    }
}

/// The situation to ask about.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// The new message waits, although a broken variant would deliver it.
    Waits,
    /// The new message is delivered, and all others keep waiting.
    Alone,
    /// The new message unblocks some of the waiting messages.
    ReleasesSome,
    /// The new message unblocks all waiting messages.
    ReleasesAll,
}

/// The messages that a node knows when a new message arrives.
struct Inbox<'a, R: Order> {
    arriving: &'a Envelope<R::Stamp>,
    /// The messages that were delivered before this arrival.
    delivered: Vec<&'a Envelope<R::Stamp>>,
    /// The held-back messages, followed by the arriving message.
    pending: Vec<&'a Envelope<R::Stamp>>,
    /// The commands of the pending messages that the correct protocol delivers now, in delivery order.
    released: Vec<Command>,
}

fn generate<R: Order>(random: &mut Random) -> Option<Posed> {
    let cases = [Case::Waits, Case::Alone, Case::ReleasesSome, Case::ReleasesAll];
    find_question(random, &cases, search_random_run::<R>)
}

/// Simulates random broadcasts, and returns a question if some arrival matches the `wanted` case.
fn search_random_run<R: Order>(random: &mut Random, wanted: Case) -> Option<Posed> {
    let message_names = (0..BROADCASTS_PER_RUN).map(letters);
    let script = run::requests(random, message_names, R::MAX_GAP_MS);
    let scenario_fields = json!({"network": run::network(MAX_DELAY_MS), "script": script});
    let session = run::session(random, R::INFO.id, NODES as u8, scenario_fields);

    let on_arrival = |moment: &Moment<'_, OrderedBroadcast<R>>| question_at::<R>(moment, wanted);
    Run::new(session, MESSAGE_TYPES, on_arrival).play_script()
}

/// Returns how many messages from `node` must be delivered before `envelope`.
fn required_deliveries<R: Order>(envelope: &Envelope<R::Stamp>, node: NodeId) -> u64 {
    let counter = R::counter(envelope, node).unwrap_or(0);
    // The sender's own counter includes the message itself.
    if node == envelope.origin { counter - 1 } else { counter }
}

/// Returns whether `earlier` must be delivered before `later`.
fn precedes<R: Order>(earlier: &Envelope<R::Stamp>, later: &Envelope<R::Stamp>) -> bool {
    earlier.number <= required_deliveries::<R>(later, earlier.origin)
}

/// Builds the question if the arriving message is new to its receiver and matches the `wanted` case.
fn question_at<R: Order>(moment: &Moment<'_, OrderedBroadcast<R>>, wanted: Case) -> Option<Posed> {
    let inbox = inbox_at(moment)?;
    if classify(moment, &inbox)? != wanted {
        return None;
    }
    Some(build_question(moment, &inbox).with_position(diagram(moment, &inbox)))
}

/// Returns the receiver's messages, or `None` if the arrival is unsuitable for a question.
fn inbox_at<'a, R: Order>(moment: &'a Moment<'_, OrderedBroadcast<R>>) -> Option<Inbox<'a, R>> {
    let (Message::Data { envelope: arriving, .. } | Message::Relay { envelope: arriving, .. }) = moment.message else {
        return None;
    };
    let known = &moment.receiver_disk_if_synced()?.envelopes;
    let is_delivered = |envelope: &&Envelope<_>| moment.world.application(moment.to).knows(envelope.command);
    let (delivered, mut pending): (Vec<_>, Vec<_>) = known.iter().partition(is_delivered);
    let is_duplicate = known.iter().any(|envelope| envelope == arriving);
    if is_duplicate || !(1..=MAX_WAITING).contains(&pending.len()) {
        return None;
    }
    pending.push(arriving);
    let released = moment.handle_arrival("correct").delivered;
    Some(Inbox { arriving, delivered, pending, released })
}

/// Returns the case of an arrival, or `None` if even the broken variant holds the message back.
fn classify<R: Order>(moment: &Moment<'_, OrderedBroadcast<R>>, inbox: &Inbox<'_, R>) -> Option<Case> {
    match inbox.released.len() {
        0 if moment.handle_arrival(R::BROKEN_VARIANT).delivered.is_empty() => None,
        0 => Some(Case::Waits),
        1 => Some(Case::Alone),
        count if count == inbox.pending.len() => Some(Case::ReleasesAll),
        _ => Some(Case::ReleasesSome),
    }
}

/// Builds the question's text, choices and answers.
fn build_question<R: Order>(moment: &Moment<'_, OrderedBroadcast<R>>, inbox: &Inbox<'_, R>) -> Question {
    let receiver = moment.to;
    let question = Question {
        ask: format!("Which messages does {receiver} deliver now?"),
        given: format!(
            "You are {receiver} in {}. The first row says how many messages of each sender you have delivered. {}",
            R::INFO.title.replace("Causal", "causal"),
            R::LEGEND
        ),
        table: counter_table(moment, inbox),
        choices: labels(inbox.pending.iter().map(|envelope| moment.text(envelope.command))),
        several: true,
        why: explain(moment, inbox),
        handled: true,
        ..Question::default()
    };
    question.with_answers(OrderedBroadcast::<R>::INFO.variants, &[R::BROKEN_VARIANT], |variant| {
        let released_by_variant = moment.handle_arrival(variant).delivered;
        indexes_where(&inbox.pending, |envelope| released_by_variant.contains(&envelope.command))
    })
}

/// Returns the table with the receiver's delivery counts and the counters of each pending message.
fn counter_table<R: Order>(moment: &Moment<'_, OrderedBroadcast<R>>, inbox: &Inbox<'_, R>) -> Table {
    let mut rows = vec![delivered_row::<R>(moment.to, &inbox.delivered)];
    for envelope in &inbox.pending {
        let status = if *envelope == inbox.arriving { "arrives now" } else { "is waiting" };
        rows.push(message_row::<R>(format!("{} {status}", moment.text(envelope.command)), envelope));
    }
    Table { counts: "sender", columns: labels(NodeId::all(NODES)), rows }
}

/// Returns the table row with the number of messages that `receiver` has delivered from each sender.
fn delivered_row<R: Order>(receiver: NodeId, delivered: &[&Envelope<R::Stamp>]) -> Row {
    let cell = |node: NodeId| Cell { colour: Some(0), ..Cell::new(node.index(), count_from::<R>(delivered, node)) };
    Row::new(format!("{receiver} has delivered"), NodeId::all(NODES).map(cell))
}

/// Returns the table row with the counters that a message carries.
fn message_row<R: Order>(name: String, envelope: &Envelope<R::Stamp>) -> Row {
    let cell = |node: NodeId| Some(Cell::new(node.index(), R::counter(envelope, node)?));
    Row::new(name, NodeId::all(NODES).filter_map(cell)).fact("sender", envelope.origin)
}

/// Counts the `envelopes` that `sender` broadcast.
fn count_from<R: Order>(envelopes: &[&Envelope<R::Stamp>], sender: NodeId) -> u64 {
    envelopes.iter().filter(|envelope| envelope.origin == sender).count() as u64
}

/// Explains which of the `pending` messages are `released` for delivery, and what each of the others waits for.
fn explain<R: Order>(moment: &Moment<'_, OrderedBroadcast<R>>, inbox: &Inbox<'_, R>) -> String {
    let Inbox { delivered, pending, released, .. } = inbox;
    let mut why = R::RULE.to_owned();
    if !released.is_empty() {
        let names = words::join_with_then(released.iter().map(|command| moment.text(*command)));
        why += &format!(" {} delivers {names}.", moment.to);
    }
    let mut delivered_or_released = delivered.to_vec();
    delivered_or_released.extend(pending.iter().copied().filter(|envelope| released.contains(&envelope.command)));
    let delivered_from = |node: NodeId| count_from::<R>(&delivered_or_released, node);
    for envelope in pending {
        let is_awaited = |node: &NodeId| required_deliveries::<R>(envelope, *node) > delivered_from(*node);
        if let Some(sender) = NodeId::all(NODES).find(is_awaited) {
            let name = moment.text(envelope.command);
            why += &format!(" {name} waits for message {} of {sender}.", delivered_from(sender) + 1);
        }
    }
    why
}

/// Returns a space–time diagram that produces the counters in the question.
///
/// The receiver has `delivered` some messages, receives the `pending` ones, and then delivers the `released` ones.
/// Apart from that, a node delivers only the messages that its own broadcasts depend on.
fn diagram<R: Order>(moment: &Moment<'_, OrderedBroadcast<R>>, inbox: &Inbox<'_, R>) -> Position {
    let Inbox { delivered, pending, released, .. } = inbox;
    let messages = messages_to_draw(moment, inbox);
    let name = |envelope: &Envelope<_>| moment.text(envelope.command);
    let mut events_by_node = Vec::new();
    for node in NodeId::all(NODES) {
        let mut events = Vec::new();
        let mut undelivered = messages.clone();
        for broadcast in messages.iter().filter(|envelope| envelope.origin == node) {
            let dependencies = undelivered.extract_if(.., |other| precedes::<R>(other, broadcast));
            events.extend(dependencies.map(name).map(Event::Deliver));
            events.push(Event::Send(name(broadcast)));
        }
        if node == moment.to {
            let remaining_deliveries = undelivered.into_iter().filter(|other| delivered.contains(other));
            events.extend(remaining_deliveries.map(name).map(Event::Deliver));
            events.extend(pending.iter().map(|envelope| Event::Receive(name(envelope))));
            events.extend(released.iter().map(|command| Event::Deliver(moment.text(*command))));
        }
        events_by_node.push(events);
    }
    positions::diagram(events_by_node.into_iter())
}

/// Returns the messages that the receiver knows and the messages that they depend on, in causal order.
fn messages_to_draw<'a, R: Order>(
    moment: &'a Moment<'_, OrderedBroadcast<R>>,
    inbox: &Inbox<'_, R>,
) -> Vec<&'a Envelope<R::Stamp>> {
    let Inbox { delivered, pending, .. } = inbox;
    let mut messages: Vec<&Envelope<R::Stamp>> = Vec::new();
    for (node, member) in NodeId::all(NODES).zip(&nodes::<OrderedBroadcast<R>>(moment.world).members) {
        messages.extend(member.disk.envelopes.iter().filter(|envelope| envelope.origin == node));
    }
    messages.retain(|envelope| {
        delivered.iter().chain(pending).any(|known| known == envelope || precedes::<R>(envelope, known))
    });
    // Sorting by the number of dependencies respects the causal order.
    messages.compact_sort_by_key(|envelope| {
        NodeId::all(NODES).map(|node| required_deliveries::<R>(envelope, node)).sum::<u64>()
    });
    messages
}
