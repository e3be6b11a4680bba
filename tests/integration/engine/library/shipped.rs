//! Tests that the built-in scenarios demonstrate what their titles and descriptions claim.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::Report;
use consensus_simulation::scenario::{Recording, library};

fn session(stem: &str) -> Session {
    let mut session = Session::try_new(library::shipped(stem).expect(stem).try_scenario().expect(stem)).expect(stem);
    session.run();
    session
}

fn report(stem: &str) -> Report {
    let report = session(stem).report();
    assert!(!report.violated(), "{stem}: {}", report.json());
    report
}

fn status(report: &Report, name: &str) -> &'static str {
    report.properties.iter().find(|property| property.name == name).expect(name).status
}

fn delivered(report: &Report) -> Vec<Vec<&str>> {
    report.nodes.iter().map(|node| node.delivered.iter().map(String::as_str).collect()).collect()
}

#[test]
fn a_split_brain_has_two_leaders_but_only_the_majority_commits() {
    let report = report("raft-split-brain");
    let [old, new] = &report.leaders[..] else { panic!("two leaderships: {:?}", report.leaders) };
    assert_eq!((old.node, old.epoch, new.node, new.epoch), (4, 1, 1, 2));
    let overlap = (new.from_ms, old.to_ms.expect("the old leader steps down"));
    assert!(overlap.0 > 3000 && overlap.1 > 6000, "both believe that they lead, from and to {overlap:?}");
    let logs: Vec<_> = report.nodes.iter().map(|node| &node.log).map(|log| format!("{log:?}")).collect();
    assert!(logs.iter().all(|log| *log == logs[0]), "after healing all logs agree");

    let mut session = Session::try_new(library::shipped("raft-split-brain").unwrap().try_scenario().unwrap()).unwrap();
    session.step_until(100_000, |world| world.now() >= 5_990_000);
    let committed = |node: u8| session.world().cluster().summary(NodeId(node)).expect("up").committed;
    assert!(committed(4) < committed(1), "the old leader commits nothing: {} and {}", committed(4), committed(1));
    assert!(session.world().cluster().summary(NodeId(4)).expect("up").leads);
    let mut answers = session.world().clients().history().iter().filter_map(|operation| operation.answered);
    assert!(answers.all(|(at, ..)| at < 3_100_000), "both clients wait until the partition heals");
}

#[test]
fn titles_and_descriptions_use_standard_terminology() {
    for shipped in library::all().chain(library::BUGS) {
        let scenario = shipped.try_scenario().unwrap();
        let text = format!("{} {}", scenario.title, scenario.watch).to_lowercase();
        let is_nonstandard =
            |word: &&str| ["list", "confirm", "ask", "place"].iter().any(|stem| word.starts_with(stem));
        assert_eq!(
            text.split(|character: char| !character.is_alphabetic()).find(is_nonstandard),
            None,
            "{}",
            shipped.stem
        );
    }
}

/// While the network is cut, the clients find the new leader, and the old one waits.
#[test]
fn the_new_leader_serves_the_clients_of_the_old_one() {
    let mut session = Session::try_new(library::shipped("raft-two-leaders").unwrap().try_scenario().unwrap()).unwrap();
    session.step_until(100_000, |world| world.now() >= 5_990_000);
    let summary = |node: u8| session.world().cluster().summary(NodeId(node)).expect("up");
    let (old, new) = (summary(0), summary(3));
    assert!(old.leads && new.leads && old.epoch < new.epoch, "{old:?} and {new:?}");
    assert!(old.committed + 20 < new.committed, "{} and {}", old.committed, new.committed);
}

#[test]
fn zab_orders_everything_in_its_first_epoch() {
    let report = report("zab-first-run");
    let [primary] = &report.leaders[..] else { panic!("one leadership: {:?}", report.leaders) };
    assert_eq!((primary.epoch, primary.to_ms), (1, None));
    let orders = delivered(&report);
    assert!(orders.iter().all(|order| order.len() == 600 && *order == orders[0]));
}

#[test]
fn rejoining_zab_nodes_are_synchronized_by_trunc_and_by_diff() {
    let report = report("zab-epochs");
    let [old, new] = &report.leaders[..] else { panic!("two leaderships: {:?}", report.leaders) };
    assert_eq!((old.node, old.epoch, new.epoch), (4, 1, 2));
    let orders = delivered(&report);
    assert!(orders.iter().all(|order| order == &orders[0]), "{:?}", orders.iter().map(Vec::len).collect::<Vec<_>>());
    assert_eq!(orders[0].iter().filter(|value| **value == "stray").count(), 1, "the client asked again elsewhere");

    // Replay the run to collect the synchronization mode of each NEWLEADER message in flight.
    let scenario = library::shipped("zab-epochs").unwrap().try_scenario().unwrap();
    let mut session = Session::try_new(scenario).unwrap();
    let kind =
        session.world().scenario().protocol.message_kinds().iter().position(|kind| kind.name == "NEWLEADER").unwrap();
    let mut seen = Vec::new();
    while session.step() {
        let world = session.world();
        for (slot, flight) in world.in_flight().filter(|(_, flight)| usize::from(flight.kind) == kind) {
            let fields = world.cluster().message_fields(slot, &|_| String::new());
            let (_, sync) = fields.iter().find(|(name, _)| *name == "sync").unwrap();
            if !seen.iter().any(|(id, _, _)| *id == flight.id) {
                seen.push((flight.id, flight.to.0, sync.clone()));
            }
        }
    }
    let sync_modes: Vec<(u8, &str)> =
        seen.iter().rev().take(2).rev().map(|(_, to, sync)| (*to, sync.as_str())).collect();
    assert_eq!(sync_modes, [(4, "TRUNC"), (1, "DIFF")]);
}

