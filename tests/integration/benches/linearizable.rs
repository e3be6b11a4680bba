//! Benchmarks the linearizability checker on generated histories in which some operations have unknown outcomes.
//! Run it with `cargo bench --bench linearizable`.
#![allow(clippy::disallowed_types, reason = "a benchmark reads the wall clock")]

use consensus_simulation::properties::linearizable::{check, parse};
use std::time::Instant;
use test_support::random_histories::{self, Problem};

/// Checks twelve random histories with the parameters in `shape`, and prints the longest time that a check took.
fn bench_slowest(name: &str, generate_history: fn(&Problem) -> String, shape: Problem) {
    let histories = (0..12).map(|seed| generate_history(&Problem { seed, ..shape }));
    let times = histories.map(|jsonl| {
        let history = parse(&jsonl).expect("a history");
        let start = Instant::now();
        assert!(check(&history).linearizable.is_some(), "{shape:?}");
        start.elapsed()
    });
    let worst = times.max().unwrap_or_default();
    println!(
        "{name:>20}, {} operations, {:>2} processes, {:>2} % unknown: {:>6} µs (slowest of 12)",
        shape.operations,
        shape.processes,
        shape.unknown,
        worst.as_micros()
    );
}

fn main() {
    let base = Problem { operations: 1_000, processes: 10, ..Problem::plain(0) };
    for unknown in [0, 1, 10, 40] {
        let shape = Problem { unknown, ..base };
        bench_slowest("values differ", random_histories::distinct, shape);
        bench_slowest("… a stale read", random_histories::distinct, Problem { falsify: true, ..shape });
        bench_slowest("five values repeat", random_histories::register, shape);
    }
    let appends = Problem { operations: 2_000, processes: 50, keys: 10, unknown: 10, ..base };
    bench_slowest("appends on ten keys", random_histories::key_value, appends);
}
