//! Figures of a run for JavaScript; see `docs/embedding.md`.

use super::{Run, error, event_count};
use consensus_engine::scenario::bounds;
use consensus_presentation::figure::{Figure, Kind, Moment, Options, Request, Slides};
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
        let (request, choices, mermaid) = read(&options)?;
        let figure = Figure::with(&self.session, 0, &request, &choices).map_err(error)?;
        if mermaid { figure.mermaid().map_err(error) } else { Ok(figure.svg()) }
    }

    /// Returns what the author should know about the SVG that `export` makes with these options, as sentences.
    #[wasm_bindgen(js_name = exportAdvice)]
    pub fn export_advice(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "FigureOptions")] options: JsValue,
    ) -> Result<Vec<String>, JsError> {
        let (request, choices, _) = read(&options)?;
        Ok(Figure::with(&self.session, 0, &request, &choices).map_err(error)?.advice().to_vec())
    }

    /// Returns a slide for each beat. All have one size and one layout. The cursor stays where it is.
    #[wasm_bindgen(js_name = exportEachBeat, unchecked_return_type = "BeatSlides")]
    pub fn export_each_beat(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "EachBeatOptions")] options: JsValue,
    ) -> Result<JsValue, JsError> {
        let (request, choices, mermaid) = read(&options)?;
        if mermaid {
            return Err(JsError::new("exportEachBeat makes SVG only"));
        }
        let slides = Slides::of(&self.session, 0, &request, &choices).map_err(error)?;
        Ok(serde_wasm_bindgen::to_value(&BeatSlides { slides: slides.svgs(), advice: slides.advice() })?)
    }
}

/// Returns the choices in `options`, and whether they ask for Mermaid.
fn read(options: &JsValue) -> Result<(Request, Options, bool), JsError> {
    let (mut request, mut choices, mut mermaid) = (Request::default(), Options::default(), false);
    if options.is_undefined() {
        return Ok((request, choices, mermaid));
    }
    let options = Object::try_from(options).ok_or_else(|| JsError::new("export expects an object with options"))?;
    for key in Object::keys(options) {
        let (name, value) = (key.as_string().unwrap_or_default(), Reflect::get(options, &key).unwrap_or_default());
        if value.is_undefined() {
            continue;
        }
        let wrong = |expected: &str| error(format!("export expects {expected} as \"{name}\""));
        let (text, number) = (value.as_string(), value.as_f64());
        let moment = |earlier: Option<Moment>| match number {
            _ if earlier.is_some() => {
                Err(JsError::new("export expects each end of an interval as a time or as an event"))
            }
            Some(count) if name.ends_with("Event") => Ok(Some(Moment::Event(event_count("export", count)?))),
            Some(ms) if (0.0..=bounds::AT_MS as f64).contains(&ms) => {
                Ok(Some(Moment::Time((ms * 1000.0).round() as u64)))
            }
            _ => Err(wrong("a number from 0 to 86400000")),
        };
        let flag = || value.as_bool().ok_or_else(|| wrong("true or false"));
        let whole = || number.filter(|it| it.fract() == 0.0).map(|it| it as u64).ok_or_else(|| wrong("a whole number"));
        match (name.as_str(), text.as_deref()) {
            ("figure", Some("rows")) => request.kind = Some(Kind::Rows),
            ("figure", Some("spacetime")) => request.kind = Some(Kind::Spacetime),
            ("figure", Some("storyboard")) => choices.storyboard = true,
            ("figure", Some("best")) => choices.best = true,
            ("figure", _) => return Err(wrong("\"rows\", \"spacetime\", \"storyboard\" or \"best\"")),
            ("format", Some(format @ ("svg" | "mermaid"))) => mermaid = format == "mermaid",
            ("format", _) => return Err(wrong("\"svg\" or \"mermaid\"")),
            ("from" | "fromEvent", _) => request.from = moment(request.from)?,
            ("to" | "toEvent", _) => request.to = moment(request.to)?,
            ("steps", _) => request.steps = Some(flag()?),
            ("rounds", _) => choices.rounds = flag()?,
            ("episode", _) => choices.episode = Some(whole()? as usize),
            ("columns", _) => request.columns = Some(whole()?),
            ("messages", _) => {
                let names = value.dyn_ref::<Array>().and_then(|names| names.iter().map(|it| it.as_string()).collect());
                choices.messages = Some(names.ok_or_else(|| wrong("an array of strings"))?);
            }
            ("heartbeats", _) => choices.heartbeats = Some(flag()?),
            ("widthMm", _) => choices.width_mm = Some(whole()?),
            ("bare", _) => choices.bare = flag()?,
            ("slide", _) => choices.slide = flag()?,
            ("title", _) => request.title = Some(text.ok_or_else(|| wrong("a string"))?),
            _ => return Err(error(format!("export has no option \"{name}\""))),
        }
    }
    Ok((request, choices, mermaid))
}
