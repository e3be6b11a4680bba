//! Generates lesson questions about upcoming leader elections. Each generator reads the right answer from the
//! [`Continuation`], the run after the point at which the lesson step opens, and returns `None` if its question does
//! not apply.

use super::continuation::Continuation;
use super::{Answers, Candidate, Choice, count_phrase};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::{LeadershipInterval, World};
use consensus_views::english;
use serde_json::json;

/// The periods after which to count the leaders. A question uses the first one in which the count changes.
const PERIODS_MS: [u64; 5] = [1000, 2000, 500, 5000, 100];

/// The number of consecutive epochs offered as choices.
const EPOCH_CHOICES: usize = 3;

/// Returns the next leadership and the event that starts it. Returns `None` if students can already see the new leader,
/// or if two leaders are elected at the same time.
fn next_leadership(run: &Continuation<'_>) -> Option<(LeadershipInterval, u32)> {
    let past_count = run.start().leaderships().len();
    let next = *run.end().leaderships().get(past_count)?;
    let mut world = run.start().clone();
    while world.leaderships().len() == past_count && world.step() {}
    let event = world.events() - 1;
    let leads_already =
        run.start().cluster().summary(next.node).is_some_and(|summary| summary.leads && summary.epoch == next.epoch);
    let is_tie = run.world_after(run.last_of_instant(event)).leaderships().len() > past_count + 1;
    if leads_already || is_tie || run.completes_earlier_write(event) {
        return None;
    }
    Some((next, event))
}

/// Describes who becomes leader, and when.
fn describe_election(run: &Continuation<'_>, next: LeadershipInterval, event: u32) -> String {
    let protocol = run.start().scenario().protocol;
    let (leader, epoch) = (protocol.leader_word(), protocol.epoch_word());
    format!("{} becomes {leader} in {epoch} {}{}.", next.node, next.epoch, run.delay_phrase(event))
}

/// Asks which node becomes leader next.
pub(super) fn next(run: &Continuation<'_>) -> Option<Candidate> {
    let (next, event) = next_leadership(run)?;
    if run.start().up().len() <= 1 {
        return None;
    }
    Some(Candidate {
        ask: format!("Which node is the next to become {}?", run.start().scenario().protocol.leader_word()),
        until: json!({ "leader": "any", "epoch": next.epoch }),
        answers: Answers::Node(next.node, json!({ "leader": "answer", "epoch": next.epoch })),
        reply: describe_election(run, next, event),
    })
}

/// Asks in which epoch (term, view or ballot) the next leader is elected.
pub(super) fn epoch(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    let current_epoch =
        now.up().iter().filter_map(|node| now.cluster().summary(node)).map(|summary| summary.epoch).max()?;
    let (next, event) = next_leadership(run).filter(|(next, _)| next.epoch > current_epoch)?;
    let leader = now.scenario().protocol.leader_word();
    let epoch_word = now.scenario().protocol.epoch_word();
    // Put the right answer at a random index, but offer no epoch below the current one or below 1.
    let max_index = next.epoch.saturating_sub(current_epoch.max(1)) as usize;
    let right_index = run.random_below(epoch_word, EPOCH_CHOICES).min(max_index);
    let first_epoch = next.epoch - right_index as u64;
    let choice =
        |epoch| Choice::new(format!("In {epoch_word} {epoch}"), json!({ "leader": next.node.0, "epoch": epoch }));
    Some(Candidate {
        ask: format!("In which {epoch_word} does the next {leader} take over?"),
        until: json!({ "leader": "any", "epoch": next.epoch }),
        answers: Answers::Choices((first_epoch..).take(EPOCH_CHOICES).map(choice).collect(), right_index),
        reply: describe_election(run, next, event),
    })
}

fn leaders(world: &World) -> NodeSet {
    NodeId::all(world.scenario().nodes.into()).filter(|node| world.leadership(*node).is_some()).collect()
}

/// Asks whether zero, one or several nodes act as leader after some time.
pub(super) fn count(run: &Continuation<'_>) -> Option<Candidate> {
    // The choices are zero leaders, one leader, and two or more.
    let choice_index = |leaders: NodeSet| leaders.len().min(2);
    let mut periods = PERIODS_MS.into_iter().filter_map(|ms| run.period(ms));
    let period = periods.find(|period| choice_index(leaders(&period.world)) != choice_index(leaders(run.start())))?;
    let final_leaders = leaders(&period.world);
    let leader = run.start().scenario().protocol.leader_word();
    let mut choices = vec![
        Choice::new(count_phrase(0, "node", "nodes"), json!({ "leaders": 0 })),
        Choice::new(count_phrase(1, "node", "nodes"), json!({ "leaders": 1 })),
        Choice::new("Two or more nodes", json!({ "leaders": { "at_least": 2 } })),
    ];
    // `Answers::shuffled` expects the right choice first.
    choices.rotate_left(choice_index(final_leaders));
    let outcome = match final_leaders.len() {
        0 => format!("no node acts as {leader}"),
        1 => format!("only {} acts as {leader}", english::nodes(final_leaders)),
        _ => format!("{} each act as {leader}", english::nodes(final_leaders)),
    };
    Some(Candidate {
        ask: format!("How many nodes act as {leader} {}?", english::lower(&period.after_phrase)),
        reply: format!("{}, {outcome}.", period.after_phrase),
        until: period.until,
        answers: Answers::shuffled(choices, run),
    })
}
