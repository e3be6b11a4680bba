//! Extracts events, such as sends, restarts and commits, from one JSON object of an audited log.
//!
//! Four formats are understood: that of `docs/histories.md`, Maelstrom's, that of `consensus trace`, and etcd's trace.
//!
//! For example, `{"kind":"send","from":1,"to":2,"type":"RequestVote","fields":{"term":1}}` gives one [`Record`]. The
//! other formats are recognised by their keys: Maelstrom's by `src`, `dest` and `body`, etcd's by `nid`, and that of
//! `consensus trace` by `time_us`.

use super::accounting::Reason;
use super::damage::Gap;
use super::json::{Json, Member, find_member, matches_name, normalize};
use super::markers::command_changes_members;
use super::names::{Names, has_raft_keyword, is_generic, without_package};
use super::unread::{self, UnreadEvent};
use super::{Detail, Kind};
use crate::json::{JsonExt, display};
use std::borrow::Cow;

/// The keys that hold metadata, and not fields of the message.
const ENVELOPE: &str = "kind event node peer from to src dest type id copyof call life cluster time timeus timems \
                        timens timestamp ts level msg";

/// The kinds of event that no rule needs, in etcd's trace and in that of `consensus trace`.
const IRRELEVANT_IN_ETCD: &str = "becomecandidate becomefollower becomeleader replicate applyconfchange ready";
const IRRELEVANT_IN_TRACE: &str = "timer request durable lose lostrequest pause resume skew partition heal cut join \
                                   slow destabilize stabilize startadversary stopadversary drop duplicate delay rule \
                                   takeover";

/// A parsed event, which still borrows from its JSON object.
pub(super) struct Record<'a> {
    pub kind: Kind,
    pub detail: Detail,
    pub node: Cow<'a, str>,
    pub message: Option<RawMessage<'a>>,
    pub index: Option<i64>,
}

/// The message of a send or a receipt, before it is interpreted.
pub(super) struct RawMessage<'a> {
    pub peer: Cow<'a, str>,
    pub type_name: Cow<'a, str>,
    /// Distinguishes this message from others with equal content.
    pub id: Option<&'a Json<'a>>,
    pub call: Option<Call<'a>>,
    pub fields: Cow<'a, [Member<'a>]>,
}

/// An ID that links a request with its reply.
#[derive(Clone, Copy)]
pub(super) enum Call<'a> {
    /// The request and the reply have this value.
    Shared(&'a Json<'a>),
    /// The message's own ID, as in Maelstrom's `msg_id`. If the message is a request, its reply may refer to that ID.
    OfRequest(&'a Json<'a>),
}

/// Everything that was extracted from one JSON object.
#[derive(Default)]
pub(super) struct Records<'a> {
    pub events: Vec<Record<'a>>,
    /// Identifies the node's incarnation, which changes at each restart.
    pub life: Option<&'a Json<'a>>,
    pub cluster: Option<&'a Json<'a>>,
    pub changes_members: bool,
    /// Whether it begins the trace of another run.
    pub begins_run: bool,
    /// The events that it names, but that cannot be interpreted.
    pub unread: Vec<UnreadEvent<'a>>,
}

/// Extracts the events of `line`, or returns `None` if it has no known kind. `before` is the text that precedes it.
pub(super) fn records<'a>(line: &'a [Member<'a>], before: &str, names: &Names) -> Option<Records<'a>> {
    let object = LoggedObject { members: line, node: find_member(line, &["node", "nid"]), names };
    if object.get("trace").is_some() && object.get("protocol").is_some() {
        return Some(Records { begins_run: true, ..Records::default() });
    }

    let stated_kind = match unread::stated_kind(line) {
        None if is_maelstrom_message(line) => direction(before)?,
        kind => kind?,
    };
    let kind = normalize(names.of_kind(stated_kind).unwrap_or(stated_kind));
    let is_among = |kinds: &str| kinds.split(' ').any(|known| known == kind);
    let is_etcd = object.get("nid").is_some();
    let is_send = matches!(kind.as_str(), "send" | "sent") || (is_etcd && kind.starts_with("send"));
    let is_receipt =
        matches!(kind.as_str(), "receive" | "received" | "recv") || (is_etcd && kind.starts_with("receive"));

    let mut records = Records {
        life: object.get("life").filter(|life| !life.is_empty()),
        cluster: object.get("cluster").filter(|cluster| !cluster.is_empty()),
        ..Records::default()
    };
    match kind.as_str() {
        _ if is_send => records.push(object.message_event(Kind::Send, object.message())),
        _ if is_receipt => records.push(object.receipt()),
        "start" => records.push(object.local_event(Kind::Restart, Detail::FirstStart, None)),
        "restart" | "initstate" => {
            records.push(object.local_event(Kind::Restart, Detail::None, object.state_field("last")))
        }
        "crash" => records.push(object.local_event(Kind::Crash, Detail::None, None)),
        "losedisk" => records.push(object.local_event(Kind::Crash, Detail::LostDisk, None)),
        "commit" => records.push(object.commit()),
        "members" | "changeconf" => return Some(Records { changes_members: true, ..Records::default() }),
        _ if kind == "other" || names.is_ignored(stated_kind) => {}
        _ if is_etcd && is_among(IRRELEVANT_IN_ETCD) => {}
        // Only the lines of `consensus trace`, which have `time_us`, can hold further events.
        _ if object.get("time_us").is_none() || unread::is_message(line) => return None,
        _ if is_among(IRRELEVANT_IN_TRACE) => {}
        _ => records.unread.extend(unread::event(line)),
    }
    object.add_trace_effects(&mut records);
    Some(records)
}

impl<'a> Records<'a> {
    /// Adds an event. `None` is an event that lacks a required field, and counts as unread.
    fn push(&mut self, event: Option<Record<'a>>) {
        match event {
            Some(event) => self.events.push(event),
            None => self.unread.push(UnreadEvent { reason: Reason::Incomplete, gap: Gap::Any, kind: None }),
        }
    }
}

/// A JSON object of the log. The methods that build a [`Record`] return `None` if a required field is missing.
struct LoggedObject<'a, 'names> {
    members: &'a [Member<'a>],
    node: Option<&'a Json<'a>>,
    names: &'names Names,
}

