//! Collects the facts about each node that a reader needs to understand one moment of a run: terms, votes, timers,
//! leases, clocks and cut links. The stage (the main picture of the nodes), the exported figures and the labels for
//! screen readers all use these facts, so they agree with each other.
//!
//! *Epoch* is the protocol-neutral name for a term, ballot or view. A *side* is one part of a partitioned network.

use super::words;
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet, Purpose, growing_timeouts};
use consensus_simulation::scenario::{Model, Scheduler, default_network};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::english::{nodes, short_seconds};
use consensus_views::state::cluster::{Cluster, Node, Status};
use consensus_views::state::elections::timeouts;
use consensus_views::state::flights::sample;
use consensus_views::state::origin::may_be_leaderless;
use consensus_views::state::run;

/// The rate of a clock without drift, in parts per million.
const NOMINAL_RATE: i64 = 1_000_000;
/// The number of entries at the end of a log whose epochs are compared.
const RECENT_ENTRIES: u64 = 12;
/// The smallest clock offset that is reported, µs.
const MIN_OFFSET_US: i64 = 1000;

/// One fact about a node. Durations are in µs of true time, so those of different nodes can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// Its term, ballot, epoch or view. For a crashed node, it is the one on its disk.
    Epoch(u64),
    /// The candidate that it voted for, if that is another node and the epoch has not committed anything yet.
    Vote(NodeId),
    /// The time until it starts an election, and whether it is the first of its side to do so.
    Timeout { left: u64, is_first: bool },
    /// The time until its lease ends; 0 if the lease has ended.
    Lease(u64),
    /// By how many parts per million its clock runs fast.
    ClockRate(i32),
    /// How far its clock is ahead, after it was changed.
    ClockOffset(i64),
    /// The nodes on the other sides of a partition.
    CutOff(NodeSet),
    /// The nodes that it still reaches, after some of its links were cut.
    Reaches(NodeSet),
}

impl Fact {
    /// Returns whether the fact changes while no event happens.
    pub fn counts_down(self) -> bool {
        matches!(self, Fact::Timeout { .. } | Fact::Lease(1..))
    }
}

/// The facts of one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Evidence {
    /// Indexed by node.
    facts: Vec<Vec<Fact>>,
    /// The paper's word for "epoch"; empty unless the protocol is a log that has epochs.
    pub epoch_word: &'static str,
    /// Whether the stage shows the epoch of every node. Epochs are hidden while all nodes follow one leader.
    pub shows_node_epochs: bool,
    /// Whether the stage shows the epoch of every entry. Epochs are hidden while they would all be the same.
    pub(crate) shows_entry_epochs: bool,
}

impl Evidence {
    /// Returns the facts at `displayed_time`, µs. From a single node's perspective, the only facts are the
    /// epochs that this node knows.
    pub fn of(world: &World, cluster: &Cluster, displayed_time: u64) -> Evidence {
        let epoch_word = if run::is_log(world) { cluster.epoch_word } else { "" };
        let has_elections = !epoch_word.is_empty() && !may_be_leaderless(world);
        let epoch = |node: &Node| (node.up() && !epoch_word.is_empty()).then_some(Fact::Epoch(node.epoch));
        let facts = cluster.nodes.iter().map(|node| Vec::from_iter(epoch(node))).collect();
        let mut evidence = Evidence { facts, epoch_word, ..Evidence::default() };
        // Only the global view shows more than epochs, since a node cannot see its peers' disks, timers or links.
        if cluster.perspective.is_none() {
            if has_elections {
                evidence.add_disks_and_votes(world, cluster);
                evidence.add_timeouts(world, cluster, displayed_time);
                evidence.add_leases_and_clocks(world, displayed_time);
            }
            evidence.add_cuts(cluster);
        }

        let is_manual = cluster.manual || world.scenario().network.scheduler == Scheduler::Manual;
        evidence.shows_node_epochs = has_elections && (is_manual || !evidence.has_one_leadership(cluster));
        evidence.shows_entry_epochs =
            has_elections && (is_manual || (cluster.perspective.is_none() && entry_epochs_differ(world, cluster)));
        evidence
    }

