//! The invariants of every layout of the stage (the picture of the nodes). In a layout, a *mark* is a moving message, a
//! *way* is its arrow, a *card* is a waiting message, a *wall* is a partition, and a *face* is one twin of a Byzantine
//! node. A *beat* is a narrated step.

use crate::layout::moments::Moment;
use consensus_narration::beats::{BeatMessage, Fate};
use consensus_protocols::protocol::{Contents, NodeId, NodeSet, Problem};
use consensus_simulation::simulation::InFlight;
use consensus_stage::entry_key::TileStyle;
use consensus_stage::layout::{Arc, Board, End, Lane, Layout, NoteKind, RoleKind, Row, Sample, WayKind, text_width};
use consensus_stage::signs::Glyph;
use consensus_views::geometry::{Point, Rect};
use consensus_views::protocols::logs::EntryStyle;
use std::collections::BTreeSet;

type Checked = Result<(), String>;
type Check = fn(&Moment<'_>) -> Checked;

/// All checks, each with a description of its failure.
pub(super) const ALL: [(&str, Check); 15] = [
    ("something is covered", nothing_overlaps),
    ("something is clipped", inside),
    ("a text exceeds its box", texts_fit),
    ("a label stands alone", labels_touch),
    ("a waiting message is out of reach", reachable),
    ("a beat is not drawn", beat_is_drawn),
    ("a message has no path", paths_are_drawn),
    ("an all-to-all round is a heap", rounds_are_uncluttered),
    ("a face has the wrong audience", twins),
    ("a way runs through words", ways_are_clear),
    ("a message flies through a partition", walls_stop_messages),
    ("a late message seems to arrive first", late_is_behind),
    ("the room is not used", room_is_used),
    ("the columns exceed their room", columns_fit),
    ("the legend is wrong", legend),
];

/// The tolerance for rounding errors, px.
const TOLERANCE: f64 = 0.01;

fn ensure(holds: bool, why: impl FnOnce() -> String) -> Checked {
    if holds { Ok(()) } else { Err(why()) }
}

/// Returns the rows of the nodes, including the second twin of each Byzantine node.
fn rows<'a>(moment: &'a Moment<'_>) -> impl Iterator<Item = &'a Row> {
    moment.layout.board.rows.iter().chain(&moment.layout.board.second_twins)
}

/// Returns the rows of one node as one box.
fn area_of(moment: &Moment<'_>, node: NodeId) -> Rect {
    let areas: Vec<Rect> = rows(moment).filter(|row| row.node == node).map(|row| row.area).collect();
    Rect::new(areas[0].x, areas[0].y, areas[0].width, areas[areas.len() - 1].bottom() - areas[0].y)
}

/// Returns the row at which a path begins or ends.
fn row_at<'a>(moment: &'a Moment<'_>, at: Point) -> Option<&'a Row> {
    let is_ring = moment.layout.board.gutter.is_ring();
    let distance =
        |row: &Row| if is_ring { row.disc.middle().distance(at) } else { (row.disc.middle().y - at.y).abs() };
    rows(moment).min_by(|one, other| distance(one).total_cmp(&distance(other)))
}

/// Returns the boxes that must not overlap. Moving messages may pass each other, and pass behind cards and notes.
fn boxes(moment: &Moment<'_>) -> Vec<(String, Rect)> {
    let Layout { board, flow, .. } = &moment.layout;
    let mut boxes = Vec::new();
    for row in rows(moment) {
        // In a ring, a card may reach into the corners around a node's circle.
        let corner = if board.gutter.is_ring() { 0.15 * row.disc.width } else { 0.0 };
        boxes.push((format!("the node {}", row.node), row.disc.grown(-corner)));
        boxes.extend(row.role.first().map(|line| (format!("the role “{}”", line.text), row.role_area)));
        boxes.extend(row.inbox.cards.iter().map(|card| (format!("the card {:?}", card.label), card.area)));
        boxes.extend(row.inbox.arrow.map(|area| ("an arrow".to_owned(), area)));
    }
    boxes.extend(board.notes.iter().map(|note| (format!("the note {:?}", note.lines), note.area)));
    for work in &board.work {
        boxes.extend(work.chips.iter().map(|(area, chip)| (format!("the chip {chip:?}"), *area)));
        boxes.extend(work.tallies.iter().map(|tally| (format!("the tally {tally:?}"), tally.area)));
        boxes.extend(work.note.iter().map(|(area, note)| (format!("the note “{note}”"), *area)));
    }
    for row in rows(moment) {
        boxes.extend(row.parked.iter().map(|tile| (format!("the parked {:?}", tile.name), tile.area)));
    }
    // On the page, an open inbox lies on top of the rows.
    let tray = if moment.content.links.is_some() { None } else { board.tray };
    let others = [tray.map(|(_, area)| area), board.unequal];
    boxes.extend(["the open inbox", "≠"].iter().zip(others).filter_map(|(name, area)| Some((name.to_string(), area?))));
    boxes.extend(flow.labels.iter().map(|label| (format!("the label {:?}", label.lines), label.area)));
    boxes.extend(
        flow.countdowns.iter().map(|countdown| (format!("the countdown “{}”", countdown.words), countdown.area)),
    );
    let signs = flow.marks.iter().filter(|mark| moment.is_at_rest() && mark.sign.glyph != Glyph::Plain);
    boxes.extend(signs.map(|mark| (format!("the sign {:?}", mark.sign), mark.area)));
    boxes
}

fn first_overlap(boxes: &[(String, Rect)]) -> Checked {
    for (index, (name, area)) in boxes.iter().enumerate() {
        if let Some((other, other_area)) = boxes[..index].iter().find(|(_, other)| other.meets(area.grown(-TOLERANCE)))
        {
            return Err(format!("{name} at {area:?} covers {other} at {other_area:?}"));
        }
    }
    Ok(())
}

fn nothing_overlaps(moment: &Moment<'_>) -> Checked {
    let flow = &moment.layout.flow;
    // On a lane, a message emerges from under its sender.
    let discs = rows(moment).map(|row| row.disc).filter(|_| moment.content.links.is_none());
    let kept_free = discs.chain(flow.labels.iter().map(|label| label.area));
    for area in kept_free {
        let found = flow.marks.iter().find(|mark| mark.area.meets(area.grown(-TOLERANCE)));
        ensure(found.is_none(), || format!("{found:?} meets a node or a label at {area:?}"))?;
    }
    first_overlap(&boxes(moment))
}

fn inside(moment: &Moment<'_>) -> Checked {
    let Layout { board, flow, .. } = &moment.layout;
    let stage = Rect::new(0.0, 0.0, moment.room.width, board.height).grown(TOLERANCE);
    let ways = flow.ways.iter().flat_map(|way| [0.0, 0.25, 0.5, 0.75, 1.0].map(|part| way.arc.at(part)));
    let lines = ways.map(|at| Rect::around(at, 0.0, 0.0)).chain(board.commit_lines.iter().map(|line| line.area));
    let lines = lines.chain(board.tray.map(|(_, area)| area));
    let unnamed =
        lines.chain(flow.marks.iter().map(|mark| mark.area)).map(|area| ("a line or a sign".to_owned(), area));
    let outside = boxes(moment).into_iter().chain(unnamed).find(|(_, area)| !stage.contains(*area));
    ensure(outside.is_none(), || format!("{outside:?}"))
}

fn texts_fit(moment: &Moment<'_>) -> Checked {
    let (flow, font) = (&moment.layout.flow, moment.room.font);
    let fits = |text: &str, bold: bool, room: f64| {
        ensure(text_width(text, font, bold) <= room, || format!("“{text}” has {room} px"))
    };
    for label in &flow.labels {
        label.lines.iter().try_for_each(|line| fits(line, false, label.area.width))?;
        ensure(label.lines.len() as f64 * font <= label.area.height, || format!("{label:?}"))?;
    }
    for row in rows(moment) {
        row.role.iter().try_for_each(|line| fits(&line.text, line.kind != RoleKind::Fact, row.role_area.width))?;
        for card in &row.inbox.cards {
            let name = card
                .label
                .sign
                .as_ref()
                .filter(|sign| sign.glyph == Glyph::Command)
                .and_then(|sign| sign.name.as_deref());
            let top = format!("{}{}", name.unwrap_or_default(), card.label.title);
            let lines =
                if card.two_lines { vec![top, card.label.sender.clone()] } else { vec![top + &card.label.sender] };
            lines.iter().chain([&card.label.kinds]).try_for_each(|line| fits(line, false, card.area.width - 4.0))?;
        }
    }
    Ok(())
}

fn labels_touch(moment: &Moment<'_>) -> Checked {
    let flow = &moment.layout.flow;
    let alone = flow.labels.iter().find(|label| !label.area.grown(6.0).meets(flow.marks[label.mark].area));
    ensure(alone.is_none(), || format!("{alone:?}"))
}

/// Checks that each held message is on exactly one card: on its lane, or at its receiver. A card with a count opens the
/// list of its messages.
fn reachable(moment: &Moment<'_>) -> Checked {
    let (world, by_hand) = (moment.world, moment.content.cluster.manual && !moment.content.cluster.scripted);
    let is_narrated =
        |id| moment.frame_state.beat.is_some_and(|beat| beat.messages.iter().any(|message| message.id == id));
    let waits = |flight: &InFlight| {
        let is_stationary = flight.held && !moment.frame_state.playing;
        by_hand && flight.held || is_stationary && flight.from != flight.to && !is_narrated(flight.id)
    };
    for (_, flight) in
        world.in_flight().filter(|(_, flight)| waits(flight) && !world.network().blocked(flight.from, flight.to))
    {
        let row = moment.layout.board.rows.iter().find(|row| row.node == flight.to).unwrap();
        let cards: Vec<_> = row.inbox.cards.iter().filter(|card| card.messages.contains(&flight.id)).collect();
        let [card] = cards[..] else { return Err(format!("{flight:?} is on {} cards", cards.len())) };
        let Layout { board, flow, .. } = &moment.layout;
        let is_on_lane = |lane: &Lane| {
            (lane.from, lane.to) == (flight.from, flight.to)
                && lane.distance(card.area.middle()) < card.area.width / 2.0
        };
        let is_in_place = if !board.gutter.is_ring() {
            area_of(moment, row.node).contains(card.area)
        } else {
            card.area.grown(40.0).meets(row.disc) || (card.label.sign.is_some() && flow.lanes.iter().any(is_on_lane))
        };
        ensure(is_in_place, || format!("{card:?} is not where its message waits"))?;
        // The rows of a ring do not grow for buttons, so these may shrink where the rows are lower than a finger.
        let scale = moment.room.font / 13.5;
        let is_cramped = moment.content.links.is_some()
            && (board.sizes.row < 56.0 * scale || board.gutter.area.width < 150.0 * scale);
        let min_size = if by_hand && !board.sizes.many && !is_cramped { 44.0 } else { 0.0 };
        // Buttons may be as narrow as WCAG allows if three would not fit otherwise, and then no message is hidden in a count.
        let is_tight = row.inbox.arrow.is_some_and(|arrow| arrow.x - row.area.x < 3.0 * 64.0);
        let min_width = if is_tight && row.inbox.cards.iter().all(|other| other.messages.len() == 1) {
            24.0_f64.min(min_size)
        } else {
            min_size
        };
        ensure(card.area.width >= min_width && card.area.height >= min_size, || {
            format!("{card:?} is too small for a finger")
        })?;
        let is_labelled = match &card.label.sign {
            Some(_) => card.messages.len() == 1 && card.label.sender.contains(&flight.from.to_string()),
            None => card.label.title.starts_with(&card.messages.len().to_string()) || card.label.title == "99+",
        };
        ensure(is_labelled, || format!("{card:?} for {flight:?}"))?;
        let (kinds, kind_name) =
            (&card.label.kinds, world.scenario().protocol.message_kinds()[usize::from(flight.kind)].name);
        let hides_a_kind = !["", "late", "wait", "waits"].contains(&kinds.as_str())
            && !kinds.ends_with('…')
            && !kinds.split(", ").any(|kind| kind == kind_name);
        ensure(!hides_a_kind, || format!("{card:?} for {kind_name}"))?;
    }
    Ok(())
}

/// Checks that exactly the messages of the beat have arrows from sender to receiver. An all-to-all round of more than
/// eight messages shows only those to one node.
fn beat_is_drawn(moment: &Moment<'_>) -> Checked {
    let (Some(beat), Layout { flow, .. }) = (moment.frame_state.beat, &moment.layout) else { return Ok(()) };
    let node_at = |at: Point| row_at(moment, at).map(|row| row.node);
    let drawn =
        flow.ways.iter().map(|way| (node_at(way.arc.at(0.0)), node_at(way.arc.at(1.0)), way.end != End::Arrowhead));
    let mut drawn: Vec<_> = drawn.collect();
    drawn.sort();
    let messages = beat.messages.iter().filter(|message| message.from != message.to);
    let round = messages.clone().filter(|message| is_all_to_all(moment, message.kind));
    let is_busy = round.clone().count() > 8 && round.clone().map(|message| message.from).collect::<NodeSet>().len() > 1;
    let sent = |receiver: Option<NodeId>| {
        let shown = messages.clone().filter(|message| {
            is_batch(moment, message.kind, &message.contents)
                || receiver.is_none_or(|node| node == message.to || !is_all_to_all(moment, message.kind))
        });
        let is_stopped = |message: &BeatMessage| match message.fate {
            Fate::InFlight => moment.world.network().blocked(message.from, message.to),
            fate => fate == Fate::Lost,
        };
        let mut ways: Vec<_> =
            shown.map(|message| (Some(message.from), Some(message.to), is_stopped(message))).collect();
        ways.sort();
        ways
    };
    let is_right =
        if is_busy { round.clone().any(|message| drawn == sent(Some(message.to))) } else { drawn == sent(None) };
    ensure(is_right && flow.marks.len() == drawn.len(), || format!("{drawn:?} for {:?}", sent(None)))?;
    let highlighted = rows(moment).filter(|row| beat.nodes.contains(row.node)).count();
    ensure(flow.highlighted.len() == highlighted, || format!("{:?} are highlighted", flow.highlighted))
}

/// Checks that each moving message lies on a line from its sender's row to its receiver's.
fn paths_are_drawn(moment: &Moment<'_>) -> Checked {
    let flow = &moment.layout.flow;
    let ways = flow.ways.iter().filter(|way| matches!(way.kind, WayKind::Message(..))).map(|way| &way.arc);
    let arcs: Vec<&Arc> = ways.chain(&flow.paths).chain(flow.lanes.iter().map(|lane| &lane.arc)).collect();
    for mark in &flow.marks {
        let Some(id) = mark.message else { continue };
        let record = moment.world.trace().messages[id as usize];
        let is_in_row = |at: Point, node| row_at(moment, at).is_some_and(|row| row.node == node);
        let mut matching_arcs =
            arcs.iter().filter(|arc| is_in_row(arc.at(0.0), record.from) && is_in_row(arc.at(1.0), record.to));
        let touches = |at: Point| mark.area.grown(moment.room.font / 2.0).contains(Rect::around(at, 0.0, 0.0));
        ensure(matching_arcs.any(|arc| (0..=400).any(|step| touches(arc.at(f64::from(step) / 400.0)))), || {
            format!("{mark:?} for {record:?}")
        })?;
    }
    Ok(())
}

fn is_all_to_all(moment: &Moment<'_>, kind: u8) -> bool {
    let protocol = moment.world.scenario().protocol;
    let name = protocol.message_kinds()[usize::from(kind)].name;
    match protocol.id {
        "pbft" => ["PREPARE", "COMMIT", "VIEW-CHANGE"].contains(&name),
        "lamport" => name == "Ack",
        "ben-or" => name != "Decided",
        "ben-or-log" => name != "Status",
        "floodset" | "floodset-log" => true,
        _ => false,
    }
}

/// Checks that, outside a beat, the drawn messages of an all-to-all round share a sender or a receiver, and that the
/// tallies show whom each node has heard.
fn rounds_are_uncluttered(moment: &Moment<'_>) -> Checked {
    let (world, Layout { board, flow, .. }) = (moment.world, &moment.layout);
    for placed in board.work.iter().filter(|placed| !placed.tallies.is_empty()) {
        let work = moment.content.work.and_then(|open| open.of_twin(placed.node, placed.twin)).unwrap();
        for (shown, tally) in placed.tallies.iter().zip(&work.tallies).filter(|(shown, _)| shown.count.is_none()) {
            let seats = world.scenario().nodes.into();
            let heard: Vec<bool> = NodeId::all(seats).map(|node| tally.heard.contains(node)).collect();
            ensure(shown.seats == heard, || format!("{shown:?} for {tally:?}"))?;
        }
    }
    if moment.frame_state.beat.is_some() || moment.question || world.network().manual() {
        return Ok(());
    }
    let is_drawn = |id| flow.marks.iter().any(|mark| mark.id == Some(id) && !mark.selected);
    let flights = world
        .in_flight()
        .filter(|(slot, flight)| !is_batch(moment, flight.kind, &world.message_contents(*slot)))
        .map(|(_, flight)| flight);
    let round: Vec<_> = flights.filter(|flight| is_all_to_all(moment, flight.kind) && is_drawn(flight.id)).collect();
    let (senders, receivers): (NodeSet, NodeSet) =
        (round.iter().map(|flight| flight.from).collect(), round.iter().map(|flight| flight.to).collect());
    ensure(senders.len() <= 1 || receivers.len() <= 1, || format!("from {senders:?} to {receivers:?}"))
}

/// Checks that a Byzantine node that is up has two rows, that each frame holds only one twin and its audience, and that
/// no arrow joins a twin to the other twin's audience.
fn twins(moment: &Moment<'_>) -> Checked {
    let (world, Layout { board, flow, .. }) = (moment.world, &moment.layout);
    let split: NodeSet = board.second_twins.iter().map(|row| row.node).collect();
    ensure(split == world.byzantine_nodes().intersection(world.up()), || format!("{split:?} have two rows"))?;
    let heard = |row: &Row| world.byzantine_config().audiences.iter().position(|audience| audience.contains(row.node));
    for frame in &board.audiences {
        let inside = rows(moment).filter(|row| frame.contains(row.disc));
        let twins: BTreeSet<usize> = inside.map(|row| heard(row).unwrap_or(row.twin)).collect();
        ensure(twins.len() == 1 && split.len() == 1, || format!("{frame:?} holds the faces {twins:?}"))?;
    }
    // A twin with no visible committed entry has its commit line before the first column, whatever the other twin has
    // committed.
    for twin in moment.content.twins.iter().filter(|twins| twins.are_too_many).flat_map(|twins| &twins.second) {
        let row = board.second_twins.iter().find(|row| row.node == twin.node.id).unwrap();
        let line = board.commit_lines.iter().find(|line| (line.area.y..line.area.bottom()).contains(&row.disc.y));
        let hearers =
            moment.content.logs.lists.iter().filter(|list| world.byzantine_config().audiences[1].contains(list.node));
        let lists = hearers.chain(moment.content.twins.iter().flat_map(|twins| &twins.second).map(|twin| &twin.list));
        let has_committed =
            lists.flat_map(|list| list.cells.iter().flatten()).any(|cell| cell.style >= EntryStyle::Unheard);
        let has_stripes = moment.content.overview.is_some_and(|overview| !overview.segments.is_empty());
        ensure(has_committed || has_stripes || line.is_none_or(|line| line.area.x < board.sizes.list()), || {
            format!("{line:?}")
        })?;
    }
    for way in &flow.ways {
        let Some((one, other)) = row_at(moment, way.arc.at(0.0)).zip(row_at(moment, way.arc.at(1.0))) else { continue };
        for (byzantine_node, listener) in
            [(one, other), (other, one)].into_iter().filter(|(row, _)| split.contains(row.node))
        {
            ensure(heard(listener).is_none_or(|twin| twin == byzantine_node.twin), || {
                format!("{way:?} of {}", byzantine_node.node)
            })?;
        }
    }
    Ok(())
}

/// Checks that, on a wide stage, no arrow of a beat crosses an inbox or the note beside a partition.
fn ways_are_clear(moment: &Moment<'_>) -> Checked {
    let Layout { board, flow, .. } = &moment.layout;
    if moment.frame_state.beat.is_none()
        || moment.room.width < 60.0 * moment.room.font
        || moment.content.inboxes.by_hand
    {
        return Ok(());
    }
    let notes = board.notes.iter().filter(|note| matches!(note.kind, NoteKind::Side(_))).map(|note| note.area);
    // The cards of a page are on the lanes.
    let inboxes = board.rows.iter().filter_map(|row| row.inbox.area()).filter(|_| moment.content.links.is_none());
    for area in notes.chain(inboxes) {
        let inside = |at: Point| area.grown(-1.0).contains(Rect::around(at, 0.0, 0.0));
        let way = flow.ways.iter().find(|way| way.arc.points(0.0, way.reach()).any(inside));
        ensure(way.is_none(), || format!("{way:?} runs through {area:?}"))?;
    }
    Ok(())
}

/// Checks that no message crosses a partition. Beats with arrived messages are exempt, because they may predate the
/// partition.
fn walls_stop_messages(moment: &Moment<'_>) -> Checked {
    let Layout { board, flow, .. } = &moment.layout;
    if moment.frame_state.beat.iter().flat_map(|beat| &beat.messages).any(|message| message.fate == Fate::Arrived) {
        return Ok(());
    }
    for way in flow.ways.iter().filter(|way| matches!(way.kind, WayKind::Message(..))) {
        // The cross of a blocked message lies on the partition line, so test a point just before it.
        let end = if let End::Stop(part) = way.end { part - 0.03 } else { 1.0 };
        let passes = |wall: &Rect| (way.arc.at(0.0).y < wall.middle().y) != (way.arc.at(end).y < wall.middle().y);
        ensure(!board.walls.iter().any(passes), || format!("{way:?}"))?;
    }
    Ok(())
}

/// Checks that, in a paused picture with few messages, a late message is not nearer to its receiver than one that will
/// overtake it.
fn late_is_behind(moment: &Moment<'_>) -> Checked {
    let (world, Layout { board, flow, .. }) = (moment.world, &moment.layout);
    if moment.frame_state.playing
        || moment.frame_state.beat.is_some()
        || flow.marks.len() > 9
        || world.network().manual()
    {
        return Ok(());
    }
    let distance_left = |flight: &InFlight| {
        let mark = flow.marks.iter().find(|mark| mark.id == Some(flight.id))?;
        let twin = moment.content.twins.and_then(|twins| twins.heard_by(flight.from));
        let heard = rows(moment).find(|row| (row.node, Some(row.twin)) == (flight.to, twin));
        if let Some(lane) = flow.lanes.iter().find(|lane| (lane.from, lane.to) == (flight.from, flight.to)) {
            return Some(mark.area.middle().distance(lane.arc.at(1.0)));
        }
        Some((mark.area.middle().y - heard.map_or(area_of(moment, flight.to), |row| row.area).middle().y).abs())
    };
    for (_, late) in world.in_flight().filter(|(_, flight)| world.is_late(flight)) {
        let overtakes = |other: &InFlight| {
            (other.from, other.to) == (late.from, late.to)
                && !world.is_late(other)
                && other.arrives_at < late.arrives_at
        };
        for (_, other) in world.in_flight().filter(|(_, flight)| overtakes(flight)) {
            // Allow a margin, because messages are shifted to avoid overlaps.
            let is_ahead = distance_left(late)
                .zip(distance_left(other))
                .is_some_and(|(late_distance, other_distance)| late_distance + board.sizes.node < other_distance);
            ensure(!is_ahead, || format!("{late:?} is ahead of {other:?}"))?;
        }
    }
    Ok(())
}

/// Checks that the rows fill the available height, within their minimum and maximum heights.
fn room_is_used(moment: &Moment<'_>) -> Checked {
    let board = &moment.layout.board;
    let wanted = moment.room.height.clamp(board.heights[0], board.heights[2]);
    // A ring keeps the space for the wall of a partition.
    let unused =
        if moment.content.links.is_some() { 2.5 * moment.room.font } else { 1.0 } + rows(moment).count() as f64;
    let filled = (wanted - unused..=wanted + TOLERANCE).contains(&board.height);
    ensure(filled, || format!("{} px of {wanted}", board.height))
}

/// Checks that the tiles and the stripes cover all log indexes, and end before the pending work.
fn columns_fit(moment: &Moment<'_>) -> Checked {
    let Board { sizes, spans, .. } = &moment.layout.board;
    let Some(last) = spans.last() else { return Ok(()) };
    let is_complete = spans[0].first == 1 && spans.windows(2).all(|pair| pair[0].last + 1 == pair[1].first);
    let fits = last.left + last.width <= moment.room.width - sizes.work + TOLERANCE && sizes.column >= 24.0;
    ensure(is_complete && fits, || format!("{spans:?} with {sizes:?}"))
}

/// Checks that the legend explains a cell style or a card's sign only if it is on the stage.
fn legend(moment: &Moment<'_>) -> Checked {
    let (board, content) = (&moment.layout.board, &moment.content);
    let entries: Vec<_> = board.legend.entries.iter().map(|(area, entry)| (entry.words.clone(), *area)).collect();
    first_overlap(&entries)?;
    let room = Rect::new(0.0, 0.0, moment.room.width, board.legend.height);
    ensure(entries.iter().all(|(_, area)| room.contains(*area)), || format!("{entries:?} leave {room:?}"))?;
    let explains = |sample: Sample| board.legend.entries.iter().any(|(_, entry)| entry.sample == sample);
    let second = || content.twins.iter().flat_map(|twins| &twins.second).map(|twin| &twin.list);
    let cells = || content.logs.lists.iter().chain(second()).flat_map(|list| list.cells.iter().flatten());
    // The legend has one line, so it may leave out what matters least.
    let is_right = |is_explained: bool, is_shown: bool| is_shown || !is_explained;
    let styles = [
        (TileStyle::Committed, Sample::Committed),
        (TileStyle::Unheard, Sample::Unheard),
        (TileStyle::Chosen, Sample::Chosen),
        (TileStyle::Uncommitted, Sample::Uncommitted),
    ];
    if content.problem == Problem::Replication {
        for (style, sample) in styles {
            let is_shown = cells().any(|cell| TileStyle::of(cell, content.overview, content.detail) == style);
            ensure(is_right(explains(sample), is_shown), || format!("{sample:?}"))?;
        }
    }
    let cards = board.rows.iter().flat_map(|row| &row.inbox.cards).filter_map(|card| card.label.sign.as_ref());
    let shown: Vec<Glyph> = cards.map(|sign| sign.glyph).collect();
    for glyph in [Glyph::Ask, Glyph::Yes, Glyph::No] {
        // A compact stage has no line that names the votes of a round, so its legend does.
        let is_vote = board.sizes.compact && content.work.is_some() && content.inboxes.glyphs.contains(&glyph);
        let explained = explains(Sample::Sign(glyph));
        let there = shown.contains(&glyph) || (is_vote && explained);
        ensure(is_right(explained, there), || format!("{glyph:?}: explained {explained}, shown {there}"))?;
    }
    Ok(())
}

/// Returns whether a message is a batch of commands, which is drawn to every receiver.
fn is_batch(moment: &Moment<'_>, kind: u8, contents: &Contents) -> bool {
    moment.world.scenario().protocol.message_kinds()[usize::from(kind)].name == "Batch" && !contents.commands.is_empty()
}
