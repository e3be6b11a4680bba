//! Tests each statement of *Paxos Made Simple* §2.3, and how the decision reaches every node.

use super::fair;
use super::rig::{facts, paxos, proposal};
use consensus_protocols::protocol::{Fact, Inspect, Message, SettingValue, Wait};
use consensus_protocols::protocols::paxos::ballot::Ballot;
use consensus_protocols::protocols::paxos::message::PaxosMessage::{Accept, Accepted, Decided, Nack, Prepare, Promise};
use consensus_protocols::protocols::paxos::{MAX_TALLIES, Paxos, PaxosTimer};
use test_support::harness::{A, B, C, Cluster, n, nodes, value};

const B3: Ballot = Ballot(3);

fn with_distinguished_learner(nodes: u8) -> Cluster<Paxos> {
    Cluster::new(nodes, "correct", &[("distinguished_learner", SettingValue::Flag(true))])
}

/// "To learn that a value has been chosen, a learner must find out that a proposal has been accepted by a majority of
/// acceptors." The acceptors must be distinct, and must accept in the same ballot.
/// Reference: §2.3.
#[test]
fn a_majority_of_acceptances_of_one_proposal_decides() {
    let mut cluster = paxos(5, "correct");
    let receive_accepted = |cluster: &mut Cluster<Paxos>, from, ballot| {
        cluster.receive(n(4), n(from), Accepted { ballot: Ballot(ballot), command: A });
    };
    receive_accepted(&mut cluster, 0, 5);
    receive_accepted(&mut cluster, 1, 5);
    receive_accepted(&mut cluster, 1, 5);
    receive_accepted(&mut cluster, 2, 6);
    receive_accepted(&mut cluster, 3, 6);
    assert_eq!(cluster.decision(4), None);
    let wait = Wait::Quorum { what: "acceptances", epoch: 6, have: nodes(&[2, 3]), need: 3 };
    assert_eq!(cluster.node(n(4)).waits(&cluster.config), [], "it has no part in it yet");
    cluster.receive(n(4), n(1), Accept { ballot: Ballot(6), command: A });
    assert_eq!(cluster.decision(4), Some(A), "its own acceptance is the third");
    assert_ne!(cluster.node(n(4)).waits(&cluster.config), [wait]);
    let learnt = facts(&cluster, 4, |fact| if let Fact::Learns { ballot, .. } = fact { Some(ballot) } else { None });
    assert_eq!(learnt, [6]);
}

/// "The obvious algorithm is to have each acceptor, whenever it accepts a proposal, respond to all learners … a number
/// of responses equal to the product of the number of acceptors and the number of learners." Reference: §2.3.
#[test]
fn acceptors_respond_to_all_learners() {
    let mut cluster = paxos(3, "correct");
    for acceptor in 0..3 {
        cluster.receive(n(acceptor), n(0), Accept { ballot: B3, command: A });
    }
    assert_eq!(cluster.network.len(), 6, "three to each other; to itself at once");
    assert!(cluster.network.iter().all(|e| e.message == Accepted { ballot: B3, command: A }));
}

/// "We can have the acceptors respond with their acceptances to a distinguished learner, which in turn informs the
/// other learners when a value has been chosen." Reference: §2.3.
#[test]
fn a_distinguished_learner_informs_the_others() {
    let mut cluster = with_distinguished_learner(3);
    cluster.request(n(0), A);
    cluster.pass_all("Prepare");
    cluster.pass_all("Promise");
    cluster.pass_all("Accept");
    assert_eq!((cluster.count("Accepted", 1, 0), cluster.count("Accepted", 1, 2)), (1, 0));
    cluster.pass_oldest("Accepted", 1, 0);
    assert_eq!(cluster.decision(0), Some(A));
    cluster.pass_oldest("Decided", 0, 2);
    assert_eq!(cluster.decision(2), Some(A));
}

/// "It is also less reliable, since the distinguished learner could fail." Reference: §2.3.
#[test]
fn a_distinguished_learner_that_fails_is_replaced() {
    let mut cluster = with_distinguished_learner(3);
    cluster.request(n(0), A);
    cluster.pass_all("Prepare");
    cluster.pass_all("Promise");
    cluster.pass_all("Accept");
    cluster.crash(n(0));
    cluster.settle();
    assert_eq!((cluster.decision(1), cluster.decision(2)), (None, None));
    cluster.fire_and_settle(1, PaxosTimer::Retry);
    assert_eq!((cluster.decision(1), cluster.decision(2)), (Some(A), Some(A)));
}

