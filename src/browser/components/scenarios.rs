//! The scenarios that come with the playground, and a file of one's own.

use super::file::OpenFile;
use super::filter;
use super::thumbnail::thumbnail;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::route::{Filter, Page};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::Scenario;
use consensus_engine::scenario::bounds;
use consensus_engine::scenario::library::{self, GROUPS};
use consensus_presentation::scenarios::moment::first_sentence;
use consensus_presentation::scenarios::thumbnail::{Pictures, Thumbnail as Picture};
use consensus_presentation::scenarios::words;
use consensus_presentation::topics;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ScenariosProps {
    pub filter: Filter,
}

/// The page. With a filter, it lists all scenarios that pass.
#[component]
pub fn Scenarios(ScenariosProps { filter }: &ScenariosProps) -> Html {
    let actions = use_actions();
    let all = use_state_eq(|| false);
    let toggle = actions.on_with(all.clone(), |_, all| all.set(!*all));
    let open = actions.handler(|actions, text: String| actions.report(actions.open_run_file(&text)));
    let count = library::all().count() + library::BUGS.len();
    let narrowed = *filter != Filter::default();
    let listed = use_memo((filter.clone(), *all || narrowed), |(filter, lists)| {
        if !lists {
            return Vec::new();
        }
        let every =
            library::all().chain(library::BUGS).filter_map(|shipped| Some((shipped.stem, shipped.scenario().ok()?)));
        every.filter(|(stem, scenario)| filter.passes(scenario, || topics::of_scenario(stem, scenario))).collect()
    });
    html! {
        <section class="scenarios" aria-labelledby="scenarios-title">
            <div class="head">
                <h1 id="scenarios-title">{ words::TITLE }</h1>
                <OpenFile label={words::OPEN_FILE} accept=".json,.txt,application/json" most={bounds::FILE_BYTES} {open} />
                if !narrowed {
                    <button type="button" class="link" id="all-scenarios" aria-pressed={all.to_string()} onclick={toggle}>
                        { words::all(count) }
                    </button>
                }
            </div>
            <p class="lead">{ words::NOTE }</p>
            { filter::menus(&actions, filter, Page::Scenarios, [listed.len(), count]) }
            if narrowed && listed.is_empty() {
                <p>{ topics::words::NO_SCENARIO }</p>
            } else if *all || narrowed {
                { by_protocol(&actions, &listed) }
            } else {
                <Groups />
            }
        </section>
    }
}

/// The time for the computation of pictures in each frame, ms, and the number of events between two looks at the clock.
const SLICE_MS: f64 = 6.0;
const EVENTS: u32 = 50;

/// A scenario with a picture.
struct Entry {
    stem: &'static str,
    scenario: Scenario,
    /// The moment that the picture shows, µs.
    at: u64,
}

/// Computes the pictures of these scenarios, some in each frame.
#[hook]
fn use_pictures(entries: &[Entry]) -> Vec<Option<Rc<Picture>>> {
    let done = use_state(Vec::new);
    let scenarios = || entries.iter().map(|entry| (entry.scenario.clone(), entry.at)).collect();
    let pictures = use_mut_ref(|| Pictures::new(scenarios()));
    dom::use_slices(
        SLICE_MS,
        {
            let pictures = pictures.clone();
            move || pictures.borrow_mut().advance(EVENTS)
        },
        {
            let done = done.clone();
            move || {
                let pictures = pictures.borrow();
                if pictures.done.len() > done.len() {
                    done.set(pictures.done.clone());
                }
            }
        },
    );
    (*done).clone()
}

/// The scenarios in groups, each with a picture.
#[component]
fn Groups() -> Html {
    let actions = use_actions();
    let entries = use_memo((), |()| {
        let read = |(stem, ms): &(&'static str, u64)| {
            Some(Entry { stem, scenario: library::find(stem)?.scenario().ok()?, at: ms * 1000 })
        };
        GROUPS.iter().flat_map(|group| group.pictures).filter_map(read).collect::<Vec<_>>()
    });
    let pictures = use_pictures(&entries);
    let item = |(place, Entry { stem, scenario, .. }): (usize, &Entry)| {
        let onclick = actions.on_with(scenario.clone(), Actions::try_start);
        let picture = pictures.get(place).cloned().flatten();
        html! {
            <li key={*stem}>
                <button type="button" data-scenario={*stem} {onclick}>
                    { thumbnail(picture.as_deref()) }
                    <span>
                        <b>{ &scenario.title }</b>
                        <span class="soft">{ first_sentence(&scenario.watch).0 }</span>
                    </span>
                </button>
            </li>
        }
    };
    let group = |group: &library::Group| {
        let own = |(_, entry): &(usize, &Entry)| group.pictures.iter().any(|(stem, _)| *stem == entry.stem);
        html! {
            <section class="group" aria-label={group.title}>
                <h2>{ group.title }</h2>
                <ul>{ for entries.iter().enumerate().filter(own).map(item) }</ul>
            </section>
        }
    };
    html! { <>{ for GROUPS.iter().map(group) }</> }
}

/// Returns scenarios, by protocol.
fn by_protocol(actions: &Actions, scenarios: &[(&'static str, Scenario)]) -> Html {
    let item = |(stem, scenario): &(&'static str, Scenario)| {
        let onclick = actions.on_with(scenario.clone(), Actions::try_start);
        html! { <li key={*stem}><button type="button" data-scenario={*stem} {onclick}>{ &scenario.title }</button></li> }
    };
    let of = |protocol: &'static str, broken: bool| {
        let own = scenarios.iter().filter(move |(_, scenario)| scenario.protocol.id == protocol);
        own.filter(move |(_, scenario)| (scenario.variant != "correct") == broken)
    };
    let protocols = registry::ALL.iter().filter(|info| scenarios.iter().any(|(_, own)| own.protocol.id == info.id));
    html! {
        for info in protocols {
            <section class="protocol" aria-label={info.title}>
                <h2 translate="no">{ info.title }</h2>
                <ul>{ for of(info.id, false).map(item) }</ul>
                if of(info.id, true).next().is_some() {
                    <h3>{ words::BROKEN }</h3>
                    <ul>{ for of(info.id, true).map(item) }</ul>
                }
            </section>
        }
    }
}
