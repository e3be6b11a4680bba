//! Collects the instructions, feedback and hints of a lesson or a challenge as announcements for screen readers.

use super::course::{Activity, Attempt, LessonProgress, Why};
use super::right_answer::RightAnswer;
use super::words;
use crate::homework::words::{CLAIM_UNJUDGED, CLAIMED};
use consensus_engine::learning::lesson::Exercise;
use consensus_presentation::player::Announcement;

impl Activity {
    /// Returns an announcement for each instruction, verdict and hint that the page shows.
    ///
    /// `tasks_done` has one flag per task. `correction` is the right answer, if the learner gave a wrong one.
    /// `dead_end` is the reason why the attempt can no longer succeed, if there is one.
    pub fn verdicts(
        &self,
        tasks_done: &[bool],
        correction: Option<&RightAnswer>,
        dead_end: Option<&str>,
    ) -> Vec<Announcement> {
        if self.helped().watching {
            return vec![Announcement::new(words::SOLUTION)];
        }
        let mut announcements = match self {
            Activity::Lesson(progress) => lesson_announcements(progress, tasks_done, correction),
            Activity::Challenge(attempt) => challenge_announcements(attempt),
        };
        announcements.extend(dead_end.map(|cause| Announcement::new(format!("{} {cause}", words::DEAD_END))));
        announcements.extend(self.hints().iter().map(Announcement::authored));
        announcements
    }
}

fn lesson_announcements(
    progress: &LessonProgress,
    tasks_done: &[bool],
    correction: Option<&RightAnswer>,
) -> Vec<Announcement> {
    let mut announcements = vec![Announcement::new(words::step_begins(progress.step))];
    announcements.extend(progress.lesson.steps.get(progress.step).map(|step| Announcement::authored(&step.text)));
    match progress.exercise() {
        Exercise::Question(question) => announcements.push(Announcement::authored(&question.ask)),
        Exercise::Tasks { tasks, .. } => {
            announcements.extend(tasks.iter().map(|task| Announcement::authored(&task.text)))
        }
        Exercise::Read | Exercise::Challenges(_) => {}
    }
    if let Some(feedback) = &progress.feedback {
        announcements.push(Announcement::new(if feedback.right { words::RIGHT } else { words::WRONG }));
        announcements.push(Announcement::authored(&feedback.text));
        announcements.extend(correction.map(|answer| Announcement::new(&answer.sentence)));
    }
    if let Exercise::Tasks { after, .. } = progress.exercise() {
        let done = (0..tasks_done.len()).filter(|task| tasks_done[*task]);
        announcements.extend(done.map(|task| Announcement::new(words::task_done(task))));
        if progress.finished(tasks_done) {
            announcements.extend([Announcement::new(words::STEP_DONE), Announcement::authored(after)]);
        }
    }
    announcements
}

fn challenge_announcements(attempt: &Attempt) -> Vec<Announcement> {
    let challenge = &attempt.challenge;
    let mut announcements = vec![Announcement::authored(&challenge.title), Announcement::authored(&challenge.mission)];
    if attempt.met() {
        announcements.push(Announcement::new(words::SOLVED));
        if !challenge.rules.is_empty() {
            // Include the chosen rule, so that a second wrong answer changes the text and is announced too.
            let choice = attempt.rule.and_then(|rule| challenge.rules.get(rule)).map_or("", String::as_str);
            announcements.push(Announcement::new(format!("{choice} {}", attempt.rule_reply()).trim_start()));
        }
        if attempt.reveals() {
            announcements.push(Announcement::authored(&challenge.after));
        }
    } else if attempt.is_unjudged() {
        announcements.push(Announcement::new(format!("{CLAIMED} {CLAIM_UNJUDGED}")));
    } else {
        let reasons = attempt.grade.iter().flat_map(|grade| &grade.reasons);
        announcements.extend(reasons.map(|reason| Announcement::new(&reason.sentence)));
    }
    // A learner who claims that the challenge is impossible must give a reason.
    match attempt.why {
        Why::Pending => announcements.push(Announcement::new(words::WHY)),
        Why::Chosen(index) => {
            announcements.extend(challenge.why.get(index).map(|why| Announcement::authored(&why.reveal)))
        }
        Why::Written(_) if !attempt.why.suffices() => announcements.push(Announcement::new(words::WHY_TOO_SHORT)),
        Why::NoClaim | Why::Written(_) => {}
    }
    announcements
}
