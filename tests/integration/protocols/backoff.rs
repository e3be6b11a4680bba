//! Tests how a wait grows after each attempt.

use consensus_protocols::protocols::backoff::Backoff;

#[test]
fn a_wait_doubles_up_to_its_bound_and_leaves_room_for_chance() {
    let backoff = Backoff::new((250, 500), 4000);
    let waits: Vec<_> = (0..5).map(|doublings| backoff.wait(doublings)).collect();
    assert_eq!(waits, [(250, 500), (500, 1000), (1000, 2000), (2000, 4000), (2000, 4000)]);
    assert_eq!(backoff.wait(u64::MAX), (2000, 4000));
    // A narrow first range stays narrow until it is doubled.
    let narrow = Backoff::new((400, 500), 700);
    assert_eq!((narrow.wait(0), narrow.wait(1)), ((400, 500), (400, 700)));
}
