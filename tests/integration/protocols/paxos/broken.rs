//! Tests the broken variants of Paxos, each of which omits one rule. Each violates its declared property on a scripted
//! schedule that the correct protocol survives. A step is skipped if its message was never sent.
//!
//! Ballots of three nodes: n0 has 3, 6, 9, …; n1 has 4, 7, …; n2 has 5, 8, ….

use super::fair::{self, Bounds};
use super::rig::{paxos, violated};
use consensus_protocols::protocol::{Command, Protocol};
use consensus_protocols::protocols::paxos::ballot::Ballot;
use consensus_protocols::protocols::paxos::message::PaxosMessage;
use consensus_protocols::protocols::paxos::variant::{Broken, VARIANTS};
use consensus_protocols::protocols::paxos::{Paxos, PaxosTimer};
use test_support::effort::TestEffort;
use test_support::harness::{A, B, C, Cluster, n};

/// Delivers the oldest message of this kind (and value) on the link, if there is one.
fn pass_if_sent(cluster: &mut Cluster<Paxos>, kind: &str, from: u8, to: u8, value: Option<Command>) {
    let fits = |message: &PaxosMessage| match message {
        PaxosMessage::Accept { command, .. } | PaxosMessage::Accepted { command, .. } => {
            value.is_none_or(|value| value == *command)
        }
        _ => true,
    };
    if let Some(&id) = cluster.in_flight(|e| e.is(kind) && e.goes(from, to) && fits(&e.message)).first() {
        cluster.deliver(id);
    }
}

/// Exchanges Prepare and Promise between `proposer` and each of `acceptors` in order.
fn prepare(cluster: &mut Cluster<Paxos>, proposer: u8, acceptors: &[u8]) {
    for &acceptor in acceptors {
        pass_if_sent(cluster, "Prepare", proposer, acceptor, None);
        pass_if_sent(cluster, "Promise", acceptor, proposer, None);
    }
}

/// Delivers the Accept for `value` to `acceptor`, and its Accepted messages to `proposer`.
fn accept(cluster: &mut Cluster<Paxos>, proposer: u8, acceptor: u8, value: Command) {
    pass_if_sent(cluster, "Accept", proposer, acceptor, Some(value));
    while cluster.count("Accepted", acceptor, proposer) > 0 {
        pass_if_sent(cluster, "Accepted", acceptor, proposer, None);
    }
}

/// Begins a ballot at `at` for `value`, or for what it proposed before, unless it knows the decision.
fn try_for(cluster: &mut Cluster<Paxos>, at: u8, value: Command) {
    if cluster.disk(at).proposal.is_none() {
        cluster.request(n(at), value);
    }
    if cluster.role(at) == "acceptor" && cluster.armed(at, PaxosTimer::Retry) {
        cluster.fire(n(at), PaxosTimer::Retry);
    }
}

fn volatile_round(cluster: &mut Cluster<Paxos>) {
    cluster.hold_disk(n(0));
    cluster.request(n(0), A);
    cluster.write_one(n(0)); // the number
    cluster.write_one(n(0)); // its own promise
    prepare(cluster, 0, &[1]); // leads ballot 3 with A
    cluster.crash(n(0)); // before its own acceptance is on the disk
    cluster.restart(n(0));
    cluster.release_disk(n(0));
    cluster.request(n(0), B);
    try_for(cluster, 0, B); // ballot 3 again
    prepare(cluster, 0, &[2]);
    accept(cluster, 0, 2, B); // n0 and n2: B
    pass_if_sent(cluster, "Accept", 0, 2, Some(A)); // late
    pass_if_sent(cluster, "Accept", 0, 1, Some(A));
    pass_if_sent(cluster, "Accepted", 2, 1, Some(A)); // n1 and n2: A
}

fn promise_without_persist(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(1), B);
    prepare(cluster, 1, &[0]); // leads ballot 4
    cluster.request(n(2), C);
    prepare(cluster, 2, &[0]); // leads ballot 5
    cluster.bounce(0); // has promised ballot 5
    accept(cluster, 1, 0, B); // n0 and n1: B
    accept(cluster, 2, 0, C); // n0 and n2: C
}

