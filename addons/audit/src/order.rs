//! Sorts the logged events of each run of a cluster into a causal order, and pairs each receipt with a send.
//!
//! A run that is logged chronologically in one file keeps its order. Other runs are merged from the event sequences of
//! their nodes. Clocks may disagree, so timestamps only choose among the events that causality allows next.
//!
//! Indistinguishable messages form a *copy group*, whose receipts are paired in order. That arbitrary choice is for
//! diagrams, and no reported violation depends on it.
//!
//! For example, if n0 sends the same heartbeat three times and n1 then receives it twice, the first send counts as
//! lost, and the receipts are paired with the other two.

use super::message::Message;
use super::{Detail, Kind, Line, Log, NONE, pluralize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The state of one copy group during a pass over a run.
#[derive(Clone, Copy, Default)]
struct CopyGroup {
    remaining_sends: u32,
    remaining_receipts: u32,
    in_flight: u32,
    /// The index of the oldest send in flight.
    oldest: u32,
    /// The index of the latest send.
    latest: Option<u32>,
}

/// Sorts the nodes of `log` by name and its events causally, and links sends with receipts.
pub(super) fn arrange(log: &mut Log) {
    sort_nodes(log);
    if !log.lines.is_sorted_by_key(|line| line.run) {
        let mut order = Vec::from_iter(0..log.lines.len() as u32);
        order.sort_by_key(|index| log.lines[*index as usize].run);
        permute(&mut log.lines, order);
    }
    let mut groups = vec![CopyGroup::default(); log.copies];
    let mut first_event = 0;
    let mut was_sent_earlier = vec![false; log.copies];
    for lines in log.lines.chunk_by_mut(|one, next| one.run == next.run) {
        let is_chronological = is_chronological(lines, &log.messages, &mut groups, &was_sent_earlier);
        if !is_chronological {
            let order = merge(lines, &mut groups);
            permute(lines, order);
        }
        log.runs[lines[0].run as usize].is_chronological = is_chronological;
        pair(lines, first_event, &mut groups);
        first_event += lines.len() as u32;
        for line in lines.iter().filter(|line| line.kind == Kind::Send) {
            was_sent_earlier[line.copy_group as usize] = true;
        }
    }
    report_unmatched_receipts(log);
}

fn report_unmatched_receipts(log: &mut Log) {
    let is_unmatched = |event: &usize| log.lines[*event].kind == Kind::Receive && log.lines[*event].partner == NONE;
    if let Some(first_event) = (0..log.len()).find(is_unmatched) {
        let receipts = pluralize((0..log.len()).filter(is_unmatched).count(), "receipt has", "receipts have");
        let scope = if log.accounting.unread().is_some() { " among the used lines" } else { "" };
        log.notices.push(format!(
            "{receipts} no matching send with the same type and fields{scope}, first at {}.",
            log.location(first_event)
        ));
    }
}

/// Prepares `groups` for a pass over `lines`.
fn count_copies(lines: &[Line], groups: &mut [CopyGroup]) {
    let messages = lines.iter().filter(|line| line.copy_group != NONE);
    for line in messages.clone() {
        groups[line.copy_group as usize] = CopyGroup::default();
    }
    for line in messages {
        let group = &mut groups[line.copy_group as usize];
        if line.kind == Kind::Send {
            group.remaining_sends += 1;
        } else {
            group.remaining_receipts += 1;
        }
    }
}

/// Returns whether the lines come from one file, in which no receipt seems to precede its send.
///
/// `was_sent_earlier` says for each copy group whether an earlier run has sent it.
fn is_chronological(lines: &[Line], messages: &[Message], groups: &mut [CopyGroup], was_sent_earlier: &[bool]) -> bool {
    if lines.iter().any(|line| line.file != lines[0].file) {
        return false;
    }
    count_copies(lines, groups);
    let mut has_started = BTreeSet::new();
    let mut has_election = false;
    // The number of sends that damaged lines may have held.
    let mut damaged = 0;
    for line in lines {
        damaged += usize::from(line.lost_events);
        if line.detail == Detail::FirstStart {
            has_started.insert(line.node);
        }
        let Some(group) = groups.get_mut(line.copy_group as usize) else { continue };
        if line.kind == Kind::Send {
            group.remaining_sends -= 1;
            group.in_flight += 1;
            continue;
        }
        // A run begins with an election, so replication messages that arrive before it are from an earlier run.
        let message = &messages[line.message as usize];
        let is_replication = message.class.is_raft() && !message.class.is_election();
        let may_be_from_earlier_run = was_sent_earlier[line.copy_group as usize]
            || (!has_election && is_replication && has_started.contains(&message.from));
        // The receipt seems to precede its send if no copy is in flight, and later sends could explain all remaining
        // receipts. Only a send in a damaged line can excuse that. With fewer later sends, the receipt is a duplicate,
        // or its send is not in this run.
        if group.in_flight == 0 && group.remaining_sends >= group.remaining_receipts && !may_be_from_earlier_run {
            let Some(rest) = damaged.checked_sub(1) else { return false };
            damaged = rest;
        }
        has_election |= group.in_flight > 0 && !is_replication;
        group.remaining_receipts -= 1;
        group.in_flight = group.in_flight.saturating_sub(1);
    }
    true
}

/// Whether an event can come next in a merge. Earlier variants are preferred.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Readiness {
    Ready,
    /// A receipt that waits for another send of its message. If all nodes wait, it is taken as a duplicate.
    AwaitsResend,
    /// A receipt whose message has not been sent at all yet.
    AwaitsFirstSend,
}

