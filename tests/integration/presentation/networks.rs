//! Tests the page's three network models, and the map, which tabulates how each protocol behaves in each of them. What
//! a run is said to show is checked against its trace.

use consensus_engine::session::Session;
use consensus_presentation::map::{Cell, Column, LIMIT_US, Map, Point, Row, SEEDS, Verdict, words};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, Problem, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Model, Scenario, Verb};
use consensus_simulation::simulation::{Event, EventKind, MessageStatus, MilestoneKind, World};
use consensus_views::network::subjects::{is_about_clocks, is_about_delays};
use consensus_views::network::{self, Outlook, Timing};
use consensus_views::setup::{self, Liveness, MODELS, Needs, Safety};

const GUIDE: &str = "docs/adding-a-protocol.md";

const DELTA_US: u64 = 36_000;

fn events(world: &World, kind: EventKind) -> Vec<Event> {
    world.trace().events.iter().filter(|event| event.kind == kind).copied().collect()
}

/// Returns the send time and the time in flight of each message between nodes, µs.
fn delays(world: &World) -> Vec<(u64, u64)> {
    let time = |event: u32| world.trace().events.get(event as usize).map_or(world.now(), |event| event.at);
    let messages = world
        .trace()
        .messages
        .iter()
        .filter(|message| message.from != message.to && message.status != MessageStatus::LostAtOnce);
    messages.map(|message| (time(message.sent), time(message.ended) - time(message.sent))).collect()
}

/// Returns the times of new deliveries, µs. A broadcast counts when the last running node delivers it.
fn progress(world: &World) -> Vec<u64> {
    let time = |event: u32| world.trace().events[event as usize].at;
    if world.scenario().protocol.problem != Problem::Broadcast {
        let marks = world.trace().milestones.iter().filter(|mark| matches!(mark.kind, MilestoneKind::Delivered { .. }));
        return marks.map(|mark| time(mark.event)).collect();
    }
    let at = |node, command| {
        world
            .application(node)
            .delivered
            .iter()
            .find(|delivery| delivery.command == command)
            .map(|delivery| time(delivery.event))
    };
    let everywhere =
        |command| world.up().iter().map(|node| at(node, command)).collect::<Option<Vec<_>>>()?.into_iter().max();
    world.clients().history().iter().filter_map(|operation| everywhere(operation.command)).collect()
}

fn lost(world: &World) -> u64 {
    world.message_counts().iter().map(|counts| counts.dropped).sum()
}

/// Returns the player after `seconds` on the screen at the default speed, or once the run has stopped.
fn watch(scenario: &Scenario, seconds: u32) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario.clone()).unwrap(), options, || 0.0);
    player.start(scenario).unwrap();
    play(&mut player, seconds);
    player
}

fn play(player: &mut Player, seconds: u32) {
    player.play();
    for frame in 0..=seconds * 25 {
        player.advance(f64::from(frame) * 40.0);
        player.scene();
    }
}

#[test]
fn fifteen_seconds_tell_the_three_networks_apart() {
    for (protocol, model) in registry::ALL.iter().flat_map(|protocol| MODELS.map(|model| (*protocol, model))) {
        let scenario = setup::with_model(&setup::with_protocol(&setup::opening(), protocol), model);
        let opens_at = scenario.opens_at_us.unwrap_or(0);
        // A prelude takes up to 15 s of its own.
        let has_prelude = scenario.script.iter().any(|step| matches!(step.verb, Verb::FixDelay(_)));
        let player = watch(&scenario, if has_prelude { 30 } else { 15 });
        let (world, name) = (player.session().world(), format!("{} {model:?}", protocol.id));
        let late = delays(world).iter().filter(|(sent, us)| sent + us > opens_at && *us > 2 * DELTA_US).count();
        let progress: Vec<u64> = progress(world).into_iter().filter(|at| *at > opens_at).collect();
        assert_eq!((late > 0, lost(world)), (model != Model::Synchronous, 0), "{name}");
        match model {
            Model::Synchronous => assert!(!progress.is_empty(), "{name}"),
            // The player stops where the nodes disagree.
            Model::PartiallySynchronous if protocol.id.starts_with("floodset") => {
                assert!(world.monitor().violated().is_some(), "{name}: {opens_at} to {}", world.now())
            }
            Model::PartiallySynchronous => {
                let (from, gst) = (events(world, EventKind::Destabilize)[0].at, world.stabilized_at().expect(&name));
                assert!(progress.iter().any(|at| *at > gst), "{name} resumes");
                let waits = !progress.iter().any(|at| (from + 100_000..gst).contains(at));
                assert!(
                    waits,
                    "{name} commits before GST, although the page says that it stalls then; see “Describe it” in {GUIDE}"
                );
            }
            Model::Asynchronous if protocol.has_failover() => {
                assert!(suspects_live_leader(&scenario, world.now()), "{name}");
            }
            Model::Asynchronous => {}
        }
    }
}

