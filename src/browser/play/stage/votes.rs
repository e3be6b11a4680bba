//! Visualises Ben-Or's randomised consensus as a table with a row per node and a column per round. Each cell shows the
//! node's vote and how the node chose its next one.

use crate::browser::widgets::symbols::{decision, value};
use consensus_protocols::protocol::NodeId;
use consensus_views::protocols::ben_or::votes::{Reason, Vote, Votes};
use consensus_views::protocols::ben_or::words;
use consensus_views::protocols::words::DECIDES;
use yew::prelude::*;

/// Renders the column headings, with each round's tally of votes.
pub(super) fn headings(votes: &Votes) -> Html {
    let heading = |(round, tally): &(u64, [usize; 2])| {
        html! {
            <div class="attempt" key={*round}>
                <p><b>{ words::vote(*round) }</b><span class="soft">{ words::tally(*tally) }</span></p>
            </div>
        }
    };
    html! {
        <div class="lane headings">
            <div class="attempts votes heads">
                { for votes.rounds.iter().map(heading) }
                <div class="decision"><b>{ DECIDES }</b></div>
            </div>
        </div>
    }
}

/// Renders a node's row: its vote in each round, and its decision.
pub(super) fn node_row(votes: &Votes, node: NodeId) -> Html {
    let node_votes = &votes.votes[node.index()];
    let cell = |(column, vote): (usize, &Option<Vote>)| {
        let reason = vote.as_ref().and_then(|vote| vote.next);
        let next_value = vote.as_ref().and_then(|vote| vote.becomes.as_ref()).map_or("", |value| &*value.text);
        html! {
            <div class="attempt vote" key={votes.rounds[column].0}>
                if let Some(vote) = vote {
                    { value(&vote.value, "confirmed") }
                }
                { match reason {
                    Some(Reason::Coin) => html! {
                        <span class="next">
                            <span class="hidden">{ words::COIN }</span><i class="coin">{ next_value }</i>
                        </span>
                    },
                    Some(Reason::Majority) => html! {
                        <span class="next"><span>{ words::hears(next_value) }</span></span>
                    },
                    Some(Reason::Joined) => html! {
                        <span class="next"><span>{ words::COPIES }{ next_value }</span></span>
                    },
                    None => html! {},
                } }
            </div>
        }
    };
    html! {
        <div class="attempts votes">
            { for node_votes.iter().enumerate().map(cell) }
            { decision(&votes.decisions[node.index()]) }
        </div>
    }
}

/// Renders the legend for the coin symbol, if any node has tossed a coin.
pub(super) fn notes(votes: &Votes) -> Html {
    html! {
        <div class="lane notes">
            if votes.coins > 0 {
                <p class="legend">
                    <i class="coin">{ "0" }</i>{ " " }<i class="coin">{ "1" }</i>{ " " }{ words::COIN_NOTE }
                </p>
            }
        </div>
    }
}
