//! Reports which rules can be checked in a log, and what the log lacks for the others.

use crate::audit::message::{Class, Message};
use crate::audit::{Kind, Log};
use crate::properties::local_rules::raft::RaftRule::{self, *};

const RULES: [RaftRule; 10] = [
    TermsNeverGoBack,
    OneVotePerTerm,
    VotesGoToUpToDateLogs,
    LeadersHaveAMajority,
    OneLeaderPerTerm,
    AppendsMatchTheLog,
    AcknowledgedEntriesStay,
    CommitsHaveAMajority,
    CommitsAreOfTheLeadersTerm,
    CommitsAreConfirmed,
];

/// The rules that count nodes, and those that need every receipt of a node.
const COUNTING: &[RaftRule] =
    &[LeadersHaveAMajority, CommitsHaveAMajority, CommitsAreOfTheLeadersTerm, CommitsAreConfirmed];
const COMPLETE: &[RaftRule] =
    &[LeadersHaveAMajority, AppendsMatchTheLog, CommitsHaveAMajority, CommitsAreOfTheLeadersTerm, CommitsAreConfirmed];
const BY_LOGS: &[RaftRule] = &[VotesGoToUpToDateLogs, AppendsMatchTheLog, AcknowledgedEntriesStay];
const REPLIES: &[RaftRule] = &[TermsNeverGoBack, OneVotePerTerm, AppendsMatchTheLog, AcknowledgedEntriesStay];
const BY_COUNTING: &[RaftRule] = &[CommitsHaveAMajority, CommitsAreOfTheLeadersTerm];

/// The first event at which each obstacle has kept the audit from judging.
#[derive(Default)]
pub(super) struct Coverage {
    pub lost_disk: Option<usize>,
    pub members_change: Option<usize>,
    pub unknown_type: Option<usize>,
    pub overflow: Option<usize>,
    pub begins_late: Option<usize>,
    pub early_reply: Option<usize>,
    pub vague_reply: Option<usize>,
    pub silent_voter: Option<usize>,
    /// Whether a rule is broken in a run that has no starts.
    pub lacks_starts: bool,
}

