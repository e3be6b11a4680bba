//! The colours of figures: those of the style sheet's light scheme.

use crate::drawing::{Ink, Style};
use consensus_stage::colour::COLOURS;

/// The opacity of a faint shape, and of the background of a time without a leader.
pub const FAINT: f64 = 0.35;
pub const SHADE: f64 = 0.55;

const GREY: &str = "#5f5b52";
const PALE_GREY: &str = "#e4e0d6";

/// The pale and the full variant of each client's colour. White is drawn grey, because an empty cell has a meaning of its own.
const CLIENTS: [(&str, &str); COLOURS as usize] = [
    ("#a8d8f3", "#2178a8"),
    ("#f6cf80", "#9a6700"),
    ("#8ad0ba", "#0b7a5b"),
    ("#efe58a", "#7a7005"),
    ("#f6b9b6", "#a52a45"),
    (PALE_GREY, "#6b675d"),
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
        Ink::Command(colour) => client(colour).1,
    }
}

/// Returns the colour with which a shape is filled, if it is filled.
pub fn fill(style: &Style) -> Option<&'static str> {
    style.fill.map(|ink| match ink {
        Ink::Command(colour) if style.pale => client(colour).0,
        _ if style.pale => PALE_GREY,
        _ => colour(ink),
    })
}

fn client(colour: u8) -> (&'static str, &'static str) {
    CLIENTS.get(usize::from(colour)).copied().unwrap_or((PALE_GREY, GREY))
}
