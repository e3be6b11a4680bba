//! Tests `consensus handout`, which makes the students' copy of a file, and the grading of personal homework, in which
//! a student's ID selects an *instance*: the challenge with a particular seed.

use super::*;
use consensus_engine::learning::{Challenge, Stamp};
use consensus_simulation::scenario::link;
use consensus_teaching::homework::{Instances, Sheet, Student, id_key, instance, student_of};
use std::rc::Rc;

fn json_of(path: &str) -> Value {
    serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap()
}

/// Writes a shipped challenge with personal instances to the file `name`.
fn personal(name: &str, id: &str, instances: u64) -> String {
    let mut json = json_of(&challenge(id));
    json["personal"] = instances.into();
    file(name, json.to_string())
}

/// Returns the handout of a file, and the notices.
fn handout(path: &str) -> (Value, String) {
    let (code, handout, notices) = outcome(&["handout", path]);
    assert_eq!(code, 0, "{notices}");
    (serde_json::from_str(&handout).unwrap(), notices)
}

fn solution(path: &str, student: &str) -> String {
    run_ok(&["grade", path, "--solution", "--student", student]).trim().to_owned()
}

fn marks(path: &str, name: &str, table: impl AsRef<[u8]>) -> Vec<Value> {
    let (code, rows, error) = outcome(&["grade", path, "--submissions", &file(name, table), "--json"]);
    assert_eq!(code, 0, "{error}");
    serde_json::from_str(&rows).unwrap()
}

fn statuses(marks: &[Value]) -> Vec<&str> {
    marks.iter().map(|mark| mark["status"].as_str().unwrap()).collect()
}

fn reason(mark: &Value) -> &str {
    mark["reasons"][0]["sentence"].as_str().unwrap()
}

#[test]
fn no_handout_of_a_shipped_challenge_reveals_its_solution() {
    let (collection, _) = handout(&repository("www/lessons/collection.json"));
    let groups = collection["challenges"].as_array().unwrap();
    let all: Vec<&Value> = groups.iter().flat_map(|group| group["challenges"].as_array().unwrap()).collect();
    assert!(all.len() >= 45);
    let allowed = [
        "$schema", "version", "id", "title", "mission", "scenario", "allow", "limits", "keep", "twin", "apart_ms",
        "goal", "handout",
    ];
    for student_copy in all {
        let id = student_copy["id"].as_str().unwrap();
        assert!(
            student_copy.as_object().unwrap().keys().all(|field| allowed.contains(&field.as_str())),
            "{student_copy}"
        );
        assert_eq!(
            (&student_copy["scenario"]["title"], &student_copy["scenario"]["watch"]),
            (&json!(""), &Value::Null),
            "{id}"
        );
        let full = Challenge::from_json(&json_of(&challenge(id)).to_string()).unwrap();
        let student_copy = Challenge::from_json(&student_copy.to_string()).unwrap();
        let run = student_copy.open().unwrap().recording();
        assert!(consensus_engine::learning::grade::belongs(&full, &run), "{id}");
        assert_eq!(Stamp::of(&student_copy).version, Stamp::of(&full).version, "{id}");
        assert!(student_copy.solved().is_err() && student_copy.help.withhold_solution, "{id}");
    }
}

