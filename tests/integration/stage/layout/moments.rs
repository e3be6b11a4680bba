//! Generates layouts to check: a simulated user (a visitor) picks a random run, injects faults, and views the stage
//! (the picture of the nodes) in windows of many sizes.

use consensus_engine::session::Session;
use consensus_narration::beats::{self, Beat};
use consensus_presentation::player::scene::Scene;
use consensus_protocols::protocol::liars::{FIRST_LIAR, LIARS, SECOND_FACE};
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue};
use consensus_simulation::scenario::{Action, Scenario, Verb, library};
use consensus_simulation::simulation::{Random, World};
use consensus_stage::detail::{Attention, Detail, Topic};
use consensus_stage::evidence::Evidence;
use consensus_stage::layout::{Board, Content, Layout, NameWidths, Room, layout};
use consensus_stage::links::Links;
use consensus_stage::topics::Topics;
use consensus_stage::traffic::{FrameState, Traffic};
use consensus_views::perspective::Perspective;
use consensus_views::protocols::broadcast::held_back::HeldBack;
use consensus_views::protocols::logs::Logs;
use consensus_views::protocols::past::Past;
use consensus_views::protocols::picture::Picture;
use consensus_views::protocols::twins::TwinStates;
use consensus_views::protocols::work::OpenWork;
use consensus_views::setup;
use consensus_views::state::cluster::Cluster;
use consensus_views::state::violation::BrokenGuarantee;
use std::collections::BTreeSet;
use test_support::cases::{Case, cases};

/// The number of moments that are sampled in one visit.
pub(super) const SAMPLES: u64 = 25;

/// `[width, maximum height, font size, side panel width]` in px, for phones, an embed, the workbench, laptops and
/// projectors. A panel of width 0 appears below the rows.
const WINDOWS: [[f64; 4]; 10] = [
    [331.0, 300.0, 13.5, 0.0],
    [378.0, 420.0, 13.5, 0.0],
    [710.0, 400.0, 13.5, 0.0],
    [644.0, 300.0, 13.5, 200.0],
    [944.0, 420.0, 13.5, 414.0],
    [1200.0, 380.0, 13.5, 424.0],
    [1328.0, 620.0, 13.5, 508.0],
    [979.0, 500.0, 16.0, 412.0],
    [1224.0, 470.0, 20.0, 436.0],
    [1836.0, 700.0, 30.0, 602.0],
];

/// The stage at one moment, and the run behind it.
pub(super) struct Moment<'a> {
    visitor: u64,
    pub world: &'a World,
    pub room: Room,
    pub content: Content<'a>,
    pub frame_state: FrameState<'a>,
    /// Whether a lesson asks what the moving messages will do.
    pub question: bool,
    pub layout: Layout,
}

impl Moment<'_> {
    /// Returns how to find this moment again.
    pub(super) fn describe(&self) -> String {
        let (scenario, beat) = (self.world.scenario(), self.frame_state.beat.map(|beat| &beat.name));
        let (visitor, protocol, event) = (self.visitor, scenario.protocol.id, self.world.events());
        format!(
            "visitor {visitor}, {protocol} on {} nodes, event {event}, {:?}, beat {beat:?}",
            scenario.nodes, self.room
        )
    }

    /// Returns whether the messages have stopped moving.
    pub(super) fn is_at_rest(&self) -> bool {
        self.frame_state.beat.map_or(!self.frame_state.playing, |_| self.frame_state.progress >= 1.0)
    }

    /// Counts the features that this moment exercises, so that the test can assert its coverage.
    pub(super) fn features(&self) -> [(&'static str, usize); 15] {
        let Layout { board, flow, .. } = &self.layout;
        let cards = || board.rows.iter().flat_map(|row| &row.inbox.cards);
        let is_large = self.room.width > 55.0 * self.room.font && self.room.height >= board.height;
        let roomy = is_large && board.rows.len() <= 5 && cards().next().is_none();
        let beat = self.frame_state.beat.filter(|beat| roomy && self.is_at_rest() && beat.messages.len() <= 8);
        let sent = beat
            .iter()
            .flat_map(|beat| &beat.messages)
            .filter(|message| message.from != message.to && !message.label.is_empty());
        let labels: BTreeSet<&str> = sent.map(|message| message.label.as_str()).collect();
        let is_shown = |text: &str| flow.labels.iter().any(|label| label.lines.join(" ") == text);
        // Equal answers share a label, which has "each" in place of their senders.
        let is_shared = |text: &str| text.split_once(' ').is_some_and(|(_, rest)| is_shown(&format!("each {rest}")));
        let shown = labels.iter().filter(|text| is_shown(text) || is_shared(text));
        [
            ("buttons that deliver", if self.content.inboxes.by_hand { cards().count() } else { 0 }),
            ("cards with a count", cards().filter(|card| card.messages.len() > 1).count()),
            ("counts that name their kinds", cards().filter(|card| !card.label.kinds.is_empty()).count()),
            ("stripes", self.content.overview.map_or(0, |overview| overview.segments.len())),
            ("open inboxes", board.tray.iter().count()),
            ("second faces", board.second_twins.len()),
            ("tallies", board.work.iter().map(|work| work.tallies.len()).sum()),
            ("seats", board.work.iter().flat_map(|work| &work.tallies).filter(|tally| !tally.seats.is_empty()).count()),
            ("walls", board.walls.len()),
            ("moving messages", flow.marks.len()),
            ("labels", flow.labels.len()),
            ("adversaries", usize::from(self.world.network().adversarial() || self.world.has_active_adversary())),
            ("broken guarantees", self.content.broken.iter().count()),
            ("labels that a beat on a wide stage has", labels.len()),
            ("labels that it shows", shown.count()),
        ]
    }
}

