//! Selects the sentences that the page and a report both say about the present state of a run.

use super::{Fault, Observation, Rule, Sentence, open_outage};
use crate::scenario::Scheduler;
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Problem};

/// Epochs are counted once this many have begun without a delivery.
const MIN_COUNTED_EPOCHS: u64 = 4;

/// Returns the status at the time `now`, µs: the present outage, `observations`, all faults, the nodes that recover,
/// what waits for the user, and then `evidence`.
pub fn status(world: &World, now: u64, observations: Vec<Sentence>, evidence: &[Sentence]) -> Vec<Sentence> {
    let mut all = Vec::new();
    let is_paced = !world.network().manual();
    let outage = open_outage(world, now).filter(|_| is_paced);
    all.extend(outage.map(|outage| Observation::NoCommit(outage.to - outage.from).into()));
    all.extend(observations);
    let epochs = world.epochs_without_delivery();
    let is_undecided = world.scenario().protocol.problem == Problem::Consensus && world.max_delivered_index() == 0;
    if epochs >= MIN_COUNTED_EPOCHS && (outage.is_some() || is_undecided) {
        all.push(Observation::Epochs(epochs).into());
    }
    all.extend(Fault::active(world).into_iter().map(Sentence::Fault));
    let recovering = world.running().difference(world.recovered());
    all.extend((!recovering.is_empty()).then_some(Observation::Recovering(recovering).into()));
    all.extend(manual_steps(world).map(Sentence::from));
    for sentence in evidence {
        if !all.contains(sentence) {
            all.push(sentence.clone());
        }
    }
    all
}

/// Says which messages or timers can continue a run that the user schedules.
fn manual_steps(world: &World) -> Option<Observation> {
    let is_users_turn = world.is_suspended() || !world.scripted();
    if world.network().config().scheduler != Scheduler::Manual || !is_users_turn || !world.accepts_actions() {
        return None;
    }
    let waiting = world.in_flight().filter(|(_, message)| message.held).count();
    if waiting > 0 {
        return Some(Observation::Waiting(waiting));
    }
    let armed: NodeSet = world.running().iter().filter(|node| world.timers(*node).next().is_some()).collect();
    (world.in_flight().next().is_none() && !armed.is_empty()).then_some(Observation::Timers(armed))
}

impl Rule {
    /// Returns [`Rule::TooManyByzantine`] if that is true of a run.
    pub fn too_many_byzantine(world: &World) -> Option<Rule> {
        let tolerated = world.scenario().protocol.tolerated_byzantine_nodes(world.scenario().nodes.into());
        world.too_many_byzantine().map(|_| Rule::TooManyByzantine { tolerated })
    }
}
