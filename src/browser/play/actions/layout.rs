//! Actions that change the [`Layout`] of a run: its main pane, its side panel and its perspective.

use crate::browser::navigation::actions::{notify, open_overlay, report_error};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::{current_route, save_to_history};
use crate::browser::navigation::state::{Overlay, ScreenState, Tool};
use crate::browser::platform::address::{self, HistoryEntry};
use crate::browser::platform::context::AppContext;
use crate::browser::play::playback::Playback;
use crate::browser::play::state::PlayState;
use crate::route::{Dialog, Layout, Pane};
use consensus_figures::figure;
use consensus_narration::details::Details;
use consensus_presentation::lanes::{self, open_old_link};
use consensus_presentation::player::Player;
use consensus_protocols::protocol::NodeId;
use consensus_views::state::origin::is_javascript;
use std::mem::discriminant;

/// Applies a layout from a URL, ignoring the parts that are invalid for the current run.
pub(crate) fn apply_layout(cx: &AppContext, requested: Layout) {
    let state = cx.get::<ScreenState>();
    if !state.has_run() || requested == Layout::default() {
        return;
    }
    if requested.comparison.is_some() && !address::embedded() && state.activity().is_none() {
        report_error(cx, compare(cx, requested));
    }
    // The panes and panels describe a single run.
    let has_lanes = Playback::of(cx).query(|player| player.side_by_side().is_some());
    let requested = match requested {
        Layout { pane, .. } if has_lanes && pane.compares() => Layout { pane, ..Layout::default() },
        Layout { dialog, .. } if has_lanes && dialog == Some(Dialog::Share) => Layout { dialog, ..Layout::default() },
        _ if has_lanes && (requested.comparison.is_some() || state.activity().is_some()) => Layout::default(),
        _ if has_lanes && (Layout { is_detailed: false, ..requested }) != Layout::default() => {
            report_error(cx, Playback::of(cx).change(|player| player.open_alone(0)));
            cx.update(|play: &mut PlayState| play.scenario = Playback::of(cx).scenario().into());
            requested
        }
        _ => requested,
    };
    let (event_count, message_count) =
        Playback::of(cx).read(|session, _| (session.world().events(), session.world().trace().messages.len()));
    let node_exists = |node: &NodeId| node.0 < cx.get::<PlayState>().scenario.nodes;
    let perspective = requested.perspective.filter(node_exists);
    let mut layout = Layout { perspective, is_detailed: requested.is_detailed, ..Layout::default() };
    // An embedded page takes only the perspective, the Details switch and the Network panel from its URL.
    if address::embedded() {
        layout.network = requested.network && address::has_controls();
        return cx.update(|state: &mut ScreenState| state.layout = layout);
    }

    layout.pane = requested.pane;
    if layout.pane == Pane::Diagram {
        layout.explained = requested.explained.filter(|event| *event < event_count);
        layout.clocks = requested.clocks;
    }
    if matches!(layout.pane, Pane::Stage | Pane::Diagram) {
        layout.network = requested.network && requested.details.is_none();
        layout.details = requested.details.filter(|details| match details {
            Details::Node(node) => node_exists(node),
            Details::Message(id) => (*id as usize) < message_count,
            Details::Algorithm(node) => {
                node.iter().all(node_exists) && !is_javascript(cx.get::<PlayState>().scenario.protocol)
            }
            _ => true,
        });
    }

    cx.update(|state: &mut ScreenState| state.layout = layout);
    if let Some(dialog) = requested.dialog {
        open_dialog(cx, dialog);
    }
}

/// Turns the run into the lanes that `&compare=` asks for, unless that has been done.
fn compare(cx: &AppContext, Layout { comparison, fault, .. }: Layout) -> Result<(), ActionError> {
    let playback = Playback::of(cx);
    let recording = playback.query(Player::recording);
    let (Some(comparison), None) = (comparison, &recording.side_by_side) else { return Ok(()) };
    let (recording, other_protocols) = open_old_link(recording, comparison, fault)?;
    playback.change(|player| player.open(recording))?;
    cx.update(|play: &mut PlayState| play.scenario = playback.scenario().into());
    playback.publish();
    if !other_protocols.is_empty() {
        notify(cx, lanes::words::other_protocols(&other_protocols));
    }
    Ok(())
}

