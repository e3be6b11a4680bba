//! The model checker's dialog. It runs a bounded exhaustive search from the start of the scenario or from the current
//! state, and offers random walks if the state space is too large. A counterexample can be opened as a run.

use super::dialog::Dialog;
use super::rounds;
use crate::actions::{Actions, use_actions};
use crate::checker::{Checker, Finding, Job, Question, Rounds, SearchProgress, Update};
use consensus_engine::checker::request::CheckRequest;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{Model, Network, Scenario, Scheduler};
use consensus_presentation::authoring::internal::Fields;
use consensus_presentation::check::words;
use consensus_presentation::player::Player;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of seeds used to measure how many rounds a randomised protocol needs.
const SEEDS: u32 = 200;

/// The number of random walks for one click.
const WALKS: u64 = 4000;

// The largest search bounds that the dialog accepts.
const MAX_STATES: u32 = 100_000_000;
const MAX_CRASHES: u32 = 9;
const MAX_TIMEOUTS: u32 = 99;

/// The largest cluster that a search can usually exhaust.
const MAX_EXHAUSTIVE_NODES: u8 = 3;

/// The progress and the result of the current search.
#[derive(Clone, Default, PartialEq)]
struct Results {
    progress: Option<SearchProgress>,
    /// The verdict or an error; none while the search goes on.
    verdict: Option<String>,
    /// The caveats of a search that found no counterexample.
    limits: Option<String>,
    /// Whether the search ended without a violation before it had visited every state.
    inconclusive: bool,
    /// What went wrong in the last step of a walk.
    why: Option<String>,
    /// The steps that lead to the violation.
    steps: Vec<String>,
    /// The link to the violation as a run.
    link: Option<String>,
    rounds: Option<Rounds>,
}

/// The fields that the dialog reads from the JSON in [`Finding::Check`].
#[derive(Default, Deserialize)]
#[serde(default)]
struct Report {
    /// The size of the counterexample's cluster. Random walks try other sizes than the scenario's.
    nodes: u8,
    verdict: String,
    violated: Option<String>,
    inconclusive: bool,
    why: Option<String>,
    steps: Vec<String>,
    link: Option<String>,
    heuristics: Vec<String>,
    /// Present only in a report on random walks.
    walks: Option<IgnoredAny>,
}

impl Report {
    /// Describes the verdict. The dialog does not check per-node rules, so `violated` always names a property.
    fn verdict_text(&self, scenario: &Scenario) -> String {
        match &self.violated {
            Some(property) => words::internal::violation(property, &Scenario { nodes: self.nodes, ..scenario.clone() }),
            None => words::internal::sentence(&self.verdict),
        }
    }
}

impl Results {
    /// Stores the final report of a search.
    fn apply_report(&mut self, report: Report, scenario: &Scenario) {
        self.verdict = Some(report.verdict_text(scenario));
        self.limits = if report.violated.is_some() {
            None
        } else if report.walks.is_some() {
            Some(words::WALKS_LIMITS.to_owned())
        } else {
            Some(words::limits(report.inconclusive, &report.heuristics))
        };
        self.why = report.why.as_deref().map(words::why);
        self.link = report.link;
        self.steps = report.steps;
        self.inconclusive = report.inconclusive;
    }
}

/// An event that updates the [`Results`].
enum SearchEvent {
    Started,
    /// The search of this scenario has sent an update.
    Updated(Rc<Scenario>, Update),
    Stopped,
}

impl Reducible for Results {
    type Action = SearchEvent;

