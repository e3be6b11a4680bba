//! Tests the numbering of ballots.

use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::ballot::Ballot;

#[test]
fn numbers_start_in_round_one_and_rise() {
    let next = |from, owner| Ballot(from).next_of(NodeId(owner), 3);
    assert_eq!(next(0, 0), Some(Ballot(3)));
    assert_eq!(next(0, 2), Some(Ballot(5)));
    assert_eq!(next(3, 0), Some(Ballot(6)));
    assert_eq!(next(3, 1), Some(Ballot(4)));
    assert_eq!(next(5, 1), Some(Ballot(7)));
    assert_eq!(Ballot(0).next_of(NodeId(0), 1), Some(Ballot(1)));
    assert_eq!(next(u64::MAX, 0), None);
}

#[test]
fn every_number_has_one_owner() {
    for n in 1..=25u8 {
        for from in 0..200 {
            for owner in NodeId::all(usize::from(n)) {
                let ballot = Ballot(from).next_of(owner, n).unwrap();
                assert!(ballot > Ballot(from) && ballot.owner(n) == owner && ballot.round(n) >= 1);
            }
        }
    }
}
