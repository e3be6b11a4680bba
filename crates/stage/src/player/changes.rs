//! Tracks the visitor's changes to a run, to support Undo, Start again, and replaying the same faults in a new setup.
//!
//! A change is either a group of *interventions*, such as crashes, or a *revision*, which replaces the scenario itself.

use super::{Player, StartError};
use crate::controls::words;
use crate::dials::Baseline;
use crate::interventions;
use crate::setup::restart::{self, FaultSchedule};
use crate::setup::{self, OPENING_US};
use consensus_engine::internal::stall;
use consensus_engine::protocol::{SettingValue, SettingsError};
use consensus_engine::scenario::{Action, Intervention, Recording, Scenario};
use consensus_engine::session::Session;
use std::rc::Rc;
use std::sync::Arc;

/// The undo history. A shared link does not store it, so the interventions of a linked run are undone one by one.
#[derive(Clone, Default)]
pub(super) struct ChangeLog {
    /// The runs that [`Player::try_revise`] has replaced, the oldest first.
    revisions: Vec<Revision>,
    /// The groups of interventions that one click or one drag has made.
    groups: Vec<Group>,
    /// The description of the dial that the visitor is dragging, if it has made the last change.
    pub dragged: Option<&'static str>,
    /// The faults of an earlier run, which the visitor has left by choosing another protocol, size or network.
    earlier_faults: Option<FaultSchedule>,
    /// The current scenario with those faults, if they are possible in it.
    replay: Option<Scenario>,
}

/// Interventions that are undone together.
#[derive(Clone)]
struct Group {
    interventions: Vec<Intervention>,
    /// The name of the change, unless the interventions describe it well enough.
    description: Option<&'static str>,
}

/// A replacement of the run, with what is needed to undo it.
#[derive(Clone)]
struct Revision {
    replaced: Recording,
    /// The interventions with which the new run began.
    inherited: Vec<Intervention>,
    description: &'static str,
    /// The result of the replaced run, if the new one is its replay.
    baseline: Option<Rc<Baseline>>,
}

