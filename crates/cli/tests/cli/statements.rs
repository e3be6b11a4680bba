//! Checks what the commands say about the runs in `tests/runs/`, each of which makes a wrong statement easy.

use super::*;
use consensus_narration::beats;
use consensus_simulation::scenario::link;
use std::ops::RangeInclusive;

fn run_file(name: &str) -> String {
    repository(&format!("crates/cli/tests/runs/{name}"))
}

fn brief(path: &str) -> Value {
    serde_json::from_str(&run_ok(&["run", path, "--brief"])).unwrap()
}

fn figure(name: &str, kind: &str) -> String {
    outcome(&["export", &run_file(name), "--figure", kind]).1
}

/// Returns the text of the beats that end at `at_ms`, in a story that begins at `from_ms`.
fn narration(name: &str, from_ms: u64, at_ms: u64) -> String {
    narration_of_range(name, from_ms, at_ms..=at_ms)
}

/// Returns the text of the beats that end within `end_ms`, in a story that begins at `from_ms`.
fn narration_of_range(name: &str, from_ms: u64, end_ms: RangeInclusive<u64>) -> String {
    let (recording, _) = link::decode(std::fs::read_to_string(run_file(name)).unwrap().trim()).unwrap();
    let mut session = Session::open(recording).unwrap();
    session.advance((end_ms.end() + 1000) * 1000);
    let events = events(&session);
    let start = events.partition_point(|event| event.at < from_ms * 1000);
    let beats = beats::between(&session, start as u32..events.len() as u32);
    beats
        .into_iter()
        .filter(|beat| end_ms.contains(&(events[beat.events.end as usize - 1].at / 1000)))
        .map(|beat| beat.sentence)
        .collect()
}

#[test]
fn a_write_that_every_replica_has_forgotten_is_reported_as_lost() {
    const PROPERTY: &str = "Acknowledged write not lost";
    let path = run_file("lost-write-holds.json");
    let report = brief(&path);
    assert_eq!(report["properties"][PROPERTY], "not promised");
    let why = report["violated_but_not_promised"][PROPERTY].as_str().unwrap();
    assert!(why.starts_with("paid was acknowledged") && why.contains("A majority of the nodes is up"), "{why}");

    let mut with_survivor: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    with_survivor["script"].as_array_mut().unwrap().retain(|step| step["node"] != 2);
    assert_eq!(brief(&file("survivor.json", with_survivor.to_string()))["properties"][PROPERTY], "holds");
}

#[test]
fn the_brief_report_shows_which_unpromised_properties_were_violated() {
    let violated = &brief(&run_file("brief-hides-order.json"))["violated_but_not_promised"];
    assert!(violated["FIFO order"].as_str().unwrap().contains("second"));
    assert_eq!(brief(&split_brain())["violated_but_not_promised"], json!({}));
}

#[test]
fn a_storyboard_counts_the_elections_of_the_whole_run() {
    assert!(figure("elections.json", "storyboard").contains("86 elections fail. n0, in an election, term 88"));
}

#[test]
fn a_storyboard_of_paxos_says_what_became_of_each_value() {
    let svg = figure("paxos-figure.link", "best");
    assert!(svg.contains("n0 wanted red, but no node has accepted it") && !svg.contains("new entry"));
}

#[test]
fn the_figure_of_a_run_that_has_long_been_idle_shows_its_fault() {
    let svg = figure("empty-figure.json", "best");
    assert!(svg.contains("RequestVote") && svg.contains("n3 crashes"), "{svg}");
}

#[test]
fn a_vote_in_zab_is_credited_to_lost_elections_only_after_a_quorum_has_failed() {
    let failed = narration_of_range("zab-lost-election.link", 0, 0..=2000);
    assert!(failed.contains("has lost fewer elections"), "{failed}");
    // Two nodes have waited for 47 s without a quorum.
    let waited = narration_of_range("zab-vote-reason.link", 40_000, 40_000..=50_000);
    assert!(waited.contains("n3 starts again") && !waited.contains("lost fewer elections"), "{waited}");
}

#[test]
fn a_command_that_a_new_primary_has_moved_is_named_among_the_skipped_ones() {
    let text = narration("pbft-comes-first.link", 2150, 3354);
    assert!(text.contains("B4 and A4 come first"), "{text}");
}

#[test]
fn a_run_that_no_script_repeats_can_be_printed_without_its_changes() {
    let path = run_file("paxos-figure.link");
    let error = run_err(&["scenario", &path]);
    assert!(error.contains("save its link") && error.contains("--without-changes"), "{error}");
    let printed = run_ok(&["scenario", &path, "--without-changes"]);
    assert!(printed.contains("red") && !printed.contains("crash"), "{printed}");
}

#[test]
fn an_answer_with_scripted_moves_gets_a_request_for_the_link() {
    let (code, grade, _) = outcome(&["grade", &challenge("unseat-a-leader"), &run_file("scenario-answer.json")]);
    assert!(code == 3 && grade.contains("hand in the link"), "{grade}");
}

#[test]
fn a_run_under_the_adversary_says_that_it_is_slow() {
    let (code, _, notice) = outcome(&["run", "paxos-adversary", "--brief", "--until", r#"{"at_ms": 20}"#]);
    assert!(code == 0 && notice.contains("the adversary plans each event"), "{notice}");
}

#[test]
fn a_line_that_points_at_a_position_is_ignored_unless_it_states_a_fact() {
    let with_line = |line: &str| file("position.txt", format!("S1: 1 1 2 2\n        {line}\nS2: 1 1 2\nS3: 1 1"));
    for line in ["^ commit point", "↑ commitIndex = 3", "^^^", "committed up to here ^"] {
        let (code, answer, _) = outcome(&["position", &with_line(line)]);
        assert!(code == 0 && answer.contains(&format!("“{line}” is ignored")), "{line}: {answer}");
    }
    for line in ["^ leader", "^ crashed", "^ 2 2"] {
        assert_eq!(outcome(&["position", &with_line(line)]).0, 2, "{line}");
    }
}

#[test]
fn an_acceptor_can_say_in_words_that_it_has_accepted_nothing() {
    let answer = |words: &str| {
        let rows = ["X", "Y", "Z"].map(|name| format!("Acceptor {name}: Promise(4), {words}\n"));
        run_ok(&["position", &file("position.txt", rows.concat())])
    };
    for words in ["no earlier proposal", "no previously accepted value", "nothing accepted before"] {
        assert_eq!(answer(words), answer("accepted nothing"), "{words}");
    }
}

#[test]
fn an_accept_without_a_value_gets_the_advice_to_delete_it() {
    for accept in ["a6v?", "a6?", "accept(6, ?)"] {
        let path = file("position.txt", format!("S1: p3 a3vK\nS2: p3 a3vK p6 {accept}\nS3: p3 p6"));
        let (_, _, error) = outcome(&["position", &path]);
        assert!(error.contains("line 2, column 16: This Accept has no known value. Delete it"), "{error}");
    }
}

#[test]
fn no_figure_says_that_nobody_leads_while_a_second_twin_does() {
    let name = "second-twin-leads.json";
    assert!(figure(name, "storyboard").contains("2 of n3 leads"));
    assert!(figure(name, "rows").contains("Three of four: a quorum. "));
    let diagram = run_ok(&["export", &run_file(name), "--figure", "spacetime", "--from-ms", "2000", "--to-ms", "2600"]);
    assert!(!diagram.contains("no leader"), "{diagram}");
}
