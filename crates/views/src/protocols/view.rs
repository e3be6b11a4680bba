//! Defines [`ProtocolView`], the table of text and callbacks through which the page presents a protocol.

use super::facts::{FieldKind, Sent, Speech, Subject};
use super::label::Labelled;
use super::narration::Narration;
use super::past::Past;
use super::picture::Picture;
use super::work::OpenWork;
use crate::perspective::Perspective;
use crate::state::cluster::Cluster;
use consensus_protocols::protocol::{Datum, NodeId};
use consensus_simulation::simulation::World;
use consensus_simulation::trace::TraceMessage;

/// How the page presents one protocol. `neutral::VIEW` has a default for every field.
pub struct ProtocolView {
    /// The id of the protocol in the engine's registry.
    pub id: &'static str,
    /// Describes a message in a sentence. `None` selects the generic description.
    pub message: fn(&Sent<'_>) -> Option<Speech>,
    /// Returns the key fields that follow the epoch in a message's label. `None` selects the generic label, which shows
    /// the commands and whether a request was granted.
    pub(crate) label: fn(&Labelled<'_>) -> Option<Vec<String>>,
    /// Returns what a message votes for, in a word or two, if that is neither its receiver nor the command that it
    /// carries.
    pub vote: Option<fn(&Labelled<'_>) -> Option<String>>,
    /// Returns whether the candidate of a vote has lost fewer elections in a row than the vote's sender.
    pub has_fewer_losses: fn(&World, NodeId, &TraceMessage) -> bool,
    /// Returns the label and display format of a message field. With `None`, only the field's name is shown.
    pub field: fn(&str) -> Option<(&'static str, FieldKind)>,
    /// Describes a node's variable in a sentence. With `None`, its name and raw value are shown.
    pub variable: fn(&str, &Datum, &Subject<'_>) -> Option<String>,
    /// What a node does when a timer with the purpose `Election` fires, as in "starts an election".
    pub election: &'static str,
    /// Whether each log index is decided independently of the earlier ones, as in Multi-Paxos.
    pub decides_by_position: bool,
    /// Whether messages identify an entry by its epoch and a counter within that epoch, as in Zab.
    pub has_zxids: bool,
    /// The variables whose history `picture` needs; see [`Past`].
    pub(crate) recorded: &'static [&'static str],
    /// Builds the visualisation beside the nodes. The last argument is the available width, in log cells.
    pub(crate) picture: fn(&Perspective<'_>, &Cluster, &Past, u64) -> Picture,
    /// (Name, explanation) for the variables that `variable` does not describe.
    pub meanings: &'static [(&'static str, &'static str)],
    /// (Name, identifier) for variables whose names have several words. The page shows the one-word identifier.
    pub identifiers: &'static [(&'static str, &'static str)],
    /// Returns the work in progress that is shown beside the logs, for all nodes or only for the given one.
    pub(crate) work: fn(&World, Option<NodeId>) -> Option<OpenWork>,
    /// The message kinds that every node sends to all others in a round. The page animates them for one receiver at a
    /// time, so `work` must give each node a tally of them.
    pub all_to_all: &'static [&'static str],
    /// The one among those in which a command first leaves its node. It is drawn to all receivers unless it is empty.
    pub batch_message: Option<&'static str>,
    /// The replies that grant or reject a vote. Their names do not say which, so labels add the answer.
    pub(crate) votes: &'static [&'static str],
    /// The templates for narrating a run step by step.
    pub narration: Narration,
    /// Which node leads next, in a sentence for the comparison of protocols.
    pub succession: &'static str,
    /// The real systems that use the protocol, in one line. `docs/deviations.md` lists the sources.
    pub in_practice: &'static str,
    /// The id of the teaching topic that all runs of this protocol belong to.
    pub topic: Option<&'static str>,
    /// The suggested action, for protocols whose purpose cannot be shown by injecting one fault into the current run.
    pub demonstration: Option<Demonstration>,
}

/// A button that opens a built-in scenario of the same protocol.
#[derive(Clone, Copy)]
pub struct Demonstration {
    pub label: &'static str,
    pub scenario: &'static str,
}
