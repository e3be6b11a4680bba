//! The entries of a course, which a lecturer orders, groups and removes.

use super::{Edited, set};
use crate::route::Page;
use crate::{dom, drafts};
use consensus_presentation::collection::Part;
use consensus_presentation::outline::{At, Entry, Group, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns the entries, kind by kind.
pub(super) fn list(edited: &Edited) -> Html {
    let of_kind = |part: Part| {
        let groups = edited.outline.groups.iter().enumerate().filter(|(_, group)| group.part == part);
        let groups: Vec<Html> = groups.map(|(number, own)| group(edited, number, own)).collect();
        let add = edited.on(move |outline| dom::point_at(format!("#group-{}", outline.add_group(part))));
        (!groups.is_empty()).then(|| {
            html! {
                <div key={part.field()} class="course-part">
                    <h3>{ words::heading(part) }</h3>
                    { for groups }
                    if part.field_in_group().is_some() {
                        <button type="button" class="link" onclick={add}>{ words::ADD_GROUP }</button>
                    }
                </div>
            }
        })
    };
    html! {
        <>
            if edited.outline.groups.is_empty() {
                <p class="soft">{ words::EMPTY }</p>
            }
            <div>{ for Part::ALL.into_iter().filter_map(of_kind) }</div>
        </>
    }
}

fn group(edited: &Edited, number: usize, group: &Group) -> Html {
    let (typed, id) = (edited.clone(), format!("group-{number}"));
    let oninput = move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        typed.change(Some(&field.id()), |outline| {
            outline.groups.get_mut(number).into_iter().for_each(|group| group.title = field.value());
        });
    };
    let remove = edited.on(|outline| outline.groups.retain(|group| !group.entries.is_empty()));
    html! {
        <>
            if group.part.field_in_group().is_some() {
                <p class="course-line">
                    <label for={id.clone()} class="soft">{ words::GROUP_TITLE }</label>
                    <input type="text" {id} maxlength="60" value={group.title.clone()} {oninput} />
                    if group.entries.is_empty() {
                        <button type="button" class="link" onclick={remove}>{ words::REMOVE_GROUP }</button>
                    }
                </p>
            }
            <ol>{ for group.entries.iter().enumerate().map(|(at, own)| entry(edited, (number, at), own)) }</ol>
        </>
    }
}

fn entry(edited: &Edited, at: At, entry: &Entry) -> Html {
    let title = entry.title(&edited.offers);
    let followed = entry.draft.filter(|key| drafts::read(*key).is_some());
    let origin = match (followed, entry.offer(&edited.offers)) {
        (Some(_), _) => words::FOLLOWS,
        (_, Some(_)) => words::SHIPPED,
        _ => words::OWN,
    };
    let shift = |down: bool, class: &'static str, symbol: &'static str| {
        let to = edited.outline.moved(at, down);
        let onclick = edited.on(move |outline| {
            outline.shift(at, down);
            to.into_iter().for_each(|(group, at)| dom::point_at(format!("#entry-{group}-{at} .{class}")));
        });
        let (label, stays) = (words::shift(&title, down), to.is_none().to_string());
        html! { <button type="button" class={classes!("tool", class)} aria-label={label} aria-disabled={stays} {onclick}>{ symbol }</button> }
    };
    let edit = entry.to_draft().map(|draft| {
        let edited = edited.clone();
        let onclick = move |_| {
            let key = followed.unwrap_or_else(|| drafts::add(draft.clone()));
            edited.change(None, |outline| outline.entry_mut(at).into_iter().for_each(|entry| entry.draft = Some(key)));
            edited.actions.go(Page::Draft(key.to_string()));
        };
        html! { <button type="button" class="tool" aria-label={words::edit(&title)} {onclick}>{ words::EDIT }</button> }
    });
    let problem = edited.outline.problem(entry, &edited.offers);
    html! {
        <li id={format!("entry-{}-{}", at.0, at.1)} class="course-entry">
            <p class="course-line">
                <span><b>{ &title }</b>{ " " }<span class="soft">{ origin }</span></span>
                { edit }
                { shift(false, "earlier", "↑") }
                { shift(true, "later", "↓") }
                <button type="button" class="tool" aria-label={words::remove(&title)}
                    onclick={edited.on(move |outline| outline.remove(at))}>{ "×" }</button>
            </p>
            if entry.part == Part::Practice && entry.item.is_object() {
                { set::fields(edited, at, &entry.item) }
            }
            if entry.is_handout() {
                <p class="refusal">{ words::NO_SOLUTION }</p>
            }
            { for problem.map(|sentence| html! { <p class="dead-end">{ sentence }</p> }) }
        </li>
    }
}
