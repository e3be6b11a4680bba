//! Extracts events, such as sends, restarts and commits, from one JSON object of an audited log.
//!
//! Four formats are understood: that of `docs/histories.md`, Maelstrom's, that of `consensus trace`, and etcd's trace.

use super::accounting::Reason;
use super::damage::Gap;
use super::fields::mentions_membership;
use super::json::{Json, Member, find_member, matches_name, normalize};
use super::names::{Names, has_raft_keyword, is_generic, without_package};
use super::unread::{self, UnreadEvent};
use super::{Detail, Kind};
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
    let get = |name: &str| line.iter().find(|(key, _)| key == name).map(|(_, value)| value);
    if get("trace").is_some() && get("protocol").is_some() {
        return Some(Records { begins_run: true, ..Records::default() });
    }
    let is_etcd = get("nid").is_some();
    let stated_kind = match unread::stated_kind(line) {
        None if is_maelstrom_message(line) => direction(before)?,
        kind => kind?,
    };
    let kind = normalize(names.of_kind(stated_kind).unwrap_or(stated_kind));
    let is_among = |kinds: &str| kinds.split(' ').any(|known| known == kind);
    let node = find_member(line, &["node", "nid"]);
    let state_field = |name| get("state")?.get(name)?.integer();
    let list = |name| get(name).and_then(Json::list).unwrap_or_default();
    let local_event = |kind, detail, index| Some(Record { kind, detail, node: as_name(node?)?, message: None, index });
    let message = find_member(line, &["message", "msg"]).and_then(Json::object).unwrap_or(line);
    let message_event = |kind, message| message_record(kind, message, node, get("peer"), get("call"), names);

    // `None` marks an event that lacks a required field.
    let mut events = Vec::new();
    let mut unread = Vec::new();
    let is_send = matches!(kind.as_str(), "send" | "sent") || (is_etcd && kind.starts_with("send"));
    let is_receipt =
        matches!(kind.as_str(), "receive" | "received" | "recv") || (is_etcd && kind.starts_with("receive"));
    match kind.as_str() {
        _ if is_send => events.push(message_event(Kind::Send, message)),
        _ if is_receipt => {
            events.push(
                message_event(Kind::Receive, message).map(|receipt| Record { index: state_field("last"), ..receipt }),
            );
        }
        "start" => events.push(local_event(Kind::Restart, Detail::FirstStart, None)),
        "restart" | "initstate" => events.push(local_event(Kind::Restart, Detail::None, state_field("last"))),
        "crash" => events.push(local_event(Kind::Crash, Detail::None, None)),
        "losedisk" => events.push(local_event(Kind::Crash, Detail::LostDisk, None)),
        "commit" => {
            let index = find_member(line, &["index", "commitindex", "position"]).and_then(Json::integer);
            let index = index.or(state_field("commit")).or(state_field("commitindex"));
            events.push(index.and_then(|index| local_event(Kind::Commit, Detail::None, Some(index))));
        }
        "members" | "changeconf" => return Some(Records { changes_members: true, ..Records::default() }),
        _ if kind == "other" || names.is_ignored(stated_kind) => {}
        _ if is_etcd && is_among(IRRELEVANT_IN_ETCD) => {}
        _ if get("time_us").is_none() || unread::is_message(line) => return None,
        _ if is_among(IRRELEVANT_IN_TRACE) => {}
        _ => unread.extend(unread::event(line)),
    }
    let mut changes_members = false;
    for fact in list("facts") {
        match fact.get("fact").and_then(Json::text) {
            Some("members") => changes_members = true,
            Some("appends") => changes_members |= fact.get("command").is_some_and(mentions_membership),
            Some("commits") => {
                events.push(local_event(Kind::Commit, Detail::None, fact.get("position").and_then(Json::integer)));
            }
            _ => {}
        }
    }
    // Skip duplicates, which the network has made and the node has not sent.
    let sent = list("sent").iter().filter(|message| message.get("copyof").is_none());
    events.extend(sent.map(|message| message_event(Kind::Send, message.object()?)));
    let incomplete = UnreadEvent { reason: Reason::Incomplete, gap: Gap::Any, kind: None };
    unread.extend(events.iter().filter(|event| event.is_none()).map(|_| incomplete));
    Some(Records {
        unread,
        events: events.into_iter().flatten().collect(),
        life: get("life").filter(|life| !life.is_empty()),
        cluster: get("cluster").filter(|cluster| !cluster.is_empty()),
        changes_members,
        begins_run: false,
    })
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
    let time = match find_member(line, &["time", "timeus", "timems", "timens", "ts", "timestamp"])? {
        Json::Integer(time) => *time as f64,
        Json::Fraction(time) => *time,
        _ => return None,
    };
    // The bits of positive numbers are ordered as the numbers are.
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
    let (own, other) = if kind == Kind::Send { (from, to) } else { (to, from) };
    let node = as_name(own.or(node)?)?;
    let peer = as_name(other.or(peer)?)?;
    let without_envelope = |members: &'a [Member<'a>]| {
        let is_field = |(key, _): &&Member<'_>| !ENVELOPE.split(' ').any(|name| matches_name(key, name));
        Cow::Owned(members.iter().filter(is_field).cloned().collect())
    };
    let mut type_name = find_member(message, &["type"]).and_then(Json::text).map(without_package).map(Cow::from);
    let inner = find_member(message, &["fields", "body"]).and_then(Json::object);
    let fields = match inner {
        Some(body) if let Some(inner_type) = inner_type(type_name.as_deref(), body, names) => {
            type_name = Some(inner_type);
            without_envelope(body)
        }
        Some(fields) => Cow::Borrowed(unwrap_variant(fields, &mut type_name)),
        None => without_envelope(message),
    };
    // An ID of 0 or null counts as unset.
    let is_set = |call: &&Json<'_>| !call.is_empty() && call.integer() != Some(0);
    let id_field = |name| find_member(inner.unwrap_or(message), &[name]).filter(is_set);
    let call = call.filter(|call| !call.is_empty()).map(Call::Shared);
    let call =
        call.or_else(|| id_field("inreplyto").map(Call::Shared)).or_else(|| id_field("msgid").map(Call::OfRequest));
    let id = find_member(message, &["copyof", "id"]);
    let message = RawMessage { peer, type_name: type_name?, id, call, fields };
    Some(Record { kind, detail: Detail::None, node, message: Some(message), index: None })
}

/// Returns the fields within an enum as serde writes it, `{"RequestVote": {…}}`, and takes the type from its variant.
fn unwrap_variant<'a>(mut fields: &'a [Member<'a>], type_name: &mut Option<Cow<'a, str>>) -> &'a [Member<'a>] {
    let mut variants = String::new();
    while let [(name, Json::Object(inner))] = fields
        && (name.starts_with(char::is_uppercase) || has_raft_keyword(name))
    {
        variants += name;
        fields = inner;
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
        Json::Text(text) => Cow::from(without_package(text)),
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
        Json::Text(name) => Some(Cow::Borrowed(name)),
        Json::Integer(_) | Json::Fraction(_) => Some(node.to_string().into()),
        _ => None,
    }
}
