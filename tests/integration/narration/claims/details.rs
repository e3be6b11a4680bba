//! Checks the text of the detail panels (messages, nodes and events) and the summary of the space-time diagram against
//! the run.

use crate::claims::Checked;
use consensus_figures::spacetime::commits::Commits;
use consensus_figures::spacetime::{Confirmation, Summary};
use consensus_narration::details::messages::Messages;
use consensus_narration::details::node::{NodeDetail, WorldBefore};
use consensus_narration::events::detail::EventDetail;
use consensus_narration::events::outcome::Outcome;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_simulation::simulation::{EventKind, MilestoneKind, World};
use test_support::visitor::Moment;
use test_support::{ensure, witness};

/// Returns the words of a text that contain a digit: numbers, nodes and the names of commands.
fn numeric_tokens(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|character: char| !character.is_alphanumeric());
    words.filter(|word| word.contains(|character: char| character.is_ascii_digit())).map(str::to_lowercase)
}

fn entry(world: &World, node: NodeId, position: u64) -> Option<Command> {
    let delivered = || {
        world
            .application(node)
            .delivered
            .iter()
            .find(|delivery| delivery.position == position)
            .map(|delivery| delivery.command)
    };
    world.cluster().log_entry(node, position).map(|entry| entry.command).or_else(delivered)
}

/// Checks one message in flight: half of the time the oldest, whose sender has had most time to change.
pub(super) fn message(moment: &Moment<'_>) -> Checked {
    let world = moment.world;
    let rank = if world.events().is_multiple_of(2) {
        0
    } else {
        world.events() as usize / 2 % world.in_flight().count().max(1)
    };
    let Some((slot, flight)) = world.oldest_first(|_| true).nth(rank) else { return Ok(()) };
    let line = Messages::only(world, world.now(), flight.id).lines.remove(0);
    let (sentence, sender) = (&line.sentence, flight.from);
    let then = moment.session.at(flight.sent + 1);
    let fields = world.cluster().message_fields(slot, &|value| world.values().show(value));
    let contents = world.message_contents(slot);
    let mut facts = format!("{sender} {} {fields:?} {}", flight.to, contents.commands.len());
    let mut named: Vec<Command> = contents.commands.iter().map(|(_, command)| *command).collect();
    for reference in [line.references.previous, line.references.stored, line.references.committed] {
        let real = entry(&then, sender, reference.position);
        // A message that waited for the disk may leave before the node has the entry that it has now.
        ensure!(
            reference.command.is_none() || real.is_none() || reference.command == real,
            "“{sentence}”: it had {real:?}"
        );
        named.extend(reference.command);
    }
    facts.extend(named.iter().map(|command| format!(" {}", world.values().show(command.value))));
    let facts: Vec<String> = numeric_tokens(&facts).collect();
    ensure!(numeric_tokens(sentence).all(|token| facts.contains(&token)), "“{sentence}” has more than {facts:?}");
    // The engine reports only the role of a Byzantine node's first twin.
    let role = if world.byzantine_nodes().contains(sender) { None } else { line.role };
    let Some(role) = role else { return Ok(()) };
    // A message that waited for the disk was made by one of the handlers since the write began.
    let event = world.trace().events[flight.sent as usize];
    if event.kind == EventKind::Duplicate {
        // The sender's role may have changed since it sent the original.
        return Ok(());
    }
    let first = if event.kind == EventKind::Write { event.cause } else { flight.sent };
    let mut world = moment.session.at(first);
    while world.cluster().role(sender) != Some(role) {
        ensure!(world.events() <= flight.sent && world.step(), "“{sentence}”: it was no {role:?}");
    }
    Ok(())
}

/// Checks that the descriptions of one node's variables mention only numbers from its state.
pub(super) fn node(moment: &Moment<'_>) -> Checked {
    let world = moment.world;
    let node = NodeId((world.events() % u32::from(world.scenario().nodes)) as u8);
    let Some(summary) = world.cluster().summary(node) else { return Ok(()) };
    let detail = NodeDetail::of(moment.session, node, &mut WorldBefore::default());
    for variable in detail.durable.iter().chain(&detail.volatile) {
        let Some(sentence) = &variable.sentence else {
            ensure!(
                !crate::has_view(world.scenario().protocol),
                "add {} to `meanings` in the protocol’s view, in crates/views/src/protocols",
                variable.name
            );
            continue;
        };
        let mut facts: Vec<String> = numeric_tokens(&variable.value).chain(numeric_tokens(variable.name)).collect();
        match sentence {
            _ if sentence.contains("committed") => facts = vec![summary.committed.to_string()],
            _ if sentence.contains("ends at") => facts = vec![summary.last.to_string()],
            _ if sentence.contains("waits for round") => facts = vec![(summary.epoch + 1).to_string()],
            _ => {}
        }
        let commands: Vec<Command> = facts.iter().filter_map(|fact| entry(world, node, fact.parse().ok()?)).collect();
        for command in commands {
            facts.extend(numeric_tokens(&world.values().show(command.value)));
        }
        ensure!(
            numeric_tokens(sentence).all(|token| facts.contains(&token)),
            "“{sentence}”, but {} is {}",
            variable.name,
            variable.value
        );
        if sentence.contains("no committed entry") || sentence.contains("has not decided") {
            ensure!(summary.committed == 0, "“{sentence}”");
        }
    }
    ensure!(!world.paused(node) || detail.pending.iter().all(|timer| timer.due_us.is_none()), "{node} is paused");
    Ok(())
}

