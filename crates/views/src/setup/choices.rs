//! Builds the next scenario when the user picks a different protocol, network model or cluster size. Changing one of
//! the three preserves the other two and, where possible, the scripted faults.
//!
//! A scenario's *opening time* (`opens_at_us`) is the simulated time at which playback starts.
//!
//! Each choice starts from the default scenario for the new combination, and copies what still applies from the old
//! scenario. Most then add *late messages*: a period of delays beyond the timeouts, which shows how the network model
//! differs from a synchronous one. Some protocols also get a [prelude].

use super::networks::{
    LateMessages, faults, opens_at, provoke_disagreement, provoke_suspicion, round_down_to_ms, set_late_messages,
};
use super::prelude::{self, with_prelude, with_prelude_on_own_links};
use super::{OPENING_US, Promise, Safety, paced_for_viewing};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Problem, TimingModel};
use consensus_simulation::scenario::{Model, Scenario, Scheduler, Step, Verb, default_model, default_scenario};

/// How long before the first fault playback starts, µs.
pub(super) const BEFORE_FAULT_US: u64 = 100_000;

/// Returns the page's default scenario for a protocol in a network model.
pub fn run_of(protocol: &'static AnyProtocol, model: Model, nodes: u8, seed: u64) -> Scenario {
    with_prelude(with_default_delays(base_scenario(protocol, model, nodes, seed)))
}

/// Returns the scenario of [`run_of`], but skips the steps that may need a simulation: finding the opening time,
/// provoking a disagreement and adding a prelude.
pub fn scenario_in_model(protocol: &'static AnyProtocol, model: Model, nodes: u8, seed: u64) -> Scenario {
    let mut scenario = base_scenario(protocol, model, nodes, seed);
    let late = LateMessages::usual(&scenario);
    set_late_messages(&mut scenario, late);
    scenario
}

/// Returns a scenario for another protocol in the same network.
pub fn with_protocol(scenario: &Scenario, protocol: &'static AnyProtocol) -> Scenario {
    let mut next = base_scenario(protocol, scenario.network.model, scenario.nodes, scenario.seed);
    // A non-random scheduler only makes sense with the script that it was chosen for.
    if scenario.network.scheduler == Scheduler::Random {
        next.network = prelude::network_without_prelude(scenario);
    }
    match with_faults(&next, scenario) {
        // Replay the faults under the same conditions: add no late messages if the original had none.
        Some(faulty) if LateMessages::of(scenario).is_none() => faulty,
        faulty => with_prelude(with_default_delays(faulty.unwrap_or(next))),
    }
}

/// Returns the initial scenario for a newly chosen protocol.
///
/// This is the protocol's simplest case: a stable network in which it is safe, and no competing proposer. If the
/// current network has late messages, it is kept instead, as in [`with_protocol`].
pub fn first_run(scenario: &Scenario, protocol: &'static AnyProtocol) -> Scenario {
    if LateMessages::of(scenario).is_some() || scenario.network.gst_us > 0 {
        return with_protocol(scenario, protocol);
    }
    let current_model = scenario.network.model;
    let model = if Promise::of(protocol, current_model).safety == Safety::NoAgreement {
        default_model(protocol)
    } else {
        current_model
    };
    let mut next = base_scenario(protocol, model, scenario.nodes, scenario.seed);
    if model == current_model && scenario.network.scheduler == Scheduler::Random {
        next.network = prelude::network_without_prelude(scenario);
    }
    match protocol.problem {
        // Keep only the first proposal.
        Problem::Consensus if protocol.timing == TimingModel::PartiallySynchronous => next.script.truncate(1),
        Problem::Consensus => {}
        Problem::Replication | Problem::Broadcast => next.opens_at_us = Some(OPENING_US),
    }
    with_prelude(with_faults(&next, scenario).unwrap_or(next))
}

/// Returns the run that opens when the visitor chooses a protocol: its [`first_run`], from its first election on.
pub fn chosen_run(scenario: &Scenario, protocol: &'static AnyProtocol) -> Scenario {
    from_first_election(first_run(scenario, protocol))
}

/// Lets a log with a leader open at time zero, because protocols differ most in how they find that leader.
pub fn from_first_election(scenario: Scenario) -> Scenario {
    let has_leader = scenario.protocol.has_failover();
    if has_leader && !has_faults(&scenario) { Scenario { opens_at_us: Some(0), ..scenario } } else { scenario }
}

