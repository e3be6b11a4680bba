//! Tests how `consensus grade` detects the ID, name and answer columns in a table of submissions.

use super::*;
use std::sync::LazyLock;

/// Returns the path of a fixture: a table in a learning platform's export format, or its challenge.
fn fixture(name: &str) -> String {
    repository(&format!("crates/cli/tests/cli/classes/{name}"))
}

fn rows(arguments: &[&str]) -> (Vec<Value>, String) {
    let (code, rows, notices) = outcome(&[&["grade"], arguments, &["--json"]].concat());
    assert_eq!(code, 0, "{notices}");
    (serde_json::from_str(&rows).unwrap(), notices)
}

/// Returns the rows as "name: status; name: status".
fn summary(rows: &[Value]) -> String {
    let row = |row: &Value| format!("{}: {}", row["name"].as_str().unwrap(), row["status"].as_str().unwrap());
    rows.iter().map(row).collect::<Vec<_>>().join("; ")
}

/// Writes a table of submissions, and returns the arguments that grade it. `RIGHT` and `WRONG` are replaced by links to
/// the challenge, `OTHER` by a link to another challenge, and `{ID}` by that student's personal solution.
fn class(table: &str) -> [String; 3] {
    static LINKS: LazyLock<[String; 3]> = LazyLock::new(|| {
        let wrong = consensus_engine::learning::Challenge::from_json(
            &std::fs::read_to_string(fixture("challenge.json")).unwrap(),
        );
        let wrong =
            consensus_simulation::scenario::link::try_encode(&wrong.unwrap().open().unwrap().recording()).unwrap();
        let solution = |path: String| run_ok(&["grade", &path, "--solution"]).trim().to_owned();
        [solution(fixture("challenge.json")), wrong, solution(challenge("one-slow-node"))]
    });
    let path = fixture(if table.contains('{') { "challenge-personal.json" } else { "challenge.json" });
    let personal = |part: &str| match part.split_once('}') {
        Some((id, rest)) => run_ok(&["grade", &path, "--solution", "--student", id]).trim().to_owned() + rest,
        None => part.to_owned(),
    };
    let text = table.replace("RIGHT", &LINKS[0]).replace("WRONG", &LINKS[1]).replace("OTHER", &LINKS[2]);
    let name = table.bytes().fold(0, |hash, byte| consensus_protocols::fingerprint::scramble(hash ^ u64::from(byte)));
    let text: String = text.split('{').map(personal).collect();
    [path.clone(), "--submissions".to_owned(), file(&format!("columns-{name}.csv"), text)]
}

fn graded_rows(table: &str, options: &[&str]) -> Vec<Value> {
    rows(&[&class(table).each_ref().map(String::as_str), options].concat()).0
}

fn statuses(table: &str, options: &[&str]) -> String {
    graded_rows(table, options).iter().map(|row| row["status"].as_str().unwrap()).collect::<Vec<_>>().join(" ")
}

fn rejection(table: &str, options: &[&str]) -> String {
    let message = run_err(&[&["grade"][..], &class(table).each_ref().map(String::as_str), options].concat());
    message.split_once(".csv: ").unwrap().1.to_owned()
}

#[test]
fn exports_of_platforms_are_marked_for_the_right_students() {
    for (table, challenge, expected, columns) in [
        (
            "right-answer-column.csv",
            "challenge.json",
            "Okafor, Mira: met; Lindqvist, Jonas: not-met; Nguyễn, Thu Hà: missing",
            "“Response 1” for the answer",
        ),
        (
            "partner-column.csv",
            "challenge-personal.json",
            "Mira Okafor: met; Jonas Lindqvist: not-met; Thu Hà Nguyễn: met; Pavel Brandt: met",
            "“Please enter your student ID” for the ID; “Name” for the name; “Link” for the answer",
        ),
        (
            "link-in-heading.csv",
            "challenge.json",
            "Mira Okafor, 5100, 4711001: met; Jonas Lindqvist, 5101, 4711002: not-met; Thu Hà Nguyễn, 5102, 4711003: missing",
            "“88231: Open https://course.example.org/playground/…” for the answer",
        ),
        (
            "anonymous-form.csv",
            "challenge.json",
            "Mira Okafor: met; Jonas Lindqvist: met",
            "“Student number (7 digits)” for the ID; “Please enter your full name” for the name",
        ),
        (
            "second-attempt.csv",
            "challenge-personal.json",
            "Mira Okafor: met; Jonas Lindqvist: met; Mira Okafor: met",
            "“Email” for the ID",
        ),
    ] {
        let (rows, notices) = rows(&[&fixture(challenge), "--submissions", &fixture(table)]);
        assert_eq!(summary(&rows), expected, "{table}");
        assert!(notices.contains(columns), "{notices}");
        assert!(table != "second-attempt.csv" || rows.iter().all(|row| row["notes"] == json!([])), "{rows:?}");
    }
}

