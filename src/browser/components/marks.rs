//! The marks of a class. Rows are marked between frames, and a claim is checked in the worker, so the page stays usable.

use super::claim::judge_claim;
use super::table_columns::TableColumns;
use super::worksheet::{Results, note, sentence};
use crate::actions::use_actions;
use crate::dom;
use crate::route::Page;
use consensus_engine::learning::Grade;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::class::{Mark, Role, Table};
use consensus_engine::learning::grade::grade_claim;
use consensus_presentation::homework::Assignment;
use consensus_presentation::marks::{Class, Marking, columns, words};
use std::rc::Rc;
use yew::prelude::*;

/// The time for marking between two frames, ms. A row is never interrupted.
const SLICE_MS: f64 = 30.0;

#[derive(PartialEq, Properties)]
pub struct MarksProps {
    pub class: Rc<Class>,
}

/// The class with the choice of its challenge and of its columns.
#[component]
pub fn Marks(MarksProps { class }: &MarksProps) -> Html {
    let chosen = use_state_eq(|| class.first_choice());
    let onchange = dom::bind(&chosen, |event| dom::value(event).parse().ok());
    let option = |place: usize| {
        let title = class.assignment(place).title().to_owned();
        html! { <option value={place.to_string()} selected={*chosen == Some(place)}>{ title }</option> }
    };
    let assignment = chosen.map(|place| class.assignment(place));
    let choices = use_state(Vec::<(Role, Vec<usize>)>::new);
    let guessed = use_memo((class.clone(), *chosen), |_| arranged(class, assignment.as_ref(), &[]));
    let table = use_memo((guessed.clone(), (*choices).clone()), |(guessed, choices)| {
        if choices.is_empty() { (**guessed).clone() } else { arranged(class, assignment.as_ref(), choices) }
    });
    let choose = {
        let choices = choices.clone();
        Callback::from(move |choice: (Role, Vec<usize>)| {
            let others = choices.iter().filter(|(role, _)| *role != choice.0).cloned();
            choices.set(others.chain([choice.clone()]).collect());
        })
    };
    let question = chosen.and_then(|_| columns::question(&table));
    let notices = table.notices.iter().filter(|notice| Some(notice.as_str()) != table.roles_notice());
    let cannot_judge =
        assignment.as_ref().and_then(Assignment::challenge).is_some_and(|own| own.handout) && table.has_claims();
    let doubt = class.doubt(*chosen).or_else(|| cannot_judge.then(|| words::internal::NEEDS_OWN_COPY.to_owned()));
    html! {
        <>
            <h1>{ assignment.as_ref().map_or(words::TITLE, Assignment::title) }</h1>
            <p class="marking">
                <label for="marked-challenge">{ words::CHALLENGE }</label>
                <select id="marked-challenge" {onchange}>
                    <option value="" selected={chosen.is_none()} disabled=true>{ words::NO_CHOICE }</option>
                    { for (0..class.choices()).map(option) }
                </select>
            </p>
            if let Some(doubt) = doubt {
                <p id="marks-doubt" role="status">{ doubt }</p>
            }
            if chosen.is_some() {
                <TableColumns table={table.clone()} {guessed} {choose} />
                <div class="notices">{ for notices.map(|notice| note(notice)) }</div>
            }
            <p id="marks-question" aria-live="polite">
                { question.as_ref().map(|(_, clause)| format!("{} {}", sentence(clause), words::CHOOSE_COLUMN)) }
            </p>
            <div>
                if let Some(assignment) = assignment.clone() && question.is_none() {
                    <Claim key={format!("{:?}{:?}", *chosen, *choices)} {table} {assignment} file={class.file.clone()} />
                }
            </div>
        </>
    }
}

/// Returns the table of a class with the columns that the lecturer has chosen, and the best guess for the others.
fn arranged(class: &Class, assignment: Option<&Assignment>, choices: &[(Role, Vec<usize>)]) -> Table {
    let mut table = class.table.clone();
    columns::shorten_names(&mut table);
    choices.iter().for_each(|(role, columns)| table.choose(*role, columns));
    assignment.into_iter().for_each(|assignment| columns::settle(&mut table, assignment));
    table
}

#[derive(PartialEq, Properties)]
struct ClaimProps {
    table: Rc<Table>,
    assignment: Assignment,
    file: Option<Rc<[u8]>>,
}

/// Waits for the checker if a row needs its answer, and then marks the rows.
#[component]
fn Claim(ClaimProps { table, assignment, file }: &ClaimProps) -> Html {
    let searched =
        assignment.challenge().filter(|own| matches!(own.solution, Solution::Impossible { .. }) && table.has_claims());
    let claim = use_state(|| None::<Grade>);
    use_effect_with((), {
        let (challenge, claim) = (searched.cloned(), claim.setter());
        move |()| {
            let done = Callback::from(move |verdict| claim.set(Some(Grade::from(verdict))));
            let checker = challenge.map(|challenge| judge_claim(&challenge, Callback::noop(), done));
            move || drop(checker)
        }
    });
    let close = use_close();
    if searched.is_some() && claim.is_none() {
        return progress(words::CHECKING, None, close);
    }
    html! { <Rows table={table.clone()} assignment={assignment.clone()} claim={(*claim).clone()} file={file.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct RowsProps {
    table: Rc<Table>,
    assignment: Assignment,
    /// The grade of the claim, if it takes a search.
    claim: Option<Grade>,
    /// The file of the table.
    file: Option<Rc<[u8]>>,
}

/// The progress of the marking, and then the table.
#[component]
fn Rows(RowsProps { table, assignment, claim, file }: &RowsProps) -> Html {
    let marking = use_mut_ref(|| Marking::new(assignment, table));
    let update = use_force_update();
    let advance = {
        let (table, challenge, claim) = (table.clone(), assignment.challenge().cloned(), claim.clone());
        let judge = move || claim.clone().map(Ok).or_else(|| Some(grade_claim(challenge.as_ref()?, 1)));
        let marking = marking.clone();
        move || marking.borrow_mut().advance(&table, &mut || judge().unwrap_or(Err(words::NO_SHEET.to_owned())))
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let close = use_close();
    let marking = marking.borrow();
    let (rows, marks) = (&table.rows, marking.marks());
    if marks.len() < rows.len() {
        return progress(words::MARKING, Some((marks.len(), rows.len())), close);
    }
    html! { <Results file={file.clone()} table={table.clone()} assignment={assignment.clone()} marks={Rc::<[Mark]>::from(marks)} /> }
}

/// Returns the callback that closes the class, which also ends its marking.
#[hook]
fn use_close() -> Callback<MouseEvent> {
    use_actions().on(|actions| actions.go(Page::Marking))
}

/// Returns the line for work in progress. `done` has the numbers of finished rows and of all rows, if they are known.
fn progress(work: &'static str, done: Option<(usize, usize)>, cancel: Callback<MouseEvent>) -> Html {
    html! {
        <>
            <p class="lead" role="status">{ work }</p>
            <p class="marking">
                <button type="button" class="link" onclick={cancel}>{ words::CANCEL }</button>
                if let Some((done, all)) = done {
                    <progress aria-label={work} value={done.to_string()} max={all.to_string()} />
                    <span class="soft">{ words::marked(done, all) }</span>
                } else {
                    <progress aria-label={work} />
                }
            </p>
        </>
    }
}
