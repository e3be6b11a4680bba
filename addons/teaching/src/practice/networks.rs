//! Generates practice questions about network models: would a synchronous, partially synchronous or asynchronous
//! network allow the delays and losses of a run?
//!
//! Δ (`delta`) is the bound on message delay. Under partial synchrony, it holds from the global stabilisation time
//! (GST) on. Times are in milliseconds unless a name says otherwise.

use super::question::{Cell, Question, Row, Table, indexes_where, labels};
use super::{Kind, find_question, run};
use crate::topics;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::{Random, World, letters};
use serde_json::{Value, json};

pub(super) const MODEL: Kind = Kind {
    id: "network-model",
    topic: topics::NETWORKS.title,
    title: "Which network models allow this?",
    about: "Four messages, of which one may be late or lost.",
    generate: |random| {
        use Outcome::{Late, Lost, OnTime};
        use Sent::{AfterGst, BeforeGst};
        find_question(
            random,
            &[(OnTime, BeforeGst), (Late, BeforeGst), (Late, AfterGst), (Lost, BeforeGst), (Lost, AfterGst)],
            try_random_run,
        )
    },
};

const MESSAGES: u32 = 4;
/// The approximate time between two messages.
const GAP_MS: u64 = 200;
/// Two messages are sent before GST, and arrive before it even if they are late.
const GST_MS: u64 = 400;
const MAX_LATE_DELAY_MS: u64 = 150;
/// How long a run is simulated.
const RUN_US: u64 = 1_000_000;

/// What happens to the one message that may be affected. All others arrive within Δ.
#[derive(Clone, Copy, PartialEq)]
enum Outcome {
    OnTime,
    Late,
    Lost,
}

/// When the affected message is sent.
#[derive(Clone, Copy, PartialEq)]
enum Sent {
    BeforeGst,
    AfterGst,
}

/// Returns the strongest network model that allows `outcome`. No model allows a loss after GST, so the learner is
/// never offered a replay of that run.
fn network(outcome: Outcome, sent: Sent, delta: u64) -> Value {
    match (outcome, sent) {
        (Outcome::OnTime, _) => json!({"model": "synchronous", "min_ms": 1, "delta_ms": delta}),
        (Outcome::Late, Sent::AfterGst) => json!({"model": "asynchronous", "min_ms": delta / 4}),
        _ => json!({"model": "partially-synchronous", "min_ms": 1, "delta_ms": delta, "gst_ms": GST_MS}),
    }
}

/// Returns a title and a description for the replay, or `None` if no model allows the run. `delay` is the delay of the
/// affected message `name`, or `None` if it is lost.
fn describe_run(name: &str, delay: Option<u64>, sent: Sent, delta: u64) -> Option<(&'static str, String)> {
    Some(match (delay, sent) {
        (Some(delay), _) if delay <= delta => (
            "Every message is on time",
            format!(
                "Every message arrives within Δ = {delta} ms. This network is synchronous, and the two weaker models \
                 allow the same delays."
            ),
        ),
        (Some(delay), Sent::BeforeGst) => (
            "A late message before GST",
            format!(
                "Message {name} takes {delay} ms, longer than Δ = {delta} ms. This partially synchronous network \
                 allows that before its GST at {GST_MS} ms. An asynchronous network allows it at any time."
            ),
        ),
        (Some(delay), Sent::AfterGst) => (
            "A late message in an asynchronous network",
            format!(
                "Message {name} takes {delay} ms. This network is asynchronous, so it has neither Δ nor GST. With \
                 Δ = {delta} ms and GST at {GST_MS} ms, the other two models would forbid that delay."
            ),
        ),
        (None, Sent::BeforeGst) => (
            "A lost message before GST",
            format!(
                "Message {name} is lost on its way to n1. This partially synchronous network allows that before its \
                 GST at {GST_MS} ms. n0 sends no message twice, so only n0 itself delivers {name}."
            ),
        ),
        (None, Sent::AfterGst) => return None,
    })
}

/// Returns a script in which n0 sends a message at each of `send_times`. The one at index `affected` has `outcome`.
fn build_script(random: &mut Random, send_times: &[u64], affected: u32, outcome: Outcome, delta: u64) -> Vec<Value> {
    let mut script = Vec::new();
    for (index, at_ms) in (0..).zip(send_times) {
        script.push(json!({"at_ms": at_ms, "do": "propose", "node": 0, "value": letters(index)}));
        let mut step = match outcome {
            Outcome::Late if index == affected => json!({"do": "delay", "by_ms": delta + random.within(1, 25)}),
            Outcome::Lost if index == affected => json!({"do": "drop"}),
            _ => continue,
        };
        step["at_ms"] = json!(at_ms);
        step["match"] = json!({"from": 0, "to": 1});
        step["count"] = json!(1);
        script.push(step);
    }
    script
}

/// Returns how long the message with this index took to reach n1, or `None` if it never did.
fn measure_delay(world: &World, index: u32, sent_at: u64) -> Option<u64> {
    let mut deliveries = world.application(NodeId(1)).delivered.iter();
    let delivery = deliveries.find(|delivery| world.values().show(delivery.command.value) == letters(index))?;
    let delivered_at_us = world.trace().events[delivery.event as usize].at;
    Some(delivered_at_us.div_ceil(1000) - sent_at)
}

