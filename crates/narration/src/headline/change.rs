//! Makes the headline notice what the visitor has done, where the rest of the summary would not mention it.

use super::network::last_contested_leadership;
use super::summary::{Situation, Summary};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Intervention, Verb};
use consensus_simulation::simulation::{Event, EventKind, World};
use consensus_views::claims::change::{ChangeClaim, MessageFault};
use consensus_views::claims::{Claim, LogClaim, NetworkClaim};
use consensus_views::setup::by_hand::is_played_by_hand;
use consensus_views::state::run;

/// How long the headline mentions a momentary fault, and a wrong suspicion, µs.
const MOMENTARY_US: u64 = 1_000_000;
const SUSPICION_US: u64 = 2_000_000;

/// Emphasises the visitor's latest change and its direct effect. A run that was changed no longer asks to be broken.
pub(super) fn notice(situation: Situation<'_>, mut summary: Summary) -> Summary {
    let world = situation.world;
    if is_played_by_hand(world) || world.interventions().iter().any(|intervention| !is_proposal(&intervention.action)) {
        retire_opening(world, &mut summary);
    }
    let claims = if is_played_by_hand(world) {
        let waiting = world.in_flight().filter(|(_, message)| message.held).count();
        vec![ChangeClaim::ByHand { waiting }]
    } else if world.network().manual() {
        Vec::new()
    } else {
        let blames_delays = |claim: &Claim| matches!(claim, Claim::Network(NetworkClaim::TakenForDead { .. }));
        let suspicion = if summary.claims().any(blames_delays) { None } else { wrong_suspicion(situation) };
        suspicion.into_iter().chain(last_change(world)).collect()
    };
    if !claims.is_empty() {
        // The commit rule begins with "It", which would no longer refer to the leader.
        summary.body.retain(|claim| !matches!(claim, Claim::Log(LogClaim::CommitRule(_))));
    }
    claims.into_iter().rev().fold(summary, |summary, claim| summary.with_emphasis(Some(claim)))
}

fn is_proposal(action: &Action) -> bool {
    matches!(action, Action::Step(verb) if verb.is_proposal())
}

/// Replaces the title "Try to break it" by the leader or, without one, by the length of the log.
fn retire_opening(world: &World, summary: &mut Summary) {
    if let [title @ Claim::Log(LogClaim::Opening(_))] = &mut summary.title[..] {
        let leader = summary.stress.take_if(|claim| matches!(claim, Claim::Log(LogClaim::Leads(_))));
        *title = leader.unwrap_or_else(|| LogClaim::Committed(world.max_delivered_index()).into());
    }
}

/// Describes the last intervention while it matters.
fn last_change(world: &World) -> Vec<ChangeClaim> {
    let Some(Intervention { event, action }) = world.interventions().last() else { return Vec::new() };
    let Some(&event) = world.trace().events.get(*event as usize) else { return Vec::new() };
    let is_recent = world.now() < event.at + MOMENTARY_US;
    // An action can name a role, such as the leader. Its event has the node.
    let node = event.node;
    let claim = match *action {
        Action::Step(Verb::Slow { .. }) => {
            // The slowness of a node to itself counts it twice.
            let by_us = world.network().slowness(node, node) / 2;
            (by_us > 0).then_some(ChangeClaim::SlowNode { node, by_us })
        }
        Action::Step(Verb::SlowLink { .. }) => slow_link(world, event.node, event.peer),
        Action::Step(Verb::Cut { .. }) => [event.node, event.peer].into_iter().find_map(|node| one_way(world, node)),
        _ if !is_recent => None,
        Action::Step(Verb::Fire { .. }) if event.kind == EventKind::Skew => {
            Some(ChangeClaim::TimedOutEarly(event.node))
        }
        Action::Step(Verb::Skew { by_us, .. }) if by_us != 0 => Some(ChangeClaim::ClockSet { node: event.node, by_us }),
        Action::DropMessage { .. } | Action::DuplicateMessage { .. } | Action::DelayMessage { .. } => {
            message_fault(world, event)
        }
        _ => None,
    };
    let scenario = world.scenario();
    let is_lost = event.kind == EventKind::Drop && world.up().contains(event.peer);
    let is_final_loss = is_lost && scenario.protocol.needs_reliable_links(&scenario.settings);
    claim.into_iter().chain(is_final_loss.then_some(ChangeClaim::NeedsReliableLinks)).collect()
}

fn slow_link(world: &World, from: NodeId, to: NodeId) -> Option<ChangeClaim> {
    let links = world.network().slow_links();
    let &(.., by_us) = links.iter().find(|&&(sender, receiver, _)| (sender, receiver) == (from, to))?;
    let is_both = links.contains(&(to, from, by_us));
    let (from, to) = if is_both { (from.min(to), from.max(to)) } else { (from, to) };
    Some(ChangeClaim::SlowLink { from, to, by_us, is_both })
}

/// Returns the claim that all links of `node` work in one direction only, if that node is running.
fn one_way(world: &World, node: NodeId) -> Option<ChangeClaim> {
    if !run::running(world).contains(node) {
        return None;
    }
    let network = world.network();
    let others = || run::nodes(world).filter(|other| *other != node);
    if others().all(|other| network.blocked(other, node) && !network.blocked(node, other)) {
        return Some(ChangeClaim::Deaf(node));
    }
    let is_mute = others().all(|other| network.blocked(node, other) && !network.blocked(other, node));
    is_mute.then_some(ChangeClaim::Mute(node))
}

fn message_fault(world: &World, event: Event) -> Option<ChangeClaim> {
    let fault = match event.kind {
        EventKind::Drop => MessageFault::Lost,
        EventKind::Duplicate => MessageFault::Duplicated,
        EventKind::Delay => MessageFault::Delayed,
        _ => return None,
    };
    let kind = run::message_kind(world, event.aux).name;
    Some(ChangeClaim::Message { fault, kind, from: event.peer, to: event.node })
}

/// Names the leader of a log that is being replaced, or has just been, because the visitor made it seem to have crashed.
fn wrong_suspicion(situation: Situation<'_>) -> Option<ChangeClaim> {
    let Situation { world, cluster } = situation;
    if !run::is_log(world) || cluster.divided() || !world.byzantine_nodes().is_empty() {
        return None;
    }
    let deposed = last_contested_leadership(situation)?;
    let is_overtaken =
        cluster.nodes.iter().any(|node| node.id != deposed.node && node.up() && node.epoch > deposed.epoch);
    let has_crashed = run::faults(world)
        .any(|(_, fault)| fault.kind == EventKind::Crash && fault.node == deposed.node && fault.at >= deposed.from);
    if !is_overtaken || has_crashed {
        return None;
    }

    let misleads = |intervention: &&Intervention| {
        matches!(intervention.action, Action::Step(Verb::Pause { .. } | Verb::Fire { .. } | Verb::Skew { .. }))
            || matches!(
                intervention.action,
                Action::Step(Verb::Slow { by_us: 1.., .. } | Verb::SlowLink { by_us: 1.., .. })
            )
    };
    let cause = world.interventions().iter().rfind(misleads)?;
    let caused_at = world.trace().events.get(cause.event as usize)?.at;
    let successor = world.leaderships().last().filter(|last| last.epoch > deposed.epoch);
    let is_recent = successor.is_none_or(|successor| world.now() < successor.from + SUSPICION_US);
    let is_cause = caused_at >= deposed.from && successor.is_none_or(|successor| caused_at <= successor.from);
    (is_cause && is_recent).then_some(ChangeClaim::WronglySuspected(deposed.node))
}
