//! Lists the events of an audited message log, one page at a time. A `Selection` holds the filters, the selected event
//! and the current page.
//!
//! The audit's main *finding*, `Opened::focus`, is a proven or suspected violation of a Raft rule. `Scope::Causes`
//! lists the events that show this violation, and `Scope::Past` the causal past of the selected event.

use super::diagram::diagram_svg;
use crate::browser::platform::dom;
use consensus_audit::message_log::{Diagram, Opened, PAGE, Scope, Selection, words};
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// A log that is compared by pointer, so that Yew need not compare its contents.
pub(super) struct SharedLog(pub Rc<Opened>);

impl PartialEq for SharedLog {
    fn eq(&self, other: &SharedLog) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct EventsProps {
    pub opened: SharedLog,
}

/// Renders the filters and one page of the matching events.
#[component]
pub(super) fn Events(EventsProps { opened: SharedLog(opened) }: &EventsProps) -> Html {
    let state = use_state(|| Selection::of(opened));
    let container = use_node_ref();
    let (width, _) = dom::use_size(&container);
    let selection = &*state;
    let log = &opened.log;
    let events = selection.events(opened);
    let page = selection.page(&events);
    let page_events = &events[page.clone()];
    let diagram = Diagram::of(log, page_events, width);

    // Scroll to the selected event whenever the user changes the scope.
    let is_first_render = use_mut_ref(|| true);
    use_effect_with(selection.scope, move |_| {
        if !is_first_render.replace(false) {
            dom::reveal(".log-events [aria-pressed=true]".to_owned());
        }
    });

    let faulty_event = opened.focus().map(|finding| finding.event);
    let row = |event: &usize| {
        let description = log.describe(*event);
        let fields = log.fields(*event);
        let with_event = Selection { chosen: Some(*event), ..selection.clone() };
        let onclick = select_on_click(&state, with_event.within(Scope::Past, opened));
        html! {
            <li key={*event}>
                <button type="button" aria-pressed={(selection.chosen == Some(*event)).to_string()} {onclick}>
                    <span>
                        { description }if faulty_event == Some(*event) { { " " }<b>{ words::mark(&opened.report) }</b> }
                    </span>
                    <small><i>{ words::location(opened, *event) }</i>{ " " }{ fields }</small>
                </button>
            </li>
        }
    };
    html! {
        <div ref={container}>
            { filters(opened, &state) }
            <div class="log-events" translate="no">
                { diagram_svg(opened, &diagram, page_events, faulty_event) }
                <ol aria-label={words::EVENTS} class={classes!(diagram.is_narrow().then_some("narrow"))}>
                    { for page_events.iter().map(row) }
                </ol>
            </div>
            { page_controls(opened, &state, &events, page) }
            <p class="soft log-notes">{ words::KEY }</p>
        </div>
    }
}

/// Returns a click handler that replaces the selection with `next`.
fn select_on_click(state: &UseStateHandle<Selection>, next: Selection) -> Callback<MouseEvent> {
    let setter = state.setter();
    Callback::from(move |_| setter.set(next.clone()))
}

/// Renders the filters: by relation to the selected event (the *scope*), by node and by message type.
fn filters(opened: &Opened, state: &UseStateHandle<Selection>) -> Html {
    let selection = &**state;
    let log = &opened.log;
    let toggle_button = |name: &str, is_on: bool, next: Selection| {
        html! {
            <button type="button" class="tool" aria-pressed={is_on.to_string()}
                onclick={select_on_click(state, next)}>
                { name }
            </button>
        }
    };

    let has_finding = opened.focus().is_some();
    let scopes: &[Scope] =
        if has_finding { &[Scope::Causes, Scope::Past, Scope::All] } else { &[Scope::Past, Scope::All] };
    let scope_button =
        |&scope: &Scope| toggle_button(words::scope(scope), selection.scope == scope, selection.within(scope, opened));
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
            // The first option is "all nodes".
            let node = dom::selected_index(&event).checked_sub(1);
            state.set(Selection { node, ..(*state).clone() })
        }
    };

    html! {
        <div class="log-filters">
            if selection.chosen.is_some() {
                <p role="group" aria-label={words::SHOW}>
                    { for scopes.iter().map(scope_button) }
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
    }
}

/// Renders the buttons and the slider that change the page. `page` is the visible range of `events`.
fn page_controls(opened: &Rc<Opened>, state: &UseStateHandle<Selection>, events: &[usize], page: Range<usize>) -> Html {
    let selection = &**state;
    let page_button = |name: &'static str, is_enabled: bool, end: usize| {
        let last = last_event_before(events, end);
        let onclick = select_on_click(state, Selection { last, ..selection.clone() });
        html! {
            <button type="button" class="link" aria-disabled={(!is_enabled).to_string()} {onclick}>{ name }</button>
        }
    };
    let on_slide = {
        let (state, opened) = (state.clone(), opened.clone());
        move |event: InputEvent| {
            let events = state.events(&opened);
            let page_index: usize = dom::value(&event).parse().unwrap_or(0);
            let end = (page_index + 1) * PAGE;
            let last = last_event_before(&events, end);
            state.set(Selection { last, ..(*state).clone() });
        }
    };

    html! {
        <p class="aids">
            { page_button(words::EARLIER, page.start > 0, page.start) }
            <span role="status">{ words::position(&page, events.len()) }</span>
            { page_button(words::LATER, page.end < events.len(), page.end + PAGE) }
            if events.len() > 2 * PAGE {
                <input type="range" aria-label={words::POSITION} max={((events.len() - 1) / PAGE).to_string()}
                    value={page.start.div_ceil(PAGE).to_string()} oninput={on_slide} />
            }
        </p>
    }
}

/// Returns the last event of the page that ends before index `end`, clamped to the list.
fn last_event_before(events: &[usize], end: usize) -> usize {
    events.get(end.saturating_sub(1)).or(events.last()).copied().unwrap_or(0)
}
