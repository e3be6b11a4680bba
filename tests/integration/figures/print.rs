//! Tests that printed space–time diagrams are legible and respect the author's options. By default, a diagram shows its
//! scenario's *point*: the range of events that the scenario is meant to demonstrate.

use super::{assert_plain, from, shipped, spacetime, svg_text, texts};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Kind, Moment, Options, Request};
use consensus_narration::beats;
use consensus_simulation::scenario::library;
use consensus_simulation::simulation::Random;
use roxmltree::{Document, Node};
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

/// Returns a shipped scenario at its end, as the command line opens it.
pub(crate) fn finished(name: &str) -> Session {
    let mut session = shipped(name, 0);
    session.run();
    session
}

fn steps() -> Request {
    Request { steps: Some(true), ..spacetime() }
}

pub(crate) fn options(choose: impl FnOnce(&mut Options)) -> Options {
    let mut options = Options::default();
    choose(&mut options);
    options
}

pub(crate) fn draw(session: &Session, request: &Request, options: &Options) -> (String, Vec<String>) {
    let figure = Figure::with(session, 0, request, options).unwrap();
    (figure.svg(), figure.advice().to_vec())
}

/// Returns the left, top, right and bottom edges of a text, using approximate character widths of Helvetica.
fn text_box(text: Node<'_, '_>) -> [f64; 4] {
    let number = |name: &str| text.attribute(name).unwrap().parse::<f64>().unwrap();
    let transform = text.parent().unwrap().attribute("transform").unwrap_or("translate(0 0)");
    let offset: Vec<f64> =
        transform[10..transform.len() - 1].split(' ').map(|number| number.parse().unwrap()).collect();
    let (x, y, size) = (number("x") + offset[0], number("y") + offset[1], number("font-size"));
    let widths = text
        .text()
        .unwrap()
        .chars()
        .map(|character| if " iljIJftr.,:;'’()-/!".contains(character) { 0.28 } else { 0.54 });
    let width = widths.sum::<f64>() * size;
    let left = match text.attribute("text-anchor") {
        Some("middle") => x - width / 2.0,
        Some("end") => x - width,
        _ => x,
    };
    [left, y - 0.75 * size, left + width, y + 0.2 * size]
}

/// Asserts that the figure is `width_mm` wide, and that each text is at least 7 pt, is within the page and overlaps no
/// other. Returns the height in millimetres.
fn assert_legible(svg: &str, width_mm: u64, case: &str) -> f64 {
    assert_plain(svg);
    let document = Document::parse(svg).unwrap();
    let root = document.root_element();
    assert_eq!(root.attribute("width"), Some(&*format!("{width_mm}mm")), "{case}");
    let view: Vec<f64> = root.attribute("viewBox").unwrap().split(' ').map(|number| number.parse().unwrap()).collect();
    let mm_per_unit = width_mm as f64 / view[2];
    let mut boxes: Vec<(&str, [f64; 4])> = Vec::new();
    for text in root.descendants().filter(|node| node.has_tag_name("text")) {
        let (label, a) = (text.text().unwrap(), text_box(text));
        let points = text.attribute("font-size").unwrap().parse::<f64>().unwrap() * mm_per_unit / 25.4 * 72.0;
        assert!(points >= 7.0, "{case}: {label} has {points} pt");
        assert!(a[0] >= 0.0 && a[1] >= 0.0 && a[2] <= view[2] && a[3] <= view[3], "{case}: {label} is cut off");
        let covered = boxes.iter().find(|(_, b)| a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3]);
        assert!(covered.is_none(), "{case}: {label} covers {covered:?}");
        boxes.push((label, a));
    }
    view[3] * mm_per_unit
}

