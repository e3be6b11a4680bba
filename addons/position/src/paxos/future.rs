//! Explains what can happen next, given the states of Paxos acceptors (the *position*, with one row per acceptor):
//! which value a new ballot proposes after promises from each majority, and which values can still be chosen.
//!
//! A *report* is the accepted proposal that an acceptor includes in its promise.
//!
//! For example, if only S1 of three acceptors has accepted red, a ballot with promises from S1 and S2 must propose red,
//! whereas one with promises from S2 and S3 may propose anything. The *fresh value* represents all values that the
//! input does not mention. A *late* acceptor receives a delayed Accept of an older ballot after the position.

use super::chosen::Chosen;
use super::cluster::{Cluster, PROPOSAL, Value, cells};
use super::history::History;
use super::numbering::Rank;
use super::script;
use super::search::{Budget, GaveUp, Goal, search};
use crate::answer::{Detail, Finding, Proof, Run};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::english::{and, form, or};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum number of majorities that a sentence lists.
const MAX_LISTED_QUORUMS: usize = 3;

/// A position that can occur, with what is known about it.
pub(super) struct Future<'a> {
    pub cluster: &'a Cluster<'a>,
    pub chosen: Chosen,
    pub history: &'a History,
    pub budget: &'a Budget,
}

/// The majorities of running acceptors that have the same highest known report.
struct QuorumGroup {
    report: Option<(Rank, Value)>,
    /// Whether each majority includes an unknown row. Otherwise none does.
    has_unknown: bool,
    quorums: Vec<NodeSet>,
    /// Each value that the ballot can propose, with a majority and a history that lead to it. The cluster's fresh value
    /// means that any value is possible.
    outcomes: BTreeMap<Value, (NodeSet, History)>,
}

