//! What a lecturer does to make a challenge, to try it and to hand it out.

use super::Actions;
use crate::courses;
use crate::drafts::{self, Key};
use crate::route::Page;
use crate::state::{Making, Screen};
use consensus_engine::learning::Challenge;
use consensus_engine::scenario::Recording;
use consensus_presentation::authoring::challenge::{self, words};
use consensus_presentation::authoring::{Draft, Kind};
use consensus_presentation::homework::{Assignment, Source, Student};
use std::rc::Rc;

/// Returns the challenges among the drafts. One that was handed out comes as its students have it.
pub(super) fn drafted() -> impl Iterator<Item = Rc<Challenge>> {
    let drafts = drafts::all().into_iter().filter(|(_, draft)| draft.kind == Kind::Challenge);
    drafts.filter_map(|(key, draft)| read(&drafts::handed_out(key).unwrap_or(draft)).map(Rc::new))
}

fn read(draft: &Draft) -> Option<Challenge> {
    Challenge::from_json(&draft.file.to_string()).ok()
}

impl Actions {
    /// Marks the present moment as the one at which students take over, or removes the mark.
    pub fn mark_takeover(&self) {
        let now = self.playback.read(|session, _| session.world().events());
        let takeover = self.takeover().is_none_or(|marked| marked != now).then_some((self.state().visit, now));
        self.set_making(Some(Making { takeover, ..self.state().making.unwrap_or_default() }));
    }

    /// Returns the number of events after which students take over, if that is marked in the present run.
    pub fn takeover(&self) -> Option<u32> {
        let (visit, event) = self.state().making?.takeover?;
        (visit == self.state().visit && event <= self.playback.read(|session, _| session.head().events()))
            .then_some(event)
    }

    /// Makes a challenge from the present run, or gives the run to the challenge `key`.
    pub fn make_challenge(&self, key: Option<Key>) {
        self.playback.pause();
        let run = self
            .playback
            .read(|session, _| Recording { cursor: Some(session.head().events().into()), ..session.recording() });
        let Some((key, mut draft)) = key.and_then(|key| Some((key, drafts::read(key)?))) else {
            return self.report(
                challenge::from_run(&run, self.takeover(), super::drafts::tag()).map(|draft| self.open_draft(draft)),
            );
        };
        self.report(challenge::set_run(&mut draft, &run, self.takeover()).map(|()| {
            self.edit_draft(key, None, |own| *own = draft);
            self.set_making(Some(Making::default()));
            self.go(Page::Draft(key.to_string()));
        }));
    }

    /// Opens the run of a challenge in the playground, at the moment at which students take over.
    pub fn play_again(&self, key: Key, draft: &Draft) -> Result<(), String> {
        let (run, takeover) = challenge::run_of(draft)?;
        let run = Recording { cursor: Some(takeover.into()), left_at_us: None, ..run };
        self.visit(|| self.playback.change(|player| player.open(run)).map(|()| self.show_run_on(Screen::Run)))?;
        self.set_making(Some(Making { takeover: Some((self.state().visit, takeover)), draft: Some(key) }));
        Ok(())
    }

    /// Notes that students now get the drafts that a file holds.
    pub fn note_handouts(&self, file: &Source) {
        let is_given = |own: Challenge| file.assignments.contains(&Assignment::Challenge(own.into()));
        for (key, draft) in drafts::all().into_iter().filter(|(_, draft)| read(draft).is_some_and(is_given)) {
            drafts::hand_out(key, &draft);
        }
    }

    /// Opens a draft as a student would get it.
    pub fn try_challenge(&self, draft: &Draft) -> Result<(), String> {
        let text = draft.text()?;
        courses::keep_file(&text);
        self.begin_as(Rc::new(Challenge::from_json(&text)?), Student::new(words::TRIAL_ID)?);
        Ok(())
    }
}
