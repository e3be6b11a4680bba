//! Reports which rules can be checked in a log, and what the log lacks for the others.

use super::act::Rule::{self, EntriesComeFromLeaders as FROM_LEADERS, Local, OneCommandPerEntry as ONE_COMMAND};
use crate::accounting::UnreadLines;
use crate::class::Class;
use crate::message::Message;
use crate::{Kind, Log, Suspicion, count};
use consensus_simulation::properties::local_rules::raft::RaftRule;

const TERMS: Rule = Local(RaftRule::TermsNeverGoBack);
const ONE_VOTE: Rule = Local(RaftRule::OneVotePerTerm);
const UP_TO_DATE: Rule = Local(RaftRule::VotesGoToUpToDateLogs);
const ELECTED: Rule = Local(RaftRule::LeadersHaveAMajority);
const ONE_LEADER: Rule = Local(RaftRule::OneLeaderPerTerm);
const MATCH: Rule = Local(RaftRule::AppendsMatchTheLog);
const STAY: Rule = Local(RaftRule::AcknowledgedEntriesStay);
const MAJORITY: Rule = Local(RaftRule::CommitsHaveAMajority);
const OWN_TERM: Rule = Local(RaftRule::CommitsAreOfTheLeadersTerm);
const CONFIRMED: Rule = Local(RaftRule::CommitsAreConfirmed);

const RULES: &[Rule] = &[
    TERMS,
    ONE_VOTE,
    UP_TO_DATE,
    ELECTED,
    ONE_LEADER,
    MATCH,
    STAY,
    FROM_LEADERS,
    ONE_COMMAND,
    MAJORITY,
    OWN_TERM,
    CONFIRMED,
];
/// The rules that need every receipt of a node, and those that need the request of each reply.
const COMPLETE: &[Rule] = &[ELECTED, MATCH, FROM_LEADERS, MAJORITY, OWN_TERM, CONFIRMED];
const REPLIES: &[Rule] = &[TERMS, ONE_VOTE, UP_TO_DATE, MATCH, STAY];
const ALL_OF_NODES: &[Rule] =
    &[TERMS, ONE_VOTE, UP_TO_DATE, ELECTED, MATCH, STAY, FROM_LEADERS, MAJORITY, OWN_TERM, CONFIRMED];
/// The rules that need the indices and the entries in requests.
const LOG_CONTENTS: &[Rule] = &[UP_TO_DATE, MATCH, STAY, FROM_LEADERS, ONE_COMMAND, MAJORITY, OWN_TERM, CONFIRMED];

/// The first event at which each obstacle has kept the audit from judging.
#[derive(Default)]
pub(super) struct Coverage {
    pub lost_disk: Option<usize>,
    pub mixed: Option<usize>,
    pub members_change: Option<usize>,
    pub overflow: Option<usize>,
    pub begins_late: Option<usize>,
    pub early_reply: Option<usize>,
    pub lacks_request: Option<usize>,
    pub vague_reply: Option<usize>,
    pub silent_voter: Option<usize>,
}

