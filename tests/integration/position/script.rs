//! Tests `Script`, which turns a history of Raft terms into a run that reaches a *position* (typed logs). Each run is
//! replayed from its scenario file alone.

use consensus_engine::session::Session;
use consensus_position::raft::history::Leadership;
use consensus_position::raft::script::Script;
use consensus_position::{Entry, Leader, Logs, Panel, Position, Run, ScriptError, Server, Term};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Scenario, Verb};
use consensus_simulation::simulation::{EndReason, EventKind, Random, World};
use std::collections::BTreeSet;

type Log = Vec<Term>;

fn term(term: Term, leader: usize, voters: &[usize], appended: usize, copies: &[(usize, usize)]) -> Leadership {
    Leadership { term, leader, voters: voters.to_vec(), appended, copies: copies.to_vec() }
}

fn after(mut logs: Vec<Log>, terms: &[Leadership]) -> Vec<Log> {
    terms.iter().for_each(|term| term.apply(&mut logs));
    logs
}

/// Returns the logs in which a history ends, with nothing else given.
fn position(nodes: usize, history: &[Leadership]) -> Logs {
    let server = |(node, log): (usize, Log)| {
        let log = Some(log.into_iter().map(|term| Some(Entry::of(term))).collect());
        Server { name: format!("n{node}"), log, term: None, down: false }
    };
    let nodes = after(vec![Log::new(); nodes], history).into_iter().enumerate().map(server).collect();
    Logs { nodes, leader: None, latest_term: None }
}

fn raft(position: Position) -> Logs {
    let Position::Raft(logs) = position else { panic!("not Raft: {position:?}") };
    logs
}

fn terms_of(logs: &Logs) -> Vec<Log> {
    logs.nodes.iter().map(|node| node.log.iter().flatten().flatten().map(|entry| entry.term).collect()).collect()
}

fn state(world: &World) -> Logs {
    raft(Position::capture(world).unwrap())
}

/// Replays a run, checks what holds for every run, and returns it at its end and at the moment at which it opens.
fn replay(run: &Run) -> (Session, World) {
    let mut session = Session::try_new(Scenario::try_from_json(&run.scenario).unwrap()).unwrap();
    session.run();
    let end = session.world();
    assert_eq!(end.ended(), Some(&EndReason::Quiescent), "{}", run.scenario);
    assert!(!session.report().violated(), "{}", run.scenario);
    let opens_at = session.scenario().opens_at_us.unwrap();
    let opening = session.at(end.trace().events.iter().filter(|event| event.at <= opens_at).count() as u32);
    for world in [end, &opening] {
        assert_eq!(world.in_flight().count(), 0);
        assert_eq!(world.network().neighbors(NodeId(0), world.members()), world.members());
    }
    (session, opening)
}

fn steps(run: &Run) -> usize {
    Scenario::try_from_json(&run.scenario).unwrap().script.len()
}

fn captions(run: &Run) -> Vec<String> {
    run.panels.iter().map(|panel| format!("{}: {}", panel.title, panel.caption)).collect()
}

/// Generates random histories that obey the rules of Raft.
struct Generator(Random);

impl Generator {
    fn below(&mut self, bound: usize) -> usize {
        self.0.below(bound as u64) as usize
    }

    /// Draws what a leader appends and copies. `followers` are the nodes that it may reach.
    fn entries(&mut self, logs: &[Log], mut term: Leadership, followers: &[usize]) -> Leadership {
        term.appended = self.below(3).min(16 - logs[term.leader].len());
        let log = [logs[term.leader].clone(), vec![term.term; term.appended]].concat();
        for &node in followers.iter().filter(|&&node| node != term.leader) {
            let length = if self.below(2) == 0 { log.len() } else { self.below(log.len() + 1) };
            term.copies
                .extend((self.below(2) == 0 && !logs[node].starts_with(&log[..length])).then_some((node, length)));
        }
        term
    }

