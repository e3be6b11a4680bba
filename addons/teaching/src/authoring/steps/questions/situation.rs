//! Generates the default text of a lesson step. It describes the cluster and the upcoming faults, which students must
//! know to predict what happens next.

use super::super::texts::MAX_WORDS;
use super::super::words::cluster;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{Event, EventKind, World};
use consensus_views::english;
use indexmap::IndexSet;

/// Replaces the list of upcoming faults if it would exceed the word limit.
const MORE_FAULTS: &str = "More faults or repairs will follow.";

/// Describes the state `now`, and the faults between it and `graded`, the state in which the answer is graded.
pub(super) fn text(now: &World, graded: &World) -> String {
    let mut sentences = describe_state(now);
    let events = (now.events()..graded.events()).map(|event| &graded.trace().events[event as usize]);
    let faults: IndexSet<String> = events.filter_map(describe_fault).collect();
    if !faults.is_empty() {
        sentences.push(format!("Next, {}.", english::joined(&Vec::from_iter(faults))));
        if word_count(&sentences) > MAX_WORDS {
            sentences.pop();
            sentences.push(MORE_FAULTS.to_owned());
        }
    }
    // If the text is still too long, drop details after the first sentence. The page also shows the cluster's state.
    while word_count(&sentences) > MAX_WORDS {
        sentences.remove(1);
    }
    sentences.join(" ")
}

fn word_count(sentences: &[String]) -> usize {
    sentences.iter().map(|sentence| sentence.split(' ').count()).sum()
}

/// Returns sentences about the protocol, the scheduler and the current faults.
fn describe_state(world: &World) -> Vec<String> {
    let scenario = world.scenario();
    let mut sentences = vec![format!("This is {}.", cluster(scenario))];
    match scenario.network.scheduler {
        Scheduler::Manual => sentences.push("A script picks each message.".to_owned()),
        Scheduler::Adversary => sentences.push("An adversary picks each message.".to_owned()),
        Scheduler::Random => {}
    }
    let nodes = || NodeId::all(scenario.nodes.into());
    let crashed: NodeSet = nodes().filter(|&node| !world.up().contains(node)).collect();
    if !crashed.is_empty() {
        sentences.push(format!("{} {} crashed.", english::nodes(crashed), english::have(crashed)));
    }
    let paused: NodeSet = nodes().filter(|&node| world.up().contains(node) && world.paused(node)).collect();
    if !paused.is_empty() {
        sentences.push(format!("{} {} paused.", english::nodes(paused), english::are(paused)));
    }
    if !world.network().is_fully_connected() {
        sentences.push("Some links are cut.".to_owned());
    }
    let mut newest_first = world.trace().events.iter().rev().map(|event| event.kind);
    let last_stability_change = newest_first.find(|kind| matches!(kind, EventKind::Destabilize | EventKind::Stabilize));
    if last_stability_change == Some(EventKind::Destabilize) {
        sentences.push("Messages can be late.".to_owned());
    }
    sentences
}

/// Describes a fault or a repair in the future tense. Returns `None` for any other event.
pub(super) fn describe_fault(event: &Event) -> Option<String> {
    let (node, peer) = (event.node, event.peer);
    Some(match event.kind {
        EventKind::Crash => format!("{node} will crash"),
        EventKind::Wipe => format!("{node} will lose its disk"),
        // For a start event, `aux` is 1 if it is a restart.
        EventKind::Start if event.aux == 1 => format!("{node} will restart"),
        EventKind::Pause => format!("{node} will pause"),
        EventKind::Resume => format!("{node} will resume"),
        EventKind::Partition => "the network will be partitioned".to_owned(),
        EventKind::Heal => "the network will heal".to_owned(),
        EventKind::Cut => format!("the link from {node} to {peer} will be cut"),
        EventKind::Join => format!("the link from {node} to {peer} will return"),
        EventKind::Drop => "a message will be dropped".to_owned(),
        EventKind::Duplicate => "a message will be duplicated".to_owned(),
        EventKind::Delay => "a message will be delayed".to_owned(),
        EventKind::Rule if event.data == 0 => "the links no longer repair losses".to_owned(),
        EventKind::Rule => "some messages will be tampered with".to_owned(),
        EventKind::Slow => format!("the delays of {node} will change"),
        EventKind::Skew => format!("the clock of {node} will change"),
        EventKind::Destabilize => "messages will be late".to_owned(),
        EventKind::Stabilize => "the usual delays will return".to_owned(),
        EventKind::StartAdversary => "an adversary will hold messages back".to_owned(),
        EventKind::StopAdversary => "the adversary will stop".to_owned(),
        _ => return None,
    })
}
