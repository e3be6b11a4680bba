//! Attributes each line of a message log to a *life*: one incarnation of a node, from a start to the next crash.
//!
//! Test harnesses often "kill" a node by disconnecting it, so its threads keep printing under the same name as its
//! successor, even during the next run (test). The successor must not be blamed for those lines. If the lines have no
//! `life` field, their origin is inferred from which messages were delivered.
//!
//! For example, n1 is killed and restarted, and then a RequestVote is printed under its name. If a peer receives that
//! request, the current life has sent it, because a killed node reaches nobody. Otherwise its origin is uncertain.

use super::Interpretation;
use super::delivery::{self, Proof};
use super::segment::{self, EarlierRuns, Segment};
use super::survey::Survey;
use crate::class::Class;
use crate::message::Message;
use crate::{Detail, Kind, Line, NONE};
use std::collections::{BTreeMap, BTreeSet};

/// Which life of a node has printed a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    /// A stopped node. The line says nothing about its successor.
    Stopped,
    /// A stopped life or the current one. The line can justify the node's later actions, but cannot prove a violation.
    Uncertain,
    /// The line is a reply, and has the origin of its request.
    SameAsRequest,
    /// The current life.
    Current,
}

#[derive(Clone, Copy)]
pub(super) struct Attribution {
    pub origin: Origin,
    /// Whether the line certainly precedes the node's next crash, so that the state it shows must survive that crash.
    pub is_durable: bool,
    /// A number that changes where the node may have restarted.
    pub life: u32,
}

/// The attribution of each event of a segment (a range of events from one run).
pub(super) struct Attributions {
    first: usize,
    all: Vec<Attribution>,
}

impl Attributions {
    pub(super) fn new(
        segment: &Segment<'_>,
        earlier_runs: &EarlierRuns,
        survey: &Survey,
        interpretation: Interpretation,
    ) -> Attributions {
        let all = if segment.has_life_ids() {
            by_life(segment)
        } else {
            by_inference(segment, earlier_runs, survey, interpretation)
        };
        Attributions { first: segment.events.start, all }
    }

    pub(super) fn of(&self, event: usize) -> Attribution {
        self.all[event - self.first]
    }
}

/// Attributes lines by their `life` field.
fn by_life(segment: &Segment<'_>) -> Vec<Attribution> {
    let mut started = BTreeSet::new();
    let mut alive_until = BTreeMap::new();
    for (event, line) in segment.lines() {
        if line.kind == Kind::Restart {
            started.insert(line.life);
        } else if line.kind == Kind::Send && segment.is_paired(line) && line.has_id {
            alive_until.insert(line.life, event);
        }
    }
    // The current life of each node, and the lives that have crashed or have a successor.
    let mut current = vec![NONE; segment.log.nodes.len()];
    let mut crashed = BTreeSet::new();
    let mut replaced = BTreeSet::new();
    let mut attributions = Vec::with_capacity(segment.events.len());
    for (event, line) in segment.lines() {
        let current = &mut current[usize::from(line.node)];
        // A life that started before the log begins counts only if one of its messages is delivered.
        let was_running =
            started.contains(&line.life) || (alive_until.contains_key(&line.life) && !started.contains(current));
        if line.life != *current && line.life != NONE && was_running && !replaced.contains(&line.life) {
            replaced.insert(*current);
            *current = line.life;
        }
        let origin = match line.life {
            NONE => Origin::Uncertain,
            life if replaced.contains(&life) => Origin::Stopped,
            life if life == *current && !crashed.contains(&life) => Origin::Current,
            _ => Origin::Uncertain,
        };
        if line.kind == Kind::Crash {
            crashed.insert(line.life);
        }
        let is_durable = alive_until.get(&line.life) >= Some(&event);
        attributions.push(Attribution { origin, is_durable, life: *current });
    }
    attributions
}

/// Attributes lines that have no `life` field.
fn by_inference(
    segment: &Segment<'_>,
    earlier_runs: &EarlierRuns,
    survey: &Survey,
    interpretation: Interpretation,
) -> Vec<Attribution> {
    let is_strict = interpretation == Interpretation::Strict;
    let lives = lives(segment, is_strict);
    let deliveries = delivery::prove(segment, earlier_runs, survey, &lives);
    let mut alive_until = deliveries.alive_until;
    // Without the need for proof, any send that is paired with a receipt shows that its sender was alive.
    if !is_strict {
        let arrived =
            segment.lines().zip(&lives).filter(|((_, line), _)| line.kind == Kind::Send && segment.is_paired(line));
        alive_until.extend(arrived.map(|((event, line), life)| ((line.node, *life), event)));
    }

    let mut inference = Inference::new(segment, earlier_runs, survey, is_strict, &lives);
    let mut attributions = Vec::with_capacity(lives.len());
    for (offset, (event, line)) in segment.lines().enumerate() {
        let life = lives[offset];
        let proof = deliveries.proofs[offset];
        let mut origin = inference.next_origin(event, line, life, proof);
        if is_strict && survey.has_other_cluster {
            origin = origin.min(Origin::Uncertain);
        }

        let is_delivered_send = line.kind == Kind::Send && inference.has_arrived(line, proof);
        let is_durable = is_delivered_send || alive_until.get(&(line.node, life)) >= Some(&event);
        attributions.push(Attribution { origin, is_durable, life });
    }
    attributions
}

