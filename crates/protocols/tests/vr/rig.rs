//! VR on the hand-driven cluster: messages in few words, logs as short lists, and what must hold of a history.

use crate::support::{Cluster, LogOracle, command, n};
use consensus_protocols::protocol::Command;
use consensus_protocols::protocols::vr::{Entry, Report, Vr, VrMessage, VrTimer};

pub type Group = Cluster<Vr>;

/// A group with the defaults: node 0 is the primary of view 0.
pub fn group(nodes: u8) -> Group {
    Cluster::new(nodes, "correct", &[])
}

/// The `serial`-th request of client 1.
pub fn op(serial: u32) -> Command {
    command(1, serial)
}

/// What stands in the log for it, first ordered in `view`.
pub fn entry(view: u32, serial: u32) -> Entry {
    Entry { view, command: op(serial) }
}

/// A log of requests 1, 2, … that were ordered in these views.
pub fn log(views: &[u32]) -> std::sync::Arc<[Entry]> {
    views.iter().zip(1..).map(|(view, serial)| entry(*view, serial)).collect()
}

pub fn prepare(v: u32, serial: u32, at: u32, k: u32) -> VrMessage {
    VrMessage::Prepare { v, m: entry(v, serial), n: at, k }
}

pub fn prepare_ok(v: u32, at: u32, i: u8) -> VrMessage {
    VrMessage::PrepareOk { v, n: at, i: n(i) }
}

pub fn start_view_change(v: u32, i: u8) -> VrMessage {
    VrMessage::StartViewChange { v, i: n(i) }
}

pub fn do_view_change(v: u32, views: &[u32], normal: u32, k: u32, i: u8) -> VrMessage {
    VrMessage::DoViewChange { v, report: Report { normal, l: log(views), k }, i: n(i) }
}

pub fn start_view(v: u32, views: &[u32], k: u32) -> VrMessage {
    VrMessage::StartView { v, l: log(views), k }
}

/// RECOVERYRESPONSE of a backup.
pub fn answer(v: u32, x: u32, j: u8) -> VrMessage {
    VrMessage::RecoveryResponse { v, x, state: None, j: n(j) }
}

/// RECOVERYRESPONSE of a primary.
pub fn full_answer(v: u32, x: u32, views: &[u32], k: u32, j: u8) -> VrMessage {
    VrMessage::RecoveryResponse { v, x, state: Some((log(views), k)), j: n(j) }
}

/// Orders requests `serials` at `primary`, everywhere.
pub fn write(group: &mut Group, primary: u8, serials: std::ops::RangeInclusive<u32>) {
    for serial in serials {
        group.request(n(primary), op(serial));
        group.settle();
    }
}

/// The node's view-change timer fires, and all follows among `among`.
pub fn time_out(group: &mut Group, node: u8, among: &[u8]) {
    group.fire(n(node), VrTimer::ViewChange);
    group.settle_among(among);
}

/// A COMMIT of the idle primary, or what it sends in its place, and all that follows.
pub fn beat(group: &mut Group, primary: u8) {
    group.fire_and_settle(primary, VrTimer::Commit);
}

/// The request-numbers in the node's log.
pub fn serials(group: &Group, node: u8) -> Vec<u32> {
    group.commands(node).iter().map(|command| command.serial).collect()
}

/// Returns what is violated: a view has one primary, every committed operation is in the log of every later primary, and all
/// replicas execute alike.
pub fn violations(group: &Group) -> Vec<(&'static str, String)> {
    LogOracle::default().check(group)
}
