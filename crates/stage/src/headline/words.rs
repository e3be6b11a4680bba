//! The labels of the headline's buttons and numbers. Its sentences are those of the [claims](crate::claims).

use crate::english::nodes;
use consensus_engine::protocol::{NodeId, NodeSet, Problem};

/// The button that goes back to the crash after which nothing can be repaired.
pub const BEFORE_CRASH: &str = "Go back to before the last crash";
/// The button that plays on after a guarantee was broken, until its effect shows.
pub const PLAY_ON: &str = "Play on to see the effect";
/// The button that shows a violation in the space–time diagram.
pub const SEE_HOW: &str = "See what led to this";
/// Takes its place where liars have forked the logs. Few of the events before a fork have to do with it.
pub(super) const BACK_TO_LIE: &str = "Step through the equivocation";
/// The button that plays the same steps with the correct protocol.
pub const RESTORE: &str = "Play the same steps with the rule restored";
/// The title of that run.
pub const RESTORED: &str = "The same steps with the rule";
/// The suggestions after a crash and a cut.
pub const LESSON: &str = "Find out why, in a lesson";
pub const MORE: &str = "See what else can go wrong";
pub const DELIVERED: &str = "messages delivered, none lost";
pub const ATTEMPTS: &str = "ballots so far, no decision";
pub const BOTH_POSSIBLE: &str = "both values are still possible";
pub const POSSIBLE: &str = "all of these are still possible";
/// The button that ends such a run.
pub const FINISH: &str = "Give one proposer time to finish";
/// That button where the run has no room left.
pub const GO_BACK_AND_FINISH: &str = "Go back a little, and give one proposer time";
/// The button that opens the run without a decision.
pub const NEVER: &str = "See a run that never decides";
/// The button that opens a protocol that decides with probability 1 under any scheduler.
pub const WITH_COINS: &str = "See how coins end such a run";
/// The button that opens a run of FloodSet in which crashes hide a value.
pub const HIDE: &str = "See how crashes hide a value";
/// The button that restarts FloodSet without its last round.
pub const STOP_EARLIER: &str = "Stop one round earlier";
/// The button that starts Ben-Or with other coins.
pub const TOSS_AGAIN: &str = "Try other delays and coins";
/// The button that opens the randomised log under an adversary.
pub(super) const UNSTOPPABLE: &str = "See a log that it cannot stop";
/// The button that opens the FloodSet log in a synchronous network.
pub(super) const IN_ITS_NETWORK: &str = "See it in the network that it assumes";
/// The button that opens PBFT with a two-faced primary.
pub(super) const SURVIVES_LIAR: &str = "See PBFT tolerate a Byzantine node";
/// The button that opens a broadcast with two orders.
pub const DISAGREE: &str = "See two orders, with FIFO broadcast";
/// The button that lets one node order all messages.
pub const NUMBER_THEM: &str = "Let one node number all messages";
/// What to watch in a broken variant.
pub const SOON_BROKEN: &str = "A guarantee is about to be violated. See which one.";
/// What to watch in that run if it breaks an assumption of the protocol.
pub const RESTORED_OUTSIDE: &str =
    "This run is outside the protocol’s model, so a guarantee can break even with the rule.";

/// Returns what to watch in a run whose rule was restored.
pub fn restored(problem: Problem) -> &'static str {
    match problem {
        Problem::Replication => {
            "This time no guarantee breaks. An entry can still be replaced, but only before it is committed."
        }
        Problem::Consensus | Problem::Broadcast => "This time no guarantee breaks.",
    }
}

/// The suggestion to divide the network. Crashed nodes restart first.
pub fn cut(crashed: NodeSet) -> String {
    if crashed.is_empty() {
        "Create a partition".to_owned()
    } else {
        format!("Restart {}, then create a partition", nodes(crashed))
    }
}

/// The suggestion to give a node a value.
pub fn propose(problem: Problem, node: NodeId, value: &str) -> String {
    match problem {
        Problem::Broadcast => format!("Let {node} broadcast a message"),
        Problem::Consensus | Problem::Replication => format!("Let {node} propose {value}"),
    }
}
