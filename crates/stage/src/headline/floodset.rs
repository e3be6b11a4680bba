//! The headline of FloodSet.

use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::{decision, words};
use crate::claims::RoundClaim;
use crate::claims::rounds::Hider;
use crate::protocols::floodset::known_values::Knowledge;

/// The variant that stops one round too early.
const ROUND_LESS: &str = "one-round-less";
/// The scenario in which crashes hide a value until the last round.
const HIDDEN_VALUE: &str = "floodset-rounds";

/// Tells about the round or the decision, and about a value that was hidden.
pub(crate) fn summary(situation: Situation<'_>, known: &Knowledge) -> Summary {
    let round = known.rounds.last().map_or(0, |round| round.number);
    let sound = situation.is_safe();
    let hidden = hidden(known);
    if let Some(decided) = decision::decided(situation) {
        let suggestion = match hidden {
            Some(RoundClaim::Hidden { by: Hider::Crashes(_), .. }) if sound => {
                Suggestion::new(words::STOP_EARLIER, Try::BreakRule(ROUND_LESS, 0))
            }
            _ => Suggestion::new(words::HIDE, Try::Open(HIDDEN_VALUE)),
        };
        return decided.stressing(hidden).suggesting([suggestion]);
    }
    if round == 0 || situation.world.frontier() > 0 {
        return decision::summary(situation).suggesting(hide_a_value(situation));
    }
    let rule = if sound { Some(RoundClaim::FloodGoal) } else { situation.correct().then_some(RoundClaim::FloodRule) };
    Summary::titled(RoundClaim::Floods(round))
        .stressing(hidden)
        .saying(rule)
        .saying_faults(situation)
        .suggesting(hide_a_value(situation))
}

/// Returns the way to the run in which crashes hide a value, unless a node has crashed in this one.
fn hide_a_value(situation: Situation<'_>) -> Option<Suggestion> {
    situation.cluster.crashed().is_empty().then(|| Suggestion::new(words::HIDE, Try::Open(HIDDEN_VALUE)))
}

/// Returns the value that a node has lacked longest. A crash is the cause only if no message was late or lost.
fn hidden(known: &Knowledge) -> Option<RoundClaim> {
    let found = known.concealment.as_ref()?;
    let by = match (found.late.len(), found.lost.len(), found.crashed.len()) {
        (0, 0, 0) => return None,
        (0, 0, crashes) => Hider::Crashes(crashes),
        (0, ..) => Hider::Lost,
        _ => Hider::Late,
    };
    let value = known.values[found.value].text.to_string();
    Some(RoundClaim::Hidden { value, from: found.from, rounds: found.rounds as usize, by })
}