/// Returns whether a timeout makes a node abandon a live leader between the scenario's opening and `until`.
fn suspects_live_leader(scenario: &Scenario, until: u64) -> bool {
    let mut session = Session::try_new(scenario.clone()).unwrap();
    session.advance(scenario.opens_at_us.unwrap());
    let leaders = |world: &World| NodeId::all(5).map(|node| world.cluster().summary(node)?.leader).collect::<Vec<_>>();
    loop {
        let before = leaders(session.world());
        if !session.step() || session.world().now() > until {
            return false;
        }
        let (world, event) = (session.world(), *session.world().trace().events.last().unwrap());
        let (was, is) = (before[event.node.index()], leaders(world)[event.node.index()]);
        if event.kind == EventKind::Fire
            && was != is
            && was.is_some_and(|leader| leader != event.node && world.up().contains(leader))
        {
            return true;
        }
    }
}

#[test]
fn one_click_stalls_a_log_and_another_ends_the_stall() {
    let mut leaks = Vec::new();
    for protocol in registry::ALL.iter().filter(|protocol| protocol.has_failover()) {
        for (nodes, model) in [3, 5].into_iter().flat_map(|nodes| [(nodes, MODELS[1]), (nodes, MODELS[2])]) {
            let mut session = Session::try_new(setup::run_of(protocol, model, nodes, 113)).unwrap();
            let name = format!("{} {model:?} {nodes}", protocol.id);
            // The commands that were sent after the click and are committed at the time `ms`.
            let committed = |session: &mut Session, ms: u64| {
                session.advance(ms * 1000);
                let world = session.world();
                let new = world.clients().history().iter().filter(|operation| operation.invoked.0 > 5_000_000);
                let has = |node, command| {
                    world.application(node).delivered.iter().any(|delivery| delivery.command == command)
                };
                new.filter(|operation| NodeId::all(nodes.into()).any(|node| has(node, operation.command))).count()
            };
            committed(&mut session, 5000);
            assert!(session.perform(setup::network_step(session.world()).unwrap()));
            let early = committed(&mut session, 12_000);
            let held = committed(&mut session, 15_000);
            // PBFT doubles its timeout with each view that fails. After several views, it outlasts an unstable network's delays.
            let leaked = if (protocol.id, model) == ("pbft", MODELS[1]) { early } else { held };
            leaks.extend((leaked > 0).then(|| name.clone()));
            assert!(session.perform(setup::network_step(session.world()).unwrap()));
            assert!(committed(&mut session, 20_000) > 3, "{name}");
            assert_eq!(lost(session.world()), 0);
        }
    }
    assert!(leaks.is_empty(), "{leaks:?}");
}

