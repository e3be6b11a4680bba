//! Protocols in JavaScript, for the workbench and for other programs; see `docs/your-own-protocol.md`.

use super::options::Options;
use super::{Run, error, table, text, text_or_object};
use consensus_engine::erased::program::{ProgramFailure, Source};
use consensus_engine::scenario::{link, program};
use consensus_workbench::{self as workbench, Exercise, Scope, TrialOptions, submission};
use js_sys::{Date, JSON, Reflect};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
export interface ProgramInterpreter { load(code: string): string; call(request: string): string }
export interface ProgramFailure { sentence: string; line?: number }
export type ProgramProblem = "consensus" | "broadcast" | "replication";
export interface ProgramDescription {
  title: string; problem: ProgramProblem; promises: string[]; messages: string[]; timers: string[]; warnings: ProgramFailure[];
}
export interface ProgramActivity {
  node: number; handler: "start" | "onMessage" | "onTimer" | "onRequest" | "onRead"; logs: string[]; failure?: ProgramFailure;
  message?: string[]; changes?: string[]; brokenRule?: { name: string; sentence: string };
}
export type ExerciseFile = string | Uint8Array | ArrayBuffer | object;
export interface ExerciseSummary {
  id: string; title: string; task: string; starter: string; hints: string[]; problem: ProgramProblem; promises: string[];
}
export interface ProgramSubmissions { rows: { name: string; line: number; codes: string[]; error?: string }[]; notices: string[] }
export type TrialStage = "load" | "first" | "runs" | "random" | "minimize" | "search" | "walks";
export interface TrialOptions { exercise?: ExerciseFile; what?: "grade" | "faults" | "check"; first?: string; nodes?: number }
export interface TrialProgress { stage: TrialStage; runs: number; events: number; states: number; walks?: number; sentence: string }
export interface TrialVerdict {
  passed: boolean; sentence: string; checked: string[]; runs: number; events: number; states: number;
  walks?: number; incomplete?: boolean; wrongStep?: number; timesMs?: number[];
  stage?: TrialStage; property?: string; line?: number; link?: string; event?: number; shortest?: boolean; steps?: string[];
}
"#;

#[wasm_bindgen]
extern "C" {
    /// The interpreter of the host.
    #[wasm_bindgen(typescript_type = "ProgramInterpreter")]
    pub type HostInterpreter;

    #[wasm_bindgen(method, catch, js_name = load)]
    fn load_code(this: &HostInterpreter, code: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, catch, js_name = call)]
    fn call_handler(this: &HostInterpreter, request: &str) -> Result<JsValue, JsValue>;
}

impl workbench::Interpreter for HostInterpreter {
    fn load(&mut self, code: &str) -> String {
        answer(self.load_code(code))
    }

    fn call(&mut self, request: &str) -> String {
        answer(self.call_handler(request))
    }
}