impl<'a> LoggedObject<'a, '_> {
    /// Returns the member with exactly this name.
    fn get(&self, name: &str) -> Option<&'a Json<'a>> {
        self.members.iter().find(|(key, _)| *key == name).map(|(_, value)| value)
    }

    fn list(&self, name: &str) -> &'a [Json<'a>] {
        self.get(name).and_then(Json::as_array).unwrap_or_default()
    }

    fn state_field(&self, name: &str) -> Option<i64> {
        self.get("state")?.member(name)?.integer()
    }

    /// Returns the nested message, or the whole object if the message is not nested.
    fn message(&self) -> &'a [Member<'a>] {
        find_member(self.members, &["message", "msg"]).and_then(Json::object).unwrap_or(self.members)
    }

    fn local_event(&self, kind: Kind, detail: Detail, index: Option<i64>) -> Option<Record<'a>> {
        Some(Record { kind, detail, node: as_name(self.node?)?, message: None, index })
    }

    fn message_event(&self, kind: Kind, message: &'a [Member<'a>]) -> Option<Record<'a>> {
        message_record(kind, message, self.node, self.get("peer"), self.get("call"), self.names)
    }

    fn receipt(&self) -> Option<Record<'a>> {
        let receipt = self.message_event(Kind::Receive, self.message())?;
        Some(Record { index: self.state_field("last"), ..receipt })
    }

    fn commit(&self) -> Option<Record<'a>> {
        let stated_index = find_member(self.members, &["index", "commitindex", "position"]).and_then(Json::integer);
        let index_in_state = self.state_field("commit").or(self.state_field("commitindex"));
        let index = stated_index.or(index_in_state)?;
        self.local_event(Kind::Commit, Detail::None, Some(index))
    }

    /// Adds the commits, membership changes and sends that `consensus trace` lists as an event's effects.
    fn add_trace_effects(&self, records: &mut Records<'a>) {
        for fact in self.list("facts") {
            match fact.member("fact").and_then(Json::as_str) {
                Some("members") => records.changes_members = true,
                Some("appends") => {
                    records.changes_members |= fact.member("command").is_some_and(command_changes_members)
                }
                Some("commits") => {
                    let index = fact.member("position").and_then(Json::integer);
                    records.push(self.local_event(Kind::Commit, Detail::None, index));
                }
                _ => {}
            }
        }

        // Skip duplicates, which the network has made and the node has not sent.
        for message in self.list("sent").iter().filter(|message| message.member("copyof").is_none()) {
            records.push(message.object().and_then(|members| self.message_event(Kind::Send, members)));
        }
    }
}

/// Returns whether `line` has the form of Maelstrom's messages.
fn is_maelstrom_message(line: &[Member<'_>]) -> bool {
    ["src", "dest", "body"].iter().all(|name| find_member(line, &[name]).is_some())
}

/// Returns the kind of event that a text such as "Received" or "Sending" announces.
fn direction(text: &str) -> Option<&'static str> {
    let text = text.to_ascii_lowercase();
    let last = |words: [&str; 2]| words.iter().filter_map(|word| text.rfind(word)).max();
    let sends = last(["send", "sent"]);
    let receives = last(["receiv", "recv"]);
    sends.or(receives).map(|_| if sends > receives { "send" } else { "receive" })
}

