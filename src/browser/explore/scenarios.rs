//! The page that lists the built-in scenarios and lets the user open a scenario file.

use super::thumbnail::thumbnail;
use crate::browser::navigation::actions::report_error;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::screens::{open_run_file, start_or_report};
use crate::browser::widgets::file::OpenFile;
use crate::browser::widgets::filter;
use crate::route::{Filter, Page};
use consensus_figures::thumbnail::{Pictures, Thumbnail as Picture};
use consensus_narration::moment::first_sentence;
use consensus_presentation::scenario_list as words;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::library::{self, GROUPS};
use consensus_simulation::scenario::{Scenario, bounds};
use consensus_teaching::topics;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct ScenariosProps {
    pub filter: Filter,
}

/// Renders the featured scenarios with thumbnails or, if a filter is set, a list of all that match.
#[component]
pub(crate) fn Scenarios(ScenariosProps { filter }: &ScenariosProps) -> Html {
    let cx = use_app_context();
    let show_all = use_state_eq(|| false);
    let toggle = cx.on_with(show_all.clone(), |_, show_all| show_all.set(!*show_all));
    let open = cx.handler(|cx, text: String| report_error(cx, open_run_file(cx, &text)));
    let count = library::all().count() + library::BUGS.len();
    let is_filtered = *filter != Filter::default();
    let shows_list = *show_all || is_filtered;
    let listed =
        use_memo((filter.clone(), shows_list), |_| if shows_list { matching_scenarios(filter) } else { Vec::new() });
    html! {
        <section class="scenarios" aria-labelledby="scenarios-title">
            <div class="head">
                <h1 id="scenarios-title">{ words::TITLE }</h1>
                <OpenFile label={words::OPEN_FILE} accept=".json,.txt,application/json" max_bytes={bounds::FILE_BYTES}
                    {open} />
                if !is_filtered {
                    <button type="button" class="link" id="all-scenarios" aria-pressed={show_all.to_string()}
                        onclick={toggle}>
                        { words::all(count) }
                    </button>
                }
            </div>
            <p class="lead">{ words::NOTE }</p>
            { filter::menus(&cx, filter, Page::Scenarios, [listed.len(), count]) }
            if is_filtered && listed.is_empty() {
                <p>{ topics::words::NO_SCENARIO }</p>
            } else if shows_list {
                { by_protocol(&cx, &listed) }
            } else {
                <FeaturedGroups />
            }
        </section>
    }
}

/// Returns the built-in scenarios that pass `filter`, each with the stem of its file name.
fn matching_scenarios(filter: &Filter) -> Vec<(&'static str, Scenario)> {
    let files = library::all().chain(library::BUGS);
    let scenarios = files.filter_map(|file| Some((file.stem, file.try_scenario().ok()?)));
    scenarios.filter(|(stem, scenario)| filter.passes(scenario, || topics::of_scenario(stem, scenario))).collect()
}

/// The time spent on computing thumbnails in each frame.
const SLICE_MS: f64 = 6.0;
/// The number of events to simulate between checks of the elapsed time.
const EVENTS_PER_BATCH: u32 = 50;

/// A featured scenario.
struct Entry {
    /// The name of the scenario's file, without the extension.
    stem: &'static str,
    scenario: Scenario,
    /// The simulated time that the thumbnail shows.
    time_us: u64,
}

/// Computes the thumbnails over several frames, and returns those that are ready.
#[hook]
fn use_pictures(entries: &[Entry]) -> Vec<Option<Rc<Picture>>> {
    let done = use_state(Vec::new);
    let scenarios = || entries.iter().map(|entry| (entry.scenario.clone(), entry.time_us)).collect();
    let pictures = use_mut_ref(|| Pictures::new(scenarios()));
    let advance = {
        let pictures = pictures.clone();
        move || pictures.borrow_mut().advance(EVENTS_PER_BATCH)
    };
    let publish = {
        let done = done.clone();
        move || {
            let pictures = pictures.borrow();
            if pictures.done.len() > done.len() {
                done.set(pictures.done.clone());
            }
        }
    };
    dom::use_slices(SLICE_MS, advance, publish);
    (*done).clone()
}

/// Renders the featured scenarios by group, each with a thumbnail.
#[component]
fn FeaturedGroups() -> Html {
    let cx = use_app_context();
    let entries = use_memo((), |()| {
        let load_entry = |(stem, ms): &(&'static str, u64)| {
            Some(Entry { stem, scenario: library::find(stem)?.try_scenario().ok()?, time_us: ms * 1000 })
        };
        GROUPS.iter().flat_map(|group| group.pictures).filter_map(load_entry).collect::<Vec<_>>()
    });
    let pictures = use_pictures(&entries);
    let item = |(index, Entry { stem, scenario, .. }): (usize, &Entry)| {
        let onclick = cx.on_with(scenario.clone(), start_or_report);
        let (summary, ..) = first_sentence(&scenario.watch);
        let picture = pictures.get(index).cloned().flatten();
        html! {
            <li key={*stem}>
                <button type="button" data-scenario={*stem} {onclick}>
                    { thumbnail(picture.as_deref()) }
                    <span>
                        <b>{ &scenario.title }</b>
                        <span class="soft">{ summary }</span>
                    </span>
                </button>
            </li>
        }
    };
    let group = |group: &library::Group| {
        let is_in_group = |(_, entry): &(usize, &Entry)| group.pictures.iter().any(|(stem, _)| *stem == entry.stem);
        html! {
            <section class="group" aria-label={group.title}>
                <h2>{ group.title }</h2>
                <ul>{ for entries.iter().enumerate().filter(is_in_group).map(item) }</ul>
            </section>
        }
    };
    html! { <>{ for GROUPS.iter().map(group) }</> }
}

/// Renders a section for each protocol, in which the scenarios of its deliberately broken variants come last.
fn by_protocol(cx: &AppContext, scenarios: &[(&'static str, Scenario)]) -> Html {
    let item = |(stem, scenario): &(&'static str, Scenario)| {
        let onclick = cx.on_with(scenario.clone(), start_or_report);
        html! {
            <li key={*stem}><button type="button" data-scenario={*stem} {onclick}>{ &scenario.title }</button></li>
        }
    };
    let scenarios_of =
        |protocol: &'static str| scenarios.iter().filter(move |(_, scenario)| scenario.protocol.id == protocol);
    let correct = |protocol: &'static str| scenarios_of(protocol).filter(|(_, scenario)| scenario.variant == "correct");
    let broken = |protocol: &'static str| scenarios_of(protocol).filter(|(_, scenario)| scenario.variant != "correct");
    let protocols =
        registry::ALL.iter().filter(|info| scenarios.iter().any(|(_, scenario)| scenario.protocol.id == info.id));
    html! {
        for info in protocols {
            <section class="protocol" aria-label={info.title}>
                <h2 translate="no">{ info.title }</h2>
                <ul>{ for correct(info.id).map(item) }</ul>
                if broken(info.id).next().is_some() {
                    <h3>{ words::BROKEN }</h3>
                    <ul>{ for broken(info.id).map(item) }</ul>
                }
            </section>
        }
    }
}
