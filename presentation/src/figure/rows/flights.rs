//! The messages in flight: arcs to the left of the nodes, and a list below the rows.

use crate::colour;
use crate::english::{nodes, upper};
use crate::figure::sheet::Sheet;
use crate::figure::svg::{DASHED, INK, NO_PEN, NONE, Pen, SOLID, own};
use crate::figure::words;
use crate::stage::flights::flights;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// The width of the arcs.
pub const ROOM: i32 = 64;
/// The most groups of messages that are drawn and listed.
const LISTED: usize = 6;

/// Equal messages from one node, or to one node.
pub struct Group {
    from: NodeSet,
    to: NodeSet,
    label: String,
    colour: Option<u8>,
    reply: bool,
}

/// Returns the messages that the stage shows, the oldest first.
pub fn of(world: &World) -> Vec<Group> {
    let kinds = world.scenario().protocol.message_kinds();
    let mut groups: Vec<Group> = Vec::new();
    for it in flights(world) {
        let Some(kind) = kinds.get(usize::from(it.flight.kind)) else { continue };
        let label = format!("{}{}", kind.name, words::contents(world, kind, &it.contents, true));
        let [from, to] = [it.flight.from, it.flight.to].map(|node| NodeSet::from_iter([node]));
        match groups.iter_mut().find(|group| group.label == label && (group.from == from || group.to == to)) {
            Some(group) => (group.from.0, group.to.0) = (group.from.0 | from.0, group.to.0 | to.0),
            None => {
                let colour = it.contents.commands.iter().find_map(|(_, it)| colour::colour(*it, world.values()));
                groups.push(Group { from, to, label, colour, reply: kind.reply });
            }
        }
    }
    groups
}

/// Draws the arcs to the left of `x`, and lists the messages. `heights` are those of the nodes.
pub fn draw(sheet: &mut Sheet, groups: &[Group], x: i32, heights: &[i32]) {
    if groups.is_empty() {
        return;
    }
    let y = |node: NodeId| heights[node.index()];
    let mut list = Vec::new();
    for group in &groups[groups.len().saturating_sub(LISTED)..] {
        let line = if group.colour.is_some() { own(group.colour).1 } else { INK };
        for (from, to) in group.from.iter().flat_map(|from| group.to.iter().map(move |to| (y(from), y(to)))) {
            // Arcs begin and end at different heights, so that a head belongs to one direction.
            let down = (to - from).signum();
            let (start, end) = (from + 5 * down, to - 5 * down);
            let left = x - 24 - (to - from).abs() * (ROOM - 8) / sheet.height.max(1) + 3 * down;
            let pen = Pen(line, 1.2, if group.reply { DASHED } else { SOLID });
            sheet.svg.path((x, start), &format!("C{left} {start} {left} {end} {} {end}", x - 6), NONE, pen);
            sheet.svg.head((left, end), (x + 1, end), line, NO_PEN);
        }
        list.push(format!("{} from {} to {}", group.label, nodes(group.from), nodes(group.to)));
    }
    let more = if groups.len() > LISTED { words::MORE_IN_FLIGHT } else { "" };
    sheet.notes.push(format!("{}: {}.{more}", upper(words::IN_FLIGHT), list.join("; ")));
}
