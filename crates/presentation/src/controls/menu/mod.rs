//! The actions that open beside a node, a link or a message when the visitor clicks it.

mod link;
mod message;
mod node;
pub mod words;

pub use message::message_choices;

use crate::player::Player;
use consensus_narration::details::Details;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::side_by_side::SharedAction;
use consensus_simulation::scenario::{Action, Count, Pattern, Verb};
use consensus_simulation::simulation::World;
use consensus_views::labels::act::SETTLE;
use consensus_views::setup::restart::is_authored;

/// The delay that each slowdown adds, µs.
pub const SLOW_US: u64 = 200_000;

/// What a menu is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Node(NodeId),
    /// All links of a node.
    LinksOf(NodeId),
    /// The rarer actions on a node.
    MoreOf(NodeId),
    /// Both directions between two nodes.
    Link(NodeId, NodeId),
    /// The message in flight with this id.
    Message(u32),
}

/// What a click on a [`Choice`] does.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Executes these interventions as one change.
    Act(Vec<Action>),
    /// Opens another menu in the place of this one.
    Open(Target),
    /// Opens a side panel.
    Inspect(Details),
}

/// A button of a menu.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub label: String,
    pub effect: Effect,
}

impl Choice {
    fn new(label: impl Into<String>, effect: Effect) -> Choice {
        Choice { label: label.into(), effect }
    }

    fn act(label: impl Into<String>, verbs: impl IntoIterator<Item = Verb>) -> Choice {
        Choice::new(label, Effect::Act(verbs.into_iter().map(Action::Step).collect()))
    }

    /// Returns the interventions that it executes.
    pub fn actions(&self) -> &[Action] {
        if let Effect::Act(actions) = &self.effect { actions } else { &[] }
    }

    /// Returns whether it does something, and the current challenge allows that.
    fn is_possible(&self, player: &Player) -> bool {
        self.effect != Effect::Act(Vec::new()) && self.actions().iter().all(|action| player.allows(action))
    }
}

/// The content of a menu.
#[derive(Clone, Debug, PartialEq)]
pub struct Menu {
    pub title: String,
    pub note: Option<String>,
    pub choices: Vec<Choice>,
    /// The node to which the menu's field sends a command, if it has one.
    pub recipient: Option<NodeId>,
}

impl Menu {
    /// Returns the menu of a target, or `None` if the run does not have it. `task_verbs` are the kinds of action that
    /// solve a lesson's tasks, which a node offers at once.
    pub fn of(player: &Player, target: Target, task_verbs: &[&str]) -> Option<Menu> {
        if let Some(lane) = player.active_lane() {
            // A lesson judges the source run, which an action in the lanes would not change.
            return if player.is_asked_about() { None } else { Menu::of_lane(player.lane(lane)?, target) };
        }
        let exists = |node: NodeId| node.0 < player.session().scenario().nodes;
        let mut menu = match target {
            Target::Node(id) if exists(id) => node::menu(player, id, task_verbs),
            Target::LinksOf(id) if exists(id) => node::links_menu(player, id),
            Target::MoreOf(id) if exists(id) => node::more_menu(player, id),
            Target::Link(one, other) if exists(one) && exists(other) => link::menu(player, one, other),
            Target::Message(id) => message::menu(player, id)?,
            _ => return None,
        };
        menu.choices.retain(|choice| choice.is_possible(player));
        Some(menu)
    }

    /// Returns the menu with the choices that apply to every lane.
    fn of_lane(lane: &Player, target: Target) -> Option<Menu> {
        let is_shared = |action: &Action| matches!(action, Action::Step(verb) if SharedAction::allows(verb));
        let mut menu = Menu { recipient: None, ..Menu::of(lane, target, &[])? };
        menu.choices.retain(|choice| match &choice.effect {
            Effect::Act(actions) => actions.iter().all(is_shared),
            Effect::Open(target) => !matches!(target, Target::Message(_)),
            Effect::Inspect(_) => false,
        });
        (!menu.choices.is_empty()).then_some(menu)
    }

    fn new(title: impl Into<String>, choices: Vec<Choice>) -> Menu {
        Menu { title: title.into(), note: None, choices, recipient: None }
    }
}

/// Returns the actions on all waiting messages.
pub fn bulk_choices() -> [Choice; 3] {
    let (pattern, count) = (Pattern::default(), Count::All);
    [
        Choice::act(SETTLE, [Verb::Settle]),
        Choice::act(words::DELIVER_ROUND, [Verb::Deliver { pattern, count }]),
        Choice::act(words::DROP_ALL, [Verb::Drop { pattern, count }]),
    ]
}

/// Returns the steps after which a lost message stays lost, a duplicate arrives, and a cut blocks one direction. Returns
/// `None` if the links keep TCP's repairs, because an author has chosen them.
fn without_tcp(player: &Player) -> Option<Vec<Action>> {
    let world = player.session().world();
    if !world.network().in_order() {
        return Some(Vec::new());
    }
    let disable = Action::Step(Verb::DisableTcp);
    (!is_authored(world.scenario()) && player.allows(&disable)).then(|| vec![disable])
}

/// Returns a choice that needs links without TCP's repairs, if the run can have those.
fn despite_tcp(player: &Player, label: impl Into<String>, actions: impl IntoIterator<Item = Action>) -> Option<Choice> {
    let actions = Vec::from_iter(actions);
    let preparation = without_tcp(player).filter(|_| !actions.is_empty())?;
    Some(Choice::new(label, Effect::Act([preparation, actions].concat())))
}

/// Returns the choice that delivers all waiting messages from `from`, or from any node, to `to`, if there are any.
fn deliver_all(world: &World, label: impl Into<String>, from: Option<NodeId>, to: NodeId) -> Option<Choice> {
    let mut waiting = world.in_flight().filter(|(_, message)| message.held && message.to == to);
    let has_messages = waiting.any(|(_, message)| from.is_none_or(|from| from == message.from));
    let verb = Verb::Deliver { pattern: Pattern { from, to: Some(to), ..Pattern::default() }, count: Count::All };
    (has_messages && world.network().manual()).then(|| Choice::act(label, [verb]))
}
