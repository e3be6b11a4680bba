//! An untimed run, episode by episode.

use super::cast::Cast;
use super::mail::Mail;
use super::shape::Shape;
use crate::adversary::draw::{Kinds, Odds, any_of};
use crate::adversary::moment::{Moment, Weight};
use crate::adversary::powers::Powers;
use crate::adversary::run::Run;
use crate::cluster::Nodes;
use consensus_engine::protocol::{NodeId, NodeSet, Problem, majority};
use consensus_engine::scenario::{Action, Clients, Disk, Network, Scheduler, Verb};
use consensus_engine::simulation::Random;

/// The duration of a write, which only has to outlast a few steps.
const WRITE_US: u64 = 200;
/// The most deliveries after one prompt. Some programs never stop talking.
const DELIVERIES: u64 = 100;
/// The most prompts that an actor with a quorum gets to reach the next stage of its work.
const ATTEMPTS: u64 = 3;

/// An untimed run.
#[derive(Clone)]
pub struct Episodes {
    pub run: Run,
    shape: Shape,
    random: Random,
    mail: Mail,
    /// The casts so far, and the number of episodes that are still to begin.
    casts: Vec<Cast>,
    episodes: u64,
    /// What is left of the present episode: the prompts until the actor reaches the next stage of its work, and those after
    /// that. A prompt is a request or a timeout.
    attempts: u64,
    prompts: u64,
    deliveries: u64,
    /// The further timeouts of the present prompt, and the times that the actor gets withheld answers after it.
    timeouts: u64,
    temptations: u64,
    /// Whether withheld messages may arrive when no others are left.
    may_release: bool,
    is_interrupted: bool,
}

impl Episodes {
    /// Begins a run. An error is one sentence.
    pub fn new(powers: &Powers, mut random: Random) -> Result<Episodes, String> {
        let mut scenario = powers.draw_scenario(&mut random);
        scenario.network = Network::asynchronous(0, Scheduler::Manual);
        scenario.disk = Disk { min_us: WRITE_US, max_us: WRITE_US };
        scenario.clients =
            scenario.clients.map(|clients| Clients { count: 0, operations: 0, partitioned: false, ..clients });
        Ok(Episodes {
            run: Run::new(scenario, &[])?,
            shape: Shape::draw(powers, &mut random),
            episodes: random.within(2, 4),
            random,
            mail: Mail::default(),
            casts: Vec::new(),
            prompts: 0,
            attempts: 0,
            deliveries: 0,
            timeouts: 0,
            temptations: 0,
            may_release: false,
            is_interrupted: false,
        })
    }

    /// Returns a run with the same past, and with another shape from here on.
    pub fn branch(&self, powers: &Powers, mut random: Random) -> Episodes {
        let (shape, episodes) = (Shape::draw(powers, &mut random), random.one_of(&[1, 1, 1, 2, 2, 3]));
        Episodes { shape, episodes, is_interrupted: Odds(10).hit(&mut random), random, ..self.clone() }
    }

    /// Executes one event, or makes one decision. Returns `false` if the run is over.
    pub fn step(&mut self, powers: &Powers) -> bool {
        let goes_on = self.run.finish_instant() || !self.run.is_long() && self.act(powers);
        if let Some(moment) = self.run.moment {
            self.react(moment, powers);
        }
        goes_on
    }

    fn act(&mut self, powers: &Powers) -> bool {
        let is_about_to_crash = matches!(self.run.agenda.front(), Some(Action::Step(Verb::Crash { .. })));
        if !self.shape.overlaps_writes && !is_about_to_crash && self.finish_write(powers) {
            return true;
        }
        if let Some(action) = self.run.agenda.pop_front() {
            self.run.perform(&action);
            return true;
        }
        let Some(&cast) = self.casts.last().filter(|_| !self.is_interrupted) else { return self.begin_episode(powers) };
        if self.timeouts > 0 {
            self.timeouts -= 1;
            self.mail.withhold_all(&mut self.run);
            self.fire(cast.actor);
        } else if self.deliveries > 0 && self.mail.deliver_next(&mut self.run, cast, &self.shape, &mut self.random) {
            self.deliveries -= 1;
        } else if self.finish_write(powers) {
            // The effects that have waited for it come first.
        } else if self.temptations > 0 && !self.has_quorum(cast) {
            self.temptations -= 1;
            self.mail.tempt(&mut self.run, cast.actor, &self.shape, &mut self.random);
        } else if std::mem::take(&mut self.may_release) {
            self.release(cast);
        } else if self.attempts > 0 {
            self.attempts -= 1;
            self.prompt(cast, powers);
        } else if self.prompts > 0
            && (self.run.world.leadership(cast.actor).is_some() || powers.problem() == Problem::Broadcast)
        {
            self.prompts -= 1;
            self.prompt(cast, powers);
        } else {
            return self.begin_episode(powers);
        }
        true
    }

