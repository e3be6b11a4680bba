//! Painters for what moves in each frame. They work outside the virtual DOM.

mod drawing;
mod flights;
mod signs;
mod spacetime;
mod surface;

pub use flights::{Flights, Report, Shared};
pub use spacetime::{LEFT, OPENING_US, STEP, SpaceTime, TOP, Viewport};
pub use surface::Surface;

use crate::dom;
use consensus_presentation::colour::COLOURS;
use consensus_presentation::player::scene;
use consensus_presentation::stage::traffic::Telling;
use gloo::utils::{body, document, window};

/// What a canvas paints in one frame: what moves in the run, and the colours for it.
pub struct Scene<'a> {
    pub run: scene::Scene<'a>,
    /// How the visitor follows the run.
    pub telling: Telling<'a>,
    /// Whether a view is published after this frame.
    pub publishes: bool,
    pub palette: &'a Palette,
}

impl<'a> std::ops::Deref for Scene<'a> {
    type Target = scene::Scene<'a>;

    fn deref(&self) -> &Self::Target {
        &self.run
    }
}

/// A painter with a canvas of its own.
pub trait Paint {
    /// Paints the scene.
    fn paint(&mut self, scene: &Scene<'_>);
}

/// The colours of the style sheet. All strings are empty until they are loaded.
#[derive(Clone, Debug, Default)]
pub struct Palette {
    pub paper: String,
    pub ink: String,
    pub soft: String,
    /// The way of a message.
    pub way: String,
    pub vote: String,
    /// Refusals and faults.
    pub no: String,
    /// A sign on a mark in one of the two colours above.
    pub on_mark: String,
    /// The colour of each client, and the darker one of its lines.
    own: Vec<(String, String)>,
    pub font: String,
}

impl Palette {
    /// Reads the colours from the style sheet, unless they are loaded.
    pub fn load(&mut self) {
        if !self.ink.is_empty() {
            return;
        }
        // A custom property is text that may depend on the colour scheme. As the colour of an element it is resolved.
        let Ok(probe) = document().create_element("i") else { return };
        let _ = body().append_child(&probe);
        let read = |name: &str| {
            dom::set_style(&probe, "color", &format!("var(--{name})"));
            let style = window().get_computed_style(&probe).ok().flatten();
            style.and_then(|style| style.get_property_value("color").ok()).unwrap_or_default()
        };
        let font = window().get_computed_style(&body()).ok().flatten();
        *self = Palette {
            paper: read("paper"),
            ink: read("ink"),
            soft: read("soft"),
            way: read("way"),
            vote: read("vote"),
            no: read("no"),
            on_mark: read("on-mark"),
            own: (0..COLOURS).map(|i| (read(&format!("own-{i}")), read(&format!("own-{i}-line")))).collect(),
            font: font.and_then(|style| style.get_property_value("font-family").ok()).unwrap_or_default(),
        };
        probe.remove();
    }

    /// Returns the colour of a client, and that of its lines. A command without a client is grey.
    pub fn own(&self, colour: Option<u8>) -> (&str, &str) {
        let own = colour.and_then(|colour| self.own.get(usize::from(colour)));
        own.map_or((&self.paper, &self.soft), |(fill, line)| (fill, line))
    }
}
