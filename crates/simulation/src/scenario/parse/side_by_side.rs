//! Reads the lanes of a link or a lesson.

use super::{MODELS, read_variant};
use crate::scenario::error::ScenarioError;
use crate::scenario::fields::{FieldError, Object, array};
use crate::scenario::format::{Scenario, Step};
use crate::scenario::json::Path;
use crate::scenario::names::Names;
use crate::scenario::side_by_side::{LANES, LaneSetup, SharedAction, SideBySide};
use crate::scenario::{node_name, script};
use consensus_protocols::protocol::MAX_NODES;
use serde_json::Value;

impl LaneSetup {
    /// Reads a lane. A missing protocol or network model is that of `source`.
    fn read(json: &Value, path: &Path<'_>, source: &Scenario) -> Result<LaneSetup, ScenarioError> {
        let object = Object::open(json, path, "a lane", &["protocol", "variant", "network", "crashes_are_pauses"])?;
        let protocols = Vec::from_iter(LaneSetup::protocols().map(|protocol| (protocol.id, protocol)));
        let protocol = object.word("protocol", &protocols)?.unwrap_or(source.protocol);
        Ok(LaneSetup {
            protocol,
            variant: read_variant(&object, protocol)?,
            model: object.word("network", MODELS)?.unwrap_or(source.network.model),
            crashes_are_pauses: object.optional("crashes_are_pauses", "true or false", Value::as_bool)? == Some(true),
        })
    }
}

impl SideBySide {
    /// Reads an array of lanes that have the size of `source`, and no actions.
    pub fn read_lanes(json: &Value, path: &Path<'_>, source: &Scenario) -> Result<SideBySide, ScenarioError> {
        if !SideBySide::supports(source) {
            let expected = "a scenario with a built-in replicated log or broadcast, and the random scheduler";
            return Err(FieldError::expected(path, expected).into());
        }
        let items = array(json, path, "an array of lanes")?;
        if !LANES.contains(&items.len()) {
            let expected = format_args!("{} to {} lanes", LANES.start(), LANES.end());
            return Err(FieldError::invalid(path, expected, items.len()).into());
        }
        let lanes =
            items.iter().enumerate().map(|(index, lane)| LaneSetup::read(lane, &Path::Index(path, index), source));
        Ok(SideBySide { nodes: source.nodes, lanes: lanes.collect::<Result<_, _>>()?, actions: Vec::new() })
    }

    pub(super) fn read(json: &Value, path: &Path<'_>, source: &Scenario) -> Result<SideBySide, ScenarioError> {
        let object = Object::open(json, path, "runs side by side", &["nodes", "lanes", "actions", "leaders"])?;
        let lanes = object.required("lanes", "an array of lanes", Some)?;
        let mut side_by_side = SideBySide::read_lanes(lanes, &object.path_of("lanes"), source)?;
        side_by_side.nodes =
            object.integer("nodes", "a number", 1, MAX_NODES as u64)?.map_or(source.nodes, |nodes| nodes as u8);

        // An action keeps its ids when the clusters shrink.
        let context =
            script::Context { nodes: MAX_NODES as u8, names: &Names::of(source.protocol), values: &[], manual: false };
        let steps = script::steps(
            object.required("actions", "an array of steps", Some)?,
            &object.path_of("actions"),
            &context,
        )?;
        let leaders = object.required("leaders", "a node or null for each action", |json| {
            json.as_array().filter(|leaders| leaders.len() == steps.len())
        })?;
        for (Step { at_us, verb, .. }, leader) in steps.into_iter().zip(leaders) {
            let Some(at_us) = at_us.filter(|_| SharedAction::allows(&verb)) else {
                return Err(object
                    .expected("actions", "faults of nodes and links, and their repairs, with times")
                    .into());
            };
            let leader = node_name::read(leader, MAX_NODES as u8);
            side_by_side.actions.push(SharedAction { at_us, verb, leader });
        }
        Ok(side_by_side)
    }
}
