//! Finds the periods of a run in which no node is the leader, so that diagrams can shade them.

use consensus_simulation::simulation::World;
use consensus_views::state::run;

/// Returns the periods without a leader, ignoring the time before the leadership with the index `first`.
pub(crate) fn from_leadership(world: &World, first: usize, now: u64) -> Vec<(u64, u64)> {
    let mut periods = Vec::new();
    if !run::is_log(world) || consensus_views::state::origin::may_be_leaderless(world) {
        return periods;
    }
    // Leaderships are sorted by start time, and may overlap.
    let leaderships = world.leaderships();
    let mut led_until = if first == 0 { 0 } else { leaderships[first].from };
    for leadership in leaderships.iter().skip(first) {
        if leadership.from > led_until {
            periods.push((led_until, leadership.from));
        }
        led_until = led_until.max(leadership.to.unwrap_or(now));
    }
    if now > led_until {
        periods.push((led_until, now));
    }
    // A second twin can lead without a recorded leadership.
    if !world.byzantine_nodes().is_empty() {
        let known_until = world.byzantine_config().from_us;
        periods.retain(|(from, _)| *from < known_until);
        periods.iter_mut().for_each(|(_, to)| *to = known_until.min(*to));
    }
    periods
}
