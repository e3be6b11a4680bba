//! The three networks of the page. Each is a model and the script steps that make its character show: the partially
//! synchronous one is unstable for a while, and in the asynchronous one some messages outlast every timeout.

use crate::network::promise::{Promise, Safety};
use crate::network::steps::beyond_timeouts;
use consensus_engine::internal::trace::{TraceEvent, Tracer};
use consensus_engine::protocol::{NodeId, Problem, TimingModel};
use consensus_engine::scenario::{Lateness, Model, Recording, Scenario, Step, Verb, bounds};
use consensus_engine::session::Session;
use consensus_engine::simulation::EventKind;

/// The models, from the strongest promise to the weakest.
pub const MODELS: [Model; 3] = [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous];

/// The moment at which a run with clients opens, µs. Its curve has risen by then.
const OPENS_AT_US: u64 = super::OPENING_US;
/// The time from there until the network becomes unstable, and for how long it stays so, µs.
const CALM_US: u64 = 50_000;
const UNSTABLE_US: u64 = 1_000_000;
/// An asynchronous run opens this long before a follower gives up its live leader, if that happens by the second time, µs.
const BEFORE_SUSPICION_US: u64 = 150_000;
const LATEST_SUSPICION_US: u64 = 8_000_000;
/// The time for which a run is searched for a disagreement, µs.
const LATEST_DISAGREEMENT_US: u64 = 8_000_000;

/// When messages are late, and how late.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LateMessages {
    /// The start, µs.
    pub from_us: u64,
    /// The duration, µs; `None` if there is no end.
    pub for_us: Option<u64>,
    pub lateness: Lateness,
}

impl LateMessages {
    /// Returns those that the page gives to a run in this network. The synchronous one has none.
    pub fn usual(scenario: &Scenario) -> Option<LateMessages> {
        let lateness = beyond_timeouts(scenario);
        match scenario.network.model {
            Model::Synchronous => None,
            Model::PartiallySynchronous => {
                let from_us = if scenario.protocol.problem == Problem::Consensus { 0 } else { OPENS_AT_US + CALM_US };
                Some(LateMessages { from_us, for_us: Some(UNSTABLE_US), lateness })
            }
            Model::Asynchronous => {
                let lateness = Lateness { share_ppm: asynchronous_share(scenario), ..lateness };
                Some(LateMessages { from_us: 0, for_us: None, lateness })
            }
        }
    }

    /// Returns the first such period in the script of `scenario`.
    pub fn of(scenario: &Scenario) -> Option<LateMessages> {
        let mut steps = timed(&scenario.script);
        let (from_us, lateness) = steps.find_map(|(at, step)| match step.verb {
            Verb::Destabilize(lateness) => Some((at, lateness)),
            _ => None,
        })?;
        let for_us = steps.find(|(_, step)| step.verb == Verb::Stabilize).map(|(at, _)| at - from_us);
        Some(LateMessages { from_us, for_us, lateness })
    }
}

/// Replaces the steps of a script that make messages late or involve the adversary. All others stay, at their times.
pub fn set_late_messages(scenario: &mut Scenario, late: Option<LateMessages>) {
    scenario.script = faults(&scenario.script);
    let Some(LateMessages { from_us, for_us, lateness }) = late else { return };
    insert(scenario, from_us, Verb::Destabilize(lateness));
    if let Some(for_us) = for_us {
        insert(scenario, from_us.saturating_add(for_us), Verb::Stabilize);
    }
}

/// Adds a step to a script, after the others of its time.
pub(crate) fn insert(scenario: &mut Scenario, at_us: u64, verb: Verb) {
    let place = timed(&scenario.script).take_while(|(at, _)| *at <= at_us).count();
    scenario.script.insert(place, Step { at_us: Some(at_us), verb, optional: false });
}

/// Returns each step with its time, µs. A step without one follows the step before it.
pub(crate) fn timed(script: &[Step]) -> impl Iterator<Item = (u64, &Step)> {
    script.iter().scan(0, |at, step| {
        *at = step.at_us.unwrap_or(*at);
        Some((*at, step))
    })
}

