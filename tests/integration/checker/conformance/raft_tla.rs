//! A port of Ongaro's `raft.tla`, with five *widenings*: actions that the specification lacks but our Raft needs.
//!
//! Terms are counted from 0 here, as in our runs; the specification counts them from 1. Its history variables and the
//! field `mlog` serve only its proof, and are left out.

use smallvec::SmallVec;

/// The maximum number of servers that a state can store.
pub(super) const MAX_SERVERS: usize = 7;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Entry {
    pub term: u16,
    pub value: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Message {
    pub from: u8,
    pub to: u8,
    pub term: u16,
    pub body: Body,
}

/// The type of a message, with its own fields. A request carries at most one entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Body {
    VoteRequest { last_term: u16, last_index: u16 },
    VoteResponse { granted: bool },
    AppendRequest { prev_index: u16, prev_term: u16, entry: Option<Entry>, commit: u16 },
    AppendResponse { success: bool, match_index: u16 },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// The variables of one server.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Server {
    pub term: u16,
    pub role: Role,
    pub voted_for: Option<u8>,
    pub log: SmallVec<Entry, 4>,
    pub commit: u16,
    /// `votesResponded` and `votesGranted`, with a bit for each server.
    pub responded: u8,
    pub granted: u8,
    /// `nextIndex` − 1.
    pub prev_index: [u16; MAX_SERVERS],
    pub match_index: [u16; MAX_SERVERS],
}

impl Server {
    pub(super) fn last_index(&self) -> u16 {
        self.log.len() as u16
    }

    pub(super) fn entry(&self, index: u16) -> Option<Entry> {
        self.log.get(usize::from(index.checked_sub(1)?)).copied()
    }

    /// Returns the term of the entry at `index`, or 0 if there is none.
    pub(super) fn term_at(&self, index: u16) -> u16 {
        self.entry(index).map_or(0, |entry| entry.term)
    }

    /// Returns the last term and the last index of the log. Votes compare these pairs.
    pub(super) fn log_end(&self) -> (u16, u16) {
        (self.term_at(self.last_index()), self.last_index())
    }

    fn follow(&mut self, term: u16) {
        (self.term, self.role, self.voted_for) = (term, Role::Follower, None);
    }
}

/// An action of the specification, or a widening. The first `u8` is the server that acts.
#[derive(Clone, Copy, Debug)]
pub(super) enum Action {
    Restart(u8),
    Timeout(u8),
    RequestVote(u8, u8),
    BecomeLeader(u8),
    ClientRequest(u8, u16),
    AdvanceCommitIndex(u8),
    AppendEntries(u8, u8),
    Receive(Message),
    DuplicateMessage(Message),
    DropMessage(Message),
    /// A widening: a leader sends from any index of its log, with or without the next entry.
    AppendFrom {
        from: u8,
        to: u8,
        prev_index: u16,
        has_entry: bool,
    },
    /// A widening: a server adopts a later term that some server has reached, without a message.
    LearnTerm(u8, u16),
    /// A widening: `Receive`, except that `commitIndex` does not fall.
    KeepCommitIndex(Message),
    /// A widening: a leader becomes a follower within its term.
    StepDown(u8),
    /// A widening: a leader sets the `matchIndex` of a follower to 0.
    ResetMatchIndex(u8, u8),
}

impl Action {
    /// Returns the name of the action if it is a widening.
    pub(super) fn widening(self) -> Option<&'static str> {
        match self {
            Action::AppendFrom { .. } => Some("AppendFrom"),
            Action::LearnTerm(..) => Some("LearnTerm"),
            Action::KeepCommitIndex(_) => Some("KeepCommitIndex"),
            Action::StepDown(_) => Some("StepDown"),
            Action::ResetMatchIndex(..) => Some("ResetMatchIndex"),
            _ => None,
        }
    }
}

/// All variables.
#[derive(Clone, Debug, Hash)]
pub(super) struct State {
    pub servers: SmallVec<Server, 3>,
    /// The bag of messages, in ascending order.
    pub messages: SmallVec<Message, 3>,
}