#[test]
fn an_export_keeps_every_cell_in_its_column() {
    let exported = |table: &str| -> Vec<Vec<String>> {
        let (_, csv, _) = outcome(&["grade", &fixture("challenge.json"), "--submissions", table, "--csv"]);
        let cells = |line: &str| line.trim_matches(['\u{feff}', '"']).split("\",\"").map(str::to_owned).collect();
        csv.lines().map(cells).collect()
    };
    let column = |rows: &[Vec<String>], index: usize| rows.iter().map(|row| row[index].clone()).collect::<Vec<_>>();
    assert_eq!(column(&exported(&fixture("export-shifts.csv")), 2), ["Column 4", "late", "ill"]);
    let comments = column(&exported(&fixture("export-drops-comments.csv")), 1);
    assert_eq!([&comments[0], &comments[1], &comments[3]], ["Comment", "late", "was ill"]);
    assert!(comments[2].starts_with("first try: https://course.example.org/playground/#v2."), "{}", comments[2]);
    let rows = exported(&class("Name,Link,Site\nAda,RIGHT,https://a.org\nBob,was ill,")[2]);
    assert_eq!((&rows[1][2][..], &rows[2][1][..]), ("https://a.org", "was ill"));
    assert_eq!(
        column(&exported(&class("Ada,RIGHT,,late\nBob,,b,ill\nEve,impossible,,")[2]), 2)[1..],
        ["late", "ill", ""]
    );
}

#[test]
fn only_the_students_own_link_is_the_answer() {
    let rows = "\nAda,RIGHT,RIGHT\nBob,WRONG,RIGHT\nEve,-,RIGHT";
    for heading in [
        "Name,Antwort 1,Richtige Antwort 1",
        "Nom,Réponse 1,Bonne réponse 1",
        "Name,Your link,Model solution",
        "Name,Response,Solution",
        "Name,Online text,Feedback comments",
        "Name,Link,Link of your partner",
        "Name,Response 1,Question 1",
        "Nimi,Vastaus,Ratkaisu",
    ] {
        assert_eq!(statuses(&format!("{heading}{rows}"), &[]), "met not-met missing", "{heading}");
    }
    for (table, expected) in [
        ("Nimi,Oikea vastaus,Vastaus\nAda,RIGHT,WRONG", "not-met"),
        ("Nimi,Vastaus,Ratkaisu\nAda,RIGHT,RIGHT\nBob,WRONG,RIGHT\nEve,-,RIGHT\nMo,,", "met not-met missing missing"),
        ("Imię,Ocena,Link\nAda,7.00,RIGHT\nŚrednia ogólna,7.00,", "met"),
        ("Name,Grade,Link\nAda,7.00,RIGHT\nOverall average,7.00,", "met"),
        ("Name,Response 1,Right answer 1\nAda,-,RIGHT\nBob,-,RIGHT", "missing missing"),
        ("Name,Paste the correct link\nAda,RIGHT\nBob,WRONG", "met not-met"),
        ("Name,Solution\nAda,RIGHT\nBob,WRONG", "met not-met"),
        ("Name,Question 1\nAda,RIGHT\nBob,RIGHT\nEve,RIGHT", "met met met"),
        ("Name,Response 1,Response 2\nAda,OTHER,RIGHT\nBob,OTHER,WRONG", "met not-met"),
        ("Name,Link (Monday),Link (Friday)\nAda,RIGHT,\nBob,,RIGHT", "met met"),
        ("Name,Link,Comment\nLovelace, Ada,RIGHT,late\nBob,WRONG,", "met not-met"),
        ("Name,Difficulty,Link\nAda,impossible,RIGHT\nBob,impossible,", "met missing"),
    ] {
        assert_eq!(statuses(table, &[]), expected, "{table}");
    }
    let rows = graded_rows("Name,Link,Comment\nAda,RIGHT,\nBob,,see RIGHT", &[]);
    assert_eq!(
        (&rows[1]["status"], &rows[1]["notes"]),
        (&json!("missing"), &json!(["the link in “Comment” is not marked"]))
    );
}