#[test]
fn neither_a_handout_nor_its_links_name_the_broken_variant() {
    let (collection, notices) = handout(&repository("www/lessons/collection.json"));
    assert!(!notices.contains("names its broken variant"), "{notices}");
    let groups = collection["challenges"].as_array().unwrap();
    let mut checked = 0;
    for json in groups.iter().flat_map(|group| group["challenges"].as_array().unwrap()) {
        let path = challenge(json["id"].as_str().unwrap());
        let full = Challenge::from_json(&json_of(&path).to_string()).unwrap();
        let variants = full.scenario.protocol.variants;
        let Some(variant) = variants.iter().find(|variant| variant.id == full.scenario.variant) else { continue };
        let student_copy = Challenge::from_json(&json.to_string()).unwrap();
        let mut answer = full.solved().unwrap();
        let answer_with_name = answer.clone();
        answer.scenario = student_copy.scenario.clone();
        let link = link::try_encode(&answer).unwrap();

        let payload = link::unpack(&link::best(&link).unwrap()).unwrap();
        let printed = ["run", "trace"].map(|command| outcome(&[command, &link]).1);
        for text in [json.to_string(), payload.to_string()].into_iter().chain(printed) {
            assert!(text.contains("hidden-"), "{path}: {text:.300}");
            assert!([variant.id, variant.title, variant.rule].iter().all(|name| !text.contains(name)), "{path}");
        }
        // Links from handouts with and without the name are marked by either copy.
        for task in [&full, &student_copy] {
            for answer in [&link::decode(&link).unwrap().0, &answer_with_name] {
                assert!(consensus_engine::learning::grade(task, answer).met, "{path}");
            }
        }
        checked += 1;
    }
    assert!(checked >= 19, "{checked}");

    // Files that have been handed out depend on this alias.
    let mut own = json_of(&challenge("paxos-second-value"));
    own["id"] = json!("paxos-own-value");
    let (json, notices) = handout(&file("named-variant.json", own.to_string()));
    assert_eq!(json["scenario"]["variant"], "hidden-29d16c22");
    assert!(notices.contains("names its broken variant"), "{notices}");
}

#[test]
fn the_students_copy_of_a_practice_set_has_no_solution_but_is_marked() {
    let set: Value = SET.parse().unwrap();
    for own in [set.clone(), json!({"version": 1, "title": "Week", "practice": [set]})] {
        let own = file("own-set.json", own.to_string());
        let (student_copy, notices) = handout(&own);
        assert!(notices.contains("A determined student can compute the answers"), "{notices}");
        let student_copy = file("set-for-students.json", student_copy.to_string());
        assert!(run_err(&["grade", &student_copy, "--solution", "--student", "ada"]).contains("students’ copy"));
        let table = format!("ID,Link\nada,{}\n", solution(&own, "ada"));
        assert_eq!(statuses(&marks(&student_copy, "set-class.csv", table)), ["met"]);
    }
}

#[test]
fn a_handout_keeps_hints_on_request_and_judges_no_claim() {
    let path = challenge("two-orders-through-a-sequencer");
    let (_, text, notices) = outcome(&["handout", &path, "--hints"]);
    assert!(text.contains("\"hint") && !text.contains("\"impossible\""), "{text}");
    assert!(notices.contains("is impossible, which only your own file knows"), "{notices}");
    let student_copy = file("claim-handout.json", &text);
    assert_eq!(outcome(&["handout", &student_copy]).1, text);
    assert_eq!(statuses(&marks(&student_copy, "claims.csv", "Ada,impossible\n")), ["inconclusive"]);
    assert!(run_err(&["grade", &student_copy, "--solution"]).contains("students’ copy"));
    assert_eq!(run_ok(&["lesson", &student_copy]), format!("{student_copy}: a challenge without mistakes\n"));
}

#[test]
fn the_handout_of_a_collection_holds_its_slides_and_no_misplaced_challenge() {
    let shipped = json_of(&challenge("unseat-a-leader"));
    file("handout-slide.json", shipped["scenario"].to_string());
    let deck = r#"{"version": 1, "title": "Week", "scenarios": ["handout-slide.json", "raft-split-brain"]}"#;
    let (json, _) = handout(&file("handout-deck.json", deck));
    assert_eq!(json["scenarios"][0]["protocol"], "raft");
    assert_eq!(json["scenarios"][1], "raft-split-brain");

    file("misplaced.json", shipped.to_string());
    let collection = r#"{"version": 1, "title": "Week", "groups": [{"title": "Leaders", "lessons": ["misplaced"]}]}"#;
    assert!(run_err(&["handout", &file("misplacing.json", collection)]).contains("misplaced.json: "));
}

#[test]
fn a_wrong_solution_makes_no_handout() {
    let mut json = json_of(&challenge("unseat-a-leader"));
    json["solution"][0]["by_ms"] = 1.into();
    assert!(run_err(&["handout", &file("wrong.json", json.to_string())]).contains("the reference solution is not met"));
}

