//! Drives an untimed random run, in which the adversary (the fuzzer) fires every timer and delivers every message.
//!
//! The run is a series of *episodes*. In each, one node, the *actor*, is *prompted* with client requests or timeouts.
//! Messages are delivered within a group around the actor; the others are withheld, and may arrive much later. The
//! actor *advances* when a message makes it lead, commit, accept, deliver or broadcast, and the episode may be
//! interrupted at that point. In the lists passed to `one_of`, a value is repeated to make it more likely.
//!
//! For example, with Raft on three nodes: n0 times out, wins n1's vote and is interrupted before it replicates
//! anything. In the next episode, n2 campaigns with n1, while n0's withheld messages may still arrive.

use super::message_pool::MessagePool;
use super::participants::{Participants, quorum_size};
use super::profile::Profile;
use crate::adversary::budget::FaultBudget;
use crate::adversary::draw::{Chance, KindSet, choose};
use crate::adversary::handler_summary::{HandlerSummary, Impact};
use crate::adversary::run::Run;
use crate::cluster::Nodes;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, SettingsError};
use consensus_simulation::scenario::{Action, Clients, Disk, Network, Scheduler, Verb};
use consensus_simulation::simulation::Random;

/// The duration of a write, which only has to outlast a few steps.
const WRITE_US: u64 = 200;
/// The maximum number of deliveries after one prompt, because some programs never stop sending.
const MAX_DELIVERIES: u64 = 100;
/// The maximum number of prompts that an actor with a quorum gets in order to advance.
const MAX_ATTEMPTS: u64 = 3;

/// An untimed run, and the state of its current episode.
#[derive(Clone)]
pub(crate) struct UntimedRun {
    pub run: Run,
    profile: Profile,
    random: Random,
    messages: MessagePool,
    /// The participants of every episode so far. The last element belongs to the current episode.
    history: Vec<Participants>,
    episodes_left: u64,
    /// The remaining prompts for making the actor advance.
    attempts_left: u64,
    /// The remaining prompts after those. Only a leader or the sender of a broadcast gets them.
    extra_prompts_left: u64,
    deliveries_left: u64,
    /// How many more times the actor times out before any message is delivered.
    timeouts_left: u64,
    /// How many more times an actor without a quorum receives withheld replies.
    stale_rounds_left: u64,
    /// Whether withheld messages may arrive when no others are left.
    may_deliver_withheld: bool,
    /// Whether the current episode ends before its remaining messages are delivered.
    is_interrupted: bool,
}

impl UntimedRun {
    /// Starts a run from scratch, with the manual scheduler and without the scenario's own clients.
    pub(crate) fn new(budget: &FaultBudget, mut random: Random) -> Result<UntimedRun, SettingsError> {
        let mut scenario = budget.draw_scenario(&mut random);
        scenario.network = Network::asynchronous(0, Scheduler::Manual);
        scenario.disk = Disk { min_us: WRITE_US, max_us: WRITE_US };
        scenario.clients =
            scenario.clients.map(|clients| Clients { count: 0, operations: 0, partitioned: false, ..clients });
        Ok(UntimedRun {
            run: Run::new(scenario, &[])?,
            profile: Profile::draw(budget, &mut random),
            episodes_left: random.within(2, 4),
            random,
            messages: MessagePool::default(),
            history: Vec::new(),
            extra_prompts_left: 0,
            attempts_left: 0,
            deliveries_left: 0,
            timeouts_left: 0,
            stale_rounds_left: 0,
            may_deliver_withheld: false,
            is_interrupted: false,
        })
    }

    /// Returns a copy of this run that continues for a few more episodes with new random parameters.
    pub(crate) fn branch(&self, budget: &FaultBudget, mut random: Random) -> UntimedRun {
        let profile = Profile::draw(budget, &mut random);
        let episodes_left = random.one_of(&[1, 1, 1, 2, 2, 3]);
        UntimedRun {
            profile,
            episodes_left,
            is_interrupted: Chance::in_16(10).occurs(&mut random),
            random,
            ..self.clone()
        }
    }

    /// Executes one event, or makes one decision. Returns `false` if the run is over.
    pub(crate) fn step(&mut self, budget: &FaultBudget) -> bool {
        let continues = self.run.step_if_due() || (!self.run.is_too_long() && self.act(budget));
        if let Some(handler) = self.run.last_handler {
            self.react(handler, budget);
        }
        continues
    }

