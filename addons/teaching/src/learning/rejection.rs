//! Explains why a node rejected a message that the learner has just delivered manually, such as a vote request.

use consensus_engine::session::Session;
use consensus_views::state::names::name_value;

/// The maximum number of events to replay after the learner's last intervention.
const MAX_REPLAYED_EVENTS: u32 = 300;
/// The prefix of a protocol rule's description if the rule rejects a request.
const REJECTION_PREFIX: &str = "refused: ";

/// Describes the first rejection since the learner's last intervention, with the reason that the node reported.
///
/// Returns `None` if messages are delivered automatically, because such runs have too many rejections to show.
pub fn describe(session: &Session) -> Option<String> {
    let current = session.world();
    if !current.network().manual() {
        return None;
    }
    let start = current.interventions().last()?.event as u32;
    let mut world = session.at(start);
    while world.events() < current.events().min(start + MAX_REPLAYED_EVENTS) {
        let event_index = world.events();
        let rules = world.step_reporting()?;
        for rule in rules.iter() {
            let description = rule.sentence(&|value| name_value(value, &world));
            if let Some(reason) = description.strip_prefix(REJECTION_PREFIX) {
                let event = world.trace().events.get(event_index as usize)?;
                return Some(format!("{} refused {}: “{reason}.”", event.node, event.peer));
            }
        }
    }
    None
}
