//! The menu of a message in flight.

use super::{Choice, Effect, Menu, Target, despite_tcp, words};
use crate::player::Player;
use consensus_narration::details::arrival::Obstacle;
use consensus_narration::details::messages::{MessageLine, Messages};
use consensus_narration::details::{Details, words as labels};
use consensus_simulation::scenario::Action;

/// How long a delay postpones a message, µs.
const DELAY_US: u64 = 100_000;

pub(super) fn menu(player: &Player, id: u32) -> Option<Menu> {
    let world = player.session().world();
    let line = Messages::among(world, player.shown(), &[id]).pop()?;
    let mut choices = message_choices(player, &line);
    if line.from != line.to {
        let link = Target::Link(line.from.min(line.to), line.from.max(line.to));
        choices.push(Choice::new(words::ITS_LINK, Effect::Open(link)));
    }
    choices.push(Choice::new(words::LOOK_INSIDE, Effect::Inspect(Details::Message(id))));
    let note = Obstacle::of(world, &line).map_or_else(|| line.sentence.clone(), |obstacle| obstacle.explanation(&line));
    Some(Menu { note: Some(note), ..Menu::new(labels::message(line.kind, line.from, line.to), choices) })
}

/// Returns the actions that are allowed on a message, the most useful one first. Under manual delivery, every message
/// waits already, so it cannot be held or delayed.
pub fn message_choices(player: &Player, line: &MessageLine) -> Vec<Choice> {
    let id = line.id;
    let choice = |label: &str, action| Choice::new(label, Effect::Act(vec![action]));
    let deliver = choice(labels::DELIVER, Action::DeliverMessage { id });
    let drop = despite_tcp(player, labels::DROP, [Action::DropMessage { id }])
        .unwrap_or_else(|| choice(words::DROP_PACKET, Action::DropMessage { id }));
    let mut choices = if player.session().world().network().manual() {
        vec![deliver, drop]
    } else {
        let hold = if line.held {
            choice(labels::RELEASE, Action::ReleaseMessage { id })
        } else {
            choice(labels::HOLD, Action::HoldMessage { id })
        };
        vec![drop, deliver, hold, choice(labels::DELAY, Action::DelayMessage { id, by_us: DELAY_US })]
    };
    choices.extend(despite_tcp(player, labels::DUPLICATE, [Action::DuplicateMessage { id }]));
    choices.retain(|choice| choice.actions().iter().all(|action| player.rejection(action).is_none()));
    choices
}
