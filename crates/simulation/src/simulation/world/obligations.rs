//! Computes the inputs of the liveness check: whether progress is required, of which nodes, and within what time.
//!
//! Δ is the bound on message delay, which holds from the global stabilisation time (GST) on. A *program* is a
//! user-written protocol.

use super::World;
use crate::properties::{Assumption, Conditions};
use crate::scenario::Model;
use crate::simulation::network::InFlight;
use consensus_protocols::protocol::*;

/// The longest client timeout that the protocols' liveness bounds allow for, in µs. A longer one scales them up.
const CLIENT_TIMEOUT_US: u64 = 2_000_000;
/// The number of sequential messages and disk writes that the liveness bound allows for each outstanding command.
const STEPS_PER_COMMAND: u64 = 4;
/// The coins of n nodes agree once in about 2ⁿ rounds. Up to this multiple of 2ⁿ undecided rounds count as bad luck
/// rather than a stall.
const UNLUCKY_ROUNDS_FACTOR: u64 = 16;

impl World {
    /// Returns the current inputs of the liveness check. `stalled_why` is the diagnosed cause of a stall, if any.
    pub(super) fn conditions<'a>(&self, stalled_why: Option<&'a str>) -> Conditions<'a> {
        let up = self.running_members();
        let gst = self.network.config().gst_us;
        let bound_us = self.liveness_bound();
        let can_progress = self.can_progress();
        let is_stable = can_progress && self.now >= gst && !self.has_late_message();
        // The deadline for progress runs from the last disturbance, GST or coin toss, whichever is latest.
        let last_coin_toss = self.last_toss().unwrap_or(0);
        let stable_since = self.disturbances.settled_at().max(gst).max(last_coin_toss);

        let model_allows_progress = bound_us.is_some() || self.is_live_without_delay_bound();
        let promised = model_allows_progress && can_progress && self.meets_liveness_assumptions();
        Conditions {
            bound_us,
            good_since: is_stable.then_some(stable_since),
            up,
            connected: self.largest_group(up),
            must_deliver: self.must_deliver(),
            quiescent: self.has_nothing_pending(),
            stalled_why,
            promised,
        }
    }

    fn meets_liveness_assumptions(&self) -> bool {
        self.timing_breaches().is_empty() && !self.has_broken_liveness_assumption() && self.failure().is_none()
    }

    /// Returns whether no script step, message, client retry, disk write or timer is left that could lead to progress.
    fn has_nothing_pending(&self) -> bool {
        (self.ended.is_some() || self.script.done(&self.scenario))
            && self.in_flight().next().is_none()
            && !self.may_rely_on_retries()
            && self.nodes.iter().all(|node| !node.disk.is_writing() && node.timers.iter().all(|timer| !timer.is_armed))
    }

    /// Returns whether a message in flight will arrive later than Δ allows, so that GST has not come yet.
    fn has_late_message(&self) -> bool {
        let config = self.network.config();
        let up = self.up();
        self.in_flight().any(|(_, &InFlight { from, to, held, sent_at, arrives_at, .. })| {
            let will_arrive = !held && up.contains(to) && !self.network.blocked(from, to);
            will_arrive && from != to && arrives_at > sent_at.max(config.gst_us) + config.delta_us
        })
    }

    /// Widens `conditions` to all honest members that are up, even paused or disconnected ones, without requiring
    /// progress.
    pub(super) fn for_all_up_members<'a>(&self, conditions: Conditions<'a>) -> Conditions<'a> {
        let all = self.honest(self.up()).intersection(self.members());
        Conditions { up: all, must_deliver: all, promised: false, quiescent: false, stalled_why: None, ..conditions }
    }

    /// Returns whether the protocol promises progress in this run at present.
    pub fn promises_progress(&self) -> bool {
        self.conditions(None).promised
    }

    /// Returns since when the running, connected nodes have had pending work without a new delivery, in µs. If
    /// `everywhere` is set, considers all nodes that are up.
    pub(crate) fn pending_since(&self, everywhere: bool) -> Option<u64> {
        let conditions = self.conditions(None);
        let conditions = if everywhere { self.for_all_up_members(conditions) } else { conditions };
        let (since, _) = self.evaluated_monitor(&conditions).longest_pending()?;
        Some(since.max(self.progress.advanced_at))
    }

    /// Returns the time within which the protocol must make progress under good conditions, in µs. It grows with the
    /// timeouts, the delays of messages and writes, and the number of commands that wait at once.
    fn liveness_bound(&self) -> Option<u64> {
        let config = self.network.config();
        if config.model == Model::Asynchronous || self.network.manual() {
            return None;
        }
        let (base_ms, steps) = self.scenario.protocol.liveness_bound;
        // A program states its own deadline.
        let backlog_steps =
            if self.is_program { 0 } else { STEPS_PER_COMMAND * u64::from(self.clients.max_outstanding) };
        let timeouts_us = base_ms * 1000 * self.timeout_factor() * self.cluster.max_timeout_factor();
        let steps_us = steps.max(backlog_steps) * self.longest_step();
        Some(timeouts_us + steps_us)
    }

    /// Returns the larger of Δ and the longest disk write, in µs.
    pub(crate) fn longest_step(&self) -> u64 {
        self.network.config().delta_us.max(self.scenario.disk.max_us)
    }

    /// Returns the factor by which the timeouts of the nodes and the clients exceed their defaults.
    fn timeout_factor(&self) -> u64 {
        let mut factor: u64 = 1;
        for setting in self.scenario.protocol.settings {
            let default_ms = match setting.kind {
                SettingKind::Timeout { default: (_, high), .. } => high,
                SettingKind::Integer { default, .. } if default > 0 && setting.name.ends_with("_ms") => default,
                _ => continue,
            };
            if let Some((_, configured_ms)) = self.setting_range_ms(setting.name) {
                factor = factor.max(configured_ms.div_ceil(default_ms.max(1)));
            }
        }

        if self.clients.tries_other_nodes()
            && let Some(clients) = self.scenario.clients
        {
            factor = factor.max(clients.timeout_us.div_ceil(CLIENT_TIMEOUT_US));
        }
        factor
    }

    /// Returns the start of the latest round, in µs, if the protocol is randomised and bad luck can still explain why
    /// it has not decided. Asynchronous consensus needs randomness (Fischer, Lynch and Paterson 1985), and has no fixed
    /// deadline.
    pub fn last_toss(&self) -> Option<u64> {
        let info = self.scenario.protocol;
        let tosses_coins = info.problem == Problem::Consensus && info.model().randomised;
        if !tosses_coins || self.progress.frontier > 0 {
            return None;
        }
        let plausible_rounds = 1..(UNLUCKY_ROUNDS_FACTOR << self.nodes.len());
        plausible_rounds.contains(&self.progress.highest_epoch).then_some(self.progress.epoch_at)
    }

    /// Returns a current leader, or else a possible leader, that `client` cannot reach. Nodes do not forward requests,
    /// so the protocol is not required to answer such a client.
    pub fn out_of_reach(&self, client: ClientId) -> Option<NodeId> {
        if !self.clients.tries_other_nodes() {
            return None;
        }
        let home = self.clients.home(client.0)?;
        let running = self.honest(self.running());
        let group = self.largest_group(self.running_members());
        let reaches_group = |node: &NodeId| group.iter().any(|other| !self.network.blocked(*node, other));
        let leaders = running.iter().filter(|node| self.leadership(*node).is_some()).filter(reaches_group);
        leaders.chain(self.possible_leaders().iter()).find(|node| self.network.blocked(home, *node))
    }

    /// Returns whether a client retry could still lead to progress. It can reach the leader after a redirect, and a
    /// program may have no timers and leave all retransmission to its clients.
    fn may_rely_on_retries(&self) -> bool {
        let protocol = self.scenario.protocol;
        if self.is_program {
            return protocol.problem != Problem::Broadcast && self.clients.outstanding() > 0;
        }
        self.clients.tries_other_nodes() && !protocol.is_leaderless_log() && self.clients.waiting_since().is_some()
    }

    /// Returns whether the protocol guarantees progress without a bound on delays. None does under a manual scheduler,
    /// which can hold a message forever.
    fn is_live_without_delay_bound(&self) -> bool {
        self.scenario.protocol.timing == TimingModel::Asynchronous && !self.network.manual()
    }

    /// Returns whether the run broke an assumption that progress depends on. Lost messages do not count if the protocol
    /// retransmits them.
    fn has_broken_liveness_assumption(&self) -> bool {
        let protocol = self.scenario.protocol;
        if self.ledger.is_broken(Assumption::StableStorage) || self.ledger.is_broken(Assumption::CrashStop) {
            return true;
        }
        // A synchronous protocol depends on every assumption.
        if protocol.timing == TimingModel::Synchronous && !self.ledger.is_clean() {
            return true;
        }
        let loses_messages = self.ledger.is_broken(Assumption::ReliableLinks) || self.network.config().loss_ppm > 0;
        loses_messages && protocol.needs_reliable_links(&self.scenario.settings)
    }
}
