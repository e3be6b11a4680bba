//! Adds script steps that make the differences between the three network models visible. The partially synchronous
//! network is unstable for a while, and in the asynchronous network some messages take longer than every timeout.
//!
//! Also chooses the time at which playback starts, so that the user soon sees the effect.

use crate::network::promise::{Promise, Safety};
use crate::network::steps::beyond_timeouts;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem, TimingModel};
use consensus_simulation::scenario::{Lateness, Model, Recording, Scenario, Step, Verb, bounds};
use consensus_simulation::simulation::EventKind;
use consensus_simulation::trace::{TraceEvent, Tracer};

/// The network models, from the strongest timing guarantee to the weakest.
pub const MODELS: [Model; 3] = [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous];

/// The default start of playback in a run with clients, µs. Some commands are committed by then.
const OPENS_AT_US: u64 = super::OPENING_US;
/// The time from the start of playback until the network becomes unstable, µs.
const STABLE_US: u64 = 50_000;
/// The default duration of the unstable period, µs.
const UNSTABLE_US: u64 = 1_000_000;
/// How long playback starts before a violation, or before a follower wrongly suspects its leader, µs.
const LEAD_IN_US: u64 = 150_000;
/// The interval in which such a suspicion is searched, µs. It begins early, so that the asynchronous network does not
/// open with more commands than the synchronous one.
const EARLIEST_SUSPICION_US: u64 = 700_000;
const LATEST_SUSPICION_US: u64 = 8_000_000;
/// The share of late messages from which [`provoke_suspicion`] gives up, in parts per million.
const MAX_PROVOKING_SHARE_PPM: u32 = 20_000;
/// How far a run is simulated in search of a disagreement, µs.
const LATEST_DISAGREEMENT_US: u64 = 8_000_000;

/// A period in which messages are late, and how late they are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LateMessages {
    /// The start, µs.
    pub from_us: u64,
    /// The duration, µs; `None` if there is no end.
    pub for_us: Option<u64>,
    pub lateness: Lateness,
}

impl LateMessages {
    /// Returns the default period for the scenario's network model, or `None` for the synchronous model.
    pub fn usual(scenario: &Scenario) -> Option<LateMessages> {
        let lateness = beyond_timeouts(scenario);
        match scenario.network.model {
            Model::Synchronous => None,
            Model::PartiallySynchronous => {
                let from_us = if scenario.protocol.problem == Problem::Consensus { 0 } else { OPENS_AT_US + STABLE_US };
                Some(LateMessages { from_us, for_us: Some(UNSTABLE_US), lateness })
            }
            Model::Asynchronous => {
                let lateness = Lateness { share_ppm: asynchronous_share(scenario), ..lateness };
                Some(LateMessages { from_us: 0, for_us: None, lateness })
            }
        }
    }

    /// Adds the steps that begin and end this period to the scenario's script.
    pub fn add_to(self, scenario: &mut Scenario) {
        insert_step(scenario, self.from_us, Verb::Destabilize(self.lateness));
        if let Some(for_us) = self.for_us {
            insert_step(scenario, self.from_us.saturating_add(for_us), Verb::Stabilize);
        }
    }

    /// Returns the first period of late messages in the scenario's script.
    pub fn of(scenario: &Scenario) -> Option<LateMessages> {
        let mut steps = steps_with_times(&scenario.script);
        let (from_us, lateness) = steps.find_map(|(at, step)| match step.verb {
            Verb::Destabilize(lateness) => Some((at, lateness)),
            _ => None,
        })?;
        let for_us = steps.find(|(_, step)| step.verb == Verb::Stabilize).map(|(at, _)| at - from_us);
        Some(LateMessages { from_us, for_us, lateness })
    }
}

/// Replaces the script steps that control stability or the adversary with the period `late`. All other steps keep their
/// times.
pub fn set_late_messages(scenario: &mut Scenario, late: Option<LateMessages>) {
    scenario.script = faults(&scenario.script);
    if let Some(late) = late {
        late.add_to(scenario);
    }
}

/// Inserts a step into the script, after any other steps with the same time.
pub fn insert_step(scenario: &mut Scenario, at_us: u64, verb: Verb) {
    let index = steps_with_times(&scenario.script).take_while(|(at, _)| *at <= at_us).count();
    scenario.script.insert(index, Step { at_us: Some(at_us), verb, optional: false });
}

/// Pairs each step with its time, µs. A step without a time inherits that of the previous step.
pub fn steps_with_times(script: &[Step]) -> impl Iterator<Item = (u64, &Step)> {
    script.iter().scan(0, |at, step| {
        *at = step.at_us.unwrap_or(*at);
        Some((*at, step))
    })
}

/// Returns the script without the steps that control stability or the adversary.
pub(super) fn faults(script: &[Step]) -> Vec<Step> {
    let mut kept = Vec::new();
    // The time of the steps that were just removed. The next step inherits it if it has none.
    let mut removed_at = None;
    for step in script {
        if step.verb.changes_stability() || step.verb.changes_adversary() {
            removed_at = step.at_us.or(removed_at);
        } else {
            kept.push(Step { at_us: step.at_us.or(removed_at), ..step.clone() });
            removed_at = None;
        }
    }
    kept
}

