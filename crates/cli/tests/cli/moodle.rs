//! Tests `consensus grade` on Moodle's export formats. A doubtful grade must never be given without a notice.

use super::*;
use consensus_engine::learning::{Challenge, Stamp};

const HEADING: &str = "\u{feff}Identifier,\"Full name\",\"Email address\",Status,Grade,\"Maximum grade\",\
    \"Last modified (submission)\",\"Online text\",\"Last modified (grade)\"\n";
const SUBMITTED: &str = "Submitted for grading -  - ";

fn homework() -> String {
    repository("tests/integration/engine/learning/cases/goal-for-5s.json")
}

fn link(student: &str) -> String {
    run_ok(&["grade", &homework(), "--solution", "--student", student]).trim().to_owned()
}

/// Returns a worksheet whose rows have these statuses, grades and answers. In an answer, `OWN` stands for the student's
/// solution. Student `n` has the address `sn@example.org`, and has submitted on the day `n` of March.
fn worksheet(rows: &[(&str, &str, &str)]) -> String {
    let row = |(n, (status, grade, answer)): (u32, &(&str, &str, &str))| {
        let address = format!("s{n}@example.org");
        let answer = if *answer == "OWN" { link(&address) } else { (*answer).to_owned() };
        let time =
            if status.starts_with("No") { "-".to_owned() } else { format!("\"Monday, {n} March 2027, 1:30 PM\"") };
        format!("\"Participant 4{n}\",\"Student {n}\",{address},\"{status}\",{grade},20.00,{time},\"{answer}   \",-\n")
    };
    HEADING.to_owned() + &(1..).zip(rows).map(row).collect::<String>()
}

/// Writes `table` to a file, and grades it. Returns the output and the notices.
fn grade(task: &str, table: &str, options: &[&str]) -> (String, String) {
    let path = file("table.csv", table);
    let (code, output, notices) = outcome(&[&["grade", task, "--submissions", &path], options].concat());
    assert_eq!(code, 0, "{notices}");
    (output, notices)
}

/// Grades `table` with `--worksheet`, and returns the cells in `column`. No earlier cell may contain a comma.
fn points_in(column: usize, task: &str, table: &str, options: &[&str]) -> Vec<String> {
    let (filled, _) = grade(task, table, &[&["--worksheet"], options].concat());
    filled.lines().skip(1).map(|line| line.split(',').nth(column).unwrap().to_owned()).collect()
}

fn points(table: &str, options: &[&str]) -> Vec<String> {
    points_in(4, &homework(), table, options)
}

/// Returns the status and the flags of each row.
fn flags(task: &str, table: &str, options: &[&str]) -> Vec<String> {
    let rows: Vec<Value> = serde_json::from_str(&grade(task, table, &[&["--json"], options].concat()).0).unwrap();
    let summarise = |row: &Value| {
        let all = [&row["status"]].into_iter().chain(row["flags"].as_array().into_iter().flatten());
        all.map(|word| word.as_str().unwrap()).collect::<Vec<_>>().join(" ")
    };
    rows.iter().map(summarise).collect()
}

#[test]
fn drafts_and_late_answers_wait_for_a_decision() {
    let table = worksheet(&[
        (SUBMITTED, "", "OWN"),
        ("Draft (not submitted) -  - ", "", "OWN"),
        ("Submitted for grading - 2 mins 4 secs late -  - ", "", "OWN"),
        ("Zur Bewertung abgegeben - 1 Tag später -  - ", "", "OWN"),
        ("Submitted for grading - Extension granted until: 9 March 2027 1:00 PM - ", "", "OWN"),
        ("No submission - Assignment is overdue by: 3 days - ", "", ""),
    ]);
    assert_eq!(flags(&homework(), &table, &[]), ["met", "met draft", "met late", "met late", "met", "missing"]);
    assert_eq!(points(&table, &[]), ["20.00", "", "", "", "20.00", "0.00"]);
    assert_eq!(points(&table, &["--accept", "late"]), ["20.00", "", "20.00", "20.00", "20.00", "0.00"]);
    assert_eq!(
        points(&table, &["--accept", "draft", "--deadline", "2027-03-03"]),
        ["20.00", "20.00", "20.00", "", "", "0.00"]
    );
    assert_eq!(points(&table, &["--deadline", "2027-03-01 13:29"])[0], "");
    assert_eq!(points(&table, &["--deadline", "2027-03-01 13:30"])[0], "20.00");
    assert!(
        grade(&homework(), &table, &["--worksheet"]).1.contains("“Student 2”: a draft, which --accept draft counts")
    );
}

