//! Generates lesson questions about what the nodes will apply, decide or deliver. All three count as deliveries here.
//!
//! Each generator reads the right answer from the [`Continuation`], the run after the point at which the lesson step
//! opens. It returns `None` if the answer would be ambiguous or is already visible.

use super::continuation::{Continuation, until_event};
use super::{Answers, Candidate, count_phrase};
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, World};
use consensus_stage::english;
use consensus_stage::player::status::PlaybackStatus;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::names::name_value;
use consensus_stage::view::{View, ViewCache, ViewOptions};
use indexmap::IndexSet;
use serde_json::{Value, json};

/// The maximum number of choices that name a node, a value or a message.
const MAX_CHOICES: usize = 4;

/// The number of recent commands that a question can be about.
const MAX_RECENT_COMMANDS: usize = 12;

/// A value, command or message that nodes can deliver.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Item {
    /// The form used in JSON conditions.
    value: String,
    /// The quoted name shown to students.
    name: String,
}

impl Item {
    fn of(value: consensus_engine::protocol::Value, world: &World) -> Item {
        Item { value: world.values().show(value), name: format!("“{}”", name_value(value, world)) }
    }

    /// Returns the JSON condition that `node` has delivered this item. `node` is an id or a keyword such as "any".
    fn delivered_by(&self, node: impl Into<Value>) -> Value {
        json!({ "node": node.into(), "delivered": self.value })
    }

    /// Returns the number of the event in which `node` delivered this item.
    fn delivery_event(&self, node: NodeId, world: &World) -> Option<u32> {
        let mut delivered = world.application(node).delivered.iter();
        Some(delivered.find(|entry| entry.applied && world.values().show(entry.command.value) == self.value)?.event)
    }

    /// Returns the nodes that have delivered it, crashed ones included.
    fn holders(&self, world: &World) -> NodeSet {
        nodes(world).filter(|node| self.delivery_event(*node, world).is_some()).collect()
    }
}

/// The delivery of an item by a node.
struct Delivery {
    node: NodeId,
    item: Item,
    event: u32,
}

fn nodes(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::all(world.scenario().nodes.into())
}

/// Returns the latest values that clients have sent, the oldest first.
fn recent_items(world: &World) -> IndexSet<Item> {
    let sent: Vec<_> = world.clients().history().iter().rev().take(MAX_RECENT_COMMANDS).collect();
    sent.iter().rev().map(|operation| Item::of(operation.command.value, world)).collect()
}

/// The forms of the verb that a protocol uses for a delivery.
struct DeliveryVerb {
    infinitive: &'static str,
    third_person: &'static str,
    participle: &'static str,
}

fn delivery_verb(world: &World) -> DeliveryVerb {
    match world.scenario().protocol.problem {
        Problem::Replication => DeliveryVerb { infinitive: "apply", third_person: "applies", participle: "applied" },
        Problem::Consensus => DeliveryVerb { infinitive: "decide", third_person: "decides", participle: "decided" },
        Problem::Broadcast => DeliveryVerb { infinitive: "deliver", third_person: "delivers", participle: "delivered" },
    }
}

/// Returns whether any node has restarted. A restart clears the node's list of deliveries, so the list is incomplete.
fn has_restart(world: &World) -> bool {
    // For a start event, `aux` is 1 if it is a restart.
    world.trace().events.iter().any(|event| event.kind == EventKind::Start && event.aux == 1)
}

/// Returns the deliveries after the opening, in order.
fn deliveries(run: &Continuation<'_>) -> impl Iterator<Item = Delivery> + use<> {
    let mut world = run.start().clone();
    let by_event = std::iter::from_fn(move || {
        let event = world.events();
        if !world.step() {
            return None;
        }
        let node = world.trace().events[event as usize].node;
        let newest_first =
            world.application(node).delivered.iter().rev().take_while(|delivery| delivery.event == event);
        let items: Vec<_> =
            newest_first.filter(|entry| entry.applied).map(|entry| Item::of(entry.command.value, &world)).collect();
        Some(items.into_iter().rev().map(move |item| Delivery { node, item, event }))
    });
    by_event.flatten()
}

/// Returns the deliveries after the opening, up to the last event with the same timestamp as `event`.
fn deliveries_through_instant(run: &Continuation<'_>, event: u32) -> impl Iterator<Item = Delivery> + use<> {
    let last = run.last_of_instant(event);
    deliveries(run).take_while(move |delivery| delivery.event <= last)
}

