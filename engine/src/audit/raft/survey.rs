//! What the audit must know of a whole run before it judges the first event, and its records of each node's terms.

use crate::audit::message::{Class, Message};
use crate::audit::{Detail, Kind, Line, Log, MOST_NODES};
use crate::properties::local_rules::raft::EntryId;
use std::collections::BTreeMap;
use std::ops::Range;

/// What a candidate or a leader knows of another node in one term.
#[derive(Clone, Copy, Default)]
pub(super) struct Peer {
    pub node: usize,
    /// Whether it is asked for its vote anywhere in the run.
    pub is_voter: bool,
    /// Whether the log is complete since that request.
    pub is_watched: bool,
    /// The number of the leader's sendings in the term, up to the last one to this node.
    pub last_sending: usize,
    /// The receipt of its vote.
    pub vote: Option<usize>,
    /// The last index that was sent to it.
    pub sent: i64,
    /// The last index that it may have acknowledged, and the receipt of that reply.
    pub acknowledged: i64,
    pub acknowledgement: Option<usize>,
    /// Its latest AppendEntries that ends at `sent`, and the one that `acknowledgement` may answer.
    pub request: Option<usize>,
    pub answered: Option<usize>,
    /// The number of the leader's requests without a reply.
    pub open: u32,
}

/// One term of one node.
#[derive(Default)]
pub(super) struct Term {
    /// The candidate of its first vote, and that event.
    pub vote: Option<(usize, usize)>,
    /// The last index of the entries of this term that it may have stored as a follower.
    pub offered: Option<i64>,
    /// The nodes to which it sends requests anywhere in the run.
    pub peers: Vec<Peer>,
    /// The number of requests that it sends as the leader.
    pub sendings: usize,
    /// Its request for votes, if the log is complete since then.
    pub candidacy: Option<usize>,
    /// The first index that can have an entry of this term.
    pub first_own: Option<i64>,
    pub leads: bool,
}

#[derive(Default)]
pub(super) struct Terms {
    numbers: BTreeMap<u64, u32>,
    records: Vec<Term>,
}

#[derive(Default)]
pub(super) struct Survey {
    pub terms: Terms,
    /// For each term, the first event in which a node acts as its leader.
    pub leaders: BTreeMap<u64, u32>,
    /// If the log has the run's first election: its term, and the last index of entries that the nodes had from the start.
    pub start: Option<EntryId>,
    /// The term of the first election that the log has from its beginning. Earlier terms may have begun before the log.
    pub first_election: i64,
    /// The first term whose leader sends an entry that seems to change the members.
    pub members_change: Option<i64>,
    /// Whether the program logs the starts of its nodes.
    pub has_starts: bool,
    /// Whether the program grants or accepts with the term that it had before the request.
    pub has_stale_replies: bool,
    /// For each node, whether the log has events of it.
    pub is_logged: Vec<bool>,
    /// The classes of messages that are sent, and those that are received, as sets of bits.
    sent: u16,
    received: u16,
    first_event: usize,
    /// For each event, whether it is a sending that a crash may have withdrawn, with the write on which it depends.
    is_withdrawn: Vec<bool>,
}

impl Survey {
    pub fn new(log: &Log, events: Range<usize>) -> Survey {
        let (nodes, lines) = (log.nodes.len(), &log.lines[events.clone()]);
        let has_starts = lines.iter().any(|line| line.kind == Kind::Restart);
        let mut survey = Survey {
            is_logged: vec![false; nodes],
            is_withdrawn: withdrawn(lines, nodes, has_starts),
            first_event: events.start,
            first_election: first_election(events.clone().filter_map(|event| log.message(event))),
            has_starts,
            ..Survey::default()
        };
        // An earlier run may have had more nodes, and its threads can still ask them for votes.
        let mut is_present = vec![!lines[0].follows_run; nodes];
        for event in events.clone().filter(|event| log.lines[*event].kind != Kind::Send) {
            is_present[usize::from(log.lines[event].node)] = true;
            log.message(event).into_iter().for_each(|message| is_present[usize::from(message.from)] = true);
        }
        let mut last_request: Vec<Option<&Message>> = vec![None; nodes];
        for event in events.clone() {
            let (line, node) = (log.lines[event], usize::from(log.lines[event].node));
            survey.is_logged[node] = true;
            let Some(message) = log.message(event).filter(|message| message.from != message.to) else { continue };
            if line.kind == Kind::Receive {
                survey.received |= 1 << message.class as u16;
                last_request[node] = Some(message).filter(|_| message.class.is_request()).or(last_request[node]);
                continue;
            }
            survey.sent |= 1 << message.class as u16;
            if is_present[usize::from(message.to)] && (message.class == Class::Vote || message.class.is_from_leader()) {
                survey.terms.of(node, message.term).add(message);
            }
            survey.has_stale_replies |= message.agrees == Some(true)
                && last_request[node].is_some_and(|request| {
                    request.class != Class::PreVote && request.from == message.to && request.term > message.term
                });
        }
        let requests = events.filter_map(|event| log.message(event));
        survey.members_change =
            requests.clone().filter(|message| message.changes_members).map(|message| message.term).min();
        let requests = requests.filter(|message| message.class == Class::Vote || message.class.is_from_leader());
        let first = requests.clone().min_by_key(|message| (message.term, message.class != Class::Vote));
        // A program may log a start where a node only restarts.
        let is_fresh =
            |first: &&Message| first.class == Class::Vote && (survey.first_election == 1 || !lines[0].follows_run);
        survey.start = first.filter(is_fresh).map(|&Message { term, .. }| {
            let older = requests.filter(|message| message.log_term < Some(term) && message.class != Class::Snapshot);
            EntryId { term, index: older.filter_map(|message| message.index).max().unwrap_or(0) }
        });
        survey
    }

