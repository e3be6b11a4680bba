//! Tests that exported figures are well-formed, agree with the run and the page, and escape user input. A figure shows
//! either a space–time diagram or the *rows*: the nodes' states, as the page draws them on its *stage*.
#![cfg(not(target_arch = "wasm32"))]

mod clocks;
mod diagram;
mod episodes;
mod errors;
mod leaders;
mod print;
mod rounds;
mod slides;
mod titles;

use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Kind, Moment, Request};
use consensus_presentation::player::status::PlaybackStatus;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::simulation::{EventKind, MessageStatus, Options, World};
use roxmltree::Document;
use serde_json::json;
use test_support::figures::{assert_plain, svg_text, texts};

fn shipped(name: &str, until_ms: u64) -> Session {
    let mut session = Session::try_new(library::find(name).expect(name).try_scenario().unwrap()).unwrap();
    session.advance(until_ms * 1000);
    session
}

fn svg(session: &Session, request: &Request) -> String {
    Figure::try_of(session, 0, request).unwrap().svg()
}

fn mermaid(session: &Session, request: &Request) -> Result<String, String> {
    Figure::try_of(session, 0, request).map_err(|error| error.to_string())?.mermaid().map_err(|error| error.to_string())
}

fn from(ms: u64) -> Request {
    Request { from: Some(Moment::Time(ms * 1000)), ..Request::default() }
}

fn spacetime() -> Request {
    Request { kind: Some(Kind::Spacetime), ..Request::default() }
}

#[test]
fn every_shipped_scenario_has_plain_figures_from_its_first_event_on() {
    for shipped in library::all() {
        let mut session = Session::try_new(shipped.try_scenario().unwrap()).unwrap();
        for event in [0, 20, 300] {
            session.seek(event);
            let broken = session.world().monitor().violated().is_some();
            let last = session.world().events().saturating_sub(1);
            let rows = svg(&session, &Request::default());
            assert_plain(&rows);
            assert_eq!(svg_text(&rows).contains("Broken: "), broken);
            for steps in [false, true] {
                let from = event.checked_sub(20).map_or(Moment::Time(0), |first| Moment::Event(first.min(last)));
                assert_plain(&svg(&session, &Request { steps: Some(steps), from: Some(from), ..spacetime() }));
            }
            let until_here = Request { to: Some(Moment::Event(event)), ..spacetime() };
            assert!(mermaid(&session, &until_here).unwrap().starts_with("sequenceDiagram\n"));
        }
    }
}

#[test]
fn the_rows_have_the_entries_of_the_stage() {
    for name in ["raft-split-brain", "vr-view-change", "zab-epochs", "multi-paxos-first-run"] {
        let mut session = shipped(name, 4500);
        let options = ViewOptions { columns: 13, details: None, top: 0, perspective: None };
        let view = View::of(&mut session, PlaybackStatus::paused(0), options, &mut ViewCache::default());
        let drawn = texts(&svg(&session, &Request { columns: Some(12), ..Request::default() }), "text");
        let mut drawn = drawn.iter();
        for node in view.cluster.rows() {
            assert!(drawn.any(|text| *text == node.to_string()), "{name}: {node}");
            for cell in view.logs.lists[node.index()].cells.iter().flatten().filter(|cell| !cell.text.is_empty()) {
                assert!(drawn.any(|text| **text == *cell.text), "{name}: {} of {node}", cell.text);
            }
        }
        assert!(!view.logs.columns.is_empty());
    }
}

#[test]
fn the_note_for_each_side_of_a_partition_is_above_its_rows() {
    let svg = svg(&shipped("raft-split-brain", 4500), &Request::default());
    let document = Document::parse(&svg).unwrap();
    let height = |label: &str| {
        let text = document.descendants().find(|node| node.has_tag_name("text") && node.text() == Some(label));
        text.expect(label).attribute("y").unwrap().parse::<i32>().unwrap()
    };
    let order = ["Two of five: no quorum", "Index", "n0", "n4", "no message passes", "Three of five: a quorum", "n1"];
    assert!(order.map(height).is_sorted(), "{:?}", order.map(height));
}

