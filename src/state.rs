//! The state of the root component. It is small; the run itself belongs to [`crate::playback`].

use crate::courses::Courses;
use consensus_engine::checker::lookahead::LookaheadReport;
use consensus_engine::learning::Challenge;
use consensus_engine::learning::lesson::Answer;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::Scenario;
use consensus_presentation::clients::history_file::JudgedHistory;
use consensus_presentation::compare::Kind;
use consensus_presentation::deck::{self, Entry, Place};
use consensus_presentation::details::Details;
use consensus_presentation::homework::{Sheet, Source};
use consensus_presentation::learning::course::Course;
use consensus_presentation::marks::Class;
use consensus_presentation::view::View;
use consensus_presentation::workbench;
use std::rc::Rc;
use yew::prelude::*;

/// What lies over the stage.
#[derive(Clone, Debug, PartialEq)]
pub enum Overlay {
    /// The choice of a protocol, of the number of nodes, or of a network model.
    Protocols,
    Nodes,
    Models,
    /// What the scenario is about.
    Story,
    /// The settings of the run.
    Settings,
    /// The groups of a divided network.
    Partition,
    /// The links of a node.
    Links(NodeId),
    /// The branch tree.
    Branches,
    /// The checker.
    Check,
    /// The link to the run, or the reason why there is none; and whether the run was playing.
    Share(Result<String, String>, bool),
    /// The making of a figure, beginning with this one.
    Figure(consensus_presentation::figure::Request),
    /// Everything that is needed rarely.
    More,
    /// The list of keys.
    Keys,
    /// All entries of the glossary.
    Glossary,
}

/// What takes the main part of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The nodes and their lists.
    Stage,
    /// The space–time diagram.
    History,
    /// What the clients see, of the run or of another system.
    Clients,
    /// The list of scenarios.
    Scenarios,
    /// The lessons and challenges.
    Lessons,
    /// What to remember from all lessons.
    Remember,
    /// A practice question: the id of its kind, and its seed.
    Practice(&'static str, u64),
    /// The [`Homework`] of the state.
    Homework,
    /// Several runs with the same faults.
    Compare(Kind),
    /// Every protocol in every network.
    Map,
}

impl Screen {
    /// Returns the name of a screen that has an entry of its own in the browser's history. It is empty for those of the run.
    pub fn name_in_history(self) -> &'static str {
        match self {
            Screen::Scenarios => "scenarios",
            Screen::Lessons => "lessons",
            Screen::Remember => "remember",
            Screen::Map => "map",
            _ => "",
        }
    }

    /// Returns the screen of an entry in the browser's history.
    pub fn in_history(name: &str) -> Screen {
        [Screen::Scenarios, Screen::Lessons, Screen::Remember, Screen::Map]
            .into_iter()
            .find(|it| it.name_in_history() == name)
            .unwrap_or(Screen::Stage)
    }
}

/// What the screen for homework shows.
#[derive(Clone, Debug, PartialEq)]
pub enum Homework {
    /// A personal challenge asks for the student's ID.
    Challenge(Rc<Challenge>),
    /// A student answers a practice set.
    Sheet(Sheet),
    /// A lecturer chooses a file.
    Choice,
    /// A lecturer makes a handout from a file.
    Source(Rc<Source>),
}

/// An action that waits for a node to be clicked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Crash,
    Slow,
    Pause,
    Isolate,
    Write,
    /// Answers the question of a lesson.
    Bet,
}

/// A sentence about the last action.
#[derive(Clone, Debug, PartialEq)]
pub enum Notice {
    /// The result of an action; it disappears after a while.
    Done(String),
    /// The reason why an action was not possible.
    Refused(String),
}

/// The direction in which a clicker goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Back,
}

/// The colour scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// The scheme of the operating system.
    System,
    Light,
    Dark,
}

/// What the look-ahead shows.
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

/// Whether the workbench stands beside the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bench {
    Closed,
    /// It has no run to show: its code waits for consent, or does not load.
    Waiting,
    /// The run is one of a program in JavaScript.
    Running,
}