/// The change that [`Player::undo`] takes back.
enum LastChange<'a> {
    Revision(&'a Revision),
    Interventions(&'a [Intervention]),
}

impl Player {
    /// Opens a version of the current run with other Byzantine behaviour. Unlike [`Player::try_open`], this can be
    /// undone.
    pub fn try_revise(&mut self, recording: Recording) -> Result<(), SettingsError> {
        let description = match (
            self.session.scenario().setup().has_byzantine_nodes(),
            recording.scenario.setup().has_byzantine_nodes(),
        ) {
            (false, true) => words::ADDED_BYZANTINE,
            (true, false) => words::REMOVED_BYZANTINE,
            _ => words::CHANGED_AUDIENCES,
        };
        self.revise_by(description, |player| player.try_open(recording))
    }

    /// Replaces the run by calling `open`, and records a revision. Opening clears the undo history, so it is restored.
    fn revise_by<E>(
        &mut self,
        description: &'static str,
        open: impl FnOnce(&mut Player) -> Result<(), E>,
    ) -> Result<(), E> {
        let mut changes = self.changes.clone();
        let replaced = self.session.recording();
        open(self)?;
        let inherited = self.session.interventions().to_vec();
        changes.revisions.push(Revision { replaced, inherited, description, baseline: None });
        changes.dragged = None;
        self.changes = changes;
        Ok(())
    }

    /// Opens a replay of the run as a revision. During a drag, it takes the place of the previous replay.
    pub(super) fn open_replay(&mut self, description: &'static str, scenario: &Scenario) -> Result<(), StartError> {
        let is_same_drag = self.changes.dragged == Some(description);
        let baseline = (!is_same_drag).then(|| Rc::new(Baseline::of(&self.session, self.shown())));
        self.revise_by(description, |player| player.try_start(scenario))?;
        if is_same_drag {
            self.changes.revisions.pop();
        } else if let Some(revision) = self.changes.revisions.last_mut() {
            revision.baseline = baseline;
        }
        Ok(())
    }

    /// Makes the last intervention a change with this description. During a drag, it joins the previous ones.
    pub(super) fn group_last_intervention(&mut self, description: &'static str, is_same_drag: bool) {
        let Some((last, earlier)) = self.session.interventions().split_last() else { return };
        match self.changes.groups.last_mut() {
            Some(group) if is_same_drag && earlier.ends_with(&group.interventions) => {
                group.interventions.push(last.clone())
            }
            _ => self.changes.groups.push(Group { interventions: vec![last.clone()], description: Some(description) }),
        }
    }

    fn last_group(&self) -> Option<&Group> {
        self.changes.groups.iter().rfind(|group| self.session.interventions().ends_with(&group.interventions))
    }

    /// Returns whether the run is a [revised](Player::try_revise) one.
    pub fn is_revised(&self) -> bool {
        !self.changes.revisions.is_empty()
    }

    /// Undoes the interventions of the last click, or the last revision if no intervention has followed it.
    pub fn undo(&mut self) {
        self.changes.dragged = None;
        match self.last_change() {
            Some(LastChange::Revision(revision)) => {
                let replaced = revision.replaced.clone();
                let mut changes = self.changes.clone();
                if self.try_open(replaced).is_ok() {
                    changes.revisions.pop();
                    self.changes = changes;
                }
            }
            Some(LastChange::Interventions(group)) => {
                let undone = group.to_vec();
                self.changes.groups.retain(|group| group.interventions != undone);
                for _ in &undone {
                    self.navigate(Session::undo);
                }
            }
            None => self.pause(),
        }
    }

    /// Returns the last revision if the run has gained no intervention since, and otherwise the last click's
    /// interventions.
    fn last_change(&self) -> Option<LastChange<'_>> {
        let interventions = self.session.interventions();
        if let Some(revision) = self.changes.revisions.last()
            && revision.inherited.starts_with(interventions)
        {
            return Some(LastChange::Revision(revision));
        }

        let first = interventions.len().checked_sub(self.last_group().map_or(1, |group| group.interventions.len()))?;
        Some(LastChange::Interventions(&interventions[first..]))
    }

    /// Returns the scenario as it was before the first revision.
    pub(super) fn original_scenario(&self) -> &Scenario {
        self.changes.revisions.first().map_or(self.session.scenario(), |revision| &revision.replaced.scenario)
    }

    /// Starts a run, and skips its uneventful beginning unless the scenario sets its own opening time.
    fn start_at_opening(&mut self, scenario: &Scenario) -> Result<(), StartError> {
        self.try_start(scenario)?;
        if *scenario == setup::opening() {
            self.run_to(OPENING_US);
        } else if scenario.opens_at_us.is_none() && !restart::is_authored(scenario) {
            self.skip_beginning();
        }
        Ok(())
    }
}

/// The result of [`act_together`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Changed,
    NoEffect,
    /// The current challenge forbids one of the interventions, for this reason. Those before it were executed.
    Forbidden(String),
}

/// Executes interventions at the cursor as one change, as far as the current challenge allows.
pub fn act_together(player: &mut Player, actions: &[Action]) -> Outcome {
    let before = player.session.world().interventions().len();
    let mut outcome = Outcome::NoEffect;
    for action in actions {
        if let Some(reason) = player.refuses(action) {
            outcome = Outcome::Forbidden(reason);
            break;
        }
        if player.act(action.clone()) {
            outcome = Outcome::Changed;
        }
    }
    let group = &player.session.world().interventions()[before..];
    if group.len() > 1 {
        player.changes.groups.push(Group { interventions: group.to_vec(), description: None });
    }
    outcome
}

