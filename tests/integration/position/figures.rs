//! Tests the figures of a *position*, a cluster state typed as text. They must be legible at the maximum size, mark the
//! cells that the answer names, and never reveal the answer in a question.

use consensus_position::figure::{Sheet, Shows, sheet};
use consensus_position::*;
use consensus_views::geometry::Rect;
use test_support::figures::{assert_fits, assert_plain, placed, svg_text};

const ALL: [Shows; 3] = [Shows::Question, Shows::Answer, Shows::Storyboard];
const LOGS: &str = "n0: 1 1 2 3\nn1: 1 _ 2\nn2: ?\nn3: 1 1 2 2 2\nn4:\nleader n0 in term 4\ndown n3";
const ACCEPTORS: &str =
    "paxos\nn0: promised 5, accepted 3 red\nn1: promised 5\nn2: ?\nn3: accepted 4 blue\nn4:\ndown n1";
const DIAGRAM: &str =
    "broadcast\nn0: send a, deliver a, deliver b\nn1: deliver a, send b, deliver b\nn2: receive b, deliver b, crash";

fn read(text: &str) -> Position {
    Position::read(text).unwrap()
}

fn finding(text: &str) -> Finding {
    Finding { text: text.to_owned(), ..Finding::default() }
}

/// Returns an answer with every part, and with a panel for each of `states`.
fn answer_with(states: &[Position]) -> Answer {
    let panel = |(index, state): (usize, &Position)| Panel {
        title: format!("n{} leads term {}", index % 3, index + 1),
        caption: "n1 and n2 vote for it. It writes three entries, and the first one reaches n1.".to_owned(),
        leader: Some(index % 3),
        state: state.clone(),
    };
    Answer {
        possible: Some(true),
        headline: "The verdict is that three nodes can be elected.".to_owned(),
        findings: vec![finding(
            "The argument is that entries 1 to 3 are on a majority, so every later leader has them.",
        )],
        remarks: vec![finding("can be elected: n0, n1, n2, n3, n4 and n5 vote for it"); 7],
        details: vec![Detail { title: "The details".to_owned(), findings: vec![finding("They are one click away.")] }],
        at_fault: vec![Cell { row: 1, column: 1 }],
        at_risk: vec![Cell { row: 0, column: 3 }, Cell { row: 3, column: 3 }],
        assumptions: "The assumptions are those of the paper.".to_owned(),
        witness: Some(Run { scenario: String::new(), panels: states.iter().enumerate().map(panel).collect() }),
        facts: Facts::Paxos { chosen: None },
    }
}

/// Returns a position with the maximum number of nodes and the longest logs, whose terms start at `first`. `step`
/// shifts the indices at which the term changes.
fn largest(first: Term, step: usize, name: &str, command: Option<&str>) -> Position {
    let server = |row: usize| {
        let term = |index: usize| first + ((index + row + step) / 4) as Term;
        let entry = |index| Some(Entry { term: term(index), command: command.map(str::to_owned) });
        let log = (0..MAX_ENTRIES - (row * step) % 5).map(entry).collect();
        Server { name: format!("{name}{row}"), log: Some(log), term: Some(first + 8), down: row % 4 == 1 }
    };
    let leader = Some(Leader { node: 1, term: Some(first + 8) });
    Position::Raft(Logs { nodes: (0..MAX_NODES).map(server).collect(), leader, latest_term: Some(first + 8) })
}

fn assert_legible(sheet: &Sheet, case: &str) {
    let (document, svg) = (sheet.document(), sheet.svg());
    if let Ok(folder) = std::env::var("FIGURES") {
        std::fs::write(format!("{folder}/{case}.svg"), &svg).unwrap();
    }
    assert_plain(&svg);
    let paper = Rect::new(0.0, 0.0, document.width.into(), document.height.into());
    let (texts, _) = placed(&document.drawing.shapes);
    for (index, text) in texts.iter().enumerate() {
        assert!(text.size >= 11.0 && paper.contains(text.area), "{case}: {text:?}");
        assert_eq!(texts[..index].iter().find(|other| other.area.meets(text.area)), None, "{case}: {text:?}");
    }
}

