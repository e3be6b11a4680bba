//! Follows each command that the visitor (the page's user) sends: its client, its effect on each node's state, and its
//! cost. The *headline*, the text above the picture of the nodes, reports the progress of one command at a time.
//!
//! A command is recorded in the run as a `propose` step, so shared links and undo preserve it. Everything else is
//! derived from the run: the states from each node's deliveries, and the cost from the trace.
//!
//! | cost | what counts |
//! |---|---|
//! | message delays | the message rounds from the request to the reply; after a retry, the timeouts are shown instead |
//! | messages | those that carry the command, and their responses; in a leaderless log, all messages of its epoch |
//! | disk writes | those for the request and for these messages, on all nodes |

pub mod chart;
pub mod client;
pub mod cost;
pub mod input;
pub mod progress;
pub mod reads;
mod spelling;
pub(crate) mod states;
mod suggestions;
mod tracker;
pub mod words;

use crate::headline::Headline;
use client::{Client, Sender};
use consensus_engine::session::Session;
use consensus_protocols::protocol::Problem;
use consensus_simulation::account::Observation;
use consensus_simulation::scenario::StateMachine;
use consensus_simulation::simulation::World;
use consensus_views::state::origin::is_javascript;
use consensus_views::state::{requests, run};
use cost::Cost;
use progress::CommandProgress;
use states::{AppliedCommands, NodeState};
use tracker::CommandTracker;

/// What the page shows about commands at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CommandView {
    /// The state of each node, or `None` if it is down or Byzantine. Empty if the run has no state to show.
    pub states: Vec<Option<NodeState>>,
    /// The client to draw: the visitor until all commands are complete, or a scripted client whose node has crashed.
    pub client: Option<Client>,
    /// The clients of the workload. One that has sent nothing yet is `None`.
    pub workload: Vec<Option<Client>>,
    /// The progress of the visitor's latest incomplete command, or of the one that has just completed.
    pub progress: Option<CommandProgress>,
    /// The client of that command, and the cost so far. They stay until the visitor changes the run again.
    pub cost: Option<(Client, Cost)>,
    /// Whether the visitor has got the answer to a read, and has not changed the run since.
    pub has_answer: bool,
    /// The client and the progress of each command, the oldest first, if the visitor follows several.
    pub(crate) overlapping: Vec<(Client, CommandProgress)>,
}

/// Builds each [`CommandView`] incrementally, keeping its work between frames.
#[derive(Default)]
pub struct CommandViewBuilder {
    applied: AppliedCommands,
    trackers: Vec<CommandTracker>,
}

impl CommandViewBuilder {
    /// Returns the view for the session's current event, at the displayed time `now_us`.
    pub fn view(&mut self, session: &Session, now_us: u64) -> CommandView {
        let world = session.world();
        let workload = Client::workload(world, now_us);
        if !may_have_commands(world) {
            *self = CommandViewBuilder::default();
            return CommandView { workload, ..CommandView::default() };
        }
        self.trackers = CommandTracker::update_all(std::mem::take(&mut self.trackers), session);
        let tracker = in_focus(&self.trackers, world).filter(|tracker| tracker.is_shown(world));
        let states = self.applied.states(session, tracker.map(CommandTracker::command));
        let mut view = CommandView { states, workload, ..CommandView::default() };

        if let Some(tracker) = tracker {
            let follow = |tracker: &CommandTracker| {
                let mut visitor = Client::of(world, &tracker.operation(world), now_us, Sender::Visitor);
                if let Some(reading) = tracker.reading(world) {
                    visitor.reply = Some(reading.value.clone());
                    visitor.reading = Some(reading.clone());
                }
                let progress = CommandProgress::of(world, &visitor, &view.states, tracker.was_logged(world));
                (visitor, progress)
            };
            if self.trackers.len() > 1 {
                view.overlapping = self.trackers.iter().map(follow).collect();
            }
            let (visitor, progress) = follow(tracker);
            view.has_answer = visitor.reading.is_some() && !tracker.has_change_after_reply(world);
            // Under manual delivery, playback cannot pause at the answer.
            if tracker.is_current(world) || (view.has_answer && world.network().manual()) {
                view.progress = Some(progress);
            }
            if tracker.is_current(world) || view.has_answer {
                view.client = Some(visitor.clone());
            }
            view.cost = Some((visitor, tracker.cost_at(world.events())));
        }
        if view.client.is_none() {
            view.client = Client::stranded(world, now_us);
        }
        view
    }

    /// Returns what the session's latest event has completed, if that is worth a pause.
    pub fn completion(&mut self, session: &Session) -> Option<Completion> {
        let world = session.world();
        self.trackers.iter_mut().for_each(|tracker| tracker.advance(world.events()));
        let completed = in_focus(&self.trackers, world).filter(|tracker| tracker.ends_now(world))?;
        if progress::overtaking_write(world, &completed.operation(world)).is_some() {
            return Some(Completion::LateWrite);
        }
        self.trackers.iter().all(|tracker| tracker.end() <= world.events()).then_some(Completion::AllCommands)
    }
}

/// A reason to pause for the visitor's commands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Completion {
    AllCommands,
    /// A write has taken effect after one that was sent later.
    LateWrite,
}

/// Returns the command that has just completed, or else the newest one under way, or else the last to complete.
fn in_focus<'a>(trackers: &'a [CommandTracker], world: &World) -> Option<&'a CommandTracker> {
    let under_way = trackers.iter().rfind(|tracker| tracker.is_current(world));
    let ended = trackers.iter().filter(|tracker| tracker.end() <= world.events());
    let reply_event = |tracker: &CommandTracker| tracker.operation(world).answered.map(|(_, event, _)| event);
    match ended.max_by_key(|tracker| (tracker.end(), reply_event(tracker))) {
        Some(last) if last.ends_now(world) || under_way.is_none() => Some(last),
        _ => under_way,
    }
}

/// Returns whether the headline and the playback follow a command in this run. They do not for a JavaScript protocol,
/// whose headline reports on its code, or under manual delivery, where the user sets the pace.
pub fn is_followed(world: &World) -> bool {
    !is_javascript(world.scenario().protocol) && !world.network().manual()
}

/// Tells the progress of the visitor's command in the first line of the headline. A violation keeps that line, and so
/// do a change after the reply, and an election after a fault.
pub fn report_progress(headline: &mut Headline, view: &CommandView, world: &World) {
    let Some((progress, client)) = view.progress.as_ref().zip(view.client.as_ref()) else { return };
    let last_fault = world.account().faults().next_back().map(|(event, _)| event);
    let reply = requests::invoked_in(world, client.invoked).and_then(|operation| operation.answered);
    let is_overtaken = match reply {
        Some((_, reply_event, _)) => last_fault > Some(reply_event),
        None => {
            last_fault > Some(client.invoked) && headline.sentences().any(|said| *said == Observation::NoLeader.into())
        }
    };
    if headline.broken.is_some() || is_overtaken {
        return;
    }
    let (title, detail) = words::progress(progress, client, world);
    headline.set_first_line(title, detail);
    let suggestions = suggestions::after_completion(progress, world, client);
    if !suggestions.is_empty() {
        headline.suggestions = suggestions;
    }
}

/// Returns whether there can be anything to show: the protocol is a log or a broadcast, and the run has a register, a
/// key–value store, or commands from the visitor or the script.
fn may_have_commands(world: &World) -> bool {
    run::problem(world) != Problem::Consensus
        && (world.clients().machine() != StateMachine::Log
            || input::sent(world).next().is_some()
            || world.scenario().script.iter().any(|step| step.verb.is_proposal()))
}
