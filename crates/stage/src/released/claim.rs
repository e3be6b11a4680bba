//! The released form of a [`Statement`]. It lacks some kinds of claim, and holds their sentences instead.

use crate::claims::statement::Statement;
use crate::claims::{broadcast, decision, log, network, nodes, paxos, rounds, verdict::Verdict};
use consensus_engine::protocol::ProtocolInfo;

/// Declares [`Claim`] with these cases of a [`Statement`], and the conversions between the two.
macro_rules! claim {
    ($($case:ident($claim:ty)),*) => {
        /// A statement about a run.
        #[derive(Clone, Debug, PartialEq)]
        pub enum Claim {
            $($case($claim)),*
        }

        impl Claim {
            /// Returns the claim in the words of the protocol.
            pub fn sentence(&self, protocol: &ProtocolInfo) -> String {
                match self.clone() {
                    $(Claim::$case(claim) => Statement::$case(claim).sentence(protocol)),*
                }
            }
        }

        impl<T: Into<Statement>> From<T> for Claim {
            fn from(claim: T) -> Claim {
                match claim.into() {
                    $(Statement::$case(claim) => Claim::$case(claim),)*
                    Statement::Duel(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Order(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Stall(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Liars(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                }
            }
        }
    };
}

claim!(
    Nodes(nodes::NodeClaim),
    Network(network::NetworkClaim),
    Log(log::LogClaim),
    Decision(decision::DecisionClaim),
    Paxos(paxos::PaxosClaim),
    Rounds(rounds::RoundClaim),
    Broadcast(broadcast::BroadcastClaim),
    Verdict(Verdict)
);

/// Returns the claims as one text.
pub fn sentences(claims: &[Claim], protocol: &ProtocolInfo) -> String {
    claims.iter().map(|claim| claim.sentence(protocol)).collect::<Vec<_>>().join(" ")
}
