//! Which screen and dialog are open, and the actions that open another.

pub mod error;
pub mod sections;
pub mod state;
