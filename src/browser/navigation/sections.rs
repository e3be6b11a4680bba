//! The site's navigation: five top-level sections ([`Section`]) and the screens and tools in each ([`Feature`]).
//!
//! The header, the tabs and the site search are built from these lists.

mod catalogue;
pub(crate) mod words;

pub(crate) use catalogue::features;

use super::state::{Screen, ScreenState};
use crate::browser::library::courses;
use crate::browser::library::state::CourseState;
use crate::route::{Destination, Filter, Page, Pane, Route};

/// A top-level section of the site, with a link in the header.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Section {
    Play,
    Learn,
    Explore,
    Build,
    Teach,
}

/// A screen, panel or dialog that the site search can find.
pub(crate) struct Feature {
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
    pub(crate) const ALL: [Section; 5] =
        [Section::Play, Section::Learn, Section::Explore, Section::Build, Section::Teach];

    pub(crate) fn title(self) -> &'static str {
        match self {
            Section::Play => "Play",
            Section::Learn => "Learn",
            Section::Explore => "Explore",
            Section::Build => "Build",
            Section::Teach => "Teach",
        }
    }

    /// Returns the route of the section's first screen.
    pub(crate) fn route(self) -> Route {
        match self {
            Section::Play => Route::default(),
            Section::Learn => Page::Lessons.into(),
            Section::Explore => Page::Scenarios(Filter::default()).into(),
            Section::Build => Page::Exercises.into(),
            Section::Teach => Page::Teach.into(),
        }
    }

    /// Returns the section of the current screen, or `None` for the search page.
    pub(crate) fn of(state: &ScreenState) -> Option<Section> {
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
pub(crate) fn is_offered(library: &CourseState, route: &Route) -> bool {
    let is_lecturers_course = courses::is_custom();
    if !is_lecturers_course {
        return true;
    }
    let (Some(Ok(course)), Destination::Page(page)) = (&library.course, &route.destination) else {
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
pub(crate) fn feature_of(state: &ScreenState) -> Option<Feature> {
    match (&state.screen, state.screen.destination()) {
        (Screen::Run, _) if state.layout.pane.compares() => {
            features().into_iter().find(|feature| feature.route.layout.pane == Pane::Costs)
        }
        (_, Destination::Page(page)) => {
            let parent_route = Route::from(match page {
                Page::Print(plan) if plan.is_empty() => Page::Lessons,
                Page::Plan(_) | Page::Print(_) => Page::Teach,
                Page::Draft(_) => Page::Material,
                page => page,
            });
            features().into_iter().find(|feature| parent_route.shares_history_entry(&feature.route))
        }
        _ => None,
    }
}
