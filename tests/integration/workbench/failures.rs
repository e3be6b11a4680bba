//! Checks that each invalid reply from a user's program ends the run with an error message, and that random testing
//! (`swarm`) and the model checker both report it.

use crate::fake::{self, answering, played, scenario};
use consensus_checker::checker::answer::try_ask;
use consensus_checker::checker::cluster::Question;
use consensus_checker::checker::{Bounds, Order};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::erased::program::{NO_FAILURE, Source};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::EndReason;
use consensus_workbench::{activity, load};
use serde_json::{Value, json};

fn effects(effects: Value) -> Value {
    json!({ "state": {}, "effects": effects })
}

fn repeated(effect: Value, copies: u32) -> Value {
    json!({ "state": {}, "effects": [effect], "copies": copies })
}

fn shows(show: Value) -> Value {
    json!({ "state": {}, "show": show })
}

fn bad_answers() -> Vec<(Value, &'static str)> {
    let effect = |effect: Value| effects(json!([effect]));
    let (ping, large) = (json!({ "type": "Ping" }), "x".repeat(40_000));
    vec![
        (json!({ "error": { "sentence": "TypeError: no", "line": 4 } }), "onRequest, line 4: TypeError: no"),
        (json!("[not JSON"), "the result cannot be stored as JSON"),
        (json!(format!("{{\"state\": {}{}}}", "[".repeat(500), "]".repeat(500))), "nest data less deeply"),
        (effect(json!(["send", 3, ping, { "line": 9 }])), "line 9: ctx.send expects a node from 0 to 2, not 3"),
        (effect(json!(["send", -1, ping])), "a node from 0 to 2, not -1"),
        (
            effect(json!(["send", 0, { "type": "Pong", "line": 2 }])),
            "onRequest: ctx.send expects a name that is declared in messages (Ping), not \"Pong\"",
        ),
        (effect(json!(["send", 0, "Ping"])), "a message with a type"),
        (effect(json!(["send", 0, { "type": "Ping", "x": large }])), "the message has 40022 bytes"),
        (effect(json!(["persist", 5])), "an object with the keys to write, not 5"),
        (effects(json!([["persist", { "a": large }], ["persist", { "b": large }]])), "the disk has 80006 bytes"),
        (repeated(json!(["persist", {}]), 33), "calls persist more than 32 times"),
        (effect(json!(["setTimer", "Tock", 1, null])), "declared in timers (Tick)"),
        (effect(json!(["setTimer", "Tick", 0, null])), "milliseconds from 1 to 600000, not 0"),
        (effect(json!(["setTimer", "Tick", 9, 8])), "milliseconds from 9 to 600000, not 8"),
        (effect(json!(["deliver", 0, "noop"])), "a position from 1 to 100000, not 0"),
        (effect(json!(["deliver", 1, "x"])), "a command that onRequest was given"),
        (effect(json!(["deliver", 1, "cmd:4000000000.1.1"])), "a command that onRequest was given"),
        (effect(json!(["redirect", "noop", 7])), "a node from 0 to 2, not 7"),
        (effect(json!(["reply", null])), "not null or undefined"),
        (effect(json!(["observe", { "type": "Members" }])), "\"Accepts\" or \"Proposes\""),
        (effect(json!(["takeSnapshot", 1])), "\"takeSnapshot\" is no effect"),
        (repeated(json!(["cancelTimer", "Tick"]), 10_001), "more than 10000 effects"),
        (json!({ "state": [large, large] }), "the state has 80007 bytes"),
        (shows(json!({ "leader": 3 })), "show().leader: expected null or a node from 0 to 2"),
        (shows(json!({ "term": 3 })), "show().term: unknown field"),
        (shows(json!({ "log": [{ "term": 1 }] })), "show().log[0].command: missing"),
        (json!({ "choose": 0 }), "a number of alternatives from 1"),
        (json!({ "choose": 1 }), "ctx.choose allows 256 combinations"),
        (json!({ "choose": 2 }), "ctx.choose allows 256 combinations"),
    ]
}