#[test]
fn a_link_in_the_feedback_is_not_an_answer() {
    for heading in [
        "Task 1,Feedback - Task 1",
        "Aufgabe 1,Feedback – Aufgabe 1",
        "Your link,Your link [Feedback]",
        "Question 1,Anything else?",
    ] {
        let table = format!("Name,{heading}\nAda,RIGHT,\nBob,no idea,Solution: RIGHT");
        assert_eq!(statuses(&table, &[]), "met missing", "{heading}");
    }
    for heading in ["Paste your link,Feedback - Paste your link", "Online text,Feedback comments", "Task 1,Comments"] {
        let table = format!("Name,{heading}\nAda,see my PDF,Solution: RIGHT\nBob,no idea,");
        assert!(rejection(&table, &[]).contains("--answer-column"), "{heading}");
        assert_eq!(statuses(&table, &["--answer-column", "2"]), "missing missing", "{heading}");
    }
}

#[test]
fn a_heading_with_a_link_is_not_a_student() {
    for table in [
        "Name,Open WRONG and paste your link\nAda,RIGHT",
        "Timestamp,Who,Open WRONG and paste your link\n2026/10/05 6:12:05,Ada,RIGHT",
        "Wer?,Öffne WRONG und gib deinen Link ab\nAda,RIGHT",
        "Homework 5: WRONG\nName,Link\nAda,RIGHT",
        "Opiskelija,Avaa WRONG ja liitä linkki,Numero\nAda,RIGHT,4711",
        "Name,Email,WRONG\nAda,a@b.org,RIGHT\nName,Email,WRONG",
    ] {
        let rows = graded_rows(table, &[]);
        assert!(rows.len() == 1 && rows[0]["met"] == true && summary(&rows).starts_with("Ada"), "{table}: {rows:?}");
    }
    assert_eq!(statuses("Ada,4711,here it is: RIGHT\nBob,4712,WRONG", &[]), "met not-met");
}

#[test]
fn a_form_names_its_rows_after_the_students() {
    for table in [
        "Id,Startzeit,E-Mail,Name,Wie heißt du?,Link\n4,05.10.26 9:14,anonym,,Ada,RIGHT\n7,05.10.26 9:15,anonym,,Bob,",
        "ID,Email,Name,Your name,Link\n1.0,nimetön,,Ada,RIGHT\n2.0,nimetön,,Bob,",
        "#,Name,Name of your tutor,Link\n2,Ada,Tom,RIGHT\n1,Bob,Tom,",
        "Ada,RIGHT,late\nBob,,ill",
    ] {
        assert_eq!(summary(&graded_rows(table, &[])), "Ada: met; Bob: missing", "{table}");
    }
}

