//! Learns from a whole log how its program fills in messages, and removes from them what they only seem to say.

use super::class::Class;
use super::message::Message;
use super::{Kind, Log};

/// How a program counts.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Conventions {
    /// By how much a candidate's `lastLogIndex` may exceed its last index, or fall short of it. Some programs give the
    /// length of the log.
    pub vote_excess: i64,
    pub vote_deficit: i64,
    /// By how much `leaderCommit`, and the index in a line of the kind commit, may exceed the index that they mean.
    pub leader_commit_offset: i64,
    pub commit_line_offset: i64,
    /// What the audit has added to all terms, because the program's first election is in term 0.
    pub term_shift: i64,
    /// The lowest term of a request for votes.
    pub first_term: i64,
    /// Whether the program may leave `success` false in its replies to heartbeats.
    pub ignores_heartbeats: bool,
}

/// Completes the messages of `log`, and returns the conventions.
pub(super) fn learn(log: &mut Log) -> Conventions {
    find_bare_replies(&mut log.messages);
    forget_unset_answers(log);
    let messages = &mut log.messages[..];
    fill_in_entries(messages);
    let may_count_from_0 = !counts_entries_from_1(messages);
    // No entry has the index that precedes the first one, whatever term a message gives it.
    let before_first = of(messages, Class::Append).filter_map(|append| append.index).fold(0, i64::min).max(-1);
    for class in [Class::Vote, Class::Append] {
        forget_unset_fields(messages, class, before_first);
    }
    let term_shift = i64::from(counts_terms_from_0(messages));
    if term_shift > 0 {
        messages.iter_mut().for_each(raise_terms);
    }
    for message in messages.iter_mut() {
        let is_empty = message.index.is_some_and(|index| index <= before_first);
        message.log_term = message.log_term.map(|term| if is_empty { 0 } else { term.max(0) });
    }
    let messages = &log.messages[..];
    let empty = |class| of(messages, class).filter(|message| message.log_term == Some(0)).find_map(|own| own.index);
    let offset = empty(Class::Vote).zip(empty(Class::Append)).map(|(vote, append)| vote - append);
    let commits_index_0 = log.lines.iter().any(|line| line.kind == Kind::Commit && line.index() == Some(0));
    let commits_nothing = messages.iter().any(|message| message.commit == Some(-1));
    Conventions {
        vote_excess: i64::from(offset.is_none_or(|offset| offset > 0)),
        vote_deficit: i64::from(offset.is_some_and(|offset| offset < 0)),
        leader_commit_offset: i64::from(may_count_from_0 && !commits_nothing),
        commit_line_offset: i64::from(may_count_from_0 && !commits_index_0),
        term_shift,
        first_term: of(messages, Class::Vote).map(|vote| vote.term).min().unwrap_or(1).max(1),
        ignores_heartbeats: ignores_heartbeats(log),
    }
}

fn of(messages: &[Message], class: Class) -> impl Iterator<Item = &Message> + Clone {
    messages.iter().filter(move |message| message.class == class)
}

/// Returns whether the first entry certainly has the index 1. Otherwise a commit may count entries, and so exceed their index.
fn counts_entries_from_1(messages: &[Message]) -> bool {
    let appends = of(messages, Class::Append);
    let is_of_etcd = |append: &Message| append.type_name().starts_with("Msg");
    let follows_nothing = |append: &Message| append.index == Some(0) && append.log_term.is_some_and(|term| term <= 0);
    // In a log that is cut, an entry of term 0 can look like the empty beginning.
    let has_term_0 = appends.clone().any(|append| append.index > Some(1) && append.log_term == Some(0));
    appends.clone().all(|append| append.index.is_none_or(|index| index >= 0))
        && appends.clone().any(|append| is_of_etcd(append) || follows_nothing(append) && !has_term_0)
}

/// Returns whether a node leads term 0.
fn counts_terms_from_0(messages: &[Message]) -> bool {
    let requests = messages.iter().filter(|message| message.class.is_binding());
    // Another field may replace a term that is always 0.
    let is_unset = requests.clone().all(|own| own.term == 0) && requests.clone().any(|own| own.has_unknown_fields);
    // A program can also send a request that it has not filled in.
    let has_election = of(messages, Class::Vote).any(|vote| vote.term == 0);
    let is_filled = |append: &Message| append.index.is_some_and(|index| index != 0) || append.entries > Some(0);
    !is_unset && of(messages, Class::Append).any(|append| append.term == 0 && (has_election || is_filled(append)))
}

