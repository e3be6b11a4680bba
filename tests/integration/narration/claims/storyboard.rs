//! Checks the cells and captions of storyboards (figures that summarise a run in a few panels) against the run.

use super::Checked;
use consensus_engine::session::Session;
use consensus_figures::figure::storyboard::{Change, Panel, Row, Storyboard};
use consensus_figures::figure::{self, Figure, Options, Request};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::scenario::{Recording, Scenario, Verb, library};
use consensus_simulation::simulation::{EventKind, MilestoneKind, World};
use consensus_views::colour;
use std::collections::BTreeMap;
use test_support::cases::cases;
use test_support::effort::TestEffort;
use test_support::visitor::{self, Moment};

fn nodes(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::all(world.scenario().nodes.into())
}

/// Returns the name of what a running node has at a position of its log.
fn logged(world: &World, node: NodeId, position: u64) -> Option<String> {
    let delivered = world.application(node).delivered.iter().find(|delivery| delivery.position == position);
    let command = delivered.map(|delivery| delivery.command).or_else(|| {
        let in_log = world.cluster().summary(node)?.last >= position;
        let retained = || world.cluster().retained_entries(node).into_iter().rfind(|(at, _)| *at == position);
        let entry = if in_log { world.cluster().log_entry(node, position) } else { retained().map(|(_, entry)| entry) };
        entry.map(|entry| entry.command)
    })?;
    Some(if command.is_noop() { String::new() } else { colour::name(command, world.values()) })
}

fn has_delivered(world: &World, node: NodeId, name: &str) -> bool {
    let mut delivered = world.application(node).delivered.iter();
    delivered.any(|delivery| {
        colour::name(delivery.command, world.values()) == name || world.values().show(delivery.command.value) == name
    })
}

fn check_cells(panel: &Panel) -> Checked {
    let (world, rows) = (&panel.snapshot.world, &panel.snapshot.rows);
    for node in world.up().iter() {
        let row = &rows[node.index()];
        let is_true = match world.scenario().protocol.problem {
            Problem::Replication => (1..=row.keys().last().map_or(0, |last| last + 1)).all(|position| {
                let entry = row.get(&position);
                entry.map(|entry| entry.name.to_string()) == logged(world, node, position)
                    && entry.is_none_or(|entry| {
                        !entry.is_committed()
                            || position <= world.max_delivered_index()
                            || is_known_committed(world, position)
                    })
            }),
            Problem::Broadcast => {
                row.len() == world.application(node).delivered.len()
                    && row.values().all(|entry| has_delivered(world, node, &entry.name))
            }
            _ => true,
        };
        if !is_true {
            return Err(format!("{node} does not hold {row:?}"));
        }
    }
    Ok(())
}

/// Returns whether a node knows a position to be committed, although none has delivered it.
fn is_known_committed(world: &World, position: u64) -> bool {
    nodes(world).filter_map(|node| world.cluster().summary(node)).any(|summary| summary.committed >= position)
}

