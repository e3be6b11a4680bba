//! Recognises valid JSON that may describe an event of Raft, although the audit cannot interpret it.

use super::Log;
use super::accounting::Reason;
use super::class::Class;
use super::damage::Gap;
use super::json::{Json, Member, field, plain};
use super::message::Message;
use super::names::{KIND_MEANINGS, names_raft};
use std::collections::BTreeSet;

/// An event that the audit cannot interpret.
#[derive(Clone, Copy)]
pub(super) struct UnreadEvent<'a> {
    pub reason: Reason,
    pub gap: Gap,
    /// Its kind, if that is the unknown part.
    pub kind: Option<&'a str>,
}

/// Returns the kind of event that `object` states.
pub(super) fn stated_kind<'a>(object: &'a [Member<'a>]) -> Option<&'a str> {
    let is_etcd = object.iter().any(|(key, _)| key == "nid");
    field(object, if is_etcd { &["name"] } else { &["kind", "event"] })?.text().filter(|kind| !kind.is_empty())
}

/// Returns what an object without a known kind may describe, or `None` if it is other output.
pub(super) fn event<'a>(object: &'a [Member<'a>]) -> Option<UnreadEvent<'a>> {
    let has = |names: &[&str]| field(object, names).is_some();
    let kind = stated_kind(object);
    let mut children = object.iter().filter_map(|(_, value)| value.object());
    let has_message = kind.is_some() && children.any(|child| is_message(child) && stated_kind(child).is_none());
    let mut texts = object.iter().filter_map(|(_, value)| value.text());
    let gap = if is_message(object) || has_message {
        Gap::Message
    } else if has(&["nid"]) && has(&["name", "state"]) || kind.is_some_and(names_raft) && has(&["from", "src", "peer"])
    {
        Gap::Any
    } else if has(&["kind"]) && kind.is_some()
        || has(&["node"])
            && (has(&["kind", "event", "index"]) || texts.any(|text| KIND_MEANINGS.contains(&&*plain(text))))
    {
        Gap::Local
    } else {
        return None;
    };
    let reason = if kind.is_some() { Reason::UnknownKind } else { Reason::MissingKind };
    Some(UnreadEvent { reason, gap, kind })
}

/// Returns whether `object` has an address and the content of a message, or the type of one of Raft's messages.
pub(super) fn is_message(object: &[Member<'_>]) -> bool {
    let has = |names: &[&str]| field(object, names).is_some();
    let has_address = has(&["from", "src"]) && has(&["to", "dest"]) || has(&["peer"]);
    let has_raft_type = field(object, &["type"]).and_then(Json::text).is_some_and(names_raft);
    has_address && has(&["type", "fields", "body"]) || has_raft_type && has(&["term", "fields", "body"])
}

/// Classifies the unidentified messages between two Raft nodes as unknown, because they may be part of Raft.
///
/// A type that is also exchanged with a client is exempt: nodes forward such messages to their leader. A message to a
/// client is not part of Raft, even if it has a term.
pub(super) fn classify_unidentified(log: &mut Log) {
    if !log.is_raft() && !log.messages.iter().any(Message::seems_raft) {
        return;
    }
    let mut is_logged = vec![false; log.nodes.len()];
    log.lines.iter().for_each(|line| is_logged[usize::from(line.node)] = true);
    let messages = &mut log.messages;
    let mut runs_raft = vec![false; log.nodes.len()];
    for message in messages.iter().filter(|message| message.class.is_raft() || message.seems_raft()) {
        runs_raft[usize::from(message.from)] = true;
        runs_raft[usize::from(message.to)] = true;
    }
    let is_internal = |message: &Message| runs_raft[usize::from(message.from)] && runs_raft[usize::from(message.to)];
    let external = messages.iter().filter(|message| !is_internal(message) && !names_raft(message.type_name()));
    let client_types: BTreeSet<String> = external.map(|message| message.type_name().to_owned()).collect();
    for message in messages.iter_mut().filter(|message| message.from != message.to) {
        let receiver = usize::from(message.to);
        if !runs_raft[receiver] && !is_logged[receiver] {
            message.class = Class::Other;
        } else if message.is_unidentified && is_internal(message) && !client_types.contains(message.type_name()) {
            message.class = Class::Unknown;
        }
    }
}
