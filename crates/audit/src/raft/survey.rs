//! What the audit must know of a whole stretch before it judges the first event.

pub(super) mod signs;

use super::stretch::{Past, Stretch};
use super::terms::{Term, Terms};
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Kind};
use consensus_simulation::properties::local_rules::raft::EntryId;
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct Survey {
    pub terms: Terms,
    /// For each node, the last term in which it may have received a message before the stretch. It is 0 after a start.
    pub horizons: Vec<i64>,
    /// Whether the stretch begins with the empty disks of its nodes.
    pub is_fresh: bool,
    /// For each node, whether its namesake of an earlier run seems to print.
    pub has_signs: Vec<bool>,
    /// Whether the log has no earlier run, and no sign of one.
    pub is_first_run: bool,
    /// The term of the first election, and the last index of entries that the nodes had from the start.
    pub given: EntryId,
    /// Whether nodes of another cluster seem to exchange messages during the stretch.
    pub is_mixed: bool,
    /// The first term whose leader sends an entry that seems to change the members.
    pub members_change: Option<i64>,
    /// Whether the stretch has a line of the kind `start`, and whether it has one of the kinds `start` or `restart`.
    pub has_starts: bool,
    pub shows_lives: bool,
    /// For each file with damage, the number of the first line that follows a damaged one.
    pub first_gaps: BTreeMap<u32, u32>,
    /// The number of events that damaged lines may have held.
    pub lost: usize,
    /// Whether the program grants or accepts with the term that it had before the request.
    pub has_stale_replies: bool,
    /// For each node, whether the stretch has events of it, and whether it has its start.
    pub is_logged: Vec<bool>,
    pub is_started: Vec<bool>,
    pub highest_term: i64,
    /// The classes of messages that are sent, and those that are received, as sets of bits.
    sent: u16,
    received: u16,
}

impl Survey {
    pub fn new(stretch: &Stretch<'_>, past: &Past) -> Survey {
        let nodes = stretch.log.nodes.len();
        let mut survey = Survey {
            terms: Terms::default(),
            horizons: vec![0; nodes],
            is_fresh: false,
            has_signs: vec![false; nodes],
            is_first_run: false,
            given: given(stretch),
            is_mixed: false,
            members_change: None,
            has_starts: false,
            shows_lives: false,
            first_gaps: BTreeMap::new(),
            lost: 0,
            has_stale_replies: false,
            is_logged: vec![false; nodes],
            is_started: vec![false; nodes],
            highest_term: 0,
            sent: 0,
            received: 0,
        };
        for (_, line) in stretch.lines() {
            survey.is_logged[usize::from(line.node)] = true;
            survey.is_started[usize::from(line.node)] |= line.detail == Detail::FirstStart;
            survey.has_starts |= line.detail == Detail::FirstStart;
            survey.shows_lives |= line.kind == Kind::Restart;
            survey.lost += usize::from(line.lost);
            if line.lost > 0 {
                let first = survey.first_gaps.entry(line.file).or_insert(line.number);
                *first = line.number.min(*first);
            }
        }
        let mut is_active = vec![false; nodes];
        for (_, line, message) in stretch.messages() {
            is_active[usize::from(line.node)] |= stretch.is_paired(line) && message.class.is_request();
            *(if line.kind == Kind::Send { &mut survey.sent } else { &mut survey.received }) |=
                1 << message.class as u16;
        }
        if !stretch.has_lives() {
            survey.has_signs = signs::of_earlier_run(stretch, &survey);
        }
        survey.is_first_run = !past.exists && !survey.has_signs.contains(&true);
        let may_follow_run = (!survey.is_first_run || stretch.log.has_tests) && !stretch.has_lives();
        // An earlier run may have had more nodes, and its threads can still ask them for votes.
        let is_member = |node: usize| match may_follow_run {
            _ if survey.is_started[node] => true,
            true => is_active[node] && !survey.has_starts,
            false => is_active[node] || !survey.is_logged[node],
        };
        survey.read_messages(stretch, &Vec::from_iter((0..nodes).map(is_member)));
        survey.is_fresh = match survey.has_starts {
            true => survey.trusts_starts(stretch, past, &is_active),
            false => survey.begins_with_first_election(stretch),
        };
        for (node, horizon) in horizons(stretch).into_iter().enumerate() {
            let is_whole = survey.is_fresh && (survey.is_started[node] || !survey.has_starts);
            survey.horizons[node] = if is_whole { 0 } else { horizon };
        }
        // In one file, a receipt before its sending may also be that of an earlier run's message.
        let first_file = stretch.log.lines[stretch.events.start].file;
        let is_disordered = !stretch.is_chronological && stretch.lines().all(|(_, line)| line.file == first_file);
        let has_strangers = (0..nodes).any(|node| is_active[node] && !survey.is_started[node]);
        let seems_mixed = || is_disordered || has_strangers || has_foreign_calls(stretch);
        survey.is_mixed = past.has_survivors
            || !stretch.is_chronological && (stretch.is_guessed || !survey.has_starts && stretch.may_hide_runs())
            || survey.has_starts && survey.is_fresh && may_follow_run && seems_mixed();
        survey
    }

