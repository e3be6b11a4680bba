//! Tests the layout of the page's space–time diagram: nothing overlaps, and the legend explains the symbols. A *beat*
//! is one narrated step of a run.

use super::shipped;
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_figures::drawing::{Drawing, Form, Ink, Style};
use consensus_figures::spacetime::clocks::ClockKind;
use consensus_figures::spacetime::diagram::{STEP, SpacetimeDiagram, Window};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::Random;
use consensus_views::geometry::{Point, Rect};
use consensus_views::setup;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

/// Returns the window with the last `width` of the run, on a canvas that is `pixels` wide.
pub(crate) fn window(session: &Session, width: u64, steps: bool, pixels: f64) -> Window {
    let (world, nodes) = (session.world(), session.scenario().nodes);
    let lane = (400.0 / f64::from(nodes)).min(76.0);
    let mut window = Window::default();
    let present = if steps { u64::from(world.events()) * STEP } else { world.now() };
    (window.from, window.width, window.steps) = (present.saturating_sub(width / 5 * 4), width, steps);
    window.rows = (0..nodes).map(|node| 76.0 + lane * (f64::from(node) + 0.5)).collect();
    (window.shown, window.size) = (world.now(), (pixels, 76.0 + lane * f64::from(nodes) + 170.0));
    window
}

pub(crate) fn labels_of(drawing: &Drawing) -> Vec<&str> {
    drawing.texts().map(|text| &*text.words).collect()
}

#[test]
fn symbols_and_labels_do_not_overlap() {
    let (mut signs, mut texts) = (0, 0);
    let effort = TestEffort::new(32, 60);
    for Case { protocol, seed, .. } in cases(effort.seeds()) {
        let mut random = Random::stream(seed, 39);
        let mut session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        let mut diagram = SpacetimeDiagram::default();
        for turn in 0..12 {
            session.seek(random.within(1, 1200) as u32);
            let steps = random.below(4) == 0;
            let width = if steps { 60 * STEP } else { 20_000 << random.below(10) };
            let mut window = window(&session, width, steps, random.within(300, 1500) as f64);
            match random.below(6) {
                0 => window.selected = Some(session.world().events() - 1),
                1 => window.perspective = Some(NodeId(0)),
                _ => {}
            }
            window.clocks = [None, Some(ClockKind::Lamport), Some(ClockKind::Vector)][turn % 3];
            let drawing = diagram.draw(&session, &window).0;
            let canvas = Rect::from_edges(-0.1, 0.0, window.size.0 + 0.1, window.size.1);
            let mut occupied: Vec<(&str, Rect)> = Vec::new();
            let written = drawing.texts().map(|text| (&*text.words, text.area));
            for (label, area) in drawing.marks.iter().map(|area| ("", *area)).chain(written) {
                let inner = Rect { y: area.y + 0.01, height: area.height - 0.02, ..area };
                let covered = occupied.iter().find(|(_, other)| other.meets(inner));
                assert!(covered.is_none(), "seed {seed}: {label:?} at {area:?} covers {covered:?}");
                assert!(label.is_empty() || canvas.contains(area), "seed {seed}: {label} is cut off");
                occupied.push((label, area));
            }
            (signs, texts) = (signs + drawing.marks.len(), texts + drawing.texts().count());
        }
    }
    assert!(signs > effort.scaled(1000) && texts > effort.scaled(3000), "{signs} signs, {texts} texts");
}

#[test]
fn an_election_has_labels_beats_and_a_legend() {
    let session = shipped("raft-split-brain", 3400);
    let drawing = SpacetimeDiagram::default().draw(&session, &window(&session, 300_000, false, 1000.0)).0;
    let labels = labels_of(&drawing);
    for expected in ["RequestVote", "becomes leader", "n1 ", "message", "reply", "heartbeat", "timeout", "stopped"] {
        assert!(labels.iter().any(|word| word.starts_with(expected)), "{expected}: {labels:?}");
    }
    assert!(!labels.contains(&"crash"), "{labels:?}");
    let zoomed_out = SpacetimeDiagram::default().draw(&session, &window(&session, 4_000_000, false, 1000.0)).0;
    assert!(labels_of(&zoomed_out).contains(&"n4 leads") && !labels_of(&zoomed_out).contains(&"message"));
}