/// The state of the root component.
#[derive(Clone, PartialEq)]
pub struct State {
    /// What the page shows of the run.
    pub view: Rc<View>,
    /// The scenario of the run.
    pub scenario: Rc<Scenario>,
    pub screen: Screen,
    /// The event that the history explains.
    pub explained: Option<u32>,
    /// The history of another system that is open instead of the run.
    pub opened: Option<Rc<JudgedHistory>>,
    /// What is open beside the stage.
    pub details: Option<Details>,
    /// What lies over the stage.
    pub overlay: Option<Overlay>,
    /// The action that waits for a node to be clicked.
    pub tool: Option<Tool>,
    /// The sentence about the last action.
    pub notice: Option<Notice>,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    /// The colour scheme.
    pub theme: Theme,
    /// Whether everything is large enough for the last row of a lecture room.
    pub lecture: bool,
    /// The slide that is shown, or the reason why its deck could not be loaded.
    pub deck: Option<Result<Place, String>>,
    /// Whether the page reacts to keys.
    pub keys: bool,
    /// The look-ahead; `None` while it is switched off.
    pub lookahead: Option<LookaheadStatus>,
    /// The lesson or the challenge that the visitor is working on.
    pub course: Option<Course>,
    /// All lessons and challenges, once they are loaded, or the reason why they are not.
    pub courses: Option<Result<Rc<Courses>, String>>,
    /// The marks of a class, which a lecturer looks at.
    pub marks: Option<Rc<Class>>,
    /// The homework that was opened last.
    pub homework: Option<Homework>,
    pub bench: Bench,
    /// Whether the editor and the interpreter have arrived.
    pub bench_loaded: bool,
}

