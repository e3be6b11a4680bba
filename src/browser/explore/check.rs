//! The model checker's dialog. It runs a bounded exhaustive search from the start of the scenario or from the current
//! state, and offers random walks if the state space is too large. A counterexample can be opened as a run.

mod results;
mod search;

use crate::browser::navigation::actions::close_overlay;
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::checker::{Job, Question};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::dialog::Dialog;
use crate::browser::widgets::field::{self, TextField};
use consensus_checker::checker::cluster::runs_in_rounds;
use consensus_checker::checker::request::CheckRequest;
use consensus_presentation::check::words;
use consensus_presentation::forms::number::NumberFormat;
use consensus_presentation::player::Player;
use consensus_protocols::protocol::Problem;
use consensus_simulation::scenario::{Network, Scenario, Scheduler};
use results::{SearchKind, results_view};
use search::{Search, use_search};
use serde_json::json;
use std::ops::RangeInclusive;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

/// The number of seeds used to measure how many rounds a randomised protocol needs.
const SEEDS: u32 = 200;

const DEFAULT_STATES: u32 = 1_000_000;

// The largest search bounds that the dialog accepts.
const MAX_STATES: u32 = 100_000_000;
const MAX_CRASHES: u32 = 9;
const MAX_TIMEOUTS: u32 = 99;

/// The largest cluster that a search can usually exhaust.
const MAX_EXHAUSTIVE_NODES: u8 = 3;

/// What the user wants to find out.
#[derive(Clone, Copy)]
enum Goal {
    /// Whether a property can be violated.
    Violation,
    /// Which values can still be decided from the current state.
    Valence,
    /// How many rounds a randomised protocol needs.
    Rounds,
}

/// The values of the dialog's fields.
#[derive(Clone, Copy, PartialEq)]
struct Inputs {
    crashes: u32,
    timeouts: u32,
    states: u32,
    from_here: bool,
}

impl Inputs {
    /// Returns the search bounds as the JSON that the checker takes.
    fn request(&self) -> String {
        json!({ "crashes": self.crashes, "timeouts": self.timeouts, "states": self.states }).to_string()
    }

