//! What the report says about faults.

use crate::{partially, run};
use serde_json::{Value, json};

#[test]
fn partitions_and_skews_are_described_completely() {
    let script = json!([
        { "at_ms": 10, "do": "partition", "groups": [[1]] }, { "do": "skew", "node": 2, "by_ms": -30, "ppm": 500 }
    ]);
    let faults = run("raft", partially(), script, json!({})).report().faults;
    assert_eq!(faults[0].what, "the network is partitioned into {n1} and {n0, n2}");
    assert_eq!(faults[1].what, "n2's clock is skewed by -30 ms and 500 ppm");
}

#[test]
fn faults_that_do_not_fit_into_the_list_are_counted() {
    let script = vec![json!({ "at_ms": 10, "do": "heal" }); 1200];
    let report = run("raft", partially(), json!(script), json!({})).report();
    let [whole, brief]: [Value; 2] = [report.json(), report.brief_json()].map(|text| text.parse().unwrap());
    assert_eq!(report.faults.len(), 1000);
    assert_eq!([&whole["totals"]["faults"], &brief["faults"]], [1200, 1200]);
}
