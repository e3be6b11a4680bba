//! The statements that the page can make about the round-based consensus protocols FloodSet and Ben-Or, and their text.
//! The comment on each variant defines when it is true.

use crate::english::{count, number, upper};
use consensus_protocols::protocol::NodeId;

/// Why a value has not reached every node of FloodSet in its first round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hider {
    /// This many nodes knew the value, but crashed before sending it to every node.
    Crashes(usize),
    /// A message with the value missed its round, because the network or the sender was slow.
    Late,
    /// Messages with the value were lost.
    Lost,
}

/// A claim about rounds.
#[derive(Clone, Debug, PartialEq)]
pub enum RoundClaim {
    /// This is the highest round of FloodSet that a node has begun.
    Floods(u64),
    /// Explains what a node does in a round of FloodSet.
    FloodRule,
    /// Explains what FloodSet guarantees. The run meets its assumptions.
    FloodGoal,
    /// The node `from` finished `rounds` rounds without learning `value`, for the reason `by`.
    Hidden { value: String, from: NodeId, rounds: usize, by: Hider },
    /// In this round of Ben-Or, `zeros` nodes report 0 and `ones` nodes report 1. No node has reported in a later
    /// round.
    Reports { round: u64, zeros: usize, ones: usize },
    /// Explains a round of Ben-Or, in which a node decides after this many matching proposals.
    CoinRule { proposals: usize },
    /// The highest round of Ben-Or in which a node has reported, and the number of coin tosses so far.
    Took { rounds: u64, coins: usize },
}

impl RoundClaim {
    pub(super) fn sentence(&self) -> String {
        match *self {
            RoundClaim::Floods(round) => format!("Round {round}: the nodes exchange what they know."),
            RoundClaim::FloodRule => {
                "In each round, every node sends all the values that it knows to the others.".to_owned()
            }
            RoundClaim::FloodGoal => {
                "After the last round, the surviving nodes know the same values, and all pick the \
                same one by a fixed rule."
                    .to_owned()
            }
            RoundClaim::Hidden { ref value, from, rounds, by } => {
                let cause = match by {
                    Hider::Crashes(crashes) => upper(&count(crashes, "crash", "crashes")),
                    Hider::Late => "Late messages".to_owned(),
                    Hider::Lost => "Lost messages".to_owned(),
                };
                format!("{cause} hid {value} from {from} for {}.", count(rounds, "round", "rounds"))
            }
            RoundClaim::Reports { round, zeros, ones } => {
                let report =
                    |nodes: usize| format!("{} {}", number(nodes), if nodes == 1 { "reports" } else { "report" });
                match (zeros, ones) {
                    (0, _) => format!("Round {round}: {} 1.", count(ones, "node reports", "nodes report")),
                    (_, 0) => format!("Round {round}: {} 0.", count(zeros, "node reports", "nodes report")),
                    _ => format!(
                        "Round {round}: {} 0, and {} 1.",
                        count(zeros, "node reports", "nodes report"),
                        report(ones)
                    ),
                }
            }
            RoundClaim::CoinRule { proposals } => format!(
                "A node proposes a value that a majority reports. It decides after {}, and tosses a coin if it hears no proposed value.",
                count(proposals, "such proposal", "matching proposals")
            ),
            RoundClaim::Took { rounds, coins } => {
                let coins = if coins == 0 { "no coin".to_owned() } else { count(coins, "coin", "coins") };
                format!(
                    "The run has taken {} and {coins}, without a leader or a clock.",
                    count(rounds as usize, "round", "rounds")
                )
            }
        }
    }
}
