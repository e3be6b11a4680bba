//! The application state, held by the root component: the current screen, open dialogs and user preferences.
//!
//! The simulation run itself belongs to [`crate::browser::play::playback`]. The *stage* is the picture of the nodes, the *playground*
//! is the main screen with a freely controlled run, and the *workbench* is the editor for user-written protocols.

pub use consensus_presentation::learning::course::{Activity, LessonProgress};

use crate::browser::library::courses::{self, Course, LoadError};
use crate::browser::library::drafts::Key;
use crate::browser::play::planning::PlanningJob;
use crate::browser::workbench::model::Workbench;
use crate::route::{Destination, Layout, Page, Route};
use consensus_engine::checker::lookahead::LookaheadReport;
use consensus_engine::learning::{Challenge, Lesson};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Recording, Scenario};
use consensus_presentation::clients::history_file::JudgedHistory;
use consensus_presentation::deck::internal::Place;
use consensus_presentation::homework::{Sheet, Source};
use consensus_presentation::learning::course::Attempt;
use consensus_presentation::learning::right_answer::RightAnswer;
use consensus_presentation::marks::Class;
use consensus_presentation::practice::Kind;
use consensus_presentation::view::View;
use serde_json::Value;
use std::rc::Rc;

/// A dialog or menu that is open above the stage.
#[derive(Clone, Debug, PartialEq)]
pub enum Overlay {
    /// The protocol picker.
    Protocols,
    /// The cluster size picker.
    Nodes,
    /// The network model picker.
    Models,
    /// The description of the scenario.
    Story,
    /// The settings of the run.
    Settings,
    /// The editor for a network partition.
    Partition,
    /// The choice of which nodes hear each twin of a Byzantine node.
    Twins,
    /// The network links of one node.
    Links(NodeId),
    /// The tree of the run's alternative histories.
    Branches,
    /// The model checker.
    Check,
    /// The Share dialog. The flag says whether the run was playing when it opened.
    Share(bool),
    /// The link that a student hands in.
    HandIn,
    /// The figure export dialog, with its initial settings.
    Figure(consensus_presentation::figure::Request),
    /// The menu of rarely used actions.
    More,
    /// The workbench's code templates.
    Templates,
    /// The questions that a lecturer can ask at this moment.
    Ask(Rc<consensus_presentation::authoring::steps::questions::Offer>),
    /// The confirmation that a lesson step or slide was added: the draft's key and the new item's index.
    Added(Key, usize),
    /// The theorem and the runs for one cell of the table of protocols and network models.
    Square(consensus_presentation::map::internal::Square),
    /// The figure export dialog for a *position*: a cluster state that the user has typed in.
    PositionFigure,
    /// The dialog that turns a position into a question for students.
    PositionQuestion,
    /// The list of keyboard shortcuts.
    Keys,
}

/// The current screen: a [`Destination`] together with the data loaded for it.
#[derive(Clone)]
pub enum Screen {
    /// The playground.
    Run,
    /// The lesson or the challenge that the visitor is working on.
    Activity(Activity),
    /// One slide of a deck.
    Slide(Place),
    /// The workbench, with the key of its exercise.
    Workbench(String),
    Practice(Drill),
    /// A personal challenge asks for the student's ID.
    Identify(Rc<Challenge>),
    /// A student answers a practice set.
    Sheet(Sheet),
    Page(Page),
    /// The linearizability result for an imported history, and the text of its file (`None` for the built-in example).
    History(Rc<JudgedHistory>, Option<Rc<str>>),
    /// The marks of a class.
    Marks(Rc<Class>),
    /// A lecturer makes a handout from a file.
    Handout(Rc<Material>),
    /// A route whose content is still loading or, if there is an error message, has failed to load.
    Loading(Route, Option<String>),
}

/// The homework or course from which a lecturer makes a handout for students.
#[derive(PartialEq)]
pub struct Material {
    /// The lecturer's file. A course refers to built-in items by name.
    pub file: Value,
    /// The parsed file, with all references resolved.
    pub source: Source,
    /// `None` unless the handout is made from a draft.
    pub draft: Option<SavedDraft>,
    pub hints_by_default: bool,
}

/// A draft that the lecturer has downloaded as a backup.
#[derive(PartialEq)]
pub struct SavedDraft {
    pub key: Key,
    pub file_name: String,
}

/// The format in which students get a handout.
#[derive(Clone, Copy, PartialEq)]
pub enum HandoutFormat {
    /// One self-contained HTML file.
    Page,
    /// A SCORM package for a learning platform.
    Package,
    /// A zipped folder for a web server.
    Folder,
    Link,
    /// An HTML snippet for a course page.
    Embedding,
    /// A JSON file.
    File,
}

/// A practice question.
#[derive(Clone, PartialEq)]
pub struct Drill {
    pub kind: &'static Kind,
    pub seed: u64,
    /// The lesson and step index from which the question was opened.
    pub lesson: Option<(Rc<Lesson>, usize)>,
}

