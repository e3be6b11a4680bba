//! The statements that the page can make about network delays and their effects, and their text. The comment on each
//! variant defines when it is true.
//!
//! Δ is the bound on message delay, and GST is the global stabilisation time, from which that bound holds. A message is
//! *late* if it takes longer than Δ or, in the asynchronous model, more than twice the usual delay.

use crate::english::{count, short_seconds, upper};
use consensus_protocols::protocol::{NodeId, Problem, ProtocolInfo, TimingModel};

/// A claim about the network. Times are in µs.
#[derive(Clone, Debug, PartialEq)]
pub enum NetworkClaim {
    /// The model is synchronous, no link was cut, no node paused, no clock changed, and no message late or lost between
    /// running nodes. No message in flight is due late, and no link is slowed down.
    Bounded { delta: u64 },
    /// The model is asynchronous, and delays are random.
    Unbounded,
    /// GST has not been reached. `stalled` is set if a client is waiting, and no command was delivered for three times
    /// the delay at which a message counts as late.
    Unstable { stalled: bool },
    /// An adversary chooses the delays. `stalled` is as for [`NetworkClaim::Unstable`].
    Adversary { stalled: bool },
    /// Explains the adversary's strategy against this protocol.
    Strategy,
    /// This many messages are in flight and late already.
    Late(usize),
    /// No node has ever crashed, and no message was lost.
    Faultless,
    /// The last unstable period, cut link, pause or other disruption ended at `at`. In the run computed so far, no
    /// other follows, and every message arrives within Δ of `at` or of the time at which it was sent.
    Stabilized { at: u64, delta: u64 },
    /// This many commands were first delivered after `at`.
    Since { at: u64, commands: usize },
    /// Another node started an election although this leader suffered no fault and no message loss. `slowest` is the
    /// longest delay of a message that it sent as leader, if that message was late.
    TakenForDead { leader: NodeId, slowest: Option<u64> },
    /// This node has stopped leading because its own timer fired.
    GaveUp { leader: NodeId },
    /// No fault has happened and messages were late. A node has reached this epoch, which is not the first one.
    LateElections { epoch: u64 },
}

impl NetworkClaim {
    pub(super) fn sentence(&self, protocol: &ProtocolInfo) -> String {
        let (leader_word, epoch_word) = (protocol.leader_word(), protocol.epoch_word());
        let (progress, done) = match protocol.problem {
            Problem::Replication => ("the log", "committed"),
            Problem::Consensus => ("the decision", "decided"),
            Problem::Broadcast => ("delivery", "delivered"),
        };
        match *self {
            NetworkClaim::Bounded { delta } => format!(
                "No message takes longer than Δ = {}, so an overdue message means a crash.",
                short_seconds(delta)
            ),
            NetworkClaim::Unbounded => {
                "Delays have no bound here, but random delays usually allow progress.".to_owned()
            }
            NetworkClaim::Unstable { stalled: false } => "The network is unstable: messages can be late.".to_owned(),
            NetworkClaim::Unstable { stalled: true } => format!("The network is unstable, and {progress} stalls."),
            NetworkClaim::Adversary { stalled: false } => "An adversary chooses the delays.".to_owned(),
            NetworkClaim::Adversary { stalled: true } => format!("An adversary stalls {progress}."),
            NetworkClaim::Strategy => match protocol.timing {
                TimingModel::PartiallySynchronous => {
                    format!(
                        "The adversary delays each {leader_word}’s messages, to make their receivers move on to a newer {epoch_word}."
                    )
                }
                TimingModel::Synchronous | TimingModel::Asynchronous => {
                    "The adversary delays every message, but must deliver it in the end.".to_owned()
                }
            },
            NetworkClaim::Late(late) => format!("{} late.", upper(&count(late, "message is", "messages are"))),
            NetworkClaim::Faultless => "No node has crashed, and no message is lost.".to_owned(),
            NetworkClaim::Stabilized { delta, .. } => {
                format!("GST has come: messages arrive within Δ = {}.", short_seconds(delta))
            }
            NetworkClaim::Since { commands, .. } => match protocol.problem {
                Problem::Broadcast => {
                    format!("{} been {done} since.", upper(&count(commands, "message has", "messages have")))
                }
                _ => format!("{} been {done} since.", upper(&count(commands, "command has", "commands have"))),
            },
            NetworkClaim::TakenForDead { leader, slowest: Some(delay) } => format!(
                "{leader} was alive, but was suspected: its messages were late, and took up to {}.",
                short_seconds(delay)
            ),
            NetworkClaim::TakenForDead { leader, slowest: None } => {
                format!("{leader} was alive, but was suspected: a timeout ran out before its next message arrived.")
            }
            NetworkClaim::GaveUp { leader } => {
                format!("{leader} did not hear from a quorum in time, and stepped down.")
            }
            NetworkClaim::LateElections { .. } => {
                "No node has crashed, yet late messages have made nodes time out.".to_owned()
            }
        }
    }
}
