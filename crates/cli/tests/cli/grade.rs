//! Tests `consensus grade`, which grades one answer to a challenge or a table of answers. An answer is a link to a run,
//! or a *claim* that the challenge is impossible.

use super::*;

/// Returns the link of the reference solution.
fn solution(challenge: &str) -> String {
    let (code, link, _) = outcome(&["grade", challenge, "--solution"]);
    assert_eq!(code, 0);
    link.trim().to_owned()
}

/// Grades `table`, after replacing `LINK` by a solution. Tests run in parallel, so each needs its own file `name`.
fn grade_class(name: &str, table: &str, options: &[&str]) -> (i32, String, String) {
    let path = challenge("unseat-a-leader");
    let class = file(name, table.replace("LINK", &solution(&path)));
    outcome(&[&["grade", &path, "--submissions", &class], options].concat())
}

#[test]
fn a_grade_is_json_and_an_exit_code() {
    let path = challenge("unseat-a-leader");
    let (code, grade, _) = outcome(&["grade", &path, &solution(&path)]);
    let grade: Value = serde_json::from_str(&grade).expect("JSON");
    assert_eq!((code, &grade["met"], &grade["reasons"]), (0, &Value::Bool(true), &Value::Array(Vec::new())));
    let (code, grade, _) = outcome(&["grade", &path, &solution(&challenge("one-slow-node"))]);
    let grade: Value = serde_json::from_str(&grade).expect("JSON");
    assert_eq!((code, &grade["met"]), (3, &Value::Bool(false)));
    assert_eq!(
        grade["reasons"][0]["sentence"],
        "The run does not belong to the challenge “Unseat a leader”: the field “protocol” differs."
    );
    let (code, output, error) = outcome(&["grade", &path, "#v2.damaged"]);
    assert_eq!((code, output.as_str()), (2, ""));
    assert!(error.starts_with("the link is damaged"), "{error}");
}

#[test]
fn a_claim_is_graded_like_a_link() {
    let impossible = challenge("two-orders-through-a-sequencer");
    assert_eq!(solution(&impossible), "impossible");
    assert_eq!(outcome(&["grade", &impossible, "impossible"]).0, 0);
    assert_eq!(outcome(&["grade", &challenge("unseat-a-leader"), "impossible"]).0, 3);
}

#[test]
fn a_class_of_two_hundred_becomes_a_table() {
    let path = challenge("unseat-a-leader");
    let (right, wrong) = (solution(&path), solution(&challenge("one-slow-node")));
    let lines = (0..100).map(|number| format!("Ada {number}\t{right}\n{wrong}\n"));
    let class = file("class.txt", lines.collect::<String>() + "Grace\t\n");
    let (code, table, error) = outcome(&["grade", &path, "--submissions", &class]);
    assert_eq!((code, error.as_str()), (0, ""));
    let rows: Vec<&str> = table.lines().collect();
    assert_eq!(rows[0], "name      met  interventions  reason");
    assert!(rows[1].starts_with("Ada 0     yes              1  (the same moves as “Ada 1”, "), "{}", rows[1]);
    assert_eq!(
        rows[2],
        "line 2    no               0  The run does not belong to the challenge “Unseat a leader”: the field “protocol” differs."
    );
    assert!(rows[201].starts_with("Grace     no               -  there is no link to a run"), "{}", rows[201]);
    assert_eq!(rows[202], "100 of 201 met");
}

/// Grades one class in three export formats.
#[test]
fn a_table_from_a_spreadsheet_is_read() {
    let path = challenge("unseat-a-leader");
    let link = solution(&path);
    for rows in [
        format!("Name,Link\r\n\"Lovelace, Ada\",{link}\r\nGrace,\r\n"),
        format!("Name;Link\n\"Lovelace, Ada\";\"https://example.org/{link}\"\n\nGrace;\n"),
        format!("Link\tName\n{link}\tLovelace, Ada\n\tGrace\n"),
    ] {
        let class = file("exported.csv", &rows);
        let (code, table, error) = outcome(&["grade", &path, "--submissions", &class]);
        assert_eq!((code, error.contains("the first line is taken for a heading")), (0, true), "{error}");
        let rows: Vec<&str> = table.lines().skip(1).collect();
        let expected = [
            "Lovelace, Ada  yes              1",
            "Grace          no               -  there is no link to a run",
            "1 of 2 met",
        ];
        assert_eq!(rows, expected);
    }
}

