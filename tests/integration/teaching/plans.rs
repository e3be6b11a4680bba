//! Plays and prints each of the shipped lecture plans in `www/courses`.

use consensus_engine::learning::deck::Run;
use consensus_engine::learning::{Collection, Deck, DeckEntry, PlainSlide, Slide};
use consensus_engine::session::Session;
use consensus_figures::figure::Request;
use consensus_narration::headline::Headline;
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_simulation::scenario::link;
use consensus_teaching::collection::Part;
use consensus_teaching::deck::{PrintedSlide, under_title};
use consensus_views::setup;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

fn www(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www").join(path)
}

fn read(path: &str) -> Value {
    serde_json::from_slice(&fs::read(www(path)).expect(path)).expect(path)
}

/// Returns each entry of the index with its plan.
fn plans() -> Vec<(Value, Value)> {
    let plan = |entry: &Value| (entry.clone(), read(&format!("courses/{}", entry["file"].as_str().unwrap())));
    read("courses/index.json").as_array().unwrap().iter().map(plan).collect()
}

/// Returns the slides that have a run.
fn slides(deck: &Value) -> Vec<Slide> {
    let slide = |entry| match entry {
        DeckEntry::Slide(slide) => Some(slide),
        DeckEntry::Plain(_) => None,
        DeckEntry::File(name) => panic!("a browser cannot read {name} beside a copy of the plan"),
    };
    Deck::from_json(&deck.to_string()).unwrap().unwrap().entries.into_iter().filter_map(slide).collect()
}

pub(crate) fn all_slides() -> Vec<Slide> {
    plans().iter().flat_map(|(_, plan)| Part::Deck.items(plan)).flat_map(slides).collect()
}

#[test]
fn the_index_lists_each_plan_with_the_sum_of_its_timings() {
    assert_eq!(plans().len() + 1, fs::read_dir(www("courses")).unwrap().count());
    for (entry, plan) in plans() {
        assert_eq!(entry["title"], Collection::from_json(&plan.to_string()).unwrap().title);
        let minutes = |deck: &Value| {
            let title = deck["title"].as_str().unwrap();
            let timing = title.strip_suffix(" min)").and_then(|rest| rest.rsplit_once('('));
            timing.expect(title).1.parse::<u64>().expect(title)
        };
        assert_eq!(entry["minutes"], Part::Deck.items(&plan).into_iter().map(minutes).sum::<u64>(), "{entry}");
    }
}

#[test]
fn each_plan_has_homework_that_is_shipped_or_its_own() {
    for (entry, plan) in plans() {
        for (part, folder) in [(Part::Challenge, "challenges"), (Part::Exercise, "exercises")] {
            for name in part.items(&plan) {
                assert_eq!(&read(&format!("{folder}/{}.json", name.as_str().unwrap()))["id"], name);
            }
        }
        assert!(!Part::Challenge.items(&plan).is_empty() && plan["practice"][0].is_object(), "{entry}");
    }
}

/// The page says that a variant skips a rule, so a weaker protocol must not be shown as a variant of a stronger one.
#[test]
fn a_slide_runs_a_broken_variant_only_if_its_text_says_so() {
    for slide in all_slides() {
        let (Run::Link(text), Some(narration)) = (&slide.run, &slide.narration) else { panic!("no caption") };
        let is_broken = link::decode(text).unwrap().0.scenario.variant != "correct";
        let says_so = ["broken variant", "lacks one rule"].iter().any(|phrase| narration.text.contains(phrase));
        assert!(says_so || !is_broken, "{}", narration.caption);
    }
}

#[test]
fn each_slide_keeps_its_caption_and_reaches_exactly_its_stops() {
    for slide in all_slides() {
        let (Run::Link(text), Some(narration)) = (&slide.run, &slide.narration) else { panic!("no caption") };
        let caption = &narration.caption;
        let (recording, notice) = link::decode(text).unwrap();
        assert!(notice.is_none(), "{caption}: the link is from another engine");
        let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
        let mut player = Player::new(Session::try_new(setup::opening()).unwrap(), options, || 0.0);
        player.open(recording).unwrap();
        player.load_slide_narration(&slide);
        player.begin_slide();
        assert_eq!(&player.view().headline.title, caption);
        for stop in &narration.stops {
            assert!(player.next_stop(), "{caption}: no stop at {}", stop.event);
            assert_eq!(player.session().world().events(), stop.event, "{caption}");
            let headline = player.view().headline;
            let Headline { heading, detail, .. } = under_title(caption, &headline, &player);
            assert_eq!(&heading, caption);
            let after = detail.strip_prefix(&stop.text).expect(caption);
            assert_eq!(
                after.trim(),
                if headline.title.contains("is violated") { &headline.title } else { "" },
                "{caption}"
            );
        }
        assert!(!player.next_stop(), "{caption}");
    }
}

