//! Tracks the visitor's changes to a run, to support Undo, Start again, and replaying the same faults in a new setup.
//!
//! A change is either a group of *interventions*, such as crashes, or a *revision*, which replaces the scenario itself.

pub use super::replay::{
    begin_stall_replay, cancel_replay, continue_replay, is_replaying, replayed_events, restart_with,
};

use super::replay::PendingReplay;
use super::{Player, StartError, lanes};
use crate::controls::{omissions, words};
use crate::network_panel::{Baseline, timeout};
use consensus_engine::session::Session;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::replay::{self, Binding, FaultReplay, FaultSchedule, Omission};
use consensus_simulation::scenario::{Action, Intervention, Model, Recording, Scenario, Step, Verb};
use consensus_simulation::simulation::{EventKind, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::setup::{self, OPENING_US, restart};
use std::cmp::Reverse;
use std::convert::Infallible;
use std::rc::Rc;

/// The undo history. A shared link does not store it, so the interventions of a linked run are undone one by one.
#[derive(Clone, Default)]
pub(super) struct ChangeLog {
    /// The runs that [`Player::revise`] has replaced, the oldest first.
    revisions: Vec<Revision>,
    /// The groups of interventions that one click or one drag has made.
    groups: Vec<Group>,
    /// The description of the dial that the visitor is dragging, if it has made the last change.
    pub dragged: Option<&'static str>,
    /// The faults of an earlier run, which the visitor has left by choosing another protocol, size or network.
    earlier_faults: Option<Rc<FaultSchedule>>,
    /// The current scenario with those faults, if they are possible in it.
    replay: Option<FaultReplay>,
    /// The list of the faults that the run lacks, from the link that has opened it.
    pub linked_omissions: Option<String>,
    /// The replay that will replace the run once it has caught up with it.
    pub pending: Option<Box<PendingReplay>>,
    /// The number of events at which a run from the menus has opened.
    opened_at: Option<u32>,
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
    /// The faults of the replaced run that its replay lacks.
    omissions: Vec<Omission>,
    /// The faults that hit other roles or overlap differently in the new run. A further replay binds them anew.
    inexact: Vec<Omission>,
    /// The faults that the new run repeats, with the nodes and roles of the run in which they first happened.
    faults: Option<Rc<FaultSchedule>>,
}

/// The change that [`Player::undo`] takes back.
enum LastChange<'a> {
    Revision(&'a Revision),
    Interventions(&'a [Intervention]),
}

impl Player {
    /// Opens a version of the current run with other Byzantine behaviour. Unlike [`Player::open`], this can be
    /// undone.
    pub fn revise(&mut self, recording: Recording) -> Result<(), SettingsError> {
        let description = match (
            self.session.scenario().setup().has_byzantine_nodes(),
            recording.scenario.setup().has_byzantine_nodes(),
        ) {
            (false, true) => words::ADDED_BYZANTINE,
            (true, false) => words::REMOVED_BYZANTINE,
            _ => words::CHANGED_AUDIENCES,
        };
        self.revise_by(description, |player| player.open(recording))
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
        changes.revisions.push(Revision {
            replaced,
            inherited,
            description,
            baseline: None,
            omissions: Vec::new(),
            inexact: Vec::new(),
            faults: None,
        });
        changes.pending = None;
        changes.dragged = None;
        self.changes = changes;
        Ok(())
    }

    /// Opens a replay of the run as a revision. During a drag, it takes the place of the previous replay.
    pub(super) fn open_replay(&mut self, pending: PendingReplay) {
        let PendingReplay { replay, inexact, session, description, is_same_drag, .. } = pending;
        let baseline = (!is_same_drag).then(|| Rc::new(Baseline::of(&self.session, self.shown())));
        let dragged = self.changes.dragged;
        let Ok(()) = self.revise_by::<Infallible>(description, |player| {
            player.replace(session);
            Ok(())
        });
        self.changes.dragged = dragged;
        if is_same_drag {
            self.changes.revisions.pop();
        }
        if let Some(revision) = self.changes.revisions.last_mut() {
            revision.faults = Some(Rc::new(replay.schedule()));
            revision.inexact = inexact;
            if !is_same_drag {
                revision.baseline = baseline;
                revision.omissions = replay.omissions;
            }
        }
    }

    /// Returns the faults of the run. A replay that the visitor has not changed keeps those of the original run.
    pub(super) fn faults(&self) -> Rc<FaultSchedule> {
        match self.changes.revisions.last().and_then(|revision| revision.faults.clone()) {
            Some(faults) if self.session.interventions().is_empty() => faults,
            _ => Rc::new(FaultSchedule::with_future_roles(self.session.head()).with_omissions(self.omissions())),
        }
    }

    /// Returns the faults that the replays of this run have left out.
    fn omissions(&self) -> impl Iterator<Item = Omission> {
        self.changes.revisions.iter().flat_map(|revision| revision.omissions.clone())
    }

    /// Returns whether the run is as the visitor has chosen it, or its replay of earlier faults and nothing more.
    fn has_only_earlier_faults(&self) -> bool {
        let is_replay = |revision: &Revision| revision.description == words::REPLAYED_FAULTS;
        self.session.interventions().is_empty() && self.changes.revisions.iter().all(is_replay)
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

    /// Returns whether the run is a [revised](Player::revise) one.
    pub fn is_revised(&self) -> bool {
        !self.changes.revisions.is_empty()
    }

    /// Undoes the interventions of the last click, or the last revision if no intervention has followed it.
    pub fn undo(&mut self) {
        if self.lanes.is_some() {
            return self.undo_in_lanes();
        }
        self.changes.dragged = None;
        // An unfinished replay has changed nothing yet, unless it continues a drag.
        if self.changes.pending.take().is_some_and(|pending| !pending.is_same_drag) {
            return self.pause();
        }
        match self.last_change() {
            Some(LastChange::Revision(revision)) => {
                let replaced = revision.replaced.clone();
                let mut changes = self.changes.clone();
                if self.open(replaced).is_ok() {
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

    /// Returns the scenario of the run, and then those that revisions have replaced, the newest first.
    pub(super) fn recent_scenarios(&self) -> impl Iterator<Item = &Scenario> {
        let replaced = self.changes.revisions.iter().rev().map(|revision| &revision.replaced.scenario);
        std::iter::once(self.session.scenario()).chain(replaced)
    }

    /// Returns whether a run from the menus, or lanes, are still at the moment at which they have opened.
    pub fn is_at_opening(&self) -> bool {
        match self.before_first_fault_in_lanes() {
            Some(at_us) => self.shown() == at_us,
            None => self.changes.opened_at == Some(self.session.world().events()),
        }
    }

    /// Works like [`Player::start_chosen`], and narrates a first election.
    fn start_at_opening(&mut self, scenario: &Scenario) -> Result<(), StartError> {
        self.start_chosen(scenario)?;
        self.narrate_first_election();
        Ok(())
    }

    /// Starts a run, and skips its uneventful beginning unless the scenario sets its own opening time.
    pub fn start_chosen(&mut self, scenario: &Scenario) -> Result<(), StartError> {
        self.start(scenario)?;
        if *scenario == setup::opening() {
            self.run_to(OPENING_US);
        } else if scenario.opens_at_us.is_none() && !restart::is_authored(scenario) {
            self.skip_beginning();
        }
        self.changes.opened_at = Some(self.session.world().events());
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
    if player.lanes.is_some() {
        return match lanes::act_together(player, actions) {
            Ok(true) => Outcome::Changed,
            Ok(false) => Outcome::NoEffect,
            Err(error) => Outcome::Forbidden(error.to_string()),
        };
    }
    player.finish_replay();
    let before = player.session.world().interventions().len();
    let mut outcome = Outcome::NoEffect;
    for action in &with_last_crash_restarted_first(player.session.world(), actions) {
        if let Some(reason) = player.rejection(action) {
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
    if outcome == Outcome::Changed && player.is_story() {
        player.pause();
        player.rest();
    }
    outcome
}

/// Reorders adjacent restarts. A replay restarts crashed leaders from the newest to the oldest, and can give the same
/// trace only if the original run does so too.
fn with_last_crash_restarted_first(world: &World, actions: &[Action]) -> Vec<Action> {
    let crash_event = |action: &Action| {
        let Action::Step(Verb::Restart { node, .. }) = action else { return None };
        let crashes =
            world.account().faults().filter(|(_, fault)| fault.kind == EventKind::Crash && fault.node == *node);
        crashes.map(|(event, _)| event).max()
    };
    let mut ordered = actions.to_vec();
    for restarts in ordered.split_mut(|action| crash_event(action).is_none()) {
        restarts.compact_sort_by_key(|restart| Reverse(crash_event(restart)));
    }
    ordered
}

/// Returns the label of the button that undoes the last change, or `None` if there is no change or it is still to come.
pub fn undo_label(player: &Player) -> Option<String> {
    let made = player.session.interventions().len();
    let description = match player.last_change()? {
        LastChange::Revision(revision) => revision.description.to_owned(),
        LastChange::Interventions(_) if player.session.world().interventions().len() < made => return None,
        LastChange::Interventions(group) => match player.last_group().and_then(|group| group.description) {
            Some(description) => description.to_owned(),
            None => words::change(
                player.session.scenario(),
                &group.iter().map(|intervention| intervention.action.clone()).collect::<Vec<_>>(),
            ),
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
    let scenario = if restart::is_authored(original) {
        original.clone()
    } else {
        setup::from_first_election(restart::without_faults(original))
    };
    player.start_at_opening(&scenario)
}

/// Applies `change` to the current scenario and starts the result without faults, saving them for [`replay_faults`].
/// A visitor who has taken over stays in control, and gets empty logs.
pub fn start_changed(player: &mut Player, change: impl FnOnce(&Scenario) -> Scenario) -> Result<(), StartError> {
    player.finish_replay();
    let next = change(&restart::without_faults(player.original_scenario()));
    let stays_by_hand = player.is_story() && next.network.model != Model::Synchronous;
    start_saving_faults(player, &next, Player::start_at_opening)?;
    if stays_by_hand { start_blank(player) } else { Ok(()) }
}

/// Replaces the run by the same cluster at its start, in which nothing happens by itself. This can be undone.
pub fn start_blank(player: &mut Player) -> Result<(), StartError> {
    let blank = setup::by_hand::blank(player.session.scenario());
    player.revise_by(words::STARTED_BLANK, |player| player.start(&blank))?;
    player.pause();
    player.rest();
    Ok(())
}

/// Starts a scenario whose settings the visitor has edited. Saves the faults for [`replay_faults`], unless the network's
/// settings have changed, which a replay would undo.
pub fn start_edited(player: &mut Player, next: &Scenario) -> Result<(), StartError> {
    player.finish_replay();
    if next.network != player.session.scenario().network {
        return player.start(next);
    }
    start_saving_faults(player, next, Player::start)
}

fn start_saving_faults(
    player: &mut Player,
    next: &Scenario,
    start: fn(&mut Player, &Scenario) -> Result<(), StartError>,
) -> Result<(), StartError> {
    // A visitor can change the protocol and then the network, and still replay the faults from before both.
    let faults = match &player.changes.earlier_faults {
        Some(earlier) if player.has_only_earlier_faults() => Some(earlier.clone()),
        _ if player.last_change().is_some() || restart::has_own_faults(player.session.scenario()) => {
            Some(player.faults())
        }
        _ => None,
    };
    start(player, next)?;
    player.changes.replay = faults.as_ref().and_then(|faults| {
        let mut replay = restart::with_earlier_faults(faults, next)?;
        timeout::equalize(&mut replay.scenario, faults.source());
        Some(replay)
    });
    player.changes.earlier_faults = faults;
    Ok(())
}

/// Says that the last replay has taken over the timeout of the earlier run, if that differs from the one it would have.
pub fn kept_timeout(player: &Player) -> Option<String> {
    let usual = timeout::range_ms(&player.changes.revisions.last()?.replaced.scenario)?;
    let kept = timeout::range_ms(player.session.scenario())?;
    (kept != usual).then(|| crate::network_panel::words::kept_timeout(kept, usual))
}

/// Lists the faults that the replays of this run have left out, skipped or changed so far, if there are any.
pub fn unrepeated_faults(player: &Player) -> Option<String> {
    let scenario = player.session.scenario();
    let is_linked_replay = !restart::is_authored(scenario) && scenario.script.iter().any(|step| step.optional);
    if !player.is_revised() && !is_linked_replay && player.changes.linked_omissions.is_none() {
        return None;
    }
    // A skipped step has no event, so the cursor can still be before one whose time has passed.
    let skipped = replay::skipped(player.session.head())
        .filter(|omission| matches!(omission, Omission::Action { at_us, .. } if *at_us <= player.shown()));
    describe_omissions(player, skipped)
}

/// Works like [`unrepeated_faults`], without the faults that the run itself skips. A link stores this list.
pub(super) fn omitted_faults(player: &Player) -> Option<String> {
    describe_omissions(player, std::iter::empty())
}

fn describe_omissions(player: &Player, skipped: impl Iterator<Item = Omission>) -> Option<String> {
    let inexact = player.changes.revisions.last().into_iter().flat_map(|revision| revision.inexact.clone());
    let own = omissions::describe(player.session.scenario(), player.omissions().chain(skipped).chain(inexact));
    let lists = Vec::from_iter(player.changes.linked_omissions.clone().into_iter().chain(own));
    (!lists.is_empty()).then(|| lists.join(" "))
}

/// Goes back to before `event` and takes it out of the run, if it is a crash. Returns false for any other event.
pub fn take_back_crash(player: &mut Player, event: u32) -> Result<bool, SettingsError> {
    if player.session.head().trace().events.get(event as usize).is_none_or(|event| event.kind != EventKind::Crash) {
        return Ok(false);
    }
    let has_intervention = |player: &Player| {
        player.session.interventions().iter().any(|intervention| intervention.event == u64::from(event))
    };
    if has_intervention(player) {
        while has_intervention(player) {
            player.navigate(Session::undo);
        }
        return Ok(true);
    }

    let mut recording = Recording { cursor: Some(event.into()), left_at_us: None, ..player.session.recording() };
    recording.interventions.retain(|intervention| intervention.event < event.into());
    let crash = player.session.at(event + 1).next_step().saturating_sub(1);
    let later = setup::steps_with_times(&player.session.scenario().script).skip(crash + 1);
    let later = later.filter(|(_, step)| !matches!(step.verb, Verb::Expect { .. }));
    let scenario = &mut recording.scenario;
    scenario.script.truncate(crash);
    scenario.script.extend(later.map(|(at_us, step)| Step {
        at_us: Some(at_us),
        verb: step.verb.clone(),
        optional: true,
    }));
    // The author's texts describe the run with the crash.
    scenario.title.clear();
    scenario.watch.clear();
    player.revise_by(words::REMOVED_CRASH, |player| player.open(recording))?;
    Ok(true)
}

/// Returns the result of the run before its last replay.
pub fn baseline(player: &Player) -> Option<Rc<Baseline>> {
    player.changes.revisions.last()?.baseline.clone()
}

/// Returns whether the faults of the previous run can be replayed. The offer ends with the visitor's next change.
pub fn can_replay_faults(player: &Player) -> bool {
    player.changes.replay.is_some() && player.last_change().is_none()
}

/// Restarts the current run with the faults of the previous one, if there are any.
pub fn replay_faults(player: &mut Player) -> Result<(), StartError> {
    let Some(replay) = player.changes.replay.clone() else { return Ok(()) };
    let binding = replay.bound();
    let scenario = binding.as_ref().map_or(&replay.scenario, Binding::scenario);
    player.revise_by(words::REPLAYED_FAULTS, |player| player.start(scenario))?;
    if let Some(revision) = player.changes.revisions.last_mut() {
        revision.faults = Some(Rc::new(replay.schedule()));
        revision.omissions = replay.omissions;
        revision.inexact = binding.as_ref().map_or_else(Vec::new, Binding::inexact);
    }
    Ok(())
}
