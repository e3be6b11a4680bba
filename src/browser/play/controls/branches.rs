//! The dialog for switching between the branches of a run. When the user rewinds and then intervenes, the run forks
//! into a new branch and keeps the old one.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::platform::context::AppContext;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::dialog::Dialog;
use consensus_presentation::timeline::clock::{BranchLine, Clock};
use consensus_presentation::timeline::words;
use yew::prelude::*;

// The dimensions of the tree, in pixels.
const ROW_HEIGHT: usize = 30;
const WIDTH: u32 = 200;
const MARGIN: u32 = 6;
const MIN_BRANCH_LENGTH: f64 = 2.0;

/// Renders the dialog. Each branch is a horizontal line on the time axis, starting where it forked from its parent.
pub(crate) fn branches(cx: &AppContext, clock: &Clock) -> Html {
    let end_time = clock.branches.iter().map(|line| line.until).max().unwrap_or(0).max(1);
    let x = |time: u64| f64::from(MARGIN) + f64::from(WIDTH - 2 * MARGIN) * time as f64 / end_time as f64;
    let y = |row: usize| (ROW_HEIGHT * row + ROW_HEIGHT / 2) as f64;
    let path = |(index, line): (usize, &BranchLine)| {
        let fork = line.left;
        let start_x = x(fork.map_or(0, |(_, time)| time));
        let end_x = x(line.until).max(start_x + MIN_BRANCH_LENGTH);
        let connector = match fork {
            Some((parent, _)) => format!("M{start_x:.1} {}V{}", y(parent), y(index)),
            None => String::new(),
        };
        let d = format!("{connector}M{start_x:.1} {}H{end_x:.1}", y(index));
        html! { <path class={classes!("branch", (index == clock.branch).then_some("now"))} {d} /> }
    };
    let label = |(index, line): (usize, &BranchLine)| {
        let onclick = cx.on_with(index, |cx, index| {
            Playback::of(cx).change(|player| player.switch(index));
            close_overlay(cx);
        });
        html! {
            <li>
                <button type="button" class="link" aria-current={(index == clock.branch).then_some("true")} {onclick}>
                    { words::branch(index, line) }
                </button>
            </li>
        }
    };
    let height = (ROW_HEIGHT * clock.branches.len()).to_string();
    html! {
        <Dialog key="branches" title={words::TREE}>
            <p class="soft">{ words::TREE_NOTE }</p>
            <div class="tree">
                <svg viewBox={format!("0 0 {WIDTH} {height}")} width={WIDTH.to_string()} {height}
                    preserveAspectRatio="none" aria-hidden="true">
                    { for clock.branches.iter().enumerate().map(path) }
                </svg>
                <ol>{ for clock.branches.iter().enumerate().map(label) }</ol>
            </div>
        </Dialog>
    }
}
