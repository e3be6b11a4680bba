//! Diagnoses a broadcast that lacks a node which it needs, or has gone idle before every node has delivered everything.

use super::{Cause, Diagnosis, is_idle, revive, waits};
use crate::account::{Observation, Rule};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{NodeId, NodeSet, Wait};

/// Finds members that are down or paused, or a blocked link, in a protocol that must hear from every node.
pub(super) fn missing_node(world: &World) -> Option<Diagnosis> {
    let members = world.members();
    let unheard = members.iter().find_map(|to| members.iter().find(|from| world.network().blocked(*from, to)));
    let absent = members.difference(world.running());
    if absent.is_empty() && unheard.is_none() {
        return None;
    }
    let change = unheard.map(|_| Verb::Heal).into_iter().chain(absent.iter().filter_map(|node| revive(world, node)));
    Some(Diagnosis::stuck(Cause::NodeMissing, absent.iter().chain(unheard).collect(), change).with(Rule::NeedsAll))
}

/// Diagnoses a run whose fixed sequencer, `node`, is down, paused or cut off.
pub(super) fn unavailable_sequencer(world: &World, node: NodeId) -> Option<Diagnosis> {
    let cut_off = world.running().difference(world.network().neighbors(node, world.running()));
    let diagnosis = match revive(world, node) {
        Some(resume @ Verb::Resume { .. }) => Diagnosis::stuck(Cause::SequencerPaused, NodeSet::of(node), [resume]),
        Some(restart) => Diagnosis::stuck(Cause::SequencerDown, NodeSet::of(node), [restart]),
        None if cut_off.is_empty() => return None,
        None => Diagnosis::stuck(Cause::SequencerCutOff, cut_off, [Verb::Heal]),
    };
    Some(diagnosis.with(Rule::Sequencer(node)))
}

/// Finds idle nodes that wait for a missing message or, if the protocol guarantees Agreement, have delivered fewer
/// messages than another node.
pub(super) fn stopped(world: &World) -> Option<Diagnosis> {
    if !is_idle(world) {
        return None;
    }
    let running = world.running();
    let mut gaps = Diagnosis::stuck(Cause::MissingMessage, NodeSet::default(), []);
    for (node, wait) in waits(world, running) {
        if let Wait::Gap { from, number } = wait {
            gaps.nodes.insert(node);
            gaps = gaps.with(Observation::AwaitsMessage { node, from, number });
        }
    }
    if !gaps.nodes.is_empty() {
        return Some(gaps.with(Observation::Idle));
    }

    let delivered = |node| world.application(node).position;
    let ahead = running.iter().max_by_key(|node| delivered(*node))?;
    let nodes: NodeSet = running.iter().filter(|node| delivered(*node) < delivered(ahead)).collect();
    if nodes.is_empty() || !world.scenario().protocol.promises.contains(&"Agreement") {
        return None;
    }
    let diagnosis = Diagnosis::stuck(Cause::NothingInFlight, nodes, []);
    Some(diagnosis.with(Observation::Behind { nodes, ahead }).with(Observation::Idle))
}
