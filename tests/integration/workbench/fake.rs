//! A fake JavaScript interpreter. Its "code" is a protocol description in JSON, whose field `behaviour` selects the
//! Rust function that handles calls.

use consensus_engine::session::Session;
use consensus_protocols::erased::program::Source;
use consensus_simulation::scenario::Scenario;
use consensus_workbench::{Interpreter, Trial, TrialOptions, Verdict, install, load};
use serde_json::{Value, json};
use std::cell::Cell;

thread_local! {
    /// The number of loads and calls on this thread.
    pub static USES: Cell<u64> = const { Cell::new(0) };
}

struct Fake(Value);

impl Interpreter for Fake {
    fn load(&mut self, code: &str) -> String {
        USES.set(USES.get() + 1);
        self.0 = serde_json::from_str(code).unwrap_or(json!({ "error": { "sentence": "SyntaxError", "line": 3 } }));
        self.0.to_string()
    }

    fn call(&mut self, request: &str) -> String {
        USES.set(USES.get() + 1);
        let request: Value = serde_json::from_str(request).expect("a request in JSON");
        let mut answer = match self.0["behaviour"].as_str() {
            Some("chaos") => crate::chaos::answer(&self.0, &request),
            Some(flaw) => dictator(flaw, &request),
            None => {
                self.0["answers"].get(request["handler"].as_str().unwrap()).cloned().unwrap_or(json!({ "state": {} }))
            }
        };
        if let Some(copies) = answer["copies"].as_u64() {
            answer["effects"] = vec![answer["effects"][0].clone(); copies as usize].into();
        }
        answer.as_str().map_or_else(|| answer.to_string(), str::to_owned)
    }
}

/// Installs the fake interpreter on this thread.
pub(crate) fn set_up() {
    install(Box::new(Fake(Value::Null)));
}

/// Implements a toy consensus protocol: node 0 decides the first value that it receives, and the others poll it.
fn dictator(flaw: &str, request: &Value) -> Value {
    let mut state = request.get("state").cloned().unwrap_or(json!({ "value": request["disk"]["value"], "wish": null }));
    let (me, mut effects) = (request["me"].as_u64().unwrap(), Vec::new());
    let received = request.get("command").unwrap_or(&request["message"]["command"]).clone();
    let decide = |to: u64, value: &Value| json!(["send", to, { "command": value, "type": "Decide" }]);
    match request["handler"].as_str().unwrap() {
        "start" if state["value"].is_null() => effects.push(json!(["setTimer", "Ask", 200, null])),
        "start" => effects.push(json!(["deliver", null, state["value"]])),
        "onTimer" if flaw == "silent" || !state["value"].is_null() => {}
        "onTimer" => effects.extend([
            json!(["send", 0, { "command": state["wish"], "type": "Wish" }]),
            json!(["setTimer", "Ask", 200, null]),
        ]),
        "onMessage" if flaw == "throws" && state["value"] == received && request["message"]["type"] == "Decide" => {
            return json!({ "error": { "sentence": format!("Error: {} again", received.as_str().unwrap()), "line": 7 } });
        }
        _ if !state["value"].is_null() => {
            let asks = request["message"]["type"] == "Wish" && request["from"] != me;
            effects.extend(asks.then(|| decide(request["from"].as_u64().unwrap(), &state["value"])));
        }
        _ if received.is_null() => {}
        "onRequest" if flaw == "silent" && !state["wish"].is_null() => {}
        _ if me == 0 || request["message"]["type"] == "Decide" => {
            state["value"] = received.clone();
            if me == 0 {
                effects.extend((1..3).map(|to| decide(to, &received)));
            }
            effects.insert(if flaw == "late" { effects.len() } else { 0 }, json!(["persist", { "value": received }]));
            effects.push(json!(["deliver", null, received]));
        }
        _ => {
            state["wish"] = received.clone();
            effects.push(json!(["send", 0, { "command": received, "type": "Wish" }]));
        }
    }
    json!({ "state": state, "effects": effects, "logs": [format!("I have {}", state["value"].as_str().unwrap_or("nothing"))] })
}

/// Returns the description of the [`dictator`] protocol. `flaw` is "none", "late" (node 0 sends before it persists),
/// "silent" (nothing is retransmitted) or "throws" (a repeated decision throws an exception).
pub(crate) fn dictator_with(flaw: &str) -> Value {
    json!({
        "behaviour": flaw, "problem": "consensus", "needs": "all", "deadline_ms": 2000, "timers": ["Ask"],
        "messages": { "Wish": "store", "Decide": "confirm" }
    })
}

/// Returns a program whose handlers give fixed answers. An answer that is a string is passed on as raw text, and one
/// with `copies` repeats its effect.
pub(crate) fn answering(answers: Value) -> Value {
    json!({ "problem": "replication", "timers": ["Tick"], "messages": { "Ping": "alive" }, "answers": answers })
}

/// Loads a program, and returns a scenario of three nodes in which a client asks node 1 for "x".
pub(crate) fn scenario(program: &Value) -> Scenario {
    load(&Source::new(program.to_string(), None)).expect("a program that loads");
    let file = json!({
        "version": 1, "protocol": "javascript", "code": program.to_string(), "nodes": 3,
        "network": { "model": "partially-synchronous" },
        "script": [{ "at_ms": 10, "do": "propose", "node": 1, "value": "x" }], "stop": { "at_ms": 900 }
    });
    Scenario::try_from_json(file.to_string()).expect("a scenario")
}

/// Plays [`scenario`] to its end.
pub(crate) fn played(program: &Value) -> Session {
    let mut session = Session::try_new(scenario(program)).expect("a run");
    session.run();
    session
}

/// Returns the verdict of a whole trial.
pub(crate) fn verdict(program: &Value, options: TrialOptions<'_>) -> Verdict {
    Trial::new(&program.to_string(), options).expect("a trial").advance(u64::MAX).expect("a verdict").clone()
}
