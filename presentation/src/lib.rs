//! What the playground shows and says about a run, as plain data. It knows no browser, so all of it is tested natively.
//!
//! [`player`] plays a run, and [`view`] gathers all that is shown at one moment. Each other module is one feature, under the
//! name that its components have in the page. A feature's sentences are in its `words`. `tests/layering.rs` says which
//! module may use which.

pub mod algorithm;
pub mod beats;
pub mod check;
pub mod claims;
pub mod clients;
pub mod colour;
pub mod compare;
pub mod details;
pub mod english;
pub mod events;
pub mod figure;
pub mod geometry;
pub mod glossary;
pub mod headline;
pub mod interventions;
pub mod map;
pub mod network;
pub mod perspective;
pub mod player;
pub mod protocols;
pub mod scenarios;
pub mod setup;
pub mod site;
pub mod spacetime;
pub mod stage;
mod state;
mod teaching;
mod text;
pub mod timeline;
pub mod view;
pub mod workbench;

pub use teaching::{deck, homework, learning, marks, practice};
