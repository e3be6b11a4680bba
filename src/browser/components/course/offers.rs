//! What a lecturer can add to a course: drafts, shipped items, a practice set, and files.

use super::Edited;
use crate::actions::Actions;
use crate::components::file::OpenFile;
use crate::workbench::catalogue::{CATALOGUE, Listed};
use crate::{courses, dom, drafts};
use consensus_engine::scenario::bounds;
use consensus_presentation::authoring;
use consensus_presentation::collection::Part;
use consensus_presentation::outline::{At, Entry, Offer, new_set, words};
use std::rc::Rc;
use yew::prelude::*;

/// The name of the shipped deck.
const DECK: &str = "consensus";

/// Returns the shipped items, once they are loaded.
#[hook]
pub(super) fn use_offers(actions: &Actions) -> Option<Rc<Vec<Offer>>> {
    let offers = use_state(|| None);
    let (actions, loaded) = (actions.clone(), offers.setter());
    use_effect_with((), move |()| {
        yew::platform::spawn_local(async move {
            let mut offers: Vec<Offer> = Offer::scenarios().collect();
            let exercise = |Listed { id, title, summary, .. }: &Listed| Offer::new(Part::Exercise, id, title, summary);
            offers.extend(CATALOGUE.exercises.iter().map(exercise));
            actions.report(add_files(&mut offers).await);
            loaded.set(Some(Rc::new(offers)));
        });
    });
    (*offers).clone()
}

/// Adds the shipped items that have to be loaded. An error is one sentence.
async fn add_files(offers: &mut Vec<Offer>) -> Result<(), String> {
    let shipped = courses::load_shipped().await?;
    offers.extend(shipped.all_lessons().map(|own| Offer::new(Part::Lesson, &own.id, &own.title, &own.summary)));
    for challenge in shipped.all_challenges() {
        offers.push(Offer::new(Part::Challenge, &challenge.id, &challenge.title, challenge.scenario.protocol.title));
    }
    let deck = courses::load_deck(&format!("decks/{DECK}.json")).await?;
    offers.push(Offer::new(Part::Deck, DECK, &deck.title, &words::slides(deck.slides.len())));
    Ok(())
}

#[derive(PartialEq, Properties)]
pub(super) struct OffersProps {
    pub edited: Edited,
}

#[component]
pub(super) fn Offers(OffersProps { edited }: &OffersProps) -> Html {
    let filter = use_state(String::new);
    let oninput = dom::bind(&filter, dom::value);
    let mut drafts = drafts::all();
    drafts.sort_by_key(|(key, _)| *key);
    let draft = |(key, draft): &(drafts::Key, authoring::Draft)| {
        let at = edited.outline.find(|entry| entry.draft == Some(*key));
        Some(tick(edited, Entry::of_draft(*key, draft)?, at, draft.title(), authoring::words::kind(draft.kind)))
    };
    let drafts: Vec<Html> = drafts.iter().filter_map(draft).collect();
    let shipped = |part: Part| {
        let offers = edited.offers.iter().filter(|offer| offer.part == part && offer.matches(&filter));
        let placed =
            offers.map(|offer| (offer, edited.outline.find(|entry| entry.part == part && entry.item == *offer.name)));
        let placed: Vec<(&Offer, Option<At>)> = placed.collect();
        let summary = words::offered(part, placed.len(), placed.iter().filter(|(_, at)| at.is_some()).count());
        let ticks = placed.iter().map(|(offer, at)| tick(edited, offer.entry(), *at, &offer.title, &offer.about));
        (!placed.is_empty()).then(|| {
            html! {
                <details key={part.field()} open={!filter.trim().is_empty()}>
                    <summary>{ summary }</summary>
                    <ul class="course-offers">{ for ticks }</ul>
                </details>
            }
        })
    };
    let shipped: Vec<Html> = Part::ALL.into_iter().filter_map(shipped).collect();
    let add_set = edited.on(|outline| {
        let (group, at) = outline.add(Entry::new(Part::Practice, new_set(dom::random_seed())));
        dom::point_at(format!("#entry-{group}-{at} input"));
    });
    let opener = edited.clone();
    let open = Callback::from(move |text: String| {
        let mut added = Ok(());
        opener.change(None, |outline| added = outline.add_file(&text));
        opener.actions.notice(None);
        added.inspect_err(|_| dom::scroll_to_top()).unwrap_or_else(|sentence| opener.actions.refuse(sentence));
    });
    html! {
        <>
            <h3>{ words::DRAFTS }</h3>
            if drafts.is_empty() {
                <p class="soft">{ words::NO_DRAFTS }</p>
            } else {
                <ul class="course-offers">{ for drafts }</ul>
            }
            <p class="aids">
                <button type="button" class="link" onclick={add_set}>{ words::ADD_SET }</button>
                <OpenFile label={words::ADD_FILE} accept=".json,.txt,application/json" most={bounds::FILE_BYTES} {open} />
            </p>
            <label class="course-filter">
                <b>{ words::FILTER }</b>
                <input type="search" value={(*filter).clone()} {oninput} />
            </label>
            <p class="soft" role="status">{ shipped.is_empty().then_some(words::NO_MATCH) }</p>
            <div>{ for shipped }</div>
        </>
    }
}

/// Returns the box that adds an entry, or removes it from its place `at`.
fn tick(edited: &Edited, entry: Entry, at: Option<At>, title: &str, about: &str) -> Html {
    let onchange = edited.on(move |outline| match at {
        Some(at) => outline.remove(at),
        None => _ = outline.add(entry.clone()),
    });
    html! {
        <li>
            <label>
                <input type="checkbox" checked={at.is_some()} {onchange} />
                <span>{ title }{ " " }<span class="soft">{ about }</span></span>
            </label>
        </li>
    }
}
