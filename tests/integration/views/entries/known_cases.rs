//! Regression tests for pictures and captions that misstated a log entry. `runs.tsv` has the link or scenario of each
//! run.

use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Options, Request};
use consensus_figures::spacetime::{Confirmation, confirmed_at};
use consensus_narration::beats;
use consensus_narration::events::detail::EventDetail;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Recording, Scenario, library};
use consensus_views::perspective::Perspective;
use consensus_views::protocols::logs::{EntryStyle, Logs};
use consensus_views::state::cluster::Cluster;
use consensus_views::state::waiting;

fn open(name: &str) -> Session {
    let mut lines = include_str!("runs.tsv").lines().filter_map(|line| line.split_once('\t'));
    let (_, text) = lines.find(|(key, _)| *key == name).unwrap();
    let mut session = Session::open(Recording::from_file(text.as_bytes()).unwrap().0).unwrap();
    if text.starts_with('{') {
        session.run();
    }
    session
}

fn svg(session: &Session, is_storyboard: bool) -> String {
    let mut options = Options::default();
    options.storyboard = is_storyboard;
    Figure::with(session, 0, &Request::default(), &options).unwrap().svg().replace('\u{a0}', " ")
}

#[track_caller]
fn assert_has(figure: &str, phrases: &[&str]) {
    for phrase in phrases {
        assert!(figure.contains(phrase), "{phrase:?} is not in {figure}");
    }
}

#[test]
fn a_retried_command_in_an_older_epoch_is_another_entry() {
    assert_has(&svg(&open("zab-same-command"), true), &["n2 still has the uncommitted entries 6 to 10"]);
}

#[test]
fn a_chosen_value_is_captioned_as_chosen_and_is_proposed_again() {
    let phrases = ["entry 10 (B4) is on all nodes, and chosen", "n0 must propose the chosen entry 10 (B4) again"];
    assert_has(&svg(&open("multi-paxos-chosen"), true), &phrases);
}

#[test]
fn a_crashed_node_keeps_its_promise_and_its_ballot() {
    assert_has(&svg(&open("paxos-crashed-acceptor"), true), &["n0, crashed, promised 3 on disk"]);
    assert_has(&svg(&open("multi-paxos-chosen"), true), &["n3, crashed, ballot 8 on disk"]);
}

#[test]
fn older_entries_are_stripes_and_an_isolated_row_does_not_state_the_commit_point() {
    let figure = svg(&open("hidden-middle"), false);
    assert_has(&figure, &[">7–35<", "entries 11 to 35 (committed)", "Committed up to here; more elsewhere"]);
    assert!(!figure.contains("by the others"));
}

#[test]
fn recovering_replicas_are_up() {
    assert_has(&svg(&open("recovering-not-up"), false), &["3 up, 1 with the log, 2 needed"]);
}

#[test]
fn an_empty_column_has_no_heading() {
    assert!(!svg(&open("empty-votes"), false).contains(">Votes<"));
}

#[test]
fn the_older_entry_of_figure_8_is_not_chosen_and_its_copies_are_not_counted() {
    let scenario: Scenario = library::find("raft-figure-8").unwrap().try_scenario().unwrap();
    let mut session = Session::try_new(scenario).unwrap();
    let mut moments = 0;
    while session.step() {
        let world = session.world();
        let term_at = |node, index| world.cluster().log_entry(NodeId(node), index).map(|entry| entry.epoch);
        if term_at(0, 3) != Some(4) || term_at(2, 2) != Some(2) || world.leadership(NodeId(0)).is_none() {
            continue;
        }
        let perspective = Perspective::everything(world);
        let logs = Logs::of(&perspective, &Cluster::of(&perspective, world.now()), 12, None);
        let older = logs.lists[0].cells.iter().flatten().find(|cell| cell.position == 2).unwrap();
        assert_eq!(older.style, EntryStyle::Waiting);
        assert_eq!(Vec::from_iter(logs.holders.iter().map(|holders| holders.position)), [3]);
        moments += 1;
    }
    assert!(moments > 0);
}

