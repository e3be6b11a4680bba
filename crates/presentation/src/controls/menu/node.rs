//! The menu of a node, and the two menus behind it.

use super::{Choice, Effect, Menu, SLOW_US, Target, deliver_all, despite_tcp, words};
use crate::player::Player;
use consensus_engine::learning::challenge;
use consensus_narration::command::input::membership_change;
use consensus_narration::command::reads::Reading;
use consensus_narration::details::{Details, words as labels};
use consensus_protocols::protocol::{NodeId, TimerPurpose};
use consensus_simulation::scenario::{Action, Model, Verb};
use consensus_simulation::simulation::World;
use consensus_views::interventions;
use consensus_views::network::{self, cuts};
use consensus_views::state::run;

const SECOND_US: u64 = 1_000_000;

/// Returns the common actions, and those of the other two menus that a lesson or a challenge asks for.
pub(super) fn menu(player: &Player, node: NodeId, task_verbs: &[&str]) -> Menu {
    let world = player.session().world();
    let mut choices = life_cycle(world, node);
    choices.extend(timers(player, node));
    choices.extend(deliver_all(world, words::DELIVER_TO_IT, None, node));
    choices.extend(partitions(world, node));

    let is_for_task = |action: &Action| player.has_challenge() || task_verbs.contains(&challenge::verb(action));
    let mut has_more = false;
    for choice in slowdowns(world, node).into_iter().chain(rare_faults(world, node)) {
        if choice.actions().iter().any(is_for_task) {
            choices.push(choice);
        } else {
            has_more = true;
        }
    }
    let link_faults = [Verb::Cut { from: node, to: node }, Verb::Slow { node, by_us: 0 }].map(Action::Step);
    let message_faults = [Action::DropMessage { id: 0 }, Action::DelayMessage { id: 0, by_us: 0 }];
    if world.scenario().nodes > 1 && link_faults.iter().chain(&message_faults).any(|action| player.allows(action)) {
        choices.push(Choice::new(labels::LINKS, Effect::Open(Target::LinksOf(node))));
    }
    if has_more {
        choices.push(Choice::new(words::MORE, Effect::Open(Target::MoreOf(node))));
    }
    choices.push(Choice::new(words::LOOK_INSIDE, Effect::Inspect(Details::Node(node))));

    let proposal = Action::Step(Verb::Propose { node, value: String::new() });
    // From another node's perspective, this would reveal what that node cannot know.
    let is_visible = player.perspective().is_none_or(|viewer| viewer == node);
    Menu {
        note: if is_visible { Reading::local(world, node).map(|reading| reading.describe_local()) } else { None },
        recipient: (world.up().contains(node) && player.allows(&proposal)).then_some(node),
        ..Menu::new(node.to_string(), choices)
    }
}

/// Returns the faults of all links of a node, and a way to each of them.
pub(super) fn links_menu(player: &Player, node: NodeId) -> Menu {
    let world = player.session().world();
    let others = || run::nodes(world).filter(|other| *other != node);
    let cut = |(from, to)| (!world.network().is_cut(from, to)).then_some(Action::Step(Verb::Cut { from, to }));
    let mut choices = slowdowns(world, node);
    choices.extend(despite_tcp(player, words::CUT_OUTGOING, others().map(|other| (node, other)).filter_map(cut)));
    choices.extend(despite_tcp(player, words::CUT_INCOMING, others().map(|other| (other, node)).filter_map(cut)));
    let open = |other: NodeId| Effect::Open(Target::Link(node.min(other), node.max(other)));
    choices.extend(others().map(|other| Choice::new(words::link_to(other), open(other))));
    Menu::new(labels::links_of(node), choices)
}

pub(super) fn more_menu(player: &Player, node: NodeId) -> Menu {
    let world = player.session().world();
    let mut choices = rare_faults(world, node);
    if !world.network().manual() {
        choices.push(slow_by(world, words::SLOW_BY_A_SECOND, node, SECOND_US));
    }
    Menu::new(node.to_string(), choices)
}

fn life_cycle(world: &World, node: NodeId) -> Vec<Choice> {
    if !world.started(node) {
        return Vec::new();
    }
    if !world.up().contains(node) {
        return vec![Choice::act(labels::RESTART, [Verb::Restart { node, disk_lost: false }])];
    }
    let pause = if world.paused(node) {
        Choice::act(labels::RESUME, [Verb::Resume { node }])
    } else {
        Choice::act(labels::PAUSE, [Verb::Pause { node }])
    };
    vec![Choice::act(labels::CRASH, [Verb::Crash { node }]), pause]
}

/// Returns the timers that can be fired. While they run by themselves, that is only the one that detects failures. An
/// author's manual run lists all by their names, to which its text may refer.
fn timers(player: &Player, node: NodeId) -> Vec<Choice> {
    let world = player.session().world();
    if world.paused(node) {
        return Vec::new();
    }
    let is_manual = world.network().manual();
    let lists_all = is_manual && !player.is_story();
    let choice = |(timer, ..): (u8, u64, u64)| {
        let name = *world.scenario().protocol.timers().get(usize::from(timer))?;
        let label = match world.cluster().timer_purpose(node, timer) {
            _ if lists_all => labels::fire(name),
            TimerPurpose::Election | TimerPurpose::RoundEnd => words::TIME_OUT.to_owned(),
            _ if is_manual => labels::fire(name),
            _ => return None,
        };
        Some(Choice::act(label, [Verb::Fire { node, timer }]))
    };
    world.timers(node).filter_map(choice).collect()
}

fn partitions(world: &World, node: NodeId) -> Vec<Choice> {
    let network = world.network();
    let mut choices = Vec::new();
    if run::nodes(world).any(|other| other != node && !network.is_parted(node, other)) {
        choices.push(Choice::act(labels::ISOLATE, [cuts::cut_off(world, node)]));
    }
    let reconnection = cuts::reconnect(world, node);
    if reconnection != [Verb::Heal] {
        choices.push(Choice::act(network::words::RECONNECT, reconnection));
    }
    if !network.is_fully_connected() {
        choices.push(Choice::act(interventions::HEAL, [Verb::Heal]));
    }
    choices
}

fn slowdowns(world: &World, node: NodeId) -> Vec<Choice> {
    let mut choices = vec![slow_by(world, labels::SLOW, node, SLOW_US)];
    if slowness(world, node) > 0 {
        choices.push(Choice::act(labels::FAST, [Verb::Slow { node, by_us: 0 }]));
    }
    choices
}

fn slow_by(world: &World, label: &str, node: NodeId, added_us: u64) -> Choice {
    Choice::act(label, [Verb::Slow { node, by_us: slowness(world, node) + added_us }])
}

fn slowness(world: &World, node: NodeId) -> u64 {
    // A node is at both ends of the link to itself.
    world.network().slowness(node, node) / 2
}

fn rare_faults(world: &World, node: NodeId) -> Vec<Choice> {
    let mut choices = Vec::new();
    if world.started(node) && !world.up().contains(node) {
        choices.push(Choice::act(labels::RESTART_LOST, [Verb::Restart { node, disk_lost: true }]));
    }
    if world.up().contains(node) && world.network().config().model != Model::Asynchronous {
        let ppm = world.clock(node, world.now()).map_or(0, |(_, ppm)| ppm);
        for (label, by_us) in [(labels::SKEW, SLOW_US as i64), (words::SET_CLOCK_BACK, -(SLOW_US as i64))] {
            choices.push(Choice::act(label, [Verb::Skew { node, by_us, ppm }]));
        }
    }
    choices.extend(membership_change(world, node).map(|(label, verb)| Choice::act(label, [verb])));
    choices
}
