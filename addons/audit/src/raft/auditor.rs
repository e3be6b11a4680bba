//! Replays a segment (consecutive events of one cluster) of a message log, and stops at the first violation of Raft.
//!
//! The log may be incomplete, so a node's state is known only within bounds. *Obligations* are lower bounds: the term,
//! vote and entries that the node certainly has. *Permissions* are upper bounds: all that it may have received. A
//! *life* is one incarnation of a node, from a start to the next crash. Events are identified by their index in the
//! log.
//!
//! For example, once n1 acknowledges entry 5, it is obliged to keep that entry. Once n1 may have accepted entry 5 with
//! `leaderCommit: 5`, it is permitted to commit it.
//!
//! The checks of individual rules are in `follower`, `leader`, `commit` and `entries`.

use super::Interpretation;
use super::act::{Act, Violation};
use super::bounds::{LogBound, TermBound};
use super::coverage::Coverage;
use super::origin::{Attribution, Attributions, Origin};
use super::pending::Pending;
use super::segment::Segment;
use super::survey::Survey;
use super::terms::Vote;
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Finding, Kind, Line, Log};
use consensus_simulation::properties::local_rules::raft::{EntryId, RaftAct};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

pub(super) type CheckResult = Result<(), Box<Violation>>;

/// The term and the log that a node certainly has.
#[derive(Clone, Copy, Default)]
pub(super) struct Obligations {
    pub term_bound: TermBound,
    pub log_bound: Option<LogBound>,
}

/// What the events so far show about one node.
#[derive(Clone, Default)]
pub(super) struct Node<'a> {
    life: u32,
    /// The obligations of its current life.
    pub current: Obligations,
    /// The obligations that survive a crash.
    pub durable: Obligations,
    /// The durable term at its latest restart. No request that it logs afterwards can have a lower term.
    pub term_at_restart: TermBound,
    /// Its latest crash or restart.
    pub last_restart: Option<usize>,
    /// The latest term in which it has certainly sent a request.
    pub own_term: i64,
    /// A wrong rejection, which is reported once a later successful reply shows that the node had not been killed.
    pub rejection: Option<Box<Violation>>,
    /// The index and the event of a commit that is valid only if the node accepts a request that is still pending.
    pub early_commit: Option<(i64, usize)>,
    /// The latest term whose leader it has certainly answered in its current life.
    pub answered_term: i64,

    pub pending: Pending<'a>,
    /// Up to this term, the node may have received messages that the log does not show.
    pub max_unlogged_term: i64,
    /// Up to this term, `pending` has evicted requests because it was full.
    pub max_evicted_term: i64,
    /// The highest term of a message that was sent to it, but whose receipt is not logged.
    undelivered_term: i64,
    /// The highest term of any request that it has received.
    pub max_request_term: i64,
    /// The highest term of an AppendEntries or a snapshot that it has received.
    pub leader_term: i64,
    /// The last index that it may have received in a snapshot, or in entries of unknown terms.
    pub max_stored: Option<i64>,
    /// The highest index that it is known to be allowed to commit.
    pub commit_bound: i64,
    /// The highest index that it may commit as a leader.
    pub majority_commit: i64,
    /// The terms with new acknowledgements, which may raise `majority_commit`.
    pub uncounted_terms: BTreeSet<i64>,
    /// The highest commit index that a leader has sent it.
    pub leader_commit: i64,
    /// Its latest receipt of an AppendEntries or a snapshot.
    pub last_leader_request: Option<usize>,
    /// Whether it has received a request, or asked for a vote. Otherwise it may be the only voter.
    pub has_peers: bool,
}

/// The commands that leaders have sent.
#[derive(Default)]
pub(super) struct Commands {
    /// The hash of each entry's command, and the first event that has it.
    pub known: BTreeMap<EntryId, (Option<NonZeroU32>, u32)>,
}

