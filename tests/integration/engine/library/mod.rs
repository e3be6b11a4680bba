//! Tests of what ships with the engine: scenarios, golden recordings, examples, schemas and documentation.

mod broken;
mod comparison;
mod documents;
mod examples;
mod golden;
mod partial_connectivity;
mod reference;
mod scenario_format;
mod shipped;
mod teaching;
mod typescript;

use test_support::generated::compare_or_update;
