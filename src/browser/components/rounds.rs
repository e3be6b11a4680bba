//! The rounds in which Ben-Or's protocol decides, over many seeds, as a table with bars.

use crate::checker::Rounds;
use consensus_presentation::check::words;
use yew::prelude::*;

/// Returns the table: a row for each round, and one for undecided runs.
pub fn table(rounds: &Rounds) -> Html {
    let counts = rounds.decided.iter().chain([&rounds.undecided]).flatten();
    let most = counts.copied().max().unwrap_or(0).max(1);
    let row = |name: String, counts: &[u32; 2]| {
        let cell = |count: &u32| {
            html! { <td>{ bar(f64::from(*count) / f64::from(most)) }<span>{ *count }</span></td> }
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

/// Returns a bar. `part`: its length, from 0 to 1.
fn bar(part: f64) -> Html {
    html! {
        <svg class="bar" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <rect width={part.to_string()} height="1" />
        </svg>
    }
}