#[test]
fn the_labels_around_the_rows_match_the_drawing() {
    let too_few = svg_text(&svg(&shipped("raft-no-quorum", 3000), &Request::default()));
    assert!(too_few.contains("needed: no quorum") && too_few.contains("← Committed up to here"), "{too_few}");
    let in_view_0 = svg_text(&svg(&shipped("pbft-no-commit-round", 10), &Request::default()));
    assert!(in_view_0.contains("PREPARE for it") && !in_view_0.contains("written in view 0"), "{in_view_0}");
    assert!(in_view_0.contains("red has 1 of 3 PREPARE") && in_view_0.contains("has executed red"), "{in_view_0}");
    let long = svg_text(&svg(&shipped("raft-split-brain", 4500), &Request::default()));
    assert!(long.contains("Index 1–49 50 51") && !in_view_0.contains("1–"), "{long}");
}

#[test]
fn a_message_to_a_crashed_node_has_a_line() {
    let mut session = shipped("raft-no-quorum", 3000);
    let to_crashed = |world: &World| world.oldest_first(|flight| !world.up().contains(flight.to)).count();
    while to_crashed(session.world()) < 3 {
        assert!(session.step());
    }
    let svg = svg(&session, &Request { columns: Some(12), ..Request::default() });
    assert!(svg_text(&svg).contains("such as one to a crashed node"));
    let document = Document::parse(&svg).unwrap();
    let paths = document.descendants().filter(|node| node.has_tag_name("path"));
    let lines = paths.filter(|path| matches!(path.attribute("stroke-width"), Some("0.5" | "1.2")));
    assert_eq!(lines.count(), session.world().oldest_first(|_| true).count());
}

#[test]
fn each_family_has_its_picture() {
    let cases = [
        (
            "raft-split-brain",
            4500,
            &["old leader", "Two of five: no quorum", "no message passes", "stored, not chosen"][..],
        ),
        ("paxos-own-value", 100, &["n2 proposes blue", "had red", "Broken: Agreement", "The correct rule is"]),
        ("floodset-rounds", 1000, &["After round 3", "crashed", "Decides"]),
        ("ben-or-coin", 30_000, &["Round 2", "tosses a coin", "adopts 1"]),
        ("fifo-two-orders", 100, &["n0 delivered a before b, but n1 delivered b before a."]),
    ];
    for (name, ms, expected) in cases {
        let visible_text = svg_text(&svg(&shipped(name, ms), &Request::default()));
        assert!(expected.iter().all(|part| visible_text.contains(part)), "{name}: {visible_text}");
    }
}

#[test]
fn a_node_s_view_hides_what_it_cannot_know() {
    let session = shipped("raft-split-brain", 4500);
    let visible_text = svg_text(&svg(&session, &Request { perspective: Some(NodeId(4)), ..Request::default() }));
    assert!(visible_text.contains("as far as n4 knows") && !visible_text.contains("term 2"), "{visible_text}");
}

#[test]
fn the_sequence_diagram_has_every_arrival_in_its_order() {
    for (name, begins, ends) in
        [("paxos-one-value", 50, 900), ("raft-split-brain", 2950, 3400), ("causal-reply", 0, 99)]
    {
        let session = shipped(name, ends);
        let (trace, kinds) = (session.world().trace(), session.scenario().protocol.message_kinds());
        let arrivals = trace.events.iter().filter(|event| event.kind == EventKind::Arrive && event.at >= begins * 1000);
        let expected: Vec<String> = arrivals
            .filter(|event| event.peer != event.node)
            .map(|event| format!("{}>>{}: {}", event.peer, event.node, kinds[usize::from(event.aux)].name))
            .collect();
        let diagram = mermaid(&session, &from(begins)).unwrap();
        let arrows = diagram.lines().filter(|line| line.contains(">>"));
        let found: Vec<String> = arrows.map(|line| line.trim().split('(').next().unwrap().replace('-', "")).collect();
        assert!(expected.len() > 5);
        assert_eq!(found, expected, "{name}");
        let lost = trace
            .messages
            .iter()
            .filter(|message| matches!(message.status, MessageStatus::Lost | MessageStatus::LostAtOnce));
        let lost = lost
            .filter(|message| message.from != message.to && trace.events[message.ended as usize].at >= begins * 1000);
        assert_eq!(diagram.matches("-xn").count(), lost.count(), "{name}");
    }
}

#[test]
fn a_proposal_without_a_value_is_not_a_rejection() {
    let diagram = mermaid(&shipped("ben-or-coin", 50), &from(0)).unwrap();
    assert!(diagram.contains("Proposal(round 1, no value)") && !diagram.contains("refused"), "{diagram}");
}

