//! Questions about what the nodes apply, decide or deliver.

use super::future::{Future, until_event};
use super::{Answers, Candidate, how_many};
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

/// The most choices that name a node, a value or a message.
const MOST_CHOICES: usize = 4;

/// The number of recent commands that a question can be about.
const RECENT: usize = 12;

/// A value or a command, as conditions and as people name it.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Item {
    value: String,
    name: String,
}

impl Item {
    fn of(value: consensus_engine::protocol::Value, world: &World) -> Item {
        Item { value: world.values().show(value), name: format!("“{}”", name_value(value, world)) }
    }

    /// Returns the condition that a node has it. `node` is a number, or a word such as "any".
    fn at(&self, node: impl Into<Value>) -> Value {
        json!({ "node": node.into(), "delivered": self.value })
    }

    /// Returns the event in which a node has delivered it.
    fn delivery(&self, node: NodeId, world: &World) -> Option<u32> {
        let mut all = world.application(node).delivered.iter();
        Some(all.find(|entry| entry.applied && world.values().show(entry.command.value) == self.value)?.event)
    }

    /// Returns the nodes that have delivered it, crashed ones included.
    fn holders(&self, world: &World) -> NodeSet {
        nodes(world).filter(|node| self.delivery(*node, world).is_some()).collect()
    }
}

/// A node delivers an item in an event.
struct Delivery {
    node: NodeId,
    item: Item,
    event: u32,
}

fn nodes(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::all(world.scenario().nodes.into())
}

/// Returns the latest values that clients have sent, the oldest first.
fn recent(world: &World) -> IndexSet<Item> {
    let sent: Vec<_> = world.clients().history().iter().rev().take(RECENT).collect();
    sent.iter().rev().map(|operation| Item::of(operation.command.value, world)).collect()
}

/// Returns the verb for a delivery: as in "they deliver", "it delivers" and "it has delivered".
fn verbs(world: &World) -> [&'static str; 3] {
    match world.scenario().protocol.problem {
        Problem::Replication => ["apply", "applies", "applied"],
        Problem::Consensus => ["decide", "decides", "decided"],
        Problem::Broadcast => ["deliver", "delivers", "delivered"],
    }
}

/// Returns whether a node has restarted. It forgets its deliveries then, so that the later run no longer shows them all.
fn has_restart(world: &World) -> bool {
    world.trace().events.iter().any(|event| event.kind == EventKind::Start && event.aux == 1)
}

/// Returns each delivery after the opening, with its node and its event, in their order.
fn deliveries(future: &Future<'_>) -> impl Iterator<Item = Delivery> + use<> {
    let mut world = future.now().clone();
    let after_event = std::iter::from_fn(move || {
        let event = world.events();
        world.step().then_some(())?;
        let node = world.trace().events[event as usize].node;
        let all = world.application(node).delivered.iter().rev().take_while(|delivery| delivery.event == event);
        let items: Vec<_> = all.filter(|own| own.applied).map(|own| Item::of(own.command.value, &world)).collect();
        Some(items.into_iter().rev().map(move |item| Delivery { node, item, event }))
    });
    after_event.flatten()
}

/// Returns the deliveries after the opening, up to the end of an event's instant.
fn up_to_instant(future: &Future<'_>, event: u32) -> impl Iterator<Item = Delivery> + use<> {
    let last = future.last_of_instant(event);
    deliveries(future).take_while(move |delivery| delivery.event <= last)
}

/// Returns whether the stage shows that Paxos has chosen a value. The nodes learn it later.
fn shows_chosen_value(now: &World) -> bool {
    let Ok(mut session) = Session::new(now.scenario().as_ref().clone()) else { return false };
    session.seek(now.events());
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let view = View::of(&mut session, PlaybackStatus::paused(now.now()), options, &mut ViewCache::default());
    matches!(&*view.picture, Picture::Attempts(attempts) if attempts.chosen().is_some())
}

/// Which value is decided?
pub(super) fn decided_value(future: &Future<'_>) -> Option<Candidate> {
    if future.now().frontier() > 0 || shows_chosen_value(future.now()) {
        return None;
    }
    let undecided = ("No value".to_owned(), json!({ "commands_delivered": 0 }));
    let (right, until, reply, judged) = match deliveries(future).next() {
        Some(Delivery { event, .. }) if future.is_under_way(event) => return None,
        Some(Delivery { node, item, event }) => {
            let together: Vec<_> = up_to_instant(future, event).collect();
            if together.iter().any(|other| other.item != item) {
                return None;
            }
            let (deciders, delay) = (NodeSet::from_iter(together.iter().map(|own| own.node)), future.delay(event));
            let reply = match deciders.len() {
                1 => format!("{node} is the first node to decide. It decides {}{delay}.", item.name),
                _ => format!("{} decide {}{delay}.", english::nodes(deciders), item.name),
            };
            ((item.name.clone(), item.at("any")), until_event(event), reply, future.after(event))
        }
        None => {
            let reply = format!("The run ends{} without a decision.", future.delay(future.end().events() - 1));
            (undecided.clone(), future.rest().until, reply, future.end().clone())
        }
    };
    let proposed = recent(&judged).into_iter().take(MOST_CHOICES - 1).map(|item| (item.name.clone(), item.at("any")));
    let others: Vec<_> = proposed.chain([undecided]).filter(|choice| *choice != right).collect();
    let first = if future.end().monitor().violated().is_some() { " first" } else { "" };
    let answers = Answers::shuffled([vec![right], others].concat(), future);
    Some(Candidate { ask: format!("Which value is decided{first} in this run?"), until, answers, reply })
}

