//! Paxos: a column for each ballot, with what every acceptor promised and accepted.

use crate::colour::Label;
use crate::perspective::Perspective;
use crate::protocols::past::{NodeState, Past};
use crate::state::cluster::Cluster;
use crate::state::run;
use consensus_engine::internal::BallotOwners;
use consensus_engine::protocol::{NodeId, NodeSet, Value};
use consensus_engine::protocols::ballot::Ballot;
use consensus_engine::simulation::{MessageRecord, MessageStatus, World};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The variables of a node that the picture shows, by their names in the paper.
pub const VARIABLES: [&str; 7] = ["proposal", "maxBal", "maxVBal", "maxVal", "ballot", "phase", "decided"];
/// All variables that are recorded.
pub(super) const RECORDED: [&str; 8] =
    ["proposal", "maxBal", "maxVBal", "maxVal", "ballot", "phase", "decided", "promises"];
const PROPOSAL: usize = 0;
const PROMISED: usize = 1;
#[doc(hidden)]
pub const ACCEPTED_IN: usize = 2;
#[doc(hidden)]
pub const ACCEPTED: usize = 3;
const BALLOT: usize = 4;
const PHASE: usize = 5;
#[doc(hidden)]
pub const DECIDED: usize = 6;
const PROMISES: usize = 7;

/// What an acceptor has done in a ballot.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Acceptor {
    /// Whether it has promised to reject lower ballots.
    pub promised: bool,
    /// The value that it had accepted before, as its promise says, and the ballot in which it did.
    pub had: Option<(Label, u64)>,
    /// Whether the proposer picked its value without this promise.
    pub unheard: bool,
    pub accepted: Option<Label>,
    /// Whether it cannot accept any more, because it has promised a higher ballot. It is `false` if the Accept is lost,
    /// since then the promise is not why it has not accepted.
    pub too_late: bool,
    /// Whether it has decided the value of this ballot.
    pub knows: bool,
    /// Whether it is one of those that have chosen the value, and then whether it is the first and the last one in a group
    /// of neighbouring rows.
    pub frame: Option<(bool, bool)>,
}

/// A ballot.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The ballot number, as messages and variables have it.
    pub ballot: u64,
    /// Its rank among the ballots of the run, from 1.
    pub number: usize,
    /// The event in which it began.
    pub began: u32,
    pub proposer: NodeId,
    /// The value that its proposer was asked to propose.
    pub wanted: Option<Label>,
    /// The value that it proposes, once a quorum has promised.
    pub proposes: Option<Label>,
    /// By node.
    pub acceptors: Vec<Acceptor>,
    /// How many acceptors have accepted that value in this ballot.
    pub accepted: usize,
    /// Whether enough of them have accepted: then the value is chosen.
    pub chosen: bool,
}

impl Attempt {
    /// Returns whether the proposer had to give up its own value.
    pub fn gave_up(&self) -> bool {
        self.proposes.is_some() && self.wanted.is_some() && self.wanted != self.proposes
    }

    /// Returns an acceptor whose promise told the proposer of another value than it proposes, and that value.
    pub fn ignored(&self) -> Option<(NodeId, &Label)> {
        self.had_others().find(|(node, _)| !self.acceptors[node.index()].unheard)
    }

    /// Returns an acceptor with another value whose promise came too late for the proposer, and that value.
    pub fn ignored_late(&self) -> Option<(NodeId, &Label)> {
        self.had_others().find(|(node, _)| self.acceptors[node.index()].unheard)
    }

    fn had_others(&self) -> impl Iterator<Item = (NodeId, &Label)> {
        let acceptors = NodeId::all(self.acceptors.len()).zip(&self.acceptors);
        let had = acceptors.filter_map(|(node, acceptor)| acceptor.had.as_ref().map(|(value, _)| (node, value)));
        had.filter(|(_, value)| self.proposes.as_ref().is_some_and(|proposes| proposes != *value))
    }

