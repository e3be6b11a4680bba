//! Proves by counting which sendings have arrived. Equal messages cannot be told apart, but `n` receipts need `n` sendings.
//!
//! A stopped node reaches no other node. A sending that has arrived is therefore that of a living node, and what that node
//! had written before is on its disk.

use super::stretch::{Past, Stretch};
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
    /// The sending has arrived, or the receipt is that of the node's latest life.
    Living,
    /// Only a sending of an earlier run explains the receipt.
    LeftOver,
}

pub(super) struct Deliveries {
    /// The proof for each event of the stretch.
    pub proofs: Vec<Proof>,
    /// For each node and life, the last event that certainly precedes its crash.
    pub alive_until: BTreeMap<(u16, u32), usize>,
}

/// The sendings of equal messages. Places are counted from the beginning of the stretch.
#[derive(Clone, Copy, Default)]
struct Copies {
    /// The number of sendings of earlier runs that may still arrive, and whether there were any.
    left_over: u32,
    has_left_overs: bool,
    sendings: u32,
    in_flight: u32,
    /// The places of the oldest sending that the receipts so far do not need, of the first one without a proof, and of the last.
    oldest: u32,
    unproven: u32,
    latest: u32,
    /// The receiver's life at the latest of these lines, and whether a copy was in flight when that life began.
    life: u32,
    precedes_life: bool,
}

/// `lives` has the life of each event's node, which is 0 until its first restart.
pub(super) fn count(stretch: &Stretch<'_>, past: &Past, survey: &Survey, lives: &[u32]) -> Deliveries {
    let mut counter = Counter {
        stretch,
        lives,
        next_copy: vec![0; lives.len()],
        has_duplicates: has_duplicates(stretch, past),
        result: Deliveries { proofs: vec![Proof::None; lives.len()], alive_until: BTreeMap::new() },
    };
    let mut all: IndexMap<u32, Copies> = IndexMap::new();
    // Without the order of time, any sending may precede any receipt.
    let passes: &[&[Kind]] =
        if stretch.is_chronological { &[&[Kind::Send, Kind::Receive]] } else { &[&[Kind::Send], &[Kind::Receive]] };
    for kinds in passes {
        let mut present_lives = vec![0; stretch.log.nodes.len()];
        // Up to this term, a damaged line may have held a sending.
        let mut damaged_until =
            Some(survey.highest_term).filter(|_| !survey.first_gaps.is_empty() && !stretch.is_chronological);
        let (mut highest, mut candidacies) = (0, BTreeSet::new());
        for (event, line) in stretch.lines() {
            let place = event - stretch.events.start;
            present_lives[usize::from(line.node)] = lives[place];
            damaged_until = damaged_until.max((line.lost > 0).then_some(highest + 1));
            let Some(message) = stretch.log.message(event).filter(|own| own.class.is_raft()) else { continue };
            highest = highest.max(message.term);
            if message.class == Class::Vote && stretch.is_paired(line) {
                candidacies.insert((message.from, message.term));
            }
            if !kinds.contains(&line.kind) {
                continue;
            }
            let copies = all.entry(line.copy).or_insert_with(|| {
                // The log may lack the run in which a killed leader has sent further copies.
                let may_lack_copies = past.highest_index.is_none() && survey.has_signs[usize::from(message.from)];
                let is_unelected =
                    message.class.is_from_leader() && !candidacies.contains(&(message.from, message.term));
                let left_over = match may_lack_copies && is_unelected && survey.is_fresh {
                    true => u32::MAX,
                    false => past.in_flight.get(&line.copy).copied().unwrap_or(0),
                };
                Copies { left_over, has_left_overs: left_over > 0, ..Copies::default() }
            });
            let life = present_lives[usize::from(message.to)];
            if std::mem::replace(&mut copies.life, life) != life {
                copies.precedes_life = copies.in_flight > 0;
            }
            if line.kind == Kind::Send {
                counter.send(place as u32, copies);
            } else {
                let horizon = Some(survey.horizons[usize::from(message.from)]).filter(|horizon| *horizon > 0);
                let are_all_logged = line.has_id || horizon.max(damaged_until) < Some(message.term);
                counter.receive(place, line, message, copies, are_all_logged);
            }
        }
    }
    counter.result
}

struct Counter<'a> {
    stretch: &'a Stretch<'a>,
    lives: &'a [u32],
    /// For each sending, the next one of an equal message.
    next_copy: Vec<u32>,
    has_duplicates: bool,
    result: Deliveries,
}

impl Counter<'_> {
    fn send(&mut self, place: u32, copies: &mut Copies) {
        if copies.sendings > 0 {
            self.next_copy[copies.latest as usize] = place;
        }
        if copies.in_flight == 0 {
            (copies.oldest, copies.unproven) = (place, place);
        }
        (copies.latest, copies.sendings, copies.in_flight) = (place, copies.sendings + 1, copies.in_flight + 1);
    }

    /// `are_all_logged` says whether the stretch has every sending of the message.
    fn receive(&mut self, place: usize, line: &Line, message: &Message, copies: &mut Copies, are_all_logged: bool) {
        let is_current = self.stretch.is_chronological && !copies.precedes_life || self.lives[place] == 0;
        if copies.sendings > 0 && is_current && !copies.has_left_overs && are_all_logged {
            self.result.proofs[place] = Proof::Living;
        }
        if copies.left_over > 0 {
            copies.left_over -= 1;
            if copies.sendings == 0 {
                self.result.proofs[place] = Proof::LeftOver;
            }
            return;
        }
        if copies.in_flight == 0 {
            return;
        }
        // A sending from `oldest` to `latest` has arrived.
        let (oldest, latest) = (copies.oldest as usize, copies.latest as usize);
        (copies.oldest, copies.in_flight) = (self.next_copy[oldest], copies.in_flight - 1);
        let is_one_life = self.lives[oldest] == self.lives[latest];
        let is_exact = are_all_logged && (!self.has_duplicates || copies.sendings == 1);
        if message.class.is_request() {
            // Equal requests say the same whenever they are printed, and a later one has more permissions.
            if is_one_life {
                self.result.proofs[latest] = Proof::Living;
            }
        } else if copies.in_flight == 0 && (is_exact || message.class == Class::VoteReply && copies.sendings == 1) {
            let mut sending = copies.unproven as usize;
            while sending != latest {
                self.result.proofs[sending] = Proof::Living;
                sending = self.next_copy[sending] as usize;
            }
            self.result.proofs[latest] = Proof::Living;
        }
        if is_exact && is_one_life {
            self.outlives(message.from, self.lives[oldest], oldest);
        }
        // A node that is killed gets no request that is sent afterwards. A log with identities needs no such inference.
        if is_exact && message.class.is_request() && self.stretch.is_chronological && !line.has_id {
            self.outlives(message.to, self.lives[place], oldest);
        }
    }

    fn outlives(&mut self, node: u16, life: u32, place: usize) {
        let until = self.result.alive_until.entry((node, life)).or_default();
        *until = (*until).max(self.stretch.events.start + place);
    }
}

/// Returns whether a message is received more often than it is sent.
fn has_duplicates(stretch: &Stretch<'_>, past: &Past) -> bool {
    let receipts = stretch.messages().filter(|(_, line, _)| line.kind == Kind::Receive && !line.has_id);
    let mut paired =
        receipts.filter(|(_, line, _)| stretch.is_paired(line) && !past.in_flight.contains_key(&line.copy));
    paired.any(|(event, line, _)| stretch.log.lines[line.partner as usize].partner as usize != event)
}
