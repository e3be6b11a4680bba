//! Tests `consensus list`, which prints the protocols or the shipped scenarios.

use super::*;

#[test]
fn the_list_names_everything() {
    let list: Value = serde_json::from_str(&run_ok(&["list"])).unwrap();
    let protocols = list["protocols"].as_array().unwrap();
    assert_eq!(protocols.len(), registry::ALL.len());
    for (info, entry) in registry::ALL.iter().zip(protocols) {
        let strings = |field: &str| {
            entry[field].as_array().unwrap().iter().map(|item| item.as_str().unwrap()).collect::<Vec<_>>()
        };
        assert_eq!(entry["id"], info.id);
        assert_eq!(strings("properties"), info.promises);
        assert!(!strings("messages").is_empty() && !strings("timers").is_empty());
        let variants = entry["variants"].as_array().unwrap();
        assert_eq!((variants.len(), &variants[0]["id"]), (info.variants.len() + 1, &json!("correct")));
        for variant in &variants[1..] {
            for field in ["id", "code", "title", "rule", "source", "breaks"] {
                assert!(variant[field].as_str().is_some_and(|text| !text.is_empty()), "{variant}");
            }
        }
        let settings = entry["settings"].as_array().unwrap();
        assert_eq!(settings.len(), info.settings.len());
        for setting in settings {
            assert!(setting["about"].as_str().is_some_and(|about| about.ends_with('.')), "{setting}");
            let default = &setting["default"];
            let number = |value: &Value| value.as_u64().unwrap();
            let within = |value: &Value| (number(&setting["min"])..=number(&setting["max"])).contains(&number(value));
            match setting["type"].as_str().unwrap() {
                "flag" => assert!(default.is_boolean()),
                "integer" => assert!(within(default), "{setting}"),
                "range" => {
                    assert!(within(&default[0]) && within(&default[1]) && number(&default[0]) <= number(&default[1]))
                }
                other => panic!("{other}"),
            }
        }
    }
}

#[test]
fn the_scenarios_are_listed_by_the_names_that_run_accepts() {
    let list = run_ok(&["list", "--scenarios"]);
    let names: Vec<&str> = list.lines().map(|line| line.split_once("  ").expect("a name and a title").0).collect();
    assert!(["raft-split-brain", "outages/github-2018", "paxos-own-value"].iter().all(|name| names.contains(name)));
    assert!(run_ok(&["link", "outages/github-2018"]).starts_with("#v"));
}
