//! Writes the catalogue of protocols as JSON: each protocol's variants, properties, messages, timers and settings.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Problem, Setting, SettingKind, TimingModel};
use consensus_protocols::protocols::registry;
use serde_json::{Value, json};

fn setting_to_json(setting: &Setting) -> Value {
    let Setting { name, about, .. } = setting;
    match setting.kind {
        SettingKind::Flag { default } => json!({ "name": name, "type": "flag", "default": default, "about": about }),
        SettingKind::Integer { default, min, max } => {
            json!({ "name": name, "type": "integer", "default": default, "min": min, "max": max, "about": about })
        }
        SettingKind::Timeout { default: (low, high), min, max } => {
            json!({ "name": name, "type": "range", "default": [low, high], "min": min, "max": max, "about": about })
        }
    }
}

fn protocol_to_json(info: &AnyProtocol) -> Value {
    let problem = match info.problem {
        Problem::Consensus => "one value",
        Problem::Broadcast => "broadcast",
        Problem::Replication => "replicated",
    };
    let timing = match info.timing {
        TimingModel::Synchronous => "synchronous",
        TimingModel::PartiallySynchronous => "partially-synchronous",
        TimingModel::Asynchronous => "asynchronous",
    };
    let correct = json!({ "id": "correct", "title": "Correct protocol" });
    let variants = info.variants.iter().map(|variant| {
        json!({
            "id": variant.id, "code": variant.code, "title": variant.title, "rule": variant.rule,
            "source": variant.source, "breaks": variant.breaks
        })
    });
    let settings = info.settings.iter().map(setting_to_json);
    json!({
        "id": info.id,
        "title": info.title,
        "about": info.about,
        "problem": problem,
        "timing": timing,
        "values": info.values,
        "words": {
            "epoch": info.epoch_word.unwrap_or_default(),
            "position": info.position_word,
            "leader": info.leader_word.unwrap_or_default(),
        },
        "variants": std::iter::once(correct).chain(variants).collect::<Vec<_>>(),
        "properties": info.promises,
        "messages": info.message_kinds().iter().map(|kind| kind.name).collect::<Vec<_>>(),
        "timers": info.timers(),
        "settings": settings.collect::<Vec<_>>(),
    })
}

/// Returns the catalogue as pretty-printed JSON.
pub fn json() -> String {
    let protocols: Vec<Value> = registry::ALL.iter().map(|protocol| protocol_to_json(protocol)).collect();
    format!("{:#}", json!({ "protocols": protocols }))
}
