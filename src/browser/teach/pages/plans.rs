//! Loads and shows the ready-made lecture plans in `www/courses/`: their list, a single plan, or its printable handout.

use crate::browser::library::courses::{self, Course, LoadError};
use crate::browser::navigation::actions::spawn_action;
use crate::browser::navigation::sections::words;
use crate::browser::platform::address;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::teach::actions::course::{edit_copy, hand_out_homework};
use crate::browser::teach::download::Download;
use crate::browser::teach::printed_course;
use crate::browser::widgets::link::{Link, card};
use crate::route::{Destination, Page};
use consensus_simulation::scenario::json;
use consensus_teaching::deck::Deck;
use consensus_teaching::learning::words::LOADING;
use consensus_teaching::{authoring, deck, homework, outline};
use serde_json::Value;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct PlansProps {
    /// The list, a plan, or the handout of a plan.
    pub page: Page,
}

/// Loads what the page needs, and shows it.
#[component]
pub(crate) fn Plans(PlansProps { page }: &PlansProps) -> Html {
    let cx = use_app_context();
    let loaded = use_state(|| None::<(Page, Html)>);
    let setter = loaded.setter();
    use_effect_with(page.clone(), |page| {
        let page = page.clone();
        yew::platform::spawn_local(async move {
            let content = load_page(&cx, &page).await;
            let error_page = |error: LoadError| {
                html! { <section class="lessons"><h1 role="alert">{ error.to_string() }</h1></section> }
            };
            setter.set(Some((page, content.unwrap_or_else(error_page))));
        });
    });
    match &*loaded {
        Some((loaded_page, content)) if loaded_page == page => content.clone(),
        _ => html! { <h1>{ LOADING }</h1> },
    }
}

async fn load_page(cx: &AppContext, page: &Page) -> Result<Html, LoadError> {
    let (Page::Plan(name) | Page::Print(name)) = page else {
        let index = courses::fetch(&courses::plan("index")).await?;
        return Ok(plan_list(&json::parse(index.as_bytes())?));
    };
    // An empty name refers to the current course.
    let course = if name.is_empty() { courses::load().await } else { courses::load_from(&courses::plan(name)).await }?;
    Ok(if matches!(page, Page::Print(_)) { printed_course::page(&course) } else { plan_page(cx, name, &course) })
}

fn plan_list(index: &Value) -> Html {
    let plan_card = |plan: &Value| {
        let text = |field: &str| plan[field].as_str().unwrap_or_default();
        let about = format!("{} · {}", words::minutes(plan["minutes"].as_u64().unwrap_or_default()), text("about"));
        card(Page::Plan(text("file").trim_end_matches(".json").to_owned()).into(), text("title"), &about)
    };
    html! {
        <section class="lessons">
            <h1>{ words::TEACH }</h1>
            <p class="lead">{ words::TEACH_NOTE }</p>
            <ul class="ways plans">{ for index.as_array().into_iter().flatten().map(plan_card) }</ul>
            <p class="foot soft">{ words::UNDER_SHARE }</p>
            if !address::on_disk() && !address::is_students_copy() {
                <Download />
            }
        </section>
    }
}

fn plan_page(cx: &AppContext, name: &str, course: &Course) -> Html {
    let address = courses::plan(name);
    let hand_out = cx.on_with(address.clone(), |cx, address| {
        spawn_action(cx, async move |cx| hand_out_homework(cx, &address).await)
    });
    let copy =
        cx.on_with(address.clone(), |cx, address| spawn_action(cx, async move |cx| edit_copy(cx, &address).await));
    let link_item = |to: Destination, title: &str, about: &str| {
        html! { <li><Link {to}>{ title }</Link>{ " " }<span class="soft">{ about }</span></li> }
    };
    // Slides are numbered consecutively across the plan's decks.
    let mut first_slide = 0;
    let deck_item = |deck: &Rc<Deck>| {
        let to = Destination::Deck(address.clone(), first_slide);
        first_slide += deck.slides.len();
        link_item(to, &deck.title, &outline::words::slides(deck.slides.len()))
    };
    let deck_items: Html = course.decks.iter().map(deck_item).collect();
    let challenge_items = course.listed_challenges().map(|challenge| {
        link_item(Destination::Challenge(challenge.id.clone()), &challenge.title, challenge.scenario.protocol.title)
    });
    let exercise_items = course
        .exercises
        .iter()
        .map(|exercise| link_item(Destination::Workbench(exercise.key.clone()), &exercise.title, &exercise.summary));
    html! {
        <section class="lessons plan">
            <h1>{ &course.title }</h1>
            <p class="onward">
                <Link class="button" to={Destination::Deck(address.clone(), 0)}>{ words::PRESENT }</Link>
                <Link class="button second" to={Page::Print(name.to_owned())}>{ deck::words::PRINT }</Link>
                <button type="button" class="button second" onclick={hand_out}>{ words::HAND_OUT_HOMEWORK }</button>
                <button type="button" class="link" onclick={copy}>{ authoring::challenge::words::COPY }</button>
            </p>
            <h2>{ words::TIMETABLE }</h2>
            <ol>{ deck_items }</ol>
            <h2>{ homework::words::HOMEWORK }</h2>
            <p>{ for course.practice.iter().map(|set| words::homework(set.questions.len())) }</p>
            <h2>{ words::FURTHER_TASKS }</h2>
            <ul>
                { for challenge_items }
                { for exercise_items }
            </ul>
        </section>
    }
}
