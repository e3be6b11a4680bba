//! What a run owes, and by when: the conditions and the bound by which liveness is judged.

use super::World;
use crate::properties::{Assumption, Conditions};
use crate::scenario::Model;
use crate::simulation::network::InFlight;
use consensus_protocols::protocol::*;

/// The longest timeout of a client for which the bounds of the protocols allow, µs.
const CLIENT_TIMEOUT_US: u64 = 2_000_000;
/// The number of messages and writes, one after the other, that the bound allows for each waiting command.
const STEPS_PER_COMMAND: u64 = 4;
/// The coins of n nodes agree once in about 2ⁿ rounds. This many times as many rounds can be bad luck.
const UNLUCKY: u64 = 16;

/// Something that a liveness property waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Obligation {
    /// The time from which it has been pending while the run delivered nothing new, µs.
    pub since: u64,
    /// What has not happened, as a clause.
    pub what: String,
}

impl World {
    pub(super) fn conditions<'a>(&self, stalled_why: Option<&'a str>) -> Conditions<'a> {
        let up = self.running_members();
        let gst = self.network.config().gst_us;
        let bound_us = self.liveness_bound();
        let can_progress = self.can_progress();
        let is_good = can_progress && self.now >= gst && !self.has_late_message();
        let good_since = self.disturbances.over_at().max(gst).max(self.last_toss().unwrap_or(0));
        Conditions {
            bound_us,
            good_since: is_good.then_some(good_since),
            up,
            connected: self.largest_group(up),
            must_deliver: self.must_deliver(),
            quiescent: (self.ended.is_some() || self.script.done(&self.scenario))
                && self.in_flight().next().is_none()
                && !self.may_rely_on_retries()
                && self.nodes.iter().all(|node| !node.disk.is_writing() && node.timers.iter().all(|timer| !timer.on)),
            stalled_why,
            promised: (bound_us.is_some() || self.needs_no_bound())
                && can_progress
                && self.timing_breaches().is_empty()
                && !self.liveness_lost()
                && self.failure().is_none(),
        }
    }

    /// Returns whether a message in flight will arrive later than Δ allows, so that GST has not come yet.
    fn has_late_message(&self) -> bool {
        let (config, up) = (self.network.config(), self.up());
        self.in_flight().any(|(_, &InFlight { from, to, held, sent_at, arrives_at, .. })| {
            let travels = !held && up.contains(to) && !self.network.blocked(from, to);
            travels && from != to && arrives_at > sent_at.max(config.gst_us) + config.delta_us
        })
    }

    /// Returns the conditions under which every member that is up counts, although progress is not promised to it.
    pub(super) fn unowed<'a>(&self, conditions: Conditions<'a>) -> Conditions<'a> {
        let all = self.honest(self.up()).intersection(self.members());
        Conditions { up: all, must_deliver: all, promised: false, quiescent: false, stalled_why: None, ..conditions }
    }

    /// Returns whether the protocol promises progress in this run at present.
    #[doc(hidden)]
    pub fn promises_progress(&self) -> bool {
        self.conditions(None).promised
    }

    /// Returns what has been pending for the longest time at the nodes that are running and connected, or with `everywhere`
    /// at all nodes that are up.
    pub(crate) fn obligation(&self, everywhere: bool) -> Option<Obligation> {
        let conditions = self.conditions(None);
        let monitor = self.judged_monitor(&if everywhere { self.unowed(conditions) } else { conditions });
        let (since, what) = monitor.longest_pending()?;
        Some(Obligation {
            since: since.max(self.progress.advanced_at),
            what: self.in_words(|words| what.render(words)),
        })
    }

    /// Returns the time within which the protocol must make progress under good conditions, µs. It grows with the timeouts,
    /// the delays of messages and writes, and the number of commands that wait at once.
    fn liveness_bound(&self) -> Option<u64> {
        let config = self.network.config();
        if config.model == Model::Asynchronous || self.network.manual() {
            return None;
        }
        let (base, steps) = self.scenario.protocol.liveness_bound;
        // A program states its own deadline.
        let backlog = if self.can_fail { 0 } else { STEPS_PER_COMMAND * u64::from(self.clients.most_outstanding) };
        Some(base * 1000 * self.timeout_factor() + steps.max(backlog) * self.longest_step())
    }

    /// Returns the longest time of a message that is on time, or of a write, µs.
    pub(crate) fn longest_step(&self) -> u64 {
        self.network.config().delta_us.max(self.scenario.disk.max_us)
    }

    /// Returns the factor by which the timeouts of the nodes and the clients exceed their defaults.
    fn timeout_factor(&self) -> u64 {
        let settings = self.scenario.protocol.settings.iter().filter_map(|setting| {
            let default = match setting.kind {
                SettingKind::Timeout { default: (_, high), .. } => high,
                SettingKind::Integer { default: default @ 1.., .. } if setting.name.ends_with("_ms") => default,
                _ => return None,
            };
            Some(self.milliseconds(setting.name)?.1.div_ceil(default.max(1)))
        });
        let clients = if self.clients.tries_other_nodes() { self.scenario.clients } else { None };
        let clients = clients.map(|clients| clients.timeout_us.div_ceil(CLIENT_TIMEOUT_US));
        settings.chain(clients).max().unwrap_or(1).max(1)
    }

    /// Returns the start of the newest round, µs, if the protocol tosses coins and can have been unlucky in all rounds so
    /// far. Consensus without a bound on delays needs coins (Fischer, Lynch and Paterson 1985), and has no deadline.
    #[doc(hidden)]
    pub fn last_toss(&self) -> Option<u64> {
        let info = self.scenario.protocol;
        let tosses = info.problem == Problem::Consensus && info.model().randomised;
        (tosses
            && self.progress.frontier == 0
            && (1..UNLUCKY << self.nodes.len()).contains(&self.progress.highest_epoch))
        .then_some(self.progress.epoch_at)
    }

    /// Returns a node that leads or can lead, and that `client` does not reach. No node passes a request on, so the protocol
    /// then owes that client nothing. A node that believes that it leads comes first.
    #[doc(hidden)]
    pub fn out_of_reach(&self, client: ClientId) -> Option<NodeId> {
        if !self.clients.tries_other_nodes() {
            return None;
        }
        let (home, running) = (self.clients.home(client.0)?, self.honest(self.running()));
        let group = self.largest_group(self.running_members());
        let is_heard = |node: &NodeId| group.iter().any(|other| !self.network.blocked(*node, other));
        let leaders = running.iter().filter(|node| self.leadership(*node).is_some()).filter(is_heard);
        leaders.chain(self.can_lead().iter()).find(|node| self.network.blocked(home, *node))
    }

    /// Whether a client will ask a program again. Unlike the built-in protocols, a program may have no timer and leave all
    /// retransmission to its clients.
    fn may_rely_on_retries(&self) -> bool {
        self.can_fail && self.scenario.protocol.problem != Problem::Broadcast && self.clients.outstanding() > 0
    }

    /// Whether the protocol promises progress although delays have no bound. A manual scheduler can hold a message for
    /// ever, so it promises nothing then.
    fn needs_no_bound(&self) -> bool {
        self.scenario.protocol.timing == TimingModel::Asynchronous && !self.network.manual()
    }

    /// Whether an assumption is broken on which progress depends. Lost messages do not count if the protocol sends
    /// them again.
    fn liveness_lost(&self) -> bool {
        let needs_links = self.scenario.protocol.needs_reliable_links(&self.scenario.settings);
        let broken = |assumption| self.ledger.is_broken(assumption);
        broken(Assumption::StableStorage)
            || broken(Assumption::CrashStop)
            || self.scenario.protocol.timing == TimingModel::Synchronous && !self.ledger.is_clean()
            || needs_links && (broken(Assumption::ReliableLinks) || self.network.config().loss_ppm > 0)
    }
}
