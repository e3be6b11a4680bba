//! Adapts raft-rs to the benchmark's simulated cluster: a `RawNode` with `MemStorage`, driven by the `Ready` loop from
//! the library's documentation.

use crate::cluster::{self, ELECTION_TICKS};
use raft::eraftpb::{Entry, Message};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};

pub struct Node {
    raw: RawNode<MemStorage>,
    committed: Vec<u64>,
}

impl cluster::Node for Node {
    type Message = Message;

    fn new(id: u64, members: Vec<u64>) -> Self {
        let config = Config {
            id,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: ELECTION_TICKS / 2,
            max_size_per_msg: 1 << 20,
            max_inflight_msgs: 256,
            ..Config::default()
        };
        let storage = MemStorage::new_with_conf_state((members, vec![]));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let raw = RawNode::new(&config, storage, &logger).expect("a valid configuration");
        Node { raw, committed: Vec::new() }
    }

    fn is_leader(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    fn propose(&mut self, value: u64) {
        self.raw.propose(Vec::new(), value.to_le_bytes().to_vec()).expect("a leader takes proposals");
    }

    fn tick(&mut self) {
        self.raw.tick();
    }

    fn receive(&mut self, message: Message) {
        self.raw.step(message).expect("a message of the cluster");
    }

    fn process_output(&mut self, outbox: &mut Vec<(u64, Message)>) {
        let mut send =
            |messages: Vec<Message>| outbox.extend(messages.into_iter().map(|message| (message.to, message)));
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            send(ready.take_messages());
            self.apply(&ready.take_committed_entries());
            let storage = self.raw.store().clone();
            storage.wl().append(ready.entries()).expect("entries that follow the log");
            if let Some(hard_state) = ready.hs() {
                storage.wl().set_hardstate(hard_state.clone());
            }
            send(ready.take_persisted_messages());
            let mut light_ready = self.raw.advance(ready);
            if let Some(commit) = light_ready.commit_index() {
                storage.wl().mut_hard_state().set_commit(commit);
            }
            send(light_ready.take_messages());
            self.apply(&light_ready.take_committed_entries());
            self.raw.advance_apply();
        }
    }

    fn committed(&self) -> &[u64] {
        &self.committed
    }
}

impl Node {
    fn apply(&mut self, entries: &[Entry]) {
        // Skip the empty entry that each new leader appends.
        let values = entries.iter().filter_map(|entry| entry.data[..].try_into().ok());
        self.committed.extend(values.map(u64::from_le_bytes));
    }
}
