//! What a run is like at one moment, as every feature needs it. Nothing here knows how it is shown.

pub mod cluster;
pub mod deliveries;
pub mod elections;
pub mod entry_status;
pub mod flights;
pub mod names;
pub mod node_log;
pub mod origin;
pub mod requests;
pub mod run;
pub mod safety;
pub mod sides;
pub mod violation;
pub mod waiting;
