//! The fields of a message in one line.

use super::messages::{Field, MessageLine};

impl MessageLine {
    /// Returns its kind and its fields by their meaning, as in "Accept · Ballot: 5 · Value: red". A field that only its
    /// protocol has a name for keeps that name.
    pub fn summary(&self) -> String {
        let field = |field: &Field| match field.label {
            "" => format!(" · {}", field.paper),
            label => format!(" · {label}: {}", field.value),
        };
        std::iter::once(self.kind.to_owned()).chain(self.fields.iter().map(field)).collect()
    }
}