#[test]
fn a_deadline_applies_to_any_table_with_times_and_guesses_no_date() {
    let form = |times: &[&str]| {
        let row = |(n, time): (u32, &&str)| format!("1/1/2027 8:00,{time},100{n},{}\n", link(&format!("100{n}")));
        "Start time,Completion time,Student ID,Link\n".to_owned() + &(1..).zip(times).map(row).collect::<String>()
    };
    let late = |times| flags(&homework(), &form(times), &["--deadline", "2027-03-10"]);
    assert_eq!(late(&["3/4/2027 9:00", "3/14/2027 9:00"]), ["met", "met late"]);
    assert_eq!(late(&["3/4/2027 9:00", "14/2/2027 9:00"]), ["met late", "met"]);
    let (marks, _) = grade(&homework(), &form(&["3/4/2027 9:00"]), &["--deadline", "2027-03-10"]);
    assert!(marks.contains("“3/4/2027 9:00” is missing, unreadable or ambiguous"), "{marks}");
    let timeless = file("timeless.txt", format!("1001 {}", link("1001")));
    assert!(
        run_err(&["grade", &homework(), "--submissions", &timeless, "--deadline", "2027-03-10"])
            .contains("no column with the times")
    );
    let timed = file("timed.csv", form(&["3/4/2027 9:00"]));
    assert!(
        run_err(&["grade", &homework(), "--submissions", &timed, "--deadline", "3/4/2027"])
            .contains("expected a deadline")
    );
}

#[test]
fn a_resubmission_raises_a_grade_and_other_grades_stay_unless_replaced() {
    let resubmitted = "Submitted for grading - Graded - resubmitted -  - ";
    let table = worksheet(&[
        (resubmitted, "0.00", "OWN"),
        ("Submitted for grading - Graded -  - ", "5.00", "OWN"),
        ("Submitted for grading - 1 day late - Graded - resubmitted -  - ", "0.00", "OWN"),
        (resubmitted, "20.00", &link("s1@example.org")),
        ("No submission - Graded -  - ", "12.00", ""),
    ]);
    assert_eq!(points(&table, &[]), ["20.00", "5.00", "0.00", "20.00", "12.00"]);
    assert_eq!(points(&table, &["--regrade", "--accept", "late"]), ["20.00", "20.00", "20.00", "0.00", "12.00"]);
    let (_, notices) = grade(&homework(), &table, &["--worksheet"]);
    for notice in ["replaces the earlier grade of “Student 1”", "--regrade replaces it", "decide: “Student 3”"]
    {
        assert!(notices.contains(notice), "{notices}");
    }
}

#[test]
fn a_quiz_gets_points_and_hyperlink_text_without_a_url_is_left_ungraded() {
    let table = format!(
        "\u{feff}\"Last name\",\"First name\",\"Email address\",Status,Started,Completed,Grade/4.00,\"Response 1\"\n\
         A,Al,a@example.org,Finished,\"1 March 2027  9:00 AM\",\"1 March 2027  9:05 AM\",\"Not yet graded\",{}\n\
         B,Bo,b@example.org,Finished,\"1 March 2027  9:00 AM\",\"1 March 2027  9:05 AM\",\"Not yet graded\",\"click here\"\n\
         C,Cy,c@example.org,\"In progress\",\"1 March 2027  9:00 AM\",-,-,{}\n",
        link("a@example.org"),
        link("c@example.org")
    );
    assert_eq!(flags(&homework(), &table, &[]), ["met", "missing no-link", "met draft"]);
    assert_eq!(points_in(6, &homework(), &table, &[]), ["4.00", "", ""]);
    assert!(grade(&homework(), &table, &["--csv"]).0.contains("Moodle exports only the words of a hyperlink"));
}

#[test]
fn each_attempt_at_a_quiz_gets_the_points_of_the_best_one() {
    let row = |name: &str, status: &str, answer: &str| format!("{name},{name}@example.org,{status},-,{answer}\n");
    let rows = [
        row("a", "Finished", &link("a@example.org")),
        row("a", "In progress", "-"),
        row("b", "Finished", "click here"),
        row("b", "In progress", "-"),
        row("c", "In progress", "-"),
    ];
    let table = "Name,Email address,Status,Grade/4.00,Response 1\n".to_owned() + &rows.concat();
    assert_eq!(points_in(3, &homework(), &table, &[]), ["4.00", "4.00", "", "", "0.00"]);
    let (_, printed, _) = outcome(&["grade", &homework(), "--submissions", &file("attempts.csv", &table)]);
    assert!(printed.contains("\n1 of 3 met (5 rows)"), "{printed}");
}

