//! Finds the *conflict* in a simulated run that is not linearizable: the client operations whose responses contradict
//! each other.

use super::history_file::{self, ExplainedConflict};
use consensus_engine::session::Session;
use consensus_simulation::properties::linearizable::{self, Judge, Process};
use consensus_simulation::properties::{Name, Status};
use consensus_simulation::report;
use consensus_simulation::simulation::World;
use indexmap::IndexMap;

/// The step limit of the search for a run's conflict. It amounts to a fraction of a second.
const MAX_SEARCH_STEPS: u64 = 20_000_000;

/// A conflict in a run, as indexes into the run's client history.
#[derive(Clone, Default)]
pub(super) struct ConflictIndexes {
    /// The completed operations that contradict each other.
    pub conflicting: Vec<usize>,
    /// The end of the best attempt at a linearization.
    pub order: Vec<usize>,
}

/// Caches the conflict of a run, because the search for it is slow.
#[derive(Default)]
pub struct LastConflict {
    /// The branch of the run, and the event that violated linearizability.
    key: Option<(usize, u32)>,
    conflict: ConflictIndexes,
}

impl LastConflict {
    /// Returns the run's conflict, or `None` if linearizability has not been violated so far.
    pub(super) fn get(&mut self, session: &Session) -> Option<&ConflictIndexes> {
        let key = Some((session.branch(), violation_event(session.world())?));
        if self.key != key {
            *self = LastConflict { key, conflict: find_conflict(session.world()).unwrap_or_default() };
        }
        Some(&self.conflict)
    }
}

/// Returns the event that violated linearizability, if any.
fn violation_event(world: &World) -> Option<u32> {
    world.monitor().violated()?;
    let property = world.properties(None).into_iter().find(|property| property.name == Name::Linearizability.text())?;
    if let Status::Violated { event, .. } = property.status { Some(event) } else { None }
}

/// Finds the conflict in a run by exporting its history as a file and checking that file.
fn find_conflict(world: &World) -> Option<ConflictIndexes> {
    let mut judge = Judge::new(linearizable::parse(&report::history(world)).ok()?, MAX_SEARCH_STEPS);
    judge.run(MAX_SEARCH_STEPS);
    let ExplainedConflict { conflict, order } = history_file::explain_conflict(&judge, judge.explain().witness)?;

    // The file may omit pending operations, so its ids differ from the run's indexes. A pending operation is always
    // its client's last, so both sides can be matched by client and sequence number.
    let records = (0..).map_while(|id| judge.history().record(id));
    let file_keys = with_sequence_numbers(records.map(|record| record.process.clone()));
    let history = world.clients().history().iter().enumerate();
    let requests: Vec<_> = history.filter(|(_, operation)| operation.command.value.membership().is_none()).collect();
    let run_keys =
        with_sequence_numbers(requests.iter().map(|(_, operation)| Process::Number(operation.command.client.0.into())));

    let history_index = |id: u32| {
        let file_key = file_keys.get(id as usize)?;
        let (index, _) = requests[run_keys.iter().position(|key| key == file_key)?];
        Some(index)
    };
    Some(ConflictIndexes {
        conflicting: judge.completed(&conflict).into_iter().filter_map(history_index).collect(),
        order: order.into_iter().filter_map(history_index).collect(),
    })
}

/// Pairs each client id with the number of times that it has occurred so far.
fn with_sequence_numbers(clients: impl Iterator<Item = Process>) -> Vec<(Process, usize)> {
    let mut counts: IndexMap<Process, usize> = IndexMap::new();
    let number = |client: Process| {
        let count = counts.entry(client.clone()).or_default();
        *count += 1;
        (client, *count)
    };
    clients.map(number).collect()
}
