//! The site's navigation: five top-level sections ([`Section`]) and the screens and tools in each ([`Feature`]).
//!
//! The header, the tabs and the site search are built from these lists.

use crate::courses;
use crate::route::{Destination, Dialog, Filter, Layout, Page, Pane, Route};
use crate::state::{Screen, State};
use consensus_position::internal::Kind::{Broadcast, Paxos};
use consensus_presentation::compare::Kind;
use consensus_presentation::details::Details;
use consensus_presentation::internal::{message_log, position};
use consensus_presentation::outline;

/// User-visible text for the navigation, the Teach section and the Share dialog. Pairs are `(title, description)`.
pub mod words {
    pub const SEARCH: &str = "Search";
    pub const SEARCH_KEY: &str = "Search (press /)";
    pub const MANUAL: &str = "Manual";
    pub const NO_COMPARISON: &str =
        "Only runs of a built-in replicated log with random delivery can be compared. Choose Raft, for instance.";
    pub const NOT_OPENED: &str = "This address cannot be opened.";
    pub const TO_PLAYGROUND: &str = "Open the playground";

    pub const OPEN: &str = "Open a file";
    pub const TEACH: &str = "Teach with a ready plan";
    pub const TEACH_NOTE: &str =
        "Each plan has timed slides, questions for the room, a handout to print, and homework.";
    pub const UNDER_SHARE: &str =
        "To save a run as a figure, or to embed it in your own notes, choose Share above the run.";
    pub const PRESENT: &str = "Present the slides";
    pub const HAND_OUT_HOMEWORK: &str = "Hand out the homework";
    pub const FURTHER_TASKS: &str = "Further tasks, which students find under Learn and Build";
    pub const TIMETABLE: &str = "Timetable";
    pub const MATERIAL: &str = "Your material";
    pub const MATERIAL_NOTE: &str =
        "Make your own homework, lessons, slides and courses. There are no accounts, and nothing is uploaded.";
    pub const MAKE: &str = "Make homework, a lesson or slides from a run";
    pub const START_FROM: &str = "Or start from a copy";
    pub const SHIPPED_COURSE: &str = "The shipped course";
    pub const THIS_COURSE: &str = "This course";
    pub const MARKING: &str = "Mark a class";
    pub const MARKING_NOTE: &str =
        "Open a table with your students’ names and links, such as the export of your learning platform.";

    pub const EDIT_STATE: &str = "Edit this state";

    pub const ALL_CHALLENGES: &str = "All challenges";
    pub const ALL_PRACTICE: &str = "All practice";
    pub const SHARE_PAGE: (&str, &str) = ("Share this page", "The link opens the same page.");
    pub const SHARE_STEP: (&str, &str) = ("Share this step", "The link opens this step of the lesson.");
    pub const FROM_THE_BEGINNING: &str = "For your students: the challenge from its beginning.";
    pub const RUN_ALONE: &str = "This run at this moment, without the lesson:";
    pub const FRAME: &str = "For course notes and slides, as a plain HTML frame:";
    pub const FRAME_FROM_DISK: &str =
        "For course notes and slides. Put this playground’s file next to your page, and paste this HTML:";

    pub const CHALLENGES_NOTE: &str = "You are the network: reach a goal with the faults that the challenge allows.";

    pub fn homework(questions: usize) -> String {
        format!(
            "{questions} exam questions, different for each student. Students hand in one link, which you mark under Marking."
        )
    }

    pub fn minutes(minutes: u64) -> String {
        format!("{minutes} minutes")
    }

    /// Says that a lecturer's file has been opened for marking.
    pub fn open_for_marking(title: &str) -> String {
        format!("“{title}” is open. Now open the table with your students’ links.")
    }

    /// Returns the title of the run that illustrates a glossary term.
    pub fn example(term: &str) -> String {
        format!("{term}, in a run")
    }
}

/// A top-level section of the site, with a link in the header.
#[derive(Clone, Copy, PartialEq)]
pub enum Section {
    Play,
    Learn,
    Explore,
    Build,
    Teach,
}