impl Coverage {
    /// Returns the names of the rules that were checked throughout, and sentences about all that was left out.
    pub fn sentences(&self, log: &Log) -> (Vec<&'static str>, Vec<String>) {
        let has = |kind, class, test: fn(&Message) -> bool| {
            let fits = |message: &Message| message.class == class && test(message);
            (0..log.len()).any(|event| log.lines[event].kind == kind && log.message(event).is_some_and(fits))
        };
        let either = |class, test| has(Kind::Send, class, test) || has(Kind::Receive, class, test);
        let any: fn(&Message) -> bool = |_| true;
        let answers: fn(&Message) -> bool = |reply| reply.agrees.is_some();
        let has_commits = log.lines.iter().any(|line| line.kind == Kind::Commit);
        let needs: [(bool, &[RaftRule], &str); 11] = [
            (
                has(Kind::Send, Class::VoteReply, answers),
                &[OneVotePerTerm, VotesGoToUpToDateLogs],
                "sending of a reply with voteGranted",
            ),
            (
                has(Kind::Receive, Class::VoteReply, answers),
                &[LeadersHaveAMajority],
                "receipt of a reply with voteGranted",
            ),
            (has(Kind::Receive, Class::Vote, any), &[VotesGoToUpToDateLogs], "receipt of a RequestVote"),
            (
                either(Class::Vote, |request| request.entry_id().is_some()),
                &[VotesGoToUpToDateLogs, AcknowledgedEntriesStay, CommitsHaveAMajority, CommitsAreOfTheLeadersTerm],
                "RequestVote with lastLogIndex and lastLogTerm",
            ),
            (
                has(Kind::Receive, Class::Append, any),
                &[AppendsMatchTheLog, CommitsAreOfTheLeadersTerm, CommitsAreConfirmed],
                "receipt of an AppendEntries",
            ),
            (
                either(Class::Append, |request| request.entry_id().is_some()),
                BY_LOGS,
                "AppendEntries with prevLogIndex and prevLogTerm",
            ),
            (
                either(Class::Append, |request| request.index.is_some() && request.entries.is_some()),
                COMPLETE.split_at(1).1,
                "AppendEntries with prevLogIndex and entries",
            ),
            (has(Kind::Send, Class::AppendReply, answers), BY_LOGS.split_at(1).1, "sending of a reply with success"),
            (has(Kind::Receive, Class::AppendReply, answers), BY_COUNTING, "receipt of a reply with success"),
            (
                has_commits || either(Class::Append, |request| request.commit.is_some()),
                BY_COUNTING,
                "AppendEntries with leaderCommit",
            ),
            (has_commits, &[CommitsAreConfirmed], "line of the kind commit"),
        ];
        let (mut checked, mut sentences) = (RULES.to_vec(), Vec::new());
        if self.lacks_starts {
            let caution = "This result assumes one cluster. If the log has several tests or stopped processes, add lines of the \
                           kinds start and restart.";
            sentences.push(caution.to_owned());
        }
        for (_, rules, part) in needs.iter().filter(|(is_met, ..)| !is_met) {
            if let Some(names) = names(rules, &checked) {
                sentences.push(format!("Not checked: {names}. The log has no {part}."));
            }
            checked.retain(|rule| !rules.contains(rule));
        }
        let obstacles: [(Option<usize>, &[RaftRule], &str); 10] = [
            (self.lost_disk, &RULES, "A node loses its disk, and Raft's rules assume stable storage."),
            (
                self.members_change,
                COUNTING,
                "A line or an entry seems to change the members, so a majority is unknown.",
            ),
            (self.unknown_type, COMPLETE, "A message has a term and an unknown type; name it as in the paper."),
            (
                log.lines.iter().position(|line| line.follows_gap),
                COMPLETE,
                "A damaged line precedes it; print each line in one call.",
            ),
            (self.overflow, BY_LOGS, "Too many requests have no reply; log each reply, with a matchIndex."),
            (self.begins_late, COMPLETE, "The log lacks the node's past; begin the log with a line of the kind start."),
            (
                self.early_reply,
                REPLIES,
                "A reply may answer a request from before the log; log the run from its start.",
            ),
            (self.vague_reply, BY_COUNTING, "A reply may answer any of several requests; add a matchIndex to it."),
            (self.silent_voter, &[CommitsHaveAMajority], "A leader stops sending to a node, and may have removed it."),
            (
                log.has_uneven_runs.then_some(0),
                &[OneLeaderPerTerm],
                "The files have different numbers of runs; audit one run at a time.",
            ),
        ];
        let possible = checked.clone();
        for (event, rules, reason) in obstacles {
            if let Some((event, names)) = event.zip(names(rules, &possible)) {
                sentences.push(format!("Not fully checked from {} on: {names}. {reason}", log.location(event)));
                checked.retain(|rule| !rules.contains(rule));
            }
        }
        if let Some(node) = unlogged_node(log) {
            sentences.push(format!(
                "Not checked: {}, which has no events in the log. Add the file of every node.",
                log.name(node)
            ));
        }
        (checked.into_iter().map(RaftRule::name).collect(), sentences)
    }
}

/// Returns a node whose messages of Raft are received, but whose own events are missing.
fn unlogged_node(log: &Log) -> Option<usize> {
    let mut is_logged = vec![false; log.nodes.len()];
    log.lines.iter().for_each(|line| is_logged[usize::from(line.node)] = true);
    let of_raft = log.messages.iter().filter(|message| !matches!(message.class, Class::Other | Class::Unknown));
    of_raft.map(|message| usize::from(message.from)).find(|node| !is_logged[*node])
}

/// Names those of `rules` that are among `checked`.
fn names(rules: &[RaftRule], checked: &[RaftRule]) -> Option<String> {
    let names: Vec<_> =
        rules.iter().filter(|rule| checked.contains(rule)).map(|rule| format!("“{}”", rule.name())).collect();
    (!names.is_empty()).then(|| names.join(", "))
}
