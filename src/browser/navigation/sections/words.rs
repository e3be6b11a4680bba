//! User-visible text for the navigation, the Teach section and the Share dialog. Pairs are `(title, description)`.

pub(crate) const SEARCH: &str = "Search";
pub(crate) const SEARCH_KEY: &str = "Search (press /)";
pub(crate) const MANUAL: &str = "Manual";
pub(crate) const NOT_OPENED: &str = "This address cannot be opened.";
pub(crate) const TO_PLAYGROUND: &str = "Open the playground";

pub(crate) const OPEN: &str = "Open a file";
pub(crate) const TEACH: &str = "Teach with a ready plan";
pub(crate) const TEACH_NOTE: &str =
    "Each plan has timed slides, questions for the room, a handout to print, and homework.";
pub(crate) const UNDER_SHARE: &str =
    "To save a run as a figure, or to embed it in your own notes, choose Share above the run.";
pub(crate) const PRESENT: &str = "Present the slides";
pub(crate) const HAND_OUT_HOMEWORK: &str = "Hand out the homework";
pub(crate) const FURTHER_TASKS: &str = "Further tasks, which students find under Learn and Build";
pub(crate) const TIMETABLE: &str = "Timetable";
pub(crate) const MATERIAL: &str = "Your material";
pub(crate) const MATERIAL_NOTE: &str =
    "Make your own homework, lessons, slides and courses. There are no accounts, and nothing is uploaded.";
pub(crate) const MAKE: &str = "Make homework, a lesson or slides from a run";
pub(crate) const START_FROM: &str = "Or start from a copy";
pub(crate) const SHIPPED_COURSE: &str = "The shipped course";
pub(crate) const THIS_COURSE: &str = "This course";
pub(crate) const MARKING: &str = "Mark a class";
pub(crate) const MARKING_NOTE: &str =
    "Open a table with your students’ names and links, such as the export of your learning platform.";

pub(crate) const EDIT_STATE: &str = "Edit this state";

pub(crate) const ALL_CHALLENGES: &str = "All challenges";
pub(crate) const ALL_PRACTICE: &str = "All practice";
pub(crate) const SHARE_PAGE: (&str, &str) = ("Share this page", "The link opens the same page.");
pub(crate) const SHARE_STEP: (&str, &str) = ("Share this step", "The link opens this step of the lesson.");
pub(crate) const FROM_THE_BEGINNING: &str = "For your students: the challenge from its beginning.";
pub(crate) const RUN_ALONE: &str = "This run at this moment, without the lesson:";
pub(crate) const TOO_LONG_TO_SHARE: &str =
    "This run is too long to send as a link. Send it as a file, which opens under Explore → Scenarios.";
pub(crate) const SAVE_RUN: &str = "Save the run as a file";
pub(crate) const FRAME: &str = "For course notes and slides, as a plain HTML frame:";
pub(crate) const FRAME_FROM_DISK: &str =
    "For course notes and slides. Put this playground’s file next to your page, and paste this HTML:";

pub(crate) const CHALLENGES_NOTE: &str = "You are the network: reach a goal with the faults that the challenge allows.";

pub(crate) fn homework(questions: usize) -> String {
    format!(
        "{questions} exam questions, different for each student. Students hand in one link, which you mark under Marking."
    )
}

pub(crate) fn minutes(minutes: u64) -> String {
    format!("{minutes} minutes")
}

/// Says that a lecturer's file has been opened for marking.
pub(crate) fn open_for_marking(title: &str) -> String {
    format!("“{title}” is open. Now open the table with your students’ links.")
}

/// Returns the title of the run that illustrates a glossary term.
pub(crate) fn example(term: &str) -> String {
    format!("{term}, in a run")
}
