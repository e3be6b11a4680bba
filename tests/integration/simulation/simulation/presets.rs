//! Tests that a preset expands to its settings, and that explicit settings override it.

use crate::simulation::{partially_synchronous, scenario};
use serde_json::json;

#[test]
fn the_preset_of_figure_2_stands_for_its_settings() {
    let with = |settings| scenario("raft", partially_synchronous(), json!([]), json!({ "settings": settings }));
    assert_eq!(
        with(json!({ "preset": "figure-2" })),
        with(json!({ "pre_vote": false, "check_quorum": false, "no_op": false }))
    );
    assert_eq!(
        with(json!({ "preset": "figure-2", "no_op": true })),
        with(json!({ "pre_vote": false, "check_quorum": false, "no_op": true }))
    );
}
