//! The history: nothing in it covers anything else, and its legend explains its signs.

use super::shipped;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::registry;
use consensus_engine::session::Session;
use consensus_engine::simulation::Random;
use consensus_engine::swarm;
use consensus_presentation::geometry::Point;
use consensus_presentation::spacetime::history::{History, STEP, Window};
use consensus_presentation::spacetime::shapes::{Area, Drawing};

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
fn the_pointer_finds_the_event_under_it() {
    let session = shipped("raft-split-brain", 3400);
    let (mut window, number) = (window(&session, 20 * STEP, true, 1000.0), session.world().events() - 3);
    let event = session.world().trace().events[number as usize];
    let x = ((u64::from(number) + 1) * STEP - window.from) as f64 / window.width as f64 * 1000.0;
    window.pointer = Some(Point { x: x + 3.0, y: window.rows[event.node.index()] });
    assert_eq!(History::default().lay_out(&session, &window).1, Some(number));
}
