//! A first pass over a segment (a range of events from one run of a cluster) of an audited message log.
//!
//! Before any rule is checked, this pass finds out which nodes are members, whether the log shows their whole history,
//! and whether the nodes of an earlier run, such as the previous test, are still printing.
//!
//! The checks need this to distinguish a bug from an incomplete log. A leader without logged votes is a bug if the
//! segment begins with empty disks, but not if it begins after the election. A send or a receipt is *paired* if the
//! segment also has its counterpart, and a node is *active* if it has a paired request.

mod history;
pub(super) mod signs;

use super::segment::{EarlierRuns, Segment};
use super::terms::{TermRecord, Terms};
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Kind};
use consensus_simulation::properties::local_rules::raft::EntryId;
use history::{has_unreachable_term, initial_state, unlogged_terms};
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct Survey {
    pub terms: Terms,
    /// For each node, the last term in which it may have received a message before the segment, or 0 if its whole
    /// history is logged.
    pub unlogged_terms: Vec<i64>,
    /// Whether the segment begins with the empty disks of its nodes.
    pub begins_with_empty_disks: bool,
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
    pub first_line_after_damage: BTreeMap<u32, u32>,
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
    pub(super) fn new(segment: &Segment<'_>, earlier_runs: &EarlierRuns) -> Survey {
        let nodes = segment.log.nodes.len();
        let mut survey = Survey {
            terms: Terms::default(),
            unlogged_terms: vec![0; nodes],
            begins_with_empty_disks: false,
            has_stale_output: vec![false; nodes],
            is_first_run: false,
            initial: initial_state(segment),
            has_other_cluster: false,
            members_change: None,
            has_starts: false,
            logs_restarts: false,
            first_line_after_damage: BTreeMap::new(),
            lost_events: 0,
            has_stale_replies: false,
            is_logged: vec![false; nodes],
            is_started: vec![false; nodes],
            highest_term: 0,
            sent: 0,
            received: 0,
        };
        // The order matters: later steps read the fields that earlier steps fill in.
        survey.read_lines(segment);
        survey.read_classes(segment);
        if !segment.has_life_ids() {
            survey.has_stale_output = signs::find_stale_output(segment, &survey);
        }
        survey.is_first_run = !earlier_runs.exist && !survey.has_stale_output.contains(&true);

        let is_active = active_nodes(segment);
        let is_member = survey.members(segment, &is_active);
        survey.read_messages(segment, &is_member);

        survey.begins_with_empty_disks = if survey.has_starts {
            survey.trusts_starts(segment, earlier_runs, &is_active)
        } else {
            survey.begins_with_first_election(segment)
        };
        for (node, unlogged_term) in unlogged_terms(segment).into_iter().enumerate() {
            let is_complete = survey.begins_with_empty_disks && (survey.is_started[node] || !survey.has_starts);
            survey.unlogged_terms[node] = if is_complete { 0 } else { unlogged_term };
        }
        survey.has_other_cluster =
            earlier_runs.is_cluster_still_running || survey.may_mix_clusters(segment, &is_active);
        survey
    }

    /// Returns whether the output of an earlier run may be mistaken for output of this segment.
    fn may_follow_run(&self, segment: &Segment<'_>) -> bool {
        (!self.is_first_run || segment.log.has_test_output) && !segment.has_life_ids()
    }

    /// Returns, for each node, whether it belongs to the segment's cluster.
    fn members(&self, segment: &Segment<'_>, is_active: &[bool]) -> Vec<bool> {
        let may_follow_run = self.may_follow_run(segment);
        let is_member = |node: usize| {
            if self.is_started[node] {
                true
            } else if may_follow_run {
                // An earlier run may have had more nodes, and its threads can still ask them for votes.
                is_active[node] && !self.has_starts
            } else {
                is_active[node] || !self.is_logged[node]
            }
        };
        (0..is_active.len()).map(is_member).collect()
    }

    /// Returns whether the segment shows signs of holding the events of more than one cluster.
    fn may_mix_clusters(&self, segment: &Segment<'_>, is_active: &[bool]) -> bool {
        if !segment.is_chronological {
            let may_span_runs = segment.has_guessed_start || (!self.has_starts && segment.may_hide_runs());
            if may_span_runs {
                return true;
            }
        }
        let starts_after_other_run = self.has_starts && self.begins_with_empty_disks && self.may_follow_run(segment);
        if !starts_after_other_run {
            return false;
        }

        // Within one file, a receipt that precedes its send may belong to a message of an earlier run.
        let first_file = segment.log.lines[segment.events.start].file;
        let is_disordered = !segment.is_chronological && segment.lines().all(|(_, line)| line.file == first_file);
        is_disordered || !self.have_all_started(is_active) || has_unreachable_term(segment)
    }

    fn have_all_started(&self, is_active: &[bool]) -> bool {
        (0..is_active.len()).all(|node| !is_active[node] || self.is_started[node])
    }

    /// Records which classes of message are sent and received.
    fn read_classes(&mut self, segment: &Segment<'_>) {
        for (_, line, message) in segment.messages() {
            if line.kind == Kind::Send {
                self.sent |= class_bit(message.class);
            } else {
                self.received |= class_bit(message.class);
            }
        }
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
                let first = self.first_line_after_damage.entry(line.file).or_insert(line.number);
                *first = line.number.min(*first);
            }
        }
    }

    /// Records the candidates, leaders and voters of each term, the highest term, the first membership change, and
    /// whether replies have stale terms.
    fn read_messages(&mut self, segment: &Segment<'_>, is_member: &[bool]) {
        let mut latest_requests: Vec<Option<&Message>> = vec![None; is_member.len()];
        let always_votes = self.permanent_voters(segment);
        for (event, line, message) in segment.messages() {
            self.highest_term = self.highest_term.max(message.term);
            if message.changes_members && self.members_change.is_none_or(|term| message.term < term) {
                self.members_change = Some(message.term);
            }
            let latest_request = &mut latest_requests[usize::from(line.node)];
            if line.kind == Kind::Send {
                self.has_stale_replies |= latest_request.is_some_and(|request| is_stale_reply(message, request));
            }

            if !message.class.is_vote_or_leader_request() {
                continue;
            }
            if line.kind == Kind::Receive {
                *latest_request = Some(message);
                // Count each request once: at its send, or at its receipt if the send is not logged.
                if segment.is_paired(line) {
                    continue;
                }
            }
            let receiver = usize::from(message.to);
            if message.class == Class::Vote {
                self.record_vote_request(event, message, is_member[receiver]);
            } else {
                self.record_leader_request(message, is_member[receiver], always_votes[receiver]);
            }
        }
    }

    /// Returns, for each node, whether it is a voter even in a term in which it is not asked for its vote. A candidate
    /// may win before it has asked all nodes. In the tests of MIT's Raft lab, every started node is a voter.
    fn permanent_voters(&self, segment: &Segment<'_>) -> Vec<bool> {
        if segment.has_life_ids() {
            return self.is_started.clone();
        }
        let mut always_votes = vec![false; self.is_started.len()];
        if segment.log.has_test_output && self.has_starts {
            let votes = segment.messages().filter(|(.., message)| message.class == Class::Vote);
            for (.., vote) in votes {
                let receiver = usize::from(vote.to);
                always_votes[receiver] = self.is_started[receiver];
            }
        }
        always_votes
    }

    fn record_vote_request(&mut self, event: usize, request: &Message, is_to_member: bool) {
        let record = self.terms.entry(request.from.into(), request.term);
        record.is_candidate = true;
        record.candidacy = record.candidacy.or(Some(event));
        // Without a `lastLogIndex`, the candidate's log may have any length.
        let (low, high) = request.index.map_or((0, UNBOUNDED), |last| (last, last));
        let (lowest, highest) = record.last_index.unwrap_or((low, high));
        record.last_index = Some((lowest.min(low), highest.max(high)));
        if is_to_member {
            record.peer(request.to).is_voter = true;
        }
    }

    fn record_leader_request(&mut self, request: &Message, is_to_member: bool, is_to_voter: bool) {
        let record = self.terms.entry(request.from.into(), request.term);
        record.sends += 1;
        if is_to_member {
            let sends = record.sends;
            let peer = record.peer(request.to);
            peer.last_send = sends;
            peer.is_voter |= is_to_voter;
        }
    }

    /// Returns whether a `start` means an empty disk. A program may also log it where a node only restarts.
    fn trusts_starts(&self, segment: &Segment<'_>, earlier_runs: &EarlierRuns, is_active: &[bool]) -> bool {
        let votes = segment.messages().filter(|(_, _, message)| message.class == Class::Vote);
        let first_term = votes.map(|(_, _, vote)| vote.term).min();
        let is_first = !earlier_runs.exist && segment.log.lines[segment.events.start].detail == Detail::FirstStart;
        if self.have_all_started(is_active) {
            is_first || first_term.is_some_and(|term| term <= segment.log.conventions.first_term)
        } else {
            is_first && first_term == Some(1)
        }
    }

    /// Returns whether a segment without `start` lines begins with the election of term 1, and shows the whole election
    /// of each leader.
    fn begins_with_first_election(&self, segment: &Segment<'_>) -> bool {
        let mut paired = segment.messages().filter(|(_, line, _)| segment.is_paired(line)).peekable();
        let Some(&(_, _, first)) = paired.peek() else { return false };
        let opens_first_election = first.class.is_request() && first.class.is_election() && first.term <= 1;
        if segment.has_guessed_start || !opens_first_election {
            return false;
        }

        let mut terms_with_leader = BTreeSet::new();
        for (event, _, message) in paired {
            if message.class.is_from_leader() {
                let is_new_leader = terms_with_leader.insert(message.term);
                if is_new_leader && !self.has_campaigned_before(event, message) {
                    return false;
                }
            } else if message.class == Class::Vote {
                let has_unexplained_entry =
                    message.log_term.is_some_and(|term| term != 0 && !terms_with_leader.contains(&term));
                if has_unexplained_entry {
                    return false;
                }
            }
        }

        // If the program logs sends at all, a receipt without one shows that the beginning is missing.
        let mut receipts = segment.messages().filter(|(_, line, _)| line.kind == Kind::Receive);
        self.sent == 0 || receipts.all(|(_, line, _)| segment.is_paired(line))
    }

    /// Returns whether the sender of `request` began its campaign before `event`, and asks all its peers for a vote.
    fn has_campaigned_before(&self, event: usize, request: &Message) -> bool {
        let Some(TermRecord { candidacy, peers, .. }) = self.terms.get(request.from.into(), request.term) else {
            return false;
        };
        candidacy.is_some_and(|asked| asked < event) && peers.len() > 1 && peers.iter().all(|peer| peer.is_voter)
    }

    /// Returns whether the segment has a send of this class. Otherwise the program may not log them.
    pub(super) fn sends(&self, class: Class) -> bool {
        self.sent & class_bit(class) != 0
    }

    /// Returns whether the segment has a receipt of this class. Otherwise the program may not log them.
    pub(crate) fn receives(&self, class: Class) -> bool {
        self.received & class_bit(class) != 0
    }
}

/// Returns whether `reply` grants or accepts `request`, but has a lower term than that request.
fn is_stale_reply(reply: &Message, request: &Message) -> bool {
    reply.success == Some(true) && request.from == reply.to && request.term > reply.term
}

fn class_bit(class: Class) -> u16 {
    1 << class as u16
}

/// Returns, for each node, whether it sends or receives a request whose send and receipt are both in the segment.
fn active_nodes(segment: &Segment<'_>) -> Vec<bool> {
    let mut is_active = vec![false; segment.log.nodes.len()];
    for (_, line, message) in segment.messages() {
        is_active[usize::from(line.node)] |= segment.is_paired(line) && message.class.is_request();
    }
    is_active
}
