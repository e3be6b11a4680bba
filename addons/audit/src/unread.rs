//! Recognises valid JSON that may describe an event of Raft, although the audit cannot interpret it.
//!
//! Such *unread* events are tracked, because they may explain what would otherwise look like a violation.

use super::Log;
use super::accounting::Reason;
use super::class::Class;
use super::damage::Gap;
use super::json::{Json, Member, find_member, normalize};
use super::message::Message;
use super::names::{KIND_MEANINGS, has_raft_keyword};
use crate::json::JsonExt;
use std::collections::BTreeSet;

/// Words that show that a kind of event is about a node's timers or role, which no rule needs.
const IRRELEVANT_WORDS: &str = "timeout timer tick election leader candidate follower role debug info";
/// The stems of words for the events that the rules need.
const RELEVANT_STEMS: &str = "start boot init recover crash kill stop down commit appl member conf send sent rec";

/// An event that the audit cannot interpret.
#[derive(Clone, Copy)]
pub(super) struct UnreadEvent<'a> {
    pub reason: Reason,
    /// What the event may have been.
    pub gap: Gap,
    /// The kind that the line states, if the problem is that this kind is unknown.
    pub kind: Option<&'a str>,
}

/// Returns the kind of event that `object` states.
pub(super) fn stated_kind<'a>(object: &'a [Member<'a>]) -> Option<&'a str> {
    let is_etcd = object.iter().any(|(key, _)| *key == "nid");
    find_member(object, if is_etcd { &["name"] } else { &["kind", "event"] })?.as_str().filter(|kind| !kind.is_empty())
}

/// Returns what an object without a known kind may describe, or `None` if it is other output.
pub(super) fn event<'a>(object: &'a [Member<'a>]) -> Option<UnreadEvent<'a>> {
    let kind = stated_kind(object);
    let gap = guess_gap(object, kind)?;
    let reason = if kind.is_some() { Reason::UnknownKind } else { Reason::MissingKind };
    Some(UnreadEvent { reason, gap, kind })
}

/// Guesses from its keys what sort of event `object` is. `kind` is the kind that it states.
fn guess_gap<'a>(object: &'a [Member<'a>], kind: Option<&str>) -> Option<Gap> {
    let has_any = |names: &[&str]| find_member(object, names).is_some();

    let mut children = object.iter().filter_map(|(_, value)| value.object());
    let wraps_message = kind.is_some() && children.any(|child| is_message(child) && stated_kind(child).is_none());
    if is_message(object) || wraps_message {
        return Some(Gap::Message);
    }

    let looks_like_etcd = has_any(&["nid"]) && has_any(&["name", "state"]);
    let has_message_as_kind = kind.is_some_and(has_raft_keyword) && has_any(&["from", "src", "peer"]);
    if looks_like_etcd || has_message_as_kind {
        return Some(Gap::Any);
    }

    if kind.is_some_and(is_irrelevant_kind) {
        return None;
    }
    if has_any(&["kind"]) && kind.is_some() {
        return Some(Gap::Local);
    }
    if !has_any(&["node"]) {
        return None;
    }
    let mut texts = object.iter().filter_map(|(_, value)| value.as_str());
    // A logging library's record has a sentence, which says what its index means.
    let sentence = find_member(object, &["msg", "message"]).and_then(Json::as_str);
    let has_unexplained_index = has_any(&["index"]) && !sentence.is_some_and(|sentence| sentence.contains(' '));
    let is_event = has_any(&["kind", "event"])
        || has_unexplained_index
        || texts.any(|text| KIND_MEANINGS.contains(&&*normalize(text)));
    is_event.then_some(Gap::Local)
}

/// Returns whether a kind such as `election timeout` plainly describes no event that the rules need.
fn is_irrelevant_kind(kind: &str) -> bool {
    let kind = kind.to_ascii_lowercase();
    let mentions = |words: &str| words.split(' ').any(|word| kind.contains(word));
    mentions(IRRELEVANT_WORDS) && !mentions(RELEVANT_STEMS)
}

/// Returns whether `object` has an address and the content of a message, or the type of one of Raft's messages.
pub(super) fn is_message(object: &[Member<'_>]) -> bool {
    let has = |names: &[&str]| find_member(object, names).is_some();
    let has_address = (has(&["from", "src"]) && has(&["to", "dest"])) || has(&["peer"]);
    let has_raft_type = find_member(object, &["type"]).and_then(Json::as_str).is_some_and(has_raft_keyword);
    (has_address && has(&["type", "fields", "body"])) || (has_raft_type && has(&["term", "fields", "body"]))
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
    for line in &log.lines {
        is_logged[usize::from(line.node)] = true;
    }
    let mut runs_raft = vec![false; log.nodes.len()];
    for message in log.messages.iter().filter(|message| message.class.is_raft() || message.seems_raft()) {
        runs_raft[usize::from(message.from)] = true;
        runs_raft[usize::from(message.to)] = true;
    }

    let is_internal = |message: &Message| runs_raft[usize::from(message.from)] && runs_raft[usize::from(message.to)];
    let client_messages =
        log.messages.iter().filter(|message| !is_internal(message) && !has_raft_keyword(message.type_name()));
    let client_types: BTreeSet<String> = client_messages.map(|message| message.type_name().to_owned()).collect();

    for message in log.messages.iter_mut().filter(|message| message.from != message.to) {
        let receiver = usize::from(message.to);
        let is_to_client = !runs_raft[receiver] && !is_logged[receiver];
        if is_to_client {
            message.class = Class::Other;
        } else if message.is_unidentified && is_internal(message) && !client_types.contains(message.type_name()) {
            message.class = Class::Unknown;
        }
    }
}