/// Returns a scenario with the same protocol, variant and settings in another network model.
pub fn with_model(scenario: &Scenario, model: Model) -> Scenario {
    let mut next = base_scenario(scenario.protocol, model, scenario.nodes, scenario.seed);
    next.variant = scenario.variant;
    next.settings = scenario.settings.clone();
    // Keep the clients only if they run the default number of operations: finishing early would leave the network idle.
    let default_operations = next.clients.map(|clients| clients.operations);
    if let Some(clients) = scenario.clients
        && Some(clients.operations) == default_operations
    {
        next.clients = Some(clients);
    }
    with_prelude(with_default_delays(with_faults(&next, scenario).unwrap_or(next)))
}

/// Returns the scenario with another number of nodes.
pub fn resized(scenario: &Scenario, nodes: u8) -> Scenario {
    let mut next = base_scenario(scenario.protocol, scenario.network.model, nodes, scenario.seed);
    next.network = scenario.network;
    next.variant = scenario.variant;
    next.settings = scenario.settings.clone();
    // Drop the Byzantine settings and the list-valued settings, because they refer to specific nodes.
    super::byzantine::remove(&mut next);
    next.settings.retain(|(name, _)| !scenario.protocol.model().is_list(name));
    next.clients = scenario.clients.or(next.clients);
    // If the original has a single proposer, do not add a competing one.
    if scenario.nodes > 1 && matches!(scenario.script[..], [Step { verb: Verb::Propose { .. }, .. }]) {
        next.script.truncate(1);
    }
    if scenario.opens_at_us == Some(0) {
        next = from_first_election(next);
    }
    let next = with_faults(&next, scenario).unwrap_or(next);
    with_prelude_on_own_links(if LateMessages::of(scenario).is_some() { with_default_delays(next) } else { next })
}

/// Returns whether the scenario runs a replicated log and has script steps other than changes to the network's
/// stability or adversary.
pub fn has_faults(scenario: &Scenario) -> bool {
    scenario.protocol.problem == Problem::Replication && !faults(&prelude::other_steps(scenario)).is_empty()
}

/// Returns the default scenario for a protocol, without late messages.
fn base_scenario(protocol: &'static AnyProtocol, model: Model, nodes: u8, seed: u64) -> Scenario {
    let mut scenario = paced_for_viewing(default_scenario(protocol, model, nodes, seed));
    // In the textbook model, every node of a synchronous protocol has an input. Only n0 gets the smallest value, so
    // that a fault can keep the other nodes from learning it.
    if let (TimingModel::Synchronous, [_, last]) = (protocol.timing, &scenario.script[..])
        && let Verb::Propose { value, .. } = &last.verb
    {
        let input = |node| Step { verb: Verb::Propose { node: NodeId(node), value: value.clone() }, ..last.clone() };
        let inputs: Vec<Step> = (1..nodes).map(input).collect();
        scenario.script.splice(1.., inputs);
    }
    scenario
}

/// Adds the network model's default period of late messages, and sets the opening time.
fn with_default_delays(mut scenario: Scenario) -> Scenario {
    // A network with an explicit global stabilisation time (GST) is already unstable until then.
    if scenario.network.gst_us > 0 {
        return scenario;
    }
    let late = LateMessages::usual(&scenario);
    set_late_messages(&mut scenario, late);
    provoke_disagreement(&mut scenario);
    provoke_suspicion(&mut scenario);

    match scenario.opens_at_us {
        None => scenario.opens_at_us = opens_at(&scenario),
        // Playback is set to start before the first fault, but the unstable period may begin even earlier.
        Some(before_fault) if scenario.network.model == Model::PartiallySynchronous => {
            let before_instability = opens_at(&scenario).unwrap_or(before_fault);
            scenario.opens_at_us = Some(before_fault.min(before_instability));
        }
        Some(_) => {}
    }
    scenario
}

