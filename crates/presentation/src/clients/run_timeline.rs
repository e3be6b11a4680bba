//! Builds the clients' timeline for a simulated run: selects the operations to show, places them on the time axis, and
//! adds the verdict on whether they are linearizable.

use super::incidents::{self, Incident};
use super::naming::Naming;
use super::run_conflict::{ConflictIndexes, LastConflict};
use super::time_axis::TimeAxis;
use super::{Answers, Clients, Conflict, MAX_SHOWN_OPERATIONS, NO_VALUE_COLOUR, Operation, Outcome, Request, words};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{ClientId, Value};
use consensus_simulation::properties::{Action, Reply};
use consensus_simulation::simulation::{ClientOperation, World};
use consensus_views::colour::{self, Label};
use consensus_views::state::run;
use indexmap::IndexSet;

/// A pending operation's outcome is shown as unknown after this multiple of the mean latency.
const UNKNOWN_AFTER_LATENCIES: u64 = 4;

impl Clients {
    /// Builds the view of a run at `now` µs. `capacity` is the number of operations that fit side by side.
    pub fn of_run(session: &Session, now: u64, capacity: usize, cache: &mut LastConflict) -> Clients {
        let (clients, _) = Clients::with_incidents(session, now, capacity, cache);
        clients
    }

    /// Returns the result of [`Clients::of_run`], and the crashes and retries in the time that it shows.
    pub fn with_incidents(
        session: &Session,
        now: u64,
        capacity: usize,
        cache: &mut LastConflict,
    ) -> (Clients, Vec<Incident>) {
        let world = session.world();
        let history = world.clients().history();
        let look_up = |indexes: &[usize]| Vec::from_iter(indexes.iter().filter_map(|index| history.get(*index)));
        let is_log = run::is_log(world);
        let conflict = if is_log { cache.get(session) } else { None };
        // Both index into `history`: the operations that contradict each other, and the best attempt to order them.
        let ConflictIndexes { conflicting, order } = conflict.cloned().unwrap_or_default();
        let naming = Naming::of(world, &look_up(&conflicting));
        let selected = select_operations(world, &conflicting);

        // The axis shortens idle periods, so simulated times must be converted to axis times.
        let axis = TimeAxis::new(&selected, now);
        let axis_now = axis.convert(now);
        let oldest = oldest_to_show(world, &selected, &conflicting, capacity);
        let oldest_at = oldest.map(|operation| operation.invoked).map_or(axis_now, |(at, _)| axis.convert(at));
        let span = axis.span(axis_now.saturating_sub(oldest_at), capacity);
        let from = axis_now.saturating_sub(span);

        let convert_all = |operations: &[&ClientOperation]| -> Vec<Operation> {
            operations.iter().map(|operation| to_operation(world, operation, &naming, now, &axis)).collect()
        };
        let mut operations = convert_all(&selected);
        operations.retain(|operation| operation.to.is_none_or(|to| to > from));
        // `Possible` means linearizable, and `Impossible` means not linearizable. Only replicated logs are checked.
        let answers = if !is_log {
            Answers::NoData
        } else if conflict.is_some() {
            let conflicting = convert_all(&look_up(&conflicting));
            let order = convert_all(&look_up(&order));
            Answers::Impossible(Conflict::of(&conflicting, order, &operations))
        } else if world.monitor().is_inconclusive() {
            Answers::TooHard
        } else {
            Answers::Possible
        };

        let unknown = operations.iter().filter(|operation| operation.outcome == Outcome::Unknown).count();
        let clients = Clients {
            rows: row_names(&operations, &naming),
            operations,
            all: history.len(),
            unknown,
            from,
            until: from + span,
            now: Some(axis_now),
            nodes: usize::from(world.scenario().nodes),
            answers,
        };
        let incidents = incidents::since(world, from, |at| axis.convert(at), |id| naming.client(id));
        (clients, incidents)
    }
}

