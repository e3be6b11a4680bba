//! The scenarios that come with the playground: their pictures, and the moment at which each one opens.

pub use consensus_figures::thumbnail;
pub use consensus_stage::moment;

pub mod words;