#[test]
fn a_student_who_never_started_is_not_said_to_lack_a_link() {
    let table = format!(
        "Name,Last accessed on,Response 0\nAda,2026-12-27 07:55,{}\nBo,-,\nCy,2026-12-27 08:00,\n",
        link("a@example.org")
    );
    let (_, printed, _) = outcome(&["grade", &homework(), "--submissions", &file("not-started.csv", table)]);
    assert_eq!(printed.matches("the table shows no submission").count(), 1, "{printed}");
}

#[test]
fn the_total_joins_rows_by_their_id_and_never_by_a_name_alone() {
    let total = |name: &str, table: &str| {
        let table = file(name, table.replace("LINK", &link("a@example.org")));
        outcome(&["grade", &homework(), "--submissions", &table]).1.lines().last().unwrap().to_owned()
    };
    let spellings = total("spellings.csv", "Name,Email address,Link\nAda L,A@example.org,LINK\nAda,a@example.org,-\n");
    assert!(spellings.starts_with("1 of 1 met (2 rows)"), "{spellings}");
    let namesakes = total("namesakes.csv", "Name,Link\nWei,LINK\nWei,-\n");
    assert!(namesakes.contains(" of 2 met"), "{namesakes}");
    let table = "Name,ID number,Email address,Link\nWei,n/a,a@example.org,LINK\nWei,n/a,b@example.org,-\n";
    assert_eq!(total("addresses.csv", table), "1 of 2 met");
    let table = "Name,TA email,Link\nAda,t@example.org,LINK\nBo,t@example.org,-\n";
    assert!(total("tutor.csv", table).contains(" of 2 met"));
}

#[test]
fn an_answer_that_reads_like_a_heading_does_not_cost_the_first_student_a_row() {
    let table = format!(
        "姓,メールアドレス,継続時間,評点/4.00,解答 1\nBo,b@example.org,3 秒,-,my solution\n\
         Ada,a@example.org,4 秒,-,{}\nAda,a@example.org,9 秒,-,-\n",
        link("a@example.org")
    );
    assert_eq!(points_in(3, &homework(), &table, &[]), ["", "4.00", "4.00"]);
    for (name, above) in
        [("numbers.csv", "姓,学籍,解答 1\nBo,1001002"), ("owner.csv", "t@example.org,Name,Link\nBo,Bo")]
    {
        let table = format!("{above},my solution\nAda,1001001,{}\n", link("1001001"));
        let (_, printed, _) = outcome(&["grade", &homework(), "--submissions", &file(name, table)]);
        assert!(printed.contains(" of 2 met"), "{name}: {printed}");
    }
}

#[test]
fn a_draft_that_holds_only_a_file_is_left_ungraded() {
    let table = worksheet(&[(SUBMITTED, "", "OWN"), ("Draft (not submitted) -  - ", "", "")]);
    assert_eq!(points(&table, &[]), ["20.00", ""]);
}

#[test]
fn ids_that_the_table_lacks_are_explained_and_can_be_accepted_unless_shared() {
    let [own, copied] = ["7001", "7002"].map(link);
    let table = worksheet(&[(SUBMITTED, "", &own), (SUBMITTED, "", &copied), (SUBMITTED, "", &copied)]);
    assert!(grade(&homework(), &table, &[]).1.contains("lacks the IDs that the students entered, such as “7001”"));
    assert_eq!(points(&table, &[]), ["", "", ""]);
    assert_eq!(points(&table, &["--accept", "other-id"]), ["20.00", "", ""]);
}

#[test]
fn a_failed_practice_set_with_an_unknown_id_keeps_its_share() {
    let set = json!({"version": 1, "id": "w", "title": "W", "questions": [{"kind": "raft-vote", "count": 2}], "student_id": "number"});
    let path = file("unknown-id-set.json", set.to_string());
    let found =
        consensus_simulation::scenario::link::best(&run_ok(&["grade", &path, "--solution", "--student", "7001"]))
            .unwrap();
    // Earlier releases reject a set with an unknown field.
    assert_eq!(consensus_simulation::scenario::link::unpack(&found).unwrap()["practice"].get("student_id"), None);
    let mut sheet = consensus_teaching::homework::Sheet::from_link(&found).unwrap().unwrap();
    assert_eq!(sheet.set.student_id.as_deref(), Some("number"));
    sheet.answers[0] = None;
    let table = worksheet(&[(SUBMITTED, "", &sheet.link())]);
    assert_eq!(points_in(4, &path, &table, &[]), [""]);
    assert_eq!(points_in(4, &path, &table, &["--accept", "other-id"]), ["10.00"]);
}

