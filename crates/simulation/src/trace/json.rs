//! Writes the events of a run as JSON Lines, one object per event. `docs/file-formats.md` describes the format.

use super::{TraceEvent, TraceMessage, Tracer};
use crate::scenario::Scenario;
use crate::simulation::{Event, EventKind, MessageStatus, MilestoneKind, World};
use consensus_protocols::json::{command_to_json, fields_to_json};
use consensus_protocols::protocol::pseudocode::AppliedRule;
use consensus_protocols::protocol::{Command, Effect, Fact, Fields, NodeSet};
use serde_json::{Value as Json, json};

/// The version of the format.
const VERSION: u32 = 1;

/// An iterator that yields a header line describing the run, and then one line for each event.
pub struct JsonLines {
    header: Option<Json>,
    tracer: Tracer,
    timers: Vec<&'static str>,
    end: u32,
}

impl JsonLines {
    /// Creates an iterator over the events from the current state of `world` up to, but excluding, the event `end`.
    pub fn new(world: World, end: u32) -> JsonLines {
        let Scenario { protocol, variant, nodes, .. } = **world.scenario();
        let header = json!({"trace": VERSION, "protocol": protocol.id, "variant": variant, "nodes": nodes});
        JsonLines { header: Some(header), timers: protocol.timers(), tracer: Tracer::new(world), end }
    }

    /// Returns the world after the last event.
    pub fn world(&self) -> &World {
        self.tracer.world()
    }
}

impl Iterator for JsonLines {
    type Item = String;

    fn next(&mut self) -> Option<String> {
        if let Some(header) = self.header.take() {
            return Some(header.to_string());
        }
        if self.world().events() >= self.end {
            return None;
        }
        let event = self.tracer.next()?;
        let writer = Writer { world: self.world(), timers: &self.timers };
        Some(writer.event(&event).to_string())
    }
}

/// Converts events to JSON, looking up the names of values, message kinds and timers.
struct Writer<'a> {
    world: &'a World,
    timers: &'a [&'static str],
}

impl Writer<'_> {
    fn event(&self, traced: &TraceEvent) -> Json {
        let event = traced.event;
        let has_node = event.kind.local() || traced.message.is_some() || is_about_link(event.kind);
        let writes = traced.effects.iter().filter(|effect| matches!(effect, Effect::Persist)).count();
        let facts = traced.effects.iter().filter_map(|effect| match effect {
            Effect::Observe(fact) => Some(self.fact(*fact)),
            _ => None,
        });
        let violated = traced.milestones.iter().find_map(|milestone| match milestone {
            MilestoneKind::Violated { property } => Some(*property),
            _ => None,
        });
        let delivered = traced
            .delivered
            .iter()
            .map(|delivery| json!({"position": delivery.position, "command": self.command(delivery.command)}));
        let has_peer = is_about_link(event.kind) && event.peer != event.node;
        let has_cause = event.cause < traced.number;
        let timer_name = if traced.timer.is_some() { self.timers.get(usize::from(event.aux)) } else { None };
        // The rules of a broken variant describe how it departs from the protocol.
        let hides_variant = self.world.scenario().hides_variant();
        let shown_rules = traced.rules.iter().filter(|applied| !hides_variant || applied.rule.variant.is_none());

        without_empty(json!({
            "event": traced.number,
            "time_us": event.at,
            "kind": event_name(&event),
            "node": has_node.then_some(event.node),
            "peer": has_peer.then_some(event.peer),
            "cause": has_cause.then_some(event.cause),
            "message": traced.message.as_ref().map(|message| self.message(message)),
            "timer": timer_name,
            "request": traced.request.map(|command| self.command(command)),
            "rules": Json::from_iter(shown_rules.map(|rule| self.rule(rule))),
            "facts": Json::from_iter(facts),
            "writes": (writes > 0).then_some(writes),
            "durable": traced.durable,
            "sent": Json::from_iter(traced.sent.iter().map(|message| self.message(message))),
            "delivered": Json::from_iter(delivered),
            "answered": Json::from_iter(traced.answered.iter().map(|command| self.command(*command))),
            "state": state_after_handler(traced),
            "violated": violated,
        }))
    }

    fn message(&self, message: &TraceMessage) -> Json {
        let record = message.record;
        let kind = self.world.scenario().protocol.message_kinds().get(usize::from(record.kind));
        without_empty(json!({
            "id": message.id,
            "from": record.from,
            "to": record.to,
            "type": kind.map(|kind| kind.name),
            "fields": self.fields(&message.fields),
            "phase": message.phase,
            "handler": message.handler,
            // The two twins of a Byzantine sender are numbered from 1 in this format.
            "face": message.twin.map(|twin| twin + 1),
            "copy_of": (message.original != message.id).then_some(message.original),
            "lost": (record.status == MessageStatus::LostAtOnce).then_some(true),
        }))
    }

    fn fields(&self, fields: &Fields) -> Json {
        fields_to_json(fields, &|value| self.world.values().show(value))
    }

    fn command(&self, command: Command) -> Json {
        command_to_json(command, &|value| self.world.values().show(value))
    }

    fn rule(&self, applied: &AppliedRule) -> Json {
        json!({"name": applied.rule.name, "text": applied.sentence(&|value| self.world.values().show(value))})
    }

    fn fact(&self, fact: Fact) -> Json {
        let ballot_fact = |name, position, ballot, command| {
            let command = self.command(command);
            json!({"fact": name, "position": position, "ballot": ballot, "command": command})
        };
        let nodes = |nodes: NodeSet| nodes.iter().collect::<Vec<_>>();
        match fact {
            Fact::Leads { epoch } => json!({"fact": "leads", "epoch": epoch}),
            Fact::StepsDown => json!({"fact": "steps-down"}),
            Fact::Epoch { epoch } => json!({"fact": "epoch", "epoch": epoch}),
            Fact::Votes { epoch, candidate } => json!({"fact": "votes", "epoch": epoch, "candidate": candidate}),
            Fact::Appends { position, epoch, command } => {
                json!({"fact": "appends", "position": position, "epoch": epoch, "command": self.command(command)})
            }
            Fact::Truncates { from } => json!({"fact": "truncates", "position": from}),
            Fact::Compacts { position } => json!({"fact": "compacts", "position": position}),
            Fact::Commits { position } => json!({"fact": "commits", "position": position}),
            Fact::Members { position, members } => {
                json!({"fact": "members", "position": position, "members": nodes(members)})
            }
            Fact::Proposes { position, ballot, command } => ballot_fact("proposes", position, ballot, command),
            Fact::Accepts { position, ballot, command } => ballot_fact("accepts", position, ballot, command),
            Fact::Learns { position, ballot, command } => ballot_fact("learns", position, ballot, command),
            Fact::Late => json!({"fact": "late"}),
        }
    }
}