impl Future<'_> {
    /// Returns the main findings, and a detailed list with the outcome for each majority.
    pub(crate) fn findings(&self) -> Result<(Vec<Finding>, Vec<Detail>), GaveUp> {
        let groups = self.groups()?;
        let mut findings = self.explain_new_ballot(&groups);
        match self.chosen.value() {
            Some(value) => findings.push(self.explain_late_acceptances(value)?),
            None => findings.extend(self.explain_choosable_values(&groups)?),
        }
        let mut per_quorum: Vec<Finding> = Vec::new();
        for quorum in self.cluster.quorums(self.cluster.up()) {
            let Some(group) = groups.iter().find(|group| group.quorums.contains(&quorum)) else { continue };
            let report = group.report.map_or("none".to_owned(), |report| self.cluster.describe_proposal(report));
            let names = self.cluster.names(quorum);
            let known = if group.has_unknown { " known" } else { "" };
            let text = format!("{names}: {} (highest{known} report: {report}).", self.describe_outcome(group));
            per_quorum.push(Finding { text, cells: cells(quorum, PROPOSAL), proof: None });
        }
        let title = "The value after each majority of promises".to_owned();
        let mut details = Vec::new();
        if per_quorum.len() > groups.len() {
            details.push(Detail { title, findings: per_quorum });
        }
        Ok((findings, details))
    }

    /// Groups the majorities of running acceptors, with the highest report first.
    fn groups(&self) -> Result<Vec<QuorumGroup>, GaveUp> {
        let cluster = self.cluster;
        let mut quorums: BTreeMap<_, Vec<NodeSet>> = BTreeMap::new();
        for quorum in cluster.quorums(cluster.up()) {
            let has_unknown = !quorum.is_disjoint(cluster.unknown());
            quorums.entry((Reverse(cluster.highest(quorum)), has_unknown)).or_default().push(quorum);
        }
        let groups = quorums.into_iter().map(|((Reverse(report), has_unknown), quorums)| {
            let outcomes = if has_unknown && self.chosen.value().is_none() {
                self.search_outcomes(&quorums)?
            } else {
                let value = match (self.chosen.value(), report) {
                    (Some(chosen), _) => chosen,
                    (None, Some((_, reported))) => reported,
                    (None, None) => cluster.fresh_value(),
                };
                BTreeMap::from([(value, (quorums[0], self.history.clone()))])
            };
            Ok(QuorumGroup { report, has_unknown, quorums, outcomes })
        });
        groups.collect()
    }

    /// Searches for the values that a new ballot can propose after promises from quorums that include unknown rows.
    fn search_outcomes(&self, quorums: &[NodeSet]) -> Result<BTreeMap<Value, (NodeSet, History)>, GaveUp> {
        let cluster = self.cluster;
        let mut outcomes = BTreeMap::new();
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
            if outcomes.contains_key(&cluster.fresh_value()) {
                break;
            }
        }
        Ok(outcomes)
    }

    /// Explains what a new ballot must propose.
    fn explain_new_ballot(&self, groups: &[QuorumGroup]) -> Vec<Finding> {
        let cluster = self.cluster;
        let [first, rest @ ..] = groups else {
            let text = "Fewer than a majority are up, so a new ballot can propose nothing until an acceptor restarts.";
            return vec![Finding::new(text)];
        };
        let is_same = |group: &QuorumGroup| group.outcomes.keys().eq(first.outcomes.keys());
        let values: Vec<Value> = first.outcomes.keys().copied().collect();
        match values[..] {
            [value] if !rest.is_empty() && rest.iter().all(is_same) && value != cluster.fresh_value() => {
                let name = cluster.values[value];
                let among = self.running_qualifier();
                let link_text = format!("must propose {name}");
                let text =
                    format!("A new ballot {link_text}, because every majority{among} reports it as the highest.");
                vec![self.finding_with_run(text, link_text, first, value)]
            }
            _ => groups.iter().filter_map(|group| self.explain_group(group)).collect(),
        }
    }

    fn running_qualifier(&self) -> &'static str {
        if self.cluster.up() == self.cluster.all() { "" } else { " of running acceptors" }
    }

    /// Explains what a new ballot must propose after the promises of a group.
    fn explain_group(&self, group: &QuorumGroup) -> Option<Finding> {
        let cluster = self.cluster;
        let known = group.report.map(|(_, value)| value);
        // Prefer to demonstrate a value other than the known report, because that outcome is less obvious.
        let value = group.outcomes.keys().copied().max_by_key(|value| (Some(*value) != known, *value))?;
        let is_forced = group.outcomes.len() == 1 && value != cluster.fresh_value();
        // With at least one report, the proposer has no free choice, even if the highest report is unknown.
        let link_text = match (is_forced, known) {
            (true, _) => format!("must propose {}", self.describe_outcome(group)),
            (false, Some(_)) => "must adopt the highest report".to_owned(),
            (false, None) => format!("may propose {}", self.describe_outcome(group)),
        };
        let members = group.quorums.iter().fold(NodeSet::default(), |all, quorum| all.union(*quorum));
        let unknown = cluster.names_with_or(members.intersection(cluster.unknown()));
        let reason = match (group.report.map(|report| cluster.describe_proposal(report)), group.has_unknown) {
            (Some(report), false) => format!(", because the highest report is {report}"),
            (None, false) => ", because no promise reports one".to_owned(),
            (_, true) if is_forced => format!(", whatever {unknown} has accepted"),
            (Some(report), true) => format!(": it is {report} unless {unknown} reports a later proposal"),
            (None, true) => format!(": it is free unless {unknown} reports a proposal"),
        };
        let promisers = self.describe_quorums(group, members);
        let text = format!("With promises from {promisers}, a new ballot {link_text}{reason}.");
        Some(self.finding_with_run(text, link_text, group, value))
    }

    fn describe_outcome(&self, group: &QuorumGroup) -> String {
        if group.outcomes.contains_key(&self.cluster.fresh_value()) {
            return if group.report.is_some() { "the highest report" } else { "any value" }.to_owned();
        }
        or(group.outcomes.keys().map(|value| self.cluster.values[*value]))
    }

    /// Describes a group's majorities, by listing them or by a rule. `members` is their union.
    fn describe_quorums(&self, group: &QuorumGroup, members: NodeSet) -> String {
        let cluster = self.cluster;
        let is_every_quorum = group.quorums.len() == cluster.quorums(cluster.up()).len();
        let is_short_list = group.quorums.len() <= MAX_LISTED_QUORUMS && !is_every_quorum;
        if group.quorums.len() == 1 || is_short_list {
            return group.quorums.iter().map(|quorum| cluster.names(*quorum)).collect::<Vec<_>>().join(", or from ");
        }

        // Each majority includes an acceptor with the highest report, and an unknown row if the group has any.
        let mut required_sets = Vec::from_iter(group.report.map(|(rank, _)| cluster.holders(rank)));
        if group.has_unknown {
            required_sets.push(cluster.unknown());
        }
        let needed = required_sets.into_iter().map(|rows| rows.intersection(members));
        // Mention a required set only if some majority could avoid it.
        let binding = needed.filter(|rows| members.difference(*rows).len() >= cluster.majority());
        let included = binding.map(|rows| cluster.names_with_or(rows)).collect::<Vec<_>>().join(", and also ");
        let among = self.running_qualifier();
        let excluded = cluster.names_with_or(cluster.up().difference(members));
        match (included.is_empty(), excluded.is_empty()) {
            (true, true) => format!("any majority{among}"),
            (true, false) => format!("any majority{among} without {excluded}"),
            (false, true) => format!("any majority{among} that includes {included}"),
            (false, false) => format!("any majority{among} that includes {included}, but not {excluded}"),
        }
    }

    /// Returns a finding with the run in which a group leads to `value`.
    fn finding_with_run(&self, text: String, link_text: String, group: &QuorumGroup, value: Value) -> Finding {
        let (quorum, history) = &group.outcomes[&value];
        let holders = group.report.map(|(rank, _)| self.cluster.holders(rank)).unwrap_or_default();
        let proof = self.run_that_chooses(history, *quorum, value).map(|run| Proof { words: link_text, run });
        Finding { text, cells: cells(holders.intersection(self.cluster.up()), PROPOSAL), proof }
    }

    fn run_that_chooses(&self, history: &History, quorum: NodeSet, value: Value) -> Option<Run> {
        let title = format!("A new ballot chooses {}", self.cluster.values[value]);
        script::continue_from_position(self.cluster, history, Some((quorum, value)), &title)
    }

    /// Explains which values can be chosen if none is certain yet, including those that need a restart or a delayed
    /// message.
    fn explain_choosable_values(&self, groups: &[QuorumGroup]) -> Result<Vec<Finding>, GaveUp> {
        let cluster = self.cluster;
        let fresh_value = self.cluster.fresh_value();
        // A value is direct if a new ballot can propose it without a restart or a delayed message.
        let is_direct = |value: &Value| groups.iter().any(|group| group.outcomes.contains_key(value));
        if is_direct(&fresh_value) {
            let opening = if self.chosen == Chosen::No { "Any" } else { "Depending on what has happened, any" };
            return Ok(vec![Finding::new(format!("{opening} value can still be chosen."))]);
        }
        let mut indirect_choices = Vec::new();
        for value in self.values().filter(|value| !is_direct(value)) {
            indirect_choices.extend(self.explain_indirect_choice(value)?);
            if value == fresh_value && !indirect_choices.is_empty() {
                break;
            }
        }
        let direct = or((0..fresh_value).filter(is_direct).map(|value| cluster.values[value]));
        let restart = if cluster.up() == cluster.all() { "" } else { "an acceptor restarts or " };
        if groups.is_empty() && !indirect_choices.is_empty() {
            return Ok(indirect_choices);
        }
        let text = if indirect_choices.is_empty() {
            format!("Only {direct} can still be chosen.")
        } else {
            format!("Unless {restart}an older ballot is still under way, only {direct} can still be chosen.")
        };
        Ok([Finding::new(text)].into_iter().chain(indirect_choices).collect())
    }

    /// Explains how `value` can be chosen after a restart or a delayed message, if it can.
    fn explain_indirect_choice(&self, value: Value) -> Result<Option<Finding>, GaveUp> {
        let cluster = self.cluster;
        let members = self.cluster.all();
        let mut without_run = None;
        for late in [None].into_iter().chain(members.iter().map(Some)) {
            let Some(history) = self.search(Goal::Propose { value, members, late })? else { continue };
            let Some(quorum) = history.next_quorum(cluster, members, value) else { continue };
            let events = self.describe_events(&history, quorum, late);
            let link_text = "can be chosen".to_owned();
            let is_fresh = value == cluster.fresh_value();
            let opening = if is_fresh { "A new value such as" } else { "The value" };
            let text = format!("{opening} {} {link_text} if {}.", cluster.values[value], and(events));
            let proof = self.run_that_chooses(&history, quorum, value).map(|run| Proof { words: link_text, run });
            let finding = Finding { text, cells: Vec::new(), proof };
            if finding.proof.is_some() {
                return Ok(Some(finding));
            }
            without_run.get_or_insert(finding);
        }
        Ok(without_run)
    }

    /// Lists the restarts and delayed messages that lead to a new ballot with promises from `quorum`.
    fn describe_events(&self, history: &History, quorum: NodeSet, late: Option<NodeId>) -> Vec<String> {
        let cluster = self.cluster;
        let down = quorum.union(NodeSet::from_iter(late)).difference(cluster.up());
        let restart = format!("{} {}", cluster.names(down), form(down.len(), "restarts", "restart"));
        let mut events = Vec::new();
        if !down.is_empty() {
            events.push(restart);
        }
        for (vote, late) in history.late() {
            let promisers = cluster.names(history.eventual_quorum(cluster, vote).unwrap_or_default());
            events.push(format!("ballot {} proposes it with promises from {promisers}", cluster.ballot(vote.ballot)));
            events.push(format!("{} accepts it late", cluster.name(late)));
        }
        events.push(format!("a new ballot gets its promises from {}", cluster.names(quorum)));
        events
    }

    /// Explains whether an acceptor can still accept another value than the chosen one.
    fn explain_late_acceptances(&self, chosen: Value) -> Result<Finding, GaveUp> {
        let cluster = self.cluster;
        let mut rows = NodeSet::default();
        let mut run = None;
        for late in cluster.all().iter() {
            for value in self.values().filter(|value| *value != chosen) {
                let Some(history) = self.search(Goal::Accept { value, late })? else { continue };
                let title =
                    format!("{} accepts {}, although a value is chosen", cluster.name(late), cluster.values[value]);
                run = run.or_else(|| script::continue_from_position(cluster, &history, None, &title));
                rows.insert(late);
                break;
            }
        }
        if rows.is_empty() {
            return Ok(Finding::new("No other value can ever be chosen, or even be accepted from now on."));
        }
        let link_text = "can still accept another value".to_owned();
        let text = format!(
            "No other value can ever be chosen. But {} {link_text} from an older ballot that is still under way, as \
             long as {} promised no higher one.",
            cluster.names(rows),
            form(rows.len(), "it has", "they have"),
        );
        Ok(Finding { text, cells: Vec::new(), proof: run.map(|run| Proof { words: link_text, run }) })
    }

    /// Returns the fresh value first, then the given ones. Any outcome that is possible for the fresh value is possible
    /// for all.
    fn values(&self) -> impl Iterator<Item = Value> {
        (0..self.cluster.values.len()).rev()
    }

    fn search(&self, goal: Goal) -> Result<Option<History>, GaveUp> {
        search(self.cluster, goal, self.budget)
    }
}
