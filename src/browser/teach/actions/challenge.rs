//! Actions with which a lecturer creates a challenge from a run, tries it and hands it out.
//!
//! A *challenge* asks students to steer a run to a goal, starting at the *takeover* event. A *draft* is the lecturer's
//! editable copy, stored in the browser.

use crate::browser::library::courses;
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Authoring, Screen, Takeover};
use crate::browser::play::actions::run::Actions;
use crate::browser::teach::actions;
use crate::route::Page;
use consensus_engine::learning::Challenge;
use consensus_engine::scenario::Recording;
use consensus_presentation::authoring::challenge::{self, words};
use consensus_presentation::authoring::{Draft, Kind};
use consensus_presentation::homework::{Assignment, Source, Student};
use std::rc::Rc;

/// Returns the challenges among the drafts. For a draft that was handed out, returns the version that students got.
pub fn drafted_challenges() -> impl Iterator<Item = Rc<Challenge>> {
    let drafts = drafts::all().into_iter().filter(|(_, draft)| draft.kind == Kind::Challenge);
    drafts.filter_map(|(key, draft)| {
        let version = drafts::handed_out(key).unwrap_or(draft);
        parse_challenge(&version).map(Rc::new)
    })
}

fn parse_challenge(draft: &Draft) -> Option<Challenge> {
    Challenge::try_from_json(&draft.file.to_string()).ok()
}

impl Actions {
    /// Marks the current event as the takeover, or removes the mark if it is already there.
    pub fn mark_takeover(&self) {
        let now = self.playback.read(|session, _| session.world().events());
        let mark = Takeover { visit: self.state().visit, event: now };
        let takeover = if self.takeover() == Some(now) { None } else { Some(mark) };
        self.set_authoring(Some(Authoring { takeover, ..self.state().authoring.unwrap_or_default() }));
    }

    /// Returns the number of events after which students take over, if that is marked in the current run.
    pub fn takeover(&self) -> Option<u32> {
        let Takeover { visit, event } = self.state().authoring?.takeover?;
        if visit != self.state().visit {
            // The mark was set in an earlier run.
            return None;
        }
        let event_count = self.playback.read(|session, _| session.head().events());
        (event <= event_count).then_some(event)
    }

    /// Puts the current run into the draft `key`, or into a new challenge if there is no such draft, and opens the
    /// editor.
    pub fn make_challenge(&self, key: Option<Key>) {
        self.playback.pause();
        let run = self
            .playback
            .read(|session, _| Recording { cursor: Some(session.head().events().into()), ..session.recording() });
        let copy = run.clone();
        let takeover = self.takeover();
        if let Some(planning) = self.plan(move |_| challenge::try_from_run(&copy, takeover, 0)) {
            return self.defer(planning, move |actions| actions.make_challenge(key));
        }
        let existing = key.and_then(|key| Some((key, drafts::read(key)?)));
        let Some((key, mut draft)) = existing else {
            let new_draft = challenge::try_from_run(&run, self.takeover(), actions::drafts::random_id_suffix());
            return self.report_error(new_draft.map(|draft| self.open_draft(draft)));
        };
        if let Err(error) = challenge::try_set_run(&mut draft, &run, self.takeover()) {
            return self.show_error(error);
        }
        self.edit_draft(key, None, |stored| *stored = draft);
        self.set_authoring(Some(Authoring::default()));
        self.navigate(Page::Draft(key.to_string()));
    }

    /// Opens the run of a challenge in the playground, at the moment at which students take over.
    pub fn open_draft_run(&self, key: Key, draft: &Draft) -> Result<(), ActionError> {
        let (run, takeover) = challenge::try_run_of(draft)?;
        let run = Recording { cursor: Some(takeover.into()), left_at_us: None, ..run };
        self.visit(|| {
            self.playback.change(|player| player.try_open(run))?;
            self.show_run_on(Screen::Run);
            Ok(())
        })?;
        let mark = Takeover { visit: self.state().visit, event: takeover };
        self.set_authoring(Some(Authoring { takeover: Some(mark), draft: Some(key) }));
        Ok(())
    }

    /// Marks each draft whose challenge is in `file` as handed out.
    pub fn mark_handed_out(&self, file: &Source) {
        for (key, draft) in drafts::all() {
            let Some(challenge) = parse_challenge(&draft) else { continue };
            if file.assignments.contains(&Assignment::Challenge(challenge.into())) {
                drafts::hand_out(key, &draft);
            }
        }
    }

    /// Opens a draft as a student would get it.
    pub fn try_challenge(&self, draft: &Draft) -> Result<(), ActionError> {
        let text = draft.try_text()?;
        courses::store_file(&text);
        self.begin_as(Rc::new(Challenge::try_from_json(&text)?), Student::try_new(words::TRIAL_ID)?);
        Ok(())
    }
}
