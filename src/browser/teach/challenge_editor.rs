//! The form in which a lecturer edits a challenge, a task in which students steer a run to a goal. It sets the goal,
//! the allowed interventions (*moves*) and the texts, and checks that the challenge is solvable but not too easy.
//!
//! A challenge is made from a run that the lecturer has recorded. Students take control at the *takeover* event, and
//! the lecturer's later moves are the solution. The editor derives possible goals (*proposals*) from that run.

use super::actions::challenge::{open_draft_run, try_challenge};
use super::draft_field::{text_field, typed_field};
use crate::browser::library::drafts::{self, Key, edit_draft};
use crate::browser::navigation::actions::{report_error, set_notice};
use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::platform::storage::use_storage;
use crate::browser::play::actions::planning::plan_for;
use crate::browser::play::planning::use_planning;
use crate::browser::widgets::field::{self, Report, TextField};
use crate::route::Page;
use consensus_engine::learning::Challenge;
use consensus_engine::learning::challenge::Solution;
use consensus_presentation::forms::number::NumberFormat;
use consensus_simulation::scenario::{Scenario, bounds};
use consensus_teaching::authoring::challenge::{self, GROUPS, Goal, Group, Proposal, Review, words};
use consensus_teaching::authoring::{ChallengeFile, Draft, Fields, Limits};
use consensus_teaching::homework::words::ID_FIELD;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The time budget per frame for the random attempts that estimate the difficulty.
const SLICE_MS: f64 = 30.0;

/// The maximum length of the prompt for a student's ID.
const MAX_ID_PROMPT_CHARS: usize = 60;

#[derive(PartialEq, Properties)]
pub(super) struct EditorProps {
    /// The key under which the draft is stored.
    pub number: Key,
    pub draft: Draft,
}

/// The draft being edited, and the handles that the form's fields need to update it.
#[derive(Clone)]
struct EditContext<'a> {
    cx: &'a AppContext,
    key: Key,
    draft: &'a Draft,
}

impl EditContext<'_> {
    /// Returns a change handler that calls `edit` with the draft and the changed input.
    fn on_change(&self, edit: impl Fn(&mut Draft, HtmlInputElement) + 'static) -> Callback<Event> {
        let key = self.key;
        Callback::from(move |event: Event| {
            edit_draft(key, None, |draft| edit(draft, event.target_unchecked_into()));
        })
    }

    /// Returns a callback that calls `edit` with the draft and the new value of a field.
    fn on_value<T: 'static>(&self, edit: impl Fn(&mut Draft, T) + 'static) -> Callback<T> {
        let key = self.key;
        Callback::from(move |value| edit_draft(key, None, |draft| edit(draft, value)))
    }
}

/// Renders the form, as soon as the runs that it needs are planned.
#[component]
pub(super) fn ChallengeEditor(EditorProps { number, draft }: &EditorProps) -> Html {
    let cx = use_app_context();
    let plan = |_: &_| {
        let draft = draft.clone();
        plan_for(&cx, &challenge::scenario(&draft)?, move |_| {
            challenge::with_quorum_check(&draft, &challenge::proposals(&draft));
            Review::begin(&draft)
        })
    };
    let leave = cx.on(|cx| navigate(cx, Page::Material));
    let progress = use_planning(challenge::without_texts(draft), plan, leave);
    progress.unwrap_or_else(|| html! { <Form key={*number} number={*number} draft={draft.clone()} /> })
}

#[component]
fn Form(EditorProps { number, draft }: &EditorProps) -> Html {
    let cx = use_app_context();
    use_storage();
    let context = EditContext { cx: &cx, key: *number, draft };
    // As the key of `Outcome`, this restarts the review after any edit other than to a text.
    let review_key = challenge::without_texts(draft).to_string();
    let file = ChallengeFile::read(&draft.file);
    let run = (file.scenario.clone(), file.solution.clone());
    let proposals = use_memo(run.clone(), |_| challenge::proposals(draft));
    let needs_quorum_check = use_memo(run.clone(), |_| challenge::with_quorum_check(draft, &proposals).is_some());
    let solution = use_memo((run, draft.notes.clone(), *number), |_| solution(&context));
    // There is always an empty field for the next hint. None is removed, because it may have the focus.
    let hint_fields = use_mut_ref(|| 0);
    hint_fields.replace_with(|count| (challenge::hints(draft).len() + 1).max(*count));
    let Some(scenario) = challenge::scenario(draft) else { return html! {} };
    html! {
        <div class="draft-columns">
            <div>
                { goals(&context, &file, &scenario, &proposals) }
                // Warn if the recorded run violates a property, but replaying its moves as a student does not.
                if let Some(message) = challenge::not_repeated(draft) {
                    <p class="near-miss">{ message }</p>
                }
                if *needs_quorum_check {
                    { quorum_check_offer(*number) }
                }
                { moves(&context, &file, &scenario) }
                { (*solution).clone() }
            </div>
            <div>
                { texts(&context, &file, *hint_fields.borrow()) }
                <div>{ for [html! { <Outcome key={review_key} number={*number} draft={draft.clone()} /> }] }</div>
            </div>
        </div>
    }
}