/// Which node is the next to decide, or to deliver a message that is on its way?
pub(super) fn first_node(future: &Future<'_>) -> Option<Candidate> {
    let (now, [verb, does, _]) = (future.now(), verbs(future.now()));
    let decides = now.scenario().protocol.problem == Problem::Consensus;
    let sent = recent(now);
    let Delivery { node, item, event } =
        deliveries(future).take(MOST_CHOICES * RECENT).find(|next| decides || sent.contains(&next.item))?;
    // A question about decisions names no value, so a decision for any value counts.
    let has_decided = |node: &NodeId| !now.application(*node).delivered.is_empty();
    let holders = if decides { nodes(now).filter(has_decided).collect() } else { item.holders(now) };
    let rivals: Vec<_> = now.up().iter().filter(|other| *other != node && !holders.contains(*other)).collect();
    let is_tie = up_to_instant(future, event).any(|other| other.node != node && (decides || other.item == item));
    if is_tie || future.is_under_way(event) || rivals.is_empty() || has_restart(now) {
        return None;
    }
    let what = if decides { String::new() } else { format!(" {}", item.name) };
    let rank = if holders.is_empty() { "first" } else { "next" };
    let reply = format!("{node} is {rank}: it {does} {}{}.", item.name, future.delay(event));
    let (ask, answers) = if holders.is_empty() {
        (format!("Which node is the first to {verb}{what}?"), Answers::Node(node, item.at("answer")))
    } else {
        let mut listed: Vec<_> = rivals.into_iter().take(MOST_CHOICES - 1).collect();
        let place = listed.partition_point(|other| *other < node);
        listed.insert(place, node);
        let choices = listed.into_iter().map(|node| (node.to_string(), item.at(node.0))).collect();
        (format!("Which of these nodes is the next to {verb}{what}?"), Answers::Choices(choices, place))
    };
    Some(Candidate { ask, until: until_event(event), answers, reply })
}

/// Which of the messages that are on their way does a node deliver first?
pub(super) fn next_message(future: &Future<'_>) -> Option<Candidate> {
    let now = future.now();
    let sent = (!has_restart(now)).then(|| recent(now))?;
    let pending = |node| sent.iter().filter(move |item| item.delivery(node, now).is_none());
    let mut firsts: Vec<Delivery> = Vec::new();
    for next in deliveries(future).take(usize::from(now.scenario().nodes) * RECENT) {
        let is_one_of_several = pending(next.node).count() > 1 && pending(next.node).any(|own| *own == next.item);
        if is_one_of_several && firsts.iter().all(|first| first.node != next.node) {
            firsts.push(next);
        }
    }
    // Only messages that the node delivers at a later instant are wrong answers.
    let behind = |node: NodeId, event: u32| -> Vec<&Item> {
        let delivered: Vec<_> =
            up_to_instant(future, event).filter(|own| own.node == node).map(|own| own.item).collect();
        pending(node).filter(|other| !delivered.contains(other)).collect()
    };
    firsts.retain(|first| !behind(first.node, first.event).is_empty());
    // A message that overtakes an older one has more to teach.
    let overtakes = |first: &&Delivery| pending(first.node).next() != Some(&first.item);
    let Delivery { node, item, event } = firsts.iter().find(overtakes).or(firsts.first())?;
    let others = behind(*node, *event).into_iter().take(MOST_CHOICES - 1);
    let choices = [item].into_iter().chain(others).map(|item| (item.name.clone(), item.at(node.0))).collect();
    Some(Candidate {
        ask: format!("Which of these messages does {node} deliver first?"),
        until: until_event(*event),
        answers: Answers::shuffled(choices, future),
        reply: format!("Of these messages, {node} delivers {} first.", item.name),
    })
}

