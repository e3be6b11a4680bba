//! Generates lesson questions about what the nodes will apply, decide or deliver. All three count as deliveries here.
//!
//! Each generator reads the right answer from the [`Continuation`], the run after the point at which the lesson step
//! opens. It returns `None` if the answer would be ambiguous or is already visible.
//!
//! An [`Item`] is a value, command or message, and its *holders* are the nodes that have delivered it. Each [`Choice`]
//! carries the JSON condition under which it is right. Most generators skip runs with a restart, which erases a node's
//! list of deliveries.

use super::continuation::{Continuation, until_event};
use super::delivery_history::{
    Delivery, DeliveryVerb, Item, MAX_RECENT_COMMANDS, deliveries, deliveries_through_instant, delivery_verb,
    has_restart, nodes, recent_items,
};
use super::{Answers, Candidate, Choice, count_phrase};
use consensus_engine::session::Session;
use consensus_presentation::player::status::PlaybackStatus;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_simulation::simulation::World;
use consensus_views::english;
use consensus_views::protocols::picture::Picture;
use indexmap::IndexSet;
use serde_json::json;

/// The maximum number of choices that name a node, a value or a message.
const MAX_CHOICES: usize = 4;

/// The possible sizes of a range of counts that is offered as a choice, such as "1 to 5".
const RANGE_WIDTHS: [u64; 4] = [3, 5, 10, 20];

/// Returns whether the page already shows a Paxos value as chosen, which happens before the nodes learn it.
fn shows_chosen_value(now: &World) -> bool {
    let Ok(mut session) = Session::try_new(now.scenario().as_ref().clone()) else { return false };
    session.seek(now.events());
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let view = View::of(&mut session, PlaybackStatus::paused(now.now()), options, &mut ViewCache::default());
    matches!(&*view.picture, Picture::Attempts(attempts) if attempts.chosen().is_some())
}

fn has_any_decision(world: &World) -> bool {
    let highest_delivered_index = world.max_delivered_index();
    highest_delivered_index > 0
}

/// Asks which value is decided.
pub(super) fn decided_value(run: &Continuation<'_>) -> Option<Candidate> {
    if has_any_decision(run.start()) || shows_chosen_value(run.start()) {
        return None;
    }
    let first_decision = deliveries(run).next();
    let last_event = first_decision.as_ref().map_or(run.end().events() - 1, |decision| decision.event);
    let undecided = Choice::new("No value", json!({ "commands_delivered": 0 }));
    let (right_choice, reply) = match &first_decision {
        Some(decision) => (decision.item.choice("any"), describe_decision(run, decision)?),
        None => (undecided.clone(), format!("The run ends{} without a decision.", run.delay_phrase(last_event))),
    };

    let final_world = if first_decision.is_some() { run.world_after(last_event) } else { run.end().clone() };
    let proposed = recent_items(&final_world).into_iter().take(MAX_CHOICES - 1).map(|item| item.choice("any"));
    let mut choices = vec![right_choice.clone()];
    choices.extend(proposed.chain([undecided]).filter(|choice| *choice != right_choice));

    // A run that violates safety may decide several values.
    let first = if run.end().monitor().violated().is_some() { " first" } else { "" };
    Some(Candidate {
        ask: format!("Which value is decided{first} in this run?"),
        until: until_event(last_event),
        answers: Answers::shuffled(choices, run),
        reply,
    })
}

/// Describes the first decision. Returns `None` if it may be visible already, or ties with a different decision.
fn describe_decision(run: &Continuation<'_>, decision: &Delivery) -> Option<String> {
    let Delivery { node, ref item, event } = *decision;
    if run.completes_earlier_write(event) {
        return None;
    }
    let simultaneous: Vec<_> = deliveries_through_instant(run, event).collect();
    if simultaneous.iter().any(|other| other.item != *item) {
        return None;
    }
    let deciders = NodeSet::from_iter(simultaneous.iter().map(|delivery| delivery.node));
    let delay = run.delay_phrase(event);
    let reply = match deciders.len() {
        1 => format!("{node} is the first node to decide. It decides {}{delay}.", item.name),
        _ => format!("{} decide {}{delay}.", english::nodes(deciders), item.name),
    };
    Some(reply)
}

