//! Tests exported slides: they have one size, their text is legible or comes with a warning, and the layout stays fixed
//! from one *beat* (narrated step) to the next.

use super::{assert_plain, from, shipped, spacetime, svg_text, texts};
use consensus_engine::session::Session;
use consensus_figures::drawing::{Form, Shape, Text};
use consensus_figures::figure::{Figure, MAX_SLIDES, Moment, Options, Request, Slides};
use consensus_narration::beats;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Scenario;
use consensus_views::geometry::Point;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use test_support::cases::{CYCLE, cases};
use test_support::figures::{CAPTION, DRAWING, HEAD, KEY, assert_fits, part};
use test_support::visitor::{self, visit, visit_byzantine};

/// Asserts that the run has a slide for each beat, and that the layout stays fixed. Returns the number of slides.
fn assert_steady(session: &Session, name: &str) -> usize {
    let beats = beats::between(session, 0..session.world().events());
    let request = Request { to: Some(Moment::Event(session.world().events())), ..Request::default() };
    let Ok(slides) = Slides::of(session, 0, &request, &Options::default()) else {
        assert!(beats.is_empty(), "{name}");
        return 0;
    };
    let documents = slides.documents();
    assert_eq!(documents.len(), beats.len().min(MAX_SLIDES), "{name}");
    let scrolls = slides.advice().iter().any(|sentence| sentence.contains("take the places of earlier ones"));
    let (mut locations, mut columns) = (BTreeMap::new(), Vec::<(f64, f64)>::new());
    for (slide, beat) in documents.iter().zip(&beats) {
        let name = &format!("{name}, {}", beat.name);
        let mut assert_unmoved =
            |what: String, at: Point| assert_eq!(*locations.entry(what.clone()).or_insert(at), at, "{name}: {what}");
        assert_fits(slide, slides.advice(), name);
        assert_unmoved("the size".to_owned(), Point { x: slide.width.into(), y: slide.height.into() });
        assert_unmoved("the title".to_owned(), part(slide, HEAD).0[0].anchor());
        assert_unmoved("the caption".to_owned(), part(slide, CAPTION).0[0].anchor());
        let head = Vec::from_iter(part(slide, HEAD).0.into_iter().map(|text| text.words)).join(" ");
        let sentence = beat.sentence_for_diagrams();
        assert!(head.contains(sentence.strip_prefix(&beat.title()).unwrap_or(&sentence).trim()), "{name}: {head}");
        for meaning in part(slide, KEY).0.iter().filter(|text| text.words.len() > 3) {
            assert_unmoved(format!("the key for {}", meaning.words), meaning.anchor());
        }
        let (texts, boxes) = part(slide, DRAWING);
        // A cell can have the name of a node, too.
        let is_name_of = |text: &Text, node: NodeId| {
            text.bold && text.words == node.to_string() && !boxes.iter().any(|cell| cell.meets(text.area))
        };
        let disc = |node: NodeId| texts.iter().find(|text| is_name_of(text, node)).expect(name);
        let discs: Vec<&Text> = NodeId::all(session.scenario().nodes.into()).map(disc).collect();
        discs.iter().for_each(|disc| assert_unmoved(disc.words.clone(), disc.anchor()));
        let top = discs.iter().map(|disc| disc.area.y - 10.0).fold(f64::MAX, f64::min);
        let is_heading = |text: &&Text| text.area.x > discs[0].area.x && text.area.bottom() < top;
        // Only group titles and column numbers are unique, so only their locations can be compared.
        let is_name = |text: &&Text| text.bold || text.words.parse::<u64>().is_ok();
        for heading in texts.iter().filter(is_heading).filter(is_name).filter(|_| !scrolls) {
            assert_unmoved(format!("the heading {}", heading.words), heading.anchor());
        }
        for cell in boxes.iter().filter(|cell| cell.x > discs[0].area.x) {
            let is_apart = |(left, right): &(f64, f64)| cell.right() <= *left || *right <= cell.x;
            if !columns.contains(&(cell.x, cell.right())) {
                assert!(columns.iter().all(is_apart), "{name}: {cell:?} is in none of {columns:?}");
                columns.push((cell.x, cell.right()));
            }
        }
    }
    documents.len()
}

