//! Infers the audited program's conventions from its whole message log, and normalises the messages accordingly.
//!
//! Raft implementations differ in whether they count terms and indices from 0 or 1. Some also omit empty fields, or
//! print fields that they never set. None of this may be reported as a violation.
//!
//! The overall rule: a value that may be an artefact of the program's conventions becomes `None` (unknown), or gets a
//! tolerance of 1. For example, if `prevLogTerm` is 0 in all messages, even with `prevLogIndex: 5`, the program never
//! sets that field, and the audit ignores it.

use super::class::Class;
use super::message::Message;
use super::{Kind, Log};

/// How the audited program deviates from the conventions of the Raft paper.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Conventions {
    /// By how much a candidate's `lastLogIndex` may exceed its last index. Some programs send the length of the log.
    pub last_index_excess: i64,
    /// By how much a candidate's `lastLogIndex` may fall short of its last index.
    pub last_index_deficit: i64,
    /// By how much `leaderCommit` may exceed the index of the last committed entry.
    pub leader_commit_offset: i64,
    /// By how much the index in a `commit` line may exceed the index of the last committed entry.
    pub commit_line_offset: i64,
    /// What the audit has added to all terms, because the program's first election is in term 0.
    pub term_shift: i64,
    /// The lowest term of a request for votes.
    pub first_term: i64,
    /// Whether the program may leave `success` false in its replies to heartbeats.
    pub may_reject_all_heartbeats: bool,
}

/// Normalises the messages of `log`, and returns the program's conventions.
pub(super) fn infer(log: &mut Log) -> Conventions {
    // Repair classes and omitted fields first, because the inferences below read them.
    reclassify_bare_replies(&mut log.messages);
    clear_unset_answers(log);
    let messages = &mut log.messages[..];
    fill_in_entries(messages);
    let may_count_from_0 = !counts_entries_from_1(messages);
    // The index before the first entry is 0 or -1. It has no entry, whatever term a message gives it.
    let before_first = of_class(messages, Class::Append).filter_map(|append| append.index).fold(0, i64::min).max(-1);
    for class in [Class::Vote, Class::Append] {
        clear_unset_fields(messages, class, before_first);
    }

    // Renumber the terms as in the paper: elections start at term 1, and an empty log has term 0.
    let term_shift = i64::from(counts_terms_from_0(messages));
    if term_shift > 0 {
        messages.iter_mut().for_each(raise_terms);
    }
    for message in messages.iter_mut() {
        let is_empty = message.index.is_some_and(|index| index <= before_first);
        message.log_term = message.log_term.map(|term| if is_empty { 0 } else { term.max(0) });
    }

    let messages = &log.messages[..];
    let offset = last_index_offset(messages);
    // A count of entries is never -1, nor 0 in a `commit` line, so these values show that the program logs an index.
    let commits_index_0 = log.lines.iter().any(|line| line.kind == Kind::Commit && line.index() == Some(0));
    let commits_nothing = messages.iter().any(|message| message.commit == Some(-1));
    Conventions {
        last_index_excess: i64::from(offset.is_none_or(|offset| offset > 0)),
        last_index_deficit: i64::from(offset.is_some_and(|offset| offset < 0)),
        leader_commit_offset: i64::from(may_count_from_0 && !commits_nothing),
        commit_line_offset: i64::from(may_count_from_0 && !commits_index_0),
        term_shift,
        first_term: of_class(messages, Class::Vote).map(|vote| vote.term).min().unwrap_or(1).max(1),
        may_reject_all_heartbeats: may_reject_all_heartbeats(log),
    }
}

fn of_class(messages: &[Message], class: Class) -> impl Iterator<Item = &Message> + Clone {
    messages.iter().filter(move |message| message.class == class)
}

/// Returns `lastLogIndex` minus `prevLogIndex` for an empty log, if the messages show both. In the paper it is 0.
fn last_index_offset(messages: &[Message]) -> Option<i64> {
    let empty_log_index = |class| {
        of_class(messages, class).filter(|message| message.log_term == Some(0)).find_map(|message| message.index)
    };
    Some(empty_log_index(Class::Vote)? - empty_log_index(Class::Append)?)
}

/// Returns whether the first entry certainly has index 1. Otherwise a commit "index" may be a count of entries, which
/// is one higher.
fn counts_entries_from_1(messages: &[Message]) -> bool {
    let appends = of_class(messages, Class::Append);
    // etcd names its messages `MsgApp` and so on, and counts entries from 1.
    let is_from_etcd = |append: &Message| append.type_name().starts_with("Msg");
    let starts_at_log_start =
        |append: &Message| append.index == Some(0) && append.log_term.is_some_and(|term| term <= 0);
    // If the start of the message log is missing, a real entry of term 0 can look like the start of a Raft log.
    let has_term_0 = appends.clone().any(|append| append.index > Some(1) && append.log_term == Some(0));
    if appends.clone().any(|append| append.index.is_some_and(|index| index < 0)) {
        return false;
    }
    appends.clone().any(|append| is_from_etcd(append) || (starts_at_log_start(append) && !has_term_0))
}

