//! Runs one scenario on several protocols, and compares the results in a table.
//!
//! The protocols get the same nodes, script, clients, disks, seed and network model. The clients of a `log` also send
//! the same operations in the same order. The operations on a `register` or `kv` are drawn in the order of the
//! replies, which depends on the protocol.
//!
//! Delays are drawn for each message when it is sent, so they differ between protocols that send different messages.
//! The leader at the time of a crash can differ as well. The storm scenario in `www/scenarios` crashes the leader in
//! each protocol, and a test checks this.

use crate::session::{ScriptError, Session};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Problem, Setting, SettingKind, SettingValue, SettingsError};
use consensus_protocols::protocols::registry;
use consensus_simulation::diagnosis;
use consensus_simulation::properties::Status;
use consensus_simulation::replay::is_protocol_specific;
use consensus_simulation::report::Cost;
use consensus_simulation::scenario::{Action, Intervention, LEADER, Recording, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, World};

/// Why a run cannot be repeated on another protocol.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ComparisonError {
    /// A protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The user's interventions cannot be converted into a script.
    #[error(transparent)]
    Script(#[from] ScriptError),
    /// The script step at `index` applies only to the scenario's original `protocol`.
    #[error("script[{index}]: names a message or timer that only {protocol} has")]
    ProtocolSpecificStep { index: usize, protocol: &'static str },
}

/// The result of one protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProtocolResult {
    /// The protocol that was run.
    pub protocol: &'static AnyProtocol,
    /// Applied commands, messages, and message delays for each operation.
    pub cost: Option<Cost>,
    /// The number of leader changes, without the first election.
    pub leader_changes: u64,
    /// The time from the first crash of a leader to the first commit under a later leader, µs.
    pub recovery_us: Option<u64>,
    /// The first violation of a promised property.
    pub violated: Option<&'static str>,
}

/// Returns the protocols that replicate a log by means of a leader and a majority.
pub fn protocols() -> impl Iterator<Item = &'static AnyProtocol> {
    let uses_majority =
        |protocol: &&AnyProtocol| protocol.problem == Problem::Replication && protocol.liveness_condition.majority();
    registry::ALL.iter().copied().filter(uses_majority)
}