    /// Returns `false` if the run has had its episodes.
    fn begin_episode(&mut self, powers: &Powers) -> bool {
        let Some(left) = self.episodes.checked_sub(1) else { return false };
        let (last, was_interrupted) = (self.casts.last().copied(), std::mem::take(&mut self.is_interrupted));
        let cast = Cast::draw(&self.run, &self.casts, was_interrupted, &mut self.random);
        let continues = last.is_some_and(|last| last.actor == cast.actor);
        if self.casts.iter().any(|earlier| earlier.actor == cast.actor) && Odds(7).hit(&mut self.random) {
            self.mail.resume(&mut self.run, cast);
        }
        self.casts.push(cast);
        (self.episodes, self.deliveries, self.may_release) = (left, DELIVERIES, true);
        (self.timeouts, self.temptations) = (0, self.random.below(2));
        self.prompts = self.random.one_of(&[0, 1, 1, 2]);
        self.attempts = match (continues && was_interrupted, self.has_quorum(cast)) {
            (true, _) => u64::from(Odds(5).hit(&mut self.random)),
            (false, true) => ATTEMPTS,
            (false, false) => self.random.within(1, 2),
        };
        for node in cast.group.iter().filter(|_| last.is_some()) {
            // An actor that restarts seldom does what it had been about to do.
            let is_spared = node == cast.actor && Odds(10).hit(&mut self.random);
            if !is_spared && self.shape.bounces.hit(&mut self.random) && self.run.count_fault(powers) {
                self.bounce(node);
            }
        }
        true
    }

    fn has_quorum(&self, cast: Cast) -> bool {
        cast.group.len() >= self.run.world.quorum().max(majority(self.run.size().into()))
    }

    /// Makes the actor do something, and perhaps a rival too.
    fn prompt(&mut self, cast: Cast, powers: &Powers) {
        let has_fired = self.prompt_node(cast.actor, powers);
        // A node that hears nothing for a while gets far ahead of the others.
        if has_fired && self.run.world.leadership(cast.actor).is_none() && Odds(1).hit(&mut self.random) {
            self.timeouts = self.random.one_of(&[1, 1, 1, 2, 2, 9]);
        }
        self.temptations = self.random.one_of(&[0, 0, 1, 1, 2]);
        if self.shape.rivalry.hit(&mut self.random) {
            let rival = any_of(&mut self.random, cast.group.iter()).unwrap_or(cast.actor);
            self.prompt_node(rival, powers);
        }
        if Odds(8).hit(&mut self.random) {
            self.release(cast);
        }
        (self.deliveries, self.may_release) = (DELIVERIES, true);
    }

    /// Sends requests to a node, or fires one of its timers. Returns whether it is a timer.
    fn prompt_node(&mut self, node: NodeId, powers: &Powers) -> bool {
        let world = &self.run.world;
        let has_timer = world.timers(node).next().is_some();
        let was_asked = Nodes::of(world).is_some_and(|nodes| nodes.members[node.index()].was_asked);
        let leads = world.leadership(node).is_some();
        let (requests, burst) = match powers.problem() {
            Problem::Consensus => (Odds(if was_asked { 1 } else { 15 }), 1),
            Problem::Replication if !leads => (Odds(u64::from(self.random.below(2) == 0)), 1),
            Problem::Replication | Problem::Broadcast => (Odds(11), self.shape.burst),
        };
        let spare = powers.untimed_commands().saturating_sub(self.run.commands);
        if spare > 0 && powers.may_ask(node) && (!has_timer || requests.hit(&mut self.random)) {
            for _ in 0..self.random.within(burst.div_ceil(2), burst).min(spare) {
                let value = self.run.next_command(node, powers, &mut self.random);
                self.run.plan(Verb::ProposeOnce { node, value });
            }
            return false;
        }
        self.fire(node);
        true
    }

    fn fire(&mut self, node: NodeId) {
        let timers: Vec<u8> = self.run.world.timers(node).map(|(timer, ..)| timer).collect();
        if let Some(timer) = any_of(&mut self.random, timers.into_iter()) {
            self.run.plan(Verb::Fire { node, timer });
        }
    }

    /// May let withheld messages arrive, at the actor or at the other nodes of its group.
    fn release(&mut self, Cast { actor, group }: Cast) {
        let (actor, kinds) = (NodeSet::of(actor), Kinds::ALL.without(self.shape.spreading));
        for (receivers, wanted) in [(actor, kinds), (group.difference(actor), kinds.without(self.shape.replies))] {
            if self.shape.old_messages.hit(&mut self.random) {
                self.mail.release(&mut self.run, receivers, wanted, &mut self.random);
            }
        }
    }

    fn bounce(&mut self, node: NodeId) {
        self.run.plan(Verb::Crash { node });
        self.run.plan(Verb::Restart { node, disk_lost: false });
    }

    /// Crashes a node that is writing, with the odds of the shape, so that the rest of its handler never happens.
    fn tear(&mut self, node: NodeId, powers: &Powers) {
        if self.run.may_tear(node, powers)
            && self.shape.torn_handlers.hit(&mut self.random)
            && self.run.count_fault(powers)
        {
            self.bounce(node);
        }
    }

    /// Completes a write, and returns whether there was one.
    fn finish_write(&mut self, powers: &Powers) -> bool {
        let Some(node) = self.run.nodes().find(|node| self.run.world.writing(*node)) else { return false };
        let next = self.run.world.next_at();
        let has_stepped = next.is_some_and(|at| self.run.advance(at));
        self.tear(node, powers);
        has_stepped
    }

    fn react(&mut self, moment: Moment, powers: &Powers) {
        if moment.is_divisible {
            self.tear(moment.node, powers);
        }
        let is_actor = self.casts.last().is_some_and(|cast| cast.actor == moment.node);
        if is_actor && moment.peer != moment.node && (moment.weight == Weight::Milestone || moment.is_broadcast) {
            self.attempts = 0;
            self.is_interrupted |= self.episodes > 0 && self.shape.interruption.hit(&mut self.random);
        }
    }
}
