//! Tests space–time diagrams with one column per round of messages. The textbook scenarios must have the same columns
//! as their papers, and show what was decided and why.

use super::diagram::{labels_of, window};
use super::print::{draw, finished, options};
use super::{from, shipped, spacetime, svg_text, texts};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Moment, Options, Request};
use consensus_figures::spacetime::diagram::SpacetimeDiagram;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::Random;
use consensus_views::geometry::Rect;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

#[test]
fn the_textbook_pictures_have_the_columns_of_their_papers_and_their_outcomes() {
    let pictures = [
        ("raft-election", "RequestVote RequestVoteResponse AppendEntries AppendEntriesResponse", ["3 of 5", "leader"]),
        ("raft-replication", "request AppendEntries AppendEntriesResponse reply", ["3 of 5", "commits x = 5"]),
        ("paxos-two-phases", "Prepare Promise Accept Accepted Decided", ["2 of 3", "decides red"]),
        (
            "paxos-duel",
            "Prepare Promise Accept Prepare Promise Accept Nack Prepare Promise Nack",
            ["promised 4", "no decision"],
        ),
        ("pbft-normal-case", "request PRE-PREPARE PREPARE COMMIT reply", ["3 of 4", "commits x = 5"]),
        (
            "pbft-view-change",
            "request REQUEST PRE-PREPARE PREPARE COMMIT VIEW-CHANGE NEW-VIEW PREPARE COMMIT reply",
            ["2 of 4, needs 3", "commits x = 5"],
        ),
        ("floodset-rounds", "Flood Flood Flood", ["first in its set", "decides red"]),
        ("lamport-one-order", "Data Ack", ["heard t ≥ 1 from all", "delivers a, b"]),
        ("ben-or-log-one-epoch", "request Batch Echo Union Votes Proposals reply", ["2 of 3", "commits a, b"]),
    ];
    for (name, columns, outcome) in pictures {
        let session = finished(name);
        let labels = texts(&draw(&session, &spacetime(), &Options::default()).0, "text");
        let kinds = session.scenario().protocol.message_kinds();
        let is_heading =
            |label: &&str| ["request", "reply"].contains(label) || kinds.iter().any(|kind| kind.name == *label);
        // Each strip of the diagram ends with the node names, and the legend follows the last strip.
        let strips = &labels[..labels.iter().rposition(|label| label == "n0").unwrap()];
        assert_eq!(Vec::from_iter(strips.iter().map(String::as_str).filter(is_heading)).join(" "), columns, "{name}");
        assert!(outcome.iter().all(|part| labels.iter().any(|label| label == part)), "{name}: {labels:?}");
        assert!(!labels.iter().any(|label| label == "in flight"), "{name}");
        assert_eq!(
            labels.iter().any(|label| label.starts_with("decides")),
            outcome[1].starts_with("decides"),
            "{name}"
        );
    }
}

#[test]
fn rounds_can_be_asked_for_and_say_when_they_cannot_be_drawn() {
    let (session, rounds) = (shipped("raft-split-brain", 3450), options(|options| options.rounds = true));
    let is_in_rounds = |svg: &str| texts(svg, "text").iter().any(|label| label == "RequestVoteResponse");
    assert!(!is_in_rounds(&draw(&session, &from(3300), &Options::default()).0));
    // The election has begun before the range.
    let (svg, advice) = draw(&session, &from(3330), &rounds);
    assert!(is_in_rounds(&svg) && svg_text(&svg).contains("PreVote ") && advice.is_empty(), "{advice:?}");
    let (_, advice) = draw(&session, &Request { to: Some(Moment::Event(1)), ..spacetime() }, &rounds);
    assert!(advice.iter().any(|message| message.starts_with("The axis does not show rounds")), "{advice:?}");
    let both = Figure::with(&session, 0, &Request { steps: Some(true), ..from(0) }, &rounds);
    assert!(both.is_err_and(|message| message.to_string().contains("one axis")));
}

#[test]
fn the_diagram_ends_with_the_present_and_goes_back_round_by_round() {
    let mut session = finished("pbft-view-change");
    let shown = |session: &Session, back: usize| {
        let mut window = window(session, 1, false, 400.0);
        (window.rounds, window.back) = (true, back);
        labels_of(&SpacetimeDiagram::default().draw(session, &window).0).join("|")
    };
    assert!(shown(&session, 0).contains("commits x = 5") && !shown(&session, 0).contains("PRE-PREPARE"));
    assert!(shown(&session, 99).starts_with("request|") && !shown(&session, 99).contains("commits"));
    session.seek(10);
    assert!(shown(&session, 0).contains("PRE-PREPARE") && !shown(&session, 0).contains("COMMIT"));
}

#[test]
fn no_text_in_the_diagram_covers_another_one() {
    let mut texts = 0;
    let effort = TestEffort::new(32, 64);
    for Case { protocol, seed, .. } in cases(effort.seeds()) {
        let mut random = Random::stream(seed, 51);
        let (mut session, mut diagram) =
            (Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap(), SpacetimeDiagram::default());
        for turn in 0..6 {
            session.seek(random.within(1, 1200) as u32);
            let mut window = window(&session, 1, false, random.within(300, 1500) as f64);
            (window.rounds, window.back, window.perspective) = (true, turn % 3, (turn == 5).then_some(NodeId(0)));
            let mut occupied: Vec<(&str, Rect)> = Vec::new();
            let drawing = diagram.draw(&session, &window).0;
            for text in drawing.texts() {
                let inner = Rect { y: text.area.y + 0.01, height: text.area.height - 0.02, ..text.area };
                let covered = occupied.iter().find(|(_, other)| other.meets(inner));
                assert!(covered.is_none(), "seed {seed}: {text:?} covers {covered:?}");
                occupied.push((&text.words, text.area));
            }
            texts += occupied.len();
        }
    }
    assert!(texts > effort.scaled(3000), "{texts}");
}