    fn read_messages(&mut self, stretch: &Stretch<'_>, is_member: &[bool]) {
        let mut latest_request: Vec<Option<&Message>> = vec![None; is_member.len()];
        // A candidate may win before it has asked all nodes. In the course's tests, every node that starts is a voter.
        let mut always_votes = vec![stretch.has_lives(); is_member.len()];
        if stretch.log.has_tests && self.has_starts {
            let votes = stretch.messages().filter(|(.., message)| message.class == Class::Vote);
            votes.for_each(|(.., vote)| always_votes[usize::from(vote.to)] = true);
        }
        for (event, line, message) in stretch.messages() {
            let latest_request = &mut latest_request[usize::from(line.node)];
            self.highest_term = self.highest_term.max(message.term);
            if message.changes_members {
                self.members_change = Some(self.members_change.map_or(message.term, |term| term.min(message.term)));
            }
            if line.kind == Kind::Receive && message.class.is_binding() {
                *latest_request = Some(message);
            }
            self.has_stale_replies |= line.kind == Kind::Send
                && message.agrees == Some(true)
                && latest_request.is_some_and(|request| request.from == message.to && request.term > message.term);
            // A receipt stands for a sending that the log lacks.
            if !message.class.is_binding() || line.kind == Kind::Receive && stretch.is_paired(line) {
                continue;
            }
            let record = self.terms.of(message.from.into(), message.term);
            let is_member = is_member[usize::from(message.to)];
            if message.class == Class::Vote {
                record.is_candidate = true;
                record.candidacy = record.candidacy.or(Some(event));
                let last = message.index.map_or((0, UNBOUNDED), |last| (last, last));
                record.last_index = Some(record.last_index.map_or(last, |own| (own.0.min(last.0), own.1.max(last.1))));
                if is_member {
                    record.peer(message.to).is_voter = true;
                }
            } else {
                record.sendings += 1;
                if is_member {
                    let (sendings, peer) = (record.sendings, record.peer(message.to));
                    peer.last_sending = sendings;
                    peer.is_voter |= always_votes[usize::from(message.to)] && self.is_started[usize::from(message.to)];
                }
            }
        }
    }

    /// Returns whether a `start` means an empty disk. A program may also log it where a node only restarts.
    fn trusts_starts(&self, stretch: &Stretch<'_>, past: &Past, is_active: &[bool]) -> bool {
        let have_all_started = (0..is_active.len()).all(|node| !is_active[node] || self.is_started[node]);
        let votes = stretch.messages().filter(|(_, _, message)| message.class == Class::Vote);
        let first_term = votes.map(|(_, _, vote)| vote.term).min();
        let is_first = !past.exists && stretch.log.lines[stretch.events.start].detail == Detail::FirstStart;
        match have_all_started {
            true => is_first || first_term.is_some_and(|term| term <= stretch.log.conventions.first_term),
            false => is_first && first_term == Some(1),
        }
    }

    /// Returns whether a stretch without starts has term 1 from its beginning, and the whole election of each leader.
    fn begins_with_first_election(&self, stretch: &Stretch<'_>) -> bool {
        let mut paired = stretch.messages().filter(|(_, line, _)| stretch.is_paired(line)).peekable();
        let is_first = |own: &Message| own.class.is_request() && own.class.is_election() && own.term <= 1;
        let has_asked_all = |event: usize, leader: &Message| {
            self.terms.get(leader.from.into(), leader.term).is_some_and(|Term { candidacy, peers, .. }| {
                candidacy.is_some_and(|asked| asked < event)
                    && peers.len() > 1
                    && peers.iter().all(|peer| peer.is_voter)
            })
        };
        let mut leaders = BTreeSet::new();
        let fits = |(event, _, message): (usize, _, &Message)| match message.class {
            Class::Vote => message.log_term.is_none_or(|term| term == 0 || leaders.contains(&term)),
            class => !class.is_from_leader() || !leaders.insert(message.term) || has_asked_all(event, message),
        };
        let mut receipts = stretch.messages().filter(|(_, line, _)| line.kind == Kind::Receive);
        !stretch.is_guessed
            && paired.peek().is_some_and(|(.., first)| is_first(first))
            && paired.all(fits)
            && receipts.all(|(_, line, _)| stretch.is_paired(line) || self.sent == 0)
    }

