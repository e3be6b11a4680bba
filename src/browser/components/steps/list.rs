//! The steps of a lesson or the slides of a deck in their editor: opens, shows, moves and removes them.

use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::drafts::Key;
use consensus_presentation::authoring::Kind;
use consensus_presentation::authoring::steps::{lesson, slide, texts, words};
use serde_json::Value;
use yew::prelude::*;

/// What differs between steps and slides.
pub struct Parts {
    pub all: fn(&Value) -> &[Value],
    pub mistake: fn(&Value) -> Option<String>,
    /// The kind of one, and the words by which a lecturer knows it.
    summary: fn(&Value) -> (String, String),
    pub name: &'static str,
    heading: &'static str,
    more: &'static str,
    show: &'static str,
    pub open: &'static str,
    pub separate: &'static str,
}

impl Parts {
    pub fn of(kind: Kind) -> Parts {
        match kind {
            Kind::Lesson => Parts {
                all: lesson::steps,
                mistake: texts::lesson_mistake,
                summary: words::step_summary,
                name: words::STEP,
                heading: words::STEPS,
                more: words::MORE_STEPS,
                show: words::SHOW_LESSON,
                open: words::OPEN_LESSON,
                separate: words::NEW_LESSON,
            },
            _ => Parts {
                all: slide::slides,
                mistake: texts::deck_mistake,
                summary: |entry| (words::slide_summary(entry), slide::title(entry)),
                name: words::SLIDE,
                heading: words::SLIDES,
                more: words::MORE_SLIDES,
                show: words::SHOW_DECK,
                open: words::OPEN_DECK,
                separate: words::NEW_DECK,
            },
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct ListProps {
    pub draft: Key,
    pub kind: Kind,
    pub file: Value,
    /// Returns the form of the step or slide at a place of the file.
    pub form: Callback<(Value, usize), Html>,
    /// What follows the list.
    #[prop_or_default]
    pub children: Html,
}

/// What the buttons of the list act upon.
#[derive(Clone)]
struct Controls {
    actions: Actions,
    key: Key,
    name: &'static str,
    count: usize,
    /// The place whose form is open.
    open: UseStateHandle<Option<usize>>,
    /// The outcome of the last button, and the file of which it is true.
    status: UseStateHandle<Option<(String, Value)>>,
}

fn button_id(label: &str, place: usize) -> String {
    format!("part-{}-{place}", label.to_lowercase())
}

impl Controls {
    fn say(&self, sentence: String) {
        self.status.set(crate::drafts::read(self.key).map(|draft| (sentence, draft.file)));
    }

    /// Keeps the parts at these places, and puts the focus on a button. The rows stay where they are, so it exists already.
    fn arrange(&self, order: Vec<usize>, done: String, focus: String) {
        if let Err(sentence) = self.actions.arrange_parts(self.key, &order) {
            return self.say(sentence);
        }
        self.open.set(order.iter().position(|place| Some(*place) == *self.open));
        self.say(done);
        dom::focus(dom::find(&format!("#{focus}")));
    }

    fn shift(&self, from: usize, to: usize, label: &str) {
        if to < self.count {
            let mut order: Vec<_> = (0..self.count).collect();
            order.swap(from, to);
            self.arrange(order, words::moved(self.name, from, to, self.count), button_id(label, to));
        }
    }

    fn remove(&self, place: usize) {
        let order: Vec<_> = (0..self.count).filter(|other| *other != place).collect();
        let next =
            order.len().checked_sub(1).map_or("add-part".to_owned(), |last| button_id(words::EDIT, place.min(last)));
        self.arrange(order, words::removed(self.name, place), next);
    }

    fn show(&self, place: usize) {
        let controls = self.clone();
        yew::platform::spawn_local(async move {
            controls.actions.show_part(controls.key, place).await.unwrap_or_else(|sentence| controls.say(sentence));
        });
    }

    fn button(&self, label: &'static str, place: usize, enabled: bool, click: fn(&Controls, usize)) -> Html {
        let controls = self.clone();
        let expanded = (label == words::EDIT).then(|| (*self.open == Some(place)).to_string());
        html! {
            <button type="button" class="tool" id={button_id(label, place)} aria-label={words::button(label, self.name, place)}
                aria-expanded={expanded} aria-disabled={(!enabled).then_some("true")} onclick={move |_| click(&controls, place)}>{ label }</button>
        }
    }
}

#[component]
pub fn List(ListProps { draft, kind, file, form, children }: &ListProps) -> Html {
    let (actions, parts) = (use_actions(), Parts::of(*kind));
    let all = (parts.all)(file);
    let (open, status) = (use_state(|| None), use_state(|| None));
    let controls = Controls { actions: actions.clone(), key: *draft, name: parts.name, count: all.len(), open, status };
    let row = |(place, part): (usize, &Value)| {
        let (kind, title) = (parts.summary)(part);
        html! {
            <li key={place}>
                <div class="part-line">
                    <h3><small>{ words::numbered(parts.name, place) }{ " · " }{ kind }</small>{ " " }{ title }</h3>
                    <p class="draft-tools">
                        { controls.button(words::EDIT, place, true, |list, place| list.open.set((*list.open != Some(place)).then_some(place))) }
                        { controls.button(words::SHOW, place, true, Controls::show) }
                        { controls.button(words::UP, place, place > 0, |list, place| list.shift(place, place.wrapping_sub(1), words::UP)) }
                        { controls.button(words::DOWN, place, place + 1 < all.len(), |list, place| list.shift(place, place + 1, words::DOWN)) }
                        { controls.button(words::REMOVE, place, true, Controls::remove) }
                    </p>
                </div>
                if *controls.open == Some(place) {
                    { form.emit((file.clone(), place)) }
                }
            </li>
        }
    };
    let show = actions.on_with(controls.clone(), |_, controls| controls.show(0));
    let mistake = (parts.mistake)(file);
    let status = controls.status.as_ref().filter(|(said, of)| of == file && Some(said) != mistake.as_ref());
    html! {
        <>
            <h2>{ parts.heading }</h2>
            <ol class="step-list">{ for all.iter().enumerate().map(row) }</ol>
            <p class="onward">
                <button type="button" class="button" id="show-parts" onclick={show}>{ parts.show }</button>
                <button type="button" class="button second" id="add-part" onclick={actions.on(Actions::begin_making)}>{ parts.more }</button>
            </p>
            { children.clone() }
            <div class="step-status" role="status">
                { for status.map(|(sentence, _)| html! { <p>{ sentence }</p> }) }
                { for mistake.map(|sentence| html! { <p class="alarm">{ sentence }</p> }) }
            </div>
        </>
    }
}