impl Coverage {
    /// Returns the names of the rules that were checked throughout, and sentences about all that was left out.
    pub fn sentences(&self, log: &Log, suspicions: &[Suspicion]) -> (Vec<&'static str>, Vec<String>) {
        let (mut checked, mut sentences) = (RULES.to_vec(), Vec::new());
        // Many programs keep their commands out of the log, which makes it no less complete.
        let has_entries = |message: &&Message| message.entries > Some(0);
        let mut appends = log.messages.iter().filter(has_entries).peekable();
        if appends.peek().is_none() || appends.any(|append| append.commands.is_empty()) {
            checked.retain(|rule| *rule != ONE_COMMAND);
        }
        let unread = log.accounting.unread();
        if let Some(UnreadLines { lines, first, .. }) = unread {
            sentences.push(format!(
                "Not fully checked from {}, line {} on: all rules, and whether the commits stop. The audit could not read {}.",
                log.files[first.file as usize],
                first.line,
                count(lines, "line that may hold an event", "lines that may hold events"),
            ));
        }
        for (rules, part) in missing_parts(log) {
            sentences.extend(
                names(rules, &checked).map(|names| format!("Not checked: {names}. The audit could read no {part}.")),
            );
            checked.retain(|rule| !rules.contains(rule));
        }
        let possible = checked.clone();
        for (event, rules, reason) in self.obstacles(log) {
            if let Some((event, names)) = event.zip(names(rules, &possible)) {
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
            let place = log.location(first.finding.event);
            sentences.push(format!(
                "Not fully checked from {place} on: all rules. The check of a run ends at its suspicion."
            ));
            checked.clear();
        }
        (checked.into_iter().map(Rule::name).collect(), sentences)
    }

    fn obstacles(&self, log: &Log) -> [(Option<usize>, &'static [Rule], &'static str); 13] {
        // An unread line may be the one that seems to be missing.
        let if_all_read = |event: Option<usize>| if log.accounting.unread().is_none() { event } else { None };
        let lacks_field = |event: &usize| {
            log.message(*event).is_some_and(|message| message.lacks_fields() && !message.has_unread_entries)
        };
        // A field that every RequestVote or AppendEntries lacks has a sentence of its own.
        let is_whole = |class| log.messages.iter().any(|message| message.class == class && !message.lacks_fields());
        let classes = Vec::from_iter(
            [Class::Vote, Class::Append].into_iter().filter(|class| is_whole(*class)).chain([Class::Snapshot]),
        );
        let is_of_those = |event: &usize| log.message(*event).is_some_and(|own| classes.contains(&own.class));
        [
            (self.lost_disk, RULES, "A node loses its disk, and Raft's rules assume stable storage."),
            (
                if_all_read(self.mixed),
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
                ALL_OF_NODES,
                "The answer of a reply was not understood; print voteGranted or success as true or false.",
            ),
            (
                (0..log.len()).filter(is_of_those).find(lacks_field),
                LOG_CONTENTS,
                "A request lacks a field; print all fields under the paper's names, also those that are 0.",
            ),
            (
                (0..log.len()).find(|event| log.message(*event).is_some_and(|request| request.has_unread_entries)),
                LOG_CONTENTS,
                "The audit could not read the entries of an AppendEntries; print those after prevLogIndex as a list \
                 such as [{\"term\":1,\"command\":7}].",
            ),
            (self.overflow, REPLIES, "Too many requests have no reply; log each reply, with its call."),
            (
                if_all_read(self.begins_late),
                COMPLETE,
                "The log lacks the node's past; log each run from the start of its nodes.",
            ),
            (
                if_all_read(self.early_reply),
                REPLIES,
                "A reply may answer a request from before the log; log the run from its start.",
            ),
            (
                if_all_read(self.lacks_request),
                ALL_OF_NODES,
                "A reply has no request; log each request before it is handled.",
            ),
            (
                self.vague_reply,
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
    let answers: fn(&Message) -> bool = |reply| reply.agrees.is_some();
    let has_commits = log.lines.iter().any(|line| line.kind == Kind::Commit);
    let needs: [(bool, &[Rule], &str); 13] = [
        (has(Kind::Send, Class::VoteReply, answers), &[ONE_VOTE, UP_TO_DATE], "sending of a reply with voteGranted"),
        (has(Kind::Receive, Class::VoteReply, answers), &[ELECTED], "receipt of a reply with voteGranted"),
        (has(Kind::Receive, Class::Vote, any), &[ONE_VOTE, UP_TO_DATE], "receipt of a RequestVote"),
        (
            either(Class::Vote, |request| request.entry_id().is_some()),
            &[UP_TO_DATE, STAY, FROM_LEADERS, MAJORITY, OWN_TERM],
            "RequestVote with lastLogIndex and lastLogTerm",
        ),
        (
            has(Kind::Send, Class::Append, any),
            &[ELECTED, ONE_LEADER, ONE_COMMAND, MAJORITY, OWN_TERM, CONFIRMED],
            "sending of an AppendEntries",
        ),
        (
            has(Kind::Receive, Class::Append, any),
            &[MATCH, STAY, FROM_LEADERS, OWN_TERM, CONFIRMED],
            "receipt of an AppendEntries",
        ),
        (
            either(Class::Append, |request| request.entry_id().is_some()),
            &[UP_TO_DATE, MATCH, STAY],
            "AppendEntries with prevLogIndex and prevLogTerm",
        ),
        (
            either(Class::Append, |request| {
                request.index.is_some() && (request.entries.is_some() || request.has_unread_entries)
            }),
            &[MATCH, FROM_LEADERS, ONE_COMMAND, MAJORITY, OWN_TERM, CONFIRMED],
            "AppendEntries with prevLogIndex and entries",
        ),
        (has(Kind::Send, Class::AppendReply, answers), &[UP_TO_DATE, MATCH, STAY], "sending of a reply with success"),
        (has(Kind::Receive, Class::AppendReply, answers), &[MAJORITY, OWN_TERM], "receipt of a reply with success"),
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
    log.lines.iter().for_each(|line| is_logged[usize::from(line.node)] = true);
    let of_raft = log.messages.iter().filter(|message| message.class.is_raft());
    of_raft.map(|message| usize::from(message.from)).find(|node| !is_logged[*node])
}

/// Names those of `rules` that are among `checked`.
fn names(rules: &[Rule], checked: &[Rule]) -> Option<String> {
    let names =
        Vec::from_iter(rules.iter().filter(|rule| checked.contains(rule)).map(|rule| format!("“{}”", rule.name())));
    match names.len() {
        0 => None,
        _ if names.len() == checked.len() && names.len() > 3 => Some("all rules".to_owned()),
        _ => Some(names.join(", ")),
    }
}
