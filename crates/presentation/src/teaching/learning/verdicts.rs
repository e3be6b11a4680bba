//! What a lesson or a challenge says about the learner's work, for a screen reader.

use super::course::{Activity, Attempt, LessonProgress, Why};
use super::right_answer::RightAnswer;
use super::words;
use crate::teaching::homework::words::{CLAIM_UNJUDGED, CLAIMED};
use consensus_engine::learning::lesson::Exercise;
use consensus_stage::player::internal::Announcement;

impl Activity {
    /// Returns the verdicts and hints that the page shows. `held`: for each task, whether it is done. `right`: the right answer,
    /// after a wrong one.
    #[doc(hidden)]
    pub fn verdicts(&self, held: &[bool], right: Option<&RightAnswer>, dead_end: Option<&str>) -> Vec<Announcement> {
        if self.helped().watching {
            return vec![Announcement::new(words::SOLUTION)];
        }
        let mut all = match self {
            Activity::Lesson(progress) => of_lesson(progress, held, right),
            Activity::Challenge(attempt) => of_challenge(attempt),
        };
        all.extend(dead_end.map(|cause| Announcement::new(format!("{} {cause}", words::DEAD_END))));
        all.extend(self.hints().iter().map(Announcement::authored));
        all
    }
}

fn of_lesson(progress: &LessonProgress, held: &[bool], right: Option<&RightAnswer>) -> Vec<Announcement> {
    let mut all = vec![Announcement::new(words::step_begins(progress.step))];
    all.extend(progress.lesson.steps.get(progress.step).map(|step| Announcement::authored(&step.text)));
    match progress.exercise() {
        Exercise::Question(question) => all.push(Announcement::authored(&question.ask)),
        Exercise::Tasks { tasks, .. } => all.extend(tasks.iter().map(|task| Announcement::authored(&task.text))),
        Exercise::Read | Exercise::Challenges(_) => {}
    }
    if let Some(feedback) = &progress.feedback {
        all.push(Announcement::new(if feedback.right { words::RIGHT } else { words::WRONG }));
        all.push(Announcement::authored(&feedback.text));
        all.extend(right.map(|right| Announcement::new(&right.sentence)));
    }
    if let Exercise::Tasks { after, .. } = progress.exercise() {
        let done = (0..held.len()).filter(|task| held[*task]);
        all.extend(done.map(|task| Announcement::new(words::task_done(task))));
        if progress.finished(held) {
            all.extend([Announcement::new(words::STEP_DONE), Announcement::authored(after)]);
        }
    }
    all
}

fn of_challenge(attempt: &Attempt) -> Vec<Announcement> {
    let challenge = &attempt.challenge;
    let mut all = vec![Announcement::authored(&challenge.title), Announcement::authored(&challenge.mission)];
    if attempt.met() {
        all.push(Announcement::new(words::SOLVED));
        if !challenge.rules.is_empty() {
            // The choice tells one wrong answer from the next.
            let choice = attempt.rule.and_then(|rule| challenge.rules.get(rule)).map_or("", String::as_str);
            all.push(Announcement::new(format!("{choice} {}", attempt.rule_reply()).trim_start()));
        }
        all.extend(attempt.reveals().then(|| Announcement::authored(&challenge.after)));
    } else if attempt.is_unjudged() {
        all.push(Announcement::new(format!("{CLAIMED} {CLAIM_UNJUDGED}")));
    } else {
        let reasons = attempt.grade.iter().flat_map(|grade| &grade.reasons);
        all.extend(reasons.map(|reason| Announcement::new(&reason.sentence)));
    }
    match attempt.why {
        Why::Owed => all.push(Announcement::new(words::WHY)),
        Why::Chosen(number) => all.extend(challenge.why.get(number).map(|why| Announcement::authored(&why.reveal))),
        Why::Written(_) if !attempt.why.suffices() => all.push(Announcement::new(words::WHY_TOO_SHORT)),
        Why::NoClaim | Why::Written(_) => {}
    }
    all
}