#[test]
fn a_first_student_without_a_link_is_not_a_heading() {
    let (_, table, error) = grade_class("no-link.csv", "Ada;ada@example.org;\nGrace;grace@example.org;LINK\n", &[]);
    let rows: Vec<&str> = table.lines().skip(1).collect();
    assert_eq!(rows[0], "Ada    no               -  there is no link to a run", "{error}");
    assert_eq!(rows[1..], ["Grace  yes              1", "1 of 2 met"]);
}

#[test]
fn an_address_alone_is_a_name() {
    let (_, table, error) = grade_class("addresses.csv", "ada@example.org;LINK\n", &[]);
    assert!(table.contains("ada@example.org  yes"), "{table}{error}");
}

#[test]
fn an_address_without_a_run_is_not_a_heading() {
    let class = "Ada,https://example.org/?challenge=unseat\nGrace,LINK\n";
    let (_, table, error) = grade_class("no-run.csv", class, &[]);
    assert!(table.contains("Ada    unreadable              -  the address has no run in it"), "{table}{error}");
    assert!(table.ends_with("1 of 2 met, 1 unreadable\n"), "{table}{error}");

    let (code, rows, _) = grade_class("no-run.csv", class, &["--json"]);
    let rows: Value = serde_json::from_str(&rows).expect("JSON");
    let met = |row: usize| (rows[row]["name"].as_str().expect("a name"), &rows[row]["met"]);
    assert_eq!((code, met(0), met(1)), (0, ("Ada", &Value::Bool(false)), ("Grace", &Value::Bool(true))));
    assert_eq!(rows[0]["reasons"][0]["sentence"], "the address has no run in it");
    assert_eq!((&rows[0]["status"], &rows[1]["status"]), (&json!("unreadable"), &json!("met")));
}

#[test]
fn a_name_can_hold_a_number_sign() {
    let (_, table, error) = grade_class("groups.csv", "Group #3,LINK\n", &[]);
    assert!(table.contains("Group #3") && table.contains("1 of 1 met"), "{table}{error}");
}

#[test]
fn student_input_cannot_control_the_terminal() {
    let (code, marks, notices) = grade_class("controls.csv", "# \u{202e}remark\nA\u{202e}da,LINK\n", &[]);
    assert_eq!(code, 0);
    assert!(marks.contains(r"A\u202eda  yes") && notices.contains(r"# \u202eremark"), "{marks:?} {notices:?}");
}

#[test]
fn a_node_distinguishes_two_runs_by_the_contents_of_messages_and_requests() {
    for (node, twin_value, difference) in
        [(1, "blue", None), (1, "red", Some("Accept")), (0, "red", Some("the command"))]
    {
        let propose = |at_ms, value| json!([{"at_ms": at_ms, "do": "propose", "node": 0, "value": value}]);
        let mut challenge = json!({
            "version": 1, "id": "twin", "title": "Twin", "mission": "Decide blue.", "hints": ["One.", "Two."], "after": "Done.",
            "scenario": {
                "version": 1, "protocol": "paxos", "nodes": 3, "network": {"model": "partially-synchronous"},
                "stop": {"at_ms": 2000}, "opens_at_ms": 100,
            },
            "allow": ["propose"], "keep": ["reliable links"], "goal": {"node": 1, "decided": "blue"},
            "solution": propose(100, "blue"),
        });
        let answer = run_ok(&["grade", &file("plain.json", challenge.to_string()), "--solution"]);
        // Leave out the version of the task, which the twin changes.
        let answer = answer.trim().split('&').next().unwrap();
        challenge["twin"] = json!({"node": node, "script": propose(0, twin_value)});
        let (code, output, errors) = outcome(&["grade", &file("twin.json", challenge.to_string()), answer]);
        assert_eq!(code, if difference.is_some() { 3 } else { 0 }, "{output}{errors}");
        if let Some(subject) = difference {
            assert!(output.contains(subject) && output.contains("blue here and red there"), "{output}");
        }
    }
}