    /// Draws up to `max_terms` terms above `latest` by the rules of Raft.
    fn terms(&mut self, mut logs: Vec<Log>, mut latest: Term, max_terms: usize) -> Vec<Leadership> {
        let nodes: Vec<usize> = (0..logs.len()).collect();
        let mut terms = Vec::new();
        for _ in 0..self.below(max_terms + 1) {
            let leader = self.below(logs.len());
            let end = |node: usize| (logs[node].last().copied(), logs[node].len());
            let mut voters: Vec<usize> =
                (0..logs.len()).filter(|&node| node != leader && end(node) <= end(leader)).collect();
            if voters.len() < logs.len() / 2 {
                continue;
            }
            while voters.len() > logs.len() / 2 {
                voters.remove(self.below(voters.len()));
            }
            latest += [1, 1, 1, 2, 5][self.below(5)];
            let term = self.entries(&logs, term(latest, leader, &voters, 0, &[]), &nodes);
            term.apply(&mut logs);
            terms.push(term);
        }
        terms
    }

    /// Draws a history, and a position with which it agrees.
    fn position(&mut self) -> (Logs, Vec<Leadership>) {
        let nodes = 1 + self.below(7);
        let history = self.terms(vec![Log::new(); nodes], 0, 7);
        let mut logs = position(nodes, &history);
        let takes_part = |term: &Leadership, node: usize| {
            term.leader == node || term.voters.contains(&node) || term.copies.iter().any(|copy| copy.0 == node)
        };
        let last = |node: usize| history.iter().rev().find(|term| takes_part(term, node));
        let leaders: Vec<usize> =
            (0..nodes).filter(|&node| last(node).is_some_and(|term| term.leader == node)).collect();
        let leader = leaders.get(self.below(leaders.len() + 1)).copied();
        logs.leader = leader.map(|node| Leader { node, term: last(node).map(|term| term.term) });
        for (node, server) in logs.nodes.iter_mut().enumerate() {
            let terms_ahead = if leader == Some(node) { 0 } else { [0, 0, 1, 6][self.below(4)] };
            server.term = (self.below(2) == 0).then(|| last(node).map_or(0, |term| term.term) + terms_ahead);
            server.down = self.below(5) == 0;
        }
        if self.below(3) == 0 && (0..nodes).any(|node| logs.nodes[node].term.is_none() && leader != Some(node)) {
            let given = logs.nodes.iter().filter_map(|node| node.term);
            logs.latest_term =
                Some(given.chain(history.last().map(|term| term.term)).max().unwrap_or(0) + self.below(3) as Term);
        }
        (logs, history)
    }
}

/// Checks each panel against the terms, and against the leaders and the votes of the replayed run.
fn check_panels(session: &Session, panels: &[Panel], mut logs: Vec<Log>, terms: &[Leadership]) {
    assert_eq!(panels.len(), terms.len());
    let mut world = session.at(0);
    let mut votes = BTreeSet::new();
    while world.step() {
        let event = world.trace().events.last().unwrap();
        if event.kind == EventKind::Arrive {
            let term = world.cluster().summary(event.node).unwrap().epoch;
            votes.extend(world.cluster().voted_for(event.node).map(|candidate| (term, candidate.index(), event.node)));
        }
    }
    let led: BTreeSet<u64> = world.leaderships().iter().map(|leadership| leadership.epoch).collect();
    for (panel, term) in panels.iter().zip(terms) {
        let before = logs.clone();
        term.apply(&mut logs);
        assert_eq!((terms_of(&raft(panel.state.clone())), panel.leader), (logs.clone(), Some(term.leader)));
        let sentence =
            |phrase: &str| panel.caption.split(". ").find(|sentence| sentence.contains(phrase)).unwrap_or("");
        let named = |phrase: &str| {
            let is_named =
                |node: usize| sentence(phrase).contains(&format!("n{node}")) || sentence(phrase).contains("ll nodes");
            Vec::from_iter((0..logs.len()).filter(|&node| node != term.leader && is_named(node)))
        };
        let others = |predicate: &dyn Fn(usize) -> bool| {
            Vec::from_iter((0..logs.len()).filter(|&node| node != term.leader && predicate(node)))
        };
        if !panel.title.contains("still") {
            let has_voted = |node| votes.contains(&(term.term.into(), term.leader, NodeId(node as u8)));
            assert_eq!(named(" for it"), others(&has_voted), "{panel:?}");
        }
        assert_eq!(named("It appends"), others(&|node| logs[node] != before[node]), "{panel:?}");
        assert_eq!(named("overwrites"), others(&|node| !logs[node].starts_with(&before[node])), "{panel:?}");
        let first_skipped = sentence("without a leader").split(' ').nth(1).map(|first| first.parse::<u64>().unwrap());
        assert!(first_skipped.is_none_or(|first| led.range(first..term.term.into()).next().is_none()), "{panel:?}");
    }
}

