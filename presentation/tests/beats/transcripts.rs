//! What the beats say, for runs that a textbook would tell.

use crate::beats::{examine, opened, told};
use crate::primary_backup;
use consensus_engine::protocols::registry;
use consensus_engine::scenario::Scenario;
use consensus_engine::session::Session;
use consensus_presentation::scenarios::moment;

fn election(protocol: &str, settings: &str) -> Vec<String> {
    let json = format!(
        r#"{{"version": 1, "protocol": "{protocol}", "nodes": 3, "seed": 4, "settings": {{{settings}}},
            "network": {{"model": "synchronous"}}, "clients": {{"count": 1, "operations": 6}},
            "script": [{{"at_ms": 1000, "do": "crash", "node": "leader"}}], "opens_at_ms": 900, "stop": {{"at_ms": 2500}}}}"#
    );
    let mut session = Session::new(Scenario::from_json(&json).unwrap()).unwrap();
    moment::open(&mut session);
    let beats = told(&session, 2000);
    let leads = beats.iter().position(|beat| beat.name.ends_with("leads")).unwrap();
    beats[..=leads].iter().map(|beat| format!("{} {}", beat.title(), beat.details())).collect()
}

#[test]
fn an_election_of_raft_has_a_beat_for_timeout_request_votes_and_result() {
    assert_eq!(
        election("raft", r#""pre_vote": false"#),
        [
            "n1 has crashed. The leader n1 falls silent. No message tells the others why.",
            "n0 times out. n0 has heard nothing from n1 for 236 ms, and suspects that it has crashed.",
            "n0 asks for votes. n0 begins term 2 as a candidate, votes for itself, and sends RequestVote to all others.",
            "n2 says no to n0. n2 refuses, because it still believes that n1 leads. So far, n0 has only itself; a quorum is two.",
            "Five more candidacies fail. No command is committed in this time.",
            "n2 times out. The election in which n2 took part has not ended in time, so n2 tries again.",
            "n2 asks for votes. n2 begins term 5 as a candidate, votes for itself, and sends RequestVote to all others.",
            "n0 votes for n2. With n2 itself, that makes two once the answers arrive; a quorum is two.",
            "n2 leads. With the answers of a quorum (n0 and n2 itself), n2 becomes the leader of term 5, and says so."
        ]
    );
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
            "n1 leads. It is n1’s turn as the primary of view 1. With the reports of a quorum (n2 and n1 itself), it begins that view, and says so. The view starts with the log of n1."
        ]
    );
}

#[test]
fn an_election_of_zab_says_who_votes_for_whom_and_why() {
    let beats = told(&opened("partial/quorum-loss-zab"), 2000);
    let votes = beats.iter().find(|beat| beat.name.contains("vote for")).unwrap();
    assert_eq!(votes.title(), "n0, n1, n2 and n3 vote for n4.");
    let sentence = "n2 votes for n4, which has an equally new history and a higher id. n0, n1 and n3 vote for n4, whose \
        history ends with a higher zxid. n4 votes for itself. A node votes for the best candidate that it knows: by epoch, \
        then last zxid, then id. Three of these messages are lost.";
    assert_eq!(votes.sentence, sentence);
}

#[test]
fn ben_or_tells_how_each_node_comes_to_its_next_value() {
    let names: Vec<String> = told(&opened("ben-or-coin"), 2000).into_iter().take(7).map(|beat| beat.name).collect();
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
    let beats = told(&opened("partial/constrained-election-raft"), 2000);
    let refusal = beats.iter().find(|beat| beat.name.contains("say no")).unwrap();
    let sentence = "n0 and n4 refuse, because they still believe that n1 leads. n3 refuses, because its log is more up to \
        date than n2’s. So far, n2 has only itself; a quorum is three.";
    assert_eq!(refusal.sentence, sentence);
}

#[test]
fn no_beat_of_a_calm_log_tells_of_a_heartbeat() {
    for stem in ["raft-first-run", "zab-first-run", "vr-first-run"] {
        let beats = told(&opened(stem), 3000);
        let calm = beats.iter().filter(|beat| beat.repeats);
        assert!(calm.clone().count() > 30, "{stem}");
        assert!(
            calm.flat_map(|beat| &beat.messages)
                .all(|message| message.contents.purpose != consensus_engine::protocol::Purpose::Alive),
            "{stem}"
        );
    }
}

#[test]
fn a_protocol_without_phrases_is_told_by_the_purposes_of_its_messages() {
    let mut session = primary_backup::run().unwrap();
    assert!(registry::find(session.scenario().protocol.id).is_none());
    session.seek(session.scenario().nodes.into());
    assert_eq!(examine("primary-backup", &session, &mut Default::default()), [""; 0]);
    let names: Vec<String> = told(&session, 2000).into_iter().take(3).map(|beat| beat.sentence).collect();
    assert_eq!(
        names,
        [
            "n0 sends Append to all others, with C1.",
            "n1 and n2 answer with Ack. With n0 itself, that makes three once the answers arrive; a quorum is three.",
            "n0 commits C1, and applies it to its state machine."
        ]
    );
}

fn says(session: &Session, words: &str) {
    let sentences: Vec<String> = told(session, 1500).into_iter().take(25).map(|beat| beat.sentence).collect();
    assert!(sentences.iter().any(|sentence| sentence.contains(words)), "{words}: {sentences:#?}");
}

#[test]
fn the_fold_of_the_duel_counts_every_ballot_that_is_refused_in_it() {
    says(&opened("paxos-duel"), "15 more attempts fail. That counts ballot 9.");
}

#[test]
fn a_proposal_of_ben_or_names_the_reports_that_its_node_has_heard() {
    says(&opened("ben-or-coin"), "heard 1, 1, 0 and propose no value");
}

#[test]
fn acceptors_tell_every_node() {
    says(&opened("paxos-one-value"), "goes to every node. The stage shows only the messages to n4.");
}

#[test]
fn a_command_names_those_that_the_story_passes_over() {
    says(&opened("zab-first-run"), "first; its messages are not shown.");
}

#[test]
fn a_decision_has_an_arrow_for_each_acceptance_although_the_network_duplicates_them() {
    for seed in 1..=10 {
        let mut scenario = opened("paxos-one-value").scenario().clone();
        (scenario.seed, scenario.network.duplication_ppm) = (seed, 500_000);
        scenario.network.model = consensus_engine::scenario::Model::Asynchronous;
        let session = Session::new(scenario).unwrap();
        assert!(told(&session, 600).iter().any(|beat| beat.sentence.contains("accepted it in ballot")), "seed {seed}");
        assert_eq!(examine("duplicates", &session, &mut Default::default()), [""; 0], "seed {seed}");
    }
}
