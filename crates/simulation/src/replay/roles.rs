//! Records which node led at each fault of a run, and adapts the faults to a cluster of another size.

use crate::scenario::{LEADER, Scenario, Verb};
use crate::simulation::fault_roles::{
    FaultKey, FaultRoles, StepRole, hit_nodes, is_repair, named_nodes, sides, with_nodes,
};
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet};

/// Replaces the role "leader" by an id in the faults that were skipped because no node led, if they or their repairs
/// name other nodes by id. A replay can then bind them like any other fault.
pub(super) fn label_skipped_faults(steps: &mut [StepRole], nodes: u8) {
    for index in 0..steps.len() {
        let verb = &steps[index].verb;
        let named = named_nodes(verb);
        if !named.contains(LEADER) || is_repair(verb) {
            continue;
        }
        let labelled = |label: NodeId| with_nodes(verb, |node| if node == LEADER { label } else { node });
        let mut unnamed = NodeId::all(nodes.into()).filter(|node| !named.contains(*node));
        // The next step with the same key is a repair, and repairs no earlier fault.
        let has_repair = |label: &NodeId| {
            let key = FaultKey::of(&labelled(*label));
            let has_key = |step: &&StepRole| key.is_some() && FaultKey::of(&step.verb) == key;
            steps[index..].iter().find(has_key).is_some_and(|next| is_repair(&next.verb))
                && steps[..index].iter().rfind(has_key).is_none_or(|previous| is_repair(&previous.verb))
        };
        let label = match unnamed.clone().find(has_repair) {
            None if named.len() > 1 => unnamed.next(),
            repaired => repaired,
        };
        if let Some(label) = label {
            steps[index] = StepRole { at_us: steps[index].at_us, verb: labelled(label), leader: Some(label) };
        }
    }
}

/// Translates the faults of a cluster into those of a cluster of another size.
pub(super) struct Resizing {
    old_size: u8,
    new_size: u8,
    /// The ids that take the place of those that the new cluster lacks.
    substitutes: Vec<(NodeId, NodeId)>,
}

impl Resizing {
    pub(super) fn new(source: &Scenario, new_size: u8) -> Resizing {
        let hit = source.script.iter().map(|step| hit_nodes(&step.verb, source.nodes));
        let hit = hit.fold(NodeSet::default(), NodeSet::union);
        let missing = (new_size..source.nodes).map(NodeId).filter(|node| hit.contains(*node));
        let free = NodeId::all(new_size.into()).filter(|node| !hit.contains(*node));
        Resizing { old_size: source.nodes, new_size, substitutes: missing.zip(free).collect() }
    }

    fn node(&self, node: NodeId) -> NodeId {
        self.substitutes.iter().find(|(missing, _)| *missing == node).map_or(node, |(_, substitute)| *substitute)
    }

    /// Returns the step for the new cluster. A partition cuts off as many nodes as before, and is `None` unless the
    /// others remain the largest side.
    pub(super) fn verb(&self, verb: &Verb) -> Option<Verb> {
        let verb = match verb {
            Verb::Partition { groups } if self.old_size != self.new_size => {
                let mut groups = sides(groups, self.old_size);
                groups.pop();
                let rest = usize::from(self.new_size).saturating_sub(groups.iter().map(|side| side.len()).sum());
                groups.iter().all(|side| side.len() < rest).then_some(Verb::Partition { groups })?
            }
            _ => verb.clone(),
        };
        Some(with_nodes(&verb, |node| self.node(node)))
    }

    pub(crate) fn roles(&self, roles: &FaultRoles) -> FaultRoles {
        let steps = roles.steps.iter().filter_map(|role| self.role(role)).collect();
        let byzantine = if self.old_size == self.new_size { roles.byzantine } else { None };
        FaultRoles { steps, byzantine }
    }

    fn role(&self, role: &StepRole) -> Option<StepRole> {
        let is_hit = |leader: &NodeId| hit_nodes(&role.verb, self.old_size).contains(*leader);
        // A leader that the fault spares may have no id in the new cluster, and needs none.
        let leader = if self.old_size > self.new_size { role.leader.filter(is_hit) } else { role.leader };
        let leader = leader.map(|leader| self.node(leader)).filter(|leader| leader.0 < self.new_size);
        Some(StepRole { at_us: role.at_us, verb: self.verb(&role.verb)?, leader })
    }
}

/// Replaces the role `LEADER` in the script with specific nodes, if the protocol has no leader.
///
/// The substitute is the highest-numbered node that is still up and that no step mentions, or else the last node.
/// Node 0 is reserved, because the role "follower" resolves to it when no node leads.
///
/// With five nodes, "crash the leader, crash the leader, restart the leader" becomes "crash n4, crash n3, restart n3".
pub fn substitute_leader(scenario: &mut Scenario) {
    if !matches!(scenario.protocol.model().leadership, LeaderModel::None | LeaderModel::Unknown) {
        return;
    }
    let is_mentioned = |node: NodeId| scenario.script.iter().any(|step| named_nodes(&step.verb).contains(node));
    let substitutes: Vec<NodeId> = (1..scenario.nodes).rev().map(NodeId).filter(|node| !is_mentioned(*node)).collect();
    let last_node = NodeId(scenario.nodes - 1);
    let mut crashed_count = 0_usize;
    for step in &mut scenario.script {
        if matches!(step.verb, Verb::Restart { node: LEADER, .. }) {
            crashed_count = crashed_count.saturating_sub(1);
        }
        let substitute = substitutes.get(crashed_count).copied().unwrap_or(last_node);
        if matches!(step.verb, Verb::Crash { node: LEADER }) {
            crashed_count += 1;
        }
        step.verb = with_nodes(&step.verb, |node| if node == LEADER { substitute } else { node });
    }
}
