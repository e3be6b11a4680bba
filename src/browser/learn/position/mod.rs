//! The screen that analyses a *position*: a cluster state that the user enters, such as the logs from an exam.
//!
//! The user edits it as a grid (the *board*) or as text, and the two stay in sync. The answer, which says whether the
//! state is reachable, is recomputed after each edit. In question mode, it is hidden until the user reveals it.

mod answer;
mod board;
mod diagram;
mod dialogs;
mod editing;
mod text;

use super::actions::position::open_evidence;
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::sections::words::EDIT_STATE;
use crate::browser::navigation::state::{Overlay, ScreenState};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::screens::Autoplay;
use crate::browser::widgets::link::Link;
use crate::route::Page;
use answer::{Findings, use_answer};
use board::Annotations;
use consensus_figures::figure::words::OPEN as MAKE_FIGURE;
use consensus_position::editor::{Draft, KINDS};
use consensus_position::{Answer, Cell, Position, figure, words};
use editing::{Editing, use_editing};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long editing must pause before the verdict is announced to screen readers.
const ANNOUNCE_DEBOUNCE_MS: u32 = 700;

/// Renders the screen. `text` initialises the editor once per navigation; after that, the editor updates it.
pub(crate) fn screen(state: &ScreenState, text: Option<&str>, is_question: bool) -> Html {
    let screen = html! {
        <Screen key={state.visit} text={text.map(str::to_owned)} {is_question} overlay={state.overlay.clone()} />
    };
    html! { <div>{ for [screen] }</div> }
}

#[derive(PartialEq, Properties)]
struct ScreenProps {
    text: Option<String>,
    /// Whether the position is a question for students.
    is_question: bool,
    overlay: Option<Overlay>,
}

#[component]
fn Screen(ScreenProps { text, is_question, overlay }: &ScreenProps) -> Html {
    let cx = use_app_context();
    let editing = use_editing(text.as_deref());
    let editor = &editing.snapshot;
    let draft = editing.snapshot.draft();
    let (answer, is_searching) = use_answer(draft.position.as_ref());
    let highlighted = use_state_eq(Vec::<Cell>::new);
    let revealed = use_state(|| false);
    // Clear the highlight after an edit, because a finding that is removed under the pointer fires no `pointerleave`.
    use_effect_with(draft.position.clone(), {
        let highlighted = highlighted.setter();
        move |_| highlighted.set(Vec::new())
    });

    let question = if *is_question { editor.current() } else { None };
    let is_answer_hidden = question.is_some() && !*revealed;
    let answer = if is_answer_hidden { None } else { answer };
    let title = headline(draft, answer.as_deref(), question, is_searching);
    let announced = use_announcement(draft.mistake.as_ref().map_or_else(|| title.clone(), words::mistake));
    let heading = use_growing_height(editor.kind() as usize);

    let findings = Findings { cx: cx.clone(), highlight: highlighted.setter() };
    // Hide the inconclusive quick answer while the full search runs.
    let answer = if is_searching { None } else { answer };
    let annotations = annotate(answer.as_deref(), &highlighted, &findings);
    let picture = match &draft.position {
        Some(Position::Broadcast(diagram)) => html! {
            <diagram::BroadcastDiagram diagram={diagram.clone()} answer={answer.clone()}
                highlighted={(*highlighted).clone()} />
        },
        Some(position) => board::board(position, &annotations, question.is_none().then_some(&editing)),
        None => html! {},
    };
    // After a parse error (`mistake`), the draft keeps its last valid position, which no longer matches the text.
    let is_outdated = draft.mistake.is_some() && draft.position.is_some();
    // What the parser had to assume about details that the text leaves out.
    let assumed = draft.assumptions.join(" ");
    let answered = draft.position.as_ref().zip(answer.as_ref());
    html! {
        <section class={classes!("position", question.map(|_| "asked"), is_outdated.then_some("outdated"))}>
            if question.is_none() {
                { kind_switcher(&editing) }
            }
            <h1 ref={heading} aria-busy={is_searching.then_some("true")}>{ title }</h1>
            <p class="hidden" role="status">{ announced }</p>
            <div class="position-work">
                <div class="position-picture">{ picture }</div>
                if question.is_none() {
                    { text::field(&editing) }
                }
                <div class="position-answer">
                    if !assumed.is_empty() && answer.is_some() {
                        <p class="position-assumed">{ &assumed }</p>
                    }
                    if let Some(position) = question {
                        { questions(position, &revealed, &draft.text) }
                    }
                    if let Some(answer) = &answer {
                        { findings.render_all(answer) }
                    }
                </div>
                if let Some(answer) = &answer {
                    { buttons(&cx, answer, question.is_none(), is_outdated) }
                }
            </div>
            if let Some((position, answer)) = answered {
                <answer::Storyboard position={position.clone()} answer={answer.clone()} />
                if let Some(overlay) = overlay {
                    { dialogs::dialog(overlay, position, answer.with_parser_assumptions(&assumed), &editor.text_for_address()) }
                }
            }
        </section>
    }
}

