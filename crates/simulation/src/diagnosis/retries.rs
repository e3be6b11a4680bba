//! Explains why a manually scheduled run continues after its script has ended: no message is delivered and no node's
//! timer fires, but clients have their own timeouts and keep retrying.

use super::{Cause, Diagnosis};
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Problem};

/// Appends an explanation of the final client retries to `diagnosis`, or reports them as the cause if there is no
/// other. Returns `diagnosis` unchanged if the run did not end with retries.
pub(crate) fn explain(world: &World, diagnosis: Option<Diagnosis>) -> Option<Diagnosis> {
    let Some(retries) = world.final_retries() else { return diagnosis };
    let is_log = world.scenario().protocol.problem == Problem::Replication;
    let side_effect = if is_log { ", and each retry can add an entry to a log" } else { "" };
    let remedy = if retries.includes_proposal {
        "To send a command only once, add \"retry\": false to its propose step."
    } else {
        "The clients of a workload always retry, so end the run earlier, or use propose steps with \"retry\": false."
    };
    let why = format!(
        "The script has ended, and the manual scheduler delivers no message and fires no timer by itself. Only the \
         clients go on: they have retried {} times since event {}{side_effect}. {remedy}",
        retries.count, retries.first_event
    );
    Some(match diagnosis {
        Some(diagnosis) => Diagnosis { why: format!("{} {why}", diagnosis.why), ..diagnosis },
        None => Diagnosis::pending(Cause::ClientRetries, why, NodeSet::default()),
    })
}
