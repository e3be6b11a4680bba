//! The words of the page itself: its links, buttons, dialogs and notices.

/// The name of the page.
pub const NAME: &str = "Consensus playground";

/// The links at the top.
pub mod top {
    pub const LABEL: &str = "Site";
    pub const LESSONS: &str = "Lessons";
    pub const SCENARIOS: &str = "Scenarios";
    pub const SHARE: &str = "Share";
}

/// The headline and what can be done.
pub mod act {
    pub const OR: &str = "or";
    pub const SETTLE: &str = "Deliver everything";
    pub const A_NODE: &str = "a node";
    pub const CRASH: &str = "Crash";
    pub const SLOW: &str = "Slow down";
    pub const PAUSE: &str = "Pause";
    pub const ISOLATE: &str = "Cut off";
    pub const WRITE: &str = "Write to";
    pub const LABEL: &str = "What is happening";
    pub const IN_FULL: &str = "Open in full";

    /// What to do after one of the actions above was chosen.
    pub fn choose(action: &str) -> String {
        format!("{action} which node? Click it.")
    }
}

/// What a frame answers to the page around it.
pub mod host {
    pub const OTHER_FILE: &str = "a frame shows one scenario, lesson or challenge, and no collection or saved progress";
    pub const BACK_TO_ITEM: &str = "Back to the original";
    pub const END_OF_LESSON: &str = "This is the end of the lesson.";

    /// Says that no scenario of the playground has this name.
    pub fn unknown_scenario(name: &str) -> String {
        format!("no scenario called \"{name}\" comes with the playground; use src for your own file")
    }
}

/// Dialogs.
pub mod dialog {
    pub const CLOSE: &str = "Close";
    pub const SHARE: &str = "Share this run";
    pub const SHARE_NOTE: &str = "The link opens the same run at the same moment.";
    pub const SHARE_QUESTION: &str = "Share this question";
    pub const QUESTION_NOTE: &str = "The link opens the same question.";
    pub const EXERCISE_NOTE: &str = "The HTML below embeds this exercise, without your answers.";
    pub const ELEMENT_NOTE: &str = "For course notes and slides. Moodle’s editor removes this HTML:";
    pub const EMBED_NOTE: &str = "For Moodle and other editors that remove scripts, as a plain HTML frame:";
    pub const COPY: &str = "Copy";
    pub const COPIED: &str = "Copied.";
    pub const COPY_BY_HAND: &str = "The browser does not allow the page to copy. Press Ctrl+C.";
    pub const MORE: &str = "More";
    pub const THEME: &str = "Colours";
    pub const THEMES: [&str; 3] = ["system default", "light", "dark"];
    pub const LANGUAGE: &str = "Language";
    pub const TRANSLATION: &str =
        "English. Your browser can translate the page, even while a run plays: look for “Translate” in its menu.";
    pub const SINGLE_FILE: &str = "Save as one file";
    pub const SINGLE_FILE_NOTE: &str = "The whole playground, for a USB stick or a room without a network.";
    pub const SINGLE_FILE_LOADING: &str = "Loading the file …";
    pub const LICENCES: &str = "Licences";
    pub const LICENCES_NOTE: &str = "MIT or Apache-2.0, with the notices of all included software.";
    pub const LINK_FROM_DISK: &str = "This link names a file on your computer. To open it elsewhere, append the part after “.html” to the playground’s address there.";
    pub const KEYS: &str = "Keys";
    pub const KEYS_ON: &str = "Enable these shortcuts";
    pub const UNTIL: &str = "Play until";
    pub const LOOKAHEAD: &str = "Show which decisions are still possible";
    pub const KEY_LIST: [(&str, &str); 12] = [
        ("Space", "play or pause"),
        ("←  →", "one beat back or forward"),
        (",  .", "one event back or forward"),
        ("Home  End", "to the start, or to the newest event"),
        ("↑  ↓", "on a node: to another node"),
        ("Enter", "on a node: its state, and what you can do with it"),
        ("Page up / down", "one beat, step of a lesson, or slide back or forward"),
        ("c", "crash the leader"),
        ("l", "play until a node leads"),
        ("z", "undo the last change"),
        ("p", "large text, for a projector"),
        ("?", "these keys"),
    ];
}

/// The panel after a crash of the page.
pub mod panic_panel {
    pub const TITLE: &str = "The playground has crashed";
    pub const NOTE: &str = "This is our mistake. The link below plays the run up to the moment of the crash.";
    pub const LINK: &str = "Replay the run";
    pub const RELOAD: &str = "Start again";
}

/// The label of the line about a broken variant.
pub const RULE_LEFT_OUT: &str = "The missing rule";
/// A run starts with another protocol or number of nodes, with or without what happened to the one before.
pub const FAULTS_STAY: &str = "The same faults as before follow at the same times.";
pub const WITHOUT_FAULTS: &str =
    "This is a new run, without your changes. The browser’s Back button returns to the old run.";
/// Before the rule that a broken variant omits.
pub const LEFT_OUT: &str = "This variant skips a rule. The correct rule is: ";

/// A property is violated.
pub fn broken(name: &str) -> String {
    format!("Violated: {name}")
}

/// The run is stalled, for the given cause.
pub fn stalled(cause: &str) -> String {
    format!("No progress: {cause}.")
}

/// An intervention had no effect because the run has ended.
pub const ENDED: &str = "The run has ended. Step back to change it.";
/// The browser could not read a file.
pub const NOT_READ: &str = "The file could not be read.";
/// There is no previous mark.
#[doc(hidden)]
pub const NO_MARK: &str = "No important event comes before this one. Press Home to go to the start.";
/// The search for the next mark has given up, and the cursor is where it did.
#[doc(hidden)]
pub const NO_MARK_YET: &str = "No important event has happened for a long time. Press Space to play on.";
/// The next stop of a clicker is too far away.
pub const NO_STOP_NEAR: &str = "Nothing new happens soon. Press Space to play on.";
/// The run has no further beat, because it is stalled.
#[doc(hidden)]
pub const STALLED: &str = "The run is stalled until you change it.";
/// A step forward or back was not possible: the run has ended, it waits for a person, or it has just begun.
pub const AT_END: &str = "The run has ended. Step back to see it again.";
pub const AT_REST: &str = "Nothing more happens by itself. Step back to see it again.";
pub const AT_START: &str = "This is the start of the run.";

/// What no node can know about the others.
pub const CANNOT_TELL: &str = "It cannot tell whether they are slow, disconnected or crashed.";

/// A new run has started.
pub fn new_run(title: &str, protocol: &str, nodes: u8, seed: u64) -> String {
    if title.is_empty() { format!("A new run: {protocol}, {nodes} nodes, seed {seed}.") } else { format!("{title}.") }
}

/// The run of a link has been opened.
pub fn opened(event: u32) -> String {
    format!("Opened the linked run after {event} events.")
}
