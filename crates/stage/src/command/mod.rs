//! The visitor's own command: its client, the state that it leaves at each node, and its cost.
//!
//! A command is the value of a `propose` intervention, so links and undo keep it. All else is derived from the run: the states
//! from each node's deliveries, and the cost from the annotated trace.
//!
//! | cost | what counts |
//! |---|---|
//! | message delays | the rounds of messages between nodes from the request to the reply; after a retry, the timeouts are shown instead |
//! | messages | those that carry the command, and the answers that they cause; in a log without a leader, all messages of its epoch |
//! | disk writes | those for the request and for these messages, on all nodes |

pub mod chart;
pub mod client;
pub mod cost;
pub mod input;
mod journey;
pub mod progress;
pub mod states;
mod suggestions;
pub mod words;

use crate::headline::Headline;
use crate::state::origin::is_script;
use crate::state::run;
use client::Client;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{StateMachine, Verb};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use cost::Cost;
use journey::Journey;
use progress::CommandProgress;
use states::{AppliedCommands, NodeState};

/// What the page shows about commands at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct CommandView {
    /// The state of each node; `None` for a crashed node and for a liar. Empty if the run has no state to show.
    pub states: Vec<Option<NodeState>>,
    /// The client that the stage draws: the visitor until the command is complete, or a scripted client whose node has crashed.
    pub client: Option<Client>,
    /// How far the visitor's last command has come, until it is complete.
    pub progress: Option<CommandProgress>,
    /// The client of that command, and the cost so far. They stay until the visitor changes the run again.
    pub cost: Option<(Client, Cost)>,
}

/// Follows the commands of a run from one view to the next.
#[derive(Default)]
pub(crate) struct Follower {
    applied: AppliedCommands,
    journey: Option<Journey>,
}

impl Follower {
    /// Returns the view at the cursor of `session`, for the moment `shown`, µs.
    pub fn view(&mut self, session: &Session, shown: u64) -> CommandView {
        let world = session.world();
        if !may_have_commands(world) {
            *self = Follower::default();
            return CommandView::default();
        }
        self.journey = Journey::update(self.journey.take(), session);
        let journey = self.journey.as_ref().filter(|journey| journey.is_shown(world));
        let own = journey.map(|journey| Client::of(world, &journey.operation(world), shown, true));
        let states = self.applied.states(session, journey.map(Journey::command));
        let current = own.clone().filter(|_| journey.is_some_and(|journey| journey.is_current(world)));
        CommandView {
            progress: current.as_ref().map(|client| CommandProgress::of(world, client, &states)),
            client: current.or_else(|| Client::stranded(world, shown)),
            cost: own.zip(journey.map(|journey| journey.cost_at(world.events()))),
            states,
        }
    }

    /// Looks at the last event. Returns whether it has completed the visitor's command.
    pub fn completes(&mut self, session: &Session) -> bool {
        self.journey.as_mut().is_some_and(|journey| journey.ends_now(session))
    }
}

/// Returns whether the headline and the player follow a command in this run. A program's headline reports on its code, and
/// a person who delivers the messages sets the pace.
pub(crate) fn is_followed(world: &World) -> bool {
    !is_script(world.scenario().protocol) && !world.network().manual()
}

/// Lets the headline tell the progress of the visitor's command, unless it explains a stall or a violation.
pub(crate) fn tell(headline: &mut Headline, view: &CommandView, world: &World) {
    let Some((progress, client)) = view.progress.as_ref().zip(view.client.as_ref()) else { return };
    if headline.broken.is_some() || headline.stalled.is_some() && !progress.is_complete() {
        return;
    }
    let (title, lead) = words::progress(progress, client, world);
    headline.announcement.clone_from(&title);
    (headline.title, headline.lead, headline.facts) = (title, (String::new(), lead), Vec::new());
    let mut suggestions = suggestions::after(progress, world, client).into_iter();
    if let Some(first) = suggestions.next() {
        (headline.suggestion, headline.second) = (Some(first), suggestions.next());
    }
}

/// Returns whether the protocol delivers commands, and the run has single proposals or a machine with values.
fn may_have_commands(world: &World) -> bool {
    let is_proposal = |verb: &Verb| matches!(verb, Verb::Propose { .. } | Verb::ProposeOnce { .. });
    run::problem(world) != Problem::Consensus
        && (world.clients().machine() != StateMachine::Log
            || input::sent(world).next().is_some()
            || world.scenario().script.iter().any(|step| is_proposal(&step.verb)))
}
