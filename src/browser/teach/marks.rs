//! The screen on which a lecturer marks (grades) a table of students' answers.
//!
//! Instead of a solution, a student may submit a *claim* that the challenge is impossible. To keep the page responsive,
//! the model checker verifies that claim in a web worker, and the rows are marked between frames.

use super::table_columns::TableColumns;
use super::worksheet::{Results, clause_paragraph, to_sentence};
use crate::browser::learn::claim::judge_claim;
use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::route::Page;
use consensus_engine::learning::Grade;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::grade::grade_claim;
use consensus_teaching::class::{Mark, Role, Table};
use consensus_teaching::homework::Assignment;
use consensus_teaching::marks::{Class, Marking, columns, words};
use std::rc::Rc;
use yew::prelude::*;

/// The time spent on marking between two frames, in milliseconds. A row is never interrupted.
const SLICE_MS: f64 = 30.0;

#[derive(PartialEq, Properties)]
pub(crate) struct MarksProps {
    pub class: Rc<Class>,
}

/// Renders the menus that select the assignment and the table's columns, followed by the marks.
#[component]
pub(crate) fn Marks(MarksProps { class }: &MarksProps) -> Html {
    let assignment_index = use_state_eq(|| class.first_choice());
    let onchange = dom::bind(&assignment_index, |event| dom::value(event).parse().ok());
    let option = |index: usize| {
        let title = class.assignment(index).title().to_owned();
        html! { <option value={index.to_string()} selected={*assignment_index == Some(index)}>{ title }</option> }
    };
    let assignment = assignment_index.map(|index| class.assignment(index));

    // The columns that the lecturer has chosen for a role (ID, name or answer). They override the guessed ones.
    let column_choices = use_state(Vec::<(Role, Vec<usize>)>::new);
    let guessed = use_memo((class.clone(), *assignment_index), |_| assign_columns(class, assignment.as_ref(), &[]));
    let table = use_memo((guessed.clone(), (*column_choices).clone()), |(guessed, column_choices)| {
        if column_choices.is_empty() {
            (**guessed).clone()
        } else {
            assign_columns(class, assignment.as_ref(), column_choices)
        }
    });
    let choose = {
        let column_choices = column_choices.clone();
        Callback::from(move |(role, columns): (Role, Vec<usize>)| {
            let mut choices = (*column_choices).clone();
            choices.retain(|(other_role, _)| *other_role != role);
            choices.push((role, columns));
            column_choices.set(choices);
        })
    };

    // If it is unclear which column to use, marking waits until the lecturer has chosen one.
    let question = if assignment.is_some() { columns::question(&table) } else { None };
    // `TableColumns` already shows the notice about the columns' roles.
    let notices = table.notices.iter().filter(|notice| Some(notice.as_str()) != table.roles_notice());

    // A handout is the students' copy of a challenge, which does not say whether it can be solved.
    let is_handout = assignment.as_ref().and_then(Assignment::challenge).is_some_and(|challenge| challenge.handout);
    // Warn unless the students' links clearly belong to the selected assignment.
    let mut warning = class.doubt(*assignment_index);
    if warning.is_none() && is_handout && table.has_claims() {
        warning = Some(words::NEEDS_OWN_COPY.to_owned());
    }
    html! {
        <>
            <h1>{ assignment.as_ref().map_or(words::TITLE, Assignment::title) }</h1>
            <p class="marking">
                <label for="marked-challenge">{ words::CHALLENGE }</label>
                <select id="marked-challenge" {onchange}>
                    <option value="" selected={assignment_index.is_none()} disabled=true>{ words::NO_CHOICE }</option>
                    { for (0..class.choices()).map(option) }
                </select>
            </p>
            if let Some(warning) = warning {
                <p id="marks-doubt" role="status">{ warning }</p>
            }
            if assignment_index.is_some() {
                <TableColumns table={table.clone()} {guessed} {choose} />
                <div class="notices">{ for notices.map(|notice| clause_paragraph(notice)) }</div>
            }
            <p id="marks-question" aria-live="polite">
                { question.as_ref().map(|(_, clause)| format!("{} {}", to_sentence(clause), words::CHOOSE_COLUMN)) }
            </p>
            <div>
                if let Some(assignment) = assignment.clone() && question.is_none() {
                    <ClaimCheck key={format!("{:?}{:?}", *assignment_index, *column_choices)} {table} {assignment}
                        file={class.file.clone()} />
                }
            </div>
        </>
    }
}

