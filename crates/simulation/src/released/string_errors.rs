//! The released methods that return their error as text.

use crate::input::InputError;
use crate::properties::linearizable::{Entry, History};
use crate::scenario::condition::NodeState;
use crate::scenario::fields::Object;
use crate::scenario::json::Path;
use crate::scenario::library::Shipped;
use crate::scenario::link::Notice;
use crate::scenario::program::Source;
use crate::scenario::{Action, Condition, Intervention, Recording, Scenario};
use crate::simulation::{Adversary, Judge, Options, RoleError, Timeline, World};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::NodeId;
use serde_json::Value;
use std::fmt::Display;
use std::rc::Rc;
use std::sync::Arc;

impl Scenario {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: impl AsRef<[u8]>) -> Result<Scenario, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_with_protocol`], but returns the error as text.
    pub fn with_protocol(json: &Value, protocol: &'static AnyProtocol) -> Result<Scenario, String> {
        Self::try_with_protocol(json, protocol).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_checked`], but returns the error as text.
    pub fn checked(&self) -> Result<Scenario, String> {
        self.try_checked().map_err(|error| error.to_string())
    }
}

impl Action {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str, scenario: &Scenario, manual: bool) -> Result<Action, String> {
        Self::try_from_json(text, scenario, manual).map_err(|error| error.to_string())
    }
}

impl Condition {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str, nodes: u8) -> Result<Condition, String> {
        Self::try_from_json(text, nodes).map_err(|error| error.to_string())
    }
}

impl Shipped {
    /// Like [`Self::try_scenario`], but returns the error as text.
    pub fn scenario(&self) -> Result<Scenario, String> {
        self.try_scenario().map_err(|error| error.to_string())
    }
}

impl Recording {
    /// Like [`Self::try_from_file`], but returns the error as text.
    pub fn from_file(bytes: &[u8]) -> Result<(Recording, Option<Notice>), String> {
        Self::try_from_file(bytes).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_with_loader`], but returns the error as text.
    pub fn with_loader(
        text: &str,
        loader: &dyn Fn(&Source) -> Result<&'static AnyProtocol, String>,
    ) -> Result<Recording, InputError> {
        Self::try_with_loader(text, loader).map_err(|error| InputError::Unreadable(error.to_string()))
    }

    /// Like [`Self::try_with_protocol`], but returns the error as text.
    pub fn with_protocol(text: &str, protocol: &'static AnyProtocol) -> Result<Recording, String> {
        Self::try_with_protocol(text, protocol).map_err(|error| error.to_string())
    }
}

impl<'a> Object<'a> {
    /// Like [`Self::try_raw`], but returns the error as text.
    pub fn raw(json: &'a Value, path: &'a Path<'a>) -> Result<Self, String> {
        Self::try_raw(json, path).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_open`], but returns the error as text.
    pub fn open(json: &'a Value, path: &'a Path<'a>, object_name: &str, known: &[&str]) -> Result<Self, String> {
        Self::try_open(json, path, object_name, known).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_check`], but returns the path of the field and `error_message` as text.
    pub fn check(&self, known: &[&str], error_message: impl Fn() -> String) -> Result<(), String> {
        match self.unknown_field(known) {
            Some(name) => Err(self.says(name, error_message())),
            None => Ok(()),
        }
    }

    /// Like [`Self::try_optional`], but returns the error as text.
    pub fn given<T>(
        &self,
        name: &str,
        expected: impl Display,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, String> {
        self.try_optional(name, expected, read).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_required`], but returns the error as text.
    pub fn required<T>(
        &self,
        name: &str,
        expected: impl Display,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<T, String> {
        self.try_required(name, expected, read).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_integer`], but returns the error as text.
    pub fn integer(&self, name: &str, what: &str, min: u64, max: u64) -> Result<Option<u64>, String> {
        self.try_integer(name, what, min, max).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_word`], but returns the error as text.
    pub fn word<T: Copy>(&self, name: &str, keywords: &[(&str, T)]) -> Result<Option<T>, String> {
        self.try_word(name, keywords).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_required_word`], but returns the error as text.
    pub fn required_word<T: Copy>(&self, name: &str, keywords: &[(&str, T)]) -> Result<T, String> {
        self.try_required_word(name, keywords).map_err(|error| error.to_string())
    }

    /// Like [`Self::field_error`], but returns the error as text.
    pub fn says(&self, name: &str, message: impl Display) -> String {
        self.field_error(name, message).to_string()
    }
}

impl World {
    /// Like [`Self::try_new`], but returns the error as text.
    pub fn new(
        scenario: Arc<Scenario>,
        interventions: Arc<Vec<Intervention>>,
        options: Options,
    ) -> Result<Self, String> {
        Self::try_new(scenario, interventions, options).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_at_start`], but returns the error as text.
    pub fn at_start(&self) -> Result<World, String> {
        self.try_at_start().map_err(|error| error.to_string())
    }

    /// Like [`Self::try_node_named`], but returns the error as text.
    pub fn node_named(&self, name: NodeId, state: NodeState) -> Result<NodeId, &'static str> {
        self.try_node_named(name, state).map_err(RoleError::message)
    }
}

impl Timeline {
    /// Like [`Self::try_new`], but returns the error as text.
    pub fn new(
        scenario: Arc<Scenario>,
        interventions: Vec<Intervention>,
        options: Options,
        adversary: Option<Rc<dyn Adversary>>,
        judge: Option<Judge>,
    ) -> Result<Self, String> {
        Self::try_new(scenario, interventions, options, adversary, judge).map_err(|error| error.to_string())
    }
}

impl History {
    /// Like [`Self::try_push`], but returns the error as text.
    pub fn push(&mut self, entry: Entry) -> Result<(), String> {
        self.try_push(entry).map_err(|error| error.to_string())
    }
}
