//! What the beats say, for runs that a textbook would tell.

use crate::{examine, opened, told};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::Scenario;
use consensus_engine::session::Session;
use consensus_presentation::scenarios::moment;

#[path = "../../../engine/examples/primary_backup.rs"]
#[allow(dead_code, reason = "only its run is used")]
mod primary_backup;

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
    assert_eq!(election("raft", r#""pre_vote": false"#), [""; 0]);
}

#[test]
fn a_view_change_is_told_in_the_words_of_its_paper() {
    assert_eq!(election("vr", ""), [""; 0]);
}

#[test]
fn a_refusal_has_its_reason() {
    let beats = told(&opened("partial/constrained-election-raft"), 2000);
    let refusal = beats.iter().find(|beat| beat.name.contains("say no")).unwrap();
    let sentence = "n0 and n4 refuse, because they still take n1 for the leader. n3 refuses, because its log is more up to \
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
                .all(|it| it.contents.purpose != consensus_engine::protocol::Purpose::Alive),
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
    let names: Vec<String> = told(&session, 2000).into_iter().take(6).map(|beat| beat.sentence).collect();
    assert_eq!(names, [""; 0]);
}
