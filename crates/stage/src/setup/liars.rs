//! Making a node lie in the middle of a run. The run stays the same up to that moment.

use consensus_engine::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE, is_about_liars};
use consensus_engine::protocol::{NodeId, NodeSet, ProtocolInfo, SettingValue};
use consensus_engine::scenario::condition::NodeState;
use consensus_engine::scenario::{LEADER, Recording, Scenario, Step, Verb};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;

pub const TITLE: &str = "Choose who hears each copy";
pub const NOTE: &str = "A Byzantine node equivocates by running two copies of the protocol. Each honest node hears one copy. The \
                        run goes back to the moment when the node became Byzantine.";
pub const FACES: [&str; 2] = ["Copy 1", "Copy 2"];
pub const ONE_FACE: &str = "At least one node must hear copy 2.";
pub const APPLY: &str = "Equivocate like this";
pub const STOP: &str = "Make it honest";

/// The button that makes the leader lie.
pub fn make_lie(protocol: &ProtocolInfo) -> String {
    format!("Make the {} lie (Byzantine fault)", protocol.leader_word())
}

/// The label of a node's choice.
pub fn hears(node: NodeId) -> String {
    format!("{node} hears")
}

/// Returns whether a run can have a liar with two audiences.
pub fn are_possible(scenario: &Scenario) -> bool {
    scenario.protocol.allows_liars() && scenario.nodes >= 3
}

/// Returns the run up to its cursor, with a leader that lies from the next millisecond on. An error is one sentence.
pub fn with_lying_leader(session: &Session) -> Result<Recording, String> {
    let world = session.world();
    let leader = world.node_named(LEADER, NodeState::Up).ok().filter(|node| world.leadership(*node).is_some());
    let leader =
        leader.ok_or_else(|| format!("There is no {} at the moment.", world.scenario().protocol.leader_word()))?;
    let mut recording = up_to(session, world.events());
    add(&mut recording.scenario, leader, world.now() / 1000 + 1);
    // An unstable period that is still to come would depose the liar before its lies arrive.
    let is_upcoming = |step: &Step| {
        matches!(step.verb, Verb::Destabilize(_) | Verb::Stabilize) && step.at_us.is_some_and(|at| at > world.now())
    };
    recording.scenario.script.retain(|step| world.is_unstable() || !is_upcoming(step));
    Ok(at_first_lie(recording))
}

/// Returns the run up to the moment at which its liars begin. From there on, the nodes of `second` hear their second faces; without
/// it, no node lies.
pub fn with_audience(session: &Session, second: Option<NodeSet>) -> Recording {
    let mut recording = up_to(session, honest_events(session.world()));
    match second {
        Some(second) => super::set(&mut recording.scenario, SECOND_FACE.name, SettingValue::Integer(second.0.into())),
        None => remove(&mut recording.scenario),
    }
    at_first_lie(recording)
}

/// Moves the cursor on to the first moment at which the liars lie, so that a paused page shows them too.
fn at_first_lie(recording: Recording) -> Recording {
    let Ok(mut session) = Session::open(recording.clone()) else { return recording };
    while session.world().lying() != session.world().liars().nodes && session.next_at().is_some() && session.step() {}
    Recording { cursor: Some(session.world().events().into()), ..recording }
}

/// Makes one node lie from a time on, ms. The upper half of the others hears its second face.
pub(crate) fn add(scenario: &mut Scenario, liar: NodeId, from_ms: u64) {
    remove(scenario);
    for (setting, value) in [(LIARS, 1), (FIRST_LIAR, liar.0.into()), (LIE_FROM_MS, from_ms)] {
        super::set(scenario, setting.name, SettingValue::Integer(value));
    }
}

pub(crate) fn remove(scenario: &mut Scenario) {
    scenario.settings.retain(|(name, _)| !is_about_liars(name));
}

/// Returns the number of events so far that came before the liars began.
pub(crate) fn honest_events(world: &World) -> u32 {
    let later = world.trace().events.iter().rev().take_while(|event| event.at >= world.liars().from_us);
    world.events() - later.count() as u32
}

/// Returns the run up to an event, without what the visitor did later and without the text that was written about it.
fn up_to(session: &Session, event: u32) -> Recording {
    let mut recording = session.recording();
    recording.interventions.retain(|intervention| intervention.event < u64::from(event));
    recording.cursor = Some(event.into());
    recording.left_at_us = None;
    recording.scenario.watch.clear();
    recording
}
