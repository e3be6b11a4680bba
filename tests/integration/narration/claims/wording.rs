//! Checks for text that is true but misleading: it mixes different moments, omits the cause, or uses obscure names.

use crate::claims::Checked;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_views::claims::{Claim, LogClaim, NetworkClaim, NodeClaim, PaxosClaim};
use consensus_views::colour;
use consensus_views::protocols::broadcast::words;
use consensus_views::protocols::picture::Picture;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::is_named;

/// Checks that the reason given for deposing a leader concerns the current election, or the one that the leader in the
/// title won.
pub(super) fn one_moment(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, view, .. } = *moment;
    let (summary, protocol) = (&view.headline.summary, world.scenario().protocol);
    let leader_in_title = summary.title.iter().find_map(|claim| match *claim {
        Claim::Log(LogClaim::Leads(node) | LogClaim::LeadsNow(node) | LogClaim::StillLeads(node)) => Some(node),
        _ => None,
    });
    // Each round of Multi-Paxos has one ballot number per node.
    let stride = if protocol.id == "multi-paxos" { witness.all.len() as u64 } else { 1 };
    let epochs = || witness.up.iter().filter_map(|node| world.cluster().summary(node)).map(|summary| summary.epoch);
    for claim in summary.claims() {
        let sentence = claim.sentence(protocol);
        match *claim {
            Claim::Network(NetworkClaim::TakenForDead { leader, .. } | NetworkClaim::GaveUp { leader }) => {
                let tenure = world.leaderships().iter().rev().find(|leadership| leadership.node == leader).unwrap();
                let successor = world
                    .leaderships()
                    .iter()
                    .find(|leadership| leadership.from > tenure.from && leadership.to.is_none());
                let challenged = successor.is_some_and(|next| epochs().any(|epoch| epoch > next.epoch));
                ensure!(leader_in_title != Some(leader), "“{sentence}”, but it leads");
                ensure!(
                    leader_in_title.is_some() || successor.is_none() || challenged,
                    "“{sentence}”, but it has a successor"
                );
                ensure!(
                    epochs().all(|epoch| epoch / stride <= tenure.epoch / stride + 1),
                    "“{sentence}” was elections ago"
                );
            }
            Claim::Network(NetworkClaim::LateElections { .. }) => {
                ensure!(
                    !sentence.contains(|character: char| character.is_ascii_digit()),
                    "“{sentence}” reads as a count"
                );
            }
            _ => {}
        }
    }
    Ok(())
}

/// Checks that a headline which counts too few nodes for a quorum names the recovering nodes, which do not count.
pub(super) fn missing_quorum(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, view, .. } = *moment;
    let recovering: NodeSet = witness.running().iter().filter(|node| world.cluster().recovering(*node)).collect();
    let counts = view.headline.summary.claims().any(|claim| match *claim {
        Claim::Log(LogClaim::Reaches { reached, quorum, .. }) => reached < quorum.need,
        Claim::Nodes(NodeClaim::TooFew { .. }) | Claim::Log(LogClaim::SideRule(_)) => true,
        _ => false,
    });
    let named = view.headline.summary.claims().any(|claim| *claim == Claim::Nodes(NodeClaim::Recovering(recovering)));
    ensure!(!counts || recovering.is_empty() || named, "{recovering:?} recover: {:?}", view.headline.lead);
    Ok(())
}

/// Checks that the list of guarantees cites no codes (capitals followed by digits), names commands as the log cells do,
/// and never compares a node with itself.
pub(super) fn guarantees(moment: &Moment<'_>) -> Checked {
    let is_code = |word: &str| {
        let letters = word.trim_end_matches(|character: char| character.is_ascii_digit());
        letters.len() >= 2 && letters.len() < word.len() && letters.bytes().all(|byte| byte.is_ascii_uppercase())
    };
    for line in &moment.view.properties.lines {
        ensure!(!line.source.split(|character: char| !character.is_alphanumeric()).any(is_code), "“{}”", line.source);
        let Some(why) = &line.why else { continue };
        let values = moment.world.values();
        for operation in moment.world.clients().history().iter().rev().take(50) {
            let (printed, cell) = (values.show(operation.command.value), colour::name(operation.command, values));
            let is_node = moment.witness.all.iter().any(|node| node.to_string() == printed);
            let mut words = why.split(|character: char| !character.is_alphanumeric());
            ensure!(printed == cell || is_node || words.all(|word| word != printed), "“{why}” beside {cell}");
        }
        for node in moment.witness.all.iter().filter(|node| why.contains(&format!("{node} has not delivered"))) {
            ensure!(!why.contains(&format!("which {node} ")) && !why.contains(&format!("where {node} ")), "“{why}”");
            ensure!(why.contains("its restart") == moment.witness.crashed.contains(node), "“{why}”");
        }
    }
    Ok(())
}

/// Checks that the caption of a broadcast reports a skipped message if and only if there is one.
pub(super) fn orders(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, view, .. } = *moment;
    let Picture::Orders(orders) = &*view.picture else { return Ok(()) };
    if view.cluster.perspective.is_some() || orders.earlier || orders.inversion.is_some() {
        return Ok(());
    }
    let order =
        |node: NodeId| world.application(node).delivered.iter().map(|delivery| delivery.command).collect::<Vec<_>>();
    let mut skips = Vec::new();
    for (node, other) in witness.all.iter().flat_map(|node| witness.all.iter().map(move |other| (node, other))) {
        let (own, theirs) = (order(node), order(other));
        let has = |index: usize| own.iter().any(|command| command.value == theirs[index].value);
        let pairs = (0..theirs.len()).flat_map(|later| (0..later).map(move |earlier| (earlier, later)));
        let skipped = pairs.filter(|(earlier, later)| !has(*earlier) && has(*later));
        skips.extend(skipped.map(|(earlier, later)| (node, theirs[later], theirs[earlier], other)));
    }
    let caption = words::order(orders).unwrap_or_default();
    let [start, delivered, _, lacked, end] = caption.split(['“', '”']).collect::<Vec<_>>()[..] else {
        ensure!(skips.is_empty(), "“{caption}”, but {:?}", skips[0]);
        return Ok(());
    };
    let is_reported = skips.iter().any(|(node, later, earlier, other)| {
        let nodes = start.starts_with(&format!("{node} ")) && end.contains(&format!(" {other} "));
        nodes && is_named(world, *later, delivered) && is_named(world, *earlier, lacked)
    });
    ensure!(is_reported, "“{caption}”");
    Ok(())
}

#[test]
fn a_typed_value_keeps_its_case_at_the_start_of_a_sentence() {
    let typed = || "iPad".to_owned();
    let claims = [
        Claim::Paxos(PaxosClaim::Chosen { ballot: 1, value: typed() }),
        Claim::Log(LogClaim::Unlogged { commands: vec![typed()], retried: false }),
        Claim::Log(LogClaim::EarlierEpoch { command: typed(), leader: NodeId(0) }),
    ];
    for claim in claims {
        let sentence = claim.sentence(registry::find("raft").unwrap());
        assert!(sentence.starts_with("“iPad” is"), "{sentence}");
    }
}
