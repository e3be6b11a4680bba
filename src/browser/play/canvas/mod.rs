//! Canvas painters for everything that changes in each animation frame. They bypass Yew's virtual DOM.

mod drawing;
mod icons;
mod messages;
mod network;
mod shared;
mod spacetime;
mod surface;

pub(super) use messages::{MessagePainter, Report};
pub(super) use shared::{Press, Shared};
pub(super) use spacetime::{INITIAL_WIDTH_US, LEFT, STEP, SpaceTime, TOP, Viewport};
pub(super) use surface::Surface;

use crate::browser::platform::dom;
use consensus_presentation::player::scene;
use consensus_stage::traffic::FrameState;
use consensus_views::colour::COLOURS;
use gloo::utils::{body, document, window};

/// The input for painting one frame: the state of the run, and the colours to use.
pub(crate) struct Scene<'a> {
    pub run: scene::Scene<'a>,
    /// The playback and narration state.
    pub narration: FrameState<'a>,
    /// Whether the Yew components receive an updated view after this frame.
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
pub(crate) trait Paint {
    /// Repaints the canvas for one frame.
    fn paint(&mut self, scene: &Scene<'_>);
}

/// The colours of the style sheet. All strings are empty until they are loaded.
#[derive(Clone, Debug, Default)]
pub(crate) struct Palette {
    /// The background.
    pub paper: String,
    /// Normal text.
    pub ink: String,
    /// Secondary text and lines.
    pub soft: String,
    /// The path of a message.
    pub way: String,
    /// Vote requests and granted votes.
    pub vote: String,
    /// Rejections and faults.
    pub no: String,
    /// A symbol drawn on top of the `vote` or `no` colour.
    pub on_mark: String,
    clients: Vec<ClientColours>,
    pub font: String,
}

#[derive(Clone, Debug)]
struct ClientColours {
    fill: String,
    line: String,
}

impl Palette {
    /// Reads the colours from the style sheet, unless they are loaded.
    pub(crate) fn load(&mut self) {
        if !self.ink.is_empty() {
            return;
        }
        // Reading a CSS custom property gives unresolved text that may depend on the colour scheme. To resolve it, use
        // it as the colour of a temporary element.
        let Ok(probe) = document().create_element("i") else { return };
        let _ = body().append_child(&probe);
        let read = |name: &str| {
            dom::set_style(&probe, "color", &format!("var(--{name})"));
            let style = window().get_computed_style(&probe).ok().flatten();
            style.and_then(|style| style.get_property_value("color").ok()).unwrap_or_default()
        };
        let body_style = window().get_computed_style(&body()).ok().flatten();
        *self = Palette {
            paper: read("paper"),
            ink: read("ink"),
            soft: read("soft"),
            way: read("way"),
            vote: read("vote"),
            no: read("no"),
            on_mark: read("on-mark"),
            clients: (0..COLOURS)
                .map(|index| ClientColours {
                    fill: read(&format!("own-{index}")),
                    line: read(&format!("own-{index}-line")),
                })
                .collect(),
            font: body_style.and_then(|style| style.get_property_value("font-family").ok()).unwrap_or_default(),
        };
        probe.remove();
    }

    /// Returns the light fill colour for a client's colour index, or the background colour for `None`.
    pub(crate) fn client_fill(&self, index: Option<u8>) -> &str {
        match self.client(index) {
            Some(colours) => &colours.fill,
            None => &self.paper,
        }
    }

    /// Returns the darker line colour for a client's colour index, or a neutral colour for `None`.
    pub(crate) fn client_line(&self, index: Option<u8>) -> &str {
        match self.client(index) {
            Some(colours) => &colours.line,
            None => &self.soft,
        }
    }

    fn client(&self, index: Option<u8>) -> Option<&ClientColours> {
        self.clients.get(usize::from(index?))
    }
}
