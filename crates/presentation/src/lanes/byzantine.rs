//! Carries a Byzantine leader over to another run. A different node may lead there, so the fault has to move to it.
//!
//! The engine calls Byzantine nodes *liars*. Each runs two copies of the protocol (*twins*), and every honest node
//! hears only one of them. The setting `SECOND_FACE` lists the nodes that hear the second twin.

use consensus_engine::session::Session;
use consensus_protocols::protocol::liars::{ByzantineConfig, FIRST_LIAR, LIE_FROM_MS, SECOND_FACE};
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue};
use consensus_simulation::replay::FaultRoles;
use consensus_simulation::scenario::condition::NodeState;
use consensus_simulation::scenario::{LEADER, Scenario, Verb};
use consensus_simulation::simulation::Options;
use consensus_views::setup;

const US_PER_MS: u64 = 1000;

/// Returns the scenario's Byzantine nodes and their start time, or `None` if all nodes are honest.
fn of(scenario: &Scenario) -> Option<ByzantineConfig> {
    ByzantineConfig::read(&scenario.setup()).ok().filter(|byzantine| !byzantine.nodes.is_empty())
}

/// Returns the first node that leads at or after the start of the Byzantine fault, if that node is Byzantine.
pub(super) fn byzantine_leader(scenario: &Scenario) -> Option<NodeId> {
    let byzantine = of(scenario)?;
    let (leader, _) = first_leader_since(scenario.clone(), byzantine.from_us, &FaultRoles::default())?;
    byzantine.nodes.contains(leader).then_some(leader)
}

/// Moves the Byzantine fault from `old_leader` to the node that leads in `scenario`. The other Byzantine nodes and the
/// nodes that hear each twin are rotated by the same offset. The script's faults follow `roles`.
pub(super) fn moved_to_leader(mut scenario: Scenario, old_leader: NodeId, roles: &FaultRoles) -> Scenario {
    let Some(byzantine) = of(&scenario) else { return scenario };
    let mut honest = scenario.clone();
    setup::byzantine::remove(&mut honest);
    let Some((leader, from_us)) = first_leader_since(honest, byzantine.from_us, roles) else { return scenario };
    let nodes = scenario.nodes;
    let rotate = |node: NodeId| NodeId((node.0 + nodes + leader.0 - old_leader.0) % nodes);
    let first_byzantine = rotate(NodeId(scenario.setup().integer(FIRST_LIAR.name) as u8));
    let second_audience: NodeSet =
        NodeSet(scenario.setup().integer(SECOND_FACE.name) as u32).iter().map(rotate).collect();
    for (setting, value) in [
        (FIRST_LIAR, first_byzantine.0.into()),
        (SECOND_FACE, second_audience.0.into()),
        (LIE_FROM_MS, from_us / US_PER_MS),
    ] {
        setup::set(&mut scenario, setting.name, SettingValue::Integer(value));
    }
    // Send each twin a command right away. A Byzantine node answers no client, so all clients of one twin might
    // otherwise be blocked forever.
    for value in ["red", "blue"] {
        setup::insert_step(&mut scenario, from_us + US_PER_MS, Verb::Propose { node: leader, value: value.to_owned() });
    }
    scenario.script.iter_mut().for_each(|step| step.optional = true);
    scenario
}

/// Simulates until the first whole millisecond, at or after `from_us`, at which a node leads. Returns that node and the
/// time in µs, or `None` if the run ends first.
fn first_leader_since(scenario: Scenario, from_us: u64, roles: &FaultRoles) -> Option<(NodeId, u64)> {
    let mut session = Session::with(scenario, Vec::new(), Options { trace: false, properties: false }).ok()?;
    session.start_nodes();
    let mut world = session.world().clone();
    world.follow_roles(roles);
    let mut at = from_us;
    loop {
        while world.next_at()? < at {
            if !world.step() {
                return None;
            }
        }
        if let Ok(leader) = world.node_named(LEADER, NodeState::Up) {
            return Some((leader, at));
        }
        at = (world.next_at()? + 1).next_multiple_of(US_PER_MS);
    }
}
