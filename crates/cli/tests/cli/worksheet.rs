//! Tests `consensus grade --worksheet`, which fills in the points in Moodle's grading worksheet.

use super::*;

const HEADING: &str =
    "\u{feff}Identifier,Full name,ID number,Status,Grade,Maximum Grade,Online text,Last modified (grade)\r\n";

fn homework() -> String {
    repository("tests/integration/engine/learning/cases/goal-for-5s.json")
}

fn solution(path: &str, student: &str) -> String {
    run_ok(&["grade", path, "--solution", "--student", student]).trim().to_owned()
}

/// Returns a worksheet whose rows have these grades and links. The students have the IDs 1001, 1002, ….
fn worksheet(rows: &[(&str, &str)]) -> String {
    let row = |(id, (grade, link)): (u32, &(&str, &str))| {
        let text = format!("\"<p class=\"\"a,b\"\">Mine:</p>\r\n<p>{link}</p>\"");
        let (status, text) = if link.is_empty() { ("No submission", "") } else { ("Submitted", text.as_str()) };
        format!("Participant 7{id},Zoë {id},{id},{status},{grade},10.00,{text},-\r\n")
    };
    HEADING.to_owned() + &(1001..).zip(rows).map(row).collect::<String>()
}

fn fill(path: &str, name: &str, table: &str, more: &[&str]) -> (i32, String, String) {
    outcome(&[&["grade", path, "--submissions", &file(name, table), "--worksheet"], more].concat())
}

#[test]
fn only_the_empty_grades_change_and_a_copy_earns_nothing() {
    let [own, graded, stranger] = ["1001", "1005", "9999"].map(|id| solution(&homework(), id));
    let links = [&own, &own, "", &own[..own.len() - 9], &graded, &stranger];
    let with_grades = |grades: [&str; 6]| worksheet(&grades.into_iter().zip(links).collect::<Vec<_>>());
    let table = with_grades(["", "", "", "", "4.50", ""]);
    let (code, filled, notices) = fill(&homework(), "worksheet.csv", &table, &[]);
    assert_eq!((code, filled), (0, with_grades(["10.00", "0.00", "0.00", "", "4.50", ""])), "{notices}");
    let notice_with = |phrase: &str| notices.lines().find(|line| line.contains(phrase)).unwrap();
    assert!(notice_with("stays empty").contains("1004") && notice_with("stays empty").contains("1006"), "{notices}");
    assert!(notice_with("without a submission").contains("1003"), "{notices}");
    assert!(notice_with("had a grade").contains("1005"), "{notices}");
    let filled = fill(&homework(), "worksheet.csv", &table, &["--points", "2,5"]).1;
    assert_eq!(filled, with_grades(["2.50", "0.00", "0.00", "", "4.50", ""]));
    assert!(
        outcome(&["grade", &homework(), "--submissions", &file("worksheet.csv", &table), "--csv"])
            .1
            .contains(",\"-\",")
    );
}

#[test]
fn a_worksheet_in_another_language_keeps_its_decimal_comma() {
    let link = solution(&homework(), "1001");
    let table = |grade| {
        format!("ID;Matrikelnummer;Bewertung;Bestwertung;Texteingabe online\nTeilnehmer/in7;1001;{grade};12,50;{link}")
    };
    assert_eq!(fill(&homework(), "german.csv", &table(""), &[]).1, table("\"12,50\""));
}

#[test]
fn a_practice_set_earns_the_share_of_its_right_answers() {
    use consensus_teaching::homework::Sheet;
    let set = json!({"version": 1, "id": "week", "title": "Week", "questions": [{"kind": "fifo-deliver", "count": 3}], "pass": 3});
    let path = file("worksheet-set.json", set.to_string());
    let found = consensus_simulation::scenario::link::best(&solution(&path, "1001")).unwrap();
    let mut sheet = Sheet::from_link(&found).unwrap().unwrap();
    sheet.answers[0] = None;
    let link = sheet.link();
    let filled = fill(&path, "worksheet-set.csv", &worksheet(&[("", &link), ("", &link)]), &[]).1;
    assert_eq!(filled, worksheet(&[("6.67", &link), ("0.00", &link)]));
}

#[test]
fn equal_links_without_an_id_are_flagged() {
    let path = challenge("unseat-a-leader");
    let link = solution(&path, "any");
    let notices = fill(&path, "equal.csv", &worksheet(&[("", &link), ("", &link)]), &[]).2;
    assert!(notices.contains("handed in a link that another student has, too"), "{notices}");
}

