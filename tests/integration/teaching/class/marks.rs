//! Tests the marking of a table of student submissions: detecting which challenge they answer, grading claims that it
//! is impossible, adding notes, and exporting the marks as CSV.

use super::tables::{marks, table};
use consensus_engine::learning::Grade;
use consensus_engine::learning::claim::ClaimVerdict;
use consensus_teaching::class::{self, Status, Table};
use std::rc::Rc;
use test_support::user_files::{case, challenge, solution};

fn likely_challenge_ids(table: &Table, ids: &[&str]) -> Vec<String> {
    let challenges: Vec<_> = ids.iter().map(|id| Rc::new(challenge(id))).collect();
    class::likely_challenges(challenges.iter(), &table.rows).iter().map(|challenge| challenge.id.clone()).collect()
}

#[test]
fn a_link_counts_for_the_challenge_that_it_names() {
    let shared = Table::read(&case("page-shared-scenario.csv")).unwrap();
    assert_eq!(likely_challenge_ids(&shared, &["unseat-a-leader", "nobody-leads"]), ["nobody-leads"]);
    assert!(class::mark_all(&challenge("nobody-leads"), &shared.rows, 1).all(|mark| mark.status == Status::Met));
    assert_eq!(marks(&shared)[0].notes, ["the link names the challenge nobody-leads"]);

    let both = ["twenty-ballots-no-decision", "both-still-possible"];
    let named = table(&format!("Ada,?challenge=both-still-possible{}", solution(both[1])));
    assert_eq!(likely_challenge_ids(&named, &both), [both[1]]);
}

#[test]
fn links_without_a_name_leave_the_choice_open() {
    let both = ["unseat-a-leader", "nobody-leads"];
    assert_eq!(likely_challenge_ids(&table(&solution("nobody-leads")), &both), both);
    assert_eq!(likely_challenge_ids(&table(&solution("one-slow-node")), &both), [""; 0]);
}

#[test]
fn one_stray_link_does_not_choose_the_challenge() {
    let table = Table::read(&case("page-one-stray-link.csv")).unwrap();
    assert_eq!(likely_challenge_ids(&table, &["answer-before-question", "unseat-a-leader"]), ["unseat-a-leader"]);
}

#[test]
fn a_claim_counts_however_it_is_written() {
    let challenge = challenge("elected-without-the-write");
    let statuses = |table: &Table, claim: Grade| -> Vec<Status> {
        table.rows.iter().map(|row| class::mark(&challenge, row, || Ok(claim.clone())).status).collect()
    };
    let passing_grade = Grade { met: true, reasons: Vec::new(), interventions: 0 };
    let claims = Table::read(&case("claims.csv")).unwrap();
    assert_eq!(statuses(&claims, passing_grade.clone()), [Status::Met; 3]);
    let list = table("Ada Lovelace: impossible\nGrace IMPOSSIBLE!\nAlan says it is not impossible\nEd,impossible?");
    assert_eq!(statuses(&list, passing_grade), [Status::Met, Status::Met, Status::Missing, Status::Missing]);
    assert_eq!(statuses(&claims, ClaimVerdict::failed("It crashed.").into()), [Status::Inconclusive; 3]);
}

#[test]
fn a_comment_beside_a_link_is_not_a_claim() {
    let table = table("Name,Difficulty,Link\nAda,impossible,LINK");
    assert_eq!((table.has_claims(), marks(&table)[0].status), (false, Status::Met));
}

#[test]
fn a_mark_has_notes_on_another_engine_and_on_several_links() {
    let notes = |file, row: usize| marks(&Table::read(&case(file)).unwrap())[row].notes.join("; ");
    assert!(notes("other-engine.csv", 0).starts_with("this link was made by engine "));
    assert_eq!(notes("two-links.csv", 0), "");
    assert_eq!(notes("two-links.csv", 1), "the row has 2 links; link 2 is marked");
}

fn exported(table: &Table) -> Vec<String> {
    let csv = class::to_csv(table, &marks(table));
    csv.strip_prefix('\u{feff}').expect("a byte order mark").split_terminator("\r\n").map(str::to_owned).collect()
}

#[test]
fn exported_marks_keep_the_columns_of_the_table() {
    let table = table("ID;Link;Name;E-mail\n007;LINK;Ada \"A\";ada@example.org\n008;#v2.cut;Grace");
    let expected = [
        r#""ID";"Name";"E-mail";"Solved";"Why not";"Notes""#,
        r#""007";"Ada ""A""";"ada@example.org";"yes";"";"""#,
        r#""008";"Grace";"";"unreadable";"the link is damaged: some of it is missing or changed";"""#,
    ];
    assert_eq!(exported(&table), expected);
}

#[test]
fn a_row_that_needs_a_decision_is_exported_as_undecided() {
    let table = table("Name,Link\nAda,LINK\nGrace,");
    let mut marks = marks(&table);
    marks[0].flag(class::Flag::Late, "late");
    marks[1].flag(class::Flag::Extension, "extension");
    let csv = class::to_csv(&table, &marks);
    assert!(csv.contains(r#""Ada","undecided""#) && csv.contains(r#""Grace","undecided""#), "{csv}");
}

#[test]
fn exported_cells_escape_spreadsheet_formulas() {
    let formula = Table::read(&case("page-formula.csv")).unwrap();
    assert_eq!(exported(&formula)[1..], [r#""'=1+1","yes","","""#, r#""José","yes","","""#]);
    let rows = exported(&table("Name,=A1,Link\n+1,-1,LINK\n@SUM(A1), =2,LINK"));
    for (row, start) in rows.iter().zip([r#""Name","'=A1""#, r#""'+1","'-1""#, r#""'@SUM(A1)","'=2""#]) {
        assert!(row.starts_with(start), "{row}");
    }
}
