//! Compares the playground's Raft with raft-rs and OmniPaxos, and its exhaustive search with Stateright's.
//!
//! The clusters have five nodes and run for 120 virtual seconds. A message takes 10 to 15 ms, a clock ticks every 10
//! ms, the election timeout is 10 ticks, and the leader gets one proposal per millisecond. Links are FIFO. Everything
//! runs in memory, and on one thread unless a row of the output says otherwise.
//!
//! The benchmarks of one table are interleaved, so that other load on the machine slows them equally. Compare the
//! ratios within a table, not the absolute numbers.

mod cluster;
mod omni_paxos;
mod playground;
mod raft_rs;
mod search;

use consensus_checker::checker::two_phase::TwoPhase;
use std::time::{Duration, Instant};
use test_support::paxos_tla::{Paxos, Rule};

/// The same allocator as in the `consensus` program.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const REPETITIONS: usize = 10;

fn main() {
    compare(
        ["messages", "commands"],
        &[
            ("playground, simulation only", &|| playground::run(false)),
            ("playground, trace and properties", &|| playground::run(true)),
            ("raft-rs", &cluster::run::<raft_rs::Node>),
            ("OmniPaxos", &cluster::run::<omni_paxos::Node>),
        ],
    );
    let two_phase = TwoPhase::new(7);
    let paxos = Paxos::new(3, Rule::Highest);
    compare(
        ["states of two-phase commit"],
        &[
            ("playground", &|| [search::with_playground(two_phase, 1)]),
            ("Stateright", &|| [search::with_stateright(two_phase)]),
        ],
    );
    compare(
        ["states of Paxos.tla"],
        &[
            ("playground", &|| [search::with_playground(paxos, 1)]),
            ("Stateright", &|| [search::with_stateright(paxos)]),
        ],
    );
    let two_phase = TwoPhase::new(9);
    compare(
        ["states of two-phase commit with 9 managers"],
        &[
            ("one thread", &|| [search::with_playground(two_phase, 1)]),
            ("two threads", &|| [search::with_playground(two_phase, 2)]),
        ],
    );
    compare(
        ["states of Raft"],
        &[("one thread", &|| [playground::search(1)]), ("two threads", &|| [playground::search(2)])],
    );
}

/// Prints a table with the best time of each row. A row is a name and a benchmark, which returns one count for each of
/// `units`. Ratios are relative to the first row.
fn compare<const N: usize>(units: [&str; N], rows: &[(&str, &dyn Fn() -> [u64; N])]) {
    let mut best = vec![(Duration::MAX, [0; N]); rows.len()];
    for _ in 0..REPETITIONS {
        for ((_, run), best) in rows.iter().zip(&mut best) {
            let start = Instant::now();
            let count = run();
            *best = (*best).min((start.elapsed(), count));
        }
    }
    println!("{:<34} {:>8} {:>8}  {}", "", "seconds", "ratio", units.join(", "));
    for ((name, _), (time, counts)) in rows.iter().zip(&best) {
        let seconds = time.as_secs_f64();
        let ratio = seconds / best[0].0.as_secs_f64();
        let rates = counts.map(|count| format!("{count} ({:.2} M/s)", count as f64 / seconds / 1e6));
        println!("{name:<34} {seconds:>8.2} {ratio:>8.2}  {}", rates.join(", "));
    }
    println!();
}
