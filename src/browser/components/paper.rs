//! A course on paper: its slides as figures with room for their questions, then its tasks.

use super::{plain_slide, practice};
use crate::courses::Course;
use crate::route::{Pane, Route};
use consensus_engine::learning::deck::Run;
use consensus_presentation::deck::internal::{AnySlide, PrintedSlide, words};
use consensus_presentation::figure::{self, Request};
use consensus_presentation::practice::{Kind, Question};
use yew::prelude::*;

/// Returns the page. The answers have a sheet of their own, which is printed only while it is open.
pub fn page(course: &Course) -> Html {
    let (mut slides, mut tasks, mut answers) = (Vec::new(), Vec::new(), Vec::new());
    for deck in course.scenarios.iter().chain(&course.decks) {
        slides.push(html! { <h2 lang={deck.language.clone()}>{ &deck.title }</h2> });
        for slide in &deck.slides {
            let slide = match slide {
                AnySlide::Run(slide) => slide,
                AnySlide::Plain(plain) => {
                    let content = html! { <div lang={deck.language.clone()}>{ plain_slide::content(plain) }</div> };
                    slides.push(entry("plain", &plain.caption, &plain.text, deck.language.clone(), content));
                    continue;
                }
            };
            let PrintedSlide { caption, text, figure, answer } = PrintedSlide::of(slide, view(&slide.run));
            let class = if answer.is_some() { "slide asks" } else { "slide" };
            let lang = deck.language.clone().filter(|_| slide.narration.is_some());
            slides.push(entry(class, &caption, &text, lang.clone(), Html::from_html_unchecked(figure.into())));
            answers.extend(answer.filter(|answer| !answer.is_empty()).map(|answer| task(&caption, &answer, lang)));
        }
    }
    tasks.extend(
        course.all_lessons().map(|lesson| task(&lesson.title, &lesson.summary, course.language_of(&lesson.id))),
    );
    tasks.extend(
        course
            .exercises
            .iter()
            .map(|exercise| task(&exercise.title, &exercise.summary, course.language_of_exercise(exercise))),
    );
    tasks.extend(
        course
            .listed_challenges()
            .map(|challenge| task(&challenge.title, &challenge.mission, course.language_of(&challenge.id))),
    );
    for set in &course.practice {
        tasks.push(html! {
            <article class="task">
                <h3 lang={course.language_of(&set.id)}>{ &set.title }</h3><p>{ words::SAMPLE_QUESTIONS }</p>
            </article>
        });
        // A rare seed has no question.
        let sample = |(number, id): (u64, &&str)| {
            let kind = Kind::find(id)?;
            (number << 8..).find_map(|seed| kind.question(seed))
        };
        let mut kinds = set.questions.clone();
        kinds.dedup();
        tasks.extend((0..).zip(&kinds).filter_map(sample).map(question));
    }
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

/// Returns the figure that shows what the link of a slide opens.
fn view(run: &Run) -> Request {
    let Run::Link(link) = run else { return Request::default() };
    let layout = Route::of_link(link).layout;
    let kind = (layout.pane == Pane::Diagram).then_some(figure::Kind::Spacetime);
    Request { kind, perspective: layout.perspective, ..Request::default() }
}

fn heading(title: &str) -> Html {
    html! { <h2>{ title }</h2> }
}

fn entry(class: &'static str, title: &str, text: &str, lang: Option<String>, picture: Html) -> Html {
    html! { <article {class}><hgroup {lang}><h3>{ title }</h3><p>{ text }</p></hgroup><div>{ picture }</div></article> }
}

fn task(title: &str, text: &str, lang: Option<String>) -> Html {
    entry("task", title, text, lang, Html::default())
}

fn question(question: Question) -> Html {
    let choices = question.choices.iter().map(|choice| html! { <li>{ choice }</li> });
    let class = if question.several { "question several" } else { "question" };
    entry(
        class,
        &question.ask,
        &question.given,
        None,
        html! { <>{ practice::table(&question.table) }<ul>{ for choices }</ul></> },
    )
}
