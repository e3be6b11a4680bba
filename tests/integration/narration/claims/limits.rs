//! Checks the claims about the simulator's limits, and the explanations of runs that such a limit decides.

use crate::claims::known_cases::assert_says;
use consensus_engine::session::Session;
use consensus_narration::headline::Try;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{MessageRecord, MessageStatus, World};
use serde_json::{Value, json};

/// Runs a scenario for `ms`. `fields` has all but its version and its end.
fn run(ms: u64, mut fields: Value) -> Session {
    fields["version"] = 1.into();
    fields["stop"] = json!({"at_ms": 600_000});
    let mut session = Session::try_new(Scenario::try_from_json(fields.to_string()).unwrap()).unwrap();
    session.advance(ms * 1000);
    session
}

fn stall(session: &Session) -> Value {
    serde_json::from_str::<Value>(&session.report().json()).unwrap()["stalled"].clone()
}

#[test]
fn a_lone_proposer_is_only_delayed_and_is_offered_a_rival() {
    let fields = json!({"protocol": "paxos", "nodes": 3, "network": {"model": "asynchronous"},
        "script": [{"do": "start-adversary"}, {"do": "propose", "node": 0, "value": "tea"}]});
    let view = assert_says(&mut run(4000, fields.clone()), &["No node has decided."], &["gave up"]);
    assert!(view.headline.suggestions.first().as_ref().unwrap().label.contains("n2"));
    assert_says(&mut run(70_000, fields), &["decided tea", "adversary gave up at"], &[]);
}

#[test]
fn timeouts_that_do_not_vary_are_blamed_before_a_harmless_fault() {
    let session = run(
        20_000,
        json!({"protocol": "raft", "nodes": 5, "network": {"model": "partially-synchronous", "min_ms": 5, "delta_ms": 6},
            "settings": {"preset": "figure-2", "election_timeout_ms": [450, 450]},
            "script": [{"do": "slow", "node": 1, "to": 3, "by_ms": 10}]}),
    );
    assert!(
        stall(&session).to_string().contains("In a copy with random timeouts, progress resumed."),
        "{}",
        stall(&session)
    );
}

#[test]
fn only_harmful_delays_are_blamed_beside_timeouts_that_do_not_vary() {
    let mut session = run(
        15_000,
        json!({"protocol": "raft", "nodes": 3, "network": {"model": "partially-synchronous"},
            "settings": {"preset": "figure-2", "election_timeout_ms": [300, 300]},
            "clients": {"count": 1, "operations": 1000},
            "script": [{"do": "destabilize", "min_ms": 800, "max_ms": 801}, {"do": "slow", "node": 0, "to": 1, "by_ms": 1}]}),
    );
    assert_says(&mut session, &["In a copy with timely messages and random timeouts"], &["at full speed"]);
}

#[test]
fn an_adversary_makes_no_late_message_arrive_sooner() {
    let shortest_delay = |world: &World| {
        let time = |event: u32| world.trace().events.get(event as usize).map(|event| event.at);
        let messages = world.trace().messages.iter().filter(|message| message.from != message.to);
        messages.filter_map(|message| Some(time(message.ended)? - time(message.sent)?)).min()
    };
    let slow = |node| json!({"do": "slow", "node": node, "by_ms": 1500});
    let delays = [
        (1, json!([{"do": "destabilize", "min_ms": 1500, "max_ms": 2000}])),
        (1, json!([{"do": "fix-delay", "ms": 1500}])),
        (1, json!([{"do": "delay", "match": {}, "count": 100_000, "by_ms": 1500}])),
        (1, json!([slow(0), slow(1), slow(2)])),
        (1500, json!([])),
    ];
    for (protocol, links) in [("ben-or-log", "any-order"), ("raft", "any-order"), ("raft", "in-order")] {
        for (min_ms, delay) in &delays {
            let mut script = delay.as_array().unwrap().clone();
            script.push(json!({"at_ms": 1000, "do": "start-adversary"}));
            script.push(json!({"at_ms": 20_000, "do": "stop-adversary"}));
            let session = run(
                30_000,
                json!({"protocol": protocol, "nodes": 3, "clients": {"count": 1, "operations": 100}, "script": script,
                    "network": {"model": "asynchronous", "links": links, "min_ms": min_ms}}),
            );
            assert!(shortest_delay(session.world()) >= Some(1_500_000), "{protocol}, {links}, {delay}");
        }
    }
}

