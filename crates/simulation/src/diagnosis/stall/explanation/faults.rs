//! Describes faults, and their removal.

use super::{between, duration, range, sentence};
use crate::diagnosis::stall::faults::{Fault, varied_timeouts};
use crate::diagnosis::stall::leaders;
use crate::diagnosis::{is_or_are, names};
use crate::english::{self, percent};
use crate::scenario::bounds;
use crate::simulation::{MessageRule, TimingAssumption, World};
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue, growing_timeouts};

/// Returns a sentence that names all of `faults`.
pub(crate) fn describe(world: &World, faults: &[Fault]) -> String {
    let clauses = |faults| by_kind(faults).map(|group| clause(world, group));
    if let [Fault::SlowNode(node), absent @ ..] = faults
        && absent.iter().all(|fault| matches!(fault, Fault::Crashed(_) | Fault::Paused(_)))
        && leaders::participants(world).without(*node).len() < world.quorum()
    {
        let because = if absent.is_empty() { "" } else { ", because " };
        return format!("Every quorum needs the slow {node}{because}{}.", english::and(clauses(absent)));
    }
    sentence(clauses(faults).collect())
}

/// Returns the removal of `faults` as the subject of a sentence. `conjunction` is "and" or "or".
pub(crate) fn removal(world: &World, faults: &[Fault], conjunction: &str) -> String {
    let join = |items: Vec<String>| if conjunction == "or" { english::or(items) } else { english::and(items) };
    let phrase = |group: &[Fault]| {
        let nodes = nodes_of(group);
        let nodes = match conjunction {
            "or" if nodes.len() > 2 => "one of them".to_owned(),
            "or" => english::or(nodes.iter()),
            _ => names(nodes),
        };
        match &group[0] {
            Fault::Adversary => "stopping the adversary".to_owned(),
            Fault::Loss if !world.is_unstable() => "running without loss".to_owned(),
            Fault::Lateness if world.step_to_usual_delays().is_none() => "running without late messages".to_owned(),
            Fault::Lateness if !world.is_unstable() => "restoring the usual delays".to_owned(),
            Fault::Loss | Fault::Lateness => "stabilising the network".to_owned(),
            Fault::SlowNode(_) => format!("removing the slowdown of {nodes}"),
            Fault::SlowLink(..) => format!("removing the slowdown {}", join(links(group))),
            Fault::Cuts => "healing the network".to_owned(),
            Fault::HeldMessages(_) => "releasing what is held".to_owned(),
            Fault::Rule(_) => "letting those messages through".to_owned(),
            Fault::Drift(_) => format!("correcting the clock of {nodes}"),
            Fault::SlowDisks => "using faster disks".to_owned(),
            Fault::Paused(_) => format!("resuming {nodes}"),
            Fault::Crashed(_) => format!("restarting {nodes}"),
            Fault::ShortTimeouts(settings) if *settings == [growing_timeouts::ENABLED] => {
                "letting timeouts grow".to_owned()
            }
            Fault::ShortTimeouts(settings) | Fault::LongRounds(settings) => {
                format!("setting {}", english::and(settings.iter().map(assignment)))
            }
        }
    };
    let mut phrases: Vec<String> = by_kind(faults).map(phrase).collect();
    phrases.dedup();
    join(phrases)
}

/// Names a timeout with the value that was tried, as in "election_timeout_ms to between 3 and 6 s".
fn assignment(&(name, value): &(&str, SettingValue)) -> String {
    let value = match value {
        SettingValue::Range(min_ms, max_ms) => between(min_ms * 1000, max_ms * 1000),
        SettingValue::Integer(ms) => duration(ms * 1000),
        SettingValue::Flag(flag) => flag.to_string(),
    };
    format!("{name} to {value}")
}

fn by_kind(faults: &[Fault]) -> impl Iterator<Item = &[Fault]> {
    faults.chunk_by(|one, next| std::mem::discriminant(one) == std::mem::discriminant(next) && one.node().is_some())
}

fn nodes_of(faults: &[Fault]) -> NodeSet {
    faults.iter().filter_map(Fault::node).collect()
}

fn links(faults: &[Fault]) -> Vec<String> {
    let link =
        |fault: &Fault| if let Fault::SlowLink(from, to) = fault { Some(format!("from {from} to {to}")) } else { None };
    faults.iter().filter_map(link).collect()
}

