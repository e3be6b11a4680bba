//! Tests `consensus link`, which encodes a run as a URL fragment, and passing a link instead of a file.

use super::*;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Recording, Verb, link};

#[test]
fn a_link_runs_as_its_recording_does() {
    let scenario =
        consensus_simulation::scenario::library::shipped("raft-split-brain").unwrap().try_scenario().unwrap();
    let mut session = Session::try_new(scenario.clone()).unwrap();
    session.seek(700);
    session.perform(Verb::Crash { node: NodeId(2) });
    session.seek(1200);
    let link = link::try_encode(&session.recording()).unwrap();
    assert_eq!(outcome(&["run", &link]).1.trim_end(), library_report(&session));
    session.run();
    let link = link::try_encode(&session.recording()).unwrap();
    assert_eq!(run_ok(&["run", &format!("https://example.org/play/{link}")]).trim_end(), library_report(&session));

    let whole = run_ok(&["link", &split_brain(), "--at-ms", "86400000"]);
    assert_eq!(run_ok(&["run", whole.trim()]), run_ok(&["run", &split_brain()]));
    let in_a_file = file("link.txt", format!("https://example.org/play/{whole}\n").as_bytes());
    assert_eq!(run_ok(&["run", &in_a_file]), run_ok(&["run", whole.trim()]));
    let mut damaged = whole.trim().to_owned();
    let last = damaged.pop().unwrap();
    damaged.push(if last == 'A' { 'B' } else { 'A' });
    assert!(run_err(&["run", &damaged]).contains("damaged"));

    let mut other = Recording::new(scenario);
    other.engine += 1;
    let output = execute(&["run", &link::try_encode(&other).unwrap()]);
    assert_eq!(output.status.code(), Some(0));
    assert!(
        text(&output.stderr).contains("this link was made by engine"),
        "another engine's link is never opened silently"
    );
}

#[test]
fn a_link_can_open_at_a_given_time() {
    let link = run_ok(&["link", &split_brain(), "--at-ms", "1500"]);
    let session = Session::open(link::decode(&link).unwrap().0).unwrap();
    let last = events(&session).last().unwrap().at;
    let mut whole = Session::open(Recording::new(session.scenario().clone())).unwrap();
    whole.seek(session.world().events() + 1);
    assert!(last <= 1_500_000 && events(&whole).last().unwrap().at > 1_500_000);
    let (file, end) = (split_brain(), ["--at-ms", "86400000"]);
    assert_eq!(run_ok(&["link", link.trim(), end[0], end[1]]), run_ok(&["link", &file, end[0], end[1]]));
    let opens_at = (session.scenario().opens_at_us.unwrap() / 1000).to_string();
    assert_eq!(run_ok(&["link", &file]), run_ok(&["link", &file, "--at-ms", &opens_at]), "as the file opens");
    assert!(run_err(&["link", &split_brain(), "--at-ms", "soon"]).starts_with("--at-ms: expected a number from 0 to"));
}