/// Returns whether the page already shows a Paxos value as chosen, which happens before the nodes learn it.
fn shows_chosen_value(now: &World) -> bool {
    let Ok(mut session) = Session::try_new(now.scenario().as_ref().clone()) else { return false };
    session.seek(now.events());
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let view = View::of(&mut session, PlaybackStatus::paused(now.now()), options, &mut ViewCache::default());
    matches!(&*view.picture, Picture::Attempts(attempts) if attempts.chosen().is_some())
}

/// Asks which value is decided.
pub(super) fn decided_value(run: &Continuation<'_>) -> Option<Candidate> {
    if run.start().frontier() > 0 || shows_chosen_value(run.start()) {
        return None;
    }
    let undecided = ("No value".to_owned(), json!({ "commands_delivered": 0 }));
    let (right_choice, until, reply, final_world) = match deliveries(run).next() {
        Some(Delivery { event, .. }) if run.completes_earlier_write(event) => return None,
        Some(Delivery { node, item, event }) => {
            let simultaneous: Vec<_> = deliveries_through_instant(run, event).collect();
            if simultaneous.iter().any(|other| other.item != item) {
                return None;
            }
            let deciders = NodeSet::from_iter(simultaneous.iter().map(|delivery| delivery.node));
            let delay = run.delay_phrase(event);
            let reply = match deciders.len() {
                1 => format!("{node} is the first node to decide. It decides {}{delay}.", item.name),
                _ => format!("{} decide {}{delay}.", english::nodes(deciders), item.name),
            };
            ((item.name.clone(), item.delivered_by("any")), until_event(event), reply, run.world_after(event))
        }
        None => {
            let reply = format!("The run ends{} without a decision.", run.delay_phrase(run.end().events() - 1));
            (undecided.clone(), run.rest().until, reply, run.end().clone())
        }
    };
    let proposed = recent_items(&final_world)
        .into_iter()
        .take(MAX_CHOICES - 1)
        .map(|item| (item.name.clone(), item.delivered_by("any")));
    let distractors: Vec<_> = proposed.chain([undecided]).filter(|choice| *choice != right_choice).collect();
    let first = if run.end().monitor().violated().is_some() { " first" } else { "" };
    let answers = Answers::shuffled([vec![right_choice], distractors].concat(), run);
    Some(Candidate { ask: format!("Which value is decided{first} in this run?"), until, answers, reply })
}

/// Asks which node is the next to decide, or to deliver a message that has already been sent.
pub(super) fn first_node(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    let DeliveryVerb { infinitive, third_person, .. } = delivery_verb(now);
    let is_consensus = now.scenario().protocol.problem == Problem::Consensus;
    let sent = recent_items(now);
    let Delivery { node, item, event } = deliveries(run)
        .take(MAX_CHOICES * MAX_RECENT_COMMANDS)
        .find(|next| is_consensus || sent.contains(&next.item))?;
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
    let (ask, answers) = if holders.is_empty() {
        (format!("Which node is the first to {infinitive}{object}?"), Answers::Node(node, item.delivered_by("answer")))
    } else {
        let mut listed: Vec<_> = distractors.into_iter().take(MAX_CHOICES - 1).collect();
        let index = listed.partition_point(|other| *other < node);
        listed.insert(index, node);
        let choices = listed.into_iter().map(|node| (node.to_string(), item.delivered_by(node.0))).collect();
        (format!("Which of these nodes is the next to {infinitive}{object}?"), Answers::Choices(choices, index))
    };
    Some(Candidate { ask, until: until_event(event), answers, reply })
}

