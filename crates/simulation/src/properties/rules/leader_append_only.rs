//! Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new entries" (Raft,
//! Figure 3 and §5.3). Writing the same entry again changes nothing.

/// Returns whether a node that leads the epoch `leads` breaks the property when it overwrites or deletes an entry.
pub fn is_violated(leads: Option<u64>) -> bool {
    leads.is_some()
}
