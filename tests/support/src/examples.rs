//! The engine's example programs. A crate cannot depend on an example, so they are compiled here as modules.

#[path = "../../../crates/engine/examples/library.rs"]
pub mod library;
#[path = "../../../crates/engine/examples/primary_backup.rs"]
pub mod primary_backup;
#[path = "../../../crates/engine/examples/skeleton.rs"]
pub mod skeleton;
