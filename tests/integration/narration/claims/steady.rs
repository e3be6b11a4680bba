//! Tests that the headline gives one explanation for a stall, and keeps it for as long as the cause lasts. Only what it
//! has observed may change, and only a few times.

use crate::claims::known_cases::{assert_says, view};
use consensus_engine::session::Session;
use consensus_narration::headline::{Headline, Try};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::diagnosis::stall::RootCause;
use consensus_simulation::scenario::{Action, Model, Scenario, Verb};
use consensus_views::claims::{BroadcastClaim, Claim, LogClaim, OrderClaim};
use consensus_views::setup;
use consensus_views::setup::restart::with_longer_timeouts;
use std::collections::BTreeSet;
use test_support::cases::cases;
use test_support::effort::TestEffort;
use test_support::visitor::{self, Moment};

/// The time for which a visitor watches after the last change, µs.
const WATCH_US: u64 = 8_000_000;
/// The time without progress after which the headline must have settled on a cause, µs.
const SETTLED_US: u64 = 4_000_000;

/// How often the observations may change during one stall: elections fail, leaders lose office, and timeouts grow.
const MAX_UPDATES: usize = 5;

fn text(headline: &Headline) -> String {
    format!("{} {} {}", headline.title, headline.lead.0, headline.lead.1)
}

fn reports_progress(claim: &Claim) -> bool {
    use LogClaim::{Committed, Leads, LeadsNow, LeadsWithout, Opening, StillLeads};
    matches!(
        claim,
        Claim::Log(Opening(_) | Committed(_) | Leads(_) | LeadsNow(_) | StillLeads(_) | LeadsWithout { .. })
            | Claim::Broadcast(BroadcastClaim::Opening(_) | BroadcastClaim::Delivered { .. })
            | Claim::Order(OrderClaim::Skipped(_))
    )
}

/// The headline at one moment of a run in which the visitor does nothing.
struct Sample {
    /// The time since the last fault, the last new delivery and the first request that still waits, µs.
    waited: u64,
    /// The time of the last fault, µs.
    fault_at: u64,
    /// The time of the last new delivery, µs.
    progress_at: u64,
    root_cause: Option<RootCause>,
    /// Whether the title reports progress.
    has_progress_title: bool,
    /// The title and the cause.
    gist: String,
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
        let summary = moment.summary();
        let byzantine_since = if world.byzantine_nodes().is_empty() { 0 } else { world.byzantine_config().from_us };
        let fault_at = world.stable_since().max(byzantine_since);
        Sample {
            progress_at,
            has_progress_title: summary.title.iter().any(reports_progress),
            root_cause: summary.stall.as_ref().map(|stall| stall.cause.clone()),
            waited: world.now().saturating_sub(progress_at.max(asked_at).max(fault_at)),
            fault_at,
            gist: format!("{} {}", view.headline.title, view.headline.lead.0),
            text: text(&view.headline),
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

/// Returns whether one stall has too many successive texts. Each new value of a growing timeout may add one.
fn changes_too_often(texts: &[String]) -> bool {
    let grown: BTreeSet<&str> =
        texts.iter().filter_map(|text| text.split_once("has grown to")?.1.split(". ").next()).collect();
    texts.len() > 1 + MAX_UPDATES + grown.len()
}

/// Describes the first sample in which the explanation changes without reason, or reports progress during a long stall.
fn unsteadiness(samples: &[Sample]) -> Option<String> {
    samples.windows(2).enumerate().find_map(|(index, pair)| {
        let [before, after] = pair else { return None };
        if before.fault_at != after.fault_at {
            return None;
        }
        let same_stall = samples[..=index + 1].iter().filter(|other| {
            other.root_cause.is_some() && (other.fault_at, other.progress_at) == (after.fault_at, after.progress_at)
        });
        let mut texts: Vec<String> = same_stall.map(|other| other.text.clone()).collect();
        texts.dedup();
        let is_settled = before.waited >= SETTLED_US && after.waited >= SETTLED_US;
        let fault = if is_settled && after.has_progress_title {
            "the title of a long stall reports progress"
        } else if before.root_cause.is_some() && before.root_cause == after.root_cause && before.gist != after.gist {
            "the text changes although the cause stays"
        } else if changes_too_often(&texts) {
            "the observations keep changing"
        } else if has_returned(&samples[..=index], after) {
            "a cause returns without any progress or fault in between"
        } else if is_settled && before.gist != after.gist {
            "the text of a long stall changes"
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
    let mut texts = vec![text(&view(session).headline)];
    while session.next_at().is_some_and(|at| at <= until) && session.step() {
        texts.push(text(&view(session).headline));
    }
    texts.dedup();
    texts
}

/// Asserts that the title stays for `us` microseconds, once the messages from before the fault have arrived.
fn assert_steady(session: &mut Session, us: u64, title: &str) {
    session.advance(session.world().now() + 100_000);
    let texts = texts_during(session, us);
    let is_steady = !changes_too_often(&texts) && texts.iter().all(|text| text.starts_with(title));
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
    let cause = "n1, the primary of view 1, has crashed.";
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
    let texts = texts_during(&mut session, 3_000_000);
    assert!(texts.len() == 1 && texts[0].contains("Timeouts are too short"), "{texts:#?}");
    let remedy = view(&mut session).headline.suggestion.clone().unwrap();
    let Try::RestartWith(setting) = remedy.what else { panic!("{remedy:?}") };
    let mut repaired = Session::try_new(with_longer_timeouts(session.scenario(), setting)).unwrap();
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
    let cause = "n0 still hears the old leader n3, so it rejects the pre-votes of n1 and n2.";
    assert!(texts.len() == 1 && texts[0].contains(cause) && texts[0].contains("“Check quorum”"), "{texts:#?}");
    let why = session.report().stalled.unwrap().why;
    // A button offers the repair, so only the report names it.
    let explanation = why.strip_suffix(" Healing the network would end the stall.").expect(&why);
    assert!(texts[0].ends_with(&explanation.replace("check_quorum", "“Check quorum”")), "{why}");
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
    let explanation = player.view().headline.title.clone();
    let leader = player.session().world().leaderships().last().unwrap().node;
    assert!(player.act(Action::Step(Verb::Crash { node: leader })));
    for frame in 0..600 {
        assert_eq!(player.view().headline.title, explanation, "frame {frame}");
        player.advance(f64::from(frame) * 16.0);
    }
}

#[test]
fn a_restarted_node_is_not_called_crashed() {
    let mut player = player(running("raft", Model::Synchronous));
    let node = player.session().world().leaderships().last().unwrap().node;
    assert!(player.act(Action::Step(Verb::Propose { node, value: "x".to_owned() })));
    for (verb, state) in [(Verb::Crash { node }, "crashed"), (Verb::Restart { node, disk_lost: false }, "restarted")] {
        assert!(player.act(Action::Step(verb)));
        // Choosing a speed ends the narration of the crash.
        player.set_speed(3);
        assert_eq!(player.view().headline.title, format!("{node} has {state}, and you have no reply."));
    }
}