    /// Returns the acceptors on whose promises the proposer goes on.
    pub fn heard(&self) -> NodeSet {
        let acceptors = self.acceptors.iter().zip(NodeId::all(self.acceptors.len()));
        acceptors.filter(|(acceptor, _)| acceptor.promised && !acceptor.unheard).map(|(_, node)| node).collect()
    }

    /// Returns an acceptor whose earlier value the proposer has to repeat.
    pub fn because_of(&self) -> Option<NodeId> {
        let heard = self.heard();
        let reports = heard.iter().filter_map(|node| {
            let (value, ballot) = self.acceptors[node.index()].had.as_ref()?;
            (Some(value) == self.proposes.as_ref()).then_some((*ballot, node))
        });
        reports.max_by_key(|(ballot, node)| (*ballot, std::cmp::Reverse(*node))).map(|(_, node)| node)
    }
}

/// A column of the picture.
#[derive(Clone, Debug, PartialEq)]
pub enum Column {
    Attempt(Rc<Attempt>),
    /// This many attempts in which no value was chosen.
    Folded(usize),
}

/// All ballots.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempts {
    pub columns: Vec<Column>,
    /// Whether there is space for the promises.
    pub detailed: bool,
    /// The number of ballots, the folded ones included.
    pub count: usize,
    /// How many acceptors must accept.
    pub need: usize,
    /// By node: the value that it was asked to propose.
    pub wants: Vec<Option<Label>>,
    /// The nodes that know the decision.
    pub know: NodeSet,
    /// The values that can still be decided: for each of them there is a majority that would choose it by itself.
    pub possible: Vec<Label>,
}

/// What the page needs. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    use super::{Acceptor, Attempt, Attempts};
    use consensus_engine::protocol::NodeId;

    /// Returns whether the Accept of a ballot has never reached a node, which by now takes part in a higher ballot.
    pub fn has_missed_accept(node: NodeId, attempt: &Attempt, attempts: &Attempts) -> bool {
        let acceptor = &attempt.acceptors[node.index()];
        let mut higher = attempts.shown().filter(|other| other.ballot > attempt.ballot);
        let takes_part = |other: &Attempt| {
            let later = &other.acceptors[node.index()];
            later.promised || later.accepted.is_some()
        };
        attempt.proposes.is_some() && acceptor.accepted.is_none() && !acceptor.too_late && higher.any(takes_part)
    }

    /// Returns whether the column of a ballot shows that an acceptor has decided. A decision stands under the ballots that
    /// have chosen the value. A broken variant can decide without one; then it stands under those that propose it.
    pub fn shows_decision(acceptor: &Acceptor, attempt: &Attempt, attempts: &Attempts) -> bool {
        let is_chosen = || attempts.shown().any(|other| other.chosen && other.proposes == attempt.proposes);
        acceptor.knows && (attempt.chosen || !is_chosen())
    }
}

/// How many of the last attempts are shown when earlier ones are folded.
const LAST: usize = 2;