/// Asks which node is the next to decide, or to deliver a message that has already been sent.
pub(super) fn first_node(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    let DeliveryVerb { infinitive, third_person, .. } = delivery_verb(now);
    let is_consensus = now.scenario().protocol.problem == Problem::Consensus;
    let sent = recent_items(now);
    let mut upcoming = deliveries(run).take(MAX_CHOICES * MAX_RECENT_COMMANDS);
    let Delivery { node, item, event } = upcoming.find(|next| is_consensus || sent.contains(&next.item))?;

    // A question about decisions names no value, so a decision for any value counts.
    let has_decided = |node: &NodeId| !now.application(*node).delivered.is_empty();
    let holders = if is_consensus { nodes(now).filter(has_decided).collect() } else { item.holders(now) };
    let distractors: Vec<_> = now.up().iter().filter(|other| *other != node && !holders.contains(*other)).collect();
    let is_tie =
        deliveries_through_instant(run, event).any(|other| other.node != node && (is_consensus || other.item == item));
    if is_tie || run.completes_earlier_write(event) || distractors.is_empty() || has_restart(now) {
        return None;
    }

    let object = if is_consensus { String::new() } else { format!(" {}", item.name) };
    let ordinal = if holders.is_empty() { "first" } else { "next" };
    let reply = format!("{node} is {ordinal}: it {third_person} {}{}.", item.name, run.delay_phrase(event));
    let until = until_event(event);
    if holders.is_empty() {
        let ask = format!("Which node is the first to {infinitive}{object}?");
        return Some(Candidate { ask, until, answers: Answers::Node(node, item.delivered_by("answer")), reply });
    }
    // Some nodes have delivered already, so offer a list of the other nodes.
    let ask = format!("Which of these nodes is the next to {infinitive}{object}?");
    Some(Candidate { ask, until, answers: node_choices(node, distractors, &item), reply })
}

/// Offers `right_node` among the first few `distractors`, sorted by id. The `distractors` must be sorted already.
fn node_choices(right_node: NodeId, distractors: Vec<NodeId>, item: &Item) -> Answers {
    let mut listed: Vec<_> = distractors.into_iter().take(MAX_CHOICES - 1).collect();
    let right_index = listed.partition_point(|other| *other < right_node);
    listed.insert(right_index, right_node);
    let choices = listed.into_iter().map(|node| Choice::new(node.to_string(), item.delivered_by(node.0))).collect();
    Answers::Choices(choices, right_index)
}

/// Asks which of several pending messages a node delivers first.
pub(super) fn next_message(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    if has_restart(now) {
        return None;
    }
    let sent = recent_items(now);
    let mut candidates = first_deliveries_among_several(run, &sent);
    candidates.retain(|delivery| !still_pending_after(run, &sent, delivery).is_empty());

    // Prefer a message that overtakes an older message, because that is more instructive.
    let overtaking =
        candidates.iter().find(|delivery| pending_at(delivery.node, &sent, now).first() != Some(&delivery.item));
    let delivery = overtaking.or(candidates.first())?;

    let Delivery { node, item, event } = delivery;
    let distractors = still_pending_after(run, &sent, delivery);
    let mut choices = vec![item.choice(node.0)];
    choices.extend(distractors.iter().take(MAX_CHOICES - 1).map(|other| other.choice(node.0)));
    Some(Candidate {
        ask: format!("Which of these messages does {node} deliver first?"),
        until: until_event(*event),
        answers: Answers::shuffled(choices, run),
        reply: format!("Of these messages, {node} delivers {} first.", item.name),
    })
}