#[test]
fn the_run_of_each_cell_shows_its_point() {
    let cells = || Cell::all(false).chain(Cell::all(true));
    let against_adversary = cells().filter(|cell| cell.model == Model::Asynchronous).map(|cell| cell.trial(true));
    for trial in cells().map(|cell| cell.trial(false)).chain(against_adversary) {
        let (cell, scenario) = (trial.cell(), trial.example());
        let name = format!("{} {:?} {}: {:?}", cell.protocol.id, cell.model, cell.crash, trial.point());
        assert_eq!((scenario.protocol, scenario.network.model), (cell.protocol, cell.model));
        let mut session = Session::try_new(scenario.checked().expect(&name)).unwrap();
        session.advance(trial.span().max(8_000_000));
        let world = session.world();
        let (progress, crashes) = (progress(world), events(world, EventKind::Crash));
        let progresses_after = |time: u64| progress.iter().any(|at| *at > time);
        let longest = delays(world).iter().map(|(_, us)| *us).max().unwrap();
        assert_eq!(crashes.len(), usize::from(cell.crash), "{name}");
        assert!(cell.crash || lost(world) == 0, "{name}");
        let violated =
            session.properties().into_iter().find(|property| matches!(property.status, Status::Violated { .. }));
        assert_eq!(violated.is_some(), trial.point() == Point::Disagreement, "{name}");
        let opens_at = scenario.opens_at_us.unwrap_or(0);
        if violated.is_some() {
            assert!(watch(&scenario, 0).session().world().monitor().violated().is_none(), "{name} opens too late");
        }
        let shown = match trial.point() {
            Point::OnTime => longest <= DELTA_US && progresses_after(opens_at),
            Point::SurvivesCrash => progresses_after(crashes[0].at),
            // A command that has passed the crashed node may still commit.
            Point::StallsWithoutSequencer if cell.protocol.problem == Problem::Replication => {
                let mut answered = world.clients().history().iter().filter(|operation| operation.answered.is_some());
                !progress.is_empty() && answered.all(|operation| operation.invoked.0 < crashes[0].at)
            }
            Point::StallsWithoutSequencer => !progress.is_empty() && !progresses_after(crashes[0].at),
            Point::ResumesAfterGst => {
                let (from, gst) =
                    (events(world, EventKind::Destabilize)[0].at, events(world, EventKind::Stabilize)[0].at);
                let waits = !progress.iter().any(|at| (from + 100_000..gst).contains(at));
                waits && longest > 5 * DELTA_US && progresses_after(gst)
            }
            Point::GoesOnDespiteDelays => longest > 5 * DELTA_US && progresses_after(opens_at),
            Point::LiveLeaderSuspected => {
                suspects_live_leader(&scenario, opens_at + 200_000) && progresses_after(opens_at + 200_000)
            }
            Point::HeldUp => {
                // A backup of PBFT times out on a new view only once a quorum has left for it. The adversary delays those
                // messages too, so a view takes seconds.
                let leaders = if cell.protocol.tolerates_byzantine_faults() { 2 } else { 4 };
                !progresses_after(trial.adversary_from().unwrap_or(0)) && world.leaderships().len() >= leaders
            }
            Point::Disagreement if cell.protocol.problem == Problem::Replication => {
                let log = |node| world.application(node).delivered.iter().map(|delivery| delivery.command);
                NodeId::all(5).any(|node| log(node).zip(log(NodeId(0))).any(|(own, other)| own != other))
            }
            Point::Disagreement => {
                let decided = |node| world.application(node).delivered.get(0).map(|delivery| delivery.command.value);
                let decisions: Vec<_> = NodeId::all(5).filter_map(decided).collect();
                decisions.iter().any(|value| *value != decisions[0])
            }
        };
        assert!(
            shown,
            "{name}: the map’s run does not show this point; for a new protocol, see “Describe it” in {GUIDE}"
        );
    }
}

#[test]
fn no_run_of_the_map_contradicts_its_promise() {
    for crash in [false, true] {
        let mut map = Map::new(crash);
        while map.advance() {}
        assert_eq!(map.cells.len(), 3 * registry::ALL.len());
        for (cell, results) in &map.cells {
            let (results, promise) = (results.as_ref().unwrap(), cell.promise());
            let name = format!("{}, {:?}, crash: {crash}; the map promises {promise:?}", cell.protocol.id, cell.model);
            assert_eq!(results.runs.len() as u64, SEEDS);
            assert_eq!(results.violated() > 0, promise.safety == Safety::NoAgreement, "{name}");
            assert_eq!(results.unstable.is_some(), cell.model == Model::PartiallySynchronous);
            if crash && matches!(promise.needs, Needs::Sequencer | Needs::AllNodes) {
                assert_eq!(
                    results.stalled() as u64,
                    SEEDS,
                    "{name}, so every run must stall; see “Describe it” in {GUIDE}"
                );
            } else if promise.progress != Liveness::NotPromised {
                assert_eq!(results.stalled(), 0, "{name}");
            } else if promise.safety == Safety::Always {
                assert!(results.stalled() <= 2, "{name}: random delays seldom stop a protocol, {}", results.stalled());
            }
            // A slow log finishes after the end of its curve.
            let is_log_without_failover =
                cell.protocol.problem == Problem::Replication && !cell.protocol.has_failover();
            let is_slow = is_log_without_failover || promise.progress == Liveness::NotPromised;
            let complete = results.runs.iter().all(|run| !run.finished || run.curve.last() == Some(&cell.max()));
            assert!(complete || crash || is_slow || cell.protocol.problem == Problem::Consensus, "{name}");
        }
    }
}

