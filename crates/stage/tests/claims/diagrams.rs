//! Space–time diagrams of episodes, read back from their SVG and checked against the trace.
//!
//! `DIAGRAMS=500 cargo test -p consensus-stage claims::diagrams` checks more visitors, and `KEEP_DIAGRAMS` names a folder
//! for their figures.

use crate::claims::visitor::{self, Moment};
use crate::claims::{Checked, Findings, setting};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::session::describe;
use consensus_engine::simulation::{EventKind, MessageRecord, MessageStatus, MilestoneKind, World};
use consensus_presentation::figure::{Figure, Kind, Options, Request};
use consensus_presentation::internal::episodes;
use roxmltree::{Document, Node};
use std::ops::Range;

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

/// One strip of a diagram.
#[derive(Default)]
struct Strip {
    /// The left edge of each column, and the top of the headings.
    edges: Vec<f64>,
    top: f64,
    /// The height of each node's line.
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
    numbers.chunks_exact(2).map(|pair| (pair[0], pair[1])).collect()
}

/// Reads the strips, which end with the names of their lines. The legend follows the last one.
fn strips(document: &Document<'_>, nodes: usize) -> Vec<Strip> {
    let group = document.descendants().find(|node| node.has_tag_name("g")).unwrap();
    let (mut strips, mut strip) = (Vec::new(), Strip::default());
    for shape in group.children().filter(Node::is_element) {
        let number = |name: &str| shape.attribute(name).map_or(0.0, |digits| digits.parse().unwrap());
        let (way, width) = (points(shape), shape.attribute("stroke-width").unwrap_or_default());
        let is_fault = shape.attribute("stroke-dasharray") == Some("9 3 2 3");
        let last = strip.arrows.last_mut().filter(|(_, tip)| *tip == Tip::Open);
        match (shape.tag_name().name(), &way[..], last) {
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
                Some((way, _)) if way.last() == Some(&from) => way.push(to),
                _ => strip.arrows.push((vec![from, to], Tip::Open)),
            },
            ("path", [at, _, _], Some((way, tip))) if way.last() == Some(at) => {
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
    /// All its words.
    said: String,
    events: Range<u32>,
    /// The run a while after its last event.
    world: &'a World,
}

impl Diagram<'_> {
    fn kind(&self, record: &MessageRecord) -> &'static str {
        self.world.scenario().protocol.message_kinds()[usize::from(record.kind)].name
    }

    fn messages(&self) -> impl Iterator<Item = &MessageRecord> {
        self.world.trace().messages.iter().filter(|own| self.events.contains(&own.sent) && own.from != own.to)
    }

    /// Each arrow stands for a message of its own, with its sender, receiver and fate, and a kind that its column names.
    fn arrows(&self) -> Checked {
        let mut left: Vec<&MessageRecord> = self.messages().collect();
        let mut arrows: Vec<_> =
            self.strips.iter().flat_map(|own| own.arrows.iter().map(move |it| (own, it))).collect();
        // Arrows whose receiver or kind is not known choose last.
        arrows.sort_by_key(|(strip, (way, tip))| (*tip != Tip::Head, strip.heading(way[0].0).concat().contains(" / ")));
        for (strip, (way, tip)) in arrows {
            ensure!(way.is_sorted_by(|a, b| a.0 <= b.0), "an arrow points back in time: {way:?}");
            let (heading, end) = (strip.heading(way[0].0), way[way.len() - 1]);
            let (Some(from), Some(name)) = (strip.node_at(way[0].1, 0.2), heading.first()) else { continue };
            let to = strip.node_at(end.1, 0.2);
            if *tip == Tip::Open || *tip == Tip::Head && to.is_none() {
                continue;
            }
            let fits = |own: &&MessageRecord| {
                let has_arrived = own.status == MessageStatus::Arrived && own.ended < self.events.end;
                own.from == from
                    && name.split(" / ").any(|kind| kind == self.kind(own))
                    && if *tip == Tip::Head { has_arrived && Some(own.to) == to } else { !has_arrived }
            };
            let Some(index) = left.iter().position(fits) else {
                return Err(format!("{from} has sent no further {name} that ends in {tip:?} at {to:?}"));
            };
            // Under a heading with several names, the kind is not known.
            if !name.contains(" / ") {
                left.remove(index);
            }
        }
        Ok(())
    }

    /// No arrow between nodes crosses the line of a partition, and a partition that lasts throughout has its line.
    fn partitions(&self, before: &World) -> Checked {
        for strip in &self.strips {
            let top = strip.rows.iter().map(|(_, y)| *y).fold(f64::MAX, f64::min) - 30.0;
            let arrows = strip.arrows.iter().filter(|(way, _)| way.iter().all(|(_, y)| *y > top));
            for (way, [(left, y), (right, _)]) in
                arrows.flat_map(|(way, _)| strip.partitions.iter().map(move |line| (way, line)))
            {
                for ends in way.windows(2).filter(|ends| (ends[0].1 - y) * (ends[1].1 - y) < -1.0) {
                    let x = ends[0].0 + (ends[1].0 - ends[0].0) * (y - ends[0].1) / (ends[1].1 - ends[0].1);
                    ensure!(!(*left..*right).contains(&x), "an arrow crosses the partition: {way:?}");
                }
            }
        }
        let is_parted = self.strips[0].rows.iter().any(|(node, _)| before.network().is_parted(NodeId(0), *node));
        let changes =
            self.strips.iter().flat_map(|strip| &strip.texts).any(|text| text.bold && text.words.contains("partition"));
        ensure!(!is_parted || changes || !self.strips[0].partitions.is_empty(), "the partition has no line");
        Ok(())
    }

    /// Each result belongs to its node, and stands behind the first message that carries its command.
    fn results(&self) -> Checked {
        let trace = self.world.trace();
        let mut earlier = String::new();
        for strip in &self.strips {
            for text in strip.texts.iter().filter(|text| text.bold && text.at.0 > 0.0) {
                let Some(node) = strip.node_at(text.at.1 - 4.0, 10.0) else { continue };
                if text.words == self.world.scenario().protocol.leader_word() {
                    let mut own =
                        trace.milestones.iter().filter(|it| it.node == node && self.events.contains(&it.event));
                    ensure!(own.any(|it| matches!(it.kind, MilestoneKind::Elected { .. })), "{node} is not elected");
                }
                let Some(command) = text.words.strip_prefix("delivers ").filter(|names| !names.contains(' ')) else {
                    continue;
                };
                let names = |own: &&Text| !own.bold && own.words.split([' ', ',', ':']).any(|word| word == command);
                let first = strip.texts.iter().filter(names).map(|own| strip.column(own.at.0)).min();
                let later = self.strips.iter().filter(|own| own.top > strip.top).flat_map(|own| &own.texts);
                let is_sent_later = first.is_some_and(|first| first > strip.column(text.at.0))
                    || first.is_none() && later.filter(|own| own.at.1 > strip.top + 60.0).any(|own| names(&own));
                let has_come = earlier.split([' ', ',', ':']).any(|word| word == command);
                ensure!(has_come || !is_sent_later, "{node} delivers {command} before it is sent");
            }
            earlier.extend(strip.texts.iter().filter(|text| !text.bold).map(|text| format!("{} ", text.words)));
        }
        Ok(())
    }

    /// The notes do not deny what the columns show.
    fn notes(&self) -> Checked {
        let headings = self.strips.iter().flat_map(|strip| strip.edges.iter().map(move |edge| strip.heading(*edge)));
        let words: Vec<&str> = headings.flatten().flat_map(|line| line.split(" / ")).collect();
        for (denial, names) in [("Acknowledgements", &["Ack"][..]), ("Heartbeats", &["heartbeat", "Heartbeat", "PING"])]
        {
            let is_drawn = names.iter().any(|name| words.contains(name));
            ensure!(!is_drawn || !self.said.contains(denial), "{denial} are drawn");
        }
        ensure!(!self.said.contains("outine"), "an episode calls nothing routine");
        Ok(())
    }

    /// Each fault, victory and first commit of the interval is drawn or named, and so is each epoch in which a node asks to lead.
    fn key_events(&self, before: &World, is_election: bool) -> Checked {
        let (trace, protocol, said) = (self.world.trace(), self.world.scenario().protocol, self.said.to_lowercase());
        let is_abridged = said.contains(" more");
        let is_on_line = |node: NodeId, word: &str| {
            let on = |strip: &Strip, text: &Text| strip.node_at(text.at.1 - 4.0, 10.0) == Some(node);
            self.strips.iter().any(|strip| strip.texts.iter().any(|it| it.words.starts_with(word) && on(strip, it)))
        };
        for mark in trace.milestones.iter().filter(|mark| self.events.contains(&mark.event)) {
            let (event, node) = (&trace.events[mark.event as usize], mark.node);
            let is_shown = match (mark.kind, event.kind) {
                (MilestoneKind::Fault, EventKind::Crash) => said.contains(" crash"),
                (MilestoneKind::Fault, EventKind::Start) => said.contains(" restart"),
                (MilestoneKind::Fault, _) => said.contains(&describe(self.world, event)),
                _ if protocol.problem != Problem::Replication || is_abridged => true,
                (MilestoneKind::Elected { .. }, _) => {
                    is_on_line(node, protocol.leader_word()) || said.contains(&format!("{node} becomes"))
                }
                (MilestoneKind::Delivered { .. }, _) => {
                    is_on_line(node, "commits") || said.contains(&format!("{node} commits"))
                }
                _ => true,
            };
            ensure!(is_shown, "{mark:?} is neither drawn nor named");
        }
        let mut world = before.clone();
        while is_election && !is_abridged && world.events() < self.events.end && world.step() {
            let new = world.oldest_first(|flight| flight.sent + 1 == world.events() && flight.from != flight.to);
            for contents in new.map(|(slot, _)| world.message_contents(slot)).filter(|own| own.epoch > 0) {
                let epoch = format!("{} {}", protocol.epoch_word.unwrap_or_default(), contents.epoch);
                let is_call = contents.purpose == consensus_engine::protocol::Purpose::AskToLead;
                ensure!(!is_call || said.contains(&epoch) || said.contains("outside this"), "{epoch} has vanished");
            }
        }
        Ok(())
    }
}

