//! The screen that audits a message log written by the user's own Raft implementation. It shows the verdict, filters,
//! and a space–time diagram with one row per event.

use super::file::OpenFiles;
use super::file::{Files, ReadError};
use super::link::Link;
use crate::dom;
use crate::route::Destination;
use consensus_engine::internal::audit::Kind;
use consensus_presentation::geometry::px;
use consensus_presentation::internal::message_log::{
    self, Arrow, Diagram, HEAD, Naming, OpenError, Opened, PAGE, Scope, Selection, words,
};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The log that the user opened. It is kept here so that it survives navigating to another screen.
    static CACHED_LOG: RefCell<Option<Rc<Opened>>> = const { RefCell::new(None) };
}

/// The reason why a log could not be shown.
#[derive(Debug, thiserror::Error)]
enum LogError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Open(#[from] OpenError),
}

/// Renders the audit of the user's log, or of an example until the user opens one.
#[component]
pub fn MessageLog() -> Html {
    // `None` while the files are being read.
    let opened = use_state(|| match CACHED_LOG.with_borrow(Clone::clone) {
        Some(log) => Some(Ok(log)),
        None => Some(Opened::example().map(Rc::new).map_err(LogError::Open)),
    });
    let open = {
        let opened = opened.setter();
        Callback::from(move |files: Files| {
            let opened = opened.clone();
            CACHED_LOG.take();
            opened.set(None);
            yew::platform::spawn_local(async move {
                dom::yield_to_event_loop().await;
                let result = files.map_err(LogError::Read).and_then(|files| Ok(Rc::new(Opened::read(files)?)));
                CACHED_LOG.set(result.as_ref().ok().cloned());
                opened.set(Some(result));
            });
        })
    };
    let log = opened.as_ref().and_then(|result| result.as_ref().ok().cloned());
    // Unlike `open`, this skips the loading state, so that the form stays mounted and keeps the focus.
    let rename = {
        let (opened, log) = (opened.setter(), log.clone());
        Callback::from(move |names: Vec<Naming>| {
            let result = log.as_ref().map(|log| log.renamed(names).map(Rc::new).map_err(LogError::Open));
            CACHED_LOG.set(result.as_ref().and_then(|result| result.as_ref().ok().cloned()));
            opened.set(result);
        })
    };
    let names = log.as_ref().map(|log| log.names.clone()).filter(|names| !names.is_empty());
    let (origin, (title, lead)) = match &*opened {
        Some(Ok(log)) => (words::origin(log, CACHED_LOG.with_borrow(Option::is_none)), words::verdict(&log.report)),
        Some(Err(error)) => (String::new(), (words::NOT_OPENED.to_owned(), error.to_string())),
        None => (String::new(), (words::READING.to_owned(), String::new())),
    };
    let finding = log.as_ref().and_then(|log| log.focus());
    let notes = log.as_deref().map(words::notes).unwrap_or_default();
    let notices = log.as_ref().map(|log| log.log.notices()).unwrap_or_default();
    let list_item = |text: &String| html! { <li>{ text }</li> };
    let events =
        log.clone().map(|log| html! { <Events key={Rc::as_ptr(&log) as usize} opened={SharedLog(log.clone())} /> });
    html! {
        <section class="message-log">
            <p class="run">{ origin }</p>
            <div role="status">
                <h1>{ title }</h1>
                <p class="lead">{ lead }</p>
                <ul class="log-notes">{ for notes.iter().map(list_item) }</ul>
            </div>
            <p class="aids">
                <OpenFiles label={words::OPEN} accept=""
                    max_bytes={message_log::MAX_BYTES} class="button" multiple=true {open} />
                if let Some(finding) = finding {
                    <Link class="link" to={Destination::Scenario(finding.scenario.to_owned())}>{ words::WHY }</Link>
                }
                { super::link::manual("logging.html", "logging your Raft", "link", words::HOW.into()) }
                <span class="soft">{ words::PRIVATE }</span>
            </p>
            if let Some(names) = names {
                <NamesForm {names} {rename} />
            }
            <div>{ for events }</div>
            <ul class="soft log-notes">{ for notices.iter().map(list_item) }</ul>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct NamesFormProps {
    names: Vec<Naming>,
    rename: Callback<Vec<Naming>>,
}

/// Renders a form that maps each unrecognised name in the log to one that the audit knows.
#[component]
fn NamesForm(NamesFormProps { names, rename }: &NamesFormProps) -> Html {
    // The selections that have not been submitted yet, keyed by index into `names`.
    let changes = use_mut_ref(BTreeMap::<usize, Option<&'static str>>::new);
    let onsubmit = {
        let (names, changes, rename) = (names.clone(), changes.clone(), rename.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let mut names = names.clone();
            for (index, meaning) in changes.take() {
                names[index].1 = meaning;
            }
            rename.emit(names);
        }
    };
    let menu = |(index, (unknown, chosen)): (usize, &Naming)| {
        let changes = changes.clone();
        let meanings = unknown.meanings();
        let onchange = move |event: Event| {
            // The first option leaves the name unmapped.
            let meaning = dom::selected_index(&event).checked_sub(1).map(|option| meanings[option]);
            changes.borrow_mut().insert(index, meaning);
        };
        html! {
            <label>
                <span>
                    <code translate="no">{ &unknown.name }</code>{ " " }<small>{ words::kind_of_name(unknown) }</small>
                </span>
                <select {onchange}>
                    <option selected={chosen.is_none()}>{ words::NO_MEANING }</option>
                    for meaning in meanings {
                        <option translate="no" selected={*chosen == Some(*meaning)}>{ *meaning }</option>
                    }
                </select>
            </label>
        }
    };
    html! {
        <form class="log-names" {onsubmit}>
            <fieldset>
                <legend>{ words::UNKNOWN_NAMES }</legend>
                { for names.iter().enumerate().map(menu) }
            </fieldset>
            <button class="button">{ words::CHECK_AGAIN }</button>
        </form>
    }
}

/// A log that is compared by pointer, so that Yew need not compare its contents.
struct SharedLog(Rc<Opened>);

impl PartialEq for SharedLog {
    fn eq(&self, other: &SharedLog) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
struct EventsProps {
    opened: SharedLog,
}

/// Renders the filters and one page of the matching events.
#[component]
fn Events(EventsProps { opened: SharedLog(opened) }: &EventsProps) -> Html {
    let state = use_state(|| Selection::of(opened));
    let container = use_node_ref();
    let width = dom::use_size(&container).0;
    let selection = &*state;
    let log = &opened.log;
    let select_on_click = |next: Selection| {
        let state = state.setter();
        Callback::from(move |_: MouseEvent| state.set(next.clone()))
    };
    let toggle_button = |name: &str, is_on: bool, next: Selection| {
        html! {
            <button type="button" class="tool" aria-pressed={is_on.to_string()} onclick={select_on_click(next)}>
                { name }
            </button>
        }
    };
    let scopes = [(Scope::Causes, opened.focus().is_some()), (Scope::Past, true), (Scope::All, true)];
    let scope_button = |&(scope, _): &(Scope, bool)| {
        toggle_button(words::scope(scope), selection.scope == scope, selection.within(scope, opened))
    };
    let type_button = |name: &String| {
        let mut next = selection.clone();
        let is_shown = !next.hidden.contains(name);
        if is_shown {
            next.hidden.push(name.clone());
        } else {
            next.hidden.retain(|hidden| hidden != name);
        }
        toggle_button(name, is_shown, next)
    };
    let on_node = {
        let state = state.clone();
        move |event: Event| {
            state.set(Selection { node: dom::selected_index(&event).checked_sub(1), ..(*state).clone() })
        }
    };
    let events = selection.events(opened);
    let page = selection.page(&events);
    let page_button = |name: &'static str, is_enabled: bool, end: usize| {
        let last = last_event_before(&events, end);
        let onclick = select_on_click(Selection { last, ..selection.clone() });
        html! {
            <button type="button" class="link" aria-disabled={(!is_enabled).to_string()} {onclick}>{ name }</button>
        }
    };
    let on_slide = {
        let (state, opened) = (state.clone(), opened.clone());
        move |event: InputEvent| {
            let events = state.events(&opened);
            let end = dom::value(&event).parse::<usize>().unwrap_or(0) * PAGE + PAGE;
            let last = last_event_before(&events, end);
            state.set(Selection { last, ..(*state).clone() });
        }
    };
    let shown = &events[page.clone()];
    let diagram = Diagram::of(log, shown, width);
    let is_first_render = use_mut_ref(|| true);
    use_effect_with(selection.scope, move |_| {
        if !is_first_render.replace(false) {
            dom::reveal(".log-events [aria-pressed=true]".to_owned(), false);
        }
    });
    let faulty_event = opened.focus().map(|finding| finding.event);
    let row = |event: &usize| {
        let description = log.describe(*event);
        let fields = log.fields(*event);
        let onclick =
            select_on_click(Selection { chosen: Some(*event), ..selection.clone() }.within(Scope::Past, opened));
        html! {
            <li key={*event}>
                <button type="button" aria-pressed={(selection.chosen == Some(*event)).to_string()} {onclick}>
                    <span>
                        { description }if faulty_event == Some(*event) { { " " }<b>{ words::mark(&opened.report) }</b> }
                    </span>
                    <small><i>{ words::place(opened, *event) }</i>{ " " }{ fields }</small>
                </button>
            </li>
        }
    };
    html! {
        <div ref={container}>
            <div class="log-filters">
                if selection.chosen.is_some() {
                    <p role="group" aria-label={words::SHOW}>
                        { for scopes.iter().filter(|(_, is_offered)| *is_offered).map(scope_button) }
                    </p>
                }
                <label>
                    { words::NODE }{ " " }
                    <select onchange={on_node}>
                        <option selected={selection.node.is_none()}>{ words::ALL_NODES }</option>
                        for (node, name) in log.nodes().iter().enumerate() {
                            <option selected={selection.node == Some(node)}>{ name }</option>
                        }
                    </select>
                </label>
                <p role="group" class="log-types" aria-label={words::TYPES}>
                    { for opened.types.iter().map(type_button) }
                </p>
            </div>
            <div class="log-events" translate="no">
                { diagram_svg(opened, &diagram, shown, faulty_event) }
                <ol aria-label={words::EVENTS} class={classes!(diagram.is_narrow().then_some("narrow"))}>
                    { for shown.iter().map(row) }
                </ol>
            </div>
            <p class="aids">
                { page_button(words::EARLIER, page.start > 0, page.start) }
                <span role="status">{ words::position(&page, events.len()) }</span>
                { page_button(words::LATER, page.end < events.len(), page.end + PAGE) }
                if events.len() > 2 * PAGE {
                    <input type="range" aria-label={words::POSITION} max={((events.len() - 1) / PAGE).to_string()}
                        value={page.start.div_ceil(PAGE).to_string()} oninput={on_slide} />
                }
            </p>
            <p class="soft log-notes">{ words::KEY }</p>
        </div>
    }
}

/// Returns the last event of the page that ends before index `end`, clamped to the list.
fn last_event_before(events: &[usize], end: usize) -> usize {
    events.get(end.saturating_sub(1)).or(events.last()).copied().unwrap_or(0)
}

/// Draws a vertical line for each node, a dot for each event and an arrow for each message.
fn diagram_svg(opened: &Opened, diagram: &Diagram, events: &[usize], faulty_event: Option<usize>) -> Html {
    /// The gap between an arrow's tip and the centre of its event, in pixels.
    const TIP_GAP: f64 = 5.0;
    const CROSS_PATH: &str = "m-4-4l8 8m0-8l-8 8";
    const ARROWHEAD_PATH: &str = "m-8-4l8 4-8 4";

    let height = diagram.row * events.len() as f64;
    let arrow = |Arrow { from, to, is_whole, is_lost }: &Arrow| {
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let angle = dy.atan2(dx).to_degrees();
        let length = dx.hypot(dy) - TIP_GAP;
        let tip = if *is_lost { CROSS_PATH } else { ARROWHEAD_PATH };
        html! {
            <g transform={format!("translate({} {}) rotate({})", px(from.x), px(from.y), px(angle))}>
                <path class={(!is_whole).then_some("partial")} d={format!("M0 0H{}", px(length))} />
                <path d={format!("M{} 0{tip}", px(length))} />
            </g>
        }
    };
    html! {
        <svg width={px(diagram.width)} height={px(height + HEAD)}
            viewBox={format!("0 -{HEAD} {} {}", diagram.width, height + HEAD)}
            aria-hidden="true">
            for (x, name) in &diagram.lanes {
                <text x={px(*x)} y="-10">{ name }</text>
                <path class="lane" d={format!("M{} 0V{height}", px(*x))} />
            }
            <g>{ for diagram.arrows.iter().map(arrow) }</g>
            for (event, point) in events.iter().zip(&diagram.points) {
                <circle cx={px(point.x)} cy={px(point.y)} r={if faulty_event == Some(*event) { "8" } else { "4.5" }}
                    class={classes!((faulty_event == Some(*event)).then_some("faulty"),
                        (!matches!(opened.log.event(*event).kind, Kind::Send | Kind::Receive)).then_some("local"))} />
            }
        </svg>
    }
}
