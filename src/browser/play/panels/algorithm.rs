//! The Algorithm panel. It describes the last step of a node, and shows the protocol's pseudocode with the lines that
//! this step executed highlighted (CSS class `lit`). A click on a line runs to a step that executes it.
//!
//! A *variant* is a deliberately broken version of the protocol, and the line that it omits is `struck` out. If a
//! challenge asks which rule is missing, access is `Concealed`: the panel shows only the correct pseudocode, because
//! highlights would give away the answer.

use crate::browser::navigation::actions::show_error;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::planning::change_when_planned;
use crate::browser::play::actions::run::restore_rule;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::use_run;
use crate::browser::play::state::PlayState;
use consensus_narration::algorithm::{
    Access, Algorithm as Model, Block, Change, Line, Reason, Row, Section, Step, preamble, with_identifiers, words,
};
use consensus_narration::details::Details;
use consensus_presentation::player::{LineFound, Player};
use consensus_presentation::timeline;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Variant};
use consensus_simulation::scenario::library;
use web_sys::Element;
use yew::prelude::*;

/// The deepest indentation level that has its own style.
const MAX_INDENT: usize = 3;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AlgorithmProps {
    /// The node whose steps are shown; `None` shows those of all nodes.
    pub node: Option<NodeId>,
    pub nodes: usize,
    /// The hash of the trace up to the cursor.
    pub hash: String,
    pub playing: bool,
}

/// The message shown if a clicked line is not executed later in the run.
struct SearchNote {
    text: String,
    /// The trace hash after the search. The message disappears when the hash changes.
    hash: String,
}

/// Renders the step controls, the last step and the pseudocode.
#[component]
pub(crate) fn Algorithm(AlgorithmProps { node, nodes, hash, playing }: &AlgorithmProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let code = use_node_ref();
    let note = use_state(|| None::<SearchNote>);
    let variant = run.session().scenario().variant;
    let model = use_memo((*node, hash.clone(), variant), |(node, ..)| run.algorithm(*node));
    let step = model.as_ref().as_ref().and_then(|model| model.step.as_ref());
    // Do not scroll during playback, so that the lines can be read and clicked.
    use_effect_with((step.map(|step| step.event), *playing), {
        let code = code.clone();
        move |(_, playing)| {
            if let Some(code) = code.cast::<Element>()
                && !playing
            {
                scroll_to_highlight(&code);
            }
        }
    });
    let Some(model) = model.as_ref() else { return html! { <p>{ words::NO_PSEUDOCODE }</p> } };
    let sections = preamble(run.session().scenario());
    let protocol = run.session().scenario().protocol;
    let listing = Listing { cx: &cx, protocol, model, node: *node, note: &note };
    let note_text = note.as_ref().filter(|note| note.hash == *hash).map(|note| note.text.clone());
    html! {
        <div class="algorithm">
            { controls(&cx, *node, *nodes, *playing) }
            <section class="step" tabindex="0" aria-label={words::LAST_STEP}
                aria-live={if *playing { "off" } else { "polite" }}>
                if let Some(message) = note_text {
                    <p class="note">{ message }</p>
                }
                { step.map_or_else(|| html! { <p class="soft">{ words::NO_STEP }</p> }, last_step) }
            </section>
            <section class="code" ref={code} tabindex="0" aria-label={words::PSEUDOCODE}>
                <p class="soft">{ if model.access == Access::Concealed { words::CONCEALED } else { words::HOW } }</p>
                if !sections.is_empty() {
                    <details class="preamble">
                        <summary>{ words::PREAMBLE }</summary>
                        { for sections.iter().map(|section| declarations(protocol, section)) }
                    </details>
                }
                { for model.blocks.iter().map(|block| listing.block(block)) }
                if !model.details.is_empty() {
                    <details>
                        <summary>{ words::DETAILS }</summary>
                        { for model.details.iter().map(|block| listing.block(block)) }
                    </details>
                }
                <p class="soft source">{ words::SOURCE }{ model.source }{ ". " }{ model.legend.clone() }</p>
            </section>
        </div>
    }
}

