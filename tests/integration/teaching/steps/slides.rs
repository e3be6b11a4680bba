//! Tests the slide editor. A slide has a caption and usually a run, which stops at chosen *beats* (narrated steps).

use crate::steps::lecturer::{at_some_moment, player};
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::{Deck, DeckEntry};
use consensus_narration::headline::Headline;
use consensus_presentation::player::Player;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Verb, library, link};
use consensus_simulation::simulation::Random;
use consensus_teaching::authoring::steps::outline::Outline;
use consensus_teaching::authoring::steps::slide;
use consensus_teaching::authoring::steps::texts;
use consensus_teaching::authoring::{Draft, Extent, Kind, new_plain_slide};
use consensus_teaching::deck::under_title;
use consensus_views::setup;
use serde_json::{Value, json};
use test_support::cases::cases;
use test_support::effort::TestEffort;

const CAPTION: &str = "<b>#v2.AAAA</b> & \"more\"";

/// Opens a slide as the page does.
fn open_slide(slide: &Value) -> Player {
    let deck = slide::deck(slide.clone());
    assert_eq!(texts::deck_mistake(&deck), None);
    let DeckEntry::Slide(slide) = Deck::from_json(&deck.to_string()).unwrap().unwrap().entries.remove(0) else {
        panic!()
    };
    let mut player = player(&setup::opening());
    match &slide.run {
        Run::Link(text) => player.open(link::decode(text).unwrap().0).unwrap(),
        Run::Scenario(scenario) => player.start(scenario).unwrap(),
    }
    player.load_slide_narration(&slide);
    player.begin_slide();
    player
}

/// Calls `click` until it returns false. Returns the event count and the beat's name at the start and at each stop.
fn walk(player: &mut Player, click: fn(&mut Player) -> bool) -> Vec<(u32, Option<String>)> {
    let current_stop =
        |player: &Player| (player.session().world().events(), player.beat().map(|beat| beat.name.clone()));
    let first = current_stop(player);
    std::iter::once(first).chain(std::iter::from_fn(|| click(player).then(|| current_stop(player)))).collect()
}

#[test]
fn slides_from_random_moments_begin_there_and_stop_at_the_chosen_beats() {
    let (mut stops, mut skipped, mut shared_events) = (0, 0, 0);
    let effort = TestEffort::new(48, 180).overridden_by("RUNS");
    for case in cases(effort.seeds()) {
        let seed = case.seed;
        let (page, mut random) = (at_some_moment(case), Random::stream(seed, 8));
        let mut slide = slide::new(page.session(), page.shown()).unwrap();
        slide["caption"] = json!(CAPTION);
        let shown = open_slide(&slide);
        assert_eq!(shown.session().world().trace().hash(), page.session().world().trace().hash(), "seed {seed}");
        if seed % 3 == 0 {
            let beginnings = Outline::of(&slide).unwrap().beginnings;
            let event = beginnings[random.below(beginnings.len() as u64) as usize].event;
            slide = slide::beginning_at(&slide, event).unwrap();
            assert_eq!(open_slide(&slide).session().world().events(), event, "seed {seed}");
        }
        let outline = Outline::of(&slide).unwrap();
        let length = outline.beats.len().min(random.below(10) as usize);
        slide = outline.with_first_stops(&slide, length);
        (0..length).filter(|_| random.below(3) == 0).for_each(|beat| slide = outline.toggled(&slide, beat));
        let chosen: Vec<_> =
            outline.beats.iter().zip(outline.stops(&slide)).filter(|(_, stop)| stop.is_some()).collect();
        if let Some(last) = slide["stops"].as_array_mut().unwrap().last_mut() {
            last["text"] = json!("My words. All of them.");
        }

        let mut shown = open_slide(&slide);
        assert_eq!(shown.view().headline.title, CAPTION, "seed {seed}");
        let forward = walk(&mut shown, Player::next_stop);
        assert_eq!(forward.len(), chosen.len() + 1, "seed {seed}");
        for ((event, name), (point, _)) in forward[1..].iter().zip(&chosen) {
            let is_named = point.label.to_lowercase().ends_with(&name.as_ref().unwrap().to_lowercase());
            assert!(*event == point.event && is_named, "seed {seed}: {name:?} for {point:?}");
        }
        assert!(chosen.is_empty() || shown.view().headline.detail == "My words. All of them.", "seed {seed}");
        let mut back = walk(&mut shown, Player::previous_stop);
        back.reverse();
        assert_eq!((back, &*shown.view().headline.title), (forward, CAPTION), "seed {seed}");
        stops += chosen.len();
        skipped += length - chosen.len();
        shared_events += usize::from(slide["stops"].to_string().contains("beat"));
    }
    assert!(
        stops > effort.scaled(200) && skipped > effort.scaled(50) && shared_events > effort.scaled(5),
        "{stops} {skipped} {shared_events}"
    );
}