#[test]
fn the_columns_of_a_worksheet_can_have_any_order() {
    for [maximum, grade] in [["Maximum Grade", "Grade"], ["Note maximale", "Note"], ["Bestwertung", "Bewertung"]] {
        let table = format!("{maximum},ID number,{grade},Online text\n8.00,1001,,{}\n", link("1001"));
        assert_eq!(points_in(2, &homework(), &table, &[]), ["8.00"], "{grade}");
    }
}

#[test]
fn an_answer_to_an_earlier_goal_is_left_ungraded() {
    let text = std::fs::read_to_string(homework()).unwrap();
    let stamp = |text: &str| Stamp::of(&Challenge::from_json(text).unwrap());
    let mut changed: Value = serde_json::from_str(&text).unwrap();
    changed["title"] = json!("Another title");
    assert_eq!(stamp(&changed.to_string()).version, stamp(&text).version);
    assert_eq!(stamp(&outcome(&["handout", &homework()]).1).version, stamp(&text).version);
    changed["goal"]["for_ms"] = json!(5500);
    let answers = [
        stamp(&text).solution(&link("s1@example.org")),
        stamp(&changed.to_string()).solution(&link("s2@example.org")),
        link("s3@example.org"),
    ];
    let table = worksheet(&answers.each_ref().map(|answer| (SUBMITTED, "", answer.as_str())));
    assert_eq!(flags(&homework(), &table, &[]), ["met"; 3]);
    let changed = file("changed-goal.json", changed.to_string());
    assert_eq!(flags(&changed, &table, &[]), ["not-met changed", "not-met", "not-met"]);
    assert_eq!(points_in(4, &changed, &table, &[]), ["", "0.00", "0.00"]);
}

const TUESDAY: &str = "Tuesday, 15 December 2026, 9:05 AM";
const WEDNESDAY: &str = "Wednesday, 16 December 2026, 9:05 AM";
const ENGLISH: &str =
    "Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)";

/// Regrades a correct answer whose grade is 2.00, and returns the new grade and the notices. `heading` names the
/// columns for the status, the grade, its maximum, whether it can be changed, and two timestamps.
fn regraded(heading: &str, [status, changeable, first_time, second_time]: [&str; 4]) -> (String, String) {
    let link = link("a@example.org");
    let table = format!(
        "Email address,{heading},Online text\na@example.org,{status},2.00,10.00,{changeable},\"{first_time}\",\"{second_time}\",{link}\n"
    );
    let (filled, notices) = grade(&homework(), &table, &["--worksheet"]);
    (filled.lines().nth(1).unwrap().split(',').nth(2).unwrap().to_owned(), notices)
}

#[test]
fn no_note_in_a_status_is_taken_for_a_resubmission() {
    for status in [
        "Submitted for grading - Submission changes not allowed - Graded",
        "Submitted for grading - Submission changes not allowed - Released",
        "Submitted for grading - In review - Extension granted",
        "Zur Bewertung abgegeben - Abgabeänderung verboten - Bewertet",
    ] {
        for times in [[TUESDAY, WEDNESDAY], [TUESDAY, TUESDAY], [WEDNESDAY, "-"], ["yesterday", "today"]] {
            let (grade, notices) = regraded(ENGLISH, [status, "Yes", times[0], times[1]]);
            assert_eq!(grade, "2.00", "{status}, {times:?}");
            assert_eq!(notices.contains("before or after being graded"), times != [TUESDAY, WEDNESDAY], "{notices}");
        }
    }
}