/// Returns the `sent` messages that `node` has not delivered in `world`, oldest first.
fn pending_at(node: NodeId, sent: &IndexSet<Item>, world: &World) -> Vec<Item> {
    sent.iter().filter(|item| item.delivery_event(node, world).is_none()).cloned().collect()
}

/// Returns, for each node with several pending messages, its first delivery of such a message.
fn first_deliveries_among_several(run: &Continuation<'_>, sent: &IndexSet<Item>) -> Vec<Delivery> {
    let max_deliveries = usize::from(run.start().scenario().nodes) * MAX_RECENT_COMMANDS;
    let mut first_deliveries: Vec<Delivery> = Vec::new();
    for delivery in deliveries(run).take(max_deliveries) {
        let pending = pending_at(delivery.node, sent, run.start());
        let is_first_at_node = first_deliveries.iter().all(|earlier| earlier.node != delivery.node);
        if is_first_at_node && pending.len() > 1 && pending.contains(&delivery.item) {
            first_deliveries.push(delivery);
        }
    }
    first_deliveries
}

/// Returns the messages that the node still lacks after all events with the timestamp of `delivery`. Only these
/// messages are clearly wrong answers.
fn still_pending_after(run: &Continuation<'_>, sent: &IndexSet<Item>, delivery: &Delivery) -> Vec<Item> {
    let mut pending = pending_at(delivery.node, sent, run.start());
    for other in deliveries_through_instant(run, delivery.event) {
        if other.node == delivery.node {
            pending.retain(|item| *item != other.item);
        }
    }
    pending
}

/// Asks whether no, some or all nodes will deliver a command that some have not delivered yet.
pub(super) fn receivers(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    let period = run.settling_period();
    let participle = delivery_verb(now).participle;
    let is_consensus = now.scenario().protocol.problem == Problem::Consensus;
    // Before the decision, naming a value would reveal the answer to the question of which value is decided.
    if has_restart(&period.world) || (is_consensus && !has_any_decision(now)) {
        return None;
    }

    let mut pending: Vec<_> = recent_items(now).into_iter().filter(|item| item.is_missing_somewhere(now)).collect();
    if is_consensus {
        // Ignore the proposed values that no node has decided.
        pending.retain(|item| !item.holders(now).is_empty());
    }
    // Prefer the latest item that fails to reach every node.
    let item = pending.iter().rfind(|item| item.is_missing_somewhere(&period.world)).or(pending.last())?;
    let holders = item.holders(&period.world);

    let (any, every) = (item.delivered_by("any"), item.delivered_by("every"));
    let none = Choice::new("No node", json!({ "not": any }));
    let some = Choice::new("Some nodes, but not all that are up", json!({ "all": [any, { "not": every }] }));
    let all = Choice::new("All nodes that are up", every);
    // The right choice comes first.
    let (mut choices, subject) = if holders.is_empty() {
        (vec![none.clone(), some, all], "no node has".to_owned())
    } else if item.is_missing_somewhere(&period.world) {
        (vec![some, all, none.clone()], format!("only {} {}", english::nodes(holders), english::have(holders)))
    } else {
        (vec![all, none.clone(), some], "all nodes that are up have".to_owned())
    };
    // "No node" is not offered if students can see that a node has already delivered the item.
    if !item.holders(now).is_empty() {
        choices.retain(|choice| *choice != none);
    }
    Some(Candidate {
        ask: format!("{}, which nodes have {participle} {}?", period.after_phrase, item.name),
        reply: format!("{}, {subject} {participle} {}.", period.after_phrase, item.name),
        until: period.until,
        answers: Answers::shuffled(choices, run),
    })
}

