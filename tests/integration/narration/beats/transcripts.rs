//! Compares the beats (narrated steps) of textbook runs with their expected text.

use crate::beats::{examine, narrate, opened};
use consensus_engine::session::Session;
use consensus_narration::moment;
use consensus_simulation::scenario::Scenario;
use test_support::examples::primary_backup;

/// Crashes the leader of three nodes, and returns the narration up to the next leader's election.
fn election(protocol: &str, settings: &str) -> Vec<String> {
    let json = format!(
        r#"{{"version": 1, "protocol": "{protocol}", "nodes": 3, "seed": 4, "settings": {{{settings}}},
            "network": {{"model": "synchronous"}}, "clients": {{"count": 1, "operations": 6}},
            "script": [{{"at_ms": 1000, "do": "crash", "node": "leader"}}], "opens_at_ms": 900, "stop": {{"at_ms": 2500}}}}"#
    );
    let mut session = Session::try_new(Scenario::try_from_json(&json).unwrap()).unwrap();
    moment::open(&mut session);
    let beats = narrate(&session, 2000);
    let leads = beats.iter().position(|beat| beat.name.ends_with("leads")).unwrap();
    beats[..=leads].iter().map(|beat| format!("{} {}", beat.title(), beat.details())).collect()
}

#[test]
fn an_election_of_raft_has_a_beat_for_timeout_request_votes_and_result() {
    let beats = election("raft", r#""pre_vote": false"#);
    let beginnings = [
        "n1 has crashed",
        "n0 times out",
        "n0 asks for votes",
        "n2 says no to n0",
        "Five more candidacies fail",
        "n2 times out",
        "n2 asks for votes",
        "n0 votes for n2",
        "n2 leads",
    ];
    assert_eq!(beats.len(), beginnings.len(), "{beats:#?}");
    for (beat, beginning) in beats.iter().zip(beginnings) {
        assert!(beat.starts_with(beginning), "{beginning}: {beats:#?}");
    }
}

#[test]
fn a_view_change_is_told_in_the_words_of_its_paper() {
    assert_eq!(
        election("vr", ""),
        [
            "n0 has crashed. The primary n0 falls silent. No message tells the others why.",
            "n1 times out. n1 has heard nothing from n0 for 372 ms, and suspects that it has crashed.",
            "n1 calls for view 1. n1 leaves its view, and sends STARTVIEWCHANGE for view 1 to all others. The next primary is n1, because 1 mod 3 = 1.",
            "n2 joins the view change. It sends STARTVIEWCHANGE back to n1, and to every other node.",
            "n2 sends its log to n1. The primary of view 1 is n1, because 1 mod 3 = 1. It needs the logs of a quorum, and n2 sends DOVIEWCHANGE.",
            "n1 leads. It is n1’s turn as the primary of view 1. With the reports of a quorum (n2 and n1 itself), it begins that view, and announces it with STARTVIEW. The view starts with the log of n1."
        ]
    );
}

#[test]
fn an_election_of_zab_says_who_votes_for_whom_and_why() {
    let beats = narrate(&opened("partial/quorum-loss-zab"), 2000);
    let votes = beats.iter().find(|beat| beat.name.contains("vote for")).unwrap();
    assert_eq!(votes.title(), "n0, n1, n2 and n3 vote for n4.");
    let sentence = "n2 votes for n4, which has an equally new history and a higher id. n0, n1 and n3 vote for n4, whose \
        history ends with a higher zxid. n4 votes for itself. A node votes for the best candidate that it knows: by epoch, \
        then last zxid, then id. Three of these messages are lost.";
    assert_eq!(votes.sentence, sentence);
}

#[test]
fn ben_or_tells_how_each_node_comes_to_its_next_value() {
    let names: Vec<String> = narrate(&opened("ben-or-coin"), 2000).into_iter().take(7).map(|beat| beat.name).collect();
    assert_eq!(
        names,
        [
            "n0, n1 and n3 toss a coin",
            "n2 skips to round 3",
            "the reports of round 3",
            "the proposals of round 3",
            "n0, n2 and n3 adopt 1",
            "n1 skips to round 4",
            "the reports of round 4"
        ]
    );
}

#[test]
fn a_refusal_has_its_reason() {
    let beats = narrate(&opened("partial/constrained-election-raft"), 2000);
    let rejection = beats.iter().find(|beat| beat.name.contains("say no")).unwrap();
    let sentence = "n0 and n4 refuse, because they still believe that n1 leads. n3 refuses, because its log is more up to \
        date than n2’s. So far, n2 has only itself; a quorum is three.";
    assert_eq!(rejection.sentence, sentence);
}

#[test]
fn no_beat_of_a_fault_free_log_narrates_a_heartbeat() {
    for stem in ["raft-first-run", "zab-first-run", "vr-first-run"] {
        let beats = narrate(&opened(stem), 3000);
        let routine = beats.iter().filter(|beat| beat.repeats);
        assert!(routine.clone().count() > 30, "{stem}");
        assert!(
            routine
                .flat_map(|beat| &beat.messages)
                .all(|message| message.contents.purpose != consensus_protocols::protocol::Purpose::Alive),
            "{stem}"
        );
    }
}

#[test]
fn the_protocol_of_the_guide_is_narrated_in_generic_terms_until_it_has_a_view() {
    let mut session = primary_backup::run().unwrap();
    session.seek(session.scenario().nodes.into());
    assert_eq!(examine("primary-backup", &session, &mut Default::default()), [""; 0]);
    let beats = narrate(&session, 2000);
    // The stage `guide` registers the view.
    let expected = if crate::has_view(session.scenario().protocol) {
        [
            "n0 sends C1 to all others. It has position 1.",
            "n1 and n2 store C1. With n0 itself, that makes three once the answers arrive; a quorum is three.",
            "Every node has stored C1, so n0 commits it.",
        ]
    } else {
        [
            "n0 sends Append to all others, with C1.",
            "n1 and n2 answer with Ack. With n0 itself, that makes three once the answers arrive; a quorum is three.",
            "n0 commits C1, and applies it to its state machine.",
        ]
    };
    assert_eq!(Vec::from_iter(beats[..3].iter().map(|beat| &beat.sentence)), expected);
    let applied_rules = session.explain(beats[0].events.start).unwrap().reasons;
    assert!(!applied_rules.is_empty(), "its first event lights a line of the pseudocode");
}

fn assert_narrates(session: &Session, phrase: &str) {
    let sentences: Vec<String> = narrate(session, 1500).into_iter().take(25).map(|beat| beat.sentence).collect();
    assert!(sentences.iter().any(|sentence| sentence.contains(phrase)), "{phrase}: {sentences:#?}");
}

#[test]
fn the_fold_of_the_duel_counts_every_ballot_that_is_refused_in_it() {
    assert_narrates(&opened("paxos-duel"), "15 more attempts fail. That counts ballot 9.");
}

#[test]
fn a_proposal_of_ben_or_names_the_reports_that_its_node_has_heard() {
    assert_narrates(&opened("ben-or-coin"), "heard 1, 1, 0 and propose no value");
}

#[test]
fn acceptors_tell_every_node() {
    assert_narrates(&opened("paxos-one-value"), "goes to every node. The stage shows only the messages to n4.");
}

#[test]
fn the_narration_names_the_commands_that_it_skips() {
    assert_narrates(&opened("zab-first-run"), "first; its messages are not shown.");
}

#[test]
fn a_decision_has_an_arrow_for_each_acceptance_although_the_network_duplicates_them() {
    for seed in 1..=10 {
        let mut scenario = opened("paxos-one-value").scenario().clone();
        (scenario.seed, scenario.network.duplication_ppm) = (seed, 500_000);
        scenario.network.model = consensus_simulation::scenario::Model::Asynchronous;
        let session = Session::try_new(scenario).unwrap();
        assert!(
            narrate(&session, 600).iter().any(|beat| beat.sentence.contains("accepted it in ballot")),
            "seed {seed}"
        );
        assert_eq!(examine("duplicates", &session, &mut Default::default()), [""; 0], "seed {seed}");
    }
}

/// Starts a scenario and asserts that its beats pass all checks.
fn started(json: &str) -> Session {
    let mut session = Session::try_new(Scenario::try_from_json(json).unwrap()).unwrap();
    session.start_nodes();
    assert_eq!(examine("own run", &session, &mut Default::default()), [""; 0]);
    session
}

#[test]
fn a_partitioned_log_tells_each_command_from_its_sending_to_its_commit() {
    let mut session = started(
        r#"{"version": 1, "protocol": "raft", "nodes": 7, "seed": 113, "settings": {"pre_vote": false, "check_quorum": false},
            "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order"},
            "clients": {"count": 3, "operations": 100, "think_ms": 500, "timeout_ms": 300, "asks_all": true},
            "script": [{"at_ms": 1168.177, "do": "partition", "groups": [[0], [1, 2, 3, 4, 5, 6]]}], "stop": {"at_ms": 4000}}"#,
    );
    session.advance(1_100_000);
    assert_narrates(&session, "The partition separates n0 from the other six nodes.");
    assert_narrates(&session, "with A2. n0 is cut off from n2, n5 and n6.");
    assert_narrates(&session, "n5 sends AppendEntries to n1, n2, n3, n4 and n6, with A2.");
    let names: Vec<String> = narrate(&session, 500).into_iter().map(|beat| beat.name).collect();
    for command in names.iter().filter_map(|name| name.strip_prefix("n5 sends ")).take(4) {
        assert!(names.iter().any(|name| name.starts_with("n5 commits") && name.contains(command)), "{names:#?}");
    }
}

