//! The headline of Ben-Or.

use super::account::{Account, Situation};
use super::suggestion::{Suggestion, Try};
use super::{decision, words};
use crate::claims::RoundClaim;
use crate::protocols::ben_or::votes::Votes;

/// Tells about the last round, or what the decision has taken.
pub(crate) fn account(situation: Situation<'_>, votes: &Votes) -> Account {
    let Some(&(round, [zeros, ones])) = votes.rounds.last() else { return decision::account(situation) };
    let account = match decision::decided(situation) {
        Some(decided) => decided.stressing(Some(RoundClaim::Took { rounds: round, coins: votes.coins })),
        None => Account::titled(RoundClaim::Reports { round, zeros, ones })
            .saying(
                [RoundClaim::CoinRule { proposals: situation.world.faults().unwrap_or(0) + 1 }]
                    .into_iter()
                    .filter(|_| situation.correct()),
            )
            .saying(situation.absences())
            .saying(situation.cut()),
    };
    account.suggesting([Suggestion::new(words::TOSS_AGAIN, Try::NextSeed)])
}