/// Adds 1 to the terms of a message, because the term 0 means "none" in the rules.
fn raise_terms(message: &mut Message) {
    if message.class.is_raft() || message.term > 0 {
        // A reply with a term from before the first one says no more than a reply with the first one.
        message.term = message.term.max(0) + 1;
    }
    message.log_term = message.log_term.map(|term| term + 1);
    message.entry_terms.iter_mut().for_each(|(_, term)| *term += 1);
}

/// Finds the replies that have the name of their request, and whose encoding omits an answer that is false.
fn find_bare_replies(messages: &mut [Message]) {
    for (request, reply) in [(Class::Vote, Class::VoteReply), (Class::Append, Class::AppendReply)] {
        let Some(name) = of(messages, reply).next().map(|reply| reply.type_name().to_owned()) else { continue };
        let bare = messages.iter_mut().filter(|message| message.class == request && message.is_bare);
        bare.filter(|message| message.type_name() == name).for_each(|message| message.class = reply);
    }
}

/// Completes the heartbeats whose encoding omits an empty list.
fn fill_in_entries(messages: &mut [Message]) {
    let counts = of(messages, Class::Append).filter_map(|append| append.entries);
    if counts.min() > Some(0) {
        let omitted = |message: &&mut Message| message.class == Class::Append && !message.may_have_entries;
        messages.iter_mut().filter(omitted).for_each(|append| append.entries = append.entries.or(Some(0)));
    }
}

/// Forgets the refusals of a program that prints its replies before it fills them in.
fn forget_unset_answers(log: &mut Log) {
    for class in [Class::VoteReply, Class::AppendReply] {
        let agrees = |kind| {
            let agrees = |reply: &Message| reply.class == class && reply.agrees == Some(true);
            (0..log.len()).any(|event| log.lines[event].kind == kind && log.message(event).is_some_and(agrees))
        };
        if !agrees(Kind::Send) && agrees(Kind::Receive) {
            let replies = log.messages.iter_mut().filter(|reply| reply.class == class);
            replies.for_each(|reply| reply.agrees = reply.agrees.filter(|agrees| *agrees));
        }
    }
}

/// Forgets the fields that are 0 in all messages of a class, if other fields contradict that or may replace them.
fn forget_unset_fields(messages: &mut [Message], class: Class, before_first: i64) {
    let all = of(messages, class);
    let has_others = all.clone().any(|message| message.has_unknown_fields);
    let has_index = all.clone().any(|message| message.index.is_some_and(|index| index != 0));
    let has_term = all.clone().any(|message| message.log_term > Some(0));
    let has_entries = all.clone().any(|message| message.index > Some(1));
    let lacks_index = !has_index && (has_others || has_term && before_first == 0 && class == Class::Vote);
    let lacks_term = !has_term && (has_others || has_entries);
    let lacks_commit = has_others && all.clone().all(|message| message.commit.unwrap_or(0) == 0);
    let lacks_entry_terms = all.flat_map(|message| &message.entry_terms).all(|(_, term)| *term <= 0);
    for message in messages.iter_mut().filter(|message| message.class == class) {
        message.index = message.index.filter(|_| !lacks_index);
        message.log_term = message.log_term.filter(|_| !lacks_term);
        message.commit = message.commit.filter(|_| !lacks_commit);
        if lacks_entry_terms {
            (message.entry_terms, message.commands) = Default::default();
        }
    }
}

/// Returns whether clearly more heartbeats are refused than accepted.
fn ignores_heartbeats(log: &Log) -> bool {
    let (mut is_heartbeat, mut refusals) = (vec![false; log.nodes.len()], 0);
    for (event, line) in log.lines.iter().enumerate() {
        let (Some(message), latest) = (log.message(event), &mut is_heartbeat[usize::from(line.node)]) else { continue };
        match (line.kind, message.class, message.agrees) {
            (Kind::Receive, Class::Append, _) => *latest = message.entries == Some(0),
            (Kind::Send, Class::AppendReply, Some(true)) if *latest => refusals -= 1,
            (Kind::Send, Class::AppendReply, Some(false)) if *latest => refusals += 1,
            _ => {}
        }
    }
    refusals > 1
}
