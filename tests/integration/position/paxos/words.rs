//! Tests the solver's explanations of classic exam questions on Paxos. A `|` separates the acceptors, and `?` is an
//! unknown state.

use super::{chosen, position};
use consensus_position::*;

/// Asserts the headline and some sentences of an answer, and returns it.
#[track_caller]
fn assert_answer(rows: &str, headline: &str, sentences: &[&str]) -> Answer {
    let answer = answer(&position(rows), Effort::Quick);
    assert_eq!(answer.headline, headline);
    for sentence in sentences {
        assert!(answer.why().contains(sentence), "{}", answer.why());
    }
    answer
}

#[test]
fn a_chosen_value_leaves_room_for_a_late_acceptance_of_another() {
    let answer = assert_answer(
        "accepted 4.2 red | accepted 4.2 red | ?",
        "This state can occur, and red is chosen.",
        &["A new ballot must propose red", "But S3 can still accept another value from an older ballot"],
    );
    assert_eq!(chosen(&answer), Some("red"));
    assert_answer(
        "accepted 4 red | accepted 4 red | promised 4",
        "This state can occur, and red is chosen.",
        &["No other value can ever be chosen, or even be accepted from now on."],
    );
}

#[test]
fn a_majority_across_different_ballots_does_not_choose_a_value() {
    let caveat = "S1 and S2 hold x, but from different ballots (1 and 3).";
    assert_answer(
        "accepted 1 x | accepted 3 x | accepted 2 y",
        "This state can occur, and no value is chosen yet.",
        &[caveat, "With promises from S1 and S3, a new ballot must propose y", "Only x or y can still be chosen."],
    );
    let answer = assert_answer(
        "accepted 1 x | accepted 3 x | promised 2",
        "This state can occur, but it does not show whether a value is chosen.",
        &[
            caveat,
            "x may have been chosen: S2 may have accepted it in ballot 1 too",
            "A new value such as y can be chosen if ballot 2 proposes it with promises from S2 and S3, S3 accepts it late",
        ],
    );
    assert_eq!(chosen(&answer), None);
}

#[test]
fn a_value_can_be_certain_without_a_majority_in_one_ballot() {
    let answer = assert_answer(
        "promised 2, accepted 2 red | promised 3, accepted 1 blue | promised 3, accepted 3 red",
        "This state can occur, and red must have been chosen.",
        &["as S1 and S3 do in ballot 2 of this run", "This depends on the numbers"],
    );
    assert_eq!(chosen(&answer), Some("red"));
}

#[test]
fn an_inferred_ballot_needs_an_unused_number() {
    assert_answer(
        "promised 2 | promised 3, accepted 1 blue | promised 3, accepted 3 red",
        "This state can occur, and no value is chosen yet.",
        &["S3 may have accepted red in ballot 2, although no row shows it."],
    );
    assert_answer(
        "accepted 1 x | accepted 1 x | accepted 2 x | accepted 3 y | promised 3",
        "This state cannot occur: ballot 3 could not have proposed y.",
        &["Ballots 1 and 2 proposed other values", "with room for more ballots, for example between 1 and 2"],
    );
}

#[test]
fn an_impossible_state_gets_an_argument_and_its_cells() {
    let answer = assert_answer(
        "promised 5, accepted 5 red | promised 3 | promised 3",
        "This state cannot occur: no majority has promised ballot 5.",
        &["But S2 and S3 have promised only ballot 3."],
    );
    assert_eq!(answer.at_fault, [(0, 1), (1, 0), (2, 0)].map(|(row, column)| Cell { row, column }));
    assert!(answer.assumptions.ends_with("In a cluster of five, with ? for the other rows, the state can occur."));
    assert_answer("accepted 3 x | accepted 3 y | ?", "This state cannot occur: ballot 3 has two values.", &[]);
    assert_answer(
        "accepted 1 x | accepted 1 x | accepted 7 y",
        "This state cannot occur: ballot 7 could not have proposed y.",
        &["so x is chosen", "which includes S1 or S2", "But S3 has accepted y in ballot 7."],
    );
    assert_answer(
        "accepted 10 x | accepted 20 y | accepted 30 z",
        "This state cannot occur: three acceptors can hold at most two different values.",
        &["But the rows show three values: x, y and z."],
    );
    assert_answer(
        "accepted 10 x | accepted 20 y | accepted 30 z | promised 5 | ?",
        "This state cannot occur: y and z cannot both have been proposed after x.",
        &["both got their promises from S2, S3 and S5, the only other majority"],
    );
}

#[test]
fn a_promise_below_the_accepted_ballot_names_its_assumption() {
    assert_answer(
        "promised 2, accepted 5 red | promised 5 | promised 5",
        "This state can occur if accepting does not raise the promise, and no value is chosen yet.",
        &["S1 has accepted a ballot above its promise."],
    );
}

#[test]
fn majorities_are_grouped_by_their_report_and_crashed_acceptors_do_not_answer() {
    let rows = format!("promised 9, accepted 4 x | promised 9, accepted 6 y{}", "| promised 9".repeat(5));
    let headline = "This state can occur, and no value is chosen yet.";
    let answer = assert_answer(
        &rows,
        headline,
        &[
            "With promises from any majority that includes S2, a new ballot must propose y",
            "With promises from any majority that includes S1, but not S2, a new ballot must propose x",
            "With promises from any majority without S1 or S2, a new ballot may propose any value",
        ],
    );
    assert_eq!(answer.details[0].findings.len(), 35);
    assert_answer(
        "promised 9, accepted 4 x | promised 9, accepted 6 y | promised 9 | down S2",
        headline,
        &["With promises from S1 and S3, a new ballot must propose x", "The value y can be chosen if S2 restarts"],
    );
}
