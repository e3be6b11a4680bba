//! Released methods that return their error as a `String`. Each wraps a method with a typed error.

use crate::learning::claim::{Claim, ClaimVerdict};
use crate::learning::class::Table;
use crate::learning::collection::Supplements;
use crate::learning::deck::Run;
use crate::learning::help::Help;
use crate::learning::practice::PracticeSet;
use crate::learning::{Challenge, Collection, Deck, Document, Lesson};
use crate::session::Session;
use consensus_simulation::scenario::{Intervention, Recording, Scenario};
use consensus_simulation::simulation::{Options, World};
use serde_json::Value;

impl Session {
    /// Like [`Self::try_new`], but returns the error as text.
    pub fn new(scenario: Scenario) -> Result<Session, String> {
        Self::try_new(scenario).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_open`], but returns the error as text.
    pub fn open(recording: Recording) -> Result<Session, String> {
        Self::try_open(recording).map_err(|error| error.to_string())
    }

    /// Like [`Self::initial_world`], but returns the error as text.
    pub fn start(recording: Recording) -> Result<World, String> {
        Self::initial_world(recording).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_with`], but returns the error as text.
    pub fn with(scenario: Scenario, interventions: Vec<Intervention>, options: Options) -> Result<Session, String> {
        Self::try_with(scenario, interventions, options).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_as_scenario`], but returns the error as text.
    pub fn as_scenario(recording: Recording) -> Result<Scenario, String> {
        Self::try_as_scenario(recording).map_err(|error| error.to_string())
    }
}

impl Deck {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str) -> Result<Option<Deck>, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }
}

impl Challenge {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str) -> Result<Challenge, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_open`], but returns the error as text.
    pub fn open(&self) -> Result<Session, String> {
        self.try_open().map_err(|error| error.to_string())
    }

    /// Like [`Self::try_solved`], but returns the error as text.
    pub fn solved(&self) -> Result<Recording, String> {
        self.try_solved().map_err(|error| error.to_string())
    }

    /// Like [`Self::try_check_dead_ends`], but returns the error as text.
    pub fn check_dead_ends(&self) -> Result<(), String> {
        self.try_check_dead_ends().map_err(|error| error.to_string())
    }

    /// Like [`Self::try_on_correct_protocol`], but returns the error as text.
    pub fn on_correct_protocol(recording: Recording) -> Result<Scenario, String> {
        Self::try_on_correct_protocol(recording).map_err(|error| error.to_string())
    }
}

impl Lesson {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str) -> Result<Lesson, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_open`], but returns the error as text.
    pub fn open(&self, step: usize) -> Result<Option<Session>, String> {
        self.try_open(step).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_solved`], but returns the error as text.
    pub fn solved(&self, step: usize) -> Result<Session, String> {
        self.try_solved(step).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_check`], but returns the error as text.
    pub fn check(&self) -> Result<(), String> {
        self.try_check().map_err(|error| error.to_string())
    }
}

impl Claim {
    /// Like [`Self::try_of`], but returns the error as text.
    pub fn of(challenge: &Challenge) -> Result<Option<Claim>, String> {
        Self::try_of(challenge).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_examine`], but returns the error as text.
    pub fn examine(&self, scenario: &Scenario, threads: usize) -> Result<ClaimVerdict, String> {
        self.try_examine(scenario, threads).map_err(|error| error.to_string())
    }
}

impl Collection {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str) -> Result<Collection, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }
}

impl Supplements {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str) -> Result<Supplements, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }
}

impl Document {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str) -> Result<Document, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }
}

impl Help {
    /// Like [`Self::try_check`], but returns the error as text.
    pub fn check(&self, first_event: u32, solved: &World) -> Result<(), String> {
        self.try_check(first_event, solved).map_err(|error| error.to_string())
    }
}

impl PracticeSet {
    /// Like [`Self::try_read`], but returns the error as text.
    pub fn read(json: &Value) -> Result<PracticeSet, String> {
        Self::try_read(json).map_err(|error| error.to_string())
    }
}

impl Run {
    /// Like [`Self::try_from_file`], but returns the error as text.
    pub fn from_file(text: &str) -> Result<Run, String> {
        Self::try_from_file(text).map_err(|error| error.to_string())
    }
}

impl Table {
    /// Like [`Self::try_read`], but returns the error as text.
    pub fn read(bytes: &[u8]) -> Result<Table, String> {
        Self::try_read(bytes).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_read_class_list`], but returns the error as text.
    pub fn read_class_list(bytes: &[u8]) -> Result<Table, String> {
        Self::try_read_class_list(bytes).map_err(|error| error.to_string())
    }
}