#[test]
fn each_instance_of_a_handout_is_solvable_and_fits_its_mission() {
    let path = personal("twelve.json", "unseat-a-leader", 12);
    let (json, notices) = handout(&path);
    assert!(notices.contains("has 12 instances, and your solution meets each of them."), "{notices}");
    let full = Rc::new(Challenge::from_json(&json_of(&path).to_string()).unwrap());
    let student_copy = Rc::new(Challenge::from_json(&json.to_string()).unwrap());
    let seeds = &student_copy.personal.as_ref().unwrap().seeds;
    assert_eq!(seeds.iter().collect::<std::collections::BTreeSet<_>>().len(), 12);
    for seed in seeds {
        let challenge = full.with_seed(*seed);
        assert!(consensus_engine::learning::grade(&challenge, &challenge.solved().unwrap()).met, "{seed}");
        let leads = challenge.open().unwrap().world().leadership(consensus_protocols::protocol::NodeId(1)).is_some();
        assert!(leads, "the mission says that n1 leads: {seed}");
    }
    let (marker, page) = (Instances::of(&full).unwrap(), Instances::of(&student_copy).unwrap());
    for id in ["ada", "grace", "alan", "4711"] {
        let student = Student::new(id).unwrap();
        assert_eq!(marker.seed_of(&student), page.seed_of(&student), "{id}");
    }
}

#[test]
fn a_challenge_whose_seed_does_not_matter_says_so_and_still_carries_the_id() {
    let path = personal("by-hand.json", "paxos-second-value", 12);
    let (json, notices) = handout(&path);
    assert!(json.get("seeds").is_none() && notices.contains("cannot be made personal: the seed does not"), "{notices}");
    let (ada, grace) = (solution(&path, "a1"), solution(&path, "g2"));
    let marks = marks(&path, "by-hand.csv", format!("a1,{ada}\ng2,{grace}\nx3,{ada}\n"));
    assert_eq!(statuses(&marks), ["met", "met", "not-met"]);
    assert!(marks[1]["notes"][0].as_str().unwrap().starts_with("the same moves as “a1”"), "{}", marks[1]);
}

#[test]
fn a_personal_link_counts_only_for_its_student() {
    let path = personal("class.json", "unseat-a-leader", 500);
    let [ada, jose, typo] = ["0012345", " JOSE\u{301} ", "77778"].map(|id| solution(&path, id));
    let public = run_ok(&["grade", &challenge("unseat-a-leader"), "--solution"]);
    let table = format!(
        "Name,Student ID,Comment,Link\nAda,12345,,{ada}\nBob,222,12345,{ada}\nJosé,333,,{jose}\nEve,77777,,{typo}\n\
         Kim,555,,{public}Tom,666,,{ada} {}\n",
        solution(&path, "666")
    );
    let marks = marks(&path, "personal.csv", table);
    assert_eq!(statuses(&marks), ["met", "not-met", "other-id", "other-id", "not-met", "met"]);
    assert_eq!(reason(&marks[1]), "The link was made for the ID “0012345”, which belongs to “Ada, 12345”.");
    assert!(reason(&marks[3]).ends_with("For that ID it is right.") && marks[3]["met"] == false);
    assert_eq!(reason(&marks[4]), "The link was made without a student ID.");
    assert_eq!(marks[0]["notes"], json!(["a link for the same ID was handed in by “Bob, 222”"]));
    assert_eq!(outcome(&["grade", &path, &ada, "--student", "12345"]).0, 0);
    assert_eq!(outcome(&["grade", &path, &ada, "--student", "222"]).0, 3);
}