fn election() -> Value {
    let mut page = player(&setup::opening());
    page.run_to(setup::OPENING_US);
    let node = page.session().world().leaderships().last().unwrap().node;
    page.act(Action::Step(Verb::Crash { node }));
    slide::new(page.session(), page.shown()).unwrap()
}

#[test]
fn the_default_caption_names_the_run_and_not_one_of_its_moments() {
    let caption = |page: &Player| slide::new(page.session(), page.shown()).unwrap()["caption"].clone();
    let mut page = player(&setup::with_protocol(&setup::opening(), registry::find("reliable").unwrap()));
    for _ in 0..8 {
        assert_eq!(caption(&page), "Reliable broadcast on five nodes");
        page.next_stop();
    }

    let mut page = player(&library::find("floodset-one-round-less").unwrap().try_scenario().unwrap());
    assert_eq!(caption(&page), "FloodSet with one round too few");
    assert!(page.act(Action::Step(Verb::Crash { node: NodeId(1) })));
    assert_eq!(caption(&page), "FloodSet without one rule on three nodes");
    let changed = slide::with_caption(&json!(link::try_encode(&page.session().recording()).unwrap())).unwrap();
    assert_eq!((&changed["caption"], &changed["text"]), (&caption(&page), &Value::Null));
}

#[test]
fn a_clicker_finds_the_stops_from_between_them_and_after_a_change_is_undone() {
    let mut slide = election();
    let outline = Outline::of(&slide).unwrap();
    (1..5).for_each(|beat| slide = outline.toggled(&slide, beat));
    let mut shown = open_slide(&slide);
    let all = walk(&mut shown, Player::next_stop);
    for (click, stop) in [(Player::next_stop as fn(&mut Player) -> bool, 2), (Player::previous_stop, 1)] {
        shown.seek(all[1].0 + 2);
        assert_eq!(walk(&mut shown, click)[1], all[stop]);
    }
    shown.run_to(5_000_000);
    assert!(!shown.next_stop() && shown.beat().is_none());

    shown.seek(all[0].0);
    assert!(shown.act(Action::Step(Verb::Slow { node: NodeId(0), by_us: 1000 })));
    assert!(shown.narration().is_none() && shown.view().headline.title != CAPTION);
    shown.undo();
    assert_eq!(walk(&mut shown, Player::next_stop), all);
}

#[test]
fn changing_the_start_keeps_the_end_the_skipped_beats_and_the_texts() {
    let mut slide = election();
    let outline = Outline::of(&slide).unwrap();
    slide = outline.toggled(&slide, 2);
    slide["stops"][2]["text"] = json!("Mine.");
    let index = outline.beginnings.iter().position(|point| point.event == outline.beginning).unwrap();
    let earlier = slide::beginning_at(&slide, outline.beginnings[index - 1].event).unwrap();
    let [old, new] = [&slide, &earlier].map(|slide| slide["stops"].as_array().unwrap());
    assert!(new.len() > old.len() && new.ends_with(old), "{old:?} {new:?}");
}

#[test]
fn a_shipped_slide_gets_a_caption_and_keeps_its_stops() {
    for name in ["paxos-one-value", "raft-split-brain", "raft-figure-8"] {
        let (plain, captioned) = (json!(name), slide::with_caption(&json!(name)).unwrap());
        assert_eq!(
            walk(&mut open_slide(&captioned), Player::next_stop),
            walk(&mut open_slide(&plain), Player::next_stop)
        );
        assert_eq!(captioned["caption"], open_slide(&plain).view().headline.top_line());
    }
}

#[test]
fn a_mistake_names_its_slide_in_plain_words() {
    let mut deck = json!({ "version": 1, "title": "Week 5", "scenarios": ["paxos-duel", election()] });
    deck["scenarios"][1]["stops"][1]["text"] = json!("a".repeat(241));
    assert_eq!(
        texts::deck_mistake(&deck).unwrap(),
        "Slide 2: “Words for stop 2” has 241 characters; shorten it to 240."
    );
}

