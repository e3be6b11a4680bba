//! Runs the examples, and checks that the Rust code in `docs/adding-a-protocol.md` and `docs/javascript.md` matches
//! them.

use consensus_checker::checker::StopReason;
use consensus_checker::swarm;
use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::scenario::Scenario;
use test_support::examples::{library, primary_backup, skeleton};

#[test]
fn the_examples_run() {
    library::main().unwrap();
    skeleton::main().unwrap();
    primary_backup::main().unwrap();
}

#[test]
fn the_checker_finds_the_flaw_of_the_first_version_and_none_in_the_second() {
    let flawed = primary_backup::check("send-before-persist").unwrap();
    let found = flawed.counterexample.expect("a counterexample");
    assert_eq!(found.property, "Total order");
    assert!(found.run.unwrap().file.is_some());
    let correct = primary_backup::check("correct").unwrap();
    assert!(correct.counterexample.is_none());
    assert_eq!(correct.progress.ended, Some(StopReason::Exhausted));
    assert_eq!(correct.progress.unique, 8818, "the guide names the number of states");
}

#[test]
fn random_scenarios_find_no_flaw() {
    assert!(primary_backup::swarm(1..301).unwrap().is_empty());
    assert!(primary_backup::run().unwrap().world().application(consensus_protocols::protocol::NodeId(2)).position > 10);
}

#[test]
fn a_slow_log_that_still_grows_when_its_run_ends_is_inconclusive() {
    let scenario = swarm::generate_varied(AnyProtocol::of::<primary_backup::PrimaryBackup>(), "correct", 182);
    let examination = swarm::examine(&scenario).unwrap();
    assert_eq!((examination.result.failure, examination.inconclusive), (None, Some("Validity")));
}

/// A minimized scenario must fail only because of the omitted rule, so the correct protocol must pass it.
#[test]
fn a_smallest_scenario_shows_the_flaw_and_nothing_else() {
    let protocol = AnyProtocol::of::<primary_backup::PrimaryBackup>();
    let mut found = 0;
    for seed in 1..300 {
        let scenario = swarm::generate(protocol, "send-before-persist", seed);
        let Some(failure) = swarm::examine(&scenario).unwrap().result.failure else { continue };
        let smallest = swarm::minimize(&scenario, &failure.property);
        assert_eq!(failure.property, "Total order", "seed {seed}");
        assert!(swarm::examine(&smallest).unwrap().result.failure.is_some(), "seed {seed}");
        let correct = Scenario { variant: "correct", ..smallest };
        assert_eq!(swarm::examine(&correct).unwrap().result.failure, None, "seed {seed}");
        found += 1;
    }
    assert!(found > 0);
}

/// Returns the lines of `text` without indentation, each ended by a line break.
fn unindented(text: &str) -> String {
    text.lines().map(|line| line.trim_start().to_owned() + "\n").collect()
}

#[test]
fn the_guide_shows_the_code_of_the_examples() {
    let guide = include_str!("../../../../docs/adding-a-protocol.md");
    let examples = unindented(include_str!("../../../../crates/engine/examples/primary_backup.rs"))
        + &unindented(include_str!("../../../../crates/engine/examples/skeleton.rs"))
        + &unindented(include_str!("../protocols/example.rs"))
        + &unindented(include_str!("../../../../crates/views/src/protocols/tutorial/view.rs"));
    let blocks: Vec<&str> = guide.split("```rust\n").skip(1).map(|rest| rest.split("```").next().unwrap()).collect();
    assert!(blocks.len() > 10);
    for block in blocks {
        // The guide imports the protocol from the library, where the reader adds it, so this line differs.
        let block = block.replace("use consensus_protocols::protocols::primary_backup::PrimaryBackup;", "// …");
        for part in unindented(&block).split("// …\n") {
            assert!(examples.contains(part), "no example contains this code of the guide:\n{part}");
        }
    }
}

#[test]
fn the_code_in_the_library_guide_is_that_of_its_example() {
    let example = unindented(include_str!("../../../../crates/engine/examples/library.rs"));
    let blocks: Vec<&str> = include_str!("../../../../docs/javascript.md").split("```rust\n").skip(1).collect();
    assert!(!blocks.is_empty());
    for block in blocks {
        let code = unindented(block.split("```").next().unwrap());
        assert!(example.contains(&code), "{code}");
    }
}
