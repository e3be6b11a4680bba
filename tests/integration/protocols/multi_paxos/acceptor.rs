//! The consensus algorithm of Paxos Made Simple §2 in each slot, and what an acceptor keeps on its disk.

use super::rig::*;
use consensus_protocols::protocol::{Fact, Protocol, SettingValue};
use consensus_protocols::protocols::multi_paxos::{Ballot, MultiPaxosTimer};
use test_support::harness::{A, B, C, n};

/// "It responds to the request with a promise not to accept any more proposals numbered less than n and with the
/// highest-numbered proposal (if any) that it has accepted", slot by slot. Reference: §2.2, Phase 1(b)
#[test]
fn a_promise_reports_the_highest_numbered_proposal_of_each_slot() {
    let mut cluster = paxos(3);
    cluster.receive(n(2), n(0), accept(3, 1, A, 0));
    cluster.receive(n(2), n(0), accept(3, 2, A, 0));
    cluster.receive(n(2), n(1), accept(4, 2, B, 0));
    cluster.lose_all();
    cluster.receive(n(2), n(0), prepare(6, 1));
    assert_eq!(cluster.between(2, 0), [promise(6, 0, &[entry(1, 3, A), entry(2, 4, B)])]);
}

/// "There is then no reason for the acceptor to respond to the new prepare request": ours sends an explicit `Nack`.
/// Reference: §2.2
///
/// Deviation 1. An acceptor rejects a request with a `Nack` message. In the source: The acceptor "should probably
/// inform the proposer" (§2.2). In PMMC, the normal answer contains the higher ballot. Reason: The proposer need not
/// guess whether it was rejected.
#[test]
fn a_lower_prepare_is_rejected() {
    let mut cluster = paxos(3);
    cluster.receive(n(2), n(1), prepare(4, 1));
    cluster.lose_all();
    cluster.receive(n(2), n(0), prepare(3, 1));
    assert_eq!(cluster.between(2, 0), [nack(3, 4)]);
}

/// "It accepts the proposal unless it has already responded to a prepare request having a number greater than n."
/// Reference: §2.2, Phase 2(b)
#[test]
fn an_acceptor_accepts_unless_it_promised_higher() {
    for (promised, accepts) in [(0, true), (3, true), (4, false)] {
        let mut cluster = paxos(3);
        if promised > 0 {
            cluster.receive(n(2), n(1), prepare(promised, 1));
        }
        cluster.lose_all();
        cluster.receive(n(2), n(0), accept(3, 5, A, 0));
        assert_eq!(proposal_at(&cluster, 2, 5), accepts.then_some((3, A)), "promised {promised}");
        assert_eq!(cluster.between(2, 0), [if accepts { accepted(3, 5) } else { nack(3, promised) }]);
    }
}

/// Accepting raises the promise, in every slot. Reference: Paxos.tla, Phase2b
#[test]
fn accepting_in_one_slot_raises_the_promise_in_all() {
    let mut cluster = paxos(3);
    cluster.receive(n(2), n(1), accept(4, 1, A, 0));
    cluster.lose_all();
    cluster.receive(n(2), n(0), accept(3, 2, B, 0));
    assert_eq!((cluster.between(2, 0), proposal_at(&cluster, 2, 2)), (vec![nack(3, 4)], None));
}

/// "v is the value of the highest-numbered proposal among the responses", slot by slot, in any order of arrival,
/// including the proposer's own response.
/// Reference: §2.2, Phase 2(a)
#[test]
fn the_highest_numbered_proposal_of_each_slot_is_carried_on() {
    for order in [[1, 2], [2, 1]] {
        let mut cluster = paxos(5);
        cluster.start_from(0, with_log(9, 0, &[entry(1, 9, C), entry(2, 6, C)]));
        cluster.fire(n(0), MultiPaxosTimer::Election);
        cluster.lose_all();
        let reports = [vec![], vec![entry(1, 6, A), entry(2, 7, A)], vec![entry(1, 7, B), entry(2, 8, B)]];
        for from in order {
            cluster.receive(n(0), n(from), promise(10, 0, &reports[usize::from(from)]));
        }
        assert_eq!((proposal_at(&cluster, 0, 1), proposal_at(&cluster, 0, 2)), (Some((10, C)), Some((10, B))));
    }
}

