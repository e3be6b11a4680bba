//! The simulated cluster: nodes, disks, clocks, a network, clients, faults, and the trace of all events.
//!
//! Virtual time is an integer number of microseconds. The same scenario always gives the same trace: nothing here uses
//! a wall clock, entropy, floating-point numbers or a hash map.
//!
//! A [`World`] is the state of a run at one instant. It owns the nodes, the disks, the [`Network`], the [`Clients`] and
//! the script, none of which refer back to it. A [`Timeline`] keeps checkpoints of a world, so that a run can be
//! rewound.

pub(crate) mod account;
mod application;
mod as_verb;
pub mod budget;
mod chosen;
mod clients;
mod clock;
mod connections;
mod disks;
pub(crate) mod fault_roles;
#[cfg(all(test, debug_assertions))]
mod invariant_tests;
mod network;
mod nodes;
mod progress;
mod queue;
mod random;
pub(crate) mod role_binder;
mod script;
pub mod step_failure;
mod step_notes;
mod timeline;
mod trace;
mod traffic;
mod types;
pub(crate) mod values;
mod world;

pub use application::{Application, Delivery, FIRST_ONE_SHOT};
pub use clients::{ClientOperation, Clients};
pub use network::{InFlight, Network};
pub use random::Random;
pub(crate) use script::StepOrigin;
pub use step_failure::RoleError;
pub(crate) use step_notes::SendDetails;
pub use timeline::{Branch, Timeline, within_memory_limit};
pub use trace::{Event, EventKind, MessageRecord, MessageStatus, Milestone, MilestoneKind, Trace};
pub use types::{EndReason, Lapse, LapseCause, LeadershipInterval, Limit, MessageCounts, Options, Period};
pub use values::{Op, Values, letters};
pub use world::{Adversary, Judge, NoHonestQuorum, Pick, TimingAssumption, TimingBreach, TooManyByzantine, World};
