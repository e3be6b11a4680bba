//! Lists the [`Change`]s that could help a run, and makes them in a copy.

use crate::account::{Change, Fault, Settings};
use crate::diagnosis::Cause;
use crate::scenario::{Action, Model, Scenario, Verb};
use crate::simulation::World;
use crate::sorting::CompactSort;
use consensus_protocols::protocol::{NodeId, Problem, SettingKind, SettingValue, SettingsError, growing_timeouts};
use consensus_protocols::protocols::flooding;

/// A longer timeout is at least this many times the present one.
const MIN_TIMEOUT_FACTOR: u64 = 3;
/// It is also this many times as long as the operation that has to fit into it.
const TIMEOUT_MARGIN: u64 = 2;

impl Change {
    /// Returns the removal of each fault that can be removed, those of the network first.
    pub(super) fn removals(world: &World) -> Vec<Change> {
        let mut changes = Vec::new();
        for fault in Fault::active(world) {
            match fault {
                Fault::Down(nodes) => changes.extend(nodes.iter().map(Change::Restart)),
                Fault::Paused(nodes) => changes.extend(nodes.iter().map(Change::Resume)),
                Fault::Slow(nodes) => changes.extend(nodes.iter().map(Change::SpeedUp)),
                Fault::Drift(nodes) => changes.extend(nodes.iter().map(Change::CorrectClock)),
                Fault::Partition(_) | Fault::CutLinks(_) => {
                    changes.extend(has_relevant_cuts(world).then_some(Change::Heal));
                }
                Fault::SlowLinks(links) => {
                    changes.extend(links.iter().map(|&(from, to)| Change::SpeedUpLink(from, to)))
                }
                Fault::Held(ids) => changes.push(Change::Release(ids)),
                Fault::Filter(pattern) => changes.push(Change::LiftFilter(pattern)),
                Fault::SlowDisks(_) => changes.push(Change::FasterDisks),
                Fault::Loss(_) => changes.push(Change::EndLoss),
                Fault::Unstable | Fault::Late(_) => changes.push(Change::EndLateness),
                Fault::Adversary => changes.push(Change::StopAdversary),
                Fault::LostDisk(_) | Fault::Byzantine(_) | Fault::Scheduler => {}
            }
        }
        changes.dedup();
        changes.compact_sort_by_key(|change| match change {
            Change::StopAdversary => 0,
            Change::EndLoss => 1,
            Change::EndLateness => 2,
            Change::SpeedUp(_) | Change::SpeedUpLink(..) => 3,
            Change::Resume(_) => 5,
            Change::Restart(_) => 6,
            _ => 4,
        });
        changes
    }

    /// Returns the actions with which a user makes the change. There are none if that takes a new run.
    pub(super) fn actions(&self, world: &World) -> Vec<Action> {
        let verb = match *self {
            Change::StopAdversary => Verb::StopAdversary,
            Change::EndLateness => return Vec::from_iter(world.step_to_usual_delays().map(Action::Step)),
            Change::EndLoss if world.is_unstable() => Verb::Stabilize,
            Change::SpeedUp(node) => Verb::Slow { node, by_us: 0 },
            Change::SpeedUpLink(from, to) => Verb::SlowLink { from, to, by_us: 0 },
            Change::Heal => Verb::Heal,
            Change::CorrectClock(node) => Verb::Skew { node, by_us: 0, ppm: 0 },
            Change::Resume(node) => Verb::Resume { node },
            Change::Restart(node) => Verb::Restart { node, disk_lost: false },
            Change::Release(ref ids) => return ids.iter().map(|&id| Action::ReleaseMessage { id }).collect(),
            _ => return Vec::new(),
        };
        vec![Action::Step(verb)]
    }

    /// Makes this change, and no other, in a copy of the run. Fails if the protocol rejects its settings.
    pub(super) fn apply(&self, copy: &mut World) -> Result<(), SettingsError> {
        match self {
            Change::EndLoss => copy.remove_loss(),
            Change::EndLateness => copy.remove_lateness(),
            Change::LiftFilter(pattern) => copy.remove_message_rule(*pattern),
            Change::FasterDisks => copy.use_default_disks(),
            _ if self.is_timeout() => copy.reconfigure(|scenario| set_all(scenario, self.settings()))?,
            _ => self.actions(copy).iter().for_each(|action| copy.apply(action)),
        }
        Ok(())
    }

