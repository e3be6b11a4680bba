//! The marks of a class in one table, with the lecturer's decisions and the points of a worksheet.

use crate::download::save;
use crate::route::{Destination, Route};
use crate::{address, courses, dom};
use consensus_engine::InputError;
use consensus_engine::learning::class::{self, Flag, Mark, Row, Table};
use consensus_presentation::english::upper;
use consensus_presentation::homework::Assignment;
use consensus_presentation::marks::worksheet::{Outcome, Points, Policy, Worksheet, WorksheetError, check_links};
use consensus_presentation::marks::{Submissions, words};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ResultsProps {
    /// The file from which the table was read.
    pub file: Option<Rc<[u8]>>,
    pub table: Rc<Table>,
    pub assignment: Assignment,
    pub marks: Rc<[Mark]>,
}

/// The totals, the settings, the buttons that save, and a row for each student. Only a worksheet has points.
#[component]
pub fn Results(ResultsProps { file, table, assignment, marks }: &ResultsProps) -> Html {
    let read =
        use_memo((), |()| (Submissions::of(table), Worksheet::parse(file.as_deref().unwrap_or_default(), table)));
    let (submissions, worksheet) = &*read;
    let maximum = worksheet.as_ref().ok().and_then(Worksheet::maximum);
    let typed = use_state(|| maximum.map_or("1".to_owned(), |maximum| maximum.to_string()));
    let (deadline, policy) = (use_state(String::new), use_state(Policy::default));
    let mut marks = marks.to_vec();
    submissions.flag(&mut marks, submissions.deadline(&deadline).ok());
    let marks: Rc<[Mark]> = marks.into();

    let points = worksheet.as_ref().map_err(|error| InputError::from(*error)).and_then(|worksheet| {
        check_links(&marks)?;
        Ok((worksheet, worksheet.points(Some(Points::read(&typed)?))?))
    });
    let remark = match &points {
        Ok((worksheet, _)) => Some(worksheet.next_step().to_owned()),
        // Only a table with grades is meant for points.
        Err(_) if matches!(worksheet, Err(WorksheetError::NoGrades | WorksheetError::NotUtf8)) => None,
        Err(error) => Some(error.to_string()),
    };
    let points = points.ok();
    let outcomes = points.map(|(worksheet, points)| worksheet.outcomes(&marks, points, &policy)).unwrap_or_default();
    let outcome = |row: usize| outcomes.get(row).copied();
    let is_undecided = |row: usize| {
        outcome(row).map_or(marks[row].is_undecided(&[]), |outcome| outcome.is_open && outcome.earned.is_none())
    };

    let mut boxes = Vec::new();
    if points.is_some() {
        for &flag in Flag::ACCEPTABLE.iter().filter(|flag| marks.iter().any(|mark| mark.flags.contains(flag))) {
            let onchange = change(&policy, move |policy, event| {
                policy.accepted.retain(|other| *other != flag);
                policy.accepted.extend(dom::checked(event).then_some(flag));
            });
            boxes.push(checkbox(words::internal::accept(flag), policy.accepted.contains(&flag), onchange));
        }
    }
    if policy.regrade || outcomes.iter().any(|row| !row.is_protected && row.given.is_some() && row.earned != row.own) {
        let onchange = change(&policy, |policy, event| policy.regrade = dom::checked(event));
        boxes.push(checkbox(words::internal::REGRADE, policy.regrade, onchange));
    }
    let file_name = |kind| words::internal::file_name(assignment.title(), kind);
    let save_points = {
        let (name, read, marks, policy) = (file_name("points"), read.clone(), marks.clone(), policy.clone());
        let points = points.map(|(_, points)| points);
        move |_| {
            if let (Ok(worksheet), Some(points)) = (&read.1, points)
                && let Ok(filled) = worksheet.fill_by(&marks, points, &policy)
            {
                save(&name, &filled.text);
            }
        }
    };
    let save_marks = {
        let (name, table, marks) = (file_name("marks"), table.clone(), marks.clone());
        move |_| save(&name, &class::to_csv(&table, &marks))
    };
    let line = |place: usize| {
        let (row, outcome) = (&table.rows[place], outcome(place));
        let points = outcome.map(|outcome| points_cell(place, &row.name, outcome, &policy));
        student(assignment, row, &marks[place], is_undecided(place), points, outcome.and_then(why_these_points))
    };
    let undecided = (0..marks.len()).filter(|row| is_undecided(*row)).count();
    let without_points = (points.is_some() && undecided > 0).then(|| words::internal::SOME_WITHOUT_POINTS.to_owned());
    let remarks = [words::internal::ids_lacking(&marks), without_points, remark];
    html! {
        <>
            <p class="lead" role="status">{ words::internal::totals(Some(table), &marks, undecided) }</p>
            if submissions.have_several_tasks {
                <p id="several-tasks"><b>{ sentence(words::internal::SEVERAL_TASKS) }</b></p>
            }
            <p class="marking">
                if worksheet.is_ok() {
                    <label>
                        { words::POINTS }{ " " }
                        <input id="points" class="short" inputmode="decimal" value={(*typed).clone()} oninput={dom::bind(&typed, dom::value)}
                            aria-invalid={points.is_none().then_some("true")} aria-describedby="worksheet-remarks" />
                    </label>
                }
                if submissions.have_times() {
                    <label>
                        { words::internal::DEADLINE }{ " " }
                        <input id="deadline" class="short" type="datetime-local" oninput={dom::bind(&deadline, dom::value)} />
                    </label>
                }
                <>{ for boxes }</>
            </p>
            <p class="marking">
                if worksheet.is_ok() {
                    <button type="button" class="button" id="save-worksheet" disabled={points.is_none()}
                        onclick={save_points}>{ words::SAVE_WORKSHEET }</button>
                }
                <button type="button" class="link" id="save-marks" onclick={save_marks}>{ words::SAVE }</button>
            </p>
            <div id="worksheet-remarks" aria-live="polite">{ for remarks.iter().flatten().map(|own| note(own)) }</div>
            <table class="marks">
                <thead><tr>{ for words::internal::headings(points.is_some()).map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for (0..marks.len()).map(line) }</tbody>
            </table>
        </>
    }
}

