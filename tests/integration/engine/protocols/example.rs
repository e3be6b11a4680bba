//! A test of the protocol in `docs/adding-a-protocol.md`, as that guide shows it.

use test_support::examples::primary_backup::PrimaryBackup;
use test_support::harness::{Cluster, command, n};

#[test]
fn a_command_is_delivered_once_every_node_has_it() {
    let mut cluster = Cluster::<PrimaryBackup>::new(3, "correct", &[]);
    cluster.request(n(0), command(1, 1));
    cluster.settle_among(&[0, 1]);
    assert!(cluster.delivered(n(0)).is_empty());
    cluster.settle();
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
}
