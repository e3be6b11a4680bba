//! Tests the built-in lessons in `www/lessons`, and the collection file that lists them.

use super::{challenges, files, text};
use consensus_engine::learning::collection::{Group, Item};
use consensus_engine::learning::lesson::{Answers, Exercise};
use consensus_engine::learning::{Collection, Lesson};
use std::collections::BTreeSet;
use std::path::Path;

const COLLECTION: &str = "collection.json";

pub(super) fn lessons() -> Vec<Lesson> {
    let read = |path: &Path| {
        let lesson = Lesson::from_json(&text(path)).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        assert_eq!(Some(lesson.id.as_str()), path.file_stem().and_then(|stem| stem.to_str()), "the id is the name");
        lesson
    };
    files("lessons").iter().filter(|path| !path.ends_with(COLLECTION)).map(|path| read(path)).collect()
}

#[test]
fn each_question_has_its_answer_in_the_run() {
    let find_error = |lesson: &Lesson| Some(format!("{}: {}", lesson.id, lesson.check().err()?));
    assert_eq!(lessons().iter().filter_map(find_error).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_collection_lists_every_lesson_and_every_challenge_once() {
    fn names<T>(groups: &[Group<T>]) -> Vec<String> {
        let name = |item: &Item<T>| match item {
            Item::Id(id) => id.clone(),
            Item::Own(_) => panic!("the collection holds names only"),
        };
        let mut names: Vec<_> = groups.iter().flat_map(|group| group.items.iter().map(name)).collect();
        names.sort();
        names
    }
    let path = files("lessons").into_iter().find(|path| path.ends_with(COLLECTION)).expect("a collection");
    let collection = Collection::from_json(&text(&path)).expect("a collection");
    assert_eq!(names(&collection.lessons), lessons().into_iter().map(|lesson| lesson.id).collect::<Vec<_>>());
    assert_eq!(
        names(&collection.challenges),
        challenges().into_iter().map(|challenge| challenge.id).collect::<Vec<_>>()
    );
}

#[test]
fn the_challenges_of_a_lesson_exist() {
    let known: BTreeSet<_> = challenges().into_iter().map(|challenge| challenge.id).collect();
    for lesson in lessons() {
        for step in &lesson.steps {
            let Exercise::Challenges(ids) = &step.exercise else { continue };
            assert!(ids.iter().all(|id| known.contains(id)), "{}: {ids:?}", lesson.id);
        }
    }
}

/// Returns the number of words that a learner reads in the steps of a lesson, with the longest reply to each question.
fn words_in_steps(lesson: &Lesson) -> usize {
    let words_in_exercise = |exercise: &Exercise| match exercise {
        Exercise::Question(question) => {
            word_count(&question.ask)
                + match &question.answers {
                    Answers::Choices(choices) => {
                        let longest_reply = choices.iter().map(|choice| word_count(&choice.reveal)).max().unwrap_or(0);
                        longest_reply + choices.iter().map(|choice| word_count(&choice.text)).sum::<usize>()
                    }
                    Answers::Node { if_wrong, .. }
                    | Answers::Order { if_wrong, .. }
                    | Answers::Command { if_wrong, .. } => word_count(if_wrong),
                    Answers::Moment { if_early, .. } => word_count(if_early),
                }
        }
        Exercise::Tasks { tasks, after, .. } => {
            word_count(after) + tasks.iter().map(|task| word_count(&task.text)).sum::<usize>()
        }
        Exercise::Read | Exercise::Challenges(_) => 0,
    };
    lesson.steps.iter().map(|step| word_count(&step.text) + words_in_exercise(&step.exercise)).sum()
}

fn word_count(text: &str) -> usize {
    text.split_whitespace().count()
}

#[test]
fn the_core_path_takes_forty_minutes_and_its_summary_fits_one_page() {
    let path = files("lessons").into_iter().find(|path| path.ends_with(COLLECTION)).expect("a collection");
    let group = Collection::from_json(&text(&path)).expect("a collection").lessons.swap_remove(0);
    let mut core = lessons();
    core.retain(|lesson| group.items.contains(&Item::Id(lesson.id.clone())));
    assert_eq!((group.title.as_str(), core.len()), ("Core path", 11));
    assert!(core.iter().map(|lesson| lesson.minutes).sum::<u8>() <= 40);
    let takeaways = core.iter().flat_map(|lesson| &lesson.remember);
    let summary: usize = takeaways.map(|takeaway| word_count(&takeaway.term) + word_count(&takeaway.statement)).sum();
    let steps: usize = core.iter().map(words_in_steps).sum();
    assert!(summary <= 700 && summary + steps <= 3400, "{steps} words in steps, {summary} in the summary");
}
