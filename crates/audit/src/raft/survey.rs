//! A first pass over a segment (a range of events from one run of a cluster) of an audited message log.
//!
//! Before any rule is checked, this pass finds out which nodes are members, whether the log shows their whole history,
//! and whether the nodes of an earlier run, such as the previous test, are still printing.

pub(super) mod signs;

use super::segment::{EarlierRuns, Segment};
use super::terms::{TermRecord, Terms};
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Kind};
use consensus_simulation::properties::local_rules::raft::EntryId;
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct Survey {
    pub terms: Terms,
    /// For each node, the last term in which it may have received a message before the segment, or 0 if its whole
    /// history is logged.
    pub unlogged_terms: Vec<i64>,
    /// Whether the segment begins with the empty disks of its nodes.
    pub is_fresh: bool,
    /// For each node, whether a node of the same name from an earlier run seems to be still printing.
    pub has_stale_output: Vec<bool>,
    /// Whether the log has no earlier run, and no sign of one.
    pub is_first_run: bool,
    /// The term of the first election, and the last index of entries that the nodes had from the start.
    pub initial: EntryId,
    /// Whether nodes of another cluster seem to exchange messages during the segment.
    pub has_other_cluster: bool,
    /// The first term whose leader sends an entry that seems to change the members.
    pub members_change: Option<i64>,
    /// Whether the segment has a `start` line.
    pub has_starts: bool,
    /// Whether it has a `start` or `restart` line, which implies that all restarts are logged.
    pub logs_restarts: bool,
    /// For each file with damage, the number of the first line that follows a damaged one.
    pub first_gaps: BTreeMap<u32, u32>,
    /// The number of events that damaged lines may have held.
    pub lost_events: usize,
    /// Whether the program grants or accepts with the term that it had before the request.
    pub has_stale_replies: bool,
    /// For each node, whether the segment has any of its events.
    pub is_logged: Vec<bool>,
    /// For each node, whether the segment has its `start` line.
    pub is_started: Vec<bool>,
    pub highest_term: i64,
    /// The classes of messages that are sent, and those that are received, as sets of bits.
    sent: u16,
    received: u16,
}

impl Survey {
    pub fn new(segment: &Segment<'_>, earlier_runs: &EarlierRuns) -> Survey {
        let nodes = segment.log.nodes.len();
        let mut survey = Survey {
            terms: Terms::default(),
            unlogged_terms: vec![0; nodes],
            is_fresh: false,
            has_stale_output: vec![false; nodes],
            is_first_run: false,
            initial: initial_state(segment),
            has_other_cluster: false,
            members_change: None,
            has_starts: false,
            logs_restarts: false,
            first_gaps: BTreeMap::new(),
            lost_events: 0,
            has_stale_replies: false,
            is_logged: vec![false; nodes],
            is_started: vec![false; nodes],
            highest_term: 0,
            sent: 0,
            received: 0,
        };
        survey.read_lines(segment);
        // A node is active if it sends or receives a request whose send and receipt are both in the segment.
        let mut is_active = vec![false; nodes];
        for (_, line, message) in segment.messages() {
            is_active[usize::from(line.node)] |= segment.is_paired(line) && message.class.is_request();
            let class_bit: u16 = 1 << message.class as u16;
            if line.kind == Kind::Send {
                survey.sent |= class_bit;
            } else {
                survey.received |= class_bit;
            }
        }
        if !segment.has_life_ids() {
            survey.has_stale_output = signs::find_stale_output(segment, &survey);
        }
        survey.is_first_run = !earlier_runs.exist && !survey.has_stale_output.contains(&true);
        let may_follow_run = (!survey.is_first_run || segment.log.has_test_output) && !segment.has_life_ids();
        // An earlier run may have had more nodes, and its threads can still ask them for votes.
        let is_member = |node: usize| {
            if survey.is_started[node] {
                true
            } else if may_follow_run {
                is_active[node] && !survey.has_starts
            } else {
                is_active[node] || !survey.is_logged[node]
            }
        };
        survey.read_messages(segment, &Vec::from_iter((0..nodes).map(is_member)));
        survey.is_fresh = if survey.has_starts {
            survey.trusts_starts(segment, earlier_runs, &is_active)
        } else {
            survey.begins_with_first_election(segment)
        };
        for (node, unlogged_term) in unlogged_terms(segment).into_iter().enumerate() {
            let is_complete = survey.is_fresh && (survey.is_started[node] || !survey.has_starts);
            survey.unlogged_terms[node] = if is_complete { 0 } else { unlogged_term };
        }
        // Within one file, a receipt that precedes its send may belong to a message of an earlier run.
        let first_file = segment.log.lines[segment.events.start].file;
        let is_disordered = !segment.is_chronological && segment.lines().all(|(_, line)| line.file == first_file);
        let has_unstarted_nodes = (0..nodes).any(|node| is_active[node] && !survey.is_started[node]);
        let seems_mixed = || is_disordered || has_unstarted_nodes || has_unreachable_term(segment);
        let may_span_runs = || segment.has_guessed_start || (!survey.has_starts && segment.may_hide_runs());
        let starts_after_other_run = survey.has_starts && survey.is_fresh && may_follow_run;
        survey.has_other_cluster = earlier_runs.has_survivors
            || (!segment.is_chronological && may_span_runs())
            || (starts_after_other_run && seems_mixed());
        survey
    }

