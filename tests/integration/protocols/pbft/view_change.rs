//! Tests PBFT's view changes (§4.4 of the paper), and the rules that ensure their liveness (§4.5.2).

use super::{commit, pre_prepare, prepare, replicas};
use consensus_protocols::protocol::Command;
use consensus_protocols::protocols::pbft::{Message, Pbft, Timer};
use std::collections::BTreeMap;
use test_support::harness::{A, B, C, Cluster, n};

/// Submits A to these backups and fires their timers. The primary never receives A.
fn time_out(cluster: &mut Cluster<Pbft>, backups: &[u8]) {
    for &backup in backups {
        cluster.request(n(backup), A);
        cluster.fire(n(backup), Timer::View);
    }
    cluster.lose(&["REQUEST"]);
}

/// Delivers only the messages that change the view.
fn change_view(cluster: &mut Cluster<Pbft>, among: &[u8]) {
    cluster.settle_where(|m| {
        (m.is("VIEW-CHANGE") || m.is("NEW-VIEW")) && among.contains(&m.from.0) && among.contains(&m.to.0)
    });
}

/// Lets n3 alone be prepared for `command` at `number` in view 0.
fn prepare_n3(cluster: &mut Cluster<Pbft>, number: u64, command: Command) {
    cluster.receive(n(3), n(0), pre_prepare(0, number, command));
    cluster.receive(n(3), n(2), prepare(0, number, command));
    cluster.lose_all();
}

/// Reference: §4.4, the timer
#[test]
fn the_timer_of_a_backup_runs_while_it_waits_for_a_request() {
    let mut cluster = replicas(4);
    assert!(!cluster.armed(1, Timer::View));
    cluster.request(n(1), A);
    cluster.pass_only("REQUEST", 1, 0);
    assert!(cluster.armed(1, Timer::View) && !cluster.armed(0, Timer::View));
    cluster.settle();
    assert!(!cluster.armed(1, Timer::View));
}

/// Reference: §4.4, the timer
#[test]
fn an_execution_restarts_the_timer_and_a_further_request_does_not() {
    let mut cluster = replicas(4);
    cluster.request(n(1), A);
    cluster.request(n(1), B);
    assert_eq!(cluster.slots[1].set[&Timer::View], 1);
    cluster.lose_where(|m| m.message == Message::Request { command: B });
    cluster.settle();
    assert_eq!((cluster.delivered(n(1)), cluster.slots[1].set[&Timer::View]), (&[A][..], 2));
}

/// Reference: §4.4, the set P
#[test]
fn a_backup_whose_timer_fires_tells_all_what_it_has_prepared() {
    let mut cluster = replicas(4);
    cluster.receive(n(3), n(0), pre_prepare(0, 2, C));
    prepare_n3(&mut cluster, 1, B);
    cluster.fire(n(3), Timer::View);
    for to in 0..3 {
        let [Message::ViewChange { view: 1, report }] = &cluster.between(3, to)[..] else {
            panic!("{:?}", cluster.network)
        };
        assert_eq!(report.prepared, BTreeMap::from([(1, (0, B))]), "it has only accepted C");
    }
}

/// Reference: §4.4
#[test]
fn a_backup_that_has_left_a_view_votes_in_none_until_the_next_one_begins() {
    let mut cluster = replicas(4);
    time_out(&mut cluster, &[3]);
    cluster.lose_all();
    cluster.receive(n(3), n(0), pre_prepare(0, 1, B));
    cluster.receive(n(3), n(1), pre_prepare(1, 1, B));
    assert!(cluster.network.is_empty());
}

/// Reference: §4.4, NEW-VIEW
#[test]
fn the_next_primary_begins_its_view_once_2f_others_have_left_for_it() {
    let mut cluster = replicas(4);
    time_out(&mut cluster, &[1, 2, 3]);
    cluster.pass_copy("VIEW-CHANGE", 2, 1);
    cluster.pass_only("VIEW-CHANGE", 2, 1);
    assert!(!cluster.leads(1) && cluster.count_all("NEW-VIEW") == 0);
    cluster.pass_only("VIEW-CHANGE", 3, 1);
    assert!(cluster.leads(1));
    assert_eq!([0, 2, 3].map(|to| cluster.count("NEW-VIEW", 1, to)), [1; 3]);
}

/// Reference: §4.4, the conditions for accepting a NEW-VIEW
#[test]
fn a_new_view_needs_the_view_changes_of_a_quorum() {
    let mut cluster = replicas(4);
    time_out(&mut cluster, &[1, 2, 3]);
    cluster.deliver_where(|m| m.is("VIEW-CHANGE") && m.to == n(1));
    let new_view = cluster.take_all().into_iter().find(|m| m.is("NEW-VIEW")).unwrap().message;
    let Message::NewView { view, reports } = new_view else { unreachable!() };
    for (picked, epoch) in [(&[0, 1][..], 0), (&[0, 1, 1], 0), (&[0, 1, 2], 1)] {
        let reports = picked.iter().map(|index| reports[*index].clone()).collect();
        cluster.receive(n(0), n(1), Message::NewView { view, reports });
        assert_eq!(cluster.epoch(0), epoch, "{picked:?}");
    }
}

