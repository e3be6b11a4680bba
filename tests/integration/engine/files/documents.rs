//! Tests the parsing of hand-written JSON, and the detection of a file's kind, such as a challenge or saved progress.

use consensus_engine::learning::Document;
use consensus_simulation::input;
use consensus_simulation::scenario::{Scenario, bounds, json};
use test_support::user_files::case;

fn document(bytes: &[u8]) -> Result<Document, String> {
    Document::from_json(&input::text(bytes).map_err(|error| error.to_string())?).map_err(|error| error.to_string())
}

#[test]
fn unambiguous_spellings_are_accepted() {
    let exact = r#"{"version": 1, "protocol": "multi-paxos", "nodes": 5, "network": {"model": "partially-synchronous"},
        "script": [{"at_ms": 1000, "do": "crash", "node": "leader"}, {"do": "skew", "node": 2, "by_ms": -5},
                   {"do": "drop", "match": {"kind": "Accept"}, "count": "all"}, {"do": "propose", "node": 0, "value": "Red 5.0"}],
        "stop": {"at_ms": 2000}}"#;
    let typed = r#"{"version": 1.0, "protocol": "Multi Paxos", "nodes": 5.0, "network": {"model": "Partially_Synchronous"},
        "script": [{"at_ms": 1e3, "do": "Crash", "node": "Leader"}, {"do": "SKEW", "node": "n2", "by_ms": -5.0},
                   {"do": "drop", "match": {"kind": "accept"}, "count": "All"}, {"do": "propose", "node": 0.0, "value": "Red 5.0"}],
        "stop": {"at_ms": 2000.00}}"#;
    assert_eq!(Scenario::try_from_json(typed), Ok(Scenario::try_from_json(exact).unwrap()));
}

#[test]
fn a_number_that_a_double_cannot_hold_is_not_rounded() {
    assert_eq!(json::parse(b"9007199254740993.0").unwrap().as_u64(), None);
}

#[test]
fn a_syntax_error_is_reported_with_its_location() {
    let comment = Scenario::try_from_json(case("scenario-comment.json")).unwrap_err();
    assert_eq!(comment.to_string(), "not JSON: a comment at line 1 column 48; JSON allows no comments, so remove it");
    let comma = document(&case("page-trailing-comma.json")).unwrap_err();
    assert!(comma.starts_with("not JSON: a trailing comma before the bracket at line 3 column"), "{comma}");
    for (text, start) in [
        ("/* a */ {}", "a comment at line 1 column 1"),
        ("{\"é\": 1 # one\n}", "a comment at line 1 column 9"),
        ("{\r\n'a': 1}", "a single quote at line 2 column 1"),
        ("{“a”: 1}", "a typographic quote at line 1 column 2"),
        ("{\"a\":\u{a0}1}", "an invisible character at line 1 column 6"),
        ("{\"a\": True}", "a capitalised word at line 1 column 7"),
        ("{a: 1}", "a word without quotes at line 1 column 2"),
        ("{\"a\": raft}", "a word without quotes at line 1 column 7"),
        ("{\"a\": \"C:\\x\"}", "a lone backslash at line 1"),
        ("{\"a\": \"one\ntwo\"}", "a string on line 1 has a line break"),
        ("{\"a\": [1,\n2", "the text ends at line 2"),
        ("{\"a\": 1\n\"b\": 2}", "expected `,` or `}` at line 2 column 1"),
    ] {
        let error = json::parse(text.as_bytes()).unwrap_err().to_string();
        assert!(error.starts_with(&format!("not JSON: {start}")), "{text}: {error}");
    }
}

#[test]
fn a_challenge_with_a_byte_order_mark_is_read() {
    assert!(
        matches!(document(&case("challenge-bom.json")), Ok(Document::Challenge(challenge)) if challenge.id == "crash")
    );
}

#[test]
fn saved_progress_is_read() {
    let Ok(Document::Progress(progress)) = document(br#"{"lessons":["paxos","zab"],"challenges":["nobody-leads"]}"#)
    else {
        panic!("not progress");
    };
    assert_eq!(
        (progress.lessons.join(" "), progress.challenges.join(" ")),
        ("paxos zab".into(), "nobody-leads".into())
    );
    assert!(matches!(document(br#"{"lessons":[],"challenges":[]}"#), Ok(Document::Progress(_))));
}

#[test]
fn an_unrelated_file_is_not_read_as_progress() {
    let unrelated = "the file is not a lesson, a challenge, a collection or saved progress";
    assert_eq!(document(&case("page-unrelated.json")), Err(unrelated.to_owned()));
    for text in ["{}", "[]", "[[], []]", "null", r#"{"name": "app", "version": "1.0.0"}"#] {
        assert_eq!(document(text.as_bytes()), Err(unrelated.to_owned()), "{text}");
    }
    for text in [r#"{"lessons": ["Week 1"]}"#, r#"{"lessons": 5}"#, r#"{"lessons": [], "room": "B2"}"#] {
        assert!(document(text.as_bytes()).is_err(), "{text}");
    }
    assert!(document(&case("scenario-utf-16.json")).unwrap_err().starts_with("the file is a scenario"));
    assert!(document(&vec![b' '; bounds::FILE_BYTES + 1]).unwrap_err().ends_with("at most 1048576 are read"));
}