#[test]
fn a_range_names_new_and_ongoing_faults() {
    let session = shipped("raft-split-brain", 3400);
    let sides = "the network is partitioned into {n0, n4} and {n1, n2, n3}";
    let mut bare = consensus_figures::figure::Options::default();
    bare.bare = true;
    let faults = svg_text(&Figure::with(&session, 0, &from(2950), &bare).unwrap().svg());
    assert!(faults.to_lowercase().contains(&format!("1 {sides}")), "{faults}");
    let later = svg_text(&svg(&session, &from(3100)));
    assert!(
        later.contains(&format!("At the beginning, {sides}")) && later.contains("becomes leader of term 2"),
        "{later}"
    );
}

#[test]
fn a_long_range_says_what_it_leaves_out() {
    let session = shipped("raft-split-brain", 12_000);
    let whole = Figure::try_of(&session, 0, &from(0)).unwrap();
    assert!(svg_text(&whole.svg()).contains("other routine messages are not drawn"));
    assert!(whole.advice()[0].starts_with("Only "), "{:?}", whole.advice());
    assert!(svg_text(&svg(&session, &from(11_900))).contains("Heartbeats are not drawn"));
    let long = shipped("raft-first-run", 100_000);
    assert!(svg_text(&svg(&long, &from(0))).contains("Messages are not drawn"));
    assert!(mermaid(&long, &from(0)).unwrap_err().contains("choose a shorter one"));
}

#[test]
fn the_requested_end_is_independent_of_the_cursor() {
    let (early, late) = (shipped("raft-split-brain", 1000), shipped("raft-split-brain", 4500));
    let at = |session: &Session| Request { to: Some(Moment::Event(session.world().events())), ..Request::default() };
    assert_eq!(svg(&late, &at(&early)), svg(&early, &Request::default()));
    assert_eq!(svg(&early, &at(&late)), svg(&late, &Request::default()));
    let options = Options { trace: false, properties: false };
    let mut bare = Session::with(early.scenario().clone(), Vec::new(), options).unwrap();
    bare.advance(1_000_000);
    assert_eq!(svg(&bare, &spacetime()), svg(&early, &spacetime()));
    let beyond = Request { to: Some(Moment::Time(99_000_000)), ..Request::default() };
    assert_eq!(svg(&early, &beyond), svg(&shipped("raft-split-brain", 99_000), &Request::default()));
    assert!(
        Figure::try_of(&early, 0, &from(2000))
            .is_err_and(|error| error.to_string().contains("must begin before its end"))
    );
}

#[test]
fn markup_is_escaped() {
    let (title, value) = ("</title><script>a & b</script> ]]> %%{init}%%; #1", "<b>\"x\"</b>;&amp;`$$");
    for protocol in ["paxos", "raft", "floodset", "fifo"] {
        let file = json!({
            "version": 1, "title": title, "protocol": protocol, "nodes": 3, "seed": 1,
            "network": { "model": "synchronous", "min_ms": 5, "delta_ms": 10 },
            "script": (0..3).map(|node| json!({ "at_ms": if protocol == "raft" { 900 } else { 0 }, "do": "propose", "node": node, "value": value })).collect::<Vec<_>>(),
            "stop": { "at_ms": 1000 }
        });
        let mut session = Session::try_new(Scenario::try_from_json(file.to_string()).unwrap()).unwrap();
        session.run();
        for request in [Request::default(), from(0)] {
            let svg = svg(&session, &request);
            assert_plain(&svg);
            assert_eq!(texts(&svg, "title"), [title]);
            assert!(svg_text(&svg).contains(value), "{protocol}: {}", svg_text(&svg));
        }
        let diagram = mermaid(&session, &from(0)).unwrap();
        assert!(diagram.contains("#60;b#62;#34;x#34;") && !diagram.contains(['<', '%', '`', '$', '&']), "{diagram}");
        let control = Request { title: Some("a\nb\0c\u{ffff}d".to_owned()), ..from(0) };
        assert_eq!(texts(&svg(&session, &control), "title"), ["a b c d"]);
        assert!(mermaid(&session, &control).unwrap().contains("title a b c d\n"));
    }
}

#[test]
fn the_colours_are_those_of_the_page() {
    let style = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/styles/base.css")).unwrap();
    let figures = [("floodset-rounds", 1000), ("raft-split-brain", 4500)];
    for svg in figures.map(|(name, ms)| svg(&shipped(name, ms), &Request::default())) {
        for colour in svg.split("=\"#").skip(1).map(|rest| &rest[..6]) {
            assert!(style.contains(&format!("var(--if-light, #{colour})")), "#{colour}");
        }
    }
}
