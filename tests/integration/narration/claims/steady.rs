//! Tests that the headline gives one explanation for a stall, and keeps it for as long as the cause lasts. Only its
//! observations and measured figures may change.

use crate::claims::known_cases::{assert_says, cached_view, view};
use consensus_engine::session::Session;
use consensus_narration::headline::{Headline, Try};
use consensus_presentation::player::Player;
use consensus_presentation::view::{ViewCache, ViewOptions};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::account::{Observation, Sentence};
use consensus_simulation::diagnosis::Cause;
use consensus_simulation::diagnosis::stall::Progress;
use consensus_simulation::scenario::{Action, Model, Scenario, Verb};
use consensus_views::setup;
use std::collections::BTreeSet;
use test_support::cases::cases;
use test_support::effort::TestEffort;
use test_support::visitor::{self, Moment};

/// The time for which a visitor watches after the last change, µs.
const WATCH_US: u64 = 8_000_000;
/// The time without progress after which the headline must have settled on a cause, µs.
const SETTLED_US: u64 = 4_000_000;

/// Returns the faults and the rules of a status.
fn text(headline: &Headline) -> String {
    let lasting = headline.status.iter().filter(|(said, _)| matches!(said, Sentence::Fault(_) | Sentence::Rule(_)));
    Vec::from_iter(lasting.map(|(_, text)| text.as_str())).join(" ")
}

/// The headline at one moment of a run in which the visitor does nothing.
struct Sample {
    /// The time since the last fault, the last new delivery and the first request that still waits, µs.
    waited: u64,
    /// The time of the last fault, µs.
    fault_at: u64,
    /// The time of the last new delivery, µs.
    progress_at: u64,
    root_cause: Option<Cause>,
    /// Whether the status says that nothing happens, or why.
    reports_standstill: bool,
    text: String,
    description: String,
}

impl Sample {
    fn of(moment: &Moment<'_>) -> Sample {
        let Moment { world, witness, view, .. } = *moment;
        let is_log = world.scenario().protocol.problem == Problem::Replication;
        let mut seen = BTreeSet::new();
        let commands = witness.deliveries.iter().filter(|delivery| !delivery.command.is_noop());
        let new_deliveries = commands.filter(|delivery| seen.insert(delivery.command) || !is_log);
        let progress_at = new_deliveries.last().map_or(0, |delivery| delivery.at);
        let pending = world.clients().history().iter().find(|operation| operation.answered.is_none());
        // Further rounds of coin tosses are no stall.
        let is_over = view.headline.broken.is_some()
            || world.scenario().protocol.problem == Problem::Consensus
                && (!witness.deliveries.is_empty() || world.scenario().protocol.model().randomised);
        let asked_at = pending.filter(|_| !is_over).map_or(world.now(), |operation| operation.invoked.0);
        let headline = &view.headline;
        let byzantine_since = if world.byzantine_nodes().is_empty() { 0 } else { world.byzantine_config().from_us };
        let fault_at = world.stable_since().max(byzantine_since);
        Sample {
            progress_at,
            reports_standstill: headline.stall.is_some()
                || world.scenario().protocol.problem == Problem::Broadcast
                || headline.sentences().any(|said| matches!(said, Sentence::Observation(Observation::NoCommit(_)))),
            root_cause: headline
                .stall
                .as_ref()
                .filter(|stall| stall.progress != Progress::Unknown)
                .map(|stall| stall.diagnosis.cause),
            waited: world.now().saturating_sub(progress_at.max(asked_at).max(fault_at)),
            fault_at,
            text: headline.text(),
            description: moment.describe(),
        }
    }
}

/// Returns whether the cause of `sample` has been shown before, and was then replaced, within the same stall.
fn has_returned(earlier: &[Sample], sample: &Sample) -> bool {
    let is_same_stall = |other: &&Sample| (other.fault_at, other.progress_at) == (sample.fault_at, sample.progress_at);
    let has_cause = |other: &Sample| other.root_cause == sample.root_cause;
    let mut before_cause = earlier.iter().rev().take_while(is_same_stall).skip_while(|other| has_cause(other));
    sample.root_cause.is_some() && before_cause.any(has_cause)
}

/// Describes the first sample in which the explanation changes without reason, or reports progress during a long stall.
fn unsteadiness(samples: &[Sample]) -> Option<String> {
    samples.windows(2).enumerate().find_map(|(index, pair)| {
        let [before, after] = pair else { return None };
        if before.fault_at != after.fault_at {
            return None;
        }
        let is_settled = before.waited >= SETTLED_US && after.waited >= SETTLED_US;
        let fault = if is_settled && !after.reports_standstill {
            "a long stall is not mentioned"
        } else if has_returned(&samples[..=index], after) {
            "a cause returns without any progress or fault in between"
        } else if is_settled && before.root_cause != after.root_cause {
            "the cause of a long stall changes"
        } else {
            return None;
        };
        Some(format!("{fault}:\n    {}\n    {}\n    {}", before.text, after.text, after.description))
    })
}

#[test]
fn a_stall_keeps_its_text_while_the_visitor_does_nothing() {
    let (mut wrong, mut stalled) = (Vec::new(), BTreeSet::new());
    for case in cases(TestEffort::new(64, 240).overridden_by("VISITORS").seeds_from("FIRST_VISITOR", 0)) {
        let mut samples = Vec::new();
        visitor::visit_and_wait(case, WATCH_US, |moment| {
            samples.push(Sample::of(moment));
            if samples.last().is_some_and(|sample| sample.waited >= SETTLED_US) {
                stalled.insert(moment.world.scenario().protocol.id);
            }
        });
        wrong.extend(unsteadiness(&samples));
    }
    assert!(wrong.is_empty(), "{} visits:\n{}", wrong.len(), wrong.join("\n"));
    assert!(stalled.len() >= 9, "only {stalled:?} have stalled");
}

