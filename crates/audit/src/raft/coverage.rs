//! Reports which of Raft's rules the audit could check in a message log, and what the log lacks for the others.

use super::act::Rule::{self, EntriesComeFromLeaders as FROM_LEADERS, Local, OneCommandPerEntry as ONE_COMMAND};
use crate::accounting::UnreadLines;
use crate::class::Class;
use crate::message::Message;
use crate::{Kind, Log, Suspicion, pluralize};
use consensus_simulation::properties::local_rules::raft::RaftRule;

const TERMS: Rule = Local(RaftRule::TermsNeverGoBack);
const ONE_VOTE: Rule = Local(RaftRule::OneVotePerTerm);
const UP_TO_DATE: Rule = Local(RaftRule::VotesGoToUpToDateLogs);
const ELECTED: Rule = Local(RaftRule::LeadersHaveAMajority);
const ONE_LEADER: Rule = Local(RaftRule::OneLeaderPerTerm);
const LOG_MATCH: Rule = Local(RaftRule::AppendsMatchTheLog);
const ENTRIES_STAY: Rule = Local(RaftRule::AcknowledgedEntriesStay);
const MAJORITY: Rule = Local(RaftRule::CommitsHaveAMajority);
const OWN_TERM: Rule = Local(RaftRule::CommitsAreOfTheLeadersTerm);
const CONFIRMED: Rule = Local(RaftRule::CommitsAreConfirmed);

const RULES: &[Rule] = &[
    TERMS,
    ONE_VOTE,
    UP_TO_DATE,
    ELECTED,
    ONE_LEADER,
    LOG_MATCH,
    ENTRIES_STAY,
    FROM_LEADERS,
    ONE_COMMAND,
    MAJORITY,
    OWN_TERM,
    CONFIRMED,
];
/// The rules that need every message that a node has received.
const NEED_ALL_RECEIPTS: &[Rule] = &[ELECTED, LOG_MATCH, FROM_LEADERS, MAJORITY, OWN_TERM, CONFIRMED];
/// The rules that need to know which request a reply answers.
const NEED_REQUESTS: &[Rule] = &[TERMS, ONE_VOTE, UP_TO_DATE, LOG_MATCH, ENTRIES_STAY];
/// The rules about a single node: the union of the two lists above.
const NODE_RULES: &[Rule] =
    &[TERMS, ONE_VOTE, UP_TO_DATE, ELECTED, LOG_MATCH, ENTRIES_STAY, FROM_LEADERS, MAJORITY, OWN_TERM, CONFIRMED];
/// The rules that need the indices and the entries in requests.
const NEED_ENTRIES: &[Rule] =
    &[UP_TO_DATE, LOG_MATCH, ENTRIES_STAY, FROM_LEADERS, ONE_COMMAND, MAJORITY, OWN_TERM, CONFIRMED];

/// The first event at which each obstacle prevented a check. [`Coverage::obstacles`] has the explanation of each.
#[derive(Default)]
pub(super) struct Coverage {
    pub lost_disk: Option<usize>,
    pub other_cluster: Option<usize>,
    pub members_change: Option<usize>,
    pub overflow: Option<usize>,
    pub begins_late: Option<usize>,
    pub early_reply: Option<usize>,
    pub lacks_request: Option<usize>,
    pub ambiguous_reply: Option<usize>,
    pub silent_voter: Option<usize>,
}