#[test]
fn slides_of_one_run_are_told_apart_by_their_moments() {
    let mut page = player(&setup::opening());
    page.run_to(2_000_000);
    let here = slide::new(page.session(), page.shown()).unwrap();
    let (caption, event) = (slide::title(&here), page.session().world().events());
    let mut deck = slide::deck(here.clone());
    for _ in 0..2 {
        slide::add(&mut deck, here.clone());
    }
    let captions: Vec<String> = slide::slides(&deck).iter().map(slide::title).collect();
    assert_eq!(captions, ["", ", from 2.00 s", &format!(", from event {event}")].map(|end| format!("{caption}{end}")));
    let moved = slide::beginning_at(&slide::slides(&deck)[1], 5).unwrap();
    assert_eq!(slide::title(&moved), format!("{caption}, from 0 ms"));
}

#[test]
fn the_name_of_a_beat_appears_below_the_title_unless_the_stop_has_a_text() {
    let mut slide = election();
    slide["stops"][1]["text"] = json!("Mine.");
    let mut shown = open_slide(&slide);
    let mut next = || {
        assert!(shown.next_stop());
        let headline = shown.view().headline;
        (headline.title.clone(), under_title("Title", &headline, &shown))
    };
    let (name, first) = next();
    assert_eq!((first.heading.as_str(), first.title), ("Title", name));
    let (_, second) = next();
    assert_eq!((second.title.as_str(), second.detail.as_str()), ("", "Mine."));
}

#[test]
fn a_violation_is_appended_to_the_authors_text() {
    let scenario = library::find("paxos-decide-on-one").unwrap().try_scenario().unwrap();
    let page = player(&scenario);
    let slide = slide::new(page.session(), page.shown()).unwrap();
    let mut slide = Outline::of(&slide).unwrap().with_first_stops(&slide, usize::MAX);
    for stop in slide["stops"].as_array_mut().unwrap() {
        stop["text"] = json!("No.");
    }
    let mut shown = open_slide(&slide);
    while !shown.view().headline.title.ends_with("is violated.") {
        assert!(shown.next_stop());
    }
    let Headline { title: emphasis, detail: text, .. } = under_title("Title", &shown.view().headline, &shown);
    assert!(emphasis.is_empty() && text.starts_with("No. ") && text.ends_with("is violated."), "{emphasis} {text}");
}

#[test]
fn a_slide_without_a_run_is_edited_field_by_field_and_keeps_its_texts() {
    let slide = Extent::Rows.resized(&Extent::Definitions.resized(&new_plain_slide(), 1), 2);
    let mut draft = Draft::new(Kind::Slides, slide::deck(slide));
    assert_eq!(texts::deck_mistake(&draft.file).unwrap().split_once('”').unwrap().0, "Slide 1: “Term 1");
    let typed = ["Sizes", "", "Quorum", "A majority.", "", "Nodes", "Raft", "2f + 1"];
    for (field, text) in texts::of_slide(&draft.file, 0).iter().zip(typed) {
        draft.set(&field.pointer, field.value(text.to_owned()));
    }
    assert_eq!(texts::deck_mistake(&draft.file), None);
    let wider = Extent::Columns.resized(&slide::slides(&draft.file)[0], 3);
    let (definitions, table) =
        (json!([{"term": "Quorum", "text": "A majority."}]), json!([["", "Nodes", ""], ["Raft", "2f + 1", ""]]));
    assert_eq!(wider, json!({"caption": "Sizes", "definitions": definitions, "table": table}));
    assert_eq!(Extent::Rows.resized(&wider, 0), json!({"caption": "Sizes", "definitions": definitions}));
}

#[test]
fn a_mistake_in_a_table_is_named() {
    let read = |slides: Value| Deck::from_json(&json!({"version": 1, "title": "A", "scenarios": slides}).to_string());
    for (field, value, expected) in [
        ("table", json!([["a", "b"], ["c", "d", "e"]]), "table[1]: expected 2 cells, as in the first row, found 3"),
        ("table", json!([["a", "b"]]), "table: expected an array of 2 to 8 rows, found 1"),
        ("table", json!([["a", "b"], ["c", 4]]), "table[1][1]: expected a string of up to 120 characters"),
        ("definitions", json!([{"term": "A"}]), "definitions[0].text: missing"),
        ("tabel", json!([]), "tabel: unknown field"),
    ] {
        let error = read(json!([{"caption": "A", field: value}])).unwrap_err().to_string();
        assert!(error.starts_with(&format!("scenarios[0].{expected}")), "{error}");
    }
}
