//! Acts on a run as a visitor does: through the menus of the picture, and the switch *Take over*.

use crate::cases::Case;
use crate::players::player_of;
use consensus_presentation::controls::menu::{Choice, Effect, Menu, Target, bulk_choices};
use consensus_presentation::player::changes::{Outcome, act_together, start_blank};
use consensus_presentation::player::{Player, take_over};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Scenario};
use consensus_simulation::simulation::{Random, World};
use consensus_views::setup;

pub fn node(number: u8) -> Target {
    Target::Node(NodeId(number))
}

pub fn link(one: u8, other: u8) -> Target {
    Target::Link(NodeId(one), NodeId(other))
}

pub fn menu(player: &Player, target: Target) -> Menu {
    Menu::of(player, target, &[]).expect("the target is in the picture")
}

/// Opens the menu of `target`, and clicks these labels one after the other. The last one must change the run.
pub fn click(player: &mut Player, target: Target, labels: &[&str]) {
    let (label, rest) = labels.split_first().expect("the last label opens another menu");
    match find(menu(player, target).choices, label).effect {
        Effect::Open(next) => click(player, next, rest),
        Effect::Act(actions) => assert_eq!(act_together(player, &actions), Outcome::Changed, "{label}"),
        Effect::Inspect(_) => panic!("“{label}” changes nothing"),
    }
}

/// Clicks one of the buttons for all waiting messages.
pub fn click_all(player: &mut Player, label: &str) {
    let choice = find(bulk_choices().into(), label);
    assert_eq!(act_together(player, choice.actions()), Outcome::Changed, "{label}");
}

fn find(choices: Vec<Choice>, label: &str) -> Choice {
    let labels = Vec::from_iter(choices.iter().map(|choice| choice.label.clone()));
    choices.into_iter().find(|choice| choice.label == label).unwrap_or_else(|| panic!("no “{label}” in {labels:?}"))
}

/// Types a command into the menu of a node.
pub fn send(player: &mut Player, number: u8, text: &str) {
    let recipient = menu(player, node(number)).recipient.expect("the menu has a field");
    let verb = take_over::proposal(player, text, Some(recipient)).unwrap();
    assert_eq!(act_together(player, &[Action::Step(verb)]), Outcome::Changed);
}

/// Opens a run, takes over, and starts from empty logs.
pub fn blank(scenario: &Scenario) -> Player {
    let mut player = player_of(scenario);
    player.skip_beginning();
    assert_eq!(take_over::toggle(&mut player), Outcome::Changed);
    assert!(take_over::offers_blank(&player));
    start_blank(&mut player).unwrap();
    player
}

/// Returns the player for a random visit, and its source of randomness. A quarter of the visits start from empty logs.
pub fn random_start(Case { protocol, model, seed }: Case) -> (Player, Random) {
    let mut random = Random::stream(seed, 3);
    let scenario = setup::run_of(protocol, model, random.within(3, 5) as u8, seed);
    let mut player = player_of(&scenario);
    player.skip_beginning();
    player.run_to(player.shown() + 1000);
    if take_over::obstacle(&player).is_none() && random.below(4) == 0 {
        player = blank(&scenario);
    }
    (player, random)
}

/// Makes one random change, and returns whether it had an effect.
pub fn random_click(player: &mut Player, random: &mut Random) -> bool {
    let target = random_target(player.session().world(), random);
    let Menu { choices, recipient, .. } = menu(player, target);
    let mut options: Vec<Vec<Action>> = match random.below(8) {
        0 if take_over::obstacle(player).is_none() => return take_over::toggle(player) == Outcome::Changed,
        1 | 2 if take_over::is_on(player) => bulk_choices().map(|choice| choice.actions().to_vec()).into(),
        3 => {
            let text = ["x = 1", "x + 1", "get x", "0", "1"][random.below(5) as usize];
            Vec::from_iter(take_over::proposal(player, text, recipient).map(|verb| vec![Action::Step(verb)]))
        }
        _ => choices.iter().map(|choice| choice.actions().to_vec()).filter(|actions| !actions.is_empty()).collect(),
    };
    if options.is_empty() {
        return false;
    }
    let actions = options.swap_remove(random.below(options.len() as u64) as usize);
    act_together(player, &actions) == Outcome::Changed
}

fn random_target(world: &World, random: &mut Random) -> Target {
    let count = u64::from(world.scenario().nodes);
    let one = NodeId(random.below(count) as u8);
    let other = NodeId(((u64::from(one.0) + random.within(1, count - 1)) % count) as u8);
    let message = world.in_flight().nth(random.below(3) as usize);
    match (random.below(8), message) {
        (0, _) => Target::LinksOf(one),
        (1, _) => Target::MoreOf(one),
        (2, _) => Target::Link(one.min(other), one.max(other)),
        (3 | 4, Some((_, message))) => Target::Message(message.id),
        _ => Target::Node(one),
    }
}
