//! The randomised log, one test for each rule. It gathers as get-core does (Attiya and Welch, *Distributed Computing*,
//! §14.3), agrees on a core set (Ben-Or, Kelmer and Rabin 1994), and votes as in Ben-Or 1983.

use consensus_protocols::protocol::NodeSet;
use consensus_protocols::protocols::ben_or_log::{BenOrLog, Message, Step};
use consensus_protocols::protocols::links::Retransmit;
use test_support::harness::{A, B, C, Cluster, n, nodes};

fn new_cluster(nodes: u8) -> Cluster<BenOrLog> {
    Cluster::with(nodes, &[])
}

/// Returns the last step of n0. Its messages to n2 stay in flight.
fn last_step(cluster: &Cluster<BenOrLog>) -> Step {
    let step = |message| if let Message::Step(step) = message { Some(step) } else { None };
    cluster.between(0, 2).into_iter().filter_map(step).next_back().expect("a step")
}

/// Returns three nodes, of which n0 has gathered its own batch with A and that of n1 with B, and has voted.
fn voting() -> Cluster<BenOrLog> {
    let mut cluster = new_cluster(3);
    cluster.request(n(0), A);
    cluster.request(n(1), B);
    cluster.settle_where(|m| m.to != n(2) && !m.is("Votes"));
    cluster
}

/// Delivers to n0 a copy of its last step as if from n1, with `value` in the instance of n1's batch and with n0's
/// values in the others.
fn answer(cluster: &mut Cluster<BenOrLog>, value: Option<usize>) {
    let mut step = last_step(cluster);
    step.values = step.values.map(|instances| instances.difference(NodeSet::of(n(1))));
    if let Some(value) = value {
        step.values[value].insert(n(1));
    }
    cluster.receive(n(0), n(1), Message::Step(step));
}

/// Returns the value of n0's last step in the instance of n1's batch.
fn own_value(cluster: &Cluster<BenOrLog>) -> Option<usize> {
    last_step(cluster).values.iter().position(|instances| instances.contains(n(1)))
}

/// Lets n1 vote against n0, so that n0 proposes no value. Then n1 proposes `proposal`.
fn split_round(cluster: &mut Cluster<BenOrLog>, proposal: Option<usize>) {
    answer(cluster, own_value(cluster).map(|value| 1 - value));
    answer(cluster, proposal);
}

/// Reference: get-core, the first round
#[test]
fn every_node_sends_a_batch_even_if_it_is_empty() {
    let mut cluster = new_cluster(3);
    cluster.request(n(0), A);
    cluster.pass_only("Batch", 0, 1);
    assert_eq!([(0, 2), (1, 0), (1, 2)].map(|(from, to)| cluster.count("Batch", from, to)), [1; 3]);
}

/// Reference: get-core, the wait in each round
#[test]
fn a_step_waits_for_n_minus_f_different_nodes() {
    let mut cluster = new_cluster(5);
    (0..5).for_each(|node| cluster.request(n(node), A));
    cluster.pass_copy("Batch", 1, 0);
    cluster.pass_only("Batch", 1, 0);
    assert_eq!(cluster.count_all("Echo"), 0);
    cluster.pass_only("Batch", 4, 0);
    assert_eq!(cluster.count_all("Echo"), 4);
}

/// Reference: get-core, the second and third rounds
#[test]
fn a_node_passes_on_all_batches_that_it_knows_twice() {
    let mut cluster = new_cluster(3);
    (0..3).for_each(|node| cluster.request(n(node), A));
    cluster.pass_only("Batch", 2, 1);
    cluster.pass_only("Batch", 1, 0);
    assert_eq!((cluster.count("Echo", 0, 2), last_step(&cluster).batches()), (1, nodes(&[0, 1])));
    cluster.pass_only("Echo", 1, 0);
    assert_eq!((cluster.count("Union", 0, 2), last_step(&cluster).batches()), (1, nodes(&[0, 1, 2])));
}

/// Reference: agreement on a core set, the inputs of the instances; deviation 2
#[test]
fn a_node_votes_1_for_the_batches_that_it_knows_and_0_for_the_others() {
    let cluster = voting();
    assert_eq!((cluster.count("Votes", 0, 2), last_step(&cluster).values), (1, [nodes(&[2]), nodes(&[0, 1])]));
}

