//! [`Run`], the immutable snapshot from which components render, and what the screen around a run passes in.

use crate::browser::platform::context::{AppContext, store};
use consensus_presentation::player::Player;
use consensus_presentation::view::View;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;
use std::ops::Deref;
use std::rc::Rc;
use yew::prelude::*;

/// The last published view. It dereferences to a copy of the player, which can be newer, for what the view lacks.
#[derive(Clone)]
pub(crate) struct Run {
    pub player: Rc<Player>,
    pub view: Rc<View>,
    pub scenario: Rc<Scenario>,
    pub options: RunOptions,
}

/// What the current screen shows and allows.
#[derive(Clone, PartialEq)]
pub(crate) struct RunOptions {
    /// A title that replaces that of the current beat.
    pub title: Option<String>,
    /// The languages of the title and the text, if an author has written them.
    pub languages: [Option<String>; 2],
    /// Whether the screen has the line with the run's settings and its *Undo* button.
    pub has_run_line: bool,
    /// Whether *Back* and *Next* have labels, which could be mistaken for the screen's own buttons.
    pub labels_steps: bool,
    pub can_start_again: bool,
    pub can_add_byzantine_node: bool,
    /// Whether a node's menu has the button for Byzantine faults.
    pub node_offers_byzantine: bool,
    /// The kinds of action that solve a lesson's tasks. A node's menu offers them at once.
    pub task_verbs: Vec<&'static str>,
}

/// The actions that depend on the screen around the run. The shell supplies them.
pub(crate) struct RunHandlers {
    pub next: fn(&AppContext),
    pub previous: fn(&AppContext),
    /// Takes a node that was clicked with `Tool::Pick`.
    pub pick_node: fn(&AppContext, NodeId),
    /// Takes a clicked entry of a node's log, while the stage asks for one.
    pub pick_entry: fn(&AppContext, NodeId, u64),
}

store!(RunHandlers);

/// Returns the run, and renders the component again whenever it changes.
#[hook]
pub fn use_run() -> Run {
    use_context().expect("the shell provides the run")
}

/// The index of the lane that a component is in, if runs are shown side by side.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Lane(pub Option<usize>);

impl Lane {
    /// Returns the `id` of an element that each lane has.
    pub(crate) fn element_id(self, name: &str) -> String {
        self.0.map_or(name.to_owned(), |index| format!("lane-{index}-{name}"))
    }
}

#[hook]
pub fn use_lane() -> Lane {
    use_context().unwrap_or_default()
}

impl Run {
    /// Returns whether lanes are shown in place of this run.
    pub(crate) fn has_lanes(&self) -> bool {
        !self.view.lanes.is_empty()
    }

    pub(crate) fn world(&self) -> &World {
        self.session().world()
    }
}

impl Deref for Run {
    type Target = Player;

    fn deref(&self) -> &Player {
        &self.player
    }
}

impl PartialEq for Run {
    fn eq(&self, other: &Run) -> bool {
        Rc::ptr_eq(&self.player, &other.player)
            && Rc::ptr_eq(&self.view, &other.view)
            && Rc::ptr_eq(&self.scenario, &other.scenario)
            && self.options == other.options
    }
}
