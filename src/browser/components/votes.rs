//! Ben-Or: a column for each round with the vote of each node, and what leads to its next one.

use super::symbols::{decision, value};
use consensus_engine::protocol::NodeId;
use consensus_presentation::protocols::ben_or::votes::{Reason, Vote, Votes};
use consensus_presentation::protocols::ben_or::words;
use consensus_presentation::protocols::words::DECIDES;
use yew::prelude::*;

/// How the votes of each round are divided.
pub fn headings(votes: &Votes) -> Html {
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

/// The votes of a node.
pub fn beside(votes: &Votes, node: NodeId) -> Html {
    let own = &votes.votes[node.index()];
    let vote = |(i, vote): (usize, &Option<Vote>)| {
        let next = vote.as_ref().and_then(|vote| vote.next);
        let after = vote.as_ref().and_then(|vote| vote.becomes.as_ref()).map_or("", |value| &*value.text);
        html! {
            <div class="attempt vote" key={votes.rounds[i].0}>
                if let Some(vote) = vote {
                    { value(&vote.value, "confirmed") }
                }
                { match next {
                    Some(Reason::Coin) => html! {
                        <span class="next"><span class="hidden">{ words::COIN }</span><i class="coin">{ after }</i></span>
                    },
                    Some(Reason::Majority) => html! { <span class="next"><span>{ words::hears(after) }</span></span> },
                    Some(Reason::Joined) => html! { <span class="next"><span>{ words::COPIES }{ after }</span></span> },
                    None => html! {},
                } }
            </div>
        }
    };
    html! {
        <div class="attempts votes">
            { for own.iter().enumerate().map(vote) }
            { decision(&votes.decisions[node.index()]) }
        </div>
    }
}

/// What the circle means.
pub fn notes(votes: &Votes) -> Html {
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
