//! Draws the steps of one walk.

use super::plan::Setting;
use super::step::{Action, Step};
use super::walker::Walker;
use super::weights::Weights;
use consensus_protocols::protocol::{NodeId, NodeSet, NodeSummary, Problem};
use consensus_simulation::simulation::Random;

/// The highest number of requests in a walk of a log or a broadcast.
const REQUESTS: u32 = 64;
/// The highest number of requests in a walk of consensus, for each node.
const PROPOSALS_PER_NODE: u32 = 4;

/// The last step, and how things stood before it.
#[derive(Clone)]
struct Before {
    node: NodeId,
    /// The sender of its message, if one has arrived.
    sender: Option<NodeId>,
    summary: NodeSummary,
    /// The number of positions at which some node had delivered or decided.
    positions: usize,
}

/// The network and the clients of a walk. Messages are known by their indices in [`Walker::sent`].
pub(super) struct Scheduler {
    random: Random,
    weights: Weights,
    /// The nodes that clients ask before anything else happens.
    to_ask: Vec<NodeId>,
    slow_kind: u8,
    nodes: usize,
    /// Whether links keep the order of messages. They then lose and repeat nothing.
    in_order: bool,
    /// Whether the nodes decide on one value.
    one_value: bool,
    restarts: bool,
    disks_to_lose: u8,
    requests_left: u32,
    /// The number of special values.
    special_values: usize,
    takes_any_value: bool,
    /// By sender: the nodes that its messages do not reach at present.
    blocked: Vec<NodeSet>,
    /// The number of messages that it has seen.
    known: usize,
    /// The messages in flight, the oldest first.
    in_flight: Vec<usize>,
    /// The messages that arrive much later, or never.
    held: Vec<usize>,
    last: Option<Before>,
}

impl Scheduler {
    pub fn new(setting: &Setting, nodes: u8, mut random: Random) -> Scheduler {
        let (info, nodes) = (setting.scenario.protocol, usize::from(nodes));
        let weights = Weights::draw(&mut random);
        let one_value = info.problem == Problem::Consensus;
        let opens = |_: &NodeId| one_value && random.chance(weights.opening * 1000);
        Scheduler {
            to_ask: NodeId::all(nodes).filter(opens).collect(),
            slow_kind: (weights.slow_kind as usize % info.message_kinds().len().max(1)) as u8,
            weights,
            random,
            nodes,
            in_order: info.fifo_channels,
            one_value,
            restarts: setting.restarts(),
            disks_to_lose: setting.plan.lost_disks,
            requests_left: if one_value { PROPOSALS_PER_NODE * nodes as u32 } else { REQUESTS },
            special_values: setting.special_values.len(),
            takes_any_value: info.values.is_empty(),
            blocked: vec![NodeSet::default(); nodes],
            known: 0,
            in_flight: Vec::new(),
            held: Vec::new(),
            last: None,
        }
    }

    /// Returns the next step, or `None` if only restarts are left.
    pub fn next(&mut self, walker: &Walker, label: u32) -> Option<Step> {
        self.collect(walker);
        let request = self.to_ask.pop().and_then(|node| self.ask(node));
        let (node, action) = request
            .or_else(|| self.targeted_fault(walker))
            .or_else(|| self.disturb(walker))
            .or_else(|| self.proceed(walker))?;
        let may_be_cut = self.restarts && !matches!(action, Action::Restart { .. });
        let cut = (may_be_cut && self.happens(self.weights.cut)).then(|| self.below(2) as u32);
        let sender = if let Action::Deliver(name) = action { Some(name.from) } else { None };
        self.last = Some(Before { node, sender, summary: walker.summary(node), positions: walker.history().places() });
        Some(Step { label, node, action, cut })
    }

    /// Takes over the messages of the last step.
    fn collect(&mut self, walker: &Walker) {
        for index in self.known..walker.sent().len() {
            let slow = walker.sent()[index].name.kind == self.slow_kind && self.happens(self.weights.hold_slow_kind);
            if !self.in_order && (slow || self.happens(self.weights.hold)) {
                self.held.push(index);
            } else {
                self.in_flight.push(index);
            }
        }
        self.known = walker.sent().len();
    }

    /// Perhaps hits a node that has just won an election, added an entry as the leader, or been the first to deliver one:
    /// cuts it off, restarts it, or restarts the node whose answer it has counted. Most mistakes show only if the other
    /// nodes do not hear of such a step.
    fn targeted_fault(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let Before { node, sender, summary: before, positions } = self.last.clone()?;
        let after = walker.summary(node);
        let advanced =
            after.leads && (!before.leads || after.last > before.last) || walker.history().places() > positions;
        if !(advanced && self.happens(self.weights.targeted_fault)) {
            return None;
        }
        let restarts = self.restarts && self.weights.restart > 0;
        if restarts && self.one_in(4) {
            return Some(self.restart(node));
        }
        let mut minority = NodeSet::of(node);
        for _ in 0..self.below(self.nodes.div_ceil(2)) {
            minority.insert(self.any_node());
        }
        self.split(minority);
        let sender = sender?;
        (restarts && self.one_in(3)).then(|| self.restart(sender))
    }

