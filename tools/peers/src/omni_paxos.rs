//! Adapts the OmniPaxos library, with in-memory storage, to the benchmark's simulated cluster.

use crate::cluster::{self, ELECTION_TICKS};
use omnipaxos::macros::Entry;
use omnipaxos::messages::Message;
use omnipaxos::util::LogEntry;
use omnipaxos::{ClusterConfig, OmniPaxos, OmniPaxosConfig, ServerConfig};
use omnipaxos_storage::memory_storage::MemoryStorage;

#[derive(Clone, Copy, Debug, Entry)]
pub struct Proposal(u64);

pub struct Node {
    id: u64,
    omni: OmniPaxos<Proposal, MemoryStorage<Proposal>>,
    outgoing: Vec<Message<Proposal>>,
    committed: Vec<u64>,
}

impl cluster::Node for Node {
    type Message = Message<Proposal>;

    fn new(id: u64, members: Vec<u64>) -> Self {
        let config = OmniPaxosConfig {
            cluster_config: ClusterConfig { configuration_id: 1, nodes: members, ..ClusterConfig::default() },
            server_config: ServerConfig {
                pid: id,
                election_tick_timeout: ELECTION_TICKS as u64,
                ..ServerConfig::default()
            },
        };
        let omni = config.build(MemoryStorage::default()).expect("a valid configuration");
        Node { id, omni, outgoing: Vec::new(), committed: Vec::new() }
    }

    fn is_leader(&self) -> bool {
        self.omni.get_current_leader() == Some((self.id, true))
    }

    fn propose(&mut self, value: u64) {
        self.omni.append(Proposal(value)).expect("a leader takes proposals");
    }

    fn tick(&mut self) {
        self.omni.tick();
    }

    fn receive(&mut self, message: Message<Proposal>) {
        self.omni.handle_incoming(message);
    }

    fn process_output(&mut self, outbox: &mut Vec<(u64, Message<Proposal>)>) {
        if self.omni.get_decided_idx() > self.committed.len() {
            for entry in self.omni.read_decided_suffix(self.committed.len()).unwrap_or_default() {
                let LogEntry::Decided(Proposal(value)) = entry else { unreachable!("no log is compacted") };
                self.committed.push(value);
            }
        }
        self.omni.take_outgoing_messages(&mut self.outgoing);
        outbox.extend(self.outgoing.drain(..).map(|message| (message.get_receiver(), message)));
    }

    fn committed(&self) -> &[u64] {
        &self.committed
    }
}
