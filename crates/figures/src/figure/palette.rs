//! Maps each [`Ink`] (a colour's role in a drawing) to its colour in exported figures. The values are those of the web
//! page's light theme.

use crate::drawing::{Ink, Style};
use consensus_views::colour::PALETTE_SIZE;

/// The opacity of a faint shape.
pub const FAINT: f64 = 0.35;
/// The opacity of a shaded background, such as that of an interval without a leader.
pub const SHADE: f64 = 0.55;

const GREY: &str = "#5f5b52";
const PALE_GREY: &str = "#e4e0d6";

/// The pale and the full variant of each client's colour. White is drawn grey, because an empty cell has a meaning of
/// its own.
const CLIENT_COLOURS: [(&str, &str); PALETTE_SIZE] = [
    ("#a8d8f3", "#2178a8"),
    ("#f6cf80", "#9a6700"),
    ("#8ad0ba", "#0b7a5b"),
    ("#efe58a", "#7a7005"),
    ("#f6b9b6", "#a52a45"),
    (PALE_GREY, "#6b675d"),
    ("#cfc0f2", "#6346b4"),
    ("#bcc7d1", "#4a5c6d"),
];

/// Returns the colour of an ink, as `#rrggbb`.
pub fn colour(ink: Ink) -> &'static str {
    match ink {
        Ink::Paper => "#ffffff",
        Ink::Text | Ink::Vote => "#1b1a17",
        Ink::Soft => GREY,
        Ink::Guide => "#a39e92",
        Ink::Shade => PALE_GREY,
        Ink::Alarm => "#b04300",
        Ink::Command(colour) => client_colours(colour).1,
    }
}

/// Returns the colour with which a shape is filled, if it is filled.
pub fn fill(style: &Style) -> Option<&'static str> {
    style.fill.map(|ink| match ink {
        Ink::Command(colour) if style.pale => client_colours(colour).0,
        _ if style.pale => PALE_GREY,
        _ => colour(ink),
    })
}

/// Returns the pale and the full variant of a client's colour, or greys if the index is unknown.
fn client_colours(colour: u8) -> (&'static str, &'static str) {
    CLIENT_COLOURS.get(usize::from(colour)).copied().unwrap_or((PALE_GREY, GREY))
}
