//! Picks each step of a random walk: a message delivery, a timeout, a client request or a restart.
//!
//! The scheduler also partitions the network, and delays, reorders and duplicates messages, with the probabilities in
//! [`Weights`]. Changing the order of the random draws changes the walk that a seed produces.

use super::plan::WalkConfig;
use super::step::{Action, Step};
use super::walker::Walker;
use super::weights::Weights;
use consensus_protocols::protocol::{NodeId, NodeSet, NodeSummary, Problem};
use consensus_simulation::simulation::Random;

const PPM_PER_THOUSANDTH: u32 = 1000;
/// The number of points within a step at which a crash can interrupt it.
const CRASH_POINTS: usize = 2;
/// The maximum number of client requests per walk, for a replicated log or a broadcast.
const MAX_REQUESTS: u32 = 64;
/// The maximum number of client requests per walk and node, for consensus on a single value.
const MAX_PROPOSALS_PER_NODE: u32 = 4;

/// The node that took the previous step, and the state just before that step.
#[derive(Clone)]
struct PreviousStep {
    node: NodeId,
    /// The sender of the message that the step delivered, if any.
    sender: Option<NodeId>,
    summary: NodeSummary,
    /// The number of log indices at which some node had delivered or decided a value.
    decided_count: usize,
}

/// The network and the clients of a walk. Messages are identified by their indices in [`Walker::sent`].
pub(super) struct Scheduler {
    random: Random,
    weights: Weights,
    /// The nodes that receive a client request before any other step is taken.
    pending_requests: Vec<NodeId>,
    /// The kind of message that has an extra chance of being delayed.
    slow_kind: u8,
    nodes: usize,
    /// Whether links preserve the order of messages. Such links neither lose nor duplicate messages.
    fifo_links: bool,
    /// Whether the protocol decides a single value.
    is_single_decree: bool,
    restarts: bool,
    disk_losses_left: u8,
    requests_left: u32,
    /// The length of [`WalkConfig::special_values`].
    special_value_count: usize,
    takes_any_value: bool,
    /// For each sender, the nodes that it currently cannot reach.
    blocked: Vec<NodeSet>,
    /// The length of the prefix of [`Walker::sent`] that has been added to `in_flight` or `delayed`.
    tracked_messages: usize,
    /// The messages in flight, the oldest first.
    in_flight: Vec<usize>,
    /// The messages that arrive much later, or never.
    delayed: Vec<usize>,
    previous: Option<PreviousStep>,
}

impl Scheduler {
    pub(super) fn new(config: &WalkConfig, nodes: u8, mut random: Random) -> Scheduler {
        let protocol = config.scenario.protocol;
        let nodes = usize::from(nodes);
        let weights = Weights::draw(&mut random);
        let is_single_decree = protocol.problem == Problem::Consensus;
        let mut pending_requests = Vec::new();
        for node in NodeId::all(nodes) {
            if is_single_decree && random.chance(weights.initial_request * PPM_PER_THOUSANDTH) {
                pending_requests.push(node);
            }
        }

        Scheduler {
            pending_requests,
            slow_kind: (weights.slow_kind as usize % protocol.message_kinds().len().max(1)) as u8,
            weights,
            random,
            nodes,
            fifo_links: protocol.fifo_channels,
            is_single_decree,
            restarts: config.restarts(),
            disk_losses_left: config.plan.lost_disks,
            requests_left: if is_single_decree { MAX_PROPOSALS_PER_NODE * nodes as u32 } else { MAX_REQUESTS },
            special_value_count: config.special_values.len(),
            takes_any_value: protocol.values.is_empty(),
            blocked: vec![NodeSet::default(); nodes],
            tracked_messages: 0,
            in_flight: Vec::new(),
            delayed: Vec::new(),
            previous: None,
        }
    }

    /// Picks the next step and gives it the number `label`. Returns `None` if nothing but restarts is possible.
    pub(super) fn next(&mut self, walker: &Walker, label: u32) -> Option<Step> {
        self.track_new_messages(walker);
        let (node, action) = self.pick_action(walker)?;

        let can_crash = self.restarts && !matches!(action, Action::Restart { .. });
        let crashes_mid_step = can_crash && self.happens(self.weights.mid_step_crash);
        let cut = if crashes_mid_step { Some(self.random_below(CRASH_POINTS) as u32) } else { None };
        let sender = if let Action::Deliver(name) = action { Some(name.from) } else { None };
        self.previous = Some(PreviousStep {
            node,
            sender,
            summary: walker.summary(node),
            decided_count: walker.history().delivered_len(),
        });
        Some(Step { label, node, action, cut })
    }