/// Five nodes: n0 has 5, 10, …; n1 has 6, 11, …; n3 has 8, ….
fn accept_leaves_promise(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(0), A);
    prepare(cluster, 0, &[1, 2]); // leads ballot 5; n2 has promised it
    cluster.request(n(3), B);
    prepare(cluster, 3, &[4, 1]); // leads ballot 8
    accept(cluster, 3, 4, B);
    accept(cluster, 3, 2, B); // n2, n3 and n4: B
    pass_if_sent(cluster, "Accept", 0, 2, Some(A)); // late
    cluster.request(n(1), C);
    prepare(cluster, 1, &[0, 2]); // ballot 11, is told of A alone
    accept(cluster, 1, 0, A);
    accept(cluster, 1, 2, A); // n0, n1 and n2: A
}

fn own_value(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(0), A);
    prepare(cluster, 0, &[1]);
    accept(cluster, 0, 1, A); // n0 and n1: A
    cluster.request(n(2), C);
    prepare(cluster, 2, &[1]); // is told of A
    accept(cluster, 2, 1, C);
}

fn any_value(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(0), A);
    prepare(cluster, 0, &[2]); // n0 accepts A in ballot 3
    cluster.request(n(1), B);
    prepare(cluster, 1, &[2]);
    accept(cluster, 1, 2, B); // n1 and n2: B in ballot 4
    cluster.lose(&["Accept", "Accepted"]);
    cluster.fire(n(2), PaxosTimer::Retry);
    prepare(cluster, 2, &[0]); // is told of B by itself, then of A by n0
    accept(cluster, 2, 0, A);
}

fn count_per_value(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(0), A);
    prepare(cluster, 0, &[2]); // n0 accepts A in ballot 3
    cluster.request(n(1), B);
    prepare(cluster, 1, &[2]); // n1 accepts B in ballot 4
    cluster.request(n(2), C);
    prepare(cluster, 2, &[0]); // n2 accepts A in ballot 5
    cluster.pass_oldest("Accepted", 0, 2); // A by n0 in 3 and by n2 in 5: no quorum
    cluster.lose(&["Accept", "Accepted", "Prepare"]);
    cluster.receive(n(1), n(2), PaxosMessage::Nack { ballot: Ballot(4), promised: Ballot(5) });
    cluster.fire(n(1), PaxosTimer::Retry); // ballot 7
    prepare(cluster, 1, &[0]); // B in 4 is above A in 3
    accept(cluster, 1, 0, B);
}

fn count_messages(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(0), A);
    prepare(cluster, 0, &[2]); // n0 accepts A in ballot 3
    cluster.request(n(1), B);
    prepare(cluster, 1, &[2]);
    accept(cluster, 1, 2, B); // n1 and n2: B
    cluster.pass_copy("Accepted", 0, 2); // A by n0 …
    cluster.pass_oldest("Accepted", 0, 2); // … and once more
}

fn decide_on_one(cluster: &mut Cluster<Paxos>) {
    cluster.request(n(0), A);
    prepare(cluster, 0, &[1]); // n0 accepts A in ballot 3
    cluster.request(n(2), C);
    prepare(cluster, 2, &[1]); // n2 accepts C in ballot 5
}

type Schedule = fn(&mut Cluster<Paxos>);

const SCHEDULES: &[(Broken, u8, Schedule)] = &[
    (Broken::VolatileRound, 3, volatile_round),
    (Broken::PromiseWithoutPersist, 3, promise_without_persist),
    (Broken::AcceptLeavesPromise, 5, accept_leaves_promise),
    (Broken::OwnValue, 3, own_value),
    (Broken::AnyValue, 3, any_value),
    (Broken::CountPerValue, 3, count_per_value),
    (Broken::CountMessages, 3, count_messages),
    (Broken::DecideOnOne, 3, decide_on_one),
];

#[test]
fn each_rule_left_out_breaks_agreement() {
    for &(broken, nodes, schedule) in SCHEDULES {
        let card = VARIANTS.iter().find(|card| card.broken == broken).expect("a card for every variant");
        let mut cluster = paxos(nodes, card.id);
        schedule(&mut cluster);
        assert!(cluster.disorder.is_some(), "{} must break Agreement on its schedule: {:?}", card.id, cluster.history);
        let kept = !violated(&cluster).contains(&"One value per ballot");
        assert_eq!(kept, broken != Broken::VolatileRound, "{}: one value per ballot", card.id);
    }
}