impl Coverage {
    /// Returns the names of the fully checked rules, and an explanation of each check that was skipped.
    pub fn summarize(&self, log: &Log, suspicions: &[Suspicion]) -> (Vec<&'static str>, Vec<String>) {
        let mut checked = RULES.to_vec();
        let mut sentences = Vec::new();
        // Many programs do not log commands. Drop that rule silently, so that their logs still count as complete.
        let has_entries = |message: &&Message| message.entries > Some(0);
        let mut appends = log.messages.iter().filter(has_entries).peekable();
        if appends.peek().is_none() || appends.any(|append| append.commands.is_empty()) {
            checked.retain(|rule| *rule != ONE_COMMAND);
        }
        let unread = log.accounting.unread();
        if let Some(UnreadLines { lines, first, .. }) = unread {
            sentences.push(format!(
                "Not fully checked from {}, line {} on: all rules, and whether the commits stop. \
                 The audit could not read {}.",
                log.files[first.file as usize],
                first.line,
                pluralize(lines, "line that may hold an event", "lines that may hold events"),
            ));
        }
        for (rules, part) in missing_parts(log) {
            if let Some(names) = list_rules(rules, &checked) {
                sentences.push(format!("Not checked: {names}. The audit could read no {part}."));
            }
            checked.retain(|rule| !rules.contains(rule));
        }
        let possible = checked.clone();
        for (event, rules, reason) in self.obstacles(log) {
            if let Some((event, names)) = event.zip(list_rules(rules, &possible)) {
                sentences.push(format!("Not fully checked from {} on: {names}. {reason}", log.location(event)));
                checked.retain(|rule| !rules.contains(rule));
            }
        }
        if unread.is_some() {
            checked.clear();
        } else if let Some(node) = unlogged_node(log) {
            let name = log.name(node);
            sentences.push(format!("Not checked: {name}, which has no events in the log. Add the file of every node."));
        }
        if let Some(first) = suspicions.first() {
            let location = log.location(first.finding.event);
            sentences.push(format!(
                "Not fully checked from {location} on: all rules. The check of a run ends at its suspicion."
            ));
            checked.clear();
        }
        (checked.into_iter().map(Rule::name).collect(), sentences)
    }

    /// Lists each obstacle as its first event (if it occurred), the rules that it affects, and an explanation.
    fn obstacles(&self, log: &Log) -> [(Option<usize>, &'static [Rule], &'static str); 13] {
        // An unread line may be the one that seems to be missing.
        let if_all_read = |event: Option<usize>| if log.accounting.unread().is_none() { event } else { None };
        let lacks_field = |event: &usize| {
            log.message(*event).is_some_and(|message| message.lacks_fields() && !message.has_unread_entries)
        };
        // `missing_parts` already reports a field that every RequestVote or AppendEntries lacks.
        let is_complete = |class| log.messages.iter().any(|message| message.class == class && !message.lacks_fields());
        let classes = Vec::from_iter(
            [Class::Vote, Class::Append].into_iter().filter(|class| is_complete(*class)).chain([Class::Snapshot]),
        );
        let is_in_classes = |event: &usize| log.message(*event).is_some_and(|message| classes.contains(&message.class));
        [
            (self.lost_disk, RULES, "A node loses its disk, and Raft's rules assume stable storage."),
            (
                if_all_read(self.other_cluster),
                RULES,
                "Another cluster seems to print at the same time; run one test in each process.",
            ),
            (
                self.members_change,
                &[ELECTED, MAJORITY, OWN_TERM, CONFIRMED],
                "A line or an entry seems to change the members, so a majority is unknown.",
            ),
            (
                (0..log.len()).find(|event| log.message(*event).is_some_and(|reply| reply.has_unread_answer)),
                NODE_RULES,
                "The answer of a reply was not understood; print voteGranted or success as true or false.",
            ),
            (
                (0..log.len()).filter(is_in_classes).find(lacks_field),
                NEED_ENTRIES,
                "A request lacks a field; print all fields under the paper's names, also those that are 0.",
            ),
            (
                (0..log.len()).find(|event| log.message(*event).is_some_and(|request| request.has_unread_entries)),
                NEED_ENTRIES,
                "The audit could not read the entries of an AppendEntries; print those after prevLogIndex as a list \
                 such as [{\"term\":1,\"command\":7}].",
            ),
            (self.overflow, NEED_REQUESTS, "Too many requests have no reply; log each reply, with its call."),
            (
                if_all_read(self.begins_late),
                NEED_ALL_RECEIPTS,
                "The log lacks the node's past; log each run from the start of its nodes.",
            ),
            (
                if_all_read(self.early_reply),
                NEED_REQUESTS,
                "A reply may answer a request from before the log; log the run from its start.",
            ),
            (
                if_all_read(self.lacks_request),
                NODE_RULES,
                "A reply has no request; log each request before it is handled.",
            ),
            (
                self.ambiguous_reply,
                &[MAJORITY, OWN_TERM],
                "A reply may answer any of several requests; log its call, or add a matchIndex to it.",
            ),
            (if_all_read(self.silent_voter), &[MAJORITY], "A leader stops sending to a node, and may have removed it."),
            (
                log.has_uneven_runs.then_some(0),
                &[ONE_LEADER, ONE_COMMAND],
                "The files have different numbers of runs; audit one run at a time.",
            ),
        ]
    }
}

