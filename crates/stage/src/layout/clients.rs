//! Lays out the clients at the left edge of the [`Gutter`]: those of the workload, and below them the one whose command
//! the visitor follows. Each keeps its location, and has a line to the node that it waits for.

use super::bands::{Note, NoteKind, regular_line};
use super::content::Content;
use super::gutter::{ClientPath, Gutter};
use super::row::Row;
use super::sizes::{self, COMPACT_CLIENTS_WIDTH, Room, Sizes};
use crate::detail::Topic;
use consensus_narration::command::client::Client;
use consensus_narration::command::words;
use consensus_protocols::protocol::ClientId;
use consensus_simulation::sorting::CompactSort;
use consensus_views::colour::COLOURS;
use consensus_views::geometry::{Point, Rect};
use consensus_views::text;

/// The limits of the height of a client's box, as multiples of the font size.
const MIN_HEIGHT: f64 = 1.25;
const MAX_HEIGHT: f64 = 2.3;
/// The horizontal padding around a client's name, px.
const PADDING: f64 = 9.0;
/// The minimum vertical gap between two clients, px.
const GAP: f64 = 2.0;
/// The height of a line of a client's status, as a multiple of the font size.
const STATUS_LINE: f64 = 1.05;
/// The maximum width of the followed client's status, relative to that of the other clients.
const FOLLOWED_WIDTH: f64 = 1.8;

/// The box that shows a client.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientBox {
    pub area: Rect,
    /// The bounding box of the line between the client and its node. It is empty if there is no line.
    pub(crate) arrow: Rect,
    /// The area below the box, with the client's command and the state of that command, if they fit.
    pub words: Option<(Rect, [String; 2])>,
    /// Whether those two texts have a line each.
    pub is_stacked: bool,
    pub name: String,
    pub colour: u8,
    /// Whether the client has waited unusually long or for a node that has crashed, or has read a stale value.
    pub is_held_up: bool,
    pub id: ClientId,
}

/// The clients that have found space.
#[derive(Default)]
pub(super) struct Clients {
    pub followed: Option<ClientBox>,
    pub workload: Vec<ClientBox>,
    pub heading: Option<Note>,
}

impl Clients {
    /// Lays out the clients, and adds them to `gutter`. Omits any that an inbox or a note would cover.
    pub(crate) fn place(
        content: &Content<'_>,
        rows: &[Row],
        sizes: &Sizes,
        room: Room,
        gutter: &mut Gutter,
    ) -> Clients {
        let mut clients = Clients::default();
        if sizes.many || content.shows_spacetime_diagram() {
            return clients;
        }
        let workload = content.workload(sizes.compact);
        let followed = content.commands.and_then(|commands| commands.client.as_ref());
        let has_column = content.ring.is_none() || sizes.clients > 0.0;
        let width = match content.ring {
            Some(_) => sizes.clients.max(COMPACT_CLIENTS_WIDTH * room.scale()),
            None => sizes::clients_width(sizes.gutter, room),
        };
        let is_stacked = width <= COMPACT_CLIENTS_WIDTH * room.scale();
        let mut slots =
            if has_column { column_slots(rows, workload.len(), followed.is_some(), width) } else { Vec::new() };
        if content.ring.is_some() {
            slots.extend(ring_slots(rows, gutter, width));
        }
        let mut placer = Placer { gutter, font: room.font, is_stacked };

        for (id, client) in (0..).map(ClientId).zip(workload) {
            let colour = (id.0 % COLOURS) as u8;
            let Some((mut placed, slot)) = placer.add(id, &words::workload_client(id), colour, &mut slots) else {
                continue;
            };
            if let Some(client) = client {
                let status = if content.detail.shows_everything() {
                    words::brief_exchange(client, is_stacked)
                } else {
                    words::status_word(client, content.detail.shows(Topic::Waits))
                };
                placer.add_status(&mut placed, client, status, slot);
                if client.reply.is_none() && !content.inboxes.is_narrating() && content.detail.shows_everything() {
                    placer.add_path(&mut placed, client);
                }
            }
            clients.workload.push(placed);
        }
        if let Some(client) = followed {
            // A client reaches both sides of a partition, but its line would seem to pass through the wall.
            let side = content.cluster.side(client.node).nodes;
            slots.retain(|slot| rows.iter().any(|row| side.contains(row.node) && row.area.meets(*slot)));
            if let Some((mut placed, slot)) =
                placer.add(client.command.client, words::client(client), client.colour, &mut slots)
            {
                let status = if is_stacked { words::brief_exchange(client, true) } else { words::exchange(client) };
                for width in [FOLLOWED_WIDTH * width, width] {
                    if placed.words.is_none() {
                        placer.add_status(&mut placed, client, status.clone(), Rect { width, ..slot });
                    }
                }
                placer.add_path(&mut placed, client);
                clients.followed = Some(placed);
            }
        }
        clients.heading = clients.workload.first().and_then(|first| placer.add_heading(first.area));
        gutter.detached_right = gutter.detached_right.max(sizes.clients);
        clients
    }
}

