//! The nodes, a row for each, and the sides of a divided network.

use crate::perspective::{LastSeen, Perspective};
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeRole, NodeSet, Problem};
use consensus_engine::scenario::{Scenario, Verb};
use consensus_engine::simulation::{EventKind, World};

/// What a node does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It starts in the first events of the run.
    NotStarted,
    Follows,
    /// It is a candidate, or takes part in an election.
    Asks,
    Leads,
    Paused,
    /// It has restarted and asks the others what it has forgotten.
    Recovers,
    Crashed,
}

/// A node.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub id: NodeId,
    pub status: Status,
    /// The role in the words of the paper; empty if the node is not up.
    pub role: &'static str,
    /// The term, ballot, epoch or view.
    pub epoch: u64,
    /// The delay that is added to each of its messages, ms.
    pub slow_ms: u64,
    /// Whether it has restarted and does not know yet which of its entries are committed.
    pub restarted: bool,
    /// The age of what is known about it.
    pub last_seen: LastSeen,
    /// The running nodes of its side that it reaches in both directions, if some of its links are cut.
    pub reaches: Option<NodeSet>,
}

impl Node {
    /// Returns whether the node is up. A paused node is up.
    pub fn up(&self) -> bool {
        !matches!(self.status, Status::Crashed | Status::NotStarted)
    }
}

/// Nodes that reach each other.
#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    pub nodes: NodeSet,
    /// How many of them take part: members that are up, not paused and not recovering.
    pub up: usize,
    /// Whether one of these reaches a quorum of them, or is the sequencer.
    pub enough: bool,
}

/// The nodes and the network.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// The nodes in the order of their numbers.
    pub nodes: Vec<Node>,
    /// The sides of the network; a single one if it is whole, or if its cuts do not divide it.
    pub sides: Vec<Side>,
    /// The links that are cut although both nodes are on the same side: from, to.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// How many nodes a decision needs, if that is a fixed number.
    pub need: Option<usize>,
    /// The members, by the last committed change.
    pub members: NodeSet,
    /// The node without which the protocol stops: a fixed sequencer.
    pub needed_node: Option<NodeId>,
    /// Whether a person decides what is delivered.
    pub manual: bool,
    /// Whether steps of the scenario are still to come, in a run that the visitor has not changed.
    pub scripted: bool,
    /// Whether a message is on its way, or can still be sent before the run ends.
    pub sends: bool,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    /// The paper's word for "epoch"; empty if the protocol has none.
    pub epoch_word: &'static str,
}

