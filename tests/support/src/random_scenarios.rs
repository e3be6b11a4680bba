//! Generates random, well-formed scenarios and recordings for fuzz tests. A recording is a scenario together with the
//! user's interventions in its run.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, NodeSet, ProtocolInfo, SettingKind, SettingValue};
use consensus_simulation::properties::{Assumption, Name};
use consensus_simulation::scenario::condition::{List, Lists, NodeState, Quantity, STATUSES, Time, Which};
use consensus_simulation::scenario::{
    Action, Clients, Condition, Count, Disk, FOLLOWER, Intervention, LEADER, Links, Model, Names, Network, Pattern,
    Recording, Scenario, Scheduler, StateMachine, Step, Stop, Verb, bounds,
};

/// A deterministic random number generator: SplitMix64 (Steele, Lea and Flood, 2014).
#[derive(Clone)]
pub struct Random(pub u64);

impl Random {
    /// Returns the next 64 random bits.
    pub fn bits(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        z ^ (z >> 31)
    }

    /// Returns a number in `low..=high`, biased towards the two bounds.
    pub fn within(&mut self, low: u64, high: u64) -> u64 {
        match self.bits() % 8 {
            0 => low,
            1 => high,
            _ => low + ((u128::from(self.bits()) * (u128::from(high - low) + 1)) >> 64) as u64,
        }
    }

    /// Returns a random index in `0..len`.
    pub fn index(&mut self, len: usize) -> usize {
        (self.bits() % len as u64) as usize
    }