fn ended(name: &str) -> Session {
    let mut session = shipped(name, 0);
    session.run();
    session
}

/// Returns the run after the last action of a simulated user.
fn visited(play: impl FnOnce(&mut dyn FnMut(&visitor::Moment<'_>))) -> Session {
    let mut last = None;
    play(&mut |moment| last = Some(moment.session.recording()));
    Session::open(last.unwrap()).unwrap()
}

#[test]
fn the_layout_is_stable_in_random_runs() {
    // Simulate one user per protocol, cycling through the network models.
    let seeds = (0..CYCLE).map(|index| index + CYCLE * (index % 3));
    let honest = cases(seeds)
        .map(|case| assert_steady(&visited(|examine| visit(case, examine)), &format!("visitor {}", case.seed)));
    let byzantine =
        (0..2).map(|seed| assert_steady(&visited(|examine| visit_byzantine(seed, examine)), &format!("liar {seed}")));
    assert!(honest.chain(byzantine).sum::<usize>() > 100);
}

#[test]
fn the_layout_is_stable_in_every_kind_of_picture() {
    for name in
        ["raft-figure-8", "paxos-own-value", "floodset-rounds", "ben-or-coin", "causal-reply", "pbft-view-change"]
    {
        assert!(assert_steady(&ended(name), name) > 3, "{name}");
    }
}

fn scripted(protocol: &str, script: Value, until_ms: u64) -> Session {
    let file = json!({
        "version": 1, "protocol": protocol, "nodes": 5, "seed": 1, "script": script,
        "network": { "model": "partially-synchronous" }, "stop": { "at_ms": until_ms }
    });
    let mut session = Session::try_new(Scenario::try_from_json(file.to_string()).unwrap()).unwrap();
    session.run();
    session
}

fn each_beat(session: &Session, request: &Request) -> Slides {
    Slides::of(session, 0, request, &Options::default()).unwrap()
}

#[test]
fn the_note_of_a_side_says_that_it_leaves_out_a_crashed_node() {
    let script = json!([
        { "at_ms": 500, "do": "partition", "groups": [[0]] },
        { "at_ms": 510, "do": "crash", "node": 1 },
    ]);
    let last = svg_text(each_beat(&scripted("raft", script, 520), &from(500)).svgs().last().unwrap());
    assert!(last.contains("n0: one of five") && last.contains("n4: three of them take part"), "{last}");
}

#[test]
fn two_short_changes_at_once_are_named_in_the_heading() {
    let script = json!([{ "at_ms": 500, "do": "crash", "node": 1 }, { "at_ms": 500, "do": "pause", "node": 2 }]);
    let svgs = each_beat(&scripted("raft", script, 510), &from(499)).svgs();
    let svg = svgs.iter().find(|svg| svg_text(svg).contains("Two changes at once: n1")).unwrap();
    assert!(texts(svg, "title")[0].starts_with("n1 crashes and n2"), "{}", svg_text(svg));
}

#[test]
fn partition_sides_that_cannot_be_adjacent_get_letters_instead_of_a_dividing_line() {
    // No order of the rows puts all three pairs at the top or the bottom.
    let partition = |ms: u64, pair: [u8; 2]| json!({ "at_ms": ms, "do": "partition", "groups": [pair] });
    let session =
        scripted("raft", json!([partition(500, [0, 3]), partition(510, [0, 1]), partition(520, [1, 3])]), 530);
    assert_steady(&session, "three partitions");
    let svgs = each_beat(&session, &from(500)).svgs();
    let divided = svgs.iter().filter(|svg| svg_text(svg).contains("two of five, no quorum"));
    // Only a partition line and its sample in the legend have these dashes.
    let has_wall = |svg: &String| svg.matches("stroke-dasharray=\"10 5\"").count() > 1;
    let mut forms: Vec<_> =
        divided.map(|svg| (has_wall(svg), texts(svg, "text").concat().contains("side B"))).collect();
    forms.sort();
    forms.dedup();
    assert_eq!(forms, [(false, true), (true, false)]);
}

#[test]
fn a_long_run_has_its_first_beats_and_says_where_to_go_on() {
    let fault = |step: u64| json!({ "at_ms": 10 * step + 10, "do": if step.is_multiple_of(2) { "crash" } else { "restart" }, "node": 4 });
    let session = scripted("fifo", (0..110).map(fault).collect(), 1200);
    let (first, all) = (each_beat(&session, &Request::default()), beats::between(&session, 0..u32::MAX));
    let next = all[MAX_SLIDES - 1].events.end;
    assert_eq!(first.svgs().len(), MAX_SLIDES);
    assert!(first.advice()[0].contains(&format!("--from-event {next}")), "{:?}", first.advice());
    let rest = each_beat(&session, &Request { from: Some(Moment::Event(next)), ..Request::default() });
    assert_eq!(rest.svgs().len(), all.len() - MAX_SLIDES);
}

fn on_slide<'a>(session: &'a Session, request: &Request) -> Figure<'a> {
    let mut options = Options::default();
    options.slide = true;
    Figure::with(session, 0, request, &options).unwrap()
}

