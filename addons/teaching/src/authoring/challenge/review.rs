//! Validates a draft challenge (a puzzle in which students steer a run to a goal) by playing it: the lecturer's
//! solution must win, doing nothing must lose, and random moves should rarely win.

use super::super::Draft;
use super::{ChallengeError, RULE_CHOICES, random_play, unchecked_texts, words};
use crate::authoring::files::{ChallengeFile, Fields};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::{Challenge, grade, solution};
use consensus_engine::session::Session;
use consensus_simulation::scenario::Scheduler;
use serde_json::{Value, json};
use std::iter::repeat;

/// The number of random attempts.
const MAX_ATTEMPTS: u64 = 100;

/// No further attempt starts once all attempts together have executed this many events.
const MAX_TOTAL_EVENTS: u64 = 1_000_000;

/// A challenge counts as easy if at least this percentage of the random attempts wins.
const EASY_WIN_PERCENT: u64 = 20;

/// A challenge that has passed the basic checks, with the results of the random attempts so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Review {
    challenge: Challenge,
    tried: u64,
    won: u64,
    events: u64,
}

impl Review {
    /// Checks that the solution wins and that doing nothing loses. The error tells the lecturer why the challenge
    /// cannot be handed out.
    pub fn begin(draft: &Draft) -> Result<Review, ChallengeError> {
        if ChallengeFile::read(&draft.file).allow == Some(Vec::new()) {
            return Err(ChallengeError::NoMovesAllowed);
        }
        let challenge = Challenge::from_json(&without_texts(draft).to_string())?;
        let mut idle = Session::try_new(challenge.scenario.clone())?;
        solution::play(&mut idle, &[])?;
        if random_play::wins(&challenge, &mut idle) {
            return Err(ChallengeError::WonWithoutMoves);
        }
        if let Solution::Steps(_) = challenge.solution
            && let Some(reason) = grade(&challenge, &challenge.solved()?).reasons.first()
        {
            return Err(ChallengeError::Unsolved { reason: reason.sentence.clone() });
        }
        Ok(Review { challenge, tried: 0, won: 0, events: 0 })
    }

    /// Makes the next random attempt. Returns false if all have been made.
    pub fn advance(&mut self) -> bool {
        if self.is_done() {
            return false;
        }
        if let Some(mut session) = random_play::attempt(&self.challenge, self.tried) {
            self.won += u64::from(random_play::wins(&self.challenge, &mut session));
            self.events += u64::from(session.world().events());
        }
        self.tried += 1;
        true
    }

    fn is_done(&self) -> bool {
        self.tried >= MAX_ATTEMPTS || self.events >= MAX_TOTAL_EVENTS || self.is_impossible() || self.is_adversarial()
    }

    /// Returns whether the FLP scheduler picks the events, so that one random attempt would take minutes.
    fn is_adversarial(&self) -> bool {
        self.challenge.scenario.network.scheduler == Scheduler::Adversary
    }

    /// Returns whether random play wins often.
    pub fn is_easy(&self) -> bool {
        self.is_done() && self.won > 0 && self.won * 100 >= self.tried * EASY_WIN_PERCENT
    }

    fn is_impossible(&self) -> bool {
        matches!(self.challenge.solution, Solution::Impossible { .. })
    }

    /// Returns a summary of the checks that the challenge has passed.
    pub fn verdict(&self) -> &'static str {
        if self.is_impossible() { words::IMPOSSIBLE } else { words::FAIR }
    }

    /// Reports how often random play has won.
    pub fn chance(&self) -> String {
        if self.is_impossible() {
            return String::new();
        }
        if self.is_adversarial() {
            return "Random play is not tried while an adversary delivers the messages.".to_owned();
        }
        if self.is_done() { words::by_chance(self.won, self.tried, self.is_easy()) } else { words::TRYING.to_owned() }
    }
}

/// Returns the draft's file with placeholders for its texts, leaving only what determines whether a run wins.
pub fn without_texts(draft: &Draft) -> Value {
    let mut stripped = draft.file.clone();
    let placeholder = || "…".to_owned();
    ChallengeFile::edit(&mut stripped, |file| {
        file.title = placeholder();
        file.mission = placeholder();
        file.after = placeholder();
        file.hint = None;
        file.hints.clear();
        file.personal = Value::Null;
        file.rules = vec![placeholder(); if file.rules.is_empty() { 0 } else { RULE_CHOICES }];
    });
    stripped
}

/// Returns the draft's file with placeholders for its texts, goal and allowed moves, so that its scenario and solution
/// can be parsed on their own.
pub fn without_goal(draft: &Draft) -> Value {
    let mut file = without_texts(draft);
    ChallengeFile::edit(&mut file, |file| {
        file.goal = json!({"all": []});
        file.allow = Some(vec!["crash".into()]);
    });
    file
}

/// Checks that no text field is empty, too long, or written for other rules.
pub(crate) fn check_texts(draft: &Draft) -> Result<(), ChallengeError> {
    let ChallengeFile { title, mission, after, hints, .. } = ChallengeFile::read(&draft.file);
    let texts = words::TEXTS.into_iter().zip([title, mission, after]).chain(repeat(words::HINT).zip(hints));
    for (field, text) in texts {
        let chars = text.chars().count();
        if chars == 0 {
            return Err(ChallengeError::EmptyText { label: field.label });
        }
        if chars > field.max {
            return Err(ChallengeError::TextTooLong { label: field.label, chars, max_chars: field.max });
        }
    }
    let labels = unchecked_texts(draft);
    if !labels.is_empty() {
        return Err(ChallengeError::UncheckedTexts { title: draft.title().to_owned(), labels });
    }
    Ok(())
}

/// Returns an error message for the first text field that cannot be handed out.
pub fn text_error(draft: &Draft) -> Option<String> {
    check_texts(draft).err().map(|error| error.to_string())
}