#[test]
fn the_times_prove_a_resubmission_in_any_language_and_order() {
    let german = "Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Bewertung),Zuletzt geändert (Abgabe)";
    let russian = "Статус,Оценка,Максимальная оценка,Оценка может быть изменена,Последнее изменение (ответ),Последнее изменение (оценка)";
    let unknown = "Status,Grade,Maximum grade,Muutettavissa,Muutettu (yksi),Muutettu (toinen)";
    let (earlier, later) = ("Donnerstag, 31. Dezember 2026, 21:05", "Freitag, 1. Januar 2027, 09:05");
    let resubmitted = "Submitted for grading - Graded - resubmitted";
    for (heading, cells, expected) in [
        (ENGLISH, ["Submitted for grading - Released", "Yes", WEDNESDAY, TUESDAY], "10.00"),
        (german, ["Abgegeben - Bewertet", "Ja", earlier, later], "10.00"),
        (german, ["Abgegeben - Gesperrt - Bewertet", "Ja", later, earlier], "2.00"),
        (
            russian,
            ["Ответы для оценки", "Да", "среда, 16 декабря 2026, 09:05", "вторник, 15 декабря 2026, 09:05"],
            "10.00",
        ),
        (unknown, ["Palautettu - Lukittu - Arvioitu", "Kyllä", WEDNESDAY, TUESDAY], "10.00"),
        // The status "resubmitted" counts, unless the times contradict it or the gradebook has locked the grade.
        (ENGLISH, [resubmitted, "Yes", TUESDAY, TUESDAY], "10.00"),
        (ENGLISH, [resubmitted, "Yes", TUESDAY, WEDNESDAY], "2.00"),
        (ENGLISH, [resubmitted, "No", WEDNESDAY, TUESDAY], "2.00"),
    ] {
        assert_eq!(regraded(heading, cells).0, expected, "{cells:?}");
    }
}

#[test]
fn another_quiz_attempt_never_erases_a_grade_or_replaces_it_silently() {
    let table = format!(
        "Name,Email address,Status,Grade/4.00,Response 1\na,a@example.org,Finished,0.00,nothing\n\
         a,a@example.org,Finished,-,click here\nb,b@example.org,Finished,1.00,nothing\nb,b@example.org,Finished,-,{}\n",
        link("b@example.org")
    );
    assert_eq!(points_in(3, &homework(), &table, &[]), ["0.00", "", "4.00", "4.00"]);
    assert!(grade(&homework(), &table, &["--worksheet"]).1.contains("replaces the earlier grade of “b"));
}

/// A worksheet's headings from the status to the time of grading, its "yes" and "no", and a date in November with `DAY`.
const LANGUAGES: [[&str; 4]; 5] = [
    [
        "Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Online text,Last modified (grade)",
        "Yes",
        "No",
        "DAY November 2026, 2:05 PM",
    ],
    [
        "Status,Cijfer,Maximaal cijfer,Wijzigbaar,Gewijzigd (inzending),Tekst,Gewijzigd (beoordeling)",
        "Ja",
        "Nee",
        "DAY november 2026, 14:05",
    ],
    ["状态,成绩,最高分,可更改,修改（作业）,文本,修改（评分）", "是的", "否", "2026年11月DAY日 14:05"],
    ["Durum,Not,Enyüksek not,Değişebilir,Son (gönderim),Metin,Son (not)", "Evet", "Hayır", "DAY Kasım 2026, 2:05 ÖS"],
    ["Aa,Bb,Cc,Dd,Ee,Ff,Gg", "Kyllä", "Ei", "DAY. marraskuuta 2026, 14.05"],
];

/// Returns a worksheet of right answers, submitted on 20 November after being graded on 10 November. The rows are: unlocked
/// with and without a grade, locked with and without a grade, a draft, and a late answer.
fn translated([heading, yes, no, date]: [&str; 4], has_workflow: bool) -> String {
    let line = |id: &str, mut cells: Vec<&str>, optional: [&str; 3]| {
        let [due_date, marker, state] = optional;
        let rest = cells.split_off(3).join(",");
        let state = if has_workflow { format!("{state},") } else { String::new() };
        format!("{id},{},{due_date},{marker},{},{state}{rest}\n", cells[0], cells[1..].join(","))
    };
    let [graded, submitted] = ["10", "20"].map(|day| format!("\"{}\"", date.replace("DAY", day)));
    let mut table = line("Qq", heading.split(',').collect(), ["Xx", "Yy", "Zz"]);
    let rows = [
        ("Ok", "2.00", yes),
        ("Ok", "", yes),
        ("Ok", "2.00", no),
        ("Ok", "", no),
        ("Xy (z)", "", yes),
        ("Ok - 2 h", "", yes),
    ];
    for (index, (status, grade, changeable)) in rows.into_iter().enumerate() {
        let address = format!("s{index}@example.org");
        let link = link(&address);
        table += &line(
            &address,
            vec![status, grade, "10.00", changeable, &submitted, &link, &graded],
            ["2026-11-01 12:00", "Tutor", "Released"],
        );
    }
    table
}

