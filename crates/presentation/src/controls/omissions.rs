//! Lists the faults that a replay does not repeat, or not exactly.

use super::words::describe_action;
use consensus_simulation::replay::{Deviation, Omission};
use consensus_simulation::scenario::{Action, FOLLOWER, LEADER, Scenario, Verb};
use consensus_views::english::short_seconds;
use indexmap::{IndexMap, IndexSet};

/// Returns a sentence such as "Not repeated here: crash the leader (at 2.1 s).", or `None` if nothing is omitted.
pub(crate) fn describe(scenario: &Scenario, omissions: impl IntoIterator<Item = Omission>) -> Option<String> {
    let mut times_by_name: IndexMap<String, Vec<u64>> = IndexMap::new();
    let mut differences = IndexSet::new();
    for omission in omissions {
        if matches!(omission, Omission::Inexact { .. }) {
            differences.insert(name(scenario, &omission));
            continue;
        }
        let times = times_by_name.entry(name(scenario, &omission)).or_default();
        if let Omission::Action { at_us, .. } | Omission::AfterTakeOver { at_us } = omission
            && !times.contains(&at_us)
        {
            times.push(at_us);
        }
    }
    let with_times = |(name, times): (String, Vec<u64>)| match times[..] {
        [] => name,
        [at_us] => format!("{name} (at {})", short_seconds(at_us)),
        [first_us, ..] => format!("{name} (from {} on)", short_seconds(first_us)),
    };
    let items: Vec<String> = times_by_name.into_iter().map(with_times).collect();
    let lists = [("Not repeated here", items), ("Different here", Vec::from_iter(differences))].into_iter();
    let lists = lists.filter(|(_, items)| !items.is_empty());
    let sentences: Vec<String> = lists.map(|(title, items)| format!("{title}: {}.", items.join("; "))).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn name(scenario: &Scenario, omission: &Omission) -> String {
    match omission {
        Omission::Action { action: Action::Step(Verb::Stabilize), .. } => "return to the usual delays".to_owned(),
        Omission::Action { action: Action::Step(Verb::Destabilize(_)), .. } => "change the delays".to_owned(),
        Omission::Action { action, .. } => describe_action(scenario, action)
            .replace(&LEADER.to_string(), "the leader")
            .replace(&FOLLOWER.to_string(), "a follower"),
        Omission::AfterTakeOver { .. } => "every step since you first took over".to_owned(),
        Omission::Loss => "lost messages".to_owned(),
        Omission::Duplication => "duplicated messages".to_owned(),
        Omission::Gst => "the late messages at the start".to_owned(),
        Omission::ByzantineNodes => "the Byzantine fault".to_owned(),
        Omission::Inexact { at_us, deviation } => {
            let difference = match deviation {
                Deviation::HitsFollower => "hits a follower instead of the leader",
                Deviation::HitsLeader => "hits the leader instead of a follower",
                Deviation::Overlap => "overlaps differently with an earlier one",
                Deviation::OtherTwin => "hits a node that hears the other copy of the Byzantine node",
            };
            format!("the fault at {} {difference}", short_seconds(*at_us))
        }
    }
}
