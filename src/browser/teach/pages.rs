//! The pages of the *Teach* section: ready-made lecture plans, the lecturer's own material, and marking.

mod plans;

pub use plans::Plans;

use super::draft_list;
use crate::browser::library::courses::{self, Course};
use crate::browser::navigation::sections::words;
use crate::browser::platform::{address, dom};
use crate::browser::play::actions::run::Actions;
use crate::browser::widgets::file::open_button;
use crate::browser::widgets::link::Link;
use crate::route::Page;
use consensus_presentation::collection::Part;
use consensus_presentation::internal::position;
use consensus_presentation::{authoring, marks, outline};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the page that lists the lecturer's drafts and offers to create one.
pub fn material(actions: &Actions, course: Option<&Course>) -> Html {
    let new_course = actions.on(|actions| actions.open_draft(outline::new_course()));
    let built_in_course = if courses::is_custom() { None } else { course };
    html! {
        <section class="lessons drafts">
            <h1>{ words::MATERIAL }</h1>
            <p class="lead">{ words::MATERIAL_NOTE }</p>
            <p class="onward">
                <button type="button" class="button" id="make" onclick={actions.on(Actions::begin_authoring)}>
                    { words::MAKE }
                </button>
                <button type="button" class="button second" onclick={new_course}>{ outline::words::START }</button>
                <Link class="link" to={Page::POSITION}>{ position::words::CHECK_QUESTION }</Link>
            </p>
            { copy_form(actions, built_in_course) }
            { draft_list::list(actions) }
        </section>
    }
}

/// Renders the form that copies a course, lesson or challenge into a new draft. Each option's value is a file's URL.
fn copy_form(actions: &Actions, built_in_course: Option<&Course>) -> Html {
    let onsubmit = actions.handler(|actions, event: SubmitEvent| {
        event.prevent_default();
        let address = dom::find::<HtmlSelectElement>("#original").map(|menu| menu.value()).unwrap_or_default();
        actions.spawn(async move |actions| actions.edit_copy(&address).await);
    });
    let option = |value: String, text: &str| html! { <option {value} selected=false>{ text }</option> };
    let lessons = built_in_course.into_iter().flat_map(Course::all_lessons);
    let lesson_options = lessons.map(|lesson| option(format!("lessons/{}.json", lesson.id), &lesson.title));
    let challenges = built_in_course.into_iter().flat_map(Course::listed_challenges);
    let challenge_options = challenges.filter(|challenge| !challenge.handout).map(|challenge| {
        let label = format!("{} ({})", challenge.title, challenge.scenario.protocol.title);
        option(format!("challenges/{}.json", challenge.id), &label)
    });
    html! {
        <form class="takeover" {onsubmit}>
            <select id="original" aria-label={words::START_FROM} required=true>
                <option value="" selected=true>{ words::START_FROM }</option>
                { for address::course().map(|address| option(address, words::THIS_COURSE)) }
                { option(courses::SHIPPED.to_owned(), words::SHIPPED_COURSE) }
                <optgroup label={outline::words::heading(Part::Lesson)}>
                    { for lesson_options }
                </optgroup>
                <optgroup label={outline::words::heading(Part::Challenge)}>{ for challenge_options }</optgroup>
            </select>
            <button type="submit" class="tool">{ authoring::challenge::words::COPY }</button>
        </form>
    }
}

/// Renders the page on which the lecturer opens a table of students' answers for marking.
pub fn marking(actions: &Actions) -> Html {
    html! {
        <section class="lessons">
            <h1>{ words::MARKING }</h1>
            <p class="lead">{ words::MARKING_NOTE }</p>
            <p class="onward">{ open_button(actions, "button") }</p>
            <p>{ marks::words::MOODLE }</p>
        </section>
    }
}
