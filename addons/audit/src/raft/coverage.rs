//! Reports which of Raft's rules the audit could check in a message log, and what the log lacks for the others.
//!
//! A rule is "not checked" if the log lacks a whole kind of line, such as all replies to RequestVote. It is "not fully
//! checked" if an [`Obstacle`], such as a lost disk, prevents the check from some event on. A *suspicion* is a
//! violation that is likely, but not proven.

use super::act::Rule::{self, EntriesComeFromLeaders as FROM_LEADERS, Local, OneCommandPerEntry as ONE_COMMAND};
use crate::accounting::UnreadLines;
use crate::class::Class;
use crate::message::Message;
use crate::{Kind, Log, NONE, Suspicion, pluralize};
use consensus_simulation::properties::local_rules::raft::RaftRule;
use std::collections::BTreeSet;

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
    pub lacks_command: Option<usize>,
}

/// Something in a log that prevents a full check of `rules`.
struct Obstacle {
    /// `None` if the log does not have this obstacle.
    first_event: Option<usize>,
    rules: &'static [Rule],
    explanation: &'static str,
}

impl Coverage {
    /// Returns whether the audit has read and checked all that the log shows to have happened.
    pub(crate) fn is_complete(&self, log: &Log) -> bool {
        log.accounting.unread().is_none()
            && unlogged_node(log).is_none()
            && !omits_answers(log)
            && self.obstacles(log).iter().all(|obstacle| obstacle.first_event.is_none())
    }

    /// Returns the names of the fully checked rules, and an explanation of each check that was skipped.
    pub(crate) fn summarize(&self, log: &Log, suspicions: &[Suspicion]) -> (Vec<&'static str>, Vec<String>) {
        let mut checked = RULES.to_vec();
        let mut skipped = Vec::new();
        // Many programs do not log commands. Drop that rule silently, so that their logs still count as complete.
        if !log.messages.iter().flat_map(|message| &message.commands).any(Option::is_some) {
            checked.retain(|rule| *rule != ONE_COMMAND);
        }

        let unread = log.accounting.unread();
        if let Some(UnreadLines { lines, first, .. }) = unread {
            skipped.push(format!(
                "Not fully checked from {}, line {} on: all rules, and whether the commits stop. \
                 The audit could not read {}.",
                log.files[first.file as usize],
                first.line,
                pluralize(lines, "line that may hold an event", "lines that may hold events"),
            ));
        }

        for (rules, part) in missing_parts(log) {
            if let Some(names) = list_rules(rules, &checked) {
                skipped.push(format!("Not checked: {names}. The audit could read no {part}."));
            }
            checked.retain(|rule| !rules.contains(rule));
        }

        let possible = checked.clone();
        // Such a reply is checked, as an answer to the longest request. Many correct logs have one.
        let ambiguity = Obstacle {
            first_event: self.ambiguous_reply,
            rules: &[MAJORITY, OWN_TERM],
            explanation: "A reply may answer any of several requests; log its call, or add a matchIndex to it.",
        };
        for Obstacle { first_event, rules, explanation } in self.obstacles(log).into_iter().chain([ambiguity]) {
            if let Some(event) = first_event
                && let Some(names) = list_rules(rules, &possible)
            {
                skipped.push(format!("Not fully checked from {} on: {names}. {explanation}", log.location(event)));
                checked.retain(|rule| !rules.contains(rule));
            }
        }

        if unread.is_some() {
            checked.clear();
        } else if let Some(node) = unlogged_node(log) {
            let name = log.name(node);
            skipped.push(format!("Not checked: {name}, which has no events in the log. Add the file of every node."));
        }
        if let Some(first) = suspicions.first() {
            let location = log.location(first.finding.event);
            skipped.push(format!(
                "Not fully checked from {location} on: all rules. The check of a run ends at its suspicion."
            ));
            checked.clear();
        }
        (checked.into_iter().map(Rule::name).collect(), skipped)
    }

    /// Lists the obstacles that make a check incomplete, in the order in which they are reported.
    fn obstacles(&self, log: &Log) -> [Obstacle; 15] {
        // An unread line may be the one that seems to be missing.
        let if_all_read = |event: Option<usize>| if log.accounting.unread().is_none() { event } else { None };

        [
            Obstacle {
                first_event: self.lost_disk,
                rules: RULES,
                explanation: "A node loses its disk, and Raft's rules assume stable storage.",
            },
            Obstacle {
                first_event: if_all_read(self.other_cluster),
                rules: RULES,
                explanation: "Another cluster seems to print at the same time; run one test in each process.",
            },
            Obstacle {
                first_event: self.members_change,
                rules: &[ELECTED, MAJORITY, OWN_TERM, CONFIRMED],
                explanation: "A line or an entry seems to change the members, so a majority is unknown.",
            },
            Obstacle {
                first_event: find_message(log, |reply| reply.has_unread_answer),
                rules: NODE_RULES,
                explanation: "The answer of a reply was not understood; print voteGranted or success as true or false.",
            },
            Obstacle {
                first_event: first_incomplete_request(log),
                rules: NEED_ENTRIES,
                explanation: "A request lacks a field; print all fields under the paper's names, also those \
                              that are 0.",
            },
            Obstacle {
                first_event: find_message(log, |request| request.has_unread_entries),
                rules: NEED_ENTRIES,
                explanation: "The audit could not read the entries of an AppendEntries; print those after \
                              prevLogIndex as a list such as [{\"term\":1,\"command\":7}].",
            },
            Obstacle {
                first_event: find_message(log, Message::has_unread_field),
                rules: RULES,
                explanation: "A message lacks a field, which may be among the unknown names; say what they mean.",
            },
            Obstacle {
                first_event: self.overflow,
                rules: NEED_REQUESTS,
                explanation: "Too many requests have no reply; log each reply, with its call.",
            },
            Obstacle {
                first_event: if_all_read(self.begins_late),
                rules: NEED_ALL_RECEIPTS,
                explanation: "The log lacks the node's past; log each run from the start of its nodes.",
            },
            Obstacle {
                first_event: if_all_read(self.early_reply),
                rules: NEED_REQUESTS,
                explanation: "A reply may answer a request from before the log; log the run from its start.",
            },
            Obstacle {
                first_event: if_all_read(self.lacks_request),
                rules: NODE_RULES,
                explanation: "A reply has no request; log each request before it is handled.",
            },
            Obstacle {
                first_event: if_all_read(first_event_without_cause(log)),
                rules: RULES,
                explanation: "A receipt has no send, or a reply has no request; log each message at both of its nodes, \
                              with the same fields.",
            },
            Obstacle {
                first_event: if_all_read(self.silent_voter),
                rules: &[MAJORITY],
                explanation: "A leader stops sending to a node, and may have removed it.",
            },
            Obstacle {
                first_event: self.lacks_command,
                rules: &[ONE_COMMAND],
                explanation: "An entry has a command in one message, but not in another; print it in all of them.",
            },
            Obstacle {
                first_event: log.has_uneven_runs.then_some(0),
                rules: &[ONE_LEADER, ONE_COMMAND],
                explanation: "The files have different numbers of runs; audit one run at a time.",
            },
        ]
    }
}

