//! The editor of a challenge: its goal, the moves that it allows, its texts, and whether it is fair.

use super::draft_field::{text_field, typed_field};
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::drafts::{self, Key};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::scenario::Scenario;
use consensus_presentation::authoring::Draft;
use consensus_presentation::authoring::challenge::{self, GROUPS, Goal, Group, Proposal, Review, words};
use consensus_presentation::authoring::internal::{ChallengeFile, Fields, Limits};
use consensus_presentation::homework::words::internal::ID_FIELD;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The time for random attempts between two frames, ms.
const SLICE_MS: f64 = 30.0;

#[derive(PartialEq, Properties)]
pub struct EditorProps {
    pub number: Key,
    pub draft: Draft,
}

/// A draft, and the means to change it.
#[derive(Clone)]
struct Editing<'a> {
    actions: &'a Actions,
    key: Key,
    draft: &'a Draft,
}

impl Editing<'_> {
    /// Returns what a field does when its value changes.
    fn on_change(&self, edit: impl Fn(&mut Draft, HtmlInputElement) + 'static) -> Callback<Event> {
        let (actions, key) = (self.actions.clone(), self.key);
        Callback::from(move |event: Event| {
            actions.edit_draft(key, None, |draft| edit(draft, event.target_unchecked_into()));
        })
    }
}

#[component]
pub fn ChallengeEditor(EditorProps { number, draft }: &EditorProps) -> Html {
    let actions = use_actions();
    let editing = Editing { actions: &actions, key: *number, draft };
    let rules = challenge::without_texts(draft).to_string();
    let file = ChallengeFile::read(&draft.file);
    let run = (file.scenario.clone(), file.solution.clone());
    let proposals = use_memo(run.clone(), |_| challenge::proposals(draft));
    let steps_down = use_memo(run.clone(), |_| challenge::with_quorum_check(draft, &proposals).is_some());
    let solution = use_memo((run, draft.notes.clone(), *number), |_| solution(&editing));
    let Some(scenario) = challenge::scenario(draft) else { return html! {} };
    html! {
        <div class="draft-columns">
            <div>
                { goals(&editing, &file, &scenario, &proposals) }
                if let Some(sentence) = challenge::not_repeated(draft) {
                    <p class="near-miss">{ sentence }</p>
                }
                if *steps_down {
                    { quorum_check(&editing) }
                }
                { moves(&editing, &file, &scenario) }
                { (*solution).clone() }
            </div>
            <div>
                { texts(&editing, &file) }
                <div>{ for [html! { <Outcome key={rules} number={*number} draft={draft.clone()} /> }] }</div>
            </div>
        </div>
    }
}

fn goals(editing: &Editing<'_>, file: &ChallengeFile, scenario: &Scenario, proposals: &[Proposal]) -> Html {
    let chosen = Goal::of(&file.goal);
    let is_chosen = |goal: &Goal| chosen.as_ref().is_some_and(|own| own.with_number(0) == goal.with_number(0));
    let row = |goal: &Goal, comparison: String| {
        let goal = if is_chosen(goal) { chosen.as_ref().unwrap_or(goal) } else { goal };
        let choose = editing.on_change({
            let goal = goal.clone();
            move |draft, _| challenge::set_goal(draft, &goal)
        });
        html! {
            <li>
                <label class="check">
                    <input type="radio" name="goal" checked={is_chosen(goal)} onchange={choose} />
                    <span>{ words::goal(goal, scenario) }<small class="soft">{ comparison }</small></span>
                </label>
                if is_chosen(goal) {
                    { number_field(editing, goal) }
                }
            </li>
        }
    };
    // The goal of a file may be one that the editor does not propose.
    let own = match &chosen {
        Some(goal) if proposals.iter().any(|proposal| is_chosen(&proposal.goal)) => goal.number().map(|_| html! {}),
        Some(goal) => Some(row(goal, String::new())),
        None => challenge::goal_in_words(editing.draft).map(|goal| {
            html! { <li><label class="check"><input type="radio" name="goal" checked=true /><span>{ words::OWN_GOAL }{ goal }</span></label></li> }
        }),
    };
    html! {
        <fieldset class="goals">
            <legend><h2>{ words::GOAL }</h2></legend>
            if !proposals.is_empty() {
                <p class="soft">{ words::GOAL_NOTE }</p>
            }
            <ul>{ own }<>{ for proposals.iter().map(|proposal| row(&proposal.goal, proposal.comparison())) }</></ul>
        </fieldset>
    }
}

