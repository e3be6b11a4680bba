//! Shares runs as stories, and plays them as a reader does.

use super::lecturer::{at_some_moment, player};
use consensus_presentation::player::{Player, before_first_action, changes};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::narration::{SharedStory, Stop};
use consensus_simulation::scenario::{Action, Intervention, Recording, Verb, library, link};
use consensus_teaching::authoring::steps::outline::Outline;
use consensus_teaching::authoring::steps::story_drafts::{StoryDraft, StoryDrafts};
use consensus_teaching::authoring::steps::{slide, story};
use consensus_teaching::embed_code::Embed;
use consensus_views::setup;
use serde_json::Value;
use test_support::cases::cases;
use test_support::effort::TestEffort;

fn open(recording: Recording) -> Player {
    let mut reader = player(&setup::opening());
    reader.open(recording).unwrap();
    reader
}

fn open_link(text: &str) -> Player {
    open(link::decode(text).unwrap().0)
}

fn by_hand() -> Player {
    open_link(include_str!("vr-by-hand.link"))
}

fn share(slide: &Value) -> (SharedStory, Embed) {
    let story = story::of_slide(slide, &Outline::of(slide).unwrap());
    (story.clone(), story::embed(slide, story).unwrap())
}

/// Presses Play, and waits until playback stops.
fn play(reader: &mut Player) {
    reader.toggle();
    for frame in 0..20_000 {
        reader.advance(f64::from(frame * 16));
        if !reader.playing() {
            return;
        }
    }
    panic!("playback does not stop");
}

fn state(player: &Player) -> (u32, u64) {
    let world = player.session().world();
    (world.events(), world.trace().hash())
}

#[test]
fn each_caption_of_a_random_run_appears_in_the_authors_state_at_its_event() {
    let effort = TestEffort::new(32, 300);
    let (mut captions, mut simultaneous) = (0, 0);
    for case in cases(effort.seeds()) {
        let (mut author, seed) = (at_some_moment(case), case.seed);
        let mut draft = story::draft(&author).unwrap();
        for stop in 0..draft["stops"].as_array().unwrap().len() {
            draft = slide::with_stop_text(&draft, stop, format!("Caption {stop}"));
        }
        let (story, embed) = share(&draft);
        let mut reader = open_link(&embed.link);
        assert!(reader.session().world().interventions().is_empty(), "seed {seed}: it opens after an action");
        let mut last_us = None;
        for (index, Stop { event, .. }) in story.narration.stops.iter().enumerate() {
            play(&mut reader);
            author.jump_to_event(*event);
            assert_eq!(state(&reader), state(&author), "seed {seed}");
            assert_eq!(reader.view().headline.detail, format!("Caption {index}"), "seed {seed}");
            simultaneous += usize::from(last_us.replace(reader.shown()) == Some(reader.shown()));
            captions += 1;
        }
        if reader.has_captions() {
            assert!(reader.view().clock.over && !reader.next_beat(), "seed {seed}");
            play(&mut reader);
            assert_eq!(state(&reader).0, story.beginning, "seed {seed}: it begins again");
        }
    }
    assert!(captions > effort.scaled(100) && simultaneous > effort.scaled(10), "{captions} {simultaneous}");
}

#[test]
fn play_and_next_repeat_a_story_by_hand_with_and_without_captions() {
    let author = by_hand();
    let actions = author.session().interventions();
    let (_, embed) = share(&story::draft(&author).unwrap());
    let without_captions = || open(before_first_action(&author).unwrap());
    for mut reader in [open_link(&embed.link), without_captions()] {
        assert!(reader.session().world().interventions().is_empty());
        while reader.next_beat() {}
        assert_eq!(reader.session().world().interventions(), actions);
    }
    let mut reader = without_captions();
    play(&mut reader);
    assert_eq!(reader.session().world().interventions(), actions);
}

#[test]
fn each_step_by_hand_is_a_stop_with_the_picture_and_the_title_that_its_author_saw() {
    let finished = by_hand().recording();
    let mut author = open(Recording { interventions: Vec::new(), ..before_first_action(&by_hand()).unwrap() });
    let mut reader = open_link(&share(&story::draft(&by_hand()).unwrap()).1.link);
    for intervention in finished.interventions {
        changes::act_together(&mut author, &[intervention.action]);
        play(&mut reader);
        assert_eq!((state(&reader), reader.shown()), (state(&author), author.shown()));
        assert!(reader.view().headline.detail.starts_with(&author.view().headline.title));
    }
    assert!(!reader.next_stop());
}

