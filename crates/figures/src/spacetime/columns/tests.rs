//! Property tests of the space–time diagram with one column per round of messages. On random runs of every protocol, an
//! excerpt must include the causes of everything that it shows, and keep events in causal order.

use super::exchange::{End, NoteKind};
use super::plan::StepKind;
use super::{Exchange, Plan, Source};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::transcript::Transcript;
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Problem, Purpose};
use consensus_simulation::simulation::{EventKind, MessageStatus, Random};
use consensus_views::text::SMALL;
use test_support::cases::{CYCLE, Case, cases};

const RUNS_PER_PROTOCOL: u64 = 20;
const EVENTS_PER_RUN: u32 = 900;

/// For each of many random runs, lays out an excerpt of three random messages and their causes. Calls `check` with the
/// run's data, the layout, and a description of the case for failure messages.
fn for_random_excerpts(mut check: impl FnMut(&Source<'_>, &Plan, &str)) {
    for Case { protocol, seed, .. } in cases(0..RUNS_PER_PROTOCOL * CYCLE) {
        let session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        let mut transcript = Transcript::new(&session, 0);
        let mut milestones = Milestones::default();
        transcript.read(EVENTS_PER_RUN);
        milestones.read(transcript.world());
        let source = Source::of(transcript.world(), &transcript, &milestones, transcript.events());
        let candidates: Vec<_> = source.messages.iter().filter(|message| !message.heartbeat).collect();
        let mut random = Random::stream(seed, 51);
        let chosen: Vec<u32> =
            candidates.iter().take(3).map(|_| candidates[random.below(candidates.len() as u64) as usize].id).collect();
        let plan = Plan::of(Exchange::of(&source, &chosen, 0..0, |_| true), SMALL, true);
        check(&source, &plan, &format!("{} with seed {seed}", protocol.id));
    }
}

#[test]
fn an_excerpt_has_whole_rounds_and_the_request_of_each_reply() {
    let mut replies = 0;
    for_random_excerpts(|source, plan, case| {
        let is_drawn = |id: u32| plan.exchange.messages.contains(&id);
        for message in source.messages.iter().filter(|message| is_drawn(message.id)) {
            let request = message.answers.filter(|(id, _)| source.index_of(*id).is_some());
            assert!(request.is_none_or(|(id, _)| is_drawn(id)), "{case}: {message:?}");
            replies += usize::from(request.is_some());
            for other in source.messages.iter().filter(|other| !other.heartbeat && !is_drawn(other.id)) {
                let is_sibling = other.handler == message.handler
                    && (other.record.kind, &other.traced.fields) == (message.record.kind, &message.traced.fields)
                    && other.record.to != message.record.to;
                let answers = other.answers.is_some_and(|(id, _)| id == message.id);
                let is_reply_in_flight = other.kind.reply && other.record.status == MessageStatus::InFlight;
                assert!(is_reply_in_flight || !is_sibling && !answers, "{case}: {other:?} belongs to {message:?}");
            }
        }
        for arrow in plan.exchange.arrows.iter().filter(|arrow| arrow.end == End::InFlight) {
            let record = source.world.trace().messages[arrow.id.unwrap() as usize];
            assert_eq!(record.status, MessageStatus::InFlight, "{case}");
        }
    });
    assert!(replies > 500, "{replies}");
}

#[test]
fn quorum_counts_and_results_follow_from_drawn_messages() {
    let (mut quorums, mut results) = (0, 0);
    for_random_excerpts(|source, plan, case| {
        let trace = source.world.trace();
        let exchange = &plan.exchange;
        for note in &exchange.notes {
            let arrived = |arrow: &&super::exchange::Arrow| arrow.arrival().is_some_and(|event| event <= note.event);
            let received = exchange.arrows.iter().filter(|arrow| arrow.to == note.lane).filter(arrived);
            let trigger = trace.events[trace.trigger(note.event) as usize];
            if matches!(note.kind, NoteKind::Quorum | NoteKind::TooFew) {
                let senders: std::collections::BTreeSet<_> = received.map(|arrow| arrow.from).collect();
                let counted: usize = note.words.split(' ').find_map(|word| word.parse().ok()).unwrap();
                assert!(counted <= senders.len() + 1, "{case}: {note:?}");
                quorums += 1;
            } else if note.kind == NoteKind::Result && trigger.kind == EventKind::Arrive && trigger.peer != trigger.node
            {
                assert!(exchange.messages.contains(&trigger.data), "{case}: {note:?}");
                results += 1;
            }
        }
    });
    assert!(quorums > 200 && results > 200, "{quorums} quorums, {results} results");
}

#[test]
fn a_rejection_is_drawn_with_the_competing_ballot() {
    let mut rejections = 0;
    for_random_excerpts(|source, plan, case| {
        let drawn = || source.messages.iter().filter(|message| plan.exchange.messages.contains(&message.id));
        let is_single_decree = source.world.scenario().protocol.problem == Problem::Consensus;
        for rejection in
            drawn().filter(|message| is_single_decree && message.kind.reply && message.purpose == Purpose::Refuse)
        {
            let promised = rejection.traced.field("maxBal").unwrap();
            let mut rivals = drawn().filter(|other| other.traced.field("bal") == Some(promised));
            assert!(rivals.any(|rival| rival.handler < rejection.handler), "{case}: {rejection:?}");
            rejections += 1;
        }
    });
    assert!(rejections > 5, "{rejections}");
}

#[test]
fn each_line_keeps_its_order_and_each_arrow_points_to_the_right() {
    for_random_excerpts(|_, plan, case| {
        let position = |step: usize| (plan.steps[step].column, plan.steps[step].x);
        for (index, step) in plan.steps.iter().enumerate() {
            let earlier = plan.steps[..index].iter().rposition(|other| other.lane == step.lane);
            let keeps_order =
                |earlier: usize| position(earlier) <= position(index) && plan.steps[earlier].event <= step.event;
            assert!(earlier.is_none_or(keeps_order), "{case}: {step:?}");
            match &step.kind {
                StepKind::Receive(arrow) => {
                    assert!(position(plan.send_steps[*arrow]) < position(index), "{case}: {step:?}")
                }
                StepKind::Send(arrows) => {
                    let name = plan.exchange.arrows[arrows[0]].name;
                    assert!(
                        plan.columns[step.column].name.split(" / ").any(|heading| heading == name),
                        "{case}: {step:?}"
                    );
                }
                StepKind::Note(_) => {}
            }
        }
    });
}
