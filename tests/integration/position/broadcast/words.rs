//! Tests the solver's explanations of typical broadcast diagrams from courses. A `|` separates the processes.

use super::{answer, diagram, orders};
use consensus_position::Cell;

const YES: Option<bool> = Some(true);
const NO: Option<bool> = Some(false);

/// Asserts the verdicts on FIFO, causal and total order, and that the explanation contains all `sentences`.
#[track_caller]
fn check(rows: &str, expected: [Option<bool>; 3], sentences: &[&str]) {
    let answer = answer(&diagram(rows));
    let details = answer.details.iter().flat_map(|detail| &detail.findings);
    let all = details.fold(answer.why(), |all, finding| format!("{all} {}", finding.text));
    assert_eq!(orders(&answer), expected, "{all}");
    for sentence in sentences {
        assert!(all.contains(sentence), "“{sentence}” is not in: {all}");
    }
}

fn at_fault(rows: &str) -> Vec<(usize, usize)> {
    answer(&diagram(rows)).at_fault.iter().map(|&Cell { row, column }| (row, column)).collect()
}

#[test]
fn a_violation_lists_the_causal_chain_and_marks_the_deliveries() {
    let reply = "send a, deliver a | deliver a, send b | deliver b, deliver a";
    let argument = "It is not causal: n1 delivered a before it sent b, so a → b. But n2 delivers b before a.";
    check(reply, [YES, NO, YES], &["It is FIFO and totally ordered, but not causal.", argument]);
    assert_eq!(at_fault(reply), [(2, 0), (2, 1)]);
    check(
        "send a, send b | deliver b, send c | deliver c, deliver a",
        [NO, NO, YES],
        &["n0 sent a before b, and n1 delivered b before it sent c, so a → b → c. But n2 delivers c before a."],
    );
    check(
        "send a, send b | deliver a, deliver b | deliver b, deliver a",
        [NO; 3],
        &["n0 sends a before b, but n2 delivers b before a.", "n1 delivers a before b, but n2 delivers b before a."],
    );
}

#[test]
fn every_early_delivery_is_marked() {
    let late = "deliver d, deliver c, deliver b, deliver a";
    let all = Vec::from_iter([1, 2].into_iter().flat_map(|row| (0..4).map(move |column| (row, column))));
    let marks = at_fault(&format!("send a, send b, send c, send d | {late} | {late}"));
    assert!(all.iter().all(|cell| marks.contains(cell)), "{marks:?}");
}

#[test]
fn an_order_that_holds_lists_its_constraints() {
    check(
        "send a, deliver a, send b, deliver b, deliver c | deliver a, send c, deliver c, deliver b",
        [YES, YES, NO],
        &["n0 sends a before b", "a → c (n1 delivered a before it sent c)", "b and c are concurrent"],
    );
    check("send a | receive a, send b, deliver a | deliver b, deliver a", [YES; 3], &["b does not depend on a"]);
}

#[test]
fn a_verdict_that_depends_on_the_definition_says_so() {
    check(
        "deliver a, deliver b | deliver b, deliver c | deliver c, deliver a",
        [None, None, YES],
        &["It is totally ordered pair by pair;", "n0 delivers a before b", "n2 delivers c before a"],
    );
    check(
        "send a, send b | receive b, receive a, deliver nothing | deliver a, deliver b",
        [YES; 3],
        &["ordered. n1 delivers nothing."],
    );
    check("send a, receive b | send b, receive a", [YES, YES, NO], &["The receives alone agree."]);
    check("send a, deliver b | send b, deliver a", [YES; 3], &["in the deliveries shown", "n1 delivers b before a"]);
    check("send a, send b | deliver a, deliver b | deliver b", [NO, NO, YES], &["A weaker definition", "forbids gaps"]);
    check(
        "send a, send b | deliver a, deliver b | deliver b, deliver a, crash",
        [NO; 3],
        &["Every process that breaks the order crashes", "this breaks uniform total order"],
    );
}

