//! Re-exports the view models of `consensus_presentation` under the paths of earlier releases, for compatibility.

pub use consensus_figures::spacetime::leaderless::leaderless;
pub use consensus_narration::details::Details;
pub use consensus_player::player::status::PlaybackStatus;
pub use consensus_player::view::{View, ViewCache, ViewOptions};
pub use consensus_views::english::seconds;
pub use consensus_views::state::elections::elections;

pub mod cluster {
    pub use consensus_views::state::cluster::*;

    /// Returns whether `role`, as named in the protocol's paper, means that the node is in a leader election.
    pub fn asks(role: &str) -> bool {
        matches!(role, "candidate" | "pre-candidate" | "proposer" | "LOOKING" | "view-change")
    }
}

moved_modules! {
    attempts => consensus_views::protocols::paxos::attempts,
    clients => consensus_player::clients,
    clock => consensus_player::timeline::clock,
    colour => consensus_views::colour,
    compare => consensus_player::compare,
    delays => consensus_views::setup::delays,
    event_detail => consensus_narration::events::detail,
    flights => consensus_views::state::flights,
    headline => consensus_narration::headline,
    history => consensus_figures::spacetime,
    knowledge => consensus_views::protocols::floodset::known_values,
    log => consensus_narration::events,
    logs => consensus_views::protocols::logs,
    messages => consensus_narration::details::messages,
    moment => consensus_presentation::scenarios::moment,
    node => consensus_narration::details::node,
    orders => consensus_views::protocols::broadcast::orders,
    past => consensus_views::protocols::past,
    perspective => consensus_views::perspective,
    picture => consensus_views::protocols::picture,
    properties => consensus_narration::details::properties,
    rounds => consensus_figures::spacetime::rounds,
    story => consensus_player::timeline::curve,
    thumbnail => consensus_presentation::scenarios::thumbnail,
    violation => consensus_views::state::violation,
    votes => consensus_views::protocols::ben_or::votes,
}