/// Asserts that a run fails with a message that contains `excerpt`, and that `swarm` and the checker find the failure
/// too.
fn assert_fails(program: &Value, excerpt: &str) {
    let mut session = played(program);
    let failure = session.world().failure().unwrap_or_else(|| panic!("no failure: {excerpt}"));
    assert!(failure.sentence.contains(excerpt), "{}", failure.sentence);
    assert_eq!(session.world().ended(), Some(&EndReason::Rejected(failure.sentence.clone())));
    assert!(activity(session.world()).is_some(), "the failing handler is the last event");
    assert!(!session.perform(Verb::Crash { node: NodeId(0) }), "the run is over");
    assert!(session.back() && session.world().failure().is_none() && session.step());
    assert_eq!(session.world().failure().as_ref(), Some(&failure));

    let judged = swarm::examine(&scenario(program)).expect("a result").result.failure.expect("a failure");
    assert_eq!((judged.property.as_str(), judged.why), (NO_FAILURE, failure.sentence));

    let answer = try_ask(&scenario(program), &Question::default(), Order::Breadth, Bounds::NONE, 2).expect("an answer");
    assert_eq!(answer.verdict(), "the program fails", "{excerpt}");
    let run = answer.counterexample.unwrap().run.expect("a run");
    let replayed = Session::open(run.recording()).unwrap().world().failure().expect("the same failure");
    assert_eq!(replayed.line, failure.line);
}

#[test]
fn a_bad_answer_is_a_failure_everywhere() {
    fake::set_up();
    for (answer, excerpt) in bad_answers() {
        assert_fails(&answering(json!({ "onRequest": answer })), excerpt);
    }
}

#[test]
fn a_failure_at_the_start_is_found() {
    fake::set_up();
    assert_fails(&answering(json!({ "start": { "error": { "sentence": "no" } } })), "n0 fails in start: no");
    assert_fails(&answering(json!({ "start": { "choose": 2 } })), "none at a start");
}

#[test]
fn endless_messages_to_self_fail_the_run() {
    fake::set_up();
    for copies in [1, 2] {
        let again = repeated(json!(["send", 0, { "type": "Ping" }]), copies);
        assert_fails(&answering(json!({ "onRequest": again, "onMessage": again })), "keeps sending messages to itself");
    }
}

#[test]
fn a_flood_of_messages_fails_the_run() {
    fake::set_up();
    let flood = repeated(json!(["send", 0, { "type": "Ping" }]), 9_000);
    let tick = effects(json!([["setTimer", "Tick", 1, null]]));
    let mut scenario = scenario(&answering(json!({ "start": tick, "onTimer": flood })));
    scenario.nodes = 5;
    // Crash node 0, which would otherwise send the messages to itself.
    scenario.script[0].verb = Verb::Crash { node: NodeId(0) };
    scenario.script[0].at_us = Some(0);
    let failure = swarm::examine(&scenario).unwrap().result.failure.expect("a failure");
    assert!(failure.why.contains("more than 20000 messages are in flight"), "{}", failure.why);
}

#[test]
fn a_run_has_a_limited_amount_of_fuel() {
    fake::set_up();
    let tick = json!({ "state": {}, "effects": [["setTimer", "Tick", 1, null]], "fuel": 10_000_000 });
    let session = played(&answering(json!({ "start": tick, "onTimer": tick })));
    assert!(session.world().failure().expect("a failure").sentence.contains("used up its fuel"));
    assert_eq!(session.world().events(), 401);
}

#[test]
fn an_invalid_description_is_rejected() {
    fake::set_up();
    for (description, excerpt) in [
        (json!({}), "problem: missing"),
        (
            json!({ "problem": "consensus", "promises": ["FIFO order"] }),
            "promises: expected some of Validity, Integrity",
        ),
        (
            json!({ "problem": "consensus", "timers": ["A", "A"] }),
            "timers: expected an array of at most 8 different names",
        ),
        (json!({ "problem": "consensus", "timers": ["1", "2", "3", "4", "5", "6", "7", "8", "9"] }), "at most 8"),
        (json!({ "problem": "consensus", "messages": { "A": "chat" } }), "messages.A.purpose: expected one of store"),
        (json!({ "problem": "consensus", "title": "x".repeat(100_000) }), "and the limit is 100000"),
    ] {
        let failure = load(&Source::new(description.to_string(), None)).err().expect(excerpt);
        assert!(failure.sentence.contains(excerpt), "{}", failure.sentence);
    }
}
