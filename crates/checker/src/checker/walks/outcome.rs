//! The result of a series of random walks through a cluster's states, and its reports as text and as JSON.

use super::finding::Finding;
use super::plan::WalkConfig;
use crate::checker::answer_report::{CounterexampleReport, counterexample_text, describe_byzantine_nodes, violation};
use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::Problem;
use consensus_simulation::english::{pluralize, printable};
use consensus_simulation::scenario::{Scenario, json};
use serde::Serialize;

/// The counters and status of a series of walks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of walks that have ended, a failing one included.
    pub walks: u64,
    /// The number of steps of all walks.
    pub steps: u64,
    /// The number of walks in which a node has delivered or decided something.
    pub with_delivery: u64,
    /// The number of walks that had leaders in at least two epochs (terms).
    pub with_second_leader: u64,
    /// Whether a walk has failed and is being shortened.
    pub shortening: bool,
    /// Whether the series has finished, including any shortening.
    pub ended: bool,
}

/// The result of a series of walks.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The scenario that supplied the protocol, its variant and its settings.
    pub(crate) scenario: Scenario,
    /// The seed that reproduces the series.
    pub seed: u64,
    /// The maximum number of steps per walk.
    pub(crate) max_steps: u32,
    /// The cluster sizes, in ascending order.
    pub(crate) sizes: Vec<u8>,
    /// Whether nodes were allowed to crash and restart.
    pub(crate) restarts: bool,
    /// The names of the properties and local rules (checks on single steps) that were checked.
    pub(crate) judged: Vec<&'static str>,
    /// The counters at the time of this result.
    pub progress: Progress,
    /// The violation, if a walk has found one.
    pub finding: Option<Finding>,
}

/// The JSON report. Fields that also appear in the report of an exhaustive search have the same meaning there.
#[derive(Serialize)]
struct WalksReport<'a> {
    protocol: &'a str,
    variant: &'a str,
    nodes: u8,
    verdict: String,
    exhausted: bool,
    inconclusive: bool,
    violated: Option<&'static str>,
    why: Option<&'a str>,
    walks: SeriesReport<'a>,
    judged: &'a [&'static str],
    #[serde(flatten)]
    counterexample: Option<CounterexampleReport<'a>>,
}

#[derive(Serialize)]
struct SeriesReport<'a> {
    count: u64,
    steps: u64,
    #[serde(rename = "most_steps")]
    max_steps: u32,
    seed: u64,
    nodes: &'a [u8],
    restarts: bool,
    with_delivery: u64,
    with_second_leader: u64,
    shortened_from: Option<u32>,
}

impl Outcome {
    pub(super) fn new(config: &WalkConfig, progress: Progress, finding: Option<Finding>) -> Outcome {
        let properties = config.judged.iter().map(|name| name.text()).chain(config.can_fail.then_some(NO_FAILURE));
        Outcome {
            scenario: config.scenario.clone(),
            seed: config.plan.seed,
            max_steps: config.plan.steps,
            sizes: config.sizes.clone(),
            restarts: config.restarts(),
            judged: properties.chain(config.plan.rules().iter().map(|rule| rule.name())).collect(),
            progress,
            finding,
        }
    }

    /// Returns a one-line verdict. If no violation was found, it states only what was tried.
    pub fn verdict(&self) -> String {
        match &self.finding {
            Some(finding) if finding.local => format!("the rule “{}” is broken", finding.counterexample.property),
            Some(finding) => violation(finding.counterexample.property, &finding.scenario),
            None => format!("no violation in {}", self.extent()),
        }
    }

    /// Describes what was tried, such as "4000 random walks of up to 400 steps on 3 to 5 nodes".
    pub fn extent(&self) -> String {
        let min_nodes = self.sizes[0];
        let max_nodes = self.sizes[self.sizes.len() - 1];
        let range_start = if min_nodes < max_nodes { format!("{min_nodes} to ") } else { String::new() };
        let walks = pluralize(self.progress.walks, "random walk");
        let steps = pluralize(self.max_steps.into(), "step");
        format!("{walks} of up to {steps} on {range_start}{}", pluralize(max_nodes.into(), "node"))
    }

    /// Returns the number of nodes of the counterexample, or else of the scenario.
    fn nodes(&self) -> u8 {
        self.finding.as_ref().map_or(self.scenario.nodes, |finding| finding.scenario.nodes)
    }

    /// Lists the Byzantine nodes of the counterexample. Without a counterexample, lists them only if they are the same
    /// for every cluster size.
    fn describe_byzantine_nodes(&self) -> String {
        if let Some(finding) = &self.finding {
            return describe_byzantine_nodes(&finding.scenario);
        }
        let describe_for_size =
            |nodes: &u8| describe_byzantine_nodes(&Scenario { nodes: *nodes, ..self.scenario.clone() });
        let first = describe_for_size(&self.sizes[0]);
        if self.sizes.iter().all(|nodes| describe_for_size(nodes) == first) { first } else { String::new() }
    }

    /// Formats the human-readable report.
    pub fn text(&self) -> String {
        let Scenario { protocol, variant, .. } = &self.scenario;
        let Progress { walks, steps, with_delivery, with_second_leader, .. } = self.progress;
        let nodes = if self.finding.is_some() { format!(", {} nodes", self.nodes()) } else { String::new() };
        let mut text =
            format!("{}, {variant}{nodes}{}: {}\n", protocol.id, self.describe_byzantine_nodes(), self.verdict());
        let mut add_line = |name: &str, value: String| text += &format!("  {name:<11}{value}\n");
        add_line("walks", format!("{walks}, with {} in all, from seed {}", pluralize(steps, "step"), self.seed));
        add_line("judged", self.judged.join(" · "));
        let delivery = if protocol.problem == Problem::Consensus { "a decision" } else { "a delivery" };
        let mut seen = format!("{delivery} in {}", pluralize(with_delivery, "walk"));
        if with_second_leader > 0
            && let Some(leader) = protocol.leader_word
        {
            seen += &format!(" · a second {leader} in {}", pluralize(with_second_leader, "walk"));
        }
        add_line("seen", seen);
        let Some(finding) = &self.finding else {
            add_line("note", "walks try only some runs, so this is no proof".to_owned());
            return text;
        };
        let steps = finding.steps();
        add_line("shortened", format!("from {} to {}", finding.length, pluralize(steps.len() as u64, "step")));
        if let Some(why) = &finding.why {
            add_line("why", printable(why));
        }
        text + &counterexample_text(&finding.counterexample, &steps)
    }

    /// Formats the report as a JSON object.
    pub fn json(&self) -> String {
        let Progress { walks, steps, with_delivery, with_second_leader, .. } = self.progress;
        let finding = self.finding.as_ref();
        json::report(&WalksReport {
            protocol: self.scenario.protocol.id,
            variant: self.scenario.variant,
            nodes: self.nodes(),
            verdict: self.verdict(),
            exhausted: false,
            inconclusive: false,
            violated: finding.map(|finding| finding.counterexample.property),
            why: finding.and_then(|finding| finding.why.as_deref()),
            walks: SeriesReport {
                count: walks,
                steps,
                max_steps: self.max_steps,
                seed: self.seed,
                nodes: &self.sizes,
                restarts: self.restarts,
                with_delivery,
                with_second_leader,
                shortened_from: finding.map(|finding| finding.length),
            },
            judged: &self.judged,
            counterexample: finding.map(|finding| CounterexampleReport::new(&finding.counterexample, finding.steps())),
        })
    }
}
