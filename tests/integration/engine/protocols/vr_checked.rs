//! Model-checks Viewstamped Replication within small bounds: one request, and at most one timeout per replica.

use consensus_checker::checker::answer::{Answer, try_ask};
use consensus_checker::checker::cluster::Question;
use consensus_checker::checker::{Bounds, Order, StopReason};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::Scenario;

/// Returns a checker query for lost acknowledged writes, with these bounds on crashes and views.
fn question(crashes: u8, views: u64) -> Question {
    let mut question = Question { only: vec![Name::AcknowledgedWriteNotLost], ..Question::default() };
    question.bounds.crashes = crashes;
    question.bounds.epochs = Some(views);
    // Let ViewChange fire once. Commit and Resend only retransmit, and the checker's message set loses nothing.
    question.bounds.timeouts_of[..3].copy_from_slice(&[Some(1), Some(0), Some(0)]);
    question
}

/// Searches at most `states` states, breadth first, from the initial state of three replicas.
fn search(variant: &str, question: &Question, states: u64) -> Answer {
    let scenario = format!(
        "{{\"version\": 1, \"title\": \"t\", \"protocol\": \"vr\", \"variant\": \"{variant}\", \"nodes\": 3, \"seed\": 1,
          \"network\": {{\"model\": \"asynchronous\", \"scheduler\": \"manual\"}},
          \"script\": [{{\"do\": \"propose\", \"node\": 0, \"value\": \"red\"}}], \"stop\": {{\"events\": 1000}}}}"
    );
    let scenario = Scenario::try_from_json(scenario).unwrap();
    try_ask(&scenario, question, Order::Breadth, Bounds { states, ..Bounds::NONE }, 1).unwrap()
}

/// The search finds a counterexample for each broken variant, and none for the correct protocol with the same bounds.
#[test]
fn the_checker_finds_the_flaws_of_one_exchange_and_answers_old_primary() {
    for (variant, crashes) in [("answers-old-primary", 0), ("one-exchange", 1)] {
        let broken = search(variant, &question(crashes, 1), 200_000);
        assert!(broken.counterexample.is_some(), "{variant}: {}", broken.text());
        let correct = search("correct", &question(crashes, 1), 200_000);
        assert!(correct.counterexample.is_none(), "{}", correct.text());
        for (what, states) in &correct.seen {
            assert!(*states > 1000, "{what} in {states} states");
        }
    }
}

/// Finds the flaw of variant V3, `as-published`: n1 and n2 crash in turn, only n1 times out, and the client contacts
/// n0. Within these bounds, the correct protocol has no violation. If any replica may crash and time out, there are
/// over 30 million states, which only random walks cover (`tests/integration/checker/checker/walks/variants.rs`).
#[test]
#[ignore = "a million states"]
fn the_checker_finds_the_published_flaw_and_none_in_the_repair_within_the_same_bounds() {
    let mut question = question(2, 1);
    question.bounds.crashes_at = Some([NodeId(1), NodeId(2)].into_iter().collect());
    question.bounds.timeouts_of[0] = Some(0);
    question.bounds.timeouts_at.push((0, NodeId(1), 1));
    question.bounds.clients_stay = true;
    assert!(search("as-published", &question, 1_000_000).violated());
    let correct = search("correct", &question, 1_000_000);
    assert_eq!(
        (correct.progress.ended, correct.violated()),
        (Some(StopReason::Exhausted), false),
        "{}",
        correct.text()
    );
}
