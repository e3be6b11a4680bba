//! Checks the headline's claims about the visitor's latest change.

use crate::claims::Checked;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::{EventKind, MessageStatus};
use consensus_views::claims::change::{ChangeClaim, MessageFault};
use test_support::ensure;
use test_support::visitor::Moment;

pub(super) fn check(claim: &ChangeClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let network = world.network();
    let last_action = world.interventions().last().map(|intervention| &intervention.action);
    let others = |node: NodeId| witness.all.iter().filter(move |other| *other != node);
    match *claim {
        ChangeClaim::SlowNode { node, by_us } => {
            ensure!(by_us > 0);
            ensure!(
                others(node).all(|other| network.slowness(node, other).min(network.slowness(other, node)) >= by_us)
            );
        }
        ChangeClaim::SlowLink { from, to, by_us, is_both } => {
            ensure!(by_us > 0 && network.slowness(from, to) >= by_us);
            ensure!(!is_both || network.slowness(to, from) >= by_us);
        }
        ChangeClaim::Deaf(node) => {
            ensure!(witness.running().contains(node));
            ensure!(others(node).all(|other| network.blocked(other, node) && !network.blocked(node, other)));
        }
        ChangeClaim::Mute(node) => {
            ensure!(witness.running().contains(node));
            ensure!(others(node).all(|other| network.blocked(node, other) && !network.blocked(other, node)));
        }
        ChangeClaim::Message { fault, from, to, .. } => {
            let id = match (fault, last_action) {
                (MessageFault::Lost, Some(Action::DropMessage { id }))
                | (MessageFault::Duplicated, Some(Action::DuplicateMessage { id }))
                | (MessageFault::Delayed, Some(Action::DelayMessage { id, .. })) => *id,
                _ => return Err(format!("the last action was {last_action:?}")),
            };
            let message = world.trace().messages[id as usize];
            ensure!((message.from, message.to) == (from, to));
            ensure!(fault != MessageFault::Lost || message.status == MessageStatus::Lost);
        }
        ChangeClaim::TimedOutEarly(node) => {
            ensure!(matches!(last_action, Some(Action::Step(Verb::Fire { node: fired, .. })) if *fired == node));
        }
        ChangeClaim::ClockSet { node, by_us } => {
            let Some(&Action::Step(Verb::Skew { node: set, by_us: jump, .. })) = last_action else {
                return Err(format!("the last action was {last_action:?}"));
            };
            ensure!((set, jump) == (node, by_us));
        }
        ChangeClaim::WronglySuspected(node) => {
            let led = world.leaderships().iter().rev().find(|leadership| leadership.node == node);
            let led = led.ok_or("it has never led")?;
            let mut later = world.trace().events.iter().filter(|event| event.at >= led.from);
            ensure!(!later.any(|event| event.kind == EventKind::Crash && event.node == node));
        }
        ChangeClaim::NeedsReliableLinks => {
            ensure!(world.scenario().protocol.needs_reliable_links(&world.scenario().settings));
            ensure!(world.trace().messages.iter().any(|message| message.status == MessageStatus::Lost));
        }
        ChangeClaim::ByHand { waiting } => {
            ensure!(network.manual());
            ensure!(world.in_flight().filter(|(_, message)| message.held).count() == waiting);
        }
    }
    Ok(())
}