#[test]
fn the_story_of_distant_actions_begins_near_the_last_one() {
    let crash = |event, node| Intervention { event, action: Action::Step(Verb::Crash { node: NodeId(node) }) };
    let interventions = vec![crash(600, 0), crash(110_000, 1)];
    let author = open(Recording { interventions, cursor: Some(110_500), ..Recording::new(setup::opening()) });
    let (story, _) = share(&story::draft(&author).unwrap());
    assert_eq!((story.beginning, story.narration.stops[0].event), (110_000, 110_001));
}

#[test]
fn the_story_of_a_crash_has_its_turning_points_and_can_be_edited_again() {
    let mut author = player(&setup::opening());
    author.run_to(setup::OPENING_US);
    author.act(Action::Step(Verb::Crash { node: NodeId(2) }));
    author.run_to(20_000_000);
    let draft = story::draft(&author).unwrap();
    let (story, embed) = share(&slide::with_stop_text(&draft, 0, "<b>n2</b> & \"more\"".to_owned()));
    let texts = Vec::from_iter(story.narration.stops.iter().map(|stop| stop.text.as_str()));
    let has = |word: &str| texts.iter().any(|text| text.contains(word));
    assert!(texts.len() <= 6 && has("times out") && has("lead") && has("commit"), "{texts:?}");
    assert!(embed.element("site").contains(">&lt;b&gt;n2&lt;/b&gt; &amp; \"more\"</p>"));

    let mut reader = open_link(&embed.link);
    reader.next_stop();
    assert_eq!(share(&story::draft(&open_link(&reader.link().unwrap())).unwrap()).0, story);
    reader.act(Action::Step(Verb::Crash { node: NodeId(0) }));
    assert!(!reader.has_captions() && reader.recording().story.is_none());
}

#[test]
fn captions_that_are_written_by_hand_all_appear_at_their_events() {
    let mut reader = player(&setup::opening());
    reader.run_to(setup::OPENING_US);
    let start = state(&reader).0;
    let stops =
        [0, 2, 1, 1, 40].map(|later| Stop { event: start + later, beat: Stop::EXACT, text: format!("{later}") });
    reader.begin_story(String::new(), stops.into());
    let mut shown = vec![reader.view().headline.detail.clone()];
    while reader.next_stop() {
        let text = reader.view().headline.detail.clone();
        assert_eq!(state(&reader).0, start + text.parse::<u32>().unwrap());
        shown.push(text);
    }
    assert_eq!(shown, ["0", "1", "1", "2", "40"]);
}

#[test]
fn a_story_that_is_shared_again_keeps_each_caption_at_its_event() {
    let election = || player(&library::find("raft-election").unwrap().try_scenario().unwrap());
    let runs = [
        (player(&setup::opening()), vec![20, 21, 22]),
        (player(&setup::opening()), vec![0, 21, 21, 21, 400]),
        (player(&setup::opening()), vec![0]),
        (election(), vec![600, 601, 602]),
        (open(before_first_action(&by_hand()).unwrap()), Vec::from_iter(1..by_hand().session().world().events())),
    ];
    for (mut author, events) in runs {
        let caption = |(index, event)| Stop { event, beat: Stop::EXACT, text: format!("Caption {index}") };
        author.begin_story(String::new(), events.iter().copied().enumerate().map(caption).collect());
        let (story, embed) = share(&story::draft(&open_link(&author.link().unwrap())).unwrap());
        assert_eq!(Some(&story), author.shared_story().as_ref());
        assert_eq!(open_link(&embed.link).shared_story(), Some(story));
        assert!(embed.element("site").contains(&format!("Caption {}</p>", events.len() - 1)), "{events:?}");
    }
}