/// A candidate leads once a majority of distinct acceptors has promised.
/// Reference: §2.2, Phase 2(a)
#[test]
fn a_majority_of_promises_makes_a_leader() {
    let mut cluster = paxos(5);
    cluster.fire(n(0), MultiPaxosTimer::Election);
    cluster.receive(n(0), n(1), promise(5, 0, &[]));
    cluster.receive(n(0), n(1), promise(5, 0, &[]));
    cluster.receive(n(0), n(3), promise(4, 0, &[]));
    assert!(!cluster.leads(0), "its own and one more, twice, and one of another ballot");
    cluster.receive(n(0), n(4), promise(5, 0, &[]));
    assert!(cluster.leads(0));
    assert!(cluster.history.contains(&(n(0), Fact::Leads { epoch: 5 })));
}

/// A command is chosen once a majority of distinct acceptors has accepted it in the same ballot and slot.
/// Reference: §2.3
#[test]
fn a_majority_of_acceptances_chooses() {
    let mut cluster = with_leader(5);
    cluster.request(n(0), A);
    cluster.lose_all();
    for (from, ballot, slot) in [(1, 5, 1), (1, 5, 1), (2, 4, 1), (2, 5, 2), (2, 5, 0)] {
        cluster.receive(n(0), n(from), accepted(ballot, slot));
    }
    assert_eq!(cluster.committed(0), 0);
    cluster.receive(n(0), n(4), accepted(5, 1));
    assert_eq!((cluster.committed(0), cluster.delivered(n(0))), (1, &[A][..]));
}

/// "An acceptor records its intended response in stable storage before actually sending the response." Reference: §2.5
#[test]
fn no_answer_leaves_before_it_is_on_the_disk() {
    let mut cluster = paxos(3);
    cluster.hold_disk(n(2));
    cluster.receive(n(2), n(1), prepare(4, 1));
    assert!(cluster.network.is_empty());
    cluster.write_one(n(2));
    assert_eq!((cluster.between(2, 1), cluster.disk(2).promised), (vec![promise(4, 0, &[])], Ballot(4)));
    cluster.receive(n(2), n(1), accept(4, 1, A, 0));
    assert_eq!(cluster.count("Accepted", 2, 1), 0);
    cluster.write_one(n(2));
    assert_eq!((cluster.count("Accepted", 2, 1), cluster.disk(2).log.last()), (1, 1));
}

/// "Each proposer remembers (in stable storage) the highest-numbered proposal it has tried to issue": it is stored as
/// the promise of the node's own acceptor, before Prepare is sent.
/// Reference: §2.5
///
/// Deviation 3. A node does not store the highest ballot that it tried. Instead, its own acceptor promises each new
/// ballot first. A new ballot is higher than every ballot that the node has seen. In the source: A proposer "remembers
/// (in stable storage) the highest-numbered proposal it has tried to issue" (§2.5). Reason: This saves a write to the
/// disk.
#[test]
fn a_restarted_proposer_uses_a_new_number() {
    let mut cluster = paxos(3);
    cluster.hold_disk(n(0));
    cluster.fire(n(0), MultiPaxosTimer::Election);
    assert!(cluster.network.is_empty());
    cluster.release_disk(n(0));
    cluster.bounce(0);
    cluster.fire(n(0), MultiPaxosTimer::Election);
    assert_eq!(cluster.between(0, 1), [prepare(3, 1), prepare(6, 1)]);
}

/// "An acceptor must remember this information even if it fails and then restarts." Reference: §2.2
#[test]
fn a_restarted_acceptor_keeps_promise_and_acceptances() {
    let mut cluster = paxos(3);
    cluster.receive(n(2), n(0), accept(3, 1, A, 0));
    cluster.receive(n(2), n(1), prepare(4, 1));
    cluster.bounce(2);
    cluster.lose_all();
    cluster.receive(n(2), n(0), accept(3, 2, B, 0));
    cluster.receive(n(2), n(1), prepare(4, 1));
    assert_eq!(
        (cluster.between(2, 0), cluster.between(2, 1)),
        (vec![nack(3, 4)], vec![promise(4, 0, &[entry(1, 3, A)])])
    );
}

