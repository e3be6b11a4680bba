//! Turns a Paxos history into a simulated run that reaches a position (the acceptor states that the user entered), one
//! ballot at a time. Each ballot gets a panel: a captioned snapshot of the acceptors.
//!
//! The proposer of a ballot is one of the nodes that promise it. Messages that the history does not need are dropped,
//! so no node learns a decision early. A node's messages to itself cannot be dropped, so a proposer that must not
//! accept its own proposal crashes just after sending it.
//!
//! A [`Vote`] of the history is a proposal with its acceptors. Its `late` acceptor, if any, receives the Accept only
//! after the position, so that message must stay in flight until then.

use super::cluster::{Cluster, SPARE_BALLOTS, Value};
use super::history::{History, Vote};
use super::numbering::Rank;
use crate::answer::{Panel, Run};
use crate::error::ScriptError;
use crate::player::{MessageFilter, Player, describe_renaming};
use crate::position::{Acceptors, Position, Promised};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::english::form;
use consensus_simulation::scenario::Count;
use serde_json::json;
use std::collections::BTreeSet;

/// A ballot of the run.
#[derive(Clone, Copy)]
struct Attempt {
    ballot: Rank,
    proposer: NodeId,
    /// The value that a client gives to the proposer, if it has none yet.
    request: Option<Value>,
    /// The promises with which the proposer enters phase 2, and what it proposes there.
    phase_2: Option<(NodeSet, Vote)>,
}

/// Returns a run that ends in the position, or `None` if the engine cannot play the history.
pub(crate) fn reach(cluster: &Cluster<'_>, history: &History, title: &str) -> Option<Run> {
    let attempts = attempts(cluster, history, None)?;
    let mut script = Script::reach(cluster, history, &attempts, &attempts).ok()?;
    script.player.quiesce().ok()?;
    Some(script.finish(title, None))
}

/// Returns a run that opens in the position. The late acceptances of the history follow, and then, if `next` is given,
/// a new ballot that chooses its value with the promises of its quorum.
pub(crate) fn continue_from_position(
    cluster: &Cluster<'_>,
    history: &History,
    next: Option<(NodeSet, Value)>,
    title: &str,
) -> Option<Run> {
    let attempts = attempts(cluster, history, next)?;
    let past_len = if next.is_some() { attempts.len() - 1 } else { attempts.len() };
    let (past, future) = attempts.split_at(past_len);
    let mut script = Script::reach(cluster, history, &attempts, past).ok()?;
    if history.late().next().is_none() {
        script.player.quiesce().ok()?;
    }
    let opens_at_us = script.player.mark();
    script.panels.clear();
    past.iter().try_for_each(|attempt| script.accept_late(attempt)).ok()?;
    future.iter().try_for_each(|attempt| script.choose(attempt)).ok()?;
    Some(script.finish(title, Some(opens_at_us)))
}

/// Plans all ballots of a run and assigns their proposers. Each node can get only one value from a client.
fn attempts(cluster: &Cluster<'_>, history: &History, next: Option<(NodeSet, Value)>) -> Option<Vec<Attempt>> {
    let ballots: BTreeSet<Rank> = history.votes.iter().map(|vote| vote.ballot).chain(cluster.ballots()).collect();
    let mut phases = Vec::new();
    for ballot in ballots {
        phases.push(match history.votes.iter().find(|vote| vote.ballot == ballot) {
            Some(vote) => (ballot, Some((history.quorum(cluster, vote)?, *vote))),
            None => (ballot, None),
        });
    }
    if let Some((quorum, value)) = next {
        let first = phases.last().map_or(1, |(ballot, _)| ballot + 1);
        let ballot = cluster.numbering.pick(first..=first + SPARE_BALLOTS, |node| quorum.contains(node));
        phases.push((ballot, Some((quorum, Vote { ballot, value, acceptors: quorum, late: None }))));
    }
    let mut client_values: Vec<Option<Value>> = vec![None; cluster.rows.len()];
    phases
        .into_iter()
        .map(|(ballot, phase_2)| assign_proposer(cluster, history, ballot, phase_2, &mut client_values))
        .collect()
}

