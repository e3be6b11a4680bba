//! The events at which a clicker stops: each election, fault and violation, the first few routine events after each of
//! them, and the end of the run.

use super::Player;
use crate::scenarios::moment;
use crate::site;
use consensus_engine::protocol::{NodeSet, Problem};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{EventKind, MilestoneKind, World};

/// The number of events within which the next stop must lie.
const NEAR: u32 = 50_000;
/// The number of routine events in a row that are stops: commits of a replicated log, and the phases or messages of a run
/// that is short enough to follow them.
const COMMITS: u8 = 3;
const PHASES: u8 = 10;

/// Reads a trace from its start, and finds the stops. They depend on the trace alone, so both directions meet the same ones.
#[derive(Default)]
struct Stops {
    /// The numbers of events, milestones and messages that have been read.
    events: u32,
    milestones: usize,
    messages: usize,
    /// The number of routine stops since the last other one, or since the scenario has opened.
    routine: u8,
    opened: bool,
    /// The kind of message of the present phase, and the nodes that have sent it to several others.
    phase: Option<(u8, NodeSet)>,
}

impl Stops {
    /// Returns the next stop in the trace of `world`, as a number of events.
    fn next(&mut self, world: &World) -> Option<u32> {
        while self.events < world.events() {
            if self.read_event(world) {
                return Some(self.events);
            }
        }
        None
    }

    /// Reads one event; returns whether it is a stop.
    fn read_event(&mut self, world: &World) -> bool {
        let (trace, scenario, event) = (world.trace(), world.scenario(), self.events);
        self.events += 1;
        let record = trace.events.get(event as usize);
        if !self.opened && record.map(|it| it.at) > scenario.opens_at_us {
            (self.opened, self.routine) = (true, 0);
        }
        let problem = scenario.protocol.problem;
        // A log under a random scheduler has too many messages to follow.
        let detailed = problem != Problem::Replication || scenario.network.scheduler != Scheduler::Random;
        let mut routine = match problem {
            Problem::Broadcast => record.is_some_and(|it| it.kind == EventKind::Arrive),
            Problem::Consensus | Problem::Replication => detailed && self.begins_phase(world, event),
        };
        let mut important = false;
        while let Some(mark) = trace.milestones.get(self.milestones).filter(|mark| mark.event <= event) {
            self.milestones += 1;
            match (mark.kind, problem) {
                (MilestoneKind::Delivered { .. }, Problem::Replication | Problem::Broadcast) => routine = true,
                // Duelling proposers are elected without end.
                (MilestoneKind::Elected { .. }, Problem::Consensus) => routine = true,
                _ => important = true,
            }
        }
        if important {
            self.routine = 0;
        }
        let most = if detailed { PHASES } else { COMMITS };
        let counts = routine && !important && self.routine < most;
        self.routine += u8::from(counts);
        important || counts
    }

    /// Reads the messages of an event. A phase begins when a node sends another kind of message to several nodes, or the
    /// same kind once more.
    fn begins_phase(&mut self, world: &World, event: u32) -> bool {
        let (messages, first) = (&world.trace().messages, self.messages);
        while messages.get(self.messages).is_some_and(|message| message.sent <= event) {
            self.messages += 1;
        }
        if self.messages < first + 2 {
            return false;
        }
        let last = &messages[self.messages - 1];
        match &mut self.phase {
            Some((kind, senders)) if *kind == last.kind && !senders.contains(last.from) => {
                senders.insert(last.from);
                false
            }
            phase => {
                *phase = Some((last.kind, NodeSet::from_iter([last.from])));
                true
            }
        }
    }
}

impl Player {
    /// Pauses, and goes to the next stop. Returns false, and stays at the present event, if none is near.
    pub fn next_stop(&mut self) -> bool {
        let now = self.session.world().events();
        // A copy runs ahead, so that the clock does not give away what follows.
        let (mut ahead, mut stops) = (self.session.head().clone(), Stops::default());
        let stop = loop {
            match stops.next(&ahead) {
                Some(stop) if stop > now => break Some(stop),
                Some(_) => {}
                None if ahead.next_at().is_none() || !ahead.step() => break Some(ahead.events()),
                None if ahead.events() > now.saturating_add(NEAR) => break None,
                None => {}
            }
        };
        self.stop_at(stop.filter(|stop| *stop > now))
    }

    /// Pauses, and goes to the previous stop or to the [beginning](Player::beginning). Returns false if the cursor is there
    /// already, or before it.
    pub fn previous_stop(&mut self) -> bool {
        let (world, beginning) = (self.session.world(), self.beginning());
        let (now, mut stops) = (world.events(), Stops::default());
        let stop = std::iter::from_fn(|| stops.next(world)).take_while(|stop| *stop < now).last();
        self.stop_at((now > beginning).then(|| stop.unwrap_or(0).max(beginning)))
    }

    /// Goes to the last stop that a clicker reaches from here.
    pub fn last_stop(&mut self) {
        while self.next_stop() {}
    }

    fn stop_at(&mut self, stop: Option<u32>) -> bool {
        self.pause();
        let Some(stop) = stop else { return false };
        self.presented = true;
        self.navigate(|session| session.seek(stop));
        let (now, opens_at) = (self.session.world().now(), self.session.scenario().opens_at_us);
        match opens_at.filter(|at| stop == self.beginning() && *at >= now) {
            Some(opens_at) => self.show_at(opens_at),
            // What the event has sent is hidden behind its sender until some time has passed.
            None => {
                let next = self.session.next_at().unwrap_or(now);
                let flies = self.session.world().in_flight().next().is_some();
                self.show_at(if flies { now.midpoint(next) } else { now });
            }
        }
        true
    }