#[test]
fn the_diagram_does_not_explain_the_commit_of_an_older_entry_by_its_own_copies() {
    let json = r#"{"version": 1, "protocol": "raft", "nodes": 3, "stop": {"quiescent": true, "at_ms": 300},
        "network": {"model": "asynchronous", "scheduler": "manual", "links": "any-order"},
        "settings": {"pre_vote": false, "check_quorum": false, "no_op": true}, "script": [
        {"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"},
        {"do": "partition", "groups": [[0]]}, {"do": "propose", "node": 0, "value": "red"}, {"do": "settle"},
        {"do": "crash", "node": 0}, {"do": "restart", "node": 0}, {"do": "heal"},
        {"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"}]}"#;
    let mut session = Session::try_new(Scenario::try_from_json(json).unwrap()).unwrap();
    session.run();
    let detail = EventDetail::of(&session, confirmed_at(&session, 2).unwrap()).unwrap();
    assert_eq!(Confirmation::of(&session, &detail).map(|found| found.name), None);
}

fn narration(name: &str) -> String {
    let session = open(name);
    let all = beats::between(&session, 0..session.world().events());
    Vec::from_iter(all.into_iter().map(|beat| beat.sentence)).join("\n").replace('\u{a0}', " ")
}

#[test]
fn a_removed_no_op_shares_the_fate_of_the_entries_after_it() {
    assert_has(
        &narration("raft-removed-no-op"),
        &["(index 13 to 20, term 14) from its log", "The removed entries are not committed."],
    );
}

#[test]
fn nodes_that_remove_different_entries_have_a_sentence_each() {
    assert_has(
        &narration("multi-paxos-unequal-removals"),
        &["n3 replaces “x = 5” and B4", "n4 replaces “x = 5” (slot 10)"],
    );
}

#[test]
fn a_prepared_entry_stays_in_sight_during_a_view_change() {
    let figure = svg(&open("pbft-prepared-in-view-change"), true);
    assert_has(
        &figure,
        &["n2 drops its unprepared copy of entry 6 (x = 5); entry 6 (x = 5) is on n0, n1 and n3, and chosen"],
    );
}

#[test]
fn a_prepare_that_is_narrated_after_a_commit_says_that_it_came_first() {
    assert_has(&narration("pbft-prepared-in-view-change"), &["n3 did so before it sent COMMIT."]);
}

#[test]
fn a_restart_explains_why_messages_are_delivered_again() {
    assert_has(&narration("lamport-restart"), &["so it gets the earlier messages again."]);
}

#[test]
fn a_committed_command_does_not_wait_again_after_a_restart() {
    let world = open("raft-commit-forgotten").at(289);
    assert_eq!(waiting::uncommitted(&world, NodeSet::of(NodeId(0))).len(), 0);
}

#[test]
fn a_removed_retry_is_a_duplicate_and_is_left_out_of_the_other_positions() {
    let phrases = ["C4 (position 13, epoch 1) is a duplicate", "(position 11, 12 and 14, epoch 1) are not committed"];
    assert_has(&narration("zab-removed-retry"), &phrases);
}

#[test]
fn a_view_that_gets_its_primary_late_has_a_winner() {
    assert!(!svg(&open("vr-late-winner"), true).contains("obody wins view 1"));
}

#[test]
fn an_entry_that_a_quorum_has_decided_is_committed_while_the_disk_writes() {
    assert!(!svg(&open("ben-or-log-decided-in-memory"), true).contains("is only on n2, not committed"));
}

#[test]
fn a_log_that_a_crash_erases_is_not_called_dropped() {
    let figure = svg(&open("vr-log-lost-and-recovered"), true);
    assert_has(&figure, &["n1 loses its log, which was only in memory"]);
    assert!(!figure.contains("n1 drops entries 1 to 17"));
}

#[test]
fn a_command_that_waits_for_the_next_epoch_is_not_called_committed() {
    let mut session = open("floodset-log-next-epoch");
    session.seek(320);
    assert_has(&svg(&session, false), &["x = 7 (next)"]);
}

#[test]
fn a_lost_disk_is_not_explained_by_a_view_change() {
    let figure = svg(&open("pbft-lost-disk"), true);
    assert_has(&figure, &["n2 loses its disk", "n2 drops entries 1 to 4"]);
    assert!(!figure.contains("unprepared"));
}

#[test]
fn a_long_uncommitted_tail_is_captioned_to_its_end() {
    let session = open("raft-long-uncommitted-tail");
    let last = session.world().cluster().summary(NodeId(1)).unwrap().last;
    assert!(last > 2000);
    assert_has(&svg(&session, true), &[&format!("entries 2 to {last} are only on n1")]);
}