#[test]
fn a_random_history_replays_to_exactly_its_position() {
    for seed in 0..300 {
        let (typed, history) = Generator(Random::stream(seed, 0)).position();
        let script = Script::reach(&typed, &history).unwrap_or_else(|why| panic!("{seed}: {why} {history:?}"));
        let run = script.run();
        let (session, opening) = replay(&run);
        assert_eq!(opening.events(), session.world().events(), "{seed}");
        let reached = state(&opening);
        assert_eq!(terms_of(&reached), terms_of(&typed), "{seed}");
        assert_eq!(Vec::from_iter(reached.nodes.iter().filter_map(|node| node.term)), script.terms(), "{seed}");
        assert!(typed.latest_term.is_none_or(|latest| script.terms().into_iter().max() == Some(latest)), "{seed}");
        for (node, (given, actual)) in typed.nodes.iter().zip(&reached.nodes).enumerate() {
            assert_eq!((given.term.or(actual.term), given.down), (actual.term, actual.down), "{seed}");
            let leads = opening.leadership(NodeId(node as u8)).map(|leadership| leadership.epoch as Term);
            match typed.leader {
                Some(leader) => assert_eq!(leads, leader.term.filter(|_| leader.node == node && !given.down), "{seed}"),
                None => assert!(leads.is_none() || leads >= history.last().map(|last| last.term), "{seed}"),
            }
        }
        check_panels(&session, &run.panels, vec![Log::new(); typed.nodes.len()], &history);
    }
}

#[test]
fn a_random_future_opens_at_the_position_and_goes_on() {
    for seed in 0..300 {
        let mut generator = Generator(Random::stream(seed, 1));
        let (typed, history) = generator.position();
        let script = Script::reach(&typed, &history).unwrap();
        let (logs, terms) = (terms_of(&typed), script.terms());
        let mut future = Vec::new();
        if let Some(Leader { node, term: Some(leader_term) }) =
            typed.leader.filter(|leader| !typed.nodes[leader.node].down)
        {
            let followers: Vec<usize> = (0..logs.len()).filter(|&node| terms[node] <= leader_term).collect();
            future.push(generator.entries(&logs, term(leader_term, node, &[], 0, &[]), &followers));
        }
        future.extend(generator.terms(after(logs.clone(), &future), *terms.iter().max().unwrap(), 2));
        let run = script.then(&future, "What can happen").unwrap_or_else(|why| panic!("{seed}: {why} {future:?}"));
        let (session, opening) = replay(&run);
        assert_eq!(state(&opening), state(&replay(&script.run()).1), "{seed}");
        assert_eq!(terms_of(&state(session.world())), after(logs.clone(), &future), "{seed}");
        check_panels(&session, &run.panels, logs, &future);
    }
}

/// Returns Figure 7 of the Raft paper, with the leader as n0, and a history of it.
fn figure_7() -> (Logs, Vec<Leadership>) {
    let history = vec![
        term(1, 0, &[1, 2, 3], 3, &[(1, 3), (2, 3), (3, 3), (4, 3), (5, 3), (6, 3)]),
        term(2, 6, &[0, 1, 2], 3, &[]),
        term(3, 6, &[0, 1, 2], 5, &[]),
        term(4, 5, &[0, 1, 2], 4, &[(0, 5), (1, 5), (2, 4), (3, 5), (4, 5)]),
        term(5, 0, &[1, 3, 4], 2, &[(1, 7), (3, 7), (4, 7)]),
        term(6, 3, &[0, 1, 4], 4, &[(0, 10), (1, 9), (4, 10)]),
        term(7, 4, &[0, 1, 2], 2, &[]),
        term(8, 0, &[1, 2, 5], 0, &[]),
    ];
    (Logs { leader: Some(Leader { node: 0, term: Some(8) }), ..position(7, &history) }, history)
}

#[test]
fn figure_7_takes_no_more_steps_than_a_teacher_needs() {
    let (typed, history) = figure_7();
    let run = Script::reach(&typed, &history).unwrap().run();
    assert_eq!(terms_of(&state(&replay(&run).1)), terms_of(&typed));
    assert!(steps(&run) <= 73, "{}", run.scenario);
    assert!(!run.scenario.contains("max_batch"));
}