/// Which nodes get a command that some of them lack?
pub(super) fn reach(future: &Future<'_>) -> Option<Candidate> {
    let (now, period, [_, _, done]) = (future.now(), future.horizon(), verbs(future.now()));
    // Before the decision, a question about one value would give another question away.
    if has_restart(&period.world) || now.scenario().protocol.problem == Problem::Consensus && now.frontier() == 0 {
        return None;
    }
    let lacking = |item: &Item, world: &World| world.up().iter().any(|node| item.delivery(node, world).is_none());
    let is_open = |item: &Item| {
        lacking(item, now) && (now.scenario().protocol.problem != Problem::Consensus || !item.holders(now).is_empty())
    };
    let open: Vec<_> = recent(now).into_iter().filter(is_open).collect();
    let item = open.iter().rfind(|item| lacking(item, &period.world)).or(open.last())?;
    let (holders, is_lacking) = (item.holders(&period.world), lacking(item, &period.world));
    let (any, every) = (item.at("any"), item.at("every"));
    let none = ("No node".to_owned(), json!({ "not": any }));
    let some = ("Some nodes, but not all that are up".to_owned(), json!({ "all": [any, { "not": every }] }));
    let all = ("All nodes that are up".to_owned(), every);
    let (class, who) = match (holders.is_empty(), is_lacking) {
        (true, _) => (0, "no node has".to_owned()),
        (false, true) => (1, format!("only {} {}", english::nodes(holders), english::have(holders))),
        (false, false) => (2, "all nodes that are up have".to_owned()),
    };
    // "No node" is not offered if the stage shows that a node has it.
    let mut choices = [item.holders(now).is_empty().then_some(none), Some(some), Some(all)];
    choices.rotate_left(class);
    let choices = choices.into_iter().flatten().collect();
    Some(Candidate {
        ask: format!("{}, which nodes have {done} {}?", period.after, item.name),
        reply: format!("{}, {who} {done} {}.", period.after, item.name),
        until: period.until,
        answers: Answers::shuffled(choices, future),
    })
}

/// How many new commands are applied?
pub(super) fn applied(future: &Future<'_>) -> Option<Candidate> {
    // Positions also count no-ops and repetitions, so the number is that of the node which has applied the last position.
    let most = |world: &World| {
        let mut applications = nodes(world).map(|node| world.application(node));
        Some(applications.find(|application| application.position == world.frontier())?.applied)
    };
    let period = future.horizon();
    let before = most(future.now())?;
    let new = most(&period.world)?.checked_sub(before)?;
    if period.world.monitor().violated().is_some() || period.world.clients().history().is_empty() {
        return None;
    }
    let width = [3, 5, 10, 20][future.draw("width", 4)];
    let range = |least: u64, most: u64| json!({ "commands_delivered": { "at_least": before + least, "at_most": before + most } });
    let mut choices = vec![
        ("None".to_owned(), range(0, 0)),
        (format!("1 to {width}"), range(1, width)),
        (format!("{} to {}", width + 1, 2 * width), range(width + 1, 2 * width)),
        (format!("More than {}", 2 * width), json!({ "commands_delivered": { "at_least": before + 2 * width + 1 } })),
    ];
    let mut place = new.div_ceil(width).min(3) as usize;
    if future.draw("descending", 2) == 1 {
        choices.reverse();
        place = 3 - place;
    }
    let count = english::lower(&how_many(new as usize, "new command", "new commands"));
    Some(Candidate {
        ask: format!("How many new commands are applied {}?", period.ahead),
        reply: format!("{}, {count} {} been applied.", period.after, if new > 1 { "have" } else { "has" }),
        until: period.until,
        answers: Answers::Choices(choices, place),
    })
}

/// Do all nodes deliver in the same order?
pub(super) fn same_order(future: &Future<'_>) -> Option<Candidate> {
    let (now, period) = (future.now(), future.horizon());
    let list = |node, world: &World| -> Vec<_> {
        world.application(node).delivered.iter().filter(|own| own.applied).map(|own| own.command).collect()
    };
    // The first position at which two nodes differ, from 0.
    let difference = |world: &World| {
        let lists: Vec<_> = nodes(world).map(|node| (node, list(node, world))).collect();
        let (longest, all) = lists.iter().max_by_key(|(_, list)| list.len())?;
        let differs = |(node, own): &(NodeId, Vec<Command>)| {
            let place = own.iter().zip(all).position(|(own, other)| own != other)?;
            Some((place, (*node, own[place].value), (*longest, all[place].value)))
        };
        lists.iter().filter_map(differs).min_by_key(|(place, ..)| *place)
    };
    let deliveries = |world: &World| nodes(world).map(|node| list(node, world).len()).collect::<Vec<_>>();
    let growing = deliveries(now).into_iter().zip(deliveries(&period.world)).filter(|(old, new)| *new > 1 && new > old);
    if difference(now).is_some() || has_restart(&period.world) || growing.count() < 2 {
        return None;
    }
    let found = difference(&period.world);
    let mut choices = vec![
        ("They agree at every position".to_owned(), json!({ "not": { "lists": "differ" } })),
        ("Two nodes have different messages at one position".to_owned(), json!({ "lists": "differ" })),
    ];
    choices.rotate_left(usize::from(found.is_some()));
    let reply = match found {
        Some((place, (one, first), (other, second))) => {
            let [first, second] = [first, second].map(|value| Item::of(value, &period.world).name);
            format!("At position {}, {one} delivers {first}, and {other} delivers {second}.", place + 1)
        }
        None => format!("{}, no two nodes have different messages at one position.", period.after),
    };
    Some(Candidate {
        ask: format!("{}, how do the lists of delivered messages compare?", period.after),
        until: period.until,
        answers: Answers::shuffled(choices, future),
        reply,
    })
}
