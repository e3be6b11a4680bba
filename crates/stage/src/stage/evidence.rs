//! What a question or a sentence about one moment can rest on: terms, votes, timers, leases, clocks and cut links. The stage,
//! the figure of the rows and the names for screen readers all take it from here.

use super::words;
use crate::english::{nodes, short_seconds};
use crate::state::cluster::{Cluster, Node, Status};
use crate::state::elections::timeouts;
use crate::state::flights::flights;
use crate::state::origin::may_be_leaderless;
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeRole, NodeSet, Purpose};
use consensus_engine::scenario::{Model, Scheduler, default_network};
use consensus_engine::simulation::{EventKind, World};

/// The rate of a clock that runs true, in parts per million.
const TRUE_RATE: i64 = 1_000_000;
/// How far from the end of a log the epochs of entries are compared.
const RECENT: u64 = 12;

/// One fact about a node. Durations are in µs of true time, so those of different nodes can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fact {
    /// Its term, ballot, epoch or view. For a crashed node, it is the one on its disk.
    Epoch(u64),
    /// The other node that has its vote, in an epoch that has not committed anything yet.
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
#[non_exhaustive]
pub struct Evidence {
    /// By node.
    facts: Vec<Vec<Fact>>,
    /// The paper's word for "epoch"; empty unless the protocol is a log that has epochs.
    pub epoch_word: &'static str,
    /// Whether the stage shows the epoch of every node. It does not while all nodes follow one leader.
    pub shows_node_epochs: bool,
    /// Whether the stage shows the epoch of every entry. It does not while the epochs tell no entries apart.
    pub shows_entry_epochs: bool,
}

impl Evidence {
    /// Returns the facts at the moment `shown`, µs. A single node's perspective has only the epochs that the node knows.
    pub fn of(world: &World, cluster: &Cluster, shown: u64) -> Evidence {
        let epoch_word = if run::is_log(world) { cluster.epoch_word } else { "" };
        let elects = !epoch_word.is_empty() && !may_be_leaderless(world);
        let epoch = |node: &Node| (node.up() && !epoch_word.is_empty()).then_some(Fact::Epoch(node.epoch));
        let facts = cluster.nodes.iter().map(|node| Vec::from_iter(epoch(node))).collect();
        let mut evidence = Evidence { facts, epoch_word, ..Evidence::default() };
        if cluster.perspective.is_none() {
            if elects {
                evidence.add_disks_and_votes(world, cluster);
                evidence.add_timeouts(world, cluster, shown);
                evidence.add_leases_and_clocks(world, shown);
            }
            evidence.add_cuts(cluster);
        }
        let is_by_hand = cluster.manual || world.scenario().network.scheduler == Scheduler::Manual;
        evidence.shows_node_epochs = elects && (is_by_hand || !evidence.has_one_leadership(cluster));
        evidence.shows_entry_epochs =
            elects && (is_by_hand || cluster.perspective.is_none() && entries_differ(world, cluster));
        evidence
    }

    /// Shows all epochs if the words beside the stage, such as a question, speak of them.
    pub fn support(&mut self, text: &str) {
        let is_epoch = |word: &str| word.strip_suffix('s').unwrap_or(word).eq_ignore_ascii_case(self.epoch_word);
        if !self.epoch_word.is_empty() && text.split(|letter: char| !letter.is_alphabetic()).any(is_epoch) {
            (self.shows_node_epochs, self.shows_entry_epochs) = (true, true);
        }
    }