#[test]
fn an_id_is_found_in_any_form_of_table() {
    let path = personal("forms.json", "paxos-second-value", 2);
    for (id, table, status) in [
        ("ada.l", "E-mail,Link\nAda.L@example.org,LINK", "met"),
        ("ada.l@example.org", "Login,Link\nada.l,LINK", "met"),
        ("ada@example.org", "E-mail,Link\nada@example.com,LINK", "other-id"),
        ("s123", "Ada Lovelace (s123): LINK", "met"),
        ("Ada Lovelace", "First name,Last name,Link\nAda,Lovelace,LINK", "met"),
        ("123", "Name,学号,Link\nAda,123,LINK\nBob,456,\nEve,789,", "met"),
        ("cs101", "Name,Course,Link\nAda,CS101,LINK\nBob,CS101,\nEve,CS101,", "other-id"),
        ("23", "Time,Name,Link\n1 May 2026 10:23,Ada,LINK", "other-id"),
        ("12", "ID,Link\n12 345 678,LINK", "other-id"),
        ("4711", "Student ID,Comment,Link\n4712,I worked with 4711,LINK\n4711,easy,", "not-met"),
        ("4711", "Student ID,Partner ID,Link\n4712,4711,LINK\n4711,4712,", "not-met"),
        ("4711", "Student ID,Partner ID,Link\n4711,4712,LINK\n4712,4711,", "met"),
        ("2", "ID,Name,Roll,Link\n1,Ada,2,LINK\n2,Bob,1,", "met"),
    ] {
        assert_eq!(
            statuses(&marks(&path, "forms.csv", table.replace("LINK", &solution(&path, id))))[0],
            status,
            "{id}"
        );
    }
}

#[test]
fn a_link_with_another_id_written_into_it_has_the_wrong_seed() {
    let path = personal("edited.json", "unseat-a-leader", 500);
    let full = Challenge::from_json(&json_of(&path).to_string()).unwrap();
    let (mut run, _) = link::decode(&solution(&path, "ada")).unwrap();
    run.scenario = instance(&full, &Student::new("bob").unwrap(), run.scenario.seed).scenario;
    let marks = marks(&path, "edited.csv", format!("bob,{}\n", link::try_encode(&run).unwrap()));
    assert!(reason(&marks[0]).ends_with("the field “seed” differs."), "{}", marks[0]);
}

#[test]
fn a_seed_on_which_waiting_wins_is_not_an_instance() {
    let mut json = json_of(&challenge("unseat-a-leader"));
    json["goal"] = json!({"any": [{"leader": 0}, {"leader": 2}]});
    json["personal"] = 2.into();
    let (full, bob) = (Challenge::from_json(&json.to_string()).unwrap(), Student::new("bob").unwrap());
    // The student has written other seeds into the handout, and has done nothing else.
    let runs = (2..14).map(|seed| instance(&full, &bob, seed)).filter_map(|student_copy| {
        let run = student_copy.open().unwrap().recording();
        consensus_engine::learning::grade(&student_copy, &run).met.then_some(run)
    });
    let rows: String = runs.map(|run| format!("bob,{}\n", link::try_encode(&run).unwrap())).collect();
    let marks = marks(&file("waiting.json", json.to_string()), "waiting.csv", rows);
    assert!(marks.len() > 1 && statuses(&marks).iter().all(|status| *status == "not-met"), "{marks:?}");
}

#[test]
fn marks_stay_when_the_solution_is_changed_after_the_handout() {
    let path = personal("before.json", "two-leaders-at-once", 500);
    let rows: String = (1..=4).map(|id| format!("{id},{}\n", solution(&path, &id.to_string()))).collect();
    let mut json = json_of(&path);
    json["solution"] = json!([{"at_ms": 3000, "do": "heal", "optional": true}]);
    let marks = marks(&file("after.json", json.to_string()), "changed.csv", rows);
    assert_eq!(statuses(&marks), ["met"; 4]);
    assert!(marks[0]["notes"][0].as_str().unwrap().contains("was changed"), "{}", marks[0]);
}

#[test]
fn equal_runs_are_flagged_but_not_equal_claims() {
    let path = challenge("unseat-a-leader");
    let link = run_ok(&["grade", &path, "--solution"]);
    let rows = marks(&path, "equal.csv", format!("Ada,{link}Grace,https://example.org/{link}Ada,{link}"));
    assert_eq!(statuses(&rows), ["met"; 3]);
    assert_eq!(rows[1]["notes"], json!(["the same moves as “Ada”, which independent work can also lead to"]));
    assert_eq!(marks(&path, "twice.csv", format!("Ada,{link}Ada,{link}"))[0]["notes"], json!([]));
    let path = challenge("two-orders-through-a-sequencer");
    let run = Challenge::from_json(&json_of(&path).to_string()).unwrap().open().unwrap().recording();
    let claim = link::try_encode(&run).unwrap() + "&impossible";
    let rows = marks(&path, "equal-claims.csv", format!("Ada,{claim}\nGrace,{claim}\n"));
    assert_eq!((statuses(&rows), &rows[0]["notes"]), (vec!["met"; 2], &json!([])));
}

