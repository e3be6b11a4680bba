//! Runs each figure of the chapter in `examples/mdbook`, and checks what its text says will happen. Also tests how a
//! run is presented as a figure.

use consensus_engine::evaluation::holds;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{Action, Condition, Model, Scenario, Verb, link};
use consensus_engine::session::Session;
use consensus_player::map::internal::{Column, Row, Verdict};
use consensus_player::player::Player;
use consensus_player::player::changes;
use consensus_player::player::internal::{figure_headline, link_before_first_fault, outcome};
use consensus_player::view::ViewOptions;
use consensus_views::protocols::broadcast::held_back;
use consensus_views::setup;
use serde_json::{Value, json};

const CHAPTER: &str = include_str!("../../../examples/mdbook/src/consensus.md");

fn start(scenario: &Scenario) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::new(scenario.clone()).unwrap(), options, || 0.0);
    player.try_start(scenario).unwrap();
    player
}

fn figure(name: &str) -> Player {
    let path = format!("{}/../../examples/mdbook/src/figures/{name}.json", env!("CARGO_MANIFEST_DIR"));
    start(&Scenario::from_json(std::fs::read_to_string(path).unwrap()).unwrap())
}

fn delivered(node: impl Into<Value>, value: &str, index: u64) -> Value {
    json!({"node": node.into(), "delivered": value, "position": index})
}

/// Returns, for each figure, a phrase of the text, what holds when the figure opens, and what holds at its end.
fn claims() -> Vec<(&'static str, &'static str, Value, Value)> {
    let nothing = || json!([{"commands_delivered": 0}]);
    let n0_lacks_blue = || json!([{"leaders": 0}, delivered(1, "blue", 2), {"not": {"node": 0, "logged": "blue"}}]);
    let no_faults = json!({"all": [{"crashes": 0}, {"messages_lost": 0}]});
    let blue_everywhere = delivered("every", "blue", 2);
    vec![
        ("seat", "n2 has Bob first", nothing(), json!([delivered(0, "Ann", 1), delivered(2, "Bob", 1), no_faults])),
        ("causal", "when the answer arrives first", nothing(), json!([delivered("every", "4", 2)])),
        ("diverge", "n1 doubles and then adds", nothing(), json!([delivered(0, "x * 2", 2), delivered(1, "x + 1", 2)])),
        (
            "leader",
            "end with x = 2",
            nothing(),
            json!([delivered("every", "x + 1", 1), delivered("every", "x * 2", 2)]),
        ),
        (
            "election",
            "n1 refuses n0, wins the next term",
            n0_lacks_blue(),
            json!([{"leader": 1, "epoch": 3}, blue_everywhere]),
        ),
        (
            "split-brain",
            "Red disappears",
            json!([{"leader": 0}, {"leader": 2}, {"network": "divided"}]),
            json!([{"once": {"node": 2, "logged": "red"}}, {"not": {"node": "any", "logged": "red"}}, {"leaders": 1}, blue_everywhere]),
        ),
        (
            "paxos",
            "n2 finishes the work that n0 began",
            json!([{"commands_delivered": 0}, {"node": 0, "is": "crashed"}, {"not": {"possible": "blue"}}]),
            json!([{"epoch": 2}, {"node": "every", "decided": "red"}]),
        ),
        ("multi-paxos", "n0 wins, and gets blue", n0_lacks_blue(), json!([{"leader": 0}, blue_everywhere])),
        (
            "gst",
            "the terms rise and nothing commits",
            json!([{"epoch": 1}, {"node": "leader", "logged": "blue"}]),
            json!([{"finally": {"all": [{"epoch": {"at_least": 3}}, {"commands_delivered": 1}]}, "to_ms": 3199}, blue_everywhere, no_faults]),
        ),
        (
            "duel",
            "The figure stops at ballot 4",
            json!([{"node": 0, "logged": "red"}]),
            json!([{"epoch": 4}, {"possible": "red"}, {"possible": "blue"}, no_faults]),
        ),
        ("yours", "keep sending", json!([{"leaders": 1}]), json!([{"commands_delivered": {"at_least": 30}}])),
    ]
}

#[test]
fn each_figure_does_what_the_text_says() {
    let names = CHAPTER.split("src=\"figures/").skip(1).map(|rest| rest.split_once('.').unwrap().0);
    assert!(names.eq(claims().iter().map(|(name, ..)| *name)));
    for (name, phrase, at_opening, at_end) in claims() {
        assert!(CHAPTER.replace('\n', " ").contains(phrase), "{phrase}");
        let mut player = figure(name);
        for conditions in [at_opening, at_end] {
            for json in conditions.as_array().unwrap() {
                let condition = Condition::from_json(&json.to_string(), 3).unwrap();
                assert!(holds(&condition, player.session().world()), "{name}: {json}");
            }
            player.run_to(10_000_000);
        }
    }
    let mut paxos = figure("paxos");
    paxos.run_to(1_000_000);
    assert!(paxos.view().headline.lead.0.starts_with("n1’s promise reported red"));
    let mut causal = figure("causal");
    causal.run_to(230_000);
    assert!(held_back::note(causal.session().world(), NodeId(2)).unwrap().starts_with("Holds back “4”"));
}

#[test]
fn the_map_shows_what_the_text_says_of_its_rows() {
    for (id, column, crash, verdict) in [
        ("raft", Column::Adversary, false, Verdict::Stalls),
        ("floodset-log", Column::PartiallySynchronous, false, Verdict::Diverges),
        ("ben-or-log", Column::Adversary, true, Verdict::Promised),
        ("pbft", Column::Liar, false, Verdict::Promised),
        ("sequencer", Column::Adversary, false, Verdict::Promised),
        ("lamport", Column::Synchronous, true, Verdict::Stalls),
    ] {
        let row = Row::all().find(|row| row.protocols().any(|protocol| protocol.id == id)).unwrap();
        assert_eq!(row.square(column, crash).unwrap().outcome().unwrap().verdict, verdict, "{id}");
    }
}

#[test]
fn a_choice_from_the_menus_opens_before_its_violation_and_prints_it() {
    for model in [Model::PartiallySynchronous, Model::Asynchronous] {
        let mut player = figure("yours");
        let floodset = registry::find("floodset-log").unwrap();
        changes::start_changed(&mut player, |scenario| setup::first_run(scenario, floodset)).unwrap();
        changes::start_changed(&mut player, |scenario| setup::with_model(scenario, model)).unwrap();
        assert!(player.session().world().monitor().violated().is_none(), "{model:?}");
        assert!(outcome(&player).unwrap().world().monitor().violated().is_some(), "{model:?}");
    }
}

#[test]
fn a_link_can_start_before_the_first_fault_under_a_fitting_heading() {
    let mut player = figure("yours");
    assert_eq!(link_before_first_fault(&player), None);
    let crashed_at = player.session().world().now();
    player.act(Action::Step(Verb::Crash { node: NodeId(2) }));
    player.run_to(5_000_000);
    player.try_open(link::try_decode(&link_before_first_fault(&player).unwrap()).unwrap().0).unwrap();
    assert!((crashed_at - 200_000..crashed_at).contains(&player.shown()));
    assert_eq!((player.session().world().up().len(), outcome(&player).unwrap().world().up().len()), (5, 4));

    let headline = player.view().headline;
    assert_eq!(figure_headline(&player, &headline, None).title, "Raft: see what happens next.");
    let authored = figure_headline(&player, &headline, Some("A crash"));
    assert_eq!((authored.title.as_str(), &authored.lead), ("A crash", &headline.lead));
}
