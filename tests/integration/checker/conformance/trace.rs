//! Reads a trace in the JSON lines format of `docs/file-formats.md`, and passes each handler execution with its
//! messages to a [`Mapping`], which checks it against a TLA+ specification.
//!
//! A handler changes memory at once, but its messages leave when its writes are durable. The specifications have no
//! disk. So a handler takes its steps when it runs, and the wait for the disk counts as a delay of its messages.

use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// The result of a check. An error says what the specification does not allow.
pub(super) type Checked<T = ()> = Result<T, String>;

/// Returns an error unless the trace has the value that the specification gives.
pub(super) fn require_equal(what: &str, found: &Json, expected: Json) -> Checked {
    require(*found == expected, || format!("{what} is {found}, but the specification gives {expected}"))
}

/// Returns the error `why` unless `condition` holds.
pub(super) fn require(condition: bool, why: impl FnOnce() -> String) -> Checked {
    if condition { Ok(()) } else { Err(why()) }
}

/// Reads a term, a ballot or a log index.
pub(super) fn number(json: &Json) -> Checked<u16> {
    json.as_u64().and_then(|number| number.try_into().ok()).ok_or_else(|| format!("{json} is not a small number"))
}

/// Returns the items of a list. The trace leaves out empty lists.
pub(super) fn items(json: &Json) -> &[Json] {
    json.as_array().map_or(&[], Vec::as_slice)
}

/// The specifications' set of values: the no-op, and the commands that clients send in the run.
pub(super) struct Values(Vec<Json>);

impl Values {
    /// Returns the number of `command`.
    pub(super) fn number(&self, command: &Json) -> Checked<u16> {
        let index = self.0.iter().position(|known| known == command);
        index.map(|index| index as u16).ok_or_else(|| format!("no client has sent {command}"))
    }

    /// Returns the command with the number `value`.
    pub(super) fn command(&self, value: u16) -> &Json {
        &self.0[usize::from(value)]
    }
}

/// A message as it has left its node.
#[derive(Clone, Copy)]
pub(super) struct Sent<'a> {
    /// Its number, which its copies share.
    pub id: u64,
    pub from: u8,
    pub to: u8,
    pub kind: &'a str,
    pub fields: &'a Json,
}

impl Sent<'_> {
    /// Reads the number in the field `name`.
    pub(super) fn number(&self, name: &str) -> Checked<u16> {
        number(&self.fields[name])
    }

    /// Returns an error unless the message has exactly these fields.
    pub(super) fn has(&self, fields: Json) -> Checked {
        require_equal(self.kind, self.fields, fields)
    }
}

/// One execution of a handler.
pub(super) struct Handler<'a> {
    pub node: u8,
    pub event: &'a Json,
    pub received: Option<Sent<'a>>,
    /// Its messages that have left the node, at once or after a write.
    pub sent: Vec<Sent<'a>>,
    /// The number of its writes that never became durable. They are its last ones.
    pub lost_writes: usize,
}

impl<'a> Handler<'a> {
    /// Returns the facts called `name`.
    pub(super) fn facts(&self, name: &'a str) -> impl Iterator<Item = &'a Json> + use<'a> {
        items(&self.event["facts"]).iter().filter(move |fact| fact["fact"] == name)
    }