/// Returns the recent, pending and conflicting operations of a run, without membership changes.
fn select_operations<'a>(world: &'a World, conflicting: &[usize]) -> Vec<&'a ClientOperation> {
    let history = world.clients().history();
    let selected = history.iter().enumerate().filter(|(index, operation)| {
        let changes_membership = operation.command.value.membership().is_some();
        let is_recent = *index + MAX_SHOWN_OPERATIONS >= history.len();
        !changes_membership && (is_recent || operation.answered.is_none() || conflicting.contains(index))
    });
    selected.map(|(_, operation)| operation).collect()
}

/// Returns the names of the workload's clients, followed by those of the other clients in `operations`.
fn row_names(operations: &[Operation], naming: &Naming<'_>) -> Vec<String> {
    let workload = (0..naming.workload_clients).map(|number| naming.client(ClientId(number)));
    let active = operations.iter().map(|operation| operation.client.clone());
    let distinct: IndexSet<String> = workload.chain(active).collect();
    distinct.into_iter().collect()
}

/// Converts an operation of the simulation into one for the timeline.
fn to_operation(
    world: &World,
    operation: &ClientOperation,
    naming: &Naming<'_>,
    now: u64,
    axis: &TimeAxis,
) -> Operation {
    let ClientOperation { command, invoked: (invoked_at, _), answered } = *operation;
    let values = world.values();
    let show = |value: Value| colour::operand(value, values);
    let show_optional = |value: Option<Value>| value.map_or(words::NOTHING.to_owned(), show);

    let reply = answered.map(|(.., reply)| reply);
    let requested = values.operation(command.value, world.clients().machine());
    let (request, colour) = match (requested.action, reply) {
        (Action::Append(_), _) => {
            let index = naming.log_index(operation);
            (
                Request::Add(colour::name(command, values), index),
                colour::colour(command, values).unwrap_or(NO_VALUE_COLOUR),
            )
        }
        (Action::Read, Some(Reply::Read(value))) => {
            (Request::Read(Some(show_optional(value))), value_colour(value.map(show)))
        }
        (Action::Read, _) => (Request::Read(None), NO_VALUE_COLOUR),
        (Action::Write(value), _) => (Request::Write(show(value)), value_colour(Some(show(value)))),
        (Action::Cas(old, _), Some(Reply::Swapped(false))) => (Request::Miss(show_optional(old)), NO_VALUE_COLOUR),
        (Action::Cas(old, new), _) => (Request::Replace(show_optional(old), show(new)), value_colour(Some(show(new)))),
    };

    let elapsed = now.saturating_sub(invoked_at);
    let outcome = match reply {
        Some(Reply::Swapped(false)) => Outcome::Failed,
        Some(_) => Outcome::Confirmed,
        None if elapsed < UNKNOWN_AFTER_LATENCIES * axis.mean_latency => Outcome::Asked,
        None => Outcome::Unknown,
    };
    Operation {
        client: naming.client(command.client),
        request,
        key: requested.key.map(show),
        outcome,
        from: axis.convert(invoked_at),
        to: answered.map(|(at, ..)| axis.convert(at)),
        waits: if answered.is_none() { Some(elapsed) } else { None },
        colour,
    }
}

fn value_colour(name: Option<String>) -> u8 {
    name.and_then(|name| Label::of(&name)).map_or(NO_VALUE_COLOUR, |label| label.colour)
}

/// Returns the operation to which the time axis reaches back: the first of the conflict, or else the oldest that fits.
fn oldest_to_show<'a>(
    world: &'a World,
    selected: &[&'a ClientOperation],
    conflicting: &[usize],
    capacity: usize,
) -> Option<&'a ClientOperation> {
    let first_conflicting = conflicting.first().and_then(|index| world.clients().history().get(*index));
    let oldest_fitting = selected.get(selected.len().saturating_sub(capacity)).copied();
    first_conflicting.or(oldest_fitting)
}
