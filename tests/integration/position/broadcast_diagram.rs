//! Tests the drawing of a broadcast diagram that a user has typed as send, receive and deliver events.

use consensus_figures::drawing::{Form, Ink};
use consensus_position::diagram::{Picture, draw};
use consensus_position::{Diagram, Effort, Event, Position};
use consensus_views::geometry::{Point, Rect};
use test_support::random_diagrams;

fn texts(picture: &Picture) -> Vec<(&str, Rect)> {
    let shapes = picture.drawing.shapes.iter();
    shapes
        .filter_map(|shape| if let Form::Text(text) = &shape.form { Some((&*text.words, text.area)) } else { None })
        .collect()
}

/// Returns each event with the bounding box of its symbol.
fn events<'a>(diagram: &'a Diagram, picture: &'a Picture) -> impl Iterator<Item = (&'a Event, Rect)> {
    let rows = diagram.nodes.iter().zip(&picture.points);
    rows.flat_map(|(node, points)| {
        node.events.iter().zip(points).map(|(event, at)| (event, Rect::around(*at, 24.0, 24.0)))
    })
}

#[test]
fn random_diagrams_are_legible() {
    let mut impossible = 0;
    for seed in 0..120 {
        let mut diagram = if seed % 3 == 0 { random_diagrams::shuffled(seed) } else { random_diagrams::possible(seed) };
        for event in diagram.nodes.iter_mut().flat_map(|node| &mut node.events) {
            match event {
                Event::Send(name) | Event::Receive(name) | Event::Deliver(name) if name == "b" => {
                    *name = "withdraw-100".into()
                }
                _ => {}
            }
        }
        let answer = consensus_position::answer(&Position::Broadcast(diagram.clone()), Effort::Quick);
        let picture = draw(&diagram, Some(&answer), seed % 2 == 0);
        let boxes = Vec::from_iter(
            texts(&picture).into_iter().chain(events(&diagram, &picture).map(|(_, area)| ("a sign", area))),
        );
        for (index, (label, area)) in boxes.iter().enumerate() {
            assert!(
                Rect::new(0.0, 0.0, picture.width, picture.height).contains(*area),
                "seed {seed}: {label} is cut off"
            );
            let other = boxes[..index].iter().find(|(_, other)| other.meets(*area));
            assert!(other.is_none(), "seed {seed}: {label} covers {other:?}");
        }
        assert!(picture.points.iter().all(|row| row.is_sorted_by(|first, second| first.x < second.x)), "seed {seed}");
        if answer.possible == Some(false) {
            impossible += 1;
            continue;
        }
        for (event, arrival) in events(&diagram, &picture) {
            let (Event::Receive(name) | Event::Deliver(name)) = event else { continue };
            let send = events(&diagram, &picture).find(|(event, _)| **event == Event::Send(name.clone()));
            assert!(send.unwrap().1.x < arrival.x, "seed {seed}: {name} goes back in time");
        }
    }
    assert!(impossible > 5, "{impossible}");
}

#[test]
fn arrows_seldom_pass_through_other_events() {
    let (mut arrows, mut collisions) = (0, 0);
    for diagram in (0..60).map(random_diagrams::possible) {
        let picture = draw(&diagram, None, false);
        let points = picture.points.concat();
        for shape in &picture.drawing.shapes {
            let (Form::Line(from, to), Some(Ink::Command(_))) = (&shape.form, shape.style.stroke.map(|line| line.ink))
            else {
                continue;
            };
            let crossed = points.iter().filter(|at| (at.y - from.y) * (at.y - to.y) < 0.0);
            let distance = |at: &Point| (from.x + (to.x - from.x) * (at.y - from.y) / (to.y - from.y) - at.x).abs();
            arrows += 1;
            collisions += crossed.filter(|at| distance(at) < 7.0).count();
        }
    }
    // Without moving events out of the arrows' way, the rate would be 8%.
    assert!(arrows > 200 && 100 * collisions <= 3 * arrows, "{collisions} of {arrows}");
}

#[test]
fn only_an_answer_adds_marks_and_only_the_option_adds_clocks() {
    let answered = (0..)
        .map(random_diagrams::possible)
        .map(|diagram| (consensus_position::answer(&Position::Broadcast(diagram.clone()), Effort::Quick), diagram));
    for (answer, diagram) in answered.filter(|(answer, _)| !answer.at_fault.is_empty()).take(5) {
        let (question, marked) = (draw(&diagram, None, false), draw(&diagram, Some(&answer), false));
        let rings = |picture: &Picture| {
            let red = picture
                .drawing
                .shapes
                .iter()
                .filter(|shape| shape.style.stroke.is_some_and(|line| line.ink == Ink::Alarm));
            Vec::from_iter(red.filter_map(|shape| if let Form::Circle(at, _) = shape.form { Some(at) } else { None }))
        };
        assert_eq!(question.points, marked.points);
        assert!(rings(&question).is_empty() && !question.description.contains("marked"));
        assert!(answer.at_fault.iter().all(|cell| rings(&marked).contains(&marked.points[cell.row][cell.column])));
        assert_eq!(marked.description.matches("(marked)").count(), answer.at_fault.len());
        let has_clocks = |picture: &Picture| texts(picture).iter().any(|(label, _)| label.starts_with('['));
        assert!(!has_clocks(&marked) && has_clocks(&draw(&diagram, None, true)));
    }
}
