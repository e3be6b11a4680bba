//! The text of the Network panel.

use super::{Baseline, Failover, Turn, Unavailable, outcome};
use crate::timeline::curve::ProgressChart;
use crate::timeline::{self};
use consensus_protocols::protocol::{Problem, ProtocolInfo, TimingModel};
use consensus_simulation::scenario::{Links, Model, Network, Scenario};
use consensus_simulation::simulation::World;

pub const TITLE: &str = "Network";
pub const HINT: &str = "Change the delay, the timeout and the loss of messages";
pub const DELAY: &str = "Delay, from now on";
pub const REPLAYS: &str = "These replay the run with the same faults:";
pub const GROWTH: &str = "Growing timeouts";
pub const GROWTH_NOTE: &str = "double on expiry";
pub const GROWTH_IN_PRACTICE: &str = "These timeouts never shrink, which slows every later failover. Raft’s paper keeps \
    its timeouts fixed, and Tendermint and HotStuff reset theirs after a decision.";
pub const SWEEP_LINK: &str = "How slow is too slow? Compare the protocols";
pub const MESSAGES_LOST: &str = "Messages lost";
pub const EMBED_CONTROLS: &str = "Give readers the three menus and the Network panel";

pub(super) const IRREGULAR: &str = "irregular";
pub(super) const USUAL: &str = "as usual";
pub(super) const LOSS: &str = "The links do not retransmit.";
pub(super) const LOSS_BEFORE_GST: &str = "The links do not retransmit. Loss ends at GST.";
pub(super) const NO_LOSS_AFTER_GST: &str = "GST has come, so nothing is lost until you raise the delay.";
pub(super) const LINKS_RETRANSMIT: &str = "These links retransmit, so a loss acts as a delay.";

pub const WITH_GROWTH: &str = "growing timeouts";

/// Formats a duration, as in "36 ms" or "1.2 s".
pub fn duration(us: u64) -> String {
    if us < 1_000_000 { format!("{} ms", us / 1000) } else { format!("{} s", (us as f64 / 1e5).round() / 10.0) }
}

/// Formats a range of durations, as in "150 to 300 ms" or "600 ms to 1.2 s".
pub fn range(min_us: u64, max_us: u64) -> String {
    let [min, max] = [min_us, max_us].map(duration);
    if min == max {
        return max;
    }
    let shared_unit = if max_us < 1_000_000 { " ms" } else { " s" };
    format!("{} to {max}", min.trim_end_matches(shared_unit))
}

/// Names the assumption that lost messages break, for a protocol that relies on its links to retransmit them.
pub(crate) fn assumes_tcp(scenario: &Scenario) -> Option<String> {
    let is_broken =
        scenario.protocol.fifo_channels && scenario.network.loss_ppm > 0 && scenario.network.links == Links::AnyOrder;
    is_broken.then(|| format!("{} assumes TCP, but these links lose messages for good.", scenario.protocol.title))
}

pub fn timeout(protocol: &ProtocolInfo) -> &'static str {
    if protocol.timing == TimingModel::Synchronous { "Round" } else { "Timeout" }
}

/// Names a turn for the Undo button.
pub(crate) fn change(turn: Turn, protocol: &ProtocolInfo) -> &'static str {
    match turn {
        Turn::Delay(_) => "delay",
        Turn::Timeout(_) if protocol.timing == TimingModel::Synchronous => "round",
        Turn::Timeout(_) => "timeout",
        Turn::Growth(_) => WITH_GROWTH,
        Turn::Loss(_) => "loss",
    }
}

/// Says what a delay above Δ means in a network's model.
pub(super) fn delay_note(network: &Network, exceeds_delta: bool) -> String {
    let delta = duration(network.delta_us);
    match (network.model, exceeds_delta) {
        (Model::Synchronous, false) => format!("Above Δ = {delta}, the model’s assumption breaks."),
        (Model::Synchronous, true) => format!("Above Δ = {delta}: the model’s assumption is broken."),
        (Model::PartiallySynchronous, false) => format!("Delays above Δ = {delta} are allowed until GST."),
        (Model::PartiallySynchronous, true) => format!("Above Δ = {delta}: this is the time before GST."),
        (Model::Asynchronous, _) => "This model has no Δ, so any delay is allowed.".to_owned(),
    }
}

pub fn unavailable(reason: Unavailable) -> &'static str {
    match reason {
        Unavailable::Challenge => "A challenge keeps its own delays.",
        Unavailable::Activity => "This exercise fixes it. You can change it under Play.",
        Unavailable::NoRandomDelays => "In this run, you or an adversary schedule each event.",
        Unavailable::Ended => "The run has ended. Go back in time to change it.",
        Unavailable::SingleNode => "A single node needs no network.",
        Unavailable::NoFailureDetector => "This protocol suspects no node, so it needs none.",
        Unavailable::NoLeaderBasedLog => "Only the logs with a leader have this setting.",
        Unavailable::LosslessModel => "The synchronous model loses no messages.",
    }
}

/// Describes the last failover, and compares it with that of the run before the replay.
pub fn failover(failover: Failover, now_us: u64, baseline: Option<&Baseline>) -> String {
    let before = match baseline.and_then(|baseline| baseline.failover) {
        Some(Failover::Took(us)) => format!(" (before the replay: {})", duration(us)),
        _ => String::new(),
    };
    match failover {
        Failover::Took(us) => format!("The failover took {}{before}.", duration(us)),
        Failover::PendingSince(at) => {
            format!("The failover has taken {} so far{before}.", duration(now_us.saturating_sub(at)))
        }
        Failover::Skipped(at) => format!("No node led at {}, so that crash was skipped.", duration(at)),
    }
}

/// Says how far a run has come, and how long its last commands took.
pub fn progress(world: &World, chart: &ProgressChart) -> String {
    let count = timeline::words::count(chart);
    let latency = if chart.problem == Problem::Replication { outcome::recent_latency(world) } else { None };
    let latency = latency.map(|us| format!(" The last ones took {} on average.", duration(us))).unwrap_or_default();
    format!("At {}: {count}.{latency}", duration(chart.now))
}

/// Says how soon a log has committed after the network stabilised, if it has.
pub fn recovery(world: &World) -> Option<String> {
    if world.scenario().protocol.problem != Problem::Replication {
        return None;
    }
    let stabilized_at = world.stabilized_at()?;
    let wait_us = outcome::first_commit(world, stabilized_at)? - stabilized_at;
    Some(format!(
        "The network stabilised at {}, and the next commit came {} later.",
        duration(stabilized_at),
        duration(wait_us)
    ))
}

/// Says that a replay has the timeout `kept` instead of `usual`. Both are ranges in ms.
pub(crate) fn kept_timeout(kept: (u64, u64), usual: (u64, u64)) -> String {
    let [kept, usual] = [kept, usual].map(|(min_ms, max_ms)| range(min_ms * 1000, max_ms * 1000));
    format!("This run keeps the earlier one’s timeout of {kept}, instead of its usual {usual}.")
}