    /// Returns whether the stretch has a sending of this class. Otherwise the program may not log them.
    pub fn sends(&self, class: Class) -> bool {
        self.sent & 1 << class as u16 != 0
    }

    /// Returns whether the stretch has a receipt of this class. Otherwise the program may not log them.
    pub fn receives(&self, class: Class) -> bool {
        self.received & 1 << class as u16 != 0
    }
}

/// Returns the term of the first election, and the last index of the entries that precede it.
fn given(stretch: &Stretch<'_>) -> EntryId {
    let requests = stretch.messages().filter(|(_, _, message)| matches!(message.class, Class::Vote | Class::Append));
    let paired = requests.filter(|(_, line, _)| stretch.is_paired(line)).map(|(.., message)| message);
    let term = paired.clone().map(|message| message.term).min().unwrap_or(1);
    let is_older = |message: &&Message| {
        message.log_term.is_some_and(|own| own < term) || message.class == Class::Vote && message.term == term
    };
    EntryId { term, index: paired.filter(is_older).filter_map(|message| message.index).fold(0, i64::max) }
}

/// Returns, for each node, the last term in which it may have received a message before the stretch.
///
/// That is the highest term up to the first message of the node that arrives, or a later term whose election the stretch lacks.
fn horizons(stretch: &Stretch<'_>) -> Vec<i64> {
    let nodes = stretch.log.nodes.len();
    let (mut horizons, mut has_restarted) = (vec![UNBOUNDED; nodes], vec![false; nodes]);
    let (mut highest, mut under_way) = (0, 0);
    let mut elections = Elections::default();
    for (event, line) in stretch.lines() {
        let node = usize::from(line.node);
        has_restarted[node] |= line.kind == Kind::Restart;
        let is_trial = |class| matches!(class, Class::PreVote | Class::PreVoteReply);
        let Some(message) = stretch.log.message(event).filter(|own| own.class.is_raft() && !is_trial(own.class)) else {
            continue;
        };
        let asks = line.kind == Kind::Send && message.class == Class::Vote;
        if asks {
            elections.candidates.entry(message.term).or_default().insert(message.from);
        }
        under_way = under_way.max(elections.missing_victory(message).unwrap_or(0));
        if line.kind == Kind::Send && !stretch.is_paired(line) {
            continue;
        }
        if line.kind == Kind::Send && horizons[node] == UNBOUNDED {
            let term = match message.class.is_request() {
                // A node is no candidate when it restarts, so it has entered this term since.
                true if asks && has_restarted[node] => message.term - 1,
                // A thread can print a request after its node has moved on.
                true => message.term + 1,
                false => message.term,
            };
            horizons[node] = highest.max(term).max(1);
        }
        highest = highest.max(message.term);
        if !elections.candidates.contains_key(&message.term) {
            under_way = under_way.max(message.term);
        }
    }
    horizons.into_iter().map(|horizon| horizon.max(under_way)).collect()
}

/// The elections that a stretch has shown so far.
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
    fn missing_victory(&mut self, message: &Message) -> Option<i64> {
        let led_term = message.class.is_from_leader().then_some(message.term);
        let terms = led_term.into_iter().chain(message.log_term);
        let has_campaigned = |term: &i64| self.candidates.get(term).is_some_and(|nodes| nodes.contains(&message.from));
        self.won.extend(terms.clone().filter(has_campaigned));
        terms.filter(|term| !self.won.contains(term)).max()
    }
}

/// Returns whether a request arrives whose term a cluster that has just started cannot have reached.
fn has_foreign_calls(stretch: &Stretch<'_>) -> bool {
    let requests = stretch.messages().filter(|(_, line, own)| line.kind == Kind::Send && own.class.is_binding());
    let mut elections = BTreeSet::new();
    // The highest term in which a vote has been requested without an election in the term before.
    let mut skipped_to = 0;
    for (_, line, request) in requests {
        let is_vote = request.class == Class::Vote;
        if is_vote {
            elections.insert(request.term);
        }
        if !stretch.is_paired(line) {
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