/// A screen, panel or dialog that the site search can find.
pub struct Feature {
    pub section: Section,
    /// Whether the feature also has a tab in its section.
    pub is_tab: bool,
    pub title: &'static str,
    pub description: &'static str,
    /// Additional search terms, separated by spaces.
    pub keywords: &'static str,
    pub route: Route,
}

impl Section {
    pub const ALL: [Section; 5] = [Section::Play, Section::Learn, Section::Explore, Section::Build, Section::Teach];

    pub fn title(self) -> &'static str {
        match self {
            Section::Play => "Play",
            Section::Learn => "Learn",
            Section::Explore => "Explore",
            Section::Build => "Build",
            Section::Teach => "Teach",
        }
    }

    /// Returns the route of the section's first screen.
    pub fn route(self) -> Route {
        match self {
            Section::Play => Route::default(),
            Section::Learn => Page::Lessons.into(),
            Section::Explore => Page::Scenarios(Filter::default()).into(),
            Section::Build => Page::Exercises.into(),
            Section::Teach => Page::Teach.into(),
        }
    }

    /// Returns the section of the current screen, or `None` for the search page.
    pub fn of(state: &State) -> Option<Section> {
        match state.screen.destination() {
            Destination::Page(_) => feature_of(state).map(|feature| feature.section),
            Destination::Lesson(..) | Destination::Challenge(_) | Destination::Practice(..) | Destination::Set(_) => {
                Some(Section::Learn)
            }
            Destination::Workbench(_) => Some(Section::Build),
            Destination::Deck(..) => Some(Section::Teach),
            _ if state.layout.pane.compares() => Some(Section::Explore),
            _ => Some(Section::Play),
        }
    }
}

/// Returns whether the navigation shows a link to `route`. A lecturer's course hides the sections and tabs for which it
/// has no content.
pub fn is_offered(state: &State, route: &Route) -> bool {
    let is_lecturers_course = courses::is_custom();
    if !is_lecturers_course {
        return true;
    }
    let (Some(Ok(course)), Destination::Page(page)) = (&state.course, &route.destination) else {
        return *route == Route::default();
    };
    match page {
        Page::Teach => false,
        Page::Exercises => !course.exercises.is_empty(),
        Page::Practice | Page::Test => !course.practice.is_empty(),
        Page::Challenges(_) => !course.challenges.is_empty(),
        Page::Remember => !course.lessons.is_empty(),
        _ => true,
    }
}

/// Returns the feature that the current screen belongs to. A subpage belongs to the feature of its parent page.
pub fn feature_of(state: &State) -> Option<Feature> {
    match (&state.screen, state.screen.destination()) {
        (Screen::Run, _) if state.layout.pane.compares() => {
            features().into_iter().find(|feature| matches!(feature.route.layout.pane, Pane::Compare(_)))
        }
        (_, Destination::Page(page)) => {
            let shown = Route::from(match page {
                Page::Print(plan) if plan.is_empty() => Page::Lessons,
                Page::Plan(_) | Page::Print(_) => Page::Teach,
                Page::Draft(_) => Page::Material,
                page => page,
            });
            features().into_iter().find(|feature| shown.shares_history_entry(&feature.route))
        }
        _ => None,
    }
}

impl Feature {
    /// Creates a feature that has a tab.
    fn tab(
        section: Section,
        title: &'static str,
        route: Route,
        description: &'static str,
        keywords: &'static str,
    ) -> Feature {
        Feature { section, is_tab: true, title, description, keywords, route }
    }

    /// Creates a feature that the search lists, but that has no tab.
    fn searchable(
        section: Section,
        title: &'static str,
        route: Route,
        description: &'static str,
        keywords: &'static str,
    ) -> Feature {
        Feature { section, is_tab: false, title, description, keywords, route }
    }
}