    /// Builds the checker's job for `goal` from the values entered.
    fn job(&self, cx: &AppContext, goal: Goal) -> Job {
        let starts_at_current_state = match goal {
            Goal::Valence => true,
            Goal::Violation | Goal::Rounds => self.from_here,
        };
        let source = if starts_at_current_state {
            Playback::of(cx).query(Player::source)
        } else {
            Playback::of(cx).scenario().to_json()
        };
        let question = match goal {
            Goal::Violation => Question::Check { request: self.request() },
            Goal::Valence => Question::Valence { request: self.request() },
            Goal::Rounds => Question::Rounds { seeds: SEEDS },
        };
        Job { source, question }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CheckProps {
    pub scenario: Rc<Scenario>,
}

/// Renders the inputs for the bounds, the results, and the buttons that start and stop a search.
#[component]
pub(crate) fn Check(CheckProps { scenario }: &CheckProps) -> Html {
    let cx = use_app_context();
    let state = use_store_value::<ScreenState>();
    let timeouts = CheckRequest::usual_timeouts(scenario).into();
    let inputs = use_state(|| Inputs { crashes: 0, timeouts, states: DEFAULT_STATES, from_here: false });
    let search = use_search(scenario.clone());
    let running = search.is_running();

    let current = *inputs;
    // A verdict must not appear under bounds that it did not use.
    let update = Callback::from({
        let search = search.clone();
        move |changed: Inputs| {
            if changed != current {
                search.clear();
            }
            inputs.set(changed);
        }
    });
    let input = |label, id: &'static str, limits: RangeInclusive<u32>, select: fn(&mut Inputs) -> &mut u32| {
        let on_change = update.reform(move |value: u64| {
            let mut changed = current;
            *select(&mut changed) = value as u32;
            changed
        });
        let format = NumberFormat::whole((*limits.start()).into(), (*limits.end()).into());
        let field = field::number(label, format, (*select(&mut current.clone())).into(), on_change);
        html! { <TextField {id} class="in-row" disabled={running} ..field /> }
    };
    let on_from_here = update.reform(move |event: Event| Inputs { from_here: dom::checked(&event), ..current });
    html! {
        <Dialog title={words::TITLE}>
            <p id="check-subject"><b>{ words::subject(scenario, state.has_run()) }</b></p>
            <p class="soft">{ words::NOTE }</p>
            { input(words::CRASHES, "check-crashes", 0..=MAX_CRASHES, |inputs| &mut inputs.crashes) }
            { input(words::TIMEOUTS, "check-timeouts", 0..=MAX_TIMEOUTS, |inputs| &mut inputs.timeouts) }
            { input(words::STATES, "check-states", 1..=MAX_STATES, |inputs| &mut inputs.states) }
            <label class="row">
                <span>{ words::HERE }</span>
                <input id="check-here" type="checkbox" disabled={running} checked={current.from_here}
                    onchange={on_from_here} />
            </label>
            if running || search.results.verdict.is_some() {
                { results_view(&cx, &search.results, *search.kind) }
            }
            if offers_walks(scenario, &search) {
                <p class="soft" id="check-walks-note">{ words::WALKS_NOTE }</p>
            }
            <div class="foot">
                if running {
                    { stop_and_pause_buttons(&search) }
                } else {
                    { start_buttons(&cx, scenario, current, &search) }
                }
            </div>
        </Dialog>
    }
}

/// Returns whether to offer random walks, the fallback for a state space that is too large to exhaust.
fn offers_walks(scenario: &Scenario, search: &Search) -> bool {
    if search.is_running() || runs_in_rounds(scenario) {
        return false;
    }
    scenario.nodes > MAX_EXHAUSTIVE_NODES || search.results.inconclusive || *search.kind == SearchKind::RandomWalks
}

fn stop_and_pause_buttons(search: &Search) -> Html {
    let stop = search.on_click(Search::stop);
    let toggle_pause = search.on_click(Search::toggle_pause);
    html! {
        <>
            <button type="button" class="button" id="check-start" onclick={stop}>{ words::STOP }</button>
            <button type="button" id="check-pause" onclick={toggle_pause}>
                { if *search.paused { words::RESUME } else { words::PAUSE } }
            </button>
        </>
    }
}

/// Renders a button for each way of exploring the scenario that applies to its protocol.
fn start_buttons(cx: &AppContext, scenario: &Rc<Scenario>, inputs: Inputs, search: &Search) -> Html {
    let find = |goal| start_on_click(cx, inputs, search, goal);
    let walk = search.on_click(Search::start_random_walks);
    let adversary = cx.on_with(scenario.clone(), restart_with_adversary);
    html! {
        <>
            <button type="button" class="button" id="check-start" onclick={find(Goal::Violation)}>
                { words::START }
            </button>
            if offers_walks(scenario, search) {
                <button type="button" id="check-walks" aria-describedby="check-walks-note" onclick={walk}>
                    { words::WALKS }
                </button>
            }
            if scenario.protocol.problem == Problem::Consensus {
                <button type="button" id="check-valence" onclick={find(Goal::Valence)}>{ words::VALENCE }</button>
            }
            if scenario.protocol.problem == Problem::Consensus && scenario.protocol.model().randomised {
                <button type="button" id="check-rounds" onclick={find(Goal::Rounds)}>{ words::ROUNDS }</button>
            }
            if scenario.protocol.problem != Problem::Broadcast {
                <button type="button" id="check-adversary" onclick={adversary}>{ words::ADVERSARY }</button>
            }
        </>
    }
}

/// Returns a click handler that reads the inputs and starts a search for `goal`.
fn start_on_click(cx: &AppContext, inputs: Inputs, search: &Search, goal: Goal) -> Callback<MouseEvent> {
    let cx = cx.clone();

    search.on_click(move |search| {
        if field::check_fields() {
            search.start(SearchKind::Bounded { max_states: inputs.states }, inputs.job(&cx, goal));
        }
    })
}

/// Closes the dialog, and restarts the scenario on an asynchronous network whose messages an adversary schedules.
fn restart_with_adversary(cx: &AppContext, scenario: Rc<Scenario>) {
    let network = Network::asynchronous(scenario.network.min_us, Scheduler::Adversary);
    close_overlay(cx);
    start_or_report(cx, Scenario { network, opens_at_us: None, ..(*scenario).clone() });
}
