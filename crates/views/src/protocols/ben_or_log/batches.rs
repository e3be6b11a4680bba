//! Shows each node's progress in the current epoch of the randomised log.
//!
//! In an epoch, every node contributes a batch of commands, and the nodes run Ben-Or to vote each batch in or out. A
//! batch gets a *chip* (a small label) if it has commands, or if a coin toss chose the vote on it. One more chip counts
//! the other undecided batches.

use crate::colour::Names;
use crate::protocols::facts::state_of;
use crate::protocols::logs::EntryStyle;
use crate::protocols::work::{Chip, OpenWork, Tally, Work};
use crate::state::run;
use consensus_protocols::protocol::{NodeId, Wait};
use consensus_protocols::protocols::ben_or_log::{BenOrLog, Standing};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;

const TITLE: &str = "Batches of the open epoch";
const FIGURE_LEGEND: &str = "After the line come the batches with commands, and the node’s vote on each: in, out, or \
                             chosen by a coin. A dashed frame means that the vote is not decided yet.";
const PAGE_LEGEND: &str = "Nodes vote each batch of commands in or out; dashed means undecided. Each box stands for a \
                           node, and fills when its message arrives.";
/// With more non-empty batches than this, the chips omit the batches' owners to save space.
const MAX_BATCHES_WITH_OWNER: usize = 3;

/// Returns the progress of all nodes, or only that of `viewer` if one is given.
pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    // The legend's names for the acknowledgement symbol and the vote symbol.
    let votes = ["batches without commands", "vote or proposal"];
    Some(OpenWork { votes, ..OpenWork::with_chips(world, viewer, TITLE, [FIGURE_LEGEND, PAGE_LEGEND], node_progress) })
}

fn node_progress(world: &World, node: NodeId) -> Option<Work> {
    let state = state_of::<BenOrLog>(world, node)?;
    let Some(step) = state.last_step() else { return Some(Work::default()) };
    let (activity, kind, subject) = match step.round() {
        // Before the first round of voting, the nodes exchange their batches in three steps.
        0 => {
            let kind = match step.number {
                1 => "Batch",
                2 => "Echo",
                _ => "Union",
            };
            (format!("gathers, step {} of 3", step.number), kind, format!("sharing, {} of 3", step.number))
        }
        round if step.proposes() => (format!("proposals of round {round}"), "Proposals", format!("round {round}")),
        round => (format!("votes of round {round}"), "Votes", format!("round {round}")),
    };
    let Wait::Quorum { have, need, .. } = world.cluster().waits(node).pop()? else { return None };
    let notes = vec![format!("{activity}: heard {} of the {need} it needs", have.len()), activity];
    let chips = chips(world, state);
    let work = Work { step: Some(plain_step(world, state, step.round() > 0)), ..Work::new(chips, notes) };
    Some(work.with_tally(Tally::quorum([kind, kind], have, need), subject))
}

/// Says in a few words what a node does with the batch that matters most: one with a coin, or else one that it votes
/// against, or else all that it knows.
fn plain_step(world: &World, state: &BenOrLog, is_voting: bool) -> String {
    let names = Names::new(world.values());
    let first_command = |owner: NodeId| state.batch(owner).first().map(|command| names.of(*command).0.to_string());
    let batch_with = |standing: Standing| {
        let owners = || run::nodes(world).filter(|owner| state.standing(*owner) == standing);
        owners().find_map(first_command).or_else(|| owners().next().map(|owner| format!("{owner}’s")))
    };
    let notable = [
        (Standing::Tossed(false), "coin:", "out"),
        (Standing::Tossed(true), "coin:", "in"),
        (Standing::Voting(false), "votes", "out"),
    ];
    if let Some(step) =
        notable.into_iter().find_map(|(standing, verb, vote)| Some(format!("{verb} {} {vote}", batch_with(standing)?)))
    {
        return step;
    }
    let known: Vec<String> = run::nodes(world).filter_map(first_command).collect();
    match &known[..] {
        _ if is_voting => "votes all in".to_owned(),
        [] => "shares".to_owned(),
        [_] | [_, _] => format!("shares {}", known.join(", ")),
        _ => format!("shares {} batches", known.len()),
    }
}

fn chips(world: &World, state: &BenOrLog) -> Vec<Chip> {
    let names = Names::new(world.values());
    let is_empty = |owner: &NodeId| state.batch(*owner).is_empty();
    let show_owner = run::nodes(world).filter(|owner| !is_empty(owner)).count() <= MAX_BATCHES_WITH_OWNER;
    let mut chips: Vec<Chip> =
        run::nodes(world).filter_map(|owner| batch_chip(state, owner, &names, show_owner)).collect();

    // The epoch also waits for the votes on batches that are empty, or unknown to this node.
    let is_undecided = |owner: &NodeId| matches!(state.standing(*owner), Standing::Voting(_));
    let undecided = run::nodes(world).filter(is_empty).filter(is_undecided).count();
    if undecided > 0 {
        chips.push(Chip::new(format!("+{undecided}"), "undecided", None, EntryStyle::Waiting));
    }
    // Put coin tosses first, so that they stay visible if not all chips fit.
    chips.compact_sort_by_key(|chip| !chip.is_tossed);
    chips
}

/// Returns the chip for the batch of `owner`, or `None` if that batch is not shown individually.
fn batch_chip(state: &BenOrLog, owner: NodeId, names: &Names<'_>, show_owner: bool) -> Option<Chip> {
    let batch = state.batch(owner);
    let standing = state.standing(owner);
    let vote = |is_in| if is_in { "in" } else { "out" };
    let (detail, style) = match standing {
        Standing::Tossed(is_in) => (format!("coin: {}", vote(is_in)), EntryStyle::Waiting),
        _ if batch.is_empty() => return None,
        Standing::Gathering(true) => (String::new(), EntryStyle::Waiting),
        Standing::Voting(is_in) => (vote(is_in).to_owned(), EntryStyle::Waiting),
        Standing::Decided(true) => (vote(true).to_owned(), EntryStyle::Confirmed),
        Standing::Decided(false) => (vote(false).to_owned(), EntryStyle::Replaced),
        _ => return None,
    };
    let ellipsis = if batch.len() > 1 { "…" } else { "" };
    let (name, colour) = match batch.first().map(|command| names.of(*command)) {
        Some((name, colour)) if show_owner => (format!("{owner}: {name}{ellipsis}"), colour),
        Some((name, colour)) => (format!("{name}{ellipsis}"), colour),
        None => (owner.to_string(), None),
    };
    let is_tossed = matches!(standing, Standing::Tossed(_));
    Some(Chip { is_tossed, ..Chip::new(name, detail, colour, style) })
}
