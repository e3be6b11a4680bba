//! Untimed random runs, in which the adversary (the fuzzer) fires every timer and delivers every message. They waste no
//! computation on periodic heartbeats, and test safety only.
//!
//! Safety depends on overlapping quorums, so a run is a series of *episodes* with different groups of nodes. In each,
//! one node drives the protocol and can reach only its group, often a bare quorum or one node less. An episode can be
//! interrupted midway. Its undelivered messages arrive in a later episode, or never.
//!
//! | module | purpose |
//! |---|---|
//! | `profile` | the random parameters of one run |
//! | `participants` | chooses the nodes of an episode |
//! | `episodes` | drives the run |
//! | `message_pool` | delivers or withholds each message |

mod episodes;
mod message_pool;
mod participants;
mod profile;

pub(super) use episodes::UntimedRun;
