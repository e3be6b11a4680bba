//! The catalogue of all protocols as JSON: variants, properties, messages, timers and settings.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Problem, SettingKind, TimingModel};
use consensus_protocols::protocols::registry;
use serde_json::{Value, json};

fn entry(info: &AnyProtocol) -> Value {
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
    let settings = info.settings.iter().map(|setting| {
        let mut entry = json!({ "name": setting.name });
        let bounds = match setting.kind {
            SettingKind::Flag { default } => json!({ "type": "flag", "default": default }),
            SettingKind::Integer { default, min, max } => {
                json!({ "type": "integer", "default": default, "min": min, "max": max })
            }
            SettingKind::Timeout { default: (low, high), min, max } => {
                json!({ "type": "range", "default": [low, high], "min": min, "max": max })
            }
        };
        let fields = entry.as_object_mut().expect("an object");
        fields.extend(bounds.as_object().expect("an object").clone());
        fields.insert("about".to_owned(), json!(setting.about));
        entry
    });
    json!({
        "id": info.id,
        "title": info.title,
        "about": info.about,
        "problem": problem,
        "timing": timing,
        "values": info.values,
        "words": { "epoch": info.epoch_word.unwrap_or_default(), "position": info.position_word, "leader": info.leader_word.unwrap_or_default() },
        "variants": std::iter::once(correct).chain(variants).collect::<Vec<_>>(),
        "properties": info.promises,
        "messages": info.message_kinds().iter().map(|kind| kind.name).collect::<Vec<_>>(),
        "timers": info.timers(),
        "settings": settings.collect::<Vec<_>>(),
    })
}

/// The catalogue as JSON, with a line for each field.
pub fn json() -> String {
    let protocols: Vec<Value> = registry::ALL.iter().map(|protocol| entry(protocol)).collect();
    format!("{:#}", json!({ "protocols": protocols }))
}
