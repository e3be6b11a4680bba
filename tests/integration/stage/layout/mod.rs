//! Lays out random moments of all protocols and networks, from a phone to a projector, and checks the boxes: nothing covers
//! anything else, nothing is clipped, and every waiting message can be reached.
//!
//! `FIRST_VISITOR` sets the first seed.

mod checks;
mod moments;

use std::collections::BTreeMap;
use test_support::effort::{TestEffort, env_number};

#[test]
fn random_moments_are_legible() {
    let wanted = TestEffort::new(1600, 10_000).overridden_by("MOMENTS").count;
    let first = env_number("FIRST_VISITOR").unwrap_or(0);
    // By check: how often it has failed, and the first case.
    let mut failures: BTreeMap<&str, (u32, String)> = BTreeMap::new();
    let mut seen: BTreeMap<&str, u64> = BTreeMap::new();
    for visitor in first..first + wanted.div_ceil(moments::SAMPLES) {
        moments::visit(visitor, |moment| {
            for (name, check) in checks::ALL {
                if let Err(why) = check(moment) {
                    failures.entry(name).or_insert_with(|| (0, format!("{why}\n    {}", moment.describe()))).0 += 1;
                }
            }
            for (name, count) in moment.features() {
                *seen.entry(name).or_default() += count as u64;
            }
        });
    }
    println!("{seen:#?}");
    let failures: Vec<String> =
        failures.iter().map(|(name, (count, first))| format!("{name}, {count} times: {first}")).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    for (name, count) in &seen {
        assert!(*count * 200 >= wanted, "too few moments show this: {name}, {count}");
    }
    // The layout must not avoid overlaps by omitting labels.
    let (expected, placed) = (seen["labels that a beat on a wide stage has"], seen["labels that it shows"]);
    assert!(placed * 100 >= expected * 98, "{placed} of {expected} labels are shown");
}