/// Reference: §4.4, the first case of the set O
#[test]
fn a_prepared_command_keeps_its_number_in_the_new_view() {
    let mut cluster = replicas(4);
    prepare_n3(&mut cluster, 1, B);
    time_out(&mut cluster, &[1, 2, 3]);
    change_view(&mut cluster, &[1, 2, 3]);
    assert!(cluster.between(2, 3).contains(&prepare(1, 1, B)), "a backup prepares it without a PRE-PREPARE");
    cluster.settle();
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [B, A]));
}

/// Reference: §4.4, the first case of the set O
#[test]
fn of_two_commands_for_one_number_the_one_of_the_later_view_is_kept() {
    let mut cluster = replicas(4);
    prepare_n3(&mut cluster, 1, B);
    time_out(&mut cluster, &[1, 2]);
    cluster.settle_where(|m| m.to != n(3) && !m.is("COMMIT"));
    assert!(cluster.between(2, 0).contains(&commit(1, 1, A)), "n2 is prepared for A in view 1");
    cluster.lose_all();
    time_out(&mut cluster, &[0, 2]);
    change_view(&mut cluster, &[0, 2, 3]);
    assert!(cluster.between(3, 0).contains(&prepare(2, 1, A)), "{:?}", cluster.between(3, 0));
}

/// Reference: §4.4, the second case of the set O
#[test]
fn a_number_below_a_prepared_one_gets_a_no_op() {
    let mut cluster = replicas(4);
    prepare_n3(&mut cluster, 2, B);
    time_out(&mut cluster, &[1, 2, 3]);
    change_view(&mut cluster, &[1, 2, 3]);
    cluster.settle();
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [Command::NOOP, B, A]));
}

/// The executed commands stand in for the paper's checkpoint. Reference: §4.4, min-s
#[test]
fn a_new_view_brings_a_replica_what_the_others_have_executed() {
    let mut cluster = replicas(4);
    cluster.request(n(0), B);
    cluster.settle_among(&[0, 1, 2]);
    cluster.lose_all();
    time_out(&mut cluster, &[1, 2, 3]);
    change_view(&mut cluster, &[1, 2, 3]);
    assert_eq!((cluster.delivered(n(2)), cluster.delivered(n(3))), (&[B][..], &[B][..]));
}

/// Reference: §4.5.2, the first technique
#[test]
fn the_wait_for_a_new_view_begins_once_2f_plus_1_replicas_have_left() {
    let mut cluster = replicas(4);
    time_out(&mut cluster, &[1, 2, 3]);
    cluster.pass_only("VIEW-CHANGE", 2, 3);
    assert!(!cluster.armed(3, Timer::View));
    cluster.pass_only("VIEW-CHANGE", 1, 3);
    assert!(cluster.armed(3, Timer::View));
}

/// Reference: §4.5.2, the first technique
#[test]
fn the_wait_doubles_when_a_new_view_does_not_begin() {
    let mut cluster = replicas(7);
    let waiting = [0, 3, 4, 5, 6];
    time_out(&mut cluster, &waiting[1..]);
    change_view(&mut cluster, &waiting);
    let (min, max) = cluster.timer(3, Timer::View).unwrap();
    cluster.fire_all(Timer::View);
    change_view(&mut cluster, &waiting);
    assert_eq!((cluster.epoch(3), cluster.timer(3, Timer::View)), (2, Some((2 * min, 2 * max))));
}

/// Reference: §4.5.2, the second and third techniques
#[test]
fn a_replica_follows_f_plus_1_others_to_the_smallest_of_their_views() {
    let mut cluster = replicas(4);
    time_out(&mut cluster, &[3]);
    let Some(Message::ViewChange { report, .. }) = cluster.between(3, 0).pop() else { panic!("{:?}", cluster.network) };
    cluster.lose_all();
    cluster.receive(n(0), n(3), Message::ViewChange { view: 6, report: report.clone() });
    assert!(cluster.leads(0) && cluster.network.is_empty(), "one replica may be a liar");
    cluster.receive(n(0), n(2), Message::ViewChange { view: 3, report });
    assert_eq!((cluster.epoch(0), cluster.count_all("VIEW-CHANGE")), (3, 3));
}

/// Reference: §4, and §4.5.2, the third technique
#[test]
fn the_replicas_take_turns_as_the_primary() {
    let mut cluster = replicas(4);
    for view in 1..=5 {
        let backups: Vec<u8> = (0..4).filter(|node| !cluster.leads(*node)).collect();
        time_out(&mut cluster, &backups);
        change_view(&mut cluster, &[0, 1, 2, 3]);
        cluster.lose_all();
        assert_eq!((cluster.leader(), cluster.epoch(0)), (Some(view % 4), view.into()));
    }
}
