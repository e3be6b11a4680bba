//! The message log of the visitor's own program: the verdict, the filters, and the diagram with a row for each event.

use super::file::OpenFiles;
use super::link::Link;
use crate::dom;
use crate::route::Destination;
use consensus_engine::internal::audit::Kind;
use consensus_presentation::geometry::px;
use consensus_presentation::internal::message_log::{
    self, Arrow, Diagram, HEAD, Naming, Opened, PAGE, Scope, Selection, words,
};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The visitor's log, so that it is still there after a look at another screen.
    static KEPT: RefCell<Option<Rc<Opened>>> = const { RefCell::new(None) };
}

/// The screen.
#[component]
pub fn MessageLog() -> Html {
    // `None` while files are read.
    let opened = use_state(|| Some(KEPT.with_borrow(Clone::clone).map_or_else(|| Opened::example().map(Rc::new), Ok)));
    let open = {
        let opened = opened.setter();
        Callback::from(move |files: Result<Vec<(String, Vec<u8>)>, String>| {
            let opened = opened.clone();
            KEPT.take();
            opened.set(None);
            yew::platform::spawn_local(async move {
                dom::next_turn().await;
                let read = files.and_then(Opened::read).map(Rc::new);
                KEPT.set(read.clone().ok());
                opened.set(Some(read));
            });
        })
    };
    let log = opened.as_ref().and_then(|read| read.clone().ok());
    // The form stays while the files are read again, and so it keeps the focus.
    let rename = {
        let (opened, log) = (opened.setter(), log.clone());
        Callback::from(move |names: Vec<Naming>| {
            let read = log.as_ref().map(|log| log.renamed(names).map(Rc::new));
            KEPT.set(read.clone().and_then(Result::ok));
            opened.set(read);
        })
    };
    let names = log.as_ref().map(|log| log.names.clone()).filter(|names| !names.is_empty());
    let (origin, (title, lead)) = match &*opened {
        Some(Ok(log)) => (words::origin(log, KEPT.with_borrow(Option::is_none)), words::verdict(&log.report)),
        Some(Err(sentence)) => (String::new(), (words::NOT_OPENED.to_owned(), sentence.clone())),
        None => (String::new(), (words::READING.to_owned(), String::new())),
    };
    let finding = log.as_ref().and_then(|log| log.focus());
    let notes = log.as_deref().map(words::notes).unwrap_or_default();
    let notices = log.as_ref().map(|log| log.log.notices()).unwrap_or_default();
    let note = |note: &String| html! { <li>{ note }</li> };
    html! {
        <section class="message-log">
            <p class="run">{ origin }</p>
            <div role="status">
                <h1>{ title }</h1>
                <p class="lead">{ lead }</p>
                <ul class="log-notes">{ for notes.iter().map(note) }</ul>
            </div>
            <p class="aids">
                <OpenFiles label={words::OPEN} accept="" most={message_log::MOST_BYTES} class="button" several=true {open} />
                if let Some(finding) = finding {
                    <Link class="link" to={Destination::Scenario(finding.scenario.to_owned())}>{ words::WHY }</Link>
                }
                { super::link::manual("logging.html", "logging your Raft", "link", words::HOW.into()) }
                <span class="soft">{ words::PRIVATE }</span>
            </p>
            if let Some(names) = names {
                <NamesForm {names} {rename} />
            }
            <div>{ for log.clone().map(|log| html! { <Events key={Rc::as_ptr(&log) as usize} opened={Same(log.clone())} /> }) }</div>
            <ul class="soft log-notes">{ for notices.iter().map(note) }</ul>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct NamesFormProps {
    names: Vec<Naming>,
    rename: Callback<Vec<Naming>>,
}

/// A menu of meanings for each name that the audit does not know.
#[component]
fn NamesForm(NamesFormProps { names, rename }: &NamesFormProps) -> Html {
    // The meanings that are chosen but not applied yet, by the place of their name.
    let changes = use_mut_ref(BTreeMap::<usize, Option<&'static str>>::new);
    let onsubmit = {
        let (names, changes, rename) = (names.clone(), changes.clone(), rename.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let mut names = names.clone();
            changes.take().into_iter().for_each(|(place, meaning)| names[place].1 = meaning);
            rename.emit(names);
        }
    };
    let menu = |(place, (unknown, chosen)): (usize, &Naming)| {
        let (changes, meanings) = (changes.clone(), unknown.meanings());
        let onchange = move |event: Event| {
            changes.borrow_mut().insert(place, dom::chosen(&event).checked_sub(1).map(|nth| meanings[nth]));
        };
        html! {
            <label>
                <span><code translate="no">{ &unknown.name }</code>{ " " }<small>{ words::kind_of_name(unknown) }</small></span>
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

/// A log that equals only itself.
struct Same(Rc<Opened>);

impl PartialEq for Same {
    fn eq(&self, other: &Same) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
struct EventsProps {
    opened: Same,
}

/// The filters, and a page of the events that pass them.
#[component]
fn Events(EventsProps { opened: Same(opened) }: &EventsProps) -> Html {
    let (state, area) = (use_state(|| Selection::of(opened)), use_node_ref());
    let (width, selection, log) = (dom::use_size(&area).0, &*state, &opened.log);
    let choose = |next: Selection| {
        let state = state.setter();
        Callback::from(move |_: MouseEvent| state.set(next.clone()))
    };
    let switch = |name: &str, is_on: bool, next: Selection| {
        html! { <button type="button" class="tool" aria-pressed={is_on.to_string()} onclick={choose(next)}>{ name }</button> }
    };
    let scopes = [(Scope::Causes, opened.focus().is_some()), (Scope::Past, true), (Scope::All, true)];
    let scope =
        |(own, _): &(Scope, bool)| switch(words::scope(*own), selection.scope == *own, selection.within(*own, opened));
    let kind = |name: &String| {
        let mut next = selection.clone();
        let is_shown = !next.hidden.contains(name);
        next.hidden.retain(|own| own != name);
        next.hidden.extend(is_shown.then(|| name.clone()));
        switch(name, is_shown, next)
    };
    let on_node = {
        let state = state.clone();
        move |event: Event| state.set(Selection { node: dom::chosen(&event).checked_sub(1), ..(*state).clone() })
    };
    let events = selection.events(opened);
    let page = selection.page(&events);
    let turn = |name: &'static str, is_possible: bool, end: usize| {
        let last = events.get(end.saturating_sub(1)).or(events.last()).copied().unwrap_or(0);
        let onclick = choose(Selection { last, ..selection.clone() });
        html! { <button type="button" class="link" aria-disabled={(!is_possible).to_string()} {onclick}>{ name }</button> }
    };
    let on_position = {
        let (state, opened) = (state.clone(), opened.clone());
        move |event: InputEvent| {
            let events = state.events(&opened);
            let end = dom::value(&event).parse::<usize>().unwrap_or(0) * PAGE + PAGE;
            let last = events.get(end - 1).or(events.last()).copied().unwrap_or(0);
            state.set(Selection { last, ..(*state).clone() });
        }
    };
    let shown = &events[page.clone()];
    let diagram = Diagram::of(log, shown, width);
    let is_first = use_mut_ref(|| true);
    use_effect_with(selection.scope, move |_| {
        if !is_first.replace(false) {
            dom::reveal(".log-events [aria-pressed=true]".to_owned(), false);
        }
    });
    let faulty = opened.focus().map(|finding| finding.event);
    let row = |event: &usize| {
        let (what, fields) = (log.describe(*event), log.fields(*event));
        let onclick = choose(Selection { chosen: Some(*event), ..selection.clone() }.within(Scope::Past, opened));
        html! {
            <li key={*event}>
                <button type="button" aria-pressed={(selection.chosen == Some(*event)).to_string()} {onclick}>
                    <span>{ what }if faulty == Some(*event) { { " " }<b>{ words::mark(&opened.report) }</b> }</span>
                    <small><i>{ words::place(opened, *event) }</i>{ " " }{ fields }</small>
                </button>
            </li>
        }
    };
    html! {
        <div ref={area}>
            <div class="log-filters">
                if selection.chosen.is_some() {
                    <p role="group" aria-label={words::SHOW}>{ for scopes.iter().filter(|(_, is_offered)| *is_offered).map(scope) }</p>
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
                <p role="group" class="log-types" aria-label={words::TYPES}>{ for opened.types.iter().map(kind) }</p>
            </div>
            <div class="log-events" translate="no">
                { lines(opened, &diagram, shown, faulty) }
                <ol aria-label={words::EVENTS} class={classes!(diagram.is_narrow().then_some("narrow"))}>{ for shown.iter().map(row) }</ol>
            </div>
            <p class="aids">
                { turn(words::EARLIER, page.start > 0, page.start) }
                <span role="status">{ words::position(&page, events.len()) }</span>
                { turn(words::LATER, page.end < events.len(), page.end + PAGE) }
                if events.len() > 2 * PAGE {
                    <input type="range" aria-label={words::POSITION} max={((events.len() - 1) / PAGE).to_string()}
                        value={page.start.div_ceil(PAGE).to_string()} oninput={on_position} />
                }
            </p>
            <p class="soft log-notes">{ words::KEY }</p>
        </div>
    }
}

/// Returns the lines of the nodes, with the events and the arrows.
fn lines(opened: &Opened, diagram: &Diagram, events: &[usize], faulty: Option<usize>) -> Html {
    let height = diagram.row * events.len() as f64;
    let arrow = |Arrow { from, to, is_whole, is_lost }: &Arrow| {
        let (x, y) = (to.x - from.x, to.y - from.y);
        let (angle, length) = (y.atan2(x).to_degrees(), x.hypot(y) - 5.0);
        html! {
            <g transform={format!("translate({} {}) rotate({})", px(from.x), px(from.y), px(angle))}>
                <path class={(!is_whole).then_some("partial")} d={format!("M0 0H{}", px(length))} />
                <path d={format!("M{} 0{}", px(length), if *is_lost { "m-4-4l8 8m0-8l-8 8" } else { "m-8-4l8 4-8 4" })} />
            </g>
        }
    };
    html! {
        <svg width={px(diagram.width)} height={px(height + HEAD)} viewBox={format!("0 -{HEAD} {} {}", diagram.width, height + HEAD)}
            aria-hidden="true">
            for (x, name) in &diagram.lanes {
                <text x={px(*x)} y="-10">{ name }</text>
                <path class="lane" d={format!("M{} 0V{height}", px(*x))} />
            }
            <g>{ for diagram.arrows.iter().map(arrow) }</g>
            for (event, at) in events.iter().zip(&diagram.points) {
                <circle cx={px(at.x)} cy={px(at.y)} r={if faulty == Some(*event) { "8" } else { "4.5" }}
                    class={classes!((faulty == Some(*event)).then_some("faulty"),
                        (!matches!(opened.log.event(*event).kind, Kind::Send | Kind::Receive)).then_some("local"))} />
            }
        </svg>
    }
}
