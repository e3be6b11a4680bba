//! Checks for text that is true but misleading: it mixes different moments, omits the cause, or uses obscure names.

use crate::claims::Checked;
use consensus_protocols::protocol::NodeId;
use consensus_views::colour;
use consensus_views::protocols::broadcast::words;
use consensus_views::protocols::picture::Picture;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::is_named;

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
