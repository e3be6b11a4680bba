//! A history as a run of the engine, one ballot after the other.
//!
//! The scenario assigns each ballot to a node among its promisers. Messages that the history has no use for are dropped, so no
//! node learns a decision before the position. A node's messages to itself cannot be dropped: a proposer that must not accept
//! its own proposal crashes at the moment at which it sends it.

use super::cluster::{Cluster, PLENTY, Value};
use super::history::{History, Vote};
use super::numbering::Rank;
use crate::answer::{Panel, Run};
use crate::player::{Messages, Player, renaming};
use crate::position::{Acceptors, Position, Promised};
use consensus_engine::internal::english::form;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::Count;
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
pub fn reach(cluster: &Cluster<'_>, history: &History, title: &str) -> Option<Run> {
    let attempts = attempts(cluster, history, None)?;
    let mut script = Script::reach(cluster, history, &attempts, &attempts).ok()?;
    script.player.tidy().ok()?;
    Some(script.finish(title, None))
}

/// Returns a run that opens in the position. The late acceptances of the history follow, and then, if `next` is given, a new
/// ballot that chooses its value with the promises of its quorum.
pub fn go_on(cluster: &Cluster<'_>, history: &History, next: Option<(NodeSet, Value)>, title: &str) -> Option<Run> {
    let attempts = attempts(cluster, history, next)?;
    let (past, future) = attempts.split_at(attempts.len() - usize::from(next.is_some()));
    let mut script = Script::reach(cluster, history, &attempts, past).ok()?;
    if history.late().next().is_none() {
        script.player.tidy().ok()?;
    }
    let opens_at_us = script.player.mark();
    script.panels.clear();
    past.iter().try_for_each(|attempt| script.accept_late(attempt)).ok()?;
    future.iter().try_for_each(|attempt| script.choose(attempt)).ok()?;
    Some(script.finish(title, Some(opens_at_us)))
}

/// Returns all ballots of a run, each with a proposer. A node has only one value of its own.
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
        let ballot = cluster.numbering.pick(first..=first + PLENTY, |node| quorum.contains(node));
        phases.push((ballot, Some((quorum, Vote { ballot, value, acceptors: quorum, late: None }))));
    }
    let mut own: Vec<Option<Value>> = vec![None; cluster.rows.len()];
    let attempts = phases.into_iter().map(|(ballot, phase_2): (Rank, Option<(NodeSet, Vote)>)| {
        let (candidates, acceptors, value) = match phase_2 {
            Some((quorum, vote)) => (quorum, vote.acceptors, vote.value),
            None => (cluster.promisers(ballot), cluster.all(), cluster.other_value()),
        };
        let is_free = phase_2.is_some() && history.report(candidates, ballot).is_none();
        // A message from a node to itself cannot be delayed.
        let late = phase_2.and_then(|(_, vote)| vote.late);
        let fits =
            |node: &NodeId| late != Some(*node) && (!is_free || own[node.index()].is_none_or(|own| own == value));
        let named = cluster.numbering.proposer(ballot);
        let oddity = |node: &NodeId| (named != Some(*node), !acceptors.contains(*node), own[node.index()].is_some());
        let proposer = candidates.iter().filter(fits).min_by_key(oddity)?;
        let request = own[proposer.index()].is_none().then_some(value);
        own[proposer.index()].get_or_insert(value);
        Some(Attempt { ballot, proposer, request, phase_2 })
    });
    attempts.collect()
}

struct Script<'a> {
    cluster: &'a Cluster<'a>,
    history: &'a History,
    attempts: &'a [Attempt],
    player: Player,
    panels: Vec<Panel>,
}

