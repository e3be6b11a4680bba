//! Decides which Raft message a logged message is, from the keywords in its type name and from its fields.
//!
//! Type names are normalised to lower case without punctuation. Those that start with `msg` are etcd's.

use crate::class::Class;
use crate::fields::Fields;
use crate::json::{Member, normalize};
use crate::markers::marks_pre_vote;
use crate::names::Field;

fn is_reply_name(name: &str) -> bool {
    ["reply", "resp", "result"].iter().any(|word| name.contains(word))
        || ["ack", "res", "ok"].iter().any(|end| name.ends_with(end))
}

/// Returns the class that a normalised type name suggests, regardless of the message's fields.
pub(super) fn suggested_class(name: &str) -> Option<Class> {
    let classes = [
        ("vote", Class::Vote, Class::VoteReply),
        ("snap", Class::Snapshot, Class::SnapshotReply),
        ("append", Class::Append, Class::AppendReply),
        ("heartbeat", Class::Append, Class::AppendReply),
    ];
    let (_, request, reply) = classes.into_iter().find(|(word, ..)| name.contains(word))?;
    Some(if is_reply_name(name) { reply } else { request })
}

/// Classifies a message by its normalised type name and its fields. Returns `None` if the name has no known keyword.
pub(super) fn classify(name: &str, members: &[Member<'_>], fields: &Fields<'_>) -> Option<Class> {
    let mentions = |words: &[&str]| words.iter().any(|word| name.contains(word));
    let has_field = |field| fields.get(field).is_some();
    let has_answer = fields.answer().is_some();
    let is_reply = has_answer || is_reply_name(name);
    let has_sender = name.starts_with("msg") || has_field(Field::Sender);
    let request_or_reply = |request, reply| if is_reply { reply } else { request };

    if name.contains("vote") {
        if name.contains("prevote") || members.iter().any(marks_pre_vote) {
            return Some(request_or_reply(Class::PreVote, Class::PreVoteReply));
        }
        return Some(request_or_reply(Class::Vote, Class::VoteReply));
    }
    if name.contains("snap") {
        // The paper's reply to a snapshot has a single field, the term.
        if is_reply || members.len() == 1 {
            return Some(Class::SnapshotReply);
        }
        if has_sender || has_field(Field::LastIncludedIndex) || has_field(Field::LastLogIndex) {
            return Some(Class::Snapshot);
        }
    }
    if mentions(&["append", "msgapp"]) {
        return Some(request_or_reply(Class::Append, Class::AppendReply));
    }
    if name.contains("heartbeat") {
        // With `prevLogIndex` or `success`, this is an AppendEntries or its reply under another name.
        if has_field(Field::PrevLogIndex) || has_answer {
            return Some(request_or_reply(Class::Append, Class::AppendReply));
        }
        let has_request_fields = has_sender || has_field(Field::LeaderCommit);
        return Some(if is_reply || !has_request_fields { Class::HeartbeatReply } else { Class::Heartbeat });
    }
    mentions(&["timeoutnow", "prop", "client", "transfer"]).then_some(Class::Other)
}

/// Keeps the result of [`classify`] only if the message has a term or an answer, as Raft's messages do.
pub(super) fn confirm_class(class_by_name: Option<Class>, fields: &Fields<'_>) -> Class {
    let has_term = fields.number(Field::Term).is_some();
    if let Some(class) = class_by_name
        && (has_term || fields.answer().is_some() || class == Class::Other)
    {
        return class;
    }
    let may_have_term = has_term || fields.unknown().any(|name| normalize(name).contains("term"));
    if may_have_term { Class::Unknown } else { Class::Other }
}