/// Checks the line of each first delivery in the list of events.
pub(super) fn events(moment: &Moment<'_>) -> Checked {
    let world = moment.world;
    let milestones =
        world.trace().milestones.iter().filter(|milestone| matches!(milestone.kind, MilestoneKind::Delivered { .. }));
    for outcome in milestones.flat_map(|milestone| Outcome::of(world, milestone.event)) {
        let Outcome::Delivered { node, position, command } = outcome else { continue };
        let first = moment.witness.deliveries.iter().find(|delivery| delivery.position == position).unwrap();
        ensure!(first.node == node && command.is_none_or(|shown| shown == first.command), "{outcome:?}, but {first:?}");
        let committed = outcome.words(world).contains("committed");
        ensure!(!committed || world.scenario().protocol.problem == Problem::Replication, "there is no log");
    }
    Ok(())
}

/// Checks the space-time diagram's counts of crashes, leaders and commits, and its longest time without a leader.
pub(super) fn history(moment: &Moment<'_>) -> Checked {
    let (world, witness) = (moment.session.head(), moment.witness);
    let (summary, trace) = (Summary::of(moment.session), world.trace());
    ensure!(summary.crashes == trace.events.iter().filter(|event| event.kind == EventKind::Crash).count());
    let elected = trace.milestones.iter().filter(|milestone| matches!(milestone.kind, MilestoneKind::Elected { .. }));
    ensure!(summary.led == elected.clone().map(|milestone| milestone.node).collect::<NodeSet>());
    let protocol = world.scenario().protocol;
    if protocol.problem == Problem::Replication && protocol.leader_word.is_some() && !moment.has_broken_rules() {
        // The trace lacks the elections of second twins.
        let knows_leaders = world.byzantine_nodes().is_empty();
        ensure!(summary.leaders == knows_leaders.then(|| elected.count()));
        let all = || world.leaderships().iter();
        let leaderless_times = all()
            .filter_map(|led| led.to)
            .filter(|at| !all().any(|led| led.from <= *at && led.to.is_none_or(|to| to > *at)));
        let gap = |at: u64| all().map(|led| led.from).filter(|from| *from > at).min().unwrap_or(world.now()) - at;
        ensure!(
            !knows_leaders || summary.longest_gap == leaderless_times.map(gap).max().unwrap_or(0),
            "the gap is not {}",
            summary.longest_gap
        );
        let mut commits = Commits::default();
        commits.read(world.account());
        for leadership in all() {
            let during = leadership.from..=leadership.to.unwrap_or(world.now());
            let firsts =
                (1..).map_while(|position| witness.deliveries.iter().find(|delivery| delivery.position == position));
            let commit_count =
                firsts.filter(|delivery| delivery.node == leadership.node && during.contains(&delivery.at)).count();
            ensure!(
                commits.by(leadership.node, *during.start(), *during.end()) == commit_count,
                "{leadership:?} has {commit_count}"
            );
        }
    }
    // Explaining a commit plays the run several times.
    if world.events().is_multiple_of(8) { last_commit(moment) } else { Ok(()) }
}

/// Checks that the nodes which are said to have acknowledged the last commit had the entry.
fn last_commit(moment: &Moment<'_>) -> Checked {
    let mut milestones = moment.world.trace().milestones.iter().rev();
    let last = milestones.find_map(|milestone| match milestone.kind {
        MilestoneKind::Delivered { position } => Some((milestone.event, position)),
        _ => None,
    });
    let Some((event, last)) = last else { return Ok(()) };
    let detail = EventDetail::of(moment.session, event).unwrap();
    let (before, after) = (moment.session.at(event), moment.session.at(event + 1));
    let has_entry = |node: NodeId, position: u64| {
        let command = moment
            .witness
            .deliveries
            .iter()
            .find(|delivery| delivery.position == position)
            .map(|delivery| delivery.command);
        moment.witness.crashed.contains(node) || entry(&after, node, position) == command
    };
    let quorum = detail.quorum.as_ref().map_or(NodeSet::default(), |(nodes, _)| *nodes);
    ensure!(quorum.iter().all(|node| has_entry(node, last)), "not all of {quorum:?} had position {last}");
    let Some(found) = Confirmation::of(moment.session, &detail) else { return Ok(()) };
    let mut committed = before.max_delivered_index() + 1..=last;
    ensure!(committed.any(|position| found.acknowledged.iter().all(|node| has_entry(node, position))), "{found:?}");
    ensure!(found.have == found.acknowledged.len() + 1 && found.have >= witness::quorum(&before), "{found:?}");
    Ok(())
}

#[test]
fn a_guarantee_that_is_not_promised_says_first_what_has_happened() {
    use consensus_narration::details::properties::Properties;
    use consensus_narration::details::words::status;
    let scenario = consensus_simulation::scenario::library::find("fifo-two-orders").unwrap().try_scenario().unwrap();
    let mut session = consensus_engine::session::Session::try_new(scenario).unwrap();
    session.run();
    let lines = Properties::of(&session).lines;
    let of = |name| status(lines.iter().find(|line| line.name == name).unwrap(), session.scenario().protocol.problem);
    let expected = ["holds", "holds so far; not promised", "violated in this run; not promised"];
    assert_eq!(["FIFO order", "Causal order", "Total order"].map(of), expected);
}
