//! Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new entries" (Raft,
//! Figure 3 and §5.3). Writing the same entry again changes nothing.

/// Returns whether overwriting or deleting an entry violates the property. `leader_term` is the term in which the node
/// is currently leader, or `None` if it is not a leader.
pub fn is_violated(leader_term: Option<u64>) -> bool {
    leader_term.is_some()
}
