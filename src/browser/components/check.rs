//! The model checker's dialog. It runs a bounded exhaustive search from the start of the scenario or from the current
//! state, and offers random walks if the state space is too large. A counterexample can be opened as a run.

mod results;

use self::results::{Results, SearchEvent, WALKS, results_view};
use super::dialog::Dialog;
use crate::actions::use_actions;
use crate::checker::{Checker, Job, Question};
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

/// The state from which a search starts.
#[derive(Clone, Copy)]
enum Origin {
    CurrentState,
    /// The current state if the user has ticked the checkbox, and otherwise the start of the scenario.
    UserChoice,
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

    fn starts_at_current_state(&self, origin: Origin) -> bool {
        match origin {
            Origin::CurrentState => true,
            Origin::UserChoice => self.from_here.cast::<HtmlInputElement>().is_some_and(|input| input.checked()),
        }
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
    let results = use_reducer(Results::default);
    let checker = use_state(|| None::<Rc<Checker>>);
    let paused = use_state(|| false);
    // The bound on states; none while the results are those of random walks.
    let max_states = use_state(|| Some(0));
    let walk_seed = use_mut_ref(|| 0_u32);
    let running = checker.is_some() && results.verdict.is_none();
    // Drop the worker when the search ends. That is the only way to free its WebAssembly memory.
    use_effect_with(results.verdict.is_some(), {
        let checker = checker.setter();
        move |ended| {
            if *ended {
                checker.set(None);
            }
        }
    });

    let launch = {
        let (results, checker, paused) = (results.dispatcher(), checker.setter(), paused.setter());
        let scenario = scenario.clone();
        Callback::from(move |job: Job| {
            results.dispatch(SearchEvent::Started);
            paused.set(false);
            let results = results.clone();
            let scenario = scenario.clone();
            let on_update = move |update| results.dispatch(SearchEvent::Updated(scenario.clone(), update));
            let search = Checker::new(Callback::from(on_update));
            search.start(job);
            checker.set(Some(Rc::new(search)));
        })
    };
    let search_handler = |origin: Origin, question: fn(request: String) -> Question| {
        let (playback, launch, inputs) = (actions.playback.clone(), launch.clone(), inputs.clone());
        let max_states = max_states.setter();
        move |_: MouseEvent| {
            max_states.set(Some(inputs.max_states()));
            let source = if inputs.starts_at_current_state(origin) {
                playback.query(Player::source)
            } else {
                playback.scenario().to_json()
            };
            launch.emit(Job { source, question: question(inputs.request()) });
        }
    };
    let check = search_handler(Origin::UserChoice, |request| Question::Check { request });
    // The valence of a state is the set of values that can still be decided.
    let find_valence = search_handler(Origin::CurrentState, |request| Question::Valence { request });
    let count_rounds = search_handler(Origin::UserChoice, |_| Question::Rounds { seeds: SEEDS });

    let walk = {
        let (scenario, launch, max_states) = (scenario.clone(), launch.clone(), max_states.setter());
        move |_: MouseEvent| {
            *walk_seed.borrow_mut() += 1;
            let request = json!({ "walks": WALKS, "seed": *walk_seed.borrow() }).to_string();
            max_states.set(None);
            launch.emit(Job { source: scenario.to_json(), question: Question::Check { request } });
        }
    };
    let shows_walks = max_states.is_none();
    let is_too_large = scenario.nodes > MAX_EXHAUSTIVE_NODES || results.inconclusive || shows_walks;
    let offers_walks = !running && is_too_large && scenario.network.model != Model::Synchronous;

    let stop = {
        let (results, checker) = (results.dispatcher(), checker.clone());
        move |_: MouseEvent| {
            checker.set(None);
            results.dispatch(SearchEvent::Stopped);
        }
    };
    let pause = {
        let (checker, paused) = (checker.clone(), paused.clone());
        move |_: MouseEvent| {
            if let Some(checker) = &*checker {
                checker.set_paused(!*paused);
            }
            paused.set(!*paused);
        }
    };
    let adversary = actions.on_with(scenario.clone(), |actions, scenario| {
        let network = Network::asynchronous(scenario.network.min_us, Scheduler::Adversary);
        actions.close();
        actions.start_or_report(Scenario { network, ..(*scenario).clone() });
    });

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
            if running || results.verdict.is_some() {
                { results_view(&actions, &results, *max_states) }
            }
            if offers_walks {
                <p class="soft" id="check-walks-note">{ words::WALKS_NOTE }</p>
            }
            <div class="foot">
                if running {
                    <button type="button" class="button" id="check-start" onclick={stop}>{ words::STOP }</button>
                    <button type="button" id="check-pause" onclick={pause}>
                        { if *paused { words::RESUME } else { words::PAUSE } }
                    </button>
                } else {
                    <button type="button" class="button" id="check-start" onclick={check}>{ words::START }</button>
                    if offers_walks {
                        <button type="button" id="check-walks" aria-describedby="check-walks-note" onclick={walk}>
                            { words::WALKS }
                        </button>
                    }
                    if scenario.protocol.problem == Problem::Consensus {
                        <button type="button" id="check-valence" onclick={find_valence}>{ words::VALENCE }</button>
                    }
                    if scenario.protocol.problem == Problem::Consensus && scenario.protocol.model().randomised {
                        <button type="button" id="check-rounds" onclick={count_rounds}>{ words::ROUNDS }</button>
                    }
                    if scenario.protocol.problem != Problem::Broadcast {
                        <button type="button" id="check-adversary" onclick={adversary}>{ words::ADVERSARY }</button>
                    }
                }
            </div>
        </Dialog>
    }
}

/// Returns the number in `input`, clamped to `min..=max`. Invalid text counts as `min`.
fn clamped_value(input: &NodeRef, min: u32, max: u32) -> u32 {
    let entered = input.cast::<HtmlInputElement>().and_then(|input| input.value().trim().parse().ok());
    entered.unwrap_or(min).clamp(min, max)
}