/// Asks which of several pending messages a node delivers first.
pub(super) fn next_message(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    if has_restart(now) {
        return None;
    }
    let sent = recent_items(now);
    let pending = |node| sent.iter().filter(move |item| item.delivery_event(node, now).is_none());
    let mut first_deliveries: Vec<Delivery> = Vec::new();
    for next in deliveries(run).take(usize::from(now.scenario().nodes) * MAX_RECENT_COMMANDS) {
        let is_one_of_several = pending(next.node).count() > 1 && pending(next.node).any(|item| *item == next.item);
        if is_one_of_several && first_deliveries.iter().all(|first| first.node != next.node) {
            first_deliveries.push(next);
        }
    }
    // Only messages that the node delivers at a later instant are wrong answers.
    let still_pending = |node: NodeId, event: u32| -> Vec<&Item> {
        let delivered: Vec<_> = deliveries_through_instant(run, event)
            .filter(|delivery| delivery.node == node)
            .map(|delivery| delivery.item)
            .collect();
        pending(node).filter(|other| !delivered.contains(other)).collect()
    };
    first_deliveries.retain(|first| !still_pending(first.node, first.event).is_empty());
    // Prefer a message that overtakes an older one, because that is more instructive.
    let overtakes = |first: &&Delivery| pending(first.node).next() != Some(&first.item);
    let Delivery { node, item, event } = first_deliveries.iter().find(overtakes).or(first_deliveries.first())?;
    let distractors = still_pending(*node, *event).into_iter().take(MAX_CHOICES - 1);
    let choices =
        [item].into_iter().chain(distractors).map(|item| (item.name.clone(), item.delivered_by(node.0))).collect();
    Some(Candidate {
        ask: format!("Which of these messages does {node} deliver first?"),
        until: until_event(*event),
        answers: Answers::shuffled(choices, run),
        reply: format!("Of these messages, {node} delivers {} first.", item.name),
    })
}

/// Asks whether no, some or all nodes will deliver a command that some have not delivered yet.
pub(super) fn receivers(run: &Continuation<'_>) -> Option<Candidate> {
    let now = run.start();
    let period = run.settling_period();
    let participle = delivery_verb(now).participle;
    let is_consensus = now.scenario().protocol.problem == Problem::Consensus;
    // Before the decision, naming a value would reveal the answer to the question of which value is decided.
    if has_restart(&period.world) || (is_consensus && now.frontier() == 0) {
        return None;
    }
    let some_node_lacks =
        |item: &Item, world: &World| world.up().iter().any(|node| item.delivery_event(node, world).is_none());
    let is_pending = |item: &Item| some_node_lacks(item, now) && (!is_consensus || !item.holders(now).is_empty());
    let pending: Vec<_> = recent_items(now).into_iter().filter(is_pending).collect();
    let item = pending.iter().rfind(|item| some_node_lacks(item, &period.world)).or(pending.last())?;
    let holders = item.holders(&period.world);
    let is_lacking = some_node_lacks(item, &period.world);
    let (any, every) = (item.delivered_by("any"), item.delivered_by("every"));
    let none = ("No node".to_owned(), json!({ "not": any }));
    let some = ("Some nodes, but not all that are up".to_owned(), json!({ "all": [any, { "not": every }] }));
    let all = ("All nodes that are up".to_owned(), every);
    let (right_index, subject) = match (holders.is_empty(), is_lacking) {
        (true, _) => (0, "no node has".to_owned()),
        (false, true) => (1, format!("only {} {}", english::nodes(holders), english::have(holders))),
        (false, false) => (2, "all nodes that are up have".to_owned()),
    };
    // "No node" is not offered if students can see that a node has already delivered the item.
    let mut choices = [item.holders(now).is_empty().then_some(none), Some(some), Some(all)];
    choices.rotate_left(right_index);
    let choices = choices.into_iter().flatten().collect();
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
        Some(applications.find(|application| application.position == world.frontier())?.applied)
    };
    let period = run.settling_period();
    let before = applied_count(run.start())?;
    let new = applied_count(&period.world)?.checked_sub(before)?;
    if period.world.monitor().violated().is_some() || period.world.clients().history().is_empty() {
        return None;
    }
    let width = [3, 5, 10, 20][run.random_below("width", 4)];
    let range =
        |min: u64, max: u64| json!({ "commands_delivered": { "at_least": before + min, "at_most": before + max } });
    let mut choices = vec![
        ("None".to_owned(), range(0, 0)),
        (format!("1 to {width}"), range(1, width)),
        (format!("{} to {}", width + 1, 2 * width), range(width + 1, 2 * width)),
        (format!("More than {}", 2 * width), json!({ "commands_delivered": { "at_least": before + 2 * width + 1 } })),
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
        ("They agree at every position".to_owned(), json!({ "not": { "lists": "differ" } })),
        ("Two nodes have different messages at one position".to_owned(), json!({ "lists": "differ" })),
    ];
    choices.rotate_left(usize::from(divergence.is_some()));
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
