//! The JavaScript methods that export a run as SVG figures, Mermaid diagrams or slides; see `docs/figures.md`.
//!
//! The *rows* figure shows each node's state at one moment, the *space–time diagram* shows messages over an interval,
//! and a *storyboard* shows a series of snapshots. A *beat* is one narrated step of a run.

use super::{Run, event_count, js_error};
use consensus_figures::figure::{Figure, Kind, Moment, Options, Request, Slides};
use consensus_simulation::scenario::bounds;
use js_sys::{Array, Object, Reflect};
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** The choices for `Run.export`. */
export interface FigureOptions {
  /** By default "rows", or "spacetime" if an option of that diagram is given. "best" is a storyboard for a run with faults, and otherwise "spacetime". */
  figure?: "rows" | "spacetime" | "storyboard" | "best";
  /** By default "svg". "mermaid" is a sequence diagram of the interval. */
  format?: "svg" | "mermaid";
  /** The number of an episode, from 1; `exportAdvice` lists some. By default a scenario's point, or what a fault has caused, or the last one. */
  episode?: number;
  /** The beginning of an interval that is shown in place of an episode, ms. */
  from?: number;
  /** The end of the interval and the moment of the rows, ms. By default the cursor. */
  to?: number;
  /** In place of `from`: the first event of the interval. */
  fromEvent?: number;
  /** In place of `to`: the moment after this many events. */
  toEvent?: number;
  /** Whether each column is one round of messages. By default it is, unless a beginning is given or the rounds do not fit. */
  rounds?: boolean;
  /** In place of rounds: true for an axis that gives each event the room that it needs, false for time to scale. */
  steps?: boolean;
  /** The kinds of message that are drawn, as in ["Prepare", "Promise"]. By default all. */
  messages?: string[];
  /** Whether heartbeats and their replies are drawn. By default only in Mermaid with a beginning. */
  heartbeats?: boolean;
  /** The width of the space–time diagram on paper, mm: 80 to 400, by default 160. */
  widthMm?: number;
  /** Whether to leave out all that reveals the outcome, as for an exam. */
  bare?: boolean;
  /** The width of a row, in log entries: 4 to 60. By default up to 12, as far as print stays legible. */
  columns?: number;
  /** The title in place of the scenario's; "" for none. */
  title?: string;
  /** Whether the figure fills a slide of 16:9, with type of at least 1/40 of its height. */
  slide?: boolean;
}

/** The choices for `Run.exportEachBeat`. By default, the interval begins with the run. */
export type EachBeatOptions = Pick<FigureOptions, "from" | "to" | "fromEvent" | "toEvent" | "columns" | "title">;

/** The beats of a run as slides. */
export interface BeatSlides {
  /** For each beat, up to 100, the text of an SVG file of 16:9. */
  slides: string[];
  /** What the author should know about them, as sentences. */
  advice: string[];
}
"#;

const MICROS_PER_MS: f64 = 1000.0;

/// The parsed form of `FigureOptions`.
#[derive(Default)]
struct ExportSettings {
    request: Request,
    choices: Options,
    /// Whether the output format is Mermaid rather than SVG.
    mermaid: bool,
}

#[derive(serde::Serialize)]
struct BeatSlides<'a> {
    slides: Vec<String>,
    advice: &'a [String],
}

#[wasm_bindgen]
impl Run {
    /// Returns a figure as the text of an SVG file or of a Mermaid diagram. The cursor stays where it is.
    pub fn export(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "FigureOptions")] options: JsValue,
    ) -> Result<String, JsError> {
        let ExportSettings { request, choices, mermaid } = parse_settings(&options)?;
        let figure = Figure::with(&self.session, 0, &request, &choices).map_err(js_error)?;
        if mermaid { figure.mermaid().map_err(js_error) } else { Ok(figure.svg()) }
    }

    /// Returns warnings and tips about the SVG that `export` produces with these options.
    #[wasm_bindgen(js_name = exportAdvice)]
    pub fn export_advice(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "FigureOptions")] options: JsValue,
    ) -> Result<Vec<String>, JsError> {
        let ExportSettings { request, choices, .. } = parse_settings(&options)?;
        let figure = Figure::with(&self.session, 0, &request, &choices).map_err(js_error)?;
        Ok(figure.advice().to_vec())
    }

    /// Returns one slide per beat, all with the same size and layout. The cursor stays where it is.
    #[wasm_bindgen(js_name = exportEachBeat, unchecked_return_type = "BeatSlides")]
    pub fn export_each_beat(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "EachBeatOptions")] options: JsValue,
    ) -> Result<JsValue, JsError> {
        let ExportSettings { request, choices, mermaid } = parse_settings(&options)?;
        if mermaid {
            return Err(JsError::new("exportEachBeat makes SVG only"));
        }
        let slides = Slides::of(&self.session, 0, &request, &choices).map_err(js_error)?;
        Ok(serde_wasm_bindgen::to_value(&BeatSlides { slides: slides.svgs(), advice: slides.advice() })?)
    }
}

