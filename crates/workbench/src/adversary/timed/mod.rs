//! Timed random runs, in which messages and timers take simulated time. They test safety and liveness.
//!
//! A run injects faults in its [`FaultPhase`]. Its [`RecoveryPhase`] then repairs them and requires progress.
//!
//! | module | purpose |
//! |---|---|
//! | `shape` | the random parameters of one run |
//! | `storm` | the fault phase, which decides when to act |
//! | `moves` | crashes, pauses, partitions, repairs and client requests |
//! | `noise` | the loss, delay and duplication of individual messages |
//! | `calm` | the recovery phase |

mod calm;
mod moves;
mod noise;
mod shape;
mod storm;

pub use calm::{DEADLINE_FACTOR, RecoveryPhase};
pub use storm::FaultPhase;
