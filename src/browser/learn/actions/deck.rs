//! Actions for presenting: stepping through a run and through the slides of a deck, as with a presentation clicker.
//!
//! A *beat* is one narrated step of a run. A slide shows either a run or, if it is *plain*, static content. A [`SlideLocation`]
//! identifies a slide and the point at which to enter it.
//!
//! Outside a deck, a click plays to the next beat. On a slide, it plays to the next *stop*. The stops are the points
//! that the slide's author chose or, by default, the beats until they start to repeat. After the last stop comes the
//! next slide, and after the last slide the course's next deck.

use crate::browser::library::courses;
use crate::browser::library::state::CourseState;
use crate::browser::navigation::actions::{notify, report_error, set_notice};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::{OpenScreen, navigate, open_link, shown_route};
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::{dom, storage};
use crate::browser::play::actions::planning::{defer, plan_link, plan_run};
use crate::browser::play::actions::screens::{run_link, set_screen, show_run, visit_with};
use crate::browser::play::playback::Playback;
use crate::route::{Pane, Route};
use consensus_engine::learning::deck::Run;
use consensus_presentation::player::{Planning, Player};
use consensus_simulation::scenario::link;
use consensus_teaching::deck::{AnySlide, Deck, Entry, SlideLocation, words};
use consensus_views::labels;
use std::rc::Rc;

/// The storage key of the deck that the user last opened from a file.
const DECK_KEY: &str = "deck";

/// A direction in which to move through a deck.
#[derive(Clone, Copy)]
pub(crate) enum Direction {
    Back,
    Forward,
}

/// Plays to the run's next beat or the slide's next stop. After the last stop, goes to the next slide. Shows a
/// notice if there is nowhere to go.
pub(crate) fn next_beat(cx: &AppContext) {
    let slide = current_slide(cx);
    let play = if slide.is_some() { Player::play_to_next_stop } else { Player::next_beat };
    if let Some(planning) = plan_run(cx, play) {
        return defer(cx, planning, next_beat);
    }
    let has_moved = !shows_plain_slide(cx) && Playback::of(cx).change(play);
    if has_moved {
        // Pausing skips the animation, and jumps straight to its end.
        if dom::reduced_motion() {
            Playback::of(cx).pause();
        }
        return set_notice(cx, None);
    }
    match slide {
        Some(location) => show_slide_or_notify(
            cx,
            adjacent_slide(&cx.get(), &location, Direction::Forward, Entry::Beginning),
            words::LAST,
        ),
        // The number of the caption says that it is the last.
        None if Playback::of(cx).query(Player::has_captions) => {}
        None => notify(cx, conclude_narration(cx)),
    }
}

/// Returns a notice that says why there is no next beat: the run has ended, is stalled, or has no beat nearby. If
/// the run stalls, also moves playback to the stall, so that the headline (the text above the nodes) shows the
/// cause.
fn conclude_narration(cx: &AppContext) -> String {
    if let Some(end_of_run_notice) = Playback::of(cx).change(Player::end_of_run_notice) {
        return end_of_run_notice.to_owned();
    }
    let Some(stall) = Playback::of(cx).change(Player::show_stall) else { return labels::NO_STOP_NEAR.to_owned() };
    let state = cx.get::<ScreenState>();
    let notice = if stall.stuck { labels::STALLED } else { labels::NO_STOP_NEAR };
    // Lessons, challenges and the other panes have no headline, so their notice must include the cause.
    let has_headline = state.activity().is_none() && state.layout.pane == Pane::Stage;
    if has_headline {
        notice.to_owned()
    } else {
        format!("{} {notice}", Playback::of(cx).read(|session, _| stall.why(session.world())))
    }
}

/// Goes to the previous beat, or to the end of the previous slide. Shows a notice if there is neither.
pub(crate) fn previous_beat(cx: &AppContext) {
    if let Some(planning) = plan_run(cx, Player::previous_beat) {
        return defer(cx, planning, previous_beat);
    }
    let slide = current_slide(cx);
    let has_moved = !shows_plain_slide(cx) && Playback::of(cx).change(Player::previous_beat);
    if has_moved {
        return set_notice(cx, None);
    }
    match slide {
        Some(location) => {
            show_slide_or_notify(cx, adjacent_slide(&cx.get(), &location, Direction::Back, Entry::End), words::FIRST)
        }
        None if Playback::of(cx).query(Player::has_captions) => {}
        None => notify(cx, labels::AT_START.to_owned()),
    }
}

fn shows_plain_slide(cx: &AppContext) -> bool {
    current_slide(cx).is_some_and(|location| location.plain().is_some())
}

fn current_slide(cx: &AppContext) -> Option<SlideLocation> {
    match &cx.get::<ScreenState>().screen {
        Screen::Slide(location) => Some(location.clone()),
        _ => None,
    }
}

/// Returns the next or the previous slide. At either end of a deck, continues in the course's adjacent deck.
pub(crate) fn adjacent_slide(
    library: &CourseState,
    location: &SlideLocation,
    direction: Direction,
    entry: Entry,
) -> Option<SlideLocation> {
    let offset: isize = match direction {
        Direction::Back => -1,
        Direction::Forward => 1,
    };
    if let Some(in_same_deck) = location.turned(offset, entry.clone()) {
        return Some(in_same_deck);
    }

    let course = library.course.clone()?.ok()?;
    let deck_index = course.decks.iter().position(|deck| deck.source == location.deck.source)?;
    let deck = course.decks.get(deck_index.checked_add_signed(offset)?)?.clone();
    let slide = match direction {
        Direction::Back => deck.slides.len() - 1,
        Direction::Forward => 0,
    };
    Some(SlideLocation { deck, slide, entry })
}

