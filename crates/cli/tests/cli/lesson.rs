//! Tests `consensus lesson`, which validates teaching files such as challenges and slide decks.

use super::*;

#[test]
fn each_file_with_a_mistake_is_named() {
    let right = challenge("unseat-a-leader");
    let text = std::fs::read_to_string(&right).expect("a text");
    let wrong = file("wrong.json", text.replace("\"title\"", "\"titel\""));
    let missed = file("missed.json", text.replace("\"by_ms\": 450", "\"by_ms\": 1"));
    let (code, output, error) = outcome(&["lesson", &wrong, &right, &missed]);
    assert_eq!((code, output), (2, format!("{right}: a challenge without mistakes\n")));
    let lines: Vec<&str> = error.lines().collect();
    assert!(lines[0].starts_with(&format!("{wrong}: titel: unknown field; a challenge has ")), "{}", lines[0]);
    assert!(
        lines[1].starts_with(&format!("{missed}: unseat-a-leader: the reference solution is not met: ")),
        "{}",
        lines[1]
    );
    assert_eq!(lines.len(), 2);
}

#[test]
fn a_missing_file_is_named_once() {
    assert_eq!(run_err(&["lesson", "missing.json"]).matches("missing.json").count(), 1);
}

fn deck(name: &str, scenarios: Value) -> String {
    file(name, json!({ "version": 1, "title": "Week 5", "scenarios": scenarios }).to_string())
}

#[test]
fn a_deck_lists_names_files_links_and_scenarios() {
    let link = run_ok(&["link", &split_brain()]);
    file("slide one.json", std::fs::read(split_brain()).expect("a file"));
    let inline_scenario = json!({ "version": 1, "protocol": "paxos", "nodes": 3, "network": partially_synchronous(), "stop": { "at_ms": 1000 } });
    let path = deck("deck.json", json!(["raft-figure-8", "slide one.json", link.trim(), inline_scenario]));
    assert_eq!(run_ok(&["lesson", &path]), format!("{path}: a collection without mistakes\n"));
    run_ok(&["lesson", &repository("www/decks/consensus.json")]);
    let document = std::fs::read_to_string(repository("docs/courses.md")).expect("a text");
    let example = document.split("```json").nth(1).and_then(|rest| rest.split("```").next()).expect("an example");
    run_ok(&["lesson", &file("example-deck.json", example)]);
}

#[test]
fn a_slide_with_a_mistake_is_named() {
    file("bad-slide.json", r#"{"version": 1, "protocol": "raft", "nodes": 0}"#);
    for (slide, cause) in [
        (json!("raft-figure-9"), "the name of a scenario"),
        (json!("absent.json"), "absent.json"),
        (json!("bad-slide.json"), "bad-slide.json: nodes: "),
        (json!("/slides/one.json"), "relative to the collection"),
        (json!("https://example.org/#v2.AAAA"), "link"),
        (json!({ "version": 1, "protocol": "rat" }), "protocol: "),
        (json!(7), "the name of a scenario"),
    ] {
        let message = run_err(&["lesson", &deck("bad-deck.json", json!(["paxos-duel", slide]))]);
        assert!(message.contains(": scenarios[1]: ") && message.contains(cause), "{message}");
    }
    assert!(run_err(&["lesson", &deck("empty-deck.json", json!([]))]).ends_with("found none"));
    let long = deck("long-deck.json", json!(vec!["paxos-duel"; 201]));
    assert!(run_err(&["lesson", &long]).ends_with("expected at most 200 scenarios, found 201"));
}

#[test]
fn a_slide_with_a_caption_stops_within_its_run() {
    let link = run_ok(&["link", &split_brain(), "--at-ms", "100"]);
    let slide = |stops: Value| json!({ "link": link.trim(), "caption": "Two leaders", "stops": stops });
    let stops = json!([{ "event": 400 }, { "event": 400, "beat": 2, "text": "Look at n0." }]);
    run_ok(&["lesson", &deck("captions.json", json!([slide(stops), slide(json!([]))]))]);
    for (slide, cause) in [
        (slide(json!([{ "event": 1 }])), "[0].stops: expected stops after the moment of the link"),
        (slide(json!([{ "event": 500 }, { "event": 500 }])), "[0].stops[1]: expected a stop after the previous one"),
        (slide(json!([{ "event": 2_000_000 }])), "[0]: stops: the run ends after "),
        (slide(json!([{ "event": 500, "text": "" }])), "[0].stops[0].text: expected a string of 1 to 240"),
        (json!({ "link": link.trim(), "stops": [] }), "[0].caption: missing"),
        (json!({ "link": "#v2.AAAA", "caption": "Two leaders", "stops": [] }), "[0].link: the link is damaged"),
        (json!({ "link": link.trim(), "title": "Two leaders" }), "[0].title: unknown field"),
    ] {
        let message = run_err(&["lesson", &deck("bad-captions.json", json!([slide]))]);
        assert!(message.contains(cause), "{message}");
    }
}
