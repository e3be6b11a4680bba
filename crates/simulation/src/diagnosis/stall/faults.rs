//! Lists everything that could hold a run up, and removes it from a copy.

use crate::diagnosis::crashed_nodes;
use crate::scenario::{Action, Model, Scenario, Verb};
use crate::simulation::{MessageRule, World};
use consensus_protocols::protocol::{NodeId, Problem, SettingKind, SettingValue, SettingsError};
use consensus_protocols::protocols::flooding;

/// A disk is suspected if a write can take this long, µs.
const SLOW_WRITE_US: u64 = 10_000;
/// A longer timeout is at least this many times the present one.
const MIN_TIMEOUT_FACTOR: u64 = 3;
/// It is also this many times as long as the operation that has to fit into it.
const TIMEOUT_MARGIN: u64 = 2;

pub(super) type Settings = Vec<(&'static str, SettingValue)>;

/// An active fault, or a setting that may act like one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    Adversary,
    Loss,
    /// Messages are late, because GST has not come or because of a `destabilize` step.
    Lateness,
    SlowNode(NodeId),
    SlowLink(NodeId, NodeId),
    /// All partitions and cut links.
    Cuts,
    HeldMessages(Vec<u32>),
    Rule(MessageRule),
    Drift(NodeId),
    SlowDisks,
    Paused(NodeId),
    Crashed(NodeId),
    /// Holds the settings to try: longer timeouts, or growing ones.
    ShortTimeouts(Settings),
    /// Holds the length of a synchronous round that is enough for Δ.
    LongRounds(Settings),
}

impl Fault {
    /// Returns the faults that are in effect, those of the network first.
    pub(crate) fn active(world: &World) -> Vec<Fault> {
        let network = world.network();
        let config = network.config();
        let nodes = || NodeId::all(world.scenario().nodes.into());
        let may_lose = world.is_unstable() || config.model == Model::Asynchronous;
        let held: Vec<u32> = world.in_flight().filter(|(_, flight)| flight.held).map(|(_, flight)| flight.id).collect();
        let drifts =
            |node: &NodeId| world.clock(*node, 0).is_some_and(|(_, ppm)| ppm.unsigned_abs() > config.drift_ppm);

        let mut faults = Vec::new();
        faults.extend(world.has_active_adversary().then_some(Fault::Adversary));
        faults.extend((may_lose && config.loss_ppm > 0).then_some(Fault::Loss));
        faults.extend((world.is_unstable() || network.lateness().is_some()).then_some(Fault::Lateness));
        faults.extend(nodes().filter(|node| network.slowness(*node, *node) > 0).map(Fault::SlowNode));
        faults.extend(network.slow_links().iter().map(|&(from, to, _)| Fault::SlowLink(from, to)));
        faults.extend(has_relevant_cuts(world).then_some(Fault::Cuts));
        faults.extend((!held.is_empty()).then_some(Fault::HeldMessages(held)));
        faults.extend(world.message_rules().map(Fault::Rule));
        faults.extend(nodes().filter(drifts).map(Fault::Drift));
        faults.extend((world.scenario().disk.max_us >= SLOW_WRITE_US).then_some(Fault::SlowDisks));
        faults.extend(nodes().filter(|node| world.paused(*node)).map(Fault::Paused));
        faults.extend(crashed_nodes(world).iter().map(Fault::Crashed));
        faults
    }

    /// Returns the actions with which a user ends the fault. There are none if that takes a new run.
    pub(super) fn actions(&self, world: &World) -> Vec<Action> {
        let verb = match *self {
            Fault::Adversary => Verb::StopAdversary,
            Fault::Lateness => return Vec::from_iter(world.step_to_usual_delays().map(Action::Step)),
            Fault::Loss if world.is_unstable() => Verb::Stabilize,
            Fault::SlowNode(node) => Verb::Slow { node, by_us: 0 },
            Fault::SlowLink(from, to) => Verb::SlowLink { from, to, by_us: 0 },
            Fault::Cuts => Verb::Heal,
            Fault::Drift(node) => Verb::Skew { node, by_us: 0, ppm: 0 },
            Fault::Paused(node) => Verb::Resume { node },
            Fault::Crashed(node) => Verb::Restart { node, disk_lost: false },
            Fault::HeldMessages(ref ids) => return ids.iter().map(|&id| Action::ReleaseMessage { id }).collect(),
            Fault::Loss | Fault::Rule(_) | Fault::SlowDisks | Fault::ShortTimeouts(_) | Fault::LongRounds(_) => {
                return Vec::new();
            }
        };
        vec![Action::Step(verb)]
    }

    /// Removes this fault, and no other, from a copy of the run. Fails if the protocol rejects the longer timeouts.
    pub(crate) fn remove(&self, copy: &mut World) -> Result<(), SettingsError> {
        match self {
            Fault::Loss => copy.remove_loss(),
            Fault::Lateness => copy.remove_lateness(),
            Fault::Rule(rule) => copy.remove_message_rule(*rule),
            Fault::SlowDisks => copy.use_default_disks(),
            Fault::ShortTimeouts(settings) => copy.reconfigure(|scenario| set_all(scenario, settings))?,
            _ => self.actions(copy).iter().for_each(|action| copy.apply(action)),
        }
        Ok(())
    }

