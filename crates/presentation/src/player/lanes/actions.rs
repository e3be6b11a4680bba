//! Executes the visitor's actions in every lane, and undoes them.

use super::Player;
use crate::lanes::words;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::side_by_side::SharedAction;
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::World;
use consensus_views::interventions::{self, HEAL};
use consensus_views::network::cuts;
use consensus_views::state::run;

/// A button that adds a fault, or repairs it while it lasts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Toggle {
    pub label: String,
    /// The lane to whose nodes the actions refer.
    pub lane: usize,
    /// Empty if no lane has a leader to hit.
    pub actions: Vec<Action>,
}

/// Returns the buttons for a crash, a partition and an adversary. There are none without lanes.
pub fn toggles(player: &Player) -> Vec<Toggle> {
    let Some(lanes) = &player.lanes else { return Vec::new() };
    // The first lane in which `verbs` finds something to do names the nodes.
    let toggle = |label: &str, verbs: &dyn Fn(&World) -> Vec<Verb>| {
        let mut candidates = lanes.lanes.iter().map(|lane| verbs(lane.player.session.world())).enumerate();
        let (lane, verbs) = candidates.find(|(_, verbs)| !verbs.is_empty()).unwrap_or_default();
        Toggle { label: label.to_owned(), lane, actions: verbs.into_iter().map(Action::Step).collect() }
    };
    let either = |repair: Toggle, fault: Toggle| if repair.actions.is_empty() { fault } else { repair };
    let only_if = |condition: bool, verb: Verb| if condition { vec![verb] } else { Vec::new() };

    let restart = |node| Verb::Restart { node, disk_lost: false };
    let restart = toggle(words::RESTART, &|world| run::crashed(world).iter().map(restart).collect());
    let crash = toggle(words::CRASH, &|world| Vec::from_iter(world.acting_leader().map(|node| Verb::Crash { node })));
    let heal = toggle(HEAL, &|world| only_if(!world.network().is_fully_connected(), Verb::Heal));
    let cut_off =
        toggle(words::CUT_OFF, &|world| Vec::from_iter(world.acting_leader().map(|node| cuts::cut_off(world, node))));
    let [start, stop] = [Verb::StartAdversary, Verb::StopAdversary].map(|verb| {
        let needs_adversary = verb == Verb::StopAdversary;
        toggle(&interventions::verb(&verb), &|world| {
            only_if(world.has_active_adversary() == needs_adversary, verb.clone())
        })
    });
    vec![either(restart, crash), either(heal, cut_off), either(stop, start)]
}

/// Executes actions in every lane at the displayed time. They name the nodes of the active lane, and replace the
/// visitor's later actions. Returns false, and does nothing, unless all of them can be shared.
pub(in crate::player) fn act_together(player: &mut Player, actions: &[Action]) -> Result<bool, SettingsError> {
    player.finish_way_in_lanes();
    let mut at_us = player.shown();
    let Some(lanes) = &player.lanes else { return Ok(false) };
    let mut setup = lanes.setup.clone();
    setup.actions.retain(|action| action.at_us <= at_us);
    let kept = setup.actions.len();
    let mut replay = lanes.lanes[lanes.active].plan.replay.clone();
    for action in actions {
        let Action::Step(verb) = action else { return Ok(false) };
        if !SharedAction::allows(verb) {
            return Ok(false);
        }
        let shared = replay.share(at_us, verb)?;
        // A step at a whole millisecond would precede the other events of its instant.
        at_us += if (at_us + 1).is_multiple_of(1000) { 2 } else { 1 };
        replay.add(SharedAction { at_us, ..shared.clone() });
        setup.actions.push(SharedAction { at_us, ..shared });
    }
    if actions.is_empty() {
        return Ok(false);
    }
    player.change_lanes(|old| *old = setup)?;
    player.shown = at_us as f64;
    player.synchronize_lanes();
    if let Some(lanes) = &mut player.lanes {
        lanes.clicks.retain(|before| *before < kept);
        lanes.clicks.push(kept);
    }
    Ok(true)
}

impl Player {
    /// Pauses, takes back the actions of the last click, and goes to the moment before them.
    pub(in crate::player) fn undo_in_lanes(&mut self) {
        self.pause();
        let Some(lanes) = &mut self.lanes else { return };
        // A link does not store the clicks, so its actions are undone one by one.
        let Some(kept) = lanes.clicks.pop().or(lanes.setup.actions.len().checked_sub(1)) else { return };
        let before_us = lanes.setup.actions[kept].at_us.saturating_sub(1);
        self.shown = self.shown.min(before_us as f64);
        // These lanes have been valid before.
        let _ = self.change_lanes(|setup| setup.actions.truncate(kept));
    }
}
