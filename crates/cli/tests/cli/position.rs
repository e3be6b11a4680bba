//! Tests `consensus position`, which analyses a *position* (a cluster state typed as text), and passing a position's
//! link instead of a run.

use super::*;

const POSSIBLE: &str = "S1: 1 1 2\nS2: 1 1\nS3: 1\n";
const IMPOSSIBLE: &str = "1 | 2 | 3";

/// Returns the exit code and the JSON for a text.
fn report(name: &str, text: &str) -> (i32, Value) {
    let (code, printed, notices) = outcome(&["position", "--json", &file(name, text)]);
    (code, printed.parse().unwrap_or_else(|_| panic!("{notices}")))
}

#[test]
fn each_kind_has_its_fields_and_the_exit_code_of_its_verdict() {
    let cases = [
        (POSSIBLE, 0, json!({ "possible": true, "electable": [0, 1], "safe": 2, "names": ["S1", "S2", "S3"] })),
        (IMPOSSIBLE, 3, json!({ "possible": false, "electable": null, "safe": null, "run": null })),
        ("A: (2, red)\nB: (2, red)\nC:", 0, json!({ "possible": true, "chosen": "red" })),
        ("P: send a b, deliver a b\nQ: deliver b a", 0, json!({ "fifo": false, "causal": false, "total": false })),
    ];
    for (text, exit, fields) in cases {
        let (code, report) = report("position-kind.txt", text);
        assert_eq!(code, exit, "{text}");
        for (name, value) in fields.as_object().unwrap() {
            assert_eq!(report.get(name), Some(value), "{text}: {name}");
        }
    }
}

#[test]
fn the_link_gives_the_same_answer_and_stands_for_the_run() {
    let (_, report) = report("position-link.txt", POSSIBLE);
    let link = format!("https://example.org/?view=full{}&ask", report["link"].as_str().unwrap());
    assert_eq!(run_ok(&["position", "--json", &link]).parse::<Value>().unwrap(), report);
    assert_eq!(run_ok(&["link", &link]).trim(), report["run"]);
    assert_eq!(run_ok(&["link", &file("position-in-a-file.txt", &link)]).trim(), report["run"]);
    let session =
        Session::open(consensus_simulation::scenario::link::decode(report["run"].as_str().unwrap()).unwrap().0)
            .unwrap();
    let reached = consensus_position::Position::capture(session.world()).unwrap().to_string();
    assert!(reached.starts_with("raft\nn0: 1 1 2\nn1: 1 1\nn2: 1\n"), "{reached}");
    assert_eq!(outcome(&["run", "--brief", report["remarks"][1]["run"].as_str().unwrap()]).0, 0);
    assert_eq!(run_err(&["run", "#position=1/2/3"]), "this position cannot occur, so it has no run");
}

#[test]
fn any_text_round_trips_through_its_link() {
    use consensus_position::address::{fragment, text};
    let typed = "S1 (a+b): 1/x←3 & 50% #v2.\r\n\t\"?\"";
    let link = format!("https://example.org/{}", fragment(typed));
    let escaped = link.replace('%', "%25").replace('#', "%23").replace('=', "%3D");
    for wrapped in [format!("{link}&ask"), format!("[this]({link})."), format!("<{link}>\n"), escaped] {
        assert_eq!(text(&wrapped).as_deref(), Some(typed), "{wrapped}");
    }
}

#[test]
fn the_output_marks_the_cells_and_an_error_gives_its_location() {
    let (code, printed, _) = outcome(&["position", &file("position-falling.txt", "S1: 1 3 2\n3 nodes")]);
    assert!(code == 3 && printed.contains("[3] [2]") && printed.contains("[ ] at fault"), "{printed}");
    let printed = run_ok(&["position", &file("position-plain.txt", POSSIBLE)]);
    assert!(printed.contains("(2)") && printed.contains("S1 leads term 2"), "{printed}");
    let utf16: Vec<u8> = "\u{feff}S1: 1\r\nS2: 1 x".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let (code, printed, notices) = outcome(&["position", &file("position-torn.txt", utf16)]);
    assert_eq!((code, printed.as_str()), (2, ""));
    assert!(notices.contains("position-torn.txt: line 2, column 7: ") && notices.contains("\nraft\nS1: 1 1 2\n"));
}

#[test]
fn a_figure_of_the_answer_states_how_the_text_was_read() {
    let path = file("position-commands.txt", "S1: 1:a 2:b 2:c\nS2: 1:a\nS3: 1:a\n");
    let (_, figure, notices) = outcome(&["position", &path, "--figure", "answer"]);
    assert!(notices.contains("“2:c” is read as"), "{notices}");
    assert!(figure.contains("“2:c” is read as"));
}

#[test]
fn a_figure_of_the_question_hides_the_answer() {
    let path = file("position-figure.txt", IMPOSSIBLE);
    assert!(run_ok(&["position", &path, "--figure", "answer"]).contains("at fault"));
    assert!(!run_ok(&["position", &path, "--figure", "question", "--slide"]).contains("at fault"));
    let pdf = file("position-figure.pdf", "");
    run_ok(&["position", &path, "--output", &pdf]);
    assert!(std::fs::read(pdf).unwrap().starts_with(b"%PDF"));
    assert!(run_err(&["position", &path, "--output", "figure.mmd"]).starts_with("--output: expected"));
}

#[test]
fn an_ambiguous_text_gets_its_readings_and_no_answer() {
    let (code, printed, notices) = outcome(&["position", &file("position-header.csv", "Knoten,1,2\nS1,1,1\nS2,1,")]);
    assert_eq!((code, printed.as_str()), (2, ""));
    assert!(notices.contains("raft\nS1: 1 1\n") && notices.contains("raft\nKnoten: 1 2\n"), "{notices}");
}

#[test]
fn the_answer_states_how_the_text_was_read() {
    let text = "A: 1 1\nB: 1 (received only one)";
    let assumption = "“received only one” is ignored.";
    assert!(run_ok(&["position", &file("position-commands.txt", text)]).contains(assumption));
    assert!(report("position-commands.txt", text).1["assumptions"].as_str().unwrap().starts_with(assumption));
}
