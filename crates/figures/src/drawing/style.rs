//! The fill and stroke styles of shapes. A style names its colours by role ([`Ink`]), so one drawing works in the light
//! theme, in the dark theme and in print.

/// The role of a colour. Each renderer maps it to an actual colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    /// The background.
    Paper,
    /// The main foreground colour.
    Text,
    /// A muted foreground colour, for secondary text and lines.
    Soft,
    /// Axes, grid lines and other guide lines.
    Guide,
    /// The background of a period without a leader.
    Shade,
    /// Faults, rejections and violations.
    Alarm,
    /// The messages of an election.
    Vote,
    /// A command, or a message that carries one. The number is an index into the palette.
    Command(u8),
}

impl Ink {
    /// Returns the ink of a command. A command without a client has no colour, and is grey.
    pub fn of_command(colour: Option<u8>) -> Ink {
        colour.map_or(Ink::Soft, Ink::Command)
    }
}

/// How a line is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    pub ink: Ink,
    pub width: f64,
    /// The lengths of dashes and gaps; empty for a solid line.
    pub dashes: &'static [f64],
}

impl Stroke {
    pub const fn solid(ink: Ink, width: f64) -> Stroke {
        Stroke { ink, width, dashes: &[] }
    }

    pub const fn dashed(ink: Ink, width: f64) -> Stroke {
        Stroke { ink, width, dashes: &[5.0, 3.0] }
    }

    pub const fn dotted(ink: Ink, width: f64) -> Stroke {
        Stroke { ink, width, dashes: &[2.0, 3.0] }
    }
}

/// How a shape is painted.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Style {
    pub fill: Option<Ink>,
    pub stroke: Option<Stroke>,
    /// Whether the shape is translucent, to de-emphasise it.
    pub faint: bool,
    /// Whether the fill is the pale variant of its ink, like the inside of a committed entry.
    pub pale: bool,
}

impl Style {
    /// Returns the style with this outline.
    pub fn with_stroke(self, stroke: Stroke) -> Style {
        Style { stroke: Some(stroke), ..self }
    }

    pub fn filled(ink: Ink) -> Style {
        Style { fill: Some(ink), ..Style::default() }
    }

    pub fn stroked(stroke: Stroke) -> Style {
        Style { stroke: Some(stroke), ..Style::default() }
    }

    /// Returns the style of an outline that is filled with the background colour.
    pub fn outlined(stroke: Stroke) -> Style {
        Style { stroke: Some(stroke), ..Style::filled(Ink::Paper) }
    }

    /// Returns [`Style::outlined`] with a solid line.
    pub fn hollow(ink: Ink, width: f64) -> Style {
        Style::outlined(Stroke::solid(ink, width))
    }

    /// Returns the style of an outline that is filled with the pale variant of `fill`.
    pub fn tinted(fill: Ink, stroke: Stroke) -> Style {
        Style { stroke: Some(stroke), pale: true, ..Style::filled(fill) }
    }
}
