//! The open epoch of a node: one chip for the batch of each node.

use crate::colour::Names;
use crate::protocols::facts::state_of;
use crate::protocols::logs::Look;
use crate::protocols::work::{Chip, OpenWork, Tally, Work};
use crate::state::run;
use consensus_engine::protocol::{NodeId, Wait};
use consensus_engine::protocols::ben_or_log::{BenOrLog, Standing};
use consensus_engine::simulation::World;

const TITLE: &str = "Batches of the open epoch";
const KEY: &str = "After the line come each node’s batches and its vote on each: in, out, or chosen by a \
                       coin. A dashed frame means that the vote is not decided yet.";
const STAGE_KEY: &str = "Each node gathers batches and votes them in or out; a dashed one is undecided. A seat fills when that node’s step has arrived.";
/// The most nodes among which a batch has room for the name of its first command.
const NAMED: usize = 3;

pub fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    Some(OpenWork::with_chips(world, viewer, TITLE, [KEY, STAGE_KEY], work))
}

fn work(world: &World, node: NodeId) -> Option<Work> {
    let state = state_of::<BenOrLog>(world, node)?;
    let Some(step) = state.last_step() else { return Some(Work::default()) };
    let vote = |is_in| if is_in { "in" } else { "out" };
    let names = Names::new(world.values());
    let chip = |owner: NodeId| {
        let (detail, look) = match state.standing(owner) {
            Standing::Gathering(true) => (String::new(), Look::Waiting),
            Standing::Voting(is_in) => (vote(is_in).to_owned(), Look::Waiting),
            Standing::Tossed(is_in) => (format!("coin: {}", vote(is_in)), Look::Waiting),
            Standing::Decided(true) => (vote(true).to_owned(), Look::Confirmed),
            Standing::Decided(false) => (vote(false).to_owned(), Look::Replaced),
            _ => return None,
        };
        let batch = state.batch(owner);
        let (name, colour) = batch.first().map(|command| names.of(*command)).unzip();
        let more = if batch.len() > 1 { "…" } else { "" };
        let name = name.filter(|_| usize::from(world.scenario().nodes) <= NAMED);
        let name = name.map_or(owner.to_string(), |name| format!("{owner}: {name}{more}"));
        Some(Chip::new(name, detail, colour.flatten(), look))
    };
    let (doing, kind, subject) = match step.round() {
        0 => {
            let kind = match step.number {
                1 => "Batch",
                2 => "Echo",
                _ => "Union",
            };
            (format!("gathers, step {} of 3", step.number), kind, format!("step {} of 3", step.number))
        }
        round if step.proposes() => (format!("proposals of round {round}"), "Proposals", format!("round {round}")),
        round => (format!("votes of round {round}"), "Votes", format!("round {round}")),
    };
    let Wait::Quorum { have, need, .. } = world.cluster().waits(node).pop()? else { return None };
    let notes = vec![format!("{doing}: heard {} of the {need} it needs", have.len()), doing];
    let work = Work::new(run::nodes(world).filter_map(chip).collect(), notes);
    Some(work.with_tally(Tally::quorum([kind, kind], have, need), subject))
}
