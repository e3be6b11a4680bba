//! A run, told in beats: a fault, a timeout, a round of messages, the answers, a result. Each beat has one
//! [claim](BeatClaim), which `tests/beats` checks against the engine.
//!
//! ```text
//! reader     turns the events of the annotated trace into items, each part of a thread: an election, a command or a round
//! selection  chooses the threads that are told
//! assembly   joins their items into beats, and folds the rest
//! ```
//!
//! A [`Beat`] is one step of the narration, with a name and a sentence. An *item* is what one event contributes to a beat, and
//! a *thread* is a chain of causes. An item is *told* if it appears in a beat. `assembly.rs` has a worked example.
//!
//! The words for a particular protocol are in the narration of its view. A protocol without a narration is described by the
//! purposes of its messages.
//!
//! A beat shows no effect without its cause:
//!
//! | a beat shows | its cause |
//! |---|---|
//! | answers | The sentence counts the consents that are sent and not lost, and says whether they are still in flight. It names earlier ones. The dots beside the node count only those that have arrived. |
//! | a new leader, a commit, or the next phase of a proposer | The sentence names the quorum, if it has up to five nodes: "With the answers of a quorum (n0, n4 and n3 itself)". Broken variants and Byzantine nodes name none. |
//! | a commit | The sentence names the entry that the handler has counted, and then those that are committed with it. |
//! | a consent from an epoch that its node has left | The sentence is in the past tense, and says so. It also says whether the asker has given up. |
//! | a vote that differs from the one that was told | The sentence says why the node has withdrawn the earlier one. |
//! | an election, ballot or command that comes to nothing | Its lost messages have a beat. A cut names the answers that it stops. |
//! | a crash in the middle of a broadcast | The beat names the nodes that were reached. If the crash comes before the narration, the first decision recalls it. |
//! | removed entries | The sentence says which entries are not committed, and which duplicate a committed command. |
//! | divergence | The narration has the Byzantine node's two commands for the position at which the logs differ. |
//!
//! Every fault, every repair and the first violation is a beat. A *fold* is one beat that sums up repetitions. After
//! each fault, repair or violation, the narration has:
//!
//! | | a log | one decision | a broadcast |
//! |---|---|---|---|
//! | in full | the first election that fails, the first that succeeds, and the last one after which the log grows; the first command of each leader, or the first epoch of a log without one | the first two ballots that fail or the first two rounds, and the one that decides, with the round before it | the first two messages, with every delivery |
//! | folded into one beat | further elections and commands | further ballots or rounds | further messages |
//!
//! Where a script or a person delivers each message, the narration has more detail, including the repair of logs. Each
//! ballot, election and command that they ask for is told, unless a script asks for more than 16. No narration has heartbeats,
//! retransmissions, or answers that come too late to matter. If nothing but commands follows within 2,000 events,
//! Next goes on command by command or epoch by epoch, and skips those that overlap, but never yours. The beat of a
//! command names the earlier ones that were skipped.
//!
//! Beats depend on where the narration begins. A link keeps the moment, and only a reload keeps the beat. The view of one node has no
//! beats, since they reveal what a node cannot know.

mod assembly;
mod beat;
mod claim;
mod entry;
mod epochs;
#[doc(hidden)]
pub mod faces;
mod folds;
pub(crate) mod headline;
mod item;
mod phrases;
mod point;
mod reader;
#[doc(hidden)]
pub mod reasons;
mod selection;
mod story;
mod template;
pub mod words;

pub use beat::{Beat, BeatMessage, Fate};
pub use claim::{Answer, BeatClaim, Fault, Fold, Merit, Reason, Silence, Support, Tally, Vote};
#[doc(hidden)]
pub use phrases::part;
pub use point::point;
#[doc(hidden)]
pub use story::Story;
pub use story::between;