/// Offers the setting without which a cluster is never without a leader.
fn quorum_check(&Editing { actions, key, .. }: &Editing<'_>) -> Html {
    let onclick = actions.on_with(key, |actions, key| {
        actions.edit_draft(key, None, |draft| {
            if let Some(next) = challenge::with_quorum_check(draft, &[]) {
                *draft = next;
            }
        });
    });
    html! {
        <p class="near-miss">
            { words::STILL_LEADS }{ " " }
            <button type="button" class="tool" id="quorum-check" {onclick}>{ words::QUORUM_CHECK }</button>
        </p>
    }
}

fn number_field(editing: &Editing<'_>, goal: &Goal) -> Html {
    let Some(number) = goal.number() else { return html! {} };
    let (label, least, unit) = if goal.lasts() { (words::SECONDS, "0.1", 1000.0) } else { (words::NUMBER, "1", 1.0) };
    let own = goal.clone();
    let onchange = editing.on_change(move |draft, field| {
        let typed = (field.value_as_number() * unit).round();
        if typed >= 1.0 {
            challenge::set_goal(draft, &own.with_number(typed as u64));
        }
    });
    html! {
        <label class="number">
            <input type="number" id="goal-number" min={least} step={least} value={words::typed(goal, number)} {onchange} />{ label }
        </label>
    }
}

fn moves(editing: &Editing<'_>, file: &ChallengeFile, scenario: &Scenario) -> Html {
    let is_allowed = |group: &Group| group.is_allowed(&editing.draft.file);
    let group = |group: &'static Group| {
        let onchange = editing.on_change(move |draft, field| challenge::allow(draft, group, field.checked()));
        html! { <li><label class="check"><input type="checkbox" checked={is_allowed(group)} {onchange} />{ group.words }</label></li> }
    };
    let limit = editing.on_change(|draft, field| challenge::limit_moves(draft, field.value().parse().ok()));
    let most = Limits::read(&file.limits).interventions.map(|most| most.to_string()).unwrap_or_default();
    html! {
        <fieldset>
            <legend><h2>{ words::MOVES }</h2></legend>
            <ul class="allowed">{ for GROUPS.iter().filter(|group| group.fits(scenario) || is_allowed(group)).map(group) }</ul>
            <label class="number"><input type="number" min="1" max="1000" value={most} onchange={limit} />{ words::MOST_MOVES }</label>
        </fieldset>
    }
}

/// Returns the lecturer's moves, and the moment at which students take over.
fn solution(&Editing { actions, key, draft }: &Editing<'_>) -> Html {
    let challenge = Challenge::from_json(&challenge::without_goal(draft).to_string());
    let (Ok(Challenge { solution: Solution::Steps(steps), .. }), Ok((run, takeover))) =
        (challenge, challenge::run_of(draft))
    else {
        return html! {};
    };
    let option = |moment: challenge::Takeover| {
        html! { <option key={format!("{} {takeover}", moment.event)} value={moment.event.to_string()} selected={moment.event == takeover}>{ moment.words }</option> }
    };
    let moments = challenge::takeovers(&run, takeover);
    let steps: Vec<String> = steps.iter().filter_map(|step| words::internal::step_in(step, &run.scenario)).collect();
    let onchange = {
        let actions = actions.clone();
        move |event: Event| {
            let menu: HtmlSelectElement = event.target_unchecked_into();
            let mut outcome = Ok(());
            actions.edit_draft(key, None, |draft| outcome = challenge::set_run(draft, &run, menu.value().parse().ok()));
            if outcome.is_err() {
                menu.set_value(&takeover.to_string());
            }
            actions.notice(None);
            actions.report(outcome);
        }
    };
    let again =
        actions.on_with((key, draft.clone()), |actions, (key, own)| actions.report(actions.play_again(key, &own)));
    html! {
        <>
            <h2>{ words::SOLUTION }</h2>
            <label class="takeover">{ words::TAKEOVER }<select {onchange}>{ for moments.into_iter().map(option) }</select></label>
            <ol class="solution-steps">{ for steps.into_iter().map(|step| html! { <li>{ step }</li> }) }</ol>
            <p><button type="button" class="link" onclick={again}>{ words::PLAY_AGAIN }</button></p>
        </>
    }
}