fn show_slide_or_notify(cx: &AppContext, location: Option<SlideLocation>, message: &str) {
    match location {
        Some(location) => show_slide(cx, location),
        None => notify(cx, message.to_owned()),
    }
}

/// Navigates to a slide.
pub(crate) fn show_slide(cx: &AppContext, location: SlideLocation) {
    report_error(cx, visit_with(cx, || open_slide(cx, location)));
}

/// Shows the first slide of a deck.
pub(crate) fn open_deck(cx: &AppContext, deck: Rc<Deck>) {
    show_slide(cx, SlideLocation { deck, slide: 0, entry: Entry::Beginning });
}

/// Stores the text of a deck from a local file, so that the deck survives a reload. Each tab keeps its own deck, and a
/// new tab gets the latest one.
pub(crate) fn store_deck(text: &str) {
    storage::write_in_tab(DECK_KEY, text);
    storage::write(DECK_KEY, text);
}

/// Leaves the deck, and opens the current slide's run in the playground.
pub(crate) fn leave_deck(cx: &AppContext) {
    navigate(cx, Route { run: shown_route(cx).ok().and_then(|route| route.run), ..Route::default() });
}

/// Loads the deck at `source`, or the stored one if `source` is empty, and returns a closure that opens `slide`.
/// `link` encodes the state of the slide's run before a reload.
pub(crate) async fn load_slide(
    cx: &AppContext,
    source: &str,
    slide: usize,
    link: Option<String>,
) -> Result<OpenScreen, ActionError> {
    let deck = if source.is_empty() {
        let text = storage::read_in_tab(DECK_KEY).or_else(|| storage::read(DECK_KEY));
        let text = text.ok_or(ActionError::DeckNotStored)?;
        courses::read_deck(&text, "").await?.ok_or(ActionError::DeckNotStored)?
    } else {
        courses::load_deck(source).await?
    };
    let slide = slide.min(deck.slides.len() - 1);
    let entry = link.map_or(Entry::Beginning, Entry::Link);
    let cx = cx.clone();
    Ok(Box::new(move || open_slide(&cx, SlideLocation { deck, slide, entry })))
}

/// Shows a slide, loads its run if it has one, and moves that run to the point that `location.entry` asks for.
fn open_slide(cx: &AppContext, location: SlideLocation) -> Result<(), ActionError> {
    if let Some(planning) = plan_slide(cx, &location) {
        defer(cx, planning, move |cx| show_slide(cx, location.clone()));
        return Ok(());
    }
    let screen = Screen::Slide(location.clone());
    set_screen(cx, screen.clone());
    let AnySlide::Run(slide) = location.shown() else { return Ok(()) };
    // Show the error but stay on the slide, so that the lecturer can still advance to the next one.
    match &slide.run {
        Run::Link(link) => report_error(cx, open_link(cx, link, screen.clone())),
        Run::Scenario(scenario) => {
            let started = Playback::of(cx).change(|player| player.start(scenario));
            report_error(cx, started.map(|()| show_run(cx)));
        }
    }
    // Load the author's caption and stops, and then mark the current event as the slide's beginning.
    Playback::of(cx).change(|player| player.load_slide_narration(slide));
    Playback::of(cx).change(Player::begin_slide);
    match &location.entry {
        // The presenter has stepped back from the following slide.
        Entry::End => Playback::of(cx).change(Player::last_stop),
        // The page was reloaded partway through the slide. Opening the saved link replaces the player's run, so the
        // caption, the stops and the beginning must be set again.
        Entry::Link(link) if matches_current_scenario(cx, link) => {
            let (beginning, beginning_us) = Playback::of(cx).query(|player| (player.beginning(), player.shown()));
            open_link(cx, link, screen)?;
            Playback::of(cx).change(|player| player.load_slide_narration(slide));
            Playback::of(cx).change(|player| player.resume_slide(beginning));
            Playback::of(cx).change(|player| player.begin_lanes_at(beginning_us));
        }
        Entry::Beginning | Entry::Link(_) => {}
    }
    Ok(())
}

/// Returns the planning that [`open_slide`] needs, if any.
fn plan_slide(cx: &AppContext, location: &SlideLocation) -> Option<Planning> {
    let AnySlide::Run(slide) = location.shown() else { return None };
    let text = match (&location.entry, &slide.run) {
        (Entry::Link(link), _) | (_, Run::Link(link)) => link.clone(),
        (_, Run::Scenario(scenario)) => scenario.to_json(),
    };
    let slide = slide.clone();
    let entry = location.entry.clone();
    plan_link(cx, &text, move |player| {
        player.load_slide_narration(&slide);
        match entry {
            Entry::Beginning => {}
            Entry::End => player.last_stop(),
            Entry::Link(_) => player.resume_slide(0),
        }
    })
}

/// Returns whether a link is a run of the current scenario. The deck may have been edited since the link was made.
pub(crate) fn matches_current_scenario(cx: &AppContext, link: &str) -> bool {
    // Encoding may omit parts of a scenario, so encode and decode the current one too before comparing.
    let scenario = |link: &str| link::decode(link).ok().map(|(recording, _)| recording.scenario);
    let current = run_link(cx).ok().and_then(|link| scenario(&link));
    current.is_some() && current == scenario(link)
}
