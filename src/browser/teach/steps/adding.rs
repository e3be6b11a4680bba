//! The buttons and dialogs with which a lecturer turns the current run into a lesson step or a slide. Steps and slides
//! are both called *parts* of a draft.

use super::lesson::StepForm;
use super::list::PartKind;
use super::slides::SlideForm;
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::actions::{close_overlay, report_error};
use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::teach::actions::steps::{add_part, add_slide, arrange_parts, ask_here};
use crate::browser::widgets::dialog::Dialog;
use crate::route::Page;
use consensus_teaching::authoring::steps::questions::{Offer, Proposal};
use consensus_teaching::authoring::steps::words;
use consensus_teaching::authoring::{Draft, Kind};
use serde_json::Value;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Renders the authoring toolbar's buttons for adding a question and a slide.
pub(crate) fn buttons(cx: &AppContext) -> Html {
    html! {
        <>
            <button type="button" class="tool" id="ask-here" aria-haspopup="dialog"
                onclick={cx.on(ask_here)}>
                { words::ASK_HERE }
            </button>
            <button type="button" class="tool" id="add-slide" aria-haspopup="dialog"
                onclick={cx.on(add_slide)}>
                { words::ADD_SLIDE }
            </button>
        </>
    }
}

/// Renders the dialog in which the lecturer picks a question.
pub(crate) fn ask(cx: &AppContext, offer: &Offer) -> Html {
    let card = |step: &Value, content: Html| {
        let onclick =
            cx.on_with(step.clone(), |cx, step| add_part(cx, Kind::Lesson, drafts::latest(Kind::Lesson), step));
        html! { <li><button type="button" class="card" {onclick}>{ content }</button></li> }
    };
    let question = |Proposal { ask, right, reply, step, .. }: &Proposal| {
        card(step, html! { <><b>{ ask }</b>{ words::right_answer(right) }<span>{ reply }</span></> })
    };
    let text_only_label = html! { <><b>{ words::TEXT_ALONE }</b><span>{ words::TEXT_ALONE_NOTE }</span></> };
    let dialog = html! {
        <Dialog key="ask" title={words::ASK_HERE}>
            <p>{ if offer.questions.is_empty() { words::NO_QUESTION } else { words::PICK } }</p>
            // A step's script acts at timestamps, which several events can share. Warn if that has moved the lecturer's
            // interventions, or if the step opens some events later than the one on screen.
            if offer.realigned.is_some() {
                <p class="soft">{ words::REALIGNED }</p>
            }
            if offer.late_by > 0 {
                <p class="soft">{ words::late(offer.late_by) }</p>
            }
            <ul class="proposals">
                { for offer.questions.iter().map(question) }
                { card(&offer.text_alone, text_only_label) }
            </ul>
        </Dialog>
    };
    html! { <>{ for [dialog] }</> }
}

/// Renders the dialog for editing the part that was just added at `index`.
pub(crate) fn added(key: Key, index: usize) -> Html {
    drafts::read(key)
        .map(|draft| html! { <AddedDialog key={key} draft_key={key} {index} {draft} /> })
        .into_iter()
        .collect()
}

#[derive(PartialEq, Properties)]
struct AddedDialogProps {
    draft_key: Key,
    index: usize,
    draft: Draft,
}

#[component]
fn AddedDialog(AddedDialogProps { draft_key: key, index, draft }: &AddedDialogProps) -> Html {
    let cx = use_app_context();
    let key = *key;
    let index = *index;
    let part_kind = PartKind::of(draft.kind);
    // Select the first field's text, so that typing replaces it.
    use_effect_with((), |()| {
        if let Some(first) = dom::find::<HtmlTextAreaElement>("dialog textarea") {
            let _ = first.focus();
            first.select();
        }
    });
    let parts = (part_kind.parts_of)(&draft.file);
    // `arrange_parts` keeps only the listed parts, so passing these indices removes the new part.
    let other_indices: Vec<usize> = (0..parts.len()).filter(|other| *other != index).collect();
    let move_to_new_draft = parts.get(index).map(|part| {
        let (cx, other_indices, part) = (cx.clone(), other_indices.clone(), part.clone());
        let kind = draft.kind;
        move |_| {
            let result = arrange_parts(key, &other_indices);
            if result.is_ok() {
                add_part(&cx, kind, None, part.clone());
            }
            report_error(&cx, result)
        }
    });
    let discard = cx.on_with((key, other_indices), |cx, (key, other_indices)| {
        report_error(cx, arrange_parts(key, &other_indices));
        close_overlay(cx);
    });
    let open_editor = cx.on_with(Page::Draft(key.to_string()), navigate);
    let file = draft.file.clone();
    html! {
        <Dialog title={words::added(part_kind.name, index, draft.title())}>
            if draft.kind == Kind::Lesson {
                <StepForm draft={key} {file} {index} />
            } else {
                <SlideForm draft={key} {file} {index} />
            }
            <p class="alarm step-mistake" role="status">{ (part_kind.find_error)(&draft.file) }</p>
            <p class="foot">
                <button type="button" class="button" onclick={cx.on(close_overlay)}>{ words::DONE }</button>
                <button type="button" onclick={open_editor}>{ part_kind.open_label }</button>
                if let Some(onclick) = move_to_new_draft && parts.len() > 1 {
                    <button type="button" {onclick}>{ part_kind.new_draft_label }</button>
                }
                <button type="button" onclick={discard}>{ words::DISCARD }</button>
            </p>
        </Dialog>
    }
}
