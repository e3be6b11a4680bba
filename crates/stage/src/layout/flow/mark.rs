//! Sizes the icon of a moving message, and finds free space for it in the gutter, the area to the left of the nodes.
//!
//! A [`Sign`] says what the icon shows, and a [`Mark`] adds its geometry. A location on the message's path is a
//! fraction, from 0 at the sender to 1 at the receiver. `stop` is the fraction at which a lost message ends.

use crate::layout::arc::Arc;
use crate::layout::content::NAMED;
use crate::layout::gutter::Gutter;
use crate::signs::{Glyph, Sign};
use consensus_views::geometry::{Point, Rect};
use consensus_views::text;

/// The size of a message that is drawn as a plain arrowhead, px.
const ARROWHEAD_SIZE: f64 = 9.0;
/// The smallest font for the name of a command, px.
const MIN_FONT: f64 = 11.0;
/// The width that the name of a command may take even in a narrow gutter, px. It holds a command such as `x = 5`.
const MIN_NAME_WIDTH: f64 = 36.0;
/// The maximum fraction of the gutter's width that the icon of a vote may take.
const MAX_VOTE_SHARE: f64 = 0.8;
/// The distance between the locations that are tried when an icon looks for free space on its path, px.
const SEARCH_STEP: f64 = 6.0;
/// The maximum width of the text on an icon, as a multiple of the font size.
const MAX_TEXT_WIDTH: f64 = 7.0;
const MAX_VOTE_WIDTH: f64 = 9.0;
/// The minimum size of the icon of a command or a vote, px.
const MIN_ICON_SIZE: f64 = 16.0;
/// The gap that an icon leaves to its sender and to other icons, and the larger gap at the end of its path, px.
const ICON_GAP: f64 = 3.0;
const END_GAP: f64 = 14.0;
/// The size of a command's icon, as a fraction of a node's size.
const ICON_TO_NODE_RATIO: f64 = 0.68;
/// The maximum size of a command's icon on a lane, as a multiple of the font size.
const MAX_LANE_ICON_SIZE: f64 = 2.1;
/// The maximum fraction of the gutter's width for a command's icon.
const MAX_ICON_SHARE: f64 = 0.4;
/// The maximum fraction of the gutter's width for a command's name.
const MAX_NAME_SHARE: f64 = 0.6;
/// The size of a vote's icon, relative to a command's.
const VOTE_SCALE: f64 = 0.74;
/// The size of a commit's icon, relative to a command's.
const COMMIT_SCALE: f64 = 0.4;
/// The padding around a vote's text, as a fraction of the icon's height.
const VOTE_PADDING: f64 = 0.6;
/// The padding around a command's name, px.
const NAME_PADDING: f64 = 6.0;

/// The positioned icon of a moving message.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    /// The message's ID, if a click can open its details.
    pub id: Option<u32>,
    pub area: Rect,
    pub sign: Sign,
    /// The font size of the text on the icon.
    pub font: f64,
    /// The direction of travel, as a unit vector.
    pub direction: Point,
    /// Whether an arrowhead in front of the icon shows the direction.
    pub pointed: bool,
    /// Whether it is translucent, because it will have no effect or because another message is selected.
    pub faint: bool,
    pub selected: bool,
    /// The message's ID, even if it has arrived or is lost. `None` for a client request.
    pub message: Option<u32>,
    /// Always 1, because each message has a mark of its own.
    pub(crate) count: usize,
    /// Set if the message is late, so that it is a dot while it has no icon. Holds the icon, which gives the colour.
    pub dot: Option<Glyph>,
    /// Its location on its path. The icon may lie off-centre, to avoid an obstacle or the edge of the gutter.
    pub(super) anchor: Point,
}

/// Returns the size of a command's icon. It scales with the nodes, within limits set by the gutter and the font.
pub(super) fn sign_size(gutter: &Gutter) -> f64 {
    let node_size = gutter.discs.first().map_or(0.0, |disc| disc.height);
    let max_size = if gutter.lanes.is_some() { MAX_LANE_ICON_SIZE } else { 3.0 } * gutter.font;
    (ICON_TO_NODE_RATIO * node_size).min(MAX_ICON_SHARE * gutter.area.width).clamp(MIN_ICON_SIZE, max_size)
}