#[test]
fn a_collection_marks_the_challenge_that_the_links_answer() {
    let collection = repository("www/lessons/collection.json");
    let link = run_ok(&["grade", &collection, "--challenge", "one-slow-node", "--solution"]);
    assert_eq!(statuses(&marks(&collection, "of-collection.csv", format!("Ada,{link}"))), ["met"]);
    assert!(run_err(&["grade", &collection, "--solution"]).contains("name the challenge to mark"));
}

const SET: &str =
    r#"{"version": 1, "id": "week", "title": "Week", "questions": [{"kind": "fifo-deliver", "count": 3}], "pass": 2}"#;

fn sheet(text: &str) -> Sheet {
    Sheet::from_link(&link::best(text).unwrap()).unwrap().unwrap()
}

#[test]
fn a_practice_set_is_scored_for_its_student() {
    let path = file("set.json", SET);
    let with_wrong = |id: &str, wrong: usize| {
        let mut sheet = sheet(&solution(&path, id));
        sheet.answers.iter_mut().take(wrong).for_each(|answer| *answer = answer.map(|bits| bits ^ 1));
        sheet.link()
    };
    assert_ne!(sheet(&solution(&path, "a1")).question(0), sheet(&solution(&path, "b2")).question(0));
    let easier = solution(&file("easier.json", SET.replace(": 3", ": 2")), "e5");
    let (blank, run) =
        (run_ok(&["handout", &path, "--link"]), run_ok(&["grade", &challenge("one-slow-node"), "--solution"]));
    let table = format!(
        "ID,Link\na1,{}\nb2,{} {}\nc3,{}\nd4,{}\ne5,{easier}\nf6,{blank}g7,{run}h8,{}\n",
        with_wrong("a1", 1),
        with_wrong("b2", 3),
        with_wrong("b2", 2),
        with_wrong("c3", 0),
        with_wrong("c3", 0),
        &with_wrong("h8", 0)[..60],
    );
    let rows = marks(&path, "set.csv", &table);
    assert_eq!(statuses(&rows), ["met", "not-met", "met", "not-met", "not-met", "not-met", "not-met", "unreadable"]);
    assert_eq!(reason(&rows[1]), "A pass takes 2 right answers. Wrong or unanswered: questions 1 and 2.");
    assert_eq!(rows[0]["notes"], json!(["wrong or unanswered: question 1"]));
    let (_, csv, _) = outcome(&["grade", &path, "--submissions", &file("set.csv", &table), "--csv"]);
    let points: Vec<&str> = csv.lines().map(|line| line.split(',').nth(1).unwrap().trim_matches('"')).collect();
    assert_eq!(points, ["Right answers", "2", "1", "3", "", "", "", "", ""]);
    assert!(
        run_err(&["grade", &file("none.json", SET.replace("fifo", "lifo")), "--solution"])
            .contains("questions[0].kind")
    );
}

#[test]
fn spellings_of_an_id_have_one_key() {
    for spellings in [
        &["Ada.L", " ada l ", "ＡＤＡＬ", "ada\u{200b}l"][..],
        &["José", "Jose\u{301}", "JOSE"],
        &["김민준", "\u{1100}\u{1175}\u{11b7}\u{1106}\u{1175}\u{11ab}\u{110c}\u{116e}\u{11ab}"],
        &["Strauß", "STRAUSS", "STRAUẞ"],
        &["Işık", "IŞIK", "işik"],
        &["0012345", "12345", "12345.0", "'12345", "12 345", "۱۲۳۴۵"],
    ] {
        assert!(spellings.iter().all(|id| id_key(id) == id_key(spellings[0])), "{spellings:?}");
    }
    assert_ne!(id_key("123450"), id_key("12345"));
    assert!(Student::new(" - ").is_err() && Student::new(&"a".repeat(101)).is_err());
}

