//! Goes through the events of a stretch, and keeps the obligations and the permissions of its nodes.

use super::Reading;
use super::act::{Act, Breach};
use super::bounds::{LogBound, TermProof};
use super::coverage::Coverage;
use super::origin::{Mark, Marks, Origin};
use super::pending::Pending;
use super::stretch::Stretch;
use super::survey::Survey;
use super::terms::Vote;
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Finding, Kind, Line, Log};
use consensus_simulation::properties::local_rules::raft::{EntryId, RaftAct};
use std::collections::{BTreeMap, BTreeSet};

pub(super) type Judgement = Result<(), Box<Breach>>;

/// The term and the log that a node certainly has.
#[derive(Clone, Copy, Default)]
pub(super) struct Obligations {
    pub reached: TermProof,
    pub held: Option<LogBound>,
}

#[derive(Clone, Default)]
pub(super) struct Node<'a> {
    life: u32,
    /// The obligations of its present life, and those that a crash cannot undo.
    pub present: Obligations,
    pub durable: Obligations,
    /// A term that it had reached before it made any request that is still to be logged.
    pub settled: TermProof,
    /// Its latest crash or restart.
    pub interrupted: Option<usize>,
    /// The latest term in which it has certainly sent a request.
    pub own_term: i64,
    /// A refusal that breaks a rule, unless the node had been killed by then.
    pub refusal: Option<Box<Breach>>,
    /// The index and the event of a commit that only a request without a reply allows.
    pub early_commit: Option<(i64, usize)>,
    /// The latest term whose leader its present life has certainly answered.
    pub answered_term: i64,

    pub pending: Pending<'a>,
    /// Up to this term, the log may lack a receipt of the node.
    pub blind_until: i64,
    /// Up to this term, `pending` has forgotten requests.
    pub forgotten_until: i64,
    /// The highest term of a message that was sent to it and has no receipt.
    missed_term: i64,
    /// The highest term of a request that it has received, and of entries or a snapshot.
    pub heard_term: i64,
    pub leader_term: i64,
    /// The last index that it may have received in a snapshot, or in entries of unknown terms.
    pub offered: Option<i64>,
    /// An index that it may commit.
    pub commit_bound: i64,
    /// An index that it may commit as a leader, and the terms in which acknowledgements may have raised that index.
    pub counted: i64,
    pub uncounted: BTreeSet<i64>,
    /// The highest commit index that a leader has sent it, and the latest receipt from a leader.
    pub told: i64,
    pub led_by: Option<usize>,
    /// Whether it has received a request, or asked for a vote. Otherwise it may be the only voter.
    pub has_peers: bool,
}

/// The commands that leaders have sent.
#[derive(Default)]
pub(super) struct Commands {
    /// The hash of each entry's command, and the first event that has it.
    pub known: BTreeMap<EntryId, (u32, u32)>,
}

pub(super) struct Auditor<'a> {
    pub log: &'a Log,
    pub stretch: &'a Stretch<'a>,
    pub survey: Survey,
    pub marks: &'a Marks,
    pub reading: Reading,
    pub coverage: &'a mut Coverage,
    pub nodes: Vec<Node<'a>>,
    /// For each term, the first event in which a node acts as its leader.
    pub leaders: BTreeMap<i64, usize>,
    pub commands: Commands,
    /// The sending of each call's request, or `None` if several requests share that call.
    pub calls: BTreeMap<u32, Option<usize>>,
    /// The requests that a reply with a wrong term may answer: their sender, receiver, whether they ask for votes, and term.
    pub uncredited: BTreeSet<(u16, u16, bool, i64)>,
    pub has_fixed_members: bool,
    /// Whether a line was not judged, which another reading would judge.
    pub has_doubts: bool,
    /// The highest term so far, and the highest one at the latest damaged line.
    highest_term: i64,
    pub damaged_until: Option<i64>,
    /// The number of unread sendings and receipts since `highest_term` last grew.
    lost_in_term: i64,
    /// The current event, its node and its mark.
    pub event: usize,
    pub me: usize,
    pub mark: Mark,
}

