//! The list of a draft's *parts* (a lesson's steps or a deck's slides), with buttons to edit, preview, reorder and
//! remove them.

use crate::browser::library::drafts::{self, Key};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::teach::actions::drafts::begin_authoring;
use crate::browser::teach::actions::steps::{arrange_parts, show_part};
use consensus_teaching::authoring::Kind;
use consensus_teaching::authoring::steps::{lesson, slide, texts, words};
use serde_json::Value;
use yew::prelude::*;

/// The accessors and labels that differ between steps and slides.
pub(super) struct PartKind {
    pub parts_of: fn(&Value) -> &[Value],
    pub find_error: fn(&Value) -> Option<String>,
    /// Returns a part's type and title, for its row in the list.
    summary: fn(&Value) -> (String, String),
    pub name: &'static str,
    heading: &'static str,
    add_label: &'static str,
    preview_label: &'static str,
    pub open_label: &'static str,
    pub new_draft_label: &'static str,
}

impl PartKind {
    pub(super) fn of(kind: Kind) -> PartKind {
        match kind {
            Kind::Lesson => PartKind {
                parts_of: lesson::steps,
                find_error: texts::lesson_mistake,
                summary: words::step_summary,
                name: words::STEP,
                heading: words::STEPS,
                add_label: words::MORE_STEPS,
                preview_label: words::SHOW_LESSON,
                open_label: words::OPEN_LESSON,
                new_draft_label: words::NEW_LESSON,
            },
            _ => PartKind {
                parts_of: slide::slides,
                find_error: texts::deck_mistake,
                summary: |entry| (words::slide_summary(entry), slide::title(entry)),
                name: words::SLIDE,
                heading: words::SLIDES,
                add_label: words::MORE_SLIDES,
                preview_label: words::SHOW_DECK,
                open_label: words::OPEN_DECK,
                new_draft_label: words::NEW_DECK,
            },
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct PartListProps {
    pub draft: Key,
    pub kind: Kind,
    pub file: Value,
    /// Renders the form for a part, given the draft's JSON and the part's index.
    pub form: Callback<(Value, usize), Html>,
    /// Content to show after the list.
    #[prop_or_default]
    pub children: Html,
}

/// The state that the list's buttons share.
#[derive(Clone)]
struct Controls {
    cx: AppContext,
    key: Key,
    name: &'static str,
    count: usize,
    /// The index of the part whose form is open.
    expanded_index: UseStateHandle<Option<usize>>,
    /// The last action's status message, and the draft's JSON at that time. A later edit hides the message.
    status: UseStateHandle<Option<(String, Value)>>,
}

fn button_id(label: &str, index: usize) -> String {
    format!("part-{}-{index}", label.to_lowercase())
}

impl Controls {
    fn set_status(&self, message: String) {
        self.status.set(drafts::read(self.key).map(|draft| (message, draft.file)));
    }

    /// Keeps only the parts at the indices in `order`, in that order, and focuses the button `focus_id`. Rows are keyed
    /// by index, so that button exists even before the next render.
    fn arrange(&self, order: Vec<usize>, success_message: String, focus_id: String) {
        if let Err(error) = arrange_parts(self.key, &order) {
            return self.set_status(error.to_string());
        }
        self.expanded_index.set(order.iter().position(|index| Some(*index) == *self.expanded_index));
        self.set_status(success_message);
        dom::focus(dom::find(&format!("#{focus_id}")));
    }

    fn toggle_form(&self, index: usize) {
        let is_open = *self.expanded_index == Some(index);
        self.expanded_index.set(if is_open { None } else { Some(index) });
    }

    fn move_up(&self, index: usize) {
        if index > 0 {
            self.swap_parts(index, index - 1, words::UP);
        }
    }

    fn move_down(&self, index: usize) {
        self.swap_parts(index, index + 1, words::DOWN);
    }

    /// Swaps two parts, unless `to` is out of range. The focus follows the moved part's button `label`.
    fn swap_parts(&self, from: usize, to: usize, label: &str) {
        if to < self.count {
            let mut order: Vec<_> = (0..self.count).collect();
            order.swap(from, to);
            self.arrange(order, words::moved(self.name, from, to, self.count), button_id(label, to));
        }
    }

    fn remove(&self, index: usize) {
        let order: Vec<_> = (0..self.count).filter(|other| *other != index).collect();
        // Focus the part that moves into the gap, or the last part, or the add button if none is left.
        let next_focus_id = match order.len() {
            0 => "add-part".to_owned(),
            remaining => button_id(words::EDIT, index.min(remaining - 1)),
        };
        self.arrange(order, words::removed(self.name, index), next_focus_id);
    }

    fn preview(&self, index: usize) {
        let controls = self.clone();
        yew::platform::spawn_local(async move {
            if let Err(error) = show_part(&controls.cx, controls.key, index).await {
                controls.set_status(error.to_string());
            }
        });
    }

    fn button(&self, label: &'static str, index: usize, click: fn(&Controls, usize)) -> Html {
        let controls = self.clone();
        let enabled = match label {
            words::UP => index > 0,
            words::DOWN => index + 1 < self.count,
            _ => true,
        };
        let expanded = (label == words::EDIT).then(|| (*self.expanded_index == Some(index)).to_string());
        html! {
            <button type="button" class="tool" id={button_id(label, index)}
                aria-label={words::button(label, self.name, index)}
                aria-expanded={expanded} aria-disabled={(!enabled).then_some("true")}
                onclick={move |_| click(&controls, index)}>
                { label }
            </button>
        }
    }
}

#[component]
pub(super) fn PartList(PartListProps { draft, kind, file, form, children }: &PartListProps) -> Html {
    let cx = use_app_context();
    let part_kind = PartKind::of(*kind);
    let parts = (part_kind.parts_of)(file);
    let expanded_index = use_state(|| None);
    let status = use_state(|| None);
    let controls =
        Controls { cx: cx.clone(), key: *draft, name: part_kind.name, count: parts.len(), expanded_index, status };
    let row = |(index, part): (usize, &Value)| {
        let (kind, title) = (part_kind.summary)(part);
        html! {
            <li key={index}>
                <div class="part-line">
                    <h3><small>{ words::numbered(part_kind.name, index) }{ " · " }{ kind }</small>{ " " }{ title }</h3>
                    <p class="draft-tools">
                        { controls.button(words::EDIT, index, Controls::toggle_form) }
                        { controls.button(words::SHOW, index, Controls::preview) }
                        { controls.button(words::UP, index, Controls::move_up) }
                        { controls.button(words::DOWN, index, Controls::move_down) }
                        { controls.button(words::REMOVE, index, Controls::remove) }
                    </p>
                </div>
                if *controls.expanded_index == Some(index) {
                    { form.emit((file.clone(), index)) }
                }
            </li>
        }
    };
    let preview = cx.on_with(controls.clone(), |_, controls| controls.preview(0));
    let error = (part_kind.find_error)(file);
    // Hide a status message that is outdated or only repeats the error.
    let status = controls
        .status
        .as_ref()
        .filter(|(message, status_file)| status_file == file && Some(message) != error.as_ref());
    html! {
        <>
            <h2>{ part_kind.heading }</h2>
            <ol class="step-list">{ for parts.iter().enumerate().map(row) }</ol>
            <p class="onward">
                <button type="button" class="button" id="show-parts" onclick={preview}>
                    { part_kind.preview_label }
                </button>
                <button type="button" class="button second" id="add-part"
                    onclick={cx.on(begin_authoring)}>
                    { part_kind.add_label }
                </button>
            </p>
            { children.clone() }
            <div class="step-status" role="status">
                { for status.map(|(message, _)| html! { <p>{ message }</p> }) }
                { for error.map(|message| html! { <p class="alarm">{ message }</p> }) }
            </div>
        </>
    }
}