/// Classes have handed in links that depend on these values.
#[test]
fn an_id_keeps_its_instance_and_its_questions() {
    let (run, _) = link::decode(&solution(&personal("kept.json", "unseat-a-leader", 500), "Ada")).unwrap();
    assert_eq!((run.scenario.seed, run.scenario.title.as_str()), (584, "Student ID: Ada"));
    assert_eq!(student_of(&run.scenario).unwrap().id(), "Ada");
    assert_eq!(sheet(&solution(&file("kept-set.json", SET), "Ada")).answers, [Some(3), Some(2), Some(8)]);
}

#[test]
fn a_class_list_gives_each_student_a_different_instance() {
    let path = personal("listed.json", "unseat-a-leader", 5);
    let ids: Vec<String> = (0..12).map(|number| format!("s48{number:02}")).collect();
    let rows: String = ids.iter().map(|id| format!("Ada {},{id},{id}@uni.example\n", &id[..1])).collect();
    let list = file("listed.csv", format!("Full name,ID number,Email address\n{rows}"));
    let (code, text, notices) = outcome(&["handout", &path, "--class", &list]);
    assert!(code == 0 && notices.contains("has 12 IDs in “ID number”, such as “s4800”"), "{notices}");
    assert!(notices.contains("gives each student of the list a different instance"), "{notices}");
    assert!(!text.contains("s48"), "{text}");
    // Students do not know the number that Moodle gives them in a worksheet.
    let rows: String =
        (70..).zip(&ids).map(|(number, id)| format!("Participant {number},Ada,{id},{id}@uni.example\n")).collect();
    let worksheet = file("listed-worksheet.csv", format!("Identifier,Full name,ID number,Email address\n{rows}"));
    assert_eq!(outcome(&["handout", &path, "--class", &worksheet]).1, text);
    let plain_list = file("listed.txt", ids.join("\n"));
    assert_eq!(outcome(&["handout", &path, "--class", &plain_list]).1, text);

    let instances = |text: &str| Instances::of(&Rc::new(Challenge::from_json(text).unwrap())).unwrap();
    let (listed, plain) = (instances(&text), instances(&handout(&path).0.to_string()));
    let students: Vec<Student> = ids.iter().map(|id| Student::new(&id.to_uppercase()).unwrap()).collect();
    let seeds: std::collections::BTreeSet<u64> = students.iter().map(|student| listed.seed_of(student)).collect();
    assert_eq!(seeds.len(), 12);
    let unlisted = Student::new("late").unwrap();
    assert_eq!(listed.seed_of(&unlisted), plain.seed_of(&unlisted));

    // The lecturer's file marks them without the list.
    let full = Challenge::from_json(&json_of(&path).to_string()).unwrap();
    let row = |student: &Student| {
        let solved = instance(&full, student, listed.seed_of(student)).solved().unwrap();
        format!("{},{}\n", student.id(), link::try_encode(&solved).unwrap())
    };
    let marks = marks(&path, "listed-links.csv", students.iter().map(row).collect::<String>());
    assert!(marks.iter().all(|mark| mark["status"] == "met" && mark["notes"] == json!([])), "{marks:?}");
}

#[test]
fn a_class_with_more_students_than_instances_gets_a_warning() {
    let path = personal("crowded.json", "unseat-a-leader", 2);
    let list = file("crowded.txt", (1000..1100).map(|id| format!("{id}\n")).collect::<String>());
    assert!(outcome(&["handout", &path, "--class", &list]).2.contains(" of 100 students get that of a classmate"));
    assert!(
        run_err(&["handout", &path, "--class", &file("empty-class.txt", "ID number\n")]).contains("no student IDs")
    );
}

#[test]
fn a_class_list_with_ids_that_a_spreadsheet_has_changed_is_rejected() {
    let path = personal("spoilt.json", "unseat-a-leader", 2);
    for id in ["1.001E+03", "1,23457E+11", "1001.00", "#REF!"] {
        let list = file("spoilt.csv", format!("Name;ID number\nAda;1000\nBob;{id}\n"));
        let message = run_err(&["handout", &path, "--class", &list]);
        assert!(message.contains(&format!("line 3 has “{id}”")), "{message}");
    }
}
