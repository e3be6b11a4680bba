//! Simulates a visitor: a user who picks a random run, and injects and repairs faults. What the page shows is sampled
//! along the way, and passed to a callback as a `Moment`.

use crate::cases::Case;
use crate::hands;
use crate::witness::Witness;
use consensus_engine::session::Session;
use consensus_narration::details::Details;
use consensus_presentation::player::status::PlaybackStatus;
use consensus_presentation::player::take_over;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Links, Model, Scenario, Verb, link};
use consensus_simulation::simulation::{Random, World};
use consensus_views::setup;

/// What the page shows at one moment, and the run behind it.
pub struct Moment<'a> {
    /// The seed of the visitor.
    pub visitor: u64,
    pub session: &'a Session,
    pub world: &'a World,
    pub view: &'a View,
    pub witness: &'a Witness,
}

impl Moment<'_> {
    /// Returns whether a broken variant or a Byzantine node has violated a property. The checks of pictures assume that
    /// none has.
    pub fn has_broken_rules(&self) -> bool {
        (self.world.scenario().variant != "correct" || self.world.too_many_byzantine().is_some())
            && self.world.monitor().violated().is_some()
    }

    /// Returns how to find this moment again.
    pub fn describe(&self) -> String {
        let (scenario, done) = (self.world.scenario(), self.world.interventions());
        let done: Vec<_> =
            done.iter().map(|intervention| format!("{}: {:?}", intervention.event, intervention.action)).collect();
        let link = std::env::var_os("LINKS").and_then(|_| link::try_encode(&self.session.recording()).ok());
        format!(
            "visitor {} {}, {} nodes, {:?}, event {} at {} µs, after {done:?} {}",
            self.visitor,
            scenario.title,
            scenario.nodes,
            scenario.network.model,
            self.world.events(),
            self.world.now(),
            link.unwrap_or_default()
        )
    }
}

const MODELS: [Model; 3] = [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous];

/// The number of moments that are sampled in one visit.
const SAMPLES: u32 = 16;
/// The minimum time between two samples while a visitor only watches, µs.
const SAMPLE_INTERVAL_US: u64 = 20_000;

struct Visit {
    seed: u64,
    session: Session,
    witness: Witness,
    cache: ViewCache,
}

impl Visit {
    fn new(seed: u64, scenario: Scenario) -> Visit {
        let witness = Witness::new(scenario.nodes);
        Visit { seed, session: Session::try_new(scenario).unwrap(), witness, cache: ViewCache::default() }
    }

    fn play(&mut self, events: u64) {
        for _ in 0..events {
            if self.session.next_at().is_none() || !self.session.step() {
                return;
            }
            self.witness.observe(self.session.world());
            self.cache.past.follow(&self.session);
        }
    }