    /// Returns a random element of `items`.
    pub fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.index(items.len())]
    }

    /// Returns true with probability 1/`n`.
    pub fn once_in(&mut self, n: u64) -> bool {
        self.bits().is_multiple_of(n)
    }

    fn maybe<T>(&mut self, make: impl FnOnce(&mut Self) -> T) -> Option<T> {
        if self.once_in(2) { Some(make(self)) } else { None }
    }

    fn ms(&mut self, low: u64, high: u64) -> u64 {
        self.within(low, high) * 1000
    }

    fn text(&mut self, max: u64) -> String {
        const CHARACTERS: &[char] = &['x', 'y', '0', ' ', '"', '\\', '\n', '\u{0}', 'é', '\u{2028}', '🗳'];
        let mut text = String::new();
        for _ in 0..self.within(0, max) {
            let character = self.pick(CHARACTERS);
            if text.len() + character.len_utf8() <= max as usize {
                text.push(character);
            }
        }
        text
    }

    /// Generates a scenario for a protocol.
    pub fn scenario(&mut self, info: &'static AnyProtocol) -> Scenario {
        let mut variants = vec!["correct"];
        variants.extend(info.variants.iter().map(|variant| variant.id));
        let nodes = self.within(1, 25) as u8;
        let network = self.network();
        let names = Names::of(info);
        let mut at_us = 0;
        let mut script = Vec::new();
        for _ in 0..self.within(0, 12) {
            let given = self.maybe(|random| random.ms(at_us / 1000, bounds::AT_MS));
            at_us = given.unwrap_or(at_us);
            let verb = self.verb(info, nodes, &names, network.scheduler == Scheduler::Manual);
            let verb = if self.once_in(8) { Verb::Expect { condition: self.condition(nodes, 3) } } else { verb };
            script.push(Step { at_us: given, verb, optional: self.once_in(4) });
        }
        let min_us = self.within(0, bounds::DISK_US);
        Scenario {
            title: self.text(bounds::TITLE_CHARS as u64),
            watch: self.text(bounds::WATCH_CHARS as u64),
            protocol: info,
            variant: self.pick(&variants),
            nodes,
            seed: self.within(0, u64::MAX),
            settings: self.settings(info),
            network,
            disk: self
                .maybe(|random| Disk { min_us, max_us: random.within(min_us, bounds::DISK_US) })
                .unwrap_or_default(),
            clients: self.maybe(Random::clients),
            script,
            opens_at_us: self.maybe(|random| random.ms(0, bounds::AT_MS)),
            stop: self.stop(),
        }
    }

    fn settings(&mut self, info: &'static ProtocolInfo) -> Vec<(&'static str, SettingValue)> {
        let mut settings = Vec::new();
        for setting in info.settings {
            if self.once_in(2) {
                let value = match setting.kind {
                    SettingKind::Flag { .. } => SettingValue::Flag(self.once_in(2)),
                    SettingKind::Integer { min, max, .. } => SettingValue::Integer(self.within(min, max)),
                    SettingKind::Timeout { min, max, .. } => {
                        let low = self.within(min, max);
                        SettingValue::Range(low, self.within(low, max))
                    }
                };
                settings.push((setting.name, value));
            }
        }
        settings
    }

    fn network(&mut self) -> Network {
        let model = self.pick(&[Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous]);
        let partially = model == Model::PartiallySynchronous;
        let delta_us = if model == Model::Asynchronous { 0 } else { self.ms(1, bounds::DELAY_MS) };
        let max_ms = if model == Model::Asynchronous { bounds::DELAY_MS } else { delta_us / 1000 };
        let mut ppm = |used: bool, max: u32| if used { self.within(0, max.into()) as u32 } else { 0 };
        let drift_ppm = ppm(partially, bounds::DRIFT_PPM);
        let loss_ppm = ppm(model != Model::Synchronous, bounds::MILLION);
        let duplication_ppm = ppm(model != Model::Synchronous, bounds::MILLION);
        let manual = model != Model::Synchronous && self.once_in(2);
        Network {
            model,
            min_us: self.ms(0, max_ms),
            delta_us,
            gst_us: if partially { self.ms(0, bounds::AT_MS) } else { 0 },
            drift_ppm,
            loss_ppm,
            duplication_ppm,
            scheduler: if manual { Scheduler::Manual } else { Scheduler::Random },
            links: if !manual && duplication_ppm == 0 && self.once_in(2) { Links::InOrder } else { Links::AnyOrder },
        }
    }

    fn clients(&mut self) -> Clients {
        Clients {
            count: self.within(1, bounds::CLIENTS.into()) as u16,
            operations: self.within(1, bounds::OPERATIONS.into()) as u32,
            state_machine: self.pick(&[StateMachine::Log, StateMachine::Register, StateMachine::Kv]),
            think_us: self.ms(0, bounds::CLIENT_MS),
            timeout_us: self.ms(1, bounds::CLIENT_MS),
            partitioned: self.once_in(2),
            asks_all: self.once_in(2),
        }
    }

    fn stop(&mut self) -> Stop {
        let at_us = self.maybe(|random| random.ms(1, bounds::AT_MS));
        let events = self.maybe(|random| random.within(1, bounds::EVENTS));
        let quiescent = self.once_in(2) || (at_us.is_none() && events.is_none());
        Stop { at_us, events, quiescent }
    }

    /// Returns a node, or occasionally a placeholder for the leader or a follower.
    fn node_or_role(&mut self, nodes: u8) -> NodeId {
        if self.once_in(8) { self.pick(&[LEADER, FOLLOWER]) } else { self.node(nodes) }
    }

    fn node(&mut self, nodes: u8) -> NodeId {
        NodeId(self.within(0, u64::from(nodes) - 1) as u8)
    }

    fn pattern(&mut self, nodes: u8, names: &Names) -> Pattern {
        Pattern {
            from: self.maybe(|random| random.node_or_role(nodes)),
            to: self.maybe(|random| random.node_or_role(nodes)),
            kind: self.maybe(|random| random.index(names.kinds.len()) as u8),
            skip: self.maybe(|random| random.within(1, bounds::COUNT.into()) as u32).unwrap_or(0),
        }
    }

    fn count(&mut self) -> Count {
        if self.once_in(3) { Count::All } else { Count::Number(self.within(1, bounds::COUNT.into()) as u32) }
    }

    /// Generates a condition with at most `depth` levels of nesting.
    fn condition(&mut self, nodes: u8, depth: u64) -> Condition {
        let node = match self.bits() % 3 {
            0 => Which::Any,
            1 => Which::Every,
            _ => Which::One(self.node(nodes)),
        };
        let from_us = self.ms(0, bounds::AT_MS);
        match self.bits() % if depth > 0 { 12 } else { 8 } {
            0 => Condition::Leader { node, epoch: self.maybe(Random::bits) },
            1 => Condition::Node { node, state: self.pick(&[NodeState::Up, NodeState::Crashed, NodeState::Paused]) },
            2 => Condition::Has {
                node,
                list: self.pick(&[List::Delivered, List::Decided, List::Logged]),
                value: self.text(20),
                position: self.maybe(|random| random.within(1, u64::MAX)),
            },
            3 => Condition::Lists(self.pick(&[Lists::Equal, Lists::Differ])),
            4 => Condition::Property { name: self.pick(Name::ALL), status: self.pick(STATUSES) },
            5 => Condition::Stalled(self.maybe(|random| format!("{} cause", random.text(20)))),
            6 => {
                let all: Vec<Assumption> = Assumption::names().map(|(assumption, _)| assumption).collect();
                Condition::Broken(self.maybe(|random| random.pick(&all)))
            }
            7 => {
                let min = self.within(0, u64::MAX);
                let of = self.pick(&[Quantity::Leaders, Quantity::Epoch, Quantity::Events, Quantity::Unanswered]);
                Condition::Number { of, min, max: self.within(min, u64::MAX) }
            }
            8 => Condition::All((0..self.within(0, 3)).map(|_| self.condition(nodes, depth - 1)).collect()),
            9 => Condition::Any((0..self.within(0, 3)).map(|_| self.condition(nodes, depth - 1)).collect()),
            10 => Condition::Not(Box::new(self.condition(nodes, depth - 1))),
            _ => Condition::Over {
                time: self.pick(&[Time::Never, Time::Always, Time::Once, Time::Finally]),
                condition: Box::new(self.condition(nodes, depth - 1)),
                from_us,
                to_us: self.maybe(|random| random.ms(from_us / 1000, bounds::AT_MS)),
            },
        }
    }

    fn groups(&mut self, nodes: u8) -> Vec<NodeSet> {
        let mut groups = vec![NodeSet::default(); self.within(1, 4) as usize];
        let count = groups.len();
        for node in NodeId::all(nodes.into()) {
            // The index can be one past the last group, which leaves the node out of all groups.
            if let Some(group) = groups.get_mut(self.index(count + 1)) {
                group.insert(node);
            }
        }
        groups.retain(|group| !group.is_empty());
        if groups.is_empty() {
            groups.push(NodeSet::of(NodeId(0)));
        }
        groups
    }

    fn verb(&mut self, info: &ProtocolInfo, nodes: u8, names: &Names, manual: bool) -> Verb {
        let node = self.node(nodes);
        let by_us = self.ms(1, bounds::DELAY_MS);
        let to = NodeId((node.0 + 1) % nodes);
        match self.bits() % if manual { 17 } else { 14 } {
            0 => {
                let value = match info.values {
                    [] => self.text(bounds::VALUE_BYTES as u64),
                    values => self.pick(values).to_owned(),
                };
                if self.once_in(4) { Verb::ProposeOnce { node, value } } else { Verb::Propose { node, value } }
            }
            1 => Verb::Crash { node },
            2 => Verb::Restart { node, disk_lost: self.once_in(2) },
            3 => Verb::Pause { node },
            4 => Verb::Resume { node },
            5 => Verb::Partition { groups: self.groups(nodes) },
            6 if nodes > 1 => Verb::Cut { from: node, to },
            7 if nodes > 1 => Verb::Join { from: node, to },
            8 => Verb::Drop { pattern: self.pattern(nodes, names), count: self.count() },
            9 => Verb::Duplicate { pattern: self.pattern(nodes, names), count: self.count() },
            10 => Verb::Delay { pattern: self.pattern(nodes, names), count: self.count(), by_us },
            11 => Verb::Slow { node, by_us: self.ms(0, bounds::DELAY_MS) },
            12 => {
                let sign = if self.once_in(2) { -1 } else { 1 };
                let ppm = self.within(0, bounds::DRIFT_PPM.into()) as i32;
                Verb::Skew { node, by_us: sign * self.ms(0, bounds::AT_MS) as i64, ppm: -(sign as i32) * ppm }
            }
            14 => Verb::Deliver { pattern: self.pattern(nodes, names), count: self.count() },
            15 if !names.timers.is_empty() => Verb::Fire { node, timer: self.index(names.timers.len()) as u8 },
            16 => Verb::Settle,
            _ => Verb::Heal,
        }
    }

    /// Generates a scenario with random interventions.
    pub fn recording(&mut self, protocol: &'static AnyProtocol) -> Recording {
        let scenario = self.scenario(protocol);
        let names = Names::of(scenario.protocol);
        let manual = scenario.network.scheduler == Scheduler::Manual;
        let mut event = 0;
        let mut interventions = Vec::new();
        for _ in 0..self.within(0, 8) {
            event = self.within(event, bounds::EVENTS);
            let id = self.bits() as u32;
            let action = match self.bits() % 10 {
                0 => Action::DeliverMessage { id },
                1 => Action::HoldMessage { id },
                2 => Action::ReleaseMessage { id },
                3 => Action::DelayMessage { id, by_us: self.ms(1, bounds::DELAY_MS) },
                4 => Action::DuplicateMessage { id },
                5 => Action::DropMessage { id },
                6 => Action::TakeOver { seed: id },
                _ => Action::Step(self.verb(scenario.protocol, scenario.nodes, &names, manual)),
            };
            interventions.push(Intervention { event, action });
        }
        let cursor = self.maybe(|random| random.within(0, bounds::EVENTS));
        Recording { interventions, cursor, ..Recording::new(scenario) }
    }
}
