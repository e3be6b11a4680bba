//! Checks the verdicts on an asynchronous log that arms no timer, and so depends on its clients' retries.

use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Model, Scenario, Step, Verb, default_scenario};
use test_support::examples::skeleton::{Disk, Skeleton, SkeletonMessage, SkeletonTimer};

/// Redirects every client to n0, and commits nothing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Redirector;

impl Protocol for Redirector {
    type Config = ();
    type Message = SkeletonMessage;
    type Timer = SkeletonTimer;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        leader_word: Some("primary"),
        promises: &["Validity"],
        timing: TimingModel::Asynchronous,
        liveness_condition: LivenessCondition::Majority,
        settings: &[Setting::timeout("repeat_ms", (1, 2), 1..=1000)],
        ..*Skeleton::INFO
    };

    fn configure(_: &Setup<'_>) -> Result<(), String> {
        Ok(())
    }

    fn start(_: &(), _: NodeId, _: &Disk, _: &mut Context<Self>) -> Self {
        Redirector
    }

    fn on_message(&mut self, _: &(), _: NodeId, _: SkeletonMessage, _: &mut Context<Self>) {}

    fn on_timer(&mut self, _: &(), _: SkeletonTimer, _: &mut Context<Self>) {}

    fn on_request(&mut self, _: &(), command: Command, ctx: &mut Context<Self>) {
        ctx.redirect(command, Some(NodeId(0)));
    }
}

impl Inspect for Redirector {}

impl Reductions for Redirector {}

#[test]
fn a_redirected_command_violates_validity_only_after_the_liveness_bound() {
    let is_violated_at = |stop_us| {
        let verb = Verb::Propose { node: NodeId(1), value: "a".to_owned() };
        let mut scenario = Scenario {
            clients: None,
            script: vec![Step { at_us: Some(1000), verb, optional: false }],
            ..default_scenario(AnyProtocol::of::<Redirector>(), Model::Synchronous, 3, 1)
        };
        scenario.stop.at_us = Some(stop_us);
        let mut session = Session::try_new(scenario).unwrap();
        session.run();
        session.world().required_properties().iter().any(|property| matches!(property.status, Status::Violated { .. }))
    };
    assert!(!is_violated_at(1500));
    assert!(is_violated_at(60_000_000));
}

#[test]
fn a_short_retransmission_timeout_breaks_no_assumption() {
    let scenario = default_scenario(AnyProtocol::of::<Redirector>(), Model::Synchronous, 3, 1);
    let mut session = Session::try_new(scenario).unwrap();
    session.advance(1000);
    assert!(session.world().timing_breaches().is_empty());
}
