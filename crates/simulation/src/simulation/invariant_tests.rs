//! Tests that debug builds check a protocol's invariants after each handler, except where they are allowed to fail: in
//! a broken variant, after a disk loss, or with more Byzantine nodes than the protocol tolerates.

use super::Random;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::cluster::{Cluster, Input};
use consensus_protocols::erased::handlers::{self, ErasedProtocol, HandlerOptions};
use consensus_protocols::protocol::*;
use consensus_protocols::protocols::flooding::{Disk, Round};
use consensus_protocols::protocols::floodset::message::Flood;
use consensus_protocols::protocols::raft::Raft;
use std::cell::RefCell;

thread_local! {
    /// The nodes whose invariants were checked, in that order.
    static CHECKED: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// A node that only records the checks. It uses Raft's settings, in which `liars` is the number of Byzantine nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Probe<const IS_BFT: bool>(NodeId);

impl<const IS_BFT: bool> Protocol for Probe<IS_BFT> {
    type Config = ();
    type Message = Flood;
    type Timer = Round;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = Raft::INFO;
    const MODEL: ProtocolModel =
        if IS_BFT { ProtocolModel::new(FaultModel::Byzantine, LeaderModel::Rotating) } else { Raft::MODEL };

    fn configure(_: &Setup<'_>) -> Result<(), String> {
        Ok(())
    }

    fn start(_: &(), me: NodeId, _: &Disk, _: &mut Context<Self>) -> Self {
        Probe(me)
    }

    fn on_message(&mut self, _: &(), _: NodeId, _: Flood, _: &mut Context<Self>) {}

    fn on_timer(&mut self, _: &(), _: Round, _: &mut Context<Self>) {}

    fn on_request(&mut self, _: &(), _: Command, _: &mut Context<Self>) {}
}

impl<const IS_BFT: bool> Inspect for Probe<IS_BFT> {
    fn check_invariants(&self, _: &()) {
        CHECKED.with_borrow_mut(|checked| checked.push(self.0.0));
    }
}

impl<const IS_BFT: bool> Reductions for Probe<IS_BFT> {}

const NODES: usize = 4;

/// Returns a cluster for the simulation and handlers for the model checker. The first nodes are the Byzantine ones.
fn build<const IS_BFT: bool>(variant: &str, byzantine_nodes: u64) -> (Box<dyn Cluster>, Box<dyn ErasedProtocol>) {
    let protocol = AnyProtocol::of::<Probe<IS_BFT>>();
    let given = [("liars", SettingValue::Integer(byzantine_nodes))];
    let setup = Setup { nodes: NODES, variant, given: &given, declared: protocol.settings, delta: None };
    (protocol.cluster(&setup).unwrap(), protocol.handlers(&setup).unwrap())
}

/// Starts all nodes and returns those that were checked. Asserts that the simulation and the model checker agree.
fn checked((mut cluster, mut handlers): (Box<dyn Cluster>, Box<dyn ErasedProtocol>)) -> Vec<u8> {
    let chooser = &mut Random::stream(1, 1);
    for node in NodeId::all(NODES) {
        cluster.run(node, Input::Start, 0, chooser, &mut Vec::new());
    }
    let in_run = CHECKED.take();
    let options = HandlerOptions { omit_learning: false, canonicalize: true, send_shortcuts: false };
    let disk = handlers.empty_disk();
    for node in NodeId::all(NODES) {
        handlers.handle(options, node, 0, disk, handlers::Input::Start, chooser, &mut Vec::new());
    }
    assert_eq!(CHECKED.take(), in_run);
    in_run
}

#[test]
fn every_handler_of_a_correct_protocol_is_checked() {
    assert_eq!(checked(build::<false>("correct", 0)), [0, 1, 2, 3]);
    let (mut cluster, _) = build::<false>("correct", 0);
    for input in [Input::Start, Input::Timer(0), Input::Request(Command::NOOP), Input::Read(Command::NOOP)] {
        cluster.run(NodeId(2), input, 0, &mut Random::stream(1, 1), &mut Vec::new());
        assert_eq!(CHECKED.take(), [2], "{input:?}");
    }
}

#[test]
fn a_broken_variant_is_not_checked() {
    assert!(checked(build::<false>("vote-ignores-log", 0)).is_empty());
}

#[test]
fn one_lost_disk_ends_the_checks_at_all_nodes() {
    let (mut cluster, mut handlers) = build::<false>("correct", 0);
    cluster.wipe(NodeId(1));
    handlers.lost_disk();
    assert!(checked((cluster, handlers)).is_empty());
}

#[test]
fn a_search_from_a_run_with_a_lost_disk_is_not_checked() {
    let (mut cluster, mut handlers) = build::<false>("correct", 0);
    cluster.wipe(NodeId(1));
    handlers.adopt(&*cluster, &[], true).unwrap();
    assert!(checked((cluster, handlers)).is_empty());
}

#[test]
fn honest_nodes_are_checked_only_within_the_byzantine_fault_bound() {
    assert_eq!(checked(build::<true>("correct", 1)), [1, 2, 3]);
    assert!(checked(build::<true>("correct", 2)).is_empty());
    assert!(checked(build::<false>("correct", 1)).is_empty());
}