fn is_true(change: &Change, before: &World, after: &World) -> bool {
    let milestones = || after.trace().milestones.iter().filter(|milestone| milestone.event >= before.events());
    match change {
        Change::Leads { node, epoch } => milestones()
            .any(|milestone| milestone.node == *node && milestone.kind == MilestoneKind::Elected { epoch: *epoch }),
        Change::StepDown(nodes) => {
            let ended =
                || after.leaderships().iter().filter(|leadership| leadership.to.is_some_and(|to| to >= before.now()));
            nodes.iter().all(|node| ended().any(|leadership| leadership.node == node))
        }
        Change::NoWinner(epochs) => {
            epochs.iter().all(|epoch| after.leaderships().iter().all(|leadership| leadership.epoch != *epoch))
        }
        Change::Stale { entries, .. } => entries
            .iter()
            .all(|(position, _)| *position <= after.max_delivered_index() || is_known_committed(after, *position)),
        Change::Undelivered(names) => {
            names.iter().all(|name| nodes(after).all(|node| !has_delivered(after, node, name)))
        }
        Change::Committed(positions) => {
            before.max_delivered_index() < *positions.start()
                && (*positions.end() <= after.max_delivered_index() || is_known_committed(after, *positions.end()))
        }
        Change::Among { nodes, values } => nodes.iter().all(|node| {
            let restarts =
                milestones().any(|milestone| milestone.node == node && milestone.kind == MilestoneKind::Fault);
            restarts || values.iter().all(|name| has_delivered(after, node, name))
        }),
        Change::Skipped { epoch, primary } => {
            after.leaderships().iter().all(|leadership| leadership.epoch != *epoch)
                && *epoch % u64::from(after.scenario().nodes) == u64::from(primary.0)
        }
        Change::Open { nodes: holders, entries, .. } => entries.iter().all(|(position, name)| {
            let has = |node| logged(after, node, *position).is_some_and(|stored| stored == **name);
            // In these protocols, the same command at the same index is another entry if its epoch differs.
            let has_epochs = ["raft", "zab", "vr"].contains(&after.scenario().protocol.id);
            let epoch = |node| after.cluster().log_entry(node, *position).map(|entry| entry.epoch);
            let is_same = |node| !has_epochs || holders.iter().any(|holder| epoch(holder) == epoch(node));
            *position > after.max_delivered_index()
                && after.up().iter().all(|node| (has(node) && is_same(node)) == holders.contains(node))
        }),
        Change::Lack { nodes: lacking, values } => values.iter().all(|name| {
            lacking.iter().all(|node| !has_delivered(after, node, name))
                && nodes(after).any(|node| has_delivered(after, node, name))
        }),
        Change::Lose { was_final, nodes, .. } => {
            // A correct protocol loses a committed entry only with the memory of a node. In a view change, a replica of PBFT
            // drops those for which it is not prepared, and the new view brings them back.
            let crashed =
                |node| after.trace().events.iter().any(|event| event.kind == EventKind::Crash && event.node == node);
            !was_final
                || after.scenario().protocol.tolerates_byzantine_faults()
                || nodes.iter().any(crashed)
                || after.monitor().violated().is_some()
                || !after.byzantine_nodes().is_empty()
        }
        Change::Decide { nodes, value } => nodes.iter().filter(|node| after.up().contains(*node)).all(|node| {
            let variables = after.cluster().variables(node, &|value| after.values().show(value));
            let was_restarted =
                milestones().any(|milestone| milestone.node == node && milestone.kind == MilestoneKind::Fault);
            was_restarted || variables.iter().any(|variable| variable.name == "decided" && variable.value == **value)
        }),
        Change::Violated(property) => {
            milestones().any(|milestone| milestone.kind == MilestoneKind::Violated { property })
        }
        _ => true,
    }
}

/// Checks that each acceptance is reported once, and that a value is chosen by the one that completes a quorum.
fn check_ballots(panels: &[Panel]) -> Checked {
    let mut reported: BTreeMap<u64, NodeSet> = BTreeMap::new();
    for change in panels.iter().flat_map(|panel| &panel.changes) {
        let Change::Accepted { ballot, nodes, chosen, .. } = change else { continue };
        let (before, quorum) = (reported.entry(*ballot).or_default(), panels[0].snapshot.world.quorum());
        let all = before.union(*nodes);
        if all.len() < before.len() + nodes.len() || *chosen != (before.len() < quorum && all.len() >= quorum) {
            return Err(format!("{change:?} follows the acceptances of {before:?}"));
        }
        *before = all;
    }
    Ok(())
}