    fn reduce(self: Rc<Self>, event: SearchEvent) -> Rc<Self> {
        let mut results = (*self).clone();
        match event {
            SearchEvent::Started => results = Results::default(),
            SearchEvent::Stopped => {
                results.verdict = Some(words::STOPPED.to_owned());
                results.inconclusive = true;
            }
            SearchEvent::Updated(scenario, Update { finding, complete }) => match finding {
                Ok(Finding::Progress(progress)) => results.progress = Some(progress),
                Ok(Finding::Check(json)) => {
                    let report = Report::read(&json.parse().expect("the checker writes JSON"));
                    results.apply_report(report, &scenario);
                }
                Ok(Finding::Valence(found)) if complete => {
                    results.verdict = Some(words::valence(&found.verdict, &found.reached))
                }
                Ok(Finding::Rounds(rounds)) => {
                    results.verdict = complete.then(|| words::rounds_done(rounds.seeds));
                    results.rounds = Some(rounds);
                }
                Ok(_) => {}
                Err(message) => {
                    results.verdict = Some(message);
                    results.inconclusive = false;
                }
            },
        }
        Rc::new(results)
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
    let [crashes, timeouts, states, from_here_box] = [use_node_ref(), use_node_ref(), use_node_ref(), use_node_ref()];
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
    // Returns a handler that starts a search. `from_here` starts it at the current state, whatever the checkbox says.
    let start = |from_here: bool, question: fn(request: String) -> Question| {
        let (actions, launch) = (actions.clone(), launch.clone());
        let (crashes, timeouts, states, from_here_box) =
            (crashes.clone(), timeouts.clone(), states.clone(), from_here_box.clone());
        let max_states = max_states.setter();
        move |_: MouseEvent| {
            let state_limit = clamped_value(&states, 1, MAX_STATES);
            max_states.set(Some(state_limit));
            let from_here = from_here || from_here_box.cast::<HtmlInputElement>().is_some_and(|input| input.checked());
            let request = json!({
                "crashes": clamped_value(&crashes, 0, MAX_CRASHES),
                "timeouts": clamped_value(&timeouts, 0, MAX_TIMEOUTS),
                "states": state_limit,
            });
            let playback = &actions.playback;
            let source = if from_here { playback.query(Player::source) } else { playback.scenario().to_json() };
            launch.emit(Job { source, question: question(request.to_string()) });
        }
    };
    let check = start(false, |request| Question::Check { request });
    let walk = {
        let (scenario, launch, max_states) = (scenario.clone(), launch.clone(), max_states.setter());
        move |_: MouseEvent| {
            *walk_seed.borrow_mut() += 1;
            let request = json!({ "walks": WALKS, "seed": *walk_seed.borrow() }).to_string();
            max_states.set(None);
            launch.emit(Job { source: scenario.to_json(), question: Question::Check { request } });
        }
    };
    let is_too_large = scenario.nodes > MAX_EXHAUSTIVE_NODES || results.inconclusive || max_states.is_none();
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
            { input(words::CRASHES, "check-crashes", "0", &crashes) }
            { input(words::TIMEOUTS, "check-timeouts", &CheckRequest::usual_timeouts(scenario).to_string(), &timeouts) }
            { input(words::STATES, "check-states", "1000000", &states) }
            <label class="row">
                <span>{ words::HERE }</span>
                <input id="check-here" type="checkbox" disabled={running} ref={&from_here_box} />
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
                        <button type="button" id="check-valence"
                            onclick={start(true, |request| Question::Valence { request })}>{ words::VALENCE }</button>
                    }
                    if scenario.protocol.problem == Problem::Consensus && scenario.protocol.model().randomised {
                        <button type="button" id="check-rounds"
                            onclick={start(false, |_| Question::Rounds { seeds: SEEDS })}>{ words::ROUNDS }</button>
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

/// Renders the progress and the result of a search. `max_states` is `None` for random walks.
fn results_view(actions: &Actions, results: &Results, max_states: Option<u32>) -> Html {
    let Results { progress, verdict, limits, why, steps, link, rounds, .. } = results;
    let open = |actions: &Actions, link: String| {
        actions.report_error(actions.visit(|| actions.open_link(&link, actions.state().screen.clone())))
    };
    html! {
        <div class="found">
            if let (Some(progress), Some(max_states)) = (progress, max_states) {
                { depth_histogram(progress) }
                <p id="check-progress">{ words::progress(progress.distinct, progress.depth, progress.rate) }</p>
                if verdict.is_none() {
                    <p class="working">
                        <progress max={max_states.to_string()} value={progress.distinct.to_string()}
                            aria-label={words::USED} />
                        { words::load(progress.waiting, progress.bytes) }
                    </p>
                }
            } else if let (Some(progress), None) = (progress, verdict) {
                <p class="working" id="check-progress">
                    <progress max={WALKS.to_string()} value={(WALKS - progress.waiting).to_string()}
                        aria-label={words::WALKED} />
                    { words::walking(WALKS, progress.waiting) }
                </p>
            } else if verdict.is_none() && rounds.is_none() {
                <p class="working"><progress aria-label={words::STARTING} />{ words::STARTING }</p>
            }
            if let Some(rounds) = rounds {
                { rounds::table(rounds) }
            }
            <p id="check-verdict" role="status"><b>{ verdict.clone() }</b></p>
            if let Some(limits) = limits {
                <p class="soft" id="check-limits">{ limits }</p>
            }
            if let Some(why) = why {
                <p id="check-why">{ why }</p>
            }
            if let Some(link) = link {
                <button type="button" class="button" id="check-open" onclick={actions.on_with(link.clone(), open)}>
                    { words::OPEN }
                </button>
            }
            <ol class="steps">{ for steps.iter().map(|step| html! { <li>{ step }</li> }) }</ol>
        </div>
    }
}

/// Renders a histogram of the number of states at each search depth. The last bar is the depth being explored.
fn depth_histogram(progress: &SearchProgress) -> Html {
    let states_in_finished_levels = progress.levels.iter().sum();
    let counts = progress.levels.iter().copied().chain([progress.distinct.saturating_sub(states_in_finished_levels)]);
    let max_count = counts.clone().max().unwrap_or(0).max(1);
    let column = |(depth, count): (usize, u64)| format!("M{depth} 100v-{0}h.8v{0}z", count * 100 / max_count);
    let columns: String = (0..).zip(counts).map(column).collect();
    html! {
        <svg class="levels" viewBox={format!("0 0 {} 100", progress.levels.len() + 1)} preserveAspectRatio="none"
            aria-hidden="true">
            <path d={columns} />
        </svg>
    }
}
