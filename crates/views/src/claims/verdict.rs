//! The statements that the page can make about violated properties, broken assumptions and failed runs, and their text.
//! The comment on each variant defines when it is true.

use crate::english::upper;
use consensus_protocols::protocol::{NodeId, Problem, ProtocolInfo};
use consensus_simulation::diagnosis::Cause;
use consensus_simulation::properties::{Assumption, Name};

/// A claim about a guarantee.
#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    /// This property is violated.
    Violated(&'static str),
    /// Two nodes have delivered these different commands at one position.
    Disagree { position: u64, sides: [(NodeId, String); 2] },
    /// A client has got its answer for this command.
    Answered(String),
    /// The run has broken this assumption, which the protocol's safety depends on.
    OutsideModel(Assumption),
    /// An `expect` step of the scenario's script failed, which ended the run.
    Unmet,
    /// The protocol's code raised an error, which ended the run.
    Failed,
    /// The run is stalled for this reason, and stays so until something is changed.
    Stuck(Cause),
    /// The engine's explanation of the preceding verdict.
    Because(String),
}

impl Verdict {
    pub(super) fn sentence(&self, protocol: &ProtocolInfo) -> String {
        match self {
            Verdict::Violated(name) => match explain_violation(name) {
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
                    lost_guarantee(*assumption, protocol)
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

/// Returns a sentence that names the guarantee that is lost when `assumption` is broken.
pub(crate) fn lost_guarantee(assumption: Assumption, protocol: &ProtocolInfo) -> &'static str {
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
        Assumption::DeltaIsKnown => "the network is not synchronous",
        Assumption::WithinItsRound => "a message has arrived after its round",
    }
}

/// Explains the violation of a property whose name is paper jargon. Returns `None` for other properties.
fn explain_violation(name: &str) -> Option<&'static str> {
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
    use consensus_protocols::protocols::registry;

    #[test]
    fn a_property_with_a_cryptic_name_is_explained() {
        let sentence = Verdict::Violated("P2c").sentence(registry::find("paxos").unwrap());
        assert_eq!(sentence, "A guarantee is broken: a proposal may contradict an earlier ballot (P2c).");
    }
}
