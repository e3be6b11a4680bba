//! `consensus storm`: runs the commands and faults of one scenario on several log replication protocols, and prints a
//! table that compares the results.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input::{self, Source};
use crate::output::{notice, print};
use anyhow::{Context, Result, bail};
use consensus_engine::comparison::{self, ProtocolResult};
use consensus_engine::session::Session;
use consensus_presentation::lanes::with_same_faults;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Problem;
use consensus_protocols::protocols::registry;
use consensus_simulation::report::INCONCLUSIVE;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::EndReason;

/// Run one scenario on several protocols and compare them in a table
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// The log replication protocols to compare, separated by commas [default: multi-paxos, raft, zab and vr, plus pbft
    /// if the scenario has Byzantine nodes]
    #[arg(long, value_name = "A,B")]
    protocols: Option<String>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let source = input::display_name(&arguments.source.source);
    let recording = arguments.source.recording()?;
    // The faults and commands that a link has recorded become steps of the script.
    let has_changes = !recording.interventions.is_empty();
    let scenario = if has_changes { Session::as_scenario(recording)? } else { recording.scenario };
    let protocols = match &arguments.protocols {
        Some(ids) => ids.split(',').map(|id| find_protocol(id, &scenario)).collect::<Result<Vec<_>>>()?,
        None => default_protocols(&scenario),
    };
    let mut rows = Vec::new();
    let mut is_violated = false;
    let mut is_inconclusive = false;
    for protocol in protocols {
        let location = format!("{source}: {}", protocol.id);
        let adapted = with_same_faults(&scenario, protocol).prefix_error(&location)?;
        let session = comparison::run(&adapted, protocol).prefix_error(&location)?;
        // Warn if there are more Byzantine nodes than the protocol tolerates.
        if let Some(excess) = session.world().too_many_byzantine() {
            notice(format!("{} is outside its model: {} ({}).", protocol.title, excess.breach, excess.by));
        }
        if let Some(EndReason::Rejected(message)) = session.world().ended() {
            bail!("{location}: {message}");
        }
        let row = ProtocolResult::of(session.world());
        is_violated |= row.violated.is_some();
        // If a property check was inconclusive, the table must not report that nothing was violated.
        let world = session.world();
        let inconclusive =
            (world.monitor().is_inconclusive() || world.cut_short_by().is_some()).then_some(INCONCLUSIVE);
        is_inconclusive |= inconclusive.is_some();
        rows.push(ProtocolResult { violated: row.violated.or(inconclusive), ..row });
    }
    print(comparison::table(&rows).trim_end())?;
    Ok(Exit::of_check(is_violated, is_inconclusive))
}

/// Returns the leader-based protocols with majority quorums, plus PBFT if the scenario uses PBFT or Byzantine nodes.
fn default_protocols(scenario: &Scenario) -> Vec<&'static AnyProtocol> {
    let is_byzantine = scenario.setup().has_byzantine_nodes() || scenario.protocol.tolerates_byzantine_faults();
    let mut protocols: Vec<_> = comparison::protocols().collect();
    if is_byzantine {
        protocols.extend(registry::ALL.iter().copied().filter(|protocol| protocol.tolerates_byzantine_faults()));
    }
    protocols
}

/// Returns the protocol with this id, if it can run the scenario.
fn find_protocol(id: &str, scenario: &Scenario) -> Result<&'static AnyProtocol> {
    let has_byzantine_nodes = scenario.setup().has_byzantine_nodes();
    let is_eligible = |protocol: &&AnyProtocol| {
        protocol.problem == Problem::Replication && (protocol.allows_byzantine_nodes() || !has_byzantine_nodes)
    };
    let eligible = || registry::ALL.iter().copied().filter(is_eligible);
    eligible().find(|protocol| protocol.id == id).with_context(|| {
        let requirement = if has_byzantine_nodes { " and whose nodes can be Byzantine" } else { "" };
        let known = eligible().map(|protocol| protocol.id).collect::<Vec<_>>().join(", ");
        format!("--protocols: {id:?} is not a protocol that replicates a log{requirement}; choose from {known}")
    })
}
