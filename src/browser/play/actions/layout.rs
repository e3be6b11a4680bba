//! Applies the [`Layout`] in a URL: the main pane, the side panel and the dialog that are open around a run, and the
//! *perspective*, which is the node whose knowledge is shown.

use super::run::Actions;
use crate::browser::navigation::sections::words;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::address;
use crate::route::{Dialog, Layout, Pane};
use consensus_engine::protocol::NodeId;
use consensus_presentation::compare::Kind;
use consensus_presentation::details::Details;
use consensus_presentation::{figure, workbench};

impl Actions {
    /// Applies a layout from a URL, ignoring the parts that are invalid for the current run.
    pub fn apply_layout(&self, requested: Layout) {
        let state = self.state();
        if !state.has_run() || requested == Layout::default() {
            return;
        }
        let (event_count, message_count) =
            self.playback.read(|session, _| (session.world().events(), session.world().trace().messages.len()));
        let node_exists = |node: &NodeId| node.0 < state.scenario.nodes;
        let mut layout = Layout { perspective: requested.perspective.filter(node_exists), ..Layout::default() };
        // An embedded page takes only the perspective from its URL.
        if address::embedded() {
            return self.update(|state| state.layout = layout);
        }

        layout.pane = match requested.pane {
            Pane::Compare(kind) if !Kind::of(&state.scenario).contains(&kind) => {
                self.show_error(words::NO_COMPARISON);
                Pane::Stage
            }
            pane => pane,
        };
        if matches!(layout.pane, Pane::Compare(_)) {
            layout.fault = requested.fault;
        }
        if layout.pane == Pane::Diagram {
            layout.explained = requested.explained.filter(|event| *event < event_count);
            layout.clocks = requested.clocks;
        }
        if matches!(layout.pane, Pane::Stage | Pane::Diagram) {
            layout.details = requested.details.filter(|details| match details {
                Details::Node(node) => node_exists(node),
                Details::Message(id) => (*id as usize) < message_count,
                Details::Algorithm(node) => {
                    node.iter().all(node_exists) && !workbench::is_javascript(state.scenario.protocol)
                }
                _ => true,
            });
        }

        self.update(|state| state.layout = layout);
        if let Some(dialog) = requested.dialog {
            self.open_dialog(dialog);
        }
    }

    pub fn open_dialog(&self, dialog: Dialog) {
        match dialog {
            Dialog::Share => self.share(),
            Dialog::Check => self.open(Overlay::Check),
            Dialog::Settings => self.open(Overlay::Settings),
            Dialog::Networks => self.open(Overlay::Models),
            Dialog::Partition => self.open(Overlay::Partition),
            Dialog::Figure => self.open(Overlay::Figure(figure::Request::default())),
            Dialog::Keys => self.open(Overlay::Keys),
            Dialog::More => self.open(Overlay::More),
        }
    }
}
