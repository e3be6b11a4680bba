//! The headline of Ben-Or.

use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::{decision, words};
use crate::claims::RoundClaim;
use crate::protocols::ben_or::votes::Votes;

/// Tells about the last round, or what the decision has taken.
pub(crate) fn summary(situation: Situation<'_>, votes: &Votes) -> Summary {
    let toss_again = Suggestion::new(words::TOSS_AGAIN, Try::NextSeed);
    let Some(&(round, [zeros, ones])) = votes.rounds.last() else {
        return decision::summary(situation).suggesting([toss_again]);
    };
    let rule = RoundClaim::CoinRule { proposals: situation.world.faults().unwrap_or(0) + 1 };
    let summary = match decision::decided(situation) {
        Some(decided) => decided.stressing(Some(RoundClaim::Took { rounds: round, coins: votes.coins })),
        None => Summary::titled(RoundClaim::Reports { round, zeros, ones })
            .saying(situation.correct().then_some(rule))
            .saying_faults(situation),
    };
    summary.suggesting([toss_again])
}
