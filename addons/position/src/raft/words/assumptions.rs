//! Writes the assumptions that accompany the analysis of a user's Raft logs.

use super::Context;
use crate::raft::cluster::ANY_TERM;
use consensus_simulation::english::{count, form};

/// Describes the assumed protocol, cluster size and terms. For logs that can occur, it adds the assumptions about
/// future events.
pub(crate) fn assumptions(context: Context<'_>, is_possible: bool) -> String {
    let cluster = context.cluster;
    let terms = match (cluster.latest(), cluster.leader) {
        (ANY_TERM, _) if cluster.max_terms.iter().all(|&max_term| max_term == ANY_TERM) => "any current terms".into(),
        (ANY_TERM, _) => "any current term where none is given".into(),
        (latest, Some((leader, term))) => {
            format!("that {} leads term {term}, with no term after {latest}", context.name(leader))
        }
        (latest, None) => format!("no term after {latest}"),
    };
    let mut text = format!(
        "Assumes Raft's Figure 2 without no-ops, a cluster of {}, and {terms}.",
        count(cluster.size(), "node", "nodes")
    );
    if is_possible && cluster.size() > 1 {
        text += " A safe entry need not be chosen yet, and commitIndex can be lower still. No deposed leader still \
                 appends or sends entries";
        text += match cluster.leader {
            Some((_, term)) if term < cluster.latest() => ", except that the named one may append.",
            _ => ".",
        };
        let down = context.input.nodes.iter().filter(|node| node.down).count();
        if down > 0 {
            text += form(down, " The crashed node may restart later.", " The crashed nodes may restart later.");
        }
    }
    text
}
