//! Audits traces of the playground's own Raft, both the correct protocol and its broken variants.

use super::*;
use consensus_audit::Report;
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Recording, Scenario, library};
use consensus_simulation::trace::JsonLines;
use test_support::effort::TestEffort;

/// A run is audited up to this event.
const MAX_EVENTS: u32 = 4000;

pub(crate) fn trace(scenario: Scenario) -> Vec<String> {
    let world = Session::initial_world(Recording::from_file(scenario.to_json().as_bytes()).unwrap().0).unwrap();
    JsonLines::new(world, MAX_EVENTS).map(|line| line + "\n").collect()
}

/// Audits random runs of the correct Raft: whole, from some line on, and without the fields that Figure 2 lacks.
fn assert_no_false_positives(seeds: impl IntoIterator<Item = u64>) {
    let (mut runs, mut complete) = (0, 0);
    for seed in seeds {
        runs += 1;
        if seed % 100 == 0 {
            println!("{seed} runs");
        }
        let scenario = swarm::generate(registry::find("raft").unwrap(), "correct", seed);
        if scenario.setup().has_byzantine_nodes() {
            continue;
        }
        let lines = trace(scenario);
        let (whole, rest) = (lines.concat(), lines[seed as usize * 7919 % lines.len()..].concat());
        for (form, text) in [&whole, &rest, &whole.replace("matchIndex", "other")].into_iter().enumerate() {
            // A single node sends no message.
            let Ok(log) = read(&[text]) else { continue };
            assert_eq!(unread_lines(&log, text.lines().count()), 0, "seed {seed}: {:?}", log.notices());
            let Report { audit, suspicions, .. } = log.report();
            let finding = audit.finding.or(suspicions.into_iter().next().map(|suspicion| suspicion.finding));
            let finding = finding.map(|finding| (log.location(finding.event), finding.sentence));
            assert_eq!(finding, None, "seed {seed}, form {form}");
            complete += u64::from(form == 0 && audit.is_raft && audit.unchecked.is_empty());
        }
    }
    println!("All rules were checked in {complete} of {runs} runs.");
    assert!(complete * 3 > runs);
}

#[test]
fn some_random_runs_raise_no_alarm() {
    // In run 753, the network duplicates a vote while the next request is pending. In 6770, a leader removes a node.
    assert_no_false_positives(TestEffort::new(10, 40).seeds().chain([753, 6770, 6979]));
}

#[test]
#[ignore = "takes minutes"]
fn ten_thousand_random_runs_raise_no_alarm() {
    assert_no_false_positives(0..10_000);
}

#[test]
fn each_variant_breaks_its_own_rule() {
    for variant in registry::find("raft").unwrap().variants {
        let rule = match variant.id {
            "commit-older-term" => Some("Commits are of the leader's term"),
            "volatile-term-and-vote" => Some("One vote per term"),
            "truncate-unconditionally" | "acknowledge-before-fsync" => Some("Acknowledged entries stay"),
            "commit-to-log-length" => Some("Commits are confirmed"),
            "vote-ignores-log" => Some("Votes go to up-to-date logs"),
            "count-old-answers" => Some("Commits have a majority"),
            "entries-before-term" => Some("Terms never go back"),
            // These variants obey all rules of Figure 2.
            "change-before-commit" | "lease-ignores-drift" | "no-pre-vote" => None,
            other => panic!("{other} has no expected rule"),
        };
        let name = format!("raft-{}", variant.id);
        let lines = trace(library::find(&name).unwrap().try_scenario().unwrap());
        let finding = read(&[&lines.concat()]).unwrap().audit().finding;
        assert_eq!(finding.map(|finding| (finding.rule, finding.scenario)), rule.zip(Some(&*name)), "{name}");
    }
}

#[test]
fn the_advice_to_log_restarts_appears_only_if_a_start_splits_the_runs() {
    let run = Script::with_leader(3).text();
    let notices = |text: String| read(&[&text]).unwrap().notices().concat();
    assert!(notices(run.repeat(2)).contains("must log restart"));

    let in_cluster = |cluster: u8| run.replace(r#""kind""#, &format!(r#""cluster":{cluster},"kind""#));
    let named = notices(in_cluster(1) + &in_cluster(2));
    assert!(named.contains("2 runs") && !named.contains("must log restart"), "{named}");
}
