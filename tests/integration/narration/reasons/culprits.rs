//! Tests that a property violation is blamed on the right cause (its `Culprit`): without that cause, the violation
//! disappears.

use crate::reasons::{effort, run, scenario, violated};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::Assumption::{self, *};
use consensus_simulation::scenario::{Model, Network, Recording, Scenario, Step, Verb, library};
use consensus_simulation::simulation::{Random, World};
use consensus_views::blame::Culprit;
use consensus_views::state::violation::BrokenGuarantee;
use serde_json::json;

/// A fault that a test adds to a run which is otherwise within its protocol's model.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum FaultKind {
    Variant,
    Byzantine,
    LostDisks,
    Crashes,
    /// A restart in a protocol without recovery.
    Restart,
    Partition,
    Slowdown,
    Pause,
    Skew,
    Asynchrony,
}

const TIMING: &[FaultKind] =
    &[FaultKind::Partition, FaultKind::Slowdown, FaultKind::Pause, FaultKind::Skew, FaultKind::Asynchrony];
const OTHERS: &[FaultKind] =
    &[FaultKind::Variant, FaultKind::Byzantine, FaultKind::LostDisks, FaultKind::Crashes, FaultKind::Restart];

/// Returns the injected faults that `culprit` blames.
fn blamed_faults(culprit: &Culprit) -> &'static [FaultKind] {
    match culprit {
        Culprit::MissingRule(_) => &[FaultKind::Variant],
        Culprit::Byzantine(_) => &[FaultKind::Byzantine],
        Culprit::Broken(StableStorage, _) => &[FaultKind::LostDisks],
        Culprit::Broken(AtMostF, _) => &[FaultKind::Crashes],
        Culprit::Broken(CrashStop, _) => &[FaultKind::Restart],
        Culprit::Broken(ReliableLinks, _) => &[FaultKind::Partition],
        Culprit::Broken(DelayWithinDelta, _) => &[FaultKind::Slowdown],
        Culprit::Broken(StepsWithinDelta, _) => &[FaultKind::Pause],
        Culprit::Broken(PerfectClocks | DriftWithinRho | LeaseClocks, _) => &[FaultKind::Skew],
        Culprit::Broken(DeltaIsKnown | WithinItsRound, _) => TIMING,
        Culprit::Broken(..) | Culprit::Timing(_) => &[],
    }
}

/// Returns the random scenario of `seed` with the `injected` faults. The random draws do not depend on those faults.
fn with_faults(protocol: &'static AnyProtocol, seed: u64, injected: &[FaultKind]) -> Scenario {
    let mut scenario = swarm::generate(protocol, "correct", seed);
    let (has, mut random) = (|kind| injected.contains(&kind), Random::stream(seed, 1));
    let is_synchronous = protocol.timing == TimingModel::Synchronous;
    let span = scenario.script.iter().filter_map(|step| step.at_us).max().unwrap_or(0) / 1000 + 2;
    let all = NodeId::all(scenario.nodes.into());
    let variant = protocol.variants.get(random.below(protocol.variants.len().max(1) as u64) as usize);
    // Some settings rule out Byzantine nodes or a variant.
    let accepted = |new: Scenario, old: Scenario| if Session::try_new(new.clone()).is_ok() { new } else { old };
    if let Some(variant) = variant.filter(|_| has(FaultKind::Variant)) {
        scenario = accepted(Scenario { variant: variant.id, ..scenario.clone() }, scenario);
    }
    let nodes = usize::from(scenario.nodes);
    let byzantine = if has(FaultKind::Byzantine) { nodes / 2 } else { protocol.tolerated_byzantine_nodes(nodes) };
    if byzantine > 0 && protocol.allows_byzantine_nodes() {
        let mut changed = scenario.clone();
        changed.settings.retain(|(name, _)| *name != "liars");
        changed.settings.push(("liars", SettingValue::Integer(byzantine as u64)));
        scenario = accepted(changed, scenario);
    }
    if has(FaultKind::Asynchrony) && is_synchronous {
        scenario.network = Network { model: Model::PartiallySynchronous, gst_us: 2_000_000, ..scenario.network };
    }
    let mut steps = Vec::new();
    for kind in [FaultKind::Crashes, FaultKind::Partition, FaultKind::Slowdown, FaultKind::Pause, FaultKind::Skew] {
        let (from, length) = (random.below(span), random.within(1, span));
        let node = NodeId(random.below(scenario.nodes.into()) as u8);
        let faults = match kind {
            _ if !has(kind) => Vec::new(),
            // Within the model, a synchronous protocol has f crashes at most.
            FaultKind::Crashes if is_synchronous => vec![Verb::Crash { node }],
            FaultKind::Crashes => all.clone().map(|node| Verb::Crash { node }).collect(),
            FaultKind::Partition => vec![Verb::Partition { groups: vec![NodeSet::of(node)] }],
            FaultKind::Slowdown => vec![Verb::Slow { node, by_us: 300_000 }],
            FaultKind::Pause => vec![Verb::Pause { node }],
            _ if scenario.network.model == Model::Asynchronous => Vec::new(),
            _ => vec![Verb::Skew { node, by_us: -200_000, ppm: 0 }],
        };
        for fault in faults {
            let ends = kind != FaultKind::Crashes || protocol.restarts || has(FaultKind::Restart);
            steps.extend(swarm::faults::end(&fault).filter(|_| ends).map(|end| (from + length, end)));
            steps.push((from, fault));
        }
    }
    scenario.script.extend(steps.into_iter().map(|(ms, verb)| Step { at_us: Some(ms * 1000), verb, optional: true }));
    scenario.script.sort_by_key(|step| step.at_us);
    for step in &mut scenario.script {
        if let Verb::Restart { disk_lost, .. } = &mut step.verb {
            *disk_lost = has(FaultKind::LostDisks);
        }
    }
    scenario.stop.events = Some(6_000);
    scenario
}

