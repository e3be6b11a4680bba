//! Tests random walks through the state space: their counterexamples, incremental execution, reports, and local rules
//! (checks of a single step).

use consensus_checker::checker::walks::rules::{CommitsAreDurable, CommittedEntriesStay, DecisionsAreChosen};
use consensus_checker::checker::walks::{Event, Finding, LocalRule, Observed, Outcome, Plan, Walks};
use consensus_engine::session::Session;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Scenario, library, link};
use consensus_simulation::simulation::{EndReason, EventKind};

mod variants;

fn scenario(protocol: &str, variant: &str, settings: &str) -> Scenario {
    let json = format!(
        r#"{{"version": 1, "protocol": "{protocol}", "variant": "{variant}", "nodes": 3, "settings": {settings},
            "network": {{"model": "asynchronous"}}, "stop": {{"events": 1}}}}"#
    );
    Scenario::try_from_json(json).expect("a scenario")
}

fn plan(walks: u64, seed: u64) -> Plan {
    let mut plan = Plan::default();
    (plan.walks, plan.seed) = (walks, seed);
    plan
}

fn walk(scenario: &Scenario, plan: Plan) -> Outcome {
    let mut walks = Walks::new(scenario, plan).expect("walks");
    assert!(walks.advance(u64::MAX).ended);
    walks.outcome()
}

/// Asserts that the link of a finding replays its steps. The last event must violate the property, unless the finding
/// is about a local rule.
fn assert_replays(finding: &Finding) {
    let (found, steps) = (&finding.counterexample, finding.steps());
    let context =
        format!("{} {}: {}: {steps:#?}", finding.scenario.protocol.id, finding.scenario.variant, found.property);
    let run = found.run.as_ref().unwrap_or_else(|error| panic!("{error}: {context}"));
    let (recording, _) = link::decode(&link::try_encode(&run.recording()).expect("a link")).expect("a run");
    let mut session = Session::try_new(recording.scenario).expect("a run");
    session.run();
    let world = session.world();
    assert_eq!(world.ended().map(EndReason::word), Some("events"), "{context}");
    let taken = world.trace().events.iter().filter(|event| match event.kind {
        EventKind::Arrive => event.node != event.peer,
        kind => matches!(kind, EventKind::Fire | EventKind::Ask | EventKind::Crash),
    });
    let cuts = found.trace[..steps.len() - 1].iter().filter(|step| step.cut.is_some()).count();
    // A violation may come before the crash that cuts the last step short.
    assert!((0..=1).contains(&(taken.count() as i64 - (steps.len() + cuts) as i64)), "{context}");
    let last = world.events() - 1;
    let violated = session.properties().into_iter().any(|judged| {
        judged.name == found.property && matches!(judged.status, Status::Violated { event, .. } if event == last)
    });
    assert_eq!(violated, !finding.local, "{context}");
    assert!(finding.why.is_some(), "{context}");
}

