//! Proves by counting which logged messages were delivered. Identical messages cannot be distinguished, but `n`
//! receipts need `n` sends.
//!
//! A killed node may keep printing, but its messages reach nobody. Delivery therefore proves that the sender was alive,
//! and that its earlier writes are on disk. A *life* is one incarnation of a node, and a *segment* is a range of events
//! from one run of a cluster.
//!
//! For example, n1 sends the same reply twice. Two receipts prove that both copies were delivered. One receipt proves
//! only that n1 was still alive at the first send.

use super::segment::{EarlierRuns, Segment};
use super::survey::Survey;
use crate::class::Class;
use crate::message::Message;
use crate::{Kind, Line};
use indexmap::IndexMap;
use std::collections::{BTreeMap, BTreeSet};

/// What counting proves about a line.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Proof {
    #[default]
    None,
    /// The sent message was delivered, or the received message reached the node's current life.
    Alive,
    /// Only a send of an earlier run explains the receipt.
    LeftOver,
}

pub(super) struct Deliveries {
    /// The proof for each event of the segment.
    pub proofs: Vec<Proof>,
    /// For each node and life, the last event that certainly precedes its crash.
    pub alive_until: BTreeMap<(u16, u32), usize>,
}

/// The state of one group of identical messages. Offsets count events from the start of the segment.
#[derive(Clone, Copy, Default)]
struct CopyGroup {
    /// The number of copies from earlier runs that may still arrive.
    left_over: u32,
    /// Whether `left_over` was positive at first.
    has_left_overs: bool,
    sends: u32,
    in_flight: u32,
    /// The offset of the oldest send that is not needed to explain the receipts so far.
    oldest: u32,
    /// The offset of the first send since `in_flight` was last 0.
    unproven: u32,
    /// The offset of the latest send.
    latest: u32,
    /// The receiver's life at the group's latest event.
    life: u32,
    /// Whether a copy was in flight when that life began.
    was_in_flight_at_restart: bool,
}

/// Counts the sends and receipts of `segment`. `lives` has the life of each event's node, which is 0 until its first
/// restart.
pub(super) fn prove(segment: &Segment<'_>, earlier_runs: &EarlierRuns, survey: &Survey, lives: &[u32]) -> Deliveries {
    let mut counter = Counter {
        segment,
        earlier_runs,
        survey,
        lives,
        next_copy: vec![0; lives.len()],
        has_duplicates: has_duplicates(segment, earlier_runs),
        result: Deliveries { proofs: vec![Proof::None; lives.len()], alive_until: BTreeMap::new() },
    };
    let mut groups = IndexMap::new();
    if segment.is_chronological {
        counter.count(&[Kind::Send, Kind::Receive], &mut groups);
    } else {
        // Any send may precede any receipt, so count all sends first.
        counter.count(&[Kind::Send], &mut groups);
        counter.count(&[Kind::Receive], &mut groups);
    }
    counter.result
}

struct Counter<'a> {
    segment: &'a Segment<'a>,
    earlier_runs: &'a EarlierRuns,
    survey: &'a Survey,
    lives: &'a [u32],
    /// For each send, the next one of an equal message.
    next_copy: Vec<u32>,
    has_duplicates: bool,
    result: Deliveries,
}

