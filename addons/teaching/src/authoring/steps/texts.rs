//! Lists the editable text fields in the JSON of a lesson or a slide deck, and validates their contents.

use super::{ContentError, TextError, words};
use crate::authoring::files::{Fields, LessonFile, PlainFile, SlideFile, StepFile, slides, steps};
use consensus_engine::learning::deck::Narration;
use consensus_engine::learning::{Deck, Lesson, PlainSlide};
use serde_json::Value;

/// The maximum number of words in the text of a lesson step.
pub(crate) const MAX_WORDS: usize = 40;

// The length limits of the file formats.
const MAX_LESSON_TITLE_CHARS: usize = 60;
const MAX_DECK_TITLE_CHARS: usize = 100;
const MAX_SUMMARY_CHARS: usize = 200;
const MAX_PARAGRAPH_CHARS: usize = 400;
const MAX_QUESTION_CHARS: usize = 200;
const MAX_CHOICE_CHARS: usize = 100;
const MAX_TASK_CHARS: usize = 100;
const MAX_HINT_CHARS: usize = 300;
const MAX_TERM_CHARS: usize = 60;
const MAX_STATEMENT_CHARS: usize = 600;
const MAX_SOURCE_CHARS: usize = 300;

/// An editable text field, with its length limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub label: String,
    /// The JSON pointer to the text in the file.
    pub pointer: String,
    pub max_chars: usize,
    pub max_words: Option<usize>,
    /// Whether the field may be empty, in which case the file omits it.
    pub(crate) optional: bool,
    /// Whether this is a secondary field, whose default text rarely needs editing.
    pub detail: bool,
    /// The index of the multiple-choice answer that the field belongs to.
    pub choice: Option<usize>,
    /// Whether the field is a table cell, which stays in the file even when it is empty.
    is_cell: bool,
}

impl Field {
    fn new(label: impl Into<String>, pointer: String, max_chars: usize) -> Field {
        Field {
            label: label.into(),
            pointer,
            max_chars,
            max_words: None,
            optional: false,
            detail: false,
            choice: None,
            is_cell: false,
        }
    }

    fn detail(label: impl Into<String>, pointer: String, max_chars: usize) -> Field {
        Field { detail: true, ..Field::new(label, pointer, max_chars) }
    }

    pub fn text<'a>(&self, file: &'a Value) -> &'a str {
        file.pointer(&self.pointer).and_then(Value::as_str).unwrap_or_default()
    }

    /// Converts the user's input to the JSON value to store. `null` means that the field is omitted.
    pub fn value(&self, input: String) -> Value {
        if self.optional && input.is_empty() { Value::Null } else { input.into() }
    }

    /// Validates the field's text in `file`.
    fn check(&self, file: &Value) -> Result<(), TextError> {
        let text = self.text(file);
        if text.is_empty() && !self.optional && !self.is_cell {
            return Err(TextError::Empty { label: self.label.clone() });
        }
        let word_count = text.split_whitespace().count();
        if let Some(max_words) = self.max_words
            && word_count > max_words
        {
            return Err(TextError::TooManyWords { label: self.label.clone(), count: word_count, max: max_words });
        }
        let char_count = text.chars().count();
        if char_count > self.max_chars {
            return Err(TextError::TooManyChars { label: self.label.clone(), count: char_count, max: self.max_chars });
        }
        let is_choice = self.choice.is_some() && self.pointer.ends_with("/text");
        if is_choice && ["yes", "no"].contains(&text.to_ascii_lowercase().as_str()) {
            return Err(TextError::YesOrNoChoice { label: self.label.clone() });
        }
        Ok(())
    }
}

/// Returns the title and summary fields of a lesson.
pub fn of_lesson() -> Vec<Field> {
    vec![
        Field::new(words::TITLE, "/title".into(), MAX_LESSON_TITLE_CHARS),
        Field::new(words::SUMMARY, "/summary".into(), MAX_SUMMARY_CHARS),
    ]
}

/// Returns the fields of the lesson step at `index`.
pub fn of_step(lesson: &Value, index: usize) -> Vec<Field> {
    let step = steps(lesson).get(index).map(StepFile::read).unwrap_or_default();
    let pointer = |path: &str| format!("/steps/{index}/{path}");
    let body = Field::new(words::TEXT, pointer("text"), MAX_PARAGRAPH_CHARS);
    let mut fields = vec![Field { max_words: Some(MAX_WORDS), optional: step.links_to_exercises(), ..body }];
    if step.ask.is_some() {
        fields.push(Field::new(words::QUESTION, pointer("ask"), MAX_QUESTION_CHARS));
    }
    for choice in 0..step.choices.len() {
        let text = Field::detail(words::choice(choice), pointer(&format!("answer/{choice}/text")), MAX_CHOICE_CHARS);
        let reply = Field::detail(
            words::reply_to_choice(choice),
            pointer(&format!("answer/{choice}/reveal")),
            MAX_PARAGRAPH_CHARS,
        );
        fields.extend([text, reply].map(|field| Field { choice: Some(choice), ..field }));
    }
    for (name, label) in words::REPLIES.into_iter().filter(|(name, _)| step.reveal.contains_key(*name)) {
        fields.push(Field::detail(label, pointer(&format!("reveal/{name}")), MAX_PARAGRAPH_CHARS));
    }

    for task in 0..step.tasks.len() {
        let label = words::numbered(words::TASK, task);
        fields.push(Field::new(label, pointer(&format!("tasks/{task}/text")), MAX_TASK_CHARS));
    }
    for hint in 0..step.hints.len() {
        let label = words::numbered(words::HINT, hint);
        fields.push(Field::new(label, pointer(&format!("hints/{hint}")), MAX_HINT_CHARS));
    }
    for dead_end in 0..step.dead_ends.len() {
        let label = words::numbered(words::DEAD_END, dead_end);
        fields.push(Field::new(label, pointer(&format!("dead_ends/{dead_end}/text")), MAX_HINT_CHARS));
    }
    if !step.tasks.is_empty() {
        fields.push(Field { optional: true, ..Field::new(words::AFTER, pointer("after"), MAX_PARAGRAPH_CHARS) });
    }
    fields
}

