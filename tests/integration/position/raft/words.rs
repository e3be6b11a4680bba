//! Tests the solver's explanations of *positions* (typed Raft logs), and the entries that it highlights. A log is
//! written as the terms of its entries, and a `|` separates the nodes.

use consensus_position::{Answer, Effort, Facts, Position, answer};

fn ask(text: &str) -> Answer {
    answer(&Position::read(text).unwrap(), Effort::Full)
}

fn assert_says(answer: &Answer, excerpt: &str) {
    assert!(answer.why().contains(excerpt), "{excerpt:?} is not in {:?}", answer.why());
}

#[test]
fn an_impossible_position_gets_its_argument_and_its_cells() {
    let cases: [(_, _, &[(usize, usize)]); 10] = [
        ("1 _ 2", "hole at index 2. A leader only appends, and by the consistency check", &[(0, 1)]),
        ("1 4 2", "n0 has term 2 after term 4, at index 3", &[(0, 1), (0, 2)]),
        ("1 3 | 2 3", "term 3 at index 2, but they differ at index 1", &[(0, 0), (0, 1), (1, 0), (1, 1)]),
        ("raft\nn0: 1:x\nn1: 1:y", "different commands (x and y)", &[(0, 0), (1, 0)]),
        ("1 2 | 1 1 2", "Term 2 begins at index 2 in n0, and at index 3 in n1", &[(0, 1), (1, 2)]),
        ("1 | 1 1 | 1\nleader n0 in term 1", "n1 has an entry of term 1 at index 2, which n0 lacks", &[(1, 1)]),
        ("1 | 3 | 1\nn1 in term 2", "n1 has an entry of term 3, although", &[(1, 0)]),
        ("1 | 2 | 3", "No log can hold two of them, so two nodes were more up to date", &[(0, 0), (1, 0), (2, 0)]),
        ("1 2 | 1 2 | 1 3\nleader n2 in term 3", "n0 and n1 refused", &[(0, 1), (1, 1), (2, 1)]),
        ("1 3 6 | 5 | 5 | 1 3 4 | 1 1", "later led term 6 refused", &[(0, 2), (1, 0), (2, 0), (3, 2), (4, 1)]),
    ];
    for (text, excerpt, cells) in cases {
        let answer = ask(text);
        assert_eq!(answer.possible, Some(false), "{text}");
        assert_says(&answer, excerpt);
        assert_eq!(answer.at_fault.iter().map(|cell| (cell.row, cell.column)).collect::<Vec<_>>(), cells, "{text}");
    }
}

#[test]
fn a_verdict_names_the_assumption_that_it_depends_on() {
    let open = ask("1 | 1 | 2");
    assert_eq!(open.possible, Some(true));
    assert_says(&open, "can occur, but only after term 2.");
    assert_says(&open, "If term 2 is the latest, these logs cannot occur. n2 was elected in term 2 with an empty log");
    assert_says(&ask("1 | 1 | 2\nleader n2 in term 2"), "This assumes that term 2 is the latest.");
    assert_says(&ask("1 1 | 1 2"), "cannot occur in a cluster of two.");
    assert!(!ask("1 | 1 1 2 | 1 1").why().contains("latest"));
}

#[test]
fn an_entry_that_all_electable_nodes_have_can_still_be_lost() {
    let answer = ask("1 1 4 | 1 3 | 1 3 | 2 | (empty)");
    assert_eq!(answer.facts, Facts::Raft { electable: Some(vec![0, 1, 2]), safe: Some(0) });
    assert_says(&answer, "cut back n1 to its own entry 2. Then n3 can be elected by n1 and n4");
    assert_says(&ask("1 3 | 1 3 | 1 2"), "Entry 2 (term 2) of n2 can never be committed");
}

#[test]
fn a_safe_entry_without_a_majority_is_neither_chosen_nor_committed() {
    let answer = ask("1 1 | 1");
    assert_eq!(answer.facts, Facts::Raft { electable: Some(vec![0]), safe: Some(2) });
    assert_says(&answer, "Entry 2 is safe, but neither chosen nor committed: no majority has it.");
    assert!(!answer.assumptions.contains("committed"), "{}", answer.assumptions);

    let answer = ask("1 1 | 1 1 | (empty) | (empty)");
    assert_says(&answer, "Entries 1 and 2 are safe, but neither chosen nor committed");
    assert!(!answer.why().contains("Raft paper"));
}

#[test]
fn a_safe_entry_is_chosen_only_if_a_majority_stored_it_in_its_own_term() {
    let certain = "Entries 1 and 2 are chosen, which the Raft paper calls committed: a majority has stored entry 2";
    for text in ["1 2 | 1 2 | 1\nleader n0 in term 2", "1 2 | 1 2 | ?\nleader n0 in term 2"] {
        assert_says(&ask(text), certain);
    }
    // In these positions, n1 may have got entry 2 from the leader of a later term.
    for text in ["1 2 | 1 2 | 1", "1 2 | 1 2 | 1\nleader n0 in term 3"] {
        let answer = ask(text);
        assert_says(&answer, "if a majority stored entry 2 during term 2.");
        assert!(!answer.why().contains(certain), "{text}");
    }
}

#[test]
fn a_loss_that_needs_a_restart_says_so() {
    let logs = "1 | 1 2 | 1 2 | 1 | (empty)";
    assert_says(
        &ask(&format!("{logs}\ndown n0")),
        "As long as n0 stays down, the log up to entry 2 (term 2) cannot be lost",
    );
    assert!(!ask(logs).why().contains("As long as"));
    assert!(!ask(&format!("{logs}\ndown n1")).why().contains("up to entry 2"));
}

#[test]
fn unknown_logs_leave_open_only_what_depends_on_them() {
    let answer = ask("1 2 | 1 2 | 1 2 | ? | ?\nleader n0 in term 2");
    assert_eq!(answer.facts, Facts::Raft { electable: None, safe: Some(2) });
    assert!(answer.remarks[0].proof.is_some());
    let answer = ask("1 2 | 1 | ?");
    assert_eq!(answer.facts, Facts::Raft { electable: None, safe: None });
    assert_eq!(answer.remarks[1].text, "open: it needs the vote of n2");
}

#[test]
fn a_search_that_gives_up_does_not_say_impossible() {
    let hard = Position::read("1 3 | 1 3 6 | 2 | 1 4 4 | 2 | 1 1 5 7 7 | 1 1 5 8").unwrap();
    let answer = answer(&hard, Effort::Quick);
    assert_eq!(answer.possible, None);
    assert!(answer.headline.contains("gave up") && answer.at_fault.is_empty());
}

#[test]
fn a_named_leader_commits_by_its_own_rule_and_repairs_the_others() {
    let answer = ask("1 2 4 | 1 2 | 1 2 | 1 | 1 3\nleader n0 in term 4");
    assert_says(&answer, "n0 cannot advance its commitIndex yet");
    assert_says(&answer, "the leader n0 can overwrite it");
    let repairs: Vec<&str> = answer.details[0].findings.iter().map(|finding| finding.text.as_str()).collect();
    assert_eq!(repairs.len(), 4);
    assert!(
        repairs[3].starts_with("n4: the logs match up to index 1") && repairs[3].contains("deletes entry 2"),
        "{repairs:?}"
    );
    assert_says(&ask("1 2 4 | 1 2 4 | 1\nleader n0 in term 4"), "n0 can commit up to index 3");
}
