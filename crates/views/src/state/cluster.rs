//! A snapshot of the cluster for display: the status of each node, and how the network is partitioned.
//!
//! The page shows one row per node, grouped by *side*: a connected component of the network. A snapshot is taken from a
//! [`Perspective`], which is either global or limited to what one node knows.

use crate::perspective::{LastSeen, Perspective};
use crate::state::run;
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet, Problem};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{EventKind, World};
use consensus_simulation::sorting::CompactSort;

const MICROS_PER_MS: u64 = 1000;
/// The role of a node that has won an election, but does not lead yet.
const ELECTED: &str = "elected";

/// The status of a node, in terms that apply to every protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It starts in the first events of the run.
    NotStarted,
    Follows,
    /// It is a candidate, or takes part in an election.
    Asks,
    Leads,
    Paused,
    /// It has restarted, and is fetching its lost state from the other nodes.
    Recovers,
    Crashed,
}

/// The displayed state of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub id: NodeId,
    pub status: Status,
    /// The role as the protocol's paper names it; empty if the node is not up.
    pub role: &'static str,
    /// The term, ballot, epoch or view.
    pub epoch: u64,
    /// The delay that is added to each of its messages, in ms.
    pub slow_ms: u64,
    /// Whether it has restarted and does not know yet which of its entries are committed.
    pub restarted: bool,
    /// How old the viewing node's information about this node is.
    pub last_seen: LastSeen,
    /// The running nodes of its side that it reaches in both directions, if some of its links are cut.
    pub reaches: Option<NodeSet>,
}

impl Node {
    /// Returns whether the node has won an election, and must bring a quorum up to date before it leads.
    pub fn is_leader_elect(&self) -> bool {
        self.status == Status::Follows && self.role == ELECTED
    }

    /// Returns whether the node is up. A paused node is up.
    pub fn up(&self) -> bool {
        !matches!(self.status, Status::Crashed | Status::NotStarted)
    }
}

/// A connected component of the network, such as one side of a partition.
#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    pub nodes: NodeSet,
    /// The number of active nodes: members that are up, not paused and not recovering.
    pub up: usize,
    /// Whether the side can make progress: an active node reaches a quorum, or is the sequencer.
    pub enough: bool,
}

/// The state of all nodes and of the network at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// The nodes, indexed by id.
    pub nodes: Vec<Node>,
    /// The connected components of the network. There is only one unless the network is partitioned.
    pub sides: Vec<Side>,
    /// The links that are cut although both nodes are on the same side: from, to.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// The quorum size, if the protocol has a fixed one.
    pub need: Option<usize>,
    /// The members according to the last committed configuration change.
    pub(crate) members: NodeSet,
    /// The node without which the protocol stops: a fixed sequencer.
    pub needed_node: Option<NodeId>,
    /// Whether the user delivers the messages manually.
    pub manual: bool,
    /// Whether the scenario's script has steps left, and the user has not intervened.
    pub scripted: bool,
    /// Whether a message is in flight, or can still be sent before the run ends.
    pub sends: bool,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    /// The paper's word for "epoch"; empty if the protocol has none.
    pub epoch_word: &'static str,
}

impl Cluster {
    /// Takes a snapshot at the displayed time `shown`, in µs.
    pub fn of(perspective: &Perspective<'_>, shown: u64) -> Cluster {
        let world = perspective.world();
        let all = run::nodes(world);
        let need = quorum_size(world);
        let (sides, cuts) = match perspective.viewer() {
            None => sides_and_cuts(world, need),
            // A node cannot observe which links are cut.
            Some(_) => (vec![Side { nodes: all.clone().collect(), up: 0, enough: true }], Vec::new()),
        };
        let mut nodes: Vec<Node> = all.map(|id| node_snapshot(perspective, id, shown)).collect();
        set_reachable_peers(&mut nodes, &sides, &cuts);
        Cluster {
            nodes,
            sides,
            cuts,
            need,
            members: world.members(),
            needed_node: world.needed_node(),
            manual: world.network().manual() && !world.network().adversarial(),
            scripted: world.scripted() && world.interventions().is_empty(),
            sends: world.ended().is_none() || world.in_flight().next().is_some(),
            perspective: perspective.viewer(),
            epoch_word: world.scenario().protocol.epoch_word.unwrap_or_default(),
        }
    }

    /// Returns the nodes in display order, grouped by side.
    pub fn rows(&self) -> impl Iterator<Item = NodeId> {
        self.sides.iter().flat_map(|side| side.nodes.iter())
    }

    /// Returns whether the network is divided into sides that do not reach each other.
    pub fn divided(&self) -> bool {
        self.sides.len() > 1
    }

