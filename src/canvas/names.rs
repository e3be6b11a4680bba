//! The paper's names on the messages in flight, while the algorithm is open.

use super::arcs::Rows;
use super::texts::Texts;
use super::{Scene, Surface};
use consensus_engine::protocol::NodeId;
use consensus_presentation::geometry::Point;
use consensus_presentation::stage::flights::Flight;

/// The greatest number of names. With more, the names would hide the messages.
const MOST_NAMES: usize = 24;

/// Paints the name of its kind above each message, unless it would cover another text. `size` is that of a message, px.
pub fn names(
    surface: &Surface,
    texts: &Texts,
    rows: &Rows,
    scene: &Scene<'_>,
    messages: &[(Flight<'_>, f64, Point)],
    size: f64,
) {
    if !scene.named {
        return;
    }
    let room = rows.at(NodeId(0)).x - rows.node / 2.0;
    let kinds = scene.session.scenario().protocol.message_kinds();
    let half_width = |text: &str| texts.width(surface, scene.palette, text) / 2.0 + 1.0;
    let half_height = texts.size / 2.0 + 1.0;
    for (Flight { flight, .. }, _, at) in messages.iter().take(MOST_NAMES) {
        let kind = kinds[usize::from(flight.kind)];
        let name = if 2.0 * half_width(kind.name) <= room { kind.name } else { kind.short };
        let half = half_width(name);
        let place = Point { x: at.x.min(room - half).max(half), y: (at.y - size / 2.0 - half_height).max(half_height) };
        texts.label(surface, scene.palette, name, &scene.palette.ink, &[place]);
    }
}