#[test]
fn a_locked_grade_stays_in_every_language_and_under_every_policy() {
    for language in LANGUAGES {
        for has_workflow in [false, true] {
            let table = translated(language, has_workflow);
            assert_eq!(points(&table, &[]), ["10.00", "10.00", "2.00", "", "", ""], "{language:?}");
            let all = ["--regrade", "--accept", "late", "--accept", "draft"];
            assert_eq!(points(&table, &all), ["10.00", "10.00", "2.00", "", "10.00", "10.00"], "{language:?}");
        }
    }
}

#[test]
fn the_deadline_is_compared_with_the_time_of_submission_in_every_language() {
    for language in LANGUAGES {
        let table = translated(language, true);
        assert_eq!(points(&table, &["--deadline", "2026-11-20 14:05"])[1], "10.00", "{language:?}");
        assert_eq!(points(&table, &["--deadline", "2026-11-20 14:04"])[1], "", "{language:?}");
    }
}

#[test]
fn unknown_words_for_locks_are_rejected_until_they_are_replaced() {
    let complete = translated([LANGUAGES[0][0], "Ydy", "Nac ydy", LANGUAGES[0][3]], true);
    let [first, second] = ["a@example.org", "b@example.org"].map(link);
    let without_times = format!(
        "Qq,Gradd,Gradd uchaf,Newid,Testun\na@example.org,,10.00,Ydy,{first}\nb@example.org,,10.00,Nac ydy,{second}\n"
    );
    for (table, locked_row) in [(complete, 3), (without_times, 1)] {
        let error = run_err(&["grade", &homework(), "--submissions", &file("unknown-lock.csv", &table), "--worksheet"]);
        assert!(error.contains("line 2 says in an unknown word"), "{error}");
        let replaced = table.replace(",Nac ydy,", ",No,").replace(",Ydy,", ",Yes,");
        let (filled, _) = grade(&homework(), &replaced, &["--worksheet", "--regrade"]);
        assert_ne!(filled, replaced);
        assert_eq!(filled.lines().nth(locked_row + 1), replaced.lines().nth(locked_row + 1));
    }
}

#[test]
fn an_unknown_month_is_reported() {
    let table = translated([LANGUAGES[0][0], "Yes", "No", "DAY Tachwedd 2026, 14:05"], true);
    let (_, notices) = grade(&homework(), &table, &["--worksheet", "--deadline", "2026-12-01"]);
    for notice in ["cannot be checked for 6 rows", "“20 Tachwedd 2026, 14:05”"] {
        assert!(notices.contains(notice), "{notices}");
    }
}

#[test]
fn names_under_unknown_headings_do_not_take_in_the_whole_row() {
    let (_, notices) = grade(&homework(), &translated(LANGUAGES[3], true), &[]);
    assert!(notices.contains("“Qq” and “Durum” for the name"), "{notices}");
}

#[test]
fn a_scale_of_numbers_is_not_a_maximum() {
    let table = file("scale.csv", translated(LANGUAGES[3], false).replace(",10.00,", ",\"0\n100\","));
    assert!(run_err(&["grade", &homework(), "--submissions", &table, "--worksheet"]).contains("graded on a scale"));
}

#[test]
fn a_deadline_assumes_no_time_of_day_and_no_time_zone() {
    let table = format!("Submitted,Student ID,Link\n2027-03-10,1001,{}\n", link("1001"));
    assert_eq!(flags(&homework(), &table, &["--deadline", "2027-03-10"]), ["met"]);
    assert_eq!(flags(&homework(), &table, &["--deadline", "2027-03-10 12:00"]), ["met late"]);
    let table = file("zone.csv", table);
    let error = run_err(&["grade", &homework(), "--submissions", &table, "--deadline", "2027-03-10 23:59 UTC-12"]);
    assert!(error.contains("time zone “UTC-12”"), "{error}");
}

const ENGLISH_HEADING: &str = "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,\
    Last modified (submission),Online text,Last modified (grade)";
const SPANISH_HEADING: &str = "Identificador,Nombre completo,Estado,Calificación,Calificación máxima,\
    La calificación puede ser cambiada,Última modificación (entrega),Texto en línea,Última modificación (calificación)";
const UNKNOWN_HEADING: &str = "Aa,Bb,Cc,Dd,Ee,Ff,Gg,Hh,Ii";
const FRIDAY: &str = "15 January 2027 9:05 AM";