/// Returns a number that grows with the time of a line, if it has one.
pub(super) fn time(line: &[Member<'_>]) -> Option<u64> {
    let time = find_member(line, &["time", "timeus", "timems", "timens", "ts", "timestamp"])?.as_f64()?;
    // The bits of positive numbers are ordered as the numbers are. Add 1, because 0 means "no time".
    time.is_sign_positive().then(|| time.to_bits() + 1)
}

/// Parses a send or a receipt. `node` and `peer` are used if the message does not name its sender or receiver.
fn message_record<'a>(
    kind: Kind,
    message: &'a [Member<'a>],
    node: Option<&'a Json<'a>>,
    peer: Option<&'a Json<'a>>,
    call: Option<&'a Json<'a>>,
    names: &Names,
) -> Option<Record<'a>> {
    let from = find_member(message, &["from", "src"]);
    let to = find_member(message, &["to", "dest"]);
    let (local, remote) = if kind == Kind::Send { (from, to) } else { (to, from) };
    let node = as_name(local.or(node)?)?;
    let peer = as_name(remote.or(peer)?)?;

    let without_envelope = |members: &'a [Member<'a>]| {
        let is_field = |(key, _): &&Member<'_>| !ENVELOPE.split(' ').any(|name| matches_name(key, name));
        Cow::Owned(members.iter().filter(is_field).cloned().collect())
    };
    let mut type_name = find_member(message, &["type"]).and_then(Json::as_str).map(without_package).map(Cow::from);
    let inner = find_member(message, &["fields", "body"]).and_then(Json::object);
    let fields = match inner {
        Some(body) if let Some(inner_type) = inner_type(type_name.as_deref(), body, names) => {
            type_name = Some(inner_type);
            without_envelope(body)
        }
        Some(fields) => Cow::Borrowed(unwrap_variant(fields, &mut type_name)),
        None => without_envelope(message),
    };

    let call = call_id(call, inner.unwrap_or(message));
    // Maelstrom's network adds the `id`, so the sender does not log it.
    let id = if is_maelstrom_message(message) { None } else { find_member(message, &["copyof", "id"]) };
    let message = RawMessage { peer, type_name: type_name?, id, call, fields };
    Some(Record { kind, detail: Detail::None, node, message: Some(message), index: None })
}

/// Returns the line's explicit `call` if it has one, and otherwise Maelstrom's `in_reply_to` or `msg_id`.
fn call_id<'a>(explicit: Option<&'a Json<'a>>, fields: &'a [Member<'a>]) -> Option<Call<'a>> {
    if let Some(call) = explicit
        && !call.is_empty()
    {
        return Some(Call::Shared(call));
    }

    // An ID of 0 or null counts as unset.
    let id_field = |name| find_member(fields, &[name]).filter(|id| !id.is_empty() && id.integer() != Some(0));
    match id_field("inreplyto") {
        Some(request_id) => Some(Call::Shared(request_id)),
        None => id_field("msgid").map(Call::OfRequest),
    }
}

/// Returns the fields within an enum as serde writes it, `{"RequestVote": {…}}`, and takes the type from its variant.
fn unwrap_variant<'a>(mut fields: &'a [Member<'a>], type_name: &mut Option<Cow<'a, str>>) -> &'a [Member<'a>] {
    let mut variants = String::new();
    while let [(name, Json::Object(inner))] = fields
        && (name.starts_with(char::is_uppercase) || has_raft_keyword(name))
    {
        variants += name;
        fields = inner.as_vec();
    }
    match type_name {
        _ if variants.is_empty() => {}
        Some(name) if has_raft_keyword(name) && !has_raft_keyword(&variants) => *name.to_mut() += &variants,
        _ => *type_name = Some(variants.into()),
    }
    fields
}

/// Returns the `type` among a message's `fields`, if it identifies the message and the `outer` type does not.
fn inner_type<'a>(outer: Option<&str>, fields: &'a [Member<'a>], names: &Names) -> Option<Cow<'a, str>> {
    let inner = match find_member(fields, &["type"])? {
        Json::Str(text) => Cow::from(without_package(text)),
        number => as_name(number)?,
    };
    let Some(outer) = outer else { return Some(inner) };
    let is_known = |type_name: &str| has_raft_keyword(type_name) || names.of_type(type_name).is_some();
    // A client's operation can have the type "append", too, but it has no term.
    let is_raft = is_known(&inner) && find_member(fields, &["term"]).is_some();
    (!is_known(outer) && (is_generic(outer) || is_raft)).then_some(inner)
}

fn as_name<'a>(node: &'a Json<'a>) -> Option<Cow<'a, str>> {
    match node {
        Json::Str(name) => Some(Cow::Borrowed(name)),
        Json::Number(_) => Some(display(node).into()),
        _ => None,
    }
}
