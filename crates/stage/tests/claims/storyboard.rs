//! What a storyboard draws and says is true of the run.

use super::Checked;
use super::visitor::{self, Moment};
use consensus_engine::protocol::{NodeId, NodeSet, Problem};
use consensus_engine::scenario::{Recording, Scenario, Verb, library};
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, MilestoneKind, World};
use consensus_presentation::colour;
use consensus_presentation::figure::{self, Figure, Options, Request};
use consensus_presentation::internal::storyboard::{Change, Panel, Row, Storyboard};
use std::collections::BTreeMap;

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
    delivered
        .any(|own| colour::name(own.command, world.values()) == name || world.values().show(own.command.value) == name)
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
                        !entry.is_committed() || position <= world.frontier() || knows(world, position)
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
fn knows(world: &World, position: u64) -> bool {
    nodes(world).filter_map(|node| world.cluster().summary(node)).any(|summary| summary.committed >= position)
}

fn is_true(change: &Change, before: &World, after: &World) -> bool {
    let marks = || after.trace().milestones.iter().filter(|mark| mark.event >= before.events());
    match change {
        Change::Leads { node, epoch } => {
            marks().any(|mark| mark.node == *node && mark.kind == MilestoneKind::Elected { epoch: *epoch })
        }
        Change::StepDown(nodes) => {
            let ended = || after.leaderships().iter().filter(|own| own.to.is_some_and(|to| to >= before.now()));
            nodes.iter().all(|node| ended().any(|own| own.node == node))
        }
        Change::NoWinner(epochs) => {
            epochs.iter().all(|epoch| after.leaderships().iter().all(|own| own.epoch != *epoch))
        }
        Change::Stale { entries, .. } => {
            entries.iter().all(|(position, _)| *position <= after.frontier() || knows(after, *position))
        }
        Change::Undelivered(names) => {
            names.iter().all(|name| nodes(after).all(|node| !has_delivered(after, node, name)))
        }
        Change::Committed(positions) => {
            before.frontier() < *positions.start()
                && (*positions.end() <= after.frontier() || knows(after, *positions.end()))
        }
        Change::Among { nodes, values } => nodes.iter().all(|node| {
            let restarts = marks().any(|mark| mark.node == node && mark.kind == MilestoneKind::Fault);
            restarts || values.iter().all(|name| has_delivered(after, node, name))
        }),
        Change::Skipped { epoch, primary } => {
            after.leaderships().iter().all(|own| own.epoch != *epoch)
                && *epoch % u64::from(after.scenario().nodes) == u64::from(primary.0)
        }
        Change::Open { nodes: holders, entries, .. } => entries.iter().all(|(position, name)| {
            let has = |node| logged(after, node, *position).is_some_and(|own| own == **name);
            *position > after.frontier() && after.up().iter().all(|node| has(node) == holders.contains(node))
        }),
        Change::Lack { nodes: lacking, values } => values.iter().all(|name| {
            lacking.iter().all(|node| !has_delivered(after, node, name))
                && nodes(after).any(|node| has_delivered(after, node, name))
        }),
        Change::Lose { was_final, nodes, .. } => {
            // A correct protocol loses a committed entry only with the memory of a node. In a view change, a replica of PBFT
            // drops those for which it is not prepared, and the new view brings them back.
            let crashed =
                |node| after.trace().events.iter().any(|own| own.kind == EventKind::Crash && own.node == node);
            !was_final
                || after.scenario().protocol.tolerates_liars()
                || nodes.iter().any(crashed)
                || after.monitor().violated().is_some()
                || !after.lying().is_empty()
        }
        Change::Decide { nodes, value } => nodes.iter().filter(|node| after.up().contains(*node)).all(|node| {
            let variables = after.cluster().variables(node, &|value| after.values().show(value));
            let was_restarted = marks().any(|mark| mark.node == node && mark.kind == MilestoneKind::Fault);
            was_restarted || variables.iter().any(|own| own.name == "decided" && own.value == **value)
        }),
        Change::Violated(property) => marks().any(|mark| mark.kind == MilestoneKind::Violated { property }),
        _ => true,
    }
}

/// Checks that each acceptance is told once, and that a value is chosen by the one that completes a quorum.
fn check_ballots(panels: &[Panel]) -> Checked {
    let mut told: BTreeMap<u64, NodeSet> = BTreeMap::new();
    for change in panels.iter().flat_map(|panel| &panel.changes) {
        let Change::Accepted { ballot, nodes, chosen, .. } = change else { continue };
        let (before, quorum) = (told.entry(*ballot).or_default(), panels[0].snapshot.world.quorum());
        let all = before.union(*nodes);
        if all.len() < before.len() + nodes.len() || *chosen != (before.len() < quorum && all.len() >= quorum) {
            return Err(format!("{change:?} follows the acceptances of {before:?}"));
        }
        *before = all;
    }
    Ok(())
}

