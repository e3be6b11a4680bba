//! Protocol-specific text and visualisations. Each protocol has a submodule that defines a `ProtocolView`, and this
//! module dispatches to the view of the running protocol.
//!
//! A protocol without a submodule gets the default view in [`neutral`], which uses only protocol-independent data.

pub mod ben_or;
pub(crate) mod ben_or_log;
pub mod broadcast;
pub mod facts;
pub mod floodset;
pub(crate) mod floodset_log;
pub mod label;
pub(crate) mod lamport;
pub mod logs;
pub(crate) mod multi_paxos;
pub mod narration;
pub mod neutral;
pub mod past;
pub mod paxos;
pub mod payload;
pub(crate) mod pbft;
pub mod picture;
pub mod raft;
pub(crate) mod sequencer;
mod style;
#[cfg(test)]
mod tutorial;
pub mod twins;
pub mod view;
pub(crate) mod vr;
pub mod words;
pub mod work;
pub mod zab;

pub(crate) use view::ProtocolView;

use crate::perspective::Perspective;
use crate::state::cluster::Cluster;
use crate::state::entry_status::Identity;
use crate::state::origin::commits_all_to_all;
use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{MessageKind, NodeId, ProtocolInfo};
use consensus_simulation::simulation::World;
use past::Past;
use picture::Picture;
use work::OpenWork;

/// The registered views. To add one, create its submodule and list it here.
static VIEWS: &[&ProtocolView] = &[
    &broadcast::VIEWS[0],
    &broadcast::VIEWS[1],
    &broadcast::VIEWS[2],
    &broadcast::VIEWS[3],
    &sequencer::VIEW,
    &floodset::VIEW,
    &ben_or::VIEW,
    &paxos::VIEW,
    &multi_paxos::VIEW,
    &raft::VIEW,
    &zab::VIEW,
    &vr::VIEW,
    &lamport::VIEW,
    &floodset_log::VIEW,
    &ben_or_log::VIEW,
    &pbft::VIEW,
    #[cfg(test)]
    &tutorial::VIEW,
];

/// Returns the view of a protocol, or the neutral one.
pub fn view(protocol: &ProtocolInfo) -> &'static ProtocolView {
    registered_view(protocol).unwrap_or(&neutral::VIEW)
}

fn registered_view(protocol: &ProtocolInfo) -> Option<&'static ProtocolView> {
    VIEWS.iter().copied().find(|view| view.id == protocol.id)
}

/// Returns what identifies an entry in the log of a protocol.
pub fn identity(protocol: &AnyProtocol) -> Identity {
    if view(protocol).decides_by_position || commits_all_to_all(protocol) {
        Identity::Command
    } else {
        Identity::EpochAndCommand
    }
}

/// Returns whether a kind of message is one of a protocol's votes, or `None` if the protocol has
/// no view.
pub fn is_vote(protocol: &ProtocolInfo, kind: &MessageKind) -> Option<bool> {
    Some(registered_view(protocol)?.votes.contains(&kind.name))
}

impl Picture {
    /// Builds the protocol's visualisation. `capacity` is the available width, in log cells.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past, capacity: u64) -> Picture {
        (view(perspective.world().scenario().protocol).picture)(perspective, cluster, past, capacity)
    }
}

impl OpenWork {
    /// Returns the nodes' work in progress, if the protocol shows any. With a `viewer`, only that node's is included.
    pub fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
        (view(world.scenario().protocol).work)(world, viewer)
    }
}

impl Past {
    /// Records the nodes' variables up to the session's current event. Missed events are replayed, so call this after
    /// each event if events are expensive to simulate.
    pub fn follow(&mut self, session: &Session) {
        self.record(session, view(session.scenario().protocol).recorded);
    }
}