impl State {
    /// Creates the initial state.
    pub(super) fn new(servers: u8) -> Self {
        State { servers: std::iter::repeat_n(Server::default(), servers.into()).collect(), messages: SmallVec::new() }
    }

    pub(super) fn server(&self, id: u8) -> &Server {
        &self.servers[usize::from(id)]
    }

    fn server_mut(&mut self, id: u8) -> &mut Server {
        &mut self.servers[usize::from(id)]
    }

    fn is_quorum(&self, count: usize) -> bool {
        2 * count > self.servers.len()
    }

    /// Returns whether `action` is enabled.
    pub(super) fn allows(&self, action: Action) -> bool {
        let leads = |id| self.server(id).role == Role::Leader;
        let is_candidate = |id| self.server(id).role == Role::Candidate;
        let is_sent = |message| self.messages.binary_search(&message).is_ok();
        match action {
            Action::Restart(_) => true,
            Action::Timeout(id) => !leads(id),
            Action::RequestVote(from, to) => is_candidate(from) && self.server(from).responded >> to & 1 == 0,
            Action::BecomeLeader(id) => {
                is_candidate(id) && self.is_quorum(self.server(id).granted.count_ones() as usize)
            }
            Action::ClientRequest(id, _) | Action::AdvanceCommitIndex(id) | Action::StepDown(id) => leads(id),
            Action::AppendEntries(from, to) | Action::ResetMatchIndex(from, to) => leads(from) && from != to,
            Action::Receive(message) | Action::KeepCommitIndex(message) => {
                let is_rival = matches!(message.body, Body::AppendRequest { .. }) && leads(message.to);
                is_sent(message) && !(is_rival && message.term == self.server(message.to).term)
            }
            Action::DuplicateMessage(message) | Action::DropMessage(message) => is_sent(message),
            Action::AppendFrom { from, to, prev_index, has_entry } => {
                leads(from) && from != to && prev_index + u16::from(has_entry) <= self.server(from).last_index()
            }
            Action::LearnTerm(id, term) => {
                term > self.server(id).term && self.servers.iter().any(|server| server.term >= term)
            }
        }
    }

    /// Takes `action`, which must be enabled. Returns the message that it sends.
    pub(super) fn apply(&mut self, action: Action) -> Option<Message> {
        match action {
            Action::Restart(id) => {
                let Server { term, voted_for, log, .. } = std::mem::take(self.server_mut(id));
                *self.server_mut(id) = Server { term, voted_for, log, ..Server::default() };
            }
            Action::Timeout(id) => {
                let server = self.server_mut(id);
                server.term += 1;
                (server.role, server.voted_for, server.responded, server.granted) = (Role::Candidate, None, 0, 0);
            }
            Action::RequestVote(from, to) => {
                let (last_term, last_index) = self.server(from).log_end();
                return Some(self.send(from, to, Body::VoteRequest { last_term, last_index }));
            }
            Action::BecomeLeader(id) => {
                let server = self.server_mut(id);
                server.role = Role::Leader;
                (server.prev_index, server.match_index) = ([server.last_index(); MAX_SERVERS], [0; MAX_SERVERS]);
            }
            Action::ClientRequest(id, value) => {
                let server = self.server_mut(id);
                server.log.push(Entry { term: server.term, value });
            }
            Action::AdvanceCommitIndex(id) => self.advance_commit_index(id),
            Action::AppendEntries(from, to) => {
                return Some(self.append(from, to, self.server(from).prev_index[usize::from(to)], true));
            }
            Action::Receive(message) => return self.receive(message),
            Action::DuplicateMessage(message) => self.add(message),
            Action::DropMessage(message) => self.discard(message),
            Action::AppendFrom { from, to, prev_index, has_entry } => {
                return Some(self.append(from, to, prev_index, has_entry));
            }
            Action::LearnTerm(id, term) => self.server_mut(id).follow(term),
            Action::KeepCommitIndex(message) => {
                let (before, response) = (self.server(message.to).commit, self.receive(message));
                let server = self.server_mut(message.to);
                server.commit = server.commit.max(before);
                return response;
            }
            Action::StepDown(id) => self.server_mut(id).role = Role::Follower,
            Action::ResetMatchIndex(id, follower) => self.server_mut(id).match_index[usize::from(follower)] = 0,
        }
        None
    }

