//! Tests `AssumptionLedger`, which records when a run first broke each assumption of its protocol.

use consensus_simulation::properties::{Assumption, AssumptionLedger};

#[test]
fn each_assumption_is_recorded_once_in_chronological_order() {
    let mut ledger = AssumptionLedger::default();
    assert!(ledger.is_clean());
    ledger.broke(Assumption::ReliableLinks, 7, 3_000, || "partition".to_owned());
    ledger.broke(Assumption::MajorityUp, 9, 4_000, || "crash of n2".to_owned());
    ledger.broke(Assumption::ReliableLinks, 11, 5_000, || unreachable!("known already"));
    let lines: Vec<_> = ledger.broken().iter().map(|b| (b.assumption, b.event, b.at_us, b.by.as_str())).collect();
    assert_eq!(
        lines,
        [(Assumption::ReliableLinks, 7, 3_000, "partition"), (Assumption::MajorityUp, 9, 4_000, "crash of n2")]
    );
    assert!(ledger.is_broken(Assumption::MajorityUp) && !ledger.is_broken(Assumption::CrashStop));
}

#[test]
fn only_progress_depends_on_a_majority() {
    assert!(!Assumption::MajorityUp.safety());
    assert!(!Assumption::SequencerUp.safety());
    assert!(!Assumption::DelayWithinDeltaAfterGst.safety());
    assert!(Assumption::StableStorage.safety());
}

#[test]
fn each_assumption_finds_its_own_name() {
    assert_eq!(Assumption::names().count(), Assumption::WithinItsRound as usize + 1);
    assert!(Assumption::names().all(|(assumption, name)| assumption.name() == name));
}
