//! The tree of branches. An intervention in the past begins a new branch, and the old one stays.

use super::dialog::Dialog;
use crate::actions::Actions;
use consensus_presentation::timeline::clock::{BranchLine, Clock};
use consensus_presentation::timeline::words;
use yew::prelude::*;

/// The height of a line, and the width of the drawing.
const LINE_HEIGHT: usize = 30;
const WIDTH: u32 = 200;

/// Returns the dialog: a line for each branch, drawn along the run's time from where it left its parent.
pub fn branches(actions: &Actions, clock: &Clock) -> Html {
    let longest = clock.branches.iter().map(|line| line.until).max().unwrap_or(0).max(1);
    let x = |at: u64| 6.0 + f64::from(WIDTH - 12) * at as f64 / longest as f64;
    let y = |place: usize| (LINE_HEIGHT * place + LINE_HEIGHT / 2) as f64;
    let path = |(i, line): (usize, &BranchLine)| {
        let from = line.left.map_or(0, |(_, at)| at);
        let stem = line.left.map_or_else(String::new, |(parent, at)| format!("M{:.1} {}V{}", x(at), y(parent), y(i)));
        let d = format!("{stem}M{:.1} {}H{:.1}", x(from), y(i), x(line.until).max(x(from) + 2.0));
        html! { <path class={classes!("branch", (i == clock.branch).then_some("now"))} {d} /> }
    };
    let label = |(i, line): (usize, &BranchLine)| {
        let onclick = actions.on_with(i, |actions, i| {
            actions.playback.change(|player| player.switch(i));
            actions.close();
        });
        html! {
            <li>
                <button type="button" class="link" aria-current={(i == clock.branch).then_some("true")} {onclick}>
                    { words::branch(i, line) }
                </button>
            </li>
        }
    };
    let height = (LINE_HEIGHT * clock.branches.len()).to_string();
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