#[test]
fn the_figures_of_a_lecture_are_legible_on_a_slide() {
    for name in ["raft-election", "raft-replication", "paxos-two-phases", "pbft-normal-case"] {
        let session = ended(name);
        for request in [Request::default(), spacetime()] {
            let figure = on_slide(&session, &request);
            assert_fits(figure.document(), &[], name);
            assert_plain(&figure.svg());
        }
    }
    // The usual rows of a partition are too wide and too high.
    let session = shipped("raft-split-brain", 4500);
    let rows = on_slide(&session, &Request::default());
    assert_fits(rows.document(), &[], "the rows of a partition");
    assert!(["old leader", "no quorum", "no message passes"].iter().all(|part| svg_text(&rows.svg()).contains(part)));
}

#[test]
fn a_slide_says_what_it_cannot_hold() {
    let session = shipped("raft-split-brain", 12_000);
    let figure = on_slide(&session, &Request { to: Some(Moment::Time(3_400_000)), ..from(2950) });
    assert_fits(figure.document(), figure.advice(), "a long interval");
    assert!(figure.advice().iter().any(|sentence| sentence.ends_with("or a slide for each beat.")));
    assert!(svg_text(&figure.svg()).contains("are not drawn"));
    let session = ended("pbft-normal-case");
    // Each further line of the title takes room from the notes.
    let cut = (1..8).find_map(|lines| {
        let figure =
            on_slide(&session, &Request { title: Some("A title of many words. ".repeat(3 * lines)), ..spacetime() });
        let notes =
            figure.advice().iter().find_map(|advice| advice.strip_prefix("The slide has no room for these notes: "))?;
        Some((notes.to_owned(), figure.svg()))
    });
    let (notes, svg) = cut.expect("advice on notes");
    assert!(!svg_text(&svg).contains(&notes) && texts(&svg, "desc")[0].contains(&notes), "{notes}");
}

/// Returns the number of filled hexagons among `shapes`.
fn hexagons(shapes: &[Shape]) -> usize {
    let count = |shape: &Shape| match &shape.form {
        Form::Path(path) => usize::from(shape.style.fill.is_some() && path.segments.len() == 6),
        Form::Group(_, shapes) => hexagons(shapes),
        _ => 0,
    };
    shapes.iter().map(count).sum()
}

#[test]
fn a_leader_is_a_hexagon_as_on_the_stage() {
    let slides = each_beat(&ended("raft-election"), &Request::default());
    let documents = slides.documents();
    assert_eq!(hexagons(&documents[0].drawing.shapes), 0);
    assert_eq!(hexagons(&documents.last().unwrap().drawing.shapes), 1);
}

#[test]
fn a_message_with_a_no_op_has_the_sign_of_the_stage_and_is_in_the_key() {
    let slides = each_beat(&ended("raft-two-leaders"), &Request::default());
    let documents = slides.documents();
    assert!(documents.iter().flat_map(|slide| part(slide, DRAWING).0).all(|text| text.words != "–"));
    let last = documents.last().unwrap();
    assert!(part(last, KEY).0.iter().any(|text| text.words == "no-op"));
    assert_eq!(hexagons(&last.drawing.shapes[KEY..=KEY]), 1);
}
