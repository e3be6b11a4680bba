//! Derives from a lesson what its pages show besides the author's text.

use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Exercise, LessonStep};
use consensus_presentation::player::Player;
use consensus_presentation::view::View;
use consensus_protocols::erased::AnyProtocol;
use consensus_stage::detail::Detail;
use consensus_stage::topics::{NAMES, Topics};
use consensus_views::protocols;

/// The headings of a [`comparison`].
pub const COMPARISON_COLUMNS: [&str; 4] = ["Protocol", "A leader’s period", "Who leads next", "In practice"];
const MIN_COMPARED_PROTOCOLS: usize = 3;

/// Returns what a learner reads in a step before acting.
pub fn instructions(step: &LessonStep) -> String {
    let mut parts = vec![step.text.as_str()];
    match &step.exercise {
        Exercise::Question(question) => parts.push(&question.ask),
        Exercise::Tasks { tasks, .. } => parts.extend(tasks.iter().map(|task| task.text.as_str())),
        Exercise::Read | Exercise::Challenges(_) => {}
    }
    parts.join(" ")
}

fn topics(step: &LessonStep) -> Topics {
    let declared = step.topics.as_deref().unwrap_or_default();
    NAMES.into_iter().filter(|(name, _)| declared.contains(name)).map(|(_, topic)| topic).collect()
}

/// Returns the stage's level of detail in the step with this index. Without a declaration, it guesses the topics.
pub fn detail(lesson: &Lesson, index: usize, player: &Player, view: &View) -> Detail {
    if lesson.steps.iter().any(|step| step.topics.is_some()) {
        let taught = lesson.steps.iter().take(index + 1).map(topics).fold(Topics::NONE, Topics::union);
        return player.step_detail(view, lesson.steps.get(index).map(topics).unwrap_or_default(), taught);
    }
    // A hint can name a message, and the learner must then be able to find it.
    let with_hints = |step: &LessonStep| format!("{} {} ", instructions(step), step.help.hints.join(" "));
    let taught: String = lesson.steps.iter().take(index + 1).map(with_hints).collect();
    player.lesson_detail(view, &lesson.steps.get(index).map(instructions).unwrap_or_default(), &taught)
}

/// Returns a table row for each protocol if the lesson compares logs with a leader, and otherwise no rows.
pub fn comparison(lesson: &Lesson) -> Vec<[&'static str; 4]> {
    let mut rows = Vec::new();
    for scenario in lesson.steps.iter().filter_map(|step| step.scenario.as_ref()) {
        let Some(row) = comparison_row(scenario.protocol) else { return Vec::new() };
        if !rows.contains(&row) {
            rows.push(row);
        }
    }
    if rows.len() < MIN_COMPARED_PROTOCOLS { Vec::new() } else { rows }
}

fn comparison_row(protocol: &AnyProtocol) -> Option<[&'static str; 4]> {
    let view = protocols::view(protocol);
    if view.succession.is_empty() {
        return None;
    }
    Some([protocol.title, protocol.epoch_word?, view.succession, view.in_practice])
}
