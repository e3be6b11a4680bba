//! Checks every claim (a statement that the page makes about a run) against the trace, or by continuing the run.
//! Simulated users, called visitors, act at random in all protocols and networks. The checks use only the engine, and
//! share no code with the views.
//!
//! `FIRST_VISITOR` sets the first seed.

pub(crate) mod agreement;
mod details;
mod diagrams;
mod future;
mod headlines;
mod known_cases;
mod known_pictures;
mod letters;
mod limits;
mod main_button;
mod network;
mod order;
mod pictures;
mod remedies;
mod sentences;
mod stage;
mod stalls;
mod steady;
mod storyboard;
mod wording;

use consensus_simulation::account::Sentence;
use consensus_simulation::scenario::{Model, Scenario};
use std::collections::{BTreeMap, BTreeSet};
use test_support::cases::{Case, cases};
use test_support::effort::{TestEffort, env_number};
use test_support::visitor::{self, Moment};

/// The outcome of a check: the error says what is true instead.
type Checked = Result<(), String>;

type Check = fn(&Moment<'_>) -> Checked;

/// The checks that run at every moment, whatever the headline claims.
const CHECKS: &[(&str, Check)] = &[
    ("notes beside a cut", stage::sides),
    ("cells and counts", stage::logs),
    ("guarantees", stage::guarantees),
    ("suggestions", remedies::check),
    ("what would end a stall", remedies::ending),
    ("pictures", pictures::check),
    ("all faults", sentences::all_faults),
    ("open work", order::work),
    ("the words of guarantees", wording::guarantees),
    ("the caption of a broadcast", wording::orders),
    ("a message", details::message),
    ("a node", details::node),
    ("events", details::events),
    ("the space-time history", details::history),
];

/// Returns the name of a claim without its fields, such as "Observation::Leads".
fn kind_of(sentence: &Sentence) -> String {
    let name = match sentence {
        Sentence::Experiment(experiment) => format!("Experiment({:?})", experiment.outcome),
        _ => format!("{sentence:?}"),
    };
    name.split(|character: char| !character.is_alphabetic()).take(2).collect::<Vec<_>>().join("::")
}

/// What the checks have found.
#[derive(Default)]
struct Findings {
    /// By kind of claim: how often it was checked.
    checked: BTreeMap<String, u32>,
    /// By kind of claim and protocol: how often it was false, and the first case.
    wrong: BTreeMap<String, (u32, String)>,
}

impl Findings {
    fn examine(&mut self, moment: &Moment<'_>) {
        for (sentence, text) in &moment.view.headline.status {
            let outcome = sentences::check(sentence, moment).map_err(|why| format!("“{text}”: {why}"));
            self.note(kind_of(sentence), outcome, moment);
        }
        for (name, check) in CHECKS {
            self.note((*name).to_owned(), check(moment), moment);
        }
    }

    /// Examines a visitor who disrupts a run and then waits. Returns the causes of its stalls.
    fn examine_long_wait(&mut self, case: Case) -> BTreeSet<&'static str> {
        let (mut causes, mut kinds) = (BTreeSet::new(), BTreeSet::new());
        visitor::visit_and_wait(case, 4_000_000, |moment| {
            // The checks continue the run, which is slow. Examine only the first moment with each cause or kind of
            // claim.
            let headline = &moment.view.headline;
            let seen_before = causes.len() + kinds.len();
            kinds.extend(headline.sentences().map(kind_of));
            causes.extend(headline.stall.as_ref().map(|stall| stall.diagnosis.cause.name()));
            if causes.len() + kinds.len() > seen_before {
                self.examine(moment);
            }
        });
        causes
    }

    fn note(&mut self, kind: String, outcome: Checked, moment: &Moment<'_>) {
        if let Err(why) = outcome {
            let key = format!("{kind} in {}", moment.world.scenario().protocol.id);
            self.wrong.entry(key).or_insert_with(|| (0, format!("{why}\n    {}", moment.describe()))).0 += 1;
        }
        *self.checked.entry(kind).or_default() += 1;
    }

    fn assert_none(&self) {
        let wrong: Vec<String> =
            self.wrong.iter().map(|(kind, (times, first))| format!("{kind}, {times}×: {first}")).collect();
        assert!(
            wrong.is_empty(),
            "false statements:\n{}\nFor a new protocol, first check its `INFO` and `MODEL`, from which the page infers what it can do.",
            wrong.join("\n")
        );
    }
}