/// Infers the origins of a segment's lines, which it must be given in order.
struct Inference<'a> {
    segment: &'a Segment<'a>,
    earlier_runs: &'a EarlierRuns,
    survey: &'a Survey,
    /// Whether only proof counts. Otherwise the most likely origin is chosen.
    is_strict: bool,
    /// Whether no other run precedes the segment.
    is_only_run: bool,
    /// Whether an earlier run may exist, but is assumed to print nothing.
    seems_only_run: bool,
    likely_commits: BTreeSet<usize>,
    unanswered: UnansweredRequests,
    is_down: Vec<bool>,
    election_terms: BTreeSet<i64>,
}

impl<'a> Inference<'a> {
    fn new(
        segment: &'a Segment<'a>,
        earlier_runs: &'a EarlierRuns,
        survey: &'a Survey,
        is_strict: bool,
        lives: &[u32],
    ) -> Self {
        // Test output may be an excerpt, and killed nodes keep sending long after the next test has begun.
        let cannot_be_excerpt = survey.has_starts && survey.begins_with_empty_disks && !segment.log.has_test_output;
        Inference {
            segment,
            earlier_runs,
            survey,
            is_strict,
            is_only_run: survey.is_first_run && (!is_strict || cannot_be_excerpt),
            seems_only_run: !is_strict && survey.has_starts && !survey.has_stale_output.contains(&true),
            likely_commits: if is_strict { BTreeSet::new() } else { likely_commits(segment, lives) },
            unanswered: UnansweredRequests::new(segment, earlier_runs, survey),
            is_down: vec![false; segment.log.nodes.len()],
            election_terms: BTreeSet::new(),
        }
    }

    /// Records the next line, and returns its origin. `proof` is what the counts of sends and receipts prove about it.
    fn next_origin(&mut self, event: usize, line: &Line, life: u32, proof: Proof) -> Origin {
        let node = usize::from(line.node);
        match line.kind {
            Kind::Crash => self.is_down[node] = true,
            Kind::Restart => self.is_down[node] = false,
            Kind::Commit => return self.commit_origin(event, line.index),
            Kind::Send | Kind::Receive => {}
        }
        let Some(message) = self.segment.log.message(event).filter(|message| message.class.is_raft()) else {
            return Origin::Current;
        };

        let is_first_life = life == 0;
        let is_only_life = (self.is_only_run || self.seems_only_run) && is_first_life && !self.is_down[node];
        let is_alive = is_only_life || self.has_arrived(line, proof);
        if line.kind == Kind::Receive {
            self.receipt_origin(line, message, proof, is_alive)
        } else if message.class.is_request() {
            self.request_origin(message, is_alive)
        } else {
            self.reply_origin(line, message, proof)
        }
    }

    fn has_arrived(&self, line: &Line, proof: Proof) -> bool {
        proof == Proof::Alive || (!self.is_strict && self.segment.is_paired(line))
    }

    /// Attributes a commit to the current life if no node of an earlier run can have printed it.
    fn commit_origin(&self, event: usize, index: i64) -> Origin {
        let survey = self.survey;
        let may_be_excerpt = !survey.begins_with_empty_disks && self.segment.log.has_test_output;
        let has_no_earlier_run = survey.is_first_run && survey.logs_restarts && !may_be_excerpt;
        let exceeds_earlier_runs =
            self.earlier_runs.highest_index.is_some_and(|highest| index > highest + 1) && survey.has_starts;
        current_if(has_no_earlier_run || exceeds_earlier_runs || self.likely_commits.contains(&event))
    }

    fn receipt_origin(&mut self, line: &Line, message: &Message, proof: Proof, is_alive: bool) -> Origin {
        self.unanswered.receive(message.class.is_request(), (message.to, message.from));
        let survey = self.survey;
        let is_sender_logged = survey.is_logged[usize::from(message.from)];
        if is_alive || (!self.is_strict && !is_sender_logged) {
            return current_if(!self.is_down[usize::from(line.node)]);
        }

        // A request that nobody has sent in this run, in a term without an election, is from an earlier run.
        let lacks_election = message.class.is_vote_or_leader_request()
            && is_sender_logged
            && !self.election_terms.contains(&message.term);
        let is_left_over = proof == Proof::LeftOver || (lacks_election && !self.segment.is_paired(line));
        let shows_all_elections = survey.begins_with_empty_disks
            && self.segment.is_chronological
            && survey.first_line_after_damage.is_empty()
            && survey.sends(Class::Vote);
        if shows_all_elections && is_left_over { Origin::Stopped } else { Origin::Uncertain }
    }