#[test]
fn the_captions_describe_each_term() {
    let history = [
        term(1, 0, &[1, 2], 2, &[(1, 2), (2, 2), (3, 2), (4, 1)]),
        term(2, 3, &[0, 1], 3, &[(0, 3)]),
        term(4, 1, &[2, 4], 1, &[]),
        term(5, 1, &[2, 4], 0, &[(3, 3)]),
    ];
    let mut typed = position(5, &history);
    typed.nodes[4].down = true;
    let script = Script::reach(&typed, &history).unwrap();
    let future = script.then(&[term(6, 0, &[2, 4], 1, &[(1, 3), (4, 4)])], "").unwrap();
    assert_eq!(
        [captions(&script.run()), captions(&future)].concat(),
        [
            "n0 leads term 1: All nodes vote for it. It appends two entries and copies both to n1, n2 and n3, and the first to n4.",
            "n3 leads term 2: n0, n1 and n2 vote for it. It appends three entries and copies the first to n0.",
            "n1 leads term 4: n2 and n4 vote for it. It appends one entry, which reaches no other node. Term 3 had \
             passed without a leader.",
            "n1 leads term 5: It stands for election after a restart. All nodes vote for it. It appends nothing, but copies \
             its log to n3. This overwrites three entries on n3. Then n4 crashes.",
            "n0 leads term 6: n4 restarts. n2 and n4 vote for it. It appends one entry and copies it to n4, and its log up to \
             index 3 to n1. This overwrites one entry on n1.",
        ]
    );
}

#[test]
fn the_run_has_the_typed_commands_and_says_which_node_each_row_is() {
    let history = [term(1, 0, &[1], 3, &[(1, 3)])];
    let mut typed = position(2, &history);
    (typed.nodes[0].name, typed.nodes[1].name) = ("S1".into(), "S2".into());
    let commands = [None, Some("a"), Some("remove n1")];
    typed.nodes[1].log = Some(commands.map(|text| Some(Entry { term: 1, command: text.map(str::to_owned) })).to_vec());
    let run = Script::reach(&typed, &history).unwrap().run();
    let (session, world) = replay(&run);
    let command = |index| world.values().show(world.cluster().log_entry(NodeId(0), index).unwrap().command.value);
    assert_eq!([1, 2, 3].map(command), ["b", "a", "c"]);
    assert!(session.scenario().watch.contains("row S1 is n0 and row S2 is n1"));
    assert_eq!(raft(run.panels[0].state.clone()).nodes[1], typed.nodes[1]);
}

#[test]
fn high_terms_take_one_timeout_each_and_not_one_for_each_node() {
    let history = [term(50, 0, &[1, 2], 1, &[])];
    let mut typed = position(5, &history);
    typed.nodes.iter_mut().for_each(|node| node.term = Some(99));
    let script = Script::reach(&typed, &history).unwrap();
    assert_eq!(script.terms(), [99; 5]);
    let run = script.then(&[term(110, 1, &[2, 3], 0, &[])], "").unwrap();
    assert_eq!(replay(&run).0.world().leadership(NodeId(1)).map(|leadership| leadership.epoch), Some(110));
    assert!(steps(&run) < 130, "{}", steps(&run));
}

#[test]
fn a_run_is_idle_at_the_position_and_accepts_many_more_commands() {
    let (typed, history) = figure_7();
    let (mut session, mut opening) = replay(&Script::reach(&typed, &history).unwrap().run());
    assert_eq!(opening.next_at(), None, "no client of the history has a timeout left");
    let (node, timers) = (NodeId(4), session.scenario().protocol.timers());
    let timer = timers.iter().position(|name| *name == "Election").unwrap() as u8;
    let proposals = (0..200).map(|number| Verb::Propose { node, value: number.to_string() });
    for verb in [Verb::Fire { node, timer }].into_iter().chain(proposals).flat_map(|verb| [verb, Verb::Settle]) {
        assert!(session.perform(verb));
        session.run_pending_events();
    }
    assert_eq!(session.world().cluster().summary(node).unwrap().committed, 212);
    assert!(!session.report().violated());
}

#[test]
fn a_history_that_breaks_the_rules_is_rejected() {
    let history = [term(1, 0, &[1], 1, &[(1, 1)]), term(2, 2, &[0], 0, &[])];
    let failure = Script::reach(&position(3, &history), &history).err();
    assert_eq!(failure, Some(ScriptError::ElectionFailed { term: 2 }));
    let failure = failure.map(|error| error.to_string());
    assert_eq!(failure.as_deref(), Some("The run cannot elect the leader of term 2."));
}
