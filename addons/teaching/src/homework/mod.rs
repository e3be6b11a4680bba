//! Prepares graded homework: removes the solutions, and gives each student a different version of the task.
//!
//! [`Source`] is the lecturer's file, and [`Handout`] builds the students' copy from it. Each [`Student`] gets one of
//! the [`Instances`] of a challenge, or a [`Sheet`] of practice questions. Students submit a link that encodes their
//! work, and [`crate::marks`] grades those links.

mod class_list;
mod error;
mod handout;
mod instances;
mod sheet;
mod source;
mod student;
pub mod words;

pub use class_list::ClassList;
pub use error::{HandoutError, SourceError, StudentIdError};
pub use handout::Handout;
pub(crate) use handout::label_practice_sets;
pub use instances::{Instances, instance, student_of};
pub use sheet::Sheet;
pub use source::{Assignment, Load, Source};
pub use student::{Student, id_key};