    /// Returns the number of events at which stepping back by stops ends: at the earliest when all nodes have started.
    pub fn beginning(&self) -> u32 {
        self.beginning.max(self.session.scenario().nodes.into())
    }

    /// Lets stepping back by stops end after `event` events, for the present run.
    pub fn begin_at(&mut self, event: u32) {
        self.beginning = event;
    }

    /// Lets stepping back by stops end at the present event.
    pub fn begin_here(&mut self) {
        self.begin_at(self.session.world().events());
    }

    /// Pauses, and makes the present event the beginning of a slide. A run at its end goes back to the moment at which its
    /// scenario opens, because a clicker would find nothing to show.
    pub fn begin_slide(&mut self) {
        if self.rests() {
            self.navigate(|session| {
                session.seek(0);
                moment::open(session);
            });
            self.show_at(self.session.scenario().opens_at_us.unwrap_or(0));
        }
        self.pause();
        self.begin_here();
        self.presented = true;
    }

    /// Makes the present run a slide that began after `event` events.
    pub fn resume_slide(&mut self, event: u32) {
        self.begin_at(event);
        self.presented = true;
    }

    /// Returns the sentence for a cursor behind which no event follows, and `None` elsewhere.
    pub fn closing_sentence(&mut self) -> Option<&'static str> {
        let manual = self.session.world().network().manual();
        self.rests().then_some(if manual { site::AT_REST } else { site::AT_END })
    }

    /// Returns whether no event follows by itself. Under a manual scheduler, a timer can be due and never fire.
    fn rests(&mut self) -> bool {
        self.session.next_at().is_none() || !self.session.world().clone().step()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::ViewOptions;
    use consensus_engine::scenario::{Scenario, library};
    use consensus_engine::session::Session;

    fn slide(scenario: &Scenario) -> Player {
        let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
        let mut player = Player::new(Session::new(scenario.clone()).unwrap(), options, || 0.0);
        player.start(scenario).unwrap();
        player.begin_slide();
        player
    }

    fn shipped(stem: &str) -> Player {
        slide(&library::find(stem).unwrap().scenario().unwrap())
    }

    /// Returns the present event, and those at which `click` stops.
    fn walk(player: &mut Player, click: fn(&mut Player) -> bool) -> Vec<u32> {
        let first = player.session().world().events();
        let others = std::iter::from_fn(|| click(player).then(|| player.session().world().events()));
        std::iter::once(first).chain(others).collect()
    }

    #[test]
    fn what_to_watch_is_said_at_the_beginning_of_a_slide_only() {
        for stem in ["raft-first-run", "raft-figure-8"] {
            let scenario = library::find(stem).unwrap().scenario().unwrap();
            let watch = moment::first_sentence(&scenario.watch).0;
            let mut player = slide(&scenario);
            assert_eq!(player.view().headline.lead.0, watch, "{stem}");
            assert!(player.next_stop());
            let headline = player.view().headline;
            assert_eq!(headline.title, scenario.title);
            assert_ne!(headline.lead.0, watch, "{stem}");
            assert!(player.previous_stop());
            assert_eq!(player.view().headline.lead.0, watch, "{stem}");
        }
    }

    #[test]
    fn a_clicker_meets_every_election_fault_and_violation_and_the_same_stops_on_its_way_back() {
        for shipped in library::all().chain(library::BUGS) {
            let mut player = slide(&shipped.scenario().unwrap());
            let (stem, stops) = (shipped.stem, walk(&mut player, Player::next_stop));
            assert!(stops.len() > 1, "{stem}");
            let world = player.session().world();
            for mark in world.trace().milestones.iter().filter(|mark| mark.event >= stops[0]) {
                let important = match mark.kind {
                    MilestoneKind::Elected { .. } => world.scenario().protocol.problem == Problem::Replication,
                    MilestoneKind::Delivered { .. } => world.scenario().protocol.problem == Problem::Consensus,
                    MilestoneKind::Fault | MilestoneKind::Violated { .. } => true,
                };
                assert!(!important || stops.contains(&(mark.event + 1)), "{stem}: {mark:?}");
            }
            let mut back = walk(&mut player, Player::previous_stop);
            back.reverse();
            assert_eq!(back, stops, "{stem}");
        }
    }

    #[test]
    fn routine_commits_are_skipped_and_the_phases_of_paxos_are_not() {
        let mut raft = shipped("raft-split-brain");
        let stops = walk(&mut raft, Player::next_stop).len();
        assert!(stops < 12 && raft.session().world().frontier() > 40, "{stops}");
        let mut scripted = shipped("raft-figure-8");
        scripted.last_stop();
        assert_eq!(scripted.closing_sentence(), Some(site::AT_REST));
        assert!(walk(&mut shipped("paxos-one-value"), Player::next_stop).len() > 4);
    }

    #[test]
    fn a_click_computes_nothing_behind_its_stop() {
        let mut player = shipped("raft-split-brain");
        assert!(player.next_stop() && player.session().at_head());
        assert_eq!(player.closing_sentence(), None);
    }

    #[test]
    fn a_run_with_nothing_but_commits_stays_at_its_last_stop() {
        let mut player = shipped("raft-first-run");
        let stops = walk(&mut player, Player::next_stop);
        assert_eq!((stops.last(), player.closing_sentence()), (Some(&player.session().head().events()), None));
    }

    #[test]
    fn a_run_at_its_end_begins_again_as_a_slide() {
        let mut player = shipped("raft-split-brain");
        let opening = (player.beginning(), player.shown());
        player.last_stop();
        assert_eq!(player.closing_sentence(), Some(site::AT_END));
        player.begin_slide();
        assert_eq!((player.session().world().events(), player.shown()), opening);
    }
}