/// Parses a `FigureOptions` object. Options whose value is `undefined` are ignored.
fn parse_settings(options: &JsValue) -> Result<ExportSettings, JsError> {
    let mut settings = ExportSettings::default();
    if options.is_undefined() {
        return Ok(settings);
    }
    let options = Object::try_from(options).ok_or_else(|| JsError::new("export expects an object with options"))?;
    for key in Object::keys(options) {
        let name = key.as_string().unwrap_or_default();
        let value = Reflect::get(options, &key).unwrap_or_default();
        if !value.is_undefined() {
            settings.set(&name, &value)?;
        }
    }
    Ok(settings)
}

impl ExportSettings {
    /// Validates and applies one option.
    fn set(&mut self, name: &str, value: &JsValue) -> Result<(), JsError> {
        let ExportSettings { request, choices, mermaid } = self;
        let invalid = |expected: &str| invalid_option(name, expected);
        let text = value.as_string();
        match (name, text.as_deref()) {
            ("figure", Some("rows")) => request.kind = Some(Kind::Rows),
            ("figure", Some("spacetime")) => request.kind = Some(Kind::Spacetime),
            ("figure", Some("storyboard")) => choices.storyboard = true,
            ("figure", Some("best")) => choices.best = true,
            ("figure", _) => return Err(invalid("\"rows\", \"spacetime\", \"storyboard\" or \"best\"")),
            ("format", Some("svg")) => *mermaid = false,
            ("format", Some("mermaid")) => *mermaid = true,
            ("format", _) => return Err(invalid("\"svg\" or \"mermaid\"")),
            ("from" | "fromEvent", _) => set_endpoint(&mut request.from, name, value)?,
            ("to" | "toEvent", _) => set_endpoint(&mut request.to, name, value)?,
            ("steps", _) => request.steps = Some(read_bool(name, value)?),
            ("rounds", _) => choices.rounds = read_bool(name, value)?,
            ("episode", _) => choices.episode = Some(read_integer(name, value)? as usize),
            ("columns", _) => request.columns = Some(read_integer(name, value)?),
            ("messages", _) => choices.messages = Some(read_strings(name, value)?),
            ("heartbeats", _) => choices.heartbeats = Some(read_bool(name, value)?),
            ("widthMm", _) => choices.width_mm = Some(read_integer(name, value)?),
            ("bare", _) => choices.bare = read_bool(name, value)?,
            ("slide", _) => choices.slide = read_bool(name, value)?,
            ("title", _) => request.title = Some(text.ok_or_else(|| invalid("a string"))?),
            _ => return Err(js_error(format!("export has no option \"{name}\""))),
        }
        Ok(())
    }
}

/// Sets one end of the exported interval to an event count or a time, depending on the option's name. Fails if the
/// other form has already set it.
fn set_endpoint(endpoint: &mut Option<Moment>, name: &str, value: &JsValue) -> Result<(), JsError> {
    if endpoint.is_some() {
        return Err(JsError::new("export expects each end of an interval as a time or as an event"));
    }
    let moment = match value.as_f64() {
        Some(count) if name.ends_with("Event") => Moment::Event(event_count("export", count)?),
        Some(ms) if (0.0..=bounds::AT_MS as f64).contains(&ms) => Moment::Time((ms * MICROS_PER_MS).round() as u64),
        _ => return Err(invalid_option(name, "a number from 0 to 86400000")),
    };
    *endpoint = Some(moment);
    Ok(())
}

fn read_bool(name: &str, value: &JsValue) -> Result<bool, JsError> {
    value.as_bool().ok_or_else(|| invalid_option(name, "true or false"))
}

fn read_integer(name: &str, value: &JsValue) -> Result<u64, JsError> {
    match value.as_f64() {
        Some(number) if number.fract() == 0.0 => Ok(number as u64),
        _ => Err(invalid_option(name, "a whole number")),
    }
}

fn read_strings(name: &str, value: &JsValue) -> Result<Vec<String>, JsError> {
    let invalid = || invalid_option(name, "an array of strings");
    let items = value.dyn_ref::<Array>().ok_or_else(invalid)?;
    items.iter().map(|item| item.as_string().ok_or_else(invalid)).collect()
}

fn invalid_option(name: &str, expected: &str) -> JsError {
    js_error(format!("export expects {expected} as \"{name}\""))
}
