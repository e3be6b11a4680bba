//! Replaces the run by a replay with other settings. A long replay is simulated in slices, while the old run is shown.

use super::{Player, StartError};
use crate::controls::words;
use crate::network_panel::loss;
use consensus_engine::session::Session;
use consensus_narration::moment;
use consensus_protocols::protocol::SettingValue;
use consensus_simulation::replay::{Binding, FaultReplay, FaultSchedule, Omission};
use consensus_simulation::scenario::{Scenario, Stop};
use consensus_simulation::simulation::budget::Work;
use consensus_views::setup::restart;
use std::rc::Rc;

/// The time for which a replay can at least go on, µs.
const MIN_REMAINING_US: u64 = 60_000_000;
/// The number of events that one call of [`continue_replay`] simulates.
const SLICE_EVENTS: u32 = 20_000;

/// A replay that has not reached its opening time yet.
#[derive(Clone)]
pub(super) struct PendingReplay {
    pub replay: FaultReplay,
    /// The search for the nodes that its faults hit, until that has ended. Only then does `session` advance.
    binding: Option<Binding>,
    /// The faults for which that search has found no exact match.
    pub inexact: Vec<Omission>,
    pub session: Session,
    /// The name of the change, for Undo.
    pub description: &'static str,
    /// Whether the run that it replaces comes from the same drag of a dial.
    pub is_same_drag: bool,
}

impl PendingReplay {
    /// Simulates one slice. Returns whether the replay has reached its opening time.
    fn advance(&mut self) -> bool {
        if let Some(binding) = &mut self.binding {
            if binding.advance(SLICE_EVENTS) {
                return false;
            }
            // The settings are those of the present session, so they are valid.
            if let Ok(session) = Session::try_new(binding.scenario().clone()) {
                self.session = session;
                self.session.start_nodes();
            }
            self.inexact = binding.inexact();
            self.binding = None;
        }
        moment::advance_to_opening(&mut self.session, SLICE_EVENTS)
    }
}

impl Player {
    /// Begins to replay the run with its faults. `change` gets the new scenario, and the one before any replay.
    pub(super) fn begin_replay(
        &mut self,
        description: &'static str,
        change: impl FnOnce(&mut Scenario, &Scenario),
    ) -> Result<(), StartError> {
        self.begin_replay_of(Player::faults, description, change)
    }

    fn begin_replay_of(
        &mut self,
        faults: fn(&Player) -> Rc<FaultSchedule>,
        description: &'static str,
        change: impl FnOnce(&mut Scenario, &Scenario),
    ) -> Result<(), StartError> {
        // A further turn of the same dial supersedes an unfinished replay.
        let superseded = self.changes.pending.take_if(|pending| pending.description == description);
        self.finish_replay();
        let is_same_drag = superseded.map_or(self.changes.dragged == Some(description), |pending| pending.is_same_drag);
        let shown = self.shown().max(self.session.world().now());
        let mut replay = FaultReplay::until(&faults(self), shown, MIN_REMAINING_US);
        change(&mut replay.scenario, self.original_scenario());
        replay.scenario = replay.scenario.checked()?;
        let mut session = Session::try_new(replay.scenario.clone())?;
        session.start_nodes();
        let binding = replay.binding();
        self.changes.pending =
            Some(Box::new(PendingReplay { replay, binding, inexact: Vec::new(), session, description, is_same_drag }));
        self.changes.dragged = None;
        Ok(())
    }

    pub(super) fn finish_replay(&mut self) {
        while continue_replay(self) {}
    }
}

/// Returns whether a replay has begun, and needs [`continue_replay`].
pub fn is_replaying(player: &Player) -> bool {
    player.changes.pending.is_some()
}

/// Returns the number of events that the pending replay has simulated, if there is one.
pub fn replayed_events(player: &Player) -> Option<u32> {
    let pending = player.changes.pending.as_ref()?;
    Some(pending.binding.as_ref().map_or(pending.session.world().events(), Work::events))
}

/// Drops the pending replay, and keeps the present run.
pub fn cancel_replay(player: &mut Player) {
    player.changes.pending = None;
    player.changes.dragged = None;
}

/// Simulates a slice of the pending replay, and opens it once it has caught up. Returns whether more remains.
pub fn continue_replay(player: &mut Player) -> bool {
    let Some(mut pending) = player.changes.pending.take() else { return false };
    if pending.advance() {
        player.open_replay(*pending);
    } else {
        player.changes.pending = Some(pending);
    }
    is_replaying(player)
}

/// Begins to follow [`Try::Replay`](consensus_narration::headline::Try::Replay).
pub fn begin_stall_replay(player: &mut Player, replay: &Scenario) -> Result<(), StartError> {
    // The experiment's script has the nodes of the present run, even if that is a replay itself.
    let faults = |player: &Player| Rc::new(FaultSchedule::with_future_roles(player.session.head()));
    player.begin_replay_of(faults, words::REPLAYED_FAULTS, |scenario, original| {
        let removes_loss = replay.network.loss_ppm < scenario.network.loss_ppm;
        // The experiment was made at an earlier time of the run.
        let stop = Stop { at_us: scenario.stop.at_us.max(replay.stop.at_us), ..scenario.stop };
        *scenario = Scenario { opens_at_us: scenario.opens_at_us, stop, ..replay.clone() };
        if removes_loss {
            loss::set(scenario, original, 0);
        }
    })
}

/// Begins to follow [`Try::RestartWith`](consensus_narration::headline::Try::RestartWith).
pub fn restart_with(player: &mut Player, setting: (&'static str, SettingValue)) -> Result<(), StartError> {
    player.begin_replay(words::REPLAYED_FAULTS, |scenario, _| {
        *scenario = restart::with_longer_timeouts(scenario, setting)
    })
}