/// Returns when each message was sent and when it arrived, by id.
fn message_times(world: &World) -> Vec<(u64, Option<u64>)> {
    let time = |event: u32| world.trace().events[event as usize].at;
    let arrival = |message: &MessageRecord| (message.status == MessageStatus::Arrived).then(|| time(message.ended));
    world.trace().messages.iter().map(|message| (time(message.sent), arrival(message))).collect()
}

#[test]
fn no_message_in_flight_arrives_sooner_because_an_adversary_comes_or_goes() {
    let mut compared = 0;
    for protocol in ["raft", "zab", "pbft", "ben-or-log", "causal"] {
        for model in ["synchronous", "partially-synchronous", "asynchronous"] {
            for (seed, links) in (0..6).zip(["any-order", "in-order"].into_iter().cycle()) {
                let times = |script| {
                    let scenario = json!({"protocol": protocol, "nodes": 4, "seed": seed, "script": script,
                        "network": {"model": model, "links": links}, "clients": {"count": 3, "operations": 1000}});
                    message_times(run(1500, scenario).world())
                };
                let without = times(json!([]));
                let with = times(json!([{"at_ms": 1000, "do": "start-adversary"},
                    {"at_ms": 1001 + seed * seed, "do": "stop-adversary"}]));
                for (&(sent_at, own), &(_, actual)) in without.iter().zip(&with) {
                    if let (..1_000_000, Some(own @ 1_000_000..), Some(actual)) = (sent_at, own, actual) {
                        assert!(actual >= own, "{protocol}, {model}, seed {seed}: {actual} instead of {own}");
                        compared += 1;
                    }
                }
            }
        }
    }
    assert!(compared > 200, "{compared}");
}

#[test]
fn an_adversarys_fixed_delay_does_not_replace_longer_random_ones() {
    let session = run(
        60_000,
        json!({"protocol": "ben-or-log", "nodes": 3, "clients": {"count": 1, "operations": 1000},
            "network": {"model": "asynchronous", "links": "any-order", "min_ms": 300},
            "script": [{"do": "start-adversary"}]}),
    );
    let times = message_times(session.world());
    let delays: Vec<u64> = times.iter().filter_map(|(sent_at, arrival)| Some((*arrival)? - sent_at)).collect();
    let count_from = |min_us| delays.iter().filter(|delay| **delay >= min_us).count();
    assert_eq!(count_from(1), count_from(400_000), "every message to another node is delayed");
    assert!(count_from(400_001) > count_from(1) / 2, "most random delays are longer than the adversary's");
}

#[test]
fn all_faults_are_named_beside_the_one_whose_repair_ends_a_stall() {
    let slow = |from, to| json!({"at_ms": 3089, "do": "slow", "node": from, "to": to, "by_ms": 200});
    let mut session = run(
        3900,
        json!({"protocol": "pbft", "nodes": 5, "seed": 113, "settings": {"view_timeout_ms": [150, 300], "retry_ms": [75, 100]},
            "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "links": "in-order"},
            "clients": {"count": 3, "operations": 1000, "think_ms": 100, "timeout_ms": 300, "asks_all": true},
            "script": [{"at_ms": 2190, "do": "crash", "node": 4}, slow(1, 0), slow(0, 1), slow(2, 4)]}),
    );
    assert_says(&mut session, &["n4 is down. The links n0 ↔ n1 and n2 → n4 are slow.", "with n4 running"], &[]);
}

