//! The table of Paxos ballots beside the nodes. Each ballot (an [`Attempt`]) has a column, which shows what each
//! acceptor promised and accepted. A *folded* column replaces several ballots with their count.
//!
//! A proposer has the value that it `wanted`, and the value that it `proposes` once a quorum has promised. They differ
//! if a promise reports a value that the acceptor `had` already accepted. An acceptor is `too_late` for a ballot once
//! it has promised a higher one. The table shows promises only in its `detailed` layout, for a few ballots.

use crate::browser::widgets::symbols::{Mark, mark, quorum_dots, value};
use consensus_protocols::protocol::NodeId;
use consensus_stage::layout::Sizes;
use consensus_views::english;
use consensus_views::protocols::paxos::attempts::{
    Acceptor, Attempt, Attempts, COLUMNS_PER_BALLOT, Column, is_last_with_decision, shows_decision,
};
use consensus_views::protocols::paxos::words;
use yew::prelude::*;

/// Returns the stage's CSS classes. Narrow columns are `stacked`, with each promise above its acceptance. `crowded`
/// ones have no space for words either.
pub(super) fn classes(attempts: &Attempts, sizes: &Sizes) -> Classes {
    let count = attempts.count as u64;
    let is_stacked = attempts.detailed && (sizes.compact || count * COLUMNS_PER_BALLOT > sizes.columns + 1);
    let is_crowded = is_stacked && 2 * count > sizes.columns + 1;
    classes!("of-ballots", is_stacked.then_some("stacked"), is_crowded.then_some("crowded"))
}

/// Renders one row of the table, calling `ballot_cell` or `folded_cell` for each column.
fn columns(
    attempts: &Attempts,
    class: &'static str,
    ballot_cell: impl Fn(&Attempt) -> Html,
    folded_cell: impl Fn(usize) -> Html,
) -> Html {
    let size = if attempts.detailed { "detailed" } else { "brief" };
    let column = |column: &Column| match column {
        Column::Attempt(attempt) => html! { <div class="attempt" key={attempt.ballot}>{ ballot_cell(attempt) }</div> },
        Column::Folded(count) => html! { <div class="attempt folded" key="folded">{ folded_cell(*count) }</div> },
    };
    html! { <div class={classes!("attempts", size, class)}>{ for attempts.columns.iter().map(column) }</div> }
}

/// Renders the header row: each ballot's number, proposer and proposed value.
pub(super) fn headings(attempts: &Attempts) -> Html {
    let detailed = |attempt: &Attempt| {
        let proposer = html! { <span class="proposer">{ attempt.proposer.to_string() }</span> };
        let verb = |verb: &'static str| html! { <span class="verb">{ " " }{ verb }</span> };
        let proposal = match (&attempt.wanted, &attempt.proposes) {
            (Some(wanted), Some(proposes)) if attempt.adopted_other_value() => html! {
                <>
                    { proposer }{ verb(words::WANTED) }{ " " }<s>{ value(wanted, "confirmed") }</s>
                    { verb(words::BUT_PROPOSES) }{ " " }{ value(proposes, "confirmed") }
                </>
            },
            (_, Some(proposes)) => html! {
                <>{ proposer }{ verb(words::PROPOSES) }{ " " }{ value(proposes, "confirmed") }</>
            },
            (Some(wanted), None) => {
                html! { <>{ proposer }{ verb(words::WANTS) }{ " " }{ value(wanted, "waiting") }</> }
            }
            (None, None) => proposer,
        };
        html! {
            <>
                <p><b>{ words::title(attempt) }</b><span>{ proposal }</span></p>
                <p class="parts"><span>{ words::PROMISED }</span><span>{ words::ACCEPTED }</span></p>
            </>
        }
    };
    let brief = |attempt: &Attempt| {
        html! { <p><b>{ attempt.ballot }</b><span class="soft">{ attempt.proposer.to_string() }</span></p> }
    };
    let heading = |attempt: &Attempt| if attempts.detailed { detailed(attempt) } else { brief(attempt) };
    html! {
        <div class="lane headings">
            if !attempts.detailed {
                <p class="role soft">{ words::ATTEMPT }<br />{ words::BY }</p>
            }
            { columns(attempts, "heads", heading, |_| html! {}) }
        </div>
    }
}

/// Renders the row beside `node`: what it has promised and accepted in each ballot.
pub(super) fn node_row(attempts: &Attempts, node: NodeId) -> Html {
    let cell = |attempt: &Attempt| {
        let acceptor = &attempt.acceptors[node.index()];
        // A frame surrounds the quorum that chose the value. `first` and `last` mark its top and bottom rows.
        let frame =
            acceptor.frame.map(|(first, last)| classes!("frame", first.then_some("first"), last.then_some("last")));
        html! {
            <>
                if attempts.detailed {
                    <span class="joined">
                        if acceptor.promised {
                            { mark(Mark::Yes) }<span class="hidden">{ words::PROMISED }{ ", " }</span>
                            <span class={classes!("has", acceptor.had.is_some().then_some("something"))}>
                                { words::has(acceptor) }
                            </span>
                            { reported_value(acceptor) }
                        }
                    </span>
                }
                <span class={classes!("accept", frame)}>{ acceptance_cell(node, attempt, attempts) }</span>
            </>
        }
    };
    // A folded column shows its label only once, in the middle row.
    let node_count = attempts.wants.len();
    let is_middle_row = node.index() == node_count / 2;
    let folded = |count: usize| {
        let [times, again] = words::AGAIN;
        html! { if is_middle_row { <p><b>{ english::thousands(count) }</b>{ times }<br />{ again }</p> } }
    };
    columns(attempts, "", cell, folded)
}

