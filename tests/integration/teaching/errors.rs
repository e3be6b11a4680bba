//! Errors carry their cause and location as data, and the released functions return the same errors as text.

use consensus_teaching::authoring::steps::{ContentError, TextError};
use consensus_teaching::authoring::{self, Draft, Kind, SaveError};
use consensus_teaching::collection::{LookupError, Name, Part};
use serde_json::json;

#[test]
fn a_missing_file_is_reported_with_its_path_and_kind() {
    let name = Name::new(Part::Lesson, "intro".into());
    let error = name.find(&|_| Ok(None)).unwrap_err();
    assert_eq!(error, LookupError::NotInFolderOrShipped { path: "intro.json".into(), kind: Part::Lesson });
    assert_eq!(
        name.find(&|_| Ok(None)).unwrap_err().to_string(),
        "intro.json is not in the folder of the collection, and no such lesson is shipped"
    );
}

#[test]
fn a_long_text_is_reported_with_its_step_and_limit() {
    let lesson = json!({"title": "A", "summary": "B", "steps": [{"text": "word ".repeat(41)}]});
    let error = authoring::saved(&Draft::new(Kind::Lesson, lesson)).unwrap_err();
    let SaveError::Content(ContentError::SectionText { section, cause }) = error else { panic!("{error:?}") };
    assert_eq!(section, "Step 1");
    assert!(matches!(cause, TextError::TooManyWords { count: 41, max: 40, .. }), "{cause:?}");
}
