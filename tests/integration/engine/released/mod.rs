//! Tests backward compatibility: programs written against an earlier release must still work, and data saved by it must
//! still open. Releases are named by commit hash. See `tests/released/README.md`.

#[rustfmt::skip]
mod api;
#[allow(dead_code, deprecated, clippy::all, reason = "it stays as it was written")]
#[path = "../../../released/94759b9/program.rs"]
#[rustfmt::skip]
mod program;
mod stored;

/// The Rust examples of the manual at 6ca13643.
#[allow(dead_code, clippy::all, reason = "they stay as they were written")]
#[path = "../../../released/6ca13643"]
#[rustfmt::skip]
mod manual {
    pub mod front_pages;
    pub mod library;
    pub mod primary_backup;
    pub mod skeleton;
}

use consensus_engine::protocol::NodeId;

/// The expected numbers are those that the program printed at 94759b9.
#[test]
fn a_protocol_of_94759b9_runs_and_is_checked() {
    let session = program::run().unwrap();
    assert!(!session.report().violated() && session.world().application(NodeId(2)).position > 10);
    assert_eq!(program::swarm(1..21), Ok(Vec::new()));
    let flawed = program::check("send-before-persist").unwrap();
    assert_eq!(flawed.counterexample.map(|found| found.property), Some("Total order"));
    let correct = program::check("correct").unwrap();
    assert_eq!((correct.violated(), correct.progress.unique), (false, 8818));
}

#[test]
fn the_examples_of_the_released_manual_run() {
    manual::front_pages::engine().unwrap();
    manual::front_pages::presentation().unwrap();
    manual::library::main().unwrap();
    manual::skeleton::main().unwrap();
    assert!(!manual::primary_backup::run().unwrap().report().violated());
    assert!(manual::primary_backup::swarm(1..11).unwrap().is_empty());
    assert!(manual::primary_backup::check("send-before-persist").unwrap().violated());
    let correct = manual::primary_backup::check("correct").unwrap();
    assert!(!correct.violated() && !correct.inconclusive());
}