/// Returns the screen's title. `answer` is `None` while a `question` hides it.
fn headline(draft: &Draft, answer: Option<&Answer>, question: Option<&Position>, is_searching: bool) -> String {
    // If the text does not parse, the answer belongs to an earlier text and would mislead as a title.
    let is_ambiguous = !draft.readings().is_empty();
    if is_ambiguous {
        return words::AMBIGUOUS.to_owned();
    }
    if draft.mistake.is_some() {
        return words::UNREAD.to_owned();
    }

    match (answer, question) {
        (Some(_), _) if is_searching => words::SEARCHING.to_owned(),
        (Some(answer), _) => answer.headline.clone(),
        (None, Some(position)) => figure::words::subject(position),
        (None, None) => words::UNREAD.to_owned(),
    }
}

/// Collects the parts of the answer that appear on the board.
fn annotate<'a>(answer: Option<&'a Answer>, highlighted: &'a [Cell], findings: &Findings) -> Annotations<'a> {
    let Some(answer) = answer else { return Annotations { highlighted, ..Annotations::default() } };
    let remarks = answer.remarks.iter().map(|remark| (&*remark.text, findings.render_finding(remark))).collect();
    Annotations { at_fault: &answer.at_fault, at_risk: &answer.at_risk, highlighted, remarks, leader: None }
}

/// Renders the switch between the kinds of position.
fn kind_switcher(editing: &Editing) -> Html {
    let kind = |kind| {
        let pressed = editing.snapshot.kind() == kind;
        let onclick = editing.on(move |editor, _| editor.switch(kind));
        html! {
            <button type="button" class="tool" aria-pressed={pressed.to_string()} {onclick}>
                { words::kind(kind) }
            </button>
        }
    };
    html! {
        <div class="position-kinds">
            <p role="group" aria-label={words::KINDS}>{ for KINDS.map(kind) }</p>
            <span class="soft">{ words::ORIGIN }</span>
        </div>
    }
}

/// Renders what the students are asked, and the button that reveals the answer.
fn questions(position: &Position, revealed: &UseStateHandle<bool>, text: &str) -> Html {
    let is_revealed = **revealed;
    let setter = revealed.setter();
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
                <button type="button" class={classes!("button", is_revealed.then_some("second"))}
                    onclick={move |_| setter.set(!is_revealed)}>
                    { if is_revealed { words::HIDE } else { words::REVEAL } }
                </button>
                if is_revealed {
                    <Link class="link" to={Page::position(text.to_owned())}>{ EDIT_STATE }</Link>
                }
            </p>
        </>
    }
}

/// Renders the buttons that play or export an answer, and the answer's assumptions.
fn buttons(cx: &AppContext, answer: &Answer, is_editor: bool, disabled: bool) -> Html {
    let dialog_button = |label: &'static str, overlay: Overlay| {
        html! {
            <button type="button" class="button second" {disabled} onclick={cx.on_with(overlay, open_overlay)}>
                { label }
            </button>
        }
    };
    html! {
        <div class="position-buttons">
            // The witness is a run that ends in the position.
            if let Some(run) = &answer.witness {
                <button type="button" class="button" {disabled}
                    onclick={cx.on_with(run.scenario.clone(), |cx, run| {
                        open_evidence(cx, &run, Autoplay::Off)
                    })}>
                    { words::PLAY_ON }
                </button>
            }
            if is_editor {
                { dialog_button(MAKE_FIGURE, Overlay::PositionFigure) }
                { dialog_button(words::ASK, Overlay::PositionQuestion) }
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
        let timer = Timeout::new(ANNOUNCE_DEBOUNCE_MS, move || setter.set(text));
        move || drop(timer)
    });
    (*announced).clone()
}

/// Returns a ref for an element that can grow but does not shrink until `reset_key` or its width changes. This keeps
/// the board below it from jumping under the pointer.
#[hook]
fn use_growing_height(reset_key: usize) -> NodeRef {
    let node = use_node_ref();
    let (width, _) = dom::use_size(&node);
    let layout_key = (reset_key, width);
    let previous_key = use_mut_ref(|| layout_key);
    let element = node.clone();
    use_effect(move || {
        if let Some(element) = element.cast::<web_sys::Element>() {
            if previous_key.replace(layout_key) != layout_key {
                dom::set_style(&element, "min-height", "0");
            }
            dom::set_style(&element, "min-height", &format!("{}px", dom::pixels(&element, "height")));
        }
    });
    node
}
