//! The screen of positions: a board and a text that stay in step, and the answer, which follows each edit.

mod answer;
mod board;
mod diagram;
mod dialogs;
mod editing;
mod text;

use super::link::Link;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::places::words::EDIT_STATE;
use crate::route::Page;
use crate::state::{Overlay, State};
use answer::{Findings, use_answer};
use board::Marks;
use consensus_position::internal::{Answer, Cell, Position};
use consensus_presentation::figure::words::OPEN as MAKE_FIGURE;
use consensus_presentation::internal::position::editor::KINDS;
use consensus_presentation::internal::position::{figure, words};
use editing::{Editing, use_editing};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// The pause in editing after which a screen reader hears the verdict, ms.
const ANNOUNCE_MS: u32 = 700;

/// Returns the screen. It reads the text once in each visit, and from then on writes it.
pub fn screen(state: &State, text: Option<&str>, asks: bool) -> Html {
    let screen =
        html! { <Screen key={state.visit} text={text.map(str::to_owned)} {asks} overlay={state.overlay.clone()} /> };
    html! { <div>{ for [screen] }</div> }
}

#[derive(PartialEq, Properties)]
struct ScreenProps {
    text: Option<String>,
    /// Whether the position is a question for students.
    asks: bool,
    overlay: Option<Overlay>,
}

#[component]
fn Screen(ScreenProps { text, asks, overlay }: &ScreenProps) -> Html {
    let (actions, editing) = (use_actions(), use_editing(text.as_deref()));
    let (editor, draft) = (&editing.shown, editing.shown.draft());
    let (answer, is_searching) = use_answer(draft.position.as_ref());
    let (lit, revealed) = (use_state_eq(Vec::<Cell>::new), use_state(|| false));
    // A finding that disappears under the pointer reports no leaving.
    use_effect_with(draft.position.clone(), {
        let lit = lit.setter();
        move |_| lit.set(Vec::new())
    });

    let question = editor.current().filter(|_| *asks);
    let answer = answer.filter(|_| question.is_none() || *revealed);
    let title = match (&answer, question) {
        // The verdict on an earlier text must not pass for the verdict on this one.
        _ if !draft.readings().is_empty() => words::AMBIGUOUS.to_owned(),
        _ if draft.mistake.is_some() => words::UNREAD.to_owned(),
        (Some(_), _) if is_searching => words::SEARCHING.to_owned(),
        (Some(answer), _) => answer.headline.clone(),
        (None, Some(position)) => figure::words::subject(position),
        (None, None) => words::UNREAD.to_owned(),
    };
    let announced = use_announcement(draft.mistake.as_ref().map_or_else(|| title.clone(), words::mistake));
    let heading = use_growing_height(editor.kind() as usize);

    let findings = Findings { actions: actions.clone(), light: lit.setter() };
    let answer = answer.filter(|_| !is_searching);
    let marks = Marks {
        at_fault: answer.as_ref().map_or(&[], |answer| &answer.at_fault),
        at_risk: answer.as_ref().map_or(&[], |answer| &answer.at_risk),
        lit: &lit,
        remarks: answer
            .iter()
            .flat_map(|answer| &answer.remarks)
            .map(|it| (&*it.text, findings.sentence(it)))
            .collect(),
        leader: None,
    };
    let picture = match &draft.position {
        Some(Position::Broadcast(diagram)) => html! {
            <diagram::Drawn diagram={diagram.clone()} answer={answer.clone()} lit={(*lit).clone()} />
        },
        Some(position) => board::board(position, &marks, question.is_none().then_some(&editing)),
        None => html! {},
    };
    let is_outdated = draft.mistake.is_some() && draft.position.is_some();
    let reading = draft.assumptions.join(" ");
    let answered = draft.position.as_ref().zip(answer.as_ref());
    html! {
        <section class={classes!("position", question.map(|_| "asked"), is_outdated.then_some("outdated"))}>
            if question.is_none() {
                { kinds(&editing) }
            }
            <h1 ref={heading} aria-busy={is_searching.then_some("true")}>{ title }</h1>
            <p class="hidden" role="status">{ announced }</p>
            <div class="position-work">
                <div class="position-picture">{ picture }</div>
                if question.is_none() {
                    { text::field(&editing) }
                }
                <div class="position-answer">
                    if !reading.is_empty() && answer.is_some() {
                        <p class="position-assumed">{ &reading }</p>
                    }
                    if let Some(position) = question {
                        { questions(position, &revealed, &draft.text) }
                    }
                    if let Some(answer) = &answer {
                        { findings.all(answer) }
                    }
                </div>
                if let Some(answer) = &answer {
                    { buttons(&actions, answer, question.is_none(), is_outdated) }
                }
            </div>
            if let Some((position, answer)) = answered {
                <answer::Storyboard position={position.clone()} answer={answer.clone()} />
                if let Some(overlay) = overlay {
                    { dialogs::dialog(overlay, position, answer.with_reading(&reading), &editor.text_for_address()) }
                }
            }
        </section>
    }
}

