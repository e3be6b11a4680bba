//! Checks a learner's claim that the goal of a challenge is impossible. The model checker searches for a way to reach
//! the goal, while the page shows its progress and, afterwards, the bounds of the search.

use super::actions::attempts::{finish_challenge, set_attempt};
use crate::browser::platform::checker::{Checker, Finding, Job, Question, Update};
use crate::browser::platform::context::use_app_context;
use consensus_engine::learning::challenge::Challenge;
use consensus_engine::learning::claim::{Claim, ClaimVerdict};
use consensus_presentation::check::words;
use consensus_teaching::learning::course::{Attempt, Why};
use consensus_teaching::learning::words::POSSIBLE;
use yew::prelude::*;

/// Starts checking the claim that `challenge` is impossible. `progress` receives the number of states visited so far.
/// Dropping the checker cancels the search. If no search is needed or possible, calls `done` and returns `None`.
pub(crate) fn judge_claim(
    challenge: &Challenge,
    progress: Callback<u64>,
    done: Callback<ClaimVerdict>,
) -> Option<Checker> {
    let claim = match Claim::of(challenge) {
        Ok(Some(claim)) => claim,
        Ok(None) => {
            done.emit(ClaimVerdict { met: false, sentence: POSSIBLE.to_owned() });
            return None;
        }
        Err(cause) => {
            done.emit(ClaimVerdict::failed(&cause.to_string()));
            return None;
        }
    };
    let checker = Checker::new(Callback::from(move |update: Update| match update.finding {
        Ok(Finding::Progress(search)) => progress.emit(search.distinct),
        Ok(Finding::Claim(verdict)) => done.emit(verdict),
        Ok(_) => {}
        Err(cause) => done.emit(ClaimVerdict::failed(&cause)),
    }));
    checker.start(Job { source: challenge.scenario.to_json(), question: Question::Claim(claim) });
    Some(checker)
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ExaminationProps {
    pub attempt: Attempt,
}

/// Runs the search while `attempt.claimed` is set, and renders its progress.
#[component]
pub(crate) fn Examination(ExaminationProps { attempt }: &ExaminationProps) -> Html {
    let cx = use_app_context();
    let state_count = use_state_eq(|| 0);
    let bounds_text = use_state_eq(String::new);
    // The learner can take a hint during the search, so apply the verdict to the latest attempt.
    let latest_attempt = use_mut_ref(|| attempt.clone());
    latest_attempt.replace(attempt.clone());
    use_effect_with(attempt.claimed, {
        let (cx, state_count, bounds_text, challenge) =
            (cx.clone(), state_count.setter(), bounds_text.setter(), attempt.challenge.clone());
        move |claimed| {
            let finish = Callback::from(move |verdict: ClaimVerdict| {
                bounds_text.set(if verdict.met { verdict.sentence.clone() } else { String::new() });
                let attempt = latest_attempt.borrow().clone();
                finish_challenge(&cx, Attempt { claimed: false, grade: Some(verdict.into()), ..attempt });
            });
            state_count.set(0);
            let on_progress = Callback::from(move |count| state_count.set(count));
            let checker = if *claimed { judge_claim(&challenge, on_progress, finish) } else { None };
            move || drop(checker)
        }
    });
    let cancel = cx.on_with(Attempt { claimed: false, why: Why::NoClaim, ..attempt.clone() }, set_attempt);
    html! {
        if attempt.claimed {
            <p class="working" id="examining">
                <progress aria-labelledby="examining-state" />
                <span id="examining-state">{ words::examining(*state_count) }</span>
                <button type="button" class="link" onclick={cancel}>{ words::CANCEL }</button>
            </p>
        } else if attempt.met() && !bounds_text.is_empty() {
            <p class="soft" id="claim-bounds">{ &*bounds_text }</p>
        }
    }
}