/// Returns the draft of the author's run with a typed caption at each stop, and the drafts as a reload restores them.
fn captioned(author: &Player) -> (StoryDraft, StoryDrafts) {
    let opened = StoryDrafts::default().open(author).unwrap();
    assert!(!opened.is_authored);
    let mut draft = opened.draft.clone();
    draft.slide["caption"] = "Mine".into();
    for stop in 0..draft.slide["stops"].as_array().unwrap().len() {
        draft.slide = slide::with_stop_text(&draft.slide, stop, format!("Caption {stop}"));
    }
    let stored = serde_json::to_string(&opened.saved(draft.clone())).unwrap();
    (draft, serde_json::from_str(&stored).unwrap())
}

fn typed_captions(slide: &Value) -> Vec<Stop> {
    let stops = story::of_slide(slide, &Outline::of(slide).unwrap()).narration.stops;
    stops.into_iter().filter(|stop| stop.text.starts_with("Caption")).collect()
}

fn after_leader_crash() -> Player {
    let mut author = player(&setup::opening());
    author.run_to(setup::OPENING_US);
    author.act(Action::Step(Verb::Crash { node: NodeId(2) }));
    author
}

#[test]
fn a_caption_returns_with_its_stop() {
    for author in [by_hand(), after_leader_crash()] {
        let (StoryDraft { slide, mut spare }, _) = captioned(&author);
        let (outline, captions) = (Outline::of(&slide).unwrap(), typed_captions(&slide));
        let beats = || 0..outline.beats.len();
        let inverted = beats().fold(slide.clone(), |slide, beat| spare.toggle(&slide, &outline, beat));
        assert_eq!(typed_captions(&inverted), []);
        assert_eq!(beats().fold(inverted, |slide, beat| spare.toggle(&slide, &outline, beat)), slide);

        for passed in [0, captions.len() - 1] {
            let later = spare.move_beginning(&slide, &outline, captions[passed].event).unwrap();
            assert_eq!(typed_captions(&later), captions[passed + 1..]);
            let back = spare.move_beginning(&later, &Outline::of(&later).unwrap(), outline.beginning).unwrap();
            assert_eq!(typed_captions(&back), captions);
        }
    }
}

#[test]
fn captions_stay_at_their_events_after_further_moves() {
    let finished = by_hand().recording();
    let (earlier, later) = finished.interventions.split_at(finished.interventions.len() - 2);
    let cursor = Some(later[0].event);
    let author = open(Recording { interventions: earlier.to_vec(), cursor, left_at_us: None, ..finished.clone() });
    let (draft, saved) = captioned(&author);
    let captions = typed_captions(&draft.slide);
    assert!(captions.len() > 2 && saved.open(&author).unwrap().draft == draft);

    // The captions come from the saved draft, or from the story's link.
    let mut from_link = open_link(&share(&draft.slide).1.link);
    from_link.jump_to_event(later[0].event as u32);
    for (mut author, saved) in [(author, saved), (from_link, StoryDrafts::default())] {
        for intervention in later {
            changes::act_together(&mut author, std::slice::from_ref(&intervention.action));
        }
        let (story, embed) = share(&saved.open(&author).unwrap().draft.slide);
        assert_eq!((story.narration.caption.as_str(), &story.narration.stops[..captions.len()]), ("Mine", &*captions));
        assert_eq!(story.narration.stops.len(), captions.len() + later.len());
        assert_eq!(open_link(&embed.link).session().interventions(), finished.interventions);
    }
}

#[test]
fn a_caption_after_a_move_follows_its_beat_or_waits_for_it() {
    let mut author = after_leader_crash();
    let (draft, saved) = captioned(&author);
    let captions = typed_captions(&draft.slide);
    author.act(Action::Step(Verb::Crash { node: NodeId(3) }));
    author.act(Action::Step(Verb::Crash { node: NodeId(4) }));
    let moved = saved.open(&author).unwrap();
    let (shown, waiting) = (typed_captions(&moved.draft.slide), moved.draft.spare.without_beat().count());
    assert!(waiting > 0 && shown.len() + waiting == captions.len(), "{shown:?}");

    author.undo();
    author.undo();
    let undone = moved.saved(moved.draft.clone()).open(&author).unwrap();
    assert_eq!(typed_captions(&undone.draft.slide), captions);

    author.undo();
    author.act(Action::Step(Verb::Crash { node: NodeId(0) }));
    assert!(!saved.open(&author).unwrap().is_authored, "another first action begins another story");
}