#[test]
fn what_a_course_leaves_out_is_no_violation() {
    check("send a, deliver b | deliver a, send b", [YES; 3], &[]);
    check(
        "send a, deliver b | deliver a, send b, deliver b",
        [YES, NO, YES],
        &["n0 delivers b without having delivered a"],
    );
    check("send a, send b | receive b, receive a", [NO; 3], &["counts as delivered as soon as it is received"]);
    check("deliver a, deliver b | deliver b, deliver a", [None, None, NO], &["only if a and b are concurrent"]);
    check(
        "deliver x, send b | deliver b, deliver x",
        [None, NO, YES],
        &["can occur if the send of x is only left out"],
    );
}

#[test]
fn a_row_without_deliveries_delivers_what_it_receives() {
    let reply = "send question | receive question, send answer | deliver answer, deliver question";
    check(reply, [YES, NO, YES], &["shows no deliveries for n1,", "question → answer"]);
    check("send a, send b | receive b, receive a | deliver a, deliver b", [NO; 3], &[]);
    // Such a row also has its own messages, although another sender shows that delivery.
    check("send a, receive b | deliver a, send b, deliver b", [YES; 3], &[]);
    check("send a | receive a, send b, deliver nothing | deliver b, deliver a", [YES; 3], &["n1 delivers nothing."]);
}

#[test]
fn crashes_gaps_and_duplicates_are_named() {
    let uniform = "Uniform agreement is broken: n0 delivers a before it crashes, but n1 and n2 do not deliver it.";
    check("send a, deliver a, crash | |", [YES; 3], &["Validity holds", "Agreement holds", uniform]);
    check("send a, crash | deliver a |", [YES; 3], &["so is uniform agreement: n1 delivers a, but n2 does not"]);
    check("send a, crash | |", [YES; 3], &["Uniform agreement holds"]);
    check(
        "send a, deliver a | receive a, deliver nothing",
        [YES; 3],
        &["it breaks validity and agreement", "without delivering it"],
    );
    check("send a | deliver a, deliver a", [YES; 3], &["n1 delivers a more than once"]);
}

#[test]
fn an_impossible_diagram_gets_its_reason() {
    for (rows, sentence, cells) in [
        ("deliver a, send a", "n0 delivers a before it sends a", &[(0, 0), (0, 1)][..]),
        ("deliver a | deliver b, send a | receive a, send b", "a → b → a", &[(1, 0), (1, 1), (2, 0), (2, 1)]),
        ("send a | deliver a, receive a", "n1 delivers a before it receives a", &[(1, 0), (1, 1)]),
        ("send a | crash, deliver a", "n1 delivers a after it has crashed", &[(1, 1)]),
        ("send a | send a", "n0 and n1 both send a", &[(0, 0), (1, 0)]),
    ] {
        check(rows, [None; 3], &["This diagram cannot occur.", sentence]);
        assert_eq!(at_fault(rows), cells, "{rows}");
    }
}

#[test]
fn the_details_give_clocks_and_what_is_held_back() {
    check(
        "send a, send b | receive a, receive b, send c | receive c, send d, receive b, receive a | receive b",
        [NO; 3],
        &[
            "c has the clock [2, 1, 0, 0].",
            "n2 would hold back b until a arrives: b is message 2 of n0, so it must follow a.",
            "n2 would hold back c until a arrives: c carries [2, 1, 0, 0], so it must follow a and b.",
            "n3 would hold back b to the end, because a never arrives there",
            "d would carry [0, 0, 1, 0] instead of [2, 1, 1, 0]",
            "n2 would deliver d [0, 0, 1, 0], then a [1, 0, 1, 0], then b [2, 0, 1, 0], then c [2, 1, 1, 0].",
        ],
    );
    check("send a | send b", [YES; 3], &["a has the clock [1, 0]. It is concurrent with b."]);
}