/// A change of the root's state.
pub enum Action {
    /// Shows a new view.
    View(Rc<View>),
    /// Shows another run, and a sentence about it.
    Run(Rc<Scenario>, Option<Notice>),
    Screen(Screen),
    /// Opens the history at an event and explains it.
    Explain(u32),
    /// Shows the history of another system.
    Opened(Rc<JudgedHistory>),
    /// Opens something beside the stage, or closes it.
    Details(Option<Details>),
    /// Opens something over the stage, or closes it.
    Overlay(Option<Overlay>),
    /// Selects an action for the next node that is clicked, or none.
    Tool(Option<Tool>),
    /// Shows a sentence, or removes it.
    Notice(Option<Notice>),
    /// Shows the knowledge of one node, or everything.
    Perspective(Option<NodeId>),
    /// Selects the colour scheme.
    Theme(Theme),
    /// Switches the view for a lecture room on or off.
    Lecture(bool),
    /// Shows a slide, or ends the deck. A deck begins in the view for a lecture room.
    Deck(Option<Result<Place, String>>),
    /// Goes to the next or previous slide. Without a deck, it shows the sentence.
    Turn(Direction, &'static str),
    /// Switches the keys on or off.
    Keys(bool),
    /// Shows a result of the look-ahead, or switches it off.
    Lookahead(Option<LookaheadStatus>),
    /// Shows a lesson or a challenge, or ends it.
    Course(Option<Course>),
    /// Shows these lessons and challenges, or why they are not there.
    Courses(Result<Rc<Courses>, String>),
    /// Shows the marks of a class, or the lessons again.
    Marks(Option<Rc<Class>>),
    /// Keeps homework for its screen.
    Homework(Homework),
    /// Opens the workbench without a run.
    OpenBench,
    /// Shows the editor, which has arrived.
    BenchLoaded,
    /// Answers the question of the lesson, or a part of it.
    Answer(Answer),
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            Action::View(view) if view == self.view => return self,
            Action::View(view) => next.view = with_old_parts(&self.view, &view),
            Action::Run(scenario, notice) => {
                (next.perspective, next.overlay, next.details, next.tool) = Default::default();
                (next.screen, next.course, next.opened) = (Screen::Stage, None, None);
                if scenario.protocol.problem == Problem::Broadcast {
                    next.lookahead = None;
                }
                // A frame shows the run alone.
                let benched = workbench::is_script(scenario.protocol) && !crate::dom::embedded();
                next.bench = if benched { Bench::Running } else { Bench::Closed };
                (next.scenario, next.notice) = (scenario, notice);
            }
            Action::OpenBench => {
                (next.overlay, next.details, next.tool, next.notice, next.lookahead) = Default::default();
                (next.screen, next.course, next.opened, next.bench) = (Screen::Stage, None, None, Bench::Waiting);
            }
            Action::BenchLoaded => next.bench_loaded = true,
            Action::Screen(screen) => {
                (next.screen, next.overlay, next.tool, next.explained) = (screen, None, None, None);
                next.marks = None;
                // What lies beside the stage speaks of the nodes.
                if !matches!(screen, Screen::Stage | Screen::History) {
                    next.details = None;
                }
                next.opened = None;
            }
            Action::Opened(history) => {
                (next.screen, next.opened) = (Screen::Clients, Some(history));
                (next.overlay, next.details, next.notice) = (None, None, None);
            }
            Action::Explain(event) => {
                (next.screen, next.explained) = (Screen::History, Some(event));
                (next.overlay, next.tool, next.details) = (None, None, None);
            }
            Action::Details(details) => {
                (next.details, next.overlay) = (details, None);
                // Whoever closes the details may want to see the node that the tool is for.
                if details.is_some() {
                    next.tool = None;
                }
            }
            Action::Overlay(overlay) => (next.overlay, next.tool) = (overlay, None),
            Action::Tool(tool) => next.tool = tool,
            Action::Notice(notice) => next.notice = notice,
            Action::Perspective(node) => (next.perspective, next.details) = (node, None),
            Action::Theme(theme) => next.theme = theme,
            Action::Lecture(lecture) => next.lecture = lecture,
            Action::Deck(deck) => {
                if deck.is_some() != self.deck.is_some() {
                    next.lecture = deck.is_some();
                }
                next.deck = deck;
            }
            Action::Turn(direction, sentence) => {
                let turned = match (&self.deck, direction) {
                    (Some(Ok(place)), Direction::Forward) => place.next().ok_or(deck::words::LAST),
                    (Some(Ok(place)), Direction::Back) => place.previous(Entry::End).ok_or(deck::words::FIRST),
                    _ => Err(sentence),
                };
                match turned {
                    Ok(place) => next.deck = Some(Ok(place)),
                    Err(sentence) => next.notice = Some(Notice::Done(sentence.to_owned())),
                }
            }
            Action::Keys(keys) => next.keys = keys,
            Action::Lookahead(lookahead) => next.lookahead = lookahead,
            Action::Course(course) => next.course = course,
            Action::Courses(courses) => next.courses = Some(courses),
            Action::Marks(marks) => next.marks = marks,
            Action::Homework(homework) => next.homework = Some(homework),
            Action::Answer(answer) => {
                if let Some(Course::Lesson(progress)) = &mut next.course {
                    progress.answer(answer);
                }
            }
        }
        if next == *self { self } else { Rc::new(next) }
    }
}

/// Returns the new view with the parts of the old one that are equal, so that components can compare them by address.
fn with_old_parts(old: &View, new: &View) -> Rc<View> {
    fn part<T: PartialEq>(old: &Rc<T>, new: &Rc<T>) -> Rc<T> {
        if old == new { old.clone() } else { new.clone() }
    }
    Rc::new(View {
        headline: part(&old.headline, &new.headline),
        broken: if old.broken == new.broken { old.broken.clone() } else { new.broken.clone() },
        cluster: part(&old.cluster, &new.cluster),
        logs: part(&old.logs, &new.logs),
        picture: part(&old.picture, &new.picture),
        story: part(&old.story, &new.story),
        clock: part(&old.clock, &new.clock),
        properties: part(&old.properties, &new.properties),
        node: new.node.clone(),
        messages: part(&old.messages, &new.messages),
        log: part(&old.log, &new.log),
        hash: new.hash.clone(),
        held: new.held.clone(),
        held_after: new.held_after,
    })
}