/// Renders a radio button for each goal that the editor proposes.
fn goals(context: &EditContext<'_>, file: &ChallengeFile, scenario: &Scenario, proposals: &[Proposal]) -> Html {
    let chosen = Goal::of(&file.goal);
    // Two goals match if they differ only in their numeric parameter.
    let is_chosen = |goal: &Goal| chosen.as_ref().is_some_and(|chosen| chosen.with_number(0) == goal.with_number(0));
    let row = |goal: &Goal, comparison: String| {
        let goal = if is_chosen(goal) { chosen.as_ref().unwrap_or(goal) } else { goal };
        let choose = context.on_change({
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
                    { number_field(context, goal) }
                }
            </li>
        }
    };
    // The goal of a file may be one that the editor does not propose.
    let custom_goal_row = match &chosen {
        // The goal is among the proposals, so it needs no extra row.
        Some(goal) if proposals.iter().any(|proposal| is_chosen(&proposal.goal)) => goal.number().map(|_| html! {}),
        Some(goal) => Some(row(goal, String::new())),
        None => challenge::goal_in_words(context.draft).map(|goal| {
            html! {
                <li>
                    <label class="check">
                        <input type="radio" name="goal" checked=true /><span>{ words::OWN_GOAL }{ goal }</span>
                    </label>
                </li>
            }
        }),
    };
    html! {
        <fieldset class="goals">
            <legend><h2>{ words::GOAL }</h2></legend>
            if !proposals.is_empty() {
                <p class="soft">{ words::GOAL_NOTE }</p>
            }
            <ul>
                { custom_goal_row }
                <>{ for proposals.iter().map(|proposal| row(&proposal.goal, proposal.comparison())) }</>
            </ul>
        </fieldset>
    }
}