fn texts(editing: &Editing<'_>, file: &ChallengeFile) -> Html {
    let hints = challenge::hints(editing.draft);
    let hint = |place: usize| {
        let (actions, key) = (editing.actions.clone(), editing.key);
        let typed = Callback::from(move |text: String| {
            actions.edit_draft(key, Some(&format!("/hints/{place}")), |draft| challenge::set_hint(draft, place, text));
        });
        let text = hints.get(place).cloned();
        typed_field(&words::hint(place, text.is_some()), text.unwrap_or_default(), words::HINT.most, typed)
    };
    let rule = |place: usize| {
        text_field(editing.actions, editing.key, &words::rule(place), &format!("/rules/{place}"), words::HINT.most)
    };
    let is_personal = !file.personal.is_null() && file.personal != false;
    let personal = editing.on_change(|draft, field| {
        ChallengeFile::edit(&mut draft.file, |file| file.personal = field.checked().then_some(true).into())
    });
    html! {
        <>
            <h2>{ words::WORDS }</h2>
            { for words::TEXTS.iter().map(|text| text_field(editing.actions, editing.key, text.label, &format!("/{}", text.field), text.most)) }
            <div>{ for (0..=hints.len()).map(hint) }</div>
            if !file.rules.is_empty() {
                <details open=true><summary>{ words::RULES }</summary>{ for (0..file.rules.len()).map(rule) }</details>
            }
            <label class="check">
                <input type="checkbox" id="personal" checked={is_personal} onchange={personal} />
                { words::PERSONAL }
            </label>
            if is_personal {
                { text_field(editing.actions, editing.key, ID_FIELD, "/student_id", 60) }
            }
        </>
    }
}

/// Whether students can get the challenge. Its key changes with all that decides who wins.
#[component]
fn Outcome(EditorProps { number, draft }: &EditorProps) -> Html {
    let (actions, update, key) = (use_actions(), use_force_update(), *number);
    let review = use_mut_ref(|| Review::begin(draft));
    let advance = {
        let review = review.clone();
        move || review.borrow_mut().as_mut().is_ok_and(Review::advance)
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let review = review.borrow();
    let fault = review.as_ref().err().cloned().or_else(|| challenge::text_fault(draft));
    let try_it = actions.on_with(draft.clone(), |actions, draft| actions.report(actions.try_challenge(&draft)));
    html! {
        <section class="outcome" aria-label={words::OUTCOME}>
            <div role="status">
                if let Some(sentence) = &fault {
                    <p class="alarm"><b aria-hidden="true">{ "✕ " }</b>{ sentence }</p>
                } else if let Ok(review) = &*review {
                    <p><b aria-hidden="true">{ "✓ " }</b>{ review.verdict() }</p>
                    <p class={if review.is_easy() { "easy" } else { "soft" }}>{ review.chance() }</p>
                }
                if drafts::handed_out(key).is_some_and(|given| challenge::marks_differ(&given, draft)) {
                    <p class="easy">{ words::CHANGED }</p>
                }
            </div>
            <p class="onward">
                <button type="button" class="button" id="try-draft" disabled={fault.is_some()} onclick={try_it}>{ words::TRY }</button>
            </p>
        </section>
    }
}
