//! Loads the WebAssembly program in chunks, called *parts*, so that the page can start before all of it has arrived.
//! `tools/bundler/split/` splits the program, and `www/scripts/loader/parts.js` links the parts at run time.
//!
//! A call into a missing part stops the program, and the page reloads once all parts have arrived. To avoid this, the
//! page works out which part a URL needs, and loads it first.

use crate::route::{Destination, Layout, Page, Route};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::json;
use consensus_simulation::scenario::program::{self, protocol_id};
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

// These functions throw if the program was not split.
#[wasm_bindgen(js_namespace = playgroundParts)]
extern "C" {
    #[wasm_bindgen(js_name = requirePart)]
    fn require_part(part: u8);

    #[wasm_bindgen(catch)]
    fn load(part: u8) -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch)]
    fn modules() -> Result<JsValue, JsValue>;
}

/// A part of the program, numbered as in `www/scripts/loader/names.mjs`. Each part needs the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Part {
    /// Plays the simulation run on the home page.
    First,
    /// Starts any protocol, scenario or link.
    Runs,
    /// Opens any step of a lesson, and grades a choice.
    Lessons,
    /// Has the map, the slides, the lanes, and everything else that an embedded run or lesson can do.
    Embeds,
    /// Has the other screens and the tools.
    Rest,
}

impl Part {
    /// Returns the last part needed to open `route`.
    pub(crate) fn for_route(route: &Route) -> Part {
        let has_extra_panels =
            Layout { perspective: None, is_detailed: false, network: false, ..route.layout } != Layout::default();
        let for_screen = if has_extra_panels {
            Part::Rest
        } else if route.layout.perspective.is_some() || route.layout.network {
            Part::Embeds.max(Part::for_destination(&route.destination))
        } else {
            Part::for_destination(&route.destination)
        };
        let for_run = route.run.as_deref().map_or(Part::First, Part::for_text);
        for_screen.max(for_run)
    }

    fn for_destination(destination: &Destination) -> Part {
        match destination {
            Destination::Run => Part::First,
            Destination::Menus(choices) if choices.has_several_values() => Part::Embeds,
            Destination::Scenario(_) | Destination::Menus(_) => Part::Runs,
            Destination::Lesson(..) | Destination::ReleasedStep(..) => Part::Lessons,
            Destination::Page(Page::Map { .. }) | Destination::Deck(..) | Destination::Lanes(_) => Part::Embeds,
            _ => Part::Rest,
        }
    }

    /// Returns the last part needed to open a link or the text of a file.
    pub(crate) fn for_text(text: &str) -> Part {
        if protocol_id(text).is_some_and(|id| registry::find(&id).is_some()) {
            let has_lanes_or_story = program::recording(text)
                .is_ok_and(|recording| recording["side_by_side"].is_object() || recording["story"].is_object());
            return if has_lanes_or_story { Part::Embeds } else { Part::Runs };
        }
        let is_lesson =
            json::resembles(text) && json::parse(text.as_bytes()).is_ok_and(|file| file["steps"].is_array());
        if is_lesson { Part::Lessons } else { Part::Rest }
    }

    /// Loads the part without blocking. If the download fails, the loader offers a retry, and this keeps waiting.
    pub(crate) async fn load(self) {
        if let Ok(loaded) = load(self as u8) {
            let _ = JsFuture::from(loaded).await;
        }
    }
}

/// Does what a call into the last part does. This export stops the linker from dropping the import `requirePart`, which
/// the splitter's stubs call.
#[allow(unreachable_pub, reason = "wasm-bindgen exports only public functions")]
#[wasm_bindgen(js_name = requireRest, skip_typescript)]
pub fn require_rest() {
    require_part(Part::Rest as u8);
}

/// Returns the compiled modules to pass to a web worker, or the single module if the program was not split.
pub(crate) async fn compiled() -> JsValue {
    Part::Rest.load().await;
    modules().unwrap_or_else(|_| wasm_bindgen::module())
}
