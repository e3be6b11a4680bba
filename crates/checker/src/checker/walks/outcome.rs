//! The result of a series of walks, as text and as JSON.

use super::finding::Finding;
use super::plan::Setting;
use crate::checker::answer_report::{CounterexampleReport, counterexample_text, liars_in_words, violation};
use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::Problem;
use consensus_simulation::scenario::{Scenario, json};
use serde::Serialize;

/// How far a series of walks has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The number of walks that have ended, a failing one included.
    pub walks: u64,
    /// The number of steps of all walks.
    pub steps: u64,
    /// The number of walks in which a node has delivered or decided something.
    pub with_delivery: u64,
    /// The number of walks in which two epochs have had leaders.
    pub with_second_leader: u64,
    /// Whether a walk has failed and is being shortened.
    pub shortening: bool,
    /// Whether nothing is left to do.
    pub ended: bool,
}

/// The result of a series of walks.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Outcome {
    /// The scenario whose protocol, variant and settings were walked.
    pub scenario: Scenario,
    /// The seed.
    pub seed: u64,
    /// The highest number of steps of one walk.
    pub most_steps: u32,
    /// The numbers of nodes, ascending.
    pub sizes: Vec<u8>,
    /// Whether nodes restarted.
    pub restarts: bool,
    /// The promises and local rules that were judged.
    pub judged: Vec<&'static str>,
    /// How far the walks came.
    pub progress: Progress,
    /// The violation, if a walk has found one.
    pub finding: Option<Finding>,
}

/// The report for programs. Fields that the report of a search also has mean the same.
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
    most_steps: u32,
    seed: u64,
    nodes: &'a [u8],
    restarts: bool,
    with_delivery: u64,
    with_second_leader: u64,
    shortened_from: Option<u32>,
}

fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

impl Outcome {
    pub(super) fn new(setting: &Setting, progress: Progress, finding: Option<Finding>) -> Outcome {
        let promises = setting.judged.iter().map(|name| name.text()).chain(setting.can_fail.then_some(NO_FAILURE));
        Outcome {
            scenario: setting.scenario.clone(),
            seed: setting.plan.seed,
            most_steps: setting.plan.steps,
            sizes: setting.sizes.clone(),
            restarts: setting.restarts(),
            judged: promises.chain(setting.plan.rules().iter().map(|rule| rule.name())).collect(),
            progress,
            finding,
        }
    }

    /// Returns the verdict in a few words. Without a violation, it says only what was tried.
    pub fn verdict(&self) -> String {
        match &self.finding {
            Some(finding) if finding.local => format!("the rule “{}” is broken", finding.counterexample.property),
            Some(finding) => violation(finding.counterexample.property, &finding.scenario),
            None => format!("no violation in {}", self.extent()),
        }
    }

    /// Says what was tried: "4000 random walks of up to 400 steps on 3 to 5 nodes".
    pub fn extent(&self) -> String {
        let (least, most) = (self.sizes[0], self.sizes[self.sizes.len() - 1]);
        let from = if least < most { format!("{least} to ") } else { String::new() };
        let (walks, steps) = (counted(self.progress.walks, "random walk"), counted(self.most_steps.into(), "step"));
        format!("{walks} of up to {steps} on {from}{}", counted(most.into(), "node"))
    }

    /// Returns the number of nodes of the counterexample, or else of the scenario.
    fn nodes(&self) -> u8 {
        self.finding.as_ref().map_or(self.scenario.nodes, |finding| finding.scenario.nodes)
    }

    /// Names the liars of the counterexample, or else those of all walks if they are the same nodes for every size.
    fn liars(&self) -> String {
        if let Some(finding) = &self.finding {
            return liars_in_words(&finding.scenario);
        }
        let among = |nodes: &u8| liars_in_words(&Scenario { nodes: *nodes, ..self.scenario.clone() });
        let first = among(&self.sizes[0]);
        if self.sizes.iter().all(|nodes| among(nodes) == first) { first } else { String::new() }
    }

    /// Returns the report for people.
    pub fn text(&self) -> String {
        let Scenario { protocol, variant, .. } = &self.scenario;
        let Progress { walks, steps, with_delivery, with_second_leader, .. } = self.progress;
        let nodes = self.finding.as_ref().map_or_else(String::new, |_| format!(", {} nodes", self.nodes()));
        let mut text = format!("{}, {variant}{nodes}{}: {}\n", protocol.id, self.liars(), self.verdict());
        let mut line = |name: &str, what: String| text += &format!("  {name:<11}{what}\n");
        line("walks", format!("{walks}, with {} in all, from seed {}", counted(steps, "step"), self.seed));
        line("judged", self.judged.join(" · "));
        let delivery = if protocol.problem == Problem::Consensus { "a decision" } else { "a delivery" };
        let mut seen = format!("{delivery} in {}", counted(with_delivery, "walk"));
        if with_second_leader > 0
            && let Some(leader) = protocol.leader_word
        {
            seen += &format!(" · a second {leader} in {}", counted(with_second_leader, "walk"));
        }
        line("seen", seen);
        let Some(finding) = &self.finding else {
            line("note", "walks try only some runs, so this is no proof".to_owned());
            return text;
        };
        let steps = finding.steps();
        line("shortened", format!("from {} to {}", finding.length, counted(steps.len() as u64, "step")));
        finding.why.iter().for_each(|why| line("why", why.clone()));
        text + &counterexample_text(&finding.counterexample, &steps)
    }

    /// Returns the report for programs: a JSON object.
    pub fn json(&self) -> String {
        let Progress { walks, steps, with_delivery, with_second_leader, .. } = self.progress;
        let finding = self.finding.as_ref();
        json::report(&WalksReport {
            protocol: self.scenario.protocol.id,
            variant: self.scenario.variant,
            nodes: self.nodes(),
            verdict: self.verdict(),
            exhausted: false,
            inconclusive: finding.is_none(),
            violated: finding.map(|finding| finding.counterexample.property),
            why: finding.and_then(|finding| finding.why.as_deref()),
            walks: SeriesReport {
                count: walks,
                steps,
                most_steps: self.most_steps,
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