#[test]
fn no_text_covers_another_or_leaves_the_sheet() {
    let wide = "W".repeat(MAX_WORD);
    let dozen = |first, name, command| (0..12).map(|step| largest(first, step, name, command)).collect();
    let cases: [(&str, Vec<Position>); 8] = [
        ("logs", ["n0: 1\nn1: 1\nn2: 1 1\nn3:\nn4: 1", LOGS].map(read).to_vec()),
        ("empty", vec![read("raft\nn0:")]),
        ("acceptors", ["paxos\nn0: promised 3\nn1:\nn2:\nn3:\nn4:", ACCEPTORS].map(read).to_vec()),
        ("diagram", vec![read(DIAGRAM)]),
        ("largest", dozen(1, "S", None)),
        ("high", dozen(90, "follower", None)),
        ("commands", dozen(1, "n", Some("x←1"))),
        ("long", dozen(1, &wide[1..], Some(&wide))),
    ];
    for (name, states) in cases {
        let position = states.last().unwrap();
        let answer = answer_with(if name == "diagram" { &[] } else { &states });
        for (shows, slide) in ALL.into_iter().flat_map(|shows| [(shows, false), (shows, true)]) {
            let (sheet, case) = (sheet(position, &answer, shows, slide), format!("{name}-{shows:?}-{slide}"));
            assert_legible(&sheet, &case);
            if slide {
                assert_fits(sheet.document(), sheet.advice(), &case);
            } else if name == "long" {
                assert!(sheet.advice()[0].contains("as wide as a page"), "{case}");
            } else if name != "commands" {
                assert_eq!(sheet.document().width, 700, "{case}");
            }
        }
    }
}

#[test]
fn real_answers_are_legible_on_paper_and_on_a_slide() {
    let cases = [
        ("possible", "S1: 1 1 2 3\nS2: 1 1 2\nS3: 1 1\nS4: 1 1 2 2 2\nS5: 1"),
        (
            "seven",
            "(a) 1 1 3 3 5 5 5 6\n(b) 1 1 3 3 5 5 5\n(c) 1 1 3 3 5 5 5 6 6 6 6 6\n(d) 1 1 2 2 2\n(e) 1 1 3 3 4 4\n(f) 1 1 3 3 5\n(g) 1",
        ),
        ("impossible", "S1: 1\nS2: 2\nS3: 3"),
        ("chosen", "paxos\nA: promised 5, accepted 3 red\nB: promised 5, accepted 5 blue\nC: promised 5"),
        ("causal", DIAGRAM),
    ];
    for (name, position) in cases.map(|(name, text)| (name, read(text))) {
        let answer = answer(&position, Effort::Quick);
        for shows in ALL.into_iter().filter(|shows| shows.is_offered(&answer)) {
            for slide in [false, true] {
                let (sheet, case) = (sheet(&position, &answer, shows, slide), format!("{name}-{shows:?}-{slide}"));
                assert_legible(&sheet, &case);
                if slide {
                    assert_fits(sheet.document(), sheet.advice(), &case);
                }
            }
        }
    }
}

#[test]
fn a_question_is_the_same_whatever_the_answer() {
    for position in [LOGS, ACCEPTORS, DIAGRAM].map(read) {
        let one = answer_with(std::slice::from_ref(&position));
        let other = Answer {
            possible: Some(false),
            headline: String::new(),
            findings: Vec::new(),
            remarks: Vec::new(),
            details: Vec::new(),
            at_fault: Vec::new(),
            at_risk: Vec::new(),
            assumptions: String::new(),
            witness: None,
            facts: Facts::Raft { electable: None, safe: None },
        };
        for slide in [false, true] {
            let [one, other] = [&one, &other].map(|answer| sheet(&position, answer, Shows::Question, slide));
            assert_eq!((one.svg(), one.advice()), (other.svg(), other.advice()));
        }
    }
}