/// Returns the label of the button that undoes the last change, or `None` if there is no change.
pub fn undo_label(player: &Player) -> Option<String> {
    let description = match player.last_change()? {
        LastChange::Revision(revision) => revision.description.to_owned(),
        LastChange::Interventions(group) => match player.last_group().and_then(|group| group.description) {
            Some(description) => description.to_owned(),
            None => words::change(&group.iter().map(|intervention| intervention.action.clone()).collect::<Vec<_>>()),
        },
    };
    Some(words::undo(&description))
}

/// Returns whether [`start_again`] would give a run that differs from the current one.
pub fn can_start_again(player: &Player) -> bool {
    let scenario = player.session.scenario();
    player.last_change().is_some() || (!restart::is_authored(scenario) && restart::has_faults(scenario))
}

/// Restarts the run without faults, except those that the scenario's author scripted.
pub fn start_again(player: &mut Player) -> Result<(), StartError> {
    let original = player.original_scenario();
    let scenario = if restart::is_authored(original) { original.clone() } else { restart::without_faults(original) };
    player.start_at_opening(&scenario)
}

/// Applies `change` to the current scenario and starts the result without faults, saving them for [`replay_faults`].
pub fn start_changed(player: &mut Player, change: impl FnOnce(&Scenario) -> Scenario) -> Result<(), StartError> {
    let next = change(&restart::without_faults(player.original_scenario()));
    let current_faults = FaultSchedule::of(player.session.recording());
    // A visitor can change the protocol and then the network, and still replay the faults from before both.
    let earlier_faults = match player.last_change() {
        None => current_faults.or_else(|| player.changes.earlier_faults.clone()),
        Some(_) => current_faults,
    };
    player.start_at_opening(&next)?;
    player.changes.replay = earlier_faults.as_ref().and_then(|faults| faults.applied_to(&next));
    player.changes.earlier_faults = earlier_faults;
    Ok(())
}

/// Returns the result of the run before its last replay.
pub fn baseline(player: &Player) -> Option<Rc<Baseline>> {
    player.changes.revisions.last()?.baseline.clone()
}

/// A replay that has ended the present stall in an experiment.
#[derive(Clone, Debug)]
pub struct StallReplay {
    pub label: &'static str,
    pub scenario: Arc<Scenario>,
}

/// Returns the replays to offer below the headline. Unlike its suggestions, they can change several settings at once.
pub fn stall_replays(player: &Player) -> Vec<StallReplay> {
    let world = player.session.world();
    if player.perspective().is_some() || player.narrator.is_some() || world.monitor().violated().is_some() {
        return Vec::new();
    }
    let watch = stall::watch(&player.session);
    let replays = watch.known_repairs(world).iter().filter_map(|repair| repair.replay.as_ref());
    replays
        .map(|replay| StallReplay { label: interventions::replay(&replay.settings), scenario: replay.scenario.clone() })
        .collect()
}

/// Opens one of the [`stall_replays`].
pub fn open_stall_replay(player: &mut Player, replay: &StallReplay) -> Result<(), StartError> {
    player.open_replay(words::REPLAYED_FAULTS, &replay.scenario)
}

/// Follows [`Try::RestartWith`](crate::headline::Try::RestartWith).
pub fn restart_with(player: &mut Player, setting: (&'static str, SettingValue)) -> Result<(), StartError> {
    let scenario = restart::with_longer_timeouts(player.session.scenario(), setting);
    player.open_replay(words::REPLAYED_FAULTS, &scenario)
}

/// Returns whether the faults of the previous run can be replayed. The offer ends with the visitor's next change.
pub fn can_replay_faults(player: &Player) -> bool {
    player.changes.replay.is_some() && player.last_change().is_none()
}

/// Restarts the current run with the faults of the previous one, if there are any.
pub fn replay_faults(player: &mut Player) -> Result<(), StartError> {
    let Some(scenario) = player.changes.replay.clone() else { return Ok(()) };
    player.revise_by(words::REPLAYED_FAULTS, |player| player.try_start(&scenario))
}