/// Checks a figure. Returns its number of strips.
fn check(svg: &str, moment: &Moment<'_>) -> Result<usize, String> {
    let document = Document::parse(svg).unwrap();
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));
    let said = Vec::from_iter(texts.filter_map(|node| node.text())).join(" ");
    let range: Vec<&str> = said.split_once("(events ").ok_or("it has no events")?.1.split([' ', ')']).collect();
    let events = range[0].parse().unwrap()..range[2].parse::<u32>().unwrap() + 1;
    let (before, mut world) = (moment.session.at(events.start), moment.world.clone());
    while world.events() < events.end && world.step() {}
    let strips = strips(&document, world.scenario().nodes.into());
    ensure!(strips.iter().all(|strip| !strip.edges.is_empty()), "it is not in rounds");
    let is_election = said.split(", seed").next().is_some_and(|title| title.contains(" becomes "));
    let diagram = Diagram { strips, said, events, world: &world };
    diagram.arrows()?;
    diagram.partitions(&before)?;
    diagram.results()?;
    diagram.notes()?;
    diagram.key_events(&before, is_election)?;
    Ok(diagram.strips.len())
}

#[test]
fn the_episodes_of_random_visitors_are_drawn_as_they_happened() {
    let (mut findings, mut figures, mut tall, mut signs) = (Findings::default(), 0, 0, [0; 3]);
    let request = Request { kind: Some(Kind::Spacetime), ..Request::default() };
    for seed in 0..setting("DIAGRAMS", 32) {
        let mut looks = 0;
        visitor::visit_small(seed, |moment| {
            looks += 1;
            if looks % 5 != 0 {
                return;
            }
            let figure = |options: &Options| Figure::with(moment.session, 0, &request, options).unwrap();
            let (usual, mut other) = (figure(&Options::default()), Options::default());
            let number = episodes(&usual).len();
            if number == 0 {
                return;
            }
            other.episode = Some(1 + seed as usize % number);
            let svgs = [usual.svg()].into_iter().chain((looks == 15).then(|| figure(&other).svg()));
            for (index, svg) in svgs.enumerate() {
                if let Some(folder) = std::env::var_os("KEEP_DIAGRAMS") {
                    std::fs::write(std::path::Path::new(&folder).join(format!("{seed}-{looks}-{index}.svg")), &svg)
                        .unwrap();
                }
                let outcome = check(&svg, moment);
                (figures, tall) = (figures + 1, tall + u32::from(outcome.as_ref().is_ok_and(|strips| *strips > 2)));
                for (count, sign) in signs.iter_mut().zip(["stopped by a cut", "messages left out", ">stalled<"]) {
                    *count += u32::from(svg.contains(sign));
                }
                findings.note(
                    "a diagram".to_owned(),
                    outcome.map(drop).map_err(|why| format!("{looks}-{index}: {why}")),
                    moment,
                );
            }
        });
    }
    findings.assert_none();
    assert!(figures > 80 && tall * 20 <= figures, "{tall} of {figures} figures have more than two strips");
    assert!(signs.iter().all(|count| *count >= 2), "{signs:?}");
}
