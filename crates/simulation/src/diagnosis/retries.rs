//! A manual run that its clients have kept going after the last step. They have timeouts of their own.

use super::{Cause, Diagnosis};
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Problem};

/// Names the retries with which the run has ended, if there are any: as the cause, or behind the one that was `found`.
pub fn explain(world: &World, found: Option<Diagnosis>) -> Option<Diagnosis> {
    let Some(retries) = world.final_retries() else { return found };
    let is_log = world.scenario().protocol.problem == Problem::Replication;
    let entries = if is_log { ", and each retry can add an entry to a log" } else { "" };
    let remedy = if retries.of_proposal {
        "To send a command only once, add \"retry\": false to its propose step."
    } else {
        "The clients of a workload always retry, so end the run earlier, or use propose steps with \"retry\": false."
    };
    let why = format!(
        "The script has ended, and the manual scheduler delivers no message and fires no timer by itself. Only the \
         clients go on: they have retried {} times since event {}{entries}. {remedy}",
        retries.count, retries.first_event
    );
    Some(match found {
        Some(found) => Diagnosis { why: format!("{} {why}", found.why), ..found },
        None => Diagnosis::pending(Cause::ClientRetries, why, NodeSet::default()),
    })
}
