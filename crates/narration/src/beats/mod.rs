//! Narrates a run as a sequence of *beats*. A [`Beat`] is one step with a title and an explanation: a fault, a timeout,
//! a round of requests, their replies, or a result. Each beat has one [claim](BeatClaim), which
//! `tests/integration/narration/beats` checks against the engine.
//!
//! An *item* is what one event contributes to a beat. A *thread* is a chain of causally related items, such as an
//! election. A *fold* is a beat that summarises repetitions. Beats are built in three passes:
//!
//! ```text
//! reader     turns the events of the annotated trace into items, and assigns them to threads
//! selection  chooses the threads to narrate
//! assembly   merges their items into beats, and folds the rest (`assembly.rs` has a worked example)
//! ```
//!
//! Each protocol's text templates are in its `narration.rs`. A protocol without templates gets generic text, based on
//! the declared purpose of each message.
//!
//! # Every effect is shown with its cause
//!
//! | a beat shows | its cause |
//! |---|---|
//! | replies | The text counts the positive replies that were not lost, names earlier ones, and says whether they are still in flight. The dots drawn beside the node count only those that have arrived. |
//! | a new leader, a commit, or the next phase of a proposer | The sentence names the quorum, if it has up to five nodes: "With the answers of a quorum (n0, n4 and n3 itself)". Broken variants and Byzantine nodes name none. |
//! | a commit | The sentence names the entry that the handler has counted, and then those that are committed with it. |
//! | a positive reply from an epoch (term) that its sender has left | The text says so, in the past tense. It also says whether the requester has given up. |
//! | a vote that differs from the one narrated earlier | The text says why the node withdrew the earlier vote. |
//! | a failed election, ballot or command | Its lost messages get a beat. The beat of a cut link names the replies that it blocks. |
//! | a crash in the middle of a broadcast | The beat names the nodes that were reached. If the crash comes before the narration, the first decision recalls it. |
//! | removed entries | The sentence says which entries are not committed, and which duplicate a committed command. |
//! | divergence | The narration has the Byzantine node's two commands for the position at which the logs differ. |
//!
//! # What is narrated
//!
//! Every fault, every repair and the first violation gets a beat. After each of them, the narration covers:
//!
//! | | replicated log | single-value consensus | broadcast |
//! |---|---|---|---|
//! | in full | the first election that fails, the first that succeeds, and the last one after which the log grows; the first command of each leader, or the first epoch of a log without one | the first two ballots that fail or the first two rounds, and the one that decides, with the round before it | the first two messages, with every delivery |
//! | folded into one beat | further elections and commands | further ballots or rounds | further messages |
//!
//! When a script or the user delivers each message, the narration has more detail, including log repair. Every ballot,
//! election and command that they request is narrated, unless a script requests more than 16. Heartbeats,
//! retransmissions and replies that come too late to matter are omitted.
//!
//! If the next 2,000 events contain only commands, the Next button advances by one command or epoch. It skips
//! overlapping commands, except the user's own, and the beat of a command names the earlier ones that were skipped.
//!
//! Beats depend on where the narration begins. A shared link opens with the [`latest`] beat, and a reload with the
//! same story. There are no beats while the page shows a single node's perspective, since they would reveal what that node
//! cannot know.

mod assembly;
pub(crate) mod beat;
pub(crate) mod claim;
mod entry;
mod epochs;
mod folds;
mod item;
pub mod latest;
mod phrases;
mod point;
mod reader;
pub mod reasons;
mod selection;
mod stops;
mod story;
mod template;
pub mod twins;
pub mod words;

pub use beat::{Beat, BeatMessage, Fate};
pub use claim::{Answer, BeatClaim, Fault, Fold, Merit, Reason, Silence, Support, Tally, Vote};
pub use phrases::part;
pub use point::point;
pub use story::{Story, between};