    /// Picks a node and its action. A regular step is almost always possible, so the rarer actions are tried first.
    fn pick_action(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        if let Some(node) = self.pending_requests.pop()
            && let Some(request) = self.request_at(node)
        {
            return Some(request);
        }
        if let Some(fault) = self.targeted_fault(walker) {
            return Some(fault);
        }
        if let Some(disturbance) = self.random_disturbance(walker) {
            return Some(disturbance);
        }
        self.regular_step(walker)
    }

    /// Puts each newly sent message in flight, or delays it.
    fn track_new_messages(&mut self, walker: &Walker) {
        for index in self.tracked_messages..walker.sent().len() {
            let slow = walker.sent()[index].name.kind == self.slow_kind && self.happens(self.weights.delay_slow_kind);
            if !self.fifo_links && (slow || self.happens(self.weights.delay)) {
                self.delayed.push(index);
            } else {
                self.in_flight.push(index);
            }
        }
        self.tracked_messages = walker.sent().len();
    }

    /// May inject a fault after a node has won an election, appended an entry as leader, or been the first to deliver
    /// an entry. The fault either restarts that node, or isolates it in a minority and possibly restarts the sender of
    /// the message that it just handled. Most bugs show only if the other nodes never learn of such a step.
    fn targeted_fault(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let PreviousStep { node, sender, summary: before, decided_count } = self.previous.clone()?;
        let after = walker.summary(node);
        let leader_advanced = after.leads && (!before.leads || after.last > before.last);
        let made_progress = leader_advanced || walker.history().delivered_len() > decided_count;
        if !made_progress || !self.happens(self.weights.targeted_fault) {
            return None;
        }

        let restarts = self.restarts && self.weights.restart > 0;
        if restarts && self.one_in(4) {
            return Some(self.restart(node));
        }

        let mut minority = NodeSet::of(node);
        for _ in 0..self.random_below(self.nodes.div_ceil(2)) {
            minority.insert(self.random_node());
        }
        self.split(minority);
        let sender = sender?;
        if restarts && self.one_in(3) { Some(self.restart(sender)) } else { None }
    }

    /// May change the partition, and may return a restart, a request, a delayed message or an early timeout.
    fn random_disturbance(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        if self.happens(self.weights.partition) {
            self.repartition();
        }
        if self.restarts && self.happens(self.weights.restart) {
            let previous_node = self.previous.as_ref().map(|previous| previous.node);
            let node = match previous_node {
                Some(node) if self.one_in(2) => node,
                _ => self.random_node(),
            };
            return Some(self.restart(node));
        }
        if self.happens(self.weights.request)
            && let Some(request) = self.random_request(walker)
        {
            return Some(request);
        }
        if self.happens(self.weights.deliver_delayed)
            && let Some(delivery) = self.deliver_delayed(walker)
        {
            return Some(delivery);
        }
        if self.happens(self.weights.timeout) { self.fire_timer(walker) } else { None }
    }

    /// Returns a delivery if possible, or else a timeout or a request. Heals the network as a last resort.
    fn regular_step(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let step = self.deliver(walker).or_else(|| self.fire_timer(walker)).or_else(|| self.random_request(walker));
        if step.is_some() {
            return step;
        }
        self.blocked.fill(NodeSet::default());
        self.deliver(walker).or_else(|| self.deliver_delayed(walker))
    }

    /// Heals the network, blocks random one-way links, or splits the cluster in two.
    fn repartition(&mut self) {
        match self.random_below(4) {
            0 => self.blocked.fill(NodeSet::default()),
            1 => self.blocked = (0..self.nodes).map(|_| self.random_subset(3)).collect(),
            _ => {
                let side = self.random_subset(2);
                self.split(side);
            }
        }
    }

    /// Blocks the links between `side` and the other nodes, and no others.
    fn split(&mut self, side: NodeSet) {
        for from in NodeId::all(self.nodes) {
            let other_side = NodeId::all(self.nodes).filter(|to| side.contains(*to) != side.contains(from));
            self.blocked[from.index()] = other_side.collect();
        }
    }