/// The priority of an event in a merge. The fields are compared in order, and the lowest rank comes next.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    readiness: Readiness,
    time: u64,
    line_number: u32,
    index: u32,
}

fn readiness(line: &Line, groups: &[CopyGroup]) -> Readiness {
    if line.kind != Kind::Receive {
        return Readiness::Ready;
    }
    let group = &groups[line.copy_group as usize];
    if group.in_flight > 0 || group.remaining_sends == 0 {
        Readiness::Ready
    } else if group.latest.is_some() {
        Readiness::AwaitsResend
    } else {
        Readiness::AwaitsFirstSend
    }
}

/// Merges the event sequences of all nodes, and returns the indices of `lines` in a causal order.
fn merge(lines: &[Line], groups: &mut [CopyGroup]) -> Vec<u32> {
    count_copies(lines, groups);
    let mut queues: BTreeMap<u16, VecDeque<u32>> = BTreeMap::new();
    for (index, line) in (0..).zip(lines) {
        queues.entry(line.node).or_default().push_back(index);
    }
    let has_times = lines.iter().all(|line| line.time > 0);
    let rank = |index: u32, groups: &[CopyGroup]| {
        let line = &lines[index as usize];
        let time = if has_times { line.time } else { 0 };
        Rank { readiness: readiness(line, groups), time, line_number: line.number, index }
    };

    // The rank of each node's next event.
    let mut heads = BTreeSet::new();
    // The receipts among those events, by copy group.
    let mut receipts = BTreeMap::new();
    let mut new_heads: Vec<_> = queues.values_mut().filter_map(VecDeque::pop_front).collect();
    let mut order = Vec::with_capacity(lines.len());
    let mut next_copy = vec![0; lines.len()];
    loop {
        for index in new_heads.drain(..) {
            heads.insert(rank(index, groups));
            if lines[index as usize].kind == Kind::Receive {
                receipts.insert(lines[index as usize].copy_group, index);
            }
        }
        let Some(Rank { index, .. }) = heads.pop_first() else { return order };
        let line = &lines[index as usize];
        if line.kind == Kind::Send {
            // The send changes the rank of its receipt.
            if let Some(receipt) = receipts.remove(&line.copy_group) {
                heads.remove(&rank(receipt, groups));
                new_heads.push(receipt);
            }
            groups[line.copy_group as usize].send(index, &mut next_copy);
        } else if line.kind == Kind::Receive {
            receipts.remove(&line.copy_group);
            groups[line.copy_group as usize].receive(&next_copy);
        }
        order.push(index);
        new_heads.extend(queues.get_mut(&line.node).and_then(VecDeque::pop_front));
    }
}

/// Links the sends and receipts of a run. `first_event` is the index of the run's first event in the whole log.
fn pair(lines: &mut [Line], first_event: u32, groups: &mut [CopyGroup]) {
    count_copies(lines, groups);
    // For each send, the next one of an equal message.
    let mut next_copy = vec![0; lines.len()];
    for index in 0..lines.len() {
        let Some(group) = groups.get_mut(lines[index].copy_group as usize) else { continue };
        if lines[index].kind == Kind::Send {
            group.send(index as u32, &mut next_copy);
        } else if let Some(send) = group.receive(&next_copy) {
            lines[index].partner = first_event + send;
            let partner = &mut lines[send as usize].partner;
            // Link the send to its first receipt. `NONE` is above every index.
            *partner = (*partner).min(first_event + index as u32);
        }
    }
}

/// Moves the line `order[n]` to index `n`, in place.
fn permute(lines: &mut [Line], mut order: Vec<u32>) {
    for start in 0..lines.len() {
        let mut target = start;
        loop {
            let source = std::mem::replace(&mut order[target], target as u32) as usize;
            if source == start || source == target {
                break;
            }
            lines.swap(target, source);
            target = source;
        }
    }
}

impl CopyGroup {
    /// Counts a send. `next_copy` links each send in flight to the next send of its group.
    fn send(&mut self, index: u32, next_copy: &mut [u32]) {
        match self.latest.replace(index) {
            Some(latest) if self.in_flight > 0 => next_copy[latest as usize] = index,
            _ => self.oldest = index,
        }
        self.remaining_sends -= 1;
        self.in_flight += 1;
    }

    /// Counts a receipt, and returns the index of the send to pair it with.
    fn receive(&mut self, next_copy: &[u32]) -> Option<u32> {
        let mut send = self.latest;
        self.remaining_receipts -= 1;
        while self.in_flight > 0 {
            send = Some(self.oldest);
            self.oldest = next_copy[self.oldest as usize];
            self.in_flight -= 1;
            // While there are more sends than receipts, the oldest ones count as lost.
            if self.in_flight + self.remaining_sends <= self.remaining_receipts {
                break;
            }
        }
        send
    }
}

/// Numbers the nodes in the order of their names, with `n2` before `n10`.
fn sort_nodes(log: &mut Log) {
    let mut order: Vec<usize> = (0..log.nodes.len()).collect();
    order.sort_by_key(|node| (log.nodes[*node].len(), &log.nodes[*node]));
    let mut numbers = vec![0; order.len()];
    for (number, node) in (0..).zip(&order) {
        numbers[*node] = number;
    }
    log.nodes = order.iter().map(|node| std::mem::take(&mut log.nodes[*node])).collect();
    let ends = log.messages.iter_mut().flat_map(|message| [&mut message.from, &mut message.to]);
    for node in ends.chain(log.lines.iter_mut().map(|line| &mut line.node)) {
        *node = numbers[usize::from(*node)];
    }
}
