//! The errors for invalid settings carry their cause as data.

use consensus_protocols::protocol::{SettingValue, SettingsError, Setup};
use consensus_protocols::protocols::registry;

fn rejection(protocol: &str, given: &[(&'static str, SettingValue)]) -> SettingsError {
    let protocol = registry::find(protocol).unwrap();
    let setup = Setup { nodes: 4, variant: "correct", given, declared: protocol.settings, delta: None };
    protocol.configure(&setup).unwrap_err()
}

#[test]
fn a_byzantine_node_outside_the_cluster_is_named() {
    let error = rejection("pbft", &[("liars", SettingValue::Integer(1)), ("first_liar", SettingValue::Integer(7))]);
    assert_eq!(error, SettingsError::UnknownNode { setting: "first_liar", node: 7, nodes: 4 });
}

#[test]
fn the_message_of_configure_is_kept() {
    let message = "f must be below half the number of nodes, which is 4".to_owned();
    assert_eq!(rejection("ben-or", &[("f", SettingValue::Integer(2))]), SettingsError::Configure { message });
}