    /// Returns the facts about a node.
    pub fn facts(&self, node: NodeId) -> &[Fact] {
        self.facts.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// Returns the epoch that a crashed node has on its disk.
    #[doc(hidden)]
    pub fn epoch_on_disk(&self, node: &Node) -> Option<u64> {
        self.facts(node.id).iter().find_map(|fact| match fact {
            Fact::Epoch(epoch) if !node.up() => Some(*epoch),
            _ => None,
        })
    }

    /// Returns a fact in the few words that have room beside a node.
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
            Fact::ClockOffset(by) => {
                format!("clock {} {}", short_seconds(by.unsigned_abs()), if by > 0 { "ahead" } else { "behind" })
            }
            Fact::CutOff(others) => format!("cut off from {}", nodes(others)),
            Fact::Reaches(reached) => words::reaches(reached),
        }
    }

    /// Returns a node in words, with those of its facts that are `wanted`: "n0, term 1, times out first, in 144 ms".
    pub fn describe(&self, node: &Node, wanted: impl Fn(Fact) -> bool) -> String {
        let full = |fact: Fact| match fact {
            Fact::Epoch(_) if !node.up() => format!("{} on disk", self.brief(fact)),
            Fact::Timeout { left, is_first: true } => format!("times out first, in {} ms", left / 1000),
            _ => self.brief(fact),
        };
        let facts = self.facts(node.id).iter().copied().filter(|fact| wanted(*fact)).map(full);
        Vec::from_iter([words::node(node, "")].into_iter().chain(facts)).join(", ")
    }

    /// Returns a sentence for the facts that have no room beside their node, or `None` if there are none.
    #[doc(hidden)]
    pub fn footnote(&self, node: NodeId, facts: &[Fact]) -> Option<String> {
        let words: Vec<String> = facts.iter().map(|fact| self.brief(*fact)).collect();
        (!words.is_empty()).then(|| format!("{node}: {}.", words.join(", ")))
    }

    fn add(&mut self, node: NodeId, fact: Option<Fact>) {
        self.facts[node.index()].extend(fact);
    }

    fn add_disks_and_votes(&mut self, world: &World, cluster: &Cluster) {
        let nodes = world.cluster();
        let committed_in = |node| Some(nodes.log_entry(node, nodes.summary(node)?.committed)?.epoch);
        let settled = world.up().iter().filter_map(committed_in).max().unwrap_or(0);
        for node in &cluster.nodes {
            let on_disk = run::epoch_on_disk(world, node.id);
            self.add(node.id, on_disk.map(|(epoch, _)| Fact::Epoch(epoch)));
            let (epoch, vote) = on_disk.unwrap_or((node.epoch, nodes.voted_for(node.id)));
            self.add(node.id, vote.filter(|candidate| *candidate != node.id && epoch > settled).map(Fact::Vote));
        }
    }

    /// Adds the timers of the nodes without a leader, unless an election is under way.
    fn add_timeouts(&mut self, world: &World, cluster: &Cluster, shown: u64) {
        let mut timeouts = timeouts(world, shown, |role| role == NodeRole::Follower || role.in_election());
        // On a side without a quorum, candidates try again and again.
        timeouts.retain(|(node, _)| match cluster.nodes[node.index()].status {
            Status::Asks => cluster.side(*node).enough,
            status => status == Status::Follows,
        });
        let elects = |purpose| matches!(purpose, Purpose::AskToLead | Purpose::Support);
        if timeouts.is_empty() || flights(world).any(|message| elects(message.contents.purpose)) {
            return;
        }
        for &(node, left) in &timeouts {
            let side = cluster.side(node);
            let is_later = |(other, own): &(NodeId, u64)| *other == node || !side.nodes.contains(*other) || *own > left;
            self.add(node, Some(Fact::Timeout { left, is_first: side.enough && timeouts.iter().all(is_later) }));
        }
    }

    fn add_leases_and_clocks(&mut self, world: &World, shown: u64) {
        let usual_drift = default_network(Model::PartiallySynchronous).drift_ppm;
        let skews = run::faults(world).filter(|(_, fault)| fault.kind == EventKind::Skew);
        let changed: NodeSet = skews.map(|(_, fault)| fault.node).collect();
        let now = shown.max(world.now());
        for node in world.up().iter() {
            let Some((local, ppm)) = world.clock(node, now) else { continue };
            let rate = (TRUE_RATE + i64::from(ppm)).max(1) as u64;
            let lease = |until: u64| Fact::Lease(until.saturating_sub(local) * TRUE_RATE as u64 / rate);
            self.add(node, world.cluster().lease_until(node).map(lease));
            let offset = local as i64 - now as i64;
            let rate = (ppm.unsigned_abs() > usual_drift).then_some(Fact::ClockRate(ppm));
            let offset = (changed.contains(node) && offset.abs() >= 1000).then_some(Fact::ClockOffset(offset));
            self.add(node, rate.or(offset));
        }
    }

    fn add_cuts(&mut self, cluster: &Cluster) {
        for node in &cluster.nodes {
            let others = NodeSet::all(cluster.nodes.len()).difference(cluster.side(node.id).nodes);
            self.add(node.id, (!others.is_empty()).then_some(Fact::CutOff(others)));
            self.add(node.id, node.reaches.map(Fact::Reaches));
        }
    }

    /// Returns whether the network is whole, one node leads, and all nodes are in its epoch.
    fn has_one_leadership(&self, cluster: &Cluster) -> bool {
        let [leader] = cluster.leaders()[..] else { return false };
        let is_other = |fact: &Fact| matches!(fact, Fact::Epoch(epoch) if *epoch != leader.epoch);
        !cluster.divided() && !self.facts.iter().flatten().any(is_other)
    }
}

/// Returns whether the recent entries are of several epochs, or an uncommitted one is older than a leader's epoch. The entries in
/// sight must not decide this, because fewer of them fit on a stage that shows their epochs.
fn entries_differ(world: &World, cluster: &Cluster) -> bool {
    let nodes = world.cluster();
    let ends = || world.up().iter().filter_map(|node| Some((node, nodes.summary(node)?)));
    let epoch = |node, position| Some(nodes.log_entry(node, position)?.epoch).filter(|epoch| *epoch > 0);
    let newest = ends().filter_map(|(node, log)| epoch(node, log.last)).max().unwrap_or(0);
    let led = cluster.leaders().first().map_or(0, |leader| leader.epoch);
    ends().any(|(node, log)| {
        epoch(node, log.last.saturating_sub(RECENT).max(log.first)).is_some_and(|own| own < newest)
            || epoch(node, world.frontier() + 1).is_some_and(|own| own < led)
    })
}
