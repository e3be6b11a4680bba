//! A slide deck for lectures: its slides, the current slide, and the text of its controls.
//!
//! Most slides play a simulated run. A narrated slide pauses at *stops*, where it shows a text by its author.

use consensus_engine::learning::deck::Run;
use consensus_engine::learning::{PlainSlide, Slide};
use consensus_presentation::player::Player;
use std::rc::Rc;

mod printed_slide;
mod title;

pub use printed_slide::PrintedSlide;
pub use title::{shows_own_words, under_title};

/// The labels and messages of the slide viewer, and of a course's printed handout.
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
    pub const PRINT: &str = "Print the handout";
    pub const BROKEN_VARIANT: &str = "This variant skips a rule.";
    pub const TASKS: &str = "Tasks";
    pub const SAMPLE_QUESTIONS: &str = "These are sample questions. The playground gives you your own \
        questions of the same kinds. Where the choices have boxes, select all that apply.";
    pub const ANSWERS: &str = "Answers to the questions on the slides";
    pub const WITH_ANSWERS: &str = "Add a page with the answers to the slides";

    /// Formats the slide counter, such as "2 of 9". `slide` is zero-based.
    pub fn counter(slide: usize, slides: usize) -> String {
        format!("{} of {slides}", slide + 1)
    }

    /// Explains that a deck opened from disk cannot load the file `name` that it refers to.
    pub fn needs_host(name: &str) -> String {
        format!("The browser cannot read {name} from your disk by itself. Put its content into the collection.")
    }

    /// Returns the label of the button that opens a deck.
    pub fn open(title: &str) -> String {
        format!("Show the slides: {title}")
    }
}

/// The point at which a slide's run starts when the slide is opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    Beginning,
    /// The last stop. Used when the presenter steps back from the next slide.
    End,
    /// The point saved in this link, if the link belongs to the slide. Used after a page reload.
    Link(String),
}

/// Returns whether a narrated slide may still ask a question: its last stop is still ahead, or it has no stops.
pub fn may_still_ask(player: &Player) -> bool {
    let events = player.session().world().events();
    player.narration().is_some_and(|narration| narration.stops.last().is_none_or(|stop| events < stop.event))
}

/// A slide with a run, or a plain slide without one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnySlide {
    Run(Slide),
    Plain(PlainSlide),
}

impl AnySlide {
    /// Returns the author's caption, if there is one.
    pub fn caption(&self) -> Option<&str> {
        match self {
            AnySlide::Run(slide) => Some(&slide.narration.as_ref()?.caption),
            AnySlide::Plain(slide) => Some(&slide.caption),
        }
    }

    /// Returns the caption, or else the scenario's title. A link without a caption has no title, because its run
    /// may differ from what its scenario's title describes.
    pub fn title(&self) -> Option<&str> {
        if let Some(caption) = self.caption() {
            return Some(caption);
        }
        let AnySlide::Run(Slide { run: Run::Scenario(scenario), .. }) = self else { return None };
        if scenario.title.is_empty() { None } else { Some(scenario.title.as_str()) }
    }
}

/// A deck whose files are loaded.
#[derive(Debug, PartialEq, Eq)]
pub struct Deck {
    pub title: String,
    /// Never empty.
    pub slides: Vec<AnySlide>,
    /// The URL of the collection (the course file) that holds the deck. Empty for a file opened from disk.
    pub source: String,
    /// The language of the title and the narration, if the collection declares one.
    pub language: Option<String>,
}

/// A cursor that points to the current slide of a deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlideLocation {
    pub deck: Rc<Deck>,
    /// The index into the deck's slides.
    pub slide: usize,
    pub entry: Entry,
}

impl SlideLocation {
    /// Returns the current slide.
    pub fn shown(&self) -> &AnySlide {
        &self.deck.slides[self.slide]
    }

    /// Returns the current slide if it has no run.
    pub fn plain(&self) -> Option<&PlainSlide> {
        if let AnySlide::Plain(slide) = self.shown() { Some(slide) } else { None }
    }

    /// Returns the cursor moved by `offset` slides, or `None` if that is outside the deck.
    pub fn turned(&self, offset: isize, entry: Entry) -> Option<SlideLocation> {
        let slide = self.slide.checked_add_signed(offset).filter(|slide| *slide < self.deck.slides.len())?;
        Some(SlideLocation { deck: self.deck.clone(), slide, entry })
    }
}