/// Returns all features, grouped by section.
pub fn features() -> Vec<Feature> {
    use Section::{Build, Explore, Learn, Play, Teach};
    let with_layout = |layout| Route { layout, ..Route::default() };
    let pane = |pane| with_layout(Layout { pane, ..Layout::default() });
    let side_panel = |details| with_layout(Layout { details: Some(details), ..Layout::default() });
    let dialog = |dialog| with_layout(Layout { dialog: Some(dialog), ..Layout::default() });
    // The example texts below are evaluated in `const` blocks, so that the home page does not call into a WebAssembly
    // chunk that is loaded later.
    let example = |text: &str| Route::from(Page::position(text.to_owned()));
    vec![
        Feature::searchable(
            Play,
            "Algorithm",
            side_panel(Details::Algorithm(None)),
            "The pseudocode beside the run, with the line that is executed.",
            "code",
        ),
        Feature::searchable(
            Play,
            "Diagram",
            pane(Pane::Diagram),
            "The run as a space–time diagram, with Lamport clocks and vector clocks.",
            "history sequence chart logical time happened before concurrent causal past future",
        ),
        Feature::searchable(
            Play,
            "Guarantees",
            side_panel(Details::Properties),
            "What the protocol guarantees, and whether that holds in this run.",
            "properties",
        ),
        Feature::searchable(
            Play,
            "Events",
            side_panel(Details::Events),
            "All events of the run, with a search.",
            "trace",
        ),
        Feature::searchable(
            Play,
            "What the clients see",
            pane(Pane::Clients),
            "The operations of the clients, and whether they are linearizable.",
            "reads writes",
        ),
        Feature::searchable(
            Play,
            "Network models",
            dialog(Dialog::Networks),
            "Choose a synchronous, partially synchronous or asynchronous network.",
            "",
        ),
        Feature::searchable(
            Play,
            "Make the leader lie (Byzantine fault)",
            dialog(Dialog::More),
            "In a log with a leader, make the leader tell different nodes different things. The button is under More.",
            "byzantine equivocate equivocation liar lie two-faced",
        ),
        Feature::searchable(
            Play,
            words::EDIT_STATE,
            dialog(Dialog::More),
            "Open the logs of Raft or the acceptors of Paxos at this moment of a run, and change them. The button is under More.",
            "position current what if",
        ),
        Feature::searchable(
            Play,
            "Partition the network",
            dialog(Dialog::Partition),
            "Divide the nodes into groups that cannot reach each other.",
            "cut",
        ),
        Feature::searchable(
            Play,
            "Settings",
            dialog(Dialog::Settings),
            "Delays, losses, clients, and the settings of the protocol.",
            "options configuration",
        ),
        Feature::searchable(
            Play,
            "Colours",
            dialog(Dialog::More),
            "Choose the light or the dark colour scheme, under More.",
            "theme mode colors language licences",
        ),
        Feature::searchable(
            Play,
            "Keys",
            dialog(Dialog::Keys),
            "The keys of the page and of a clicker.",
            "keyboard shortcuts",
        ),
        Feature::searchable(Play, "Share", dialog(Dialog::Share), "The link to a run at one moment.", "url address"),
        if courses::is_custom() {
            Feature::tab(
                Learn,
                outline::words::COURSE,
                Page::Lessons.into(),
                outline::words::FRONT_PAGE,
                "lessons continue",
            )
        } else {
            Feature::tab(
                Learn,
                "Lessons",
                Page::Lessons.into(),
                "A core path of about 30 minutes, and lessons that go deeper.",
                "tutorial continue",
            )
        },
        Feature::tab(
            Learn,
            "Practice",
            Page::Practice.into(),
            "Exam questions about real runs, by topic.",
            "drill quiz exam",
        ),
        Feature::tab(
            Learn,
            "Test me",
            Page::Test.into(),
            "Ten mixed questions that find your weak topics.",
            "exam quiz score",
        ),
        Feature::tab(
            Learn,
            "Challenges",
            Page::Challenges(Filter::default()).into(),
            words::CHALLENGES_NOTE,
            "puzzles",
        ),
        Feature::tab(
            Learn,
            "Glossary",
            Page::Glossary(String::new()).into(),
            "The terms of the field, with runs and lessons that show them.",
            "definitions",
        ),
        Feature::tab(
            Learn,
            "Summary",
            Page::Remember.into(),
            "The core path on one page, or all lessons in full.",
            "cheat sheet revision print",
        ),
        Feature::tab(
            Explore,
            "Scenarios",
            Page::Scenarios(Filter::default()).into(),
            "Runs that open shortly before the moment that matters.",
            "examples outages bugs",
        ),
        Feature::tab(
            Explore,
            position::words::TAB,
            Page::POSITION.into(),
            position::words::ABOUT,
            "exam question my own logs can these logs occur possible impossible state board editor quiz slide elected safe committed lost",
        ),
        Feature::searchable(
            Explore,
            const { position::words::kind(Paxos) },
            example(const { position::examples::example(Paxos) }),
            position::words::ABOUT_ACCEPTORS,
            "position my own ballots",
        ),
        Feature::searchable(
            Explore,
            const { position::words::kind(Broadcast) },
            example(const { position::examples::example(Broadcast) }),
            position::words::ABOUT_DIAGRAM,
            "position my own vector clocks hold back",
        ),
        Feature::tab(
            Explore,
            "Map",
            Page::MAP.into(),
            "Every protocol in every network, side by side.",
            "overview table",
        ),
        Feature::tab(
            Explore,
            "Compare",
            pane(Pane::Compare(Kind::Protocols)),
            "The same faults under other protocols or networks.",
            "comparison",
        ),
        Feature::searchable(
            Explore,
            "Cost of a command",
            pane(Pane::Costs),
            "Message delays, messages and disk writes in each protocol.",
            "costs cheapest cheap expensive fastest latency complexity",
        ),
        Feature::tab(
            Explore,
            "Check",
            dialog(Dialog::Check),
            "Search all runs of a small cluster for a violated guarantee.",
            "model checker checking verify",
        ),
        Feature::tab(
            Explore,
            "Histories",
            Page::Histories.into(),
            "Check the history of a real system for linearizability.",
            "Jepsen",
        ),
        Feature::tab(
            Explore,
            "Logs",
            Page::Logs.into(),
            message_log::words::ABOUT,
            "debug lab audit my own Raft bug Go Java test fails",
        ),
        Feature::searchable(
            Build,
            "Exercises",
            Page::Exercises.into(),
            "Write a protocol in JavaScript, and get the run that breaks it.",
            "programming labs",
        ),
        Feature::searchable(
            Build,
            "Workbench",
            Destination::Workbench(String::new()).into(),
            "The editor for a protocol of your own.",
            "write JavaScript code",
        ),
        Feature::tab(
            Teach,
            "Plans",
            Page::Teach.into(),
            "Ready lecture plans and a lab, with slides, a handout and homework.",
            "teach teacher lecturer offline single file download",
        ),
        Feature::tab(
            Teach,
            words::MATERIAL,
            Page::Material.into(),
            "Make your own homework, lessons, slides and courses.",
            "my course collection drafts copy edit open HTML zip",
        ),
        Feature::tab(
            Teach,
            "Marking",
            Page::Marking.into(),
            "Mark a class from a table of names and links.",
            "grade grading marks",
        ),
        Feature::searchable(
            Teach,
            "Lab plan",
            Page::Plan("lab".to_owned()).into(),
            "A ready lab, with slides, a handout and programming exercises.",
            "practical tutorial session",
        ),
        Feature::searchable(
            Teach,
            "Homework",
            Page::Material.into(),
            "Make a challenge or a practice set, and hand it out.",
            "set assignment SCORM Moodle own editor",
        ),
        Feature::searchable(
            Teach,
            "Slides",
            Destination::Deck("decks/consensus.json".to_owned(), 0).into(),
            "A deck of runs for a projector and a clicker.",
            "presentation",
        ),
        Feature::searchable(
            Teach,
            "Figures",
            dialog(Dialog::Figure),
            "Save a run as SVG, PNG or Mermaid, or every beat as a slide.",
            "export print image diagram storyboard Beamer PowerPoint",
        ),
        Feature::searchable(
            Teach,
            "Embedding",
            dialog(Dialog::Share),
            "Put a live run into course notes or slides with two lines of HTML.",
            "embed iframe element",
        ),
    ]
}
