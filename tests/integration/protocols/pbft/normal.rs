//! Tests PBFT's client requests (§4.1) and the normal case (§4.2).

use super::{commit, pre_prepare, prepare, replicas};
use consensus_protocols::protocols::pbft::Message;
use test_support::harness::{A, B, n};

/// Reference: §4.1
#[test]
fn a_backup_passes_a_request_on_to_the_primary() {
    let mut cluster = replicas(4);
    cluster.request(n(2), A);
    assert_eq!(cluster.take_from(2), [(0, Message::Request { command: A })]);
}

/// Reference: §4.1
#[test]
fn a_request_that_was_executed_is_only_answered_again() {
    let mut cluster = replicas(4);
    cluster.request(n(0), A);
    cluster.settle();
    cluster.request(n(0), A);
    assert!(cluster.network.is_empty());
    assert_eq!((cluster.delivered(n(0)), &cluster.slots[0].replies[..]), (&[A][..], &[A][..]));
}

/// Reference: §4.2, the pre-prepare phase
#[test]
fn the_primary_tells_all_backups_the_next_number_for_each_request() {
    let mut cluster = replicas(4);
    cluster.request(n(0), B);
    cluster.request(n(0), A);
    for backup in 1..4 {
        assert_eq!(cluster.between(0, backup), [pre_prepare(0, 1, B), pre_prepare(0, 2, A)]);
    }
}

/// Reference: §4.2, the prepare phase
#[test]
fn a_backup_that_accepts_a_pre_prepare_sends_a_prepare_to_all() {
    let mut cluster = replicas(4);
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    assert_eq!(cluster.take_from(1), [0, 2, 3].map(|to| (to, prepare(0, 1, A))));
}

/// Reference: §4.2, the first condition for accepting a pre-prepare
#[test]
fn a_pre_prepare_counts_only_from_the_primary_and_as_its_prepare() {
    let mut cluster = replicas(4);
    cluster.receive(n(1), n(2), pre_prepare(0, 1, A));
    assert!(cluster.network.is_empty());
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    assert_eq!(cluster.count_all("COMMIT"), 0, "only n0 and n1 have voted");
    cluster.receive(n(1), n(2), prepare(0, 1, A));
    assert_eq!(cluster.count_all("COMMIT"), 3);
}

/// Reference: §4.2, the second condition for accepting a pre-prepare
#[test]
fn a_backup_accepts_a_pre_prepare_only_for_its_own_view() {
    let mut cluster = replicas(4);
    cluster.receive(n(1), n(0), pre_prepare(4, 1, A));
    assert!(cluster.network.is_empty(), "n0 is also the primary of view 4");
}

/// Reference: §4.2, the third condition for accepting a pre-prepare
#[test]
fn a_backup_accepts_one_command_for_each_view_and_number() {
    let mut cluster = replicas(4);
    cluster.receive(n(1), n(0), pre_prepare(0, 1, B));
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    assert_eq!(cluster.between(1, 2), [prepare(0, 1, B)]);
}

/// Reference: §4.2, the predicate *prepared*
#[test]
fn a_replica_sends_a_commit_once_2f_different_backups_have_sent_matching_prepares() {
    let mut cluster = replicas(7);
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    cluster.lose_all();
    for from in [2, 3, 3] {
        cluster.receive(n(1), n(from), prepare(0, 1, A));
    }
    for other in [prepare(0, 1, B), prepare(0, 2, A), prepare(7, 1, A)] {
        cluster.receive(n(1), n(4), other);
    }
    assert!(cluster.network.is_empty(), "only the prepares of n1, n2 and n3 match");
    cluster.receive(n(1), n(5), prepare(0, 1, A));
    assert_eq!(cluster.take_from(1), [0, 2, 3, 4, 5, 6].map(|to| (to, commit(0, 1, A))));
}

/// Reference: §4.2, the predicate *prepared*
#[test]
fn prepares_wait_for_their_pre_prepare() {
    let mut cluster = replicas(7);
    (2..7).for_each(|from| cluster.receive(n(1), n(from), prepare(0, 1, A)));
    assert!(cluster.network.is_empty());
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    assert_eq!(cluster.between(1, 2), [prepare(0, 1, A), commit(0, 1, A)]);
}

/// Reference: §4.2, the predicate *committed-local*
#[test]
fn a_replica_executes_once_2f_plus_1_different_replicas_have_sent_matching_commits() {
    let mut cluster = replicas(4);
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    cluster.receive(n(1), n(2), prepare(0, 1, A));
    for (from, message) in [(2, commit(0, 1, A)), (2, commit(0, 1, A)), (3, commit(0, 1, B)), (3, commit(4, 1, A))] {
        cluster.receive(n(1), n(from), message);
    }
    assert_eq!(cluster.delivered(n(1)), [], "only the commits of n1 and n2 match");
    cluster.receive(n(1), n(0), commit(0, 1, A));
    assert_eq!(cluster.delivered(n(1)), [A]);
}

/// Reference: §4.2, the predicate *committed-local*
#[test]
fn commits_wait_until_the_replica_is_prepared() {
    let mut cluster = replicas(4);
    cluster.receive(n(1), n(0), pre_prepare(0, 1, A));
    for from in [0, 2, 3] {
        cluster.receive(n(1), n(from), commit(0, 1, A));
    }
    assert_eq!(cluster.delivered(n(1)), []);
    cluster.receive(n(1), n(2), prepare(0, 1, A));
    assert_eq!(cluster.delivered(n(1)), [A]);
}

/// Reference: §4.2, execution
#[test]
fn commands_are_executed_in_the_order_of_their_numbers() {
    let mut cluster = replicas(4);
    cluster.request(n(0), A);
    cluster.request(n(0), B);
    cluster.settle_where(|m| m.message != commit(0, 1, A));
    assert!(
        cluster.nodes().all(|node| cluster.delivered(node).is_empty()),
        "number 2 is committed, and waits for number 1"
    );
    cluster.settle();
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A, B]));
}