#[test]
fn raft_stalls_with_three_of_five_nodes_down_and_resumes_after_one_restart() {
    let stalled = report("raft-no-quorum");
    let why = stalled.stalled.as_ref().expect("stalled");
    assert_eq!((why.cause, &why.nodes[..]), ("no quorum reachable", &[1, 2, 4][..]));
    assert!(why.why.contains("A quorum is three, but at most two"), "{}", why.why);
    assert_eq!(status(&stalled, "Validity"), "stalled");

    let recovered = report("raft-quorum-back");
    assert!(recovered.stalled.is_none());
    assert_eq!(status(&recovered, "Validity"), "holds");
    let max_delivered = |report: &Report| report.nodes.iter().map(|node| node.delivered.len()).max();
    assert!(max_delivered(&recovered) > max_delivered(&stalled));
}

#[test]
fn duelling_proposers_decide_nothing_until_one_ballot_is_uncontested() {
    let duel = report("paxos-duel");
    assert!(duel.leaders.len() >= 19, "each ballot had its quorum of promises: {}", duel.leaders.len());
    assert!(duel.nodes.iter().all(|node| node.delivered.is_empty()));
    assert_eq!((status(&duel, "Agreement"), status(&duel, "Termination")), ("holds", "pending"));

    let resolved = report("paxos-duel-resolved");
    assert_eq!(delivered(&resolved), [["red"], ["red"], ["red"]]);
    assert_eq!((status(&resolved, "Agreement"), status(&resolved, "Termination")), ("holds", "holds"));
}

#[test]
fn fifo_keeps_no_total_order_and_a_sequencer_does() {
    let fifo = report("fifo-two-orders");
    let orders = delivered(&fifo);
    assert!(orders.contains(&vec!["a", "b"]) && orders.contains(&vec!["b", "a"]), "{orders:?}");
    assert_eq!((status(&fifo, "FIFO order"), status(&fifo, "Total order")), ("holds", "not promised"));
    let counterexample = fifo.properties.iter().find(|property| property.name == "Total order").unwrap();
    assert_eq!(counterexample.why.as_deref(), Some("n1 delivered b before a, n2 delivered a before b"));

    let sequencer = report("sequencer-one-order");
    assert_eq!(delivered(&sequencer), vec![vec!["a", "b"]; 3]);
    assert_eq!(status(&sequencer, "Total order"), "holds");
}

#[test]
fn a_reply_overtakes_its_question_under_fifo_and_never_under_causal() {
    let fifo = report("fifo-reply");
    assert_eq!(delivered(&fifo)[2], ["reply", "question"]);
    let causal_order = fifo.properties.iter().find(|property| property.name == "Causal order").unwrap();
    assert_eq!(causal_order.status, "not promised");
    assert!(causal_order.event.is_some(), "with the event of the counterexample");

    let causal = report("causal-reply");
    assert_eq!(delivered(&causal), vec![vec!["question", "reply"]; 3]);
    assert_eq!(status(&causal, "Causal order"), "holds");
}

#[test]
fn a_crashed_sequencer_stalls_delivery_with_a_diagnosis() {
    let report = report("sequencer-dies");
    let stalled = report.stalled.as_ref().expect("stalled");
    assert_eq!((stalled.cause, &stalled.nodes[..]), ("sequencer down", &[0][..]));
    assert_eq!(status(&report, "Validity"), "stalled");
    let orders = delivered(&report);
    assert!(!orders[1].is_empty() && orders[1..].iter().all(|order| *order == orders[1]), "one order until then");
}

#[test]
fn multi_paxos_goes_on_under_a_new_leader_and_fills_its_gap() {
    let first_run = report("multi-paxos-first-run");
    let [crashed, next] = &first_run.leaders[..] else { panic!("two leaderships: {:?}", first_run.leaders) };
    assert_eq!((crashed.node, crashed.to_ms, next.to_ms), (1, Some(2000), None));
    let orders = delivered(&first_run);
    assert!(orders.iter().all(|order| order.len() == 180 && *order == orders[0]), "what all clients asked for");

    let filled = report("multi-paxos-gap-filled");
    assert_eq!(delivered(&filled), vec![vec!["one", "three", "four", "lost"]; 3]);
    let slots: Vec<_> = filled.nodes[2].log.iter().map(|row| (row.position, row.epoch, row.value.as_str())).collect();
    assert_eq!(slots, [(1, 3, "one"), (2, 4, "–"), (3, 4, "three"), (4, 4, "four"), (5, 4, "lost")]);
}

