//! Turns a simulated run of a consensus protocol into views, narration and figures. The results are plain data, so the
//! crate needs no browser.
//!
//! It re-exports the stable items of the internal crates `views`, `narration`, `stage`, `player` and `figures`, and
//! adds the teaching features: start in `teaching/` for courses, practice questions and marking.
//!
//! ```
//! use consensus_engine::{scenario::Scenario, session::Session};
//! use consensus_presentation::beats;
//! use consensus_presentation::figure::{Figure, Request};
//!
//! // Run three nodes of Raft for two seconds.
//! let json = r#"{"version": 1, "protocol": "raft", "nodes": 3,
//!     "network": {"model": "partially-synchronous"}, "stop": {"at_ms": 2000}}"#;
//! let mut session = Session::try_new(Scenario::try_from_json(json)?)?;
//! session.run();
//!
//! // Print the key moments, such as the first election.
//! for beat in beats::between(&session, 0..session.world().events()) {
//!     println!("{}", beat.sentence);
//! }
//!
//! // Draw the nodes and their logs.
//! let figure = Figure::try_of(&session, session.world().now(), &Request::default())?;
//! assert!(figure.svg().contains("<svg"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! | module | what it offers |
//! |---|---|
//! | [`beats`] | A run as a sequence of key moments, each with a sentence. |
//! | [`figure`] | A run as SVG or Mermaid: the nodes at one moment, a space–time diagram or a storyboard. |
//! | [`player`] | Playback: play, pause, step, seek and intervene. |
//! | [`view`] | Everything that the page shows at one moment. |
//! | [`glossary`] | The terms of the field, with their definitions. |

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so that build is left empty.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[doc(inline)]
pub use {
    consensus_figures::figure,
    consensus_narration::beats,
    consensus_player::{glossary, player, view},
};

pub mod forms;
pub mod position;
mod teaching;

pub mod scenarios;
pub mod search;
pub mod workbench;
pub use teaching::{authoring, collection, deck, homework, learning, marks, outline, practice, record, topics};
