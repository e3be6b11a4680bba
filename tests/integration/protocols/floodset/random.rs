//! Random runs of FloodSet in synchronous rounds, as in Lynch's model. At most f nodes crash, each in a random round,
//! and any of a node's messages from that round may be lost.

use super::sentences::{floodset, round};
use consensus_protocols::protocol::{Command, Inspect, NodeSet};
use consensus_protocols::protocols::floodset::Round;
use consensus_protocols::protocols::floodset::variant::VARIANTS;
use test_support::effort::TestEffort;
use test_support::harness::{Random, n, value};

/// Executes one run, and returns the name of a violated property as the error.
fn run(variant: &str, seed: u64) -> Result<(), &'static str> {
    let mut random = Random(seed);
    let nodes = 1 + random.below(7) as u8;
    let f = random.below(usize::from(nodes)) as u64;
    let mut cluster = floodset(nodes, f, variant);
    let f = if f == 0 { (u64::from(nodes) - 1) / 2 } else { f };
    let mut asked: Vec<Command> = Vec::new();
    for node in 0..nodes {
        if random.per_mille(700) {
            let command = value(1 + random.below(3) as u32);
            asked.push(command);
            cluster.request(n(node), command);
        }
    }
    let mut crashes = f;
    for _ in 0..f + 2 {
        cluster.fire_all(Round);
        for node in cluster.nodes() {
            if crashes > 0 && cluster.up(node) && random.per_mille(250) {
                crashes -= 1;
                let reached = NodeSet(random.next_u64() as u32);
                cluster.lose_where(|e| e.from == node && !reached.contains(e.to));
                cluster.crash(node);
            }
        }
        cluster.settle();
    }
    round(&mut cluster);
    let up: Vec<_> = cluster.nodes().filter(|node| cluster.up(*node)).collect();
    if cluster.disorder.is_some() {
        return Err("Agreement");
    }
    if up.iter().any(|node| cluster.delivered(*node).iter().any(|command| !asked.contains(command))) {
        return Err("Validity");
    }
    // If any running node knows a value, all of them must have decided.
    let heard = up.iter().any(|node| cluster.node(*node).log_entry(1).is_some());
    if heard && up.iter().any(|node| cluster.delivered(*node).len() != 1) {
        return Err("Termination");
    }
    Ok(())
}

#[test]
fn no_f_crashes_break_anything() {
    for seed in TestEffort::new(10_000, 30_000).seeds() {
        assert_eq!(run("correct", seed), Ok(()), "seed {seed}");
    }
}

/// The same runs find every variant.
#[test]
fn the_same_crashes_find_every_variant() {
    for card in VARIANTS {
        let found = (0..30_000).find(|seed| run(card.id, *seed) == Err(card.breaks));
        println!("{}: seed {found:?}", card.id);
        assert!(found.is_some(), "{} was not found", card.id);
    }
}