fn check(session: &Session) -> Checked {
    let Storyboard { panels, .. } = Storyboard::of(session, 0, None).map_err(|error| error.to_string())?;
    if !(2..=6).contains(&panels.len()) || panels[panels.len() - 1].snapshot.world.events() != session.world().events()
    {
        return Err(format!("{} panels do not tell the whole run", panels.len()));
    }
    check_ballots(&panels)?;
    let mut before = session.at(0);
    for panel in &panels {
        let after = &panel.snapshot.world;
        check_cells(panel)?;
        if let Some(change) = panel.changes.iter().find(|change| !is_true(change, &before, after)) {
            return Err(format!("{change:?} is false after {} events", after.events()));
        }
        // Every fault and election must be reported in the panel in which it happens.
        let milestones = || after.trace().milestones.iter().filter(|milestone| milestone.event >= before.events());
        let reported = panel.changes.iter().map(|change| match change {
            Change::Faults(events) => events.iter().filter(|event| event.kind != EventKind::Drop).count(),
            Change::Partitioned(_) => 1,
            _ => 0,
        });
        let (reported, faults) =
            (reported.sum::<usize>(), milestones().filter(|milestone| milestone.kind == MilestoneKind::Fault).count());
        let is_reported = |node, epoch| panel.changes.contains(&Change::Leads { node, epoch });
        // A primary that restarts in its old view has won nothing.
        let unreported = milestones()
            .filter(|mark| after.trace().events[mark.event as usize].kind != EventKind::Start)
            .find(|mark| matches!(mark.kind, MilestoneKind::Elected { epoch } if !is_reported(mark.node, epoch)));
        if reported != faults || unreported.is_some() && after.scenario().protocol.problem == Problem::Replication {
            return Err(format!(
                "{reported} of {faults} faults are told after {} events; {unreported:?}",
                after.events()
            ));
        }
        before = after.clone();
    }
    Ok(())
}

fn svg(session: &Session, options: &mut Options) -> String {
    options.storyboard = true;
    Figure::with(session, 0, &Request::default(), options).unwrap().svg()
}

#[test]
fn the_storyboards_of_random_visitors_are_true() {
    for case in cases(TestEffort::new(32, 96).overridden_by("VISITORS").seeds()) {
        let seed = case.seed;
        let mut samples = 0;
        let examine = |moment: &Moment<'_>| {
            samples += 1;
            if samples == 9 && moment.world.events() > moment.world.scenario().nodes.into() {
                check(moment.session).unwrap_or_else(|why| panic!("{why}: {}", moment.describe()));
                let figure = svg(moment.session, &mut Options::default());
                if let Ok(folder) = std::env::var("FIGURES") {
                    std::fs::write(format!("{folder}/{seed}.svg"), figure).unwrap();
                }
            }
        };
        if seed % 12 == 11 { visitor::visit_byzantine(seed / 12, examine) } else { visitor::visit(case, examine) }
    }
}

fn figure_8() -> Session {
    Session::open(Recording::new(library::find("raft-figure-8").unwrap().try_scenario().unwrap())).unwrap()
}

#[test]
fn figure_8_has_the_panels_of_the_paper() {
    let terms = |panel: &Panel| {
        let row = |row: &Row| row.values().map(|entry| entry.epoch.to_string()).collect::<String>();
        panel.snapshot.rows.iter().map(row).collect::<Vec<_>>().join(" ")
    };
    let panels: Vec<String> = Storyboard::of(&figure_8(), 0, None).unwrap().panels.iter().map(terms).collect();
    assert_eq!(panels, ["12 12 1 1 1", "12 12 1 1 13", "124 12 12 1 13", "135 135 135 135 135"]);
    let figure = svg(&figure_8(), &mut Options::default());
    assert!(figure.contains("(e) Or, after (c): n0 leads") && !figure.contains("(f)"), "{figure}");
}

#[test]
fn the_best_figure_covers_the_whole_scenario_even_at_its_start() {
    let mut early = figure_8();
    early.seek(20);
    let mut best = Options::default();
    best.best = true;
    let draw = |session: &Session, request: Request, options: &Options| {
        Figure::with(session, 0, &request, options).unwrap().svg()
    };
    assert_eq!(draw(&early, Request::default(), &best), svg(&figure_8(), &mut Options::default()));
    // The best figure is a diagram if the range has no fault, or if an option applies only to diagrams.
    let before_faults = Request { to: Some(figure::Moment::Event(20)), ..Request::default() };
    assert!(draw(&figure_8(), before_faults, &best).contains("A space–time diagram"));
    let crashed_from_the_start =
        Session::try_new(library::find("pbft-normal-case").unwrap().try_scenario().unwrap()).unwrap();
    assert!(draw(&crashed_from_the_start, Request::default(), &best).contains("A space–time diagram"));
    best.bare = true;
    assert!(draw(&figure_8(), Request::default(), &best).contains("A space–time diagram"));
}

