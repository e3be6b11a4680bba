//! Small arbitrary histories for property tests.

use proptest::prelude::*;
use std::collections::BTreeMap;

/// The random choices for one entry: process, outcome of its open operation, function, two values and key.
type Draw = (u8, u8, u8, u8, u8, bool);

/// Generates up to eight operations of up to four processes on up to two registers. There are so few values that many
/// histories are linearizable by chance.
pub(super) fn small() -> impl Strategy<Value = String> {
    (prop::collection::vec(any::<Draw>(), 1..=16), any::<bool>(), any::<bool>())
        .prop_map(|(draws, two_keys, strings)| small_history(&draws, two_keys, strings))
}

fn small_history(draws: &[Draw], two_keys: bool, strings: bool) -> String {
    let mut open: BTreeMap<u8, (&str, bool)> = BTreeMap::new();
    let mut out = String::new();
    let mut operations = 0;
    for &(process, kind, function, one, other, second_key) in draws {
        let process = process % 4;
        let scalar = |pick: u8| match (strings, pick % 3) {
            (_, 0) => "null".to_owned(),
            (true, pick) => ["\"\"", "\"a\"", "\"aa\""][usize::from(pick)].to_owned(),
            (false, pick) => pick.to_string(),
        };
        let Some((f, key)) = open.remove(&process) else {
            if operations == 8 {
                continue;
            }
            operations += 1;
            let f = ["read", "write", "cas", if strings { "append" } else { "write" }][usize::from(function % 4)];
            let value = match f {
                "read" => "null".to_owned(),
                "write" => scalar(one),
                "cas" => format!("[{},{}]", scalar(one), scalar(other)),
                _ => if one % 2 == 0 { "\"a\"" } else { "\"aa\"" }.to_owned(),
            };
            let key = two_keys && second_key;
            let name = if key { ",\"key\":\"k\"" } else { "" };
            out += &format!("{{\"process\":{process},\"type\":\"invoke\",\"f\":\"{f}\"{name},\"value\":{value}}}\n");
            open.insert(process, (f, key));
            continue;
        };
        let kind = ["ok", "ok", "ok", "ok", "info", "fail"][usize::from(kind % 6)];
        let returned = match (f, kind) {
            ("read", "ok") => {
                let read = if strings && one % 4 == 3 { "\"aaa\"".to_owned() } else { scalar(one) };
                format!(",\"value\":{read}")
            }
            ("cas", "ok") => format!(",\"result\":{}", one % 2 == 0),
            _ => String::new(),
        };
        let name = if key { ",\"key\":\"k\"" } else { "" };
        out += &format!("{{\"process\":{process},\"type\":\"{kind}\",\"f\":\"{f}\"{name}{returned}}}\n");
    }
    out
}
