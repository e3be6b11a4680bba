//! Diagnoses a stalled broadcast protocol in which a node must hear from every other node before it delivers a message.

use super::{Cause, Diagnosis, is_or_are, names, revive};
use crate::scenario::Verb;
use crate::simulation::World;

/// Reports the members that are down or paused and the first blocked link, or returns `None` if there are none.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let members = world.members();
    let blocked_link = members.iter().find_map(|to| {
        let from = members.iter().find(|from| world.network().blocked(*from, to))?;
        Some((from, to))
    });
    let absent = members.difference(world.running());
    if absent.is_empty() && blocked_link.is_none() {
        return None;
    }

    let down = absent.difference(world.up());
    let paused = absent.intersection(world.up());
    let mut reasons = Vec::new();
    for (nodes, state) in [(down, "down"), (paused, "paused")] {
        if !nodes.is_empty() {
            reasons.push(format!("{} {} {state}", names(nodes), is_or_are(nodes)));
        }
    }
    let mut involved = absent;
    let mut change = Vec::new();
    if let Some((from, to)) = blocked_link {
        reasons.push(format!("no message of {from} reaches {to}"));
        involved.insert(from);
        change.push(Verb::Heal);
    }
    change.extend(absent.iter().filter_map(|node| revive(world, node)));
    let why =
        format!("A node must hear from every other node before it delivers a message, but {}.", reasons.join(", and "));
    Some(Diagnosis::stuck(Cause::NodeMissing, why, involved, change))
}
