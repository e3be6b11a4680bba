//! The history: nothing in it covers anything else, and its legend explains its signs.

use super::shipped;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::registry;
use consensus_engine::session::Session;
use consensus_engine::simulation::Random;
use consensus_engine::swarm;
use consensus_presentation::geometry::Point;
use consensus_presentation::spacetime::history::{History, STEP, Window};
use consensus_presentation::spacetime::shapes::{Area, Drawing, Form};

/// Returns the window with the last `width` of the run, on a canvas that is `pixels` wide.
fn window(session: &Session, width: u64, steps: bool, pixels: f64) -> Window {
    let (world, nodes) = (session.world(), session.scenario().nodes);
    let lane = (400.0 / f64::from(nodes)).min(76.0);
    let mut window = Window::default();
    let present = if steps { u64::from(world.events()) * STEP } else { world.now() };
    (window.from, window.width, window.steps) = (present.saturating_sub(width / 5 * 4), width, steps);
    window.rows = (0..nodes).map(|node| 76.0 + lane * (f64::from(node) + 0.5)).collect();
    (window.shown, window.size) = (world.now(), (pixels, 76.0 + lane * f64::from(nodes) + 170.0));
    window
}

fn words(drawing: &Drawing) -> Vec<&str> {
    drawing.texts().map(|text| &*text.words).collect()
}

#[test]
fn no_sign_or_text_covers_another_one() {
    let (mut signs, mut texts) = (0, 0);
    for seed in 0..60 {
        let protocol = registry::ALL[seed as usize % registry::ALL.len()];
        let mut random = Random::stream(seed, 39);
        let mut session = Session::new(swarm::generate(protocol, "correct", seed)).unwrap();
        let mut history = History::default();
        for _ in 0..8 {
            session.seek(random.within(1, 1200) as u32);
            let steps = random.below(4) == 0;
            let width = if steps { 60 * STEP } else { 20_000 << random.below(10) };
            let mut window = window(&session, width, steps, random.within(300, 1500) as f64);
            match random.below(6) {
                0 => window.selected = Some(session.world().events() - 1),
                1 => window.perspective = Some(NodeId(0)),
                _ => {}
            }
            let drawing = history.lay_out(&session, &window).0;
            let canvas = Area { left: -0.1, top: 0.0, right: window.size.0 + 0.1, bottom: window.size.1 };
            let mut taken: Vec<(&str, Area)> = Vec::new();
            let written = drawing.texts().map(|text| (&*text.words, text.area));
            for (words, area) in drawing.marks.iter().map(|area| ("", *area)).chain(written) {
                let inner = Area { top: area.top + 0.01, bottom: area.bottom - 0.01, ..area };
                let covered = taken.iter().find(|(_, other)| other.overlaps(&inner));
                assert!(covered.is_none(), "seed {seed}: {words:?} at {area:?} covers {covered:?}");
                assert!(words.is_empty() || canvas.contains(&area), "seed {seed}: {words} is cut off");
                taken.push((words, area));
            }
            (signs, texts) = (signs + drawing.marks.len(), texts + drawing.texts().count());
        }
    }
    assert!(signs > 1000 && texts > 3000, "{signs} signs, {texts} texts");
}

#[test]
fn an_election_has_labels_beats_and_a_legend() {
    let session = shipped("raft-split-brain", 3400);
    let drawing = History::default().lay_out(&session, &window(&session, 300_000, false, 1000.0)).0;
    let words = words(&drawing);
    for expected in ["RequestVote", "becomes leader", "n1 ", "message", "reply", "heartbeat", "timeout", "lost"] {
        assert!(words.iter().any(|it| it.starts_with(expected)), "{expected}: {words:?}");
    }
    assert!(!words.contains(&"crash"), "{words:?}");
    let far = History::default().lay_out(&session, &window(&session, 4_000_000, false, 1000.0)).0;
    assert!(self::words(&far).contains(&"n4 leads") && !self::words(&far).contains(&"message"));
}

#[test]
fn each_request_has_a_label_at_its_sender_or_a_bracket_below() {
    for (name, ms) in [("raft-split-brain", 3480), ("vr-view-change", 2430), ("zab-epochs", 4300)] {
        let session = shipped(name, ms);
        let (trace, kinds) = (session.world().trace(), session.scenario().protocol.message_kinds());
        for (width, pixels) in [(600_000, 310.0), (600_000, 1100.0), (2_400_000, 310.0), (2_400_000, 1100.0)] {
            let window = window(&session, width, false, pixels);
            let (drawing, case) =
                (History::default().lay_out(&session, &window).0, format!("{name}, {width}, {pixels}"));
            let lines = drawing.shapes.iter().filter_map(|shape| match (&shape.form, shape.style.stroke) {
                (Form::Line(from, to), Some(stroke)) if stroke.dashes.is_empty() => Some((*from, *to)),
                _ => None,
            });
            let below = window.rows.last().unwrap() + 25.0;
            let brackets: Vec<_> =
                lines.clone().filter(|(a, b)| a.y == b.y && (below..below + 2.0).contains(&a.y)).collect();
            let mut requests = 0;
            for message in trace.messages.iter().filter(|it| !kinds[usize::from(it.kind)].reply) {
                let x = (trace.events[message.sent as usize].at as f64 - window.from as f64) * pixels / width as f64;
                let (y, kind) = (window.rows[message.from.index()], kinds[usize::from(message.kind)].name);
                // A heartbeat has no arrow.
                if !lines.clone().any(|(a, b)| (a.x - x).abs() < 1e-6 && a.y == y && b.x > a.x && b.y != y) {
                    continue;
                }
                let labelled = drawing.texts().any(|text| {
                    let Area { left, top, right, bottom } = text.area;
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
        let drawing = History::default().lay_out(&session, &window(&session, 2_400_000, false, 310.0)).0;
        assert!(words(&drawing).contains(&"n1 leads"), "{name}: {:?}", words(&drawing));
    }
}

#[test]
fn the_pointer_finds_the_event_under_it() {
    let session = shipped("raft-split-brain", 3400);
    let (mut window, number) = (window(&session, 20 * STEP, true, 1000.0), session.world().events() - 3);
    let event = session.world().trace().events[number as usize];
    let x = ((u64::from(number) + 1) * STEP - window.from) as f64 / window.width as f64 * 1000.0;
    window.pointer = Some(Point { x: x + 3.0, y: window.rows[event.node.index()] });
    assert_eq!(History::default().lay_out(&session, &window).1, Some(number));
}