    fn restart(&mut self, node: NodeId) -> (NodeId, Action) {
        let disk_lost = self.disk_losses_left > 0 && self.one_in(3);
        self.disk_losses_left -= u8::from(disk_lost);
        if self.is_single_decree && self.one_in(2) {
            // A proposer that has restarted does nothing until it is asked again.
            self.pending_requests.push(node);
        }
        (node, Action::Restart { disk_lost })
    }

    /// Returns a client request, preferably to a node that considers itself the leader.
    fn random_request(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let leaders: Vec<NodeId> = NodeId::all(self.nodes).filter(|node| walker.summary(*node).leads).collect();
        let targets_leader = !leaders.is_empty() && !self.one_in(4);
        let node = if targets_leader { leaders[self.random_below(leaders.len())] } else { self.random_node() };
        self.request_at(node)
    }

    /// Returns a client request to `node`, or `None` if the walk has used up its requests.
    fn request_at(&mut self, node: NodeId) -> Option<(NodeId, Action)> {
        self.requests_left = self.requests_left.checked_sub(1)?;
        let is_special = !self.takes_any_value || (self.special_value_count > 0 && self.one_in(2));
        let special_index = if is_special { Some(self.random_below(self.special_value_count)) } else { None };
        Some((node, Action::Request(special_index)))
    }

    /// Picks one of the armed timers, weighted by kind.
    fn fire_timer(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let armed =
            walker.members().iter().flat_map(|member| member.timers.iter().map(|armed| (member.node, armed.timer)));
        let weights = self.weights.timers;
        let weight = |timer: u8| weights[usize::from(timer)] as usize;
        let total: usize = armed.clone().map(|(_, timer)| weight(timer)).sum();
        if total == 0 {
            return None;
        }
        let mut remaining = self.random_below(total);
        for (node, timer) in armed {
            match remaining.checked_sub(weight(timer)) {
                Some(rest) => remaining = rest,
                None => return Some((node, Action::Fire(timer))),
            }
        }
        None
    }

    /// Picks an in-flight message on an unblocked link. Blocked messages become delayed, unless links are FIFO.
    fn deliver(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let link = |index: usize| (walker.sent()[index].envelope.from, walker.sent()[index].envelope.to);
        let blocked = &self.blocked;
        let is_open = |index: usize| {
            let (from, to) = link(index);
            !blocked[from.index()].contains(to)
        };
        if !self.fifo_links {
            self.delayed.extend(self.in_flight.extract_if(.., |index| !is_open(*index)));
        }
        let open: Vec<usize> = self.in_flight.iter().copied().filter(|index| is_open(*index)).collect();

        let oldest = *open.first()?;
        let mut index = if self.happens(self.weights.reorder) { open[self.random_below(open.len())] } else { oldest };
        if self.fifo_links {
            // Only the oldest message of the chosen link may arrive.
            index = open.into_iter().find(|earlier| link(*earlier) == link(index))?;
        }
        self.in_flight.retain(|other| *other != index);
        Some(self.delivery_step(walker, index))
    }

    /// Picks a delayed message to deliver, even across a partition.
    fn deliver_delayed(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        if self.delayed.is_empty() {
            return None;
        }
        let choice = self.random_below(self.delayed.len());
        let index = self.delayed.swap_remove(choice);
        Some(self.delivery_step(walker, index))
    }

    /// Returns the step that delivers the message `index`, and may leave a duplicate in the network.
    fn delivery_step(&mut self, walker: &Walker, index: usize) -> (NodeId, Action) {
        if !self.fifo_links && self.happens(self.weights.duplicate) {
            let queue = if self.one_in(2) { &mut self.in_flight } else { &mut self.delayed };
            queue.push(index);
        }
        let sent = walker.sent()[index];
        (sent.envelope.to, Action::Deliver(sent.name))
    }

    /// Returns `true` with the given probability.
    fn happens(&mut self, thousandths: u32) -> bool {
        self.random.chance(thousandths * PPM_PER_THOUSANDTH)
    }

    fn random_below(&mut self, bound: usize) -> usize {
        self.random.below(bound as u64) as usize
    }

    fn one_in(&mut self, times: usize) -> bool {
        self.random_below(times) == 0
    }

    fn random_node(&mut self) -> NodeId {
        NodeId(self.random_below(self.nodes) as u8)
    }

    /// Returns a set that has each node with a chance of one in `times`.
    fn random_subset(&mut self, times: usize) -> NodeSet {
        let mut subset = NodeSet::default();
        for node in NodeId::all(self.nodes) {
            if self.one_in(times) {
                subset.insert(node);
            }
        }
        subset
    }
}
