//! The editor of a course: choose its items, and put them in order.

mod contents;
mod offers;
mod set;

use super::draft_field::{text_field, typed_field};
use crate::actions::{Actions, use_actions};
use crate::drafts::{self, Key};
use crate::route::{Destination, Page};
use crate::{courses, places};
use consensus_presentation::authoring::{self, Draft};
use consensus_presentation::collection::Part;
use consensus_presentation::deck::internal::words::PRINT;
use consensus_presentation::learning::words::LOADING;
use consensus_presentation::outline::{Offer, Outline, words};
use std::rc::Rc;
use yew::prelude::*;

/// What all parts of the editor work on.
#[derive(Clone, PartialEq)]
struct Edited {
    actions: Actions,
    key: Key,
    draft: Rc<Draft>,
    outline: Rc<Outline>,
    /// The shipped items.
    offers: Rc<Vec<Offer>>,
}

impl Edited {
    /// Changes the contents. All that is typed in one field is one step of undo.
    fn change(&self, typed_in: Option<&str>, change: impl FnOnce(&mut Outline)) {
        self.actions.edit_draft(self.key, typed_in, |draft| {
            let mut outline = Outline::read(draft);
            change(&mut outline);
            outline.write(draft);
        });
    }

    /// Returns the handler of an event that changes the contents.
    fn on<E>(&self, change: impl Fn(&mut Outline) + 'static) -> Callback<E> {
        let edited = self.clone();
        Callback::from(move |_| edited.change(None, &change))
    }
}

#[derive(PartialEq, Properties)]
pub struct EditorProps {
    pub number: Key,
    pub draft: Rc<Draft>,
}

#[component]
pub fn Editor(EditorProps { number, draft }: &EditorProps) -> Html {
    let (actions, key, drafts) = (use_actions(), *number, drafts::all());
    let stored = Outline::read(draft);
    let mut outline = stored.clone();
    outline.refresh(&drafts);
    // To follow another draft is no step of undo.
    use_effect_with((outline != stored).then(|| outline.clone()), {
        let actions = actions.clone();
        move |newer| newer.iter().for_each(|newer| actions.change_draft(key, |draft, _| newer.write(draft)))
    });
    let Some(offers) = offers::use_offers(&actions) else { return html! { <p class="soft">{ LOADING }</p> } };
    let edited = Edited { actions: actions.clone(), key, draft: draft.clone(), outline: Rc::new(outline), offers };
    let language = draft.file["language"].as_str().unwrap_or_default().to_owned();
    let set_language = Callback::from({
        let actions = actions.clone();
        move |text: String| {
            let tag = Some(text.trim()).filter(|tag| !tag.is_empty());
            actions.edit_draft(key, Some("/language"), |draft| draft.set("/language", tag.into()));
        }
    });
    let preview = |label: &'static str, part: Destination| {
        let onclick = actions.on_with((key, part), |actions, (key, part)| {
            actions.spawn(async move |own| own.preview_course(key, part).await)
        });
        html! { <button type="button" class="button second" {onclick}>{ label }</button> }
    };
    let first_deck = Destination::Deck(format!("{}1", courses::IN_COURSE), 0);
    let present = edited
        .outline
        .entries()
        .any(|entry| entry.part == Part::Deck)
        .then(|| preview(places::words::PRESENT, first_deck));
    html! {
        <>
            <p class="onward">
                { present }
                { preview(PRINT, Destination::Page(Page::Print(String::new()))) }
                { preview(authoring::challenge::words::TRY, Destination::Page(Page::Lessons)) }
            </p>
            { text_field(&actions, key, words::TITLE, "/title", 100) }
            { typed_field(words::internal::LANGUAGE, language, 35, set_language) }
            <div class="course-editor">
                <section aria-label={words::CHOOSE}>
                    <h2>{ words::CHOOSE }</h2>
                    <offers::Offers edited={edited.clone()} />
                </section>
                <section aria-label={words::ORDER}>
                    <h2>{ words::ORDER }</h2>
                    { contents::list(&edited) }
                </section>
            </div>
        </>
    }
}
