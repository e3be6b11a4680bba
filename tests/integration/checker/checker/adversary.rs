//! Tests the adversary, a scheduler that tries to keep a run undecided (M. Fischer, N. Lynch, M. Paterson 1985).

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Recording, Scenario, Verb, library, link};
use consensus_simulation::simulation::{EventKind, Options};
use test_support::effort::TestEffort;

fn scenario(protocol: &str, nodes: u8, seed: u64, proposals: &[&str], events: u32) -> Scenario {
    let propose = |(node, value): (usize, &&str)| {
        format!(r#"{{"at_ms": 0, "do": "propose", "node": {node}, "value": "{value}"}}"#)
    };
    let script: Vec<String> = proposals.iter().enumerate().map(propose).collect();
    let json = format!(
        r#"{{"version": 1, "title": "", "protocol": "{protocol}", "nodes": {nodes}, "seed": {seed},
            "network": {{"model": "asynchronous", "min_ms": 1, "scheduler": "adversary"}},
            "script": [{}], "stop": {{"events": {events}}}}}"#,
        script.join(", ")
    );
    Scenario::try_from_json(&json).expect("a scenario")
}

fn run(protocol: &str, nodes: u8, seed: u64, proposals: &[&str], events: u32) -> Session {
    Session::open(Recording::new(scenario(protocol, nodes, seed, proposals, events))).expect("a session")
}

/// Returns the number of deliveries, and the highest number of deliveries for which one message waited.
fn deliveries(session: &Session) -> (u32, u32) {
    let trace = session.world().trace();
    let mut before = Vec::with_capacity(trace.events.len());
    let mut count = 0;
    for event in trace.events.iter() {
        before.push(count);
        count += u32::from(event.kind == EventKind::Arrive && event.node != event.peer);
    }
    let waited = trace.messages.iter().filter(|message| message.from != message.to).map(|message| {
        let arrived = before.get(message.ended as usize).copied().unwrap_or(count);
        arrived - before[message.sent as usize]
    });
    (count, waited.max().unwrap_or(0))
}

fn decided(session: &Session) -> bool {
    session.world().max_delivered_index() > 0
}

fn assert_safe(session: &Session) {
    for property in session.properties() {
        assert!(!matches!(property.status, Status::Violated { .. }), "{}: {:?}", property.name, property.status);
    }
}

/// FLP: Agreement and Validity hold, Termination does not. No node crashes, and every message arrives within a window.
#[test]
fn paxos_is_kept_undecided_for_thousands_of_deliveries() {
    let effort = TestEffort::new(6_000, 24_000);
    for nodes in [3, 5] {
        let session = run("paxos", nodes, 1, &["red", "blue"], effort.count as u32);
        let (count, waited) = deliveries(&session);
        assert!(count >= effort.scaled(10_000), "{count} deliveries");
        assert!(!decided(&session));
        assert!(waited <= 60, "a message waited for {waited} deliveries");
        assert_eq!(session.world().up().len(), usize::from(nodes));
        assert_safe(&session);
    }
}

/// Ben-Or terminates, because the adversary cannot predict a coin toss.
#[test]
fn ben_or_decides_despite_the_adversary() {
    let mut rounds = Vec::new();
    for seed in 1..=TestEffort::new(10, 40).count {
        let session = run("ben-or", 3, seed, &["0", "1", "1"], 20_000);
        assert!(decided(&session), "seed {seed}");
        assert_safe(&session);
        let views = session.world().up().iter().filter_map(|node| session.world().cluster().summary(node));
        rounds.extend(views.map(|view| view.epoch).max());
    }
    rounds.sort_unstable();
    println!("rounds: {rounds:?}");
    assert!(rounds.last() > rounds.first(), "some seeds take longer than others: {rounds:?}");
}

/// Leaders come and go, and nothing is ever committed; yet every message arrives within a window.
#[test]
fn replicated_protocols_are_driven_into_endless_elections() {
    for protocol in ["multi-paxos", "raft", "vr", "zab"] {
        let session = run(protocol, 3, 1, &["red", "blue"], TestEffort::new(300, 600).size() as u32);
        let (count, waited) = deliveries(&session);
        assert!(waited <= 200, "{protocol}: of {count} deliveries a message waited for {waited}");
        println!("{protocol}: {count} deliveries, {} leaderships", session.world().leaderships().len());
        assert!(!decided(&session), "{protocol}");
        assert_safe(&session);
    }
}