impl<'a> Auditor<'a> {
    pub fn new(
        stretch: &'a Stretch<'a>,
        survey: Survey,
        marks: &'a Marks,
        reading: Reading,
        coverage: &'a mut Coverage,
    ) -> Auditor<'a> {
        let commit_bound = if survey.is_fresh { survey.given.index } else { 0 };
        let node = |horizon: &i64| Node { blind_until: *horizon, commit_bound, ..Node::default() };
        Auditor {
            log: stretch.log,
            stretch,
            nodes: survey.horizons.iter().map(node).collect(),
            survey,
            marks,
            reading,
            coverage,
            leaders: BTreeMap::new(),
            commands: Commands::default(),
            calls: BTreeMap::new(),
            uncredited: BTreeSet::new(),
            has_fixed_members: true,
            has_doubts: false,
            highest_term: 0,
            damaged_until: None,
            lost_in_term: 0,
            event: 0,
            me: 0,
            mark: marks.of(stretch.events.start),
        }
    }

    pub fn first_finding(&mut self) -> Option<Finding> {
        for (event, line) in self.stretch.lines() {
            if line.detail == Detail::LostDisk {
                self.coverage.lost_disk.get_or_insert(event);
                break;
            }
            if let Err(breach) = self.step(event, line) {
                return Some(self.finding(*breach));
            }
        }
        None
    }

    fn step(&mut self, event: usize, line: &Line) -> Judgement {
        let message = self.log.message(event);
        (self.event, self.me, self.mark) = (event, line.node.into(), self.marks.of(event));
        self.has_doubts |= self.mark.origin == Origin::Open;
        // A leader counts by the new members as soon as it has the entry, which it may send much later.
        let may_have_changed = |message: &Message| {
            message.class.is_from_leader() && self.survey.members_change.is_some_and(|term| message.term >= term)
        };
        if line.changes_members || message.is_some_and(may_have_changed) {
            self.has_fixed_members = false;
            self.coverage.members_change.get_or_insert(event);
        }
        // In a merged run, an event can precede the line that follows the damage in its file.
        let passes_gap = || self.survey.first_gaps.get(&line.file).is_some_and(|gap| *gap <= line.number);
        if line.lost > 0 || self.damaged_until.is_none() && passes_gap() {
            self.allow_for_damage(line.lost);
        }
        self.follow_life(line);
        if let Some(message) = message.filter(|_| self.mark.origin != Origin::Foreign) {
            if message.term > self.highest_term {
                self.highest_term = message.term;
                self.lost_in_term = 0;
            }
            if line.kind == Kind::Send && !self.stretch.is_paired(line) {
                let missed = &mut self.nodes[usize::from(message.to)].missed_term;
                *missed = (*missed).max(if message.class.is_request() { message.term } else { self.highest_term });
            }
        }
        match (line.kind, message) {
            (_, Some(message)) if message.from == message.to => {}
            (Kind::Receive, Some(request)) if request.class.is_request() => self.receive_request(request),
            (Kind::Send, Some(reply)) if reply.class.is_raft() && !reply.class.is_request() => {
                self.send_reply(reply)?
            }
            _ if self.mark.origin == Origin::Foreign => {}
            (Kind::Send, Some(request)) if request.class.is_request() => self.send_request(request)?,
            (Kind::Receive, Some(message)) => self.receive(message),
            (Kind::Commit, _) => return self.commit_line(line.index),
            _ => {}
        }
        line.index().filter(|_| self.is_own()).map_or(Ok(()), |last| self.show_log(last, None, UNBOUNDED))
    }

    fn receive(&mut self, message: &Message) {
        match message.class {
            Class::Unknown => {
                // Without its term, it may be of any term so far.
                let term = if message.term > 0 { message.term } else { self.survey.highest_term.max(1) };
                self.blind(self.me, term);
            }
            Class::Other => {}
            _ => self.receive_reply(message),
        }
        self.allow_commit(message.commit.unwrap_or(0));
    }

    /// Drops the obligations that a crash may have undone.
    fn follow_life(&mut self, line: &Line) {
        let (event, Mark { life, origin, .. }, node) = (self.event, self.mark, self.node());
        let interrupts = matches!(line.kind, Kind::Crash | Kind::Restart) && line.detail != Detail::FirstStart;
        if std::mem::replace(&mut node.life, life) != life {
            (node.present, node.refusal, node.early_commit, node.answered_term) = (node.durable, None, None, 0);
        }
        if interrupts && origin != Origin::Foreign {
            node.interrupted = Some(event);
            if line.kind == Kind::Restart {
                node.settled = node.durable.reached;
            }
        }
    }

    /// Gives the nodes the permissions that a damaged line may have held.
    fn allow_for_damage(&mut self, lost: u8) {
        self.lost_in_term += i64::from(lost);
        let mut highest = self.survey.highest_term;
        if self.stretch.is_chronological && lost < u8::MAX {
            // Unread lines can hold whole elections, each of which takes at least two lines.
            highest = highest.min(self.highest_term + self.lost_in_term / 2);
        }
        self.damaged_until = self.damaged_until.max(Some(highest));
        // One line can be the receipt of a sending that the log has. Two lines can be both ends of any message.
        let unseen = if self.survey.lost > 1 || !self.stretch.is_chronological { highest } else { 0 };
        (0..self.nodes.len()).for_each(|node| self.blind(node, self.nodes[node].missed_term.max(unseen)));
    }

    /// Records that the log may lack a receipt of `node` whose term is at most `term`.
    pub fn blind(&mut self, node: usize, term: i64) {
        self.nodes[node].blind_until = self.nodes[node].blind_until.max(term);
    }

    /// Returns whether the log has all that the node has received in `term`. Otherwise records the obstacle.
    pub fn sees(&mut self, term: i64) -> bool {
        let sees = term > self.node().blind_until;
        if !sees && term <= self.survey.horizons[self.me] {
            self.coverage.begins_late.get_or_insert(self.event);
        } else if !sees && self.damaged_until.is_none() {
            self.coverage.lacks_request.get_or_insert(self.event);
        }
        sees
    }

    /// Returns whether the node's present life has certainly printed the current line.
    pub fn is_own(&self) -> bool {
        self.mark.origin == Origin::Own
    }

    /// Records that the node votes for `candidate`, which may be itself.
    pub fn vote(&mut self, term: i64, candidate: usize) -> Judgement {
        let (marks, mark, event) = (self.marks, self.mark, self.event);
        let vote = &mut self.survey.terms.of(self.me, term).vote;
        let binds = |earlier: usize| marks.of(earlier).is_durable || marks.of(earlier).life == mark.life;
        let earlier = vote.filter(|earlier| binds(earlier.event));
        if earlier.is_none_or(|earlier| !marks.of(earlier.event).is_durable && mark.is_durable) {
            *vote = Some(Vote { candidate, event });
        }
        let Some(earlier) = earlier else { return Ok(()) };
        self.judge(RaftAct::Votes { term, candidate, earlier: earlier.candidate }, &[earlier.event])
    }

    /// Records that the node has reached `term`.
    pub fn reach(&mut self, term: i64) {
        let (proof, is_durable, node) = (TermProof { term, event: self.event }, self.mark.is_durable, self.node());
        for own in [Some(&mut node.present), is_durable.then_some(&mut node.durable)].into_iter().flatten() {
            if term > own.reached.term {
                own.reached = proof;
            }
        }
    }

    /// Records that the node's log reaches `last`, which the leader of `term` will not remove.
    pub fn hold(&mut self, term: i64, last: EntryId, request: Option<usize>) {
        let new = LogBound { term, last, request, event: self.event, shorter: None };
        let (is_durable, node) = (self.mark.is_durable && request.is_some(), self.node());
        // Programs write the end of an empty log in several ways.
        if term < node.leader_term || last.term <= 0 && last.index <= 0 {
            return;
        }
        for own in [Some(&mut node.present), is_durable.then_some(&mut node.durable)].into_iter().flatten() {
            let held = own.held.filter(|held| held.term >= node.blind_until).unwrap_or(new);
            let shorter = held.shorter.filter(|_| last < held.last);
            own.held =
                Some(LogBound { term: term.max(held.term), shorter, ..if last > held.last { new } else { held } });
        }
    }

    /// Returns the bound of the node's log, unless a receipt that the log lacks may have changed that log.
    pub fn held(&self) -> Option<LogBound> {
        let node = &self.nodes[self.me];
        node.present.held.filter(|held| held.term >= node.blind_until)
    }

    /// Judges the end of the node's log, as it was before the node accepted entries of the term `before` or a later one.
    pub fn show_log(&mut self, index: i64, term: Option<i64>, before: i64) -> Judgement {
        let Some(held) = self.held().filter(|held| held.term < before) else { return Ok(()) };
        self.judge(RaftAct::ShowsLog { index, term, held: held.last }, &held.evidence())
    }

    pub fn judge(&self, act: RaftAct, evidence: &[usize]) -> Judgement {
        act.broken_rule(self.me).map_or(Ok(()), |rule| Err(self.breach(Act::Local(rule, act), evidence)))
    }

    pub fn node(&mut self) -> &mut Node<'a> {
        &mut self.nodes[self.me]
    }
}
