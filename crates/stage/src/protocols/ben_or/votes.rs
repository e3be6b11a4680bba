//! Ben-Or: the estimate that each node reports in each round, and how it came to its next one.

use crate::colour::Label;
use crate::perspective::Perspective;
use crate::protocols::past::{NodeState, Past};
use crate::state::cluster::Cluster;
use consensus_engine::protocol::{Message, NodeId, Value};
use consensus_engine::protocols::ben_or::message::BenOrMessage;
use consensus_engine::protocols::ben_or::variant::{Broken, VARIANTS};
use consensus_engine::simulation::World;
use indexmap::IndexMap;

/// The variables of a node that are recorded, by their names in the protocol.
pub const VARIABLES: [&str; 6] = ["k", "x", "proposal", "decided", "proposed 0", "proposed 1"];
const ROUND: usize = 0;
const ESTIMATE: usize = 1;
const PROPOSAL: usize = 2;
const DECIDED: usize = 3;
const PROPOSED: [usize; 2] = [4, 5];

/// How a node came to its next estimate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// It has received no proposal with a value, and has tossed a coin.
    Coin,
    /// It has received a proposal for this value, whose sender had seen a majority report it.
    Majority,
    /// It was behind, and has joined the round of another node with the estimate of that node.
    Joined,
}

/// The report of a node in a round.
#[derive(Clone, Debug, PartialEq)]
pub struct Vote {
    pub value: Label,
    /// How it came to its next estimate; `None` if it has none yet.
    pub next: Option<Reason>,
    /// That estimate. A node that joins another one may skip rounds.
    pub becomes: Option<Label>,
}

/// The rounds.
#[derive(Clone, Debug, PartialEq)]
pub struct Votes {
    /// The number of each round that is shown, and how many nodes have reported 0 and 1 in it.
    pub rounds: Vec<(u64, [usize; 2])>,
    /// By node, one for each round that is shown.
    pub votes: Vec<Vec<Option<Vote>>>,
    /// By node.
    pub decisions: Vec<Option<Label>>,
    /// How many coins have been tossed.
    pub coins: usize,
}

/// An estimate, and the next one with its reason.
type Estimate = (Value, Option<(Value, Reason)>);

impl Votes {
    /// Returns the reports so far, as far as they fit into a row with space for `capacity` commands.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past, capacity: u64) -> Votes {
        let (world, nodes) = (perspective.world(), cluster.nodes.len());
        let label = |value: Value| Label::value(value, world.values());
        let mut estimates: Vec<IndexMap<u64, Estimate>> = vec![IndexMap::new(); nodes];
        let mut proposals: IndexMap<(NodeId, u64), Option<Value>> = IndexMap::new();
        let mut decisions = vec![None; nodes];
        let mut before: Vec<Option<&NodeState>> = vec![None; nodes];
        let mut coins = 0;
        for state in past.settled(perspective) {
            let (place, round) = (state.node.index(), state.number(ROUND));
            decisions[place] = state.datum(DECIDED).value().map(label).or(decisions[place].take());
            proposals.insert((state.node, round), state.datum(PROPOSAL).values().first().copied());
            let last = before[place].replace(state);
            let Some(value) = state.datum(ESTIMATE).value() else { continue };
            if last.is_some_and(|last| last.number(ROUND) == round) {
                continue;
            }
            // A node that has lost its disk may report again in a round that it has been in.
            estimates[place].insert(round, (value, None));
            let Some(last) = last else { continue };
            let Some((_, next)) = estimates[place].get_mut(&last.number(ROUND)) else { continue };
            let reason = reason(world, last, state, &proposals);
            coins += usize::from(reason == Reason::Coin);
            *next = Some((value, reason));
        }
        let newest = estimates.iter().flat_map(IndexMap::keys).copied().max().unwrap_or(0);
        let shown = (newest + 1).saturating_sub((capacity / 3).clamp(2, 5)).max(1)..=newest;
        let tally = |round: u64| {
            let reported = estimates.iter().filter_map(|estimates| estimates.get(&round));
            (round, [Value(0), Value(1)].map(|value| reported.clone().filter(|(own, _)| *own == value).count()))
        };
        let vote = |(value, next): &Estimate| Vote {
            value: label(*value),
            next: next.map(|(_, reason)| reason),
            becomes: next.map(|(value, _)| label(value)),
        };
        let row = |own: &IndexMap<u64, Estimate>| shown.clone().map(|round| own.get(&round).map(vote)).collect();
        let (rounds, votes) = (shown.clone().map(tally).collect(), estimates.iter().map(row).collect());
        Votes { rounds, votes, decisions, coins }
    }
}

/// Returns why the message that led from `last` to `state` began a new round.
fn reason(
    world: &World,
    last: &NodeState,
    state: &NodeState,
    proposals: &IndexMap<(NodeId, u64), Option<Value>>,
) -> Reason {
    let event = world.trace().events[state.event as usize];
    if event.aux == (BenOrMessage::Report { round: 0, value: Value(0) }).kind() {
        return Reason::Joined;
    }
    let proposed = proposals.get(&(event.peer, last.number(ROUND))).copied().flatten();
    let proposers = |place: usize| {
        let mut nodes = last.datum(PROPOSED[place]).nodes();
        if proposed == Some(Value(place as u32)) {
            nodes.insert(event.peer);
        }
        nodes.len()
    };
    // This variant adopts a value only with as many proposals as decide it.
    let never_adopts =
        VARIANTS.iter().any(|variant| variant.id == world.scenario().variant && variant.broken == Broken::AdoptLate);
    if proposers(0) + proposers(1) > 0 && !never_adopts { Reason::Majority } else { Reason::Coin }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::library;
    use consensus_engine::session::Session;

    #[test]
    fn coins_are_tossed_until_one_side_wins() {
        let mut session = Session::new(library::shipped("ben-or-coin").unwrap().scenario().unwrap()).unwrap();
        session.run();
        let mut past = Past::default();
        past.follow(&session);
        let perspective = Perspective::everything(session.world());
        let votes = Votes::of(&perspective, &Cluster::of(&perspective, session.world().now()), &past, 15);
        assert_eq!(votes.rounds[0], (1, [2, 2]), "two against two");
        let first = votes.votes[..4].iter().map(|votes| votes[0].as_ref().unwrap().next);
        assert!(first.clone().all(|next| matches!(next, Some(Reason::Coin | Reason::Joined))), "no majority");
        assert!(first.filter(|next| *next == Some(Reason::Coin)).count() > 1);
        let decided: Vec<_> = votes.decisions.iter().flatten().collect();
        assert!(decided.len() == 4 && decided.iter().all(|value| *value == decided[0]));
        assert!(votes.votes[4].iter().all(Option::is_none), "n4 has crashed");
    }
}
