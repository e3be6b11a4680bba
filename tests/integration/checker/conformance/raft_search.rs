//! A bounded model of `raft.tla` with the safety properties of the paper's Figure 3. It can include the *widenings*,
//! the actions that `raft_tla` adds to the specification.

use crate::conformance::raft_tla::{Action, Entry, Role, Server, State};
use consensus_checker::checker::{Model, ModelProperty, Steps};
use consensus_protocols::fingerprint;
use smallvec::SmallVec;

/// The specification, with the bounds of a search. Clients send one value, because index and term identify an entry as
/// long as Election Safety holds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Raft {
    pub servers: u8,
    /// The number of terms after the initial one.
    pub terms: u16,
    /// The maximum number of entries in a log.
    pub entries: u16,
    /// The maximum number of messages in the bag.
    pub messages: usize,
    pub has_widenings: bool,
}

/// A state, and what the properties need to know of its past.
#[derive(Clone, Debug, Hash)]
pub(super) struct History {
    state: State,
    /// By term: the number of times that a server has become its leader.
    elections: [u8; 8],
    /// The entries that some server has committed, each with the lowest term in which one did.
    committed: SmallVec<(Entry, u16), 2>,
}

impl History {
    fn after(&self, action: Action) -> History {
        let mut next = self.clone();
        next.state.apply(action);
        if let Action::BecomeLeader(id) = action {
            next.elections[usize::from(self.state.server(id).term)] += 1;
        }
        for server in &next.state.servers {
            for (index, entry) in server.log.iter().take(server.commit.into()).enumerate() {
                match next.committed.get_mut(index) {
                    Some((_, term)) => *term = server.term.min(*term),
                    None => next.committed.push((*entry, server.term)),
                }
            }
        }
        next
    }

    /// Returns whether the log of `server` begins with the first `count` committed entries.
    fn has_committed_prefix(&self, server: &Server, count: usize) -> bool {
        (0..count).all(|index| server.log.get(index).is_some_and(|entry| *entry == self.committed[index].0))
    }

    /// Returns an equivalent state: with the servers in order, and without the variables that no later step reads.
    /// `nextIndex` is one of those, because `AppendFrom` includes `AppendEntries`.
    fn reduced(&self) -> History {
        let servers = &self.state.servers;
        let mut order: SmallVec<usize, 3> = (0..servers.len()).collect();
        order.sort_by_key(|&id| (servers[id].term, servers[id].role, &servers[id].log, servers[id].commit));
        let renamed = |id: u8| order.iter().position(|old| *old == usize::from(id)).expect("a server") as u8;
        let mut reduced = self.clone();
        for (server, old) in reduced.state.servers.iter_mut().zip(order.iter().map(|id| &servers[*id])) {
            let (log, voted_for) = (old.log.clone(), old.voted_for.map(renamed));
            *server =
                Server { term: old.term, role: old.role, commit: old.commit, log, voted_for, ..Server::default() };
            for (new, &id) in order.iter().enumerate() {
                if old.role == Role::Candidate {
                    server.granted |= (old.granted >> id & 1) << new;
                } else if old.role == Role::Leader {
                    server.match_index[new] = old.match_index[id];
                }
            }
        }
        for message in &mut reduced.state.messages {
            (message.from, message.to) = (renamed(message.from), renamed(message.to));
        }
        reduced.state.messages.sort();
        reduced
    }
}

impl Raft {
    /// Passes each action whose result is within the bounds to `offer`, whether or not it is enabled.
    fn actions(&self, state: &State, offer: &mut impl FnMut(Action)) {
        let has_room = state.messages.len() < self.messages;
        let mut offer_if = |condition: bool, action: Action| {
            if condition && (self.has_widenings || action.widening().is_none()) {
                offer(action);
            }
        };
        for (id, server) in (0..).zip(&state.servers) {
            for action in [Action::Restart, Action::BecomeLeader, Action::AdvanceCommitIndex, Action::StepDown] {
                offer_if(true, action(id));
            }
            offer_if(server.term < self.terms, Action::Timeout(id));
            offer_if(server.last_index() < self.entries, Action::ClientRequest(id, 0));
            for term in 1..=self.terms {
                offer_if(true, Action::LearnTerm(id, term));
            }
            for to in 0..self.servers {
                offer_if(has_room, Action::RequestVote(id, to));
                offer_if(has_room, Action::AppendEntries(id, to));
                offer_if(true, Action::ResetMatchIndex(id, to));
                for prev_index in 0..=server.last_index() {
                    for has_entry in [false, true] {
                        offer_if(has_room, Action::AppendFrom { from: id, to, prev_index, has_entry });
                    }
                }
            }
        }
        for &message in &state.messages {
            offer_if(has_room, Action::DuplicateMessage(message));
            for action in [Action::Receive, Action::KeepCommitIndex, Action::DropMessage] {
                offer_if(true, action(message));
            }
        }
    }
}

impl Model for Raft {
    type State = History;
    type Action = Action;

    fn initial(&self) -> Vec<History> {
        vec![History { state: State::new(self.servers), elections: [0; 8], committed: SmallVec::new() }]
    }

    fn successors(&self, history: &History, steps: &mut impl Steps<Self>) {
        self.actions(&history.state, &mut |action| {
            if history.state.allows(action) {
                let mut next = history.after(action);
                // `votesResponded` only keeps a candidate from asking again. Without it, there are more runs in fewer states.
                if self.has_widenings {
                    next.state.servers.iter_mut().for_each(|server| server.responded = 0);
                }
                steps.step(action, next);
            }
        });
    }

    fn properties(&self) -> Vec<ModelProperty> {
        vec![
            ModelProperty::always("Election Safety"),
            ModelProperty::always("Log Matching"),
            ModelProperty::always("Leader Completeness"),
            ModelProperty::always("State Machine Safety"),
            ModelProperty::sometimes("a leader of the last term has an entry that a follower has committed"),
        ]
    }

    fn judge(&self, history: &History) -> u64 {
        let servers = &history.state.servers;
        let logs_match = |one: &Server, other: &Server| {
            let shared = one.log.iter().zip(&other.log).rposition(|(one, other)| one.term == other.term);
            shared.is_none_or(|index| one.log[..=index] == other.log[..=index])
        };
        let is_complete = |leader: &Server| {
            let last = history.committed.iter().rposition(|(_, term)| *term <= leader.term);
            history.has_committed_prefix(leader, last.map_or(0, |index| index + 1))
        };
        let leaders = || servers.iter().filter(|server| server.role == Role::Leader);
        let marks = [
            history.elections.iter().any(|count| *count > 1),
            !servers.iter().all(|one| servers.iter().all(|other| logs_match(one, other))),
            !leaders().all(is_complete),
            !servers.iter().all(|server| history.has_committed_prefix(server, server.commit.into())),
            leaders().any(|leader| leader.term == self.terms)
                && servers.iter().any(|server| server.role == Role::Follower && server.commit > 0),
        ];
        marks.iter().rev().fold(0, |bits, mark| bits << 1 | u64::from(*mark))
    }

    /// Without widenings, states are told apart by the specification's variables, so that TLC counts the same ones.
    fn fingerprint(&self, history: &History) -> u64 {
        if self.has_widenings { fingerprint::of(&history.reduced()) } else { fingerprint::of(&history.state) }
    }
}
