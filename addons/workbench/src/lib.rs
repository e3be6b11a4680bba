//! Runs and grades distributed protocols that students write in JavaScript.
//!
//! A *program* is a JavaScript file with event handlers such as `onMessage` and `onTimer`. This crate adapts it to
//! `consensus_engine`, which can then simulate and model-check it like a built-in protocol.
//!
//! # Grading a program
//!
//! 1. Call [`install`] with a JavaScript [`Interpreter`]. This crate does not include one.
//! 2. Read an [`Exercise`], a lecturer's file with the required properties and the tests.
//! 3. Create a [`Trial`], which runs these tests on one program.
//! 4. Call [`Trial::advance`] until it returns a [`Verdict`]. A failing run is shrunk, and comes with a replay link.
//!
//! Programs are untrusted. Code in a scenario file or a link runs only after a call of [`allow`] or [`load`]. An
//! exception, an invalid effect or an exceeded [limit](limits) ends the run with an error message.
//!
//! # Modules that run a program
//!
//! | module | purpose |
//! |---|---|
//! | `interpreter` | the interface to the JavaScript interpreter |
//! | `program`, `description` | load a program and parse its declarations |
//! | `data`, `command`, `names` | represent its states, disks, messages, commands and names |
//! | `view` | parses the role, epoch and log that a node reports |
//! | `call`, `reply`, `handler` | call a handler, validate its result and enforce the limits |
//! | `cluster` | adapts a program to the simulation |
//! | `checker_adapter` | adapts a program to the model checker |
//! | `rules` | the invariants that an exercise can check after each handler |
//! | `activity` | describes what a handler did |
//!
//! # Modules that grade a program
//!
//! | module | purpose |
//! |---|---|
//! | `exercise`, `plan` | parse an exercise and its tests |
//! | `trial`, `verdict` | the public interface and its result |
//! | `stages` | runs the tests in order |
//! | `attempt` | executes and checks one scripted run |
//! | `adversary` | generates random runs with injected faults |
//! | `exploration`, `walks` | run the model checker's searches and random walks |
//! | `shrinking`, `schedule` | minimise a failing run |
//! | `transcript`, [`steps`], `violation` | explain a failure to the student |

// One program and one seed must give one trace on every machine.
#![deny(clippy::float_arithmetic)]

mod activity;
mod adversary;
mod attempt;
mod call;
mod checker_adapter;
mod cluster;
mod command;
mod data;
mod deadline;
mod description;
mod error;
mod exercise;
mod exploration;
mod handler;
mod interpreter;
pub mod limits;
mod names;
mod plan;
mod program;
mod reply;
mod rules;
mod schedule;
mod shrinking;
mod stages;
pub mod steps;
mod transcript;
mod trial;
mod verdict;
mod view;
mod violation;
mod walks;
pub mod words;

pub(crate) use activity::answers_to_reads;
pub use activity::{Activity, activity};
pub use error::{ExerciseError, LoadError, OpenError, PlanError};
pub use exercise::Exercise;
pub use interpreter::Interpreter;
pub use program::{Loaded, allow, install, is_allowed, load};
pub use stages::Scope;
pub use trial::{Progress, Trial, TrialOptions, initial_recording};
pub use verdict::{Failure, Stage, Verdict};
pub use violation::violation;
