//! Dispatches to the protocol-specific visualisation (`Picture`) of the nodes' rows. Each has column headings, content
//! beside every node, and notes below. Logs and deliveries are rendered by the rows themselves.

use super::{ballots, known_values, votes};
use consensus_protocols::protocol::NodeId;
use consensus_views::protocols::picture::Picture;
use yew::prelude::*;

/// Renders the headings above the rows.
pub(super) fn headings(picture: &Picture) -> Html {
    match picture {
        Picture::Lists | Picture::Orders(_) => html! {},
        Picture::Attempts(attempts) => ballots::headings(attempts),
        Picture::Knowledge(knowledge) => known_values::headings(knowledge),
        Picture::Votes(votes) => votes::headings(votes),
    }
}

/// Renders the notes below the rows.
pub(super) fn notes(picture: &Picture) -> Html {
    match picture {
        Picture::Lists | Picture::Orders(_) => html! {},
        Picture::Knowledge(knowledge) => known_values::notes(knowledge),
        Picture::Attempts(attempts) => ballots::notes(attempts),
        Picture::Votes(votes) => votes::notes(votes),
    }
}

/// Renders the content of one node's row.
pub(super) fn node_row(picture: &Picture, node: NodeId) -> Html {
    match picture {
        Picture::Lists | Picture::Orders(_) => html! {},
        Picture::Attempts(attempts) => ballots::node_row(attempts, node),
        Picture::Knowledge(knowledge) => known_values::node_row(knowledge, node),
        Picture::Votes(votes) => votes::node_row(votes, node),
    }
}
