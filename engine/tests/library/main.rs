//! Everything that comes with the engine: recordings, scenarios, documents, and its layers.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/generated.rs"]
mod generated;

mod broken;
mod comparison;
mod documents;
mod examples;
mod golden;
mod layering;
mod partial_connectivity;
mod reference;
mod scenario_format;
mod shipped;
mod teaching;
mod typescript;

use generated::compare_or_update;
