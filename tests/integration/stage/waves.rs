//! Tests the two lines of text that name the messages in flight. Each describes a *wave*, a group of messages of one
//! kind. The lines must agree with the trace, and stay long enough to be read.

use consensus_engine::session::Session;
use consensus_presentation::player::{Player, SPEEDS};
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{FieldValue, NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Scenario, Verb};
use consensus_simulation::simulation::{Random, World};
use consensus_simulation::trace::{TraceMessage, Tracer};
use consensus_stage::layout::{Content, Layout, Mark, Room, layout, text_width};
use consensus_stage::signs::Glyph;
use consensus_stage::traffic::Traffic;
use consensus_stage::waves::{KindLabel, Wave, WaveLabels, WaveLine, WaveLines};
use consensus_views::protocols::picture::Picture;
use consensus_views::protocols::work::OpenWork;
use consensus_views::{colour, setup};
use std::collections::BTreeSet;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;
use test_support::ensure;

type Checked = Result<(), String>;

/// The time between two views of a playing run, ms.
const FRAME_MS: f64 = 50.0;
/// The width of a line on a phone, and the size of its font, px.
const PHONE: (f64, f64) = (366.0, 13.5);
/// The width of a line on a laptop, px.
const WIDE: f64 = 864.0;

/// A run that plays as it does on the page.
struct Screen {
    player: Player,
    lines: WaveLines,
    now: f64,
}

impl Screen {
    fn new(scenario: Scenario) -> Screen {
        let options = ViewOptions { columns: 6, details: None, top: 0, perspective: None };
        let mut player = Player::new(Session::try_new(scenario).unwrap(), options, || 0.0);
        player.skip_beginning();
        player.play();
        Screen { player, lines: WaveLines::default(), now: 0.0 }
    }

    fn of(protocol: &str) -> Screen {
        let protocol = registry::ALL.iter().find(|candidate| candidate.id == protocol).unwrap();
        Screen::new(setup::first_run(&setup::opening(), protocol))
    }

    /// Plays one frame. Returns its waves and its labels.
    fn frame(&mut self) -> (Vec<Wave>, WaveLabels) {
        self.now += FRAME_MS;
        self.player.advance(self.now);
        let (scene, frame_state) = self.player.narrated_scene();
        let traffic = Traffic::of(&scene, frame_state);
        (Wave::all(&scene, frame_state, &traffic), self.lines.update(&scene, frame_state, &traffic, self.now))
    }

    /// Returns the texts of the lines on a phone during some seconds.
    fn read(&mut self, seconds: u32) -> BTreeSet<String> {
        let lines = (0..seconds * 20).map(|_| self.frame().1.fitted(PHONE.0, PHONE.1));
        let names = |kinds: Vec<KindLabel>| kinds.into_iter().map(|kind| format!("{} ", kind.name));
        lines.flat_map(|line| names(line.other_kinds).chain(line.wave.as_ref().map(text))).collect()
    }

    /// Returns the moving tokens on a stage of this width.
    fn tokens(&mut self, width: f64) -> Vec<Mark> {
        self.layout(width).flow.marks
    }

    fn layout(&mut self, width: f64) -> Layout {
        let view = self.player.view();
        let (scene, frame_state) = self.player.narrated_scene();
        let (traffic, problem) = (Traffic::of(&scene, frame_state), scene.session.scenario().protocol.problem);
        let content = Content::new(&view.cluster, &view.logs, &Picture::Lists, problem, traffic.inboxes());
        layout(&content, &traffic, Room::new(width, 400.0, 13.5))
    }

    /// Returns what the votes on a wide stage say during some seconds.
    fn votes(&mut self, seconds: u32) -> BTreeSet<String> {
        let mut votes = BTreeSet::new();
        for _ in 0..seconds * 20 {
            self.frame();
            votes.extend(self.tokens(WIDE).iter().filter_map(|token| token.sign.vote.as_deref().map(str::to_owned)));
        }
        votes
    }

    fn world(&self) -> &World {
        self.player.session().world()
    }
}

fn text(line: &WaveLine) -> String {
    format!("{} {}{}", line.name, line.route, line.details())
}

/// Returns a visitor's run.
fn random_screen(Case { protocol, model, seed }: Case, random: &mut Random) -> Screen {
    let scenario = setup::first_run(&Scenario { seed, ..setup::opening() }, protocol);
    let scenario = setup::resized(&scenario, random.within(2, 7) as u8);
    let mut screen = Screen::new(setup::with_model(&scenario, model));
    screen.player.set_speed(random.within(3, SPEEDS.len() as u64 - 2) as usize);
    screen
}

