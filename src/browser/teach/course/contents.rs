//! The course editor's table of contents, in which a lecturer reorders, groups and removes the entries of a course.

use super::{EditContext, MAX_LABEL_CHARS, set};
use crate::browser::library::drafts;
use crate::browser::navigation::router::navigate;
use crate::browser::platform::dom;
use crate::browser::widgets::field::TextField;
use crate::route::Page;
use consensus_teaching::collection::Part;
use consensus_teaching::outline::{At, Entry, Group, words};
use yew::prelude::*;

/// Renders a section for each kind of entry (a [`Part`]), such as lessons or challenges.
pub(super) fn list(context: &EditContext) -> Html {
    let section = |part: Part| {
        let groups = context.outline.groups.iter().enumerate().filter(|(_, group)| group.part == part);
        let groups: Vec<Html> = groups.map(|(index, group)| group_view(context, index, group)).collect();
        if groups.is_empty() {
            return None;
        }
        let add = context.on(move |outline| dom::focus_when_rendered(format!("#group-{}", outline.add_group(part))));
        Some(html! {
            <div key={part.field()} class="course-part">
                <h3>{ words::heading(part) }</h3>
                <>{ for groups }</>
                if can_be_grouped(part) {
                    <button type="button" class="link" onclick={add}>{ words::ADD_GROUP }</button>
                }
            </div>
        })
    };
    html! {
        <>
            if context.outline.groups.is_empty() {
                <p class="soft">{ words::EMPTY }</p>
            }
            <div>{ for Part::ALL.into_iter().filter_map(section) }</div>
        </>
    }
}

/// Returns whether a course file arranges this kind of entry in titled groups.
fn can_be_grouped(part: Part) -> bool {
    part.field_in_group().is_some()
}

/// Renders a group's entries, and an input for its title if this kind of entry can be grouped.
fn group_view(context: &EditContext, group_index: usize, group: &Group) -> Html {
    let id = format!("group-{group_index}");
    let on_change = {
        let context = context.clone();
        let id = id.clone();
        move |title: String| {
            context.change(Some(&id), |outline| {
                if let Some(group) = outline.groups.get_mut(group_index) {
                    group.title = title;
                }
            });
        }
    };
    let remove = context.on(|outline| outline.groups.retain(|group| !group.entries.is_empty()));
    let rows = group.entries.iter().enumerate().map(|(index, entry)| entry_row(context, (group_index, index), entry));
    html! {
        <key={group_index}>
            if can_be_grouped(group.part) {
                <div class="course-line">
                    <TextField {id} class="inline" label={words::GROUP_TITLE} value={group.title.clone()}
                        max_chars={MAX_LABEL_CHARS} {on_change} />
                    if group.entries.is_empty() {
                        <button type="button" class="link" onclick={remove}>{ words::REMOVE_GROUP }</button>
                    }
                </div>
            }
            <ol>{ for rows }</ol>
        </>
    }
}

/// Renders an entry with its buttons. `location` is the index of its group and its index within that group.
fn entry_row(context: &EditContext, location: At, entry: &Entry) -> Html {
    let title = entry.title(&context.offers);
    let linked_draft = entry.draft.filter(|key| drafts::read(*key).is_some());
    // An entry is linked to a draft, is a built-in item, or is stored in the course itself.
    let origin = match (linked_draft, entry.offer(&context.offers)) {
        (Some(_), _) => words::FOLLOWS,
        (_, Some(_)) => words::SHIPPED,
        _ => words::OWN,
    };
    // Editors work on drafts. If the entry has none, create one and link it, so that edits reach the course.
    let edit_button = entry.to_draft().map(|draft| {
        let context = context.clone();
        let onclick = move |_| {
            let key = linked_draft.unwrap_or_else(|| drafts::add(draft.clone()));
            context.change(None, |outline| {
                if let Some(entry) = outline.entry_mut(location) {
                    entry.draft = Some(key);
                }
            });
            navigate(&context.cx, Page::Draft(key.to_string()));
        };
        html! { <button type="button" class="tool" aria-label={words::edit(&title)} {onclick}>{ words::EDIT }</button> }
    });
    let (group_index, entry_index) = location;
    let problem = context.outline.problem(entry, &context.offers);
    html! {
        <li key={entry_index} id={format!("entry-{group_index}-{entry_index}")} class="course-entry">
            <p class="course-line">
                <span><b>{ &title }</b>{ " " }<span class="soft">{ origin }</span></span>
                { edit_button }
                { move_button(context, location, &title, Direction::Up) }
                { move_button(context, location, &title, Direction::Down) }
                <button type="button" class="tool" aria-label={words::remove(&title)}
                    onclick={context.on(move |outline| outline.remove(location))}>{ "×" }</button>
            </p>
            if entry.part == Part::Practice && entry.item.is_object() {
                { set::fields(context, location, &entry.item) }
            }
            // The entry came from a students' copy, which omits the solution.
            if entry.is_handout() {
                <p class="refusal">{ words::NO_SOLUTION }</p>
            }
            if let Some(message) = problem {
                <p class="dead-end">{ message }</p>
            }
        </li>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Direction {
    Up,
    Down,
}

/// Renders a button that moves the entry at `location` by one row.
fn move_button(context: &EditContext, location: At, title: &str, direction: Direction) -> Html {
    let down = direction == Direction::Down;
    let (class, symbol) = if down { ("later", "↓") } else { ("earlier", "↑") };
    let destination = context.outline.moved(location, down);
    let onclick = context.on(move |outline| {
        outline.shift(location, down);
        // Keep the focus on this button as the entry moves.
        if let Some((group, index)) = destination {
            dom::focus_when_rendered(format!("#entry-{group}-{index} .{class}"));
        }
    });
    let label = words::shift(title, down);
    let disabled = destination.is_none().to_string();
    html! {
        <button type="button" class={classes!("tool", class)} aria-label={label} aria-disabled={disabled} {onclick}>
            { symbol }
        </button>
    }
}