#[test]
fn the_adversary_stalls_the_map_exactly_where_progress_is_not_promised() {
    for crash in [false, true] {
        let mut map = Map::with_adversary(crash);
        map.cells.retain(|(cell, _)| cell.model == Model::Asynchronous);
        while map.advance() {}
        for (cell, results) in &map.cells {
            let (results, promise) = (results.as_ref().unwrap(), cell.promise());
            let name = format!("{} {crash}", cell.protocol.id);
            let stalls = promise.safety == Safety::Always && promise.progress == Liveness::NotPromised
                || crash && matches!(promise.needs, Needs::Sequencer | Needs::AllNodes);
            // Where logs diverge, some nodes never get a command that others have.
            let diverges = cell.protocol.is_leaderless_log() && promise.safety == Safety::NoAgreement;
            assert!(diverges || results.stalled() as u64 == if stalls { SEEDS } else { 0 }, "{name}");
            assert_eq!(results.violated() > 0, promise.safety == Safety::NoAgreement, "{name}");
        }
    }
}

#[test]
fn each_broadcast_has_a_promise_of_its_own() {
    let broadcasts = Cell::all(false).filter(|cell| cell.protocol.problem == Problem::Broadcast);
    let promises: std::collections::BTreeSet<_> =
        broadcasts.map(|cell| words::promise(cell.protocol, cell.promise())).collect();
    assert_eq!(promises.len(), 6 * MODELS.len(), "{promises:#?}");
}

#[test]
fn on_the_map_one_liar_forks_every_log_but_pbft() {
    let mut map = Map::new(false).with_byzantine();
    while map.advance() {}
    assert_eq!(map.cells.len(), 3 * registry::ALL.iter().filter(|protocol| protocol.allows_byzantine_nodes()).count());
    for (cell, results) in &map.cells {
        let (results, name) = (results.as_ref().unwrap(), format!("{}, {:?}", cell.protocol.id, cell.model));
        let is_tolerant = cell.protocol.tolerates_byzantine_faults();
        assert_eq!(results.violated() == 0, is_tolerant, "{name}");
        assert!(!is_tolerant || cell.model == Model::Asynchronous || results.stalled() == 0, "{name}");
        let mut session = Session::try_new(cell.trial(false).with_byzantine(true).example()).unwrap();
        session.advance(LIMIT_US);
        assert_eq!(
            (session.world().byzantine_nodes().len(), session.world().monitor().violated().is_none()),
            (1, is_tolerant),
            "{name}"
        );
    }
}

/// The results of theory, written down for each row: `+` promised, `?` observed only, `=` stalls, `x` diverges.
#[test]
fn each_square_of_the_map_shows_what_theory_predicts() {
    let wanted = [
        ("multi-paxos raft zab vr", "++?=x ++?=x"),
        ("sequencer lamport", "++++. ====."),
        ("floodset-log", "+xxx. +xxx."),
        ("ben-or-log", "++++. ++++."),
        ("pbft", "++?=+ ++?=+"),
        ("floodset", "+xxx. +xxx."),
        ("ben-or", "++++. ++++."),
        ("paxos", "++?=. ++?=."),
        ("best-effort reliable fifo causal", "++++. ++++."),
    ];
    let mut found = Vec::new();
    for row in Row::all() {
        let sign = |column, crash| match row.square(column, crash).map(|square| square.outcome().unwrap().verdict) {
            Some(Verdict::Promised) => '+',
            Some(Verdict::Observed) => '?',
            Some(Verdict::Stalls) => '=',
            Some(Verdict::Diverges) => 'x',
            None => '.',
        };
        let signs = [false, true].map(|crash| String::from_iter(Column::ALL.map(|column| sign(column, crash))));
        // A new protocol joins the end of a row, or begins a row of its own.
        let ids: Vec<&str> = row.protocols().map(|protocol| protocol.id).collect();
        let known = wanted.iter().find(|(names, _)| ids.starts_with(&Vec::from_iter(names.split(' '))));
        let (names, predicted) =
            known.unwrap_or_else(|| panic!("add the map's row {ids:?} to `wanted` in {}", file!()));
        assert_eq!(signs.join(" "), *predicted, "{ids:?}");
        found.push(*names);
    }
    assert_eq!(found, wanted.map(|(names, _)| names), "list `wanted` in the order of the map’s rows, in {}", file!());
}

