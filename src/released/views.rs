//! Re-exports the view models of `consensus_presentation` under the paths of earlier releases, for compatibility.

pub use consensus_presentation::details::Details;
pub use consensus_presentation::english::seconds;
pub use consensus_presentation::player::status::PlaybackStatus;
pub use consensus_presentation::spacetime::leaderless::leaderless;
pub use consensus_presentation::stage::elections::elections;
pub use consensus_presentation::view::{View, ViewCache, ViewOptions};

pub mod cluster {
    pub use consensus_presentation::stage::cluster::*;

    /// Returns whether `role`, as named in the protocol's paper, means that the node is in a leader election.
    pub fn asks(role: &str) -> bool {
        matches!(role, "candidate" | "pre-candidate" | "proposer" | "LOOKING" | "view-change")
    }
}

moved_modules! {
    attempts => consensus_presentation::protocols::paxos::attempts,
    clients => consensus_presentation::clients,
    clock => consensus_presentation::timeline::clock,
    colour => consensus_presentation::colour,
    compare => consensus_presentation::compare,
    delays => consensus_presentation::setup::delays,
    event_detail => consensus_presentation::events::detail,
    flights => consensus_presentation::stage::flights,
    headline => consensus_presentation::headline,
    history => consensus_presentation::spacetime,
    knowledge => consensus_presentation::protocols::floodset::known_values,
    log => consensus_presentation::events,
    logs => consensus_presentation::stage::logs,
    messages => consensus_presentation::details::messages,
    moment => consensus_presentation::scenarios::moment,
    node => consensus_presentation::details::node,
    orders => consensus_presentation::protocols::broadcast::orders,
    past => consensus_presentation::protocols::past,
    perspective => consensus_presentation::perspective,
    picture => consensus_presentation::protocols::picture,
    properties => consensus_presentation::details::properties,
    rounds => consensus_presentation::spacetime::rounds,
    story => consensus_presentation::timeline::curve,
    thumbnail => consensus_presentation::scenarios::thumbnail,
    violation => consensus_presentation::stage::violation,
    votes => consensus_presentation::protocols::ben_or::votes,
}