/// Explains which models allow the `outcome` of message `name`.
fn explain(name: &str, outcome: Outcome, sent: Sent) -> String {
    match (outcome, sent) {
        (Outcome::OnTime, _) => {
            "Every message arrives within Δ, as the synchronous model demands. The weaker models allow \
             that too: they permit long delays, and do not demand them."
                .to_owned()
        }
        (Outcome::Late, Sent::BeforeGst) => format!(
            "Message {name} takes longer than Δ, which the synchronous model forbids. Partial synchrony allows it, \
             because it was sent before GST. The asynchronous model allows every finite delay."
        ),
        (Outcome::Late, Sent::AfterGst) => format!(
            "Message {name} takes longer than Δ although it was sent after GST. Only the asynchronous model allows \
             that. Partial synchrony would allow it with a later GST, which is why no node can know that GST has \
             come."
        ),
        (Outcome::Lost, Sent::BeforeGst) => format!(
            "Message {name} is lost, which partial synchrony allows before GST. The synchronous model demands that it \
             arrives within Δ, and the asynchronous model that it arrives eventually."
        ),
        (Outcome::Lost, Sent::AfterGst) => format!(
            "Message {name} is lost after GST, when synchrony and partial synchrony both demand that it arrives within \
             Δ. The asynchronous model allows every delay, but demands that the message arrives eventually."
        ),
    }
}

/// Simulates a run in which one message has `outcome`, before or after GST, and builds the question about it.
fn try_random_run(random: &mut Random, (outcome, sent): (Outcome, Sent)) -> Option<Question> {
    // Δ and the send times are multiples of 10 ms, to keep the table easy to read.
    let delta = 10 * random.within(3, 6);
    // Messages 0 and 1 are sent before GST, and messages 2 and 3 after it.
    let first_candidate = if sent == Sent::AfterGst { 2 } else { 0 };
    let affected = first_candidate + random.below(2) as u32;
    let send_times: Vec<u64> =
        (0..MESSAGES).map(|index| GAP_MS * u64::from(index) + 10 * random.within(1, 5)).collect();
    let script = build_script(random, &send_times, affected, outcome, delta);
    let fields = json!({
        "network": network(outcome, sent, delta),
        "settings": {"retransmit": false},
        "disk": {"min_us": 0, "max_us": 0},
        "script": script,
    });
    let mut session = run::session(random, "best-effort", 2, fields);
    session.advance(RUN_US);
    let delays: Vec<Option<u64>> =
        (0..).zip(&send_times).map(|(index, sent_at)| measure_delay(session.world(), index, *sent_at)).collect();
    // Where no bound applies, the network may delay any message more than intended. Discard such runs.
    let limit = |index: u32| if index == affected && outcome == Outcome::Late { MAX_LATE_DELAY_MS } else { delta };
    if (0..).zip(&delays).any(|(index, delay)| delay.is_some_and(|delay| delay > limit(index))) {
        return None;
    }

    let allowed = models_allowing(&send_times, &delays, delta);
    let name = letters(affected);
    let why = explain(&name, outcome, sent);
    let row = |index: u32| {
        let sent_at = send_times[index as usize];
        let delay = delays[index as usize].map_or("lost".to_owned(), |delay| delay.to_string());
        Row::new(format!("Message {}", letters(index)), [Cell::new(0, sent_at), Cell::new(1, delay)])
    };
    let run = describe_run(&name, delays[affected as usize], sent, delta).map(|(title, description)| {
        let mut run = session.recording();
        run.scenario.title = title.to_owned();
        run.scenario.watch = description;
        // The page shows the description only for a short time after `opens_at_us`.
        run.scenario.opens_at_us = send_times.last().map(|at_ms| 1000 * at_ms);
        run
    });
    Some(Question {
        ask: "Which network models allow this run?".to_owned(),
        given: format!(
            "n0 sends four messages to n1, and neither node crashes. Take Δ = {delta} ms, and GST at {GST_MS} ms. \
             Assume that messages may be lost before GST, and that an asynchronous network loses none."
        ),
        table: Table { counts: "ms", columns: labels(["sent at", "delay"]), rows: (0..MESSAGES).map(row).collect() },
        choices: labels(["Synchronous", "Partially synchronous (with this GST)", "Asynchronous"]),
        several: true,
        answer: indexes_where(&allowed, |allowed| *allowed),
        why,
        run,
        ..Question::default()
    })
}

/// Returns whether the synchronous, the partially synchronous and the asynchronous model allow `delays`, in that order.
fn models_allowing(send_times: &[u64], delays: &[Option<u64>], delta: u64) -> [bool; 3] {
    let all_on_time_from = |start: u64| {
        let mut messages = send_times.iter().zip(delays);
        messages.all(|(sent_at, delay)| *sent_at < start || delay.is_some_and(|delay| delay <= delta))
    };
    let none_lost = delays.iter().all(Option::is_some);
    [all_on_time_from(0), all_on_time_from(GST_MS), none_lost]
}
