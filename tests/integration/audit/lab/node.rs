//! A Raft node as students write it for MIT's lab, with bugs that a test can inject.

use serde_json::{Value, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mistake {
    VotesTwice,
    ForgetsVote,
    ForgetsTerm,
    ForgetsLog,
    IgnoresLogInVotes,
    CountsOldVotes,
    ObeysOldLeaders,
    SkipsPreviousTerm,
    Truncates,
    AppendsTwice,
    DropsTailAtSnapshot,
    CommitsWithMinority,
    CommitsOldTerm,
    CommitsToLogLength,
}

/// What a program writes into the term of a reply.
#[derive(Clone, Copy, Debug)]
pub(super) enum ReplyTerm {
    Current,
    /// The term from before the request.
    Old,
    /// The term is set only in a rejection, and is 0 otherwise.
    Unset,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Entry {
    term: i64,
    command: u64,
}

#[derive(Clone)]
pub(super) enum Request {
    Vote {
        last: (i64, i64),
    },
    Append {
        previous: (i64, i64),
        entries: Vec<Entry>,
        commit: i64,
    },
    /// The log up to the snapshot's last entry.
    Snapshot {
        log: Vec<Entry>,
    },
}

/// A request with its term.
pub(super) type Args = (i64, Request);
/// A reply's term, and its `success` or `voteGranted` flag.
pub(super) type Reply = (i64, bool);

/// The persistent state. The log keeps the entries of the snapshot, but the node does not look at them.
#[derive(Clone, Default)]
pub(super) struct Disk {
    term: i64,
    vote: Option<usize>,
    log: Vec<Entry>,
    snapshot: i64,
}

pub(super) struct Node {
    me: usize,
    pub disk: Disk,
    mistake: Option<Mistake>,
    reply_term: ReplyTerm,
    votes: Option<usize>,
    pub leads: bool,
    pub commit: i64,
    next: Vec<i64>,
    matched: Vec<i64>,
}

impl Node {
    pub(super) fn new(me: usize, size: usize, mut disk: Disk, mistake: Option<Mistake>, reply_term: ReplyTerm) -> Node {
        match mistake {
            Some(Mistake::ForgetsVote) => disk.vote = None,
            Some(Mistake::ForgetsTerm) => (disk.term, disk.vote) = (disk.log.last().map_or(0, |last| last.term), None),
            Some(Mistake::ForgetsLog) => disk.log.truncate(disk.snapshot as usize),
            _ => {}
        }
        let (commit, next, matched) = (disk.snapshot, vec![1; size], vec![0; size]);
        Node { me, disk, mistake, reply_term, votes: None, leads: false, commit, next, matched }
    }

    fn has(&self, mistake: Mistake) -> bool {
        self.mistake == Some(mistake)
    }

    /// Returns the term and the index of an entry.
    fn entry_id(&self, index: i64) -> (i64, i64) {
        (self.disk.log.get((index - 1) as usize).map_or(0, |entry| entry.term), index)
    }

    fn last(&self) -> i64 {
        self.disk.log.len() as i64
    }

    fn observe(&mut self, term: i64) {
        if term > self.disk.term {
            (self.disk.term, self.disk.vote, self.votes, self.leads) = (term, None, None, false);
        }
    }

    pub(super) fn campaign(&mut self) -> Args {
        self.observe(self.disk.term + 1);
        (self.disk.vote, self.votes) = (Some(self.me), Some(1));
        (self.disk.term, Request::Vote { last: self.entry_id(self.last()) })
    }

    pub(super) fn propose(&mut self, command: u64) {
        self.disk.log.push(Entry { term: self.disk.term, command });
    }

    pub(super) fn compact(&mut self) {
        self.disk.snapshot = self.disk.snapshot.max(self.commit.min(self.last()));
    }

    /// Returns the leader's next request to `peer`, with at most `batch` entries.
    pub(super) fn replicate(&self, peer: usize, batch: usize) -> Args {
        let (previous, log) = ((self.next[peer] - 1).min(self.last()), &self.disk.log);
        if previous < self.disk.snapshot {
            return (self.disk.term, Request::Snapshot { log: log[..self.disk.snapshot as usize].to_vec() });
        }
        let entries = log[previous as usize..].iter().take(batch).copied().collect();
        (self.disk.term, Request::Append { previous: self.entry_id(previous), entries, commit: self.commit })
    }

    pub(super) fn handle(&mut self, from: usize, (term, request): &Args) -> Reply {
        let old = self.disk.term;
        self.observe(*term);
        let is_current = *term == self.disk.term;
        let success = match request {
            Request::Vote { last } => is_current && self.grant(from, *last),
            _ if !is_current && !self.has(Mistake::ObeysOldLeaders) => false,
            Request::Append { previous, entries, commit } => self.append(*previous, entries, *commit),
            Request::Snapshot { log } => self.install(log),
        };
        match self.reply_term {
            ReplyTerm::Old => (old, success),
            ReplyTerm::Unset if success => (0, success),
            _ => (self.disk.term, success),
        }
    }

    fn grant(&mut self, candidate: usize, last: (i64, i64)) -> bool {
        let is_free = self.disk.vote.is_none_or(|vote| vote == candidate) || self.has(Mistake::VotesTwice);
        let grants = is_free && (last >= self.entry_id(self.last()) || self.has(Mistake::IgnoresLogInVotes));
        if grants {
            self.disk.vote = Some(candidate);
        }
        grants
    }

    fn append(&mut self, previous: (i64, i64), entries: &[Entry], commit: i64) -> bool {
        (self.votes, self.leads) = (None, false);
        let matches = self.entry_id(previous.1) == previous || self.has(Mistake::SkipsPreviousTerm);
        if previous.1 > self.last() || previous.1 < self.disk.snapshot || !matches {
            return false;
        }
        let existing = &self.disk.log[previous.1 as usize..];
        let shared = existing.iter().zip(entries).take_while(|(existing, new)| existing.term == new.term).count();
        if self.has(Mistake::AppendsTwice) && shared == existing.len().min(entries.len()) {
            self.disk.log.extend(entries);
        } else if shared < entries.len() || self.has(Mistake::Truncates) {
            self.disk.log.truncate(previous.1 as usize);
            self.disk.log.extend(entries);
        }
        let end = if self.has(Mistake::CommitsToLogLength) { self.last() } else { previous.1 + entries.len() as i64 };
        self.commit = self.commit.max(commit.min(end));
        true
    }

    fn install(&mut self, log: &[Entry]) -> bool {
        (self.votes, self.leads) = (None, false);
        let last = log.len() as i64;
        if last > self.disk.snapshot {
            if !self.disk.log.starts_with(log) || self.has(Mistake::DropsTailAtSnapshot) {
                self.disk.log = log.to_vec();
            }
            (self.disk.snapshot, self.commit) = (last, self.commit.max(last));
        }
        true
    }

    pub(super) fn handle_reply(&mut self, peer: usize, (term, request): &Args, (reply_term, success): Reply) {
        self.observe(reply_term);
        let (size, is_current) = (self.next.len(), *term == self.disk.term);
        let end = match request {
            Request::Vote { .. } => {
                if let Some(votes) = self.votes.filter(|_| success && (is_current || self.has(Mistake::CountsOldVotes)))
                {
                    (self.leads, self.votes) = (2 * (votes + 1) > size, Some(votes + 1).filter(|all| 2 * all <= size));
                    (self.next, self.matched) = (vec![self.last() + 1; size], vec![0; size]);
                }
                return;
            }
            _ if !is_current || !self.leads => return,
            Request::Append { previous, .. } if !success => {
                self.next[peer] = (previous.1 - 2).max(self.matched[peer] + 1);
                return;
            }
            Request::Append { previous, entries, .. } => previous.1 + entries.len() as i64,
            Request::Snapshot { log } => log.len() as i64,
        };
        self.matched[peer] = self.matched[peer].max(end);
        self.next[peer] = self.matched[peer] + 1;
        let replicas = 1 + self.matched.iter().filter(|matched| **matched >= end).count();
        let is_safe = self.entry_id(end).0 == self.disk.term || self.has(Mistake::CommitsOldTerm);
        if 2 * (replicas + usize::from(self.has(Mistake::CommitsWithMinority))) > size && is_safe {
            self.commit = self.commit.max(end);
        }
    }
}

/// Returns the type and the fields of a request, or of its reply.
pub(super) fn describe((term, request): &Args, reply: Option<Reply>) -> (&'static str, Value) {
    match (request, reply) {
        (Request::Vote { last }, None) => {
            ("RequestVoteArgs", json!({"Term": term, "LastLogIndex": last.1, "LastLogTerm": last.0}))
        }
        (Request::Vote { .. }, Some((term, success))) => {
            ("RequestVoteReply", json!({"Term": term, "VoteGranted": success}))
        }
        (Request::Append { previous, entries, commit }, None) => {
            let entries =
                Value::from_iter(entries.iter().map(|entry| json!({"Term": entry.term, "Command": entry.command})));
            let fields = json!({"Term": term, "PrevLogIndex": previous.1, "PrevLogTerm": previous.0, "Entries": entries, "LeaderCommit": commit});
            ("AppendEntriesArgs", fields)
        }
        (Request::Append { .. }, Some((term, success))) => {
            ("AppendEntriesReply", json!({"Term": term, "Success": success}))
        }
        (Request::Snapshot { log }, None) => {
            ("InstallSnapshotArgs", json!({"Term": term, "LastIncludedIndex": log.len()}))
        }
        (Request::Snapshot { .. }, Some((term, _))) => ("InstallSnapshotReply", json!({"Term": term})),
    }
}