/// "Because of message loss, a value could be chosen with no learner ever finding out. … If a learner needs to know
/// whether a value has been chosen, it can have a proposer issue a proposal." Reference: §2.3.
#[test]
fn a_value_that_was_chosen_unseen_is_found_out() {
    let mut cluster = paxos(5, "correct");
    cluster.request(n(0), A);
    cluster.pass_all("Prepare");
    cluster.pass_all("Promise");
    cluster.pass_oldest("Accept", 0, 1);
    cluster.pass_oldest("Accept", 0, 2);
    cluster.lose_all(); // chosen by n0, n1 and n2
    cluster.crash(n(0));
    cluster.crash(n(1));
    assert!((0..5).all(|node| cluster.decision(node).is_none()));
    cluster.fire_and_settle(2, PaxosTimer::Retry);
    assert!((2..5).all(|node| cluster.decision(node) == Some(A)));
}

/// "The assumption of non-Byzantine failures makes it easy for one learner to find out from another learner that a
/// value has been accepted." Reference: §2.3; deviation 8.
#[test]
fn a_node_that_knows_the_decision_says_so() {
    let mut cluster = paxos(3, "correct");
    cluster.receive(n(1), n(2), Decided { chosen: proposal(3, A), known: nodes(&[2]) });
    cluster.lose_all();
    cluster.request(n(0), B);
    cluster.pass_oldest("Prepare", 0, 1);
    let decided = Decided { chosen: proposal(3, A), known: nodes(&[1, 2]) };
    assert_eq!(cluster.between(1, 0), [decided]);
    cluster.pass_oldest("Decided", 1, 0);
    assert_eq!(cluster.decision(0), Some(A), "not what its client asked for");
    cluster.lose_all();
    cluster.receive(n(1), n(0), Accept { ballot: Ballot(9), command: A });
    assert!(matches!(cluster.between(1, 0)[..], [Decided { .. }]));
}

/// Deviation 9: the proposer of the chosen ballot repeats the decision to the nodes that have not acknowledged it. The
/// first node to see that all have decided announces this, and then no more messages are sent.
///
/// Deviation 9. A node repeats `Decided` until all nodes have acknowledged it. The field `known` lists the nodes that
/// know the decision. In the source: A learner may learn the decision "from another learner" (§2.3). Reason: All nodes
/// learn the decision, and then the run ends.
#[test]
fn the_decision_is_repeated_until_all_know() {
    let mut cluster = paxos(4, "correct");
    cluster.request(n(0), A);
    cluster.pass_all("Prepare");
    cluster.pass_all("Promise");
    cluster.pass_all("Accept");
    cluster.lose_where(|e| e.to == n(3) || e.from == n(3)); // n3 accepted, and hears nothing more
    cluster.settle();
    assert!((0..3).all(|node| cluster.decision(node) == Some(A) && cluster.armed(node, PaxosTimer::Retry)));
    cluster.fire(n(0), PaxosTimer::Retry);
    cluster.lose_where(|e| e.to == n(3));
    cluster.settle();
    assert!(
        cluster.armed(0, PaxosTimer::Retry)
            && cluster.armed(1, PaxosTimer::Retry)
            && cluster.armed(2, PaxosTimer::Retry),
        "n3 has not answered"
    );
    cluster.fire(n(0), PaxosTimer::Retry);
    assert_eq!(cluster.between(0, 3), [Decided { chosen: proposal(4, A), known: nodes(&[0, 1, 2]) }]);
    assert_eq!(cluster.network.len(), 1, "those that answered are left in peace");
    cluster.settle();
    assert_eq!(cluster.decision(3), Some(A));
    assert!((0..4).all(|node| !cluster.armed(node, PaxosTimer::Retry)), "nobody has anything left to say");
}

/// If the proposer crashes, any other learner spreads the decision after a timeout.
#[test]
fn any_learner_spreads_the_decision() {
    let mut cluster = paxos(3, "correct");
    cluster.request(n(0), A);
    cluster.settle_where(|e| e.to != n(2));
    cluster.settle_where(|e| e.goes(2, 1) || e.goes(2, 0));
    cluster.lose_all();
    assert_eq!((cluster.decision(0), cluster.decision(1), cluster.decision(2)), (Some(A), Some(A), None));
    cluster.crash(n(0));
    cluster.fire_and_settle(1, PaxosTimer::Retry);
    assert_eq!(cluster.decision(2), Some(A));
    assert!(
        cluster.armed(1, PaxosTimer::Retry) && cluster.armed(2, PaxosTimer::Retry),
        "n0 may not know after its restart, as far as they know"
    );
    cluster.restart(n(0));
    assert_eq!(cluster.decision(0), Some(A), "it does know");
    cluster.fire_and_settle(0, PaxosTimer::Retry);
    assert!((0..3).all(|node| !cluster.armed(node, PaxosTimer::Retry)));
}

