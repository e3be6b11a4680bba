//! Puts the events of each run into a causal order, and matches each receipt with a sending.
//!
//! A run that one file has in the order of time keeps that order. Other runs are merged from the events of their nodes. Clocks
//! may disagree, so a time only chooses among the events that can come next. Equal messages cannot be told apart; their
//! receipts are matched in order. That choice is for diagrams, and no finding depends on it.

use super::message::Message;
use super::{Detail, Kind, Line, Log, NONE, count};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The sendings and the receipts of equal messages.
#[derive(Clone, Copy, Default)]
struct Copies {
    /// The sendings and the receipts that are still to be ordered.
    sendings: u32,
    receipts: u32,
    /// The number of sendings in flight, the oldest of them, and the latest sending.
    in_flight: u32,
    oldest: u32,
    latest: Option<u32>,
}

/// Sorts the nodes of `log` by name and its events by cause, and sets their partners.
pub(super) fn arrange(log: &mut Log) {
    sort_nodes(log);
    if !log.lines.is_sorted_by_key(|line| line.run) {
        let mut order = Vec::from_iter(0..log.lines.len() as u32);
        order.sort_by_key(|index| log.lines[*index as usize].run);
        permute(&mut log.lines, order);
    }
    let (mut copies, mut first) = (vec![Copies::default(); log.copies], 0);
    let mut is_old = vec![false; log.copies];
    for lines in log.lines.chunk_by_mut(|one, next| one.run == next.run) {
        let is_chronological = is_chronological(lines, &log.messages, &mut copies, &is_old);
        if !is_chronological {
            let order = merge(lines, &mut copies);
            permute(lines, order);
        }
        log.runs[lines[0].run as usize].is_chronological = is_chronological;
        pair(lines, first, &mut copies);
        first += lines.len() as u32;
        lines.iter().filter(|line| line.kind == Kind::Send).for_each(|line| is_old[line.copy as usize] = true);
    }
    let is_unmatched = |event: &usize| log.lines[*event].kind == Kind::Receive && log.lines[*event].partner == NONE;
    if let Some(first) = (0..log.len()).find(is_unmatched) {
        let receipts = count((0..log.len()).filter(is_unmatched).count(), "receipt has", "receipts have");
        let scope = if log.accounting.unread().is_some() { " among the used lines" } else { "" };
        log.notices.push(format!(
            "{receipts} no matching send with the same type and fields{scope}, first at {}.",
            log.location(first)
        ));
    }
}

/// Prepares `copies` for a pass over `lines`.
fn count_copies(lines: &[Line], copies: &mut [Copies]) {
    let messages = lines.iter().filter(|line| line.copy != NONE);
    messages.clone().for_each(|line| copies[line.copy as usize] = Copies::default());
    for line in messages {
        let copies = &mut copies[line.copy as usize];
        *(if line.kind == Kind::Send { &mut copies.sendings } else { &mut copies.receipts }) += 1;
    }
}

/// Returns whether the lines are of one file, in which no receipt seems to precede its sending.
///
/// `is_old` says which messages the earlier runs have.
fn is_chronological(lines: &[Line], messages: &[Message], copies: &mut [Copies], is_old: &[bool]) -> bool {
    if lines.iter().any(|line| line.file != lines[0].file) {
        return false;
    }
    count_copies(lines, copies);
    let (mut has_started, mut has_pairs) = (BTreeSet::new(), false);
    // The number of sendings that damaged lines may have held.
    let mut damaged = 0;
    for line in lines {
        damaged += usize::from(line.lost);
        if line.detail == Detail::FirstStart {
            has_started.insert(line.node);
        }
        let Some(copies) = copies.get_mut(line.copy as usize) else { continue };
        if line.kind == Kind::Send {
            (copies.sendings, copies.in_flight) = (copies.sendings - 1, copies.in_flight + 1);
            continue;
        }
        // A run begins with an election. Other receipts before that one are left over from an earlier run.
        let message = &messages[line.message as usize];
        let is_replication = message.class.is_raft() && !message.class.is_election();
        let is_left_over =
            is_old[line.copy as usize] || !has_pairs && is_replication && has_started.contains(&message.from);
        // A receipt that no later sending can explain is a duplicate, or its sending is not in this run.
        if copies.in_flight == 0 && copies.sendings >= copies.receipts && !is_left_over {
            let Some(rest) = damaged.checked_sub(1) else { return false };
            damaged = rest;
        }
        has_pairs |= copies.in_flight > 0 && !is_replication;
        (copies.receipts, copies.in_flight) = (copies.receipts - 1, copies.in_flight.saturating_sub(1));
    }
    true
}

