//! Finds the acts of Raft's nodes in a log, and passes them to the local rules.
//!
//! A finding must be certain, so the audit assumes little:
//! - A receipt is logged before the message is handled, and a sending after it was decided. Either delay can be long, as when
//!   a thread logs a request after its node has moved on to another term.
//! - A node is judged by its own events, so neither clocks nor the order of files matter.
//! - What a node has *not* received counts only from a point that shows that the log is complete.
//!
//! `survey` looks ahead, `follower` judges replies, `leader` judges requests and commits, and `coverage` says what was left out.

mod coverage;
mod follower;
mod leader;
mod survey;

use super::message::{Class, Message, UNBOUNDED};
use super::{Audit, Detail, Finding, Kind, Log};
use crate::properties::local_rules::raft::{EntryId, RaftAct, RaftRule};
use coverage::Coverage;
use follower::Request;
use survey::Survey;

/// A lower bound of a node's log. It holds until a leader of a later term may have changed the log.
#[derive(Clone, Copy)]
struct LogBound {
    /// The latest term whose leader cannot remove `last`.
    term: i64,
    last: EntryId,
    /// The receipt of the entries. `None` for the node's own entries, which may still be waiting for its disk.
    request: Option<usize>,
    event: usize,
    /// The latest receipt since then of an AppendEntries that ends before `last`.
    shorter: Option<usize>,
}

/// A term that a node has reached, and the event that shows it.
#[derive(Clone, Copy, Default)]
struct TermProof {
    term: i64,
    event: usize,
}

/// What the events so far prove about a node.
#[derive(Clone, Default)]
struct Node {
    reached: TermProof,
    /// A term that it had reached before it made any request that is still to be logged.
    settled: TermProof,
    /// The latest term in which it has sent a request.
    own_term: i64,
    /// The latest term in which it has received entries or a snapshot.
    leader_term: i64,
    held: Option<LogBound>,
    /// The requests that it may not have answered yet.
    pending: Vec<Request>,
    /// Up to this term, `pending` has overflowed.
    overflowed_until: i64,
    /// From this term on, the log has all entries that the node has received.
    entries_from: Option<i64>,
    /// From this term on, the log has all events of the node.
    events_from: Option<i64>,
    /// The last index that it may have received in a snapshot, or in entries of unknown terms.
    offered: Option<i64>,
    /// The highest index that it may have committed before the log became complete.
    initial_commit: Option<i64>,
    /// The highest index that its events allow it to commit, apart from `leader_commit` and `matched`.
    commit_bound: i64,
    /// The highest commit index that a leader has sent it, and how far its log may match that of `leader_term`.
    leader_commit: i64,
    matched: i64,
    /// The latest receipt from a leader.
    led_by: Option<usize>,
    /// Whether it has received a request, or asked for a vote. Otherwise it may be the only voter.
    has_peers: bool,
    /// Its latest start, and its latest crash or restart.
    started: Option<usize>,
    interrupted: Option<usize>,
}

/// An act that breaks a rule, and the earlier events that prove it.
struct Breach(RaftRule, RaftAct, Vec<usize>);

type Judgement = Result<(), Breach>;

/// Audits one run of a cluster.
struct Auditor<'a> {
    log: &'a Log,
    survey: Survey,
    coverage: &'a mut Coverage,
    nodes: Vec<Node>,
    has_fixed_members: bool,
    /// The current event, and its node.
    event: usize,
    me: usize,
}

pub(super) fn audit(log: &Log) -> Audit {
    if !log.messages.iter().any(|message| matches!(message.class, Class::PreVote | Class::Vote | Class::Append)) {
        return Audit::default();
    }
    let mut coverage = Coverage::default();
    let (mut first, mut finding) = (0, None);
    for run in log.lines.chunk_by(|one, next| one.run == next.run) {
        let events = first..first + run.len();
        first = events.end;
        let (survey, nodes) = (Survey::new(log, events.clone()), vec![Node::default(); log.nodes.len()]);
        let coverage = &mut coverage;
        let mut auditor = Auditor { log, survey, coverage, nodes, has_fixed_members: true, event: 0, me: 0 };
        for event in events {
            if log.lines[event].detail == Detail::LostDisk {
                auditor.coverage.lost_disk.get_or_insert(event);
                break;
            }
            if finding.is_none() {
                finding = auditor.step(event).err().map(|breach| auditor.finding(breach));
                auditor.coverage.lacks_starts = finding.is_some() && !auditor.survey.has_starts;
            }
        }
    }
    let (checked, unchecked) = coverage.sentences(log);
    Audit { is_raft: true, finding, checked, unchecked }
}