/// Returns `target` with the faults of `source`, or `None` if there are none or they cannot be applied to `target`.
fn with_faults(target: &Scenario, source: &Scenario) -> Option<Scenario> {
    let can_share_faults = |scenario: &Scenario| {
        scenario.protocol.problem == Problem::Replication && scenario.network.scheduler == Scheduler::Random
    };
    if !can_share_faults(source) || !can_share_faults(target) {
        return None;
    }
    let mut script = faults(&prelude::other_steps(source));
    if (target.protocol, target.network) != (source.protocol, source.network) {
        // The run will differ, and may have no leader to crash. Make every step optional and drop the expectations.
        let mut at_us = None;
        for step in &mut script {
            at_us = step.at_us.or(at_us);
            step.at_us = at_us;
            step.optional = true;
        }
        script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
    }
    let first_fault_us = script.first()?.at_us?;
    let opens_at_us = Some(round_down_to_ms(first_fault_us.saturating_sub(BEFORE_FAULT_US)));
    let faulty = Scenario { script, opens_at_us, ..target.clone() };
    faulty.checked().is_ok().then_some(faulty)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::{MODELS, opening};
    use consensus_engine::session::Session;
    use consensus_protocols::protocols::registry;
    use consensus_simulation::scenario::{LEADER, library};

    #[test]
    fn each_choice_keeps_the_other_two_and_their_order_does_not_matter() {
        let start = opening();
        for (info, model) in registry::ALL.iter().flat_map(|info| MODELS.map(|model| (*info, model))) {
            let wanted = run_of(info, model, 3, start.seed);
            assert_eq!(wanted.checked().as_ref(), Ok(&wanted));
            assert_eq!((wanted.protocol, wanted.network.model, wanted.nodes), (info, model, 3));
            assert_eq!(resized(&with_model(&with_protocol(&start, info), model), 3).script, wanted.script);
            assert_eq!(with_model(&with_protocol(&resized(&start, 3), info), model), wanted);
            assert_eq!(with_protocol(&resized(&with_model(&start, model), 3), info), wanted);
        }
    }

    #[test]
    fn a_network_with_its_own_values_stays_when_the_protocol_changes() {
        let mut own = opening();
        (own.network.delta_us, own.network.gst_us, own.network.loss_ppm) = (80_000, 4_000_000, 100_000);
        let next = with_protocol(&own, registry::find("zab").unwrap());
        assert_eq!((next.network, LateMessages::of(&next)), (own.network, None));
    }

    #[test]
    fn faults_stay_where_the_cluster_grows() {
        let outage = library::shipped("outages/cloudflare-2020").unwrap().try_scenario().unwrap();
        assert_eq!(resized(&outage, 5).script, outage.script);
        assert_eq!(resized(&outage, 2).script, [], "n2 is gone");
    }

    #[test]
    fn faults_stay_in_another_network_and_its_own_steps_do_not() {
        let mut crashed = with_model(&opening(), Model::PartiallySynchronous);
        crate::setup::networks::insert_step(&mut crashed, 2_500_000, Verb::Crash { node: LEADER });
        crate::setup::networks::insert_step(&mut crashed, 9_000_000, Verb::Pause { node: NodeId(1) });
        let next = with_model(&crashed, Model::Synchronous);
        let verbs: Vec<_> = next.script.iter().map(|step| step.verb.clone()).collect();
        assert_eq!(verbs, [Verb::Crash { node: LEADER }, Verb::Pause { node: NodeId(1) }]);
        assert_eq!(with_model(&next, Model::PartiallySynchronous).script.len(), 4);
        assert!(has_faults(&next) && !has_faults(&with_model(&opening(), Model::Asynchronous)));
    }

    #[test]
    fn values_keep_their_colours_in_a_smaller_cluster() {
        let paxos = resized(&with_protocol(&opening(), registry::find("paxos").unwrap()), 2);
        assert!(paxos.script.iter().any(|step| step.verb == Verb::Propose { node: NodeId(1), value: "blue".into() }));
    }

    #[test]
    fn floodset_decides_whichever_f_nodes_crash() {
        let floodset = with_model(&with_protocol(&opening(), registry::find("floodset").unwrap()), Model::Synchronous);
        for crashed in [[0, 4], [0, 1], [3, 4]] {
            let mut session = Session::try_new(floodset.clone()).unwrap();
            session.advance(25_000);
            assert!(crashed.into_iter().all(|node| session.perform(Verb::Crash { node: NodeId(node) })));
            session.run();
            let world = session.world();
            assert!(world.up().iter().all(|node| world.application(node).position == 1), "{crashed:?}");
            assert!(world.monitor().violated().is_none());
        }
    }

    #[test]
    fn floodset_without_synchrony_opens_on_a_disagreement() {
        let floodset = registry::find("floodset").unwrap();
        for (nodes, seed) in [2, 3, 4, 5, 9].into_iter().flat_map(|nodes| (100..120).map(move |seed| (nodes, seed))) {
            for model in [Model::PartiallySynchronous, Model::Asynchronous] {
                let mut session = Session::try_new(run_of(floodset, model, nodes, seed)).unwrap();
                session.run();
                let violated = session.world().monitor().violated().map(|violation| violation.name);
                assert_eq!(violated, Some("Agreement"), "{model:?}, {nodes} nodes, seed {seed}");
            }
        }
    }

    #[test]
    fn every_shipped_scenario_can_move_to_every_network() {
        for scenario in library::all().map(|shipped| shipped.try_scenario().unwrap()) {
            for next in MODELS.map(|model| with_model(&scenario, model)) {
                assert_eq!(next.checked().as_ref(), Ok(&next), "{}", scenario.title);
            }
        }
    }
}
