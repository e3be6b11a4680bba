//! The default text of a step: what students must know to answer.

use super::super::texts::MOST_WORDS;
use super::super::words::cluster;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{Event, EventKind, World};
use consensus_stage::english;
use indexmap::IndexSet;

/// Stands for faults that are too many to name.
const MORE: &str = "More faults or repairs will follow.";

/// Describes the run `now`, and announces the faults up to `judged`.
pub(super) fn text(now: &World, judged: &World) -> String {
    let scenario = now.scenario();
    let those = |is: &dyn Fn(NodeId) -> bool| {
        Some(NodeId::all(scenario.nodes.into()).filter(|node| is(*node)).collect::<NodeSet>())
            .filter(|sentence| !sentence.is_empty())
    };
    let crashed = those(&|node| !now.up().contains(node));
    let paused = those(&|node| now.up().contains(node) && now.paused(node));
    let mut past = now.trace().events.iter().rev().map(|event| event.kind);
    let stability = past.find(|kind| matches!(kind, EventKind::Destabilize | EventKind::Stabilize));
    let state = [
        Some(format!("This is {}.", cluster(scenario))),
        match scenario.network.scheduler {
            Scheduler::Manual => Some("A script picks each message.".to_owned()),
            Scheduler::Adversary => Some("An adversary picks each message.".to_owned()),
            Scheduler::Random => None,
        },
        crashed.map(|nodes| format!("{} {} crashed.", english::nodes(nodes), english::have(nodes))),
        paused.map(|nodes| format!("{} {} paused.", english::nodes(nodes), english::are(nodes))),
        (!now.network().whole()).then(|| "Some links are cut.".to_owned()),
        (stability == Some(EventKind::Destabilize)).then(|| "Messages can be late.".to_owned()),
    ];
    let events = (now.events()..judged.events()).map(|event| &judged.trace().events[event as usize]);
    let coming: Vec<_> = events.filter_map(announce).collect::<IndexSet<_>>().into_iter().collect();
    let mut sentences: Vec<String> = state.into_iter().flatten().collect();
    let words = |sentences: &[String]| sentences.iter().map(|sentence| sentence.split(' ').count()).sum::<usize>();
    if !coming.is_empty() {
        sentences.push(format!("Next, {}.", english::joined(&coming)));
        if words(&sentences) > MOST_WORDS {
            sentences.splice(sentences.len() - 1.., [MORE.to_owned()]);
        }
    }
    // The stage shows the state of a large cluster, too.
    while words(&sentences) > MOST_WORDS {
        sentences.remove(1);
    }
    sentences.join(" ")
}

/// Returns a fault or a repair in the future tense, and `None` for any other event.
pub(super) fn announce(event: &Event) -> Option<String> {
    let (node, peer) = (event.node, event.peer);
    Some(match event.kind {
        EventKind::Crash => format!("{node} will crash"),
        EventKind::Wipe => format!("{node} will lose its disk"),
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
        EventKind::Rule => "some messages will be tampered with".to_owned(),
        EventKind::Slow => format!("the delays of {node} will change"),
        EventKind::Skew => format!("the clock of {node} will change"),
        EventKind::Destabilize => "the network will become unstable".to_owned(),
        EventKind::Stabilize => "the network will stabilise".to_owned(),
        EventKind::StartAdversary => "an adversary will hold messages back".to_owned(),
        EventKind::StopAdversary => "the adversary will stop".to_owned(),
        _ => return None,
    })
}
