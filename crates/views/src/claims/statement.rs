//! Defines [`Statement`], which wraps every kind of claim (a checkable statement that the page makes about a run) in
//! one enum.

use super::{
    BroadcastClaim, DecisionClaim, LiarClaim, LogClaim, NetworkClaim, NodeClaim, OrderClaim, PaxosClaim, RoundClaim,
    StallClaim, Verdict, change::ChangeClaim, decision::DuelClaim, limit::LimitClaim,
};
use consensus_engine::protocol::ProtocolInfo;

/// Declares [`Statement`] with a variant and a `From` implementation for each type of claim.
macro_rules! statement {
    ($($variant:ident($claim:ty)),*) => {
        /// A claim of any kind.
        #[derive(Clone, Debug, PartialEq)]
        pub enum Statement {
            $($variant($claim)),*
        }

        $(impl From<$claim> for Statement {
            fn from(claim: $claim) -> Statement {
                Statement::$variant(claim)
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
    Change(ChangeClaim),
    Limit(LimitClaim),
    Verdict(Verdict)
);

impl Statement {
    /// Renders the claim in the protocol's own terminology, such as "term" or "view".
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
            Statement::Change(claim) => claim.sentence(),
            Statement::Limit(claim) => claim.sentence(),
            Statement::Verdict(claim) => claim.sentence(protocol),
        }
    }
}
