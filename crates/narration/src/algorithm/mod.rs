//! Builds the data for the Algorithm panel: the protocol's pseudocode, with the lines that a node executed in the last
//! event highlighted.
//!
//! A *variant* is a deliberately broken version of a protocol that omits a line. A *challenge* is an exercise, during
//! which parts of the panel are locked or hidden.

mod changes;
pub(crate) mod identifiers;
mod preamble;
pub mod words;

pub use changes::Change;
pub use preamble::{Section, preamble};

pub use identifiers::with_identifiers;

use consensus_engine::session::{self, Explanation, Session};
use consensus_protocols::protocol::pseudocode::{self, Part};
use consensus_protocols::protocol::{NodeId, Variant};
use consensus_simulation::report;
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::state::names::name_commands;
use consensus_views::state::origin::CORRECT;

/// How many events to search backwards for a node's last handler call.
const MAX_SEARCHED_EVENTS: usize = 20_000;
/// The maximum number of reasons listed for one event. A restart can replay thousands of messages.
const MAX_REASONS: usize = 40;
/// The width of one level of indentation in the pseudocode.
const SPACES_PER_LEVEL: usize = 2;

/// How much of the panel the user may see and change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// Executed lines are highlighted, and the user can switch to a variant.
    Full,
    /// Executed lines are highlighted, but the protocol cannot be changed because a challenge is running.
    Fixed,
    /// Only the correct pseudocode is shown. A challenge asks which rule is missing, and highlighting would reveal it.
    Concealed,
}

/// The pseudocode of a run's protocol, with the last event.
#[derive(Clone, Debug, PartialEq)]
pub struct Algorithm {
    pub access: Access,
    /// The publication that [`Block::section`] refers to.
    pub source: &'static str,
    /// The core algorithm, followed by the enabled extensions.
    pub blocks: Vec<Block>,
    /// Additions that a practical implementation needs, such as restarts and retries.
    pub details: Vec<Block>,
    /// The last event in which a handler ran.
    pub step: Option<Step>,
    /// Explains the numbers on the log entries in the picture of the cluster.
    pub legend: Option<String>,
}

/// What a node does on one kind of event.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    pub heading: &'static str,
    pub section: &'static str,
    pub extension: bool,
    pub lines: Vec<Line>,
}

impl Block {
    fn highlighted_lines(&self) -> usize {
        self.lines.iter().filter(|line| line.lit).count()
    }

    /// Returns whether the node reached a line that its broken variant omits.
    fn has_deviation(&self) -> bool {
        self.lines.iter().any(|line| line.lit && line.struck)
    }
}

/// A line of pseudocode.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// See [`pseudocode::Line::id`].
    pub id: &'static str,
    /// Its number on the page, from 1.
    pub number: usize,
    pub(crate) text: &'static str,
    pub(crate) indented: bool,
    /// Whether the line is highlighted, because the node executed it in the last event.
    pub lit: bool,
    /// Whether the line is struck out, because the run's variant omits it.
    pub struck: bool,
    /// The other variants that omit this line and have a scenario that demonstrates the bug.
    pub variants: Vec<&'static Variant>,
}

impl Line {
    /// Returns the rows of the text, each with its depth and its comment.
    pub fn code_rows(&self) -> impl Iterator<Item = Row> {
        self.text.lines().map(|row| {
            let (code, comment) = row.split_once(" // ").unwrap_or((row, ""));
            let leading_spaces = code.len() - code.trim_start().len();
            let min_depth = usize::from(self.indented);
            let depth = (leading_spaces / SPACES_PER_LEVEL).max(min_depth);
            Row { depth, code: code.trim_start(), comment }
        })
    }
}

/// One row of text. A numbered [`Line`] can span several rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The number of levels by which it is indented.
    pub depth: usize,
    pub code: &'static str,
    /// The text after `//`, or an empty string.
    pub comment: &'static str,
}

/// What a node did in one event.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    pub event: u32,
    /// A description of the event: "n1 receives RequestVote from n2".
    pub title: String,
    /// The fields of the message, under the paper's names.
    pub fields: String,
    pub reasons: Vec<Reason>,
    /// The number of further reasons, which are not listed.
    pub unlisted: usize,
    pub changes: Vec<Change>,
}

/// Why a node executed a line.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    /// The number of the line.
    pub line: usize,
    /// The explanation, including the values that the decision depended on.
    pub sentence: String,
    /// Whether the node deviated from the line because it runs a broken variant.
    pub departs: bool,
}

impl Algorithm {
    /// Returns the pseudocode with the last event before the cursor in which a handler ran, at `node` if one is given.
    /// Returns `None` if the protocol has no pseudocode.
    pub fn of(session: &Session, node: Option<NodeId>, access: Access) -> Option<Algorithm> {
        Algorithm::at(session, last_handled(session.world(), node), access)
    }