#[test]
fn what_random_visitors_are_told_is_true() {
    let (mut findings, mut moments) = (Findings::default(), 0);
    const QUICK_MOMENTS: u64 = 1536;
    let wanted = TestEffort::new(QUICK_MOMENTS, 4000).overridden_by("MOMENTS").count;
    for case in cases(env_number("FIRST_VISITOR").unwrap_or(0)..) {
        visitor::visit(case, |moment| {
            findings.examine(moment);
            moments += 1;
        });
        if moments >= wanted {
            break;
        }
    }
    println!("{moments} moments: {:#?}", findings.checked);
    findings.assert_none();
    assert!(wanted < QUICK_MOMENTS || findings.checked.len() >= 35, "only {} kinds were met", findings.checked.len());
}

#[test]
fn what_visitors_who_act_in_the_picture_are_told_is_true() {
    let mut findings = Findings::default();
    for case in cases(TestEffort::new(48, 960).overridden_by("VISITORS").seeds_from("FIRST_VISITOR", 0)) {
        visitor::visit_by_hand(case, |moment| findings.examine(moment));
    }
    findings.assert_none();
    let kinds = ["Observation::Waiting", "Observation::Timers", "Fault::Slow", "Fault::SlowLinks", "Fault::CutLinks"];
    assert!(kinds.iter().all(|kind| findings.checked.contains_key(*kind)), "{:?}", findings.checked);
}

#[test]
fn what_visitors_are_told_about_a_lying_leader_is_true() {
    let (mut findings, mut equivocations, mut forks) = (Findings::default(), 0, 0);
    let effort = TestEffort::new(1080, 4000).overridden_by("MOMENTS");
    for seed in 0..effort.count / 60 {
        visitor::visit_byzantine(seed, |moment| {
            findings.examine(moment);
            equivocations += u32::from(!moment.world.byzantine_nodes().is_empty());
            forks += u32::from(moment.world.monitor().violated().is_some());
        });
    }
    findings.assert_none();
    assert!(
        equivocations > effort.scaled(500) && forks > effort.scaled(50),
        "{equivocations} moments with a liar, {forks} after a fork"
    );
}

#[test]
fn what_is_said_about_long_stalls_is_true() {
    let (mut findings, mut causes) = (Findings::default(), BTreeSet::new());
    for case in cases(TestEffort::new(48, 240).overridden_by("VISITORS").seeds_from("FIRST_VISITOR", 0)) {
        causes.append(&mut findings.examine_long_wait(case));
    }
    let two_primaries_down = include_str!("../../simulation/testdata/stalls/vr-time-out-again.json");
    for scenario in [steady::rejected_pre_vote(), Scenario::try_from_json(two_primaries_down).unwrap()] {
        visitor::watch(scenario, |moment| {
            findings.examine(moment);
            causes.extend(moment.view.headline.stall.as_ref().map(|stall| stall.diagnosis.cause.name()));
        });
    }
    findings.assert_none();
    let rare = ["the next primary is unavailable", "an old leader is still heard"];
    assert!(rare.iter().all(|cause| causes.contains(cause)) && causes.len() >= 7, "{causes:?}");
}

#[test]
fn what_is_said_about_rare_stalls_is_true() {
    let mut findings = Findings::default();
    // These visitors combine several faults, or look while messages in flight still decide the outcome.
    for case in cases([25, 101, 200, 299, 911, 949, 1198, 1301, 20_203, 20_351, 20_457, 20_873, 21_752, 24_463]) {
        findings.examine_long_wait(case);
    }
    findings.assert_none();
}

#[test]
fn what_visitors_with_rare_runs_are_told_is_true() {
    let mut findings = Findings::default();
    // Each of these seeds once exposed a false statement.
    let cases = [
        Case::fixed("vr", Model::Synchronous, 1487),
        Case::fixed("raft", Model::Synchronous, 1665),
        Case::fixed("sequencer", Model::PartiallySynchronous, 2968),
        Case::fixed("vr", Model::PartiallySynchronous, 4919),
        Case::fixed("floodset", Model::PartiallySynchronous, 6893),
    ];
    for case in cases {
        visitor::visit(case, |moment| findings.examine(moment));
    }
    findings.assert_none();
}

#[test]
fn what_is_said_while_an_adversary_deposes_leaders_is_true() {
    let mut findings = Findings::default();
    for protocol in ["raft", "multi-paxos", "zab", "vr"] {
        visitor::watch_adversary(protocol, |moment| findings.examine(moment));
    }
    findings.assert_none();
    assert!(findings.checked.contains_key("Experiment::Resumed"));
}

#[test]
fn what_the_shipped_scenarios_say_at_their_end_is_true() {
    use consensus_simulation::scenario::library;
    let mut findings = Findings::default();
    for shipped in library::all().chain(library::BUGS) {
        visitor::watch(shipped.try_scenario().unwrap(), |moment| findings.examine(moment));
    }
    findings.assert_none();
    assert!(findings.checked.contains_key("Observation::Violated"), "{:?}", findings.checked);
}
