//! Finds room for the labels of a space–time diagram. A label is a flag on a pole that stands on its event.

use crate::figure::svg::{At, NO_PEN, NONE, PAPER, Pen, SOFT, SOLID, Svg};
use crate::figure::text::Font;

/// The height of a label, and the distance from a node's line to the middle of the nearest one.
const HEIGHT: i32 = 14;
const NEAREST: i32 = 16;

/// A rectangle: left, top, right and bottom.
type Area = [i32; 4];

fn overlap(a: &Area, b: &Area) -> bool {
    a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3]
}

/// The room between the lines of the nodes.
pub struct Labels {
    /// The left and the right end.
    pub within: (i32, i32),
    /// The number of labels that fit above each other on each side of a node's line.
    pub tiers: i32,
    /// The arrows, which labels avoid where they can.
    pub arrows: Vec<(At, At)>,
    /// The labels and marks that no label may cover.
    pub taken: Vec<Area>,
}

impl Labels {
    /// Draws a label for the event at a point. Returns false if there is no room that at most `hidden` arrows cross.
    pub fn place(
        &mut self,
        svg: &mut Svg,
        (x, y): At,
        text: &str,
        (font, colour): (Font, &str),
        hidden: usize,
    ) -> bool {
        let width = font.width(text) + 4;
        let mut best: Option<(i32, Area, Area)> = None;
        for place in 0..4 * self.tiers {
            let (tier, left, down) = (place / 4, x - place % 2 * width, place / 2 % 2 * 2 - 1);
            let middle = y + down * (NEAREST + tier * (HEIGHT + 1));
            let flag = [left, middle - HEIGHT / 2, left + width, middle + HEIGHT / 2];
            let pole = if down < 0 { [x - 1, flag[1], x + 1, y - 8] } else { [x - 1, y + 8, x + 1, flag[3]] };
            let free = self.taken.iter().all(|other| !overlap(other, &flag) && !overlap(other, &pole));
            if free && left >= self.within.0 && left + width <= self.within.1 {
                let crossing = self.arrows.iter().filter(|arrow| crosses(arrow, &flag)).count();
                let cost = 2 * crossing as i32 + tier;
                if crossing <= hidden && best.is_none_or(|(least, ..)| cost < least) {
                    best = Some((cost, flag, pole));
                }
            }
        }
        let Some((_, flag, pole)) = best else { return false };
        svg.rect((flag[0], flag[1]), (width, HEIGHT), 0, PAPER, NO_PEN);
        // The pole bends into the flag's edge, which shows the label that it carries.
        let (edge, other_end) = (if flag[1] < y { flag[3] } else { flag[1] }, flag[0] + flag[2] - x);
        svg.path((x, y), &format!("V{edge}H{other_end}"), NONE, Pen(SOFT, 0.6, SOLID));
        svg.centred((flag[0] + width / 2, flag[1] + HEIGHT / 2), text, font, colour);
        self.taken.extend([[flag[0] - 3, flag[1], flag[2] + 3, flag[3]], pole]);
        true
    }
}

/// Returns whether an arrow passes through an area.
fn crosses(&((x0, y0), (x1, y1)): &(At, At), area: &Area) -> bool {
    let (top, bottom) = (area[1].max(y0.min(y1)), area[3].min(y0.max(y1)));
    if top >= bottom {
        return false;
    }
    let [a, b] = [top, bottom].map(|y| x0 + (x1 - x0) * (y - y0) / (y1 - y0));
    a.min(b) < area[2] && a.max(b) > area[0]
}