#[test]
fn an_id_of_another_person_does_not_count() {
    let pair = "\nAda,4711,4712,{4711}\nBob,4712,4711,{4711}";
    for heading in [
        "Name,Matrikelnummer,Matrikelnummer Partner/in,Link",
        "Name,Your student ID (not your partner's),Who did you work with?,Link",
        "Name,Student ID,Student ID 2,Link",
        "Name,Your student ID (if you have a partner give only your own),Partner's student ID,Link",
        "Name,Response 1,Lab partner,Response 2",
        "Name,Exam number,Partner,Link",
        "Nimi,Opiskelijanumero,Parin opiskelijanumero,Linkki",
    ] {
        assert_eq!(statuses(&format!("{heading}{pair}"), &[]), "met not-met", "{heading}");
    }
    for (table, expected) in [
        ("Bob s100001,s100002@u.edu,{s100001}", "other-id"),
        ("Ada,s100001@u.edu,{s100001}\nBob s100001,s100002@u.edu,{s100001}", "met not-met"),
        ("Name,Email,Link\ns100001,bob@u.edu,{s100001}", "other-id"),
        ("Bob s100001 s100002,{s100001}", "other-id"),
        ("Name,Partner's email,Email,Link\nBob,ada@u.edu,bob@u.edu,{ada}", "other-id"),
        (
            "Name,Student ID,Email,Link\nAda,s1,s1@u.edu,{s1}\nBob,s1,s2@u.edu,{s1}\nEve,s3,s3@u.edu,{s3}",
            "met not-met met",
        ),
        ("Name,Email,Link\nAda Lovelace,al@u.edu,{Ada Lovelace}\nBob Ross,br@u.edu,{bob ross}", "met met"),
        ("name,id,sis_id,Link\nAda,5100,4711,{4711}\nBob,5101,4712,{4712}", "met met"),
        ("Login,Link\nm.ali,{m.ali}\nma.li,{m.ali}", "met not-met"),
        ("Email,Link\nma.li@u.edu,{m.ali}", "other-id"),
        ("Login,Link\nm.ali,{mali}\nmali,{mali}", "not-met met"),
        ("Login,Link\nm.ali,{mali}\nma.li,{mali}", "other-id other-id"),
        ("ID,Link\nZOË7,{Zoë 7}\nzoe7,{Zoë 7}", "met met"),
        ("Email,Link\nada@a.org,{ada}\nada@b.org,{ada}", "other-id other-id"),
    ] {
        assert_eq!(statuses(table, &[]), expected, "{table}");
    }
    let path = fixture("challenge-personal.json");
    let link = run_ok(&["grade", &path, "--solution", "--student", "m.ali"]);
    assert_eq!(["M Ali", "ma.li"].map(|id| outcome(&["grade", &path, link.trim(), "--student", id]).0), [0, 3]);
}

#[test]
fn another_id_in_the_same_row_counts_if_no_other_student_has_it() {
    let heading = "Name,ID number,Email address,Link\nAda,1001,ada@u.edu,{1001}\n";
    for (rows, expected) in [
        ("Bob,1002,bob@u.edu,{bob@u.edu}", "met met"),
        ("Bob,1002,bob@u.edu,{bob}\nCat,1003,cat@u.edu,{bob}", "met met not-met"),
        ("Bob,1002,bob@u.edu,{bob@u.edu}\nBob,1002,bob@u.edu,{bob@u.edu}", "met met met"),
        ("Bob,1002,bob@u.edu,{bob@u.edu}\nCat,1003,bob@u.edu,{bob@u.edu}", "met other-id other-id"),
        ("Cat,1003,1001@u.edu,{1001}", "met not-met"),
        ("Bob,1002,bob@u.edu,\nCat,1003,cat@u.edu,{bob@u.edu}", "met missing not-met"),
    ] {
        assert_eq!(statuses(&format!("{heading}{rows}"), &["--id-column", "2"]), expected, "{rows}");
    }
}

#[test]
fn a_moodle_class_with_two_kinds_of_id_needs_no_choice() {
    let table = "Identifier,Full name,ID number,Email address,Online text\nParticipant 4710,Ada,1001,ada@u.edu,{1001}\n\
        Participant 4711,Bob,1002,bob@u.edu,{bob@u.edu}\nParticipant 4712,Cat,1003,cat@u.edu,{1001}";
    let rows = graded_rows(table, &[]);
    assert_eq!(summary(&rows), "Ada, 1001: met; Bob, 1002: met; Cat, 1003: not-met");
    assert_eq!(statuses(&table.replace("{1001}", "{4712}"), &["--id-column", "3"]), "other-id met other-id");
    assert!(rows[1]["notes"][0].as_str().unwrap().contains("another column"), "{}", rows[1]);
    let namesakes = "Identifier,Full name,Online text\nParticipant 1,Al,RIGHT\nParticipant 2,Al,";
    assert_eq!(summary(&graded_rows(namesakes, &[])), "Participant 1, Al: met; Participant 2, Al: missing");
}

#[test]
fn a_shared_id_is_noted_only_for_different_students() {
    let notes = |second: &str| {
        graded_rows(&format!("Name,Login,Link\nMira Okafor,mo1,{{mo1}}\n{second},{{mo1}}"), &[])[0]["notes"].clone()
    };
    assert_eq!(notes("mira o.,MO1"), json!([]));
    assert_eq!(notes("Jonas,mo1"), json!(["a link for the same ID was handed in by “Jonas, mo1”"]));
}