    /// Perhaps changes the partition, and perhaps returns another step than the arrival of a message in flight.
    fn disturb(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        if self.happens(self.weights.partition) {
            self.partition();
        }
        if self.restarts && self.happens(self.weights.restart) {
            let last = self.last.as_ref().map(|last| last.node);
            let node = if let Some(last) = last
                && self.one_in(2)
            {
                last
            } else {
                self.any_node()
            };
            return Some(self.restart(node));
        }
        let request = self.happens(self.weights.request).then(|| self.request(walker)).flatten();
        request
            .or_else(|| self.happens(self.weights.release).then(|| self.release(walker)).flatten())
            .or_else(|| self.happens(self.weights.timeout).then(|| self.fire(walker)).flatten())
    }

    /// Returns the arrival of a message, or else anything that lets the walk go on.
    fn proceed(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        self.deliver(walker).or_else(|| self.fire(walker)).or_else(|| self.request(walker)).or_else(|| {
            self.blocked.fill(NodeSet::default());
            self.deliver(walker).or_else(|| self.release(walker))
        })
    }

    fn partition(&mut self) {
        match self.below(4) {
            0 => self.blocked.fill(NodeSet::default()),
            1 => self.blocked = (0..self.nodes).map(|_| self.some_nodes(3)).collect(),
            _ => {
                let side = self.some_nodes(2);
                self.split(side);
            }
        }
    }

    /// Blocks the links between `side` and the other nodes, and no others.
    fn split(&mut self, side: NodeSet) {
        let across = |from| NodeId::all(self.nodes).filter(move |to| side.contains(*to) != side.contains(from));
        self.blocked = NodeId::all(self.nodes).map(|from| across(from).collect()).collect();
    }

    fn restart(&mut self, node: NodeId) -> (NodeId, Action) {
        let disk_lost = self.disks_to_lose > 0 && self.one_in(3);
        self.disks_to_lose -= u8::from(disk_lost);
        if self.one_value && self.one_in(2) {
            // A proposer that has restarted does nothing until it is asked again.
            self.to_ask.push(node);
        }
        (node, Action::Restart { disk_lost })
    }

    /// Returns a request, most often to a node that believes that it leads.
    fn request(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let leaders: Vec<NodeId> = NodeId::all(self.nodes).filter(|node| walker.summary(*node).leads).collect();
        let node = match leaders.len() {
            count @ 1.. if !self.one_in(4) => leaders[self.below(count)],
            _ => self.any_node(),
        };
        self.ask(node)
    }

    fn ask(&mut self, node: NodeId) -> Option<(NodeId, Action)> {
        self.requests_left = self.requests_left.checked_sub(1)?;
        let is_special = !self.takes_any_value || self.special_values > 0 && self.one_in(2);
        Some((node, Action::Ask(is_special.then(|| self.below(self.special_values)))))
    }

    fn fire(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let armed =
            walker.members().iter().flat_map(|member| member.timers.iter().map(|armed| (member.node, armed.timer)));
        let weights = self.weights.timers;
        let weight = |timer: u8| weights[usize::from(timer)] as usize;
        let total: usize = armed.clone().map(|(_, timer)| weight(timer)).sum();
        let mut left = (total > 0).then(|| self.below(total))?;
        for (node, timer) in armed {
            match left.checked_sub(weight(timer)) {
                Some(rest) => left = rest,
                None => return Some((node, Action::Fire(timer))),
            }
        }
        None
    }

    fn deliver(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let link = |index: usize| (walker.sent()[index].envelope.from, walker.sent()[index].envelope.to);
        let blocked = &self.blocked;
        let is_open = |index: usize| !blocked[link(index).0.index()].contains(link(index).1);
        if !self.in_order {
            self.held.extend(self.in_flight.extract_if(.., |index| !is_open(*index)));
        }
        let open: Vec<usize> = self.in_flight.iter().copied().filter(|index| is_open(*index)).collect();
        let oldest = *open.first()?;
        let mut index = if self.happens(self.weights.reorder) { open[self.below(open.len())] } else { oldest };
        if self.in_order {
            index = open.into_iter().find(|earlier| link(*earlier) == link(index))?;
        }
        self.in_flight.retain(|other| *other != index);
        Some(self.arrive(walker, index))
    }

    /// Returns the arrival of a held message, whatever the partition.
    fn release(&mut self, walker: &Walker) -> Option<(NodeId, Action)> {
        let at = (!self.held.is_empty()).then(|| self.below(self.held.len()))?;
        let index = self.held.swap_remove(at);
        Some(self.arrive(walker, index))
    }

    fn arrive(&mut self, walker: &Walker, index: usize) -> (NodeId, Action) {
        if !self.in_order && self.happens(self.weights.duplicate) {
            if self.one_in(2) { &mut self.in_flight } else { &mut self.held }.push(index);
        }
        let sent = walker.sent()[index];
        (sent.envelope.to, Action::Deliver(sent.name))
    }

    fn happens(&mut self, thousandths: u32) -> bool {
        self.random.chance(thousandths * 1000)
    }

    fn below(&mut self, bound: usize) -> usize {
        self.random.below(bound as u64) as usize
    }

    fn one_in(&mut self, times: usize) -> bool {
        self.below(times) == 0
    }

    fn any_node(&mut self) -> NodeId {
        NodeId(self.below(self.nodes) as u8)
    }

    /// Returns a set that has each node with a chance of one in `times`.
    fn some_nodes(&mut self, times: usize) -> NodeSet {
        NodeId::all(self.nodes).filter(|_| self.one_in(times)).collect()
    }
}