#[test]
fn the_default_of_every_shipped_scenario_shows_its_point_on_one_page() {
    for scenario in library::all().chain(library::BUGS) {
        let (name, session) = (scenario.stem, shipped(scenario.stem, 0));
        let (svg, advice) = draw(&session, &spacetime(), &options(|options| options.whole_point = true));
        let height = assert_legible(&svg, 160, name);
        assert!(advice.is_empty() && height <= 250.0, "{name}: {height} mm, {advice:?}");
        let (visible_text, labels) = (svg_text(&svg), texts(&svg, "text"));
        let point_beats = beats::between(&session, beats::point(&session));
        let last = point_beats.last().unwrap_or_else(|| panic!("{name} has no point"));
        // The diagram's last round may end after the scenario's point.
        let (_, range) = visible_text.split_once("(events ").unwrap();
        let end: u32 = range.split([' ', ')']).nth(2).unwrap().parse().unwrap();
        assert!((last.events.end - 1..last.events.end + 400).contains(&end), "{name}: {visible_text}");
        let mut at_point = shipped(name, 0);
        at_point.seek(last.events.end);
        assert_eq!(visible_text.contains("Broken: "), at_point.world().monitor().violated().is_some(), "{name}");
        let labelled = |name: &str| labels.iter().any(|label| label.split(['(', ' ']).any(|word| word == name));
        for kind in session.scenario().protocol.message_kinds() {
            let is_heartbeat = ["Heartbeat", "HeartbeatResponse", "Alive", "PING", "PONG"].contains(&kind.name);
            let in_label = |text: &String| text.rsplit("× ").next().unwrap().split('(').next() == Some(kind.name);
            // A heartbeat is drawn only as the cause of a rejection.
            let has_rejection = ["refused", "Nack"].iter().any(|word| visible_text.contains(word));
            assert!(!is_heartbeat || has_rejection || !labels.iter().any(in_label), "{name}: {}", kind.name);
            assert!(
                !labels.iter().any(|label| label.starts_with(&format!("{}(", kind.short))),
                "{name}: {}",
                kind.short
            );
        }
        let kinds = session.scenario().protocol.message_kinds();
        let round = point_beats
            .iter()
            .filter(|beat| !beat.folded)
            .flat_map(|beat| &beat.messages)
            .find(|message| message.from != message.to);
        assert!(round.is_none() || kinds.iter().any(|kind| labelled(kind.name)), "{name} has no message");
    }
}

#[test]
fn any_range_of_any_run_can_be_read() {
    let mut incomplete = Vec::new();
    for Case { protocol, seed, .. } in cases(TestEffort::new(32, 120).seeds()) {
        let mut random = Random::stream(seed, 39);
        let mut session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        session.seek(random.within(1, 900) as u32);
        let first = session.world().events().saturating_sub(random.within(1, 120) as u32);
        let steps = [None, Some(true), Some(false)][random.below(3) as usize];
        let request = Request { from: (seed % 4 > 0).then_some(Moment::Event(first)), steps, ..spacetime() };
        let width = random.within(100, 240);
        let options =
            options(|options| (options.width_mm, options.heartbeats) = (Some(width), Some(random.below(4) == 0)));
        let (svg, advice) = draw(&session, &request, &options);
        let case = format!("{} with seed {seed}", protocol.id);
        let mut rounds = options.clone();
        rounds.rounds = true;
        assert_legible(&draw(&session, &Request { steps: None, ..request }, &rounds).0, width, &case);
        assert_legible(&svg, width, &case);
        // An explicitly requested time axis may omit labels and symbols.
        let lacking = advice.iter().find(|message| steps != Some(false) && message.contains("no room"));
        incomplete.extend(lacking.map(|advice| format!("{case}: {advice}")));
        assert!(!svg_text(&svg).contains("Choose"), "{case}");
    }
    assert!(incomplete.is_empty(), "{incomplete:#?}");
}

#[test]
fn a_finished_scenario_shows_its_point_and_a_moment_what_its_fault_has_caused() {
    let duel = draw(&finished("paxos-duel"), &spacetime(), &Options::default()).0;
    assert_eq!(duel, draw(&shipped("paxos-duel", 0), &spacetime(), &Options::default()).0);
    assert!(["Prepare", "Promise", "Nack", "not to scale"].iter().all(|word| svg_text(&duel).contains(word)), "{duel}");
    let later = svg_text(&draw(&shipped("raft-split-brain", 9000), &spacetime(), &Options::default()).0);
    assert!(later.contains("becomes leader of term 2") && later.contains("Later, the network is healed"), "{later}");
}

#[test]
fn ben_or_shows_its_coins_and_the_messages_that_count() {
    let svg = draw(&finished("ben-or-coin"), &steps(), &Options::default()).0;
    let labels = texts(&svg, "text");
    for expected in ["tosses 0", "tosses 1", "adopts 1", "decides 1", "coin toss"] {
        assert!(labels.iter().any(|label| label == expected), "{expected}: {labels:?}");
    }
    assert!(!labels.iter().any(|label| label == "lost"), "n4 is down from the beginning, and counts nothing");
}

