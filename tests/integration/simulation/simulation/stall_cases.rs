//! Tests the explanations of the runs in `testdata/stalls`, whose causes are known.

use consensus_engine::session::Session;
use consensus_simulation::diagnosis::stall::{Progress, Stall, StallWatch};
use consensus_simulation::scenario::Scenario;

/// Returns a run at its opening time, or else at its end.
fn case(name: &str) -> Session {
    let path = format!("{}/simulation/testdata/stalls/{name}.json", env!("CARGO_MANIFEST_DIR"));
    let mut session =
        Session::try_new(Scenario::try_from_json(std::fs::read_to_string(path).unwrap()).unwrap()).unwrap();
    session.advance(session.scenario().opens_at_us.unwrap_or(u64::MAX));
    session
}

fn stall(session: &Session) -> Option<Stall> {
    Stall::of(session.world(), session.diagnosis().as_ref())
}

#[test]
fn each_explanation_has_the_true_cause_and_no_other() {
    use Progress::*;
    let cases: &[(&str, Progress, &[&str], &[&str])] = &[
        ("slow-but-growing", Slow, &["stays the leader", "still commit"], &["timeout"]),
        ("timely-before-gst", Stalled, &["messages are lost", "the adversary holds"], &["12 to 36 ms"]),
        ("termination", Stalled, &["drops Accept messages"], &["paused"]),
        ("vr-slow-unexplained", Stalled, &["Every quorum needs the slow n0"], &[]),
        ("harmless-fault", Stalled, &["Every quorum needs the slow n3", "n0 and n1 are down"], &["40 ms", "network"]),
        ("slow-blame", Slow, &["the slow n0"], &["n2", "n3", "n4"]),
        ("loss-called-lateness", Stalled, &["85 % of all messages are lost", "without loss"], &["late"]),
        ("adversary-after-loss", Stalled, &["50 % of all messages are lost", "adversary holds back any"], &[]),
        ("harmless-loss", Stalled, &["adversary"], &["lost"]),
        ("loss-only", Slow, &["70 % of all messages are lost"], &["late", "12 to 36"]),
        (
            "zab-init-timeout",
            Stalled,
            &["the slow n0", "setting init_timeout_ms to", "or letting timeouts grow."],
            &["sync_timeout"],
        ),
        ("zab-sync-timeout", Stalled, &["sync_timeout_ms is 250 to 500 ms"], &["init_timeout"]),
        ("removed-voter", Stalled, &["n2 is down", "removal of n1"], &[]),
        ("multi-paxos-timeout", Stalled, &["election_timeout_ms to between", "and backoff_max_ms to"], &[]),
        ("zab-new-epoch", Stalled, &["no new epoch has begun", "logs still agree"], &[]),
        ("multi-paxos-new-ballot", Stalled, &["loses office"], &["new ballot"]),
        ("multi-paxos-retry", Stalled, &["has grown to between 1 and 2 s"], &["150"]),
        ("raft-votes", Stalled, &["about 2.8 s", "150 to 300 ms", "rejections"], &["Votes arrive"]),
        ("pbft-one-way-cut", Slow, &["link from n3 to n2"], &["No quorum"]),
        ("floodset-long-rounds", Slow, &["round lasts 900 ms", "Setting round_ms to"], &["n1"]),
        ("equal-timeouts", Stalled, &["do not vary", "election_timeout_ms to between 666 and 1000 ms"], &[]),
        ("grown-then-crash", Recovering, &["grew earlier"], &["too short"]),
        ("one-leader", Stalled, &["time out before their votes return"], &["after another"]),
        ("rejoin-deposes-leader", Recovering, &["higher term from n0", "pre_vote"], &[]),
        ("vr-time-out-again", Recovering, &["n1, the primary of view 1, has crashed"], &["again"]),
    ];
    let mut wrong = Vec::new();
    for (name, progress, required, forbidden) in cases {
        let found = stall(&case(name));
        let text = found.as_ref().map(|stall| stall.explanation.text()).unwrap_or_default();
        let found = found.map(|stall| stall.progress);
        println!("{name}: {found:?}: {text}");
        let is_said = |phrase: &&str| text.contains(phrase);
        if found != Some(*progress) || !required.iter().all(is_said) || forbidden.iter().any(is_said) {
            wrong.push(name);
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn a_report_has_a_stall_only_if_the_run_stands_still() {
    assert!(case("slow-but-growing").report().stalled.is_none());
    assert_eq!(case("slow-survivor").report().stalled.unwrap().cause, "slow progress");
    assert_eq!(case("termination").report().stalled.unwrap().cause, "lost messages");
    assert!(case("adversary-no-stall").report().stalled.unwrap().why.starts_with("The adversary"));

    let mut election = case("zab-false-stall");
    election.seek(0);
    while election.step() {
        assert_eq!(election.report().stalled.map(|stall| stall.why), None);
    }
}

#[test]
fn experiments_in_slices_give_the_same_result_and_are_not_repeated() {
    let mut session = case("raft-votes");
    let mut watch = StallWatch::default();
    let mut slices = 0;
    while slices == 0 || watch.is_busy() {
        watch.advance(session.world(), &|| false);
        slices += 1;
    }
    assert!(slices > 10);
    assert_eq!(watch.stall(session.world(), None), stall(&session));
    session.run();
    watch.advance(session.world(), &|| panic!("the faults have not changed"));
}