#[test]
fn the_same_schedules_are_safe_on_the_correct_code() {
    for &(broken, nodes, schedule) in SCHEDULES {
        let mut cluster = paxos(nodes, "correct");
        schedule(&mut cluster);
        assert!(violated(&cluster).is_empty(), "{broken:?}: {:?}", cluster.disorder);
        // Delivering the remaining messages must be safe too.
        cluster.settle();
        for at in 0..nodes {
            if cluster.armed(at, PaxosTimer::Retry) {
                cluster.fire_and_settle(at, PaxosTimer::Retry);
            }
        }
        assert!(violated(&cluster).is_empty(), "{broken:?}: {:?}", cluster.disorder);
        assert!((0..nodes).all(|at| cluster.decision(at).is_some()), "{broken:?} left undecided");
    }
}

/// Every safety variant has a schedule, and every variant names a property that Paxos guarantees.
#[test]
fn every_variant_has_a_schedule() {
    let cards = Paxos::INFO.variants;
    assert_eq!(cards.len(), SCHEDULES.len() + 2, "all but the liveness variants");
    for card in cards {
        assert!(Paxos::INFO.promises.contains(&card.breaks), "{} breaks {}", card.id, card.breaks);
    }
}

/// Variant P6. A rejected proposer begins its next ballot before anything else can happen, and two of them reject each
/// other forever without a single timer. The correct code sends nothing until its timer fires.
#[test]
fn without_back_off_two_proposers_never_fall_silent() {
    let duel = |variant| {
        let mut cluster = paxos(3, variant);
        cluster.request(n(0), A);
        cluster.request(n(1), B);
        cluster.pass_oldest("Prepare", 0, 2);
        cluster.pass_oldest("Promise", 2, 0); // n0 leads ballot 3
        let (mut leading, mut next) = (0, 1);
        for round in 0..1000 {
            pass_if_sent(&mut cluster, "Prepare", next, 2, None);
            pass_if_sent(&mut cluster, "Promise", 2, next, None);
            pass_if_sent(&mut cluster, "Accept", leading, 2, None);
            pass_if_sent(&mut cluster, "Nack", 2, leading, None);
            if cluster.count("Prepare", leading, 2) == 0 {
                return round;
            }
            // Keep only the rejected proposer's new Prepare and its rival's Accept.
            let left = [("Prepare", leading), ("Accept", next)];
            cluster.lose_where(|e| !left.iter().any(|&(kind, from)| e.is(kind) && e.goes(from, 2)));
            (leading, next) = (next, leading);
        }
        1000
    };
    assert_eq!(duel("no-backoff"), 1000);
    assert_eq!(duel("correct"), 0);
}

/// Variant P6 livelocks even without faults if every message has the same delay. The correct protocol decides.
#[test]
fn without_back_off_equal_delays_never_decide() {
    let even = Bounds { delay: (20_000, 20_000), disk: (100, 100) };
    let decided = |cluster: &Cluster<Paxos>| (0..3).all(|at| cluster.decision(at).is_some());
    let run = |variant, seed| {
        let mut cluster = paxos(3, variant);
        cluster.request(n(0), A);
        cluster.request(n(1), B);
        fair::run(&mut cluster, even, seed, 120_000_000, decided);
        decided(&cluster)
    };
    assert!((0..50).all(|seed| run("correct", seed)));
    assert!(TestEffort::new(5, 50).seeds().all(|seed| !run("no-backoff", seed)));
}

/// Variant P7. n2 asks for promises and crashes. Its ballot is higher than any that the others can choose.
#[test]
fn with_ids_first_nobody_gets_past_a_crashed_node() {
    let decides = |variant| {
        let mut cluster = paxos(3, variant);
        cluster.request(n(2), C);
        cluster.pass_oldest("Prepare", 2, 0);
        cluster.pass_oldest("Prepare", 2, 1);
        cluster.crash(n(2));
        cluster.request(n(0), A);
        (0..100).any(|_| {
            cluster.settle();
            cluster.fire(n(0), PaxosTimer::Retry);
            cluster.decision(0).is_some()
        })
    };
    assert!(decides("correct"));
    assert!(!decides("id-first"));
}
