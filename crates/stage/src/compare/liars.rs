//! A lying leader in other runs. Another node may lead there, so the lie moves to that node.

use crate::setup;
use consensus_engine::protocol::liars::{FIRST_LIAR, LIE_FROM_MS, Liars, SECOND_FACE};
use consensus_engine::protocol::{NodeId, NodeSet, SettingValue};
use consensus_engine::scenario::condition::NodeState;
use consensus_engine::scenario::{LEADER, Scenario, Verb};
use consensus_engine::session::Session;
use consensus_engine::simulation::Options;

/// Returns the liars of a scenario, if it has any.
pub(super) fn of(scenario: &Scenario) -> Option<Liars> {
    Liars::read(&scenario.setup()).ok().filter(|liars| !liars.nodes.is_empty())
}

/// Returns the node that leads when the liars of a scenario begin, or else next, if it is one of them.
pub(super) fn lying_leader(scenario: &Scenario) -> Option<NodeId> {
    let liars = of(scenario)?;
    leader_from(scenario.clone(), liars.from_us).map(|(leader, _)| leader).filter(|node| liars.nodes.contains(*node))
}

/// Returns the scenario with its own leader in the place of the liar `old`. The other liars and the audiences move along.
/// Each face gets a command at once: a liar answers no client, so all clients of one face may be waiting for ever.
pub(super) fn moved_to_leader(mut scenario: Scenario, old: NodeId) -> Scenario {
    let Some(liars) = of(&scenario) else { return scenario };
    let mut honest = scenario.clone();
    setup::liars::remove(&mut honest);
    let Some((leader, from_us)) = leader_from(honest, liars.from_us) else { return scenario };
    let nodes = scenario.nodes;
    let moved = |node: NodeId| NodeId((node.0 + nodes + leader.0 - old.0) % nodes);
    let first = moved(NodeId(scenario.setup().integer(FIRST_LIAR.name) as u8));
    let second: NodeSet = NodeSet(scenario.setup().integer(SECOND_FACE.name) as u32).iter().map(moved).collect();
    for (setting, value) in
        [(FIRST_LIAR, first.0.into()), (SECOND_FACE, second.0.into()), (LIE_FROM_MS, from_us / 1000)]
    {
        setup::set(&mut scenario, setting.name, SettingValue::Integer(value));
    }
    for value in ["red", "blue"] {
        setup::insert(&mut scenario, from_us + 1000, Verb::Propose { node: leader, value: value.to_owned() });
    }
    scenario.script.iter_mut().for_each(|step| step.optional = true);
    scenario
}

/// Returns the first whole millisecond from `from_us` on at which a node leads, µs, with that node.
fn leader_from(scenario: Scenario, from_us: u64) -> Option<(NodeId, u64)> {
    let mut session = Session::with(scenario, Vec::new(), Options { trace: false, properties: false }).ok()?;
    session.start_nodes();
    let (mut world, mut at) = (session.world().clone(), from_us);
    loop {
        while world.next_at()? < at {
            world.step().then_some(())?;
        }
        if let Ok(leader) = world.node_named(LEADER, NodeState::Up) {
            return Some((leader, at));
        }
        at = (world.next_at()? + 1).next_multiple_of(1000);
    }
}