/// Fills in a worksheet for "Unseat a leader", and returns its cells. In `rows`, `RIGHT` and `WRONG` stand for links.
fn filled_cells(heading: &str, rows: &[String], options: &[&str]) -> Vec<Vec<String>> {
    let task = challenge("unseat-a-leader");
    let right = run_ok(&["grade", &task, "--solution"]);
    let untouched = Challenge::from_json(&std::fs::read_to_string(&task).unwrap()).unwrap().open().unwrap();
    let wrong = consensus_simulation::scenario::link::try_encode(&untouched.recording()).unwrap();
    let line = |(n, row): (u32, &String)| {
        let row = row.replace("RIGHT", right.trim()).replace("WRONG", &wrong);
        format!("Participant {n},{},{row}\n", ["Ada", "Bob", "Cy", "Di", "Ed", "Flo"][n as usize])
    };
    let table = format!("{heading}\n{}", (0..).zip(rows).map(line).collect::<String>());
    let (filled, _) = grade(&task, &table, &[&["--worksheet"], options].concat());
    filled.lines().skip(1).map(|line| line.split(',').map(str::to_owned).collect()).collect()
}

/// Returns the points for rows with these statuses and answers.
fn points_by_status(heading: &str, rows: &[(&str, &str)]) -> Vec<String> {
    let row = |(status, answer): &(&str, &str)| {
        format!("{status},,10.00,Yes,{},{answer},-", if answer.is_empty() { "-" } else { FRIDAY })
    };
    filled_cells(heading, &Vec::from_iter(rows.iter().map(row)), &[]).into_iter().map(|row| row[3].clone()).collect()
}

#[test]
fn a_student_with_an_extension_gets_full_points_or_waits() {
    for (heading, submitted, absent, extension) in [
        (
            ENGLISH_HEADING,
            "Submitted for grading",
            "No submission",
            "Extension granted until: 29 January 2027 11:59 PM",
        ),
        (SPANISH_HEADING, "Enviado para calificar", "Sin entrega", "Plazo ampliado hasta: 29 de enero de 2027"),
        (UNKNOWN_HEADING, "提出済み", "未提出", "次の日時まで延長が許可されました: 2027年 01月 29日 23:59"),
    ] {
        let [extended, extended_absent] = [submitted, absent].map(|state| format!("{state} - {extension}"));
        let rows =
            [(&*extended, "RIGHT"), (&extended, "WRONG"), (&extended_absent, ""), (submitted, "WRONG"), (absent, "")];
        assert_eq!(points_by_status(heading, &rows), ["10.00", "", "", "0.00", "0.00"], "{extension}");
    }
}

#[test]
fn a_later_due_date_counts_as_an_extension() {
    for heading in [ENGLISH_HEADING.replace(",Status,", ",Status,Due date,"), UNKNOWN_HEADING.replace("Cc", "Cc,Xx")] {
        for usual in ["20 January 2027 9:00 AM", ""] {
            let rows = [
                format!("Submitted for grading,{usual},,10.00,Yes,{FRIDAY},RIGHT,-"),
                format!("No submission,{usual},,10.00,Yes,-,,-"),
                "No submission,29 January 2027 9:00 AM,,10.00,Yes,-,,-".to_owned(),
            ];
            let points: Vec<String> =
                filled_cells(&heading, &rows, &[]).into_iter().map(|row| row[4].clone()).collect();
            assert_eq!(points, ["10.00", "0.00", ""], "{heading}: {usual}");
        }
    }
}

#[test]
fn an_unknown_status_waits_unless_it_is_the_usual_one() {
    let spanish = [("Enviado para calificar", "RIGHT"), ("Reabierto", "RIGHT"), ("Reabierto", "WRONG")];
    assert_eq!(points_by_status(SPANISH_HEADING, &spanish), ["10.00", "", ""]);
    let outnumbered = [("Submitted for grading", "RIGHT"), ("On hold", "RIGHT"), ("On hold", "RIGHT")];
    assert_eq!(points_by_status(ENGLISH_HEADING, &outnumbered), ["10.00", "", ""]);
    for heading in [SPANISH_HEADING, UNKNOWN_HEADING] {
        let [sent, again, absent] = ["Wedi cyflwyno", "Wedi ailagor", "Dim byd"];
        let ordinary = [(sent, "RIGHT"), (sent, "WRONG"), (absent, "")];
        assert_eq!(points_by_status(heading, &ordinary), ["10.00", "0.00", "0.00"], "{heading}");
        let rare = [(sent, "RIGHT"), (sent, "RIGHT"), (again, "RIGHT"), (absent, "")];
        assert_eq!(points_by_status(heading, &rare), ["10.00", "10.00", "", "0.00"], "{heading}");
        assert_eq!(points_by_status(heading, &[(sent, "RIGHT"), (again, "RIGHT")]), ["", ""], "{heading}");
        let empty = [(sent, "RIGHT"), (absent, ""), (absent, ""), (again, "")];
        assert_eq!(points_by_status(heading, &empty), ["10.00", "0.00", "0.00", ""], "{heading}");
    }
}

