//! Records which broken protocol variants the random walks detect, and checks that correct protocols pass.
//!
//! Each variant is walked with the settings of its scenario in `www/scenarios/bugs/`. The script of that scenario only says
//! whether nodes restart, whether a disk is lost, and which changes of the members clients ask for.

use super::{assert_replays, walk};
use consensus_checker::checker::walks::{Plan, Walks};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Scenario, Verb, library};
use std::fmt::Write;

/// Returns the scenario of each broken variant.
fn variants() -> impl Iterator<Item = Scenario> {
    let all = registry::ALL.iter().flat_map(|info| info.variants.iter().map(|variant| (info.id, variant.id)));
    all.map(|(protocol, variant)| {
        library::bug(protocol, variant).expect("a scenario").try_scenario().expect("a scenario")
    })
}

fn plan(scenario: &Scenario, walks: u64) -> Plan {
    let verbs = || scenario.script.iter().map(|step| &step.verb);
    let mut plan = Plan::default();
    plan.walks = walks;
    plan.restarts = verbs().any(|verb| matches!(verb, Verb::Restart { .. }));
    plan.lost_disks = verbs().any(|verb| matches!(verb, Verb::Restart { disk_lost: true, .. })).into();
    plan
}

/// Returns a table of what `walks` walks find in each variant: first with only the protocol's promised properties, and
/// then also with the local rules, which check single steps.
fn table(walks: u64) -> String {
    let (mut table, mut counts) = (String::new(), [0; 2]);
    for scenario in variants() {
        let _ = writeln!(table, "{} {}", scenario.protocol.id, scenario.variant);
        let mut plan = plan(&scenario, walks);
        if let Err(error) = Walks::new(&scenario, plan.clone()) {
            let _ = writeln!(table, "  {error}");
            continue;
        }
        for (count, judged) in counts.iter_mut().zip(["promises", "with local rules"]) {
            let finding = walk(&scenario, plan.clone()).finding;
            let found = finding.map(|finding| {
                assert_replays(&finding);
                *count += 1;
                let (found, nodes) = (&finding.counterexample, finding.scenario.nodes);
                let (before, after) = (finding.length, found.trace.len());
                format!(
                    "{}, in walk {}, {before} steps shortened to {after} on {nodes} nodes",
                    found.property, finding.walk
                )
            });
            let _ = writeln!(table, "  {judged}: {}", found.as_deref().unwrap_or("not found"));
            plan.add_local_rules(&scenario);
        }
    }
    let ([promises, local], all) = (counts, variants().count());
    format!("{walks} walks find {promises} of {all} variants by the promises, and {local} with local rules.\n\n{table}")
}

/// Walks the correct protocols with every combination of settings and faults that a scenario of a variant has.
fn assert_correct_protocols_pass(walks: u64) {
    let mut done = Vec::new();
    for broken in variants() {
        let scenario = Scenario { variant: "correct", ..broken };
        let mut plan = plan(&scenario, walks);
        // A protocol that does not promise to survive a restart may fail after one.
        plan.restarts = false;
        plan.add_local_rules(&scenario);
        let key = (scenario.protocol.id, scenario.settings.clone(), plan.lost_disks);
        if !done.contains(&key) && Walks::new(&scenario, plan.clone()).is_ok() {
            let outcome = walk(&scenario, plan);
            assert!(outcome.finding.is_none(), "{}", outcome.text());
            // A Byzantine node's deliveries do not count, and neither twin of a Byzantine primary need find a quorum.
            // So about a quarter of the walks with such a node deliver, and over two fifths of those without one.
            let threshold = if scenario.setup().has_byzantine_nodes() { walks / 8 } else { walks / 4 };
            assert!(outcome.progress.with_delivery > threshold, "{}", outcome.text());
            done.push(key);
        }
    }
}

#[test]
fn the_table_of_few_walks_is_up_to_date() {
    test_support::generated::compare_or_update("tests/integration/checker/testdata/walks.txt", &table(40));
}

#[test]
#[ignore = "takes minutes"]
fn the_table_of_many_walks_is_up_to_date() {
    test_support::generated::compare_or_update(
        "tests/integration/checker/testdata/walks-large.txt",
        &table(Plan::default().walks),
    );
}

#[test]
fn correct_protocols_pass_few_walks() {
    assert_correct_protocols_pass(40);
}

#[test]
#[ignore = "takes minutes"]
fn correct_protocols_pass_many_walks() {
    assert_correct_protocols_pass(Plan::default().walks);
}