/// Returns the switch between the kinds of position.
fn kinds(editing: &Editing) -> Html {
    let kind = |kind| {
        let (pressed, onclick) = (editing.shown.kind() == kind, editing.on(move |editor, _| editor.switch(kind)));
        html! { <button type="button" class="tool" aria-pressed={pressed.to_string()} {onclick}>{ words::kind(kind) }</button> }
    };
    html! {
        <div class="position-kinds">
            <p role="group" aria-label={words::KINDS}>{ for KINDS.map(kind) }</p>
            <span class="soft">{ words::ORIGIN }</span>
        </div>
    }
}

/// Returns what the students are asked, and the button that reveals the answer.
fn questions(position: &Position, revealed: &UseStateHandle<bool>, text: &str) -> Html {
    let (is_revealed, setter) = (**revealed, revealed.setter());
    html! {
        <>
            <div hidden={is_revealed}>
                <ol class="position-questions">
                    for question in figure::words::questions(position) {
                        <li>{ question }</li>
                    }
                </ol>
                <p class="soft">{ figure::words::assumptions(position) }</p>
            </div>
            <p class="aids">
                <button type="button" class={classes!("button", is_revealed.then_some("second"))} onclick={move |_| setter.set(!is_revealed)}>
                    { if is_revealed { words::HIDE } else { words::REVEAL } }
                </button>
                if is_revealed {
                    <Link class="link" to={Page::position(text.to_owned())}>{ EDIT_STATE }</Link>
                }
            </p>
        </>
    }
}

/// Returns what can be done with an answer, and its assumptions.
fn buttons(actions: &Actions, answer: &Answer, is_editor: bool, disabled: bool) -> Html {
    let opener = |label: &'static str, overlay: Overlay| {
        html! { <button type="button" class="button second" {disabled} onclick={actions.on_with(overlay, Actions::open)}>{ label }</button> }
    };
    html! {
        <div class="position-buttons">
            if let Some(run) = &answer.witness {
                <button type="button" class="button" {disabled}
                    onclick={actions.on_with(run.scenario.clone(), |actions, scenario| actions.open_evidence(&scenario, false))}>
                    { words::PLAY_ON }
                </button>
            }
            if is_editor {
                { opener(MAKE_FIGURE, Overlay::PositionFigure) }
                { opener(words::ASK, Overlay::PositionQuestion) }
            }
            <p class="soft">{ &answer.assumptions }</p>
        </div>
    }
}

/// Returns the text for a live region. It follows `text` only after a pause, so that typing is not interrupted.
#[hook]
fn use_announcement(text: String) -> String {
    let announced = use_state_eq(|| text.clone());
    let setter = announced.setter();
    use_effect_with(text, |text| {
        let text = text.clone();
        let timer = Timeout::new(ANNOUNCE_MS, move || setter.set(text));
        move || drop(timer)
    });
    (*announced).clone()
}

/// Returns the reference for an element that keeps its greatest height until `content` or its width changes. The board
/// below it then stays under the pointer.
#[hook]
fn use_growing_height(content: usize) -> NodeRef {
    let node = use_node_ref();
    let content = (content, dom::use_size(&node).0);
    let last = use_mut_ref(|| content);
    let element = node.clone();
    use_effect(move || {
        if let Some(element) = element.cast::<web_sys::Element>() {
            if last.replace(content) != content {
                dom::set_style(&element, "min-height", "0");
            }
            dom::set_style(&element, "min-height", &format!("{}px", dom::pixels(&element, "height")));
        }
    });
    node
}
