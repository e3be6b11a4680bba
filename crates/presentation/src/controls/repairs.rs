//! Finds the faults that are still in effect in a run, such as crashed nodes and partitions, and the actions that
//! repair them. The page offers these repairs as buttons.

use super::words;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::World;
use consensus_views::interventions;
use consensus_views::network::steps;
use consensus_views::state::run;

/// The interventions that end one or more faults, and the label of their button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub label: String,
    pub actions: Vec<Action>,
}

impl Repair {
    /// Creates a repair, or returns `None` if there are no actions.
    fn new(label: impl Into<String>, actions: impl IntoIterator<Item = Action>) -> Option<Repair> {
        let actions: Vec<Action> = actions.into_iter().collect();
        if actions.is_empty() {
            return None;
        }
        Some(Repair { label: label.into(), actions })
    }
}

/// Returns one repair for each kind of lasting fault, in an order in which they can be executed.
pub fn repairs(world: &World) -> Vec<Repair> {
    if !world.accepts_actions() {
        return Vec::new();
    }
    let heal = if world.network().is_fully_connected() { None } else { Some(Verb::Heal) };
    let of_verb =
        |verb| Repair { label: interventions::verb_in(world.scenario(), &verb), actions: vec![Action::Step(verb)] };
    // Held messages come first, because healing can break their connection and lose them.
    let repairs = [
        release_messages(world),
        remove_slowdowns(world),
        correct_clocks(world),
        resume_nodes(world),
        restart_nodes(world),
        world.step_to_usual_delays().map(of_verb),
        steps::stop_adversary(world).map(of_verb),
        heal.map(of_verb),
    ];
    repairs.into_iter().flatten().collect()
}

fn release_messages(world: &World) -> Option<Repair> {
    // With manual delivery, every message is held by design.
    if world.network().manual() {
        return None;
    }
    let held = world.oldest_first(|message| message.held);
    let actions: Vec<Action> = held.map(|(_, message)| Action::ReleaseMessage { id: message.id }).collect();
    Repair::new(words::release(actions.len()), actions)
}

fn remove_slowdowns(world: &World) -> Option<Repair> {
    let network = world.network();
    // `slowness(node, node)` involves no link, so it gives the node's own slowdown.
    let nodes = run::nodes(world).filter(|node| network.slowness(*node, *node) > 0);
    let links = network.slow_links().iter().map(|&(from, to, _)| Verb::SlowLink { from, to, by_us: 0 });
    let verbs: Vec<Verb> = nodes.map(|node| Verb::Slow { node, by_us: 0 }).chain(links).collect();
    Repair::new(words::remove_slowdowns(verbs.len()), verbs.into_iter().map(Action::Step))
}

/// Resets the clock rates that exceed the network's drift bound. A one-time clock jump needs no repair.
fn correct_clocks(world: &World) -> Option<Repair> {
    let max_ppm = world.network().config().drift_ppm;
    let drifts = |node: &NodeId| world.clock(*node, world.now()).is_some_and(|(_, ppm)| ppm.unsigned_abs() > max_ppm);
    let nodes: NodeSet = run::nodes(world).filter(drifts).collect();
    Repair::new(words::STOP_DRIFT, nodes.iter().map(|node| Action::Step(Verb::Skew { node, by_us: 0, ppm: 0 })))
}

fn resume_nodes(world: &World) -> Option<Repair> {
    let paused: NodeSet = world.up().iter().filter(|node| world.paused(*node)).collect();
    Repair::new(words::for_nodes("Resume", paused), paused.iter().map(|node| Action::Step(Verb::Resume { node })))
}

fn restart_nodes(world: &World) -> Option<Repair> {
    let crashed = run::crashed(world);
    let restart = |node| Action::Step(Verb::Restart { node, disk_lost: false });
    Repair::new(words::for_nodes("Restart", crashed), crashed.iter().map(restart))
}
