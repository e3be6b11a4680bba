//! Claims about guarantees, and the findings of the engine that the page passes on.

use crate::english::upper;
use consensus_engine::diagnosis::Cause;
use consensus_engine::properties::{Assumption, Name};
use consensus_engine::protocol::{NodeId, Problem, ProtocolInfo};

/// A claim about a guarantee.
#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    /// This property is violated.
    Violated(&'static str),
    /// Two nodes have delivered these different commands at one position.
    Disagree { position: u64, sides: [(NodeId, String); 2] },
    /// A client has got its answer for this command.
    Answered(String),
    /// The run has broken this assumption, on which the protocol's safety rests.
    OutsideModel(Assumption),
    /// An `expect` step of the script has ended the run.
    Unmet,
    /// The run has ended with an error of its protocol's program.
    Failed,
    /// The diagnosis has found this cause, which lasts until something is changed.
    Stuck(Cause),
    /// The engine's own sentence about the verdict before it.
    Because(String),
}

impl Verdict {
    pub(super) fn sentence(&self, protocol: &ProtocolInfo) -> String {
        match self {
            Verdict::Violated(name) => match violation(name) {
                Some(what) => format!("A guarantee is broken: {what} ({name})."),
                None => format!("A guarantee is broken: {name}."),
            },
            Verdict::Disagree { position, sides: [(one, first), (other, second)] } => match protocol.problem {
                Problem::Consensus => format!("{one} decided {first}, and {other} decided {second}."),
                Problem::Replication => {
                    format!(
                        "At {} {position}, {one} committed {first} and {other} committed {second}.",
                        protocol.position_word
                    )
                }
                Problem::Broadcast => {
                    format!("As message {position}, {one} delivered {first} and {other} delivered {second}.")
                }
            },
            Verdict::Answered(command) => format!("A client was told that {command} is committed."),
            Verdict::OutsideModel(assumption) => {
                format!(
                    "This run is outside the protocol’s model: {}. {}",
                    breach(*assumption),
                    at_stake(*assumption, protocol)
                )
            }
            Verdict::Failed => "The program has stopped with an error.".to_owned(),
            Verdict::Unmet => "This is not what the scenario expects.".to_owned(),
            Verdict::Stuck(Cause::Gap) => "The log has a gap, and no entry after it is executed.".to_owned(),
            Verdict::Stuck(Cause::ForgottenCommit) => "A follower waits for a commit that never comes.".to_owned(),
            Verdict::Stuck(Cause::NoQuorum) => "No quorum: too few nodes hear each other.".to_owned(),
            Verdict::Stuck(_) => "The run is stuck.".to_owned(),
            Verdict::Because(sentence) => format!("{}.", upper(sentence.trim_end_matches('.'))),
        }
    }
}

/// Returns the promise that a protocol loses with an assumption.
pub(crate) fn at_stake(assumption: Assumption, protocol: &ProtocolInfo) -> &'static str {
    match (assumption, protocol.problem) {
        (Assumption::LeaseClocks, _) => "Linearizable reads are no longer promised.",
        (_, Problem::Consensus) => "Agreement is no longer promised.",
        _ => "Safety is no longer promised.",
    }
}

/// Returns what has happened in a run that breaks an assumption, as a clause.
pub fn breach(assumption: Assumption) -> &'static str {
    match assumption {
        Assumption::MajorityUp => "half of the nodes or more were down at once",
        Assumption::SequencerUp => "the sequencer has crashed",
        Assumption::CrashStop => "a crashed node has restarted",
        Assumption::StableStorage => "a node has lost its disk",
        Assumption::ReliableLinks => "a link was cut, or can lose messages",
        Assumption::NoDuplicates => "links can duplicate messages",
        Assumption::FifoLinks => "a message has overtaken another one on its link",
        Assumption::DelayWithinDelta => "delays were not bounded by Δ",
        Assumption::DelayWithinDeltaAfterGst => "a message took longer than Δ, so GST had not come yet",
        Assumption::PerfectClocks => "a clock was changed",
        Assumption::DriftWithinRho => "a clock has jumped or drifted beyond its bound",
        Assumption::LeaseClocks => "the clocks are too inaccurate for leases",
        Assumption::StepsWithinDelta => "a node was paused or too slow",
        Assumption::AtMostF => "more than f nodes were down at once",
        Assumption::DeltaIsTold => "the network is not synchronous",
        Assumption::WithinItsRound => "a message has arrived after its round",
    }
}

/// Says what has happened if a property is violated whose name only readers of its paper know.
fn violation(name: &str) -> Option<&'static str> {
    Some(match Name::of(name)? {
        Name::P2c => "a proposal may contradict an earlier ballot",
        Name::ElectionSafety => "one term had two leaders",
        Name::Leadership => "one epoch had two leaders",
        Name::LeaderAppendOnly => "a leader removed its own entries",
        Name::LogMatching => "two logs share an entry, but differ before it",
        Name::LeaderCompleteness => "a leader lacks a committed entry",
        Name::StateMachineSafety => "nodes applied different sequences of commands",
        Name::PrefixConsistency => "two committed logs differ",
        Name::LocalPrimaryOrder => "one leader’s transactions were skipped or reordered",
        Name::GlobalPrimaryOrder => "a later leader’s transaction was delivered first",
        Name::PrimaryIntegrity => "a leader proposed before it had caught up",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::protocols::registry;

    #[test]
    fn a_property_with_a_code_for_its_name_is_said_in_words() {
        let sentence = Verdict::Violated("P2c").sentence(registry::find("paxos").unwrap());
        assert_eq!(sentence, "A guarantee is broken: a proposal may contradict an earlier ballot (P2c).");
    }
}
