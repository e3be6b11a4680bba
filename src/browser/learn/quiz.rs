//! The *Test me* page: a quiz of ten questions on mixed topics, followed by the topics that the learner should review.

use super::practice::Exercise;
use crate::browser::library::courses::Course;
use crate::browser::library::learner;
use crate::browser::platform::dom;
use crate::browser::platform::storage::use_storage;
use crate::browser::widgets::link::Link;
use crate::route::Destination;
use consensus_presentation::record::internal::{posed, ranked, start_test};
use consensus_presentation::record::{Record, Test, Weakness, words};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct TestMeProps {
    pub course: Option<Rc<Course>>,
}

/// Renders the current question, or else the start or result page. An unfinished test resumes at its first unanswered
/// question.
#[component]
pub fn TestMe(TestMeProps { course }: &TestMeProps) -> Html {
    use_storage();
    let record = learner::record();
    // Kept apart from the record, so that an answered question and its explanation stay until the learner continues.
    let question_number = use_state(|| record.test().and_then(Test::next_number));
    let current = record.test().zip(*question_number);
    let item = current.and_then(|(test, number)| test.items().get(number));
    let posed = use_memo(item.map(|item| (item.kind, item.seed)), |_| posed(item?).map(Rc::new));
    let on_next = {
        let question_number = question_number.setter();
        Callback::from(move |()| {
            question_number.set(learner::record().test().and_then(Test::next_number));
            dom::scroll_to_top();
        })
    };
    if let Some((test, number)) = current
        && let Some(item) = item
        && let Some(posed) = (*posed).clone()
    {
        let on_answer =
            Callback::from(move |is_correct| learner::update(|record| record.answer_test(number, is_correct)));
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
                <Exercise key={number} {posed} {next} {on_answer} {on_next} />
            </section>
        };
    }
    let start = on_next.reform(|_| learner::update(|record| start_test(record, dom::random_seed())));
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