    /// Returns the pseudocode with the lines that were executed in `event` highlighted.
    pub fn at(session: &Session, event: Option<u32>, access: Access) -> Option<Algorithm> {
        let scenario = session.scenario();
        let code = scenario.protocol.pseudocode()?;
        let mut explanation = event.and_then(|event| session.explain(event));
        let mut setup = scenario.setup();
        let access = if scenario.hides_variant() { Access::Concealed } else { access };
        // Both a struck-out line and the reasons for a step would reveal the missing rule.
        if access == Access::Concealed {
            setup.variant = CORRECT;
            explanation.iter_mut().for_each(|explanation| explanation.reasons.clear());
        }
        let is_executed = |line: &pseudocode::Line| {
            explanation.iter().flat_map(|explanation| &explanation.reasons).any(|reason| line.has(reason.rule))
        };

        // The lines are numbered in display order. Lines that do not apply to this run's settings get no number.
        let mut ordered = code.all_blocks();
        ordered.compact_sort_by_key(|block| display_rank(&block.part));

        let mut blocks = Vec::new();
        let mut details = Vec::new();
        let mut number = 0;
        for block in ordered {
            let mut lines = Vec::new();
            for line in block.lines.iter().filter(|line| line.exists(block, &setup)) {
                number += 1;
                lines.push(Line {
                    id: line.id(),
                    number,
                    text: line.text.trim_start(),
                    indented: line.text.starts_with(' '),
                    lit: is_executed(line),
                    struck: line.variants().any(|variant| variant == setup.variant),
                    variants: if access == Access::Full { other_variants(scenario, line) } else { Vec::new() },
                });
            }
            if lines.is_empty() {
                continue;
            }

            let extension = matches!(block.part, Part::Extension(_));
            let group = if block.part == Part::Detail { &mut details } else { &mut blocks };
            group.push(Block { heading: block.heading, section: block.section, extension, lines });
        }

        let legend = words::legend(scenario.protocol);
        let mut algorithm = Algorithm { access, source: code.source, blocks, details, step: None, legend };
        algorithm.step = explanation.map(|explanation| algorithm.describe_step(session.head(), &explanation));
        Some(algorithm)
    }

    /// Returns all lines, in the order of their numbers.
    pub fn lines(&self) -> impl Iterator<Item = &Line> {
        self.blocks.iter().chain(&self.details).flat_map(|block| &block.lines)
    }

    /// Returns the block most relevant to the last step: one with a line that the node deviated from, or else the last
    /// one with the most highlighted lines. `details` are considered only if no other block is highlighted.
    pub fn main_block(&self) -> Option<&Block> {
        let has_highlight = self.blocks.iter().any(|block| block.highlighted_lines() > 0);
        let blocks = if has_highlight { &self.blocks } else { &self.details };

        let mut candidates: Vec<(usize, &Block)> = blocks.iter().enumerate().collect();
        candidates.retain(|(_, block)| block.highlighted_lines() > 0);
        if candidates.iter().any(|(_, block)| block.has_deviation()) {
            candidates.retain(|(_, block)| block.has_deviation());
        }

        // The first block may hold lines for every role, so it counts as a single line.
        let weight = |(index, block): &(usize, &Block)| if *index == 0 { 1 } else { block.highlighted_lines() };
        candidates.into_iter().max_by_key(weight).map(|(_, block)| block)
    }

    fn describe_step(&self, world: &World, explanation: &Explanation) -> Step {
        let reason = |reason: &session::Reason| Reason {
            line: self.lines().find(|line| line.id == reason.line.id()).map_or(0, |line| line.number),
            sentence: name_commands(&reason.sentence, world),
            departs: reason.rule.variant.is_some(),
        };
        Step {
            event: explanation.number,
            title: report::describe(world, &explanation.event),
            fields: name_commands(&words::fields(&explanation.fields), world),
            reasons: explanation.reasons.iter().take(MAX_REASONS).map(reason).collect(),
            unlisted: explanation.reasons.len().saturating_sub(MAX_REASONS),
            changes: explanation.changes.iter().map(|change| Change::of(change, world)).collect(),
        }
    }
}

/// Ranks the core algorithm first, then its extensions, and the implementation details last.
fn display_rank(part: &Part) -> u8 {
    match part {
        Part::Core => 0,
        Part::Extension(_) => 1,
        Part::Detail => 2,
    }
}

/// Returns the variants that omit `line` and have a scenario that demonstrates the bug, except the current variant.
fn other_variants(scenario: &Scenario, line: &pseudocode::Line) -> Vec<&'static Variant> {
    let is_offered = |variant: &&Variant| {
        variant.id != scenario.variant
            && line.variants().any(|id| id == variant.id)
            && library::bug(scenario.protocol.id, variant.id).is_some()
    };
    scenario.protocol.variants.iter().filter(is_offered).collect()
}

/// Returns the number of the last event of `world` in which a handler ran, at `node` if one is given.
pub fn last_handled(world: &World, node: Option<NodeId>) -> Option<u32> {
    handled_before(world, world.events(), node)
}

/// Returns the number of the last event before `end` in which a handler ran, at `node` if one is given.
pub fn handled_before(world: &World, end: u32, node: Option<NodeId>) -> Option<u32> {
    (0..end).rev().take(MAX_SEARCHED_EVENTS).find(|number| handled_at(world, *number, node))
}

/// Returns whether a handler ran in event `number`, at `node` if one is given.
pub fn handled_at(world: &World, number: u32, node: Option<NodeId>) -> bool {
    let event = world.trace().events.get(number as usize);
    event.is_some_and(|event| event.runs_handler() && node.is_none_or(|node| node == event.node))
}

/// Returns the last line that the next event's handler executes within the pseudocode block where it starts.
pub(crate) fn last_line(world: &World) -> Option<&'static str> {
    let reasons = Explanation::of_next(world)?.reasons;
    let block = reasons.first()?.block;
    reasons.iter().rfind(|reason| reason.block == block).map(|reason| reason.line.text.trim_start())
}