fn open_dialog(cx: &AppContext, dialog: Dialog) {
    match dialog {
        Dialog::Share => open_share(cx),
        Dialog::Check => open_overlay(cx, Overlay::Check),
        Dialog::Settings => open_overlay(cx, Overlay::Settings),
        Dialog::Networks => open_overlay(cx, Overlay::Models),
        Dialog::Faults => open_overlay(cx, Overlay::Faults),
        Dialog::Partition => open_overlay(cx, Overlay::Partition),
        Dialog::Figure => open_overlay(cx, Overlay::Figure(figure::Request::default())),
        Dialog::Keys => open_overlay(cx, Overlay::Keys),
        Dialog::More => open_overlay(cx, Overlay::More),
    }
}

/// Pauses the run and opens the *Share* dialog.
pub(crate) fn open_share(cx: &AppContext) {
    let playing = Playback::of(cx).playing();
    Playback::of(cx).pause();
    open_overlay(cx, Overlay::Share(playing));
}

/// Opens the details panel beside the stage, or closes it for `None`.
pub(crate) fn set_details(cx: &AppContext, details: Option<Details>) {
    cx.update(|state: &mut ScreenState| {
        state.layout.set_details(details);
        state.overlay = None;
        // Closing keeps the tool selected: the user may be uncovering the node to use it on.
        if details.is_some() {
            state.tool = None;
        }
    });
}

/// Opens or closes the Network panel.
pub(crate) fn show_network(cx: &AppContext, is_open: bool) {
    set_details(cx, None);
    cx.update(|state: &mut ScreenState| state.layout.network = is_open);
}

/// Switches to another view of the run without adding a history entry.
fn set_pane(cx: &AppContext, pane: Pane) {
    cx.update(|state: &mut ScreenState| {
        state.layout.pane = pane;
        state.layout.explained = None;
        state.overlay = None;
        state.tool = None;
        state.layout.clocks = None;
        // The details panel describes nodes, which only these two panes show.
        if !matches!(pane, Pane::Stage | Pane::Diagram) {
            state.layout.set_details(None);
        }
    });
}

/// Shows only what `node` knows, or the whole cluster for `None`.
pub(crate) fn see_as(cx: &AppContext, node: Option<NodeId>) {
    cx.update(|state: &mut ScreenState| {
        state.layout.perspective = node;
        state.layout.set_details(None);
    });
}

/// Selects the tool to apply to the next clicked node, or deselects it for `None`.
pub(crate) fn select_tool(cx: &AppContext, tool: Option<Tool>) {
    cx.update(|state: &mut ScreenState| state.tool = tool);
}

/// Opens the space–time diagram at an event and explains it.
pub(crate) fn explain_event(cx: &AppContext, event: u32) {
    Playback::of(cx).pause();
    show_pane(cx, Pane::Diagram);
    cx.update(|state: &mut ScreenState| {
        state.layout.explained = Some(event);
        state.layout.set_details(None);
    });
}

/// Turns the Details switch on or off.
pub(crate) fn show_everything(cx: &AppContext, is_on: bool) {
    cx.update(|state: &mut ScreenState| state.layout.is_detailed = is_on);
}

/// Switches to another view of the run. The back button returns to the previous view.
pub(crate) fn show_pane(cx: &AppContext, pane: Pane) {
    let state = cx.get::<ScreenState>();
    let is_other_pane = discriminant(&pane) != discriminant(&state.layout.pane);
    let adds_history_entry = is_other_pane && state.screen.has_history_of_panes();
    if adds_history_entry {
        save_to_history(cx);
    }
    set_pane(cx, pane);
    if adds_history_entry {
        address::write(&current_route(cx), HistoryEntry::New);
    }
}