#[test]
fn a_newly_chosen_protocol_starts_with_a_fault_free_run() {
    for protocol in registry::ALL {
        let scenario = setup::first_run(&setup::opening(), protocol);
        let mut session = Session::try_new(scenario.checked().unwrap()).unwrap();
        session.advance(5_000_000);
        let (world, name) = (session.world(), protocol.id);
        assert!(!progress(world).is_empty() && world.monitor().violated().is_none(), "{name}");
        assert!(delays(world).iter().all(|(_, us)| *us <= DELTA_US), "{name}");
        assert!(protocol.leader_word.is_none() || world.leaderships().len() <= 1, "{name} has a contest for the lead");
        assert_eq!((is_about_delays(world), is_about_clocks(world)), (name.starts_with("floodset"), false), "{name}");
        let chosen = setup::with_model(&setup::opening(), Model::Asynchronous);
        assert_eq!(
            setup::first_run(&chosen, protocol),
            setup::with_protocol(&chosen, protocol),
            "{name} keeps a chosen network"
        );
    }
}

#[test]
fn delays_and_clocks_become_relevant_only_after_a_timing_fault() {
    let after = |verb| {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.advance(setup::OPENING_US);
        assert!(session.perform(verb));
        session.advance(setup::OPENING_US + 200_000);
        (is_about_delays(session.world()), is_about_clocks(session.world()))
    };
    assert_eq!(after(Verb::Crash { node: NodeId(2) }), (false, false));
    assert_eq!(after(Verb::Cut { from: NodeId(2), to: NodeId(0) }), (false, false));
    assert_eq!(after(Verb::Destabilize(setup::beyond_timeouts(&setup::opening()))), (true, false));
    assert_eq!(after(Verb::Skew { node: NodeId(0), by_us: 200_000, ppm: 0 }), (true, true));
}

#[test]
fn each_pair_is_the_same_run_whichever_is_chosen_first() {
    let opening = setup::resized(&setup::opening(), 4);
    for protocol in registry::ALL {
        for model in MODELS {
            let start = setup::with_model(&opening, other_than(model));
            let protocol_first = setup::with_model(&setup::first_run(&start, protocol), model);
            let network_first = setup::first_run(&setup::with_model(&start, model), protocol);
            // Where no message is late, a newly chosen protocol like Paxos has no rival proposer.
            let can_duel =
                protocol.problem == Problem::Consensus && protocol.timing == TimingModel::PartiallySynchronous;
            let is_plain = can_duel && model == Model::Synchronous;
            assert_eq!(protocol_first == network_first, !is_plain, "{}, {model:?}", protocol.id);
        }
    }
}

fn other_than(model: Model) -> Model {
    MODELS.into_iter().cycle().skip_while(|other| *other != model).nth(1).unwrap()
}

#[test]
fn only_a_protocol_outside_its_model_has_a_note_and_only_an_unsafe_one_a_warning() {
    for protocol in registry::ALL {
        for model in MODELS {
            let session = Session::try_new(setup::run_of(protocol, model, 4, 1)).unwrap();
            let note = network::words::note(protocol, Timing::Kept, Outlook::of(session.world(), Timing::Kept));
            let expected_warning = match (protocol.timing, model) {
                (TimingModel::Synchronous, Model::PartiallySynchronous | Model::Asynchronous) => Some(true),
                (TimingModel::PartiallySynchronous, Model::Asynchronous) => Some(false),
                _ => None,
            };
            assert_eq!(note.map(|(warning, _)| warning.is_some()), expected_warning, "{}, {model:?}", protocol.id);
        }
    }
}