#[test]
fn an_hour_without_am_or_pm_decides_nothing_until_the_table_shows_its_clock() {
    let points = |other_time: &str, options: &[&str]| {
        let rows = [
            "Submitted for grading - Graded,4.00,10.00,Yes,15 January 2027 9:05,RIGHT,15 January 2027 2:30".to_owned(),
            "Submitted for grading - Graded,4.00,10.00,Yes,16 January 2027 1:05,RIGHT,15 January 2027 2:30".to_owned(),
            "Submitted for grading,,10.00,Yes,15 January 2027 11:30,RIGHT,-".to_owned(),
            format!("Submitted for grading,,10.00,Yes,14 January 2027 {other_time},RIGHT,-"),
        ];
        Vec::from_iter(filled_cells(ENGLISH_HEADING, &rows, options).into_iter().map(|row| row[3].clone()))
    };
    let deadline = ["--deadline", "2027-01-15 12:00"];
    for other_time in ["8:00", "12:00", "8:00 PM"] {
        assert_eq!(points(other_time, &[]), ["4.00", "10.00", "10.00", "10.00"], "{other_time}");
        assert_eq!(points(other_time, &deadline), ["4.00", "4.00", "", "10.00"], "{other_time}");
    }
    for other_time in ["13:00", "0:10"] {
        assert_eq!(points(other_time, &deadline), ["10.00", "4.00", "10.00", "10.00"], "{other_time}");
    }
}

#[test]
fn a_locked_grade_stays_if_its_column_has_been_moved() {
    let heading =
        "Id,Naam,Wijzigbaar,Status,Cijfer,Maximaal cijfer,Gewijzigd (inzending),Tekst,Gewijzigd (beoordeling)";
    let rows = ["Ja", "Nee"].map(|changeable| format!("{changeable},Ingestuurd,,10.00,{FRIDAY},RIGHT,-"));
    let points: Vec<String> = filled_cells(heading, &rows, &[]).into_iter().map(|row| row[4].clone()).collect();
    assert_eq!(points, ["10.00", ""]);
}

#[test]
fn a_students_text_stays_text_and_the_cells_that_moodle_imports_stay_unchanged() {
    let heading = format!("{ENGLISH_HEADING},Feedback comments");
    for (answer, expected) in [
        ("=1+1", "\"'=1+1\""),
        ("\"+1 \"\"a\"\"\"", "\"'+1 \"\"a\"\"\""),
        ("-1+1", "\"'-1+1\""),
        ("@SUM(A1)", "\"'@SUM(A1)\""),
        ("\t=1+1", "\"'\t'=1+1\""),
        (" =1+1", "\"' =1+1\""),
        ("see;=1+1", "\"see;'=1+1\""),
        ("1+1=2", "1+1=2"),
    ] {
        let row =
            |answer: &str, feedback: &str| format!("Submitted for grading,,10.00,Yes,{FRIDAY},{answer},-,{feedback}");
        let cells = filled_cells(&heading, &[row("RIGHT", ""), row(answer, "- too short"), row(answer, answer)], &[]);
        assert_eq!(
            [&cells[1][0], &cells[1][7], &cells[1][8], &cells[1][9]],
            ["Participant 1", expected, "-", "- too short"]
        );
        assert_eq!(cells[2][9], expected, "inline comments copy the answer");
    }
    let table = format!("Name,=Heading,Link\n@Ada,\"a\n+1\",{}\n", link("ada"));
    let (csv, _) = grade(&homework(), &table, &["--csv"]);
    assert!(csv.contains("\"'=Heading\"") && csv.contains("\"'@Ada\""), "{csv}");
    assert!(grade(&homework(), &table, &[]).0.contains("\n'@Ada"));
}