#[test]
fn the_lecturer_is_asked_where_two_columns_could_be_meant() {
    let links = "Name,Link A,Link B\nAda,RIGHT,WRONG\nBob,WRONG,RIGHT";
    assert_eq!(rejection(links, &[]), "the answer could be in “Link A” or “Link B”; choose with --answer-column");
    assert_eq!(statuses(links, &["--answer-column", "link b"]), "not-met met");
    assert_eq!(statuses(links, &["--answer-column", "2", "--answer-column", "3"]), "met met");
    assert!(rejection("Ada,RIGHT,RIGHT\nBob,WRONG,RIGHT\nEve,,RIGHT", &[]).contains("in column 2 or column 3"));
    assert!(rejection("Name,Right answer\nAda,RIGHT", &[]).contains("seems to be your own solution"));

    assert!(rejection("Name,Run,Solution\nAda,RIGHT,RIGHT\nBob,WRONG,RIGHT", &[]).contains("“Run” or “Solution”"));
    assert!(rejection("Name,Run,Link\nAda,RIGHT,RIGHT\nBob,WRONG,RIGHT", &[]).contains("“Run” or “Link”"));

    assert!(rejection("Name,Partner,Link\nAda,4712,{4712}\nBob,4711,{4711}", &[]).contains("“Name” or “Partner”"));
    let ids = "Ada,4711,4712,{4711}\nBob,4712,4711,{4711}";
    assert_eq!(rejection(ids, &[]), "the ID could be in column 2 or column 3; choose with --id-column");
    for heading in ["Name,Numer albumu,ID kolegi z pary,Link", "Name,SCIPER,Second student ID,Link"] {
        assert!(rejection(&format!("{heading}\n{ids}"), &[]).ends_with("choose with --id-column"), "{heading}");
    }
    let unanswered = "Name,Yanıt 1,Doğru cevap 1\nAda,-,RIGHT\nBob,odev.pdf,RIGHT\nEve,-,RIGHT";
    assert!(rejection(unanswered, &[]).contains("“Yanıt 1” or “Doğru cevap 1”"));
    let rows = graded_rows(ids, &["--id-column", "3", "--name-column", "1"]);
    assert_eq!((summary(&rows).as_str(), &rows[1]["id"]), ("Ada: not-met; Bob: met", &json!("4711")));
}

#[test]
fn a_column_that_the_table_lacks_is_rejected() {
    let table = "Name,Link A,Link B\nAda,RIGHT,";
    let lacking = "the table has no column “4”; it has “Name”, “Link A” and “Link B”";
    assert_eq!(rejection(table, &["--id-column", "4"]), lacking);
    assert!(rejection(table, &["--answer-column", "link"]).starts_with("“link” could be “Link A” or “Link B”"));
}

#[test]
fn small_ids_after_the_name_distinguish_students_with_the_same_name() {
    assert_eq!(summary(&graded_rows("Name,ID,Link\nAl,17,RIGHT\nAl,42,WRONG", &[])), "Al, 17: met; Al, 42: not-met");
    assert_eq!(summary(&graded_rows("Name,ID,Link\nAl,1,RIGHT\nAl,2,WRONG", &[])), "Al, 1: met; Al, 2: not-met");
}

#[test]
fn an_honest_link_is_not_taken_for_a_copy() {
    let namesakes = "Name,Email,Link\nJan Berg,jan.berg@u.edu,{Jan Berg}\nJan Berg,jan.berg2@u.edu,{Jan Berg}\n\
        Cy Berg,cy@u.edu,{Jan Berg}";
    assert_eq!(statuses(namesakes, &["--id-column", "2"]), "met other-id not-met");
    for links in ["{1001} {1O02}", "{1O02} {1001}"] {
        assert_eq!(statuses(&format!("ID number,Link\n1001,{{1001}}\n1002,{links}"), &[]), "met other-id", "{links}");
    }
}

#[test]
fn participant_numbers_do_not_hide_the_id_column() {
    let rows = "\nParticipant 4710,Ada,1001,ada@u.edu,{1001}\nParticipant 4711,Bob,1002,bob@u.edu,{1002}\n\
        Participant 4712,Cat,1003,cat@u.edu,{cat@u.edu}";
    for heading in [
        "Identifiant,Nom complet,Numéro d’identification,Adresse de courriel,Texte en ligne",
        "ID,Nimi,Tunnistenumero,Email,Linkki",
    ] {
        assert_eq!(statuses(&format!("{heading}{rows}"), &[]), "met met met", "{heading}");
    }
}