impl Screen {
    /// Returns the destination to put in the URL. A screen opened from a local file uses the page that opens such
    /// files.
    pub fn destination(&self) -> Destination {
        match self {
            Screen::Run => Destination::Run,
            Screen::Activity(Activity::Lesson(progress)) => {
                Destination::Lesson(progress.lesson.id.clone(), progress.step)
            }
            Screen::Activity(Activity::Challenge(Attempt { challenge, .. })) | Screen::Identify(challenge) => {
                Destination::Challenge(challenge.id.clone())
            }
            Screen::Slide(location) => Destination::Deck(location.deck.source.clone(), location.slide),
            Screen::Workbench(key) => Destination::Workbench(key.clone()),
            Screen::Practice(drill) => Destination::Practice(drill.kind.id.to_owned(), Some(drill.seed.to_string())),
            Screen::Sheet(sheet) => Destination::Set(sheet.set.id.clone()),
            Screen::Page(page) => Destination::Page(page.clone()),
            Screen::History(..) => Destination::Page(Page::Histories),
            Screen::Marks(_) => Destination::Page(Page::Marking),
            Screen::Handout(..) => Destination::Page(Page::Material),
            Screen::Loading(route, _) => route.destination.clone(),
        }
    }
}

/// An action that waits for a node to be clicked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Crash,
    Slow,
    Pause,
    Isolate,
    /// Picks a node as the answer to a lesson's question.
    Bet,
}

/// A message to the user about the last action.
#[derive(Clone, Debug, PartialEq)]
pub enum Notice {
    /// The result of an action; it disappears after a while.
    Done(String),
    /// The reason why an action was not possible.
    Error(String),
    /// An important warning about the run that has just been opened or changed.
    Warning(String),
}

/// The colour scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// The scheme of the operating system.
    System,
    Light,
    Dark,
}

/// The status of the *look-ahead*: a model checker search for the outcomes that are still reachable.
#[derive(Clone, Debug, PartialEq)]
pub enum LookaheadStatus {
    /// The checker has not answered yet.
    Waiting,
    /// The answer so far; the flag says whether it is complete.
    Found(Rc<LookaheadReport>, bool),
    /// The reason why there is no answer.
    Failed(String),
}

impl LookaheadStatus {
    /// Returns the answer so far, and whether it is complete.
    pub fn found(&self) -> Option<(Rc<LookaheadReport>, bool)> {
        match self {
            LookaheadStatus::Found(lookahead, complete) => Some((lookahead.clone(), *complete)),
            LookaheadStatus::Waiting | LookaheadStatus::Failed(_) => None,
        }
    }
}

/// Whether the workbench is open, and whether it shows a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkbenchStatus {
    Closed,
    /// Open without a run, because the code awaits the visitor's consent or fails to load. Holds the link that contains
    /// the code, if any, so that it stays in the URL.
    Waiting(Option<String>),
    /// Open, with a run of the user-written protocol.
    Running,
}

/// The playground's run, saved while the visitor is on another screen.
#[derive(Clone, Default)]
pub struct SuspendedRun {
    /// `None` until the visitor has seen the playground.
    pub recording: Option<Rc<Recording>>,
    /// The link that identifies the run in the browser's history.
    pub link: Option<String>,
    pub playing: bool,
    /// Whether the player has loaded another run since this one was saved.
    pub replaced: bool,
}

/// The content that an embedding page has pinned to the iframe, and to which the visitor can reset it.
#[derive(Clone)]
pub enum PinnedContent {
    /// A run in its initial state.
    Run(Rc<Recording>, Layout),
    Challenge(Rc<Challenge>),
    /// Content that a run never replaces, so nothing needs to be saved for a reset.
    Other,
}

/// The state of the authoring toolbar, with which a lecturer turns a run into teaching material.
#[derive(Clone, Copy, Default)]
pub struct Authoring {
    pub takeover: Option<Takeover>,
    /// The draft of the challenge whose run is being recorded again.
    pub draft: Option<Key>,
}

/// The point in a run at which students take control.
#[derive(Clone, Copy)]
pub struct Takeover {
    /// The [`State::visit`] in which the lecturer marked the point.
    pub visit: u32,
    /// The number of events before the point.
    pub event: u32,
}

/// An action that waits until the FLP scheduler has planned its events.
#[derive(Clone)]
pub struct DeferredAction {
    pub job: PlanningJob,
    pub resume: yew::Callback<()>,
}