/// Picks the proposer of a ballot. `client_values` records the value that each node has got from a client so far.
fn assign_proposer(
    cluster: &Cluster<'_>,
    history: &History,
    ballot: Rank,
    phase_2: Option<(NodeSet, Vote)>,
    client_values: &mut [Option<Value>],
) -> Option<Attempt> {
    let (promisers, acceptors, value) = match phase_2 {
        Some((quorum, vote)) => (quorum, vote.acceptors, vote.value),
        None => (cluster.promisers(ballot), cluster.all(), cluster.fresh_value()),
    };

    let mut candidates: Vec<NodeId> = promisers.iter().collect();
    if let Some((quorum, vote)) = phase_2 {
        // A message from a node to itself cannot be delayed.
        candidates.retain(|&node| vote.late != Some(node));
        // If no promise reports a value, the proposer proposes its client's value.
        if history.report(quorum, ballot).is_none() {
            candidates.retain(|node| client_values[node.index()].is_none_or(|requested| requested == value));
        }
    }

    let named = cluster.numbering.proposer(ballot);
    // Prefer the node that the ballot names, then one that accepts it, then one that has not proposed yet.
    let penalty =
        |node: &NodeId| (named != Some(*node), !acceptors.contains(*node), client_values[node.index()].is_some());
    let proposer = candidates.into_iter().min_by_key(penalty)?;

    let request = client_values[proposer.index()].is_none().then_some(value);
    client_values[proposer.index()].get_or_insert(value);
    Some(Attempt { ballot, proposer, request, phase_2 })
}

/// A run under construction.
struct Script<'a> {
    cluster: &'a Cluster<'a>,
    history: &'a History,
    attempts: &'a [Attempt],
    player: Player,
    panels: Vec<Panel>,
}

