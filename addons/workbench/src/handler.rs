//! Runs one handler of a JavaScript program to completion: supplies its random choices, and enforces the limits that
//! span several interpreter calls. The simulation and the model checker share this code, so they fail at the same step.

use crate::call::{Call, Code, Input, Reply};
use crate::data::{Disk, Message, State};
use crate::error::HandlerError;
use crate::interpreter::{failure, located};
use crate::limits;
use crate::reply::{Action, Outcome};
use consensus_protocols::erased::program::ProgramFailure;
use consensus_protocols::protocol::{Chooser, Effect, NodeId};
use std::sync::Arc;

/// Limits what one event can cause without time passing. A message from a node to itself arrives immediately, so its
/// handler inherits a share of the sending handler's budget.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Budget {
    /// The remaining number of messages from the node to itself.
    own_messages: u32,
    /// The remaining number of combinations of random choices. The model checker tries each of them.
    choices: u32,
}

impl Budget {
    /// The budget of an event from outside the node.
    pub(crate) const FULL: Budget = Budget { own_messages: limits::OWN_MESSAGES, choices: limits::CHOICES };

    /// Splits the budget among `count` messages to the node itself. Returns `None` if there are too many.
    fn share(self, count: u32) -> Option<Budget> {
        let own_messages = self.own_messages.checked_sub(count)? / count.max(1);
        // Combinations multiply, so each message gets the `count`-th root, rounded down to a power of two.
        Some(Budget { own_messages, choices: 1 << (self.choices.ilog2() / count.max(1)) })
    }
}

/// A message, with the budget for the handler that receives it.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Sent {
    pub message: Arc<Message>,
    pub budget: Budget,
}

/// A handler's effect, ready to be applied.
pub(crate) enum ResolvedEffect {
    Send(NodeId, Sent),
    /// A write, with the complete contents of the disk after it.
    Persist(Arc<Disk>),
    Other(Effect),
}

/// The result of a handler. A handler that fails has no effects.
pub(crate) struct Handled {
    pub reply: Arc<Reply>,
    pub result: Result<(Arc<State>, Vec<ResolvedEffect>), ProgramFailure>,
}

/// Runs a handler. `disk` is the node's disk after all pending writes.
///
/// Whenever the handler needs another random number, one is drawn from `chooser` and the call is repeated.
pub(crate) fn run(code: &Code, call: Call<'_>, disk: &Disk, mut budget: Budget, chooser: &mut dyn Chooser) -> Handled {
    if let Input::Start(_) = call.input {
        // Allow no choices: the model checker needs a single initial state, in which all nodes have started.
        budget.choices = 1;
    }
    let mut choices = Vec::new();
    loop {
        let reply = call.reply(code, &choices);
        let result = match &reply.outcome {
            Outcome::Choose(bound) if *bound <= budget.choices.into() && choices.len() < limits::CHOICES as usize => {
                budget.choices /= *bound as u32;
                choices.push(chooser.choose(*bound as u32));
                continue;
            }
            Outcome::Choose(_) => Err(failure(HandlerError::TooManyChoices)),
            Outcome::Failed(failure) => Err(failure.clone()),
            Outcome::Done(state, actions) => {
                resolve_effects(actions, call.me, disk, budget).map(|effects| (state.clone(), effects)).map_err(failure)
            }
        };
        return Handled { result: result.map_err(|failure| in_handler(call.me, &reply, failure)), reply };
    }
}

/// Prefixes the message of `failure` with the node and the name of the handler.
pub(crate) fn in_handler(node: NodeId, reply: &Reply, failure: ProgramFailure) -> ProgramFailure {
    located(&format!("{node} fails in {}", reply.handler), failure)
}

/// Attaches a budget to each message, and computes the disk after each write.
fn resolve_effects(
    actions: &[Action],
    me: NodeId,
    disk: &Disk,
    budget: Budget,
) -> Result<Vec<ResolvedEffect>, HandlerError> {
    let self_sends = actions.iter().filter(|action| matches!(action, Action::Send(to, _) if *to == me)).count();
    let share = budget.share(self_sends as u32).ok_or(HandlerError::TooManySelfSends)?;
    let mut written: Option<Arc<Disk>> = None;
    let mut effects = Vec::with_capacity(actions.len());
    for action in actions {
        effects.push(match action {
            Action::Send(to, message) => ResolvedEffect::Send(
                *to,
                Sent { message: message.clone(), budget: if *to == me { share } else { Budget::FULL } },
            ),
            Action::Persist(write) => {
                let before = written.as_deref().unwrap_or(disk);
                let after = Arc::new(before.after(write, limits::STATE_BYTES)?);
                written = Some(after.clone());
                ResolvedEffect::Persist(after)
            }
            Action::Other(effect) => ResolvedEffect::Other(*effect),
        });
    }
    Ok(effects)
}