fn answer(result: Result<JsValue, JsValue>) -> String {
    result.ok().and_then(|text| text.as_string()).unwrap_or_else(|| r#"{"error": {}}"#.to_owned())
}

/// Sets the interpreter that runs protocols in JavaScript. Nothing else may use it from then on.
#[wasm_bindgen(js_name = useInterpreter)]
pub fn use_interpreter(interpreter: HostInterpreter) -> Result<(), JsError> {
    if !field(&interpreter, "load").is_function() || !field(&interpreter, "call").is_function() {
        return Err(JsError::new("useInterpreter expects an object with the methods load and call"));
    }
    workbench::install(Box::new(interpreter));
    Ok(())
}

/// Returns the code in a link or a scenario file without running it, or `undefined` if there is none.
#[wasm_bindgen(js_name = codeOf)]
pub fn code_of(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer | object")] source: &JsValue,
) -> Option<String> {
    program::peek(&text_or_object(source, "").ok()?).map(|source| source.code)
}

/// Lets links and scenarios with exactly this code run.
#[wasm_bindgen(js_name = allowCode)]
pub fn allow_code(#[wasm_bindgen(unchecked_param_type = "string")] code: &JsValue) -> Result<(), JsError> {
    workbench::allow(&source_text(code)?);
    Ok(())
}

/// Loads and allows a program. Returns what it declares, with the promises of the exercise if one is given.
#[wasm_bindgen(js_name = describeCode, unchecked_return_type = "ProgramDescription | { error: ProgramFailure }")]
pub fn describe_code(
    #[wasm_bindgen(unchecked_param_type = "string")] code: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ExerciseFile")] exercise: JsValue,
) -> Result<JsValue, JsError> {
    let code = source_text(code)?;
    let loaded = match optional_exercise(&exercise)? {
        Some(exercise) => exercise.load(&code),
        None => workbench::load(&Source::new(code, None)),
    };
    Ok(parsed(&loaded.map_or_else(|failure| json!({ "error": failure_json(failure) }), |loaded| loaded.to_json())))
}

/// Loads and allows a program, and returns a link to the start of a run of it. The run is that of the link or scenario
/// file `like` if it fits the program, or else that of the exercise, or else the usual one for the problem.
#[wasm_bindgen(js_name = linkOfCode)]
pub fn link_of_code(
    #[wasm_bindgen(unchecked_param_type = "string")] code: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "{ exercise?: ExerciseFile; like?: string }")] options: JsValue,
) -> Result<String, JsError> {
    let (exercise, like) = (optional_exercise(&field(&options, "exercise"))?, field(&options, "like").as_string());
    let recording = workbench::opening(&source_text(code)?, exercise.as_ref(), like.as_deref());
    recording.and_then(|recording| link::encode(&recording)).map_err(error)
}

/// Reads and checks the file of an exercise.
#[wasm_bindgen(js_name = readExercise, unchecked_return_type = "ExerciseSummary")]
pub fn read_exercise(
    #[wasm_bindgen(unchecked_param_type = "ExerciseFile")] file: &JsValue,
) -> Result<JsValue, JsError> {
    Ok(parsed(&exercise(file)?.to_json()))
}

/// Returns the code in a JavaScript file, a link or a scenario file, without running it.
#[wasm_bindgen(js_name = readSubmission)]
pub fn read_submission(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer")] file: &JsValue,
) -> Result<String, JsError> {
    submission::code(text(file, "readSubmission expects the text or the bytes of a file")?.as_bytes()).map_err(error)
}

/// Reads the table of a class, with links in its rows, and returns the code of each student without running it.
#[wasm_bindgen(js_name = readSubmissions, unchecked_return_type = "ProgramSubmissions")]
pub fn read_submissions(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer")] table: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "Pick<GradeClassOptions, 'nameColumn' | 'answerColumn'>")]
    options: Option<JsValue>,
) -> Result<JsValue, JsError> {
    // As the callback of `Array.map`, it gets an index in place of options.
    let options = Options::of("readSubmissions", options.filter(JsValue::is_object), &["nameColumn", "answerColumn"])?;
    let table = table::of_programs(table, &options)?;
    let (rows, notices) = (submission::of_table(&table), &table.notices);
    let row = |row: submission::Submission| {
        with(json!({ "name": row.name, "line": row.line, "codes": row.codes }), "error", row.error.map(Value::from))
    };
    Ok(parsed(&json!({ "rows": rows.into_iter().map(row).collect::<Value>(), "notices": notices })))
}

/// The fixed runs, the random runs, the searches and the random walks that test a program.
#[wasm_bindgen]
pub struct Trial(workbench::Trial);

#[wasm_bindgen]
impl Trial {
    /// Loads and allows a program, and prepares its trial.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "string")] code: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "TrialOptions")] options: JsValue,
    ) -> Result<Trial, JsError> {
        let (what, nodes) = (field(&options, "what"), field(&options, "nodes"));
        let scope = match what.as_string().as_deref() {
            _ if what.is_undefined() => Scope::Grade,
            Some("grade") => Scope::Grade,
            Some("faults") => Scope::Faults,
            Some("check") => Scope::Check,
            _ => return Err(JsError::new("what: expected \"grade\", \"faults\" or \"check\"")),
        };
        let count = (1..=25).find(|count| nodes.as_f64() == Some(f64::from(*count)));
        if count.is_none() && !nodes.is_undefined() {
            return Err(JsError::new("nodes: expected a number from 1 to 25"));
        }
        let (exercise, first) =
            (optional_exercise(&field(&options, "exercise"))?, field(&options, "first").as_string());
        let options = TrialOptions { exercise: exercise.as_ref(), scope, first: first.as_deref(), nodes: count };
        workbench::Trial::new(&source_text(code)?, options).map(Trial).map_err(error)
    }

    /// Works for about `ms` milliseconds, and returns the verdict once there is one. The verdict does not depend on `ms`.
    #[wasm_bindgen(unchecked_return_type = "TrialVerdict | undefined")]
    pub fn advance(&mut self, ms: f64) -> JsValue {
        let end = Date::now() + ms.max(0.0);
        loop {
            match self.0.advance(1) {
                Some(verdict) => return parsed(&verdict.to_json()),
                None if Date::now() >= end => return JsValue::UNDEFINED,
                None => {}
            }
        }
    }

    /// How far the trial has come.
    #[wasm_bindgen(getter, unchecked_return_type = "TrialProgress")]
    pub fn progress(&self) -> JsValue {
        let progress = self.0.progress();
        parsed(&json!({
            "stage": progress.stage.word(), "runs": progress.runs, "events": progress.events, "states": progress.states,
            "walks": progress.walks, "sentence": progress.sentence(),
        }))
    }
}