/// Scrolls `code` to show as many highlighted lines as possible. Expands the collapsed section if all are in it.
fn scroll_to_highlight(code: &Element) {
    let find = |selector| code.query_selector(selector).ok().flatten();
    let Some(first_highlight) = find(".lit") else { return };
    if let Ok(Some(details)) = first_highlight.closest("details") {
        let _ = details.set_attribute("open", "");
    }
    let viewport = code.get_bounding_client_rect();
    let bounds_of = |selector| find(selector).as_ref().unwrap_or(&first_highlight).get_bounding_client_rect();
    let block = bounds_of(".block.main");
    let last = bounds_of(".block.main :nth-last-child(1 of .lit)");
    // If the block does not fit, prefer the last highlighted line, which shows the outcome of the step.
    let (top, bottom) = if block.height() <= viewport.height() {
        (block.top(), block.bottom())
    } else {
        let first = bounds_of(".block.main .lit");
        let top = first.top().max(last.bottom() - viewport.height()).min(last.top());
        (top, last.bottom())
    };
    if top < viewport.top() || bottom > viewport.bottom() {
        let margin = ((viewport.height() - (bottom - top)) / 2.0).max(0.0);
        code.set_scroll_top(code.scroll_top() + (top - viewport.top() - margin) as i32);
    }
}

/// Renders the step buttons and the menu that selects which node to follow.
fn controls(cx: &AppContext, node: Option<NodeId>, nodes: usize, playing: bool) -> Html {
    let button = |id: &'static str, name: &'static str, change: fn(&mut Player, Option<NodeId>)| {
        let onclick = cx.on_with((change, node), |cx, (change, node)| {
            change_when_planned(cx, move |player| change(player, node), |_, ()| {})
        });
        html! { <button type="button" class="link" {id} {onclick}>{ name }</button> }
    };
    let onchange = cx.handler(|cx, event: Event| {
        let node = dom::value(&event).parse().ok().map(NodeId);
        set_details(cx, Some(Details::Algorithm(node)));
    });
    let option =
        |id: NodeId| html! { <option value={id.0.to_string()} selected={node == Some(id)}>{ id.to_string() }</option> };
    let toggle = if playing { timeline::words::PAUSE } else { timeline::words::PLAY };
    html! {
        <div class="stepper">
            { button("previous-step", words::PREVIOUS, Player::previous_step_of) }
            { button("next-step", words::NEXT, Player::next_step_of) }
            // On a phone, the panel covers the main play button, so it needs its own.
            <span class="covered">{ button("toggle-step", toggle, |player, _| player.toggle()) }</span>
            <select aria-label={words::FOLLOW} {onchange}>
                <option value="" selected={node.is_none()}>{ words::ALL_NODES }</option>
                { for NodeId::all(nodes).map(option) }
            </select>
        </div>
    }
}

fn declarations(protocol: &AnyProtocol, section: &Section) -> Html {
    html! {
        <>
            <h3>{ section.heading }</h3>
            <dl>
                for declaration in &section.declarations {
                    <div>
                        <dt>{ with_identifiers(protocol, declaration.text) }</dt>{ " " }<dd>{ declaration.meaning }</dd>
                    </div>
                }
            </dl>
        </>
    }
}