pub(super) struct Auditor<'a> {
    pub log: &'a Log,
    pub segment: &'a Segment<'a>,
    /// What a first pass has found out about the whole segment.
    pub survey: Survey,
    /// For each event, which life of its node has printed it. A stopped life can keep printing.
    pub attributions: &'a Attributions,
    pub interpretation: Interpretation,
    /// Collects the reasons why checks were skipped, for the report.
    pub coverage: &'a mut Coverage,
    pub nodes: Vec<Node<'a>>,
    /// For each term, the first event in which a node acts as its leader.
    pub leaders: BTreeMap<i64, usize>,
    pub commands: Commands,
    /// For each RPC ID, the event that sends its request, or `None` if different requests share that ID.
    pub calls: BTreeMap<u32, Option<usize>>,
    /// The requests that a reply with a stale term may answer, as `(sender, receiver, is_vote, term)`.
    pub uncredited: BTreeSet<(u16, u16, bool, i64)>,
    pub has_fixed_members: bool,
    /// Whether an ambiguous line was skipped, which [`Interpretation::Likely`] would check.
    pub has_ambiguous_lines: bool,
    /// The highest term so far.
    highest_term: i64,
    /// The highest term that a message in the damaged lines so far can have had.
    pub max_damaged_term: Option<i64>,
    /// The number of unread sends and receipts since `highest_term` last grew.
    lost_in_term: i64,
    /// The event that is being checked.
    pub event: usize,
    /// The node of that event.
    pub me: usize,
    /// Which life of that node has printed the event.
    pub attribution: Attribution,
}

