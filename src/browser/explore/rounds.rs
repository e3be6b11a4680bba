//! A histogram of the round in which Ben-Or's protocol decides, over runs with many seeds.

use crate::browser::platform::checker::Rounds;
use consensus_presentation::check::words;
use yew::prelude::*;

/// Renders the table: a row for each round, and one for undecided runs.
pub(super) fn table(rounds: &Rounds) -> Html {
    let counts = rounds.decided.iter().chain([&rounds.undecided]).flatten();
    let max_count = counts.copied().max().unwrap_or(0).max(1);
    let row = |name: String, counts: &[u32; 2]| {
        let cell = |count: &u32| {
            html! { <td>{ bar(f64::from(*count) / f64::from(max_count)) }<span>{ *count }</span></td> }
        };
        html! { <tr><th scope="row">{ name }</th>{ for counts.iter().map(cell) }</tr> }
    };
    html! {
        <table class="rounds">
            <caption>{ words::rounds(rounds.seeds) }</caption>
            <thead>
                <tr>{ for words::ROUNDS_COLUMNS.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }</tr>
            </thead>
            <tbody>
                { for rounds.decided.iter().enumerate().map(|(i, counts)| row((i + 1).to_string(), counts)) }
                if rounds.undecided != [0, 0] {
                    { row(words::NOT_DECIDED.to_owned(), &rounds.undecided) }
                }
            </tbody>
        </table>
    }
}

/// Draws a bar that fills `fraction` (0 to 1) of the available width.
fn bar(fraction: f64) -> Html {
    html! {
        <svg class="bar" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <rect width={fraction.to_string()} height="1" />
        </svg>
    }
}