#[test]
fn every_ballot_and_every_drop_of_a_short_script_is_told() {
    let ballot = |(node, value): (usize, &str)| {
        let other = (node + 1) % 3;
        format!(
            r#"{{"do": "propose", "node": {node}, "value": "{value}", "retry": false}},
               {{"do": "deliver", "match": {{"kind": "Prepare", "from": {node}, "to": {other}}}}},
               {{"do": "deliver", "match": {{"kind": "Promise", "to": {node}}}}}, {{"do": "drop", "count": "all"}}"#
        )
    };
    let script: Vec<String> = ["ash", "yew", "fir"].into_iter().enumerate().map(ballot).collect();
    let session = started(&format!(
        r#"{{"version": 1, "protocol": "paxos", "nodes": 3, "network": {{"model": "asynchronous", "scheduler": "manual"}},
            "script": [{}], "stop": {{"at_ms": 500}}}}"#,
        script.join(",")
    ));
    let names = narrate(&session, 200).into_iter().map(|beat| beat.name);
    let names: Vec<String> = names.filter(|name| name.contains("proposes") || name.contains("dropped")).collect();
    let dropped = "messages are dropped";
    assert_eq!(names, ["n0 proposes “ash”", dropped, "n1 proposes “yew”", dropped, "n2 proposes “ash”", dropped]);
}

#[test]
fn a_message_that_passes_a_cut_has_been_relayed() {
    let session = started(
        r#"{"version": 1, "protocol": "reliable", "nodes": 3, "network": {"model": "asynchronous"}, "stop": {"at_ms": 3000},
            "script": [{"at_ms": 1, "do": "cut", "from": 0, "to": 2}, {"do": "propose", "node": 0, "value": "red"}]}"#,
    );
    assert_narrates(&session, "n0 is cut off from n2.");
    assert_narrates(&session, "n2 gets it by relay, from n1.");
}
