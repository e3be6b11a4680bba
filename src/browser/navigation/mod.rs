//! Which screen and dialog are open, and the actions that open another.

pub mod actions;
pub mod error;
pub mod router;
pub mod sections;
pub mod state;