/// The state of the root component.
#[derive(Clone)]
pub struct State {
    /// The latest snapshot of the run, from which components render.
    pub view: Rc<View>,
    pub scenario: Rc<Scenario>,
    pub screen: Screen,
    /// Incremented whenever a screen opens, so that asynchronous results for an earlier screen can be discarded.
    pub visit: u32,
    pub layout: Layout,
    pub suspended: SuspendedRun,
    /// The pinned content. `None` unless the page is embedded in an iframe.
    pub item: Option<PinnedContent>,
    pub overlay: Option<Overlay>,
    pub deferred: Option<DeferredAction>,
    pub tool: Option<Tool>,
    pub notice: Option<Notice>,
    pub theme: Theme,
    /// Whether lecture mode is on, which enlarges everything for a projector.
    pub lecture_mode: bool,
    /// Whether keyboard shortcuts are enabled.
    pub shortcuts_enabled: bool,
    /// The look-ahead; `None` while it is switched off.
    pub lookahead: Option<LookaheadStatus>,
    /// The course's lessons and challenges, or the error from loading them. `None` until loading ends.
    pub course: Option<Result<Rc<Course>, LoadError>>,
    /// The correct answer to the lesson's question, shown after a wrong answer.
    pub right_answer: Option<RightAnswer>,
    /// The verdict on the answer to a practice question, for screen readers.
    pub practice_verdict: Option<String>,
    /// The link of the learner's own attempt, while the page shows the author's solution.
    pub own_attempt: Option<String>,
    /// The challenge or lesson step whose hints were last requested, and how many are revealed.
    pub hints: Option<(Destination, usize)>,
    /// `None` while the authoring toolbar is closed.
    pub authoring: Option<Authoring>,
    /// Whether the workbench is on screen. Its content is in `workbench`, which is kept while it is closed.
    pub bench: WorkbenchStatus,
    /// `None` until the workbench's editor and interpreter have loaded.
    pub workbench: Option<Rc<Workbench>>,
}

impl State {
    /// Returns the title of the lecturer's course that the page shows, once it is loaded.
    pub fn course_title(&self) -> Option<&str> {
        let course = self.course.as_ref()?.as_ref().ok()?;
        courses::is_custom().then_some(course.title.as_str())
    }

    /// Returns the route of the single task in a lecturer's course, or `None` if the course has several.
    pub fn only_item_route(&self) -> Option<Route> {
        let course = self.course.as_ref()?.as_ref().ok()?;
        if courses::is_custom() { course.only_item_route() } else { None }
    }

    /// Returns the lesson or the challenge that the visitor is working on.
    pub fn activity(&self) -> Option<&Activity> {
        match &self.screen {
            Screen::Activity(activity) => Some(activity),
            _ => None,
        }
    }

    /// Returns the lesson that the visitor is working on.
    pub fn lesson(&self) -> Option<&LessonProgress> {
        match &self.screen {
            Screen::Activity(Activity::Lesson(progress)) => Some(progress),
            _ => None,
        }
    }

    /// Returns whether the screen has a run.
    pub fn has_run(&self) -> bool {
        match &self.screen {
            // A plain slide has only static content.
            Screen::Slide(location) if location.plain().is_some() => false,
            Screen::Run | Screen::Slide(_) | Screen::Workbench(_) => !matches!(self.bench, WorkbenchStatus::Waiting(_)),
            // A lesson's closing summary replaces the run.
            Screen::Activity(activity) => !activity.shows_summary(),
            _ => false,
        }
    }

    /// Switches to `screen`, and resets the state that belonged to the previous screen.
    pub fn open(&mut self, screen: Screen) {
        self.layout = Layout::default();
        self.overlay = None;
        self.deferred = None;
        self.tool = None;
        self.notice = None;
        self.right_answer = None;
        self.practice_verdict = None;
        // Entering a slide deck turns lecture mode on, and leaving it turns lecture mode off.
        let is_deck = |screen: &Screen| matches!(screen.destination(), Destination::Deck(..));
        if is_deck(&screen) != is_deck(&self.screen) {
            self.lecture_mode = is_deck(&screen);
        }
        self.screen = screen;
        self.bench = WorkbenchStatus::Closed;
        self.visit += 1;
    }

    /// Stores a new view of the run. Returns whether it differs from the previous view.
    pub fn show(&mut self, view: &View) -> bool {
        if view.clock.playing || view.hash != self.view.hash {
            self.deferred = None;
        }
        let differs = *view != *self.view;
        if differs {
            self.view = share_unchanged_parts(&self.view, view);
        }
        differs
    }
}

/// Copies `new`, reusing the `Rc`s of `old` for unchanged parts, so that components can compare them by pointer.
fn share_unchanged_parts(old: &View, new: &View) -> Rc<View> {
    fn reuse<T: PartialEq>(old: &Rc<T>, new: &Rc<T>) -> Rc<T> {
        if old == new { old.clone() } else { new.clone() }
    }
    Rc::new(View {
        headline: reuse(&old.headline, &new.headline),
        broken: if old.broken == new.broken { old.broken.clone() } else { new.broken.clone() },
        cluster: reuse(&old.cluster, &new.cluster),
        logs: reuse(&old.logs, &new.logs),
        picture: reuse(&old.picture, &new.picture),
        story: reuse(&old.story, &new.story),
        clock: reuse(&old.clock, &new.clock),
        properties: reuse(&old.properties, &new.properties),
        node: new.node.clone(),
        messages: reuse(&old.messages, &new.messages),
        log: reuse(&old.log, &new.log),
        hash: new.hash.clone(),
        held: new.held.clone(),
        held_after: new.held_after,
    })
}