impl<'a> Auditor<'a> {
    pub(super) fn new(
        segment: &'a Segment<'a>,
        survey: Survey,
        attributions: &'a Attributions,
        interpretation: Interpretation,
        coverage: &'a mut Coverage,
    ) -> Auditor<'a> {
        let commit_bound = if survey.begins_with_empty_disks { survey.initial.index } else { 0 };
        let node = |unlogged_term: &i64| Node { max_unlogged_term: *unlogged_term, commit_bound, ..Node::default() };
        Auditor {
            log: segment.log,
            segment,
            nodes: survey.unlogged_terms.iter().map(node).collect(),
            survey,
            attributions,
            interpretation,
            coverage,
            leaders: BTreeMap::new(),
            commands: Commands::default(),
            calls: BTreeMap::new(),
            uncredited: BTreeSet::new(),
            has_fixed_members: true,
            has_ambiguous_lines: false,
            highest_term: 0,
            max_damaged_term: None,
            lost_in_term: 0,
            event: 0,
            me: 0,
            attribution: attributions.of(segment.events.start),
        }
    }

    pub(crate) fn first_finding(&mut self) -> Option<Finding> {
        for (event, line) in self.segment.lines() {
            if line.detail == Detail::LostDisk {
                self.coverage.lost_disk.get_or_insert(event);
                break;
            }
            if let Err(violation) = self.step(event, line) {
                return Some(self.finding(*violation));
            }
        }
        None
    }

    /// Updates the bounds with one event, and checks the event against them.
    fn step(&mut self, event: usize, line: &Line) -> CheckResult {
        let message = self.log.message(event);
        self.event = event;
        self.me = line.node.into();
        self.attribution = self.attributions.of(event);
        self.has_ambiguous_lines |= self.attribution.origin == Origin::Uncertain;
        self.track_membership(line, message);

        // If events were reordered, the first line after the damage need not be the first one that is checked.
        let follows_gap = || self.survey.first_line_after_damage.get(&line.file).is_some_and(|gap| *gap <= line.number);
        if line.lost_events > 0 || (self.max_damaged_term.is_none() && follows_gap()) {
            self.allow_for_damage(line.lost_events);
        }
        self.track_restarts(line);
        if self.attribution.origin != Origin::Stopped
            && let Some(message) = message
        {
            self.track_terms(line, message);
        }

        // Received requests and sent replies are tracked even for a stopped life, so that they can be matched with each
        // other. All other lines of a stopped life are ignored.
        match (line.kind, message) {
            (_, Some(message)) if message.from == message.to => {}
            (Kind::Receive, Some(request)) if request.class.is_request() => self.receive_request(request),
            (Kind::Send, Some(reply)) if reply.class.is_raft() && !reply.class.is_request() => {
                self.send_reply(reply)?
            }
            _ if self.attribution.origin == Origin::Stopped => {}
            (Kind::Send, Some(request)) if request.class.is_request() => self.send_request(request)?,
            (Kind::Receive, Some(message)) => self.receive(message),
            (Kind::Commit, _) => return self.check_commit_line(line.index),
            _ => {}
        }

        match line.index() {
            Some(last_index) if self.is_from_current_life() => self.check_last_entry(last_index, None, UNBOUNDED),
            _ => Ok(()),
        }
    }

    /// Turns off the checks of majorities once the membership may have changed.
    fn track_membership(&mut self, line: &Line, message: Option<&Message>) {
        // A leader uses a new configuration as soon as it appends the entry, which it may send much later.
        let may_have_changed = |message: &Message| {
            message.class.is_from_leader() && self.survey.members_change.is_some_and(|term| message.term >= term)
        };
        if line.changes_members || message.is_some_and(may_have_changed) {
            self.has_fixed_members = false;
            self.coverage.members_change.get_or_insert(self.event);
        }
    }

    /// Tracks the terms that limit what an unreadable line can hide; see [`Self::allow_for_damage`].
    fn track_terms(&mut self, line: &Line, message: &Message) {
        if message.term > self.highest_term {
            self.highest_term = message.term;
            self.lost_in_term = 0;
        }
        if line.kind == Kind::Send && !self.segment.is_paired(line) {
            let term = if message.class.is_request() { message.term } else { self.highest_term };
            let receiver = &mut self.nodes[usize::from(message.to)];
            receiver.undelivered_term = receiver.undelivered_term.max(term);
        }
    }

    fn receive(&mut self, message: &Message) {
        match message.class {
            Class::Unknown => {
                // A message without a readable term may belong to any term of the segment.
                let term = if message.term > 0 { message.term } else { self.survey.highest_term.max(1) };
                self.allow_unlogged_receipts(self.me, term);
            }
            Class::Other => {}
            _ => self.receive_reply(message),
        }
        self.allow_commit(message.commit.unwrap_or(0));
    }

    /// Drops the obligations that a crash may have undone.
    fn track_restarts(&mut self, line: &Line) {
        let event = self.event;
        let Attribution { life, origin, .. } = self.attribution;
        let node = self.node();
        let interrupts = matches!(line.kind, Kind::Crash | Kind::Restart) && line.detail != Detail::FirstStart;
        if node.life != life {
            node.life = life;
            node.current = node.durable;
            node.rejection = None;
            node.early_commit = None;
            node.answered_term = 0;
        }
        if interrupts && origin != Origin::Stopped {
            node.last_restart = Some(event);
            if line.kind == Kind::Restart {
                node.term_at_restart = node.durable.term_bound;
            }
        }
    }

    /// Allows for the messages that nodes may have received in `lost_events` unreadable lines.
    fn allow_for_damage(&mut self, lost_events: u8) {
        self.lost_in_term += i64::from(lost_events);
        let mut highest = self.survey.highest_term;
        if self.segment.is_chronological && lost_events < u8::MAX {
            // Unread lines can hold whole elections, each of which takes at least two lines.
            highest = highest.min(self.highest_term + self.lost_in_term / 2);
        }
        self.max_damaged_term = self.max_damaged_term.max(Some(highest));
        // A single lost line can only be the receipt of a logged send. Two can be the send and receipt of any message.
        let unseen = if self.survey.lost_events > 1 || !self.segment.is_chronological { highest } else { 0 };
        for node in 0..self.nodes.len() {
            self.allow_unlogged_receipts(node, self.nodes[node].undelivered_term.max(unseen));
        }
    }

    /// Records that the log may lack a receipt of `node` whose term is at most `term`.
    pub(crate) fn allow_unlogged_receipts(&mut self, node: usize, term: i64) {
        self.nodes[node].max_unlogged_term = self.nodes[node].max_unlogged_term.max(term);
    }

    /// Returns whether the log shows all that the node has received in `term`. If not, records why for the report.
    pub(crate) fn require_fully_logged(&mut self, term: i64) -> bool {
        if term > self.node().max_unlogged_term {
            return true;
        }
        self.record_unlogged_term(term);
        false
    }

    /// Records for the report why the log may lack some of the node's receipts in `term`.
    pub(crate) fn record_unlogged_term(&mut self, term: i64) {
        if term <= self.survey.unlogged_terms[self.me] {
            self.coverage.begins_late.get_or_insert(self.event);
        } else if self.max_damaged_term.is_none() {
            self.coverage.lacks_request.get_or_insert(self.event);
        }
    }

    /// Returns whether the node's current life has certainly printed the current line.
    pub(crate) fn is_from_current_life(&self) -> bool {
        self.attribution.origin == Origin::Current
    }

    /// Records the node's vote for `candidate`, which may be itself, and checks it against any earlier vote in `term`.
    pub(crate) fn check_vote(&mut self, term: i64, candidate: usize) -> CheckResult {
        let attributions = self.attributions;
        let attribution = self.attribution;
        let event = self.event;
        let vote = &mut self.survey.terms.entry(self.me, term).vote;

        // An earlier vote is binding if it was on disk, or if the node has not restarted since.
        let binds =
            |earlier: usize| attributions.of(earlier).is_durable || attributions.of(earlier).life == attribution.life;
        let earlier = vote.filter(|earlier| binds(earlier.event));
        // Keep the first binding vote, unless only the new vote is known to survive a crash.
        if earlier.is_none_or(|earlier| !attributions.of(earlier.event).is_durable && attribution.is_durable) {
            *vote = Some(Vote { candidate, event });
        }
        let Some(earlier) = earlier else { return Ok(()) };
        self.check(RaftAct::Votes { term, candidate, earlier: earlier.candidate }, &[earlier.event])
    }

    /// Records that the node has reached `term`.
    pub(crate) fn raise_term(&mut self, term: i64) {
        let proof = TermBound { term, event: self.event };
        let node = &mut self.nodes[self.me];
        if term > node.current.term_bound.term {
            node.current.term_bound = proof;
        }
        if self.attribution.is_durable && term > node.durable.term_bound.term {
            node.durable.term_bound = proof;
        }
    }

    /// Records that the node's log reaches `last`, which the leader of `term` will not remove.
    pub(crate) fn raise_log_bound(&mut self, term: i64, last: EntryId, request: Option<usize>) {
        let new = LogBound { term, last, request, event: self.event, shorter_request: None };
        let node = &mut self.nodes[self.me];
        // Programs write the end of an empty log in several ways.
        let is_empty = last.term <= 0 && last.index <= 0;
        if term < node.leader_term || is_empty {
            return;
        }
        let max_unlogged_term = node.max_unlogged_term;
        // Keep the higher of the two bounds, but discard an old bound that an unlogged request may have invalidated.
        let raise = |bound: Option<LogBound>| {
            let old = bound.filter(|old| old.term >= max_unlogged_term).unwrap_or(new);
            let shorter_request = if last < old.last { old.shorter_request } else { None };
            let higher = if last > old.last { new } else { old };
            LogBound { term: term.max(old.term), shorter_request, ..higher }
        };
        node.current.log_bound = Some(raise(node.current.log_bound));
        if self.attribution.is_durable && request.is_some() {
            node.durable.log_bound = Some(raise(node.durable.log_bound));
        }
    }

    /// Returns the lower bound on the node's Raft log, unless an unlogged request may have removed entries.
    pub(crate) fn log_bound(&self) -> Option<LogBound> {
        let node = &self.nodes[self.me];
        node.current.log_bound.filter(|log_bound| log_bound.term >= node.max_unlogged_term)
    }

    /// Checks that the last entry which the node reports is not below its log bound. Ignores a bound from the term
    /// `before` or later, which may be newer than the report.
    pub(crate) fn check_last_entry(&mut self, index: i64, term: Option<i64>, before: i64) -> CheckResult {
        let Some(log_bound) = self.log_bound().filter(|log_bound| log_bound.term < before) else { return Ok(()) };
        self.check(RaftAct::ShowsLog { index, term, held: log_bound.last }, &log_bound.evidence())
    }

    /// Fails if `act`, an action of the current node, breaks a rule. `evidence` has the earlier events that prove it.
    pub(super) fn check(&self, act: RaftAct, evidence: &[usize]) -> CheckResult {
        act.broken_rule(self.me).map_or(Ok(()), |rule| Err(self.violation(Act::Local(rule, act), evidence)))
    }

    pub(super) fn node(&mut self) -> &mut Node<'a> {
        &mut self.nodes[self.me]
    }
}
