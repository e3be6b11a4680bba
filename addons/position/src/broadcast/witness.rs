//! Builds a witness for a broadcast diagram: a simulated run in which every message is sent, received and delivered as
//! the diagram shows.

use super::execution::Execution;
use crate::answer::{Cell, Run};
use crate::player::{MessageFilter, Player, describe_renaming, node_id};
use crate::position::Event;
use consensus_simulation::scenario::Count;
use serde_json::json;

/// The protocols to try, the simplest first. The later ones can play a diagram in which messages are held back.
const PROTOCOLS: [&str; 3] = ["best-effort", "fifo", "causal"];

/// Returns a run of a possible diagram, or `None` if no protocol delivers as the diagram does.
pub(super) fn run(execution: &Execution<'_>) -> Option<Run> {
    if execution.messages.is_empty() || !execution.unsent_messages().is_empty() {
        return None;
    }
    let player = PROTOCOLS.into_iter().find_map(|protocol| play(execution, protocol))?;
    let mut sentences = vec![
        "The run opens at the end of your diagram. Messages that have not arrived are still in flight.".to_owned(),
    ];
    if execution.omits_own_deliveries {
        sentences.push("Each node delivers its own message as it sends it.".to_owned());
    }
    let names = Vec::from_iter((0..execution.row_count()).map(|row| execution.process_name(row)));
    sentences.extend(describe_renaming(&names));
    let watch = sentences.join(" ");
    Some(Run { scenario: player.scenario("Your broadcast diagram", &watch, None), panels: Vec::new() })
}

/// Replays the diagram's sends and arrivals. Returns `None` if `protocol` delivers differently from the diagram.
fn play(execution: &Execution<'_>, protocol: &str) -> Option<Player> {
    let mut player = Player::new(protocol, execution.row_count(), json!({})).ok()?;
    for &cell in &execution.order {
        let Some(index) = execution.message_at(cell) else { continue };
        let message = &execution.messages[index];
        if message.send == Some(cell) {
            player.propose(cell.row, message.name).ok()?;
        } else if message.sender != cell.row && execution.arrival(cell.row, index) == Some(cell) {
            let is_in_flight = |earlier: &usize| {
                execution.messages[*earlier].sender == message.sender
                    && execution.arrival(cell.row, *earlier).is_none_or(|arrival| arrival > cell)
            };
            let data = MessageFilter { kind: Some("Data"), ..MessageFilter::between(message.sender, cell.row) };
            let overtaken = (0..index).filter(is_in_flight).count();
            player.deliver_one(data, overtaken).ok()?;
        } else {
            continue;
        }
        if actual_deliveries(&player, cell.row) != expected_deliveries(execution, cell) {
            return None;
        }
    }
    player.deliver(MessageFilter::of("Ack"), Count::All).ok()?;
    // A crash is the last event of its row, so it can wait until the end.
    for row in (0..execution.row_count()).filter(|row| execution.crash(*row).is_some()) {
        player.crash(row).ok()?;
    }
    Some(player)
}

/// Returns the messages that a process should have delivered once it has handled the event at `cell`: all its
/// deliveries before its next send or arrival.
fn expected_deliveries<'a>(execution: &Execution<'a>, cell: Cell) -> Vec<&'a str> {
    let row = cell.row;
    let mut delivered = Vec::new();
    for event_cell in execution.cells(row) {
        let Some(message) = execution.message_at(event_cell) else { continue };
        let event = execution.event(event_cell);
        let is_send_or_arrival = if execution.messages[message].sender == row {
            matches!(event, Event::Send(_))
        } else {
            execution.arrival(row, message) == Some(event_cell)
        };
        if event_cell > cell && is_send_or_arrival {
            break;
        }
        if matches!(event, Event::Deliver(_)) || execution.effective_delivery(row, message) == Some(event_cell) {
            delivered.push(execution.message_name(message));
        }
    }
    delivered
}

fn actual_deliveries(player: &Player, row: usize) -> Vec<String> {
    let world = player.world();
    world.application(node_id(row)).values().map(|value| world.values().show(value)).collect()
}