    /// Records which nodes are logged and started, and where lines are damaged.
    fn read_lines(&mut self, segment: &Segment<'_>) {
        for (_, line) in segment.lines() {
            self.is_logged[usize::from(line.node)] = true;
            self.is_started[usize::from(line.node)] |= line.detail == Detail::FirstStart;
            self.has_starts |= line.detail == Detail::FirstStart;
            self.logs_restarts |= line.kind == Kind::Restart;
            self.lost_events += usize::from(line.lost_events);
            if line.lost_events > 0 {
                let first = self.first_gaps.entry(line.file).or_insert(line.number);
                *first = line.number.min(*first);
            }
        }
    }

    /// Records the candidates, leaders and voters of each term.
    fn read_messages(&mut self, segment: &Segment<'_>, is_member: &[bool]) {
        let mut latest_request: Vec<Option<&Message>> = vec![None; is_member.len()];
        // A candidate may win before it has asked all nodes. In the tests of MIT's Raft lab, every started node is a
        // voter.
        let mut always_votes = vec![segment.has_life_ids(); is_member.len()];
        if segment.log.has_test_output && self.has_starts {
            let votes = segment.messages().filter(|(.., message)| message.class == Class::Vote);
            for (.., vote) in votes {
                always_votes[usize::from(vote.to)] = true;
            }
        }
        for (event, line, message) in segment.messages() {
            let latest_request = &mut latest_request[usize::from(line.node)];
            self.highest_term = self.highest_term.max(message.term);
            if message.changes_members {
                self.members_change = Some(self.members_change.map_or(message.term, |term| term.min(message.term)));
            }
            if line.kind == Kind::Receive && message.class.claims_term() {
                *latest_request = Some(message);
            }
            self.has_stale_replies |= line.kind == Kind::Send
                && message.success == Some(true)
                && latest_request.is_some_and(|request| request.from == message.to && request.term > message.term);
            // Count each request once: at its send, or at its receipt if the send is not logged.
            if !message.class.claims_term() || line.kind == Kind::Receive && segment.is_paired(line) {
                continue;
            }
            let record = self.terms.entry(message.from.into(), message.term);
            let is_member = is_member[usize::from(message.to)];
            if message.class == Class::Vote {
                record.is_candidate = true;
                record.candidacy = record.candidacy.or(Some(event));
                let (low, high) = message.index.map_or((0, UNBOUNDED), |last| (last, last));
                let (lowest, highest) = record.last_index.unwrap_or((low, high));
                record.last_index = Some((lowest.min(low), highest.max(high)));
                if is_member {
                    record.peer(message.to).is_voter = true;
                }
            } else {
                record.sends += 1;
                if is_member {
                    let sends = record.sends;
                    let peer = record.peer(message.to);
                    peer.last_send = sends;
                    peer.is_voter |= always_votes[usize::from(message.to)] && self.is_started[usize::from(message.to)];
                }
            }
        }
    }

    /// Returns whether a `start` means an empty disk. A program may also log it where a node only restarts.
    fn trusts_starts(&self, segment: &Segment<'_>, earlier_runs: &EarlierRuns, is_active: &[bool]) -> bool {
        let have_all_started = (0..is_active.len()).all(|node| !is_active[node] || self.is_started[node]);
        let votes = segment.messages().filter(|(_, _, message)| message.class == Class::Vote);
        let first_term = votes.map(|(_, _, vote)| vote.term).min();
        let is_first = !earlier_runs.exist && segment.log.lines[segment.events.start].detail == Detail::FirstStart;
        if have_all_started {
            is_first || first_term.is_some_and(|term| term <= segment.log.conventions.first_term)
        } else {
            is_first && first_term == Some(1)
        }
    }

    /// Returns whether a segment without `start` lines begins with the election of term 1, and shows the whole election
    /// of each leader.
    fn begins_with_first_election(&self, segment: &Segment<'_>) -> bool {
        let mut paired = segment.messages().filter(|(_, line, _)| segment.is_paired(line)).peekable();
        let is_first =
            |message: &Message| message.class.is_request() && message.class.is_election() && message.term <= 1;
        let has_asked_all = |event: usize, leader: &Message| {
            self.terms.get(leader.from.into(), leader.term).is_some_and(|TermRecord { candidacy, peers, .. }| {
                candidacy.is_some_and(|asked| asked < event)
                    && peers.len() > 1
                    && peers.iter().all(|peer| peer.is_voter)
            })
        };
        let mut leaders = BTreeSet::new();
        let has_known_leader = |(event, _, message): (usize, _, &Message)| match message.class {
            Class::Vote => message.log_term.is_none_or(|term| term == 0 || leaders.contains(&term)),
            class if class.is_from_leader() => {
                let is_new_leader = leaders.insert(message.term);
                !is_new_leader || has_asked_all(event, message)
            }
            _ => true,
        };
        let mut receipts = segment.messages().filter(|(_, line, _)| line.kind == Kind::Receive);
        !segment.has_guessed_start
            && paired.peek().is_some_and(|(.., first)| is_first(first))
            && paired.all(has_known_leader)
            && receipts.all(|(_, line, _)| segment.is_paired(line) || self.sent == 0)
    }

