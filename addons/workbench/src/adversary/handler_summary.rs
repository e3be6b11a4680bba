//! A protocol-independent summary of the last handler call. The adversary (the fuzzer for students' programs) uses it
//! to time its faults and to measure coverage.

use crate::cluster::{LastCall, Nodes};
use crate::data::State;
use crate::reply::{Action, Outcome};
use consensus_protocols::fingerprint::Digest;
use consensus_protocols::protocol::{Command, Effect, Fact, NodeId, NodeSet};
use consensus_simulation::simulation::{Event, EventKind, World};
use std::hash::{Hash, Hasher};

/// How much a handler has changed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Impact {
    /// The disk, epoch, log and leadership are unchanged, as after a heartbeat.
    Routine,
    /// The handler wrote to disk, or changed the epoch or the log.
    Change,
    /// The node became leader, or committed, accepted or delivered a command.
    Milestone,
}

/// What the adversary knows about a completed handler call.
#[derive(Clone, Copy)]
pub(super) struct HandlerSummary {
    pub node: NodeId,
    /// The sender of the handled message, or `node` itself if the input was not a message.
    pub peer: NodeId,
    pub impact: Impact,
    /// Whether a crash during a disk write could leave the handler partly done, because an effect precedes its last
    /// write. Also true for a message from a node to itself, whose handler continues the one that sent it.
    pub is_interruptible: bool,
    /// Whether the handler sent a message to every other node.
    pub is_broadcast: bool,
    /// The ballot and command that the handler reported as accepted.
    pub accepted: Option<(u64, Command)>,
    /// Approximates the code path taken: a hash of the kind of input, the changed fields and the kinds of effects.
    pub path_hash: u64,
}

impl HandlerSummary {
    /// Summarises the last event of `world`. Returns `None` if it ran no handler, or if the handler failed.
    pub(super) fn of(world: &World) -> Option<HandlerSummary> {
        let event = world.trace().events.last().filter(|event| event.runs_handler())?;
        let call = Nodes::of(world)?.last.as_ref()?;
        let Outcome::Done(state, actions) = &call.reply.outcome else { return None };
        let last_write = actions.iter().rposition(|action| matches!(action, Action::Persist(_))).unwrap_or(0);
        let accepted = |action: &Action| match *action {
            Action::Other(Effect::Observe(Fact::Accepts { ballot, command, .. })) => Some((ballot, command)),
            _ => None,
        };
        let receiver = |action: &Action| if let Action::Send(to, _) = action { Some(*to) } else { None };
        let receivers: NodeSet = actions.iter().filter_map(receiver).chain([event.node]).collect();
        let is_own_message = event.kind == EventKind::Arrive && event.peer == event.node;
        Some(HandlerSummary {
            node: event.node,
            peer: event.peer,
            impact: actions.iter().map(impact).max().unwrap_or(Impact::Routine),
            is_interruptible: is_own_message || actions[..last_write].iter().any(survives_crash),
            is_broadcast: receivers.len() >= usize::from(world.scenario().nodes),
            accepted: actions.iter().find_map(accepted),
            path_hash: hash_path(event, call, state, actions),
        })
    }
}

/// Returns whether an action outlasts a crash of its node. Timers do not.
fn survives_crash(action: &Action) -> bool {
    !matches!(action, Action::Other(Effect::SetTimer { .. } | Effect::CancelTimer(_)))
}

/// Computes [`HandlerSummary::path_hash`].
fn hash_path(event: &Event, call: &LastCall, after: &State, actions: &[Action]) -> u64 {
    let mut path = Digest::default();
    // `aux` identifies the message kind or the timer. Client requests are not distinguished.
    let input_kind = if event.kind == EventKind::Ask { 0 } else { event.aux };
    (event.kind, input_kind, call.reply.handler).hash(&mut path);
    hash_state_change(call, after, &mut path);
    let mut tags: Vec<(u8, u8)> = actions.iter().map(action_tag).collect();
    tags.dedup();
    tags.hash(&mut path);
    path.finish()
}

/// Hashes how the handler changed the state, and how the epoch of the message's sender compares to the receiver's.
fn hash_state_change(call: &LastCall, after: &State, path: &mut Digest) {
    let Some(before) = &call.before else { return };
    for (name, _) in after.fields.iter().filter(|field| !before.fields.contains(field)) {
        name.hash(path);
    }
    let before = &before.view;
    let after = &after.view;
    // Distinguish only whether the log changed by zero, one or several entries. A view's `kind` is the node's role.
    let growth = (after.log.len() as i64 - before.log.len() as i64).clamp(-2, 2);
    (before.kind, after.kind, after.epoch.cmp(&before.epoch), growth).hash(path);
    if let Some(message) = &call.message {
        // `positive` is false for a rejection, and `stamp.epoch` is the sender's epoch.
        (message.positive, call.stamp.epoch.cmp(&before.epoch)).hash(path);
    }
}

/// Returns a category and a detail that classify an action. The numbers are only hashed, so they just have to differ.
fn action_tag(action: &Action) -> (u8, u8) {
    match action {
        Action::Send(_, message) => (u8::from(message.positive), message.kind),
        Action::Persist(keys) => (2, keys.len() as u8),
        Action::Other(Effect::SetTimer { timer, .. }) => (3, *timer),
        Action::Other(Effect::CancelTimer(timer)) => (4, *timer),
        Action::Other(Effect::Deliver { .. }) => (5, 0),
        Action::Other(Effect::Observe(Fact::Truncates { .. })) => (6, 0),
        Action::Other(Effect::Observe(_)) => (7, 0),
        Action::Other(_) => (8, 0),
    }
}

fn impact(action: &Action) -> Impact {
    match action {
        Action::Other(Effect::Deliver { .. })
        | Action::Other(Effect::Observe(Fact::Leads { .. } | Fact::Commits { .. } | Fact::Accepts { .. })) => {
            Impact::Milestone
        }
        Action::Persist(_) | Action::Other(Effect::Observe(_)) => Impact::Change,
        _ => Impact::Routine,
    }
}
