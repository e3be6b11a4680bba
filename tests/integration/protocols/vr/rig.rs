//! Helpers for the Viewstamped Replication tests. Parameters use the paper's names: `v` is the view-number, `k` the
//! commit-number, `x` a nonce, and `i` or `j` the sender. A log is written as the list of its entries' views.

use consensus_protocols::protocol::Command;
use consensus_protocols::protocols::vr::{Entry, Report, Vr, VrMessage, VrTimer};
use test_support::harness::{Cluster, LogOracle, command, n};

pub(super) type Group = Cluster<Vr>;

/// Starts a group with the default settings: node 0 is the primary of view 0.
pub(super) fn group(nodes: u8) -> Group {
    Cluster::new(nodes, "correct", &[])
}

/// Returns the `serial`-th request of client 1.
pub(super) fn op(serial: u32) -> Command {
    command(1, serial)
}

/// Returns the log entry for request `serial`, first ordered in `view`.
pub(super) fn entry(view: u32, serial: u32) -> Entry {
    Entry { view, command: op(serial) }
}

/// Returns a log of requests 1, 2, … that were ordered in these views.
pub(super) fn log(views: &[u32]) -> std::sync::Arc<[Entry]> {
    views.iter().zip(1..).map(|(view, serial)| entry(*view, serial)).collect()
}

pub(super) fn prepare(v: u32, serial: u32, at: u32, k: u32) -> VrMessage {
    VrMessage::Prepare { v, m: entry(v, serial), n: at, k }
}

pub(super) fn prepare_ok(v: u32, at: u32, i: u8) -> VrMessage {
    VrMessage::PrepareOk { v, n: at, i: n(i) }
}

pub(super) fn start_view_change(v: u32, i: u8) -> VrMessage {
    VrMessage::StartViewChange { v, i: n(i) }
}

pub(super) fn do_view_change(v: u32, views: &[u32], normal: u32, k: u32, i: u8) -> VrMessage {
    VrMessage::DoViewChange { v, report: Report { normal, l: log(views), k }, i: n(i) }
}

pub(super) fn start_view(v: u32, views: &[u32], k: u32) -> VrMessage {
    VrMessage::StartView { v, l: log(views), k }
}

/// Builds the RECOVERYRESPONSE of a backup.
pub(super) fn backup_response(v: u32, x: u32, j: u8) -> VrMessage {
    VrMessage::RecoveryResponse { v, x, state: None, j: n(j) }
}

/// Builds the RECOVERYRESPONSE of a primary.
pub(super) fn primary_response(v: u32, x: u32, views: &[u32], k: u32, j: u8) -> VrMessage {
    VrMessage::RecoveryResponse { v, x, state: Some((log(views), k)), j: n(j) }
}

/// Submits each request to `primary`, and delivers all resulting messages.
pub(super) fn write(group: &mut Group, primary: u8, serials: std::ops::RangeInclusive<u32>) {
    for serial in serials {
        group.request(n(primary), op(serial));
        group.settle();
    }
}

/// Fires the node's view-change timer, and delivers all messages between the nodes in `among`.
pub(super) fn time_out(group: &mut Group, node: u8, among: &[u8]) {
    group.fire(n(node), VrTimer::ViewChange);
    group.settle_among(among);
}

/// Fires the primary's commit timer, which sends COMMIT or repeats a PREPARE, and delivers all resulting messages.
pub(super) fn heartbeat_round(group: &mut Group, primary: u8) {
    group.fire_and_settle(primary, VrTimer::Commit);
}

/// Returns the request-numbers in the node's log.
pub(super) fn serials(group: &Group, node: u8) -> Vec<u32> {
    group.commands(node).iter().map(|command| command.serial).collect()
}

/// Returns the violations of these properties: a view has one primary, every committed operation is in the log of every
/// later primary, and all replicas execute the same sequence.
pub(super) fn violations(group: &Group) -> Vec<(&'static str, String)> {
    LogOracle::default().check(group)
}
