//! The search: one field, and the best hits among all that the playground has.

use super::link::Link;
use crate::actions::use_actions;
use crate::courses::{self, Course};
use crate::places::features;
use crate::route::{Context, Destination, Dialog, Layout, Page, Route};
use crate::state::Screen;
use crate::workbench::catalogue::CATALOGUE;
use crate::{address, dom};
use consensus_engine::protocol::{SettingKind, SettingValue};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{Recording, link};
use consensus_presentation::details::Details;
use consensus_presentation::search::{Hit, Index, Marked, Target, words};
use consensus_presentation::setup;
use gloo::timers::callback::Timeout;
use serde_json::Value;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The text of the manual, section by section.
const SECTIONS: &str = "manual/sections.json";
/// The pause in typing after which the query goes into the address, ms. Browsers limit how often that may change.
const REST_MS: u32 = 300;

thread_local! {
    /// The sections, once they have arrived. If the back button loaded them again, the hits would move under the pointer.
    static MANUAL: RefCell<Option<Rc<Value>>> = const { RefCell::new(None) };
}

#[derive(PartialEq, Properties)]
pub struct SearchProps {
    pub query: String,
    pub course: Option<Rc<Course>>,
}

/// The page. Enter opens the first hit, and the arrow keys go from hit to hit.
#[component]
pub fn Search(SearchProps { query, course }: &SearchProps) -> Html {
    let (actions, page, field) = (use_actions(), use_node_ref(), use_node_ref());
    let manual = use_state(|| MANUAL.with_borrow(Clone::clone).map(Ok::<_, ()>));
    let loaded = manual.setter();
    use_effect_with((), move |()| {
        if MANUAL.with_borrow(Option::is_none) {
            yew::platform::spawn_local(async move {
                let text = courses::fetch(SECTIONS).await.ok();
                let sections = text.and_then(|text| serde_json::from_str(&text).ok()).map(Rc::new);
                MANUAL.set(sections.clone());
                loaded.set(Some(sections.ok_or(())));
            });
        }
    });
    use_effect_with((field.clone(), actions.state().visit), |(field, _)| {
        if dom::may_take_focus() {
            dom::focus(field.cast());
        }
    });
    let own = actions.clone();
    use_effect_with(query.clone(), |_| {
        let timer = Timeout::new(REST_MS, move || own.remember());
        move || drop(timer)
    });
    let sections = manual.clone().as_ref().and_then(|manual| manual.clone().ok());
    let index = use_memo((course.as_ref().map(Rc::as_ptr), sections.is_some()), |_| {
        index(course.as_deref(), sections.as_deref())
    });
    let hits = index.search(query);
    let oninput = actions.handler(|actions, event: InputEvent| {
        let query = dom::value(&event);
        actions.update(|state| state.screen = Screen::Page(Page::Search(query)));
    });
    let onkeydown = {
        let page = page.clone();
        move |event: KeyboardEvent| {
            let stops = page.cast().map(|page| super::focus::buttons(&page, "input, .hit")).unwrap_or_default();
            let target = event.target_dyn_into::<HtmlElement>();
            let Some(at) = stops.iter().position(|stop| Some(stop) == target.as_ref()) else { return };
            match event.key().as_str() {
                "Enter" if at == 0 && !event.is_composing() => stops.get(1).iter().for_each(|first| first.click()),
                "ArrowDown" => dom::focus(stops.get(at + 1).cloned()),
                "ArrowUp" => _ = stops[at.saturating_sub(1)].focus(),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let example = |example: &&'static str| html! { <Link class="link" to={Page::Search((*example).to_owned())}>{ *example }</Link> };
    html! {
        <section class="lessons search" ref={page} {onkeydown}>
            <h1 id="search-title">{ words::TITLE }</h1>
            <input type="search" ref={field} aria-labelledby="search-title" placeholder={words::PLACEHOLDER} value={query.clone()}
                autocapitalize="none" autocomplete="off" spellcheck="false" {oninput} />
            <p class="soft" role="status">
                { if query.trim().is_empty() { words::ABOUT.to_owned() } else { words::found(hits.len(), query) } }{ " " }
                { match &*manual { None => words::MANUAL_LOADING, Some(Err(())) => words::MANUAL_MISSING, Some(Ok(_)) => "" } }
            </p>
            if query.trim().is_empty() {
                <p class="aids"><span class="soft">{ words::TRY }</span>{ for words::EXAMPLES.iter().map(example) }</p>
            }
            <ol class="hits">{ for hits.iter().map(|own| hit(own, sections.as_deref())) }</ol>
        </section>
    }
}

fn index(course: Option<&Course>, sections: Option<&Value>) -> Index {
    let mut index = Index::new();
    for feature in features() {
        index.add_place(feature.title, feature.about, feature.keywords, &feature.route.print(&Context::default()));
    }
    for exercise in &CATALOGUE.exercises {
        let address = Route::from(Destination::Workbench(exercise.id.clone())).print(&Context::default());
        index.add_exercise(&exercise.title, &exercise.summary, "", &address);
    }
    course.iter().flat_map(|course| course.all_lessons()).for_each(|lesson| index.add_lesson(lesson));
    course.iter().flat_map(|course| course.all_challenges()).for_each(|challenge| index.add_challenge(challenge));
    sections.into_iter().for_each(|sections| index.add_manual(sections));
    index
}

fn hit(hit: &Hit, sections: Option<&Value>) -> Html {
    let content = html! {
        <>
            <small>{ words::kind(hit.kind) }</small>
            <span><b>{ marked(&hit.title) }</b>{ " " }<span class="soft">{ &hit.context }</span></span>
            <span class="excerpt">{ marked(&hit.excerpt) }</span>
        </>
    };
    let item = match &hit.target {
        Target::Address(address) if address.starts_with("manual/") && address::is_hosted() => {
            html! { <a class="hit" href={address.clone()}>{ content }</a> }
        }
        // The single file has the text of the manual, but not its pages.
        Target::Address(address) if address.starts_with("manual/") => {
            let section =
                sections.and_then(Value::as_array).into_iter().flatten().find(|section| section["address"] == *address);
            let text = section.and_then(|section| section["text"].as_str()).unwrap_or_default();
            html! { <details><summary class="hit">{ content }</summary><p>{ text }</p></details> }
        }
        target => html! { <Link class="hit" to={route(target)}>{ content }</Link> },
    };
    let sought = match &hit.target {
        Target::Setting { label, .. } => Some(format!("[data-setting=\"{label}\"]")),
        Target::Line { line, .. } => Some(format!("[data-line=\"{line}\"] .statement")),
        _ => None,
    };
    html! { <li onclick={move |_| sought.iter().cloned().for_each(dom::point_at)}>{ item }</li> }
}

fn marked(text: &Marked) -> Html {
    let piece = |(piece, marked): (&str, bool)| html! { if marked { <mark>{ piece }</mark> } else { { piece } } };
    text.pieces().into_iter().map(piece).collect()
}

/// Returns the link to a run in which a setting is switched on. Some lines of an algorithm exist only then.
fn run_with(protocol: &str, name: &str) -> Option<String> {
    let mut scenario = setup::first_run(&setup::opening(), registry::find(protocol)?);
    let setting = scenario.protocol.settings.iter().find(|setting| setting.name == name)?;
    let on = match setting.kind {
        SettingKind::Integer { default, .. } => SettingValue::Integer(default.max(1)),
        _ => SettingValue::Flag(true),
    };
    setup::set(&mut scenario, setting.name, on);
    link::encode(&Recording { cursor: Some(0), ..Recording::new(scenario) }).ok()
}

fn route(target: &Target) -> Route {
    let of = |protocol: Option<&str>, layout: Layout| Route {
        destination: protocol.map_or(Destination::Run, |id| Destination::Protocol(id.to_owned())),
        run: None,
        layout,
    };
    match target {
        Target::Address(address) => Route::parse(address).0,
        Target::Term(id) => Page::Glossary(id.to_string()).into(),
        Target::Lesson { id, page } => Destination::Lesson(id.to_string(), *page).into(),
        Target::Protocol(id) => of(Some(id), Layout::default()),
        Target::Practice(kind) => Destination::Practice(kind.to_string(), None).into(),
        Target::Scenario(name) => Destination::Scenario(name.to_string()).into(),
        Target::Example(id) => Destination::Example(id.to_string()).into(),
        Target::Challenge(id) => Destination::Challenge(id.to_string()).into(),
        Target::Setting { protocol, .. } => {
            of(*protocol, Layout { dialog: Some(Dialog::Settings), ..Layout::default() })
        }
        Target::Line { protocol, needs, .. } => {
            let route = of(Some(protocol), Layout { details: Some(Details::Algorithm(None)), ..Layout::default() });
            match needs.and_then(|setting| run_with(protocol, setting)) {
                Some(link) => Route { destination: Destination::Run, run: Some(link), ..route },
                None => route,
            }
        }
        _ => Route::default(),
    }
}
