//! The list of the programming exercises.

use crate::actions::Actions;
use crate::components::file::OpenBytes;
use crate::components::link::card;
use crate::route::{Destination, Page};
use crate::workbench::catalogue::{CATALOGUE, Listed};
use crate::workbench::drafts::Work;
use crate::workbench::task::Task;
use crate::workbench::words;
use consensus_engine::scenario::bounds;
use consensus_presentation::internal::message_log;
use consensus_presentation::workbench::words::{ABOUT, WRITE};
use yew::prelude::*;

/// Returns the page.
pub fn page(actions: &Actions) -> Html {
    let exercise = |(number, Listed { id, title, summary, .. }): (usize, &Listed)| {
        let passed = if Work::of(id).pass.is_some() { words::PASSED } else { "" };
        card(Destination::Workbench(id.clone()).into(), &format!("{number}. {title}{passed}"), summary)
    };
    let open = actions.handler(|actions, bytes: Vec<u8>| {
        actions.report(Task::store(&bytes).map(|key| actions.go(Destination::Workbench(key))));
    });
    html! {
        <section class="lessons">
            <h1>{ WRITE }</h1>
            <p class="lead">{ ABOUT }</p>
            <ul class="ways">
                { for (1..).zip(&CATALOGUE.exercises).map(exercise) }
                { card(Destination::Workbench(String::new()).into(), words::NO_EXERCISE.0, words::NO_EXERCISE.1) }
                { card(Page::Logs.into(), message_log::words::OWN_RAFT, message_log::words::ABOUT) }
            </ul>
            <p class="foot">
                <OpenBytes label={words::OPEN_EXERCISE} accept=".json,application/json" most={bounds::FILE_BYTES} {open} />
            </p>
        </section>
    }
}
