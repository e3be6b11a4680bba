//! Why a node refused a message that a learner has just delivered.

use consensus_engine::session::Session;
use consensus_stage::state::names::name_value;

/// The largest number of events after an intervention that are searched for refusals.
const EVENTS: u32 = 300;
/// How the sentence of a rule begins by which a node refuses a request.
const REFUSED: &str = "refused: ";

/// Returns the first refusal since the learner's last intervention, with the reason that the node's handler has reported. Runs
/// in which messages arrive by themselves have too many to show, so they return `None`.
pub fn refusal(session: &Session) -> Option<String> {
    let now = session.world();
    let begin = if now.network().manual() { now.interventions().last()?.event as u32 } else { return None };
    let mut world = session.at(begin);
    while world.events() < now.events().min(begin + EVENTS) {
        let number = world.events();
        let rules = world.step_reporting()?;
        let mut sentences = rules.iter().map(|rule| rule.sentence(&|value| name_value(value, &world)));
        if let Some(reason) = sentences.find_map(|sentence| sentence.strip_prefix(REFUSED).map(str::to_owned)) {
            let event = world.trace().events.get(number as usize)?;
            return Some(format!("{} refused {}: “{reason}.”", event.node, event.peer));
        }
    }
    None
}