impl Cluster {
    /// Returns the cluster at the moment `shown`, µs.
    pub fn of(perspective: &Perspective<'_>, shown: u64) -> Cluster {
        let world = perspective.world();
        let all = run::nodes(world);
        let need = needed(world);
        let (sides, cuts) = match perspective.viewer() {
            None => divide(world, need),
            // A node does not know the network.
            Some(_) => (vec![Side { nodes: all.clone().collect(), up: 0, enough: true }], Vec::new()),
        };
        let mut nodes: Vec<Node> = all.map(|id| node(perspective, id, shown)).collect();
        for (from, to) in &cuts {
            for (node, other) in [(from, to), (to, from)] {
                let side = sides.iter().find(|side| side.nodes.contains(*node)).map(|side| side.nodes);
                let others = side.unwrap_or_default().difference(NodeSet::of(*node));
                nodes[node.index()].reaches.get_or_insert(others).remove(*other);
            }
        }
        let up: NodeSet = nodes.iter().filter(|node| node.up()).map(|node| node.id).collect();
        nodes.iter_mut().for_each(|node| node.reaches = node.reaches.map(|reached| reached.intersection(up)));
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

    /// Returns the nodes in the order of the rows: side by side.
    pub fn rows(&self) -> impl Iterator<Item = NodeId> {
        self.sides.iter().flat_map(|side| side.nodes.iter())
    }

    /// Returns whether the network is divided into sides that do not reach each other.
    pub fn divided(&self) -> bool {
        self.sides.len() > 1
    }

    /// Returns the nodes that lead, the one of the highest epoch first.
    pub fn leaders(&self) -> Vec<&Node> {
        let mut leaders: Vec<&Node> = self.nodes.iter().filter(|node| node.status == Status::Leads).collect();
        leaders.sort_by_key(|node| std::cmp::Reverse(node.epoch));
        leaders
    }

    /// Returns whether a node leads an older epoch than another one does.
    #[doc(hidden)]
    pub fn is_outdated(&self, node: &Node) -> bool {
        node.status == Status::Leads && self.leaders().first().is_some_and(|newest| node.epoch < newest.epoch)
    }

    /// Returns whether the epoch of a node is worth showing: there has been more than one, and the node leads or is not in
    /// the leader's epoch.
    pub fn shows_epoch(&self, node: &Node) -> bool {
        let newest = self.leaders().first().map(|leader| leader.epoch);
        node.up()
            && !self.epoch_word.is_empty()
            && node.epoch > 1
            && (node.status == Status::Leads || Some(node.epoch) != newest)
    }

    /// Returns whether all nodes have the same role, so that none of them will ever lead.
    #[doc(hidden)]
    pub fn has_no_roles(&self) -> bool {
        self.nodes.iter().all(|node| ["", "node"].contains(&node.role))
    }

    /// Returns the side of a node.
    pub fn side(&self, node: NodeId) -> &Side {
        self.sides.iter().find(|side| side.nodes.contains(node)).unwrap_or(&self.sides[0])
    }

    /// Returns the crashed nodes.
    pub fn crashed(&self) -> NodeSet {
        self.nodes.iter().filter(|node| node.status == Status::Crashed).map(|node| node.id).collect()
    }

    /// Returns the verb that divides the network below the first `rows` rows.
    pub fn cut_below(&self, rows: usize) -> Verb {
        let above: NodeSet = self.rows().take(rows).collect();
        let below: NodeSet = self.rows().skip(rows).collect();
        Verb::Partition { groups: vec![above, below] }
    }
}

fn node(perspective: &Perspective<'_>, id: NodeId, shown: u64) -> Node {
    let world = perspective.world();
    let summary = perspective.at(id).and_then(|world| world.cluster().summary(id));
    let role = perspective.at(id).and_then(|world| world.cluster().role(id));
    // A node cannot see what has become of another one: it shows what it knows.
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
    Node {
        id,
        status,
        role: match &summary {
            Some(summary) if summary.leads => world.scenario().protocol.leader_word(),
            Some(summary) => summary.role,
            None => "",
        },
        epoch: summary.as_ref().map_or(0, |summary| summary.epoch),
        // A message to itself is slowed down twice.
        slow_ms: if perspective.viewer().is_none() { world.network().slowness(id, id) / 2000 } else { 0 },
        restarted: summary.as_ref().is_some_and(|summary| summary.last > 0 && summary.committed == 0)
            && world.frontier() > 1
            && run::faults(world).any(|(_, fault)| fault.node == id && fault.kind == EventKind::Crash),
        last_seen: perspective.last_seen(id, shown),
        reaches: None,
    }
}

/// Returns how many nodes a decision needs.
pub(crate) fn needed(world: &World) -> Option<usize> {
    let Scenario { protocol, settings, .. } = &**world.scenario();
    // A broadcast counts no quorum, and a program does not say whether it does.
    if protocol.problem == Problem::Broadcast || crate::state::origin::is_script(protocol) {
        return None;
    }
    protocol.quorum(world.members().len(), settings)
}

/// Returns the sides of the network, and the cut links within a side.
///
/// The network is divided only if "reaches, in at least one direction" has several classes. A node that still hears another
/// one is on its side.
fn divide(world: &World, need: Option<usize>) -> (Vec<Side>, Vec<(NodeId, NodeId)>) {
    let network = world.network();
    let all = run::nodes(world);
    let mut sides: Vec<NodeSet> = Vec::new();
    for start in all.clone() {
        if sides.iter().any(|side| side.contains(start)) {
            continue;
        }
        let mut side = NodeSet::of(start);
        let mut reached = vec![start];
        while let Some(node) = reached.pop() {
            for other in all.clone() {
                let linked = !network.blocked(node, other) || !network.blocked(other, node);
                if linked && side.insert(other) {
                    reached.push(other);
                }
            }
        }
        sides.push(side);
    }
    let same = |a: NodeId, b: NodeId| sides.iter().any(|side| side.contains(a) && side.contains(b));
    let pairs = all.clone().flat_map(|from| all.clone().map(move |to| (from, to)));
    let cuts = pairs.filter(|&(from, to)| same(from, to) && network.blocked(from, to)).collect();
    let sides = sides.iter().map(|&nodes| {
        let taking_part = nodes.intersection(run::taking_part(world));
        let enough = match (need, world.needed_node()) {
            (Some(need), _) => world.largest_neighborhood(taking_part).len() >= need,
            (None, Some(node)) => taking_part.contains(node),
            (None, None) => true,
        };
        Side { nodes, up: taking_part.len(), enough }
    });
    (sides.collect(), cuts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::Links;
    use consensus_engine::session::Session;

    fn after(verbs: &[Verb]) -> Cluster {
        // On links that keep order, a cut in one direction stops the acknowledgements of the other one, too.
        let mut scenario = setup::opening();
        scenario.network.links = Links::AnyOrder;
        let mut session = Session::new(scenario).unwrap();
        session.play(setup::OPENING_US, 100_000);
        assert!(verbs.iter().all(|verb| session.perform(verb.clone())));
        Cluster::of(&Perspective::everything(session.world()), session.world().now())
    }

    fn set(nodes: &[u8]) -> NodeSet {
        nodes.iter().map(|node| NodeId(*node)).collect()
    }

    #[test]
    fn a_partition_sorts_the_rows_by_side() {
        let cluster = after(&[Verb::Partition { groups: vec![set(&[0, 2, 4]), set(&[1, 3])] }]);
        let sides: Vec<_> = cluster.sides.iter().map(|side| (side.nodes, side.up, side.enough)).collect();
        assert_eq!(sides, [(set(&[0, 2, 4]), 3, true), (set(&[1, 3]), 2, false)]);
        assert_eq!(cluster.rows().map(|node| node.0).collect::<Vec<_>>(), [0, 2, 4, 1, 3]);
        assert!(cluster.cuts.is_empty());
    }

    #[test]
    fn a_cut_in_one_direction_does_not_divide_the_network() {
        let cluster = after(&[Verb::Cut { from: NodeId(0), to: NodeId(1) }]);
        assert_eq!(cluster.sides.len(), 1);
        assert_eq!(cluster.cuts, [(NodeId(0), NodeId(1))]);
    }

    #[test]
    fn nodes_that_reach_a_third_one_only_stay_on_its_side() {
        let cut = |from, to| Verb::Cut { from: NodeId(from), to: NodeId(to) };
        let cluster = after(&[cut(0, 1), cut(1, 0)]);
        assert_eq!(cluster.sides.len(), 1, "both reach n2");
        assert_eq!(cluster.cuts.len(), 2);
        assert_eq!(cluster.nodes[0].reaches, Some(set(&[2, 3, 4])));
        assert_eq!(cluster.nodes[2].reaches, None);
    }

    #[test]
    fn a_cut_between_two_rows_separates_what_is_above_from_what_is_below() {
        let cluster = after(&[]);
        assert_eq!(cluster.cut_below(2), Verb::Partition { groups: vec![set(&[0, 1]), set(&[2, 3, 4])] });
        assert_eq!(cluster.leaders().len(), 1);
        assert_eq!(cluster.need, Some(3));
    }

    #[test]
    fn crashed_nodes_do_not_count_as_up() {
        let cluster = after(&[Verb::Crash { node: NodeId(1) }, Verb::Crash { node: NodeId(3) }]);
        assert_eq!(cluster.crashed(), set(&[1, 3]));
        assert_eq!((cluster.sides[0].up, cluster.sides[0].enough), (3, true));
    }
}