/// Reference: Ben-Or, step 2
#[test]
fn a_node_proposes_only_a_value_that_more_than_half_of_all_nodes_have_voted_for() {
    for (vote, proposal) in [(1, Some(1)), (0, None)] {
        let mut cluster = voting();
        answer(&mut cluster, Some(vote));
        assert_eq!((cluster.count("Proposals", 0, 2), own_value(&cluster)), (1, proposal));
    }
}

/// Reference: Ben-Or, step 3
#[test]
fn f_plus_1_proposals_decide_an_instance_and_the_epoch_waits_for_all_instances() {
    for (proposal, delivered) in [(Some(1), &[A, B][..]), (None, &[])] {
        let mut cluster = voting();
        answer(&mut cluster, Some(1));
        answer(&mut cluster, proposal);
        assert_eq!(cluster.delivered(n(0)), delivered, "n1 proposes {proposal:?}");
    }
}

/// Reference: Ben-Or, step 3
#[test]
fn one_proposal_becomes_the_next_vote() {
    let mut cluster = voting();
    for value in [0, 1].repeat(10) {
        split_round(&mut cluster, Some(value));
        assert_eq!((own_value(&cluster), cluster.delivered(n(0))), (Some(value), &[][..]));
    }
}

/// The coin shows 0 with probability 1 / n. Reference: Ben-Or, step 3; deviation 4
#[test]
fn without_a_proposal_a_loaded_coin_chooses_the_next_vote() {
    let (mut cluster, mut zeros) = (voting(), 0);
    for _ in 0..300 {
        split_round(&mut cluster, None);
        zeros += usize::from(own_value(&cluster) == Some(0));
    }
    assert!((75..125).contains(&zeros), "{zeros}");
}

/// Reference: agreement on a core set, the output; deviation 6
#[test]
fn a_batch_that_is_voted_out_waits_for_the_next_epoch() {
    let mut cluster = voting();
    split_round(&mut cluster, Some(0));
    (0..2).for_each(|_| answer(&mut cluster, Some(0)));
    assert_eq!((cluster.delivered(n(0)), last_step(&cluster).epoch), (&[A][..], 2));
    (0..5).for_each(|_| answer(&mut cluster, Some(0)));
    assert_eq!(cluster.delivered(n(0)), [A, B]);
}

/// Reference: Chandra and Toueg 1996, §7, the delivery of a decided set
#[test]
fn batches_are_delivered_in_the_order_of_their_nodes() {
    let mut cluster = new_cluster(3);
    cluster.request(n(1), A);
    cluster.request(n(0), C);
    cluster.settle_among(&[0, 1]);
    assert_eq!([0, 1].map(|node| cluster.delivered(n(node))), [[C, A]; 2]);
}

/// Reference: Chandra and Toueg 1996, §7, the undelivered messages
#[test]
fn a_command_in_two_batches_is_delivered_once() {
    let mut cluster = new_cluster(3);
    (0..2).for_each(|node| cluster.request(n(node), A));
    cluster.settle_among(&[0, 1]);
    assert_eq!(cluster.delivered(n(0)), [A]);
}

/// Reference: deviation 5
#[test]
fn a_node_that_has_missed_an_epoch_delivers_its_decision() {
    let mut cluster = voting();
    cluster.settle_among(&[0, 1]);
    cluster.pass_only("Decided", 0, 2);
    assert_eq!(cluster.delivered(n(2)), [A, B]);
}

/// Reference: deviation 6
#[test]
fn the_randomised_log_takes_over_the_commands_of_a_late_batch() {
    let mut cluster = new_cluster(3);
    cluster.request(n(2), A);
    cluster.request(n(0), B);
    cluster.settle_among(&[0, 1]);
    assert_eq!(cluster.delivered(n(1)), [B]);
    cluster.pass("Batch", 2, 0);
    cluster.settle_among(&[0, 1]);
    assert_eq!(cluster.delivered(n(1)), [B, A]);
}

/// Reference: deviation 7
#[test]
fn a_restarted_node_repeats_the_vote_that_it_has_cast() {
    let mut cluster = voting();
    let vote = Message::Step(last_step(&cluster));
    cluster.lose_all();
    cluster.bounce(0);
    cluster.fire(n(1), Retransmit);
    cluster.pass_only("Status", 1, 0);
    assert!(cluster.between(0, 1).contains(&vote), "{:?}", cluster.between(0, 1));
}
