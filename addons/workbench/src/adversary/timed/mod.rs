//! Timed random runs, in which messages and timers take simulated time. They test safety and liveness.
//!
//! A run injects faults in its [`FaultPhase`]. Its [`RecoveryPhase`] then repairs them and requires progress.
//!
//! | module | purpose |
//! |---|---|
//! | `profile` | the random parameters of one run |
//! | `fault_phase` | decides when to act |
//! | `moves` | crashes, pauses, partitions, repairs and client requests |
//! | `message_faults` | the loss, delay and duplication of individual messages |
//! | `recovery_phase` | repairs the faults and waits for progress |

mod fault_phase;
mod message_faults;
mod moves;
mod profile;
mod recovery_phase;

pub(super) use fault_phase::FaultPhase;
pub(crate) use recovery_phase::DEADLINE_FACTOR;
pub(super) use recovery_phase::RecoveryPhase;