    /// Turns on the display of all epochs if `text`, such as a lesson's question, mentions the protocol's word for
    /// them.
    pub fn support(&mut self, text: &str) {
        let is_epoch = |word: &str| word.strip_suffix('s').unwrap_or(word).eq_ignore_ascii_case(self.epoch_word);
        if !self.epoch_word.is_empty() && text.split(|character: char| !character.is_alphabetic()).any(is_epoch) {
            self.shows_node_epochs = true;
            self.shows_entry_epochs = true;
        }
    }

    /// Returns the facts about a node.
    pub fn facts(&self, node: NodeId) -> &[Fact] {
        self.facts.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// Returns the epoch that a crashed node has on its disk.
    pub fn epoch_on_disk(&self, node: &Node) -> Option<u64> {
        self.facts(node.id).iter().find_map(|fact| match fact {
            Fact::Epoch(epoch) if !node.up() => Some(*epoch),
            _ => None,
        })
    }

    /// Formats a fact briefly enough to fit beside a node.
    pub fn brief(&self, fact: Fact) -> String {
        match fact {
            Fact::Epoch(epoch) => words::epoch(self.epoch_word, epoch),
            Fact::Vote(candidate) => format!("voted for {candidate}"),
            Fact::Timeout { left, .. } => words::asks_in(left / 1000),
            Fact::Lease(0) => "lease has ended".to_owned(),
            Fact::Lease(left) => format!("lease ends in {}", short_seconds(left)),
            Fact::ClockRate(ppm) => {
                let percent = f64::from(ppm.unsigned_abs().div_ceil(1000)) / 10.0;
                format!("clock {percent}% {}", if ppm > 0 { "fast" } else { "slow" })
            }
            Fact::ClockOffset(offset) => {
                format!(
                    "clock {} {}",
                    short_seconds(offset.unsigned_abs()),
                    if offset > 0 { "ahead" } else { "behind" }
                )
            }
            Fact::CutOff(others) => format!("cut off from {}", nodes(others)),
            Fact::Reaches(reached) => words::reaches(reached),
        }
    }

    /// Describes a node and its `wanted` facts, as in "n0, term 1, times out first, in 144 ms".
    pub fn describe(&self, node: &Node, wanted: impl Fn(Fact) -> bool) -> String {
        let describe_fact = |fact: Fact| match fact {
            Fact::Epoch(_) if !node.up() => format!("{} on disk", self.brief(fact)),
            Fact::Timeout { left, is_first: true } => format!("times out first, in {} ms", left / 1000),
            _ => self.brief(fact),
        };
        let facts = self.facts(node.id).iter().copied().filter(|fact| wanted(*fact)).map(describe_fact);
        Vec::from_iter([words::node(node, "")].into_iter().chain(facts)).join(", ")
    }

    /// Returns a footnote for the facts that do not fit beside their node, or `None` if there are none.
    pub fn footnote(&self, node: NodeId, facts: &[Fact]) -> Option<String> {
        if facts.is_empty() {
            return None;
        }
        let descriptions: Vec<String> = facts.iter().map(|fact| self.brief(*fact)).collect();
        Some(format!("{node}: {}.", descriptions.join(", ")))
    }

    fn add(&mut self, node: NodeId, fact: Option<Fact>) {
        self.facts[node.index()].extend(fact);
    }

    /// Adds the persisted epochs of crashed nodes, and the votes in epochs that have not committed anything yet.
    fn add_disks_and_votes(&mut self, world: &World, cluster: &Cluster) {
        let nodes = world.cluster();
        let last_committed_epoch = |node| Some(nodes.log_entry(node, nodes.summary(node)?.committed)?.epoch);
        let committed_epoch = world.up().iter().filter_map(last_committed_epoch).max().unwrap_or(0);
        for node in &cluster.nodes {
            let on_disk = run::epoch_on_disk(world, node.id);
            self.add(node.id, on_disk.map(|(epoch, _)| Fact::Epoch(epoch)));
            let (epoch, vote) = on_disk.unwrap_or((node.epoch, nodes.voted_for(node.id)));
            self.add(
                node.id,
                vote.filter(|candidate| *candidate != node.id && epoch > committed_epoch).map(Fact::Vote),
            );
        }
    }

    /// Adds the timers of the nodes without a leader, unless an election with fixed timeouts is under way.
    fn add_timeouts(&mut self, world: &World, cluster: &Cluster, displayed_time: u64) {
        let mut timeouts = timeouts(world, displayed_time, |role| role == NodeRole::Follower || role.in_election());
        // Skip the candidates on a side without a quorum, because they retry forever.
        timeouts.retain(|(node, _)| match cluster.nodes[node.index()].status {
            Status::Asks => cluster.side(*node).enough,
            status => status == Status::Follows,
        });
        let is_vote_request_or_vote = |purpose| matches!(purpose, Purpose::AskToLead | Purpose::Support);
        let is_voting = || sample(world).any(|message| is_vote_request_or_vote(message.contents.purpose));
        let are_fixed = !world.scenario().settings.contains(&growing_timeouts::ENABLED);
        if timeouts.is_empty() || (are_fixed && is_voting()) {
            return;
        }
        for &(node, left) in &timeouts {
            let side = cluster.side(node);
            let mut rivals = timeouts.iter().filter(|(other, _)| *other != node && side.nodes.contains(*other));
            let has_quorum = side.enough;
            let is_first = has_quorum && rivals.all(|(_, other_left)| *other_left > left);
            self.add(node, Some(Fact::Timeout { left, is_first }));
        }
    }

    /// Adds the remaining time of each lease, and any unusual clock rate or offset.
    fn add_leases_and_clocks(&mut self, world: &World, displayed_time: u64) {
        let default_drift = default_network(Model::PartiallySynchronous).drift_ppm;
        let skews = world.account().faults().filter(|(_, fault)| fault.kind == EventKind::Skew);
        let skewed_nodes: NodeSet = skews.map(|(_, fault)| fault.node).collect();
        let now = displayed_time.max(world.now());
        for node in world.up().iter() {
            let Some((local, ppm)) = world.clock(node, now) else { continue };
            // A lease ends by the node's own clock, so convert its remaining time to true time.
            let rate = (NOMINAL_RATE + i64::from(ppm)).max(1) as u64;
            let lease = |until: u64| Fact::Lease(until.saturating_sub(local) * NOMINAL_RATE as u64 / rate);
            self.add(node, world.cluster().lease_until(node).map(lease));
            let offset = local as i64 - now as i64;
            if ppm.unsigned_abs() > default_drift {
                self.add(node, Some(Fact::ClockRate(ppm)));
            } else if skewed_nodes.contains(node) && offset.abs() >= MIN_OFFSET_US {
                self.add(node, Some(Fact::ClockOffset(offset)));
            }
        }
    }

    fn add_cuts(&mut self, cluster: &Cluster) {
        for node in &cluster.nodes {
            let others = NodeSet::all(cluster.nodes.len()).difference(cluster.side(node.id).nodes);
            self.add(node.id, (!others.is_empty()).then_some(Fact::CutOff(others)));
            self.add(node.id, node.reaches.map(Fact::Reaches));
        }
    }

    /// Returns whether there is no partition, exactly one node leads, and all nodes are in the leader's epoch.
    fn has_one_leadership(&self, cluster: &Cluster) -> bool {
        let [leader] = cluster.leaders()[..] else { return false };
        let is_other_epoch = |fact: &Fact| matches!(fact, Fact::Epoch(epoch) if *epoch != leader.epoch);
        !cluster.divided() && !self.facts.iter().flatten().any(is_other_epoch)
    }
}

/// Returns whether the recent entries span several epochs, or an uncommitted entry is older than the leader's epoch.
///
/// This must not depend on which entries are visible: showing epochs makes fewer entries fit, which would be circular.
fn entry_epochs_differ(world: &World, cluster: &Cluster) -> bool {
    let nodes = world.cluster();
    let logs = || world.up().iter().filter_map(|node| Some((node, nodes.summary(node)?)));
    let epoch = |node, index| Some(nodes.log_entry(node, index)?.epoch).filter(|epoch| *epoch > 0);
    let newest = logs().filter_map(|(node, log)| epoch(node, log.last)).max().unwrap_or(0);
    let leader_epoch = cluster.leaders().first().map_or(0, |leader| leader.epoch);
    logs().any(|(node, log)| {
        let oldest_recent = log.last.saturating_sub(RECENT_ENTRIES).max(log.first);
        let last_committed = world.max_delivered_index();
        let first_uncommitted = last_committed + 1;
        epoch(node, oldest_recent).is_some_and(|entry_epoch| entry_epoch < newest)
            || epoch(node, first_uncommitted).is_some_and(|entry_epoch| entry_epoch < leader_epoch)
    })
}