/// Returns the kinds of line that the log lacks, each with the rules that need it.
fn missing_parts(log: &Log) -> Vec<(&'static [Rule], &'static str)> {
    let has = |kind, class, test: fn(&Message) -> bool| {
        let fits = |message: &Message| message.class == class && test(message);
        (0..log.len()).any(|event| log.lines[event].kind == kind && log.message(event).is_some_and(fits))
    };
    let either = |class, test| has(Kind::Send, class, test) || has(Kind::Receive, class, test);
    let any: fn(&Message) -> bool = |_| true;
    let has_answer: fn(&Message) -> bool = |reply| reply.success.is_some();
    let has_commits = log.lines.iter().any(|line| line.kind == Kind::Commit);
    let needs: [(bool, &[Rule], &str); 13] = [
        (has(Kind::Send, Class::VoteReply, has_answer), &[ONE_VOTE, UP_TO_DATE], "sending of a reply with voteGranted"),
        (has(Kind::Receive, Class::VoteReply, has_answer), &[ELECTED], "receipt of a reply with voteGranted"),
        (has(Kind::Receive, Class::Vote, any), &[ONE_VOTE, UP_TO_DATE], "receipt of a RequestVote"),
        (
            either(Class::Vote, |request| request.entry_id().is_some()),
            &[UP_TO_DATE, ENTRIES_STAY, FROM_LEADERS, MAJORITY, OWN_TERM],
            "RequestVote with lastLogIndex and lastLogTerm",
        ),
        (
            has(Kind::Send, Class::Append, any),
            &[ELECTED, ONE_LEADER, ONE_COMMAND, MAJORITY, OWN_TERM, CONFIRMED],
            "sending of an AppendEntries",
        ),
        (
            has(Kind::Receive, Class::Append, any),
            &[LOG_MATCH, ENTRIES_STAY, FROM_LEADERS, OWN_TERM, CONFIRMED],
            "receipt of an AppendEntries",
        ),
        (
            either(Class::Append, |request| request.entry_id().is_some()),
            &[UP_TO_DATE, LOG_MATCH, ENTRIES_STAY],
            "AppendEntries with prevLogIndex and prevLogTerm",
        ),
        (
            either(Class::Append, |request| {
                request.index.is_some() && (request.entries.is_some() || request.has_unread_entries)
            }),
            &[LOG_MATCH, FROM_LEADERS, ONE_COMMAND, MAJORITY, OWN_TERM, CONFIRMED],
            "AppendEntries with prevLogIndex and entries",
        ),
        (
            has(Kind::Send, Class::AppendReply, has_answer),
            &[UP_TO_DATE, LOG_MATCH, ENTRIES_STAY],
            "sending of a reply with success",
        ),
        (has(Kind::Receive, Class::AppendReply, has_answer), &[MAJORITY, OWN_TERM], "receipt of a reply with success"),
        (
            has_commits || either(Class::Append, |request| request.commit.is_some()),
            &[MAJORITY, OWN_TERM],
            "AppendEntries with leaderCommit",
        ),
        (has_commits, &[CONFIRMED], "line of the kind commit"),
        (either(Class::Append, |request| request.commit.is_some()), &[CONFIRMED], "AppendEntries with leaderCommit"),
    ];
    needs.into_iter().filter(|(is_met, ..)| !is_met).map(|(_, rules, part)| (rules, part)).collect()
}

/// Returns a node whose messages of Raft are received, but whose own events are missing.
pub(super) fn unlogged_node(log: &Log) -> Option<usize> {
    let mut is_logged = vec![false; log.nodes.len()];
    for line in &log.lines {
        is_logged[usize::from(line.node)] = true;
    }
    let raft_messages = log.messages.iter().filter(|message| message.class.is_raft());
    raft_messages.map(|message| usize::from(message.from)).find(|node| !is_logged[*node])
}

/// Lists the names of the `rules` that are in `checked`, or returns `None` if there are none.
fn list_rules(rules: &[Rule], checked: &[Rule]) -> Option<String> {
    let names: Vec<_> =
        rules.iter().filter(|rule| checked.contains(rule)).map(|rule| format!("“{}”", rule.name())).collect();
    match names.len() {
        0 => None,
        _ if names.len() == checked.len() && names.len() > 3 => Some("all rules".to_owned()),
        _ => Some(names.join(", ")),
    }
}