impl Counter<'_> {
    /// Makes one pass over the segment, and counts the events of the given `kinds`.
    fn count(&mut self, kinds: &[Kind], groups: &mut IndexMap<u32, CopyGroup>) {
        let segment = self.segment;
        let mut current_lives = vec![0; segment.log.nodes.len()];
        let mut highest_term = 0;
        let mut candidacies = BTreeSet::new();
        // Up to this term, a damaged line may have held a send.
        let mut max_damaged_term = None;
        if !self.survey.first_line_after_damage.is_empty() && !segment.is_chronological {
            max_damaged_term = Some(self.survey.highest_term);
        }

        for (event, line) in segment.lines() {
            let offset = event - segment.events.start;
            current_lives[usize::from(line.node)] = self.lives[offset];
            if line.lost_events > 0 {
                max_damaged_term = max_damaged_term.max(Some(highest_term + 1));
            }
            let Some(message) = segment.log.message(event).filter(|message| message.class.is_raft()) else { continue };
            highest_term = highest_term.max(message.term);
            if message.class == Class::Vote && segment.is_paired(line) {
                candidacies.insert((message.from, message.term));
            }
            if !kinds.contains(&line.kind) {
                continue;
            }

            let copies = groups.entry(line.copy_group).or_insert_with(|| self.new_group(line, message, &candidacies));
            let receiver_life = current_lives[usize::from(message.to)];
            if copies.life != receiver_life {
                copies.life = receiver_life;
                copies.was_in_flight_at_restart = copies.in_flight > 0;
            }

            if line.kind == Kind::Send {
                self.send(offset as u32, copies);
            } else {
                let unlogged_term = self.survey.unlogged_terms[usize::from(message.from)];
                let may_precede_log = unlogged_term > 0 && message.term <= unlogged_term;
                let may_be_damaged = max_damaged_term.is_some_and(|term| message.term <= term);
                let are_all_logged = line.has_id || !(may_precede_log || may_be_damaged);
                self.receive(offset, line, message, copies, are_all_logged);
            }
        }
    }

    /// Creates the group of `message`. `candidacies` has the node and the term of each campaign so far.
    fn new_group(&self, line: &Line, message: &Message, candidacies: &BTreeSet<(u16, i64)>) -> CopyGroup {
        // A killed leader from a run that the log does not show may have sent any number of copies.
        let may_lack_copies =
            self.earlier_runs.highest_index.is_none() && self.survey.has_stale_output[usize::from(message.from)];
        let is_unelected = message.class.is_from_leader() && !candidacies.contains(&(message.from, message.term));
        let left_over = if may_lack_copies && is_unelected && self.survey.begins_with_empty_disks {
            u32::MAX
        } else {
            self.earlier_runs.in_flight.get(&line.copy_group).copied().unwrap_or(0)
        };
        CopyGroup { left_over, has_left_overs: left_over > 0, ..CopyGroup::default() }
    }

    fn send(&mut self, offset: u32, copies: &mut CopyGroup) {
        if copies.sends > 0 {
            self.next_copy[copies.latest as usize] = offset;
        }
        if copies.in_flight == 0 {
            copies.oldest = offset;
            copies.unproven = offset;
        }
        copies.latest = offset;
        copies.sends += 1;
        copies.in_flight += 1;
    }

    /// Counts a receipt, and records what it proves. `are_all_logged` says whether the segment shows every send of the
    /// message.
    fn receive(&mut self, offset: usize, line: &Line, message: &Message, copies: &mut CopyGroup, are_all_logged: bool) {
        // First decide what the receipt proves about the receiver. It has reached the current life if no copy can have
        // been sent to an earlier one.
        let is_current = (self.segment.is_chronological && !copies.was_in_flight_at_restart) || self.lives[offset] == 0;
        if copies.sends > 0 && is_current && !copies.has_left_overs && are_all_logged {
            self.result.proofs[offset] = Proof::Alive;
        }
        // Use up the copies from earlier runs first, because they prove nothing about this run's sender.
        if copies.left_over > 0 {
            copies.left_over -= 1;
            if copies.sends == 0 {
                self.result.proofs[offset] = Proof::LeftOver;
            }
            return;
        }
        if copies.in_flight == 0 {
            return;
        }

        // A send from `oldest` to `latest` has arrived.
        let (oldest, latest) = (copies.oldest as usize, copies.latest as usize);
        copies.oldest = self.next_copy[oldest];
        copies.in_flight -= 1;
        let is_one_life = self.lives[oldest] == self.lives[latest];
        let is_single_vote = message.class == Class::VoteReply && copies.sends == 1;
        // The count is exact if neither an unlogged send nor a duplicate can explain the receipt.
        let is_exact = are_all_logged && (!self.has_duplicates || copies.sends == 1);
        if message.class.is_request() {
            // It is safe to pick the latest of identical requests: what a node may send only grows with what it
            // receives.
            if is_one_life {
                self.result.proofs[latest] = Proof::Alive;
            }
        } else if copies.in_flight == 0 && (is_exact || is_single_vote) {
            // No copy is in flight any more, so all of them were delivered.
            self.record_all_delivered(copies);
        }

        if is_exact && is_one_life {
            self.record_alive(message.from, self.lives[oldest], oldest);
        }
        // A killed node receives no request that is sent after its death, so the receiver was alive at the send. A log
        // with message IDs does not need this inference.
        if is_exact && message.class.is_request() && self.segment.is_chronological && !line.has_id {
            self.record_alive(message.to, self.lives[offset], oldest);
        }
    }

    /// Marks the group's sends from `unproven` to `latest` as delivered.
    fn record_all_delivered(&mut self, copies: &CopyGroup) {
        let mut send = copies.unproven;
        while send != copies.latest {
            self.result.proofs[send as usize] = Proof::Alive;
            send = self.next_copy[send as usize];
        }
        self.result.proofs[copies.latest as usize] = Proof::Alive;
    }

    fn record_alive(&mut self, node: u16, life: u32, offset: usize) {
        let until = self.result.alive_until.entry((node, life)).or_default();
        *until = (*until).max(self.segment.events.start + offset);
    }
}

/// Returns whether a message is received more often than it is sent.
fn has_duplicates(segment: &Segment<'_>, earlier_runs: &EarlierRuns) -> bool {
    let receipts = segment.messages().filter(|(_, line, _)| line.kind == Kind::Receive && !line.has_id);
    let mut paired = receipts
        .filter(|(_, line, _)| segment.is_paired(line) && !earlier_runs.in_flight.contains_key(&line.copy_group));
    // A send is linked to its first receipt, so any other receipt of that send is a duplicate.
    paired.any(|(event, line, _)| segment.log.lines[line.partner as usize].partner as usize != event)
}
