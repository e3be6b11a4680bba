//! Castro and Liskov, *Practical Byzantine Fault Tolerance*, 1999, one test for each rule. The tests also forge
//! messages that the simulation's equivocating nodes would never send.

mod normal;
mod view_change;

use consensus_protocols::protocol::Command;
use consensus_protocols::protocols::pbft::{Message, Pbft};
use test_support::harness::Cluster;

/// Returns a cluster in view 0, whose primary is n0. Four replicas tolerate one Byzantine node, and seven tolerate two.
fn replicas(count: u8) -> Cluster<Pbft> {
    Cluster::with(count, &[])
}

fn pre_prepare(view: u64, number: u64, command: Command) -> Message {
    Message::PrePrepare { view, number, command }
}

fn prepare(view: u64, number: u64, command: Command) -> Message {
    Message::Prepare { view, number, command }
}

fn commit(view: u64, number: u64, command: Command) -> Message {
    Message::Commit { view, number, command }
}