    /// Returns the nodes that consider themselves leader, highest epoch first.
    pub fn leaders(&self) -> Vec<&Node> {
        let mut leaders: Vec<&Node> = self.nodes.iter().filter(|node| node.status == Status::Leads).collect();
        leaders.compact_sort_by_key(|node| std::cmp::Reverse(node.epoch));
        leaders
    }

    /// Returns whether `node` is a stale leader, because another node leads a higher epoch.
    pub fn is_outdated(&self, node: &Node) -> bool {
        node.status == Status::Leads && self.leaders().first().is_some_and(|newest| node.epoch < newest.epoch)
    }

    /// Returns whether the epoch of a node is worth showing: there has been more than one, and the node leads or is not
    /// in the leader's epoch.
    pub fn shows_epoch(&self, node: &Node) -> bool {
        let newest = self.leaders().first().map(|leader| leader.epoch);
        node.up()
            && !self.epoch_word.is_empty()
            && node.epoch > 1
            && (node.status == Status::Leads || Some(node.epoch) != newest)
    }

    /// Returns whether all nodes have the same role, so that none of them will ever lead.
    pub fn has_no_roles(&self) -> bool {
        // Leaderless protocols call every node "node", and a node that is down has no role.
        self.nodes.iter().all(|node| ["", "node"].contains(&node.role))
    }

    /// Returns whether a node runs without being a member. A single node's perspective does not reveal that.
    pub fn is_spare(&self, node: NodeId) -> bool {
        self.perspective.is_none() && !self.members.contains(node)
    }

    /// Returns the side of a node.
    pub fn side(&self, node: NodeId) -> &Side {
        self.sides.iter().find(|side| side.nodes.contains(node)).unwrap_or(&self.sides[0])
    }

    /// Returns the crashed nodes.
    pub fn crashed(&self) -> NodeSet {
        self.nodes.iter().filter(|node| node.status == Status::Crashed).map(|node| node.id).collect()
    }
}

/// Sets [`Node::reaches`] for the sender of each cut link.
fn set_reachable_peers(nodes: &mut [Node], sides: &[Side], cuts: &[(NodeId, NodeId)]) {
    for &(from, to) in cuts {
        let side = sides.iter().find(|side| side.nodes.contains(from)).map(|side| side.nodes);
        let peers = side.unwrap_or_default().without(from);
        nodes[from.index()].reaches.get_or_insert(peers).remove(to);
    }
    let up: NodeSet = nodes.iter().filter(|node| node.up()).map(|node| node.id).collect();
    for node in nodes {
        node.reaches = node.reaches.map(|peers| peers.intersection(up));
    }
}

fn node_snapshot(perspective: &Perspective<'_>, id: NodeId, shown: u64) -> Node {
    let world = perspective.world();
    let summary = perspective.at(id).and_then(|world| world.cluster().summary(id));
    let role = perspective.at(id).and_then(|world| world.cluster().role(id));
    // A node cannot observe that a peer has crashed or paused, so it sees the peer's last known state.
    let visible = perspective.viewer().is_none_or(|viewer| viewer == id);
    let status = match &summary {
        None if !visible => Status::Follows,
        None if !world.started(id) => Status::NotStarted,
        None => Status::Crashed,
        Some(_) if visible && world.paused(id) => Status::Paused,
        Some(_) if visible && world.cluster().recovering(id) => Status::Recovers,
        Some(summary) if summary.leads => Status::Leads,
        Some(_) if role.is_some_and(NodeRole::in_election) => Status::Asks,
        Some(_) => Status::Follows,
    };
    // A link's extra delay is the sum over both of its ends, so the loopback link counts this node twice.
    let slow_us = if perspective.viewer().is_none() { world.network().slowness(id, id) / 2 } else { 0 };
    Node {
        id,
        status,
        role: match &summary {
            Some(summary) if summary.leads => world.scenario().protocol.leader_word(),
            Some(_) if role == Some(NodeRole::ProspectiveLeader) => ELECTED,
            Some(summary) => summary.role,
            None => "",
        },
        epoch: summary.as_ref().map_or(0, |summary| summary.epoch),
        slow_ms: slow_us / MICROS_PER_MS,
        // A restart resets the commit index: the node has entries and no commits, although the cluster has commits.
        restarted: summary.as_ref().is_some_and(|summary| summary.last > 0 && summary.committed == 0)
            && world.max_delivered_index() > 1
            && world.account().faults().any(|(_, fault)| fault.node == id && fault.kind == EventKind::Crash),
        last_seen: perspective.last_seen(id, shown),
        reaches: None,
    }
}

/// Returns the quorum size, or `None` if the protocol has no known one.
pub fn quorum_size(world: &World) -> Option<usize> {
    let Scenario { protocol, settings, .. } = &**world.scenario();
    // Broadcasts have no quorums, and user-written protocols do not declare theirs.
    if protocol.problem == Problem::Broadcast || crate::state::origin::is_javascript(protocol) {
        return None;
    }
    protocol.quorum(world.members().len(), settings)
}

