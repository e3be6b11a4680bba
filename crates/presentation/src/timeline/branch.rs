//! The timeline's summary of a branch. A run forks into a new branch when the user rewinds it and then intervenes, for
//! example by crashing a node.

/// One line in the timeline's list of branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchLine {
    /// The index of the parent branch and the time of the fork, in µs; `None` for the original run.
    pub left: Option<(usize, u64)>,
    /// The time up to which the branch has been simulated, in µs.
    pub until: u64,
    /// A description of the user's last intervention on this branch.
    pub(crate) last_action: String,
}
