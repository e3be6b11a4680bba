//! Merges the events of the nodes into one causal order, and matches each receipt with a sending.
//!
//! Clocks may disagree, so a time only chooses among the events that can come next. Equal messages cannot be told apart;
//! their receipts are matched in order. The rules of Raft do not depend on that choice.

use super::{Kind, Line, Log, count};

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
    let lines = std::mem::take(&mut log.lines);
    let mut copies = vec![Copies::default(); log.messages.len()];
    // The events of each node, with the next one last.
    let mut queues = vec![Vec::new(); log.nodes.len()];
    for (index, line) in lines.iter().enumerate().rev() {
        queues[usize::from(line.node)].push(index as u32);
        if let Some(message) = line.message {
            let copies = &mut copies[message as usize];
            *(if line.kind == Kind::Send { &mut copies.sendings } else { &mut copies.receipts }) += 1;
        }
    }
    queues.retain(|queue| !queue.is_empty());
    let has_times = lines.iter().all(|line| line.time > 0);
    // The lowest rank comes next. A receipt waits for its sending, unless all nodes wait: then it is a duplicate.
    let rank = |line: &Line, copies: &[Copies]| {
        let copies = line.message.filter(|_| line.kind == Kind::Receive).map(|message| &copies[message as usize]);
        let waits = copies.filter(|copies| copies.in_flight == 0 && copies.sendings > 0);
        (line.run, waits.map(|copies| copies.latest.is_none()), if has_times { line.time } else { 0 }, line.number)
    };

    log.lines.reserve_exact(lines.len());
    // For each sending, the next one of an equal message.
    let mut next_copy = vec![0; lines.len()];
    let mut unmatched = Vec::new();
    loop {
        let heads = queues.iter_mut().filter_map(|queue| Some((rank(&lines[*queue.last()? as usize], &copies), queue)));
        let Some(index) = heads.min_by_key(|(rank, _)| *rank).and_then(|(_, queue)| queue.pop()) else { break };
        let (mut line, position) = (lines[index as usize], log.lines.len() as u32);
        if let Some(message) = line.message {
            let copies = &mut copies[message as usize];
            if line.kind == Kind::Send {
                copies.send(position, &mut next_copy);
            } else if let Some(sending) = copies.receive(&next_copy) {
                line.partner = Some(sending);
                log.lines[sending as usize].partner.get_or_insert(position);
            } else {
                unmatched.push(position as usize);
            }
        }
        log.lines.push(line);
    }
    if let Some(&first) = unmatched.first() {
        let receipts = count(unmatched.len(), "receipt has", "receipts have");
        log.notices.push(format!(
            "{receipts} no matching send with the same type and fields, first at {}.",
            log.location(first)
        ));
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
