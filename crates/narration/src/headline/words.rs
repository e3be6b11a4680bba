//! The headline's own text: its introductions, errors and buttons. The status has [templates of its
//! own](consensus_simulation::account::Sentence).

use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::simulation::World;
use consensus_views::english::{count, short_seconds, upper};
use consensus_views::perspective::LastSeen;

pub(super) const FAILED: &str = "The program has stopped with an error.";
pub(super) const UNMET: &str = "This is not what the scenario expects.";

/// Returns the title of a run in which nothing worth telling has happened.
pub(super) fn introduction(world: &World) -> String {
    let nodes = upper(&count(world.members().len(), "node", "nodes"));
    match world.scenario().protocol.problem {
        Problem::Replication if world.account().faults().next().is_some() => format!("{nodes}, one log."),
        Problem::Replication => format!("{nodes}, one log. Try to break it."),
        Problem::Consensus => format!("{nodes}, one value to agree on."),
        Problem::Broadcast => format!("{nodes}, many messages. In which order?"),
    }
}

/// Returns a message of the engine as a sentence.
pub(super) fn as_sentence(message: &str) -> String {
    format!("{}.", upper(message.trim_end_matches('.')))
}

pub(super) fn knows(viewer: NodeId) -> String {
    format!("This is all that {viewer} can know.")
}

/// Says how long ago a message of each other node has arrived.
pub(super) fn last_heard(others: &[(NodeId, LastSeen)]) -> String {
    let describe = |(node, seen): &(NodeId, LastSeen)| match seen {
        LastSeen::Ago(ms) => format!("{node} {} ago", short_seconds(ms * 1000)),
        LastSeen::Never => format!("{node} never"),
        LastSeen::Now => node.to_string(),
    };
    let others = Vec::from_iter(others.iter().map(describe)).join(", ");
    format!(
        "Last heard from: {others}. Each row shows the newest known state and its age, including news via other nodes."
    )
}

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

pub(crate) const CUT: &str = "Create a partition";

/// Returns the label of the button that lets `node` propose or broadcast a value.
pub fn propose(problem: Problem, node: NodeId, value: &str) -> String {
    match problem {
        Problem::Broadcast => format!("Let {node} broadcast a message"),
        Problem::Consensus | Problem::Replication => format!("Let {node} propose {value}"),
    }
}

/// Returns the label of the button that replays a ballot in which `proposer` ignores the promises.
pub(super) fn insist(proposer: NodeId, value: &str) -> String {
    format!("Let {proposer} insist on {value}")
}

/// Returns the label of the button that fires a timer.
pub(super) fn fire(node: NodeId, timer: &str) -> String {
    format!("Fire {node}’s {timer} timer")
}
