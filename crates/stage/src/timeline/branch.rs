//! The branches of a run.

/// A branch of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchLine {
    /// The branch that it left, and the time, µs; `None` for the original run.
    pub left: Option<(usize, u64)>,
    /// The end of its computed part, µs.
    pub until: u64,
    /// Its last intervention in words.
    pub last_action: String,
}
