//! The progress and result of a model checker search: a reducer that collects the checker's updates, and their view.

use crate::browser::explore::rounds;
use crate::browser::navigation::actions::report_error;
use crate::browser::navigation::router::open_link;
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::checker::{Finding, Rounds, SearchProgress, Update};
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::visit_with;
use consensus_presentation::check::words;
use consensus_simulation::scenario::Scenario;
use consensus_teaching::authoring::Fields;
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::rc::Rc;
use yew::prelude::*;

/// The number of random walks for one click.
pub(super) const WALKS: u64 = 4000;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum SearchKind {
    Bounded { max_states: u32 },
    RandomWalks,
}

/// The progress and the result of the current search.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Results {
    progress: Option<SearchProgress>,
    /// The verdict or an error; none while the search goes on.
    pub verdict: Option<String>,
    /// The caveats of a search that found no counterexample.
    caveats: Option<String>,
    /// Whether the search ended without a verdict.
    pub inconclusive: bool,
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
    exhausted: bool,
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
            Some(property) => words::violation(property, &Scenario { nodes: self.nodes, ..scenario.clone() }),
            None => words::sentence(&self.verdict),
        }
    }
}

impl Results {
    /// Stores the final report of a search.
    fn apply_report(&mut self, report: Report, scenario: &Scenario) {
        self.verdict = Some(report.verdict_text(scenario));
        self.caveats = if report.violated.is_some() {
            None
        } else if report.walks.is_some() {
            Some(words::WALKS_LIMITS.to_owned())
        } else if report.exhausted {
            Some(words::limits(&report.heuristics))
        } else {
            Some(words::UNEXPLORED.to_owned())
        };
        self.why = report.why.as_deref().map(words::why);
        self.link = report.link;
        self.steps = report.steps;
        self.inconclusive = report.inconclusive;
    }
}

/// An event that updates the [`Results`].
pub(super) enum SearchEvent {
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

/// Renders the progress and the result of a search. For random walks, `progress.waiting` counts the remaining walks
/// instead of the unexplored states.
pub(super) fn results_view(cx: &AppContext, results: &Results, kind: SearchKind) -> Html {
    let Results { progress, verdict, caveats, why, steps, link, rounds, .. } = results;
    let open = |cx: &AppContext, link: String| {
        report_error(cx, visit_with(cx, || open_link(cx, &link, cx.get::<ScreenState>().screen.clone())))
    };
    html! {
        <div class="found">
            if let (Some(progress), SearchKind::Bounded { max_states }) = (progress, kind) {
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
            if let Some(caveats) = caveats {
                <p class="soft" id="check-limits">{ caveats }</p>
            }
            if let Some(why) = why {
                <p id="check-why">{ why }</p>
            }
            if let Some(link) = link {
                <button type="button" class="button" id="check-open" onclick={cx.on_with(link.clone(), open)}>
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
    // Each bar is 0.8 units wide, and its height is a percentage of the tallest.
    let column = |(depth, count): (usize, u64)| format!("M{depth} 100v-{0}h.8v{0}z", count * 100 / max_count);
    let columns: String = (0..).zip(counts).map(column).collect();
    html! {
        <svg class="levels" viewBox={format!("0 0 {} 100", progress.levels.len() + 1)} preserveAspectRatio="none"
            aria-hidden="true">
            <path d={columns} />
        </svg>
    }
}
