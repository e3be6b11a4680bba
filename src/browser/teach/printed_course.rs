//! The printable handout of a course: its slides as figures with space for answers, followed by its tasks.

use crate::browser::learn::{plain_slide, practice};
use crate::browser::library::courses::Course;
use crate::route::{Pane, Route};
use consensus_engine::learning::deck::Run;
use consensus_figures::figure::{self, Request};
use consensus_teaching::deck::{AnySlide, PrintedSlide, words};
use consensus_teaching::practice::{Kind, Question};
use yew::prelude::*;

/// Renders the handout. The answers are on a separate sheet, which is printed only if the user expands it.
pub(super) fn page(course: &Course) -> Html {
    let mut slides = Vec::new();
    let mut answers = Vec::new();
    for deck in course.scenarios.iter().chain(&course.decks) {
        slides.push(html! { <h2 lang={deck.language.clone()}>{ &deck.title }</h2> });
        for slide in &deck.slides {
            let slide = match slide {
                AnySlide::Run(slide) => slide,
                AnySlide::Plain(plain) => {
                    let content = html! { <div lang={deck.language.clone()}>{ plain_slide::content(plain) }</div> };
                    slides.push(article("plain", &plain.caption, &plain.text, deck.language.clone(), content));
                    continue;
                }
            };
            let PrintedSlide { caption, text, figure, answer } = PrintedSlide::of(slide, figure_request(&slide.run));
            let class = if answer.is_some() { "slide asks" } else { "slide" };
            // Only the author's narration is in the deck's language.
            let lang = if slide.narration.is_some() { deck.language.clone() } else { None };
            slides.push(article(class, &caption, &text, lang.clone(), Html::from_html_unchecked(figure.into())));
            if let Some(answer) = answer
                && !answer.is_empty()
            {
                answers.push(task(&caption, &answer, lang));
            }
        }
    }
    let tasks = course_tasks(course);
    let print = |_| _ = gloo::utils::window().print();
    html! {
        <div class="paper">
            <h1 lang={course.language.clone()}>{ &course.title }</h1>
            <p class="aids"><button type="button" class="button" onclick={print}>{ words::PRINT }</button></p>
            { for slides }
            if !tasks.is_empty() {
                <section>{ heading(words::TASKS) }{ for tasks }</section>
            }
            if !answers.is_empty() {
                <details><summary>{ words::WITH_ANSWERS }</summary>{ heading(words::ANSWERS) }{ for answers }</details>
            }
        </div>
    }
}

/// Renders a summary of each lesson, exercise and challenge, and sample questions for each practice set.
fn course_tasks(course: &Course) -> Vec<Html> {
    let mut tasks = Vec::new();
    for lesson in course.all_lessons() {
        tasks.push(task(&lesson.title, &lesson.summary, course.language_of(&lesson.id)));
    }
    for exercise in &course.exercises {
        tasks.push(task(&exercise.title, &exercise.summary, course.language_of_exercise(exercise)));
    }
    for challenge in course.listed_challenges() {
        tasks.push(task(&challenge.title, &challenge.mission, course.language_of(&challenge.id)));
    }
    for set in &course.practice {
        tasks.push(html! {
            <article class="task">
                <h3 lang={course.language_of(&set.id)}>{ &set.title }</h3><p>{ words::SAMPLE_QUESTIONS }</p>
            </article>
        });
        let mut kinds = set.questions.clone();
        kinds.dedup();
        let samples = (0..).zip(kinds).filter_map(|(index, kind_id)| sample_question(index, kind_id));
        tasks.extend(samples.map(question));
    }
    tasks
}

/// Generates the sample question at `index` of a set, skipping the few seeds that produce no question.
fn sample_question(index: u64, kind_id: &str) -> Option<Question> {
    const SEEDS_PER_SAMPLE: u64 = 256;
    let kind = Kind::find(kind_id)?;
    let first_seed = index * SEEDS_PER_SAMPLE;
    (first_seed..).find_map(|seed| kind.question(seed))
}

/// Returns the request for a figure with the same view as the slide's link.
fn figure_request(run: &Run) -> Request {
    let Run::Link(link) = run else { return Request::default() };
    let layout = Route::of_link(link).layout;
    let kind = (layout.pane == Pane::Diagram).then_some(figure::Kind::Spacetime);
    Request { kind, perspective: layout.perspective, ..Request::default() }
}

fn heading(title: &str) -> Html {
    html! { <h2>{ title }</h2> }
}

fn article(class: &'static str, title: &str, text: &str, lang: Option<String>, body: Html) -> Html {
    html! { <article {class}><hgroup {lang}><h3>{ title }</h3><p>{ text }</p></hgroup><div>{ body }</div></article> }
}

fn task(title: &str, text: &str, lang: Option<String>) -> Html {
    article("task", title, text, lang, Html::default())
}

fn question(question: Question) -> Html {
    let choices = question.choices.iter().map(|choice| html! { <li>{ choice }</li> });
    let class = if question.several { "question several" } else { "question" };
    article(
        class,
        &question.ask,
        &question.given,
        None,
        html! { <>{ practice::table(&question.table) }<ul>{ for choices }</ul></> },
    )
}