/// Returns the first event whose message satisfies `predicate`.
fn find_message(log: &Log, predicate: impl Fn(&Message) -> bool) -> Option<usize> {
    (0..log.len()).find(|event| log.message(*event).is_some_and(&predicate))
}

fn first_incomplete_request(log: &Log) -> Option<usize> {
    let mut classes = vec![Class::Snapshot];
    for class in [Class::Vote, Class::Append] {
        // `missing_parts` already reports a field that every message of the class lacks.
        if log.messages.iter().any(|message| message.class == class && !message.lacks_fields()) {
            classes.push(class);
        }
    }
    find_message(log, |request| {
        classes.contains(&request.class) && request.lacks_fields() && !request.has_unread_entries
    })
}

/// Returns the first receipt whose send is missing, or the first reply to a node from which no request is received.
fn first_event_without_cause(log: &Log) -> Option<usize> {
    let events = || {
        let events = (0..log.len()).filter_map(|event| Some((event, &log.lines[event], log.message(event)?)));
        events.filter(|(.., message)| message.class.is_raft() && message.from != message.to)
    };
    let requests = events().filter(|(_, line, message)| line.kind == Kind::Receive && message.class.is_request());
    let links: BTreeSet<_> =
        requests.map(|(.., request)| (request.from, request.to, request.class.is_election())).collect();
    let (event, ..) = events().find(|(_, line, message)| {
        if line.kind == Kind::Receive {
            return line.partner == NONE;
        }
        !message.class.is_request() && !links.contains(&(message.to, message.from, message.class.is_election()))
    })?;
    Some(event)
}

/// Returns whether the log has replies of some class, but none is sent with an answer.
fn omits_answers(log: &Log) -> bool {
    [Class::VoteReply, Class::AppendReply].into_iter().any(|class| {
        has_event(log, Kind::Send, class, |_| true)
            && !has_event(log, Kind::Send, class, |reply| reply.success.is_some())
    })
}

/// Returns whether some event of this `kind` has a message of this `class` that passes `test`.
fn has_event(log: &Log, kind: Kind, class: Class, test: fn(&Message) -> bool) -> bool {
    let fits = |message: &Message| message.class == class && test(message);
    (0..log.len()).any(|event| log.lines[event].kind == kind && log.message(event).is_some_and(fits))
}

/// Returns the kinds of line that the log lacks, each with the rules that need it.
fn missing_parts(log: &Log) -> Vec<(&'static [Rule], &'static str)> {
    let has = |kind, class, test| has_event(log, kind, class, test);
    let sent_or_received = |class, test| has(Kind::Send, class, test) || has(Kind::Receive, class, test);
    let any: fn(&Message) -> bool = |_| true;
    let has_answer: fn(&Message) -> bool = |reply| reply.success.is_some();
    let has_commits = log.lines.iter().any(|line| line.kind == Kind::Commit);

    // Each row has: whether the log has a kind of line, the rules that need it, and its name in the report.
    let needs: [(bool, &[Rule], &str); 13] = [
        (has(Kind::Send, Class::VoteReply, has_answer), &[ONE_VOTE, UP_TO_DATE], "sending of a reply with voteGranted"),
        (has(Kind::Receive, Class::VoteReply, has_answer), &[ELECTED], "receipt of a reply with voteGranted"),
        (has(Kind::Receive, Class::Vote, any), &[ONE_VOTE, UP_TO_DATE], "receipt of a RequestVote"),
        (
            sent_or_received(Class::Vote, |request| request.entry_id().is_some()),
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
            sent_or_received(Class::Append, |request| request.entry_id().is_some()),
            &[UP_TO_DATE, LOG_MATCH, ENTRIES_STAY],
            "AppendEntries with prevLogIndex and prevLogTerm",
        ),
        (
            sent_or_received(Class::Append, |request| {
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
            has_commits || sent_or_received(Class::Append, |request| request.commit.is_some()),
            &[MAJORITY, OWN_TERM],
            "AppendEntries with leaderCommit",
        ),
        (has_commits, &[CONFIRMED], "line of the kind commit"),
        (
            sent_or_received(Class::Append, |request| request.commit.is_some()),
            &[CONFIRMED],
            "AppendEntries with leaderCommit",
        ),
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