impl Auditor<'_> {
    fn step(&mut self, event: usize) -> Judgement {
        let (line, message) = (self.log.lines[event], self.log.message(event));
        (self.event, self.me) = (event, line.node.into());
        // A leader counts by the new members as soon as it has the entry, which it may send much later.
        let may_have_changed = |message: &Message| {
            message.class.is_from_leader() && self.survey.members_change.is_some_and(|term| message.term >= term)
        };
        if line.changes_members || message.is_some_and(may_have_changed) {
            self.has_fixed_members = false;
            self.coverage.members_change.get_or_insert(event);
        }
        if line.follows_gap {
            (0..self.nodes.len()).for_each(|node| self.lose_track(node));
        }
        match (line.kind, message) {
            (_, Some(message)) if message.from == message.to => {}
            (Kind::Send, Some(message)) if message.class.is_request() => self.send_request(message)?,
            (Kind::Send, Some(message)) => self.send_reply(message)?,
            (Kind::Receive, Some(message)) => self.receive(message),
            (Kind::Commit, _) => return self.commit_line(line.index.unwrap_or(0)),
            _ => self.interrupt(line.detail == Detail::FirstStart),
        }
        line.index.map_or(Ok(()), |last| self.show_log(last, None, UNBOUNDED))
    }

    fn receive(&mut self, message: &Message) {
        match message.class {
            Class::Unknown => {
                self.coverage.unknown_type.get_or_insert(self.event);
                self.lose_track(self.me);
            }
            class if class.is_request() => self.receive_request(message),
            _ => self.receive_reply(message),
        }
        if message.class != Class::Append {
            self.raise_commit_bound(message.commit.unwrap_or(0));
        }
    }

    /// Handles a start or a crash.
    fn interrupt(&mut self, is_first_start: bool) {
        self.release_all(self.me);
        let (event, start) = (self.event, self.survey.start.filter(|_| is_first_start));
        let node = self.node();
        node.started = Some(event);
        if !is_first_start {
            node.interrupted = Some(event);
            node.settled = node.reached;
            node.held = node.held.filter(|held| held.request.is_some());
        }
        if let Some(EntryId { term, index }) = start {
            (node.entries_from, node.events_from, node.initial_commit) = (Some(term), Some(term), Some(index));
        }
    }

    /// Forgets the facts that depend on a complete log, because the log may lack an event of `node`.
    fn lose_track(&mut self, node: usize) {
        self.release_all(node);
        self.survey.terms.lose_track(node, self.nodes[node].own_term);
        let node = &mut self.nodes[node];
        (node.entries_from, node.events_from, node.initial_commit, node.held) = (None, None, None, None);
    }

    /// Records that the node takes part in the election of `term`, for a log that ends at `last`.
    fn elect(&mut self, term: i64, candidate: usize, last: Option<i64>) -> Judgement {
        let (event, record) = (self.event, self.survey.terms.of(self.me, term));
        let (earlier, first) = *record.vote.get_or_insert((candidate, event));
        self.judge(RaftAct::Votes { term, candidate, earlier }, &[first])?;
        let node = self.node();
        node.entries_from.get_or_insert(term);
        node.events_from.get_or_insert(term + 1);
        node.initial_commit = node.initial_commit.or(last);
        Ok(())
    }

    fn reach(&mut self, term: i64) {
        if term > self.node().reached.term {
            self.node().reached = TermProof { term, event: self.event };
        }
    }

    fn raise_commit_bound(&mut self, index: i64) {
        self.node().commit_bound = self.node().commit_bound.max(index);
    }

    /// Records that the node's log reaches `last`, which the leader of `term` will not remove.
    fn hold(&mut self, term: i64, last: EntryId, request: Option<usize>) {
        let (new, node) = (LogBound { term, last, request, event: self.event, shorter: None }, self.node());
        // Programs write the end of an empty log in several ways.
        if term >= node.leader_term && (last.term > 0 || last.index > 0) {
            let held = node.held.get_or_insert(new);
            let shorter = held.shorter.filter(|_| last < held.last);
            *held = LogBound { term: term.max(held.term), shorter, ..if last > held.last { new } else { *held } };
        }
    }

    /// Judges the end of the node's log, as it was before the node accepted entries of the term `before` or a later one.
    fn show_log(&mut self, index: i64, term: Option<i64>, before: i64) -> Judgement {
        let Some(held) = self.node().held.filter(|held| held.term < before) else { return Ok(()) };
        self.judge(RaftAct::ShowsLog { index, term, held: held.last }, &held.evidence())
    }

    fn judge(&self, act: RaftAct, evidence: &[usize]) -> Judgement {
        act.broken_rule(self.me).map_or(Ok(()), |rule| Err(Breach(rule, act, evidence.to_vec())))
    }

    fn node(&mut self) -> &mut Node {
        &mut self.nodes[self.me]
    }

    fn finding(&self, Breach(rule, act, proof): Breach) -> Finding {
        let first = proof.iter().min();
        let restart = self.nodes[self.me].interrupted.filter(|restart| first.is_some_and(|first| first < restart));
        let rests_on_log = matches!(rule, RaftRule::AcknowledgedEntriesStay | RaftRule::VotesGoToUpToDateLogs);
        let shorter = self.nodes[self.me].held.and_then(|held| held.shorter).filter(|_| rests_on_log);
        let is_evidence = |event: &usize| proof.contains(event) || [restart, shorter].contains(&Some(*event));
        let mut sentence = act.sentence(self.me, &|node| self.log.name(node)) + ".";
        if !self.log.nodes[self.me].starts_with(char::is_alphabetic) {
            sentence[..1].make_ascii_uppercase();
        }
        // The log shows that entries are gone, but not where they went.
        let suspects = [(shorter, "by truncating its log at the shorter AppendEntries"), (restart, "at its restart")];
        let named = |(event, how): (Option<usize>, _)| Some(format!("{how} ({})", self.log.location(event?)));
        let suspects = Vec::from_iter(suspects.into_iter().filter_map(named));
        if rests_on_log && !suspects.is_empty() {
            sentence += &format!(" It may have lost entries {}.", suspects.join(", or "));
        }
        match rule {
            RaftRule::CommitsHaveAMajority => sentence += " A reply acknowledges only what its own request covers.",
            RaftRule::OneVotePerTerm if restart.is_none() && self.survey.has_starts => {
                sentence += " It has not restarted in between.";
            }
            _ => {}
        }
        let scenario = match rule {
            RaftRule::TermsNeverGoBack => "raft-entries-before-term",
            RaftRule::OneVotePerTerm | RaftRule::OneLeaderPerTerm => "raft-volatile-term-and-vote",
            RaftRule::VotesGoToUpToDateLogs => "raft-vote-ignores-log",
            RaftRule::LeadersHaveAMajority => "raft-split-brain",
            RaftRule::AppendsMatchTheLog => "raft-figure-7",
            RaftRule::AcknowledgedEntriesStay if restart > shorter => "raft-acknowledge-before-fsync",
            RaftRule::AcknowledgedEntriesStay => "raft-truncate-unconditionally",
            RaftRule::CommitsHaveAMajority => "raft-count-old-answers",
            RaftRule::CommitsAreOfTheLeadersTerm => "raft-commit-older-term",
            RaftRule::CommitsAreConfirmed => "raft-commit-to-log-length",
        };
        let evidence = (0..self.event).filter(is_evidence).collect();
        Finding { event: self.event, rule: rule.name(), sentence, evidence, scenario }
    }
}

impl LogBound {
    fn evidence(&self) -> [usize; 2] {
        [self.request.unwrap_or(self.event), self.event]
    }
}