/// A restarted node delivers its decision again: the decision is on the disk before it is delivered.
#[test]
fn the_decision_is_on_the_disk() {
    let mut cluster = paxos(3, "correct");
    cluster.hold_disk(n(2));
    for from in [0, 1] {
        cluster.receive(n(2), n(from), Accepted { ballot: B3, command: A });
    }
    assert_eq!(cluster.decision(2), None);
    assert!(cluster.write_one(n(2)));
    assert_eq!(cluster.decision(2), Some(A));
    cluster.bounce(2);
    assert_eq!(cluster.delivered(n(2)), [A], "once in each life");
    assert_eq!(cluster.committed(2), 1);
}

/// Integrity: whatever arrives after the decision, a node decides once.
#[test]
fn a_node_decides_once() {
    let mut cluster = paxos(3, "correct");
    cluster.request(n(0), A);
    cluster.settle();
    for (from, command) in [(1, A), (2, A), (1, B), (2, B)] {
        cluster.receive(n(0), n(from), Accepted { ballot: Ballot(7), command });
    }
    cluster.receive(n(0), n(1), Decided { chosen: proposal(3, A), known: nodes(&[1]) });
    cluster.receive(n(0), n(1), Promise { ballot: B3, accepted: None });
    cluster.receive(n(0), n(1), Nack { ballot: B3, promised: Ballot(4) });
    cluster.request(n(0), C);
    assert_eq!(cluster.delivered(n(0)), [A]);
}

/// Deviation 10. A learner counts votes only in the eight highest ballots. Reason: This limits the memory. Forgetting
/// an `Accepted` message has the same effect as losing it.
#[test]
fn tallies_are_bounded() {
    let mut cluster = paxos(3, "correct");
    let many = MAX_TALLIES as u64 + 5;
    for round in 1..=many {
        cluster.receive(n(2), n(0), Accepted { ballot: Ballot(3 * round), command: value(round as u32) });
    }
    cluster.receive(n(2), n(1), Accepted { ballot: Ballot(3), command: value(1) });
    assert_eq!(cluster.decision(2), None, "the lowest was forgotten and does not come back");
    let field = |cluster: &Cluster<Paxos>| {
        let fields = cluster.node(n(2)).variables(&|v| format!("v{}", v.0));
        fields.into_iter().find(|f| f.name == "acceptances").unwrap().value
    };
    assert_eq!(field(&cluster).split(' ').count(), MAX_TALLIES);
    cluster.receive(n(2), n(1), Accepted { ballot: Ballot(3 * many), command: value(many as u32) });
    assert_eq!(cluster.decision(2), Some(value(many as u32)));
    assert_eq!(field(&cluster), "none");
}

/// Counts the messages of a fault-free run with one proposer. Every node decides, and then the cluster is idle.
#[test]
fn the_cost_of_a_quiet_run() {
    for (distinguished, accepted) in [(false, 25), (true, 5)] {
        let given = [("distinguished_learner", SettingValue::Flag(distinguished))];
        let mut cluster = Cluster::<Paxos>::new(5, "correct", &given);
        cluster.request(n(2), A);
        let mut sent = [0; 6];
        cluster.settle_where(|e| {
            let _ = e;
            false
        });
        // Deliver in the order of sending, so that the count is exact.
        while let Some(envelope) = cluster.network.first() {
            sent[usize::from(envelope.message.kind())] += 1;
            let id = envelope.id;
            cluster.deliver(id);
        }
        // The counts exclude the messages that a node sends to itself.
        assert_eq!(sent[..3], [4, 4, 4], "Prepare, Promise, Accept");
        assert!(sent[3] <= accepted - accepted / 5, "Accepted: {sent:?}");
        assert_eq!(sent[4], 0, "nobody is refused");
        let outcome = fair::run(&mut cluster, fair::DEFAULT_BOUNDS, 1, 60_000_000, |_| false);
        assert!(outcome.idle, "{outcome:?}");
        assert!((0..5).all(|node| cluster.decision(node) == Some(A) && !cluster.armed(node, PaxosTimer::Retry)));
    }
}

/// Nodes that know no value send nothing and have no timer.
#[test]
fn nothing_happens_without_a_proposal() {
    let cluster = paxos(5, "correct");
    assert!(cluster.network.is_empty() && (0..5).all(|node| !cluster.armed(node, PaxosTimer::Retry)));
    let mut other_cluster = paxos(3, "correct");
    other_cluster.receive(n(1), n(0), Prepare { ballot: B3 });
    assert!(!other_cluster.armed(1, PaxosTimer::Retry), "a promise alone is no reason to propose");
}
