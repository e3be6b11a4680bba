//! Scripts the first moments of the page's runs, for protocols whose point random delays would rarely show.
//!
//! A *prelude* consists of proposals and fixed delays. The delays stay within Δ, so it is no fault in any network
//! model. The workload's clients begin after it.

use super::networks::{LateMessages, faults, insert_step, set_late_messages, steps_with_times};
use crate::protocols::facts::state_of;
use crate::state::origin::is_authored;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_protocols::protocols::ben_or_log::BenOrLog;
use consensus_simulation::scenario::{FixedDelay, Links, Network, Recording, Scenario, Scheduler, Step, Verb};
use consensus_simulation::simulation::World;

const MS: u64 = 1000;
/// The delay of a message that overtakes, that of most messages, and that of one that is overtaken, µs.
const FAST_US: u64 = 12 * MS;
const USUAL_US: u64 = 30 * MS;
const SLOW_US: u64 = 36 * MS;
/// The time within which a node has written a message to its disk and has sent it, µs.
const SENDING_US: u64 = 2 * MS;
/// The time by which every prelude has ended, µs.
const END_US: u64 = 300 * MS;
/// The two messages of a broadcast's prelude of which one causes the other.
pub(crate) const QUESTION: &str = "2+2?";
pub(crate) const REPLY: &str = "4";
/// The values that preludes propose, each at a whole millisecond after the start.
const VALUES: [&str; 6] = ["1st", "2nd", QUESTION, REPLY, "red", "blue"];

/// Gives a run its protocol's prelude, if there is one, and links on which messages can overtake each other.
pub(super) fn with_prelude(mut scenario: Scenario) -> Scenario {
    if takes_prelude(&scenario) {
        scenario.network.links = Links::AnyOrder;
    }
    with_prelude_on_own_links(scenario)
}

/// Works like [`with_prelude`], but keeps the scenario's links.
pub(super) fn with_prelude_on_own_links(mut scenario: Scenario) -> Scenario {
    if !takes_prelude(&scenario) {
        return scenario;
    }
    // Playback starts earlier than in other runs, so the unstable period does too.
    if let Some(late) = LateMessages::of(&scenario) {
        set_late_messages(&mut scenario, Some(LateMessages { from_us: late.from_us.min(END_US), ..late }));
    }
    add_steps(&mut scenario);
    scenario.opens_at_us = Some(0);
    scenario
}

/// Returns whether the protocol has a prelude, and the run has no faults that would take its place.
fn takes_prelude(scenario: &Scenario) -> bool {
    let protocol = scenario.protocol;
    let tosses_coins = protocol.problem == Problem::Replication && protocol.model().randomised;
    (protocol.problem == Problem::Broadcast || tosses_coins)
        && scenario.network.scheduler == Scheduler::Random
        && !is_authored(scenario)
        && faults(&scenario.script).is_empty()
}

/// Adds the steps of the protocol's prelude to the script.
pub(super) fn add_steps(scenario: &mut Scenario) {
    if scenario.protocol.problem == Problem::Broadcast { add_conversation(scenario) } else { add_split_vote(scenario) }
}

/// Adds three pairs of messages, which tell the orders apart. FIFO order settles the first pair, causal order the
/// second one too, and only total order the third.
fn add_conversation(scenario: &mut Scenario) {
    let [asker, replier, listener] = [0, 1, 2].map(|id| NodeId(id.min(scenario.nodes - 1)));
    fix_delay(scenario, 0, None, None, USUAL_US);

    broadcast(scenario, 5 * MS, asker, "1st", &[(listener, SLOW_US)]);
    broadcast(scenario, 13 * MS, asker, "2nd", &[(listener, FAST_US)]);

    let asked_at = 70 * MS;
    broadcast(scenario, asked_at, asker, QUESTION, &[(replier, FAST_US), (listener, SLOW_US)]);
    // The reply must follow the question's delivery, whose time depends on the protocol.
    let heard_at = first_time(scenario, |world| world.application(replier).position >= 3).unwrap_or(asked_at);
    let replied_at = (heard_at + SENDING_US).next_multiple_of(MS);
    broadcast(scenario, replied_at, replier, REPLY, &[(listener, FAST_US)]);

    let concurrent_at = replied_at + 50 * MS;
    broadcast(scenario, concurrent_at, replier, "red", &[]);
    broadcast(scenario, concurrent_at, listener, "blue", &[]);
    fix_delay(scenario, concurrent_at + USUAL_US + SENDING_US, None, None, 0);
}