/// A seek replays from a checkpoint. The adversary must choose the same steps again, whatever it has planned since.
#[test]
fn a_seek_finds_the_same_run() {
    for (protocol, nodes, events) in [("paxos", 3, 1500), ("paxos", 5, 1500), ("vr", 3, 300)] {
        let straight = run(protocol, nodes, 7, &["red", "blue"], events);
        let mut with_seeks =
            Session::try_new(scenario(protocol, nodes, 7, &["red", "blue"], events)).expect("a session");
        for event in [events * 3 / 5, 20, events - 100, events / 2 + 1, events / 2] {
            with_seeks.seek(event);
            assert_eq!(with_seeks.world().events(), event);
        }
        with_seeks.run();
        assert_eq!(with_seeks.report().json(), straight.report().json(), "{protocol} with {nodes} nodes");
    }
}

/// Without the adversary, the same run decides.
#[test]
fn without_the_adversary_the_same_proposals_are_decided() {
    let mut fair = scenario("paxos", 3, 1, &["red", "blue"], 24_000);
    fair.network.scheduler = consensus_simulation::scenario::Scheduler::Random;
    let mut session = Session::try_new(fair).expect("a session");
    session.run();
    assert!(decided(&session));
}

/// The page, a link, the command line and the JavaScript `Run` all open a session: each must play the same run.
#[test]
fn every_way_into_a_session_plays_the_same_run() {
    let shipped = library::shipped("paxos-adversary").expect("a shipped scenario").try_scenario().expect("a scenario");
    let opened = Session::open(Recording::new(shipped.clone())).expect("a session");
    assert_eq!(opened.world().events(), 12_000);
    assert!(deliveries(&opened).0 > 5_000, "deliveries go on to the end of the run");

    let mut stepped = Session::try_new(shipped.clone()).expect("a session");
    while stepped.step() {}
    assert_eq!(stepped.report().json(), opened.report().json());

    let mut untraced =
        Session::with(shipped, Vec::new(), Options { trace: false, properties: false }).expect("a session");
    untraced.run();
    assert_eq!(untraced.world().now(), opened.world().now());
    assert_eq!(untraced.world().events(), opened.world().events());
    let counts = |session: &Session| session.world().message_counts().to_vec();
    assert_eq!(counts(&untraced), counts(&opened));
}

/// A recording stores the user's actions but not the adversary's choices, so its link is short.
#[test]
fn a_link_holds_interventions_and_no_picks() {
    let mut session = Session::try_new(scenario("paxos", 3, 7, &["red", "blue"], 1500)).expect("a session");
    session.seek(700);
    assert!(session.perform(Verb::Crash { node: NodeId(2) }));
    assert!(!session.perform(Verb::Crash { node: NodeId(2) }), "an action without effect leaves the plan as it is");
    while session.world().events() < 800 && session.step() {}
    assert!(session.perform(Verb::Restart { node: NodeId(2), disk_lost: false }));
    while session.world().events() < 1200 && session.step() {}
    assert_eq!(session.recording().interventions.len(), 2);

    let link = link::try_encode(&session.recording()).expect("a link");
    assert!(link.len() < 400, "{} characters", link.len());
    let opened = Session::open(link::decode(&link).expect("a recording").0).expect("a session");
    assert_eq!(opened.report().json(), session.report().json());

    assert!(session.undo());
    while session.world().events() < 1200 && session.step() {}
    let again = Session::open(session.recording()).expect("a session");
    assert_eq!(again.recording().interventions.len(), 1);
    assert_eq!(again.report().json(), session.report().json());
}

/// The explanation of a stall says that the run waits for the adversary, and not for the user.
#[test]
fn the_diagnosis_names_the_adversary() {
    let mut session = Session::try_new(scenario("paxos", 3, 7, &["red", "blue"], 1500)).expect("a session");
    session.seek(40);
    let cause = session.diagnosis().map(|diagnosis| diagnosis.cause.name());
    assert!(matches!(cause, Some("waiting for a message" | "waiting for a timer")), "{cause:?}");
}