/// Returns a random scenario that is likely to leave the model, with its injected faults.
pub(super) fn random(protocol: &'static AnyProtocol, seed: u64) -> (Scenario, Vec<FaultKind>) {
    let mut random = Random::stream(seed, 2);
    let injected: Vec<FaultKind> = TIMING.iter().chain(OTHERS).copied().filter(|_| random.below(5) < 2).collect();
    (with_faults(protocol, seed, &injected), injected)
}

#[test]
fn a_random_run_does_not_violate_the_same_property_without_what_is_blamed() {
    let (mut seen, mut wrong) = (Vec::new(), Vec::new());
    for protocol in registry::ALL {
        for seed in effort(25, 60).seeds() {
            let (scenario, mut injected) = random(protocol, seed);
            let world = run(&scenario);
            let (before, culprits) = (violated(&world), Culprit::all(&world));
            if before.is_empty() {
                assert_eq!(culprits, []);
                continue;
            }
            let case = format!("{} {seed} with {injected:?} violates {before:?}, and blames {culprits:?}", protocol.id);
            // If a variant and a fault are each enough, only the fault is blamed.
            let with_rule = violated(&run(&Scenario { variant: "correct", ..scenario.clone() }));
            if !culprits.is_empty() && before.iter().all(|name| with_rule.contains(name)) {
                injected.retain(|kind| *kind != FaultKind::Variant);
            }
            injected.retain(|kind| !culprits.iter().any(|culprit| blamed_faults(culprit).contains(kind)));
            if violated(&run(&with_faults(protocol, seed, &injected))).iter().any(|name| before.contains(name)) {
                wrong.push(case);
            }
            seen.extend(culprits.iter().map(blamed_faults));
        }
    }
    assert!(wrong.is_empty(), "{} of {}: {wrong:#?}", wrong.len(), seen.len());
    for kind in
        [FaultKind::Variant, FaultKind::Byzantine, FaultKind::LostDisks, FaultKind::Partition, FaultKind::Slowdown]
    {
        assert!(seen.contains(&&[kind][..]), "no run blames {kind:?}");
    }
}

#[test]
fn a_shipped_run_blames_its_missing_rule_or_what_it_is_about() {
    let mut others = Vec::new();
    for shipped in library::all().chain(library::BUGS) {
        let mut scenario = shipped.try_scenario().unwrap();
        let world = run(&scenario);
        match &Culprit::all(&world)[..] {
            [] => assert!(violated(&world).is_empty(), "{}", shipped.stem),
            [Culprit::MissingRule(_)] => {
                scenario.variant = "correct";
                scenario.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
                scenario.script.iter_mut().for_each(|step| step.optional = true);
                assert!(violated(&run(&scenario)).is_empty(), "{}", shipped.stem);
            }
            [Culprit::Byzantine(_)] => others.push((shipped.stem, "liars")),
            [Culprit::Broken(assumption, _)] => others.push((shipped.stem, assumption.name())),
            several => panic!("{}: {several:?}", shipped.stem),
        }
    }
    let expected = [
        ("floodset-outside", "known Δ"),
        ("floodset-log-outside", "reliable links"),
        ("raft-lying-leader", "liars"),
        ("pbft-too-few-nodes", "liars"),
        ("pbft-too-many-liars", "liars"),
        ("outages/clock-step", "lease clocks"),
    ];
    assert_eq!(others, expected);
}

fn blamed(scenario: &Scenario) -> Vec<Assumption> {
    let assumption =
        |culprit| if let Culprit::Broken(assumption, _) = culprit { assumption } else { panic!("{culprit:?}") };
    Culprit::all(&run(scenario)).into_iter().map(assumption).collect()
}