fn last_step(step: &Step) -> Html {
    let change = |Change { name, before, after }: &Change| {
        html! {
            <div>
                <dt translate="no">{ *name }</dt>
                <dd>
                    { before }
                    <span aria-hidden="true">{ " → " }</span>
                    <span class="hidden">{ " " }{ words::BECOMES }{ " " }</span>
                    <b>{ after }</b>
                </dd>
            </div>
        }
    };
    html! {
        <>
            <h3>{ &step.title }</h3>
            if !step.fields.is_empty() {
                <p class="fields" translate="no">{ &step.fields }</p>
            }
            { reasons(&step.reasons, LineNumbers::Visible) }
            if step.unlisted > 0 {
                <p class="soft">{ words::unlisted(step.unlisted) }</p>
            }
            if !step.changes.is_empty() {
                <dl class="changes">{ for step.changes.iter().map(change) }</dl>
            }
        </>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum LineNumbers {
    Visible,
    Hidden,
}

/// Renders the node's reason for executing each line.
fn reasons(reasons: &[Reason], line_numbers: LineNumbers) -> Html {
    let reason = |reason: &Reason| {
        html! {
            <li class={classes!(reason.departs.then_some("departs"))}>
                if line_numbers == LineNumbers::Visible {
                    <span class="number"><span class="hidden">{ words::LINE }{ " " }</span>{ reason.line }</span>
                }
                <span>{ &reason.sentence }</span>
            </li>
        }
    };
    html! { if !reasons.is_empty() { <ol class="rule-list">{ for reasons.iter().map(reason) }</ol> } }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ReasonsProps {
    pub event: u32,
}

/// Renders the reasons for a node's behaviour in an event, for views without the pseudocode.
#[component]
pub(crate) fn Reasons(ReasonsProps { event }: &ReasonsProps) -> Html {
    let run = use_run();

    let branch = run.session().branch();
    let event_reasons = use_memo((*event, branch), |(event, _)| run.reasons(*event));
    html! { <div class="rule">{ reasons(&event_reasons, LineNumbers::Hidden) }</div> }
}

/// The pseudocode, and what its lines need to react to a click.
struct Listing<'a> {
    cx: &'a AppContext,
    protocol: &'static AnyProtocol,
    model: &'a Model,
    node: Option<NodeId>,
    note: &'a UseStateHandle<Option<SearchNote>>,
}

impl Listing<'_> {
    fn block(&self, block: &Block) -> Html {
        let is_main = self.model.main_block().is_some_and(|main| std::ptr::eq(main, block));
        html! {
            <div class={classes!("block", is_main.then_some("main"))}>
                <h3>
                    { block.heading }
                    if block.extension {
                        <small>{ words::EXTENSION }</small>
                    }
                    <small>{ if block.section.is_empty() { words::ADDITION } else { block.section } }</small>
                </h3>
                <ol>{ for block.lines.iter().map(|line| self.line(line)) }</ol>
            </div>
        }
    }

    fn line(&self, line: &Line) -> Html {
        let row = |Row { depth, code, comment, .. }: Row| {
            html! {
                <span data-depth={depth.min(MAX_INDENT).to_string()}>
                    { with_identifiers(self.protocol, code) }{ " " }
                    if !comment.is_empty() {
                        <i>{ "//\u{a0}" }{ comment }{ " " }</i>
                    }
                </span>
            }
        };
        let content = html! {
            <>
                <span class="number">{ line.number }</span>
                <span class="text">{ for line.code_rows().map(row) }</span>
                if line.lit {
                    <span class="hidden">{ ", " }{ words::TAKEN }</span>
                }
                if line.struck {
                    <span class="hidden">{ ", " }{ words::STRUCK }</span>
                }
            </>
        };
        let class = classes!(line.lit.then_some("lit"), line.struck.then_some("struck"));
        let variant_buttons = line
            .variants
            .iter()
            .map(|variant| self.variant_button(words::STRIKE, words::strike(line.number, variant), Some(*variant)));
        html! {
            <li key={line.id} {class} data-line={line.id}>
                if self.model.access == Access::Concealed {
                    <span class="statement">{ content }</span>
                } else {
                    <button type="button" class="statement" onclick={self.run_to(line)}>{ content }</button>
                }
                if line.struck && self.model.access == Access::Full {
                    { self.variant_button(words::RESTORE, words::restore(line.number), None) }
                }
                { for variant_buttons }
            </li>
        }
    }

    /// Returns a click handler that moves the run to a step that executes `line`.
    fn run_to(&self, line: &Line) -> Callback<MouseEvent> {
        let (cx, note, node) = (self.cx.clone(), self.note.clone(), self.node);
        let (id, number) = (line.id, line.number);
        Callback::from(move |_| {
            let note = note.clone();
            let report = move |cx: &AppContext, found| {
                let message = match found {
                    LineFound::Later => None,
                    LineFound::Earlier => Some(words::earlier(number)),
                    LineFound::Nowhere => Some(words::not_reached(number, node)),
                };
                note.set(message.map(|text| SearchNote { text, hash: Playback::of(cx).view().hash }));
            };
            change_when_planned(&cx, move |player| player.run_to_line(id, node), report);
        })
    }

    /// Renders a button that opens the run in which the broken `variant` fails. Without a variant, the button replays
    /// the current steps on the correct protocol.
    fn variant_button(&self, text: &'static str, name: String, variant: Option<&'static Variant>) -> Html {
        let (cx, note) = (self.cx.clone(), self.note.clone());
        let onclick = move |_| {
            let protocol = cx.get::<PlayState>().scenario.protocol.id;
            match variant.and_then(|variant| library::bug(protocol, variant.id)).map(|bug| bug.try_scenario()) {
                Some(Ok(scenario)) => start_or_report(&cx, scenario),
                Some(Err(error)) => show_error(&cx, error),
                None => restore_rule(&cx),
            }
            // Starting a run closes this panel, so reopen it.
            set_details(&cx, Some(Details::Algorithm(None)));
            note.set(None);
        };
        html! {
            <button type="button" class="strike" title={name.clone()} aria-label={name} {onclick}>{ text }</button>
        }
    }
}
