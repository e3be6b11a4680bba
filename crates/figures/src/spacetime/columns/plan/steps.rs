//! Turns the arrows and notes of a space–time diagram into *steps*: the points on a node's horizontal line (its *lane*)
//! at which the node sends, receives or has a note.

use super::{Step, StepKind};
use crate::spacetime::columns::exchange::{Exchange, NoteKind};
use consensus_simulation::sorting::CompactSort;

// The order of the steps within one event.
const RANK_REQUEST: u8 = 0;
const RANK_ARRIVAL: u8 = 1;
const RANK_FIRST_NOTE: u8 = 2;
const RANK_SEND: u8 = 20;
const RANK_AFTER_SEND: u8 = 21;
const RANK_STALL: u8 = 22;

/// Returns the steps in chronological order. A node's consecutive sends of equal messages are merged into one step, and
/// so is a result with its cause.
pub(super) fn build(exchange: &Exchange, allow_two_lines: bool) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    // For each lane, the candidates for merging: its last step that is not a send, and all sends since then.
    let mut candidates: Vec<Vec<usize>> = vec![Vec::new(); exchange.clients + 1];
    for step in sorted_steps(exchange) {
        // Only merging with the last step, or within one event, preserves the order of the lane's events.
        let last = candidates[step.lane].last().copied();
        let in_same_event = candidates[step.lane].iter().copied().filter(|earlier| steps[*earlier].event == step.event);
        let target = last
            .into_iter()
            .chain(in_same_event)
            .find(|earlier| can_merge(exchange, &steps[*earlier], &step, allow_two_lines));
        if let Some(earlier) = target {
            merge(&mut steps[earlier], step);
            continue;
        }

        match step.kind {
            StepKind::Send(_) => {}
            // These notes cross all lanes.
            StepKind::Note(NoteKind::Network | NoteKind::Folded) => candidates.iter_mut().for_each(Vec::clear),
            _ => candidates[step.lane].clear(),
        }
        candidates[step.lane].push(steps.len());
        steps.push(step);
    }
    steps
}

/// Returns one step for each send, arrival and note, in the order in which they happened.
fn sorted_steps(exchange: &Exchange) -> impl Iterator<Item = Step> {
    let step = |event, lane, kind, lines| {
        let has_quorum = kind == StepKind::Note(NoteKind::Quorum);
        Step { event, last_event: event, lane, kind, lines, column: 0, x: 0.0, has_quorum }
    };
    let mut ranked: Vec<(u8, Step)> = Vec::new();
    for (index, arrow) in exchange.arrows.iter().enumerate() {
        let rank = if arrow.from == exchange.clients { RANK_REQUEST } else { RANK_SEND };
        ranked.push((rank, step(arrow.sent, arrow.from, StepKind::Send(vec![index]), Vec::new())));

        let Some(end_event) = arrow.end_event() else { continue };
        // A reply to a client arrives in the event that sends it, and a stopped message ends after the fault's note.
        let ends_last = arrow.to == exchange.clients || arrow.stopped_by.is_some();
        let rank = if ends_last { RANK_AFTER_SEND } else { RANK_ARRIVAL };
        ranked.push((rank, step(end_event, arrow.to, StepKind::Receive(index), Vec::new())));
    }
    for note in &exchange.notes {
        let is_bold = matches!(note.kind, NoteKind::Result | NoteKind::Violation);
        let lines = if note.words.is_empty() { Vec::new() } else { vec![(note.words.clone(), is_bold)] };
        let rank = match note.kind {
            NoteKind::Request => RANK_REQUEST,
            NoteKind::Restart => RANK_ARRIVAL,
            NoteKind::Stall => RANK_STALL,
            kind => RANK_FIRST_NOTE + kind as u8,
        };
        ranked.push((rank, step(note.event, note.lane, StepKind::Note(note.kind), lines)));
    }
    ranked.compact_sort_by_key(|(rank, step)| (step.event, *rank));
    ranked.into_iter().map(|(_, step)| step)
}

/// Returns whether two steps of a lane can be drawn as one.
fn can_merge(exchange: &Exchange, earlier: &Step, later: &Step, allow_two_lines: bool) -> bool {
    match (&earlier.kind, &later.kind) {
        (StepKind::Send(earlier_arrows), StepKind::Send(later_arrows)) => {
            let first = &exchange.arrows[earlier_arrows[0]];
            let second = &exchange.arrows[later_arrows[0]];
            first.round == second.round && first.name == second.name && first.parts == second.parts
        }
        (StepKind::Note(cause), StepKind::Note(effect)) => {
            let is_explained = match effect {
                NoteKind::Result => matches!(cause, NoteKind::Quorum | NoteKind::Rule | NoteKind::Request),
                NoteKind::Rule => *cause == NoteKind::Quorum,
                _ => false,
            };
            is_explained && allow_two_lines && earlier.lines.len() == 1
        }
        _ => false,
    }
}

fn merge(earlier: &mut Step, later: Step) {
    if let (StepKind::Send(arrows), StepKind::Send(later_arrows)) = (&mut earlier.kind, &later.kind) {
        arrows.extend_from_slice(later_arrows);
        return;
    }
    // A request keeps its kind, which later moves it into the column of the messages that it causes.
    if earlier.kind != StepKind::Note(NoteKind::Request) {
        earlier.kind = later.kind;
    }
    earlier.last_event = later.event;
    earlier.lines.extend(later.lines);
}
