//! The words beside a node: what it does, and as many further facts as its row has room for.

use super::content::Content;
use super::sizes::Sizes;
use crate::geometry::Rect;
use crate::protocols::logs::List;
use crate::protocols::paxos;
use crate::protocols::picture::Picture;
use crate::stage::evidence::Fact;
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

/// Returns the words that fit into `area`: one below the other, or side by side in a low area. It takes the facts that
/// they tell out of `unplaced`.
pub(super) fn lines(
    content: &Content<'_>,
    (id, face): (NodeId, usize),
    unplaced: &mut Vec<Fact>,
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
    let status = if cluster.is_outdated(node) { words::outdated(content.problem) } else { words::status(node) };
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
    // A second face has no facts, and neither has a row beside the space–time diagram.
    let lacks_epoch = !unplaced.iter().any(|fact| matches!(fact, Fact::Epoch(_)));
    let shows_all = face > 0 && content.evidence.is_some_and(|evidence| evidence.shows_node_epochs);
    let mut last = Vec::new();
    match content.picture {
        // The other pictures number the epochs themselves.
        Picture::Lists if lacks_epoch && (shows_all || cluster.shows_epoch(node)) && !sizes.many => {
            facts.push((words::epoch(cluster.epoch_word, node.epoch), RoleKind::Fact));
        }
        Picture::Lists if has_no_log => last.push(words::NO_LOG_ON_DISK.to_owned()),
        Picture::Attempts(attempts) if !attempts.detailed => {
            let wants = attempts.wants[id.index()].iter();
            facts.extend(wants.map(|value| (format!("{} {}", paxos::words::WANTS, value.text), RoleKind::Fact)));
        }
        _ => {}
    }
    facts.extend((node.slow_ms > 0).then(|| (words::slow(node.slow_ms), RoleKind::Fact)));

    let mut column = Column { area, font, is_one_line: sizes.compact || sizes.many, lines: Vec::new() };
    for (words, kind) in facts {
        column.add(&words, kind, true);
    }
    // The nodes that it reaches have a note of their own.
    let brief = |fact: Fact| content.evidence.filter(|_| !matches!(fact, Fact::Reaches(_))).map(|own| own.brief(fact));
    unplaced.retain(|fact| !brief(*fact).is_some_and(|words| column.add(&words, RoleKind::Fact, false)));
    for words in last {
        column.add(&words, RoleKind::Fact, true);
    }
    column.lines
}

/// The room beside a node, and the lines that fill it so far.
struct Column {
    area: Rect,
    font: f64,
    /// Whether the words stand side by side.
    is_one_line: bool,
    lines: Vec<RoleLine>,
}

impl Column {
    /// Adds words if there is room for them, and returns whether there is. `may_cut`: their beginning is better than nothing.
    fn add(&mut self, words: &str, kind: RoleKind, may_cut: bool) -> bool {
        let (area, font, bold) = (self.area, self.font, kind != RoleKind::Fact);
        if words.is_empty() || area.height <= 0.0 {
            return false;
        }
        let added = if self.is_one_line {
            let taken = |line: &RoleLine| text::width(&line.text, font, line.kind != RoleKind::Fact) + GAP;
            let left = area.width - self.lines.iter().map(taken).sum::<f64>();
            let is_first_status = kind == RoleKind::Status && self.lines.iter().all(|line| line.kind != kind);
            let fits = is_first_status || text::width(words, font, bold) <= left;
            Vec::from_iter(fits.then(|| text::truncated(words, font, bold, left)))
        } else {
            let free = (area.height / (1.15 * font)).floor().max(1.0) as usize - self.lines.len();
            // A word that is too long breaks after its hyphen.
            let wrap = |words: &str| text::wrap(words, font, bold, area.width);
            let wrapped = wrap(words).or_else(|| wrap(&words.replace('-', "- "))).filter(|lines| lines.len() <= free);
            let cut = || Vec::from_iter((may_cut && free > 0).then(|| text::truncated(words, font, bold, area.width)));
            wrapped.unwrap_or_else(cut)
        };
        let is_added = !added.is_empty();
        self.lines.extend(added.into_iter().map(|text| RoleLine { text, kind }));
        is_added
    }
}