    /// Returns the settings that it changes.
    pub(super) fn settings(&self) -> &[(&'static str, SettingValue)] {
        match self {
            Change::LongerTimeouts(settings) | Change::RandomTimeouts(settings) | Change::ShorterRounds(settings) => {
                settings
            }
            Change::GrowingTimeouts => &[growing_timeouts::ENABLED],
            _ => &[],
        }
    }

    /// Returns the cause of a stall that this change ends.
    pub(super) fn cause(&self, world: &World) -> Cause {
        match self {
            Change::StopAdversary | Change::EndLateness | Change::SpeedUp(_) | Change::SpeedUpLink(..) => {
                Cause::LateMessages
            }
            Change::LiftFilter(pattern)
                if world.message_rules().any(|rule| rule.pattern == *pattern && rule.delay_us.is_some()) =>
            {
                Cause::LateMessages
            }
            Change::EndLoss | Change::LiftFilter(_) => Cause::LostMessages,
            Change::Heal => Cause::DisturbedElections,
            Change::Release(_) => Cause::HeldMessage,
            Change::FasterDisks => Cause::SlowDisks,
            Change::Resume(_) | Change::Restart(_) => Cause::SilentQuorum,
            Change::ShorterRounds(_) => Cause::SlowProgress,
            Change::CorrectClock(_)
            | Change::LongerTimeouts(_)
            | Change::RandomTimeouts(_)
            | Change::GrowingTimeouts => Cause::ShortTimeouts,
        }
    }

    pub(super) fn node(&self) -> Option<NodeId> {
        match *self {
            Change::SpeedUp(node)
            | Change::SpeedUpLink(node, _)
            | Change::CorrectClock(node)
            | Change::Resume(node)
            | Change::Restart(node) => Some(node),
            _ => None,
        }
    }

    pub(super) fn is_timeout(&self) -> bool {
        matches!(self, Change::LongerTimeouts(_) | Change::RandomTimeouts(_) | Change::GrowingTimeouts)
    }
}

/// Returns the change to the default length of a round, if the rounds are longer and Δ has held throughout.
pub(super) fn shorter_rounds(world: &World) -> Option<Change> {
    let scenario = world.scenario();
    let is_timely = scenario.network.model != Model::Asynchronous
        && world.unstable_periods().next().is_none()
        && world.lapses(world.now()).is_empty();
    if !is_timely || !scenario.protocol.settings.contains(&flooding::ROUND_MS) {
        return None;
    }
    let default_us = flooding::round_us(&Scenario { settings: Vec::new(), ..Scenario::clone(scenario) }.setup());
    let shorter = (flooding::ROUND_MS.name, SettingValue::Integer(default_us.div_ceil(1000)));
    (flooding::round_us(&scenario.setup()) > default_us).then(|| Change::ShorterRounds(vec![shorter]))
}

pub(super) fn set_all(scenario: &mut Scenario, settings: &[(&'static str, SettingValue)]) {
    scenario.settings.retain(|(name, _)| settings.iter().all(|(changed, _)| changed != name));
    // The items of list settings must stay at the end.
    scenario.settings.splice(..0, settings.iter().copied());
}

/// Returns a value for each of the protocol's timeouts that leaves ample time if a message takes `delay_us`.
pub(super) fn longer_timeouts(world: &World, delay_us: u64) -> Change {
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
    Change::LongerTimeouts(settings)
}

/// Returns a range for the first timeout that is meant to be random but has one value. The range is no longer than that
/// value, so it can help only by its variation.
pub(super) fn random_timeouts(world: &World) -> Option<Change> {
    let mut ranges =
        world.scenario().protocol.settings.iter().filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
    let name = ranges.next()?.name;
    let (min_ms, max_ms) = world.setting_range_ms(name)?;
    (min_ms == max_ms && max_ms > 2)
        .then(|| Change::RandomTimeouts(vec![(name, SettingValue::Range(2 * max_ms / 3, max_ms))]))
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
