//! The facts about the nodes at the moment that the page shows.

use crate::actions::Actions;
use crate::state::State;
use consensus_engine::learning::lesson::Exercise;
use consensus_presentation::learning::course::Activity;
use consensus_presentation::stage::evidence::Evidence;
use std::rc::Rc;

/// Returns the facts, with all that the words of the open slide, step or challenge need.
pub fn evidence(actions: &Actions, state: &State) -> Rc<Evidence> {
    let mut evidence = actions.playback.query(|player| {
        let mut evidence = Evidence::of(player.session().world(), &state.view.cluster, player.shown());
        if let Some(slide) = player.narration() {
            let stops = slide.stops.iter().map(|stop| &stop.text);
            [&slide.caption, &slide.text].into_iter().chain(stops).for_each(|text| evidence.support(text));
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
