//! Introduces a scenario's key moment: the part of the run that its author wants to show, such as a partition.
//!
//! Playback starts ("opens") shortly before that moment. Until it has passed, the headline above the nodes shows the
//! author's hint on what to watch.
//!
//! The hint is the scenario's `watch` text.

use crate::headline::words::SOON_BROKEN;
use crate::headline::{Headline, Suggestion};
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Scenario, Scheduler};
use consensus_views::state::origin;

/// The time from the opening of a scenario until its key moment has passed, µs.
const DURATION_US: u64 = 500_000;
/// That duration under the other schedulers, µs. It is shorter because a manually delivered message takes only 1 ms.
const MANUAL_DURATION_US: u64 = 30_000;

/// Returns the time at which the key moment has passed, µs.
fn passed_at(scenario: &Scenario) -> u64 {
    let random = scenario.network.scheduler == Scheduler::Random;
    let duration = if random { DURATION_US } else { MANUAL_DURATION_US };
    scenario.opens_at_us.unwrap_or(0) + duration
}

/// Advances a new session to the scenario's opening time, and at least until all nodes have started, since there is
/// nothing to see before that.
pub fn open(session: &mut Session) {
    for _ in 0..session.scenario().nodes {
        session.step();
    }
    session.advance(session.scenario().opens_at_us.unwrap_or(0));
    advance_to_opening(session, u32::MAX);
}

/// Plays at most `max_events` events towards the scenario's opening time, and returns whether it is reached.
pub fn advance_to_opening(session: &mut Session, max_events: u32) -> bool {
    let opens_at = session.scenario().opens_at_us.unwrap_or(0);
    if (0..max_events).all(|_| session.next_at().is_some_and(|next| next <= opens_at) && session.step()) {
        return false;
    }
    // Under a manual scheduler, an event can happen later than predicted, so the last step may have overshot.
    if session.world().now() > opens_at {
        session.back();
    }
    true
}

/// Returns whether the hint applies: `displayed_time` (µs) is within the key moment, and the visitor has not
/// changed the run.
pub fn lasts(session: &Session, displayed_time: u64) -> bool {
    let scenario = session.scenario();
    let opened = scenario.opens_at_us.is_some_and(|at| (at..=passed_at(scenario)).contains(&displayed_time));
    let has_hint = !scenario.watch.is_empty() || origin::is_broken_variant(scenario);
    opened && has_hint && session.interventions().is_empty()
}

/// Introduces an authored scenario in its headline, with its hint on what to watch if `show_hint` is set.
pub fn introduce(headline: &mut Headline, session: &Session, show_hint: bool) {
    let scenario = session.scenario();
    if scenario.title.is_empty() || headline.broken.is_some() || !session.interventions().is_empty() {
        return;
    }
    if show_hint {
        let (title, detail) =
            if scenario.watch.is_empty() { ("", SOON_BROKEN) } else { first_sentence(&scenario.watch) };
        headline.set_first_line(title, detail);
        headline.status.clear();
        // Do not suggest a crash: the script injects its own faults.
        if !scenario.script.is_empty() && headline.suggestions.first().is_some_and(Suggestion::crashes) {
            headline.suggestions.clear();
        }
    }
    headline.set_heading(&scenario.title);
}

