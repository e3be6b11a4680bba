//! Converts a run into a *schedule*, a list of untimed moves such as "receive this message" or "crash", and replays it.
//!
//! Any subsequence of a schedule can be replayed, because impossible moves are skipped. A failing run can therefore be
//! shrunk by removing moves.

use crate::cluster::Nodes;
use crate::command;
use consensus_engine::session::Session;
use consensus_protocols::fingerprint;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{
    Clients, Count, Disk, Network, Pattern, Scenario, Scheduler, Step, Stop, Verb, bounds,
};
use consensus_simulation::simulation::{EventKind, World};

/// The duration of a disk write if the schedule has a crash during a write. Otherwise writes are instantaneous.
const WRITE_US: u64 = 2_000;

/// Appended to a value to distinguish it from an equal value of an earlier request.
const PRIME: char = '′';

/// Identifies a message by its contents, because message ids change when moves are removed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct MessageKey {
    from: NodeId,
    kind: u8,
    /// The fingerprint of its text.
    fingerprint: u64,
    /// The number of newer messages of the same kind on the same link. Used as a fallback if no fingerprint matches.
    newer: usize,
}

/// What happens at a node.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Move {
    Receive(MessageKey),
    Duplicate(MessageKey),
    /// The timer with this index fires.
    Fire(u8),
    Request(String),
    Crash,
    /// A crash during a disk write, after this many writes of the previous move have completed.
    CrashInWrite(u64),
    Restart {
        disk_lost: bool,
    },
}

/// The moves of a run.
pub(crate) type Schedule = Vec<(NodeId, Move)>;

/// Returns the ids and fingerprints of the messages of one kind on one link, the oldest first.
fn on_link(world: &World, from: NodeId, to: NodeId, kind: u8) -> Vec<(u32, u64)> {
    let Some(nodes) = Nodes::of(world) else { return Vec::new() };
    // Hash commands by value, because their client ids and serial numbers change when earlier requests are removed.
    let value = |value| world.values().show(value).trim_end_matches(PRIME).to_owned();
    let fingerprint = |slot| fingerprint::of(&command::with_values(&nodes.message(slot).json.text, &value));
    let messages = world.oldest_first(|flight| (flight.from, flight.to, flight.kind) == (from, to, kind));
    messages.map(|(slot, flight)| (flight.id, fingerprint(slot))).collect()
}

/// Returns the schedule of the run that led to `world`. A client's retry becomes a new request.
pub(crate) fn of(world: &World) -> Option<Schedule> {
    let mut replay = world.at_start().ok()?;
    let mut moves = Schedule::new();
    // For each node, the number of writes completed since its last move.
    let mut writes = vec![0; usize::from(world.scenario().nodes)];
    for event in world.trace().events.iter() {
        let node = event.node;
        // `replay` is the state just before `event`. The event's `aux` is the message kind or the timer, and its `data`
        // is the id of the message or, for a request (`Ask`), of the client.
        let next_move = match event.kind {
            EventKind::Arrive if node != event.peer => {
                let messages = on_link(&replay, event.peer, node, event.aux);
                let newer = messages.iter().rev().position(|(id, _)| *id == event.data)?;
                let (_, fingerprint) = messages[messages.len() - 1 - newer];
                Some(Move::Receive(MessageKey { from: event.peer, kind: event.aux, fingerprint, newer }))
            }
            EventKind::Fire => Some(Move::Fire(event.aux)),
            EventKind::Ask if event.runs_handler() => {
                let operation = world.clients().history().iter().rev().find(|operation| {
                    let (_, invoked_at_event) = operation.invoked;
                    operation.command.client.0 == event.data && invoked_at_event <= replay.events()
                })?;
                Some(Move::Request(world.values().show(operation.command.value)))
            }
            EventKind::Crash if replay.writing(node) => {
                // The crash must directly follow the move that began the write, or the replay would complete it.
                let after = moves.iter().rposition(|(other, _)| *other == node).map_or(0, |last| last + 1);
                moves.insert(after, (node, Move::CrashInWrite(writes[node.index()])));
                None
            }
            EventKind::Crash => Some(Move::Crash),
            EventKind::Wipe => Some(Move::Restart { disk_lost: true }),
            // `aux` is 1 for a restart.
            EventKind::Start if event.aux == 1 => Some(Move::Restart { disk_lost: false }),
            EventKind::Write => {
                writes[node.index()] += 1;
                None
            }
            _ => None,
        };
        if let Some(next_move) = next_move {
            writes[node.index()] = 0;
            moves.push((node, next_move));
        }
        replay.step();
    }
    Some(with_duplicates(&moves))
}

/// Inserts a `Duplicate` before the receipt of each message that is received again later.
fn with_duplicates(moves: &[(NodeId, Move)]) -> Schedule {
    let mut schedule = Schedule::new();
    for (index, (node, next_move)) in moves.iter().enumerate() {
        if let Move::Receive(message) = next_move {
            let is_repeat = |(to, later): &(NodeId, Move)| match later {
                Move::Receive(other) => {
                    to == node && other.from == message.from && other.fingerprint == message.fingerprint
                }
                _ => false,
            };
            if moves[index + 1..].iter().any(is_repeat) {
                schedule.push((*node, Move::Duplicate(*message)));
            }
        }
        schedule.push((*node, next_move.clone()));
    }
    schedule
}

