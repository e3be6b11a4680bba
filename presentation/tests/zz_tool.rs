use consensus_engine::scenario::{Recording, Scenario, link};
use consensus_engine::session::Session;
use consensus_presentation::authoring::steps::slide::Outline;
use serde_json::{Value, json};
#[test]
fn tool() {
    let Ok(text) = std::fs::read_to_string("/work/scratch/shots/plans/in.json") else { return };
    let all: Vec<Value> = serde_json::from_str(&text).unwrap();
    let one = |it: &Value| -> Result<Value, String> {
        let mut session = Session::new(Scenario::from_json(&it["scenario"].to_string())?)?;
        let mut left = None;
        if let Some(ms) = it["ms"].as_u64() { session.seek_time(ms * 1000); left = Some(ms * 1000); }
        let event = it["event"].as_u64().unwrap_or(session.world().events().into()).max(session.scenario().nodes.into());
        session.seek(event as u32);
        let left_at_us = left.filter(|at| *at > session.world().now());
        let link = link::encode(&Recording { cursor: Some(event), left_at_us, ..session.recording() })?;
        let slide = json!({"link": link, "caption": "a", "stops": [{"event": it["until"].as_u64().unwrap_or(1)}]});
        let beats: Vec<Value> = Outline::of(&slide)?.beats.iter().map(|p| json!({"event": p.event, "title": p.label, "text": p.explanation})).collect();
        Ok(json!({"link": link, "event": event, "beats": beats}))
    };
    let out: Vec<Value> = all.iter().map(|it| one(it).unwrap_or_else(|e| json!({"error": e}))).collect();
    std::fs::write("/work/scratch/shots/plans/out.json", Value::from(out).to_string()).unwrap();
}