/// Returns a scenario in which all nodes crash after one command, and restart without their disks before the next.
fn wiped(protocol: &str, variant: &str, settings: serde_json::Value) -> Scenario {
    let mut script = vec![json!({ "at_ms": 1500, "do": "propose", "node": 0, "value": "a" })];
    script.push(json!({ "at_ms": 3000, "do": "skew", "node": 0, "by_ms": 1 }));
    script.extend((0..4).map(|node| json!({ "at_ms": 4000, "do": "crash", "node": node })));
    script.extend((0..4).map(|node| json!({ "at_ms": 5000, "do": "restart", "node": node, "disk": "lost" })));
    script.push(json!({ "at_ms": 7000, "do": "propose", "node": 0, "value": "c" }));
    scenario(json!({
        "version": 1, "protocol": protocol, "variant": variant, "nodes": 4, "settings": settings,
        "network": { "model": "partially-synchronous" }, "script": script, "stop": { "at_ms": 10_000 }
    }))
}

#[test]
fn lost_disks_are_blamed_and_not_the_crashes_the_clocks_or_a_rule_that_plays_no_part() {
    assert_eq!(blamed(&wiped("pbft", "correct", json!({}))), [StableStorage]);
    assert_eq!(blamed(&wiped("pbft", "no-commit-round", json!({}))), [StableStorage]);
    let leases = wiped("raft", "correct", json!({ "lease_reads": true }));
    assert_eq!(blamed(&leases), [StableStorage]);
    assert_eq!(BrokenGuarantee::of(&run(&leases)).unwrap().outside, Some(StableStorage));
}

#[test]
fn a_rule_is_blamed_only_if_the_correct_protocol_does_better() {
    let mut blamed_rules = 0;
    for protocol in registry::ALL {
        for (scenario, _) in effort(15, 60)
            .seeds()
            .map(|seed| random(protocol, seed))
            .filter(|(candidate, _)| candidate.variant != "correct")
        {
            let world = run(&scenario);
            if Culprit::all(&world).iter().any(|culprit| matches!(culprit, Culprit::MissingRule(_))) {
                let correct = run(&Scenario { variant: "correct", ..scenario.clone() });
                let outcome = |world: &World| (world.trace().hash(), violated(world));
                assert_ne!(outcome(&world), outcome(&correct), "{}", scenario.to_json());
                blamed_rules += 1;
            }
        }
    }
    assert!(blamed_rules > 0);
}

#[test]
fn the_page_names_a_rule_only_behind_a_violation_that_it_causes() {
    let names_rule = |scenario: &Scenario| {
        let world = run(scenario);
        Culprit::rule_that_causes(&world, BrokenGuarantee::of(&world).unwrap().event).is_some()
    };
    assert!(names_rule(&library::bug("raft", "commit-older-term").unwrap().try_scenario().unwrap()));
    assert!(!names_rule(&wiped("raft", "commit-older-term", json!({}))));
}

#[test]
fn rounds_that_are_too_short_are_blamed_and_not_a_cut_after_the_decision() {
    let rounds = |network| {
        let mut script = vec![
            json!({ "do": "propose", "node": 0, "value": "a" }),
            json!({ "do": "propose", "node": 1, "value": "b" }),
        ];
        script.push(json!({ "at_ms": 5000, "do": "cut", "from": 0, "to": 1 }));
        blamed(&scenario(json!({
            "version": 1, "protocol": "floodset", "nodes": 3, "settings": { "round_ms": 2 }, "network": network,
            "script": script, "stop": { "at_ms": 6000 }
        })))
    };
    assert_eq!(rounds(json!({ "model": "synchronous", "min_ms": 20 })), [WithinItsRound]);
    assert_eq!(rounds(json!({ "model": "asynchronous", "min_ms": 20 })), [WithinItsRound]);
}

#[test]
fn interactive_faults_are_blamed_like_scripted_ones() {
    let mut scenario = wiped("raft", "commit-older-term", json!({}));
    let steps = std::mem::take(&mut scenario.script);
    let mut session = Session::open(Recording { cursor: Some(0), ..Recording::new(scenario) }).unwrap();
    for step in steps {
        session.advance(step.at_us.unwrap());
        session.perform(step.verb);
    }
    session.run();
    assert!(matches!(Culprit::all(session.world())[..], [Culprit::Broken(StableStorage, _)]));
}

#[test]
fn a_node_that_restarts_and_takes_no_part_counts_as_crashed() {
    let script = json!([
        { "at_ms": 1, "do": "crash", "node": 0 }, { "at_ms": 2, "do": "restart", "node": 0 }, { "at_ms": 3, "do": "crash", "node": 1 }
    ]);
    let world = run(&scenario(json!({
        "version": 1, "protocol": "floodset", "nodes": 4, "settings": { "f": 1 }, "network": { "model": "synchronous" },
        "script": script, "stop": { "at_ms": 10 }
    })));
    assert!(world.ledger().is_broken(AtMostF));
}
