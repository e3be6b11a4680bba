//! How liveness is judged: by how long something has been pending, and by what the model promises.
//!
//! A finite run can violate "eventually" in two ways only. After GST, with what the protocol needs up and connected,
//! the protocol states a bound: something that is pending for longer violates the property (Dwork, Lynch and Stockmeyer
//! 1988). And when nothing is in flight and no timer is armed, the run is over: what is pending then stays so for ever.

use super::findings::{Findings, Waiting};
use crate::properties::name::Name;
use crate::properties::observation::Conditions;
use crate::properties::sentence::{Part, Sentence, say};
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Something that must happen and has not happened yet.
#[derive(Clone, Debug)]
pub struct Pending {
    /// Since when it is pending, in µs.
    pub since: u64,
    /// What has not happened yet.
    pub what: Sentence,
}

/// Judges the liveness property `name`. `pending` is what has been pending for the longest time, if anything is.
pub fn judge(findings: &mut Findings, name: Name, pending: Option<Pending>, conditions: &Conditions<'_>) {
    if !findings.is_open(name) {
        return;
    }
    let Some(Pending { since, what }) = pending else { return findings.update(name, None) };
    if findings.is_promised(name) && findings.longest_pending.as_ref().is_none_or(|(oldest, _)| since < *oldest) {
        findings.longest_pending = Some((since, what.clone()));
    }
    if conditions.promised && conditions.quiescent {
        let never = say!(", and never will: nothing is in flight and no timer is armed");
        return findings.report(name, what.then(&never));
    }
    if conditions.promised
        && let (Some(bound), Some(good)) = (conditions.bound_us, conditions.good_since)
        && findings.now.at.saturating_sub(since.max(good)) > bound
    {
        let (good, bound) = (Part::Time(good), Part::Time(bound));
        let late = say!(", though conditions have been good since {} and the bound is {}", good, bound);
        return findings.report(name, what.then(&late));
    }
    let waiting = match conditions.stalled_why {
        Some(why) => Waiting::Stalled(why.to_owned()),
        None if conditions.quiescent => Waiting::Stalled("nothing is in flight and no timer is armed".to_owned()),
        None => Waiting::Pending(what),
    };
    findings.update(name, Some(waiting));
}

/// Says that `node` has not delivered `what`. A node that is among `restarted` may have delivered it before its restart.
pub fn lacks(node: NodeId, restarted: NodeSet, what: &Sentence) -> Sentence {
    let since = if restarted.contains(node) { "since its restart, " } else { "" };
    say!("{}{} has not delivered ", since, node).then(what)
}
