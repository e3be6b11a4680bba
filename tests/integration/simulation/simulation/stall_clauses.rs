//! Reads the explanation of a stall as text, and checks each clause against the trace of the run and of its unchanged
//! continuation. A clause without a check counts as false.

use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue};
use consensus_simulation::diagnosis::stall::{Progress, RootCause, Stall};
use consensus_simulation::scenario::{Model, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, LeadershipInterval, MessageStatus, Options, World};
use std::sync::Arc;

/// The continuation ends after this many further commits, or after this time without one.
const SAMPLE_COMMITS: usize = 12;
const MAX_SILENCE_US: u64 = 200_000_000;
/// It waits longer if the explanation predicts a commit, because the experiments can look that far ahead.
const MAX_PREDICTED_SILENCE_US: u64 = 3_000_000_000;

/// Returns the clauses that the run does not confirm. Proofs and repairs have tests of their own.
pub(super) fn unconfirmed(world: &World, stall: &Stall) -> Vec<String> {
    let explanation = &stall.explanation;
    let mut parts = vec![&explanation.waiting, &explanation.outlook];
    match &stall.cause {
        RootCause::Blocked(_) => return Vec::new(),
        // The tests of the stage check these causes against the state of the nodes.
        RootCause::OldLeader { .. } | RootCause::OutdatedCandidates { .. } | RootCause::UnavailablePrimaries(_) => {}
        RootCause::Diagnosed(diagnosis) if !diagnosis.why.is_empty() => {}
        _ => parts.push(&explanation.reason),
    }
    let max_silence_us = if stall.progress == Progress::Stalled { MAX_SILENCE_US } else { MAX_PREDICTED_SILENCE_US };
    let reading = Reading::of(world, max_silence_us);
    let clauses = parts.into_iter().flat_map(|part| clauses(part));
    clauses
        .filter(|clause| !reading.confirms(clause))
        .map(|clause| format!("“{clause}” in: {}", explanation.text()))
        .collect()
}

/// Applies advice of the form "setting NAME to VALUE" to a scenario, if it is offered as a repair by itself.
pub(super) fn with_advised_settings(scenario: &Scenario, advice: &str) -> Option<Scenario> {
    let (_, advice) = advice.split_once("Setting ").or(advice.split_once("So would setting "))?;
    let mut advised = scenario.clone();
    for setting in scenario.protocol.settings {
        let Some((_, value)) = advice.split_once(&format!("{} to ", setting.name)) else { continue };
        let (min_us, max_us) = range_us(value);
        let is_range = matches!(setting.default_value(), SettingValue::Range(..));
        let value = if is_range {
            SettingValue::Range(min_us / 1000, max_us / 1000)
        } else {
            SettingValue::Integer(max_us / 1000)
        };
        advised.settings.retain(|(name, _)| *name != setting.name);
        advised.settings.push((setting.name, value));
    }
    Some(advised)
}

/// Splits a text at its punctuation, but not within a list of nodes.
fn clauses(text: &str) -> Vec<String> {
    let mut clauses: Vec<String> = Vec::new();
    let text = text
        .to_lowercase()
        .replace(": ", ". ")
        .replace(" down and n", " down, n")
        .replace(" paused and n", " paused, n");
    for part in text.trim_end_matches('.').split(". ").flat_map(|sentence| sentence.split(", ")) {
        match clauses.last_mut() {
            Some(list) if list.split(' ').count() == nodes_in(list).len() => *list += &format!(" {part}"),
            _ if part.is_empty() => {}
            _ => clauses.push(part.trim_start_matches("and ").to_owned()),
        }
    }
    clauses
}

fn nodes_in(text: &str) -> Vec<NodeId> {
    text.split(' ').filter_map(|word| word.strip_prefix('n')?.parse().ok().map(NodeId)).collect()
}

/// Reads the first duration or range of durations in a text.
fn range_us(text: &str) -> (u64, u64) {
    let words: Vec<&str> = text.split(' ').map(|word| word.trim_end_matches(['.', ','])).collect();
    let end = words.iter().position(|word| ["s", "ms"].contains(word)).expect(text);
    let unit_us = if words[end] == "s" { 1e6 } else { 1e3 };
    let numbers: Vec<u64> =
        words[..end].iter().filter_map(|word| Some((word.parse::<f64>().ok()? * unit_us).round() as u64)).collect();
    (numbers[0], numbers[numbers.len() - 1])
}