#[test]
fn each_slide_prints_a_figure_and_each_question_has_an_answer() {
    for (entry, plan) in plans() {
        let mut questions = 0;
        for slide in Part::Deck.items(&plan).into_iter().flat_map(slides) {
            let PrintedSlide { caption, figure, answer, .. } = PrintedSlide::of(&slide, Request::default());
            assert!(figure.starts_with("<svg") && !figure.contains("The correct rule"), "{caption}");
            assert_ne!(answer.as_deref(), Some(""), "{caption}");
            questions += usize::from(answer.is_some());
        }
        assert!(questions >= 4, "{entry}");
    }
}

#[test]
fn a_printed_slide_ends_with_its_first_question() {
    let has_stops = |slide: &Slide| slide.narration.as_ref().is_some_and(|narration| narration.stops.len() >= 3);
    let Slide { run: Run::Link(link), narration: Some(narration) } = all_slides().into_iter().find(has_stops).unwrap()
    else {
        panic!("no caption")
    };
    let print = |caption: &str, texts: &[&str]| {
        let stops = narration.stops.iter().zip(texts);
        let stops: Value =
            stops.map(|(stop, text)| json!({"event": stop.event, "beat": stop.beat, "text": text})).collect();
        let slide = json!({"link": link, "caption": caption, "text": "Given.", "stops": stops});
        let slide = slides(&json!({"version": 1, "title": "Deck", "scenarios": [slide]})).remove(0);
        let PrintedSlide { text, figure, answer, .. } = PrintedSlide::of(&slide, Request::default());
        ((text, answer), figure)
    };
    let (printed, at_beginning) = print("Why?", &["A.", "B.", "C."]);
    assert_eq!(printed, ("Given.".to_owned(), Some("A. B. C.".to_owned())));
    let (printed, at_question) = print("Look", &["Why?", "B.", "C."]);
    assert_eq!(printed, ("Given. Why?".to_owned(), Some("B. C.".to_owned())));
    let (printed, at_end) = print("Look", &["A.", "B.", "C."]);
    assert_eq!(printed, ("Given. A. B. C.".to_owned(), None));
    assert!(at_beginning == print("Look", &[]).1 && at_question == print("Look", &["A."]).1);
    assert!(at_beginning != at_question && at_question != at_end);
}

/// For each kind of homework question, phrases from the rule that it tests.
const RULES: &[(&str, &[&str])] = &[
    ("paxos-accept", &["unless it has promised a higher ballot"]),
    ("paxos-value", &["reported value with the highest ballot"]),
    ("paxos-chosen", &["accepted it in the same ballot"]),
    ("raft-vote", &["at most once per term", "Election restriction", "at least as up to date"]),
    ("raft-append", &["previous entry", "conflicts"]),
    ("raft-commit", &["entry of its own term"]),
    ("raft-electable", &["Election restriction", "Leader Completeness"]),
    ("quorum-group", &["crashed ones included"]),
    ("broadcast-order", &["FIFO order", "Causal order", "Total order"]),
    ("fifo-deliver", &["holds", "sender"]),
    ("causal-deliver", &["vector clock"]),
    ("lamport-deliver", &["timestamp"]),
    ("network-model", &["Synchronous", "Partially synchronous", "Asynchronous", "Δ", "GST"]),
    ("floodset-round", &["f + 1 rounds"]),
    ("flp-valence", &["Bivalent", "Univalent", "highest ballot"]),
    ("ben-or-step", &["f + 1 proposals", "coin"]),
    ("pbft-votes", &["⌊(n + f) / 2⌋ + 1", "prepared"]),
];

#[test]
fn the_handout_states_each_rule_that_the_homework_asks_for() {
    for (entry, plan) in plans() {
        // A slide without a run is printed whole, and withholds no answer.
        let entries = Part::Deck.items(&plan).into_iter().flat_map(|deck| deck["scenarios"].as_array().unwrap());
        let stated: String = entries.filter(|slide| PlainSlide::resembles(slide)).map(Value::to_string).collect();
        for question in plan["practice"][0]["questions"].as_array().unwrap() {
            let kind = question.as_str().or(question["kind"].as_str()).unwrap();
            let (_, rule) = RULES.iter().find(|(id, _)| *id == kind).expect(kind);
            assert!(rule.iter().all(|phrase| stated.contains(phrase)), "{}: {kind}", entry["title"]);
        }
    }
}
