//! The parts in which a hosted page loads the program. `tools/bundler/split/` cuts it, and
//! `www/scripts/loader/parts.js` joins it.
//!
//! A call into a missing part blocks the page until that part has arrived. To avoid this, the page first loads the part that
//! an address needs.

use crate::route::{Destination, Layout, Route};
use consensus_engine::internal::protocol_id;
use consensus_engine::registry;
use consensus_engine::scenario::json;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

// These throw where the program was started whole.
#[wasm_bindgen(js_namespace = playgroundParts)]
extern "C" {
    #[wasm_bindgen(js_name = loadBlocking)]
    fn load_blocking(part: u8);

    #[wasm_bindgen(catch)]
    fn load(part: u8) -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch)]
    fn modules() -> Result<JsValue, JsValue>;
}

/// A part of the program, numbered as in `www/scripts/loader/names.mjs`. Each part needs the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// Plays the opening run.
    First,
    /// Starts any protocol, scenario or link.
    Runs,
    /// Starts any lesson or slide.
    Lessons,
    /// Has everything else that an embedded run or lesson can do.
    Embeds,
    /// Has the other screens and the tools.
    Rest,
}

impl Part {
    /// Returns the part that opens an address.
    pub fn for_route(route: &Route) -> Part {
        let shows_only_stage = Layout { perspective: None, ..route.layout } == Layout::default();
        let for_screen = match route.destination {
            _ if !shows_only_stage => Part::Rest,
            _ if route.layout.perspective.is_some() => Part::Embeds,
            Destination::Run => Part::First,
            Destination::Scenario(_) | Destination::Protocol(_) => Part::Runs,
            Destination::Lesson(..) | Destination::ReleasedStep(..) | Destination::Deck(..) => Part::Lessons,
            _ => Part::Rest,
        };
        for_screen.max(route.run.as_deref().map_or(Part::First, Part::for_text))
    }

    /// Returns the part that opens a link or the text of a file.
    pub fn for_text(text: &str) -> Part {
        if protocol_id(text).is_some_and(|id| registry::find(&id).is_some()) {
            return Part::Runs;
        }
        let is_lesson =
            json::resembles(text) && json::parse(text.as_bytes()).is_ok_and(|file| file["steps"].is_array());
        if is_lesson { Part::Lessons } else { Part::Rest }
    }

    /// Loads the part without blocking. If the download fails, the loader offers a retry, and this keeps waiting.
    pub async fn load(self) {
        if let Ok(loaded) = load(self as u8) {
            let _ = JsFuture::from(loaded).await;
        }
    }
}

/// Loads the whole program, and blocks meanwhile. This export also keeps the import that the splitter's stubs call.
#[wasm_bindgen(js_name = joinRest, skip_typescript)]
pub fn join_rest() {
    load_blocking(Part::Rest as u8);
}

/// Returns the compiled program for a worker, in parts or whole.
pub fn compiled() -> JsValue {
    modules().unwrap_or_else(|_| wasm_bindgen::module())
}