/// Replays a schedule with the manual scheduler, and records it as a scenario script.
pub(crate) struct Player {
    session: Session,
    /// The moves that were actually executed.
    pub played: Schedule,
    script: Vec<Step>,
    /// How far the script's clock is ahead of the session's. The script waits for the time of a crash during a write,
    /// whereas the session performs the crash immediately.
    clock_offset_us: u64,
}

impl Player {
    /// Replays `moves` on the cluster of `template` until `done` returns `true`. Skips impossible moves.
    pub(crate) fn play(template: &Scenario, moves: &[(NodeId, Move)], done: impl Fn(&World) -> bool) -> Option<Player> {
        let write_us =
            if moves.iter().any(|(_, next_move)| matches!(next_move, Move::CrashInWrite(_))) { WRITE_US } else { 0 };
        let scenario = Scenario {
            network: Network::asynchronous(0, Scheduler::Manual),
            disk: Disk { min_us: write_us, max_us: write_us },
            clients: template.clients.map(|clients| Clients { count: 0, operations: 0, partitioned: false, ..clients }),
            script: Vec::new(),
            watch: String::new(),
            opens_at_us: None,
            stop: Stop { at_us: None, events: Some(bounds::EVENTS), quiescent: false },
            ..template.clone()
        };
        let session = Session::try_new(scenario).ok()?;
        let mut player = Player { session, played: Schedule::new(), script: Vec::new(), clock_offset_us: 0 };
        for (node, next_move) in moves {
            // Let pending writes complete, unless the move is meant to interrupt one.
            if !matches!(next_move, Move::CrashInWrite(_)) {
                player.session.run_pending_events();
            }
            if done(player.world()) {
                return Some(player);
            }
            player.try_move(*node, next_move);
        }
        player.session.run_pending_events();
        Some(player)
    }

    /// Returns the run so far.
    pub(crate) fn world(&self) -> &World {
        self.session.world()
    }

    /// Returns the scenario whose script plays the same run.
    pub(crate) fn scenario(&self) -> Scenario {
        let stop = Stop { at_us: None, events: Some(self.world().events().into()), quiescent: false };
        Scenario { script: self.script.clone(), stop, ..self.session.scenario().clone() }
    }

    /// Executes and records one move. Returns `None` if it is impossible.
    fn try_move(&mut self, node: NodeId, next_move: &Move) -> Option<()> {
        let is_up = self.world().up().contains(node);
        let must_be_up = !matches!(next_move, Move::Restart { .. });
        if is_up != must_be_up {
            return None;
        }
        let count = Count::Number(1);
        let mut at_us = None;
        let (verb, played) = match *next_move {
            Move::Receive(key) => {
                let (pattern, found) = self.find(node, key)?;
                (Verb::Deliver { pattern, count }, Move::Receive(found))
            }
            Move::Duplicate(key) => {
                let (pattern, found) = self.find(node, key)?;
                (Verb::Duplicate { pattern, count }, Move::Duplicate(found))
            }
            Move::Fire(timer) => (Verb::Fire { node, timer }, next_move.clone()),
            Move::Request(ref value) => {
                (Verb::ProposeOnce { node, value: self.unique_value(value) }, next_move.clone())
            }
            Move::Crash => (Verb::Crash { node }, Move::Crash),
            Move::CrashInWrite(writes) => {
                at_us = self.await_write(node, writes);
                (Verb::Crash { node }, if at_us.is_some() { next_move.clone() } else { Move::Crash })
            }
            Move::Restart { disk_lost } => (Verb::Restart { node, disk_lost }, next_move.clone()),
        };
        if !self.session.perform(verb.clone()) {
            return None;
        }
        self.script.push(Step { at_us, verb, optional: false });
        self.played.push((node, played));
        Some(())
    }

    /// Advances until `node` has completed `writes` writes and is halfway through the next. Returns that time on the
    /// script's clock, or `None` if the node makes fewer writes.
    fn await_write(&mut self, node: NodeId, writes: u64) -> Option<u64> {
        self.session.start_nodes();
        let halfway_us = self.world().now() + writes * WRITE_US + WRITE_US / 2;
        self.session.advance(halfway_us);
        if !self.world().writing(node) {
            self.session.run_pending_events();
            return None;
        }
        let script_us = halfway_us + self.clock_offset_us;
        self.clock_offset_us = script_us - self.world().now();
        Some(script_us)
    }

    /// Finds the message with the same text, or else the one that comes closest in age.
    fn find(&self, to: NodeId, key: MessageKey) -> Option<(Pattern, MessageKey)> {
        let messages = on_link(self.world(), key.from, to, key.kind);
        let last = messages.len().checked_sub(1)?;
        let index = messages.iter().position(|(_, fingerprint)| *fingerprint == key.fingerprint);
        let index = index.unwrap_or(last.saturating_sub(key.newer));
        let pattern = Pattern { from: Some(key.from), to: Some(to), kind: Some(key.kind), skip: index as u32 };
        Some((pattern, MessageKey { fingerprint: messages[index].1, newer: last - index, ..key }))
    }

    /// Appends primes to `value` until no earlier write uses it, so that the failure report is unambiguous.
    fn unique_value(&self, value: &str) -> String {
        let world = self.world();
        let mut value = value.to_owned();
        let requested = || world.clients().history().iter().map(|operation| operation.command.value);
        while requested().any(|other| !world.values().reads(other) && world.values().show(other) == value) {
            value.push(PRIME);
        }
        value
    }
}