/// Returns the steps of a script that do not belong to its network.
pub(super) fn faults(script: &[Step]) -> Vec<Step> {
    let (mut kept, mut left_out_at) = (Vec::new(), None);
    for step in script {
        if step.verb.changes_stability() || step.verb.changes_adversary() {
            left_out_at = step.at_us.or(left_out_at);
        } else {
            kept.push(Step { at_us: step.at_us.or(left_out_at), ..step.clone() });
            left_out_at = None;
        }
    }
    kept
}

/// Returns the share of the messages that outlast the timeouts in the asynchronous network, in parts per million. It is large
/// enough to matter within the few seconds that a visitor watches.
fn asynchronous_share(scenario: &Scenario) -> u32 {
    let others = u32::from(scenario.nodes).max(2) - 1;
    match (scenario.protocol.timing, scenario.protocol.problem) {
        // Flooding makes up for a few late messages.
        (TimingModel::Synchronous, _) => 700_000,
        (_, Problem::Consensus) => 100_000,
        (_, Problem::Broadcast) => 20_000,
        // One late message of the leader is enough for an election, however many followers there are.
        (_, Problem::Replication) => 20_000 / others,
    }
}

/// Makes more messages late until the nodes disagree, if the network takes agreement from the protocol. The seed stays, so
/// that the next choice of the visitor leads to the same run as ever.
pub(super) fn provoke_disagreement(scenario: &mut Scenario) {
    if Promise::of(scenario.protocol, scenario.network.model).safety != Safety::NoAgreement || scenario.nodes == 1 {
        return;
    }
    while let Some(mut late) = LateMessages::of(scenario).filter(|late| late.lateness.share_ppm < bounds::MILLION)
        && first_violation(scenario).is_none()
    {
        late.lateness.share_ppm = (late.lateness.share_ppm + bounds::MILLION / 10).min(bounds::MILLION);
        set_late_messages(scenario, Some(late));
    }
    // Logs diverge only if an epoch with late messages has commands at different nodes.
    let is_log = scenario.protocol.problem == Problem::Replication;
    while is_log
        && let Some(late) = LateMessages::of(scenario)
        && let Some(for_us) = late.for_us.filter(|us| late.from_us + us < LATEST_DISAGREEMENT_US)
        && first_violation(scenario).is_none()
    {
        set_late_messages(scenario, Some(LateMessages { for_us: Some(for_us + UNSTABLE_US), ..late }));
    }
}

/// Returns the time at which a run first violates a property, µs, if it does so soon.
fn first_violation(scenario: &Scenario) -> Option<u64> {
    let mut world = Session::start(Recording::new(scenario.clone())).ok()?;
    while world.now() < LATEST_DISAGREEMENT_US && world.monitor().violated().is_none() && world.step() {}
    world.monitor().violated().map(|violation| violation.moment.at)
}

/// Returns the moment at which a run in one of these networks opens, µs: shortly before its network shows.
pub(crate) fn opens_at(scenario: &Scenario) -> Option<u64> {
    let shows_at = match (scenario.protocol.problem, scenario.network.model) {
        (Problem::Consensus, _) => return None,
        (_, model) if Promise::of(scenario.protocol, model).safety == Safety::NoAgreement => first_violation(scenario),
        (Problem::Replication, Model::Asynchronous) => first_suspicion(scenario),
        _ => None,
    };
    Some(shows_at.map_or(OPENS_AT_US, |at| at.saturating_sub(BEFORE_SUSPICION_US) / 1000 * 1000))
}

/// Returns the first time after the usual opening at which a timeout makes a follower give up a leader that is up, µs.
pub(crate) fn first_suspicion(scenario: &Scenario) -> Option<u64> {
    let mut tracer = Tracer::new(Session::start(Recording::new(scenario.clone())).ok()?);
    while tracer.world().now() < LATEST_SUSPICION_US {
        let TraceEvent { event, before, after, .. } = &*tracer.next()?;
        let [before, after] = [before, after].map(|node| node.as_ref().and_then(|node| node.summary.leader));
        let leads = |leader: NodeId| leader != event.node && tracer.world().leadership(leader).is_some();
        if event.kind == EventKind::Fire && event.at >= OPENS_AT_US && before != after && before.is_some_and(leads) {
            return Some(event.at);
        }
    }
    None
}