#[test]
fn an_alternative_ending_must_diverge_from_the_run() {
    let error = |other: Recording| {
        let mut options = Options::default();
        (options.storyboard, options.otherwise) = (true, Some(other));
        Figure::with(&figure_8(), 0, &Request::default(), &options).err().unwrap()
    };
    assert!(error(figure_8().recording()).to_string().contains("do not part"));
    assert!(
        error(Recording::new(library::find("paxos-two-phases").unwrap().try_scenario().unwrap()))
            .to_string()
            .contains("begins like")
    );
}

#[test]
fn a_dropped_message_is_told_and_a_rewritten_command_is_another_entry() {
    let json = r#"{"version": 1, "protocol": "raft", "nodes": 3, "network": {"model": "asynchronous", "scheduler": "manual", "links": "any-order"},
        "settings": {"pre_vote": false, "check_quorum": false, "no_op": false}, "stop": {"quiescent": true, "at_ms": 300}, "script": [
        {"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"},
        {"do": "propose", "node": 0, "value": "red"}, {"do": "drop", "match": {"from": 0, "to": 1}}, {"do": "partition", "groups": [[0]]}, {"do": "settle"},
        {"do": "fire", "node": 1, "timer": "Election"}, {"do": "settle"},
        {"do": "propose", "node": 1, "value": "red"}, {"do": "settle"},
        {"do": "heal"}, {"do": "fire", "node": 1, "timer": "Heartbeat"}, {"do": "settle"}]}"#;
    let session = Session::open(Recording::new(Scenario::try_from_json(json).unwrap())).unwrap();
    let figure = svg(&session, &mut Options::default()).replace('\u{a0}', " ");
    assert!(figure.contains("AppendEntries from n0 to n1 is dropped"), "{figure}");
    assert!(figure.contains("n0 drops the uncommitted entry 1 (red)"), "{figure}");
}

/// Returns the sentence under the last panel of the run in which a committed entry is lost.
fn loss_of_a_committed_entry() -> String {
    let mut session =
        Session::try_new(library::find("raft-commit-older-term").unwrap().try_scenario().unwrap()).unwrap();
    session.run();
    let figure = svg(&session, &mut Options::default()).replace('\u{a0}', " ");
    figure.split("(d) The nodes disagree. ").nth(1).unwrap().split(". ").next().unwrap().to_owned()
}

#[test]
fn an_entry_that_another_node_has_committed_is_not_called_stale() {
    let sentence = loss_of_a_committed_entry();
    assert!(sentence.contains("n4 has committed “blue”") && !sentence.contains("uncommitted"), "{sentence}");
}

#[test]
fn a_disagreement_is_told_after_the_drop_that_leads_to_it() {
    let sentence = loss_of_a_committed_entry();
    let offsets =
        ["n4 becomes leader", "drop entry 1", "n4 has committed"].map(|phrase| sentence.find(phrase).unwrap());
    assert!(offsets.is_sorted(), "{sentence}");
}

#[test]
fn a_late_acceptance_is_told_without_the_earlier_ones() {
    let mut session = Session::try_new(library::find("paxos-two-phases").unwrap().try_scenario().unwrap()).unwrap();
    let accepted = |world: &World| {
        let has =
            |node| world.cluster().data(node).iter().any(|(name, field)| *name == "maxVal" && field.value().is_some());
        nodes(world).filter(|node| has(*node)).count()
    };
    assert!(session.step_until(1000, |world| accepted(world) == 2));
    assert!(session.perform(Verb::Cut { from: NodeId(1), to: NodeId(2) }));
    session.run();
    check(&session).unwrap();
}