fn check(session: &Session) -> Checked {
    let Storyboard { panels, .. } = Storyboard::of(session, 0, None)?;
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
        // No fault and no leader is passed over, and none is told in another panel.
        let marks = || after.trace().milestones.iter().filter(|mark| mark.event >= before.events());
        let told = panel.changes.iter().map(|change| match change {
            Change::Faults(events) => events.iter().filter(|event| event.kind != EventKind::Drop).count(),
            Change::Partitioned(_) => 1,
            _ => 0,
        });
        let (told, faults) = (told.sum::<usize>(), marks().filter(|mark| mark.kind == MilestoneKind::Fault).count());
        let is_told = |node, epoch| panel.changes.contains(&Change::Leads { node, epoch });
        let untold =
            marks().find(|mark| matches!(mark.kind, MilestoneKind::Elected { epoch } if !is_told(mark.node, epoch)));
        if told != faults || untold.is_some() && after.scenario().protocol.problem == Problem::Replication {
            return Err(format!("{told} of {faults} faults are told after {} events; {untold:?}", after.events()));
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
    let visitors = std::env::var("VISITORS").map_or(96, |count| count.parse().unwrap());
    for seed in 0..visitors {
        let mut looks = 0;
        let examine = |moment: &Moment<'_>| {
            looks += 1;
            if looks == 9 && moment.world.events() > moment.world.scenario().nodes.into() {
                check(moment.session).unwrap_or_else(|truth| panic!("{truth}: {}", moment.describe()));
                let figure = svg(moment.session, &mut Options::default());
                if let Ok(folder) = std::env::var("FIGURES") {
                    std::fs::write(format!("{folder}/{seed}.svg"), figure).unwrap();
                }
            }
        };
        if seed % 12 == 11 { visitor::visit_liar(seed / 12, examine) } else { visitor::visit(seed, examine) }
    }
}

fn figure_8() -> Session {
    Session::open(Recording::new(library::find("raft-figure-8").unwrap().scenario().unwrap())).unwrap()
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
fn the_best_figure_of_a_scenario_tells_it_whole_at_its_opening() {
    let mut early = figure_8();
    early.seek(20);
    let mut best = Options::default();
    best.best = true;
    let draw = |session: &Session, request: Request, options: &Options| {
        Figure::with(session, 0, &request, options).unwrap().svg()
    };
    assert_eq!(draw(&early, Request::default(), &best), svg(&figure_8(), &mut Options::default()));
    // Without a fault, or with a choice that only a diagram has, it is the diagram.
    let before_faults = Request { to: Some(figure::Moment::Event(20)), ..Request::default() };
    assert!(draw(&figure_8(), before_faults, &best).contains("A space–time diagram"));
    let crashed_from_the_start = Session::new(library::find("pbft-normal-case").unwrap().scenario().unwrap()).unwrap();
    assert!(draw(&crashed_from_the_start, Request::default(), &best).contains("A space–time diagram"));
    best.bare = true;
    assert!(draw(&figure_8(), Request::default(), &best).contains("A space–time diagram"));
}

#[test]
fn another_ending_must_part_from_the_run() {
    let error = |other: Recording| {
        let mut options = Options::default();
        (options.storyboard, options.otherwise) = (true, Some(other));
        Figure::with(&figure_8(), 0, &Request::default(), &options).err().unwrap()
    };
    assert!(error(figure_8().recording()).contains("do not part"));
    assert!(
        error(Recording::new(library::find("paxos-two-phases").unwrap().scenario().unwrap())).contains("begins like")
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
    let session = Session::open(Recording::new(Scenario::from_json(json).unwrap())).unwrap();
    let figure = svg(&session, &mut Options::default()).replace('\u{a0}', " ");
    assert!(figure.contains("AppendEntries from n0 to n1 is dropped"), "{figure}");
    assert!(figure.contains("n0 drops the uncommitted entry 1 (red)"), "{figure}");
}

/// Returns the sentence under the last panel of the run in which a committed entry is lost.
fn loss_of_a_committed_entry() -> String {
    let mut session = Session::new(library::find("raft-commit-older-term").unwrap().scenario().unwrap()).unwrap();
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
    let places = ["n4 becomes leader", "drop entry 1", "n4 has committed"].map(|words| sentence.find(words).unwrap());
    assert!(places.is_sorted(), "{sentence}");
}

#[test]
fn a_late_acceptance_is_told_without_the_earlier_ones() {
    let mut session = Session::new(library::find("paxos-two-phases").unwrap().scenario().unwrap()).unwrap();
    let accepted = |world: &World| {
        let has =
            |node| world.cluster().data(node).iter().any(|(name, own)| *name == "maxVal" && own.value().is_some());
        nodes(world).filter(|node| has(*node)).count()
    };
    assert!(session.step_until(1000, |world| accepted(world) == 2));
    assert!(session.perform(Verb::Cut { from: NodeId(1), to: NodeId(2) }));
    session.run();
    check(&session).unwrap();
}
