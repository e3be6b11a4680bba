//! Collects the *evidence*: the facts shown beside each node, such as its term, timer and lease.

use crate::browser::navigation::state::State;
use crate::browser::play::actions::run::Actions;
use consensus_engine::learning::lesson::Exercise;
use consensus_presentation::learning::course::Activity;
use consensus_presentation::stage::evidence::Evidence;
use std::rc::Rc;

/// Returns the facts at the current playback time. Each text of the open slide, lesson step or challenge is passed to
/// `Evidence::support`, which shows every node's term if the text mentions terms.
pub fn evidence(actions: &Actions, state: &State) -> Rc<Evidence> {
    let mut evidence = actions.playback.query(|player| {
        let mut evidence = Evidence::of(player.session().world(), &state.view.cluster, player.shown());
        if let Some(slide) = player.narration() {
            evidence.support(&slide.caption);
            evidence.support(&slide.text);
            for stop in &slide.stops {
                evidence.support(&stop.text);
            }
        }
        evidence
    });
    match state.activity() {
        Some(Activity::Lesson(progress)) => {
            if let Some(step) = progress.lesson.steps.get(progress.step) {
                evidence.support(&step.text);
                if let Exercise::Question(question) = &step.exercise {
                    evidence.support(&question.ask);
                }
            }
        }
        Some(Activity::Challenge(attempt)) => evidence.support(&attempt.challenge.mission),
        None => {}
    }
    Rc::new(evidence)
}
