//! What can follow a position: the value of a new ballot after each majority of promises, and the values that can be chosen.

use super::chosen::Chosen;
use super::cluster::{Cluster, PROPOSAL, Value, cells};
use super::history::History;
use super::numbering::Rank;
use super::script;
use super::search::{Budget, GaveUp, Goal, search};
use crate::answer::{Detail, Finding, Proof, Run};
use consensus_engine::internal::english::{and, form, or};
use consensus_engine::protocol::NodeSet;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The greatest number of majorities that a sentence lists.
const LISTED: usize = 3;

/// A position that can occur, with what is known about it.
pub struct Future<'a> {
    pub cluster: &'a Cluster<'a>,
    pub chosen: Chosen,
    pub history: &'a History,
    pub budget: &'a Budget,
}

/// The majorities of running acceptors whose typed rows report the same proposal.
struct Group {
    report: Option<(Rank, Value)>,
    /// Whether each majority includes an unknown row. Otherwise none does.
    has_unknown: bool,
    quorums: Vec<NodeSet>,
    /// Each value that can follow, with a majority and a history that lead to it. The other value means any value.
    outcomes: BTreeMap<Value, (NodeSet, History)>,
}

impl Future<'_> {
    /// Returns the findings, and the outcome of each single majority.
    pub fn findings(&self) -> Result<(Vec<Finding>, Vec<Detail>), GaveUp> {
        let groups = self.groups()?;
        let mut findings = self.new_ballot(&groups);
        match self.chosen.value() {
            Some(value) => findings.push(self.after_choice(value)?),
            None => findings.extend(self.open_values(&groups)?),
        }
        let mut each: Vec<Finding> = Vec::new();
        for quorum in self.cluster.quorums(self.cluster.up()) {
            let Some(group) = groups.iter().find(|group| group.quorums.contains(&quorum)) else { continue };
            let report = group.report.map_or("none".to_owned(), |report| self.cluster.proposal(report));
            let (names, known) = (self.cluster.and(quorum), if group.has_unknown { " known" } else { "" });
            let text = format!("{names}: {} (highest{known} report: {report}).", self.outcome(group));
            each.push(Finding { text, cells: cells(quorum, PROPOSAL), proof: None });
        }
        let title = "The value after each majority of promises".to_owned();
        Ok((findings, Vec::from_iter((each.len() > groups.len()).then_some(Detail { title, findings: each }))))
    }

    fn groups(&self) -> Result<Vec<Group>, GaveUp> {
        let cluster = self.cluster;
        let mut quorums: BTreeMap<_, Vec<NodeSet>> = BTreeMap::new();
        for quorum in cluster.quorums(cluster.up()) {
            let key = (Reverse(cluster.highest(quorum)), !quorum.is_disjoint(cluster.unknown()));
            quorums.entry(key).or_default().push(quorum);
        }
        let groups = quorums.into_iter().map(|((Reverse(report), has_unknown), quorums)| {
            let mut outcomes = BTreeMap::new();
            if has_unknown && self.chosen.value().is_none() {
                // Unknown rows are interchangeable, so only their number matters.
                let unknown = |quorum: &NodeSet| quorum.intersection(cluster.unknown()).len();
                let samples: BTreeMap<usize, NodeSet> = quorums.iter().rev().map(|set| (unknown(set), *set)).collect();
                for value in self.values() {
                    for members in samples.values().copied() {
                        if let Some(history) = self.search(Goal::Propose { value, members, late: None })? {
                            outcomes.insert(value, (members, history));
                            break;
                        }
                    }
                    if outcomes.contains_key(&cluster.other_value()) {
                        break;
                    }
                }
            } else {
                let value = self.chosen.value().or(report.map(|(_, value)| value)).unwrap_or(cluster.other_value());
                outcomes.insert(value, (quorums[0], self.history.clone()));
            }
            Ok(Group { report, has_unknown, quorums, outcomes })
        });
        groups.collect()
    }

    /// Says what a new ballot must propose.
    fn new_ballot(&self, groups: &[Group]) -> Vec<Finding> {
        let cluster = self.cluster;
        let [first, rest @ ..] = groups else {
            let text = "Fewer than a majority are up, so a new ballot can propose nothing until an acceptor restarts.";
            return vec![Finding::says(text)];
        };
        let is_same = |group: &Group| group.outcomes.keys().eq(first.outcomes.keys());
        let values: Vec<Value> = first.outcomes.keys().copied().collect();
        match values[..] {
            [value] if !rest.is_empty() && rest.iter().all(is_same) && value != cluster.other_value() => {
                let (name, among) = (cluster.values[value], self.among_running());
                let words = format!("must propose {name}");
                let text = format!("A new ballot {words}, because every majority{among} reports it as the highest.");
                vec![self.proved(text, words, first, value)]
            }
            _ => groups.iter().filter_map(|group| self.after_promises(group)).collect(),
        }
    }

    fn among_running(&self) -> &'static str {
        if self.cluster.up() == self.cluster.all() { "" } else { " of running acceptors" }
    }

    /// Says what a new ballot must propose after the promises of a group.
    fn after_promises(&self, group: &Group) -> Option<Finding> {
        let cluster = self.cluster;
        let known = group.report.map(|(_, value)| value);
        // The run shows the most surprising outcome.
        let value = group.outcomes.keys().copied().max_by_key(|value| (Some(*value) != known, *value))?;
        let is_forced = group.outcomes.len() == 1 && value != cluster.other_value();
        // A known report binds the proposer, whatever it then turns out to be.
        let words = match (is_forced, known) {
            (true, _) => format!("must propose {}", self.outcome(group)),
            (false, Some(_)) => "must adopt the highest report".to_owned(),
            (false, None) => format!("may propose {}", self.outcome(group)),
        };
        let pool = group.quorums.iter().fold(NodeSet::default(), |all, quorum| all.union(*quorum));
        let unknown = cluster.or(pool.intersection(cluster.unknown()));
        let reason = match (group.report.map(|report| cluster.proposal(report)), group.has_unknown) {
            (Some(report), false) => format!(", because the highest report is {report}"),
            (None, false) => ", because no promise reports one".to_owned(),
            (_, true) if is_forced => format!(", whatever {unknown} has accepted"),
            (Some(report), true) => format!(": it is {report} unless {unknown} reports a later proposal"),
            (None, true) => format!(": it is free unless {unknown} reports a proposal"),
        };
        let promisers = self.describe(group, pool);
        let text = format!("With promises from {promisers}, a new ballot {words}{reason}.");
        Some(self.proved(text, words, group, value))
    }

    fn outcome(&self, group: &Group) -> String {
        if group.outcomes.contains_key(&self.cluster.other_value()) {
            return if group.report.is_some() { "the highest report" } else { "any value" }.to_owned();
        }
        or(group.outcomes.keys().map(|value| self.cluster.values[*value]))
    }

    /// Names the majorities of a group, whose rows together are `pool`.
    fn describe(&self, group: &Group, pool: NodeSet) -> String {
        let cluster = self.cluster;
        if group.quorums.len() <= LISTED && group.quorums.len() < cluster.quorums(cluster.up()).len().max(2) {
            return group.quorums.iter().map(|quorum| cluster.and(*quorum)).collect::<Vec<_>>().join(", or from ");
        }
        let holders = group.report.map(|(rank, _)| cluster.holders(rank));
        let needed = holders.into_iter().chain(group.has_unknown.then(|| cluster.unknown()));
        let needed = needed.map(|rows| rows.intersection(pool));
        let binding = needed.filter(|rows| pool.difference(*rows).len() >= cluster.majority());
        let included = binding.map(|rows| cluster.or(rows)).collect::<Vec<_>>().join(", and also ");
        let (among, excluded) = (self.among_running(), cluster.or(cluster.up().difference(pool)));
        match (included.is_empty(), excluded.is_empty()) {
            (true, true) => format!("any majority{among}"),
            (true, false) => format!("any majority{among} without {excluded}"),
            (false, true) => format!("any majority{among} that includes {included}"),
            (false, false) => format!("any majority{among} that includes {included}, but not {excluded}"),
        }
    }

    /// Returns a finding with the run in which a group leads to `value`.
    fn proved(&self, text: String, words: String, group: &Group, value: Value) -> Finding {
        let (quorum, history) = &group.outcomes[&value];
        let holders = group.report.map(|(rank, _)| self.cluster.holders(rank)).unwrap_or_default();
        let proof = self.choice(history, *quorum, value).map(|run| Proof { words, run });
        Finding { text, cells: cells(holders.intersection(self.cluster.up()), PROPOSAL), proof }
    }

    fn choice(&self, history: &History, quorum: NodeSet, value: Value) -> Option<Run> {
        let title = format!("A new ballot chooses {}", self.cluster.values[value]);
        script::go_on(self.cluster, history, Some((quorum, value)), &title)
    }

    /// Says which values can be chosen while none is certain, and shows those that no group leads to.
    fn open_values(&self, groups: &[Group]) -> Result<Vec<Finding>, GaveUp> {
        let (cluster, other) = (self.cluster, self.cluster.other_value());
        let is_direct = |value: &Value| groups.iter().any(|group| group.outcomes.contains_key(value));
        if is_direct(&other) {
            let opening = if self.chosen == Chosen::No { "Any" } else { "Depending on what has happened, any" };
            return Ok(vec![Finding::says(format!("{opening} value can still be chosen."))]);
        }
        let mut detours = Vec::new();
        for value in self.values().filter(|value| !is_direct(value)) {
            detours.extend(self.detour(value)?);
            if value == other && !detours.is_empty() {
                break;
            }
        }
        let direct = or((0..other).filter(is_direct).map(|value| cluster.values[value]));
        let restart = if cluster.up() == cluster.all() { "" } else { "an acceptor restarts or " };
        let text = match detours.is_empty() {
            true => format!("Only {direct} can still be chosen."),
            false if groups.is_empty() => return Ok(detours),
            false => format!("Unless {restart}an older ballot is still under way, only {direct} can still be chosen."),
        };
        Ok([Finding::says(text)].into_iter().chain(detours).collect())
    }

    /// Says how `value` can be chosen after a restart or a delayed message, if it can.
    fn detour(&self, value: Value) -> Result<Option<Finding>, GaveUp> {
        let (cluster, members) = (self.cluster, self.cluster.all());
        let mut without_run = None;
        for late in [None].into_iter().chain(members.iter().map(Some)) {
            let Some(history) = self.search(Goal::Propose { value, members, late })? else { continue };
            let Some(quorum) = history.next_quorum(cluster, members, value) else { continue };
            let down = quorum.union(NodeSet::from_iter(late)).difference(cluster.up());
            let restart = format!("{} {}", cluster.and(down), form(down.len(), "restarts", "restart"));
            let mut events = Vec::from_iter((!down.is_empty()).then_some(restart));
            for (vote, late) in history.late() {
                let promisers = cluster.and(history.eventual_quorum(cluster, vote).unwrap_or_default());
                events
                    .push(format!("ballot {} proposes it with promises from {promisers}", cluster.ballot(vote.ballot)));
                events.push(format!("{} accepts it late", cluster.name(late)));
            }
            events.push(format!("a new ballot gets its promises from {}", cluster.and(quorum)));
            let (words, example) = ("can be chosen".to_owned(), value == cluster.other_value());
            let opening = if example { "A new value such as" } else { "The value" };
            let text = format!("{opening} {} {words} if {}.", cluster.values[value], and(events));
            let proof = self.choice(&history, quorum, value).map(|run| Proof { words, run });
            let finding = Finding { text, cells: Vec::new(), proof };
            if finding.proof.is_some() {
                return Ok(Some(finding));
            }
            without_run.get_or_insert(finding);
        }
        Ok(without_run)
    }

    /// Says whether an acceptor can still accept another value than the chosen one.
    fn after_choice(&self, chosen: Value) -> Result<Finding, GaveUp> {
        let cluster = self.cluster;
        let (mut rows, mut run) = (NodeSet::default(), None);
        for late in cluster.all().iter() {
            for value in self.values().filter(|value| *value != chosen) {
                let Some(history) = self.search(Goal::Accept { value, late })? else { continue };
                let title =
                    format!("{} accepts {}, although a value is chosen", cluster.name(late), cluster.values[value]);
                run = run.or_else(|| script::go_on(cluster, &history, None, &title));
                rows.insert(late);
                break;
            }
        }
        if rows.is_empty() {
            return Ok(Finding::says("No other value can ever be chosen, or even be accepted from now on."));
        }
        let words = "can still accept another value".to_owned();
        let text = format!(
            "No other value can ever be chosen. But {} {words} from an older ballot that is still under way, as long as \
             {} promised no higher one.",
            cluster.and(rows),
            form(rows.len(), "it has", "they have"),
        );
        Ok(Finding { text, cells: Vec::new(), proof: run.map(|run| Proof { words, run }) })
    }

    /// Returns the other value and then the typed ones. Whatever the other value can do, every value can.
    fn values(&self) -> impl Iterator<Item = Value> {
        (0..self.cluster.values.len()).rev()
    }

    fn search(&self, goal: Goal) -> Result<Option<History>, GaveUp> {
        search(self.cluster, goal, self.budget)
    }
}