#[test]
fn a_view_change_loses_nothing_and_the_old_primary_gets_its_log_back() {
    let report = report("vr-view-change");
    let leaders: Vec<_> = report.leaders.iter().map(|leader| (leader.node, leader.epoch)).collect();
    assert_eq!(leaders, [(0, 0), (1, 1), (2, 2)], "the turn comes with the number of the view");
    assert_eq!((report.nodes[0].role, report.nodes[1].role, report.nodes[2].role), ("backup", "down", "primary"));
    assert_eq!(report.nodes[0].delivered, report.nodes[2].delivered);
    assert!(report.assumptions.is_empty(), "two crashes, but never two replicas without their state at once");
    assert_eq!(status(&report, "Validity"), "holds");
}

#[test]
fn the_published_protocol_loses_a_write_though_every_assumption_holds() {
    let flaw = session("vr-published-flaw").report();
    assert!(flaw.assumptions.is_empty(), "{:?}", flaw.assumptions);
    let lost = flaw.properties.iter().find(|property| property.name == "Acknowledged write not lost").unwrap();
    let why = "n1 leads view 1, but its log lacks red, which was committed at op-number 1 in view 0";
    assert_eq!((lost.status, lost.why.as_deref()), ("violated", Some(why)));
    assert_eq!(status(&flaw, "Linearizability"), "violated", "the client had its answer");

    let mut scenario = library::shipped("vr-published-flaw").unwrap().try_scenario().unwrap();
    scenario.variant = "correct";
    let mut session = Session::try_new(scenario).unwrap();
    session.run();
    let repaired = session.report();
    assert!(!repaired.violated() && repaired.assumptions.is_empty(), "{}", repaired.json());
    assert_eq!(delivered(&repaired), vec![vec!["red", "blue"]; 3]);
}

#[test]
fn one_value_of_three_proposed_is_decided() {
    let orders = report("paxos-one-value");
    let decided = delivered(&orders);
    assert!(decided.iter().all(|values| *values == decided[0] && values.len() == 1), "{decided:?}");
}

#[test]
fn floodset_decides_after_f_plus_1_rounds_whoever_crashes_in_mid_broadcast() {
    let report = report("floodset-rounds");
    assert_eq!(delivered(&report)[2..], [["red"], ["red"]]);
    assert!(!report.nodes[0].up && !report.nodes[1].up && report.assumptions.is_empty());
    assert_eq!(report.nodes.iter().map(|node| node.epoch).max(), Some(3), "f is 2");
    let flood = report.messages("Flood");
    assert_eq!(flood.sent, 1 + 3 * 3 + 1 + 2 * 3 + 2 * 3, "two broadcasts end behind their first message");
}

#[test]
fn floodset_without_synchrony_violates_agreement_and_reports_the_broken_assumptions() {
    let report = session("floodset-outside").report();
    assert_eq!(delivered(&report), [["red"], ["red"], ["blue"]]);
    assert_eq!((status(&report, "Agreement"), status(&report, "Validity")), ("violated", "holds"));
    let broken: Vec<&str> = report.assumptions.iter().map(|assumption| assumption.broken).collect();
    let synchrony = "The network is synchronous, and every node knows Δ.";
    assert_eq!(broken, [synchrony, "A message arrives before its round is over."]);
}

#[test]
fn ben_or_tosses_coins_and_decides() {
    let report = report("ben-or-coin");
    let decided = delivered(&report);
    assert!(decided[0].len() == 1 && decided[..4].iter().all(|values| *values == decided[0]), "{decided:?}");
    assert!(report.nodes[0].epoch > 2, "not in the first rounds: {}", report.nodes[0].epoch);
    assert_eq!(status(&report, "At most one proposed value per round"), "holds");
}

#[test]
fn the_adversary_delivers_everything_and_nothing_is_decided() {
    let scenario = library::shipped("paxos-adversary").unwrap().try_scenario().unwrap();
    let report = Session::open(Recording::new(scenario)).unwrap().report();
    assert_eq!((report.ended.because, report.events), ("events", 12_000));
    assert!(report.nodes.iter().all(|node| node.up && node.delivered.is_empty()), "nobody crashes, nobody decides");
    assert_eq!((status(&report, "Agreement"), status(&report, "Termination")), ("holds", "pending"));
    let arrived: u64 = report.messages.iter().map(|(_, tally)| tally.delivered).sum();
    assert!(arrived > 4_000 && report.messages.iter().all(|(_, tally)| tally.dropped == 0), "{arrived} arrived");
}