#[test]
fn floodset_shows_which_broadcasts_are_cut_short() {
    let diagram = Figure::try_of(&finished("floodset-rounds"), 0, &Request::default()).unwrap().mermaid().unwrap();
    let receivers = |label: &str| diagram.matches(label).count();
    assert_eq!([receivers("Flood(round 1, red)"), receivers("Flood(round 1, green)")], [1, 3], "{diagram}");
    assert!(diagram.contains("n1-xn0: Flood(round 1, green)"), "{diagram}");
    let labels = texts(&draw(&finished("floodset-rounds"), &steps(), &Options::default()).0, "text");
    assert_eq!(labels.iter().filter(|label| label.ends_with("(round 1, green)")).count(), 1, "{labels:?}");
}

#[test]
fn heartbeats_and_kinds_of_message_can_be_chosen() {
    let session = shipped("raft-split-brain", 3450);
    let visible_text = |options: Options| svg_text(&draw(&session, &from(3200), &options).0);
    let usual = visible_text(Options::default());
    assert!(usual.contains("RequestVoteResponse") && usual.contains("Heartbeats are not drawn"), "{usual}");
    assert!(
        !usual.contains("(term 1)")
            && visible_text(options(|options| options.heartbeats = Some(true))).contains("(term 1)")
    );
    let votes = visible_text(options(|options| options.messages = Some(vec!["requestvote".to_owned()])));
    assert!(votes.contains("Only RequestVote messages are drawn") && !votes.contains("Response"), "{votes}");
    let unknown = options(|options| options.messages = Some(vec!["Prepare".to_owned()]));
    let rejection = Figure::with(&session, 0, &Request::default(), &unknown).err().unwrap();
    assert!(
        rejection.to_string().starts_with("Raft has no message \"Prepare\"; its messages are RequestVote, "),
        "{rejection}"
    );
    let rows = Request { kind: Some(Kind::Rows), ..Request::default() };
    assert!(Figure::with(&session, 0, &rows, &options(|options| options.bare = true)).is_err());
}

#[test]
fn a_bare_figure_reveals_no_outcome() {
    let bare = options(|options| options.bare = true);
    for name in ["paxos-own-value", "paxos-one-value", "raft-split-brain", "raft-commit-older-term", "fifo-two-orders"]
    {
        let session = finished(name);
        let (svg, advice) = draw(&session, &Request::default(), &bare);
        let diagram = Figure::with(&session, 0, &Request::default(), &bare).unwrap().mermaid().unwrap();
        let full = draw(&session, &spacetime(), &Options::default()).0;
        let title = session.scenario().title.clone();
        let spoilers =
            ["becomes", "decide", "Decided", "commit", "deliver", "iolat", "Broken", "missing", "seed", &title];
        assert!(spoilers.iter().filter(|word| full.contains(*word)).count() >= 3, "{name}");
        for word in spoilers {
            assert!(!svg.contains(word) && !diagram.contains(word), "{name}: {word}");
        }
        assert!(svg.matches("z\" fill").count() >= 2 && advice[0].contains("may still reveal the outcome"), "{name}");
        assert_legible(&svg, 160, name);
    }
}

#[test]
fn advice_stays_out_of_the_figure() {
    let session = shipped("raft-split-brain", 3450);
    let (svg, advice) = draw(&session, &Request { steps: Some(false), ..from(0) }, &Options::default());
    assert!(
        advice
            .iter()
            .any(|message| message.starts_with("There is no room for") && message.ends_with("the axis of steps.")),
        "{advice:?}"
    );
    assert!(!svg.contains("no room") && !svg.contains("shorter"));
}

/// Returns the ends of the straight lines of this width.
fn lines(svg: &str, width: &str) -> Vec<[f64; 4]> {
    let document = Document::parse(svg).unwrap();
    let paths = document
        .descendants()
        .filter(|element| element.attribute("stroke-width") == Some(width))
        .filter_map(|element| element.attribute("d"));
    let numbers =
        |path: &str| path[1..].split([' ', 'L']).filter_map(|number| number.parse().ok()).collect::<Vec<f64>>();
    paths.filter_map(|path| numbers(path).try_into().ok()).collect()
}

