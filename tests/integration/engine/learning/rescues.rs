//! Tests `last_chance`, which finds the event to rewind a failed attempt to, so that its challenge can still be solved.

use super::challenges;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::rescue::last_chance;
use consensus_engine::learning::solution;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Verb;

#[test]
fn an_attempt_goes_back_to_before_the_step_that_ruined_it() {
    let mut played = 0;
    for challenge in challenges() {
        let Solution::Steps(steps) = &challenge.solution else { continue };
        let mut session = challenge.open().expect("a run");
        solution::play(&mut session, &steps[..steps.len() / 2]).unwrap_or_else(|why| panic!("{}: {why}", challenge.id));
        let before_crashes = u64::from(session.world().events());
        assert_eq!(
            last_chance(&challenge, &session.recording()),
            Some(before_crashes),
            "{}: so far so good",
            challenge.id
        );
        for node in NodeId::all(usize::from(challenge.scenario.nodes)) {
            session.perform(Verb::Crash { node });
        }
        let after_crashes = u64::from(session.world().events());
        let found = last_chance(&challenge, &session.recording()).expect("the challenge is possible");
        assert!(
            (before_crashes..after_crashes).contains(&found),
            "{}: {found} of {before_crashes}..{after_crashes}",
            challenge.id
        );
        played += 1;
    }
    assert!(played > 30);
}

/// An attempt can also fail without any action, by waiting until the goal is out of reach.
#[test]
fn an_attempt_that_waited_for_too_long_goes_back_in_time() {
    let challenge = super::challenge("nobody-leads");
    let mut session = challenge.open().expect("a run");
    let opening = u64::from(session.world().events());
    session.run();
    let end = u64::from(session.world().events());
    let found = last_chance(&challenge, &session.recording()).expect("the challenge is possible");
    assert!((opening..end).contains(&found), "{found} of {opening}..{end}");
}
