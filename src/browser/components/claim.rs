//! The search that examines the claim that a challenge is impossible: its progress, and then its bounds.

use crate::actions::{Actions, use_actions};
use crate::checker::{Checker, Finding, Job, Question, Update};
use consensus_engine::learning::challenge::{Challenge, Solution};
use consensus_engine::learning::claim::{Claim, ClaimVerdict};
use consensus_presentation::check::words;
use consensus_presentation::learning::course::{Attempt, Why};
use consensus_presentation::learning::words::POSSIBLE;
use yew::prelude::*;

/// Examines the claim that `challenge` is impossible. `progress` receives the number of states so far. The search runs
/// until the checker is dropped.
pub fn judge_claim(challenge: &Challenge, progress: Callback<u64>, done: Callback<ClaimVerdict>) -> Option<Checker> {
    let claim = match Claim::of(challenge) {
        Ok(Some(claim)) => Ok(claim),
        Ok(None) => Err(ClaimVerdict { met: false, sentence: POSSIBLE.to_owned() }),
        Err(cause) => Err(ClaimVerdict::failed(&cause)),
    };
    let claim = claim.map_err(|verdict| done.emit(verdict)).ok()?;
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
pub struct ExaminationProps {
    pub attempt: Attempt,
}

/// Searches for as long as the attempt is `claimed`.
#[component]
pub fn Examination(ExaminationProps { attempt }: &ExaminationProps) -> Html {
    let actions = use_actions();
    let states = use_state_eq(|| 0);
    let shown = use_state_eq(String::new);
    // The learner can take a hint while the search goes on.
    let latest = use_mut_ref(|| attempt.clone());
    latest.replace(attempt.clone());
    use_effect_with(attempt.claimed, {
        let (actions, states, shown, challenge) =
            (actions.clone(), states.setter(), shown.setter(), attempt.challenge.clone());
        move |claimed| {
            let finish = Callback::from(move |verdict: ClaimVerdict| {
                shown.set(if verdict.met { verdict.sentence.clone() } else { String::new() });
                let attempt = latest.borrow().clone();
                actions.finish_challenge(Attempt { claimed: false, grade: Some(verdict.into()), ..attempt });
            });
            states.set(0);
            let checker =
                claimed.then(|| judge_claim(&challenge, Callback::from(move |seen| states.set(seen)), finish));
            move || drop(checker)
        }
    });
    let cancel = actions.on_with(Attempt { claimed: false, why: Why::NoClaim, ..attempt.clone() }, Actions::attempt);
    html! {
        if attempt.claimed {
            <p class="working" id="examining">
                <progress aria-labelledby="examining-state" />
                <span id="examining-state">{ words::examining(*states) }</span>
                <button type="button" class="link" onclick={cancel}>{ words::CANCEL }</button>
            </p>
        } else if attempt.met() && matches!(attempt.challenge.solution, Solution::Impossible { .. }) {
            <p class="soft" id="claim-bounds">{ &*shown }</p>
        }
    }
}
