//! Checks that a node cannot distinguish a learner's run from the second run of a challenge, its [`Twin`].

use super::challenge::Twin;
use crate::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::describe;
use consensus_simulation::scenario::Recording;
use consensus_simulation::simulation::{Event, EventKind, World};
use std::collections::BTreeMap;

/// The named fields of a message or a request, as text. Two runs may number the same value differently.
type Contents = Vec<(&'static str, String)>;

/// An event that a node can observe.
struct Observation {
    number: u32,
    event: Event,
    contents: Contents,
}

impl Observation {
    /// Returns whether the two events are the same, apart from their contents.
    fn is_same_event(&self, other: &Observation) -> bool {
        // `aux` distinguishes events of one kind, such as different timers.
        let key = |event: Event| (event.at, event.kind, event.peer, event.aux);
        key(self.event) == key(other.event)
    }
}

/// What lets a node distinguish two runs.
pub(super) struct Difference {
    pub sentence: String,
    /// The event in the learner's run, or `None` if it occurs only in the other run.
    pub event: Option<u32>,
}

/// Reports the first event by which `twin.node` can distinguish the two runs. `world` is the end of `recording`.
pub(super) fn first_difference(twin: &Twin, recording: &Recording, world: &World) -> Option<Difference> {
    let node = twin.node;
    let mut replay = Session::initial_world(recording.clone()).ok()?;
    let ours = observe(node, &mut replay, |replay| replay.events() < world.events());
    let mut other = Session::initial_world(Recording::new(twin.scenario.clone())).ok()?;
    let theirs = observe(node, &mut other, |other| other.next_at().is_some_and(|at| at <= world.now()));

    let pairs = ours.iter().zip(&theirs);
    let common = pairs.take_while(|(our, their)| our.is_same_event(their) && our.contents == their.contents).count();
    let report = |run: &World, first: &Observation, difference: &str, event: Option<u32>| {
        let at_ms = first.event.at / 1000;
        let description = describe(run, &first.event);
        let sentence =
            format!("{node} can tell this run from the other one: at {at_ms} ms, {description} {difference}.");
        Difference { sentence, event }
    };
    // Report the earlier of the two events that follow the common prefix.
    Some(match (ours.get(common), theirs.get(common)) {
        (Some(our), Some(their)) if our.is_same_event(their) => {
            report(world, our, &describe_difference(&our.contents, &their.contents), Some(our.number))
        }
        (Some(our), their) if their.is_none_or(|their| our.event.at <= their.event.at) => {
            report(world, our, "here and not there", Some(our.number))
        }
        (_, their) => report(&other, their?, "there and not here", None),
    })
}

fn describe_difference(ours: &Contents, theirs: &Contents) -> String {
    match ours.iter().zip(theirs).find(|(our, their)| our.0 == their.0 && our.1 != their.1) {
        Some(((name, here), (_, there))) => format!("with {name} {here} here and {there} there"),
        None => "with other contents here than there".to_owned(),
    }
}

/// Plays `world` while `goes_on` holds, and returns what `node` observes: its starts, message arrivals, timeouts, client
/// requests and completed disk writes.
fn observe(node: NodeId, world: &mut World, goes_on: impl Fn(&mut World) -> bool) -> Vec<Observation> {
    let mut observations = Vec::new();
    // The trace does not keep the contents of messages, so read them while they are in flight.
    let mut incoming: BTreeMap<u32, Contents> = BTreeMap::new();
    while goes_on(world) && world.step() {
        let show = |value| world.values().show(value);
        for (slot, message) in world.in_flight().filter(|(_, message)| message.to == node) {
            incoming.entry(message.id).or_insert_with(|| world.cluster().message_fields(slot, &show));
        }
        let Some(&event) = world.trace().events.last().filter(|event| event.node == node) else { continue };
        let contents = match event.kind {
            EventKind::Arrive => incoming.remove(&event.data).unwrap_or_default(),
            EventKind::Ask => {
                let commands = world.clients().history().iter().map(|operation| operation.command);
                let request = commands.rev().find(|command| command.client.0 == event.data);
                Vec::from_iter(request.map(|command| ("the command", show(command.value))))
            }
            EventKind::Start | EventKind::Fire | EventKind::Write => Contents::new(),
            _ => continue,
        };
        observations.push(Observation { number: world.events() - 1, event, contents });
    }
    observations
}