/// Returns the fraction of messages that exceed the timeouts in the asynchronous network, in parts per million. It is
/// large enough to have an effect within the few seconds that a user watches.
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

/// Makes more and more messages late until the nodes disagree, if the protocol is unsafe in the scenario's network.
/// Leaves the seed unchanged, so that the scenarios that the user picks afterwards are not affected.
pub(super) fn provoke_disagreement(scenario: &mut Scenario) {
    if Promise::of(scenario.protocol, scenario.network.model).safety != Safety::NoAgreement || scenario.nodes == 1 {
        return;
    }
    raise_share_until_violation(scenario);
    // Logs diverge only if different nodes have commands in an epoch with late messages, so extend the period too.
    if scenario.protocol.problem == Problem::Replication {
        extend_period_until_violation(scenario);
    }
}

/// Doubles the share of late messages in an asynchronous log until a follower suspects its leader before the time at
/// which the other networks open.
pub(super) fn provoke_suspicion(scenario: &mut Scenario) {
    // A replica of PBFT times out on commands, and not on its leader's silence.
    let suspects = scenario.protocol.has_failover() && !scenario.protocol.tolerates_byzantine_faults();
    if !suspects || scenario.network.model != Model::Asynchronous || scenario.nodes == 1 {
        return;
    }
    while let Some(mut late) = LateMessages::of(scenario)
        && late.lateness.share_ppm < MAX_PROVOKING_SHARE_PPM
        && first_suspicion(scenario).is_none_or(|at| at > OPENS_AT_US)
    {
        late.lateness.share_ppm *= 2;
        set_late_messages(scenario, Some(late));
    }
}

/// Raises the share of late messages in steps of ten percentage points, up to 100%.
fn raise_share_until_violation(scenario: &mut Scenario) {
    while let Some(mut late) = LateMessages::of(scenario)
        && late.lateness.share_ppm < bounds::MILLION
        && first_violation(scenario).is_none()
    {
        late.lateness.share_ppm = (late.lateness.share_ppm + bounds::MILLION / 10).min(bounds::MILLION);
        set_late_messages(scenario, Some(late));
    }
}

/// Lengthens the period of late messages in steps of [`UNSTABLE_US`], until it reaches [`LATEST_DISAGREEMENT_US`].
fn extend_period_until_violation(scenario: &mut Scenario) {
    while let Some(late) = LateMessages::of(scenario)
        && let Some(for_us) = late.for_us
        && late.from_us + for_us < LATEST_DISAGREEMENT_US
        && first_violation(scenario).is_none()
    {
        set_late_messages(scenario, Some(LateMessages { for_us: Some(for_us + UNSTABLE_US), ..late }));
    }
}

/// Returns the time of the first property violation, µs, simulating up to [`LATEST_DISAGREEMENT_US`].
fn first_violation(scenario: &Scenario) -> Option<u64> {
    let mut world = Session::initial_world(Recording::new(scenario.clone())).ok()?;
    while world.now() < LATEST_DISAGREEMENT_US && world.monitor().violated().is_none() && world.step() {}
    world.monitor().violated().map(|violation| violation.moment.at)
}

/// Returns the time at which playback should start, µs: shortly before the network has a visible effect. Returns `None`
/// for single-value consensus, which is shown from the beginning.
pub fn opens_at(scenario: &Scenario) -> Option<u64> {
    let effect_at = match (scenario.protocol.problem, scenario.network.model) {
        (Problem::Consensus, _) => return None,
        (_, model) if Promise::of(scenario.protocol, model).safety == Safety::NoAgreement => first_violation(scenario),
        (Problem::Replication, Model::Asynchronous) => first_suspicion(scenario),
        _ => None,
    };
    Some(effect_at.map_or(OPENS_AT_US, |at| round_down_to_ms(at.saturating_sub(LEAD_IN_US))))
}

/// Rounds a time in µs down to a whole number of milliseconds. The result is still in µs.
pub(super) fn round_down_to_ms(us: u64) -> u64 {
    us / 1000 * 1000
}

/// Returns the first time from `EARLIEST_SUSPICION_US` on at which a follower times out although its leader is up, µs.
pub fn first_suspicion(scenario: &Scenario) -> Option<u64> {
    let mut tracer = Tracer::new(Session::initial_world(Recording::new(scenario.clone())).ok()?);
    while tracer.world().now() < LATEST_SUSPICION_US {
        let TraceEvent { event, before, after, .. } = &*tracer.next()?;
        let [old_leader, new_leader] = [before, after].map(|node| node.as_ref().and_then(|node| node.summary.leader));
        let still_leads = |leader: NodeId| leader != event.node && tracer.world().leadership(leader).is_some();
        let is_timeout = event.kind == EventKind::Fire;
        if is_timeout
            && event.at >= EARLIEST_SUSPICION_US
            && old_leader != new_leader
            && old_leader.is_some_and(still_leads)
        {
            return Some(event.at);
        }
    }
    None
}