    /// Takes the first applicable action of the episode, or begins the next episode. Returns `false` if
    /// the run is over.
    fn act(&mut self, budget: &FaultBudget) -> bool {
        let is_about_to_crash = matches!(self.run.queue.front(), Some(Action::Step(Verb::Crash { .. })));
        if !self.profile.overlaps_writes && !is_about_to_crash && self.finish_write(budget) {
            return true;
        }
        if let Some(action) = self.run.queue.pop_front() {
            self.run.perform(&action);
            return true;
        }
        if self.is_interrupted {
            return self.begin_episode(budget);
        }
        let Some(&episode) = self.history.last() else { return self.begin_episode(budget) };
        // Let the last prompt play out before giving another: first repeated timeouts, then fresh messages and disk
        // writes, then withheld messages. The episode ends when no prompt is left.
        if self.timeouts_left > 0 {
            self.timeouts_left -= 1;
            self.messages.withhold_all(&mut self.run);
            self.fire_random_timer(episode.actor);
        } else if self.deliveries_left > 0
            && self.messages.deliver_next(&mut self.run, episode, &self.profile, &mut self.random)
        {
            self.deliveries_left -= 1;
        } else if self.finish_write(budget) {
            // The write may have released messages, which the next calls deliver.
        } else if self.stale_rounds_left > 0 && !self.has_quorum(episode) {
            self.stale_rounds_left -= 1;
            self.messages.deliver_stale_replies(&mut self.run, episode.actor, &self.profile, &mut self.random);
        } else if self.may_deliver_withheld {
            self.may_deliver_withheld = false;
            self.deliver_some_withheld(episode);
        } else if self.attempts_left > 0 {
            self.attempts_left -= 1;
            self.prompt(episode, budget);
        } else if self.extra_prompts_left > 0
            && (self.run.world.leadership(episode.actor).is_some() || budget.problem() == Problem::Broadcast)
        {
            self.extra_prompts_left -= 1;
            self.prompt(episode, budget);
        } else {
            return self.begin_episode(budget);
        }
        true
    }

    /// Chooses the participants of the next episode and resets the counters. Returns `false` if no episode is left.
    fn begin_episode(&mut self, budget: &FaultBudget) -> bool {
        let Some(left) = self.episodes_left.checked_sub(1) else { return false };
        let last = self.history.last().copied();
        let was_interrupted = std::mem::take(&mut self.is_interrupted);
        let episode = Participants::draw(&self.run, &self.history, was_interrupted, &mut self.random);
        let same_actor = last.is_some_and(|last| last.actor == episode.actor);
        if self.history.iter().any(|earlier| earlier.actor == episode.actor)
            && Chance::in_16(7).occurs(&mut self.random)
        {
            self.messages.resume(&mut self.run, episode);
        }

        self.history.push(episode);
        self.episodes_left = left;
        self.deliveries_left = MAX_DELIVERIES;
        self.may_deliver_withheld = true;
        self.timeouts_left = 0;
        self.stale_rounds_left = self.random.below(2);
        self.extra_prompts_left = self.random.one_of(&[0, 1, 1, 2]);
        self.attempts_left = if same_actor && was_interrupted {
            // Usually let the actor continue its interrupted work without a new prompt.
            u64::from(Chance::in_16(5).occurs(&mut self.random))
        } else if self.has_quorum(episode) {
            MAX_ATTEMPTS
        } else {
            self.random.within(1, 2)
        };
        if last.is_some() {
            self.reboot_some(episode, budget);
        }
        true
    }

    /// Crashes and restarts random nodes of the group.
    fn reboot_some(&mut self, episode: Participants, budget: &FaultBudget) {
        for node in episode.group.iter() {
            // Usually spare the actor, because a restart would make it abandon its work in progress.
            let is_spared = node == episode.actor && Chance::in_16(10).occurs(&mut self.random);
            if !is_spared && self.profile.reboot.occurs(&mut self.random) && self.run.try_spend_fault(budget) {
                self.reboot(node);
            }
        }
    }

    fn has_quorum(&self, episode: Participants) -> bool {
        episode.group.len() >= quorum_size(&self.run)
    }

    /// Prompts the actor, and sometimes a competing node of its group.
    fn prompt(&mut self, episode: Participants, budget: &FaultBudget) {
        let has_fired = self.prompt_node(episode.actor, budget);
        // Occasionally let the actor time out repeatedly in isolation, so that its epoch gets far ahead of the others.
        if has_fired && self.run.world.leadership(episode.actor).is_none() && Chance::in_16(1).occurs(&mut self.random)
        {
            self.timeouts_left = self.random.one_of(&[1, 1, 1, 2, 2, 9]);
        }
        self.stale_rounds_left = self.random.one_of(&[0, 0, 1, 1, 2]);
        if self.profile.contention.occurs(&mut self.random) {
            let rival = choose(&mut self.random, episode.group.iter()).unwrap_or(episode.actor);
            self.prompt_node(rival, budget);
        }
        if Chance::HALF.occurs(&mut self.random) {
            self.deliver_some_withheld(episode);
        }
        self.deliveries_left = MAX_DELIVERIES;
        self.may_deliver_withheld = true;
    }