/// Plays one visit. Consecutive seeds go through all protocols and networks, and every fourth opens a shipped scenario.
pub(super) fn visit(seed: u64, mut examine: impl FnMut(&Moment<'_>)) {
    let mut random = Random::stream(seed, 1);
    if seed % 4 == 3 {
        let scenario = library::LIBRARY[random.below(library::LIBRARY.len() as u64) as usize].try_scenario().unwrap();
        return play_visit(seed, random, scenario, true, examine);
    }
    let nodes = random.within(2, 9) as u8;
    for Case { protocol, model, .. } in cases([seed - seed / 4]) {
        let scenario = setup::with_protocol(&Scenario { seed, ..setup::opening() }, protocol);
        let scenario = setup::with_model(&setup::resized(&scenario, nodes), model);
        play_visit(seed, random.clone(), with_byzantine_nodes(scenario, seed), false, &mut examine);
    }
}

/// Samples a run. The visitor injects no faults into a `scripted` one.
fn play_visit(seed: u64, mut random: Random, scenario: Scenario, scripted: bool, mut examine: impl FnMut(&Moment<'_>)) {
    let nodes = u64::from(scenario.nodes);
    let max_events = nodes * if scenario.clients.is_some() { 25 } else { 2 };
    let (mut session, mut past) = (Session::try_new(scenario).unwrap(), Past::default());
    let takes_over = (!scripted && random.below(3) == 0).then(|| random.below(SAMPLES / 2));
    play(&mut session, &mut past, nodes);
    for sample in 0..SAMPLES {
        let before = session.world().events();
        if takes_over == Some(sample) {
            session.act(Action::TakeOver { seed: seed as u32 });
        }
        if let Some(action) = random_action(&mut random, session.world())
            && !scripted
        {
            session.act(action);
        }
        play(&mut session, &mut past, random.within(1, max_events));
        let narrated =
            if random.below(3) == 0 { beats::between(&session, before..session.world().events()) } else { Vec::new() };
        let beat = narrated.iter().rfind(|beat| !beat.messages.is_empty()).or(narrated.last());
        lay_out(seed, &mut random, &session, &past, beat, &mut examine);
    }
}

/// Adds Byzantine nodes to a third of the scenarios that allow them.
fn with_byzantine_nodes(mut scenario: Scenario, seed: u64) -> Scenario {
    let (mut random, nodes) = (Random::stream(seed, 2), u64::from(scenario.nodes));
    if setup::byzantine::are_possible(&scenario) && random.below(3) == 0 {
        let values =
            [(LIARS, random.within(1, 2)), (FIRST_LIAR, random.below(nodes)), (SECOND_FACE, random.below(1 << nodes))];
        scenario.settings.extend(values.map(|(setting, value)| (setting.name, SettingValue::Integer(value))));
    }
    scenario
}

fn play(session: &mut Session, past: &mut Past, events: u64) {
    for _ in 0..events {
        if session.next_at().is_none() || !session.step() {
            break;
        }
        past.follow(session);
    }
    past.follow(session);
}

/// Returns something that a visitor might do.
fn random_action(random: &mut Random, world: &World) -> Option<Action> {
    let all = || NodeId::all(world.scenario().nodes.into());
    let mut any = || NodeId(random.below(world.scenario().nodes.into()) as u8);
    let (node, other) = (any(), any());
    let messages: Vec<u32> = world.in_flight().map(|(_, flight)| flight.id).collect();
    let id = messages.get(random.below(messages.len().max(1) as u64) as usize).copied();
    let leader = all().find(|node| world.leadership(*node).is_some()).unwrap_or(node);
    Some(Action::Step(match random.below(24) {
        0 => Verb::Crash { node: leader },
        1 | 2 => Verb::Restart { node: all().find(|down| !world.up().contains(*down))?, disk_lost: false },
        3 => Verb::Partition { groups: vec![NodeSet::from_iter([leader, other])] },
        4 => Verb::Cut { from: node, to: (other != node).then_some(other)? },
        5 | 6 => Verb::Heal,
        7 => Verb::Slow { node, by_us: 200_000 },
        8 => Verb::Pause { node },
        9 => Verb::Resume { node: all().find(|node| world.paused(*node))? },
        10 | 11 => setup::network_step(world)?,
        12 => return Some(Action::HoldMessage { id: id? }),
        13 => return Some(Action::DuplicateMessage { id: id? }),
        _ if world.network().manual() => return Some(Action::DeliverMessage { id: id? }),
        _ => return None,
    }))
}

/// Lays out the stage as the page does, in a random window.
fn lay_out(
    visitor: u64,
    random: &mut Random,
    session: &Session,
    past: &Past,
    beat: Option<&Beat>,
    examine: &mut impl FnMut(&Moment<'_>),
) {
    let world = session.world();
    let [width, height, font, panel] = WINDOWS[random.below(WINDOWS.len() as u64) as usize];
    let has_panel = random.below(3) == 0;
    let width = width - if has_panel { panel } else { 0.0 };
    let room = Room::new(width, height * random.within(50, 100) as f64 / 100.0, font);
    let (shown, named) = (world.now(), has_panel && random.below(2) == 0);
    let scene = Scene {
        speed: 0.02,
        introduction: random.below(8) == 0,
        message: if has_panel && !named { world.in_flight().next().map(|(_, flight)| flight.id) } else { None },
        question: random.below(10) == 0,
        named,
        ..Scene::paused(session, shown)
    };
    let frame_state = FrameState::new(beat, (random.below(400) as f64 / 100.0).min(1.0), random.below(3) == 0);
    let (traffic, perspective) = (Traffic::of(&scene, frame_state), Perspective::everything(world));
    let (cluster, broken) = (Cluster::of(&perspective, shown), BrokenGuarantee::of(world));
    let opened = traffic.inboxes().waiting.first().and_then(|message| (random.below(6) == 0).then_some(message.to));
    let attention = Attention {
        cluster: &cluster,
        topics: [Topics::NONE, [Topic::Quorums, Topic::Votes, Topic::LateMessages].into_iter().collect()]
            [random.below(2) as usize],
        has_task: false,
        is_stalled: false,
        follows_steps: beat.is_some(),
        inspects: named,
    };
    let detail = if random.below(2) == 0 { Detail::ALL } else { Detail::of(attention) };
    let (work, evidence) = (OpenWork::of(world, None), Evidence::of(world, &cluster, shown));
    let (links, held_back) = (Links::of(world, &cluster), HeldBack::all(world, None));
    // Exported figures and released callers get the column with curved paths.
    let is_on_page = random.below(4) > 0;
    // The layout tells the view how many columns it has room for.
    let (mut columns, mut earlier_names) = (12, NameWidths::default());
    loop {
        let logs = Logs::of(&perspective, &cluster, columns, None);
        let overview = Logs::overview(&perspective, &cluster, &logs.columns, columns);
        let picture = Picture::of(&perspective, &cluster, past, columns);
        let twins = TwinStates::of(world, &cluster, &logs);
        let mut content = Content::new(&cluster, &logs, &picture, world.scenario().protocol.problem, traffic.inboxes());
        (content.broken, content.opened, content.numbered) = (broken.as_ref(), opened, named);
        (content.earlier_names, content.work, content.twins) = (earlier_names, work.as_ref(), twins.as_ref());
        content.evidence = Some(&evidence);
        content.overview = Some(&overview);
        content.detail = detail;
        content.links = is_on_page.then_some(&links);
        content.held_back = &held_back;
        let fitting = Board::of(&content, room).sizes.columns;
        if fitting == columns {
            let layout = layout(&content, &traffic, room);
            return examine(&Moment { visitor, world, room, content, frame_state, question: scene.question, layout });
        }
        (columns, earlier_names) = (fitting, content.name_widths());
    }
}