#[wasm_bindgen]
impl Run {
    /// Returns what a protocol in JavaScript did in the event before the cursor, or `undefined` if no handler ran in it.
    #[wasm_bindgen(unchecked_return_type = "ProgramActivity | undefined")]
    pub fn activity(&self) -> JsValue {
        let world = self.session.world();
        let Some(activity) = workbench::activity(world) else { return JsValue::UNDEFINED };
        let json = json!({ "node": activity.node.0, "handler": activity.handler, "logs": activity.logs });
        let unless_empty = |lines: Vec<String>| (!lines.is_empty()).then(|| Value::from(lines));
        let json =
            with(with(json, "message", unless_empty(activity.message)), "changes", unless_empty(activity.changes));
        let rule = workbench::broken_rule(world).map(|(name, sentence)| json!({ "name": name, "sentence": sentence }));
        let json = with(json, "brokenRule", rule);
        parsed(&with(json, "failure", world.failure().map(failure_json)))
    }
}

/// Returns a field of an object; `undefined` stands for `null` too, and for a value that is no object.
pub(super) fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).ok().filter(|value| !value.is_null()).unwrap_or(JsValue::UNDEFINED)
}

/// Returns code exactly as it is given: a link allows only the same text.
fn source_text(code: &JsValue) -> Result<String, JsError> {
    code.as_string().ok_or_else(|| JsError::new("expected the code as a string"))
}

pub(super) fn exercise(file: &JsValue) -> Result<Exercise, JsError> {
    Exercise::from_json(text_or_object(file, "expected the file of an exercise, or the object in it")?).map_err(error)
}

fn optional_exercise(file: &JsValue) -> Result<Option<Exercise>, JsError> {
    if file.is_undefined() || file.is_null() { Ok(None) } else { exercise(file).map(Some) }
}

fn failure_json(failure: ProgramFailure) -> Value {
    with(json!({ "sentence": failure.sentence }), "line", failure.line.map(Value::from))
}

/// Returns the object with one more field, if that has a value.
fn with(mut object: Value, name: &str, value: Option<Value>) -> Value {
    if let Some(value) = value {
        object[name] = value;
    }
    object
}

pub(super) fn parsed(json: &Value) -> JsValue {
    JSON::parse(&json.to_string()).unwrap_or_default()
}
