//! The theoretical safety and liveness guarantees of each protocol in each network model. They assume the correct
//! protocol, lossless links, and nodes that fail only by crashing.
//!
//! Δ is the bound on delays, GST is the time from which that bound holds, and f is the number of tolerated faults.

use consensus_protocols::protocol::{LivenessCondition, ProtocolInfo, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Model;

/// The guarantees of one protocol in one network model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Promise {
    pub safety: Safety,
    pub progress: Liveness,
    /// The nodes that must not crash, for progress.
    pub needs: Needs,
}

/// When the safety properties of the protocol hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Safety {
    /// Whatever the delays are.
    Always,
    /// As long as the bounds of the synchronous model hold, and at most f nodes crash.
    WithinBounds,
    /// Agreement is not guaranteed: it depends on a delay bound that this model does not have.
    NoAgreement,
}

/// When a value is decided, a command committed or a message delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Liveness {
    /// After f + 1 rounds.
    FixedRounds,
    /// Within a time that follows from Δ.
    Bounded,
    /// Within a time that follows from Δ, counted from GST.
    BoundedAfterGst,
    /// At some time, for which there is no bound.
    Eventually,
    /// If the timeouts are long enough for Δ.
    WithTimeouts,
    /// After GST, if the timeouts are long enough for Δ.
    WithTimeoutsAfterGst,
    /// With probability 1, through randomisation.
    ProbabilityOne,
    /// Some runs never make progress.
    NotPromised,
}

/// The nodes that progress depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// The sender and the receiver of a message.
    SenderAndReceiver,
    /// One fixed node: the sequencer.
    Sequencer,
    Majority,
    /// All nodes but f.
    AllButF,
    AllNodes,
}

/// The guarantees that a protocol loses in a weaker network model than it assumes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lost {
    Progress,
    AgreementAndTermination,
}

impl Promise {
    /// Returns what theory promises for a protocol in a model.
    pub fn of(info: &ProtocolInfo, model: Model) -> Promise {
        let needs = match info.liveness_condition {
            _ if info.timing == TimingModel::Synchronous => Needs::AllButF,
            LivenessCondition::SenderAndReceiver => Needs::SenderAndReceiver,
            LivenessCondition::Setting(_) => Needs::Sequencer,
            LivenessCondition::Majority | LivenessCondition::RecoveredMajority => Needs::Majority,
            LivenessCondition::AllButF => Needs::AllButF,
            LivenessCondition::AllNodes => Needs::AllNodes,
        };
        let is_randomised = registry::model(info).randomised;
        let (safety, progress) = match (info.timing, model) {
            (TimingModel::Synchronous, Model::Synchronous) => (Safety::WithinBounds, Liveness::FixedRounds),
            (TimingModel::Synchronous, _) => (Safety::NoAgreement, Liveness::NotPromised),
            (TimingModel::PartiallySynchronous, Model::Synchronous) => (Safety::Always, Liveness::WithTimeouts),
            (TimingModel::PartiallySynchronous, Model::PartiallySynchronous) => {
                (Safety::Always, Liveness::WithTimeoutsAfterGst)
            }
            (TimingModel::PartiallySynchronous, Model::Asynchronous) => (Safety::Always, Liveness::NotPromised),
            (TimingModel::Asynchronous, _) if is_randomised => (Safety::Always, Liveness::ProbabilityOne),
            (TimingModel::Asynchronous, Model::Synchronous) => (Safety::Always, Liveness::Bounded),
            (TimingModel::Asynchronous, Model::PartiallySynchronous) => (Safety::Always, Liveness::BoundedAfterGst),
            (TimingModel::Asynchronous, Model::Asynchronous) => (Safety::Always, Liveness::Eventually),
        };
        Promise { safety, progress, needs }
    }

    /// Returns what is no longer promised, if the protocol is outside its model.
    pub fn lost(self) -> Option<Lost> {
        match (self.safety, self.progress) {
            (Safety::NoAgreement, _) => Some(Lost::AgreementAndTermination),
            (_, Liveness::NotPromised) => Some(Lost::Progress),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::MODELS;

    /// The expected values are the results of each protocol's paper.
    #[test]
    fn each_protocol_is_promised_what_its_paper_proves() {
        use Liveness::*;
        for info in registry::ALL {
            let always = [Safety::Always; 3];
            let expected = match info.id {
                "floodset" | "floodset-log" => (
                    [Safety::WithinBounds, Safety::NoAgreement, Safety::NoAgreement],
                    [FixedRounds, NotPromised, NotPromised],
                    Needs::AllButF,
                ),
                "paxos" | "multi-paxos" | "raft" | "zab" | "vr" => {
                    (always, [WithTimeouts, WithTimeoutsAfterGst, NotPromised], Needs::Majority)
                }
                "pbft" => (always, [WithTimeouts, WithTimeoutsAfterGst, NotPromised], Needs::AllButF),
                "ben-or" | "ben-or-log" => (always, [ProbabilityOne; 3], Needs::AllButF),
                "sequencer" => (always, [Bounded, BoundedAfterGst, Eventually], Needs::Sequencer),
                "lamport" => (always, [Bounded, BoundedAfterGst, Eventually], Needs::AllNodes),
                "best-effort" | "reliable" | "fifo" | "causal" => {
                    (always, [Bounded, BoundedAfterGst, Eventually], Needs::SenderAndReceiver)
                }
                _ => continue,
            };
            let promises = MODELS.map(|model| Promise::of(info, model));
            let actual =
                (promises.map(|promise| promise.safety), promises.map(|promise| promise.progress), promises[0].needs);
            assert_eq!(actual, expected, "{}", info.id);
        }
    }
}