/// Returns whether term 0 has a leader.
fn counts_terms_from_0(messages: &[Message]) -> bool {
    let requests = messages.iter().filter(|message| message.class.is_vote_or_leader_request());
    // If the term is always 0, the real term may be in a field with an unknown name.
    let is_unset =
        requests.clone().all(|request| request.term == 0) && requests.clone().any(|request| request.has_unknown_fields);
    // An all-zero AppendEntries may just be uninitialised, so require an election or some content as well.
    let has_election = of_class(messages, Class::Vote).any(|vote| vote.term == 0);
    let is_filled = |append: &Message| append.index.is_some_and(|index| index != 0) || append.entries > Some(0);
    !is_unset && of_class(messages, Class::Append).any(|append| append.term == 0 && (has_election || is_filled(append)))
}

/// Adds 1 to the terms of a message, because the term 0 means "none" in the rules.
fn raise_terms(message: &mut Message) {
    if message.class.is_raft() || message.term > 0 {
        // Treat a negative term, which precedes the first election, as the first term.
        message.term = message.term.max(0) + 1;
    }
    message.log_term = message.log_term.map(|term| term + 1);
    for (_, term) in &mut message.entry_terms {
        *term += 1;
    }
}

/// Reclassifies rejections that look like requests, because they have their request's type name and their encoding
/// omits `false`.
fn reclassify_bare_replies(messages: &mut [Message]) {
    for (request, reply) in [(Class::Vote, Class::VoteReply), (Class::Append, Class::AppendReply)] {
        let Some(name) = of_class(messages, reply).next().map(|reply| reply.type_name().to_owned()) else { continue };
        let bare = messages.iter_mut().filter(|message| message.class == request && message.lacks_request_fields);
        for message in bare.filter(|message| message.type_name() == name) {
            message.class = reply;
        }
    }
}

/// Sets the entry count of heartbeats to 0, if the program's encoding omits empty lists.
fn fill_in_entries(messages: &mut [Message]) {
    let counts = of_class(messages, Class::Append).filter_map(|append| append.entries);
    // If no message shows an empty list, assume that empty lists are omitted.
    if counts.min() > Some(0) {
        let omitted = |message: &&mut Message| message.class == Class::Append && !message.may_have_entries;
        for append in messages.iter_mut().filter(omitted) {
            append.entries = append.entries.or(Some(0));
        }
    }
}

/// Marks rejections as unknown if the program prints its replies before it fills them in. That is the case if
/// successful replies are received, but never sent.
fn clear_unset_answers(log: &mut Log) {
    for class in [Class::VoteReply, Class::AppendReply] {
        let has_success = |kind| {
            let is_success = |reply: &Message| reply.class == class && reply.success == Some(true);
            (0..log.len()).any(|event| log.lines[event].kind == kind && log.message(event).is_some_and(is_success))
        };
        if !has_success(Kind::Send) && has_success(Kind::Receive) {
            for reply in log.messages.iter_mut().filter(|reply| reply.class == class && reply.success == Some(false)) {
                reply.success = None;
            }
        }
    }
}

/// Clears the fields that the program seems never to set. Such a field is 0 in all messages of `class`, although other
/// fields contradict that, or an unknown field may hold the real value.
fn clear_unset_fields(messages: &mut [Message], class: Class, before_first: i64) {
    let in_class = of_class(messages, class);
    let has_unknown_fields = in_class.clone().any(|message| message.has_unknown_fields);
    let has_index = in_class.clone().any(|message| message.index.is_some_and(|index| index != 0));
    let has_term = in_class.clone().any(|message| message.log_term > Some(0));
    let has_entries = in_class.clone().any(|message| message.index > Some(1));

    // A candidate's last entry cannot have both a real term and the index of the empty log.
    let term_contradicts_index = class == Class::Vote && has_term && before_first == 0;
    let lacks_index = !has_index && (has_unknown_fields || term_contradicts_index);
    let lacks_term = !has_term && (has_unknown_fields || has_entries);
    let lacks_commit = has_unknown_fields && in_class.clone().all(|message| message.commit.unwrap_or(0) == 0);
    let lacks_entry_terms = in_class.flat_map(|message| &message.entry_terms).all(|(_, term)| *term <= 0);
    for message in messages.iter_mut().filter(|message| message.class == class) {
        if lacks_index {
            message.index = None;
        }
        if lacks_term {
            message.log_term = None;
        }
        if lacks_commit {
            message.commit = None;
        }
        if lacks_entry_terms {
            message.entry_terms = Default::default();
            message.commands = Default::default();
        }
    }
}

/// Returns whether clearly more heartbeats are rejected than accepted. That suggests a handler that returns early on a
/// heartbeat, without setting `success`.
fn may_reject_all_heartbeats(log: &Log) -> bool {
    // For each node, whether the latest AppendEntries that it received was a heartbeat.
    let mut received_heartbeat = vec![false; log.nodes.len()];
    let mut net_rejections = 0;
    for (event, line) in log.lines.iter().enumerate() {
        let Some(message) = log.message(event) else { continue };
        let node = usize::from(line.node);
        match (line.kind, message.class, message.success) {
            (Kind::Receive, Class::Append, _) => received_heartbeat[node] = message.entries == Some(0),
            (Kind::Send, Class::AppendReply, Some(true)) if received_heartbeat[node] => net_rejections -= 1,
            (Kind::Send, Class::AppendReply, Some(false)) if received_heartbeat[node] => net_rejections += 1,
            _ => {}
        }
    }
    net_rejections > 1
}
