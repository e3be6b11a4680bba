//! Makes a node Byzantine in the middle of a run, leaving the run unchanged up to that moment. Also holds the text of
//! the dialog for this.
//!
//! A Byzantine node (*liar*) equivocates by running two copies of the protocol, called twins or *faces*. Each honest
//! node hears only one twin, and the nodes that hear a twin are its *audience*.

use consensus_engine::session::Session;
use consensus_protocols::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE, is_byzantine_setting};
use consensus_protocols::protocol::{NodeId, NodeSet, ProtocolInfo, SettingValue};
use consensus_simulation::scenario::condition::NodeState;
use consensus_simulation::scenario::{LEADER, Recording, Scenario, Step, Verb};
use consensus_simulation::simulation::World;
use thiserror::Error;

pub const TITLE: &str = "Choose who hears each copy";
pub const NOTE: &str = "A Byzantine node equivocates by running two copies of the protocol. Each honest node hears one copy. The \
                        run goes back to the moment when the node became Byzantine.";
pub const TWINS: [&str; 2] = ["Copy 1", "Copy 2"];
pub const ONLY_ONE_TWIN: &str = "At least one node must hear copy 2.";
pub const APPLY: &str = "Equivocate like this";
pub const STOP: &str = "Make it honest";

/// The leader cannot become Byzantine, because no running node is the leader.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("There is no {role} at the moment.")]
pub struct NoLeaderError {
    /// The protocol's term for its leader, such as "primary".
    pub(crate) role: &'static str,
}

/// Returns the label of the button that makes the leader Byzantine.
pub fn make_byzantine(protocol: &ProtocolInfo) -> String {
    format!("Make the {} lie (Byzantine fault)", protocol.leader_word())
}

/// Returns the label of the control that selects which twin `node` hears.
pub fn hears(node: NodeId) -> String {
    format!("{node} hears")
}

/// Returns whether the scenario can have a Byzantine node. Each of its two twins needs an honest node to talk to.
pub fn are_possible(scenario: &Scenario) -> bool {
    scenario.protocol.allows_byzantine_nodes() && scenario.nodes >= 3
}

/// Returns a recording of the run so far, in which the leader turns Byzantine within a millisecond.
pub fn with_byzantine_leader(session: &Session) -> Result<Recording, NoLeaderError> {
    let world = session.world();
    let leader = world.node_named(LEADER, NodeState::Up).ok().filter(|node| world.leadership(*node).is_some());
    let leader = leader.ok_or(NoLeaderError { role: world.scenario().protocol.leader_word() })?;
    let mut recording = recording_up_to(session, world.events());
    // Under manual delivery without a script, no time passes before the visitor's next action.
    let is_unscripted = world.is_suspended() || world.scenario().script.is_empty();
    let delay_ms = if world.network().manual() && is_unscripted { 0 } else { 1 };
    add(&mut recording.scenario, leader, world.now() / 1000 + delay_ms);
    // Drop upcoming unstable periods, which would depose the leader before its conflicting messages arrive.
    let is_upcoming = |step: &Step| {
        matches!(step.verb, Verb::Destabilize(_) | Verb::Stabilize) && step.at_us.is_some_and(|at| at > world.now())
    };
    if !world.is_unstable() {
        recording.scenario.script.retain(|step| !is_upcoming(step));
    }
    Ok(advance_to_byzantine_start(recording))
}

/// Rewinds the run to the moment at which its nodes turn Byzantine, and makes `second_audience` hear their second twins
/// from then on. `None` makes all nodes honest.
pub fn with_audience(session: &Session, second_audience: Option<NodeSet>) -> Recording {
    let mut recording = recording_up_to(session, honest_events(session.world()));
    match second_audience {
        Some(nodes) => super::set(&mut recording.scenario, SECOND_FACE.name, SettingValue::Integer(nodes.0.into())),
        None => remove(&mut recording.scenario),
    }
    advance_to_byzantine_start(recording)
}

/// Advances the cursor until all Byzantine nodes are active, so that they are visible even if playback is paused.
fn advance_to_byzantine_start(recording: Recording) -> Recording {
    let Ok(mut session) = Session::open(recording.clone()) else { return recording };
    while session.world().byzantine_nodes() != session.world().byzantine_config().nodes {
        if session.next_at().is_none() || !session.step() {
            break;
        }
    }
    Recording { cursor: Some(session.world().events().into()), ..recording }
}

/// Makes `node` the only Byzantine node, starting at `from_ms`. The higher-numbered half of the other nodes hears its
/// second twin.
pub fn add(scenario: &mut Scenario, node: NodeId, from_ms: u64) {
    remove(scenario);
    for (setting, value) in [(LIARS, 1), (FIRST_LIAR, node.0.into()), (LIE_FROM_MS, from_ms)] {
        super::set(scenario, setting.name, SettingValue::Integer(value));
    }
}

/// Makes all nodes honest.
pub fn remove(scenario: &mut Scenario) {
    scenario.settings.retain(|(name, _)| !is_byzantine_setting(name));
}

/// Returns the number of events so far that happened before any node turned Byzantine.
pub fn honest_events(world: &World) -> u32 {
    let later = world.trace().events.iter().rev().take_while(|event| event.at >= world.byzantine_config().from_us);
    world.events() - later.count() as u32
}

/// Returns a recording of the run up to `event`. Drops the user's later interventions, and the scenario's commentary
/// (`watch`), which describes the original run.
fn recording_up_to(session: &Session, event: u32) -> Recording {
    let mut recording = session.recording();
    recording.interventions.retain(|intervention| intervention.event < u64::from(event));
    recording.cursor = Some(event.into());
    recording.left_at_us = None;
    recording.scenario.watch.clear();
    recording
}
