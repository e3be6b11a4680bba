//! Tests which *episode*, such as an election or a broadcast, the diagram of a run shows by default, and choosing
//! another one.

use super::print::{draw, options};
use super::{spacetime, svg_text, texts};
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Moment, Options, Request, episode_names};
use consensus_simulation::scenario::Scenario;
use serde_json::{Value, json};

/// Returns a run with three clients and one fault, at the time `until_ms`.
fn run(protocol: &str, nodes: u8, settings: Value, fault: Value, until_ms: u64) -> Session {
    let file = json!({
        "version": 1, "protocol": protocol, "nodes": nodes, "seed": 113, "settings": settings, "script": [fault],
        "network": { "model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order" },
        "clients": { "count": 3, "operations": 1000, "state_machine": "log", "think_ms": 500, "timeout_ms": 300, "asks_all": true },
        "stop": { "at_ms": 60_000 }
    });
    let mut session = Session::try_new(Scenario::try_from_json(file.to_string()).unwrap()).unwrap();
    session.advance(until_ms * 1000);
    session
}

fn crash(protocol: &str, nodes: u8, node: u8, at_ms: f64, until_ms: u64) -> Session {
    run(protocol, nodes, json!({}), json!({ "at_ms": at_ms, "do": "crash", "node": node }), until_ms)
}

/// Asserts that the default diagram wraps into at most two strips, and contains every text in `expected` and none in
/// `forbidden`.
fn assert_shows(session: &Session, expected: &[&str], forbidden: &[&str]) {
    let svg = draw(session, &spacetime(), &Options::default()).0;
    let visible_text = svg_text(&svg);
    assert!(texts(&svg, "text").iter().filter(|label| *label == "n0").count() <= 2, "{visible_text}");
    expected.iter().for_each(|part| assert!(visible_text.contains(part), "{part}: {visible_text}"));
    forbidden.iter().for_each(|part| assert!(!visible_text.contains(part), "{part}: {visible_text}"));
}

#[test]
fn an_election_has_its_partition_and_its_split_vote() {
    let partition = json!({ "at_ms": 1168.177, "do": "partition", "groups": [[0], [1, 2, 3, 4, 5, 6]] });
    let session = run("raft", 7, json!({ "pre_vote": false, "check_quorum": false }), partition, 1688);
    assert_shows(&session, &["n5 becomes leader of term 3", "term 2", "partition", "stopped by a cut"], &["in flight"]);
}

#[test]
fn a_crashed_leader_gives_one_election_or_view_change() {
    assert_shows(&crash("multi-paxos", 7, 3, 1347.124, 1626), &["ballot 12", "ballot 13", "ballot 14", "crash"], &[]);
    assert_shows(&crash("pbft", 4, 0, 1392.978, 3185), &["n1 becomes primary of view 1", "NEW-VIEW"], &["COMMIT"]);
}

#[test]
fn a_stall_is_shown() {
    assert_shows(
        &crash("lamport", 3, 2, 672.474, 906),
        &["Ack", "stalled", "At the end of the run: n2 is down."],
        &["Acknowledgements"],
    );
}

#[test]
fn a_sender_broadcasts_before_it_delivers() {
    let slow = json!({ "at_ms": 341.968, "do": "slow", "node": 2, "by_ms": 200 });
    assert_shows(&run("causal", 3, json!({}), slow, 1626), &["The broadcast of", "broadcasts ", "n2 slow"], &[]);
}

#[test]
fn a_script_has_all_its_messages() {
    let ballot = |(node, other, value): (u8, u8, &str)| {
        [
            json!({ "do": "propose", "node": node, "value": value, "retry": false }),
            json!({ "do": "deliver", "match": { "kind": "Prepare", "from": node, "to": other } }),
            json!({ "do": "deliver", "match": { "kind": "Promise", "from": other, "to": node } }),
            json!({ "do": "drop", "count": "all" }),
        ]
    };
    let script = [(0, 2, "ash"), (1, 2, "yew"), (2, 1, "fir")].map(ballot).concat();
    let file = json!({
        "version": 1, "protocol": "paxos", "nodes": 3, "network": { "model": "asynchronous", "scheduler": "manual" },
        "script": script, "stop": { "at_ms": 500 }
    });
    let mut session = Session::try_new(Scenario::try_from_json(file.to_string()).unwrap()).unwrap();
    session.run();
    let svg = draw(&session, &spacetime(), &Options::default()).0;
    assert_eq!(texts(&svg, "text").iter().filter(|label| *label == "Accept").count(), 3, "{}", svg_text(&svg));
    assert!(!svg.contains("not drawn"), "{}", svg_text(&svg));
}

