//! The open epoch of a node: a chip for each batch with commands or with a coin, and one for the undecided rest.

use crate::colour::Names;
use crate::protocols::facts::state_of;
use crate::protocols::logs::Look;
use crate::protocols::work::{Chip, OpenWork, Tally, Work};
use crate::state::run;
use consensus_engine::protocol::{NodeId, Wait};
use consensus_engine::protocols::ben_or_log::{BenOrLog, Standing};
use consensus_engine::simulation::World;

const TITLE: &str = "Batches of the open epoch";
const KEY: &str = "After the line come the batches with commands, and the node’s vote on each: in, out, or chosen by a \
                       coin. A dashed frame means that the vote is not decided yet.";
const STAGE_KEY: &str = "Nodes vote each batch of commands in or out; dashed means undecided. Each box stands for a node, and fills when \
                         its message arrives.";
/// The most batches with commands that have room for the names of their nodes.
const NAMED: usize = 3;

pub fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    let votes = ["batches without commands", "vote or proposal"];
    Some(OpenWork { votes, ..OpenWork::with_chips(world, viewer, TITLE, [KEY, STAGE_KEY], work) })
}

fn work(world: &World, node: NodeId) -> Option<Work> {
    let state = state_of::<BenOrLog>(world, node)?;
    let Some(step) = state.last_step() else { return Some(Work::default()) };
    let vote = |is_in| if is_in { "in" } else { "out" };
    let names = Names::new(world.values());
    let is_blank = |owner: &NodeId| state.batch(*owner).is_empty();
    let has_room = run::nodes(world).filter(|owner| !is_blank(owner)).count() <= NAMED;
    let chip = |owner: NodeId| {
        let (detail, look) = match state.standing(owner) {
            Standing::Tossed(is_in) => (format!("coin: {}", vote(is_in)), Look::Waiting),
            _ if is_blank(&owner) => return None,
            Standing::Gathering(true) => (String::new(), Look::Waiting),
            Standing::Voting(is_in) => (vote(is_in).to_owned(), Look::Waiting),
            Standing::Decided(true) => (vote(true).to_owned(), Look::Confirmed),
            Standing::Decided(false) => (vote(false).to_owned(), Look::Replaced),
            _ => return None,
        };
        let batch = state.batch(owner);
        let (name, colour) = batch.first().map(|command| names.of(*command)).unzip();
        let more = if batch.len() > 1 { "…" } else { "" };
        let name = match name {
            Some(name) if has_room => format!("{owner}: {name}{more}"),
            Some(name) => format!("{name}{more}"),
            None => owner.to_string(),
        };
        let is_tossed = matches!(state.standing(owner), Standing::Tossed(_));
        Some(Chip { is_tossed, ..Chip::new(name, detail, colour.flatten(), look) })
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
    // The epoch also waits for the votes on batches that are empty, or unknown to this node.
    let open = run::nodes(world).filter(is_blank).filter(|owner| matches!(state.standing(*owner), Standing::Voting(_)));
    let rest = Some(open.count()).filter(|open| *open > 0);
    let rest = rest.map(|open| Chip::new(format!("+{open}"), "undecided", None, Look::Waiting));
    let mut chips: Vec<Chip> = run::nodes(world).filter_map(chip).chain(rest).collect();
    // Only the first chips may have room, and a coin must not be left out.
    chips.sort_by_key(|chip| !chip.is_tossed);
    let work = Work::new(chips, notes);
    Some(work.with_tally(Tally::quorum([kind, kind], have, need), subject))
}
