//! The events in words: the accessible equivalent of the canvases. Only the visible part of a long list is rendered,
//! between two empty drawings that are as tall as the rest.

use crate::dom;
use crate::playback::Playback;
use consensus_presentation::details::words;
use consensus_presentation::english::seconds;
use consensus_presentation::events::{Log, LogLine};
use gloo::utils::document;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row, pixels.
const ROW: u32 = 24;
/// The largest height of the list, pixels. Browsers allow little more; in a longer list one pixel stands for several rows.
const LARGEST_HEIGHT: u32 = 12_000_000;

/// Returns the number of rows that scroll by for each height of a row.
fn scale(rows: u32) -> u32 {
    rows / (LARGEST_HEIGHT / ROW) + 1
}

/// Returns the list.
pub fn list(playback: &Playback, log: &Log) -> Html {
    let line = |line: &LogLine| {
        let (number, playback) = (line.number, playback.clone());
        let now = number + 1 == log.cursor;
        let class = classes!(now.then_some("now"), (number >= log.cursor).then_some("to-come"));
        html! {
            <li key={number} {class}>
                <button type="button" aria-current={now.then_some("step")} title={line.text.clone()}
                    onclick={move |_| playback.seek(number + 1)}>
                    <span class="number">{ number }</span>
                    <span class="number">{ seconds(line.at) }</span>
                    <span>{ &line.text }</span>
                </button>
            </li>
        }
    };
    let space = |rows: u32| {
        let height = (rows / scale(log.rows) * ROW).to_string();
        html! { <li class="space" aria-hidden="true"><svg width="1" {height} /></li> }
    };
    let after = log.rows.saturating_sub(log.first + log.lines.len() as u32);
    html! {
        <>
            if log.rows == 0 && log.searched.is_none() {
                <p class="soft">{ words::NO_EVENTS }</p>
            }
            <ol class="log">
                { space(log.first) }
                { for log.lines.iter().map(line) }
                { space(after) }
            </ol>
        </>
    }
}

/// Returns the search above the list.
pub fn search(playback: &Playback, log: &Log) -> Html {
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
pub fn first_visible_row(body: &Element, rows: u32) -> u32 {
    (body.scroll_top().max(0) as u32 / ROW).saturating_mul(scale(rows))
}

/// Scrolls the list so that the present event is visible. Nothing else on the page scrolls. While the run plays, the list stays
/// where it is if the visitor has scrolled away: then the row of the last view, `before`, is not visible either.
pub fn scroll_to_present(log: &Log, before: Option<u32>, playing: bool) {
    let (Some(present), Some(body)) = (log.present, document().get_element_by_id("details-body")) else { return };
    let (first, visible) = (first_visible_row(&body, log.rows), body.client_height().max(0) as u32 / ROW);
    let hidden = |row: u32, margin: u32| row < first || row + margin >= first + visible;
    let reads = playing && before.is_some_and(|row| hidden(row, 0));
    if visible > 2 && hidden(present, 2) && !reads {
        let top = present.saturating_sub(visible * 3 / 5) / scale(log.rows) * ROW;
        body.set_scroll_top(top as i32);
    }
}