/// Returns a causal order of `lines`.
fn merge(lines: &[Line], copies: &mut [Copies]) -> Vec<u32> {
    count_copies(lines, copies);
    let mut queues: BTreeMap<u16, VecDeque<u32>> = BTreeMap::new();
    (0..).zip(lines).for_each(|(index, line)| queues.entry(line.node).or_default().push_back(index));
    let has_times = lines.iter().all(|line| line.time > 0);
    // The lowest rank comes next. A receipt waits for its sending, unless all nodes wait: then it is a duplicate.
    let rank = |index: u32, copies: &[Copies]| {
        let line = &lines[index as usize];
        let copies = (line.kind == Kind::Receive).then(|| &copies[line.copy as usize]);
        let waits = copies.filter(|copies| copies.in_flight == 0 && copies.sendings > 0);
        (waits.map(|copies| copies.latest.is_none()), if has_times { line.time } else { 0 }, line.number, index)
    };
    // The next event of each node, and among those the receipts of each message.
    let (mut heads, mut receipts) = (BTreeSet::new(), BTreeMap::new());
    let mut arrivals = Vec::from_iter(queues.values_mut().filter_map(VecDeque::pop_front));
    let (mut order, mut next_copy) = (Vec::with_capacity(lines.len()), vec![0; lines.len()]);
    loop {
        for index in arrivals.drain(..) {
            heads.insert(rank(index, copies));
            if lines[index as usize].kind == Kind::Receive {
                receipts.insert(lines[index as usize].copy, index);
            }
        }
        let Some((.., index)) = heads.pop_first() else { return order };
        let line = &lines[index as usize];
        if line.kind == Kind::Send {
            // The sending changes the rank of its receipt.
            if let Some(receipt) = receipts.remove(&line.copy) {
                heads.remove(&rank(receipt, copies));
                arrivals.push(receipt);
            }
            copies[line.copy as usize].send(index, &mut next_copy);
        } else if line.kind == Kind::Receive {
            receipts.remove(&line.copy);
            copies[line.copy as usize].receive(&next_copy);
        }
        order.push(index);
        arrivals.extend(queues.get_mut(&line.node).and_then(VecDeque::pop_front));
    }
}

/// Sets the partners within a run whose first event has the number `first`.
fn pair(lines: &mut [Line], first: u32, copies: &mut [Copies]) {
    count_copies(lines, copies);
    // For each sending, the next one of an equal message.
    let mut next_copy = vec![0; lines.len()];
    for index in 0..lines.len() {
        let Some(copies) = copies.get_mut(lines[index].copy as usize) else { continue };
        if lines[index].kind == Kind::Send {
            copies.send(index as u32, &mut next_copy);
        } else if let Some(sending) = copies.receive(&next_copy) {
            lines[index].partner = first + sending;
            let partner = &mut lines[sending as usize].partner;
            *partner = (*partner).min(first + index as u32);
        }
    }
}

/// Moves the line `order[n]` to the place `n`, without a second copy of all lines.
fn permute(lines: &mut [Line], mut order: Vec<u32>) {
    for start in 0..lines.len() {
        let mut place = start;
        loop {
            let source = std::mem::replace(&mut order[place], place as u32) as usize;
            if source == start || source == place {
                break;
            }
            lines.swap(place, source);
            place = source;
        }
    }
}

impl Copies {
    fn send(&mut self, position: u32, next_copy: &mut [u32]) {
        match self.latest.replace(position) {
            Some(latest) if self.in_flight > 0 => next_copy[latest as usize] = position,
            _ => self.oldest = position,
        }
        self.sendings -= 1;
        self.in_flight += 1;
    }

    /// Returns the sending of the next receipt.
    fn receive(&mut self, next_copy: &[u32]) -> Option<u32> {
        let mut sending = self.latest;
        self.receipts -= 1;
        while self.in_flight > 0 {
            sending = Some(self.oldest);
            self.oldest = next_copy[self.oldest as usize];
            self.in_flight -= 1;
            // While there are more sendings than receipts, the oldest ones count as lost.
            if self.in_flight + self.sendings <= self.receipts {
                break;
            }
        }
        sending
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
