//! The model checker's dialog. It runs a bounded exhaustive search from the start of the scenario or from the current
//! state, and offers random walks if the state space is too large. A counterexample can be opened as a run.

mod results;
mod search;

use self::results::{SearchKind, results_view};
use self::search::{Search, use_search};
use super::dialog::Dialog;
use crate::actions::{Actions, use_actions};
use crate::checker::{Job, Question};
use consensus_engine::checker::request::CheckRequest;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{Model, Network, Scenario, Scheduler};
use consensus_presentation::check::words;
use consensus_presentation::player::Player;
use serde_json::json;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of seeds used to measure how many rounds a randomised protocol needs.
const SEEDS: u32 = 200;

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

/// The dialog's input elements.
#[derive(Clone)]
struct Inputs {
    crashes: NodeRef,
    timeouts: NodeRef,
    states: NodeRef,
    from_here: NodeRef,
}

impl Inputs {
    fn max_states(&self) -> u32 {
        clamped_value(&self.states, 1, MAX_STATES)
    }

    /// Returns the search bounds as the JSON that the checker takes.
    fn request(&self) -> String {
        let crashes = clamped_value(&self.crashes, 0, MAX_CRASHES);
        let timeouts = clamped_value(&self.timeouts, 0, MAX_TIMEOUTS);
        json!({ "crashes": crashes, "timeouts": timeouts, "states": self.max_states() }).to_string()
    }

    /// Builds the checker's job for `goal` from the values entered.
    fn job(&self, actions: &Actions, goal: Goal) -> Job {
        let starts_at_current_state = match goal {
            Goal::Valence => true,
            Goal::Violation | Goal::Rounds => {
                self.from_here.cast::<HtmlInputElement>().is_some_and(|input| input.checked())
            }
        };
        let source = if starts_at_current_state {
            actions.playback.query(Player::source)
        } else {
            actions.playback.scenario().to_json()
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
pub struct CheckProps {
    pub scenario: Rc<Scenario>,
}

/// Renders the inputs for the bounds, the results, and the buttons that start and stop a search.
#[component]
pub fn Check(CheckProps { scenario }: &CheckProps) -> Html {
    let actions = use_actions();
    let inputs =
        Inputs { crashes: use_node_ref(), timeouts: use_node_ref(), states: use_node_ref(), from_here: use_node_ref() };
    let search = use_search(scenario.clone());
    let running = search.is_running();

    let default_timeouts = CheckRequest::usual_timeouts(scenario).to_string();
    let input = |label: &'static str, id: &'static str, value: &str, node: &NodeRef| {
        let value = value.to_owned();
        html! {
            <label class="row">
                <span>{ label }</span>
                <input {id} class="short" type="number" min="0" {value} disabled={running} ref={node} />
            </label>
        }
    };
    html! {
        <Dialog title={words::TITLE}>
            <p id="check-subject"><b>{ words::internal::subject(scenario, actions.state().has_run()) }</b></p>
            <p class="soft">{ words::NOTE }</p>
            { input(words::CRASHES, "check-crashes", "0", &inputs.crashes) }
            { input(words::TIMEOUTS, "check-timeouts", &default_timeouts, &inputs.timeouts) }
            { input(words::STATES, "check-states", "1000000", &inputs.states) }
            <label class="row">
                <span>{ words::HERE }</span>
                <input id="check-here" type="checkbox" disabled={running} ref={&inputs.from_here} />
            </label>
            if running || search.results.verdict.is_some() {
                { results_view(&actions, &search.results, *search.kind) }
            }
            if offers_walks(scenario, &search) {
                <p class="soft" id="check-walks-note">{ words::WALKS_NOTE }</p>
            }
            <div class="foot">
                if running {
                    { stop_and_pause_buttons(&search) }
                } else {
                    { start_buttons(&actions, scenario, &inputs, &search) }
                }
            </div>
        </Dialog>
    }
}

/// Returns whether to offer random walks, the fallback for a state space that is too large to exhaust.
fn offers_walks(scenario: &Scenario, search: &Search) -> bool {
    if search.is_running() || scenario.network.model == Model::Synchronous {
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
fn start_buttons(actions: &Actions, scenario: &Rc<Scenario>, inputs: &Inputs, search: &Search) -> Html {
    let find = |goal| start_on_click(actions, inputs, search, goal);
    let walk = search.on_click(Search::start_random_walks);
    let adversary = actions.on_with(scenario.clone(), restart_with_adversary);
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
fn start_on_click(actions: &Actions, inputs: &Inputs, search: &Search, goal: Goal) -> Callback<MouseEvent> {
    let actions = actions.clone();
    let inputs = inputs.clone();
    search.on_click(move |search| {
        let kind = SearchKind::Bounded { max_states: inputs.max_states() };
        search.start(kind, inputs.job(&actions, goal));
    })
}

/// Closes the dialog, and restarts the scenario on an asynchronous network whose messages an adversary schedules.
fn restart_with_adversary(actions: &Actions, scenario: Rc<Scenario>) {
    let network = Network::asynchronous(scenario.network.min_us, Scheduler::Adversary);
    actions.close();
    actions.start_or_report(Scenario { network, ..(*scenario).clone() });
}

/// Returns the number in `input`, clamped to `min..=max`. Invalid text counts as `min`.
fn clamped_value(input: &NodeRef, min: u32, max: u32) -> u32 {
    let entered = input.cast::<HtmlInputElement>().and_then(|input| input.value().trim().parse().ok());
    entered.unwrap_or(min).clamp(min, max)
}
