//! The exhaustive checker on Viewstamped Replication, within small bounds: one request, one timeout of each replica.

use consensus_engine::checker::answer::{Answer, ask};
use consensus_engine::checker::cluster::Question;
use consensus_engine::checker::{Bounds, Order, StopReason};
use consensus_engine::properties::Name;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Scenario;

/// Returns the question with these crashes and views.
fn question(crashes: u8, views: u64) -> Question {
    let mut question = Question { only: vec![Name::AcknowledgedWriteNotLost], ..Question::default() };
    question.bounds.crashes = crashes;
    question.bounds.epochs = Some(views);
    // ViewChange once; neither Commit nor Resend, which only say again what a set of messages never loses.
    question.bounds.timeouts_of[..3].copy_from_slice(&[Some(1), Some(0), Some(0)]);
    question
}

/// Searches from the start of three replicas, within this number of states.
fn search(variant: &str, question: &Question, states: u64) -> Answer {
    let scenario = format!(
        "{{\"version\": 1, \"title\": \"t\", \"protocol\": \"vr\", \"variant\": \"{variant}\", \"nodes\": 3, \"seed\": 1,
          \"network\": {{\"model\": \"asynchronous\", \"scheduler\": \"manual\"}},
          \"script\": [{{\"do\": \"propose\", \"node\": 0, \"value\": \"red\"}}], \"stop\": {{\"events\": 1000}}}}"
    );
    let scenario = Scenario::from_json(scenario).unwrap();
    ask(&scenario, question, Order::Breadth, Bounds { states, ..Bounds::NONE }, 1).unwrap()
}

/// Every interleaving up to the depth at which the variants break: the rule left out is found, and the correct protocol
/// is clean in as many states.
#[test]
fn the_checker_finds_what_one_exchange_and_a_late_answer_do() {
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

/// V3 as the checker finds it: n1 and n2 crash, one after the other, only n1 times out, and the client asks n0. Within these
/// bounds the correct protocol has no violation in any state. With all replicas free to crash and to time out, it has more
/// than 30 million states, and only random walks cover that (`crates/checker/tests/checker/walks/variants.rs`).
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
