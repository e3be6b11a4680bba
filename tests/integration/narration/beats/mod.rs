//! Checks the beats (narrated steps) of all shipped scenarios and of random runs. The checks use only the engine, so
//! they are independent of the narrator.

mod ballots;
mod byzantine;
mod causes;
mod check;
mod entries;
mod narrating;
mod navigation;
mod order;
mod points;
mod reasons;
mod runs;
mod transcripts;
mod witness;
mod words;

use check::Checked;
use consensus_engine::session::Session;
use consensus_narration::beats::{self, Beat};
use consensus_narration::moment;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::library;
use std::collections::BTreeMap;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;
use witness::Witness;

/// The number of events to narrate in each run.
const EVENTS: u32 = 1500;

/// Checks one beat, given the run and the earlier beats.
type Check = fn(&Witness, &Beat, &[Beat]) -> Checked;

/// The checks that also have a test of their own, with more runs of the protocols that they are about.
const FOCUSED_CHECKS: [Check; 5] =
    [entries::commit, entries::removal, entries::catch_up, order::consents, order::votes];

/// Applies one check to the beats of random runs of some protocols.
fn examine_with(protocols: &[&str], check: Check) {
    let effort = TestEffort::new(20, 100).overridden_by("BEAT_RUNS");
    let mut wrong = Vec::new();
    for (seed, id) in effort.seeds().zip(protocols.iter().cycle()) {
        let session = runs::of(registry::find(id).unwrap(), seed);
        let beats = narrate(&session, EVENTS);
        let witness = Witness::of(&session, beats.last().map_or(0, |beat| beat.events.end) + EVENTS / 10);
        for (index, beat) in beats.iter().enumerate() {
            if let Err(why) = check(&witness, beat, &beats[..index]) {
                wrong.push(format!("seed {seed} ({id}), {:?}: {why}: {}", beat.events, beat.sentence));
            }
        }
    }
    assert!(wrong.is_empty(), "{} beats are wrong: {:#?}", wrong.len(), &wrong[..wrong.len().min(12)]);
}

/// Returns a shipped scenario at the moment at which it opens.
fn opened(stem: &str) -> Session {
    let mut session = Session::try_new(library::find(stem).expect(stem).try_scenario().unwrap()).unwrap();
    moment::open(&mut session);
    session
}

/// Returns the beats of the next `events` events.
fn narrate(session: &Session, events: u32) -> Vec<Beat> {
    let start = session.world().events();
    beats::between(session, start..start + events)
}

/// Checks the beats after the cursor, and counts them by kind of claim. Returns the failures.
fn examine(name: &str, session: &Session, counts: &mut BTreeMap<String, usize>) -> Vec<String> {
    let beats = narrate(session, EVENTS);
    let end = beats.last().map_or(0, |beat| beat.events.end);
    let witness = Witness::of(session, end + EVENTS / 10);
    let (mut wrong, mut previous) = (Vec::new(), None);
    for (index, beat) in beats.iter().enumerate() {
        let claim = format!("{:?}", beat.claim);
        *counts.entry(claim.split([' ', '(']).next().unwrap().to_owned()).or_default() += 1;
        let start = previous.map_or(session.world().events(), |beat: &Beat| beat.events.end);
        let result = check::form(beat, previous, start).and_then(|()| check::claim(&witness, beat));
        let result = result.and_then(|()| words::check(&witness, beat, &beats[..index]));
        let result = result.and_then(|()| byzantine::check(&witness, beat));
        let result = result.and_then(|()| causes::check(&witness, beat));
        let result =
            result.and_then(|()| FOCUSED_CHECKS.iter().try_for_each(|check| check(&witness, beat, &beats[..index])));
        wrong.extend(result.err().map(|why| format!("{name}, {:?}: {why}: {} {claim}", beat.events, beat.sentence)));
        previous = Some(beat);
    }
    let whole = check::omissions(&witness, &beats).and_then(|()| causes::losses(&witness, &beats));
    wrong.extend(whole.err().map(|why| format!("{name}: {why}")));
    wrong
}

#[test]
fn the_beats_of_every_shipped_scenario_are_true() {
    let mut counts = BTreeMap::new();
    let all = library::all().chain(library::BUGS);
    let wrong: Vec<String> =
        all.flat_map(|shipped| examine(shipped.stem, &opened(shipped.stem), &mut counts)).collect();
    assert!(wrong.is_empty(), "{} beats are wrong: {:#?}", wrong.len(), &wrong[..wrong.len().min(12)]);
    assert!(counts["Violated"] > 40, "{counts:?}");
}

#[test]
fn the_beats_of_rare_runs_are_true() {
    let cases = [
        // Two folded broadcasts have the same value.
        ("best-effort", 432, "more messages are broadcast."),
        // A node wins an election and removes an entry in one event.
        ("multi-paxos", 584, "n0 becomes the leader of ballot 6"),
        // In such an event, some of the winner's messages wait for its disk.
        ("multi-paxos", 1904, "n1 becomes the leader of ballot 10"),
        // A node delivers two messages with the same value in one event.
        ("sequencer", 916, "It has the same name as the previous one, but it is a different message."),
        // A leader steps down before its disk has written. Also, one handler sends two different Accepts to one node.
        ("multi-paxos", 1172, "n3 became the leader of ballot 24, but it stepped down while its disk was writing."),
    ];
    for (protocol, seed, phrase) in cases {
        let session = runs::of(registry::find(protocol).unwrap(), seed);
        let wrong = examine(&format!("seed {seed}"), &session, &mut BTreeMap::new());
        assert!(wrong.is_empty(), "{wrong:#?}");
        assert!(narrate(&session, EVENTS).iter().any(|beat| beat.sentence.contains(phrase)), "seed {seed}: {phrase}");
    }
}

#[test]
fn the_beats_of_random_runs_are_true() {
    let effort = TestEffort::new(176, 360).overridden_by("BEAT_RUNS");
    let mut counts = BTreeMap::new();
    let examine = |Case { protocol, seed, .. }| {
        examine(&format!("seed {seed} ({})", protocol.id), &runs::of(protocol, seed), &mut counts)
    };
    let wrong: Vec<String> = cases(effort.seeds()).flat_map(examine).collect();
    assert!(wrong.is_empty(), "{} beats are wrong: {:#?}", wrong.len(), &wrong[..wrong.len().min(12)]);
    println!("{counts:?}");
    assert!(counts.values().filter(|count| **count >= 3).count() >= 15, "some claim is hardly tried: {counts:?}");
}
