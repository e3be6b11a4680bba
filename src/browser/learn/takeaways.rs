//! Renders the key takeaways of lessons, both at the end of a lesson and as a printable summary of the course.

use super::lessons::core_path;
use crate::browser::library::courses::{self, Course};
use crate::browser::widgets::glossary::Explained;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::Takeaway;
use consensus_teaching::learning::{subject, words};
use std::rc::Rc;
use yew::prelude::*;

/// Renders a lesson's takeaways, each with its term, statement and source. With `link_glossary`, other terms in a
/// statement link to the glossary.
fn takeaways(lesson: &Lesson, lang: Option<String>, link_glossary: bool) -> Html {
    let takeaway = |Takeaway { term, statement, source }: &Takeaway| {
        html! {
            <div>
                <dt>{ term }</dt>
                <dd>
                    if link_glossary {
                        <Explained text={statement.clone()} before={term.clone()} />
                    } else {
                        { statement }
                    }
                </dd>
                <dd class="source" lang="en">{ words::READ_ON }{ source }</dd>
            </div>
        }
    };
    html! { <dl class="takeaways" {lang}>{ for lesson.remember.iter().map(takeaway) }</dl> }
}

/// Renders the end of a lesson: its takeaways, after a table of the protocols if it compares some.
pub(crate) fn recap(lesson: &Lesson, lang: Option<String>) -> Html {
    let rows = subject::comparison(lesson);
    html! {
        <>
            <h1>{ words::REMEMBER }</h1>
            if !rows.is_empty() {
                <table class="compared">
                    <thead><tr>for heading in subject::COMPARISON_COLUMNS { <th scope="col">{ heading }</th> }</tr></thead>
                    <tbody>
                        for [title, cells @ ..] in rows {
                            <tr><th scope="row" translate="no">{ title }</th>for cell in cells { <td>{ cell }</td> }</tr>
                        }
                    </tbody>
                </table>
            }
            { takeaways(lesson, lang, true) }
        </>
    }
}

/// Renders the summary page. For the built-in course, it initially shows only the core lessons, which fit on one A4
/// page.
pub(crate) fn page(course: &Course) -> Html {
    let lesson = |(number, lesson): (usize, &Rc<Lesson>)| {
        html! {
            if !lesson.remember.is_empty() {
                <h2 lang={course.language_of(&lesson.id)}>{ format!("{number}. {}", lesson.title) }</h2>
                { takeaways(lesson, course.language_of(&lesson.id), false) }
            }
        }
    };
    let print = |_| _ = gloo::utils::window().print();
    let full_summary = html! { <div class="sheet">{ for (1..).zip(course.all_lessons()).map(lesson) }</div> };
    html! {
        <div class="remember">
            <h1>{ words::REMEMBER }</h1>
            <p class="lead">{ &course.title }<span class="of-one-page">{ words::ONE_PAGE }</span></p>
            <div class="aids"><button type="button" class="button" onclick={print}>{ words::PRINT }</button></div>
            if courses::is_custom() {
                { full_summary }
            } else {
                <details><summary>{ words::LONG_SUMMARY }</summary>{ full_summary }</details>
                <div class="sheet one-page">
                    { for core_path(course).iter().map(|lesson| takeaways(lesson, None, false)) }
                </div>
            }
        </div>
    }
}