    /// Returns whether the log has a receipt of this class. Otherwise the program may not log them.
    pub fn receives(&self, class: Class) -> bool {
        self.received & 1 << class as u16 != 0
    }

    /// Returns whether the log has a message of this class.
    pub fn has(&self, class: Class) -> bool {
        (self.sent | self.received) & 1 << class as u16 != 0
    }

    pub fn is_withdrawn(&self, event: usize) -> bool {
        self.is_withdrawn[event - self.first_event]
    }
}

/// Returns the term of the first election that certainly begins within the log. The first one that appears may be under way.
fn first_election<'a>(messages: impl Iterator<Item = &'a Message>) -> i64 {
    let (mut highest, mut is_first) = (0, true);
    for message in messages.filter(|message| !matches!(message.class, Class::PreVote | Class::PreVoteReply)) {
        if message.class == Class::Vote && message.term > highest {
            if !is_first || message.term == 1 {
                return message.term;
            }
            is_first = false;
        }
        highest = highest.max(message.term);
    }
    highest + 1
}

/// Returns, for each line, whether it is a sending that a crash may have withdrawn.
fn withdrawn(lines: &[Line], nodes: usize, has_starts: bool) -> Vec<bool> {
    let mut is_withdrawn = vec![false; lines.len()];
    // The sendings of each node since its start, and the number of lost copies of each message.
    let (mut sendings, mut lost) = (vec![Vec::new(); nodes], BTreeMap::<u64, u32>::new());
    let key = |at: usize| lines[at].message.map_or(0, u64::from);
    for (at, line) in lines.iter().enumerate() {
        let own: &mut Vec<usize> = &mut sendings[usize::from(line.node)];
        match line.kind {
            // The node may have restarted at any time.
            Kind::Send if !has_starts && line.partner.is_some() => own.drain(..).for_each(|at| is_withdrawn[at] = true),
            Kind::Send => {
                own.push(at);
                if line.partner.is_none() {
                    *lost.entry(key(at)).or_default() += 1;
                }
            }
            // The last sendings may have reached no node, as long as a lost copy can account for each receipt.
            Kind::Crash | Kind::Restart if line.detail != Detail::FirstStart => {
                for at in own.drain(..).rev() {
                    let Some(copies) = lost.get_mut(&key(at)).filter(|copies| **copies > 0) else { break };
                    *copies -= 1;
                    is_withdrawn[at] = true;
                }
            }
            _ => {}
        }
    }
    is_withdrawn
}

impl Terms {
    /// Returns the record of a term of `node`, which is empty at first.
    pub fn of(&mut self, node: usize, term: i64) -> &mut Term {
        let key = (term as u64).wrapping_mul(MOST_NODES as u64).wrapping_add(node as u64);
        let number = *self.numbers.entry(key).or_insert(self.records.len() as u32) as usize;
        if number == self.records.len() {
            self.records.push(Term::default());
        }
        &mut self.records[number]
    }

    /// Records that the log may lack an event of `node` in `term`.
    pub fn lose_track(&mut self, node: usize, term: i64) {
        let record = self.of(node, term);
        record.candidacy = None;
        record.peers.iter_mut().for_each(|peer| peer.is_watched = false);
    }
}

impl Term {
    pub fn peer(&mut self, node: u16) -> Option<&mut Peer> {
        self.peers.iter_mut().find(|peer| peer.node == usize::from(node))
    }

    fn add(&mut self, request: &Message) {
        let node = request.to.into();
        let at = self.peers.partition_point(|peer| peer.node < node);
        if self.peer(request.to).is_none() {
            self.peers.insert(at, Peer { node, ..Peer::default() });
        }
        if request.class == Class::Vote {
            self.peers[at].is_voter = true;
        } else {
            self.sendings += 1;
            self.peers[at].last_sending = self.sendings;
        }
    }
}
