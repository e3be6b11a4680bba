//! Simulates a lecturer who picks a random run, acts on it at random, and pauses somewhere in it.

use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Model, Scenario, Scheduler, Verb, library};
use consensus_simulation::simulation::{Event, Random, World};
use consensus_views::setup;
use test_support::cases::Case;

pub(super) fn player(scenario: &Scenario) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario.clone()).unwrap(), options, || 0.0);
    player.start(scenario).unwrap();
    player
}

/// Returns the events of a run without their times, which a script can move by a microsecond.
pub(super) fn events(world: &World) -> Vec<Event> {
    world.trace().events.iter().map(|event| Event { at: 0, ..*event }).collect()
}

/// Returns the scenario of a case. Of every five cycles through the protocols, three cover the network models, one uses
/// the manual scheduler, and one picks shipped scenarios.
fn scenario(case: Case, random: &mut Random) -> Scenario {
    let Case { protocol, seed, .. } = case;
    let nodes = random.within(2, 5) as u8;
    match case.cycle() % 5 {
        3 => {
            let mut scenario = setup::run_of(protocol, Model::Asynchronous, nodes, seed);
            scenario.script.retain(|step| matches!(step.verb, Verb::Propose { .. }));
            (scenario.network.scheduler, scenario.network.links) = (Scheduler::Manual, Default::default());
            Scenario { clients: None, opens_at_us: None, ..scenario }
        }
        4 => {
            let all: Vec<_> = library::all().chain(library::BUGS).collect();
            all[random.below(all.len() as u64) as usize].try_scenario().unwrap()
        }
        model => setup::run_of(protocol, setup::MODELS[model], nodes, seed),
    }
}

fn random_action(random: &mut Random, world: &World) -> Option<Action> {
    let nodes = world.scenario().nodes;
    let node = NodeId(random.below(nodes.into()) as u8);
    let leader = NodeId::all(nodes.into()).find(|node| world.leadership(*node).is_some()).unwrap_or(node);
    let flights: Vec<_> =
        world.in_flight().filter(|(_, flight)| flight.from != flight.to).map(|(_, flight)| flight.id).collect();
    let id = flights.get(random.below(flights.len().max(1) as u64) as usize).copied();
    let propose = || {
        let value =
            world.scenario().protocol.values.first().map_or(format!("v{}", world.events()), |value| value.to_string());
        Verb::Propose { node, value }
    };
    Some(Action::Step(match (world.network().manual(), random.below(10)) {
        (true, 0) => Verb::Settle,
        (true, 1..) if id.is_some() => return Some(Action::DeliverMessage { id: id? }),
        (true, 1..=5) => Verb::Fire { node, timer: world.timers(node).next()?.0 },
        (true, _) | (false, 0) => propose(),
        (_, 1..=3) => Verb::Crash { node: leader },
        (_, 4) => Verb::Crash { node },
        (_, 5) => Verb::Restart {
            node: NodeId::all(nodes.into()).find(|node| !world.up().contains(*node))?,
            disk_lost: false,
        },
        (_, 6 | 7) => Verb::Partition { groups: vec![[leader].into_iter().collect()] },
        (_, 8) => Verb::Heal,
        _ => return Some(Action::DropMessage { id: id? }),
    }))
}

/// Returns the player at the random moment from which the lecturer makes a lesson step or a slide.
pub(super) fn at_some_moment(case: Case) -> Player {
    let mut random = Random::stream(case.seed, 7);
    let mut player = player(&scenario(case, &mut random));
    let manual = player.session().world().network().manual();
    let brief = manual || player.session().scenario().clients.is_none();
    if !brief && player.session().scenario().opens_at_us.is_none() {
        player.skip_beginning();
    }
    let first = player.session().world().events();
    for _ in 0..random.within(1, if manual { 14 } else { 3 }) {
        if manual {
            player.rest();
        } else {
            (0..random.below(if brief { 12 } else { 80 })).for_each(|_| player.step());
        }
        if let Some(action) = random_action(&mut random, player.session().world()).filter(|_| random.below(5) > 0) {
            player.act(action);
        }
    }
    let last = player.session().world().events();
    match random.below(4) {
        0 => player.seek(random.within(first.into(), last.into()) as u32),
        1 => player.seek(player.session().interventions().last().map_or(first, |last| last.event as u32)),
        2 if !manual => player.run_to(player.shown() + random.below(30_000)),
        _ if manual => {
            player.seek(player.session().interventions().first().map_or(first, |earliest| earliest.event as u32 + 1))
        }
        _ => {}
    }
    player
}