#[test]
fn counterexamples_with_crashes_duplicates_coins_and_snapshots_replay() {
    for (protocol, variant, settings) in [
        ("raft", "acknowledge-before-fsync", "{}"),
        ("raft", "vote-ignores-log", r#"{"snapshot_every": 2}"#),
        ("paxos", "count-messages", "{}"),
        ("paxos", "promise-without-persist", "{}"),
        ("ben-or", "decide-on-one", "{}"),
    ] {
        for seed in 2..8 {
            let finding = walk(&scenario(protocol, variant, settings), plan(4000, seed)).finding;
            assert_replays(&finding.unwrap_or_else(|| panic!("{protocol} {variant} passes with seed {seed}")));
        }
    }
}

#[test]
fn snapshots_do_not_hide_committed_entries_from_the_judge() {
    for protocol in ["raft", "multi-paxos"] {
        let (scenario, mut plan) = (scenario(protocol, "correct", r#"{"snapshot_every": 2}"#), plan(100, 1));
        plan.add_local_rules(&scenario);
        let outcome = walk(&scenario, plan);
        assert!(outcome.finding.is_none() && outcome.progress.with_second_leader > 20, "{}", outcome.text());
    }
}

#[test]
fn the_result_does_not_depend_on_the_slices() {
    let scenario = scenario("raft", "vote-ignores-log", "{}");
    let mut walks = Walks::new(&scenario, plan(100, 1)).expect("walks");
    let mut lengths = Vec::new();
    while !walks.advance(1).ended {
        if walks.progress().shortening && lengths.is_empty() {
            // A counterexample is already available while it is being shortened.
            let finding = walks.outcome().finding.expect("the failing walk");
            assert_replays(&finding);
            lengths.push(finding.steps().len());
        }
    }
    assert_eq!(walks.outcome().json(), walk(&scenario, plan(100, 1)).json());
    assert!(walks.outcome().finding.expect("a finding").steps().len() * 2 < lengths[0], "{lengths:?}");
    assert_ne!(walks.outcome().json(), walk(&scenario, plan(100, 2)).json());
}

#[test]
fn a_series_without_a_violation_says_only_what_it_tried() {
    let outcome = walk(&scenario("paxos", "correct", "{}"), plan(20, 1));
    assert_eq!(outcome.verdict(), "no violation in 20 random walks of up to 400 steps on 3 to 5 nodes");
    assert!(outcome.text().contains("this is no proof") && !outcome.text().contains("hold"), "{}", outcome.text());
    let report: serde_json::Value = serde_json::from_str(&outcome.json()).expect("JSON");
    assert_eq!((&report["exhausted"], &report["inconclusive"]), (&false.into(), &false.into()));
}

#[test]
fn sizes_that_the_settings_rule_out_are_skipped() {
    let five = Scenario { nodes: 5, ..scenario("ben-or", "correct", "{}") };
    let mut json = five.to_value();
    json["settings"] = serde_json::json!({"f": 2});
    let scenario = Scenario::try_from_json(json.to_string()).expect("a scenario");
    assert_eq!(walk(&scenario, plan(1, 1)).extent(), "1 random walk of up to 400 steps on 5 nodes");
    let mut small = plan(1, 1);
    small.nodes = 3..=4;
    assert!(Walks::new(&scenario, small).is_err());
}

/// Fails when a restart forgets the term of a vote that the node has granted.
#[derive(Clone, Default)]
struct VotesAreDurable;

impl LocalRule for VotesAreDurable {
    fn name(&self) -> &'static str {
        "Votes are durable"
    }

    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String> {
        let Event::Receive(request) = step.event else { return None };
        let restarted = step.restarted(step.node);
        let forgets = step.summary(restarted).epoch < step.summary(step.after).epoch;
        let answer = if forgets { *step.sent.first()? } else { return None };
        let changed = step.variables(step.before) != step.variables(step.after);
        let written = step.disk(step.before) != step.disk(step.after);
        let (kinds, term) = ([step.kind(request), step.kind(answer)], &step.fields(answer)[0]);
        Some(format!("{kinds:?}, {term:?}, changed: {changed}, written: {written}"))
    }
}

#[test]
fn a_local_rule_sees_each_step_and_fails_at_the_faulty_one() {
    let mut plan = plan(20, 1);
    plan.add_rule(VotesAreDurable);
    let settings = r#"{"pre_vote": false}"#;
    assert!(walk(&scenario("raft", "correct", settings), plan.clone()).finding.is_none());
    let outcome = walk(&scenario("raft", "volatile-term-and-vote", settings), plan);
    assert_eq!(outcome.verdict(), "the rule “Votes are durable” is broken");
    let finding = outcome.finding.expect("a finding");
    assert_replays(&finding);
    assert_eq!((finding.steps().len(), finding.scenario.nodes), (2, 3), "a timeout and a request for a vote");
    let why = r#"["RequestVote", "RequestVoteResponse"], ("term", "1"), changed: true, written: false"#;
    assert_eq!(finding.why.as_deref(), Some(why));
}

#[test]
fn the_built_in_rules_can_be_added_one_by_one() {
    fn broken(protocol: &str, variant: &str, rule: impl LocalRule + Clone + 'static) -> String {
        let scenario = library::bug(protocol, variant).expect("a scenario").try_scenario().expect("a scenario");
        // With some seeds, a property is violated before the rule is broken.
        let mut findings = (1..=20).filter_map(|seed| {
            let mut plan = plan(400, seed);
            plan.add_rule(rule.clone());
            walk(&scenario, plan).finding
        });
        let finding = findings.find(|finding| finding.local).expect("a broken rule");
        format!("{}: {}", finding.counterexample.property, finding.why.expect("a reason"))
    }
    for (found, rule, act) in [
        (broken("raft", "acknowledge-before-fsync", CommitsAreDurable::default()), "Commits are durable", " commits "),
        (broken("raft", "truncate-unconditionally", CommitsAreDurable::default()), "Commits are durable", " loses "),
        (broken("raft", "truncate-unconditionally", CommittedEntriesStay), "Committed entries stay", " removes "),
        (broken("paxos", "count-messages", DecisionsAreChosen::default()), "Decisions are chosen", " decides "),
    ] {
        assert!(found.starts_with(rule) && found.contains(act), "{found}");
    }
}
