//! Tests that the figure, the headline, the timeline and the report tell the same about leaders, outages and causes.

use crate::claims::Checked;
use consensus_engine::session::Session;
use consensus_figures::figure::storyboard::{Change, Storyboard};
use consensus_figures::figure::{Figure, Options, Request};
use consensus_presentation::player::Player;
use consensus_presentation::timeline::curve::MarkKind;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::account::{Observation, Sentence};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::Random;
use serde_json::json;
use std::collections::BTreeSet;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;
use test_support::ensure;

/// Returns a log with up to three faults. A third of the runs have delays that are too long for their timeouts.
fn generate(Case { protocol, seed, .. }: Case) -> Scenario {
    let mut random = Random::stream(seed, 124);
    let nodes = random.within(4, 5);
    let (min_ms, delta_ms) = if random.below(3) == 0 { (700, 1400) } else { (12, 36) };
    let mut script = Vec::new();
    for at_ms in [1000, 1800, 2600].into_iter().take(random.below(4) as usize) {
        let node = random.below(nodes);
        let mut step = match random.below(5) {
            0 | 1 => json!({"do": "crash", "node": node}),
            2 => json!({"do": "restart", "node": node}),
            3 => json!({"do": "slow", "node": node, "by_ms": 400}),
            _ => json!({"do": "partition", "groups": [[node, (node + 1) % nodes]]}),
        };
        step["at_ms"] = json!(at_ms);
        step["optional"] = json!(true);
        script.push(step);
    }
    let file = json!({
        "version": 1, "protocol": protocol.id, "nodes": nodes, "seed": seed, "script": script,
        "network": {"model": "partially-synchronous", "min_ms": min_ms, "delta_ms": delta_ms, "links": "in-order"},
        "clients": {"count": 1, "operations": 100, "think_ms": 300}, "stop": {"at_ms": random.within(3000, 15_000)}
    });
    Scenario::try_from_json(file.to_string()).unwrap()
}

/// Compares the four at the current event of `session`, and returns the cause of its stall.
pub(crate) fn compare(session: &Session) -> Result<Option<&'static str>, String> {
    let report = session.report();
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(session.clone(), options, || 0.0);
    let view = player.view();
    let storyboard = Storyboard::of(session, 0, None).map_err(|error| error.to_string())?;

    // Leaders.
    let victories: BTreeSet<(u64, u8)> = report.leaders.iter().map(|leader| (leader.epoch, leader.node)).collect();
    let changes = || storyboard.panels.iter().flat_map(|panel| &panel.changes);
    let told = Vec::from_iter(changes().filter_map(|change| match change {
        Change::Leads { node, epoch } => Some((*epoch, node.0)),
        _ => None,
    }));
    ensure!(
        told.len() == victories.len() && told.iter().all(|victory| victories.contains(victory)),
        "figure: {told:?}"
    );
    let is_failed =
        |epoch: &u64| changes().any(|change| matches!(change, Change::NoWinner(epochs) if epochs.contains(epoch)));
    ensure!(!victories.iter().any(|(epoch, _)| is_failed(epoch)), "an epoch both fails and succeeds");
    leaders_of_panels(&storyboard)?;
    let marks = Vec::from_iter(view.story.marks.iter().filter(|mark| mark.kind == MarkKind::Elected));
    ensure!(marks.len() == victories.len() || victories.len() > 50, "timeline: {marks:?}");
    ensure!(
        marks
            .iter()
            .all(|mark| report.leaders.iter().any(|one| (one.node, one.from_ms) == (mark.node.0, mark.at / 1000)))
    );
    let present =
        BTreeSet::from_iter(report.leaders.iter().filter(|one| one.to_ms.is_none()).map(|one| (one.epoch, one.node)));
    let named = BTreeSet::from_iter(view.headline.sentences().filter_map(|sentence| match sentence {
        Sentence::Observation(Observation::Leads { node, epoch }) => Some((*epoch, node.0)),
        _ => None,
    }));
    ensure!(named == present || view.broken.is_some(), "headline: {named:?}");
    if view.broken.is_some() {
        return Ok(None);
    }

    // Outages.
    let open = player.outages().first().copied().filter(|outage| outage.to == session.world().now());
    let open = open.filter(|_| session.world().account().commit_from(session.world().now()).is_none());
    let outage = open.map(|outage| Sentence::from(Observation::NoCommit(outage.to - outage.from)));
    let said = view.headline.sentences().find(|said| matches!(said, Sentence::Observation(Observation::NoCommit(_))));
    ensure!(said == outage.as_ref(), "the timeline has {open:?}, and the headline {said:?}");

    // Causes.
    let cause = report.stalled.as_ref().map(|stall| stall.cause);
    let shown = view.headline.stall.as_ref().filter(|stall| stall.is_serious);
    ensure!(
        shown.map(|stall| stall.diagnosis.cause.name()) == cause,
        "the report has {cause:?}, and the headline {shown:?}"
    );
    let mut options = Options::default();
    options.best = true;
    let figure = Figure::with(session, session.world().now(), &Request::default(), &options);
    let figure = figure.map_err(|error| error.to_string())?.svg();
    if let Some(stall) = &report.stalled {
        ensure!(
            figure.to_lowercase().replace('\'', "").replace("&apos;", "").contains(&stall.cause.replace('\'', "")),
            "the figure lacks {cause:?}"
        );
        // The headline describes the picture, so it also names the faults that are not the cause.
        let is_harmless = |fault| shown.is_some_and(|stall| stall.diagnosis.harmless_faults.contains(fault));
        let mut texts = view.headline.status.iter().filter(|(said, _)| match said {
            Sentence::Fault(fault) => !is_harmless(fault),
            Sentence::Experiment(_) => true,
            Sentence::Observation(_) | Sentence::Rule(_) => false,
        });
        ensure!(texts.all(|(_, text)| stall.why.contains(text)), "{} ≠ {}", stall.why, view.headline.text());
        ensure!(outage.is_none_or(|outage| stall.why.starts_with(&outage.text(session.scenario().protocol))));
    }
    ensure!(storyboard.panels.last().unwrap().snapshot.stall.is_some() == cause.is_some());
    Ok(cause)
}

/// Checks that a caption which announces a leader also says how it has lost office, if it does not lead in the panel.
fn leaders_of_panels(storyboard: &Storyboard) -> Checked {
    for panel in &storyboard.panels {
        let has_left = |node: NodeId, change: &Change| match change {
            Change::StepDown(nodes) => nodes.contains(node),
            Change::Faults(faults) => faults.iter().any(|fault| fault.node == node),
            _ => false,
        };
        for (index, change) in panel.changes.iter().enumerate() {
            if let Change::Leads { node, .. } = *change {
                let leads = panel.snapshot.world.leadership(node).is_some();
                ensure!(
                    leads || panel.changes[index..].iter().any(|later| has_left(node, later)),
                    "{node} does not lead"
                );
            }
        }
    }
    Ok(())
}

#[test]
fn figure_headline_timeline_and_report_agree() {
    let (mut wrong, mut causes) = (Vec::new(), BTreeSet::new());
    let all = cases(TestEffort::new(48, 1600).overridden_by("AGREEMENTS").seeds_from("FIRST_AGREEMENT", 0));
    for case in all.filter(|case| case.protocol.problem == Problem::Replication) {
        let mut session = Session::try_new(generate(case)).unwrap();
        session.run();
        match compare(&session) {
            Ok(cause) => _ = causes.insert(cause),
            Err(why) => wrong.push(format!("seed {}, {}: {why}", case.seed, case.protocol.id)),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(causes.len() >= 4, "{causes:?}");
}