    /// Returns whether the segment has a send of this class. Otherwise the program may not log them.
    pub fn sends(&self, class: Class) -> bool {
        self.sent & 1 << class as u16 != 0
    }

    /// Returns whether the segment has a receipt of this class. Otherwise the program may not log them.
    pub fn receives(&self, class: Class) -> bool {
        self.received & 1 << class as u16 != 0
    }
}

/// Returns the term of the first election, and the last index of the entries that precede it.
fn initial_state(segment: &Segment<'_>) -> EntryId {
    let requests = segment.messages().filter(|(_, _, message)| matches!(message.class, Class::Vote | Class::Append));
    let paired = requests.filter(|(_, line, _)| segment.is_paired(line)).map(|(.., message)| message);
    let term = paired.clone().map(|message| message.term).min().unwrap_or(1);
    let is_older = |message: &&Message| {
        message.log_term.is_some_and(|log_term| log_term < term)
            || (message.class == Class::Vote && message.term == term)
    };
    EntryId { term, index: paired.filter(is_older).filter_map(|message| message.index).fold(0, i64::max) }
}

/// Returns, for each node, the last term in which it may have received a message before the segment.
///
/// That is the highest term up to the node's first delivered message, or a later term whose election is not in the
/// segment.
fn unlogged_terms(segment: &Segment<'_>) -> Vec<i64> {
    let nodes = segment.log.nodes.len();
    let mut unlogged_terms = vec![UNBOUNDED; nodes];
    let mut has_restarted = vec![false; nodes];
    let mut highest = 0;
    let mut missed_election_term = 0;
    let mut elections = Elections::default();
    for (event, line) in segment.lines() {
        let node = usize::from(line.node);
        has_restarted[node] |= line.kind == Kind::Restart;
        let is_pre_vote = |class| matches!(class, Class::PreVote | Class::PreVoteReply);
        let Some(message) =
            segment.log.message(event).filter(|message| message.class.is_raft() && !is_pre_vote(message.class))
        else {
            continue;
        };
        let requests_vote = line.kind == Kind::Send && message.class == Class::Vote;
        if requests_vote {
            elections.candidates.entry(message.term).or_default().insert(message.from);
        }
        missed_election_term = missed_election_term.max(elections.term_without_campaign(message).unwrap_or(0));
        if line.kind == Kind::Send && !segment.is_paired(line) {
            continue;
        }
        if line.kind == Kind::Send && unlogged_terms[node] == UNBOUNDED {
            let term = if requests_vote && has_restarted[node] {
                // A node restarts as a follower, so it has entered this term after the restart.
                message.term - 1
            } else if message.class.is_request() {
                // A thread can print a request after its node has entered the next term.
                message.term + 1
            } else {
                message.term
            };
            unlogged_terms[node] = highest.max(term).max(1);
        }
        highest = highest.max(message.term);
        if !elections.candidates.contains_key(&message.term) {
            missed_election_term = missed_election_term.max(message.term);
        }
    }
    unlogged_terms.into_iter().map(|unlogged_term| unlogged_term.max(missed_election_term)).collect()
}

/// The elections that a segment has shown so far.
#[derive(Default)]
struct Elections {
    /// The nodes that have requested votes in each term.
    candidates: BTreeMap<i64, BTreeSet<u16>>,
    /// The terms that one of those candidates has won.
    won: BTreeSet<i64>,
}

impl Elections {
    /// Returns the highest term that had a leader according to `message`, but whose leader's campaign is missing.
    ///
    /// Another node's campaign does not count: a lagging node can request votes in a term that already has a leader.
    fn term_without_campaign(&mut self, message: &Message) -> Option<i64> {
        let led_term = message.class.is_from_leader().then_some(message.term);
        let terms = led_term.into_iter().chain(message.log_term);
        let has_campaigned = |term: &i64| self.candidates.get(term).is_some_and(|nodes| nodes.contains(&message.from));
        self.won.extend(terms.clone().filter(has_campaigned));
        terms.filter(|term| !self.won.contains(term)).max()
    }
}

/// Returns whether a request arrives whose term a cluster that has just started cannot have reached.
fn has_unreachable_term(segment: &Segment<'_>) -> bool {
    let requests =
        segment.messages().filter(|(_, line, message)| line.kind == Kind::Send && message.class.claims_term());
    let mut elections = BTreeSet::new();
    // The highest term in which a vote has been requested without an election in the term before.
    let mut skipped_to = 0;
    for (_, line, request) in requests {
        let is_vote = request.class == Class::Vote;
        if is_vote {
            elections.insert(request.term);
        }
        if !segment.is_paired(line) {
            continue;
        }
        if !elections.contains(&request.term) || is_vote && request.term < skipped_to {
            return true;
        }
        if is_vote && !elections.contains(&(request.term - 1)) {
            skipped_to = request.term;
        }
    }
    false
}
