//! [`Claim`], the form that a [`Statement`] about a run has in the stable public API.
//!
//! Adding a variant would break that API, so newer kinds of statement are converted to text and wrapped in
//! [`Verdict::Because`].

use crate::claims::statement::Statement;
use crate::claims::{broadcast, decision, log, network, nodes, paxos, rounds, verdict::Verdict};
use consensus_engine::protocol::ProtocolInfo;

/// Declares [`Claim`] with the given variants of [`Statement`], and the conversions between the two enums.
macro_rules! claim {
    ($($variant:ident($claim:ty)),*) => {
        /// A statement about a run.
        #[derive(Clone, Debug, PartialEq)]
        pub enum Claim {
            $($variant($claim)),*
        }

        impl Claim {
            /// Returns the claim as a sentence, in the protocol's terminology.
            pub fn sentence(&self, protocol: &ProtocolInfo) -> String {
                match self.clone() {
                    $(Claim::$variant(claim) => Statement::$variant(claim).sentence(protocol)),*
                }
            }
        }

        impl<T: Into<Statement>> From<T> for Claim {
            fn from(claim: T) -> Claim {
                match claim.into() {
                    $(Statement::$variant(claim) => Claim::$variant(claim),)*
                    Statement::Duel(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Order(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Stall(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Change(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
                    Statement::Limit(claim) => Claim::Verdict(Verdict::Because(claim.sentence())),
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

/// Joins the sentences of the claims with spaces.
pub fn sentences(claims: &[Claim], protocol: &ProtocolInfo) -> String {
    claims.iter().map(|claim| claim.sentence(protocol)).collect::<Vec<_>>().join(" ")
}