#[test]
fn each_episode_can_be_chosen_on_each_axis() {
    let session = crash("vr", 3, 0, 600.0, 1400);
    let names = episode_names(&Figure::try_of(&session, 0, &spacetime()).unwrap());
    assert!(names.len() > 3, "{names:?}");
    let choose = |number: usize| options(|options| options.episode = Some(number));
    for (name, number) in names.iter().zip(1..) {
        for steps in [None, Some(true), Some(false)] {
            let (svg, advice) = draw(&session, &Request { steps, ..Request::default() }, &choose(number));
            assert!(texts(&svg, "title")[0].eq_ignore_ascii_case(name), "{name}");
            assert!(advice.concat().contains(&format!("This is episode {number} of {}.", names.len())), "{advice:?}");
        }
    }
    let beside_menu = Figure::with(&session, 0, &spacetime(), &choose(2)).unwrap().advice_beside_menu();
    assert!(beside_menu.ends_with(&format!("This is episode 2 of {}.", names.len())), "{beside_menu}");
    let rejection = |request: &Request, number| Figure::with(&session, 0, request, &choose(number)).err().unwrap();
    assert!(
        [0, names.len() + 1].iter().all(|number| rejection(&spacetime(), *number).to_string().contains("numbers 1 to"))
    );
    assert!(
        rejection(&Request { from: Some(Moment::Event(0)), ..spacetime() }, 1)
            .to_string()
            .contains("its own beginning")
    );
}

fn session_of(fields: Value) -> Session {
    let mut session = Session::try_new(Scenario::try_from_json(fields.to_string()).unwrap()).unwrap();
    session.run();
    session
}

fn svg(session: &Session, options: &Options) -> String {
    Figure::with(session, session.world().now(), &Request::default(), options).unwrap().svg()
}

#[test]
fn a_catch_up_without_a_repair_is_named_after_its_snapshot() {
    let session = session_of(json!({"version": 1, "protocol": "raft", "nodes": 3, "settings": {"snapshot_every": 5},
        "clients": {"count": 2, "operations": 500, "think_ms": 1}, "network": {"model": "partially-synchronous"},
        "stop": {"at_ms": 4000}, "script": [{"at_ms": 1000, "do": "slow", "node": "follower", "by_ms": 1000}]}));
    let mut options = Options::default();
    options.episode = Some(29);
    assert!(svg(&session, &options).contains("n0 gets a snapshot"));
}

#[test]
fn a_duplicate_is_marked_and_a_one_way_cut_names_its_direction() {
    let session = session_of(json!({"version": 1, "protocol": "paxos", "nodes": 3, "stop": {"events": 100},
        "network": {"model": "asynchronous", "scheduler": "manual"},
        "script": [{"do": "propose", "node": 1, "value": "tea", "retry": false}, {"do": "duplicate", "match": {"to": 0}},
                   {"do": "settle"}, {"do": "cut", "from": 0, "to": 1}]}));
    let rows = svg(&session, &Options::default());
    assert!(rows.contains("n0 cannot send to n1.") && !rows.contains("n1 cannot"));
    assert_shows(&session, &["duplicate, to n0"], &[]);
    assert!(
        Figure::try_of(&session, session.world().now(), &spacetime())
            .unwrap()
            .mermaid()
            .unwrap()
            .contains(", duplicate)")
    );
}

#[test]
fn a_duplicate_is_marked_on_a_crowded_axis_of_time() {
    let session = session_of(json!({"version": 1, "protocol": "paxos", "nodes": 5, "variant": "count-messages",
        "network": {"model": "partially-synchronous"}, "stop": {"at_ms": 2000},
        "script": [{"do": "propose", "node": 4, "value": "x"},
                   {"do": "duplicate", "match": {"kind": "Accepted", "from": 4}, "count": 4}]}));
    let svg = draw(&session, &Request { steps: Some(false), ..spacetime() }, &Options::default()).0;
    assert!(svg_text(&svg).contains("duplicate)"), "{}", svg_text(&svg));
}

#[test]
fn a_panel_has_its_real_time_although_an_earlier_node_has_decided() {
    let session = session_of(json!({"version": 1, "protocol": "paxos", "nodes": 3, "stop": {"at_ms": 12000},
        "network": {"model": "partially-synchronous"},
        "script": [{"do": "crash", "node": 1}, {"at_ms": 10, "do": "propose", "node": 0, "value": "tea"},
                   {"at_ms": 1000, "do": "crash", "node": 0}, {"do": "crash", "node": 2},
                   {"at_ms": 2000, "do": "restart", "node": 2, "disk": "lost"}, {"do": "restart", "node": 1},
                   {"at_ms": 9000, "do": "propose", "node": 1, "value": "coffee"}]}));
    let mut options = Options::default();
    options.best = true;
    assert!(svg(&session, &options).contains("1.00 s, 9.04 s and 9.11 s"));
}