/// A copy of a Prepare is answered again, and a copy of an Accept without another write. Deviation 4
#[test]
fn copies_are_answered_again_without_a_write() {
    let mut cluster = paxos(3);
    cluster.receive(n(2), n(1), prepare(4, 1));
    cluster.receive(n(2), n(1), accept(4, 1, A, 0));
    cluster.hold_disk(n(2));
    cluster.lose_all();
    cluster.receive(n(2), n(1), prepare(4, 1));
    cluster.receive(n(2), n(1), accept(4, 1, A, 0));
    assert_eq!(cluster.between(2, 1), [promise(4, 0, &[entry(1, 4, A)]), accepted(4, 1)]);
}

/// The first promise of a ballot can report a vote in that ballot.
///
/// Deviation 12. If an `Accept` overtakes the `Prepare` of its ballot, the acceptor still sends its first `Promise` for
/// that ballot. The promise reports the vote in the same ballot. In the source: A promise reports proposals with lower
/// numbers (§2.2). In Paxos.tla, an acceptor answers only a `Prepare` with a greater ballot. Reason: The acceptor need
/// not tell a late `Prepare` from a repeated one. The leader has finished phase 1, and ignores the promise.
#[test]
fn a_prepare_that_its_accept_overtook_is_still_answered() {
    let mut cluster = paxos(3);
    cluster.receive(n(2), n(1), accept(4, 1, A, 0));
    cluster.receive(n(2), n(1), prepare(4, 1));
    assert_eq!(cluster.between(2, 1), [accepted(4, 1), promise(4, 0, &[entry(1, 4, A)])]);
}

/// The watermark (the end of the chosen prefix) is persisted with the next write, and causes no write of its own. See
/// "On the disk" in the protocol's module documentation.
#[test]
fn the_watermark_goes_along_with_writes() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), A);
    cluster.settle();
    assert_eq!((cluster.committed(0), cluster.disk(0).chosen), (1, 0));
    cluster.request(n(0), B);
    assert_eq!(cluster.disk(0).chosen, 1);
    cluster.bounce(0);
    assert_eq!(
        (cluster.delivered(n(0)), proposal_at(&cluster, 0, 2)),
        (&[A][..], Some((3, B))),
        "B is accepted, A executed again"
    );
}

/// A node that lost its disk answers neither Prepare nor Accept, never leads, and is brought up to date.
/// Reference: §2.2, "an acceptor must remember this information"
#[test]
fn a_node_without_its_old_disk_neither_votes_nor_leads() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), A);
    cluster.settle();
    cluster.wipe(2);
    assert!(cluster.slots[2].timers.is_empty() && cluster.role(2) == "learner");
    cluster.receive(n(2), n(1), prepare(4, 1));
    cluster.receive(n(2), n(0), accept(3, 2, B, 1));
    assert!(cluster.network.is_empty());
    heartbeat_round(&mut cluster, 0);
    assert_eq!(cluster.delivered(n(2)), [A]);
    cluster.receive(n(2), n(0), accept(3, 2, B, 1));
    assert!(cluster.network.is_empty(), "one instance observed is not enough");
    cluster.bounce(2);
    assert!(cluster.disk(2).lost && cluster.slots[2].timers.is_empty(), "nor is another restart");
    cluster.request(n(2), B);
    assert_eq!(cluster.slots[2].redirects, [(B, None)]);
}

/// Inconsistent settings are rejected with an error message.
#[test]
fn inconsistent_settings_are_rejected() {
    use consensus_protocols::protocol::Setup;
    use consensus_protocols::protocols::multi_paxos::MultiPaxos;
    let rejection = |given: &[(&'static str, SettingValue)], variant| {
        let setup = Setup { nodes: 3, variant, given, declared: MultiPaxos::INFO.settings, delta: None };
        MultiPaxos::configure(&setup).unwrap_err()
    };
    assert!(rejection(&[("heartbeat_ms", SettingValue::Integer(150))], "correct").starts_with("heartbeat_ms must be"));
    assert!(
        rejection(&[("backoff_max_ms", SettingValue::Integer(299))], "correct").starts_with("backoff_max_ms must be")
    );
    assert!(rejection(&[], "no-such").starts_with("variant must be"));
}