/// Asks how many new commands are applied. The choices are ranges.
pub(super) fn applied(run: &Continuation<'_>) -> Option<Candidate> {
    // Log indexes also count no-ops and duplicates, so use the command count of the node that is furthest ahead.
    let applied_count = |world: &World| {
        let mut applications = nodes(world).map(|node| world.application(node));
        Some(applications.find(|application| application.position == world.max_delivered_index())?.applied)
    };
    let period = run.settling_period();
    let before = applied_count(run.start())?;
    let new = applied_count(&period.world)?.checked_sub(before)?;
    if period.world.monitor().violated().is_some() || period.world.clients().history().is_empty() {
        return None;
    }

    // Vary the ranges and their order, so that the right choice is not always at the same index.
    let width = RANGE_WIDTHS[run.random_below("width", RANGE_WIDTHS.len())];
    let range =
        |min: u64, max: u64| json!({ "commands_delivered": { "at_least": before + min, "at_most": before + max } });
    let mut choices = vec![
        Choice::new("None", range(0, 0)),
        Choice::new(format!("1 to {width}"), range(1, width)),
        Choice::new(format!("{} to {}", width + 1, 2 * width), range(width + 1, 2 * width)),
        Choice::new(
            format!("More than {}", 2 * width),
            json!({ "commands_delivered": { "at_least": before + 2 * width + 1 } }),
        ),
    ];
    let last_index = choices.len() - 1;
    let mut index = new.div_ceil(width).min(last_index as u64) as usize;
    if run.random_below("descending", 2) == 1 {
        choices.reverse();
        index = last_index - index;
    }
    let count = english::lower(&count_phrase(new as usize, "new command", "new commands"));
    Some(Candidate {
        ask: format!("How many new commands are applied {}?", period.during_phrase),
        reply: format!("{}, {count} {} been applied.", period.after_phrase, if new > 1 { "have" } else { "has" }),
        until: period.until,
        answers: Answers::Choices(choices, index),
    })
}

fn delivered_commands(node: NodeId, world: &World) -> Vec<Command> {
    world.application(node).delivered.iter().filter(|entry| entry.applied).map(|entry| entry.command).collect()
}

/// Two nodes that have delivered different commands at the same zero-based index.
struct Divergence {
    index: usize,
    nodes: [NodeId; 2],
    commands: [Command; 2],
}

/// Returns the earliest difference between any node's list of deliveries and the longest such list.
fn first_divergence(world: &World) -> Option<Divergence> {
    let lists: Vec<_> = nodes(world).map(|node| (node, delivered_commands(node, world))).collect();
    let (longest_node, longest) = lists.iter().max_by_key(|(_, list)| list.len())?;
    let compare = |(node, list): &(NodeId, Vec<Command>)| {
        let index = list.iter().zip(longest).position(|(left, right)| left != right)?;
        Some(Divergence { index, nodes: [*node, *longest_node], commands: [list[index], longest[index]] })
    };
    lists.iter().filter_map(compare).min_by_key(|divergence| divergence.index)
}

/// Asks whether all nodes deliver in the same order.
pub(super) fn same_order(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    let period = run.settling_period();
    let active_nodes = nodes(now).filter(|node| {
        let final_count = delivered_commands(*node, &period.world).len();
        final_count > 1 && final_count > delivered_commands(*node, now).len()
    });
    if first_divergence(now).is_some() || has_restart(&period.world) || active_nodes.count() < 2 {
        return None;
    }
    let divergence = first_divergence(&period.world);
    let mut choices = vec![
        Choice::new("They agree at every position", json!({ "not": { "lists": "differ" } })),
        Choice::new("Two nodes have different messages at one position", json!({ "lists": "differ" })),
    ];
    if divergence.is_some() {
        // The right choice comes first.
        choices.reverse();
    }
    let reply = match divergence {
        Some(Divergence { index, nodes: [one, other], commands }) => {
            let [first, second] = commands.map(|command| Item::of(command.value, &period.world).name);
            format!("At position {}, {one} delivers {first}, and {other} delivers {second}.", index + 1)
        }
        None => format!("{}, no two nodes have different messages at one position.", period.after_phrase),
    };
    Some(Candidate {
        ask: format!("{}, how do the lists of delivered messages compare?", period.after_phrase),
        until: period.until,
        answers: Answers::shuffled(choices, run),
        reply,
    })
}