#[test]
fn a_question_shows_all_that_was_given() {
    for slide in [false, true] {
        let question = |position: &Position| sheet(position, &answer_with(&[]), Shows::Question, slide);
        let logs = question(&read(LOGS));
        assert_eq!(logs.advice(), [""; 0]);
        for part in
            ["five nodes", "1. Can", "leader of term 4", "crashed", "unknown log", "empty log", "no entry", "no-ops"]
        {
            assert!(svg_text(&logs.svg()).contains(part) && logs.alt().contains(part), "{part}: {}", logs.alt());
        }
        let acceptors = question(&read(ACCEPTORS));
        assert!(acceptors.alt().contains("n0: promised 5, accepted (3, red). n1, crashed: "), "{}", acceptors.alt());
        let terms = svg_text(&question(&largest(1, 0, "S", None)).svg());
        assert!(terms.contains("S0 9 1 1 1 1 2") && terms.contains("highest current term of any node is 9"), "{terms}");
    }
}

#[test]
fn an_answer_has_its_marks_and_all_its_words() {
    let figure = sheet(&read(LOGS), &answer_with(&[]), Shows::Answer, false);
    for part in ["The verdict", "The argument", "can be elected:", "one click away", "The assumptions", "at fault"] {
        assert!(svg_text(&figure.svg()).contains(part) && figure.alt().contains(part), "{part}");
    }
    assert!(
        figure.alt().contains("1, 1, 2, 3 (can still be lost).") && figure.alt().contains("no entry (at fault), 2")
    );
    // Each mark is also in the key.
    let count = |line: &str| figure.svg().matches(line).count();
    assert_eq!([count(r#"stroke-dasharray="5 3""#), count(r#"stroke-width="3.0""#)], [3, 2]);
}

#[test]
fn a_long_argument_fits_a_slide() {
    let mut answer = answer_with(&[]);
    answer.findings = vec![finding(&"This is a step of the argument. ".repeat(5)); 3];
    for position in [LOGS, ACCEPTORS, DIAGRAM].map(read) {
        let slide = sheet(&position, &answer, Shows::Answer, true);
        assert_eq!(svg_text(&slide.svg()).matches("a step of the argument").count(), 15);
        assert!(!slide.advice().concat().contains("smallest type"), "{position}");
    }
}

#[test]
fn a_slide_says_what_it_leaves_out() {
    let mut answer = answer_with(&[]);
    answer.details[0].findings = vec![finding("They are one click away."); 100];
    let slide = sheet(&read(LOGS), &answer, Shows::Storyboard, true);
    assert!(svg_text(&slide.svg()).contains("The assumptions") && !slide.alt().contains("one click away"));
    let is_reported =
        matches!(slide.advice(), [details, run] if details.contains("“The details”") && run.contains("no run"));
    assert!(is_reported, "{:?}", slide.advice());
}

#[test]
fn a_panel_marks_what_has_changed() {
    let states = ["n0: 1 1 1\nn1: 1\nn2: 1", "n0: 1 2\nn1: 1 2\nn2: 1"].map(read);
    let board = sheet(&states[1], &answer_with(&states), Shows::Storyboard, false);
    let (first, second) = board.alt().split_once("(b) n1 leads term 2").unwrap();
    assert!(first.contains("(a) n0 leads term 1") && !first.contains("new in"), "{first}");
    assert!(second.contains("1, 2 (the earlier one is gone). n1") && second.contains("1, 2 (new in this panel). n2"));
    // Two crosses and a corner, and one of each in the key.
    assert_eq!(board.svg().matches("<path").count(), 5);
}

#[test]
fn panels_have_numbers_if_the_rows_have_letters() {
    let states = [read("(a) 1\n(b) 1\n(c) 1")];
    let board = sheet(&states[0], &answer_with(&states), Shows::Storyboard, false);
    assert!(svg_text(&board.svg()).contains("1. n0 leads term 1"), "{}", board.alt());
}

#[test]
fn user_input_is_escaped() {
    let states = [largest(1, 0, "<b>&\u{1}", Some("</text><script>"))];
    for shows in ALL {
        let svg = sheet(&states[0], &answer_with(&states), shows, false).svg();
        assert_plain(&svg);
        assert!(svg_text(&svg).contains("<b>& 0") && svg_text(&svg).contains("</text><script>"));
    }
}