/// Adds an epoch of the randomised log that needs a coin. The last node's batch reaches the others too late, so they
/// vote against it. Its own vote arrives early, so that no node sees a majority.
fn add_split_vote(scenario: &mut Scenario) {
    // Two steps of the other nodes take less time than one slow message.
    const GATHERING_US: u64 = 16 * MS;
    let last = NodeId(scenario.nodes - 1);
    fix_delay(scenario, 0, None, None, GATHERING_US);
    fix_delay(scenario, 0, Some(last), None, SLOW_US);
    broadcast(scenario, 5 * MS, NodeId(0), "red", &[]);
    broadcast(scenario, 3 * MS + GATHERING_US, last, "blue", &[]);

    let has_voted = |world: &World| {
        state_of::<BenOrLog>(world, last).and_then(BenOrLog::last_step).is_some_and(|step| step.round() > 0)
    };
    // The vote leaves only after its disk write.
    let voted_at = first_time(scenario, has_voted).unwrap_or(GATHERING_US * 2) + 1;
    fix_delay(scenario, voted_at, None, None, USUAL_US);
    fix_delay(scenario, voted_at, Some(last), None, GATHERING_US / 2);
    fix_delay(scenario, voted_at + SENDING_US, Some(last), None, 0);
    fix_delay(scenario, voted_at + 4 * USUAL_US, None, None, 0);
}

/// Lets `sender` propose `value`. Its messages to the receivers in `delays` take the given times, µs.
fn broadcast(scenario: &mut Scenario, at_us: u64, sender: NodeId, value: &str, delays: &[(NodeId, u64)]) {
    debug_assert!(is_own_proposal(at_us, value));
    for &(receiver, delay_us) in delays {
        fix_delay(scenario, at_us, Some(sender), Some(receiver), delay_us);
        fix_delay(scenario, at_us + SENDING_US, Some(sender), Some(receiver), 0);
    }
    insert_step(scenario, at_us, Verb::Propose { node: sender, value: value.to_owned() });
}

fn fix_delay(scenario: &mut Scenario, at_us: u64, from: Option<NodeId>, to: Option<NodeId>, us: u64) {
    insert_step(scenario, at_us, Verb::FixDelay(FixedDelay { from, to, us }));
}

/// Returns the first time at which `holds` is true, µs, unless that is too late for a prelude.
fn first_time(scenario: &Scenario, holds: impl Fn(&World) -> bool) -> Option<u64> {
    let mut world = Session::initial_world(Recording::new(scenario.clone())).ok()?;
    while world.step() && world.now() < END_US * 2 / 3 {
        if holds(&world) {
            return Some(world.now());
        }
    }
    None
}

/// Returns the time of the prelude's last step, µs, if the scenario has a prelude.
fn end_of(scenario: &Scenario) -> Option<u64> {
    if is_authored(scenario) {
        return None;
    }
    let fixed_delays = steps_with_times(&scenario.script).filter(|(_, step)| matches!(step.verb, Verb::FixDelay(_)));
    fixed_delays.map(|(at_us, _)| at_us).last()
}

pub(super) fn has_prelude(scenario: &Scenario) -> bool {
    end_of(scenario).is_some()
}

/// Returns whether a step of the scenario's script, which is due at `at_us`, belongs to its prelude.
pub(super) fn is_in_prelude(scenario: &Scenario, at_us: u64, verb: &Verb) -> bool {
    let proposes = matches!(verb, Verb::Propose { value, .. } if is_own_proposal(at_us, value));
    let may_belong = at_us <= END_US && (matches!(verb, Verb::FixDelay(_)) || proposes);
    may_belong && end_of(scenario).is_some_and(|end_us| at_us <= end_us)
}

/// Tells a prelude's proposals from a visitor's, who can send the same values. A
/// [`FaultSchedule`](consensus_simulation::replay::FaultSchedule) never puts a visitor's step at a whole
/// millisecond after the start.
fn is_own_proposal(at_us: u64, value: &str) -> bool {
    at_us > 0 && at_us.is_multiple_of(MS) && VALUES.contains(&value)
}

/// Returns the script without the steps of the prelude.
pub(super) fn other_steps(scenario: &Scenario) -> Vec<Step> {
    let others =
        steps_with_times(&scenario.script).filter(|(at_us, step)| !is_in_prelude(scenario, *at_us, &step.verb));
    others.map(|(_, step)| step.clone()).collect()
}

/// Returns the network for a run of another protocol: the scenario's own, without the links that its prelude needs.
pub(super) fn network_without_prelude(scenario: &Scenario) -> Network {
    let network = scenario.network;
    // In-order links cannot duplicate messages.
    let restores_links = has_prelude(scenario) && network.duplication_ppm == 0;
    if restores_links { Network { links: Links::InOrder, ..network } } else { network }
}
