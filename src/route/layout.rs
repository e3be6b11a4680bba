//! What is open around a run: the parameters behind its link.

use consensus_engine::protocol::NodeId;
use consensus_presentation::compare::{FaultChoice, Kind};
use consensus_presentation::details::Details;
use consensus_presentation::spacetime::clocks::ClockKind;

/// How a run is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Layout {
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    pub pane: Pane,
    /// The fault that a comparison shows in place of its first one.
    pub fault: Option<FaultChoice>,
    /// The event that the space–time diagram explains.
    pub explained: Option<u32>,
    /// The logical clocks that the space–time diagram shows.
    pub clocks: Option<ClockKind>,
    /// What is open beside the stage.
    pub details: Option<Details>,
    /// The dialog with which an address opens. It does not stay in the address.
    pub dialog: Option<Dialog>,
}

/// What takes the main part of the page while a run is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Pane {
    /// The nodes and their lists.
    #[default]
    Stage,
    /// The space–time diagram.
    Diagram,
    /// What the clients see.
    Clients,
    /// Several runs with the same faults.
    Compare(Kind),
    /// The cost of one command in each protocol.
    Costs,
}

impl Pane {
    /// Returns whether it compares runs, and so takes the place of the visitor's run.
    pub fn compares(self) -> bool {
        matches!(self, Pane::Compare(_) | Pane::Costs)
    }
}

/// A dialog that an address can open.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Dialog {
    Check,
    Settings,
    Networks,
    Partition,
    Share,
    Figure,
    Keys,
    More,
}

const DIALOGS: [(Dialog, &str); 8] = [
    (Dialog::Check, "check"),
    (Dialog::Settings, "settings"),
    (Dialog::Networks, "networks"),
    (Dialog::Partition, "partition"),
    (Dialog::Share, "share"),
    (Dialog::Figure, "figure"),
    (Dialog::Keys, "keys"),
    (Dialog::More, "more"),
];

const CLOCKS: [(ClockKind, &str); 2] = [(ClockKind::Lamport, "lamport"), (ClockKind::Vector, "vector")];

const KINDS: [Kind; 3] = [Kind::Protocols, Kind::Networks, Kind::Rule];

impl Layout {
    /// Takes over a parameter, and returns whether it is one of a layout. An unknown value is passed over.
    pub(super) fn read(&mut self, part: &str) -> bool {
        match part.split_once('=') {
            Some(("as", value)) => self.perspective = node(value),
            Some(("screen", "history")) => self.pane = Pane::Diagram,
            Some(("screen", "clients")) => self.pane = Pane::Clients,
            Some(("screen", _)) => {}
            Some(("compare", "costs")) => self.pane = Pane::Costs,
            Some(("compare", id)) => {
                self.pane = KINDS.into_iter().find(|kind| kind.id() == id).map_or(self.pane, Pane::Compare);
            }
            Some(("fault", id)) => self.fault = FaultChoice::find(id),
            Some(("explain", event)) => self.explained = event.parse().ok(),
            Some(("clocks", name)) => self.clocks = CLOCKS.iter().find(|own| own.1 == name).map(|own| own.0),
            Some(("details", name)) => self.details = details(name),
            Some(("dialog", name)) => self.dialog = DIALOGS.iter().find(|own| own.1 == name).map(|own| own.0),
            _ => return false,
        }
        true
    }

    /// Returns its parameters, each as `name=value`.
    pub(super) fn parts(self) -> impl Iterator<Item = String> {
        let pane = match self.pane {
            Pane::Stage => None,
            Pane::Diagram => Some("screen=history".to_owned()),
            Pane::Clients => Some("screen=clients".to_owned()),
            Pane::Compare(kind) => Some(format!("compare={}", kind.id())),
            Pane::Costs => Some("compare=costs".to_owned()),
        };
        let parts = [
            self.perspective.map(|node| format!("as={node}")),
            pane,
            self.fault.map(|fault| format!("fault={}", fault.id())),
            self.explained.map(|event| format!("explain={event}")),
            CLOCKS.iter().find(|own| Some(own.0) == self.clocks).map(|own| format!("clocks={}", own.1)),
            self.details.map(|details| format!("details={}", name(details))),
            DIALOGS.iter().find(|own| Some(own.0) == self.dialog).map(|own| format!("dialog={}", own.1)),
        ];
        parts.into_iter().flatten()
    }
}

fn node(name: &str) -> Option<NodeId> {
    name.strip_prefix('n')?.parse().ok().map(NodeId)
}

fn name(details: Details) -> String {
    match details {
        Details::Node(node) => node.to_string(),
        Details::Message(id) => format!("m{id}"),
        Details::Messages => "messages".to_owned(),
        Details::Properties => "guarantees".to_owned(),
        Details::Events => "events".to_owned(),
        Details::Algorithm(None) => "algorithm".to_owned(),
        Details::Algorithm(Some(node)) => format!("algorithm-{node}"),
    }
}

fn details(text: &str) -> Option<Details> {
    let plain = [Details::Messages, Details::Properties, Details::Events, Details::Algorithm(None)];
    let message = text.strip_prefix('m').and_then(|id| id.parse().ok()).map(Details::Message);
    let algorithm = text.strip_prefix("algorithm-").and_then(node).map(|node| Details::Algorithm(Some(node)));
    plain.into_iter().find(|own| name(*own) == text).or(node(text).map(Details::Node)).or(message).or(algorithm)
}
