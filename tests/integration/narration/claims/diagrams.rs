//! Parses the SVG of space–time diagrams, and checks it against the trace. Each diagram shows an episode, such as one
//! election, of a run by a simulated user (a visitor).
//!
//! `KEEP_DIAGRAMS` names a folder in which to keep the figures.

use crate::claims::{Checked, Findings};
use consensus_figures::figure::{Figure, Kind, Options, Request, episode_names};
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{EventKind, MessageRecord, MessageStatus, MilestoneKind, World};
use roxmltree::{Document, Node};
use std::ops::Range;
use test_support::cases::cases;
use test_support::effort::TestEffort;
use test_support::ensure;
use test_support::visitor::{self, Moment};

type Point = (f64, f64);

/// How an arrow ends.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Tip {
    Head,
    Hollow,
    Cross,
    Square,
    Open,
}

struct Text {
    words: String,
    at: Point,
    bold: bool,
}

/// One horizontal band of a diagram. A wide diagram wraps into several.
#[derive(Default)]
struct Strip {
    /// The left edge of each column, and the top of the headings.
    edges: Vec<f64>,
    top: f64,
    /// The y coordinate of each node's line.
    rows: Vec<(NodeId, f64)>,
    texts: Vec<Text>,
    arrows: Vec<(Vec<Point>, Tip)>,
    partitions: Vec<[Point; 2]>,
}

impl Strip {
    fn node_at(&self, y: f64, within: f64) -> Option<NodeId> {
        self.rows.iter().find(|(_, row)| (row - y).abs() <= within).map(|(node, _)| *node)
    }

    fn column(&self, x: f64) -> usize {
        self.edges.partition_point(|edge| *edge <= x)
    }

    /// Returns the name of the column at `x`, and the lines below that name.
    fn heading(&self, x: f64) -> Vec<&str> {
        let first = self.rows.iter().map(|(_, y)| *y).fold(f64::MAX, f64::min);
        let is_above = |text: &&Text| (self.top..first - 15.0).contains(&text.at.1) && text.at.0 > 0.0;
        let own = self.texts.iter().filter(is_above).filter(|text| self.column(text.at.0) == self.column(x));
        own.map(|text| text.words.as_str()).collect()
    }
}

fn points(shape: Node<'_, '_>) -> Vec<Point> {
    let path = shape.attribute("d").unwrap_or_default();
    let numbers: Vec<f64> = path.split(['M', 'L', ' ', 'z']).filter_map(|number| number.parse().ok()).collect();
    numbers.as_chunks::<2>().0.iter().map(|pair| (pair[0], pair[1])).collect()
}

/// Parses the strips. In the SVG, each ends with its node labels, and the legend follows the last one.
fn strips(document: &Document<'_>, nodes: usize) -> Vec<Strip> {
    let group = document.descendants().find(|node| node.has_tag_name("g")).unwrap();
    let (mut strips, mut strip) = (Vec::new(), Strip::default());
    for shape in group.children().filter(Node::is_element) {
        let number = |name: &str| shape.attribute(name).map_or(0.0, |digits| digits.parse().unwrap());
        let (polyline, width) = (points(shape), shape.attribute("stroke-width").unwrap_or_default());
        let is_fault = shape.attribute("stroke-dasharray") == Some("9 3 2 3");
        let last = strip.arrows.last_mut().filter(|(_, tip)| *tip == Tip::Open);
        match (shape.tag_name().name(), &polyline[..], last) {
            ("text", ..) => {
                let (words, at) = (shape.text().unwrap().to_owned(), (number("x"), number("y")));
                if let Some(node) = words.strip_prefix('n').and_then(|id| id.parse().ok()).filter(|_| at.0 == 0.0) {
                    strip.rows.push((NodeId(node), at.1 - 0.33 * number("font-size")));
                }
                strip.texts.push(Text { words, at, bold: shape.has_attribute("font-weight") });
            }
            ("path", [top, _], _) if shape.attribute("stroke") == Some("#a39e92") => {
                strip.edges.push(top.0);
                strip.top = top.1;
            }
            ("path", &[from, to], _) if shape.attribute("stroke-dasharray") == Some("12 3") => {
                strip.partitions.push([from, to])
            }
            ("path", &[from, to], last) if width == "1.1" && !is_fault => match last {
                Some((polyline, _)) if polyline.last() == Some(&from) => polyline.push(to),
                _ => strip.arrows.push((vec![from, to], Tip::Open)),
            },
            ("path", [at, _, _], Some((polyline, tip))) if polyline.last() == Some(at) => {
                *tip = if width.is_empty() { Tip::Head } else { Tip::Hollow }
            }
            ("path", _, Some((_, tip))) if width == "1.5" => *tip = Tip::Cross,
            ("rect", _, Some((_, tip))) if number("width") == 5.5 => *tip = Tip::Square,
            _ => {}
        }
        if strip.rows.len() == nodes {
            strips.push(std::mem::take(&mut strip));
        }
    }
    strips
}

