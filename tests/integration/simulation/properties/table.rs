//! Tests the table of property names, and the behaviour that all monitors share.

use super::*;

#[test]
fn every_promise_in_the_registry_is_watched() {
    for info in registry::ALL {
        let watched: Vec<_> = Run::new(info, 3).properties().into_iter().map(|property| property.name).collect();
        for promise in info.promises {
            assert!(watched.contains(promise), "{} promises {promise:?}, which nobody watches", info.id);
        }
        for variant in info.variants {
            assert!(watched.contains(&variant.breaks), "{}: {:?} is not watched", variant.id, variant.breaks);
        }
    }
}

#[test]
fn a_property_that_is_not_promised_is_shown_as_such() {
    for info in registry::ALL {
        for property in Run::new(info, 3).properties() {
            let expected = if info.promises.contains(&property.name) {
                Status::Holds
            } else {
                Status::NotPromised { counterexample: None }
            };
            assert_eq!(property.status, expected, "{}: {}", info.id, property.name);
        }
    }
}

#[test]
fn property_names_round_trip() {
    for &name in Name::ALL {
        assert_eq!(Name::of(name.text()), Some(name));
        for problem in [Problem::Consensus, Problem::Broadcast, Problem::Replication] {
            assert!(!name.source(problem).is_empty());
        }
    }
    assert_eq!(Name::of("Agreement "), None);
}

#[test]
fn liveness_depends_on_the_problem() {
    let liveness = |id: &str| -> Vec<&str> {
        let info = registry::find(id).expect("registered");
        Run::new(info, 3).properties().into_iter().filter(|p| p.liveness).map(|p| p.name).collect()
    };
    assert_eq!(liveness("paxos"), ["Termination"]);
    assert_eq!(liveness("fifo"), ["Validity", "Agreement"]);
    assert_eq!(liveness("raft"), ["Validity", "Agreement"]);
}

#[test]
fn the_first_violation_stays_and_only_promises_count() {
    let mut run = Run::new(protocol_info(Problem::Broadcast, &[Name::NoCreation]), 2);
    run.request(0, 'a');
    run.deliver(0, 1, 'a');
    run.deliver(0, 2, 'a');
    assert_eq!(run.monitor.violated(), None, "No duplication is not promised here");
    let first = run.deliver(1, 1, 'b');
    run.deliver(1, 2, 'c');
    let violation = run.monitor.violated().expect("created");
    assert_eq!(
        (violation.name, violation.moment.event, violation.moment.at),
        ("No creation", first, 1000 * u64::from(first))
    );
}

#[test]
fn a_cloned_monitor_is_independent() {
    let mut run = Run::new(protocol_info(Problem::Replication, &[Name::StateMachineSafety]), 2);
    for (position, letter) in (1..).zip('a'..='y') {
        run.request(0, letter);
        run.deliver(0, position, letter);
        run.deliver(1, position, letter);
    }
    let mut fork = run.clone();
    fork.request(0, 'z');
    fork.deliver(0, 26, 'z');
    run.deliver(0, 26, 'b');
    let wrong = fork.deliver(1, 26, 'b');
    fork.violated(Name::StateMachineSafety, wrong, "n1 delivered b at position 26 where n0 had delivered z");
    run.holds(Name::StateMachineSafety);
}

#[test]
fn extreme_numbers_do_not_panic() {
    for info in registry::ALL {
        for extreme in [0, 1, u64::from(u32::MAX), u64::MAX - 1, u64::MAX] {
            let mut run = Run::new(info, 2);
            run.request(0, 'a');
            run.deliver(0, 1, 'a');
            for node in [0, 1] {
                let command = command('a');
                run.deliver(node, extreme, 'b');
                run.install(node, 1 - node, extreme);
                run.deliver(node, extreme.wrapping_add(1), 'b');
                for fact in [
                    Fact::Epoch { epoch: extreme },
                    Fact::Leads { epoch: extreme },
                    Fact::Appends { position: extreme, epoch: extreme, command },
                    Fact::Appends { position: extreme.wrapping_add(1), epoch: extreme, command },
                    Fact::Commits { position: extreme },
                    Fact::Truncates { from: extreme },
                    Fact::Compacts { position: extreme },
                    Fact::Truncates { from: 0 },
                    Fact::Appends { position: extreme, epoch: extreme, command },
                    Fact::Proposes { position: extreme, ballot: extreme, command },
                    Fact::Accepts { position: extreme, ballot: extreme, command },
                    Fact::Learns { position: extreme, ballot: extreme, command },
                ] {
                    run.fact(node, fact);
                }
            }
            run.judge(u64::from(u32::MAX), Conditions { good_since: Some(extreme), ..good_conditions(&[0, 1]) });
            run.properties();
        }
    }
}
