//! Tests backward compatibility: the examples of the released manual must still work, and data saved by any release
//! must still open. Releases are named by commit hash. See `tests/released/README.md`.

mod stored;

/// The Rust examples of the manual at 6ca13643.
#[allow(dead_code, unreachable_pub, clippy::all, reason = "they stay as they were written")]
#[path = "../../../released/6ca13643"]
#[rustfmt::skip]
mod manual {
    pub(super) mod front_pages;
    pub(super) mod library;
    pub(super) mod primary_backup;
    pub(super) mod skeleton;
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