/// Describes faults of one kind.
fn clause(world: &World, group: &[Fault]) -> String {
    let network = world.network();
    let nodes = nodes_of(group);
    let nodes_are = format!("{} {}", names(nodes), is_or_are(nodes));
    match &group[0] {
        Fault::Adversary if !world.has_unbounded_adversary() => {
            format!("the adversary delays messages by all of Δ = {}", duration(network.config().delta_us))
        }
        // This states the adversary's rule, because it may not have had a message to withhold yet.
        Fault::Adversary => {
            let limit =
                if world.is_unstable() { "and need not meet Δ before GST" } else { "but must deliver it in the end" };
            format!("the adversary holds back any message that could bring progress, {limit}")
        }
        Fault::Loss if network.in_order() => {
            format!("{} of all packets are lost and have to be sent again", percent(network.config().loss_ppm))
        }
        Fault::Loss => {
            let protocol = world.scenario().protocol;
            let lost = format!("{} of all messages are lost", percent(network.config().loss_ppm));
            if protocol.fifo_channels { format!("{lost}, whereas {} assumes TCP", protocol.title) } else { lost }
        }
        Fault::Lateness => match network.lateness() {
            Some(late) if late.share_ppm == bounds::MILLION => {
                format!("messages take {}", range(late.min_us, late.max_us))
            }
            Some(late) => {
                format!("{} of all messages take {}", percent(late.share_ppm), range(late.min_us, late.max_us))
            }
            None => "delays have no bound before GST".to_owned(),
        },

        Fault::SlowNode(_) => format!("{nodes_are} slowed down"),
        Fault::SlowLink(..) => format!("messages {} are slowed down", english::and(links(group))),
        Fault::Cuts => describe_cuts(world),
        Fault::HeldMessages(ids) => english::form(ids.len(), "a message is held", "messages are held").to_owned(),
        Fault::Rule(rule) => describe_rule(world, *rule),
        Fault::Drift(_) => format!("the clock runs at the wrong speed on {}", names(nodes)),
        Fault::SlowDisks => format!("the disks take up to {} for a write", duration(world.scenario().disk.max_us)),
        Fault::Paused(_) => format!("{nodes_are} paused"),
        Fault::Crashed(_) => format!("{nodes_are} down"),
        Fault::LongRounds(_) => "the rounds are much longer than the delays".to_owned(),
        Fault::ShortTimeouts(settings) if varied_timeouts(world).as_ref() == Some(settings) => {
            "the timeouts do not vary".to_owned()
        }
        Fault::ShortTimeouts(_) => {
            let assumption = world.timing_breaches().first().map(|breach| breach.assumption);
            assumption.unwrap_or(TimingAssumption::LongTimeouts).breach().to_owned()
        }
    }
}

fn describe_cuts(world: &World) -> String {
    let network = world.network();
    let nodes = || NodeId::all(world.scenario().nodes.into());
    let links = || nodes().flat_map(|from| nodes().map(move |to| (from, to)));
    let cuts: Vec<_> = links().filter(|&(from, to)| network.is_cut(from, to)).collect();
    match cuts[..] {
        [] => "the network is partitioned".to_owned(),
        _ if links().any(|(from, to)| network.is_parted(from, to)) => "some links are cut".to_owned(),
        [(from, to)] => format!("the link from {from} to {to} is cut"),
        _ if cuts.iter().all(|&(from, to)| !network.blocked(to, from)) => {
            "some links work in only one direction".to_owned()
        }
        _ => "some links are cut".to_owned(),
    }
}

fn describe_rule(world: &World, MessageRule { pattern, delay_us }: MessageRule) -> String {
    let kinds = world.scenario().protocol.message_kinds();
    let kind = pattern.kind.map(|kind| format!("{} ", kinds[usize::from(kind)].name)).unwrap_or_default();
    let from = pattern.from.map(|node| format!(" from {node}")).unwrap_or_default();
    let to = pattern.to.map(|node| format!(" to {node}")).unwrap_or_default();
    let verb = if delay_us.is_some() { "delays" } else { "drops" };
    format!("the script {verb} {kind}messages{from}{to}")
}
