//! Benchmarks the engine: events and messages per second, the model checker, seeking in long runs, and memory use.
//!
//! Run it with `cargo bench --bench engine`. Append `-- throughput`, `-- logs` or `-- rates` to run only that part.
#![allow(clippy::disallowed_types, reason = "a benchmark reads the wall clock")]

use consensus_checker::checker::two_phase::TwoPhase;
use consensus_checker::checker::{Bounds, Order, Search};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Problem, ProtocolInfo, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{Options, Random};
use serde_json::{Value, json};
use std::time::Instant;

/// The number of events of a run whose speed is measured.
const RATE_EVENTS: u32 = 500_000;

/// Returns how many items were processed per second, given that `count` were processed since `start`.
fn per_second(count: u128, start: Instant) -> u128 {
    count * 1_000_000 / start.elapsed().as_micros().max(1)
}

/// Returns a scenario with five nodes and ten clients with almost no think time, which stops after `events` events. The
/// log grows by one entry about every nine events.
fn busy_scenario(protocol: &str, events: u32) -> Scenario {
    // `PROTOCOL` and `999999` are placeholders. The browser benchmark, tests/e2e/bench.mjs, uses the same template.
    let json = include_str!("busy.json").replace("PROTOCOL", protocol).replace("999999", &events.to_string());
    Scenario::try_from_json(json).expect("a scenario")
}

/// Prints the events per second of a session. As in the browser, this includes taking checkpoints for seeking.
fn bench_event_rate(name: &str, scenario: &Scenario, options: Options) {
    let protocol = scenario.protocol.id;
    let mut best = 0;
    let mut events = 0;
    for _ in 0..3 {
        let mut session = Session::with(scenario.clone(), Vec::new(), options).expect("a session");
        let start = Instant::now();
        session.run();
        events = session.world().events();
        best = best.max(per_second(u128::from(events), start));
    }
    println!("{protocol:>12}, {name:<28} {best:>10} events/s (best of 3 runs of {events} events)");
}

/// Prints the event rates of the replicated logs whose fault or timing model differs from Raft's. In the "liar" case,
/// PBFT's first primary is Byzantine.
fn bench_other_logs() {
    let edited_scenario = |protocol: &str, change: &dyn Fn(&mut Value)| {
        let mut file = busy_scenario(protocol, RATE_EVENTS).to_value();
        change(&mut file);
        Scenario::try_from_json(file.to_string()).expect("a scenario")
    };
    let synchronous = json!({ "model": "synchronous", "min_ms": 5, "delta_ms": 30 });
    for (detail, scenario) in [
        ("", busy_scenario("lamport", RATE_EVENTS)),
        ("", edited_scenario("floodset-log", &|file| file["network"] = synchronous.clone())),
        ("", busy_scenario("ben-or-log", RATE_EVENTS)),
        ("", busy_scenario("pbft", RATE_EVENTS)),
        ("liar, ", edited_scenario("pbft", &|file| file["settings"] = json!({ "liars": 1 }))),
    ] {
        bench_event_rate(
            &format!("{detail}trace and properties"),
            &scenario,
            Options { trace: true, properties: true },
        );
        bench_event_rate(&format!("{detail}neither"), &scenario, Options { trace: false, properties: false });
    }
}

/// Returns a single-value consensus scenario in which five nodes propose different values.
fn consensus_scenario(info: &ProtocolInfo, seed: u32) -> Scenario {
    let model = match info.timing {
        TimingModel::Synchronous => "synchronous",
        TimingModel::PartiallySynchronous => "partially-synchronous",
        TimingModel::Asynchronous => "asynchronous",
    };
    // `PROTOCOL`, `MODEL` and `777777` are placeholders.
    let json = include_str!("decide.json").replace("PROTOCOL", info.id).replace("MODEL", model);
    Scenario::try_from_json(json.replace("777777", &seed.to_string())).expect("a scenario")
}

/// Prints the messages per second of every protocol, with tracing and property checks on. `tests/e2e/throughput.mjs`
/// compares the results with those in the browser.
fn bench_throughput() {
    for info in registry::ALL {
        // Deciding a single value is too quick to time, so it is repeated with enough seeds to take about a second.
        let seeds = if info.problem == Problem::Consensus { 3000 } else { 1 };
        let (mut best, mut messages, mut events) = (0, 0, 0);
        for _ in 0..3 {
            (messages, events) = (0, 0);
            let sessions: Vec<Session> = (1..=seeds)
                .map(|seed| if seeds > 1 { consensus_scenario(info, seed) } else { busy_scenario(info.id, 300_000) })
                .map(|scenario| Session::try_new(scenario).expect("a session"))
                .collect();
            let start = Instant::now();
            for mut session in sessions {
                session.run();
                let world = session.world();
                events += u64::from(world.events());
                messages += world.message_counts().iter().map(|tally| tally.delivered).sum::<u64>();
            }
            best = best.max(per_second(u128::from(messages), start));
        }
        println!("throughput {:<12} {best:>9} messages/s ({messages} messages, {events} events)", info.id);
    }
}

/// Prints how many states per second the model checker generates for two-phase commit.
fn bench_search() {
    let mut best = 0;
    for _ in 0..5 {
        let start = Instant::now();
        let progress = Search::new(TwoPhase::new(7), Order::Breadth, Bounds::NONE).run(u64::MAX);
        best = best.max(per_second(u128::from(progress.generated), start));
    }
    println!("   search, two-phase commit with 7 managers {best:>10} states/s (best of 5 runs)");
}

/// Prints the latency of seeking to random events in a Raft run of the given length.
fn bench_seeks(events: u32) {
    const SAMPLES: usize = 200;
    let mut session = Session::try_new(busy_scenario("raft", events)).expect("a session");
    let start = Instant::now();
    session.run();
    let run_time = start.elapsed();
    let mut random = Random::stream(1, 1);
    let mut times: Vec<u128> = (0..SAMPLES)
        .map(|_| {
            let event = random.below(u64::from(events)) as u32;
            let start = Instant::now();
            session.seek(event);
            assert_eq!(session.world().events(), event);
            start.elapsed().as_micros()
        })
        .collect();
    times.sort_unstable();
    let memory = resident_memory_mb().map_or_else(String::new, |mb| format!(", {mb} MB in memory"));
    println!(
        "seek in {events} events: median {} µs, 95th percentile {} µs, worst {} µs; run with checkpoints in {} ms{memory}",
        times[SAMPLES / 2],
        times[SAMPLES * 95 / 100 - 1],
        times[SAMPLES - 1],
        run_time.as_millis()
    );
}

/// Returns the resident memory of this process, or `None` on a system without `/proc`.
fn resident_memory_mb() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|line| line.starts_with("VmRSS:"))?;
    line.split_whitespace().nth(1)?.parse::<u64>().ok().map(|kb| kb / 1024)
}

fn main() {
    let has_argument = |part: &str| std::env::args().any(|argument| argument == part);
    if has_argument("throughput") {
        return bench_throughput();
    }
    if has_argument("logs") {
        return bench_other_logs();
    }
    for scenario in ["raft", "causal"].map(|protocol| busy_scenario(protocol, RATE_EVENTS)) {
        bench_event_rate("trace and properties", &scenario, Options { trace: true, properties: true });
        bench_event_rate("neither", &scenario, Options { trace: false, properties: false });
        if has_argument("rates") {
            return;
        }
        bench_event_rate("properties", &scenario, Options { trace: false, properties: true });
    }
    bench_other_logs();
    bench_throughput();
    bench_search();
    for events in [200_000, 1_000_000, 2_000_000] {
        bench_seeks(events);
    }
}