#[test]
fn each_request_has_a_label_at_its_sender_or_a_bracket_below() {
    for (name, ms) in [("raft-split-brain", 3480), ("vr-view-change", 2430), ("zab-epochs", 4300)] {
        let session = shipped(name, ms);
        let (trace, kinds) = (session.world().trace(), session.scenario().protocol.message_kinds());
        for (width, pixels) in [(600_000, 310.0), (600_000, 1100.0), (2_400_000, 310.0), (2_400_000, 1100.0)] {
            let window = window(&session, width, false, pixels);
            let (drawing, case) =
                (SpacetimeDiagram::default().draw(&session, &window).0, format!("{name}, {width}, {pixels}"));
            let lines = drawing.shapes.iter().filter_map(|shape| match (&shape.form, shape.style.stroke) {
                (Form::Line(from, to), Some(stroke)) if stroke.dashes.is_empty() && !shape.style.faint => {
                    Some((*from, *to))
                }
                _ => None,
            });
            let below = window.rows.last().unwrap() + 25.0;
            let brackets: Vec<_> =
                lines.clone().filter(|(a, b)| a.y == b.y && (below..below + 2.0).contains(&a.y)).collect();
            let mut requests = 0;
            for message in trace.messages.iter().filter(|message| !kinds[usize::from(message.kind)].reply) {
                let x = (trace.events[message.sent as usize].at as f64 - window.from as f64) * pixels / width as f64;
                let (y, kind) = (window.rows[message.from.index()], kinds[usize::from(message.kind)].name);
                // A heartbeat has no arrow, and a repetition a faint one.
                if !lines.clone().any(|(a, b)| (a.x - x).abs() < 1e-6 && a.y == y && b.x > a.x && b.y != y) {
                    continue;
                }
                let labelled = drawing.texts().any(|text| {
                    let [left, top, right, bottom] = [text.area.x, text.area.y, text.area.right(), text.area.bottom()];
                    let near = left - 3.0 <= x && x <= right + 3.0 && top > y - 50.0 && bottom < y + 50.0;
                    near && text.words.split([' ', '(']).any(|word| word == kind)
                });
                let folded = brackets.iter().any(|(a, b)| (a.x..=b.x).contains(&x));
                assert!(labelled || folded, "{case}: {kind} of event {}", message.sent);
                requests += 1;
            }
            assert!(requests >= 5, "{case}");
        }
    }
}

#[test]
fn a_quick_election_is_named_by_its_outcome() {
    for (name, ms) in [("raft-split-brain", 3480), ("vr-view-change", 2430)] {
        let session = shipped(name, ms);
        let drawing = SpacetimeDiagram::default().draw(&session, &window(&session, 2_400_000, false, 310.0)).0;
        assert!(labels_of(&drawing).contains(&"n1 leads"), "{name}: {:?}", labels_of(&drawing));
    }
}

#[test]
fn the_pointer_finds_the_event_under_it() {
    let session = shipped("raft-split-brain", 3400);
    let (mut window, number) = (window(&session, 20 * STEP, true, 1000.0), session.world().events() - 3);
    let event = session.world().trace().events[number as usize];
    let x = ((u64::from(number) + 1) * STEP - window.from) as f64 / window.width as f64 * 1000.0;
    window.pointer = Some(Point { x: x + 3.0, y: window.rows[event.node.index()] });
    assert_eq!(SpacetimeDiagram::default().draw(&session, &window).1, Some(number));
}

/// Returns the opening run of a protocol whose leader has crashed, 90 ms after the next one is elected.
fn after_an_election(id: &str) -> Session {
    let scenario = setup::with_protocol(&setup::opening(), registry::find(id).unwrap());
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario).unwrap(), options, || 0.0);
    player.run_to(setup::OPENING_US);
    let leaders = player.session().world().leaderships();
    let (leaderships_before, node) = (leaders.len(), leaders.iter().last().unwrap().node);
    assert!(player.act(Action::Step(Verb::Crash { node })));
    let mut session = Session::open(player.session().recording()).unwrap();
    while session.world().leaderships().len() == leaderships_before {
        assert!(session.next_at().is_some());
        session.step();
    }
    session.advance(session.world().now() + 90_000);
    session
}

fn lines(drawing: &Drawing) -> impl Iterator<Item = (Point, Point, Style)> {
    drawing.shapes.iter().filter_map(|shape| match shape.form {
        Form::Line(from, to) => Some((from, to, shape.style)),
        _ => None,
    })
}

#[test]
fn repeated_messages_are_faint_and_colours_are_in_the_legend() {
    for id in ["zab", "vr"] {
        let session = after_an_election(id);
        let drawing = SpacetimeDiagram::default().draw(&session, &window(&session, 600_000, false, 780.0)).0;
        let votes = lines(&drawing).filter(|(a, b, style)| a.y != b.y && style.stroke.unwrap().ink == Ink::Vote);
        let (faint, plain): (Vec<_>, Vec<_>) = votes.partition(|(.., style)| style.faint);
        assert!(faint.len() > plain.len() && !plain.is_empty(), "{id}: {} faint, {} plain", faint.len(), plain.len());
        let role = session.scenario().protocol.leader_word();
        assert!(
            labels_of(&drawing).iter().filter(|word| word.contains(role) && !word.starts_with("no ")).count() > 1,
            "{id}"
        );
        for key in ["election", "carries a command", "same kind again"] {
            assert!(labels_of(&drawing).contains(&key), "{id}: {key}");
        }
    }
}

