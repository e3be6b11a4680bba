//! Decides whether an event that has not happened yet violates a liveness property.
//!
//! A finite run can violate "eventually" in only two ways:
//!
//! - The event is pending for longer than the protocol's time bound, although the global stabilization time has passed
//!   and the required nodes are up and connected (Dwork, Lynch and Stockmeyer 1988).
//! - The run is quiescent: no message is in flight and no timer is armed, so the event can never happen.

use super::findings::{Findings, Waiting};
use crate::properties::name::Name;
use crate::properties::observation::Conditions;
use crate::properties::sentence::{Part, Sentence, say};
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Something that must happen and has not happened yet.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    /// Since when it is pending, in µs.
    pub since: u64,
    /// What has not happened yet.
    pub description: Sentence,
}

/// Updates the status of the liveness property `name`, given its longest-pending event, if any.
pub(super) fn check(findings: &mut Findings, name: Name, pending: Option<Pending>, conditions: &Conditions<'_>) {
    if !findings.is_checking(name) {
        return;
    }
    let Some(Pending { since, description }) = pending else { return findings.update(name, None) };
    if findings.is_promised(name) && findings.longest_pending.as_ref().is_none_or(|(oldest, _)| since < *oldest) {
        findings.longest_pending = Some((since, description.clone()));
    }
    if conditions.promised && conditions.quiescent {
        let never = say!(", and never will: nothing is in flight and no timer is armed");
        return findings.report(name, description.then(&never));
    }
    if conditions.promised
        && let (Some(bound), Some(good_since)) = (conditions.bound_us, conditions.good_since)
        && findings.now.at.saturating_sub(since.max(good_since)) > bound
    {
        let late = say!(
            ", though conditions have been good since {} and the bound is {}",
            Part::Time(good_since),
            Part::Time(bound)
        );
        return findings.report(name, description.then(&late));
    }
    let waiting = match conditions.stalled_why {
        Some(why) => Waiting::Stalled(why.to_owned()),
        None if conditions.quiescent => Waiting::Stalled("nothing is in flight and no timer is armed".to_owned()),
        None => Waiting::Pending(description),
    };
    findings.update(name, Some(waiting));
}

/// Describes a missing delivery. For a node in `restarted`, the message covers only the time since its restart.
pub(crate) fn describe_missing(node: NodeId, restarted: NodeSet, description: &Sentence) -> Sentence {
    let since = if restarted.contains(node) { "since its restart, " } else { "" };
    say!("{}{} has not delivered ", since, node).then(description)
}
