//! Computes and renders the answer to a *position*, a cluster state that the user typed. The answer says whether the
//! state is reachable. It consists of findings and a *storyboard*, a series of snapshots of a run that reaches it.

use super::board::{self, Annotations};
use crate::browser::learn::actions::position::open_evidence;
use crate::browser::platform::checker::position::FullSearch;
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::Autoplay;
use consensus_position::{Answer, Cell, Detail, Effort, Finding, Panel, Position, answer, figure, words};
use gloo::timers::callback::Timeout;
use std::cell::OnceCell;
use std::rc::Rc;
use yew::prelude::*;

/// How long editing must pause before the full search starts in a web worker.
const DEBOUNCE_MS: u32 = 200;

/// A finished full search.
struct SearchResult {
    position: Position,
    answer: Option<Rc<Answer>>,
}

/// Returns the best answer so far, and whether the full search is pending. That search is needed only if the quick one
/// is inconclusive.
#[hook]
pub fn use_answer(position: Option<&Position>) -> (Option<Rc<Answer>>, bool) {
    let quick_answer = use_memo(position.cloned(), |position| {
        position.as_ref().map(|position| Rc::new(answer(position, Effort::Quick)))
    });
    let quick_answer = (*quick_answer).clone();

    let last_search = use_state(|| None::<SearchResult>);
    let search_result = (*last_search).as_ref().filter(|result| Some(&result.position) == position);
    let full_answer = search_result.and_then(|result| result.answer.clone());
    let is_inconclusive = quick_answer.as_ref().is_some_and(|answer| answer.possible.is_none());
    let to_search = if is_inconclusive && search_result.is_none() { position } else { None };

    use_effect_with(to_search.cloned(), move |to_search| {
        // Keeps the search alive from when the timer starts it until the cleanup below cancels it.
        let search = Rc::new(OnceCell::new());
        let timer = to_search.clone().map(|position| {
            let (search, searched) = (search.clone(), position.clone());
            let on_done = Callback::from(move |answer: Option<Answer>| {
                last_search.set(Some(SearchResult { position: searched.clone(), answer: answer.map(Rc::new) }))
            });
            Timeout::new(DEBOUNCE_MS, move || _ = search.set(FullSearch::start(position, on_done)))
        });
        move || drop((timer, search))
    });
    (full_answer.or(quick_answer), to_search.is_some())
}

/// Renders findings. Hovering over a finding, or focusing it, highlights the cells that it refers to.
pub(super) struct Findings {
    pub cx: AppContext,
    pub highlight: UseStateSetter<Vec<Cell>>,
}

impl Findings {
    /// Renders the main findings, followed by collapsible details.
    pub(super) fn render_all(&self, answer: &Answer) -> Html {
        let item = |finding: &Finding| html! { <li>{ self.render_finding(finding) }</li> };
        let list = |findings: &[Finding]| findings.iter().map(item).collect::<Html>();
        let detail = |Detail { title, findings }: &Detail| {
            html! { <details><summary>{ title }</summary><ul>{ list(findings) }</ul></details> }
        };
        html! {
            <>
                <ul class="position-findings">{ list(&answer.findings) }</ul>
                { for answer.details.iter().map(detail) }
            </>
        }
    }

    /// Renders one finding. If a run proves it, part of the text is a button that opens that run.
    pub(super) fn render_finding(&self, Finding { text, cells, proof }: &Finding) -> Html {
        let parts = proof.as_ref().and_then(|proof| Some((text.split_once(&proof.words)?, proof)));
        // A finding without a button must be focusable itself, so that keyboard users can highlight its cells.
        let tabindex = (parts.is_none() && !cells.is_empty()).then_some("0");
        html! {
            <span class="finding" {tabindex} onpointerenter={self.highlight_callback(cells)}
                onpointerleave={self.highlight_callback(&[])}
                onfocusin={self.highlight_callback(cells)} onfocusout={self.highlight_callback(&[])}>
                if let Some(((before, after), proof)) = parts {
                    { before }
                    <button type="button" class="link" title={words::OPENS_RUN}
                        onclick={self.cx.on_with(proof.run.scenario.clone(), |cx, run| {
                            open_evidence(cx, &run, Autoplay::On)
                        })}>
                        { &proof.words }
                    </button>
                    { after }
                } else {
                    { text }
                }
            </span>
        }
    }

    fn highlight_callback<E: 'static>(&self, cells: &[Cell]) -> Callback<E> {
        let highlight = self.highlight.clone();
        let cells = cells.to_vec();
        Callback::from(move |_| highlight.set(cells.clone()))
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct StoryboardProps {
    pub position: Position,
    pub answer: Rc<Answer>,
}

/// Renders the snapshots of the run that reaches the position.
#[component]
pub(super) fn Storyboard(StoryboardProps { position, answer }: &StoryboardProps) -> Html {
    let panels = answer.witness.as_ref().map_or(&[][..], |run| &run.panels);
    let panel = |(index, panel): (usize, &Panel)| {
        html! {
            <li>
                <h3>{ figure::words::label(position, index, panels.len()) }{ " " }{ &panel.title }</h3>
                { board::board(&panel.state, &Annotations { leader: panel.leader, ..Annotations::default() }, None) }
                <p class="soft">{ &panel.caption }</p>
            </li>
        }
    };
    html! {
        if !panels.is_empty() {
            <section class="position-story">
                <h2>{ words::STORYBOARD }</h2>
                <ol>{ for panels.iter().enumerate().map(panel) }</ol>
            </section>
        }
    }
}
