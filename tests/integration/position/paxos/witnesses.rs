//! Replays the runs that the solver gives as evidence. The *witness* must reach the typed acceptor states (the
//! *position*), and each other run must show the outcome that the answer claims.

use super::{chosen, position};
use consensus_engine::session::Session;
use consensus_position::*;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;
use std::collections::BTreeSet;

fn open(run: &Run) -> Session {
    let mut session = Session::try_new(Scenario::try_from_json(&run.scenario).unwrap()).unwrap();
    session.advance(session.scenario().opens_at_us.unwrap());
    session
}

fn rows(position: &Position) -> &[Acceptor] {
    let Position::Paxos(acceptors) = position else { panic!("a position of Paxos") };
    &acceptors.nodes
}

/// Asserts that the nodes match every typed field. A run represents ballot 5.1 as 51.
fn assert_reached(world: &World, typed: &Position) {
    let number = |ballot: Ballot| ballot.to_string().replace('.', "").parse::<u32>().unwrap();
    let proposal = |state: &AcceptorState| state.accepted.clone().map(|vote| (number(vote.ballot), vote.value));
    let reached = Position::capture(world).unwrap();
    for (row, actual) in rows(typed).iter().zip(rows(&reached)) {
        assert_eq!(row.down, actual.down, "{typed}{reached}");
        let (Some(row), Some(actual)) = (&row.state, &actual.state) else { continue };
        assert_eq!(proposal(row), proposal(actual), "{typed}{reached}");
        match (row.promised, actual.promised) {
            (Promised::Ballot(row), Promised::Ballot(actual)) => {
                assert_eq!(number(row), number(actual), "{typed}{reached}")
            }
            (row, actual) => assert!(row == Promised::Unknown || row == actual, "{typed}{reached}"),
        }
    }
}

/// Plays a run to its end, and returns the values that nodes have decided.
fn finish(mut session: Session) -> BTreeSet<String> {
    session.run();
    let world = session.world();
    assert_eq!(world.ended().map(|end| end.word()), Some("quiescent"));
    assert!(!session.report().json().contains("\"violated\""));
    let decided = |node| world.cluster().data(node).into_iter().find(|(name, _)| *name == "decided")?.1.value();
    world.up().iter().filter_map(decided).map(|value| world.values().show(value)).collect()
}

/// Replays all runs of the answer to a position that can occur.
pub(super) fn replay(typed: &Position, answer: &Answer) {
    let witness = answer.witness.as_ref().unwrap_or_else(|| panic!("no witness:\n{typed}"));
    let session = open(witness);
    assert_reached(session.world(), typed);
    assert_eq!(session.world().in_flight().count(), 0);
    assert!(finish(session).is_empty(), "no node learns a decision");
    for finding in &answer.findings {
        let needs_run =
            ["a new ballot m", "A new ballot m", "may have been"].iter().any(|words| finding.text.contains(words));
        assert!(finding.proof.is_some() || !needs_run, "no run:\n{typed}{}", finding.text);
        let Some(Proof { words, run }) = &finding.proof else { continue };
        assert!(finding.text.contains(words));
        let session = open(run);
        assert_reached(session.world(), typed);
        let decided = Vec::from_iter(finish(session));
        if let Some(value) = words.strip_prefix("must propose ") {
            assert_eq!(decided, [value], "{typed}");
        } else if words == "can be chosen" {
            assert!(finding.text.contains(&format!(" {} {words}", decided[0])), "{typed}");
        } else if words == "can still accept another value" {
            let accepted = |row: &Acceptor| {
                let Proposal { ballot, value } = row.state.clone()?.accepted?;
                Some((ballot.to_string().replace('.', ""), value))
            };
            let before = Position::capture(open(run).world()).unwrap();
            let changed =
                rows(&before).iter().zip(rows(&run.panels[0].state)).find(|(old, new)| accepted(old) != accepted(new));
            assert_ne!(accepted(changed.unwrap().1).unwrap().1, chosen(answer).unwrap(), "{typed}");
        } else if words == "may have been chosen" {
            assert!(run.panels.iter().any(|panel| panel.caption.contains("is chosen")), "{typed}");
        }
    }
}

#[test]
fn runs_reach_random_positions_and_go_on_as_promised() {
    let mut state = 1_u64;
    let mut below = |bound: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % bound
    };
    let mut possible = 0;
    for _ in 0..600 {
        let (nodes, has_dots) = (2 + below(6), below(4) == 0);
        let ballot = |rank: u64| if has_dots { format!("{}.{}", 1 + rank / 2, 1 + rank % 2) } else { rank.to_string() };
        let values = [(); 10].map(|()| ["red", "red", "blue", "green"][below(4) as usize]);
        let row = |_| {
            let accepted = 1 + below(9);
            let (promised, value) = (ballot(accepted + below(2) * below(4)), values[accepted as usize]);
            match below(10) {
                0 => "?".to_owned(),
                1 => String::new(),
                2 => format!("promised {promised}"),
                3 | 4 => format!("accepted {} {value}", ballot(accepted)),
                _ => format!("promised {promised}, accepted {} {value}", ballot(accepted)),
            }
        };
        let mut rows: Vec<String> = (0..nodes).map(row).collect();
        rows.extend((below(5) == 0).then(|| "down S1".to_owned()));
        let typed = position(&rows.join("|"));
        let answer = answer(&typed, Effort::Full);
        if answer.possible == Some(true) {
            possible += 1;
            replay(&typed, &answer);
        }
    }
    assert!(possible > 150, "{possible}");
}

#[test]
fn a_witness_has_one_panel_for_each_ballot_under_the_typed_names() {
    let typed = position("promised 5.1, accepted 5.1 X | promised 6.2, accepted 5.1 X | promised 3.3, accepted 3.3 Y");
    let witness = answer(&typed, Effort::Quick).witness.unwrap();
    let titles: Vec<&str> = witness.panels.iter().map(|panel| panel.title.as_str()).collect();
    assert_eq!(titles, ["S3 runs ballot 3.3", "S1 runs ballot 5.1", "S2 runs ballot 6.2"]);
    assert_eq!(witness.panels[2].state, typed);
    assert!(open(&witness).scenario().watch.contains("6.2 is 62"));
}

#[test]
fn a_delayed_accept_is_in_flight_when_its_run_opens() {
    let typed = position("accepted 5.1 X | accepted 5.1 X | accepted 5.1 X | ? | ?");
    let answer = answer(&typed, Effort::Quick);
    replay(&typed, &answer);
    let run = &answer.findings.last().unwrap().proof.as_ref().unwrap().run;
    assert!(open(run).world().in_flight().count() > 0);
    let late = rows(&run.panels[0].state)[3].state.clone().unwrap().accepted.unwrap();
    assert_eq!(late.value, "Y");
}
