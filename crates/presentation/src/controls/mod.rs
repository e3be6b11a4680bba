//! Chooses the buttons below the headline, the text that summarises the current state of a run. They are the headline's
//! suggested actions, a repair for the remaining faults, and a button that disturbs the network.

pub mod menu;
pub(crate) mod omissions;
mod repairs;
pub mod words;

use consensus_narration::headline::{Headline, Suggestion, Try};
use consensus_protocols::protocol::known_settings::PRE_VOTE;
use consensus_protocols::protocol::{NodeSet, SettingValue};
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::network::steps;
use consensus_views::setup::restart;
pub use repairs::{Repair, repairs};

/// The buttons at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Controls {
    /// The headline's suggestions, without the step that disturbs the network.
    pub suggestions: Vec<Suggestion>,
    /// The repair for the faults that no suggestion already repairs.
    pub repair: Option<Repair>,
    /// The Byzantine nodes. No intervention repairs them: the run must go back to before their fault.
    pub byzantine: NodeSet,
    /// The step that makes the network unstable or adds an adversary. It is offered in a fresh run without faults, and
    /// otherwise only while the headline suggests it.
    pub disturbance: Option<Verb>,
}

impl Controls {
    /// Returns the buttons for a world and its headline.
    pub fn of(world: &World, headline: &Headline) -> Controls {
        let offered = headline.suggestions.iter().cloned();
        let (disturbing, mut suggestions): (Vec<_>, Vec<_>) = offered.partition(Suggestion::disturbs_network);
        let has_replay = suggestions.iter().any(|suggestion| matches!(suggestion.what, Try::Replay(_)));
        if !has_replay && let Some(replay) = replay_with_pre_vote(world) {
            suggestions.truncate(1);
            suggestions.push(replay);
        }
        let is_fresh_run = world.interventions().is_empty()
            && headline.broken.is_none()
            && !restart::is_authored(world.scenario())
            && !restart::has_faults(world.scenario());
        Controls {
            repair: remaining_repair(world, &suggestions),
            suggestions,
            byzantine: world.byzantine_nodes(),
            disturbance: if is_fresh_run || !disturbing.is_empty() { disturbance(world) } else { None },
        }
    }
}

/// Offers a replay with pre-vote if a cut link has cost a leader its office, although it still reaches a quorum.
fn replay_with_pre_vote(world: &World) -> Option<Suggestion> {
    if !world.scenario().settings.contains(&(PRE_VOTE, SettingValue::Flag(false))) || world.network().manual() {
        return None;
    }
    let (_, cut) = world.account().faults().next_back().filter(|(_, fault)| fault.kind == EventKind::Cut)?;
    let deposed = world.leaderships().iter().rfind(|leadership| leadership.from < cut.at)?;
    let reached = world.network().neighbors(deposed.node, world.up());
    let is_needless = deposed.to? > cut.at && reached.len() >= world.quorum() && reached != world.up();
    let setting = (PRE_VOTE, SettingValue::Flag(true));
    is_needless.then(|| Suggestion::new(words::REPLAY_WITH_PRE_VOTE, Try::RestartWith(setting)))
}

/// Returns the step that makes the network unstable or adds an adversary, if it is possible.
pub fn disturbance(world: &World) -> Option<Verb> {
    steps::destabilize(world).or_else(|| steps::start_adversary(world))
}

/// Returns all steps that disturb the network's timing and are possible now.
pub fn timing_faults(world: &World) -> Vec<Verb> {
    [steps::destabilize(world), steps::add_adversary(world)].into_iter().flatten().collect()
}

/// Returns a single repair for the faults that no suggestion repairs. If several kinds of fault remain, it repairs all
/// faults at once.
fn remaining_repair(world: &World, suggestions: &[Suggestion]) -> Option<Repair> {
    let all = repairs(world);
    let all_actions: Vec<Action> = all.iter().flat_map(|repair| repair.actions.clone()).collect();
    // A suggestion does not count as a repair if it also causes a new fault, such as a partition after a restart.
    let is_suggested = |repair: &Repair| {
        suggestions.iter().any(|suggestion| match &suggestion.what {
            Try::Act(actions) => is_subset(&repair.actions, actions) && is_subset(actions, &all_actions),
            _ => false,
        })
    };
    let mut remaining: Vec<Repair> = all.into_iter().filter(|repair| !is_suggested(repair)).collect();
    if remaining.len() > 1 {
        return Some(Repair { label: words::REPAIR_ALL.to_owned(), actions: all_actions });
    }
    remaining.pop()
}

fn is_subset(part: &[Action], whole: &[Action]) -> bool {
    part.iter().all(|action| whole.contains(action))
}
