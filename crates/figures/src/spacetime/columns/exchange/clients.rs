//! Adds the clients to a space–time diagram with one column per round of messages.
//!
//! For a replicated log, requests and replies are arrows from and to a line that all clients share. For a single
//! decision or a broadcast, a request is only a note on its node's line.

use super::{Arrow, End, Exchange, NoteKind, carries};
use crate::drawing::Ink;
use crate::spacetime::columns::source::Source;
use crate::spacetime::content::Message;
use crate::spacetime::transcript::{NodeAction, NodeActionKind};
use crate::spacetime::words;
use consensus_protocols::protocol::{Command, Problem};
use consensus_simulation::simulation::World;
use consensus_views::colour;
use consensus_views::protocols::payload;
use consensus_views::state::run;
use std::collections::BTreeSet;

impl Exchange {
    /// Adds the client requests that lead to `messages`, and the replies. Their rounds are numbered from `first_round`.
    ///
    /// `messages` are the drawn messages. A reply is drawn only if its request is drawn and its event has a note, such
    /// as "commits A3". A message's `handler` is the event in which its node decided to send it.
    pub(super) fn add_clients(&mut self, source: &Source<'_>, messages: &[&Message], first_round: usize) {
        let world = source.world;
        let sending_events: BTreeSet<u32> = messages.iter().map(|message| message.handler).collect();
        let result_events: BTreeSet<u32> = self.notes.iter().map(|note| note.event).collect();
        let mut requested = Vec::new();
        let mut arrows = Vec::new();
        for action in &source.actions {
            let event = action.event;
            for command in answered_commands(world, action) {
                if requested.contains(command) && result_events.contains(&event) {
                    arrows.push(self.client_arrow(world, action, *command));
                }
            }

            let NodeActionKind::Request(command) = action.kind else { continue };
            let is_sent_at_once = sending_events.contains(&event);
            if !is_sent_at_once && !is_sent_later(source, messages, action, command) {
                continue;
            }
            let name = payload::commands(world, &[command]);
            match run::problem(world) {
                Problem::Consensus if is_sent_at_once => {
                    self.note(event, action.node, NoteKind::Request, words::wants(&name))
                }
                // Without its request, the sender's own delivery would have no cause.
                Problem::Broadcast if result_events.iter().any(|result| world.trace().trigger(*result) == event) => {
                    self.note(event, action.node, NoteKind::Request, words::broadcasts(&name));
                }
                Problem::Replication => {
                    requested.push(command);
                    arrows.push(self.client_arrow(world, action, command));
                }
                _ => {}
            }
        }

        let mut round = first_round;
        for arrow in arrows {
            if self.arrows.last().is_some_and(|previous| !share_round(previous, &arrow, messages)) {
                round += 1;
            }
            self.arrows.push(Arrow { round, ..arrow });
        }
    }

    /// Returns the arrow of a client's request, or of the reply to it. The caller assigns its round.
    fn client_arrow(&self, world: &World, action: &NodeAction, command: Command) -> Arrow {
        let node = action.node.index();
        let is_request = matches!(action.kind, NodeActionKind::Request(_));
        let (from, to) = if is_request { (self.clients, node) } else { (node, self.clients) };
        // A request that runs no handler has not reached its node.
        let is_lost = is_request && !world.trace().events[action.event as usize].runs_handler();
        Arrow {
            id: None,
            round: 0,
            name: if is_request { words::REQUEST } else { words::REPLY },
            parts: vec![payload::commands(world, &[command])],
            from,
            to,
            sent: action.event,
            end: if is_lost { End::Lost } else { End::Arrives(action.event) },
            barrier: None,
            stopped_by: None,
            ink: colour::colour(command, world.values()).map_or(Ink::Text, Ink::Command),
            is_reply: !is_request,
            is_faded: false,
            after_timeout: false,
        }
    }
}

/// Returns the commands whose clients get a reply through `action`.
fn answered_commands<'a>(world: &World, action: &'a NodeAction) -> &'a [Command] {
    // With Byzantine nodes, a client cannot trust a single reply, so every node replies when it executes a command.
    let all_reply = world.scenario().protocol.tolerates_byzantine_faults();
    match &action.kind {
        NodeActionKind::Reply(command) if !all_reply => std::slice::from_ref(command),
        NodeActionKind::Delivery { commands, .. } if all_reply => commands.as_slice(),
        _ => &[],
    }
}

/// Returns whether consecutive arrows share a round. Replies always do, and requests do unless one of `messages`
/// arrives between them.
fn share_round(previous: &Arrow, next: &Arrow, messages: &[&Message]) -> bool {
    if previous.is_reply != next.is_reply {
        return false;
    }
    next.is_reply || !messages.iter().any(|message| (previous.sent..next.sent).contains(&message.record.ended))
}

/// Returns whether a client's request is worth drawing because one of `messages` carries its command later. Either the
/// node never received the request, or it kept the command and was the first to send it, with no retry by the client in
/// between.
fn is_sent_later(source: &Source<'_>, messages: &[&Message], request: &NodeAction, command: Command) -> bool {
    let Some(carrier) = messages.iter().find(|message| carries(&[**message], command)) else { return false };
    if carrier.handler <= request.event {
        return false;
    }
    let is_retry = |action: &NodeAction| {
        matches!(action.kind, NodeActionKind::Request(requested) if requested == command)
            && (request.event + 1..=carrier.handler).contains(&action.event)
    };
    let is_received = source.world.trace().events[request.event as usize].runs_handler();
    !is_received || (carrier.record.from == request.node && !source.actions.iter().any(is_retry))
}