/// Summarises the node's state after an event, if the event ran one of its handlers.
fn state_after_handler(traced: &TraceEvent) -> Option<Json> {
    if !traced.event.runs_handler() {
        return None;
    }
    let summary = &traced.after.as_ref()?.summary;
    Some(json!({"role": summary.role, "epoch": summary.epoch, "last": summary.last, "committed": summary.committed}))
}

/// Removes the members of an object that are `null` or an empty list.
fn without_empty(mut object: Json) -> Json {
    if let Json::Object(members) = &mut object {
        members.retain(|_, value| !value.is_null() && value.as_array().is_none_or(|items| !items.is_empty()));
    }
    object
}

fn is_about_link(kind: EventKind) -> bool {
    matches!(kind, EventKind::Cut | EventKind::Join | EventKind::Slow)
}

fn event_name(event: &Event) -> &'static str {
    match event.kind {
        EventKind::Start if event.is_restart() => "restart",
        EventKind::Start => "start",
        EventKind::Arrive => "receive",
        EventKind::Lose => "lose",
        EventKind::Fire => "timer",
        EventKind::Ask if event.runs_handler() => "request",
        EventKind::Ask => "lost-request",
        EventKind::Write => "durable",
        EventKind::Crash => "crash",
        EventKind::Wipe => "lose-disk",
        EventKind::Pause => "pause",
        EventKind::Resume => "resume",
        EventKind::Partition => "partition",
        EventKind::Heal => "heal",
        EventKind::Cut => "cut",
        EventKind::Join => "join",
        EventKind::Drop => "drop",
        EventKind::Duplicate => "duplicate",
        EventKind::Delay => "delay",
        EventKind::Slow => "slow",
        EventKind::Skew => "skew",
        EventKind::Rule => "rule",
        EventKind::TakeOver => "take-over",
        EventKind::Destabilize => "destabilize",
        EventKind::Stabilize => "stabilize",
        EventKind::StartAdversary => "start-adversary",
        EventKind::StopAdversary => "stop-adversary",
    }
}
