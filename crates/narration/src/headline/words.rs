//! The labels of the buttons and key figures in the headline, the text above the nodes. The headline's sentences are
//! defined with the [claims](consensus_views::claims).

use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_views::english::nodes;

/// The button that goes back to the crash after which nothing can be repaired.
pub(crate) const BEFORE_CRASH: &str = "Go back to before the last crash";
/// The button that plays on after a guarantee was broken, until its effect shows.
pub(crate) const PLAY_ON: &str = "Play on to see the effect";
/// The button that shows a violation in the space–time diagram.
pub(crate) const SEE_HOW: &str = "See what led to this";
/// Replaces [`SEE_HOW`] if Byzantine nodes made the logs diverge, since few of the preceding events are relevant then.
pub(super) const SHOW_EQUIVOCATION: &str = "Step through the equivocation";
/// The button that plays the same steps with the correct protocol.
pub(crate) const RESTORE: &str = "Play the same steps with the rule restored";
/// The title of the run that `RESTORE` starts.
pub const RESTORED: &str = "The same steps with the rule";
/// The button that opens the lesson on partitions, once the visitor has tried a crash and a partition.
pub(crate) const LESSON: &str = "Find out why, in a lesson";
/// The button that opens the list of scenarios.
pub(crate) const MORE: &str = "See what else can go wrong";
/// The caption of the message count while an adversary keeps Paxos from deciding.
pub(crate) const DELIVERED: &str = "messages delivered, none lost";
/// The caption of the ballot count while an adversary keeps Paxos from deciding.
pub(crate) const ATTEMPTS: &str = "ballots so far, no decision";
/// The caption of two values that can still be decided.
pub(crate) const BOTH_POSSIBLE: &str = "both values are still possible";
/// The caption of three or more values that can still be decided.
pub(crate) const POSSIBLE: &str = "all of these are still possible";
/// The button that takes over from the adversary and lets Paxos decide.
pub(crate) const FINISH: &str = "Give one proposer time to finish";
/// Replaces [`FINISH`] if the run is too close to its event limit.
pub(crate) const GO_BACK_AND_FINISH: &str = "Go back a little, and give one proposer time";
/// The button that opens the run without a decision.
pub(crate) const NEVER: &str = "See a run that never decides";
/// The button that opens a protocol that decides with probability 1 under any scheduler.
pub(crate) const WITH_COINS: &str = "See how coins end such a run";
/// The button that opens a run of FloodSet in which crashes hide a value.
pub(crate) const HIDE: &str = "See how crashes hide a value";
/// The button that restarts FloodSet without its last round.
pub(crate) const STOP_EARLIER: &str = "Stop one round earlier";
/// The button that restarts Ben-Or with another random seed.
pub(crate) const TOSS_AGAIN: &str = "Try other delays and coins";
/// The button that opens the randomised log under an adversary.
pub(super) const OPEN_RANDOMISED_LOG: &str = "See a log that it cannot stop";
/// The button that opens the FloodSet log in a synchronous network.
pub(super) const OPEN_SYNCHRONOUS_RUN: &str = "See it in the network that it assumes";
/// The button that opens PBFT with an equivocating primary.
pub(super) const OPEN_PBFT: &str = "See PBFT tolerate a Byzantine node";
/// The button that lets one node order all messages.
pub(crate) const NUMBER_THEM: &str = "Let one node number all messages";
/// The introduction to a run of a deliberately broken protocol variant.
pub(crate) const SOON_BROKEN: &str = "A guarantee is about to be violated. See which one.";
/// The introduction to the run that `RESTORE` starts, if that run violates an assumption of the protocol.
pub const RESTORED_OUTSIDE: &str =
    "This run is outside the protocol’s model, so a guarantee can break even with the rule.";

/// Returns the introduction to the run that `RESTORE` starts.
pub fn restored(problem: Problem) -> &'static str {
    match problem {
        Problem::Replication => {
            "This time no guarantee breaks. An entry can still be replaced, but only before it is committed."
        }
        Problem::Consensus | Problem::Broadcast => "This time no guarantee breaks.",
    }
}

/// Returns the label of the button that restarts any `crashed` nodes and then partitions the network.
pub(crate) fn cut(crashed: NodeSet) -> String {
    if crashed.is_empty() {
        "Create a partition".to_owned()
    } else {
        format!("Restart {}, then create a partition", nodes(crashed))
    }
}

/// Returns the label of the button that lets `node` propose or broadcast a value.
pub fn propose(problem: Problem, node: NodeId, value: &str) -> String {
    match problem {
        Problem::Broadcast => format!("Let {node} broadcast a message"),
        Problem::Consensus | Problem::Replication => format!("Let {node} propose {value}"),
    }
}
