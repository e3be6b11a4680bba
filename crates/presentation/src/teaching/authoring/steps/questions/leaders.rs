//! Questions about the leaders of a replicated log.

use super::future::Future;
use super::{Answers, Candidate, how_many};
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::{LeadershipInterval, World};
use consensus_stage::english;
use serde_json::json;

/// The periods after which the leaders are counted, ms. The first one that shows a change is taken.
const PERIODS_MS: [u64; 5] = [1000, 2000, 500, 5000, 100];

/// Returns the next leadership, and the event with which it begins. `None` if the stage shows it already, or if
/// another one begins at the same instant.
fn successor(future: &Future<'_>) -> Option<(LeadershipInterval, u32)> {
    let known = future.now().leaderships().len();
    let next = *future.end().leaderships().get(known)?;
    let mut world = future.now().clone();
    while world.leaderships().len() == known && world.step() {}
    let event = world.events() - 1;
    let leads_already =
        future.now().cluster().summary(next.node).is_some_and(|summary| summary.leads && summary.epoch == next.epoch);
    let is_tie = future.after(future.last_of_instant(event)).leaderships().len() > known + 1;
    (!leads_already && !is_tie && !future.is_under_way(event)).then_some((next, event))
}

/// Says who becomes leader, and when.
fn election(future: &Future<'_>, next: LeadershipInterval, event: u32) -> String {
    let protocol = future.now().scenario().protocol;
    let (leader, epoch) = (protocol.leader_word(), protocol.epoch_word());
    format!("{} becomes {leader} in {epoch} {}{}.", next.node, next.epoch, future.delay(event))
}

/// Which node leads next?
pub(super) fn next(future: &Future<'_>) -> Option<Candidate> {
    let (next, event) = successor(future)?;
    (future.now().up().len() > 1).then(|| Candidate {
        ask: format!("Which node is the next to become {}?", future.now().scenario().protocol.leader_word()),
        until: json!({ "leader": "any", "epoch": next.epoch }),
        answers: Answers::Node(next.node, json!({ "leader": "answer", "epoch": next.epoch })),
        reply: election(future, next, event),
    })
}

/// In which term does the next leader lead?
pub(super) fn epoch(future: &Future<'_>) -> Option<Candidate> {
    let now = future.now();
    let highest = now.up().iter().filter_map(|node| now.cluster().summary(node)).map(|summary| summary.epoch).max()?;
    let (next, event) = successor(future).filter(|(next, _)| next.epoch > highest)?;
    let (leader, word) = (now.scenario().protocol.leader_word(), now.scenario().protocol.epoch_word());
    let place = future.draw(word, 3).min((next.epoch - highest.max(1).min(next.epoch)) as usize);
    let choice = |epoch| (format!("In {word} {epoch}"), json!({ "leader": next.node.0, "epoch": epoch }));
    Some(Candidate {
        ask: format!("In which {word} does the next {leader} take over?"),
        until: json!({ "leader": "any", "epoch": next.epoch }),
        answers: Answers::Choices((next.epoch - place as u64..).take(3).map(choice).collect(), place),
        reply: election(future, next, event),
    })
}

fn leaders(world: &World) -> NodeSet {
    NodeId::all(world.scenario().nodes.into()).filter(|node| world.leadership(*node).is_some()).collect()
}

/// How many nodes lead after some time?
pub(super) fn count(future: &Future<'_>) -> Option<Candidate> {
    let class = |leaders: NodeSet| leaders.len().min(2);
    let mut periods = PERIODS_MS.into_iter().filter_map(|ms| future.period(ms));
    let period = periods.find(|period| class(leaders(&period.world)) != class(leaders(future.now())))?;
    let later = leaders(&period.world);
    let word = future.now().scenario().protocol.leader_word();
    let mut choices = vec![
        (how_many(0, "node", "nodes"), json!({ "leaders": 0 })),
        (how_many(1, "node", "nodes"), json!({ "leaders": 1 })),
        ("Two or more nodes".to_owned(), json!({ "leaders": { "at_least": 2 } })),
    ];
    choices.rotate_left(class(later));
    let who = match later.len() {
        0 => format!("no node acts as {word}"),
        1 => format!("only {} acts as {word}", english::nodes(later)),
        _ => format!("{} each act as {word}", english::nodes(later)),
    };
    Some(Candidate {
        ask: format!("How many nodes act as {word} {}?", english::lower(&period.after)),
        reply: format!("{}, {who}.", period.after),
        until: period.until,
        answers: Answers::shuffled(choices, future),
    })
}