/// Returns the connected components of the network. A link connects two nodes if it works in at least one direction.
fn connected_components(world: &World) -> Vec<NodeSet> {
    let network = world.network();
    let all = run::nodes(world);
    let mut sides: Vec<NodeSet> = Vec::new();
    for start in all.clone() {
        if sides.iter().any(|side| side.contains(start)) {
            continue;
        }
        let mut side = NodeSet::of(start);
        let mut to_visit = vec![start];
        while let Some(node) = to_visit.pop() {
            for other in all.clone() {
                let linked = !network.blocked(node, other) || !network.blocked(other, node);
                if linked && side.insert(other) {
                    to_visit.push(other);
                }
            }
        }
        sides.push(side);
    }
    sides
}

/// Returns the sides of the network, and the cut links within a side.
fn sides_and_cuts(world: &World, quorum: Option<usize>) -> (Vec<Side>, Vec<(NodeId, NodeId)>) {
    let sides = connected_components(world);
    let on_same_side = |a: NodeId, b: NodeId| sides.iter().any(|side| side.contains(a) && side.contains(b));
    let links = run::nodes(world).flat_map(|from| run::nodes(world).map(move |to| (from, to)));
    let cuts = links.filter(|&(from, to)| on_same_side(from, to) && world.network().blocked(from, to)).collect();
    let sides = sides.iter().map(|&nodes| {
        let active = nodes.intersection(world.voters());
        let enough = match (quorum, world.needed_node()) {
            (Some(quorum), _) => world.largest_neighborhood(active).len() >= quorum,
            (None, Some(node)) => active.contains(node),
            (None, None) => true,
        };
        Side { nodes, up: active.len(), enough }
    });
    (sides.collect(), cuts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::{Links, Verb};

    fn cluster_after(verbs: &[Verb]) -> Cluster {
        // On links that keep order, a cut in one direction stops the acknowledgements of the other one, too.
        let mut scenario = setup::opening();
        scenario.network.links = Links::AnyOrder;
        let mut session = Session::try_new(scenario).unwrap();
        session.play(setup::OPENING_US, 100_000);
        assert!(verbs.iter().all(|verb| session.perform(verb.clone())));
        Cluster::of(&Perspective::everything(session.world()), session.world().now())
    }

    fn set(nodes: &[u8]) -> NodeSet {
        nodes.iter().map(|node| NodeId(*node)).collect()
    }

    #[test]
    fn a_partition_sorts_the_rows_by_side() {
        let cluster = cluster_after(&[Verb::Partition { groups: vec![set(&[0, 2, 4]), set(&[1, 3])] }]);
        let sides: Vec<_> = cluster.sides.iter().map(|side| (side.nodes, side.up, side.enough)).collect();
        assert_eq!(sides, [(set(&[0, 2, 4]), 3, true), (set(&[1, 3]), 2, false)]);
        assert_eq!(cluster.rows().map(|node| node.0).collect::<Vec<_>>(), [0, 2, 4, 1, 3]);
        assert!(cluster.cuts.is_empty());
    }

    #[test]
    fn a_cut_in_one_direction_does_not_divide_the_network() {
        let cluster = cluster_after(&[Verb::Cut { from: NodeId(0), to: NodeId(1) }]);
        assert_eq!(cluster.sides.len(), 1);
        assert_eq!(cluster.cuts, [(NodeId(0), NodeId(1))]);
    }

    #[test]
    fn nodes_that_reach_a_third_one_only_stay_on_its_side() {
        let cut = |from, to| Verb::Cut { from: NodeId(from), to: NodeId(to) };
        let cluster = cluster_after(&[cut(0, 1), cut(1, 0)]);
        assert_eq!(cluster.sides.len(), 1, "both reach n2");
        assert_eq!(cluster.cuts.len(), 2);
        assert_eq!(cluster.nodes[0].reaches, Some(set(&[2, 3, 4])));
        assert_eq!(cluster.nodes[2].reaches, None);
    }

    #[test]
    fn a_healthy_cluster_has_one_leader_and_needs_a_majority() {
        let cluster = cluster_after(&[]);
        assert_eq!(cluster.leaders().len(), 1);
        assert_eq!(cluster.need, Some(3));
    }

    #[test]
    fn crashed_nodes_do_not_count_as_up() {
        let cluster = cluster_after(&[Verb::Crash { node: NodeId(1) }, Verb::Crash { node: NodeId(3) }]);
        assert_eq!(cluster.crashed(), set(&[1, 3]));
        assert_eq!((cluster.sides[0].up, cluster.sides[0].enough), (3, true));
    }
}
