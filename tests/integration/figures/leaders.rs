//! Tests that the thick line that marks a leader in the space–time diagram ends where that leader crashes.

use super::diagram::window;
use consensus_engine::session::Session;
use consensus_figures::drawing::{Drawing, Form, Stroke};
use consensus_figures::spacetime::diagram::{STEP, SpacetimeDiagram};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Verb;
use consensus_views::setup;

/// Returns the left and right ends of the horizontal lines at the height `y` whose stroke passes a test.
fn lines(drawing: &Drawing, y: f64, is_wanted: fn(&Stroke) -> bool) -> Vec<(f64, f64)> {
    let shapes = drawing.shapes.iter().filter(|shape| shape.style.stroke.as_ref().is_some_and(is_wanted));
    shapes
        .filter_map(|shape| match shape.form {
            Form::Line(from, to) if from.y == y && to.y == y => Some((from.x, to.x)),
            _ => None,
        })
        .collect()
}

#[test]
fn a_leaders_line_ends_at_its_crash() {
    let mut compared = 0;
    for id in ["raft", "multi-paxos", "zab", "vr", "pbft"] {
        // These times cover each phase of a command.
        for later_ms in (0..160).step_by(8) {
            let mut session =
                Session::try_new(setup::first_run(&setup::opening(), registry::find(id).unwrap())).unwrap();
            session.advance(setup::OPENING_US + later_ms * 1000);
            let leader = session.world().leaderships().last().unwrap().node;
            session.perform(Verb::Crash { node: leader });
            session.advance(session.world().now() + 100_000);
            for (rounds, steps, width) in [(true, false, 1), (false, false, 400_000), (false, true, 60 * STEP)] {
                let mut window = window(&session, width, steps, 1400.0);
                window.rounds = rounds;
                let drawing = SpacetimeDiagram::default().draw(&session, &window).0;
                let y = window.rows[leader.index()];
                let leads = lines(&drawing, y, |stroke| stroke.width > 3.0);
                let down = lines(&drawing, y, |stroke| !stroke.dashes.is_empty());
                if let (Some((_, end)), Some((crash, _))) = (leads.last(), down.first()) {
                    assert!(end <= crash, "{id}, {later_ms} ms, rounds: {rounds}: {end} is after {crash}");
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 200, "{compared}");
}
