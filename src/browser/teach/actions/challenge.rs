//! Actions with which a lecturer creates a challenge from a run, tries it and hands it out.
//!
//! A *challenge* asks students to steer a run to a goal, starting at the *takeover* event. A *draft* is the lecturer's
//! editable copy, stored in the browser.

use super::drafts::{open_draft, set_authoring};
use crate::browser::learn::actions::attempts::begin_as;
use crate::browser::library::courses;
use crate::browser::library::drafts::{self, Key, edit_draft, parse_challenge};
use crate::browser::navigation::actions::{report_error, show_error};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::planning::{defer, plan_run};
use crate::browser::play::actions::screens::{show_run_on, visit_with};
use crate::browser::play::playback::Playback;
use crate::browser::teach::actions;
use crate::browser::teach::state::{Authoring, Takeover, TeachState};
use crate::route::Page;
use consensus_engine::learning::Challenge;
use consensus_simulation::scenario::Recording;
use consensus_teaching::authoring::Draft;
use consensus_teaching::authoring::challenge::{self, words};
use consensus_teaching::homework::{Assignment, Source, Student};
use std::rc::Rc;

/// Marks the current event as the takeover, or removes the mark if it is already there.
pub(crate) fn mark_takeover(cx: &AppContext) {
    let now = Playback::of(cx).read(|session, _| session.world().events());
    let mark = Takeover { visit: cx.get::<ScreenState>().visit, event: now };
    let takeover = if marked_takeover(cx) == Some(now) { None } else { Some(mark) };
    set_authoring(cx, Some(Authoring { takeover, ..cx.get::<TeachState>().authoring.unwrap_or_default() }));
}

/// Returns the number of events after which students take over, if that is marked in the current run.
fn marked_takeover(cx: &AppContext) -> Option<u32> {
    Playback::of(cx)
        .read(|session, _| cx.get::<TeachState>().authoring?.takeover_in(cx.get::<ScreenState>().visit, session))
}

/// Puts the current run into the draft `key`, or into a new challenge if there is no such draft, and opens the
/// editor.
pub(crate) fn make_challenge(cx: &AppContext, key: Option<Key>) {
    Playback::of(cx).pause();
    let run = Playback::of(cx)
        .read(|session, _| Recording { cursor: Some(session.head().events().into()), ..session.recording() });
    let copy = run.clone();
    let takeover = marked_takeover(cx);
    if let Some(planning) = plan_run(cx, move |_| challenge::from_run(&copy, takeover, 0)) {
        return defer(cx, planning, move |cx| make_challenge(cx, key));
    }
    let existing = key.and_then(|key| Some((key, drafts::read(key)?)));
    let Some((key, mut draft)) = existing else {
        let new_draft = challenge::from_run(&run, marked_takeover(cx), actions::drafts::random_id_suffix());
        return report_error(cx, new_draft.map(|draft| open_draft(cx, draft)));
    };
    if let Err(error) = challenge::set_run(&mut draft, &run, marked_takeover(cx)) {
        return show_error(cx, error);
    }
    edit_draft(key, None, |stored| *stored = draft);
    set_authoring(cx, Some(Authoring::default()));
    navigate(cx, Page::Draft(key.to_string()));
}

/// Opens the run of a challenge in the playground, at the moment at which students take over.
pub(crate) fn open_draft_run(cx: &AppContext, key: Key, draft: &Draft) -> Result<(), ActionError> {
    let (run, takeover) = challenge::run_of(draft)?;
    let run = Recording { cursor: Some(takeover.into()), left_at_us: None, ..run };
    visit_with(cx, || {
        Playback::of(cx).change(|player| player.open(run))?;
        show_run_on(cx, Screen::Run);
        Ok(())
    })?;
    let mark = Takeover { visit: cx.get::<ScreenState>().visit, event: takeover };
    set_authoring(cx, Some(Authoring { takeover: Some(mark), draft: Some(key) }));
    Ok(())
}

/// Marks each draft whose challenge is in `file` as handed out.
pub(crate) fn mark_handed_out(file: &Source) {
    for (key, draft) in drafts::all() {
        let Some(challenge) = parse_challenge(&draft) else { continue };
        if file.assignments.contains(&Assignment::Challenge(challenge.into())) {
            drafts::hand_out(key, &draft);
        }
    }
}

/// Opens a draft as a student would get it.
pub(crate) fn try_challenge(cx: &AppContext, draft: &Draft) -> Result<(), ActionError> {
    let text = draft.text()?;
    courses::store_file(&text);
    begin_as(cx, Rc::new(Challenge::from_json(&text)?), Student::new(words::TRIAL_ID)?);
    Ok(())
}