    /// Returns the time of the last step that has caused this fault, in µs, or `None` if no step has.
    pub(crate) fn began_at(&self, world: &World) -> Option<u64> {
        let is_cause = |verb: &Verb| self.is_caused_by(verb);
        let causes = world.attempts().filter(|attempt| attempt.resolved.as_ref().is_some_and(is_cause));
        causes.map(|attempt| attempt.at_us).max()
    }

    pub(crate) fn is_caused_by(&self, verb: &Verb) -> bool {
        match (self, verb) {
            (Fault::Adversary, Verb::StartAdversary)
            | (Fault::Lateness, Verb::Destabilize(_))
            | (Fault::Cuts, Verb::Cut { .. } | Verb::Partition { .. }) => true,
            (Fault::SlowLink(sender, receiver), Verb::SlowLink { from, to, .. }) => (sender, receiver) == (from, to),
            (Fault::SlowNode(faulty), Verb::Slow { node, .. })
            | (Fault::Drift(faulty), Verb::Skew { node, .. })
            | (Fault::Paused(faulty), Verb::Pause { node })
            | (Fault::Crashed(faulty), Verb::Crash { node }) => faulty == node,
            _ => false,
        }
    }

    pub(super) fn node(&self) -> Option<NodeId> {
        match *self {
            Fault::SlowNode(node)
            | Fault::SlowLink(node, _)
            | Fault::Drift(node)
            | Fault::Paused(node)
            | Fault::Crashed(node) => Some(node),
            _ => None,
        }
    }

    /// Returns whether the fault concerns the time that messages take.
    pub(crate) fn is_delay(&self) -> bool {
        matches!(
            self,
            Fault::Lateness
                | Fault::SlowNode(_)
                | Fault::SlowLink(..)
                | Fault::SlowDisks
                | Fault::ShortTimeouts(_)
                | Fault::LongRounds(_)
        )
    }

    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self, Fault::ShortTimeouts(_))
    }
}

/// Returns the fault of rounds that are longer than their default, if Δ has held throughout.
pub(super) fn long_rounds(world: &World) -> Option<Fault> {
    let scenario = world.scenario();
    let is_timely = scenario.network.model != Model::Asynchronous
        && world.unstable_periods().next().is_none()
        && world.lapses(world.now()).is_empty();
    if !is_timely || !scenario.protocol.settings.contains(&flooding::ROUND_MS) {
        return None;
    }
    let default_us = flooding::round_us(&Scenario { settings: Vec::new(), ..Scenario::clone(scenario) }.setup());
    let shorter = (flooding::ROUND_MS.name, SettingValue::Integer(default_us.div_ceil(1000)));
    (flooding::round_us(&scenario.setup()) > default_us).then(|| Fault::LongRounds(vec![shorter]))
}

pub(super) fn set_all(scenario: &mut Scenario, settings: &Settings) {
    scenario.settings.retain(|(name, _)| settings.iter().all(|(changed, _)| changed != name));
    // The items of list settings must stay at the end.
    scenario.settings.splice(..0, settings.iter().copied());
}

/// Returns a value for each of the protocol's timeouts that leaves ample time if a message takes `delay_us`.
pub(super) fn longer_timeouts(world: &World, delay_us: u64) -> Settings {
    let deadlines = world.deadlines();
    let mut settings = Settings::new();
    for setting in world.scenario().protocol.settings {
        let durations_ms = deadlines.iter().filter(|deadline| deadline.setting == setting.name).map(|deadline| {
            let interval_ms = deadline.interval.and_then(|name| world.setting_range_ms(name)).map_or(0, |(ms, _)| ms);
            (deadline.messages * delay_us + deadline.writes * world.scenario().disk.max_us) / 1000 + interval_ms
        });
        let Some((needed_ms, (present_ms, _))) = durations_ms.max().zip(world.setting_range_ms(setting.name)) else {
            continue;
        };
        let ms = (TIMEOUT_MARGIN * needed_ms).max(MIN_TIMEOUT_FACTOR * present_ms).max(1);
        let ms = ms.next_multiple_of(10_u64.pow(ms.ilog10()));
        let value = match setting.kind {
            SettingKind::Timeout { max, .. } => SettingValue::Range(ms.min(max / 2), (2 * ms).min(max)),
            SettingKind::Integer { max, .. } => SettingValue::Integer(ms.min(max)),
            SettingKind::Flag { .. } => continue,
        };
        settings.push((setting.name, value));
    }
    settings
}

/// Returns a range for the first timeout that is meant to be random but has one value. The range is no longer than that
/// value, so it can help only by its variation.
pub fn varied_timeouts(world: &World) -> Option<Vec<(&'static str, SettingValue)>> {
    let mut ranges =
        world.scenario().protocol.settings.iter().filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
    let name = ranges.next()?.name;
    let (min_ms, max_ms) = world.setting_range_ms(name)?;
    (min_ms == max_ms && max_ms > 2).then(|| vec![(name, SettingValue::Range(2 * max_ms / 3, max_ms))])
}

/// Returns whether links are cut, other than those of crashed nodes that the protocol can do without.
fn has_relevant_cuts(world: &World) -> bool {
    let (network, up) = (world.network(), world.up());
    if world.can_progress() && world.scenario().protocol.problem != Problem::Broadcast {
        up.iter().any(|from| up.iter().any(|to| from != to && network.blocked(from, to)))
    } else {
        !network.is_fully_connected()
    }
}
