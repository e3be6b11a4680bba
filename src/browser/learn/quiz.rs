//! The *Test me* page: a quiz of ten questions on mixed topics, followed by the topics that the learner should review.

use super::actions::practice::set_answer;
use super::practice::Exercise;
use super::state::{LearnState, PracticeAnswer};
use crate::browser::library::courses::Course;
use crate::browser::library::learner;
use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::browser::platform::storage::use_storage;
use crate::browser::widgets::link::Link;
use crate::route::Destination;
use consensus_teaching::record::progress::{posed, ranked, start_test};
use consensus_teaching::record::{Item, Record, Test, Weakness, words};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

#[derive(PartialEq, Properties)]
pub(crate) struct TestMeProps {
    pub course: Option<Rc<Course>>,
}

/// Renders the current question, or else the start or result page. An unfinished test resumes at its first unanswered
/// question.
#[component]
pub(crate) fn TestMe(TestMeProps { course }: &TestMeProps) -> Html {
    let cx = use_app_context();
    let learn = use_store_value::<LearnState>();
    use_storage();
    let record = learner::record();
    let current = record.test().and_then(|test| Some((test, shown_number(test, learn.practice_answer.as_ref())?)));
    let item = current.and_then(|(test, number)| test.items().get(number));
    let posed = use_memo(item.map(|item| (item.kind, item.seed)), |_| posed(item?).map(Rc::new));
    let on_next = cx.handler(|cx, ()| {
        set_answer(cx, None);
        dom::scroll_to_top();
    });
    if let Some((test, number)) = current
        && let Some(&item) = item
        && let Some(posed) = (*posed).clone()
    {
        let on_answer = Callback::from(move |is_correct| learner::update(|record| answer(record, item, is_correct)));
        let next = if number + 1 < test.items().len() { words::NEXT } else { words::SEE_RESULT };
        return html! {
            <section class="practice" aria-label={words::TEST}>
                <p class="where">
                    <b>{ words::question(test, number) }</b>
                    <span>{ item.kind.topic().title }</span>
                    if item.comes_back {
                        <span>{ words::COMES_BACK }</span>
                    }
                </p>
                <Exercise key={item.seed} kind={item.kind} seed={item.seed} {posed} {next} {on_answer} {on_next} />
            </section>
        };
    }
    let start = on_next.reform(|_| learner::update(start_unless_under_way));
    html! {
        <section class="lessons">
            <h1>{ record.test().map_or(words::TEST.to_owned(), words::result) }</h1>
            <p class="lead">{ record.test().map_or(words::TEST_ABOUT, words::result_note) }</p>
            { for record.test().map(|test| review(test, &record, course.as_deref())) }
            <div class="onward">
                <button type="button" class="button" onclick={start}>
                    { if record.test().is_some() { words::START_ANOTHER } else { words::START } }
                </button>
                <span class="soft">{ words::mistakes(record.mistakes().len()) }</span>
            </div>
        </section>
    }
}

/// Returns the index of the question to show. One that was answered in this tab stays until the learner continues.
fn shown_number(test: &Test, answer: Option<&PracticeAnswer>) -> Option<usize> {
    let is_answered_here =
        |item: &Item| answer.is_some_and(|answer| answer.is_submitted() && answer.is_for(item.kind, item.seed));
    test.items().iter().position(is_answered_here).or_else(|| test.next_number())
}

/// Records the answer to the question `shown`, unless the stored test lacks it or has an answer to it. Returns whether
/// the answer counts.
fn answer(record: &mut Record, shown: Item, is_correct: bool) -> bool {
    let unanswered = |item: &Item| *item == shown && item.right.is_none();
    let Some(number) = record.test().and_then(|test| test.items().iter().position(unanswered)) else { return false };
    record.answer_test(number, is_correct);
    true
}

fn start_unless_under_way(record: &mut Record) {
    if record.test().and_then(Test::next_number).is_none() {
        start_test(record, dom::random_seed());
    }
}

/// Renders the topics in which a finished test had mistakes, the weakest first, each with its lesson.
fn review(test: &Test, record: &Record, course: Option<&Course>) -> Html {
    let lessons: Vec<_> = course.into_iter().flat_map(Course::all_lessons).collect();
    let topic = |(rank, weakness): (usize, &Weakness)| {
        html! {
            <div>
                <dt>{ format!("{rank}. {}", weakness.topic.title) }</dt>
                <dd>{ words::weakness(weakness) }</dd>
                <dd class="aids">
                    if let Some(lesson) = weakness.lesson(lessons.iter().copied()) {
                        <Link class="link" to={Destination::Lesson(lesson.id.clone(), 0)}>
                            { words::lesson(&lesson.title) }
                        </Link>
                    }
                    <Link class="link" to={Destination::Practice(weakness.kind.id.to_owned(), None)}>
                        { words::PRACTISE }
                    </Link>
                </dd>
            </div>
        }
    };
    let weaknesses = ranked(test, record, &lessons);
    html! {
        if !weaknesses.is_empty() {
            <h2>{ words::TO_REVIEW }</h2><dl class="takeaways">{ for (1..).zip(&weaknesses).map(topic) }</dl>
        }
    }
}
