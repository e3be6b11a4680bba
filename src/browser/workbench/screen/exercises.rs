//! The page that lists the exercises in which users implement a protocol in JavaScript.

use crate::browser::library::exercises::{CATALOGUE, CatalogueEntry};
use crate::browser::library::saved_code::Work;
use crate::browser::navigation::actions::report_error;
use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::AppContext;
use crate::browser::widgets::file::OpenBytes;
use crate::browser::widgets::link::card;
use crate::browser::workbench::task::Task;
use crate::browser::workbench::words;
use crate::route::{Destination, Page};
use consensus_audit::message_log;
use consensus_simulation::scenario::bounds;
use consensus_workbench::words::{ABOUT, WRITE};
use yew::prelude::*;

/// Renders a card for each exercise, cards for free coding and for auditing a log, and a button to open an exercise
/// file.
pub(crate) fn page(cx: &AppContext) -> Html {
    let exercise_card = |(number, CatalogueEntry { id, title, summary, .. }): (usize, &CatalogueEntry)| {
        let passed_suffix = if Work::of(id).pass.is_some() { words::PASSED } else { "" };
        card(Destination::Workbench(id.clone()).into(), &format!("{number}. {title}{passed_suffix}"), summary)
    };
    let open = cx.handler(|cx, bytes: Vec<u8>| {
        report_error(cx, Task::store(&bytes).map(|key| navigate(cx, Destination::Workbench(key))));
    });
    let (free_coding_title, free_coding_summary) = words::NO_EXERCISE;
    html! {
        <section class="lessons">
            <h1>{ WRITE }</h1>
            <p class="lead">{ ABOUT }</p>
            <ul class="ways">
                { for (1..).zip(&CATALOGUE.exercises).map(exercise_card) }
                { card(Destination::Workbench(String::new()).into(), free_coding_title, free_coding_summary) }
                { card(Page::Logs.into(), message_log::words::OWN_RAFT, message_log::words::ABOUT) }
            </ul>
            <p class="foot">
                <OpenBytes label={words::OPEN_EXERCISE} accept=".json,application/json" max_bytes={bounds::FILE_BYTES}
                    {open} />
            </p>
        </section>
    }
}
