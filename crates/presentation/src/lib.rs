//! Turns a simulated run of a consensus protocol into views, narration and figures. The results are plain data, so the
//! crate needs no browser.
//!
//! [`player`] plays, pauses and seeks, and returns a [`view`] for each frame. The modules that the table below omits are
//! internal. Each provides the data of one panel or dialog of the page, and keeps its text in a `words` submodule.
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

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so it is empty in that build.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod check;
pub mod clients;
pub mod controls;
pub mod forms;
pub mod glossary;
pub mod lanes;
pub mod map;
pub mod menus;
pub mod network_panel;
pub mod player;
pub mod scenario_list;
pub mod timeline;
pub mod view;

#[doc(inline)]
pub use {consensus_figures::figure, consensus_narration::beats};