#[test]
fn the_commit_line_does_not_cross_the_title_of_the_columns() {
    let svg = crate::svg(&finished("pbft-normal-case"), &Request::default());
    let document = Document::parse(&svg).unwrap();
    let title = document.descendants().find(|text| text.has_tag_name("text") && text.text() == Some("Sequence number"));
    let number = |name| title.unwrap().attribute(name).unwrap().parse::<f64>().unwrap();
    let (left, baseline) = (number("x"), number("y"));
    let pieces: Vec<_> = lines(&svg, "2.5").into_iter().filter(|[x, _, end, _]| x == end && *x > left).collect();
    assert!(!pieces.is_empty() && pieces.iter().all(|[_, top, _, bottom]| !(*top..*bottom).contains(&baseline)));
}

#[test]
fn a_change_within_omitted_repetitions_is_drawn_at_the_axis_break() {
    let svg = draw(&finished("paxos-duel"), &steps(), &Options::default()).0;
    let slash = lines(&svg, "1.2")[0];
    let bars = lines(&svg, "5.0");
    let [.., ended, begun, _legend] = bars[..] else { panic!("{bars:?}") };
    assert!([ended[2], begun[0]].iter().all(|x| (x - slash[0] - 1.0).abs() < 0.2), "{bars:?}, {slash:?}");
}

#[test]
fn the_number_of_a_toss_is_above_a_coin() {
    let svg = draw(&finished("ben-or-coin"), &steps(), &Options::default()).0;
    let document = Document::parse(&svg).unwrap();
    let circles = |radius| {
        document
            .descendants()
            .filter(move |element| element.attribute("r") == Some(radius))
            .map(|element| element.attribute("cx"))
    };
    let first = circles("8").next().unwrap();
    assert!(circles("2.8").any(|coin| coin == first), "{first:?}");
}

#[test]
fn the_title_of_an_opening_does_not_describe_another_moment() {
    let session = finished("raft-figure-8");
    let rows = |request: Request| {
        let (svg, advice) = draw(&session, &request, &Options::default());
        (svg_text(&svg), advice.concat())
    };
    let at = |ms: u64| Request { to: Some(Moment::Time(ms * 1000)), ..Request::default() };
    let (title, advice) = rows(Request::default());
    assert!(title.starts_with("The end of the scenario “The commit rule: Raft’s Figure 8” "), "{title}");
    assert!(advice.contains("--at-ms 142"), "{advice}");
    let (title, advice) = rows(at(142));
    assert!(title.starts_with("The commit rule: Raft’s Figure 8 ") && advice.is_empty(), "{title} {advice}");
    assert!(rows(at(50)).0.contains("into the scenario “The commit rule: Raft’s Figure 8”"));
    let (title, advice) = rows(Request { title: Some("Mine".to_owned()), ..Request::default() });
    assert!(title.starts_with("Mine Raft") && advice.is_empty(), "{title} {advice}");
}

#[test]
fn the_default_diagram_of_a_byzantine_scenario_shows_the_equivocation_and_its_outcome() {
    let mut seen = 0;
    for scenario in library::all()
        .chain(library::BUGS)
        .filter(|shipped| shipped.try_scenario().unwrap().setup().has_byzantine_nodes())
    {
        let outcome = if scenario.stem == "pbft-lying-primary" { "NEW-VIEW" } else { "Broken: " };
        let usual = svg_text(&draw(&finished(scenario.stem), &spacetime(), &Options::default()).0);
        assert!(["copy 1", "copy 2", "Byzantine", outcome].iter().all(|part| usual.contains(part)), "{usual}");
        let svg = draw(&finished(scenario.stem), &steps(), &Options::default()).0;
        let visible_text = svg_text(&svg);
        for part in ["copy 1)", "copy 2)", " instead.", outcome] {
            assert!(visible_text.contains(part), "{}: {part}: {visible_text}", scenario.stem);
        }
        let legend = texts(&svg, "text");
        assert!(["Byzantine", "from copy 2"].iter().all(|sign| legend.iter().any(|entry| entry == sign)), "{legend:?}");
        seen += 1;
    }
    assert!(seen >= 4);
}
