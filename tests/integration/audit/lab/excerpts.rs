//! A few consecutive lines from the middle of a correct Raft's log never yield a finding.

use super::report;
use super::tester::{self, Style};
use consensus_simulation::simulation::Random;

const EXCERPTS_PER_LOG: usize = 100;

fn check(seeds: impl Iterator<Item = u64>) {
    let mut failures = Vec::new();
    for seed in seeds {
        let mut random = Random::stream(seed, 0);
        let lines = tester::run(Style::random(&mut random), 1, Random::stream(seed, 1));
        for _ in 0..EXCERPTS_PER_LOG {
            let start = random.below(lines.len() as u64) as usize;
            let end = lines.len().min(start + random.within(2, 60) as usize);
            let excerpt = lines[start..end].join("\n");
            if let Some(finding) = report(&excerpt).audit.finding {
                failures.push(format!("seed {seed}: {finding:?}\n{excerpt}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn no_short_excerpt_has_a_finding() {
    // In the last five logs, replies have term 0 and an excerpt lacks the campaign of a leader.
    check((0..50).chain([171, 423, 454, 548, 930]));
}

#[test]
#[ignore = "takes a minute"]
fn none_of_a_hundred_thousand_short_excerpts_has_a_finding() {
    check(0..1000);
}
