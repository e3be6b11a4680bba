//! The moment at which a message is about to arrive, and what the real handlers make of it.

use super::question::Cell;
use consensus_engine::erased::cluster::{Member, Nodes};
use consensus_engine::protocol::{
    Chooser, Command, Context, Effect, Inspect, LogEntry, Messages, NodeId, NodeSet, Setup, Wait, Writes,
};
use consensus_engine::simulation::World;
use consensus_stage::english::NO_OP;

/// The most entries of a log that a question shows. A phone has room for them.
pub const MOST_ENTRIES: usize = 6;

/// A message with its sender and its receiver.
pub struct Arrival<P: Inspect> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: P::Message,
}

/// A run just before a message arrives.
pub struct Moment<'a, P: Inspect> {
    pub world: &'a World,
    pub from: NodeId,
    pub to: NodeId,
    pub message: &'a P::Message,
    /// The earlier arrivals of this kind of message, at any node.
    pub earlier: &'a [Arrival<P>],
}

/// What a node has done with some messages.
pub struct Reaction<P: Inspect> {
    pub state: P,
    pub config: P::Config,
    pub sent: Vec<P::Message>,
    pub delivered: Vec<Command>,
    /// Whether the node has made a random choice.
    pub by_chance: bool,
}

/// Returns the typed nodes of a run of the protocol `P`.
pub fn nodes<P: Inspect>(world: &World) -> &Nodes<P> {
    world.cluster().any().downcast_ref().expect("the run has this protocol")
}

/// Returns a log without gaps.
pub fn log(state: &impl Inspect) -> Vec<LogEntry> {
    (1..).map_while(|position| state.log_entry(position)).collect()
}

impl<P: Inspect> Moment<'_, P> {
    fn member(&self, node: NodeId) -> &Member<P> {
        &nodes::<P>(self.world).members[node.index()]
    }

    pub fn state(&self, node: NodeId) -> &P {
        self.member(node).state.as_ref().expect("no node crashes in these runs")
    }

    /// Returns the disk of the receiver, unless pending writes make it differ from the receiver's memory.
    pub fn disk(&self) -> Option<&P::Stable> {
        let member = self.member(self.to);
        member.writes.is_empty().then_some(&member.disk)
    }

    /// Returns the text of a command.
    pub fn text(&self, command: Command) -> String {
        if command.is_noop() { NO_OP.to_owned() } else { self.world.values().show(command.value) }
    }

    /// Returns the cells of entries, from `column` on, each with its epoch under the paper's `word`.
    pub fn cells(&self, column: usize, entries: &[LogEntry], word: &str) -> Vec<Cell> {
        let cell = |(column, entry): (usize, &LogEntry)| {
            Cell::new(column, self.text(entry.command)).of_epoch(word, entry.epoch)
        };
        (column..).zip(entries).map(cell).collect()
    }

    /// Returns the latest message of each sender that has reached the receiver and that `read` accepts, the present message
    /// included, in the order of the senders.
    pub fn received<T>(&self, read: impl Fn(&P::Message) -> Option<T>) -> Vec<(NodeId, T)> {
        let earlier = self.earlier.iter().filter(|arrival| arrival.to == self.to);
        let all = earlier.map(|arrival| (arrival.from, &arrival.message)).chain([(self.from, self.message)]);
        let mut latest: Vec<(NodeId, T)> = all.filter_map(|(from, message)| Some((from, read(message)?))).collect();
        latest.reverse();
        latest.sort_by_key(|(from, _)| *from);
        latest.dedup_by_key(|(from, _)| *from);
        latest
    }

    /// Returns the epoch for which the receiver collects a quorum, and the nodes that have answered before this message.
    pub fn collects(&self) -> Option<(u64, NodeSet)> {
        self.world.cluster().waits(self.to).into_iter().find_map(|wait| match wait {
            Wait::Quorum { epoch, have, .. } => Some((epoch, have)),
            _ => None,
        })
    }

    /// Lets a copy of the receiver handle the message by the rules of `variant`.
    pub fn react(&self, variant: &str) -> Reaction<P> {
        self.handle(variant, self.state(self.to), [(self.from, self.message.clone())])
    }

    /// Lets a copy of `state` handle messages by the rules of `variant`.
    pub fn handle(
        &self,
        variant: &str,
        state: &P,
        incoming: impl IntoIterator<Item = (NodeId, P::Message)>,
    ) -> Reaction<P> {
        self.react_with(variant, |config, ctx| {
            let mut state = state.clone();
            incoming.into_iter().for_each(|(from, message)| state.on_message(config, from, message, ctx));
            state
        })
    }

    /// Returns a node that has just started for the first time.
    pub fn new_node(&self) -> P {
        self.react_with("correct", |config, ctx| P::start(config, self.to, &P::Stable::default(), ctx)).state
    }

    fn react_with(&self, variant: &str, handle: impl FnOnce(&P::Config, &mut Context<'_, P>) -> P) -> Reaction<P> {
        let scenario = self.world.scenario();
        let (nodes, given) = (usize::from(scenario.nodes), &scenario.settings);
        let config = P::configure(&Setup { nodes, variant, given, declared: P::INFO.settings, delta: None })
            .expect("the protocol has this variant");
        let (mut effects, mut messages, mut writes) = (Vec::new(), Messages::<P>::new(), Writes::<P>::new());
        let mut first = First { was_asked: false };
        let state = handle(&config, &mut Context::new(&mut effects, &mut messages, &mut writes, &mut first, 0));
        let delivered = effects.iter().filter_map(|effect| match effect {
            Effect::Deliver { command, .. } => Some(*command),
            _ => None,
        });
        Reaction {
            state,
            config,
            sent: messages.drain().collect(),
            delivered: delivered.collect(),
            by_chance: first.was_asked,
        }
    }
}

/// Takes the first of all choices: no answer depends on their outcome.
struct First {
    was_asked: bool,
}

impl Chooser for First {
    fn choose(&mut self, _bound: u32) -> u32 {
        self.was_asked = true;
        0
    }
}
