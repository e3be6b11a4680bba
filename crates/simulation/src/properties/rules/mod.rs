//! The safety properties. Each file cites the definition of one property and implements its check.
//!
//! A rule decides whether an event violates the property, given the [`history`](super::history) so far, and returns the
//! evidence. The simulation's monitor turns that evidence into a message, while the model checker only marks the step
//! as a violation.
//!
//! | problem | rules |
//! |---|---|
//! | consensus on one value | [`validity`], [`integrity`], [`agreement`] |
//! | broadcast | [`no_creation`], [`no_duplication`], [`fifo_order`], [`causal_order`], [`total_order`] |
//! | replication | [`no_creation`], [`no_duplication`], [`state_machine_safety`] |
//! | leaders and logs | [`election_safety`], [`leader_append_only`], [`log_matching`], [`leader_completeness`], [`prefix_consistency`] |
//! | primaries | [`local_primary_order`], [`global_primary_order`], [`primary_integrity`] |
//! | ballots | [`one_value_per_ballot`], [`promises_never_decrease`], [`p2c`] |

pub mod agreement;
pub mod causal_order;
pub mod election_safety;
pub mod fifo_order;
pub mod global_primary_order;
pub mod integrity;
pub mod leader_append_only;
pub mod leader_completeness;
pub mod local_primary_order;
pub mod log_matching;
pub mod no_creation;
pub mod no_duplication;
pub mod one_value_per_ballot;
pub mod p2c;
pub mod prefix_consistency;
pub mod primary_integrity;
pub mod promises_never_decrease;
pub mod state_machine_safety;
pub mod total_order;
pub mod validity;
