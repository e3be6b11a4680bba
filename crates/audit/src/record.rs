//! Finds the events in one JSON object: a line of the manual's format, of Maelstrom, of `consensus trace`, or of etcd's trace.

use super::accounting::Reason;
use super::damage::Gap;
use super::fields::names_members;
use super::json::{Json, Member, field, plain, spells};
use super::names::{Names, is_generic, names_raft, without_package};
use super::unread::{self, UnreadEvent};
use super::{Detail, Kind};
use std::borrow::Cow;

/// The members of a line or a message that are not among the message's fields.
const ENVELOPE: &str = "kind event node peer from to src dest type id copyof call life cluster time timeus timems timens \
                        timestamp ts level msg";

/// The kinds of event that no rule needs, in etcd's trace and in that of `consensus trace`.
const IRRELEVANT_IN_ETCD: &str = "becomecandidate becomefollower becomeleader replicate applyconfchange ready";
const IRRELEVANT_IN_TRACE: &str = "timer request durable lose lostrequest pause resume skew partition heal cut join slow \
                                   destabilize stabilize startadversary stopadversary drop duplicate delay rule takeover";

/// An event as a line states it.
pub(super) struct Record<'a> {
    pub kind: Kind,
    pub detail: Detail,
    pub node: Cow<'a, str>,
    pub message: Option<Sent<'a>>,
    pub index: Option<i64>,
}

/// A message as a line states it.
pub(super) struct Sent<'a> {
    pub peer: Cow<'a, str>,
    pub type_name: Cow<'a, str>,
    /// What tells this message from equal ones.
    pub id: Option<&'a Json<'a>>,
    pub call: Option<Call<'a>>,
    pub fields: Cow<'a, [Member<'a>]>,
}

/// The identity of a call.
#[derive(Clone, Copy)]
pub(super) enum Call<'a> {
    /// The request and the reply have this value.
    Shared(&'a Json<'a>),
    /// The message has this number of its own. If it is a request, its reply may name that number.
    OfRequest(&'a Json<'a>),
}

/// What an object says.
#[derive(Default)]
pub(super) struct Records<'a> {
    pub events: Vec<Record<'a>>,
    pub life: Option<&'a Json<'a>>,
    pub cluster: Option<&'a Json<'a>>,
    pub changes_members: bool,
    /// Whether it begins the trace of another run.
    pub begins_run: bool,
    /// The events that it names, but that cannot be interpreted.
    pub unread: Vec<UnreadEvent<'a>>,
}