struct Diagram<'a> {
    strips: Vec<Strip>,
    /// All text in the diagram.
    full_text: String,
    events: Range<u32>,
    /// The run a while after its last event.
    world: &'a World,
}

impl Diagram<'_> {
    fn kind(&self, record: &MessageRecord) -> &'static str {
        self.world.scenario().protocol.message_kinds()[usize::from(record.kind)].name
    }

    fn messages(&self) -> impl Iterator<Item = &MessageRecord> {
        self.world
            .trace()
            .messages
            .iter()
            .filter(|record| self.events.contains(&record.sent) && record.from != record.to)
    }

    /// Checks that each arrow matches a distinct message in sender, receiver and outcome, and that its column names the
    /// message's kind.
    fn arrows(&self) -> Checked {
        let mut unmatched: Vec<&MessageRecord> = self.messages().collect();
        let mut arrows: Vec<_> =
            self.strips.iter().flat_map(|strip| strip.arrows.iter().map(move |arrow| (strip, arrow))).collect();
        // Match the arrows with an unknown receiver or kind last.
        arrows.sort_by_key(|(strip, (polyline, tip))| {
            (*tip != Tip::Head, strip.heading(polyline[0].0).concat().contains(" / "))
        });
        for (strip, (polyline, tip)) in arrows {
            ensure!(polyline.is_sorted_by(|a, b| a.0 <= b.0), "an arrow points back in time: {polyline:?}");
            let (heading, end) = (strip.heading(polyline[0].0), polyline[polyline.len() - 1]);
            let (Some(from), Some(name)) = (strip.node_at(polyline[0].1, 0.2), heading.first()) else { continue };
            let to = strip.node_at(end.1, 0.2);
            if *tip == Tip::Open || *tip == Tip::Head && to.is_none() {
                continue;
            }
            let fits = |record: &&MessageRecord| {
                let has_arrived = record.status == MessageStatus::Arrived && record.ended < self.events.end;
                record.from == from
                    && name.split(" / ").any(|kind| kind == self.kind(record))
                    && if *tip == Tip::Head { has_arrived && Some(record.to) == to } else { !has_arrived }
            };
            let Some(index) = unmatched.iter().position(fits) else {
                return Err(format!("{from} has sent no further {name} that ends in {tip:?} at {to:?}"));
            };
            // Under a heading with several names, the kind is not known.
            if !name.contains(" / ") {
                unmatched.remove(index);
            }
        }
        Ok(())
    }

    /// Checks that no arrow between nodes crosses a partition's line, and that a partition which lasts throughout is
    /// drawn.
    fn partitions(&self, before: &World) -> Checked {
        for strip in &self.strips {
            let top = strip.rows.iter().map(|(_, y)| *y).fold(f64::MAX, f64::min) - 30.0;
            let arrows = strip.arrows.iter().filter(|(polyline, _)| polyline.iter().all(|(_, y)| *y > top));
            for (polyline, [(left, y), (right, _)]) in
                arrows.flat_map(|(polyline, _)| strip.partitions.iter().map(move |line| (polyline, line)))
            {
                for ends in polyline.windows(2).filter(|ends| (ends[0].1 - y) * (ends[1].1 - y) < -1.0) {
                    let x = ends[0].0 + (ends[1].0 - ends[0].0) * (y - ends[0].1) / (ends[1].1 - ends[0].1);
                    ensure!(!(*left..*right).contains(&x), "an arrow crosses the partition: {polyline:?}");
                }
            }
        }
        let is_parted = self.strips[0].rows.iter().any(|(node, _)| before.network().is_parted(NodeId(0), *node));
        let changes =
            self.strips.iter().flat_map(|strip| &strip.texts).any(|text| text.bold && text.words.contains("partition"));
        ensure!(!is_parted || changes || !self.strips[0].partitions.is_empty(), "the partition has no line");
        Ok(())
    }

    /// Checks that a node labelled as leader was elected, and that a delivery appears after the first message that
    /// carries its command.
    fn results(&self) -> Checked {
        let trace = self.world.trace();
        let mut earlier = String::new();
        for strip in &self.strips {
            for text in strip.texts.iter().filter(|text| text.bold && text.at.0 > 0.0) {
                let Some(node) = strip.node_at(text.at.1 - 4.0, 10.0) else { continue };
                if text.words == self.world.scenario().protocol.leader_word() {
                    let mut milestones = trace
                        .milestones
                        .iter()
                        .filter(|milestone| milestone.node == node && self.events.contains(&milestone.event));
                    ensure!(
                        milestones.any(|milestone| matches!(milestone.kind, MilestoneKind::Elected { .. })),
                        "{node} is not elected"
                    );
                }
                let Some(command) = text.words.strip_prefix("delivers ").filter(|names| !names.contains(' ')) else {
                    continue;
                };
                let names =
                    |label: &&Text| !label.bold && label.words.split([' ', ',', ':']).any(|word| word == command);
                let first = strip.texts.iter().filter(names).map(|label| strip.column(label.at.0)).min();
                let later = self.strips.iter().filter(|other| other.top > strip.top).flat_map(|other| &other.texts);
                let is_sent_later = first.is_some_and(|first| first > strip.column(text.at.0))
                    || first.is_none()
                        && later.filter(|label| label.at.1 > strip.top + 60.0).any(|label| names(&label));
                let has_come = earlier.split([' ', ',', ':']).any(|word| word == command);
                ensure!(has_come || !is_sent_later, "{node} delivers {command} before it is sent");
            }
            earlier.extend(strip.texts.iter().filter(|text| !text.bold).map(|text| format!("{} ", text.words)));
        }
        Ok(())
    }

    /// Checks that no note calls a kind of message omitted while a column shows it.
    fn notes(&self) -> Checked {
        let headings = self.strips.iter().flat_map(|strip| strip.edges.iter().map(move |edge| strip.heading(*edge)));
        let words: Vec<&str> = headings.flatten().flat_map(|line| line.split(" / ")).collect();
        for (denial, names) in [("Acknowledgements", &["Ack"][..]), ("Heartbeats", &["heartbeat", "Heartbeat", "PING"])]
        {
            let is_drawn = names.iter().any(|name| words.contains(name));
            ensure!(!is_drawn || !self.full_text.contains(denial), "{denial} are drawn");
        }
        ensure!(!self.full_text.contains("outine"), "an episode calls nothing routine");
        Ok(())
    }

    /// Checks that each fault, election and first commit of the interval is drawn or named, as is each epoch in which a
    /// node campaigns.
    fn key_events(&self, before: &World, is_election: bool) -> Checked {
        let (trace, protocol, full_text) =
            (self.world.trace(), self.world.scenario().protocol, self.full_text.to_lowercase());
        let is_abridged = full_text.contains(" more");
        let is_on_line = |node: NodeId, word: &str| {
            let on = |strip: &Strip, text: &Text| strip.node_at(text.at.1 - 4.0, 10.0) == Some(node);
            self.strips
                .iter()
                .any(|strip| strip.texts.iter().any(|label| label.words.starts_with(word) && on(strip, label)))
        };
        for milestone in trace.milestones.iter().filter(|milestone| self.events.contains(&milestone.event)) {
            let (event, node) = (&trace.events[milestone.event as usize], milestone.node);
            let is_shown = match (milestone.kind, event.kind) {
                (MilestoneKind::Fault, EventKind::Crash) => full_text.contains(" crash"),
                (MilestoneKind::Fault, EventKind::Start) => full_text.contains(" restart"),
                (MilestoneKind::Fault, _) => full_text.contains(&describe(self.world, event)),
                _ if protocol.problem != Problem::Replication || is_abridged => true,
                (MilestoneKind::Elected { .. }, _) => {
                    is_on_line(node, protocol.leader_word()) || full_text.contains(&format!("{node} becomes"))
                }
                (MilestoneKind::Delivered { .. }, _) => {
                    is_on_line(node, "commits") || full_text.contains(&format!("{node} commits"))
                }
                _ => true,
            };
            ensure!(is_shown, "{milestone:?} is neither drawn nor named");
        }
        let mut world = before.clone();
        while is_election && !is_abridged && world.events() < self.events.end && world.step() {
            let new = world.oldest_first(|flight| flight.sent + 1 == world.events() && flight.from != flight.to);
            for contents in new.map(|(slot, _)| world.message_contents(slot)).filter(|contents| contents.epoch > 0) {
                let epoch = format!("{} {}", protocol.epoch_word.unwrap_or_default(), contents.epoch);
                let is_call = contents.purpose == consensus_protocols::protocol::Purpose::AskToLead;
                ensure!(
                    !is_call || full_text.contains(&epoch) || full_text.contains("outside this"),
                    "{epoch} has vanished"
                );
            }
        }
        Ok(())
    }
}