impl Mark {
    /// Returns a mark at the origin that is sized for `sign`.
    pub(super) fn new(gutter: &Gutter, sign: &Sign) -> Mark {
        let size = sign_size(gutter);
        let font = gutter.font.min(0.5 * size).max(MIN_FONT);
        let name = command_name(gutter, sign, size, font);

        let diameter = (VOTE_SCALE * size).max(MIN_ICON_SIZE);
        // Omit a vote that does not fit on the icon. The message summary above the picture still shows it.
        let vote_width = |vote: &str| text::bold(font).width(vote) + VOTE_PADDING * diameter;
        let max_vote_width = (MAX_VOTE_SHARE * gutter.area.width).min(MAX_VOTE_WIDTH * font);
        let vote = sign.vote.clone().filter(|vote| vote_width(vote) <= max_vote_width);
        let (width, height) = match sign.glyph {
            Glyph::Command => {
                let name_width = name.as_ref().map_or(0.0, |name| text::bold(font).width(name) + NAME_PADDING);
                (size.max(name_width), size)
            }
            Glyph::Plain => (ARROWHEAD_SIZE, ARROWHEAD_SIZE),
            Glyph::Commit => (COMMIT_SCALE * size, COMMIT_SCALE * size),
            Glyph::Ask | Glyph::Yes | Glyph::No | Glyph::Stored => {
                (vote.as_deref().map_or(0.0, vote_width).max(diameter), diameter)
            }
        };
        Mark {
            id: None,
            area: Rect::new(0.0, 0.0, width, height),
            sign: Sign { name: name.map(Into::into), vote, ..sign.clone() },
            font,
            direction: Point { x: 1.0, y: 0.0 },
            pointed: true,
            faint: false,
            selected: false,
            message: None,
            count: 1,
            dot: None,
            anchor: Point { x: 0.0, y: 0.0 },
        }
    }

    /// Returns the first and the last fraction of a path at which the mark does not touch the path's ends.
    pub(super) fn clear_range(&self, arc: &Arc, stop: Option<f64>) -> (f64, f64) {
        let half_width = self.area.width / 2.0;
        let last = (stop.unwrap_or(1.0) - (half_width + END_GAP) / arc.length()).max(0.0);
        let first = ((half_width + ICON_GAP) / arc.length()).min(last);
        (first, last)
    }

    /// Returns the mark's area at a fraction of a path, shifted if necessary to stay inside the gutter.
    pub(super) fn area_at(&self, gutter: &Gutter, arc: &Arc, fraction: f64) -> Rect {
        self.area_around(gutter, arc.at(fraction))
    }

    /// Moves the icon to a point of its path.
    pub(super) fn place(&mut self, gutter: &Gutter, anchor: Point) {
        self.anchor = anchor;
        self.area = self.area_around(gutter, anchor);
    }

    /// Turns the icon into a plain arrowhead on its path.
    pub(super) fn shrink(&mut self, gutter: &Gutter) {
        self.area.width = ARROWHEAD_SIZE.min(self.area.width);
        self.area.height = ARROWHEAD_SIZE.min(self.area.height);
        self.place(gutter, self.anchor);
        self.sign.glyph = Glyph::Plain;
    }

    /// Returns the mark's area around a point, shifted if necessary to stay inside the gutter.
    fn area_around(&self, gutter: &Gutter, centre: Point) -> Rect {
        let area = Rect::around(centre, self.area.width, self.area.height);
        let x = area.x.min(gutter.area.right() - area.width).max(gutter.area.x);
        Rect { x, y: area.y.min(gutter.area.bottom() - area.height).max(gutter.area.y), ..area }
    }

    /// Returns the fraction nearest to `preferred` at which the mark overlaps nothing in `occupied`.
    pub(super) fn nearest_free(
        &self,
        gutter: &Gutter,
        arc: &Arc,
        stop: Option<f64>,
        preferred: f64,
        occupied: &[Rect],
    ) -> Option<f64> {
        let (first, last) = self.clear_range(arc, stop);
        let step = SEARCH_STEP / arc.length();
        let preferred = preferred.clamp(first, last);

        // Search outwards, alternating between both directions.
        let steps = (0..=((last - first) / step) as u32).map(|steps| f64::from(steps) * step);
        let mut fractions = steps
            .flat_map(|offset| [preferred + offset, preferred - offset])
            .filter(|fraction| (first..=last).contains(fraction));
        fractions.find(|fraction| {
            let area = self.area_at(gutter, arc, *fraction).grown(ICON_GAP);
            !occupied.iter().any(|other| other.meets(area))
        })
    }
}

/// Returns the text on a command's icon, or `None` for other icons. An ellipsis stands for further commands.
fn command_name(gutter: &Gutter, sign: &Sign, icon_size: f64, font: f64) -> Option<String> {
    if sign.glyph != Glyph::Command {
        return None;
    }
    let name = sign.name.as_ref()?;

    // The icons of a large cluster can be too small for names. Only the colour identifies a command then.
    let is_large_cluster = gutter.discs.len() > NAMED;
    if is_large_cluster && icon_size < 2.0 * MIN_FONT {
        return Some(String::new());
    }

    let label = if sign.more > 0 { format!("{name}…") } else { name.to_string() };
    let max_width = (MAX_NAME_SHARE * gutter.area.width).clamp(MIN_NAME_WIDTH, MAX_TEXT_WIDTH * font);
    // Truncating "A17…" would give "A1…", which names another command.
    let fits = text::bold(font).width(&label) <= max_width;
    Some(text::bold(font).truncated(if fits { &label } else { name }, max_width))
}
