//! Compares the replication protocols under the "storm" scenario, which gives each the same faults and workload. `cargo
//! xtask update` writes the results to `tests/integration/engine/testdata/storm.txt`.

use consensus_engine::comparison::{self, ProtocolResult};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::simulation::{Milestone, MilestoneKind, World};

/// Returns the built-in storm scenarios, one per protocol.
fn scenarios() -> Vec<Scenario> {
    let storms = library::LIBRARY.iter().filter(|shipped| shipped.stem.starts_with("storm-"));
    storms.map(|shipped| shipped.try_scenario().expect(shipped.stem)).collect()
}

fn runs() -> Vec<Session> {
    let run = |scenario: Scenario| comparison::run(&scenario, scenario.protocol).expect(scenario.protocol.id);
    scenarios().into_iter().map(run).collect()
}

/// Returns the commands that each client submitted, in order.
fn workload(world: &World) -> Vec<Vec<String>> {
    let count = world.scenario().clients.expect("a workload").count;
    let history = world.clients().history();
    let commands_of = |client: u16| {
        let operations = history.iter().filter(move |operation| operation.command.client.0 == u32::from(client));
        operations.map(|operation| world.values().show(operation.command.value)).collect()
    };
    (0..count).map(commands_of).collect()
}

#[test]
fn only_the_protocol_differs() {
    let all = scenarios();
    assert!(all.len() >= 4);
    for other in &all {
        // Each file has its own title and description.
        let (title, watch) = (other.title.clone(), other.watch.clone());
        assert_eq!(*other, Scenario { title, watch, ..comparison::on_protocol(&all[0], other.protocol).unwrap() });
    }
}

#[test]
fn clients_submit_the_same_commands_under_every_protocol() {
    let runs = runs();
    let first = workload(runs[0].world());
    assert_eq!(first.iter().map(Vec::len).collect::<Vec<_>>(), [100; 3]);
    for run in &runs {
        assert_eq!(workload(run.world()), first, "{}", run.scenario().protocol.id);
    }
}

#[test]
fn the_storm_partitions_the_leader_from_the_majority_and_then_crashes_a_leader() {
    for run in runs() {
        let (world, id) = (run.world(), run.scenario().protocol.id);
        let leaderships_at = |at: u64| {
            world
                .leaderships()
                .iter()
                .filter(move |leadership| leadership.from < at && leadership.to.is_none_or(|to| to > at))
        };
        let before: Vec<u8> = leaderships_at(2_000_000).map(|leadership| leadership.node.0).collect();
        assert!(matches!(before[..], [0 | 4]), "{id}: {before:?} lead when n0 and n4 are parted from the others");
        let crashes = comparison::leader_crashes(world);
        assert!(matches!(crashes[..], [(NodeId(1 | 3), 5_000_000)]), "{id}: {crashes:?}");
    }
}

#[test]
fn every_command_is_delivered_everywhere_once_and_no_property_is_violated() {
    for run in runs() {
        let (world, report, id) = (run.world(), run.report(), run.scenario().protocol.id);
        assert!(world.clients().all_answered(), "{id}");
        for property in run.properties() {
            let is_acceptable = matches!(property.status, Status::Holds | Status::NotPromised { .. });
            assert!(is_acceptable, "{id}: {}: {:?}", property.name, property.status);
        }
        let first = &report.nodes[0].delivered;
        assert_eq!(first.len(), 300, "{id}");
        assert!(report.nodes.iter().all(|node| node.up && node.delivered == *first), "{id}");
    }
}

/// The scenario's links are FIFO, so a protocol that needs ordered links, such as Zab, is at no disadvantage.
#[test]
fn no_protocol_falls_far_behind() {
    let committed = |run: &Session| {
        let trace = run.world().trace();
        let delivered = |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Delivered { .. });
        let in_time = |milestone: &&Milestone| trace.events[milestone.event as usize].at < 10_000_000;
        trace.milestones.iter().filter(delivered).filter(in_time).count()
    };
    let committed: Vec<usize> = runs().iter().map(committed).collect();
    assert!(committed.iter().all(|count| (120..=140).contains(count)), "{committed:?}");
}

fn table() -> String {
    let scenario = &scenarios()[0];
    let result = |info| ProtocolResult::of(comparison::run(scenario, info).expect("a run").world());
    comparison::table(&comparison::protocols().map(result).collect::<Vec<_>>())
}

#[test]
fn the_table_is_up_to_date() {
    super::compare_or_update("tests/integration/engine/testdata/storm.txt", &table());
}