impl Attempts {
    /// Returns the ballots so far, as far as they fit into a row with space for `capacity` commands.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past, capacity: u64) -> Attempts {
        let world = perspective.world();
        let nodes = cluster.nodes.len();
        let need = cluster.need.unwrap_or(nodes);
        let mut ballots = Ballots::new(world, nodes);
        past.settled(perspective).into_iter().for_each(|state| ballots.read(state));
        let rows: Vec<NodeId> = cluster.rows().collect();
        let label = |node: usize, variable| ballots.last[node].and_then(|state| label(world, state, variable));
        let number = |node: usize, variable| ballots.last[node].map_or(0, |state| state.number(variable));
        let finish = |(i, mut attempt): (usize, Attempt)| {
            attempt.number = i + 1;
            let proposes = attempt.proposes.clone();
            attempt.accepted =
                attempt.acceptors.iter().filter(|acceptor| proposes.is_some() && acceptor.accepted == proposes).count();
            attempt.chosen = attempt.accepted >= need;
            let heard = ballots.heard.get(&attempt.ballot);
            let reached = ballots.reached_by_accept(attempt.proposer, attempt.ballot);
            for (acceptor, node) in attempt.acceptors.iter_mut().zip(NodeId::all(nodes)) {
                acceptor.unheard = acceptor.promised && heard.is_some_and(|heard| !heard.contains(node));
                acceptor.too_late = acceptor.accepted.is_none()
                    && number(node.index(), PROMISED) > attempt.ballot
                    && reached.is_none_or(|reached| reached.contains(node));
                acceptor.knows = proposes.is_some() && label(node.index(), DECIDED) == proposes;
            }
            if attempt.chosen {
                attempt.draw_frame(&rows);
            }
            Rc::new(attempt)
        };
        let attempts: Vec<Rc<Attempt>> = ballots.attempts.values().cloned().enumerate().map(finish).collect();
        let wants: Vec<Option<Label>> = (0..nodes).map(|node| label(node, PROPOSAL)).collect();
        let know = NodeId::all(nodes).filter(|node| label(node.index(), DECIDED).is_some()).collect();
        // An attempt with its promises is as wide as four commands, and one without them as wide as two.
        // The attempts of an adversary have no end, and the picture should not change after the first ones.
        let detailed =
            !world.network().adversarial() && attempts.len() as u64 <= (capacity.saturating_add(1) / 4).clamp(2, 4);
        let most = if detailed { attempts.len() } else { (capacity / 2).clamp(3, 7) as usize };
        // A node without an accepted value proposes its own.
        let up = cluster.nodes.iter().filter(|node| node.up()).map(|node| node.id.index());
        let up = up.map(|node| (number(node, ACCEPTED_IN), label(node, ACCEPTED).or_else(|| wants[node].clone())));
        let possible = possible(&up.collect::<Vec<_>>(), need);
        Attempts { detailed, count: attempts.len(), columns: fold(attempts, most), need, wants, know, possible }
    }

    /// Returns the attempts that are shown.
    pub fn shown(&self) -> impl DoubleEndedIterator<Item = &Attempt> {
        self.columns.iter().filter_map(|column| match column {
            Column::Attempt(attempt) => Some(&**attempt),
            Column::Folded(_) => None,
        })
    }

    /// Returns a value that some node has accepted, while no value is chosen.
    pub fn one_accepted(&self) -> Option<&Label> {
        let mut acceptors = self.shown().flat_map(|attempt| &attempt.acceptors);
        if self.chosen().is_none() { acceptors.find_map(|acceptor| acceptor.accepted.as_ref()) } else { None }
    }

    /// Returns whether a ballot proposes another value than one that was accepted in the ballot before, and no promise that
    /// its proposer heard reported that one.
    pub fn changes_value(&self) -> bool {
        let ballots: Vec<&Attempt> = self.shown().collect();
        ballots.windows(2).any(|pair| {
            let [before, after] = pair else { return false };
            let reports = |node: NodeId| after.acceptors[node.index()].had.as_ref().map(|(value, _)| value);
            let reported = after.heard().iter().any(|node| reports(node) == before.proposes.as_ref());
            before.accepted > 0 && after.proposes.is_some() && after.proposes != before.proposes && !reported
        })
    }

    /// Returns the first attempt in which a value was chosen.
    pub fn chosen(&self) -> Option<&Attempt> {
        self.shown().find(|attempt| attempt.chosen)
    }
}

/// Returns a variable that holds a value.
fn label(world: &World, state: &NodeState, variable: usize) -> Option<Label> {
    state.datum(variable).value().map(|value| Label::value(value, world.values()))
}

/// The ballots, as the states of the nodes reveal them one after the other.
struct Ballots<'a> {
    world: &'a World,
    owners: BallotOwners,
    /// The value that was proposed in each ballot.
    proposed: BTreeMap<u64, Value>,
    attempts: BTreeMap<u64, Attempt>,
    /// For each ballot in phase 2, the promises with which its proposer began that phase.
    heard: BTreeMap<u64, NodeSet>,
    /// The event in which a ballot entered phase 2, by its proposer and its number.
    proposed_in: BTreeMap<(NodeId, u64), u32>,
    /// By node: its last state.
    last: Vec<Option<&'a NodeState>>,
}

