//! A deck on the page: its runs, and the slide that is shown.

mod paper;
mod title;

/// The labels and sentences of a deck.
pub mod words {
    pub const LABEL: &str = "Slides";
    pub const LOADING: &str = "Loading the slides …";
    pub const PREVIOUS: &str = "Previous slide";
    pub const NEXT: &str = "Next slide";
    pub const LEAVE: &str = "Leave the slides";
    pub const FIRST: &str = "This is the first slide.";
    pub const LAST: &str = "This was the last slide.";
    pub const NO_SCENARIOS: &str = "the file lists no scenarios; a deck is a collection with the field \"scenarios\"";
    pub const NOT_STORED: &str = "This browser does not have the slides. Open their file under Teach.";

    /// The place in a deck. `slide` counts from 0.
    pub fn place(slide: usize, slides: usize) -> String {
        format!("{} of {slides}", slide + 1)
    }

    /// A deck from the visitor's disk names a file.
    pub fn needs_host(name: &str) -> String {
        format!("The browser cannot read {name} from your disk by itself. Put its content into the collection.")
    }

    /// The button that opens a deck.
    pub fn open(title: &str) -> String {
        format!("Show the slides: {title}")
    }
}

/// Where the run of a slide opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    Beginning,
    /// At its last stop, for a clicker that comes back from the next slide.
    End,
    /// At this link, if the link belongs to the slide: the page was loaded again.
    Link(String),
}

/// What the page needs. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    use super::Entry;
    use consensus_engine::learning::deck::Run;
    use consensus_engine::learning::internal::{PlainSlide, Slide};
    use consensus_stage::player::Player;
    use std::rc::Rc;

    pub use super::paper::PrintedSlide;
    pub use super::title::{shows_own_words, under_title};

    /// Returns whether a narrated slide has yet to reach its last stop, or has none.
    pub fn may_still_ask(player: &Player) -> bool {
        let events = player.session().world().events();
        player.narration().is_some_and(|narration| narration.stops.last().is_none_or(|stop| events < stop.event))
    }

    /// The labels and sentences of a course on paper.
    pub mod words {
        pub const PRINT: &str = "Print the handout";
        pub const BROKEN_VARIANT: &str = "This variant skips a rule.";
        pub const TASKS: &str = "Tasks";
        pub const SAMPLE_QUESTIONS: &str = "These are sample questions. The playground gives you your own \
            questions of the same kinds. Where the choices have boxes, select all that apply.";
        pub const ANSWERS: &str = "Answers to the questions on the slides";
        pub const WITH_ANSWERS: &str = "Add a page with the answers to the slides";
    }

    /// A slide of either kind.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum AnySlide {
        Run(Slide),
        Plain(PlainSlide),
    }

    impl AnySlide {
        /// Returns the caption that its author has written.
        pub fn caption(&self) -> Option<&str> {
            match self {
                AnySlide::Run(slide) => Some(&slide.narration.as_ref()?.caption),
                AnySlide::Plain(slide) => Some(&slide.caption),
            }
        }

        /// Returns its caption, or else the title of its scenario. A bare link has no title, because it may lead to
        /// another run than its scenario describes.
        pub fn title(&self) -> Option<&str> {
            self.caption().or(match self {
                AnySlide::Run(Slide { run: Run::Scenario(scenario), .. }) if !scenario.title.is_empty() => {
                    Some(scenario.title.as_str())
                }
                _ => None,
            })
        }
    }

    /// A deck whose files are loaded.
    #[derive(Debug, PartialEq, Eq)]
    pub struct Deck {
        pub title: String,
        /// At least one slide.
        pub slides: Vec<AnySlide>,
        /// The address of the collection. It is empty for a file that the visitor has opened.
        pub source: String,
        /// The language of its title and its narration, if its collection declares one.
        pub language: Option<String>,
    }

    /// The slide that is shown.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Place {
        pub deck: Rc<Deck>,
        /// Its number, from 0.
        pub slide: usize,
        pub entry: Entry,
    }

    impl Place {
        /// Returns the slide at this place.
        pub fn shown(&self) -> &AnySlide {
            &self.deck.slides[self.slide]
        }

        /// Returns the slide at this place, if it has no run.
        pub fn plain(&self) -> Option<&PlainSlide> {
            if let AnySlide::Plain(slide) = self.shown() { Some(slide) } else { None }
        }

        /// Returns the slide that lies `by` places further on, if there is one.
        pub fn turned(&self, by: isize, entry: Entry) -> Option<Place> {
            let slide = self.slide.checked_add_signed(by).filter(|slide| *slide < self.deck.slides.len())?;
            Some(Place { deck: self.deck.clone(), slide, entry })
        }
    }
}