    fn add(&mut self, message: Message) {
        self.messages.insert(self.messages.partition_point(|other| *other < message), message);
    }

    fn discard(&mut self, message: Message) {
        self.messages.remove(self.messages.binary_search(&message).expect("a message in the bag"));
    }

    fn send(&mut self, from: u8, to: u8, body: Body) -> Message {
        let message = Message { from, to, term: self.server(from).term, body };
        self.add(message);
        message
    }

    fn append(&mut self, from: u8, to: u8, prev_index: u16, has_entry: bool) -> Message {
        let leader = self.server(from);
        let entry = leader.entry(prev_index + 1).filter(|_| has_entry);
        let commit = leader.commit.min(prev_index + u16::from(entry.is_some()));
        self.send(from, to, Body::AppendRequest { prev_index, prev_term: leader.term_at(prev_index), entry, commit })
    }

    fn advance_commit_index(&mut self, id: u8) {
        let leader = self.server(id);
        let agrees = |other: usize, index| other == usize::from(id) || leader.match_index[other] >= index;
        let is_agreed = |index: &u16| self.is_quorum((0..self.servers.len()).filter(|&k| agrees(k, *index)).count());
        let highest = (1..=leader.last_index()).rfind(is_agreed);
        if let Some(index) = highest.filter(|index| leader.term_at(*index) == leader.term) {
            self.server_mut(id).commit = index;
        }
    }

    /// Takes one step for `message`. A request stays in the bag until the step that answers it.
    fn receive(&mut self, message: Message) -> Option<Message> {
        let Message { from, to, term, body } = message;
        let server = self.server_mut(to);
        if term > server.term {
            server.follow(term);
            return None;
        }
        let is_current = term == server.term;
        let response = match body {
            Body::VoteRequest { last_term, last_index } => {
                let is_free = server.voted_for.is_none_or(|voted| voted == from);
                let granted = is_current && is_free && (last_term, last_index) >= server.log_end();
                server.voted_for = if granted { Some(from) } else { server.voted_for };
                Some(Body::VoteResponse { granted })
            }
            Body::AppendRequest { .. } if is_current && server.role == Role::Candidate => {
                server.role = Role::Follower;
                return None;
            }
            Body::AppendRequest { prev_index, prev_term, entry, commit } => {
                let log_matches =
                    prev_index == 0 || server.entry(prev_index).is_some_and(|stored| stored.term == prev_term);
                match (entry, server.entry(prev_index + 1)) {
                    _ if !is_current || !log_matches => Some(Body::AppendResponse { success: false, match_index: 0 }),
                    (Some(new), None) => {
                        server.log.push(new);
                        return None;
                    }
                    (Some(new), Some(stored)) if stored.term != new.term => {
                        server.log.pop();
                        return None;
                    }
                    _ => {
                        server.commit = commit;
                        Some(Body::AppendResponse {
                            success: true,
                            match_index: prev_index + u16::from(entry.is_some()),
                        })
                    }
                }
            }
            _ if !is_current => None,
            Body::VoteResponse { granted } => {
                server.responded |= 1 << from;
                server.granted |= u8::from(granted) << from;
                None
            }
            Body::AppendResponse { success, match_index } => {
                let follower = usize::from(from);
                if success {
                    (server.prev_index[follower], server.match_index[follower]) = (match_index, match_index);
                } else {
                    server.prev_index[follower] = server.prev_index[follower].saturating_sub(1);
                }
                None
            }
        };
        self.discard(message);
        response.map(|body| self.send(to, from, body))
    }
}