impl<'a> Script<'a> {
    /// Plays the ballots in `past`, crashes the nodes that are down, and checks that the result is the position.
    fn reach(
        cluster: &'a Cluster<'a>,
        history: &'a History,
        attempts: &'a [Attempt],
        past: &[Attempt],
    ) -> Result<Script<'a>, ScriptError> {
        let ballots: Vec<u64> =
            attempts.iter().map(|attempt| cluster.numbering.simulated_ballot(attempt.ballot)).collect();
        let proposers: Vec<u8> = attempts.iter().map(|attempt| attempt.proposer.0).collect();
        let settings = json!({ "distinguished_learner": true, "ballots": ballots, "proposers": proposers });
        let player = Player::new("paxos", cluster.rows.len(), settings)?;
        let mut script = Script { cluster, history, attempts, player, panels: Vec::new() };
        for attempt in past {
            script.play(attempt)?;
            script.drop_rest(attempt)?;
            script.add_panel(attempt)?;
        }
        let down = cluster.all().difference(cluster.up());
        for node in down.iter() {
            script.player.crash(node.index())?;
        }
        let state = script.state()?;
        if !script.matches_input(&state) {
            return Err(ScriptError::AcceptorMismatch);
        }
        if !down.is_empty()
            && let Some(last) = script.panels.last_mut()
        {
            last.caption += &format!(" Then {} {}.", cluster.names(down), form(down.len(), "crashes", "crash"));
            last.state = Position::Paxos(state);
        }
        Ok(script)
    }

    /// Plays a ballot up to its acceptances.
    fn play(&mut self, attempt: &Attempt) -> Result<(), ScriptError> {
        let cluster = self.cluster;
        let proposer = attempt.proposer.index();
        if self.player.world().cluster().summary(attempt.proposer).is_some_and(|node| node.role == "proposer") {
            // A proposer stays in its ballot until it hears of a higher one or restarts.
            self.player.crash(proposer)?;
            self.player.restart(proposer)?;
        }
        match attempt.request {
            Some(value) => self.player.propose(proposer, cluster.values[value])?,
            None => self.player.fire(proposer, "Retry")?,
        }
        let promisers = cluster.promisers(attempt.ballot);
        let Some((quorum, vote)) = attempt.phase_2 else { return self.deliver(attempt, "Prepare", promisers) };
        self.deliver(attempt, "Prepare", quorum)?;
        if vote.acceptors.contains(attempt.proposer) {
            self.player.deliver(MessageFilter::of("Promise"), Count::All)?;
        } else {
            self.player.deliver_and_crash(MessageFilter::of("Promise"), proposer)?;
            self.player.restart(proposer)?;
        }
        // The other acceptors promise only now, so that their reports cannot change the proposed value.
        self.deliver(attempt, "Prepare", promisers.difference(quorum))?;
        self.deliver(attempt, "Accept", vote.acceptors)
    }

    /// Delivers the proposer's messages of one kind to some rows.
    fn deliver(&mut self, attempt: &Attempt, kind: &'static str, to: NodeSet) -> Result<(), ScriptError> {
        let messages = MessageFilter { from: Some(attempt.proposer.index()), ..MessageFilter::of(kind) };
        to.iter().try_for_each(|to| self.player.deliver(MessageFilter { to: Some(to.index()), ..messages }, Count::All))
    }

    /// Drops what a ballot has left in flight, except for the messages to a row that accepts a proposal late.
    fn drop_rest(&mut self, attempt: &Attempt) -> Result<(), ScriptError> {
        let Some((_, late)) = self.history.late().find(|(vote, _)| vote.ballot <= attempt.ballot) else {
            return self.player.drop(MessageFilter::default(), Count::All);
        };
        let others = self.cluster.all().difference(NodeSet::of(late)).iter();
        for to in others {
            self.player.drop(MessageFilter { to: Some(to.index()), ..MessageFilter::default() }, Count::All)?;
        }
        self.player.drop(MessageFilter::of("Prepare"), Count::All)
    }

    /// Delivers the delayed Accept of a ballot, if it has one.
    fn accept_late(&mut self, attempt: &Attempt) -> Result<(), ScriptError> {
        let Some((_, Vote { late: Some(late), value, .. })) = attempt.phase_2 else { return Ok(()) };
        let cluster = self.cluster;
        let proposer = attempt.proposer.index();
        let restarts = self.restart(NodeSet::of(late))?;
        let accept = MessageFilter { kind: Some("Accept"), ..MessageFilter::between(proposer, late.index()) };
        self.player.deliver(accept, Count::Number(1))?;
        self.player.drop(MessageFilter::default(), Count::All)?;
        let name = cluster.name(late);
        let value = cluster.values[value];
        let ballot = cluster.ballot(attempt.ballot);
        self.panels.push(Panel {
            title: format!("A delayed Accept of ballot {ballot} arrives"),
            caption: format!("{restarts}{name} has promised no higher ballot, so it accepts {value}."),
            leader: Some(proposer),
            state: Position::Paxos(self.state()?),
        });
        Ok(())
    }

    /// Plays a new ballot until all running nodes know its value.
    fn choose(&mut self, attempt: &Attempt) -> Result<(), ScriptError> {
        let restarts = self.restart(attempt.phase_2.map(|(quorum, _)| quorum).unwrap_or_default())?;
        self.play(attempt)?;
        self.add_panel(attempt)?;
        if let Some(panel) = self.panels.last_mut() {
            panel.caption.insert_str(0, &restarts);
        }
        for kind in ["Prepare", "Accept"] {
            self.player.drop(MessageFilter::of(kind), Count::All)?;
        }
        self.player.settle()
    }

    /// Restarts the crashed nodes among `rows`. Returns a sentence about them with a trailing space, or an empty
    /// string.
    fn restart(&mut self, rows: NodeSet) -> Result<String, ScriptError> {
        let down = rows.difference(self.player.world().up());
        for node in down.iter() {
            self.player.restart(node.index())?;
        }
        let sentence = format!("{} {}. ", self.cluster.names(down), form(down.len(), "restarts", "restart"));
        Ok(if down.is_empty() { String::new() } else { sentence })
    }

    fn add_panel(&mut self, attempt: &Attempt) -> Result<(), ScriptError> {
        let cluster = self.cluster;
        self.panels.push(Panel {
            title: format!("{} runs ballot {}", cluster.name(attempt.proposer), cluster.ballot(attempt.ballot)),
            caption: self.caption(attempt),
            leader: Some(attempt.proposer.index()),
            state: Position::Paxos(self.state()?),
        });
        Ok(())
    }

    fn caption(&self, attempt: &Attempt) -> String {
        let cluster = self.cluster;
        let proposer = self.cluster.name(attempt.proposer);
        let Some((quorum, Vote { ballot, value, acceptors, .. })) = attempt.phase_2 else {
            let rows = cluster.promisers(attempt.ballot);
            let promise = form(rows.len(), "promises", "promise");
            return format!("{} {promise}, and the ballot gets no further.", cluster.names(rows));
        };
        let value = cluster.values[value];
        let choice = match self.history.report(quorum, ballot) {
            None => format!("No promise reports a value, so {proposer} proposes {value}"),
            Some(report) => {
                format!("The highest report is {}, so {proposer} must propose it", cluster.describe_proposal(report))
            }
        };
        let crash = if acceptors.contains(attempt.proposer) { "" } else { ", but crashes before it accepts it itself" };
        let accept = format!("{} {} it", cluster.names(acceptors), form(acceptors.len(), "accepts", "accept"));
        let outcome = match acceptors.len() {
            0 => "Its Accept is delayed.".to_owned(),
            count if count < cluster.majority() => format!("Only {accept}."),
            _ => format!("{accept}, so {value} is chosen."),
        };
        format!("{} {}. {choice}{crash}. {outcome}", cluster.names(quorum), form(quorum.len(), "promises", "promise"))
    }

    /// Returns the state of the nodes, with the names and ballots as they were given.
    fn state(&self) -> Result<Acceptors, ScriptError> {
        let cluster = self.cluster;
        let Position::Paxos(mut state) = Position::capture(self.player.world())? else {
            return Err(ScriptError::NotPaxos);
        };
        let ranks = || self.attempts.iter().map(|attempt| attempt.ballot);
        for (node, input) in state.nodes.iter_mut().zip(&cluster.input.nodes) {
            node.name.clone_from(&input.name);
            let Some(disk) = &mut node.state else { continue };
            let promised = if let Promised::Ballot(ballot) = &mut disk.promised { Some(ballot) } else { None };
            for ballot in promised.into_iter().chain(disk.accepted.as_mut().map(|proposal| &mut proposal.ballot)) {
                let rank = ranks().find(|rank| cluster.numbering.simulated_ballot(*rank) == u64::from(ballot.round));
                *ballot = cluster.ballot(rank.ok_or(ScriptError::UnassignedBallot { ballot: ballot.round })?);
            }
        }
        Ok(state)
    }

    /// Returns whether a state agrees with the given rows. In the engine, an acceptance raises the promise.
    fn matches_input(&self, state: &Acceptors) -> bool {
        self.cluster.all().iter().all(|node| {
            let Some(expected) = &self.cluster.input.nodes[node.index()].state else { return true };
            let Some(actual) = &state.nodes[node.index()].state else { return true };
            let allows_any_promise =
                expected.promised == Promised::Unknown || self.cluster.lagging_promises().contains(node);
            expected.accepted == actual.accepted && (allows_any_promise || expected.promised == actual.promised)
        })
    }

    /// Exports the run, with an introduction for the viewer.
    fn finish(self, title: &str, opens_at_us: Option<u64>) -> Run {
        let cluster = self.cluster;
        let names: Vec<&str> = cluster.all().iter().map(|node| cluster.name(node)).collect();
        let dotted = cluster.ballots().last().copied().filter(|rank| cluster.ballot(*rank).proposer.is_some());
        let numbers = dotted.map(|rank| {
            let ballot = cluster.ballot(rank);
            let number = cluster.numbering.simulated_ballot(rank);
            format!("Ballots are written without the dot, so {ballot} is {number}.")
        });
        let narration = match opens_at_us {
            Some(_) => self.panels.iter().map(|panel| format!("{}. {}", panel.title, panel.caption)).collect(),
            None => vec![
                "The run has reached the position. Step back to see how. To play on, select a node: crash it, or let \
                 it propose."
                    .to_owned(),
            ],
        };
        let introduction: Vec<String> = describe_renaming(&names).into_iter().chain(numbers).chain(narration).collect();
        Run { scenario: self.player.scenario(title, &introduction.join(" "), opens_at_us), panels: self.panels }
    }
}