/// Returns the listener that changes the policy.
fn change(policy: &UseStateHandle<Policy>, edit: impl Fn(&mut Policy, &Event) + 'static) -> Callback<Event> {
    let policy = policy.clone();
    Callback::from(move |event| {
        let mut next = (*policy).clone();
        edit(&mut next, &event);
        policy.set(next);
    })
}

fn checkbox(label: &'static str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label><input type="checkbox" {checked} {onchange} />{ " " }{ label }</label> }
}

/// Says why the points of a row are not simply those that its answer earns.
fn why_these_points(Outcome { given, earned, own, saved, is_protected, .. }: Outcome) -> Option<String> {
    if is_protected {
        return Some(words::internal::PROTECTED.to_owned());
    }
    if saved != own {
        return Some(words::internal::OTHER_ATTEMPT.to_owned());
    }
    words::internal::existing_grade(given?, earned, own != given)
}

/// Returns the points of a row, or the list with which the lecturer gives or denies them.
fn points_cell(row: usize, name: &str, outcome: Outcome, policy: &UseStateHandle<Policy>) -> Html {
    if !outcome.is_open {
        return Html::from(outcome.saved.map(|points| points.to_string()).unwrap_or_default());
    }
    const CHOICES: [Option<bool>; 3] = [None, Some(true), Some(false)];
    let option = |(gives, label): (Option<bool>, &'static str)| {
        html! { <option selected={gives == policy.decision(row)}>{ label }</option> }
    };
    let onchange = change(policy, move |policy, event| {
        policy.decisions.retain(|(other, _)| *other != row);
        policy.decisions.extend(CHOICES[dom::chosen(event)].map(|gives| (row, gives)));
    });
    html! {
        <select aria-label={words::internal::points_of(name)} {onchange}>{ for CHOICES.into_iter().zip(words::internal::YOUR_DECISION).map(option) }</select>
    }
}

fn student(
    assignment: &Assignment,
    row: &Row,
    mark: &Mark,
    is_undecided: bool,
    points: Option<Html>,
    grade: Option<String>,
) -> Html {
    let destination = match assignment.challenge() {
        Some(challenge) if courses::site_has_challenge(challenge) => Destination::Challenge(challenge.id.clone()),
        // A new tab does not know a challenge from the lecturer's disk, so it shows the bare run.
        _ => Destination::Run,
    };
    let run = mark.link.as_ref().map(|link| address::href(&Route { destination, ..Route::of_link(link) }));
    html! {
        <tr class={classes!(is_undecided.then_some("open"))}>
            <th scope="row" translate="no">
                if let Some(run) = run {
                    <a href={run} target="_blank">{ &row.name }</a>
                } else {
                    { &row.name }
                }
                if mark.student.is_some() && !row.name.contains(&row.id) {
                    <p class="soft">{ &row.id }</p>
                }
            </th>
            <td class="solved">{ words::internal::verdict(mark) }</td>
            if let Some(points) = points {
                <td class="points">{ points }</td>
            }
            <td>{ mark.reason() }{ for mark.notes.iter().chain(&grade).map(|own| note(own)) }</td>
        </tr>
    }
}

pub(super) fn note(clause: &str) -> Html {
    html! { <p class="soft">{ sentence(clause) }</p> }
}

pub(super) fn sentence(clause: &str) -> String {
    format!("{}.", upper(clause))
}
