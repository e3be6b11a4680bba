//! Defines [`Claim`], which wraps every kind of claim in one enum.

use super::change::ChangeClaim;
use super::decision::DuelClaim;
use super::limit::LimitClaim;
use super::{
    BroadcastClaim, ByzantineClaim, DecisionClaim, LogClaim, NetworkClaim, NodeClaim, OrderClaim, PaxosClaim,
    RoundClaim, StallClaim, Verdict,
};
use consensus_protocols::protocol::ProtocolInfo;

/// Declares [`Claim`] with a variant and a `From` implementation for each type of claim.
macro_rules! claim {
    ($($variant:ident($claim:ty)),*) => {
        /// A claim of any kind.
        #[derive(Clone, Debug, PartialEq)]
        pub enum Claim {
            $($variant($claim)),*
        }

        $(impl From<$claim> for Claim {
            fn from(claim: $claim) -> Claim {
                Claim::$variant(claim)
            }
        })*
    };
}

claim!(
    Nodes(NodeClaim),
    Network(NetworkClaim),
    Log(LogClaim),
    Decision(DecisionClaim),
    Duel(DuelClaim),
    Paxos(PaxosClaim),
    Rounds(RoundClaim),
    Broadcast(BroadcastClaim),
    Order(OrderClaim),
    Byzantine(ByzantineClaim),
    Stall(StallClaim),
    Change(ChangeClaim),
    Limit(LimitClaim),
    Verdict(Verdict)
);

impl Claim {
    /// Renders the claim in the protocol's own terminology, such as "term" or "view".
    pub fn sentence(&self, protocol: &ProtocolInfo) -> String {
        match self {
            Claim::Nodes(claim) => claim.sentence(protocol),
            Claim::Network(claim) => claim.sentence(protocol),
            Claim::Log(claim) => claim.sentence(protocol),
            Claim::Decision(claim) => claim.sentence(),
            Claim::Duel(claim) => claim.sentence(),
            Claim::Paxos(claim) => claim.sentence(),
            Claim::Rounds(claim) => claim.sentence(),
            Claim::Broadcast(claim) => claim.sentence(),
            Claim::Order(claim) => claim.sentence(),
            Claim::Byzantine(claim) => claim.sentence(),
            Claim::Stall(claim) => claim.sentence(),
            Claim::Change(claim) => claim.sentence(),
            Claim::Limit(claim) => claim.sentence(),
            Claim::Verdict(claim) => claim.sentence(protocol),
        }
    }
}
