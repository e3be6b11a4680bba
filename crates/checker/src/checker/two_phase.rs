//! A model of two-phase commit, used to test and benchmark the search.
//!
//! It follows the specification `TwoPhase` in the appendix of Gray and Lamport, *Consensus on Transaction Commit* (ACM
//! TODS 2006), action by action. One transaction manager (TM) coordinates several resource managers (RMs). Messages
//! form a set: once sent, a message can be received at any time and any number of times.

use crate::checker::model::{Model, ModelProperty, Steps};
use consensus_protocols::fingerprint::scramble;

/// The maximum number of resource managers that fit into a [`State`].
const MAX_MANAGERS: u32 = 15;

/// The specification, with its number of resource managers.
#[derive(Clone, Copy, Debug)]
pub struct TwoPhase {
    managers: u32,
    /// Injects a bug: `TMCommit` does not wait for *Prepared* from all resource managers.
    hasty: bool,
}

/// All variables in one word: four sets of resource managers, of `MAX_MANAGERS` bits each, then four flags.
///
/// A resource manager is working (in neither of the first two sets), prepared (in the first), committed (in the second)
/// or aborted (in both). The third set is `tmPrepared`, the fourth holds the *Prepared* messages. `tmState` is the
/// flags 0 and 1, the messages *Commit* and *Abort* are the flags 2 and 3.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State(u64);

/// The actions, named as in the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// The TM commits the transaction.
    TmCommit,
    /// The TM aborts the transaction.
    TmAbort,
    /// The TM receives a *Prepared* message from a resource manager.
    TmRcvPrepared(u8),
    /// A resource manager prepares.
    RmPrepare(u8),
    /// A resource manager aborts on its own.
    RmChooseToAbort(u8),
    /// A resource manager receives the *Commit* message.
    RmRcvCommitMsg(u8),
    /// A resource manager receives the *Abort* message.
    RmRcvAbortMsg(u8),
}

const TM_DONE: u64 = 1 << 60;
const TM_ABORTED: u64 = 1 << 61;
const COMMIT_SENT: u64 = 1 << 62;
const ABORT_SENT: u64 = 1 << 63;

/// The index of the property `TCConsistent`: no resource manager has committed while another has aborted.
pub const CONSISTENT: usize = 0;
/// The index of the property that all resource managers commit in some run.
pub const ALL_COMMIT: usize = 1;
/// The index of the property that all resource managers abort in some run.
pub const ALL_ABORT: usize = 2;

impl TwoPhase {
    /// Creates the specification with `managers` resource managers, at most `MAX_MANAGERS`.
    pub fn new(managers: u32) -> Self {
        TwoPhase { managers: managers.clamp(1, MAX_MANAGERS), hasty: false }
    }

    /// Creates a deliberately broken model, whose TM can commit before all resource managers are prepared.
    pub fn hasty(managers: u32) -> Self {
        TwoPhase { hasty: true, ..Self::new(managers) }
    }

    /// Returns a mask with one bit per resource manager.
    fn all_managers(self) -> u64 {
        (1 << self.managers) - 1
    }

    /// Returns the bit masks of the committed and of the aborted resource managers.
    fn outcomes(self, state: State) -> (u64, u64) {
        let (low, high) = (state.0, state.0 >> MAX_MANAGERS);
        (high & !low & self.all_managers(), high & low & self.all_managers())
    }
}

impl Model for TwoPhase {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State(0)]
    }

    #[inline]
    fn successors(&self, &State(state): &State, steps: &mut impl Steps<Self>) {
        if state & TM_DONE == 0 {
            let tm_prepared = state >> (2 * MAX_MANAGERS) & self.all_managers();
            if self.hasty || tm_prepared == self.all_managers() {
                steps.step(Action::TmCommit, State(state | TM_DONE | COMMIT_SENT));
            }
            steps.step(Action::TmAbort, State(state | TM_DONE | TM_ABORTED | ABORT_SENT));
        }
        for manager in 0..self.managers {
            let id = manager as u8;
            // This manager's bit in each of the four sets. `low` and `high` together encode its state.
            let low = 1 << manager;
            let high = 1 << (manager + MAX_MANAGERS);
            let received = 1 << (manager + 2 * MAX_MANAGERS);
            let sent = 1 << (manager + 3 * MAX_MANAGERS);
            if state & TM_DONE == 0 && state & sent != 0 {
                steps.step(Action::TmRcvPrepared(id), State(state | received));
            }
            if state & (low | high) == 0 {
                steps.step(Action::RmPrepare(id), State(state | low | sent));
                steps.step(Action::RmChooseToAbort(id), State(state | low | high));
            }
            if state & COMMIT_SENT != 0 {
                steps.step(Action::RmRcvCommitMsg(id), State(state & !low | high));
            }
            if state & ABORT_SENT != 0 {
                steps.step(Action::RmRcvAbortMsg(id), State(state | low | high));
            }
        }
    }

    fn properties(&self) -> Vec<ModelProperty> {
        vec![
            ModelProperty::always("TCConsistent"),
            ModelProperty::sometimes("all commit"),
            ModelProperty::sometimes("all abort"),
        ]
    }

    #[inline]
    fn judge(&self, state: &State) -> u64 {
        let (committed, aborted) = self.outcomes(*state);
        u64::from(committed != 0 && aborted != 0) << CONSISTENT
            | u64::from(committed == self.all_managers()) << ALL_COMMIT
            | u64::from(aborted == self.all_managers()) << ALL_ABORT
    }

    /// Returns a collision-free fingerprint, since `scramble` is a bijection.
    #[inline]
    fn fingerprint(&self, state: &State) -> u64 {
        scramble(state.0)
    }
}
