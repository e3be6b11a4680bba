//! Builds the table that visualises Ben-Or's randomised consensus, with a row per node and a column per round.
//!
//! Each cell has the estimate (0 or 1) that the node reported in that round, and how it chose its next estimate.

use crate::colour::Label;
use crate::perspective::Perspective;
use crate::protocols::past::{NodeState, Past};
use crate::state::cluster::Cluster;
use consensus_protocols::protocol::{Message, NodeId, Value};
use consensus_protocols::protocols::ben_or::message::BenOrMessage;
use consensus_protocols::protocols::ben_or::variant::{Broken, VARIANTS};
use consensus_simulation::simulation::World;
use indexmap::IndexMap;

/// The variables of a node that are recorded, by their names in the protocol.
pub(crate) const VARIABLES: [&str; 6] = ["k", "x", "proposal", "decided", "proposed 0", "proposed 1"];
// Indexes into `VARIABLES`.
const ROUND: usize = 0;
const ESTIMATE: usize = 1;
const PROPOSAL: usize = 2;
const DECIDED: usize = 3;
const PROPOSED: [usize; 2] = [4, 5];

/// The width of a round's column, in log cells.
const CELLS_PER_ROUND: u64 = 3;
// Bounds on the number of rounds for which the table makes room.
const MIN_ROUNDS: u64 = 2;
const MAX_ROUNDS: u64 = 5;

/// How a node chose its next estimate.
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
    /// How the node chose its next estimate; `None` if it has none yet.
    pub next: Option<Reason>,
    /// The next estimate. It can be for a much later round, because a lagging node skips rounds.
    pub becomes: Option<Label>,
}

/// The table of the most recent rounds.
#[derive(Clone, Debug, PartialEq)]
pub struct Votes {
    /// The number of each round that is shown, and how many nodes have reported 0 and 1 in it.
    pub rounds: Vec<(u64, [usize; 2])>,
    /// The cells, indexed by node and then by column.
    pub votes: Vec<Vec<Option<Vote>>>,
    /// The decided value of each node.
    pub decisions: Vec<Option<Label>>,
    /// How many coins have been tossed.
    pub coins: usize,
}

/// A node's estimate in one round.
#[derive(Clone)]
struct Estimate {
    value: Value,
    /// The estimate that replaced it, and why.
    next: Option<(Value, Reason)>,
}

impl Estimate {
    fn to_vote(&self, world: &World) -> Vote {
        Vote {
            value: Label::value(self.value, world.values()),
            next: self.next.map(|(_, reason)| reason),
            becomes: self.next.map(|(value, _)| Label::value(value, world.values())),
        }
    }
}

impl Votes {
    /// Builds the table from the nodes' recorded states. `capacity` is the available width, in log cells.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past, capacity: u64) -> Votes {
        let world = perspective.world();
        let History { estimates, decisions, coins } = History::replay(perspective, past, cluster.nodes.len());

        let newest = estimates.iter().flat_map(IndexMap::keys).copied().max().unwrap_or(0);
        let max_columns = (capacity / CELLS_PER_ROUND).clamp(MIN_ROUNDS, MAX_ROUNDS);
        let shown_rounds = (newest + 1).saturating_sub(max_columns).max(1)..=newest;

        let mut rounds = Vec::new();
        let mut votes = vec![Vec::new(); estimates.len()];
        for round in shown_rounds {
            let reported = estimates.iter().filter_map(|by_round| by_round.get(&round));
            let count = |value: Value| reported.clone().filter(|estimate| estimate.value == value).count();
            rounds.push((round, [count(Value(0)), count(Value(1))]));

            for (row, by_round) in votes.iter_mut().zip(&estimates) {
                row.push(by_round.get(&round).map(|estimate| estimate.to_vote(world)));
            }
        }
        Votes { rounds, votes, decisions, coins }
    }
}

/// What the nodes have done in all rounds so far.
struct History {
    /// For each node, its estimates by round.
    estimates: Vec<IndexMap<u64, Estimate>>,
    decisions: Vec<Option<Label>>,
    coins: usize,
}

impl History {
    fn replay(perspective: &Perspective<'_>, past: &Past, node_count: usize) -> History {
        let world = perspective.world();
        let mut estimates: Vec<IndexMap<u64, Estimate>> = vec![IndexMap::new(); node_count];
        let mut proposals: IndexMap<(NodeId, u64), Option<Value>> = IndexMap::new();
        let mut decisions = vec![None; node_count];
        let mut previous_states: Vec<Option<&NodeState>> = vec![None; node_count];
        let mut coins = 0;
        for state in past.settled(perspective) {
            let node = state.node.index();
            let round = state.number(ROUND);
            if let Some(decided) = state.datum(DECIDED).value() {
                decisions[node] = Some(Label::value(decided, world.values()));
            }
            proposals.insert((state.node, round), state.datum(PROPOSAL).values().first().copied());

            // Only the first state of each round brings a new estimate.
            let previous = previous_states[node].replace(state);
            let Some(value) = state.datum(ESTIMATE).value() else { continue };
            if previous.is_some_and(|previous| previous.number(ROUND) == round) {
                continue;
            }
            // A node that has lost its disk may report again in a round that it has been in.
            estimates[node].insert(round, Estimate { value, next: None });

            let Some(previous) = previous else { continue };
            let Some(previous_estimate) = estimates[node].get_mut(&previous.number(ROUND)) else { continue };
            let reason = reason_for_estimate(world, previous, state, &proposals);
            coins += usize::from(reason == Reason::Coin);
            previous_estimate.next = Some((value, reason));
        }
        History { estimates, decisions, coins }
    }
}

/// Infers how a node chose its estimate when a message took it from `previous` to `state`, in a new round.
fn reason_for_estimate(
    world: &World,
    previous: &NodeState,
    state: &NodeState,
    proposals: &IndexMap<(NodeId, u64), Option<Value>>,
) -> Reason {
    let event = world.trace().events[state.event as usize];
    // For a message arrival, `aux` is the kind of the message.
    let report_kind = BenOrMessage::Report { round: 0, value: Value(0) }.kind();
    if event.aux == report_kind {
        return Reason::Joined;
    }
    // `previous` does not yet include the proposal that has just arrived.
    let arrived_proposal = proposals.get(&(event.peer, previous.number(ROUND))).copied().flatten();
    let proposer_count = |bit: usize| {
        let mut nodes = previous.datum(PROPOSED[bit]).nodes();
        if arrived_proposal == Some(Value(bit as u32)) {
            nodes.insert(event.peer);
        }
        nodes.len()
    };
    // This deliberately broken variant adopts a value only when it has enough proposals to decide it.
    let never_adopts = VARIANTS
        .iter()
        .any(|variant| variant.id == world.scenario().variant_id() && variant.broken == Broken::AdoptLate);
    if proposer_count(0) + proposer_count(1) > 0 && !never_adopts { Reason::Majority } else { Reason::Coin }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;

    #[test]
    fn coins_are_tossed_until_one_side_wins() {
        let mut session = Session::try_new(library::shipped("ben-or-coin").unwrap().try_scenario().unwrap()).unwrap();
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