    fn sample(&mut self, options: ViewOptions, examine: &mut impl FnMut(&Moment<'_>)) {
        let status = PlaybackStatus::paused(self.session.world().now());
        let view = View::of(&mut self.session, status, options, &mut self.cache);
        let (session, witness) = (&self.session, &self.witness);
        examine(&Moment { visitor: self.seed, session, world: session.world(), view: &view, witness });
    }
}

const OPTIONS: ViewOptions = ViewOptions { columns: 12, details: Some(Details::Properties), top: 0, perspective: None };

/// Plays one visit.
pub fn visit(Case { protocol, model, seed }: Case, examine: impl FnMut(&Moment<'_>)) {
    let mut random = Random::stream(seed, 1);
    let nodes = random.within(1, 9) as u8;
    let scenario = setup::with_protocol(&Scenario { seed, ..setup::opening() }, protocol);
    let scenario = setup::with_model(&setup::resized(&scenario, nodes), model);
    play_visit(seed, random, scenario, examine);
}

/// Plays a visit with three to seven nodes, so that its figures fit on a slide.
pub fn visit_small(case: Case, examine: impl FnMut(&Moment<'_>)) {
    let Case { protocol, seed, .. } = case;
    let mut random = Random::stream(seed, 1);
    // Begin with partial synchrony, so that a few cycles cover the networks with the most eventful runs.
    let model = MODELS[(case.cycle() + 1) % 3];
    let scenario = setup::with_protocol(&Scenario { seed, ..setup::opening() }, protocol);
    let scenario = setup::with_model(&setup::resized(&scenario, random.within(3, 7) as u8), model);
    play_visit(seed, random, scenario, examine);
}

/// Plays a visit in which the leader of a log soon becomes Byzantine.
pub fn visit_byzantine(seed: u64, examine: impl FnMut(&Moment<'_>)) {
    let mut random = Random::stream(seed, 1);
    let protocol = registry::find(["pbft", "raft", "zab", "pbft", "vr", "multi-paxos"][seed as usize % 6]).unwrap();
    let scenario = setup::run_of(protocol, MODELS[(seed / 6 % 3) as usize], random.within(3, 7) as u8, seed);
    let mut session = Session::try_new(scenario).unwrap();
    while setup::byzantine::with_byzantine_leader(&session).is_err() || session.world().max_delivered_index() == 0 {
        assert!(session.step());
    }
    play_visit(seed, random, setup::byzantine::with_byzantine_leader(&session).unwrap().scenario, examine);
}

fn play_visit(seed: u64, mut random: Random, scenario: Scenario, mut examine: impl FnMut(&Moment<'_>)) {
    let (nodes, is_short_run) = (scenario.nodes, scenario.clients.is_none());
    let mut visit = Visit::new(seed, scenario);
    visit.play(nodes.into());
    // Some visitors only watch.
    let action_rate = random.below(5);
    for _ in 0..SAMPLES {
        let max_events = if is_short_run || random.below(3) == 0 { 2 } else { 30 } * u64::from(nodes);
        visit.play(random.within(0, max_events));
        if random.below(8) < action_rate {
            let verb = random_fault_or_repair(&mut random, visit.session.world());
            if verb.is_some_and(|verb| visit.session.perform(verb)) {
                visit.witness.observe(visit.session.world());
            }
            visit.play(random.below(2) * random.below(max_events));
        }
        let perspective = (random.below(20) == 0).then(|| NodeId(random.below(nodes.into()) as u8));
        visit.sample(ViewOptions { columns: random.within(4, 20), perspective, ..OPTIONS }, &mut examine);
    }
}

/// Plays a visit in which the visitor makes a few changes at once, and then only watches for a time, µs. A fifth of the
/// visitors of a log with a leader have made that leader Byzantine.
pub fn visit_and_wait(Case { protocol, model, seed }: Case, watch_us: u64, mut examine: impl FnMut(&Moment<'_>)) {
    let mut random = Random::stream(seed, 2);
    let mut scenario = setup::run_of(protocol, model, random.within(3, 7) as u8, seed);
    let change_at = if scenario.clients.is_some() { random.within(1_000_000, 4_000_000) } else { random.below(60_000) };
    if random.below(3) == 0 {
        // Also cover one-way cuts and pre-vote, which the page's default settings exclude.
        scenario.network.links = Links::AnyOrder;
        scenario.settings.retain(|(name, _)| *name != "pre_vote");
    }
    if random.below(5) == 0 {
        let mut session = Session::try_new(scenario.clone()).unwrap();
        session.advance(change_at);
        scenario = setup::byzantine::with_byzantine_leader(&session).map_or(scenario, |recording| recording.scenario);
    }
    let mut visit = Visit::new(seed, scenario);
    visit.play(visit.session.scenario().nodes.into());
    while visit.session.next_at().is_some_and(|at| at <= change_at) {
        visit.play(1);
    }
    for _ in 0..random.within(1, 3) {
        for verb in disruption(&mut random, visit.session.world()) {
            if visit.session.perform(verb) {
                visit.witness.observe(visit.session.world());
            }
        }
    }
    let until = visit.session.world().now() + watch_us;
    visit.session.prolong(until);
    let mut sampled_at = 0;
    while visit.session.next_at().is_some_and(|at| at <= until) {
        visit.play(1);
        if visit.session.world().now() >= sampled_at + SAMPLE_INTERVAL_US {
            sampled_at = visit.session.world().now();
            visit.sample(ViewOptions { details: None, ..OPTIONS }, &mut examine);
        }
    }
}

/// Plays a visit in which the visitor clicks in the picture, takes over, and hands the run back.
pub fn visit_by_hand(case: Case, mut examine: impl FnMut(&Moment<'_>)) {
    let (mut player, mut random) = hands::random_start(case);
    let mut visit = Visit::new(case.seed, player.session().scenario().clone());
    for _ in 0..SAMPLES / 2 {
        hands::random_click(&mut player, &mut random);
        if !take_over::is_on(&player) {
            player.run_to(player.shown() + random.below(2) * random.below(400_000));
        }
        // The witness must see every event, and a click can cause many.
        let (seen, now) = (visit.session.world().events(), player.session().world().events());
        visit.session = Session::open(player.session().recording()).unwrap();
        visit.session.seek(seen);
        visit.play((now - seen).into());
        visit.sample(ViewOptions { details: None, ..OPTIONS }, &mut examine);
    }
}

/// Returns steps that are likely to stall a run.
fn disruption(random: &mut Random, world: &World) -> Vec<Verb> {
    let all = || NodeId::all(world.scenario().nodes.into());
    let any = NodeId(random.below(world.scenario().nodes.into()) as u8);
    let node = all().find(|node| world.leadership(*node).is_some()).filter(|_| random.below(3) > 0).unwrap_or(any);
    let others = all().filter(|other| *other != node);
    match random.below(10) {
        0 => others.map(|from| Verb::Cut { from, to: node }).collect(),
        1 => others.filter(|_| random.below(3) > 0).map(|to| Verb::Cut { from: node, to }).collect(),
        2 => all().filter(|_| random.below(2) == 0).map(|node| Verb::Crash { node }).collect(),
        3 => vec![Verb::Slow { node, by_us: random.within(1, 20) * 100_000 }],
        4 => Vec::from_iter(setup::network_step(world)),
        _ => Vec::from_iter(random_fault_or_repair(random, world)),
    }
}

/// Plays a scenario until its script is done, and looks at it then and a little later.
pub fn watch(scenario: Scenario, mut examine: impl FnMut(&Moment<'_>)) {
    let mut visit = Visit::new(0, scenario);
    visit.play(visit.session.scenario().nodes.into());
    for _ in 0..20_000 {
        visit.play(visit.session.world().scripted().into());
    }
    for events in [0, 20, 400] {
        visit.play(events);
        if !visit.session.world().scripted() || visit.session.world().ended().is_some() {
            visit.sample(OPTIONS, &mut examine);
        }
    }
}

/// Starts the adversary in an asynchronous run with a leader, and looks at many elections.
pub fn watch_adversary(protocol: &str, mut examine: impl FnMut(&Moment<'_>)) {
    let scenario = setup::with_protocol(&setup::opening(), registry::find(protocol).unwrap());
    let mut visit = Visit::new(0, setup::with_model(&scenario, Model::Asynchronous));
    visit.play(500);
    assert!(visit.session.perform(Verb::StartAdversary));
    for _ in 0..30 {
        visit.play(25);
        visit.sample(OPTIONS, &mut examine);
    }
}

fn random_fault_or_repair(random: &mut Random, world: &World) -> Option<Verb> {
    let nodes = u64::from(world.scenario().nodes);
    let mut any = || NodeId(random.below(nodes) as u8);
    let (node, other) = (any(), any());
    let all = || NodeId::all(nodes as usize);
    let leader = all().find(|node| world.leadership(*node).is_some());
    Some(match random.below(16) {
        0..=2 => Verb::Crash { node },
        3 | 4 => Verb::Crash { node: leader.unwrap_or(NodeId(0)) },
        5..=7 => {
            Verb::Restart { node: all().find(|down| *down >= node && !world.up().contains(*down))?, disk_lost: false }
        }
        8 | 9 => {
            let side: NodeSet =
                all().filter(|other| *other == leader.unwrap_or(node) || random.below(4) == 0).collect();
            Verb::Partition { groups: vec![(side.len() < nodes as usize).then_some(side)?] }
        }
        10 => Verb::Cut { from: node, to: (other != node).then_some(other)? },
        11 | 12 => Verb::Heal,
        13 => match all().find(|node| world.paused(*node)) {
            Some(node) => Verb::Resume { node },
            None => Verb::Pause { node: leader.unwrap_or(node) },
        },
        _ => setup::network_step(world)?,
    })
}