/// Splits a text into its first sentence and the rest.
pub fn first_sentence(text: &str) -> (&str, &str) {
    let end = text.match_indices(['.', '?', '!']).map(|(at, _)| at + 1).find(|end| text[*end..].starts_with(' '));
    let (first, rest) = text.split_at(end.unwrap_or(text.len()));
    (first, rest.trim_start())
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::learning::Challenge;
    use consensus_protocols::protocol::NodeId;
    use consensus_simulation::scenario::library;
    use consensus_simulation::simulation::MilestoneKind;

    fn session(stem: &str) -> Session {
        let mut session = Session::try_new(library::find(stem).expect(stem).try_scenario().expect(stem)).expect(stem);
        open(&mut session);
        session
    }

    #[test]
    fn the_hint_of_a_broken_variant_is_not_shown_for_the_correct_one() {
        let broken = session("raft-commit-older-term");
        let opens_at = broken.scenario().opens_at_us.unwrap();
        assert!(lasts(&broken, opens_at));
        let scenario = Challenge::on_correct_protocol(broken.recording()).expect("a scenario");
        let mut correct = Session::try_new(scenario).expect("a session");
        open(&mut correct);
        assert!(!lasts(&correct, opens_at));
    }

    /// The longest time from the opening of a scenario to an election, a delivery, a fault or a violation, µs, under
    /// the random and the manual scheduler. On the page, both take less than ten seconds.
    const SOON_US: u64 = 120_000;
    const SOON_MANUAL_US: u64 = 10_000;

    /// Returns the number of milestones (such as elections, faults and violations) and of deliveries on all nodes.
    fn activity(session: &Session) -> (usize, usize) {
        let world = session.world();
        let delivered =
            NodeId::all(usize::from(world.scenario().nodes)).map(|node| world.application(node).delivered.len());
        (world.trace().milestones.len(), delivered.sum())
    }

    #[test]
    fn every_scenario_opens_shortly_before_something_happens() {
        let mut late = Vec::new();
        for shipped in library::all().chain(library::BUGS) {
            let mut session = session(shipped.stem);
            let scenario = session.scenario().clone();
            let Some(opens_at) = scenario.opens_at_us else {
                late.push(format!("{} has no moment", shipped.stem));
                continue;
            };
            let soon = if scenario.network.scheduler == Scheduler::Random { SOON_US } else { SOON_MANUAL_US };
            let before = activity(&session);
            let has_next_event = session.next_at().is_some_and(|next| next >= opens_at);
            session.advance(opens_at + soon);
            if !has_next_event || (activity(&session) == before && session.diagnosis().is_none()) {
                late.push(format!("{} at {} ms", shipped.stem, opens_at / 1000));
            }
        }
        assert!(late.is_empty(), "nothing happens soon after the opening of {late:#?}");
    }

    #[test]
    fn there_is_time_to_look_before_a_guarantee_breaks() {
        let mut early = Vec::new();
        for shipped in library::BUGS {
            let mut session = session(shipped.stem);
            let broken = |session: &Session| {
                let milestones = &session.world().trace().milestones;
                milestones.iter().any(|milestone| matches!(milestone.kind, MilestoneKind::Violated { .. }))
            };
            let opens_at = session.scenario().opens_at_us.unwrap_or(0);
            let min_lead_us = if session.scenario().network.scheduler == Scheduler::Random { 40_000 } else { 4_000 };
            while !broken(&session) && session.next_at().is_some() && session.step() {}
            if session.world().now() < opens_at + min_lead_us {
                let lead_us = session.world().now().saturating_sub(opens_at);
                early.push(format!("www/scenarios/bugs/{}.json: {lead_us} µs, not {min_lead_us}", shipped.stem));
            }
        }
        assert!(
            early.is_empty(),
            "these break a guarantee too soon after they open; raise `network.min_ms`, or lower `opens_at_ms`: {early:#?}"
        );
    }

    #[test]
    fn the_split_brain_is_split_when_it_opens_and_two_nodes_lead_soon() {
        let mut session = session("raft-split-brain");
        assert!(session.world().network().blocked(NodeId(0), NodeId(1)));
        session.advance(3_400_000);
        let leads = |node: &NodeId| session.world().cluster().summary(*node).is_some_and(|summary| summary.leads);
        assert_eq!(NodeId::all(5).filter(leads).count(), 2);
    }

    #[test]
    fn the_quorum_is_lost_at_once() {
        let mut session = session("raft-no-quorum");
        assert_eq!(session.world().up().len(), 3);
        session.advance(3_000_000);
        assert_eq!(session.world().up().len(), 2);
        assert!(session.diagnosis().is_some_and(|diagnosis| diagnosis.stuck));
    }

    #[test]
    fn a_text_begins_with_its_first_sentence() {
        assert_eq!(first_sentence("Who leads? n0 does."), ("Who leads?", "n0 does."));
        assert_eq!(first_sentence("Entry 1.5 is lost."), ("Entry 1.5 is lost.", ""));
        assert_eq!(first_sentence(""), ("", ""));
    }
}