/// Returns the page's run of a protocol in a network without late messages, after it has made some progress.
fn running(protocol: &str, model: Model) -> Session {
    let mut scenario = setup::run_of(registry::find(protocol).unwrap(), model, 5, 113);
    setup::set_late_messages(&mut scenario, None);
    let mut session = Session::try_new(scenario).unwrap();
    session.advance(setup::OPENING_US);
    session
}

/// Runs for `us` microseconds, and returns the successive texts of the headline.
fn texts_during(session: &mut Session, us: u64) -> Vec<String> {
    let until = session.world().now() + us;
    let mut cache = ViewCache::default();
    let mut texts = vec![text(&cached_view(session, &mut cache).headline)];
    while session.next_at().is_some_and(|at| at <= until) && session.step() {
        texts.push(text(&cached_view(session, &mut cache).headline));
    }
    // A visitor who opens a link to this moment has no cache.
    texts.push(text(&view(session).headline));
    texts.dedup();
    texts
}

/// Asserts that the title stays for `us` microseconds, once the messages from before the fault have arrived.
fn assert_steady(session: &mut Session, us: u64, title: &str) {
    session.advance(session.world().now() + 100_000);
    let texts = texts_during(session, us);
    let is_steady = texts.len() == 1 && texts.iter().all(|text| text.contains(title));
    assert!(is_steady, "{}: {texts:#?}", session.scenario().protocol.id);
}

#[test]
fn an_unstable_network_has_one_explanation() {
    for protocol in ["raft", "multi-paxos", "zab", "vr", "pbft", "ben-or-log", "sequencer", "lamport", "causal"] {
        let mut session = running(protocol, Model::PartiallySynchronous);
        assert!(session.perform(setup::destabilize(session.world()).unwrap()));
        assert_steady(&mut session, 5_000_000, "The network is unstable");
    }
}

#[test]
fn no_heading_reports_progress_under_an_adversary() {
    for protocol in ["raft", "multi-paxos", "zab", "vr", "pbft", "ben-or-log", "sequencer", "lamport", "fifo"] {
        let mut session = running(protocol, Model::Asynchronous);
        assert!(session.perform(Verb::StartAdversary));
        assert_steady(&mut session, 3_000_000, "An adversary");
    }
}

#[test]
fn a_crashed_primary_of_the_next_view_is_the_cause() {
    let mut session = running("vr", Model::Synchronous);
    let cut_off = Verb::Partition { groups: vec![NodeSet::of(NodeId(3))] };
    for verb in [Verb::Crash { node: NodeId(0) }, Verb::Crash { node: NodeId(1) }, cut_off] {
        assert!(session.perform(verb));
    }
    session.advance(4_000_000);
    assert!(session.perform(Verb::Heal));
    let texts = texts_during(&mut session, 100_000);
    let cause = "n1 cannot lead now, and n2 is next, in view 2.";
    assert!(texts.len() == 1 && texts[0].contains(cause), "{texts:#?}");
    assert!(session.report().stalled.is_none(), "the run recovers by itself");
    session.advance(8_000_000);
    assert_says(&mut session, &["n2 leads"], &[cause]);
}

#[test]
fn short_timeouts_have_one_explanation_and_one_remedy() {
    let mut scenario = running("zab", Model::PartiallySynchronous).scenario().clone();
    (scenario.network.min_us, scenario.network.delta_us) = (700_000, 900_000);
    let mut session = Session::try_new(scenario).unwrap();
    session.advance(4_000_000);
    assert_says(&mut session, &["In a copy with longer timeouts, progress resumed."], &[]);
    let remedy = view(&mut session).headline.suggestions.first().cloned().unwrap();
    let Try::Replay(replay) = remedy.what else { panic!("{remedy:?}") };
    let mut repaired = Session::try_new(Scenario::clone(&replay)).unwrap();
    repaired.advance(60_000_000);
    assert!(repaired.world().max_delivered_index() > 0, "{:?}", repaired.scenario().settings);
}

/// Returns a run of Raft in which one follower hears the old leader, and reaches two nodes that do not.
pub(super) fn rejected_pre_vote() -> Scenario {
    let file = include_str!("../../simulation/testdata/verdicts/bridge-rejects.json");
    Scenario { title: String::new(), ..Scenario::try_from_json(file).unwrap() }
}

#[test]
fn the_page_and_the_report_name_a_rejected_pre_vote() {
    let mut session = Session::try_new(rejected_pre_vote()).unwrap();
    session.advance(2_000_000);
    let texts = texts_during(&mut session, 13_000_000);
    let cause = "The old leader n3 is still heard by n0, and the others are no quorum.";
    assert!(texts.len() == 1 && texts[0].contains(cause), "{texts:#?}");
    let why = session.report().stalled.unwrap().why;
    assert!(why.contains(&texts[0]) && why.ends_with("with the network healed, progress resumed."), "{why}");
}

fn player(session: Session) -> Player {
    Player::new(session, ViewOptions { columns: 12, details: None, top: 0, perspective: None }, || 0.0)
}

#[test]
fn no_narrated_election_replaces_the_explanation() {
    let mut player = player(running("raft", Model::PartiallySynchronous));
    let unstable = setup::destabilize(player.session().world()).unwrap();
    player.play();
    assert!(player.act(Action::Step(unstable)));
    let leader = player.session().world().leaderships().last().unwrap().node;
    assert!(player.act(Action::Step(Verb::Crash { node: leader })));
    for frame in 0..600 {
        assert!(player.view().headline.text().contains("The network is unstable."), "frame {frame}");
        player.advance(f64::from(frame) * 16.0);
    }
}