impl<'a> Ballots<'a> {
    fn new(world: &'a World, nodes: usize) -> Ballots<'a> {
        let proposed = world.monitor().snapshot().proposed.into_iter();
        let proposed = proposed.map(|(_, ballot, _, command)| (ballot, command.value)).collect();
        let owners = BallotOwners::read(&world.scenario().setup()).expect("the settings of a run");
        let (attempts, heard, proposed_in) = Default::default();
        Ballots { world, owners, proposed, attempts, heard, proposed_in, last: vec![None; nodes] }
    }

    /// Returns the proposer, and the nodes that the Accept of its ballot has reached or is on its way to. Returns `None` if
    /// the ballot is not in phase 2.
    fn reached_by_accept(&self, proposer: NodeId, ballot: u64) -> Option<NodeSet> {
        let from = *self.proposed_in.get(&(proposer, ballot))?;
        // The trace does not keep the ballot of a message, but a proposer sends the Accepts of one ballot at a time.
        let mut later = self.proposed_in.range((proposer, ballot)..=(proposer, u64::MAX)).skip(1);
        let until = later.next().map_or(u32::MAX, |(_, event)| *event);
        let messages = &self.world.trace().messages;
        let sent = messages.from(messages.partition_point(|message| message.sent < from));
        let reaches = |message: &&MessageRecord| {
            message.from == proposer
                && run::message_kind(self.world, message.kind).name == "Accept"
                && matches!(message.status, MessageStatus::Arrived | MessageStatus::InFlight)
        };
        let accepts = sent.take_while(|message| message.sent < until).filter(reaches);
        Some(accepts.map(|message| message.to).chain([proposer]).collect())
    }

    /// Returns a ballot, which begins in `event` if it is new.
    fn attempt(&mut self, ballot: u64, event: u32) -> &mut Attempt {
        let nodes = self.last.len();
        self.attempts.entry(ballot).or_insert_with(|| Attempt {
            ballot,
            number: 0,
            began: event,
            proposer: self.owners.owner(Ballot(ballot)),
            wanted: None,
            proposes: None,
            acceptors: vec![Acceptor::default(); nodes],
            accepted: 0,
            chosen: false,
        })
    }

    fn read(&mut self, state: &'a NodeState) {
        let (world, place) = (self.world, state.node.index());
        let last = self.last[place].replace(state);
        let was = |variable| last.map_or(0, |last| last.number(variable));
        let (own, promise, accepted_in) = (state.number(BALLOT), state.number(PROMISED), state.number(ACCEPTED_IN));
        if own > 0 && !self.heard.contains_key(&own) {
            self.attempt(own, state.event).wanted = label(world, state, PROPOSAL);
            if state.number(PHASE) == 2 {
                // The promise that has just arrived completes the quorum.
                let mut heard = last.map(|last| last.datum(PROMISES).nodes()).unwrap_or_default();
                heard.insert(world.trace().events[state.event as usize].peer);
                self.heard.insert(own, heard);
                self.proposed_in.insert((state.node, own), state.event);
                let value = self.proposed.get(&own).map(|value| Label::value(*value, world.values()));
                self.attempt(own, state.event).proposes = value;
            }
        }
        // An acceptance raises the promise as well, but it sends no Promise.
        if promise > was(PROMISED) && promise != accepted_in {
            let acceptor = &mut self.attempt(promise, state.event).acceptors[place];
            acceptor.promised = true;
            acceptor.had = label(world, state, ACCEPTED).map(|value| (value, accepted_in));
        }
        if accepted_in > 0 {
            let (attempt, value) = (self.attempt(accepted_in, state.event), label(world, state, ACCEPTED));
            attempt.proposes = attempt.proposes.take().or_else(|| value.clone());
            // A proposer that has forgotten a ballot may propose another value in it. The picture follows the first one.
            let accepted = &mut attempt.acceptors[place].accepted;
            if *accepted != attempt.proposes {
                *accepted = value;
            }
        }
    }
}

impl Attempt {
    /// Draws a frame around those that have accepted. `rows` are the nodes from top to bottom.
    fn draw_frame(&mut self, rows: &[NodeId]) {
        let inside: Vec<bool> =
            rows.iter().map(|node| self.acceptors[node.index()].accepted == self.proposes).collect();
        for (row, node) in rows.iter().enumerate().filter(|(row, _)| inside[*row]) {
            let (first, last) = (row == 0 || !inside[row - 1], inside.get(row + 1) != Some(&true));
            self.acceptors[node.index()].frame = Some((first, last));
        }
    }
}

/// Returns the values that some majority would choose by itself: its proposer repeats the value with the highest ballot.
/// `nodes` have each a value with its ballot.
fn possible(nodes: &[(u64, Option<Label>)], need: usize) -> Vec<Label> {
    let at_most = |ballot: u64| nodes.iter().filter(|(other, _)| *other <= ballot).count() >= need;
    let mut values: Vec<Label> = Vec::new();
    for (_, value) in nodes.iter().filter(|(ballot, _)| at_most(*ballot)) {
        if let Some(value) = value.as_ref().filter(|value| !values.contains(value)) {
            values.push(value.clone());
        }
    }
    values
}

/// Folds the middle if there are more than `most` attempts. The attempt that chose the value stays.
fn fold(attempts: Vec<Rc<Attempt>>, most: usize) -> Vec<Column> {
    let count = attempts.len();
    if count <= most {
        return attempts.into_iter().map(Column::Attempt).collect();
    }
    let first = most - 1 - LAST;
    let chosen = attempts.iter().position(|attempt| attempt.chosen).unwrap_or(count);
    let last = if (first..count - LAST).contains(&chosen) { [chosen, count - 1] } else { [count - 2, count - 1] };
    let shown = |place: usize| Column::Attempt(attempts[place].clone());
    (0..first).map(shown).chain([Column::Folded(count - first - LAST)]).chain(last.map(shown)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::{Scenario, library};
    use consensus_engine::session::Session;
    use serde_json::json;

    fn attempts(session: &Session, past: &mut Past) -> Attempts {
        past.follow(session);
        let perspective = Perspective::everything(session.world());
        Attempts::of(&perspective, &Cluster::of(&perspective, session.world().now()), past, 15)
    }

    /// n0 has red accepted by n2 and crashes. n4 wants blue, and hears of red from n2.
    const REPEATED: &str = r#"{
        "version": 1, "title": "Red is repeated", "protocol": "paxos", "nodes": 5, "seed": 1,
        "network": {"model": "asynchronous", "scheduler": "manual"},
        "script": [
            {"do": "propose", "node": 0, "value": "red"},
            {"do": "deliver", "match": {"kind": "Prepare", "from": 0, "to": 1}, "count": 1},
            {"do": "deliver", "match": {"kind": "Prepare", "from": 0, "to": 2}, "count": 1},
            {"do": "deliver", "match": {"kind": "Promise", "to": 0}, "count": "all"},
            {"do": "deliver", "match": {"kind": "Accept", "from": 0, "to": 2}, "count": 1},
            {"do": "crash", "node": 0},
            {"do": "propose", "node": 4, "value": "blue"},
            {"do": "deliver", "match": {"kind": "Prepare", "from": 4, "to": 2}, "count": 1},
            {"do": "deliver", "match": {"kind": "Prepare", "from": 4, "to": 3}, "count": 1},
            {"do": "deliver", "match": {"kind": "Promise", "to": 4}, "count": "all"},
            {"do": "deliver", "match": {"kind": "Accept", "from": 4, "to": 2}, "count": 1},
            {"do": "deliver", "match": {"kind": "Accept", "from": 4, "to": 3}, "count": 1}
        ],
        "stop": {"events": 5000}
    }"#;

    #[test]
    fn a_later_proposer_repeats_the_value_that_it_hears_of() {
        let mut session = Session::new(Scenario::from_json(REPEATED).unwrap()).unwrap();
        session.run();
        let attempts = attempts(&session, &mut Past::default());
        let shown: Vec<&Attempt> = attempts.shown().collect();
        let [first, second] = shown[..] else { panic!("two ballots, not {}", shown.len()) };
        assert!(attempts.detailed);
        assert_eq!((first.proposer, first.accepted, first.chosen), (NodeId(0), 2, false));
        assert_eq!(first.proposes, Label::of("red"));
        assert_eq!((second.proposer, second.accepted, second.chosen), (NodeId(4), 3, true));
        assert_eq!((&second.wanted, &second.proposes), (&Label::of("blue"), &Label::of("red")));
        assert!(second.gave_up() && second.because_of() == Some(NodeId(2)));
        let frames: Vec<_> = second.acceptors.iter().map(|acceptor| acceptor.frame).collect();
        assert_eq!(frames, [None, None, Some((true, false)), Some((false, false)), Some((false, true))]);
        assert!(attempts.know.is_empty(), "no node knows it yet");
    }

    #[test]
    fn a_decision_without_a_quorum_is_shown() {
        let first_outcome = |later_steps: Vec<serde_json::Value>| {
            let mut scenario: serde_json::Value = serde_json::from_str(REPEATED).unwrap();
            scenario["variant"] = "decide-on-one".into();
            scenario["script"].as_array_mut().unwrap().splice(4.., later_steps);
            let mut session = Session::new(Scenario::from_json(scenario.to_string()).unwrap()).unwrap();
            session.run();
            let attempts = attempts(&session, &mut Past::default());
            crate::protocols::paxos::words::outcome(attempts.shown().next().unwrap(), &attempts).1
        };
        let deliver = |pattern| json!({"do": "deliver", "match": pattern, "count": "all"});
        let short = "Accepted by one of five; a quorum is three.";
        let all_learn = vec![deliver(json!({"kind": "Accepted"}))];
        assert_eq!(first_outcome(all_learn), format!("{short} Every node has decided it."));

        let mut blue_is_chosen = vec![json!({"do": "propose", "node": 4, "value": "blue"})];
        for kind in ["Prepare", "Accept"] {
            blue_is_chosen.extend([2, 3].map(|to| deliver(json!({"kind": kind, "from": 4, "to": to}))));
            blue_is_chosen.extend((kind == "Prepare").then(|| deliver(json!({"kind": "Promise", "to": 4}))));
        }
        assert_eq!(first_outcome(blue_is_chosen), format!("{short} One node has decided it."));
    }

    #[test]
    fn many_attempts_are_folded() {
        let mut session = Session::new(library::shipped("paxos-duel").unwrap().scenario().unwrap()).unwrap();
        let mut past = Past::default();
        session.run();
        let all = attempts(&session, &mut past);
        assert!(all.count > 7 && !all.detailed && all.chosen().is_none());
        assert!(all.one_accepted() == Label::of("red").as_ref() && !all.changes_value(), "each proposer hears of red");
        assert_eq!(all.columns.len(), 7);
        assert_eq!(all.columns[4], Column::Folded(all.count - 6));
        // In the past there were fewer attempts, and the future is not shown.
        session.seek(30);
        assert!(attempts(&session, &mut past).count < all.count);
    }

    #[test]
    fn an_adversary_lets_proposers_hear_of_no_other_value() {
        let mut session = Session::new(library::shipped("paxos-adversary").unwrap().scenario().unwrap()).unwrap();
        session.seek(60);
        let all = attempts(&session, &mut Past::default());
        assert!(all.one_accepted().is_some() && all.changes_value());
    }

    #[test]
    fn the_past_is_the_same_whether_it_is_followed_or_replayed() {
        let mut session = Session::new(library::shipped("paxos-one-value").unwrap().scenario().unwrap()).unwrap();
        let mut followed = Past::default();
        while session.step() {
            followed.follow(&session);
        }
        let (followed, replayed) = (attempts(&session, &mut followed), attempts(&session, &mut Past::default()));
        assert_eq!(followed, replayed);
        assert!(followed.chosen().is_some() && followed.know.len() == 5);
    }
}