/// Checks a figure. Returns its number of strips.
fn check(svg: &str, moment: &Moment<'_>) -> Result<usize, String> {
    let document = Document::parse(svg).unwrap();
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));
    let full_text = Vec::from_iter(texts.filter_map(|node| node.text())).join(" ");
    let range: Vec<&str> = full_text.split_once("(events ").ok_or("it has no events")?.1.split([' ', ')']).collect();
    let events = range[0].parse().unwrap()..range[2].parse::<u32>().unwrap() + 1;
    let (before, mut world) = (moment.session.at(events.start), moment.world.clone());
    while world.events() < events.end && world.step() {}
    let strips = strips(&document, world.scenario().nodes.into());
    ensure!(strips.iter().all(|strip| !strip.edges.is_empty()), "it is not in rounds");
    let is_election = full_text.split(", seed").next().is_some_and(|title| title.contains(" becomes "));
    let diagram = Diagram { strips, full_text, events, world: &world };
    diagram.arrows()?;
    diagram.partitions(&before)?;
    diagram.results()?;
    diagram.notes()?;
    diagram.key_events(&before, is_election)?;
    Ok(diagram.strips.len())
}

#[test]
fn the_episodes_of_random_visitors_are_drawn_as_they_happened() {
    let mut findings = Findings::default();
    let mut figures = 0;
    let mut tall = Vec::new();
    let mut signs = [0; 3];
    let request = Request { kind: Some(Kind::Spacetime), ..Request::default() };
    let effort = TestEffort::new(16, 32).overridden_by("DIAGRAMS");
    for case in cases(effort.seeds()) {
        let seed = case.seed;
        let mut samples = 0;
        visitor::visit_small(case, |moment| {
            samples += 1;
            if samples % 5 != 0 {
                return;
            }
            let figure = |options: &Options| Figure::with(moment.session, 0, &request, options).unwrap();
            let (usual, mut other) = (figure(&Options::default()), Options::default());
            let number = episode_names(&usual).len();
            if number == 0 {
                return;
            }
            other.episode = Some(1 + seed as usize % number);
            let svgs = [usual.svg()].into_iter().chain((samples == 15).then(|| figure(&other).svg()));
            for (index, svg) in svgs.enumerate() {
                if let Some(folder) = std::env::var_os("KEEP_DIAGRAMS") {
                    std::fs::write(std::path::Path::new(&folder).join(format!("{seed}-{samples}-{index}.svg")), &svg)
                        .unwrap();
                }
                let outcome = check(&svg, moment);
                figures += 1;
                if outcome.as_ref().is_ok_and(|strips| *strips > 2) {
                    tall.push(case.protocol.id);
                }
                for (count, sign) in signs.iter_mut().zip(["stopped by a cut", "messages left out", ">stalled<"]) {
                    *count += u32::from(svg.contains(sign));
                }
                findings.note(
                    "a diagram".to_owned(),
                    outcome.map(drop).map_err(|why| format!("{samples}-{index}: {why}")),
                    moment,
                );
            }
        });
    }
    findings.assert_none();
    assert!(
        figures > effort.scaled(80) && tall.len() * 20 <= figures,
        "of {figures} figures, those of {tall:?} have more than two strips. If a new protocol needs that many, raise the share in {}",
        file!()
    );
    assert!(signs.iter().all(|count| *count >= effort.scaled(2)), "{signs:?}");
}
