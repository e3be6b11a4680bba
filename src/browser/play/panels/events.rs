//! The event log as a text list, which is the accessible alternative to the canvas drawings. The list is virtualised:
//! only the visible rows are rendered, between two spacers that are as tall as the omitted rows.

use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use consensus_narration::details::words;
use consensus_narration::events::{Log, LogLine};
use consensus_views::english::seconds;
use gloo::utils::document;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row, pixels.
const ROW_HEIGHT: u32 = 24;
/// The maximum height of the list in pixels, a little below the browsers' limit. Longer lists scroll faster instead.
const MAX_LIST_HEIGHT: u32 = 12_000_000;

/// The list scrolls when the current event is within this many rows of the bottom edge.
const SCROLL_MARGIN_ROWS: u32 = 2;

/// Returns how many rows the list advances per [`ROW_HEIGHT`] scrolled: 1, unless it would exceed the maximum height.
fn scroll_scale(rows: u32) -> u32 {
    rows / (MAX_LIST_HEIGHT / ROW_HEIGHT) + 1
}

/// Renders the visible events. A click on one moves the run to just after that event.
pub(super) fn list(playback: &Playback, log: &Log) -> Html {
    let line = |line: &LogLine| {
        let (number, playback) = (line.number, playback.clone());
        let is_current = number + 1 == log.cursor;
        let class = classes!(is_current.then_some("now"), (number >= log.cursor).then_some("to-come"));
        html! {
            <li key={number} {class}>
                <button type="button" aria-current={is_current.then_some("step")} title={line.text.clone()}
                    onclick={move |_| playback.seek(number + 1)}>
                    <span class="number">{ number }</span>
                    <span class="number">{ seconds(line.at) }</span>
                    <span>{ &line.text }</span>
                </button>
            </li>
        }
    };
    let spacer = |rows: u32| {
        let height = (rows / scroll_scale(log.rows) * ROW_HEIGHT).to_string();
        html! { <li class="space" aria-hidden="true"><svg width="1" {height} /></li> }
    };
    let rows_below = log.rows.saturating_sub(log.first + log.lines.len() as u32);
    html! {
        <>
            if log.rows == 0 && log.searched.is_none() {
                <p class="soft">{ words::NO_EVENTS }</p>
            }
            <ol class="log">
                { spacer(log.first) }
                { for log.lines.iter().map(line) }
                { spacer(rows_below) }
            </ol>
        </>
    }
}

/// Renders the search box and the number of matches.
pub(super) fn search(playback: &Playback, log: &Log) -> Html {
    let playback = playback.clone();
    let oninput = move |event: InputEvent| playback.change(|player| player.search(&dom::value(&event)));
    html! {
        <div class="find">
            <input id="find" type="search" aria-label={words::FIND} placeholder={words::FIND} {oninput} />
            if let Some(searched) = log.searched {
                <span class="soft">{ words::found(log.rows, searched) }</span>
            }
        </div>
    }
}

/// Returns the first row that is visible in the list's scrolling element.
pub(super) fn first_visible_row(body: &Element, rows: u32) -> u32 {
    (body.scroll_top().max(0) as u32 / ROW_HEIGHT).saturating_mul(scroll_scale(rows))
}

/// Scrolls the list, but not the page, to the current event. During playback, does nothing if the user has scrolled
/// away, that is, if the previously current row is also out of view.
pub(super) fn scroll_to_present(log: &Log, previous_row: Option<u32>, playing: bool) {
    let Some(current_row) = log.present else { return };
    let Some(body) = document().get_element_by_id("details-body") else { return };
    let first_row = first_visible_row(&body, log.rows);
    let visible_rows = body.client_height().max(0) as u32 / ROW_HEIGHT;
    let is_hidden = |row: u32, margin: u32| row < first_row || row + margin >= first_row + visible_rows;
    let has_scrolled_away = playing && previous_row.is_some_and(|row| is_hidden(row, 0));
    if visible_rows > SCROLL_MARGIN_ROWS && is_hidden(current_row, SCROLL_MARGIN_ROWS) && !has_scrolled_away {
        // Put the current row a little below the middle.
        let rows_above = visible_rows * 3 / 5;
        let top = current_row.saturating_sub(rows_above) / scroll_scale(log.rows) * ROW_HEIGHT;
        body.set_scroll_top(top as i32);
    }
}