/// Returns what `line` says, or `None` if it has no known kind. `before` is the text that precedes it.
pub(super) fn records<'a>(line: &'a [Member<'a>], before: &str, names: &Names) -> Option<Records<'a>> {
    let get = |name: &str| line.iter().find(|(key, _)| key == name).map(|(_, value)| value);
    if get("trace").is_some() && get("protocol").is_some() {
        return Some(Records { begins_run: true, ..Records::default() });
    }
    let is_etcd = get("nid").is_some();
    let stated_kind = match unread::stated_kind(line) {
        None if is_envelope(line) => direction(before)?,
        kind => kind?,
    };
    let kind = plain(names.of_kind(stated_kind).unwrap_or(stated_kind));
    let is_among = |kinds: &str| kinds.split(' ').any(|known| known == kind);
    let node = field(line, &["node", "nid"]);
    let state = |name| get("state")?.get(name)?.integer();
    let list = |name| get(name).and_then(Json::list).unwrap_or_default();
    let local = |kind, detail, index| Some(Record { kind, detail, node: name(node?)?, message: None, index });
    let message = field(line, &["message", "msg"]).and_then(Json::object).unwrap_or(line);
    let transfer = |kind, message| transfer(kind, message, node, get("peer"), get("call"), names);

    let mut events = Vec::new();
    let mut unread = Vec::new();
    match kind.as_str() {
        _ if kind == "send" || kind == "sent" || is_etcd && kind.starts_with("send") => {
            events.push(transfer(Kind::Send, message))
        }
        _ if ["receive", "received", "recv"].contains(&&*kind) || is_etcd && kind.starts_with("receive") => {
            events.push(transfer(Kind::Receive, message).map(|receipt| Record { index: state("last"), ..receipt }));
        }
        "start" => events.push(local(Kind::Restart, Detail::FirstStart, None)),
        "restart" | "initstate" => events.push(local(Kind::Restart, Detail::None, state("last"))),
        "crash" => events.push(local(Kind::Crash, Detail::None, None)),
        "losedisk" => events.push(local(Kind::Crash, Detail::LostDisk, None)),
        "commit" => {
            let index = field(line, &["index", "commitindex", "position"]).and_then(Json::integer);
            let index = index.or(state("commit")).or(state("commitindex"));
            events.push(index.and_then(|index| local(Kind::Commit, Detail::None, Some(index))));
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
            Some("appends") => changes_members |= fact.get("command").is_some_and(names_members),
            Some("commits") => {
                events.push(local(Kind::Commit, Detail::None, fact.get("position").and_then(Json::integer)));
            }
            _ => {}
        }
    }
    // The network makes the copies, not the node.
    let sent = list("sent").iter().filter(|message| message.get("copyof").is_none());
    events.extend(sent.map(|message| transfer(Kind::Send, message.object()?)));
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
fn is_envelope(line: &[Member<'_>]) -> bool {
    ["src", "dest", "body"].iter().all(|name| field(line, &[name]).is_some())
}

/// Returns the kind of event that a text such as "Received" or "Sending" announces.
fn direction(text: &str) -> Option<&'static str> {
    let text = text.to_ascii_lowercase();
    let last = |words: [&str; 2]| words.iter().filter_map(|word| text.rfind(word)).max();
    let (sends, receives) = (last(["send", "sent"]), last(["receiv", "recv"]));
    sends.or(receives).map(|_| if sends > receives { "send" } else { "receive" })
}

/// Returns a number that grows with the time of a line, if it has one.
pub(super) fn time(line: &[Member<'_>]) -> Option<u64> {
    let time = match field(line, &["time", "timeus", "timems", "timens", "ts", "timestamp"])? {
        Json::Integer(time) => *time as f64,
        Json::Fraction(time) => *time,
        _ => return None,
    };
    // The bits of positive numbers are ordered as the numbers are.
    time.is_sign_positive().then(|| time.to_bits() + 1)
}

fn transfer<'a>(
    kind: Kind,
    message: &'a [Member<'a>],
    node: Option<&'a Json<'a>>,
    peer: Option<&'a Json<'a>>,
    call: Option<&'a Json<'a>>,
    names: &Names,
) -> Option<Record<'a>> {
    let (from, to) = (field(message, &["from", "src"]), field(message, &["to", "dest"]));
    let (own, other) = if kind == Kind::Send { (from, to) } else { (to, from) };
    let (node, peer) = (name(own.or(node)?)?, name(other.or(peer)?)?);
    let bare = |members: &'a [Member<'a>]| {
        let is_field = |(key, _): &&Member<'_>| !ENVELOPE.split(' ').any(|name| spells(key, name));
        Cow::Owned(members.iter().filter(is_field).cloned().collect())
    };
    let mut type_name = field(message, &["type"]).and_then(Json::text).map(without_package).map(Cow::from);
    let inner = field(message, &["fields", "body"]).and_then(Json::object);
    let fields = match inner {
        Some(body) if let Some(inner_type) = inner_type(type_name.as_deref(), body, names) => {
            type_name = Some(inner_type);
            bare(body)
        }
        Some(fields) => Cow::Borrowed(variant(fields, &mut type_name)),
        None => bare(message),
    };
    // A number that a program leaves unset is 0 or null.
    let is_set = |call: &&Json<'_>| !call.is_empty() && call.integer() != Some(0);
    let named = |name| field(inner.unwrap_or(message), &[name]).filter(is_set);
    let call = call.filter(|call| !call.is_empty()).map(Call::Shared);
    let call = call.or_else(|| named("inreplyto").map(Call::Shared)).or_else(|| named("msgid").map(Call::OfRequest));
    let id = field(message, &["copyof", "id"]);
    let message = Sent { peer, type_name: type_name?, id, call, fields };
    Some(Record { kind, detail: Detail::None, node, message: Some(message), index: None })
}

/// Returns the fields within an enum as serde writes it, `{"RequestVote": {…}}`, and takes the type from its variant.
fn variant<'a>(mut fields: &'a [Member<'a>], type_name: &mut Option<Cow<'a, str>>) -> &'a [Member<'a>] {
    let mut variants = String::new();
    while let [(name, Json::Object(inner))] = fields
        && (name.starts_with(char::is_uppercase) || names_raft(name))
    {
        variants += name;
        fields = inner;
    }
    match type_name {
        _ if variants.is_empty() => {}
        Some(name) if names_raft(name) && !names_raft(&variants) => *name.to_mut() += &variants,
        _ => *type_name = Some(variants.into()),
    }
    fields
}

/// Returns the `type` among a message's `fields`, if it identifies the message and the `outer` type does not.
fn inner_type<'a>(outer: Option<&str>, fields: &'a [Member<'a>], names: &Names) -> Option<Cow<'a, str>> {
    let inner = match field(fields, &["type"])? {
        Json::Text(text) => Cow::from(without_package(text)),
        number => name(number)?,
    };
    let Some(outer) = outer else { return Some(inner) };
    let is_known = |type_name: &str| names_raft(type_name) || names.of_type(type_name).is_some();
    // A client's operation can have the type "append", too, but it has no term.
    let is_raft = is_known(&inner) && field(fields, &["term"]).is_some();
    (!is_known(outer) && (is_generic(outer) || is_raft)).then_some(inner)
}

fn name<'a>(node: &'a Json<'a>) -> Option<Cow<'a, str>> {
    match node {
        Json::Text(name) => Some(Cow::Borrowed(name)),
        Json::Integer(_) | Json::Fraction(_) => Some(node.to_string().into()),
        _ => None,
    }
}