#[test]
fn a_vote_of_zab_names_its_candidate() {
    let session = after_an_election("zab");
    let drawing = SpacetimeDiagram::default().draw(&session, &window(&session, 600_000, false, 6000.0)).0;
    let winner = session.world().leaderships().iter().last().unwrap().node;
    assert!(
        labels_of(&drawing).iter().any(|word| word.contains(&format!("(for {winner})"))),
        "{:?}",
        labels_of(&drawing)
    );
}

#[test]
fn while_a_beat_is_narrated_its_messages_stand_out() {
    let session = after_an_election("vr");
    let beats = consensus_narration::beats::between(&session, 0..session.world().events());
    let beat = beats.into_iter().rfind(|beat| beat.name.ends_with(" leads")).unwrap();
    let unnarrated = window(&session, 600_000, false, 780.0);
    let mut narrated = unnarrated.clone();
    narrated.beat = Some(beat.clone());
    let [unnarrated, narrated] =
        [unnarrated, narrated].map(|window| SpacetimeDiagram::default().draw(&session, &window).0);
    let arrows = |drawing: &Drawing, min_width: f64| {
        let slanted =
            lines(drawing).filter(|(a, b, style)| b.x - a.x > 8.0 && (a.y - b.y).abs() > 20.0 && !style.faint);
        slanted.filter(|(.., style)| style.stroke.unwrap().width > min_width).count()
    };
    assert_eq!(arrows(&unnarrated, 2.0), 0);
    assert!((1..=beat.messages.len()).contains(&arrows(&narrated, 2.0)), "{}", arrows(&narrated, 2.0));
    assert!(arrows(&narrated, 0.0) <= arrows(&unnarrated, 0.0) && labels_of(&narrated).contains(&"not narrated"));
}

#[test]
fn a_crashed_node_stays_down_beyond_the_present() {
    let session = after_an_election("vr");
    let window = window(&session, 600_000, false, 880.0);
    let drawing = SpacetimeDiagram::default().draw(&session, &window).0;
    let y = window.rows[session.world().leaderships().get(0).unwrap().node.index()];
    let last: Vec<_> = lines(&drawing).filter(|(a, b, _)| a.y == y && b.y == y && a.x < b.x && b.x == 880.0).collect();
    assert!(matches!(last[..], [(.., style)] if !style.stroke.unwrap().dashes.is_empty()), "{last:?}");
}

#[test]
fn labels_stay_near_their_events_and_clear_of_the_current_time_line() {
    let mut elected = 0;
    for session in ["zab", "vr", "raft"].map(after_an_election) {
        for pixels in [324.0, 600.0, 780.0, 880.0, 1200.0] {
            let window = window(&session, 600_000, false, pixels);
            let drawing = SpacetimeDiagram::default().draw(&session, &window).0;
            let x = |at: u64| (at - window.from) as f64 * pixels / 600_000.0;
            let (top, end, _) = lines(&drawing)
                .find(|(a, b, _)| a.x == b.x && (a.x - x(window.shown)).abs() < 0.01 && b.y - a.y > 300.0)
                .unwrap();
            let present = Rect::from_edges(top.x - 1.0, top.y, top.x + 1.0, end.y);
            let band = window.rows.last().unwrap() + 26.0;
            let brackets: Vec<f64> =
                lines(&drawing).filter(|(a, b, _)| a.y == band && b.y == band).map(|(a, b, _)| b.x - a.x).collect();
            let names = drawing.texts().filter(|text| (band..band + 2.0).contains(&text.area.y));
            for (text, bracket) in names.zip(brackets) {
                let kinds = text.words.trim_end_matches(", …").split(", ").count();
                assert!(
                    kinds == 1 || text.area.right() - text.area.x <= 2.0 * bracket + 20.0,
                    "{text:?} over {bracket}"
                );
            }
            for text in drawing.texts() {
                assert!(!text.area.meets(present), "{pixels}: {text:?}");
                if text.words.starts_with("becomes") {
                    assert!(
                        text.area.x > x(session.world().leaderships().iter().last().unwrap().from) - 5.0,
                        "{text:?}"
                    );
                    elected += 1;
                }
            }
        }
    }
    assert!(elected >= 3, "{elected}");
}

#[test]
fn the_window_narrows_for_a_quick_election_and_keeps_its_outcome() {
    for id in ["zab", "vr"] {
        let session = after_an_election(id);
        let mut diagram = SpacetimeDiagram::default();
        let width = diagram.fitting_width(&session, &window(&session, 600_000, false, 880.0));
        assert!(width < 600_000, "{id}");
        let drawing = diagram.draw(&session, &window(&session, width, false, 880.0)).0;
        assert!(labels_of(&drawing).iter().any(|word| word.ends_with(" leads")), "{id}: {:?}", labels_of(&drawing));
    }
    let stable_run = shipped("raft-first-run", 3000);
    assert_eq!(
        SpacetimeDiagram::default().fitting_width(&stable_run, &window(&stable_run, 600_000, false, 880.0)),
        600_000
    );
}
