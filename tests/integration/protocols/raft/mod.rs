//! The rules of the Raft paper (extended version) one by one, its figures, and what breaks without a rule. Each test's
//! comment paraphrases a rule and cites its section.

mod elections;
mod figures;
mod lease;
mod log;
mod membership;
mod options;
mod pipeline;
mod random;
mod replication;
mod rig;
mod safety;
mod snapshots;
mod terms;
mod variants;
