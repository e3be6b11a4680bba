//! Adds a step or a slide from the run on the stage.

use super::super::dialog::Dialog;
use super::lesson::StepForm;
use super::list::Parts;
use super::slides::SlideForm;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::drafts::{self, Key};
use crate::route::Page;
use consensus_presentation::authoring::steps::questions::{Offer, Proposal};
use consensus_presentation::authoring::steps::words;
use consensus_presentation::authoring::{Draft, Kind};
use serde_json::Value;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Returns the buttons in the lecturer's bar.
pub fn buttons(actions: &Actions) -> Html {
    html! {
        <>
            <button type="button" class="tool" id="ask-here" aria-haspopup="dialog" onclick={actions.on(Actions::ask_here)}>{ words::ASK_HERE }</button>
            <button type="button" class="tool" id="add-slide" aria-haspopup="dialog" onclick={actions.on(Actions::add_slide)}>{ words::ADD_SLIDE }</button>
        </>
    }
}

/// Returns the dialog in which the lecturer picks a question.
pub fn ask(actions: &Actions, offer: &Offer) -> Html {
    let card = |step: &Value, content: Html| {
        let onclick = actions
            .on_with(step.clone(), |actions, step| actions.add_part(Kind::Lesson, drafts::latest(Kind::Lesson), step));
        html! { <li><button type="button" class="card" {onclick}>{ content }</button></li> }
    };
    let question = |Proposal { ask, right, reply, step, .. }: &Proposal| {
        card(step, html! { <><b>{ ask }</b>{ words::right_answer(right) }<span>{ reply }</span></> })
    };
    let dialog = html! {
        <Dialog key="ask" title={words::ASK_HERE}>
            <p>{ if offer.questions.is_empty() { words::NO_QUESTION } else { words::PICK } }</p>
            if offer.realigned.is_some() {
                <p class="soft">{ words::REALIGNED }</p>
            }
            if offer.late_by > 0 {
                <p class="soft">{ words::late(offer.late_by) }</p>
            }
            <ul class="proposals">
                { for offer.questions.iter().map(question) }
                { card(&offer.text_alone, html! { <><b>{ words::TEXT_ALONE }</b><span>{ words::TEXT_ALONE_NOTE }</span></> }) }
            </ul>
        </Dialog>
    };
    html! { <>{ for [dialog] }</> }
}

/// Returns the dialog with the words of a step or a slide that has just been added.
pub fn added(key: Key, place: usize) -> Html {
    drafts::read(key).map(|draft| html! { <Added key={key} draft_key={key} {place} {draft} /> }).into_iter().collect()
}

#[derive(PartialEq, Properties)]
struct AddedProps {
    draft_key: Key,
    place: usize,
    draft: Draft,
}

#[component]
fn Added(AddedProps { draft_key: key, place, draft }: &AddedProps) -> Html {
    let (actions, key, place, parts) = (use_actions(), *key, *place, Parts::of(draft.kind));
    // Typing replaces the first text.
    use_effect_with((), |()| {
        if let Some(first) = dom::find::<HtmlTextAreaElement>("dialog textarea") {
            let _ = first.focus();
            first.select();
        }
    });
    let all = (parts.all)(&draft.file);
    let others: Vec<usize> = (0..all.len()).filter(|other| *other != place).collect();
    let separate = all.get(place).map(|part| {
        let (actions, others, kind, part) = (actions.clone(), others.clone(), draft.kind, part.clone());
        move |_| {
            actions.report(actions.arrange_parts(key, &others).map(|()| actions.add_part(kind, None, part.clone())))
        }
    });
    let discard = actions.on_with((key, others), |actions, (key, others)| {
        actions.report(actions.arrange_parts(key, &others));
        actions.close();
    });
    let open = actions.on_with(Page::Draft(key.to_string()), Actions::go);
    let file = draft.file.clone();
    html! {
        <Dialog title={words::added(parts.name, place, draft.title())}>
            if draft.kind == Kind::Lesson {
                <StepForm draft={key} {file} {place} />
            } else {
                <SlideForm draft={key} {file} {place} />
            }
            <p class="alarm step-mistake" role="status">{ (parts.mistake)(&draft.file) }</p>
            <p class="foot">
                <button type="button" class="button" onclick={actions.on(Actions::close)}>{ words::DONE }</button>
                <button type="button" onclick={open}>{ parts.open }</button>
                if let Some(onclick) = separate && all.len() > 1 {
                    <button type="button" {onclick}>{ parts.separate }</button>
                }
                <button type="button" onclick={discard}>{ words::DISCARD }</button>
            </p>
        </Dialog>
    }
}