#[test]
fn a_duel_is_named_although_no_proposer_gets_its_promises() {
    let text = json!({"version": 1, "protocol": "paxos", "nodes": 3, "stop": {"events": 400},
        "network": {"model": "asynchronous", "min_ms": 1, "scheduler": "adversary"},
        "script": [{"do": "crash", "node": 2}, {"do": "propose", "node": 0, "value": "tea"}, {"do": "propose", "node": 1, "value": "coffee"}]});
    let mut session = Session::try_new(Scenario::try_from_json(text.to_string()).unwrap()).unwrap();
    session.run();
    assert!(stall(&session).to_string().contains("n0 and n1 have taken turns"), "{}", stall(&session));
}

#[test]
fn wiped_nodes_that_vote_again_are_no_stall() {
    let wipe = |at_ms, node| {
        [json!({"at_ms": at_ms, "do": "crash", "node": node}), json!({"do": "restart", "node": node, "disk": "lost"})]
    };
    let script = [
        vec![json!({"at_ms": 1000, "do": "propose", "node": 0, "value": "tea"})],
        wipe(2000, 1).into(),
        wipe(4000, 2).into(),
    ];
    let fields = json!({"protocol": "multi-paxos", "nodes": 3, "variant": "wiped-votes",
        "network": {"model": "partially-synchronous"}, "script": script.concat()});
    assert_eq!(stall(&run(20_000, fields)), Value::Null);
}

#[test]
fn messages_that_only_a_crashed_node_has_delivered_are_missed() {
    let fields = json!({"protocol": "best-effort", "nodes": 3, "network": {"model": "asynchronous"},
        "script": [{"do": "propose", "node": 0, "value": "a"}, {"at_ms": 1000, "do": "partition", "groups": [[1]]},
                   {"do": "propose", "node": 1, "value": "b"}, {"do": "propose", "node": 1, "value": "c"},
                   {"at_ms": 2000, "do": "crash", "node": 1}, {"at_ms": 2100, "do": "heal"}]});
    assert_says(&mut run(2100, fields), &["n0 and n2 have delivered less than n1. n1 is down."], &[]);
}

#[test]
fn a_report_counts_one_value_in_the_singular() {
    let fields = json!({"protocol": "raft", "nodes": 3, "network": {"model": "synchronous"}, "clients": {"count": 1, "operations": 1}});
    let report = run(5000, fields).report().json();
    assert!(report.contains("\"1 value\""), "{report}");
}

#[test]
fn a_lone_proposer_is_offered_a_rival_under_the_flp_scheduler_too() {
    let fields = json!({"protocol": "paxos", "nodes": 3, "script": [{"do": "propose", "node": 0, "value": "tea"}],
        "network": {"model": "asynchronous", "min_ms": 1, "scheduler": "adversary"}});
    let mut session = run(1, fields.clone());
    let view = assert_says(&mut session, &["No node has decided."], &["taken turns"]);
    let Try::Act(actions) = &view.headline.suggestions.first().as_ref().unwrap().what else {
        panic!("no rival is offered")
    };
    for action in actions {
        session.act(action.clone());
    }
    session.advance(100_000);
    assert_says(&mut session, &["No node has decided.", "taken turns"], &[]);
    assert_says(&mut run(100, fields), &["decided tea"], &[]);
}

#[test]
fn a_forecast_says_when_the_decision_comes() {
    let propose = |node, value| json!({"do": "propose", "node": node, "value": value});
    let fields = json!({"protocol": "paxos", "nodes": 3, "network": {"model": "asynchronous"},
        "script": [{"do": "start-adversary"}, propose(0, "x"), propose(1, "y"), {"at_ms": 1000, "do": "crash", "node": 1}]});
    assert_says(&mut run(4000, fields), &["In a copy with the same conditions, progress resumed at 152.1 s."], &[]);
}

#[test]
fn a_restarted_node_of_floodset_is_said_to_take_no_part() {
    let fields = json!({"protocol": "floodset-log", "nodes": 3, "network": {"model": "synchronous"},
        "script": [{"at_ms": 1000, "do": "crash", "node": 1}, {"at_ms": 2000, "do": "restart", "node": 1}]});
    assert_says(&mut run(3000, fields), &["n1 cannot take part again"], &[]);
}