/// Returns the areas for the clients at the left edge, in the order of their use. They lie within the rows, so no wall or
/// note crosses them.
fn column_slots(rows: &[Row], workload: usize, has_followed: bool, width: f64) -> Vec<Rect> {
    let per_row = (workload + usize::from(has_followed)).div_ceil(rows.len());
    let row_slots = |row: &Row| {
        let Rect { y, height, .. } = row.area;
        let height = height / per_row as f64;
        (0..per_row).map(move |index| Rect::new(0.0, y + index as f64 * height, width, height))
    };
    let mut slots: Vec<Rect> = rows.iter().flat_map(row_slots).collect();
    slots.rotate_left((per_row * rows.len() - workload) / 2);
    slots
}

/// Returns the areas at both ends of each row within a ring, beginning with those that the fewest links cross.
fn ring_slots(rows: &[Row], gutter: &Gutter, width: f64) -> Vec<Rect> {
    let ends = [0.0, gutter.area.right() - width];
    let mut slots: Vec<Rect> = rows.iter().flat_map(|row| ends.map(|x| Rect { x, width, ..row.area })).collect();
    slots.compact_sort_by_key(|slot| gutter.lanes.as_ref().map_or(0, |lanes| lanes.crossings(*slot)));
    slots
}

struct Placer<'a> {
    gutter: &'a mut Gutter,
    font: f64,
    is_stacked: bool,
}

impl Placer<'_> {
    /// Marks `area` as occupied and returns it, if it is free.
    fn claim(&mut self, area: Rect) -> Option<Rect> {
        if !self.gutter.area.contains(area) || self.gutter.obstacles().iter().any(|other| other.meets(area)) {
            return None;
        }
        self.gutter.occupied.push(area);
        Some(area)
    }

    fn status_height(&self) -> f64 {
        (STATUS_LINE * self.font).floor() * if self.is_stacked { 2.0 } else { 1.0 }
    }

    /// Puts a client into the first of the `slots` that is free. Removes that slot, and returns it too.
    fn add(&mut self, id: ClientId, name: &str, colour: u8, slots: &mut Vec<Rect>) -> Option<(ClientBox, Rect)> {
        let mut candidates = slots.iter().enumerate();
        let (index, placed) =
            candidates.find_map(|(index, slot)| Some((index, self.add_at(id, name, colour, *slot)?)))?;
        Some((placed, slots.remove(index)))
    }

    fn add_at(&mut self, id: ClientId, name: &str, colour: u8, slot: Rect) -> Option<ClientBox> {
        let available = slot.height - GAP - self.status_height();
        let height = available.clamp(MIN_HEIGHT * self.font, MAX_HEIGHT * self.font).floor();
        let width = (text::bold(self.font).width(name) + PADDING).max(MAX_HEIGHT * self.font).ceil();
        let top = (slot.y + (available - height).max(0.0) / 2.0).ceil();
        let area = self.claim(Rect::new(slot.x, top, width, height))?;
        let x = if slot.x > 0.0 { area.x } else { area.right() };
        self.gutter.clients.push((id, Point { x, y: area.middle().y }));
        Some(ClientBox {
            area,
            arrow: Rect::default(),
            words: None,
            is_stacked: self.is_stacked,
            name: name.to_owned(),
            colour,
            is_held_up: false,
            id,
        })
    }

    fn add_status(&mut self, placed: &mut ClientBox, client: &Client, [command, state]: [String; 2], slot: Rect) {
        let style = text::regular(self.font);
        placed.is_held_up = client.is_held_up() || client.has_stale_answer();
        placed.is_stacked &= placed.area.bottom() + self.status_height() <= slot.bottom();
        // A low row has no space for two lines, so a single line may be wider.
        let is_widened = self.is_stacked && !placed.is_stacked;
        let max_width = if is_widened { 2.0 * slot.width } else { slot.width };
        let height = if is_widened { self.status_height() / 2.0 } else { self.status_height() };
        let beside = if placed.is_stacked || state.is_empty() { 0.0 } else { style.width(&format!(" {state}")) };
        let command = style.truncated(&command, (max_width - beside).max(MAX_HEIGHT * self.font));
        let width = (style.width(&command) + beside).max(style.width(&state));
        let area = Rect::new(slot.x.min(self.gutter.area.right() - width), placed.area.bottom(), width, height);
        if area.bottom() <= slot.bottom() {
            placed.words = self.claim(area).map(|area| (area, [command, state]));
        }
    }

    fn add_path(&mut self, placed: &mut ClientBox, client: &Client) {
        let [start, end] = self.gutter.client_route(client.command, client.node);
        placed.arrow = Rect::from_edges(start.x.min(end.x), start.y.min(end.y), start.x.max(end.x), start.y.max(end.y));
        let [from, to] = if client.reply.is_some() { [end, start] } else { [start, end] };
        self.gutter.client_paths.push(ClientPath { from, to, colour: client.colour, is_held_up: client.is_held_up() });
    }

    fn add_heading(&mut self, first: Rect) -> Option<Note> {
        let height = (text::LINE * self.font).ceil();
        let area =
            self.claim(Rect::new(first.x, first.y - height, text::regular(self.font).width(words::CLIENTS), height))?;
        Some(Note { area, lines: vec![regular_line(words::CLIENTS)], kind: NoteKind::Index })
    }
}
