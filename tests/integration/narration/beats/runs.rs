//! Generates random runs for the narration tests. Each has random faults, and in some a simulated user also delivers
//! messages and fires timers in any order.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::Random;

/// Returns the run of a seed, with its cursor where the narration starts.
pub(super) fn of(protocol: &'static AnyProtocol, seed: u64) -> Session {
    let mut random = Random::stream(seed, 2);
    let mut session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
    session.start_nodes();
    let start = session.world().events() + (random.below(3) * random.below(500)) as u32;
    session.seek(start);
    let start = session.world().events();
    if random.below(3) == 0 && session.act(Action::TakeOver { seed: seed as u32 }) {
        (0..120).for_each(|step| intervene(&mut session, &mut random, step));
    }
    session.seek(start);
    session
}

/// Performs one random user action, and then runs the events that it enables.
fn intervene(session: &mut Session, random: &mut Random, step: u32) {
    let world = session.world();
    let node = NodeId(random.below(world.scenario().nodes.into()) as u8);
    let held: Vec<u32> = world.oldest_first(|flight| flight.held).map(|(_, flight)| flight.id).collect();
    let message = held.get(random.below(held.len().max(1) as u64) as usize).copied();
    let timers: Vec<u8> = world.timers(node).map(|(timer, ..)| timer).collect();
    let timer = timers.get(random.below(timers.len().max(1) as u64) as usize).copied();
    let values = world.scenario().protocol.values;
    let value = values.get(step as usize % values.len().max(1)).map_or(format!("v{step}"), |value| (*value).to_owned());
    let action = match (random.below(24), message, timer) {
        (0, Some(id), _) => Action::DropMessage { id },
        (1, Some(id), _) => Action::DuplicateMessage { id },
        (2 | 3, ..) => Action::Step(Verb::Propose { node, value }),
        (6.., Some(id), _) => Action::DeliverMessage { id },
        (_, _, Some(timer)) => Action::Step(Verb::Fire { node, timer }),
        _ => return,
    };
    session.act(action);
    for _ in 0..100 {
        if session.next_at().is_none() || !session.step() {
            break;
        }
    }
}
