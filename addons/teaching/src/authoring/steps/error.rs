//! The errors of creating, editing and validating lesson steps and slides.

use super::words;
use consensus_engine::learning::DocumentError;
use consensus_figures::figure::FigureError;
use consensus_presentation::player::StartError;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::{RecordingError, ScenarioError};
use consensus_simulation::simulation::Limit;
use thiserror::Error;

/// Why a lesson step cannot be created from a run, or cannot be moved.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LessonStepError {
    /// The lesson is invalid.
    #[error(transparent)]
    Content(#[from] ContentError),
    /// The scenario is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The lecturer switched to manual delivery during the run.
    #[error("{}", words::TAKEN_OVER)]
    SchedulerChanged,
    /// The lecturer held back a single message.
    #[error("{}", words::HELD)]
    MessageHeld,
    /// The lecturer delivered a message manually under the random scheduler.
    #[error("{}", words::DELIVERED_EARLY)]
    MessageDeliveredEarly,
    /// A script cannot repeat an intervention at the same point among the events.
    #[error("{}", words::NOT_REPEATABLE)]
    NotRepeatable,
    /// The step at `index` continues its predecessor's run from a point at which no scenario can open.
    #[error("{}", words::inseparable(*.index))]
    Inseparable { index: usize },
}

/// Why a slide cannot be created or edited.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SlideError {
    /// A link is invalid, or the run is too large for one.
    #[error(transparent)]
    Link(#[from] RecordingError),
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The slide's scenario cannot be started.
    #[error(transparent)]
    Start(#[from] StartError),
    /// The run cannot be drawn.
    #[error(transparent)]
    Figure(#[from] FigureError),
    /// The deck entry does not contain its run.
    #[error("{}", words::IN_ANOTHER_FILE)]
    InAnotherFile,
    /// Replaying or narrating the run exceeds the limit on memory.
    #[error("Narrating this run needs more than {}. Use a shorter run, or its link without captions.", Limit::Memory)]
    OutOfMemory,
}

/// Why a lesson or a slide deck cannot be shown or saved.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ContentError {
    /// The title or the summary is invalid.
    #[error(transparent)]
    Text(#[from] TextError),
    /// A text field is invalid. `section` is the label of its step, takeaway or slide, such as "Step 3".
    #[error("{section}: {cause}")]
    SectionText { section: String, cause: TextError },
    /// The lesson is empty.
    #[error("{}", words::NO_STEPS)]
    NoSteps,
    /// The deck is empty.
    #[error("{}", words::NO_SLIDES)]
    NoSlides,
    /// The file breaks the rules of its format.
    #[error("{}", with_readable_location(.0))]
    Document(DocumentError),
}

/// Why the text in a field is invalid. `label` identifies the field in the editor.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum TextError {
    /// A required field is empty.
    #[error("{}", words::empty(.label))]
    Empty { label: String },
    /// The text exceeds the field's word limit.
    #[error("{}", words::too_long(.label, *.count, *.max, "words"))]
    TooManyWords { label: String, count: usize, max: usize },
    /// The text exceeds the field's character limit.
    #[error("{}", words::too_long(.label, *.count, *.max, "characters"))]
    TooManyChars { label: String, count: usize, max: usize },
    /// A choice is only "yes" or "no", which students can guess.
    #[error("{}", words::guessable(.label))]
    YesOrNoChoice { label: String },
}

/// Rewrites a parser error to start with a label such as "Step 3" instead of a path such as `steps[2].until`.
fn with_readable_location(error: &DocumentError) -> String {
    let message = error.to_string();
    for (path_prefix, label) in [("steps[", words::STEP), ("scenarios[", words::SLIDE)] {
        if let Some(after_prefix) = message.strip_prefix(path_prefix)
            && let Some((digits, after_index)) = after_prefix.split_once(']')
            && let Ok(index) = digits.parse()
            && let Some((_field, cause)) = after_index.split_once(": ")
        {
            return format!("{}: {cause}.", words::numbered(label, index));
        }
    }
    message
}