impl<'a> Script<'a> {
    /// Plays the ballots `past` and the crashes.
    fn reach(
        cluster: &'a Cluster<'a>,
        history: &'a History,
        attempts: &'a [Attempt],
        past: &[Attempt],
    ) -> Result<Script<'a>, String> {
        let ballots: Vec<u64> = attempts.iter().map(|attempt| cluster.numbering.in_run(attempt.ballot)).collect();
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
        down.iter().try_for_each(|node| script.player.crash(node.index()))?;
        let state = script.state()?;
        if !script.is_typed(&state) {
            return Err("The run has missed the position.".to_owned());
        }
        if let Some(last) = script.panels.last_mut().filter(|_| !down.is_empty()) {
            last.caption += &format!(" Then {} {}.", cluster.and(down), form(down.len(), "crashes", "crash"));
            last.state = Position::Paxos(state);
        }
        Ok(script)
    }

    /// Plays a ballot up to its acceptances.
    fn play(&mut self, attempt: &Attempt) -> Result<(), String> {
        let (cluster, proposer) = (self.cluster, attempt.proposer.index());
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
            self.player.deliver(Messages::of("Promise"), Count::All)?;
        } else {
            self.player.deliver_and_crash(Messages::of("Promise"), proposer)?;
            self.player.restart(proposer)?;
        }
        self.deliver(attempt, "Prepare", promisers.difference(quorum))?;
        self.deliver(attempt, "Accept", vote.acceptors)
    }

    /// Delivers the proposer's messages of one kind to some rows.
    fn deliver(&mut self, attempt: &Attempt, kind: &'static str, to: NodeSet) -> Result<(), String> {
        let messages = Messages { from: Some(attempt.proposer.index()), ..Messages::of(kind) };
        to.iter().try_for_each(|to| self.player.deliver(Messages { to: Some(to.index()), ..messages }, Count::All))
    }

    /// Drops what a ballot has left in flight, except for the messages to a row that accepts a proposal late.
    fn drop_rest(&mut self, attempt: &Attempt) -> Result<(), String> {
        let Some((_, late)) = self.history.late().find(|(vote, _)| vote.ballot <= attempt.ballot) else {
            return self.player.drop(Messages::default(), Count::All);
        };
        let others = self.cluster.all().difference(NodeSet::of(late)).iter();
        let mut useless = others.map(|to| Messages { to: Some(to.index()), ..Messages::default() });
        useless.try_for_each(|messages| self.player.drop(messages, Count::All))?;
        self.player.drop(Messages::of("Prepare"), Count::All)
    }

    /// Delivers the delayed Accept of a ballot, if it has one.
    fn accept_late(&mut self, attempt: &Attempt) -> Result<(), String> {
        let Some((_, Vote { late: Some(late), value, .. })) = attempt.phase_2 else { return Ok(()) };
        let (cluster, proposer) = (self.cluster, attempt.proposer.index());
        let restarts = self.restart(NodeSet::of(late))?;
        let accept = Messages { kind: Some("Accept"), ..Messages::between(proposer, late.index()) };
        self.player.deliver(accept, Count::Number(1))?;
        self.player.drop(Messages::default(), Count::All)?;
        let (name, value, ballot) = (cluster.name(late), cluster.values[value], cluster.ballot(attempt.ballot));
        self.panels.push(Panel {
            title: format!("A delayed Accept of ballot {ballot} arrives"),
            caption: format!("{restarts}{name} has promised no higher ballot, so it accepts {value}."),
            leader: Some(proposer),
            state: Position::Paxos(self.state()?),
        });
        Ok(())
    }

    /// Plays a new ballot until all running nodes know its value.
    fn choose(&mut self, attempt: &Attempt) -> Result<(), String> {
        let restarts = self.restart(attempt.phase_2.map(|(quorum, _)| quorum).unwrap_or_default())?;
        self.play(attempt)?;
        self.add_panel(attempt)?;
        self.panels.last_mut().into_iter().for_each(|panel| panel.caption.insert_str(0, &restarts));
        ["Prepare", "Accept"].into_iter().try_for_each(|kind| self.player.drop(Messages::of(kind), Count::All))?;
        self.player.settle()
    }

    /// Restarts those of `rows` that are down, and returns a sentence about them with a space behind it.
    fn restart(&mut self, rows: NodeSet) -> Result<String, String> {
        let down = rows.difference(self.player.world().up());
        down.iter().try_for_each(|node| self.player.restart(node.index()))?;
        let sentence = format!("{} {}. ", self.cluster.and(down), form(down.len(), "restarts", "restart"));
        Ok(if down.is_empty() { String::new() } else { sentence })
    }

    fn add_panel(&mut self, attempt: &Attempt) -> Result<(), String> {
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
        let (cluster, proposer) = (self.cluster, self.cluster.name(attempt.proposer));
        let Some((quorum, Vote { ballot, value, acceptors, .. })) = attempt.phase_2 else {
            let rows = cluster.promisers(attempt.ballot);
            let promise = form(rows.len(), "promises", "promise");
            return format!("{} {promise}, and the ballot gets no further.", cluster.and(rows));
        };
        let value = cluster.values[value];
        let choice = match self.history.report(quorum, ballot) {
            None => format!("No promise reports a value, so {proposer} proposes {value}"),
            Some(report) => {
                format!("The highest report is {}, so {proposer} must propose it", cluster.proposal(report))
            }
        };
        let crash = if acceptors.contains(attempt.proposer) { "" } else { ", but crashes before it accepts it itself" };
        let accept = format!("{} {} it", cluster.and(acceptors), form(acceptors.len(), "accepts", "accept"));
        let outcome = match acceptors.len() {
            0 => "Its Accept is delayed.".to_owned(),
            some if some < cluster.majority() => format!("Only {accept}."),
            _ => format!("{accept}, so {value} is chosen."),
        };
        format!("{} {}. {choice}{crash}. {outcome}", cluster.and(quorum), form(quorum.len(), "promises", "promise"))
    }

    /// Returns the state of the nodes, with the names and ballots as they were typed.
    fn state(&self) -> Result<Acceptors, String> {
        let cluster = self.cluster;
        let Position::Paxos(mut state) = Position::of_run(self.player.world())? else {
            return Err("The run is not one of Paxos.".to_owned());
        };
        let ranks = || self.attempts.iter().map(|attempt| attempt.ballot);
        for (node, typed) in state.nodes.iter_mut().zip(&cluster.typed.nodes) {
            node.name.clone_from(&typed.name);
            let Some(disk) = &mut node.state else { continue };
            let promised = if let Promised::Ballot(ballot) = &mut disk.promised { Some(ballot) } else { None };
            for ballot in promised.into_iter().chain(disk.accepted.as_mut().map(|proposal| &mut proposal.ballot)) {
                let rank = ranks().find(|rank| cluster.numbering.in_run(*rank) == u64::from(ballot.round));
                *ballot = cluster.ballot(rank.ok_or("The run has a ballot that is not assigned.")?);
            }
        }
        Ok(state)
    }

    /// Returns whether a state agrees with the typed rows. In the engine, an acceptance raises the promise.
    fn is_typed(&self, state: &Acceptors) -> bool {
        let rows = self.cluster.typed.nodes.iter().zip(&state.nodes).zip(self.cluster.all().iter());
        rows.filter_map(|((typed, real), node)| Some((typed.state.as_ref()?, real.state.as_ref()?, node))).all(
            |(typed, real, node)| {
                let is_open = typed.promised == Promised::Unknown || self.cluster.lagging_promises().contains(node);
                typed.accepted == real.accepted && (is_open || typed.promised == real.promised)
            },
        )
    }

    fn finish(self, title: &str, opens_at_us: Option<u64>) -> Run {
        let cluster = self.cluster;
        let names: Vec<&str> = cluster.all().iter().map(|node| cluster.name(node)).collect();
        let dotted = cluster.ballots().last().copied().filter(|rank| cluster.ballot(*rank).proposer.is_some());
        let numbers = dotted.map(|rank| {
            let (typed, number) = (cluster.ballot(rank), cluster.numbering.in_run(rank));
            format!("Ballots are written without the dot, so {typed} is {number}.")
        });
        let story = match opens_at_us {
            Some(_) => self.panels.iter().map(|panel| format!("{}. {}", panel.title, panel.caption)).collect(),
            None => vec!["The run has reached the position. Step back to see how. To play on, select a node: crash it, or let it propose.".to_owned()],
        };
        let watch: Vec<String> = renaming(&names).into_iter().chain(numbers).chain(story).collect();
        Run { scenario: self.player.scenario(title, &watch.join(" "), opens_at_us), panels: self.panels }
    }
}