    fn request_origin(&mut self, request: &Message, is_alive: bool) -> Origin {
        if request.class == Class::Vote {
            self.election_terms.insert(request.term);
        }
        let may_be_from_other_cluster = self.survey.has_other_cluster && !self.election_terms.contains(&request.term);
        current_if(is_alive && !may_be_from_other_cluster)
    }

    /// Attributes a sent reply. A delivered reply is from the current life. Any other has the origin of its request,
    /// provided that the audit can follow the node's restarts.
    fn reply_origin(&mut self, line: &Line, reply: &Message, proof: Proof) -> Origin {
        let may_be_from_earlier_run = self.unanswered.record_reply((reply.from, reply.to));
        if may_be_from_earlier_run && self.is_strict && !line.has_id {
            return Origin::Uncertain;
        }
        if proof == Proof::Alive {
            return Origin::Current;
        }

        let can_track_life = self.survey.logs_restarts || self.is_only_run || self.has_arrived(line, proof);
        if can_track_life && !self.is_down[usize::from(line.node)] { Origin::SameAsRequest } else { Origin::Uncertain }
    }
}

fn current_if(is_certain: bool) -> Origin {
    if is_certain { Origin::Current } else { Origin::Uncertain }
}

/// Returns the life of each event's node. It is 0 at first, and grows where the node may have restarted.
fn lives(segment: &Segment<'_>, is_strict: bool) -> Vec<u32> {
    let mut restarts = vec![0; segment.log.nodes.len()];
    let mut gap = 0;
    let life = |(event, line): (usize, &Line)| {
        let restart = &mut restarts[usize::from(line.node)];
        if line.kind == Kind::Restart && line.detail != Detail::FirstStart {
            *restart = event as u32 + 1;
        }
        if line.may_follow_restart && is_strict {
            gap = event as u32 + 1;
        }
        gap.max(*restart)
    };
    segment.lines().map(life).collect()
}

/// Returns the commit events that probably belong to this run: their index has been replicated, and the same life
/// commits no lower index afterwards.
fn likely_commits(segment: &Segment<'_>, lives: &[u32]) -> BTreeSet<usize> {
    let mut highest = None;
    let mut commits: BTreeMap<(u16, u32), Vec<usize>> = BTreeMap::new();
    for ((event, line), life) in segment.lines().zip(lives) {
        let append =
            segment.log.message(event).filter(|message| message.class == Class::Append && segment.is_paired(line));
        highest = highest.max(append.map(|append| append.end_index() + segment.log.conventions.commit_line_offset));
        if line.kind == Kind::Commit && Some(line.index) <= highest {
            let ascending = commits.entry((line.node, *life)).or_default();
            while ascending.pop_if(|earlier| segment.log.lines[*earlier].index > line.index).is_some() {}
            ascending.push(event);
        }
    }
    commits.into_values().flatten().collect()
}

/// Counts unanswered requests by `(receiver, sender)`.
struct UnansweredRequests {
    /// The requests of earlier runs, whose handlers may still print a reply.
    earlier: BTreeMap<(u16, u16), u32>,
    /// The requests of this run, on the links that also have earlier ones.
    current: BTreeMap<(u16, u16), u32>,
}

impl UnansweredRequests {
    fn new(segment: &Segment<'_>, earlier_runs: &EarlierRuns, survey: &Survey) -> UnansweredRequests {
        // If the earlier run is not in the log, infer its requests from the replies that have no request.
        let mut earlier = earlier_runs.unanswered.clone();
        let mut unanswered = BTreeMap::new();
        let mut surplus = BTreeMap::new();
        let precedes_damage =
            |line: &Line| survey.first_line_after_damage.get(&line.file).is_none_or(|gap| line.number < *gap);
        let may_follow_run = survey.begins_with_empty_disks && (!survey.is_first_run || segment.log.has_test_output);
        for (_, line, message) in segment.messages().take_while(|(_, line, _)| may_follow_run && precedes_damage(line))
        {
            let link = (message.from, message.to);
            match (line.kind, message.class.is_request()) {
                (Kind::Receive, true) => segment::increment(&mut unanswered, (message.to, message.from)),
                (Kind::Send, false) if unanswered.contains_key(&link) => segment::decrement(&mut unanswered, link),
                (Kind::Send, false) => segment::increment(&mut surplus, link),
                _ => {}
            }
        }
        for (link, replies) in surplus {
            earlier.entry(link).and_modify(|known| *known = replies.max(*known)).or_insert(replies);
        }
        UnansweredRequests { earlier, current: BTreeMap::new() }
    }

    fn receive(&mut self, is_request: bool, link: (u16, u16)) {
        if is_request && self.earlier.contains_key(&link) {
            segment::increment(&mut self.current, link);
        }
    }

    /// Counts a reply, and returns whether a handler of an earlier run may have printed it.
    fn record_reply(&mut self, link: (u16, u16)) -> bool {
        let may_be_earlier = self.earlier.contains_key(&link);
        let counts = if self.current.contains_key(&link) { &mut self.current } else { &mut self.earlier };
        segment::decrement(counts, link);
        may_be_earlier
    }
}