struct Reading<'a> {
    world: &'a World,
    /// The same scenario, run for longer.
    later: World,
    /// The times of the commits that `later` adds.
    commits: Vec<u64>,
    /// The time of the last commit of `world`, from which a reader counts elections.
    since: u64,
    /// The highest epoch at that time.
    epoch_since: u64,
}

fn max_epoch(world: &World) -> u64 {
    world.up().iter().filter_map(|node| world.cluster().summary(node)).map(|summary| summary.epoch).max().unwrap_or(0)
}

impl Reading<'_> {
    fn of(world: &World, max_silence_us: u64) -> Reading<'_> {
        let mut scenario = Scenario::clone(world.scenario());
        scenario.stop.at_us = None;
        let since = world.last_new_delivery_at();
        let mut later =
            World::new(Arc::new(scenario), Arc::default(), Options { trace: true, properties: false }).unwrap();
        while later.next_at().is_some_and(|at| at <= since) && later.step() {}
        let epoch_since = max_epoch(&later);
        let mut commits = Vec::new();
        let mut last = world.now();
        while commits.len() < SAMPLE_COMMITS && later.now() < last + max_silence_us && later.step() {
            if later.last_new_delivery_at() > last {
                last = later.now();
                commits.push(last);
            }
        }
        Reading { world, later, commits, since, epoch_since }
    }

    fn confirms(&self, clause: &str) -> bool {
        self.fault(clause).or_else(|| self.figure(clause)).or_else(|| self.leadership(clause)).unwrap_or(false)
    }

    /// Checks a clause that names a fault, or returns `None` for another clause.
    fn fault(&self, clause: &str) -> Option<bool> {
        let says = |phrase| clause.contains(phrase);
        let scenario = self.world.scenario();
        let nodes = nodes_in(clause);
        let events = |kind| self.world.trace().events.iter().filter(move |event| event.kind == kind);
        let affected = |kind| events(kind).map(|event| event.node).collect::<NodeSet>();
        let all_had = |kind| !nodes.is_empty() && nodes.iter().all(|node| affected(kind).contains(*node));
        let happened = |kind| events(kind).next().is_some();
        Some(match clause {
            _ if says("every quorum needs the slow") => {
                let absent = affected(EventKind::Crash).union(affected(EventKind::Pause)).len();
                all_had(EventKind::Slow) && usize::from(scenario.nodes) - absent <= self.world.quorum()
            }
            _ if says("slowed down") => all_had(EventKind::Slow),
            _ if says("is down") || says("are down") => all_had(EventKind::Crash),
            _ if says(" paused") => all_had(EventKind::Pause),
            _ if says("partitioned") => happened(EventKind::Partition),
            _ if says("the link from") => events(EventKind::Cut).any(|event| [event.node, event.peer] == nodes[..]),
            _ if says("links are cut") => happened(EventKind::Cut),
            _ if says("only one direction") => happened(EventKind::Cut) && !self.world.network().in_order(),
            _ if says("wrong speed") => all_had(EventKind::Skew),
            _ if says("are lost") => {
                // The trace does not record the packets that an ordered link sends again.
                let has_lost = self.world.network().in_order()
                    || self.later.trace().messages.iter().any(|message| message.status == MessageStatus::LostAtOnce);
                has_lost && clause.starts_with(&format!("{} %", scenario.network.loss_ppm / 10_000))
            }
            _ if says("assumes tcp") => scenario.protocol.fifo_channels && !self.world.network().in_order(),
            _ if says("by all of δ") => {
                happened(EventKind::StartAdversary) && range_us(clause).0 == scenario.network.delta_us
            }
            _ if says("holds back any message") => {
                happened(EventKind::StartAdversary) && (self.withholds_a_message() || self.commits.is_empty())
            }
            _ if says("gives up waiting") => self.later.adversary_gave_up_at().is_some(),
            _ if says("deliver it in the end") => scenario.network.model == Model::Asynchronous,
            _ if says("before gst") => {
                scenario.network.model == Model::PartiallySynchronous && !happened(EventKind::Stabilize)
            }
            _ if says("messages take") => scenario.script.iter().any(
                |step| matches!(step.verb, Verb::Destabilize(late) if (late.min_us, late.max_us) == range_us(clause)),
            ),
            _ if says("the only fault") => scenario.script.iter().all(|step| step.at_us == scenario.script[0].at_us),
            // These describe the experiments, which the caller repeats.
            _ if ["was found", "not found", "no experiment", "if nothing changes"].into_iter().any(says) => true,
            _ => return None,
        })
    }

    /// Returns whether the adversary withholds a message now or in the continuation.
    fn withholds_a_message(&self) -> bool {
        let mut replay = World::new(self.later.scenario().clone(), Arc::default(), Options::default()).unwrap();
        while replay.events() < self.later.events() && replay.step() {
            let is_present = replay.events() >= self.world.events();
            if is_present && replay.in_flight().any(|(_, flight)| replay.is_withheld(flight.id)) {
                return true;
            }
        }
        false
    }

    /// Checks a clause that gives a time or a duration.
    fn figure(&self, clause: &str) -> Option<bool> {
        let says = |phrase| clause.contains(phrase);
        let scenario = self.world.scenario();
        let is_within = |min_us: u64, max_us: u64| (min_us * 2 / 3..=max_us * 3 / 2).contains(&range_us(clause).0);
        let are_timers_exact =
            scenario.network.model != Model::Asynchronous || self.world.network().lateness().is_some();
        let armed = || self.world.timeout_changes().map(|change| change.range_us.1);
        let setting =
            scenario.protocol.settings.iter().find(|setting| clause.starts_with(&format!("{} is", setting.name)));
        Some(match clause {
            _ if says("early or late") && are_timers_exact => false,
            // Electing a leader and committing its first command take up to five round trips.
            _ if says("timeouts are too short") => {
                self.round_trips_us().into_iter().any(|round_trip_us| armed().any(|us| us < 5 * round_trip_us))
            }
            _ if says("vary too little") => self.round_trips_us().into_iter().any(|round_trip_us| {
                self.world.timeout_changes().all(|change| change.range_us.1 - change.range_us.0 < round_trip_us)
            }),
            _ if says("a round trip takes") => self.round_trips_us().into_iter().any(|us| is_within(us, us)),
            _ if setting.is_some() => match setting?.default_value() {
                SettingValue::Range(min_ms, max_ms) => range_us(clause) == (min_ms * 1000, max_ms * 1000),
                value => value == SettingValue::Integer(range_us(clause).0 / 1000),
            },
            // By default, FloodSet tolerates the crash of all nodes but one, and needs a round for each node.
            _ if says("the end of an epoch") => {
                says(["three rounds", "four rounds", "five rounds"][usize::from(scenario.nodes) - 3])
            }
            _ if says("the timeout is") => armed().any(|us| us == range_us(clause).1),
            _ if says("stopped growing") => {
                armed().max() >= armed().min().map(|shortest_us| 64 * shortest_us)
                    && scenario.settings.iter().any(|(name, _)| *name == "growing_timeouts")
            }
            _ if says("has grown to") => {
                armed().any(|us| us == range_us(clause).1) && armed().min() < Some(range_us(clause).1)
            }
            _ if says("grew earlier") || says("replaced late") => {
                armed().min() < armed().max() && self.leader().is_none()
            }
            _ if says("commit comes at") || says("resume at") => {
                self.commits.first().is_some_and(|at| at.abs_diff(range_us(clause).0) <= 50_000)
            }
            _ if says("still commit") || says("hardly any command") => !self.commits.is_empty(),
            _ if clause.ends_with(" each") => {
                let later =
                    self.later.clients().history().iter().filter(|operation| operation.invoked.0 > self.world.now());
                let mut latencies: Vec<u64> =
                    later.filter_map(|operation| Some(operation.answered?.0 - operation.invoked.0)).collect();
                latencies.sort_unstable();
                let quartiles = [1, 3].map(|quarters| latencies.get(latencies.len() * quarters / 4));
                matches!(quartiles, [Some(&lower), Some(&upper)] if is_within(lower, upper) && upper <= 4 * lower)
            }
            _ => return None,
        })
    }

    /// Returns the median round trip between each pair of nodes, from the messages that arrive in the next minutes.
    fn round_trips_us(&self) -> Vec<u64> {
        let trace = self.later.trace();
        let time = |event: u32| trace.events[event as usize].at;
        let window = self.world.now() + 1..self.world.now() + MAX_SILENCE_US;
        let median = |from: NodeId, to: NodeId| {
            let on_link = trace.messages.iter().filter(|message| message.from == from && message.to == to);
            let arrived = on_link
                .filter(|message| message.status == MessageStatus::Arrived && window.contains(&time(message.ended)));
            let mut delays: Vec<u64> = arrived.map(|message| time(message.ended) - time(message.sent)).collect();
            delays.sort_unstable();
            delays.get(delays.len() / 2).copied()
        };
        let up = self.world.up();
        let pairs =
            up.iter().flat_map(|one| up.iter().filter(move |other| one < *other).map(move |other| (one, other)));
        pairs.filter_map(|(one, other)| Some(median(one, other)? + median(other, one)?)).collect()
    }

    fn leader(&self) -> Option<&LeadershipInterval> {
        self.world
            .leaderships()
            .iter()
            .rev()
            .find(|leadership| leadership.to.is_none() && !self.world.paused(leadership.node))
    }

    /// Checks a clause about leaders, elections or the logs.
    fn leadership(&self, clause: &str) -> Option<bool> {
        let says = |phrase| clause.contains(phrase);
        let world = self.world;
        let nodes = nodes_in(clause);
        let elected = || world.leaderships().iter().filter(|leadership| leadership.from > self.since);
        let deposed = elected().filter(|leadership| leadership.to.is_some()).count() as u64;
        let new_epochs = max_epoch(world).saturating_sub(self.epoch_since);
        Some(match clause {
            _ if says("stays the") || says("still acts as") => {
                let until = self.commits.get(SAMPLE_COMMITS / 2).copied().unwrap_or(2 * world.now());
                self.later.leaderships().iter().any(|leadership| {
                    leadership.node == nodes[0]
                        && leadership.from <= world.now()
                        && leadership.to.is_none_or(|to| to > until)
                })
            }
            _ if says("still leads without a quorum") => {
                world.leadership(nodes[0]).is_some()
                    && world
                        .network()
                        .neighbors(nodes[0], world.up().iter().filter(|node| !world.paused(*node)).collect())
                        .len()
                        < world.quorum()
            }
            _ if says("commits nothing") || says("no command reaches") => self.commits.is_empty(),
            _ if says("has taken office") => elected().count() == 0,
            _ if says("has begun") => new_epochs == 0,
            _ if says("hardly any") || says("most candidates") => deposed > 0 && new_epochs > 10 * deposed,
            _ if says("has produced") => new_epochs > 0 && elected().count() == 0,
            _ if says("after another") => deposed > 1,
            _ if says("has lost office") => deposed > 0,
            _ if says("there is no") => self.leader().is_none(),
            _ if says("step down") => {
                world.leaderships().last().is_some_and(|last| last.node == nodes[1] && last.epoch < max_epoch(world))
            }
            _ if says("rejections") => {
                let kinds = world.scenario().protocol.message_kinds();
                let recent = self.later.trace().messages.iter().filter(|message| message.sent >= world.events());
                let replies: Vec<_> = recent
                    .filter(|message| {
                        kinds[usize::from(message.kind)].reply && message.status == MessageStatus::Arrived
                    })
                    .collect();
                5 * replies.iter().filter(|reply| reply.positive).count() < replies.len()
            }
            _ if says("logs still agree") => {
                let log = |node| world.application(node).delivered.iter().map(|delivery| delivery.command);
                world.up().iter().all(|one| {
                    world.up().iter().all(|other| log(one).zip(log(other)).all(|(left, right)| left == right))
                })
            }
            _ => return None,
        })
    }
}
