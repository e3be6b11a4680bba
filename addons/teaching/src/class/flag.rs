//! Flags on a homework submission, such as "late", that ask the lecturer to review its automatic mark.

/// A reason to review a submission before awarding points.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    /// The student submitted text or a file, but no link to a recorded run.
    NoLink,
    /// The answer was saved, but not submitted.
    Draft,
    /// The answer came after the deadline, or its time is unclear.
    Late,
    /// The answer was made for another version of the task.
    Changed,
    /// The answer earns points for an ID that cannot be matched to a student.
    OtherId,
    /// Another student has handed in a link for the same unmatched ID.
    SharedId,
    /// The student lacks full marks, but has been given more time or another attempt.
    Extension,
    /// The table has a status for the submission that is not understood.
    UnknownStatus,
}

impl Flag {
    /// All flags.
    pub const ALL: &[Flag] = &[
        Flag::NoLink,
        Flag::Draft,
        Flag::Late,
        Flag::Changed,
        Flag::OtherId,
        Flag::SharedId,
        Flag::Extension,
        Flag::UnknownStatus,
    ];

    /// The flags that a lecturer can waive for a whole class, because they cast no doubt on the answer itself.
    pub const ACCEPTABLE: &[Flag] = &[Flag::Late, Flag::Draft, Flag::OtherId];

    /// Returns the flag's name in reports and command-line options.
    pub fn name(self) -> &'static str {
        match self {
            Flag::NoLink => "no-link",
            Flag::Draft => "draft",
            Flag::Late => "late",
            Flag::Changed => "changed",
            Flag::OtherId => "other-id",
            Flag::SharedId => "shared-id",
            Flag::Extension => "extension",
            Flag::UnknownStatus => "unknown-status",
        }
    }
}