    /// Either sends requests to `node` and returns `false`, or fires one of its timers and returns `true`.
    fn prompt_node(&mut self, node: NodeId, budget: &FaultBudget) -> bool {
        let world = &self.run.world;
        let has_timer = world.timers(node).next().is_some();
        let has_request = Nodes::of(world).is_some_and(|nodes| nodes.members[node.index()].has_request);
        let leads = world.leadership(node).is_some();
        let (request_chance, burst) = match budget.problem() {
            // A node needs one proposal, and rarely gets a second.
            Problem::Consensus if has_request => (Chance::in_16(1), 1),
            Problem::Consensus => (Chance::in_16(15), 1),
            Problem::Replication if !leads => {
                // A follower should mostly time out, so it gets a request only 1 time in 32.
                let sixteenths = u64::from(self.random.below(2) == 0);
                (Chance::in_16(sixteenths), 1)
            }
            Problem::Replication | Problem::Broadcast => (Chance::in_16(11), self.profile.burst),
        };

        let commands_left = budget.max_untimed_commands().saturating_sub(self.run.commands);
        let may_request = commands_left > 0 && budget.may_send_request(node);
        if may_request && (!has_timer || request_chance.occurs(&mut self.random)) {
            for _ in 0..self.random.within(burst.div_ceil(2), burst).min(commands_left) {
                let value = self.run.next_command(node, budget, &mut self.random);
                self.run.enqueue(Verb::ProposeOnce { node, value });
            }
            return false;
        }
        self.fire_random_timer(node);
        true
    }

    fn fire_random_timer(&mut self, node: NodeId) {
        let timers: Vec<u8> = self.run.world.timers(node).map(|(timer, ..)| timer).collect();
        if let Some(timer) = choose(&mut self.random, timers.into_iter()) {
            self.run.enqueue(Verb::Fire { node, timer });
        }
    }

    /// Randomly delivers some withheld messages within the group. Only the actor receives replies.
    fn deliver_some_withheld(&mut self, Participants { actor, group }: Participants) {
        let actor = NodeSet::of(actor);
        let actor_kinds = KindSet::ALL.without(self.profile.hidden_kinds);
        let other_kinds = actor_kinds.without(self.profile.replies);
        for (receivers, wanted) in [(actor, actor_kinds), (group.difference(actor), other_kinds)] {
            if self.profile.stale_delivery.occurs(&mut self.random) {
                self.messages.release(&mut self.run, receivers, wanted, &mut self.random);
            }
        }
    }

    fn reboot(&mut self, node: NodeId) {
        self.run.enqueue(Verb::Crash { node });
        self.run.enqueue(Verb::Restart { node, disk_lost: false });
    }

    /// Sometimes reboots `node` during a disk write, so that the remaining effects of its handler are lost.
    fn maybe_crash_in_write(&mut self, node: NodeId, budget: &FaultBudget) {
        if self.run.can_crash_in_write(node, budget)
            && self.profile.crash_in_write.occurs(&mut self.random)
            && self.run.try_spend_fault(budget)
        {
            self.reboot(node);
        }
    }

    /// Completes a write, and returns whether there was one.
    fn finish_write(&mut self, budget: &FaultBudget) -> bool {
        let Some(node) = self.run.nodes().find(|node| self.run.world.writing(*node)) else { return false };
        let next = self.run.world.next_at();
        let has_stepped = next.is_some_and(|at| self.run.advance(at));
        self.maybe_crash_in_write(node, budget);
        has_stepped
    }

    /// Reacts to a handler that has just run: may crash its node, and may interrupt the episode if the actor advanced.
    fn react(&mut self, handler: HandlerSummary, budget: &FaultBudget) {
        if handler.is_interruptible {
            self.maybe_crash_in_write(handler.node, budget);
        }
        let is_actor = self.history.last().is_some_and(|episode| episode.actor == handler.node);
        let handled_peer_message = handler.peer != handler.node;
        let has_advanced = handled_peer_message && (handler.impact == Impact::Milestone || handler.is_broadcast);
        if is_actor && has_advanced {
            self.attempts_left = 0;
            self.is_interrupted |= self.episodes_left > 0 && self.profile.interruption.occurs(&mut self.random);
        }
    }
}
