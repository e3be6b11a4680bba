//! A claim of any kind.

use super::{
    BroadcastClaim, DecisionClaim, LiarClaim, LogClaim, NetworkClaim, NodeClaim, OrderClaim, PaxosClaim, RoundClaim,
    StallClaim, Verdict, decision::DuelClaim,
};
use consensus_engine::protocol::ProtocolInfo;

/// Declares [`Statement`] with a case for each kind of claim, and the conversion from that kind.
macro_rules! statement {
    ($($case:ident($claim:ty)),*) => {
        /// A claim of any kind.
        #[derive(Clone, Debug, PartialEq)]
        pub enum Statement {
            $($case($claim)),*
        }

        $(impl From<$claim> for Statement {
            fn from(claim: $claim) -> Statement {
                Statement::$case(claim)
            }
        })*
    };
}

statement!(
    Nodes(NodeClaim),
    Network(NetworkClaim),
    Log(LogClaim),
    Decision(DecisionClaim),
    Duel(DuelClaim),
    Paxos(PaxosClaim),
    Rounds(RoundClaim),
    Broadcast(BroadcastClaim),
    Order(OrderClaim),
    Liars(LiarClaim),
    Stall(StallClaim),
    Verdict(Verdict)
);

impl Statement {
    /// Returns the claim in the words of the protocol.
    pub fn sentence(&self, protocol: &ProtocolInfo) -> String {
        match self {
            Statement::Nodes(claim) => claim.sentence(protocol),
            Statement::Network(claim) => claim.sentence(protocol),
            Statement::Log(claim) => claim.sentence(protocol),
            Statement::Decision(claim) => claim.sentence(),
            Statement::Duel(claim) => claim.sentence(),
            Statement::Paxos(claim) => claim.sentence(),
            Statement::Rounds(claim) => claim.sentence(),
            Statement::Broadcast(claim) => claim.sentence(),
            Statement::Order(claim) => claim.sentence(),
            Statement::Liars(claim) => claim.sentence(),
            Statement::Stall(claim) => claim.sentence(),
            Statement::Verdict(claim) => claim.sentence(protocol),
        }
    }
}
