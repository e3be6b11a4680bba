//! The words beside a node: what it does, and as many further facts as its row has room for.

use super::content::Content;
use super::sizes::Sizes;
use crate::geometry::Rect;
use crate::protocols::logs::List;
use crate::protocols::paxos;
use crate::protocols::picture::Picture;
use crate::stage::words;
use crate::state::cluster::Status;
use crate::text;
use consensus_engine::protocol::{NodeId, Problem};

/// The gap between two facts in one line, px.
const GAP: f64 = 8.0;

/// What a line beside a node tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RoleKind {
    /// What the node does, in bold.
    Status,
    /// The learner's bet.
    Bet,
    Fact,
}

/// A line beside a node.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct RoleLine {
    pub text: String,
    pub kind: RoleKind,
}

/// Returns the words that fit into `area`: one below the other, or side by side in a low area.
pub(super) fn lines(
    content: &Content<'_>,
    id: NodeId,
    face: usize,
    area: Rect,
    font: f64,
    sizes: &Sizes,
) -> Vec<RoleLine> {
    let second = content.split_faces().and_then(|faces| faces.second_of(id));
    let cluster = content.cluster;
    let node = if face > 0
        && let Some(second) = second
    {
        &second.node
    } else {
        &cluster.nodes[id.index()]
    };
    let status = if cluster.is_outdated(node) { words::OLD_LEADER.to_owned() } else { words::status(node) };
    let mut facts = Vec::new();
    facts.extend(sizes.many.then(|| (id.to_string(), RoleKind::Fact)));
    facts.extend(second.map(|_| (words::face(face), RoleKind::Status)));
    facts.push((status, RoleKind::Status));
    let tally = content.inboxes.tally.filter(|(asker, ..)| *asker == id);
    facts.extend(tally.map(|(_, have, need)| (words::tally(have, need), RoleKind::Fact)));
    if let (Some(faces), None) = (content.faces, second) {
        facts.push((words::hears(faces.heard_by(id), sizes.many), RoleKind::Fact));
    }
    let bet = content.bets.iter().position(|bet| *bet == id);
    facts.extend(bet.map(|index| (words::your_bet(index), RoleKind::Bet)));
    // The list of a crashed node shows its disk.
    let is_empty = |list: &List| !list.earlier && list.before.is_none() && list.cells.iter().all(Option::is_none);
    let has_no_log = node.status == Status::Crashed
        && content.problem == Problem::Replication
        && cluster.perspective.is_none()
        && content.cells().next().is_some()
        && content.disagreement().is_none()
        && content.logs.lists.get(id.index()).is_some_and(|list| is_empty(list));
    match content.picture {
        // The other pictures number the epochs themselves.
        Picture::Lists if cluster.shows_epoch(node) && !sizes.many => {
            facts.push((words::epoch(cluster.epoch_word, node.epoch), RoleKind::Fact));
        }
        Picture::Lists if has_no_log => facts.push((words::NO_LOG_ON_DISK.to_owned(), RoleKind::Fact)),
        Picture::Attempts(attempts) if !attempts.detailed => {
            let wants = attempts.wants[id.index()].iter();
            facts.extend(wants.map(|value| (format!("{} {}", paxos::words::WANTS, value.text), RoleKind::Fact)));
        }
        _ => {}
    }
    facts.extend((node.slow_ms > 0).then(|| (words::slow(node.slow_ms), RoleKind::Fact)));
    facts.retain(|(text, _)| !text.is_empty() && area.height > 0.0);

    let (mut lines, mut left) = (Vec::new(), area.width);
    let most = (area.height / (1.15 * font)).floor().max(1.0) as usize;
    for (fact, kind) in facts {
        let bold = kind != RoleKind::Fact;
        if sizes.compact || sizes.many {
            let fits = text::width(&fact, font, bold) <= left;
            if fits || kind == RoleKind::Status && lines.iter().all(|line: &RoleLine| line.kind != kind) {
                let text = text::truncated(&fact, font, bold, left);
                left -= text::width(&text, font, bold) + GAP;
                lines.push(RoleLine { text, kind });
            }
            continue;
        }
        // A word that is too long breaks after its hyphen.
        let wrap = |words: &str| text::wrap(words, font, bold, area.width);
        let wrapped = wrap(&fact).or_else(|| wrap(&fact.replace('-', "- ")));
        let wrapped = wrapped.filter(|wrapped| lines.len() + wrapped.len() <= most);
        let wrapped = wrapped.unwrap_or_else(|| vec![text::truncated(&fact, font, bold, area.width)]);
        let free = most - lines.len();
        lines.extend(wrapped.into_iter().take(free).map(|text| RoleLine { text, kind }));
    }
    lines
}