/// Offers to enable the quorum check. Without it, an isolated leader never steps down, so "no leader" is unreachable.
fn quorum_check_offer(key: Key) -> Html {
    let onclick = Callback::from(move |_| {
        edit_draft(key, None, |draft| {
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

/// Renders the input for a goal's count or duration. Durations are entered in seconds and stored in milliseconds.
fn number_field(context: &EditContext<'_>, goal: &Goal) -> Html {
    let Some(number) = goal.number() else { return html! {} };
    let (label, format) = if goal.lasts() {
        (words::SECONDS, NumberFormat::whole(1, bounds::AT_MS).with_decimals(3).with_unit("s"))
    } else {
        (words::NUMBER, NumberFormat::whole(1, bounds::COUNT.into()))
    };
    let goal = goal.clone();
    let on_change = context.on_value(move |draft, number| challenge::set_goal(draft, &goal.with_number(number)));
    let field = field::number(label, format, number, on_change);
    html! { <TextField id="goal-number" class="number" report={Report::WhenDone} ..field /> }
}

/// Renders a checkbox for each group of moves, and the limit on the number of moves.
fn moves(context: &EditContext<'_>, file: &ChallengeFile, scenario: &Scenario) -> Html {
    let is_allowed = |group: &Group| group.is_allowed(&context.draft.file);
    let group = |group: &'static Group| {
        let onchange = context.on_change(move |draft, field| challenge::allow(draft, group, field.checked()));
        html! {
            <li>
                <label class="check">
                    <input type="checkbox" checked={is_allowed(group)} {onchange} />{ group.words }
                </label>
            </li>
        }
    };
    let limit = field::optional_number(
        words::MAX_MOVES,
        NumberFormat::whole(1, challenge::MAX_MOVE_LIMIT.into()),
        Limits::read(&file.limits).interventions.map(u64::from),
        context.on_value(|draft, max: Option<u64>| challenge::limit_moves(draft, max.map(|max| max as u16))),
    );
    html! {
        <fieldset>
            <legend><h2>{ words::MOVES }</h2></legend>
            <ul class="allowed">
                { for GROUPS.iter().filter(|group| group.fits(scenario) || is_allowed(group)).map(group) }
            </ul>
            <TextField class="number" report={Report::WhenDone} ..limit />
        </fieldset>
    }
}

/// Renders the steps of the lecturer's solution, and a menu for the event at which students take control of the run.
fn solution(&EditContext { cx, key, draft }: &EditContext<'_>) -> Html {
    // Use a placeholder goal, so that the solution parses even while the draft is incomplete.
    let challenge = Challenge::from_json(&challenge::without_goal(draft).to_string());
    let Ok(Challenge { solution: Solution::Steps(steps), .. }) = challenge else { return html! {} };
    let Ok((run, takeover)) = challenge::run_of(draft) else { return html! {} };
    let option = |moment: challenge::Takeover| {
        html! {
            <option key={format!("{} {takeover}", moment.event)} value={moment.event.to_string()}
                selected={moment.event == takeover}>
                { moment.words }
            </option>
        }
    };
    let moments = challenge::takeovers(&run, takeover);
    let steps: Vec<String> = steps.iter().filter_map(|step| words::step_in(step, &run.scenario)).collect();
    let onchange = {
        let cx = cx.clone();
        move |event: Event| {
            let menu: HtmlSelectElement = event.target_unchecked_into();
            let mut outcome = Ok(());
            edit_draft(key, None, |draft| outcome = challenge::set_run(draft, &run, menu.value().parse().ok()));
            if outcome.is_err() {
                menu.set_value(&takeover.to_string());
            }
            set_notice(&cx, None);
            report_error(&cx, outcome);
        }
    };
    let open_draft_run =
        cx.on_with((key, draft.clone()), |cx, (key, draft)| report_error(cx, open_draft_run(cx, key, &draft)));
    html! {
        <>
            <h2>{ words::SOLUTION }</h2>
            <label class="takeover">
                { words::TAKEOVER }<select {onchange}>{ for moments.into_iter().map(option) }</select>
            </label>
            <ol class="solution-steps">{ for steps.into_iter().map(|step| html! { <li>{ step }</li> }) }</ol>
            <p><button type="button" class="link" onclick={open_draft_run}>{ words::PLAY_AGAIN }</button></p>
        </>
    }
}

/// Renders the text fields, and the checkbox that gives each student a personal variant of the challenge.
fn texts(context: &EditContext<'_>, file: &ChallengeFile, hint_fields: usize) -> Html {
    let hints = challenge::hints(context.draft);
    let hint = |index: usize| {
        let key = context.key;
        let on_input = Callback::from(move |text: String| {
            edit_draft(key, Some(&format!("/hints/{index}")), |draft| challenge::set_hint(draft, index, text));
        });
        let text = hints.get(index).cloned();
        let field =
            typed_field(&words::hint(index, text.is_some()), text.unwrap_or_default(), words::HINT.max, on_input);
        html! { <div key={index}>{ field }</div> }
    };
    let rule = |index: usize| text_field(context.key, &words::rule(index), &format!("/rules/{index}"), words::HINT.max);
    let is_personal = !file.personal.is_null() && file.personal != false;
    let personal = context.on_change(|draft, field| {
        ChallengeFile::edit(&mut draft.file, |file| file.personal = field.checked().then_some(true).into())
    });
    let text_fields =
        words::TEXTS.iter().map(|text| text_field(context.key, text.label, &format!("/{}", text.field), text.max));
    html! {
        <>
            <h2>{ words::WORDS }</h2>
            { for text_fields }
            <div>{ for (0..hint_fields).map(hint) }</div>
            if !file.rules.is_empty() {
                <details open=true><summary>{ words::RULES }</summary>{ for (0..file.rules.len()).map(rule) }</details>
            }
            <label class="check">
                <input type="checkbox" id="personal" checked={is_personal} onchange={personal} />
                { words::PERSONAL }
            </label>
            if is_personal {
                { text_field(context.key, ID_FIELD, "/student_id", MAX_ID_PROMPT_CHARS) }
            }
        </>
    }
}

/// Reviews the challenge between frames, and shows whether it is valid and how often random attempts solve it.
#[component]
fn Outcome(EditorProps { number, draft }: &EditorProps) -> Html {
    let cx = use_app_context();
    use_storage();
    let update = use_force_update();
    let key = *number;
    let review = use_mut_ref(|| Review::begin(draft));
    let advance = {
        let review = review.clone();
        move || review.borrow_mut().as_mut().is_ok_and(Review::advance)
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let review = review.borrow();
    let error = review.as_ref().err().map(ToString::to_string).or_else(|| challenge::text_error(draft));
    let preview = cx.on_with(key, |cx, key| {
        if field::check_fields()
            && let Some(draft) = drafts::read(key)
        {
            report_error(cx, try_challenge(cx, &draft));
        }
    });
    let confirm_texts = move |_| {
        edit_draft(key, None, challenge::confirm_texts);
        dom::focus(dom::find("#hand-out"));
    };
    html! {
        <section class="outcome" aria-label={words::OUTCOME}>
            <div role="status">
                if let Some(message) = &error {
                    <p class="alarm"><b aria-hidden="true">{ "✕ " }</b>{ message }</p>
                } else if let Ok(review) = &*review {
                    <p><b aria-hidden="true">{ "✓ " }</b>{ review.verdict() }</p>
                    <p class={if review.is_easy() { "easy" } else { "soft" }}>{ review.chance() }</p>
                }
                if drafts::handed_out(key).is_some_and(|handed_out| challenge::marks_differ(&handed_out, draft)) {
                    <p class="easy">{ words::CHANGED }</p>
                }
            </div>
            <p class="onward">
                <button type="button" class="button" id="try-draft" disabled={error.is_some()} onclick={preview}>
                    { words::TRY }
                </button>
                if !challenge::unchecked_texts(draft).is_empty() {
                    <button type="button" class="button second" id="confirm-texts" onclick={confirm_texts}>
                        { words::CONFIRM_TEXTS }
                    </button>
                }
            </p>
        </section>
    }
}
