//! Lets a generator of practice questions inspect a run just before a message arrives.
//!
//! The generator gets the answer by running the protocol's real handler on a copy of the receiver. A *variant* selects
//! the version of the protocol: "correct", or one with a deliberate bug.

use super::question::Cell;
use consensus_protocols::erased::cluster::{Member, Nodes};
use consensus_protocols::protocol::{
    Chooser, Command, Context, Effect, Inspect, LogEntry, Messages, NodeId, NodeSet, Setup, Wait, Writes,
};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::english::NO_OP;

/// The maximum number of log entries that a question shows, so that its table fits on a phone.
pub(crate) const MAX_ENTRIES: usize = 6;

/// A message with its sender and its receiver.
pub(super) struct Arrival<P: Inspect> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: P::Message,
}

/// The state of a run just before `message` arrives at node `to`.
pub(super) struct Moment<'a, P: Inspect> {
    pub world: &'a World,
    pub from: NodeId,
    pub to: NodeId,
    pub message: &'a P::Message,
    /// The earlier arrivals at any node, limited to the kinds of message that the generator watches.
    pub earlier: &'a [Arrival<P>],
}

/// The state and the output of a node after it has handled some messages.
pub(super) struct Reaction<P: Inspect> {
    pub state: P,
    pub config: P::Config,
    pub sent: Vec<P::Message>,
    pub delivered: Vec<Command>,
    /// Whether the node has made a random choice.
    pub used_randomness: bool,
}

/// Downcasts the cluster to the nodes of protocol `P`. Panics if the run uses another protocol.
pub(super) fn nodes<P: Inspect>(world: &World) -> &Nodes<P> {
    world.cluster().any().downcast_ref().expect("the run has this protocol")
}

/// Returns the entries of a node's log, up to the first gap.
pub(crate) fn log_entries(state: &impl Inspect) -> Vec<LogEntry> {
    (1..).map_while(|index| state.log_entry(index)).collect()
}

impl<P: Inspect> Moment<'_, P> {
    fn member(&self, node: NodeId) -> &Member<P> {
        &nodes::<P>(self.world).members[node.index()]
    }

    /// Returns the in-memory state of `node`, which must be up.
    pub(super) fn state(&self, node: NodeId) -> &P {
        self.member(node).state.as_ref().expect("no node crashes in these runs")
    }

    /// Returns the disk of the receiver, unless pending writes make it differ from the receiver's memory.
    pub(crate) fn receiver_disk_if_synced(&self) -> Option<&P::Stable> {
        let member = self.member(self.to);
        member.writes.is_empty().then_some(&member.disk)
    }

    /// Returns the text of a command.
    pub(super) fn text(&self, command: Command) -> String {
        if command.is_noop() { NO_OP.to_owned() } else { self.world.values().show(command.value) }
    }

    /// Returns table cells for `entries`, starting at `column`. `epoch_name` is "term" or "ballot", for example.
    pub(crate) fn cells(&self, column: usize, entries: &[LogEntry], epoch_name: &str) -> Vec<Cell> {
        let cell = |(column, entry): (usize, &LogEntry)| {
            Cell::new(column, self.text(entry.command)).with_epoch(epoch_name, entry.epoch)
        };
        (column..).zip(entries).map(cell).collect()
    }

    /// Returns, for each sender in order, what `extract` finds in its latest message to the receiver, including the
    /// arriving one. Messages for which `extract` returns `None` are ignored.
    pub(crate) fn received<T>(&self, extract: impl Fn(&P::Message) -> Option<T>) -> Vec<(NodeId, T)> {
        let earlier = self.earlier.iter().filter(|arrival| arrival.to == self.to);
        let messages = earlier.map(|arrival| (arrival.from, &arrival.message)).chain([(self.from, self.message)]);
        let mut latest: Vec<(NodeId, T)> =
            messages.filter_map(|(from, message)| Some((from, extract(message)?))).collect();
        // The sort is stable, so after reversing, `dedup_by_key` keeps the latest message of each sender.
        latest.reverse();
        latest.compact_sort_by_key(|(from, _)| *from);
        latest.dedup_by_key(|(from, _)| *from);
        latest
    }

    /// Returns the epoch for which the receiver awaits a quorum, and the nodes that replied before this message.
    pub(crate) fn awaited_quorum(&self) -> Option<(u64, NodeSet)> {
        self.world.cluster().waits(self.to).into_iter().find_map(|wait| match wait {
            Wait::Quorum { epoch, have, .. } => Some((epoch, have)),
            _ => None,
        })
    }

    /// Runs the handler of `variant` for the arriving message, on a copy of the receiver.
    pub(crate) fn handle_arrival(&self, variant: &str) -> Reaction<P> {
        self.handle(variant, self.state(self.to), [(self.from, self.message.clone())])
    }

    /// Runs the handler of `variant` for each `incoming` message, on a copy of `state`.
    pub(super) fn handle(
        &self,
        variant: &str,
        state: &P,
        incoming: impl IntoIterator<Item = (NodeId, P::Message)>,
    ) -> Reaction<P> {
        self.run_handler(variant, |config, ctx| {
            let mut state = state.clone();
            for (from, message) in incoming {
                state.on_message(config, from, message, ctx);
            }
            state
        })
    }

    /// Returns a node that has just started for the first time.
    pub(crate) fn new_node(&self) -> P {
        self.run_handler("correct", |config, ctx| P::start(config, self.to, &P::Stable::default(), ctx)).state
    }

    /// Calls `handler` in a context that is detached from the run, and collects its output.
    fn run_handler(&self, variant: &str, handler: impl FnOnce(&P::Config, &mut Context<'_, P>) -> P) -> Reaction<P> {
        let scenario = self.world.scenario();
        let nodes = usize::from(scenario.nodes);
        let given = &scenario.settings;
        let config = P::configure(&Setup { nodes, variant, given, declared: P::INFO.settings, delta: None })
            .expect("the protocol has this variant");
        let mut effects = Vec::new();
        let mut messages = Messages::<P>::new();
        let mut writes = Writes::<P>::new();
        let mut chooser = ZeroChooser { was_asked: false };
        let state = handler(&config, &mut Context::new(&mut effects, &mut messages, &mut writes, &mut chooser, 0));
        let delivered = effects.iter().filter_map(|effect| match effect {
            Effect::Deliver { command, .. } => Some(*command),
            _ => None,
        });
        Reaction {
            state,
            config,
            sent: messages.drain().collect(),
            delivered: delivered.collect(),
            used_randomness: chooser.was_asked,
        }
    }
}

/// Answers every request for a random number with 0. Questions depend only on whether a number was requested.
struct ZeroChooser {
    was_asked: bool,
}

impl Chooser for ZeroChooser {
    fn choose(&mut self, _bound: u32) -> u32 {
        self.was_asked = true;
        0
    }
}