/// Converts `scenario` to the correct variant of `protocol`, keeping the settings that this protocol also accepts.
/// Fails if the script names a message or a timer, because those are specific to one protocol.
pub fn on_protocol(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, ComparisonError> {
    for (index, step) in scenario.script.iter().enumerate() {
        if is_protocol_specific(&step.verb) && protocol != scenario.protocol {
            return Err(ComparisonError::ProtocolSpecificStep { index, protocol: scenario.protocol.id });
        }
    }
    Ok(convert_settings(scenario, protocol))
}

/// Works like [`on_protocol`], but does not check the script.
pub fn convert_settings(scenario: &Scenario, protocol: &'static AnyProtocol) -> Scenario {
    let mut converted = Scenario { protocol, variant: "correct", ..scenario.clone() };
    converted.settings.retain(|(name, value)| {
        protocol.settings.iter().any(|setting| setting.name == *name && accepts_value(setting, *value))
    });
    converted
}

/// Returns whether `setting` accepts a value that was given to another protocol.
fn accepts_value(setting: &Setting, value: SettingValue) -> bool {
    match (setting.kind, value) {
        (SettingKind::Flag { .. }, SettingValue::Flag(_)) => true,
        (SettingKind::Integer { min, max, .. }, SettingValue::Integer(integer)) => (min..=max).contains(&integer),
        (SettingKind::Timeout { min, max, .. }, SettingValue::Range(low, high)) => min <= low && high <= max,
        _ => false,
    }
}

/// Converts the user's interventions in `recording` into a script that can run with other protocols, networks and
/// seeds. If the user crashed the leader and never restarted it, the script crashes whichever node leads at the time.
///
/// Grades depend on this conversion, so it fails unless the script reproduces the recording exactly.
pub(crate) fn with_faults(recording: Recording) -> Result<Scenario, ComparisonError> {
    let mut world = Session::initial_world(recording.clone())?;
    let mut changed = recording.clone();
    for intervention in &mut changed.interventions {
        while u64::from(world.events()) < intervention.event && world.step() {}
        if let Action::Step(Verb::Crash { node }) = &mut intervention.action {
            let restarts = |other: &Intervention| match other.action {
                Action::Step(Verb::Restart { node: restarted, .. }) => restarted == *node,
                _ => false,
            };
            if node.0 < world.scenario().nodes
                && world.leadership(*node).is_some()
                && !recording.interventions.iter().any(restarts)
            {
                *node = LEADER;
            }
        }
    }
    // `try_as_scenario` verifies the script with two full runs, and an interactive run lasts a simulated hour. To save
    // time, stop verifying one second after the last intervention.
    let verify_until = (world.now() + 1_000_000).next_multiple_of(1000);
    changed.scenario.stop.at_us = recording.scenario.stop.at_us.map(|at| at.min(verify_until));
    let mut scenario = Scenario { stop: recording.scenario.stop, ..Session::as_scenario(changed)? };
    // With different delays a step may not apply: for example, there may be no leader to crash.
    scenario.script.iter_mut().for_each(|step| step.optional = true);
    Ok(scenario)
}

/// Returns the longest time without a newly committed command, µs, after the first one.
pub(crate) fn standstill(world: &World) -> u64 {
    let mut times: Vec<u64> = world.account().commits().iter().map(|commit| commit.first.at).collect();
    if !times.is_empty() {
        times.push(world.now());
    }
    times.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or(0)
}

/// Runs `scenario` on `protocol` to its end.
pub fn run(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Session, ComparisonError> {
    let converted = on_protocol(scenario, protocol)?;
    Ok(Session::open(Recording::new(converted))?)
}

impl ProtocolResult {
    /// Computes the result from a finished run.
    pub fn of(world: &World) -> ProtocolResult {
        let recovery_us = leader_crashes(world).first().and_then(|(_, at)| {
            let next = world.leaderships().iter().find(|leadership| leadership.from > *at)?;
            Some(world.account().commit_from(next.from)?.first.at - at)
        });
        ProtocolResult {
            protocol: world.scenario().protocol,
            cost: Cost::of(world, usize::MAX),
            leader_changes: (world.leaderships().len() as u64).saturating_sub(1),
            recovery_us,
            violated: first_violation(world),
        }
    }

    fn markdown_row(&self) -> String {
        let or_dash = |text: Option<String>| text.unwrap_or_else(|| "–".to_owned());
        let cells = [
            self.protocol.title.to_owned(),
            or_dash(self.cost.map(|cost| cost.commands.to_string())),
            self.leader_changes.to_string(),
            or_dash(self.cost.map(|cost| cost.sent.to_string())),
            or_dash(self.cost.map(|cost| format_tenths(cost.messages))),
            or_dash(self.cost.and_then(|cost| cost.delays).map(format_tenths)),
            or_dash(self.recovery_us.map(|us| format!("{} ms", us / 1000))),
            self.violated.unwrap_or("none").to_owned(),
        ];
        format!("| {} |\n", cells.join(" | "))
    }
}

/// Returns the name of the first violated property. The monitor does not detect a missed liveness bound, so this also
/// consults the stall diagnosis.
fn first_violation(world: &World) -> Option<&'static str> {
    world.monitor().violated().map(|violation| violation.name).or_else(|| {
        let properties = diagnosis::properties(world);
        properties
            .iter()
            .find(|property| matches!(property.status, Status::Violated { .. }))
            .map(|property| property.name)
    })
}

/// Returns the node and the time, in µs, of each crash of a leader.
pub fn leader_crashes(world: &World) -> Vec<(NodeId, u64)> {
    let crashes = world.account().faults().map(|(_, event)| event).filter(|event| event.kind == EventKind::Crash);
    let was_leader = |node, at| {
        world
            .leaderships()
            .iter()
            .any(|leadership| leadership.node == node && leadership.from < at && leadership.to == Some(at))
    };
    crashes.map(|event| (event.node, event.at)).filter(|(node, at)| was_leader(*node, *at)).collect()
}

fn format_tenths(tenths: u64) -> String {
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// Formats the results as a Markdown table.
pub fn table(rows: &[ProtocolResult]) -> String {
    const HEADER: &str = "\
| Protocol | Commands committed | Leader changes | Messages | Messages per command | Message delays per command | \
Leader's crash to next commit | Promises broken |
|---|---|---|---|---|---|---|---|
";
    rows.iter().fold(HEADER.to_owned(), |table, row| table + &row.markdown_row())
}