/// Renders the short form of a promise for a stacked column: the value that it reports, if any.
fn reported_value(acceptor: &Acceptor) -> Html {
    html! {
        <span class="reported" aria-hidden="true">
            if let Some((value, _)) = &acceptor.had {
                <span class="verb">{ words::HAD }{ " " }</span><b>{ value.text.to_string() }</b>
            } else {
                <span class="verb">{ words::PROMISED }</span>
            }
        </span>
    }
}

/// Renders the value that `node` accepted in a ballot, or the reason why it accepted none.
fn acceptance_cell(node: NodeId, attempt: &Attempt, attempts: &Attempts) -> Html {
    let acceptor = &attempt.acceptors[node.index()];
    let decided = shows_decision(acceptor, attempt, attempts);
    let detailed = attempts.detailed;
    // The class `unheard` marks a value that is chosen, although this node does not know that yet.
    let undecided_style = if attempt.chosen { "unheard" } else { "waiting" };
    let style = if decided { "confirmed" } else { undecided_style };
    match (&acceptor.accepted, &attempt.proposes) {
        (Some(accepted), _) => value(accepted, style),
        // The node learned the decision without accepting the value in this ballot.
        (None, Some(_)) if is_last_with_decision(node, attempt, attempts) => {
            html! { <span class="soft">{ words::LEARNED }</span> }
        }
        _ if acceptor.too_late && (acceptor.promised || !detailed) => html! {
            <>{ mark(Mark::No) }<span class="hidden">{ words::TOO_LATE }</span></>
        },
        _ if acceptor.missed_accept => html! { <span class="soft">{ words::MISSED }</span> },
        _ if !detailed => html! { <span class="soft">{ words::OPEN }</span> },
        _ => html! {},
    }
}

/// Renders the footer: the outcome of each ballot, and the legend.
pub(super) fn notes(attempts: &Attempts) -> Html {
    let wanted = attempts.wants.iter().enumerate().filter_map(|(index, label)| {
        let label = label.as_ref()?;
        let node = NodeId(index as u8);
        Some(html! { <span>{ node.to_string() }{ " " }{ words::WANTS }{ " " }{ value(label, "confirmed") }</span> })
    });
    // In the detailed layout, the outcome of a ballot without a proposal already explains the mark.
    let needs_preemption_legend =
        attempts.shown().any(|attempt| is_preempted(attempt) && (!attempts.detailed || attempt.proposes.is_some()));
    html! {
        <div class="lane notes">
            { columns(attempts, "", |attempt| outcome(attempt, attempts), |_| html! {}) }
            <p class="legend of-cells">
                { mark(Mark::Yes) }{ words::PROMISED }<i class={classes!("value", attempts.chosen().is_none().then_some("waiting"))}></i>{ words::ACCEPTED }
                if attempts.shown().any(is_preempted) {
                    { mark(Mark::No) }{ words::TOO_LATE }
                }
            </p>
            // The compact layout has no space for the proposers' initial values beside the nodes.
            <p class="wanted">if !attempts.detailed { { for wanted } }</p>
            if needs_preemption_legend {
                <p class="legend of-refusals">{ mark(Mark::No) }{ words::TOO_LATE }</p>
            }
            if let Some(label) = attempts.one_accepted() && !attempts.detailed {
                <p class="legend">{ value(label, "waiting") }{ words::one_acceptance(attempts.need) }</p>
            }
            if attempts.changes_value() && !attempts.detailed {
                <p class="legend">{ words::another_value(attempts.need) }</p>
            }
        </div>
    }
}

/// Renders the outcome of a ballot, which only the detailed layout shows.
fn outcome(attempt: &Attempt, attempts: &Attempts) -> Html {
    if !attempts.detailed {
        return html! {};
    }
    // Stacked columns have space for one outcome.
    let is_main = attempts.chosen().or(attempts.shown().last()).is_some_and(|main| main.ballot == attempt.ballot);
    let class = is_main.then_some("main");
    if attempt.proposes.is_none() {
        return html! { if is_preempted(attempt) { <p {class}>{ mark(Mark::No) }{ words::too_late(attempt) }</p> } };
    }
    let (title, description) = words::outcome(attempt, attempts);
    html! {
        <p {class}>
            if !title.is_empty() {
                <b>{ title }</b>
            }
            { quorum_dots(attempt.accepted, attempts.need.max(attempt.accepted)) }{ description }
        </p>
    }
}

/// Returns whether an acceptor promised this ballot and then a higher one.
fn is_preempted(attempt: &Attempt) -> bool {
    attempt.acceptors.iter().any(|acceptor| acceptor.too_late && acceptor.promised)
}