/// Returns the table of a class with the columns that the lecturer has chosen, and the best guess for the others.
fn assign_columns(class: &Class, assignment: Option<&Assignment>, choices: &[(Role, Vec<usize>)]) -> Table {
    let mut table = class.table.clone();
    columns::shorten_names(&mut table);
    for (role, columns) in choices {
        table.choose(*role, columns);
    }
    if let Some(assignment) = assignment {
        // Find the answer column from the links that match the assignment, and then the ID column.
        columns::settle(&mut table, assignment);
    }
    table
}

#[derive(PartialEq, Properties)]
struct ClaimCheckProps {
    table: Rc<Table>,
    assignment: Assignment,
    file: Option<Rc<[u8]>>,
}

/// Runs the model checker if a student's claim needs its verdict, and then marks the rows.
#[component]
fn ClaimCheck(ClaimCheckProps { table, assignment, file }: &ClaimCheckProps) -> Html {
    let challenge_to_check = match assignment.challenge() {
        Some(challenge) if matches!(challenge.solution, Solution::Impossible { .. }) && table.has_claims() => {
            Some(challenge)
        }
        _ => None,
    };
    let claim_grade = use_state(|| None::<Grade>);
    use_effect_with((), {
        let challenge = challenge_to_check.cloned();
        let claim_grade = claim_grade.setter();
        move |()| {
            let done = Callback::from(move |verdict| claim_grade.set(Some(Grade::from(verdict))));
            let checker = challenge.map(|challenge| judge_claim(&challenge, Callback::noop(), done));
            move || drop(checker)
        }
    });
    let close = use_close();
    if challenge_to_check.is_some() && claim_grade.is_none() {
        return progress(words::CHECKING, None, close);
    }
    html! {
        <RowMarking table={table.clone()} assignment={assignment.clone()} claim_grade={(*claim_grade).clone()}
            file={file.clone()} />
    }
}

#[derive(PartialEq, Properties)]
struct RowMarkingProps {
    table: Rc<Table>,
    assignment: Assignment,
    /// The grade for claiming that the challenge is impossible, if the model checker had to decide it.
    claim_grade: Option<Grade>,
    /// The contents of the file that the table was read from.
    file: Option<Rc<[u8]>>,
}

/// Marks the rows while showing a progress bar, and then renders the results.
#[component]
fn RowMarking(RowMarkingProps { table, assignment, claim_grade, file }: &RowMarkingProps) -> Html {
    let marking = use_mut_ref(|| Marking::new(assignment, table));
    let update = use_force_update();
    let advance = {
        let table = table.clone();
        let challenge = assignment.challenge().cloned();
        let claim_grade = claim_grade.clone();
        let marking = marking.clone();
        move || {
            // Grades a claim. If the model checker was not needed, the challenge itself determines the grade.
            let mut judge = || match (&claim_grade, &challenge) {
                (Some(grade), _) => Ok(grade.clone()),
                (None, Some(challenge)) => grade_claim(challenge, 1).map_err(|error| error.to_string()),
                (None, None) => Err(words::NO_SHEET.to_owned()),
            };
            marking.borrow_mut().advance(&table, &mut judge)
        }
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let close = use_close();
    let marking = marking.borrow();
    let rows = &table.rows;
    let marks = marking.marks();
    if marks.len() < rows.len() {
        return progress(words::MARKING, Some((marks.len(), rows.len())), close);
    }
    html! {
        <Results file={file.clone()} table={table.clone()} assignment={assignment.clone()}
            marks={Rc::<[Mark]>::from(marks)} />
    }
}

/// Returns a callback that leaves this screen, which also cancels the marking.
#[hook]
fn use_close() -> Callback<MouseEvent> {
    use_app_context().on(|cx| navigate(cx, Page::Marking))
}

/// Renders a progress bar with a cancel button. `row_counts` is `(marked, total)`, if known.
fn progress(label: &'static str, row_counts: Option<(usize, usize)>, cancel: Callback<MouseEvent>) -> Html {
    html! {
        <>
            <p class="lead" role="status">{ label }</p>
            <p class="marking">
                <button type="button" class="link" onclick={cancel}>{ words::CANCEL }</button>
                if let Some((marked, total)) = row_counts {
                    <progress aria-label={label} value={marked.to_string()} max={total.to_string()} />
                    <span class="soft">{ words::marked(marked, total) }</span>
                } else {
                    <progress aria-label={label} />
                }
            </p>
        </>
    }
}