fn random_fault(random: &mut Random, world: &World) -> Option<Verb> {
    let node = NodeId(random.below(world.scenario().nodes.into()) as u8);
    match random.below(6) {
        0 => Some(Verb::Crash { node }),
        1 => Some(Verb::Restart { node, disk_lost: false }),
        2 => Some(Verb::Partition { groups: vec![NodeSet::of(node)] }),
        3 => Some(Verb::Heal),
        4 => Some(Verb::Pause { node }),
        _ => setup::network_step(world),
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Returns all numbers, nodes and commands that a message names.
fn facts(world: &World, message: &TraceMessage) -> BTreeSet<String> {
    fn collect(world: &World, value: &FieldValue, facts: &mut Vec<String>) {
        match value {
            FieldValue::List(items) | FieldValue::Set(items) => {
                items.iter().for_each(|item| collect(world, item, facts))
            }
            FieldValue::Record(fields) => fields.iter().for_each(|(_, field)| collect(world, field, facts)),
            FieldValue::Command(command) => facts.push(colour::name(*command, world.values())),
            other => facts.push(other.show(&|value| world.values().show(value))),
        }
    }
    let contents = &message.contents;
    let mut facts = vec![message.record.from.to_string(), contents.commands.len().to_string()];
    facts.extend(
        contents
            .commands
            .iter()
            .flat_map(|(index, carried)| [index.to_string(), colour::name(*carried, world.values())]),
    );
    message.fields.iter().for_each(|(_, field)| collect(world, field, &mut facts));
    facts.iter().flat_map(|fact| words(fact)).map(str::to_owned).collect()
}

/// Returns whether one end of a route, such as "n0, n1", "3 nodes" or "all", names these nodes.
fn names_nodes(text: &str, nodes: NodeSet, opposite: NodeSet, cluster: NodeSet) -> bool {
    match (text, text.strip_suffix(" nodes")) {
        ("all", _) => nodes == cluster || opposite.len() == 1 && nodes == cluster.difference(opposite),
        (_, Some(count)) => count == nodes.len().to_string(),
        _ => words(text).eq(nodes.iter().map(|node| node.to_string())),
    }
}

fn agrees_with_trace(world: &World, tracer: &Tracer, wave: &Wave) -> Checked {
    let protocol = world.scenario().protocol;
    let records = || wave.messages.iter().map(|id| world.trace().messages[*id as usize]);
    ensure!(records().all(|record| protocol.message_kinds()[usize::from(record.kind)].name == wave.kind.name));
    let senders: NodeSet = records().map(|record| record.from).collect();
    let receivers: NodeSet = records().map(|record| record.to).collect();
    let (route, cluster) = (wave.route(), NodeId::all(world.scenario().nodes.into()).collect());
    let (from, to) = route.split_once(" → ").ok_or("no arrow")?;
    ensure!(names_nodes(from, senders, receivers, cluster) && names_nodes(to, receivers, senders, cluster));
    for message in tracer.in_flight().filter(|message| wave.messages.contains(&message.id)) {
        let facts = facts(world, message);
        let is_fact = |word: &str| !word.contains(|character: char| character.is_ascii_digit()) || facts.contains(word);
        for field in wave.fields() {
            ensure!(field.split(" or ").any(|value| words(value).all(is_fact)), "“{field}” is not in {message:?}");
            let epoch = protocol.epoch_word.and_then(|word| field.strip_prefix(word)?.trim().parse::<u64>().ok());
            ensure!(epoch.is_none_or(|epoch| epoch == message.contents.epoch), "“{field}” for {message:?}");
        }
    }
    Ok(())
}

#[test]
fn every_label_agrees_with_the_trace() {
    let mut checked = 0;
    let effort = TestEffort::new(48, 96);
    for case in cases(effort.seeds()) {
        let seed = case.seed;
        let mut random = Random::stream(seed, 1);
        let mut screen = random_screen(case, &mut random);
        for frame in 0..160 {
            if frame % 40 == 20
                && let Some(fault) = random_fault(&mut random, screen.world())
            {
                screen.player.act(Action::Step(fault));
            }
            let (waves, labels) = screen.frame();
            let line = labels.fitted(PHONE.0, PHONE.1);
            let names = line.other_kinds.iter().map(|kind| kind.name.to_owned());
            let whole: String = line.wave.iter().map(text).chain(names).collect();
            assert!(text_width(&whole, PHONE.1, false) <= PHONE.0, "seed {seed}: {line:?}");
            if frame % 4 != 0 {
                continue;
            }
            let tracer = Tracer::new(screen.world().clone());
            for wave in &waves {
                agrees_with_trace(screen.world(), &tracer, wave)
                    .unwrap_or_else(|why| panic!("seed {seed}: {why}: {wave:?}"));
                checked += 1;
            }
        }
    }
    assert!(checked > effort.scaled(3000), "only {checked} waves");
}

#[test]
fn a_name_stays_long_enough_to_be_read_and_is_marked_when_its_messages_are_gone() {
    let mut changes = 0;
    let effort = TestEffort::new(32, 48);
    for case in cases(effort.seeds()) {
        let seed = case.seed;
        let mut screen = random_screen(case, &mut Random::stream(seed, 2));
        let mut shown: [Option<(&str, f64)>; 2] = [None; 2];
        let mut recent: Vec<(&str, f64)> = Vec::new();
        for _ in 0..200 {
            let (waves, WaveLabels { lines, .. }) = screen.frame();
            if !screen.player.playing() {
                break;
            }
            recent.retain(|(_, at)| screen.now - at <= 200.0);
            recent.extend(waves.iter().map(|wave| (wave.kind.name, screen.now)));
            assert!(waves.is_empty() || lines.iter().any(Option::is_some), "seed {seed}: {waves:?}");
            for (shown, line) in shown.iter_mut().zip(&lines) {
                let name = line.as_ref().map(|line| line.name);
                let is_current = line.as_ref().is_some_and(|line| !line.is_past);
                assert!(
                    !is_current || recent.iter().any(|(recent_name, _)| Some(*recent_name) == name),
                    "seed {seed}: {line:?}"
                );
                if name != shown.map(|(name, _)| name) {
                    assert!(shown.is_none_or(|(_, since)| screen.now - since >= 1200.0), "seed {seed}: {shown:?}");
                    *shown = name.map(|name| (name, screen.now));
                    changes += 1;
                }
            }
        }
    }
    assert!(changes > effort.scaled(150), "only {changes} changes");
}

#[test]
fn every_token_with_a_sign_has_its_kind_named() {
    let mut frames_with_three_kinds = 0;
    let effort = TestEffort::new(32, 48);
    for case in cases(effort.seeds()) {
        let seed = case.seed;
        let mut random = Random::stream(seed, 3);
        let mut screen = random_screen(case, &mut random);
        for frame in 0..120 {
            if frame % 40 == 20
                && let Some(fault) = random_fault(&mut random, screen.world())
            {
                screen.player.act(Action::Step(fault));
            }
            let mut named = BTreeSet::new();
            let line = screen.frame().1.fitted(WIDE, PHONE.1);
            named.extend(line.wave.map(|wave| wave.name));
            named.extend(line.other_kinds.iter().map(|kind| kind.name));
            let tokens = screen.tokens(WIDE).into_iter().filter(|token| token.sign.glyph != Glyph::Plain);
            let world = screen.world();
            let kinds = tokens.filter_map(|token| Some(world.trace().messages[token.message? as usize].kind));
            let moving: BTreeSet<&str> =
                kinds.map(|kind| world.scenario().protocol.message_kinds()[usize::from(kind)].name).collect();
            assert!(moving.is_subset(&named), "seed {seed}: {moving:?} move, but {named:?} are named");
            frames_with_three_kinds += usize::from(moving.len() > 2);
        }
    }
    assert!(frames_with_three_kinds > effort.scaled(20), "only {frames_with_three_kinds} frames");
}

#[test]
fn a_round_is_drawn_when_its_first_node_is_cut_off() {
    for protocol in ["ben-or-log", "pbft", "floodset-log"] {
        let mut screen = Screen::of(protocol);
        screen.player.act(Action::Step(Verb::Partition { groups: vec![NodeSet::of(NodeId(0))] }));
        let lines = (0..600).flat_map(|_| screen.frame().1.lines).flatten();
        let remarks: BTreeSet<String> =
            lines.flat_map(|line| line.fields).filter(|field| field.contains("stand out")).collect();
        assert_eq!(Vec::from_iter(remarks), ["those to n1 stand out"], "{protocol}");
    }
}

#[test]
fn each_protocol_names_its_messages_on_a_phone() {
    let expected = [
        ("best-effort", ["Data n", "Ack "]),
        ("reliable", ["Data n", "Relay "]),
        ("fifo", ["Data n", "Relay "]),
        ("causal", [" · VT [", "Relay "]),
        ("sequencer", ["Request n", " as no. "]),
        ("floodset", ["Flood all → all · round 1", "Flood all → all · round 2"]),
        ("ben-or", ["Report all → all · round 1 · 0 or 1", "Proposal "]),
        ("paxos", ["Prepare n0 → all · ballot 5", "Accept n0 → all · ballot 5 · red"]),
        ("multi-paxos", [" in slot ", "Accepted "]),
        ("raft", ["AppendEntries ", " · has index "]),
        ("zab", [" as zxid ⟨1,", "COMMIT n4 → all"]),
        ("vr", ["PREPARE n0 → all · A3 as op 8", "PREPAREOK "]),
        ("lamport", ["Data n", "Ack "]),
        ("floodset-log", ["Flood all → all", " · round 2"]),
        ("ben-or-log", ["Votes ", "Proposals "]),
        ("pbft", ["PRE-PREPARE n0 → all", "COMMIT all → all"]),
    ];
    for info in registry::ALL {
        let protocol = info.id;
        let texts = Screen::of(protocol).read(30);
        let names_kind = |text: &String| info.message_kinds().iter().any(|kind| text.contains(kind.name));
        assert!(texts.iter().any(names_kind), "{protocol} names no kind of message: {texts:#?}");
        for part in expected.iter().filter(|(id, _)| *id == protocol).flat_map(|(_, parts)| parts) {
            assert!(texts.iter().any(|text| text.contains(part)), "{protocol} lacks “{part}”: {texts:#?}");
        }
    }
}

#[test]
fn the_message_under_the_pointer_shows_all_its_fields() {
    let mut screen = Screen::of("raft");
    let carries_entry = |wave: &Wave| wave.fields().iter().any(|field| field.contains(" at index "));
    let wave = (0..200).flat_map(|_| screen.frame().0).find(carries_entry).unwrap();
    let (scene, mut frame_state) = screen.player.narrated_scene();
    frame_state.pointed = Some(wave.messages[0]);
    let [Some(line), None] =
        screen.lines.update(&scene, frame_state, &Traffic::of(&scene, frame_state), screen.now).lines
    else {
        panic!("the message must take both lines");
    };
    let names: Vec<&str> = line.fields.iter().filter_map(|field| Some(field.split_once(" = ")?.0)).collect();
    assert_eq!((line.name, line.route.as_str()), ("AppendEntries", "n2 → n0"));
    assert!(["term", "prevLogIndex", "entries", "leaderCommit"].iter().all(|name| names.contains(name)), "{line:?}");
}

#[test]
fn a_vote_shows_what_it_is_for() {
    let after_crash = |protocol: &str| {
        let mut screen = Screen::of(protocol);
        let leader = |world: &World| NodeId::all(5).find(|node| world.leadership(*node).is_some());
        screen.player.act(Action::Step(Verb::Crash { node: leader(screen.world()).unwrap() }));
        let mut votes = BTreeSet::new();
        while leader(screen.world()).is_none() {
            assert!(screen.player.playing(), "{protocol} has stopped at event {}", screen.world().events());
            votes.extend(screen.votes(1));
        }
        // A promise shows the value that it reports instead.
        let expected = if protocol == "multi-paxos" {
            "✓ C2".to_owned()
        } else {
            format!("for {}", leader(screen.world()).unwrap())
        };
        assert!(votes.contains(&expected), "{protocol}: {votes:?}");
    };
    ["raft", "multi-paxos", "zab", "vr"].into_iter().for_each(after_crash);
    assert!(Screen::of("ben-or-log").votes(10).iter().any(|vote| vote.ends_with(" in") || vote.ends_with(" out")));
    assert!(Screen::of("paxos").votes(10).contains("red"));
    assert!(Screen::of("pbft").votes(10).iter().any(|vote| vote.starts_with('A')));
}

#[test]
fn a_tossed_coin_is_the_first_chip_of_its_node() {
    let lesson: serde_json::Value =
        serde_json::from_str(include_str!("../../../www/lessons/a-log-with-coins.json")).unwrap();
    let mut session =
        Session::try_new(Scenario::try_from_json(lesson["steps"][2]["scenario"].to_string()).unwrap()).unwrap();
    let mut tossers = BTreeSet::new();
    while session.next_at().is_some() && session.step() {
        for (node, work) in OpenWork::of(session.world(), None).unwrap().nodes.iter().enumerate() {
            assert!(work.chips.is_sorted_by_key(|chip| !chip.is_tossed), "{work:?}");
            tossers.extend(work.chips.iter().any(|chip| chip.is_tossed).then_some(node));
        }
    }
    assert_eq!(tossers.len(), 3);
}