/// Returns the fields of a takeaway, one of the key points at the end of a lesson.
pub fn of_takeaway(index: usize) -> Vec<Field> {
    let fields = [
        ("term", words::TERM, MAX_TERM_CHARS),
        ("statement", words::STATEMENT, MAX_STATEMENT_CHARS),
        ("source", words::SOURCE, MAX_SOURCE_CHARS),
    ];
    fields.map(|(name, label, max_chars)| Field::new(label, format!("/remember/{index}/{name}"), max_chars)).into()
}

/// Returns the title field of a deck.
pub fn of_deck() -> Vec<Field> {
    vec![Field::new(words::TITLE, "/title".into(), MAX_DECK_TITLE_CHARS)]
}

/// Returns the fields of a slide: its caption and text, then any definitions, then any table cells row by row. A deck
/// entry without a caption has no fields.
pub fn of_slide(deck: &Value, index: usize) -> Vec<Field> {
    let has_texts = |slide: &&Value| SlideFile::read(slide).link.is_some() || PlainSlide::resembles(slide);
    let Some(slide) = slides(deck).get(index).filter(has_texts) else { return Vec::new() };
    let pointer = |path: &str| format!("/scenarios/{index}/{path}");
    let text = Field { optional: true, ..Field::new(words::SLIDE_TEXT, pointer("text"), Narration::TEXT_CHARS) };
    let mut fields = vec![Field::new(words::CAPTION, pointer("caption"), Narration::CAPTION_CHARS), text];
    let PlainFile { definitions, table } = PlainFile::read(slide);
    for number in 0..definitions.len() {
        let field = |label: &str, name: &str, max_chars: usize| {
            Field::new(words::numbered(label, number), pointer(&format!("definitions/{number}/{name}")), max_chars)
        };
        fields.push(field(words::TERM, "term", PlainSlide::TERM_CHARS));
        fields.push(field(words::MEANING, "text", Narration::TEXT_CHARS));
    }
    for (row, cells) in table.iter().enumerate() {
        fields.extend((0..cells.len()).map(|column| Field {
            is_cell: true,
            ..Field::new(words::cell(row, column), pointer(&format!("table/{row}/{column}")), PlainSlide::CELL_CHARS)
        }));
    }
    fields
}

/// Returns the field for the custom text of a stop, a point at which a slide pauses.
fn of_stop(slide: usize, stop: usize) -> Field {
    let pointer = format!("/scenarios/{slide}/stops/{stop}/text");
    Field { optional: true, ..Field::detail(words::own_words(stop), pointer, Narration::TEXT_CHARS) }
}

fn check_fields(file: &Value, fields: &[Field]) -> Result<(), TextError> {
    fields.iter().try_for_each(|field| field.check(file))
}

/// Validates the fields of one step, takeaway or slide. `section` is its label, such as "Step 3".
fn check_section(file: &Value, section: String, fields: &[Field]) -> Result<(), ContentError> {
    check_fields(file, fields).map_err(|cause| ContentError::SectionText { section, cause })
}

/// Checks that a lesson can be shown and saved.
pub(crate) fn check_lesson(lesson: &Value) -> Result<(), ContentError> {
    let LessonFile { steps, remember, .. } = LessonFile::read(lesson);
    check_fields(lesson, &of_lesson())?;
    for index in 0..steps.len() {
        check_section(lesson, words::numbered(words::STEP, index), &of_step(lesson, index))?;
    }
    for index in 0..remember.len() {
        check_section(lesson, words::numbered(words::TAKEAWAY, index), &of_takeaway(index))?;
    }
    if steps.is_empty() {
        return Err(ContentError::NoSteps);
    }
    Lesson::from_json(&lesson.to_string()).map_err(ContentError::Document)?;
    Ok(())
}

/// Checks that a deck can be shown and saved.
pub(crate) fn check_deck(deck: &Value) -> Result<(), ContentError> {
    check_fields(deck, &of_deck())?;
    for (index, slide) in slides(deck).iter().enumerate() {
        let mut fields = of_slide(deck, index);
        fields.extend((0..SlideFile::read(slide).stops.len()).map(|stop| of_stop(index, stop)));
        check_section(deck, words::numbered(words::SLIDE, index), &fields)?;
    }
    if slides(deck).is_empty() {
        return Err(ContentError::NoSlides);
    }
    Deck::from_json(&deck.to_string()).map_err(ContentError::Document)?;
    Ok(())
}

/// Returns why a lesson cannot be shown or saved, in one sentence that names the step.
pub fn lesson_mistake(lesson: &Value) -> Option<String> {
    check_lesson(lesson).err().map(|error| error.to_string())
}

/// Returns why a deck cannot be shown or saved, in one sentence that names the slide.
pub fn deck_mistake(deck: &Value) -> Option<String> {
    check_deck(deck).err().map(|error| error.to_string())
}