    /// Returns the received message, which must be of one of the `kinds` and come from the receiver of `answer`.
    pub(super) fn request(&self, answer: &Sent<'_>, kinds: &[&str]) -> Checked<Sent<'a>> {
        let request = self.received.filter(|request| kinds.contains(&request.kind) && request.from == answer.to);
        request.ok_or_else(|| format!("{} answers no request", answer.kind))
    }
}

/// Maps a protocol's run to the steps of its specification.
pub(super) trait Mapping {
    /// Takes the steps that `handler` stands for, and compares the result with the node's state and messages.
    fn handle(&mut self, handler: &Handler<'_>, values: &Values) -> Checked;

    /// Checks that `node` may deliver `value` at `position`.
    fn deliver(&mut self, node: u8, position: u16, value: u16) -> Checked;

    /// Notes that `node` has lost its disk. No specification has such a step, so by default its variables stay.
    fn lose_disk(&mut self, _node: u8) {}

    /// Returns the name of each widened step that was taken, with its count.
    fn widenings(&self) -> BTreeMap<&'static str, u64>;
}

/// Statistics about the runs that have passed the check.
#[derive(Debug, Default)]
pub(super) struct Tally {
    pub events: u64,
    pub messages: u64,
    /// The handlers that a crash has undone.
    pub undone: u64,
    /// The handlers that took effect only in part because of a crash.
    pub cut: u64,
    pub widenings: BTreeMap<&'static str, u64>,
}

/// The handlers of a run, by the numbers of their events.
type Handlers<'a> = BTreeMap<u64, Handler<'a>>;

fn node_of(json: &Json) -> u8 {
    json.as_u64().expect("a node") as u8
}

fn read_message(message: &Json) -> Sent<'_> {
    Sent {
        id: message.get("copy_of").unwrap_or(&message["id"]).as_u64().expect("an id"),
        from: node_of(&message["from"]),
        to: node_of(&message["to"]),
        kind: message["type"].as_str().expect("a type"),
        fields: &message["fields"],
    }
}

/// Collects the handlers, each with the messages and the writes that later events complete.
fn handlers(events: &[Json]) -> Handlers<'_> {
    let mut handlers = Handlers::new();
    for (index, event) in (0..).zip(events) {
        if matches!(event["kind"].as_str(), Some("start" | "restart" | "receive" | "timer" | "request")) {
            let (node, received) = (node_of(&event["node"]), event.get("message").map(read_message));
            let lost_writes = event["writes"].as_u64().unwrap_or(0) as usize;
            handlers.insert(index, Handler { node, event, received, sent: Vec::new(), lost_writes });
        }
        for began in items(&event["durable"]) {
            handlers.get_mut(&began.as_u64().expect("an event")).expect("a handler").lost_writes -= 1;
        }
        for message in items(&event["sent"]).iter().filter(|message| message.get("copy_of").is_none()) {
            let handler = handlers.get_mut(&message["handler"].as_u64().expect("an event")).expect("a handler");
            handler.sent.push(read_message(message));
        }
    }
    handlers
}

/// Removes the handlers that a crash or the end of the run has undone: from a node's first lost write to its restart,
/// those without a durable write and without a message. Undoing more would excuse a node that forgets its promises.
fn undo(handlers: &mut Handlers<'_>, nodes: u8) {
    let mut has_lost = vec![false; nodes.into()];
    handlers.retain(|_, handler| {
        let has_lost = &mut has_lost[usize::from(handler.node)];
        *has_lost = *has_lost && handler.event["kind"] != "restart" || handler.lost_writes > 0;
        let has_written = handler.event["writes"].as_u64().unwrap_or(0) > handler.lost_writes as u64;
        !*has_lost || has_written || !handler.sent.is_empty()
    });
}

/// Checks the `events` of a run of `nodes` nodes, and adds them to `tally`. An error names the first event that the
/// specification does not allow.
pub(super) fn check(events: &[Json], nodes: u8, mapping: &mut dyn Mapping, tally: &mut Tally) -> Checked {
    let mut values = Values(vec![json!({"noop": true})]);
    for command in events.iter().filter_map(|event| event.get("request")) {
        if !values.0.contains(command) {
            values.0.push(command.clone());
        }
    }
    let mut handlers = handlers(events);
    let all = handlers.len();
    undo(&mut handlers, nodes);
    let mut sent = BTreeMap::new();
    let mut delivered = vec![0; nodes.into()];
    let mut check_event = |index: u64, event: &Json| -> Checked {
        if event["kind"] == "lose-disk" {
            mapping.lose_disk(node_of(&event["node"]));
        }
        if event["kind"] == "restart" {
            delivered[usize::from(node_of(&event["node"]))] = 0;
        }
        if let Some(handler) = handlers.get(&index) {
            let whole =
                |message: &Sent<'_>| (message.from, message.to, message.kind.to_owned(), message.fields.clone());
            let was_sent = |message: Sent<'_>| sent.get(&message.id) == Some(&whole(&message));
            require(handler.received.is_none_or(was_sent), || "the received message was never sent".into())?;
            mapping.handle(handler, &values)?;
            sent.extend(handler.sent.iter().map(|message| (message.id, whole(message))));
        }
        for delivery in items(&event["delivered"]) {
            let node = node_of(&event["node"]);
            let position = &mut delivered[usize::from(node)];
            *position += 1;
            require_equal("the position of the delivery", &delivery["position"], json!(position))?;
            mapping.deliver(node, *position, values.number(&delivery["command"])?)?;
        }
        Ok(())
    };
    for (index, event) in (0..).zip(events) {
        check_event(index, event).map_err(|why| format!("event {index}, n{}: {why}", event["node"]))?;
    }
    tally.events += events.len() as u64;
    tally.messages += sent.len() as u64;
    tally.undone += (all - handlers.len()) as u64;
    tally.cut += handlers.values().filter(|handler| handler.lost_writes > 0).count() as u64;
    for (name, count) in mapping.widenings() {
        *tally.widenings.entry(name).or_default() += count;
    }
    Ok(())
}