#[test]
fn a_table_that_cannot_take_points_is_rejected() {
    let link = solution(&homework(), "1001");
    let usual = worksheet(&[("", &link)]);
    for (table, more, message) in [
        (format!("ID,Link\n1001,{link}\n"), &[][..], "no column “Grade”"),
        (format!("Student ID,Max points,Link\n1001,10,{link}\n"), &[], "no column “Grade”"),
        (usual.replace("Maximum Grade", "Scale"), &["--points", "1"], "graded on a scale"),
        (format!("ID,Grade,Link\n1001,,{link}\n"), &[], "names no maximum"),
        (usual.replace("10.00", "1.000E+01"), &[], "the maximum grade “1.000E+01” is no plain number"),
        (usual.clone(), &["--points", "11"], "more than the maximum grade, 10.00"),
        (usual.clone(), &["--points", "=1+1"], "expected a number of points"),
        (worksheet(&[("Good", &link)]), &[], "line 2 has a grade that is no number"),
        (usual.replace(",-\r\n", "\r\n"), &[], "line 2 has another number of cells"),
    ] {
        let (code, filled, error) = fill(&homework(), "refused.csv", &table, more);
        assert!(code == 2 && filled.is_empty() && error.contains(message), "{message}: {error}");
    }
}

#[test]
fn links_to_other_homework_are_rejected_or_flagged() {
    let link = solution(&homework(), "1001");
    let changed = |name: &str, field: &str, value: Value| {
        let mut challenge: Value = serde_json::from_slice(&std::fs::read(homework()).unwrap()).unwrap();
        challenge[field] = value;
        file(name, challenge.to_string())
    };
    let impersonal = solution(&changed("impersonal.json", "personal", json!(false)), "1001");
    let same_scenario = changed("same-scenario.json", "allow", json!(["crash"]));
    for (path, link) in [
        (challenge("unseat-a-leader"), link.clone()),
        (changed("more-instances.json", "personal", json!(199)), link.clone()),
        (homework(), impersonal),
        (same_scenario, format!("https://a.org/?challenge=last-week{link}")),
    ] {
        let (code, filled, error) = fill(&path, "foreign.csv", &worksheet(&[("", &link), ("", "")]), &[]);
        assert!(code == 2 && filled.is_empty() && error.contains("none of the links belongs"), "{path}: {error}");
    }
    let other = solution(&challenge("unseat-a-leader"), "1002");
    let (_, filled, notices) = fill(&homework(), "foreign.csv", &worksheet(&[("", &link), ("", &other)]), &[]);
    assert_eq!(filled, worksheet(&[("10.00", &link), ("0.00", &other)]));
    assert!(notices.lines().any(|line| line.contains("other homework") && line.contains("1002")), "{notices}");
}

#[test]
fn a_submission_without_a_link_is_left_to_the_lecturer() {
    let link = solution(&homework(), "1001");
    let table = |right: &str, absent: &str| {
        format!(
            "ID number,Statut,Grade,Maximum Grade,Online text\n1001,Remis,{right},10,{link}\n\
             1002,Brouillon,,10,<a href=https://short.example/abc>here</a>\n1003,Brouillon,,10,see my file\n\
             1004,Remis - en retard,,10,\n1005,Rien,{absent},10,-\n"
        )
    };
    let (_, filled, notices) = fill(&homework(), "no-link.csv", &table("", ""), &[]);
    assert_eq!(filled, table("10.00", "0.00"));
    assert!(notices.contains("without a submission get 0: “1005”\n"), "{notices}");
}

#[test]
fn the_grades_are_found_below_titles_and_in_other_notations() {
    let link = solution(&homework(), "1001");
    let english = "ID number,Grade,Maximum Grade,Online text";
    for (above, heading, maximum, expected) in [
        ("sep=,\n", english, "10", "10.00"),
        ("Week 5; all groups\n,,,\n", english, "10", "10.00"),
        ("", "IDナンバー,評点,最大評点,オンラインテキスト", "100", "100.00"),
        ("", english, "\"1,000.00\"", "1000.00"),
        ("", english, "\"1.000,00\"", "\"1000,00\""),
        ("", english, "\"1\u{a0}000,00\"", "\"1000,00\""),
    ] {
        let table = |grade: &str| format!("{above}{heading}\n1001,{grade},{maximum},{link}\n");
        let (_, filled, notices) = fill(&homework(), "notations.csv", &table(""), &[]);
        assert_eq!(filled, table(expected), "{notices}");
    }
}
