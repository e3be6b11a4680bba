//! One value per ballot: "different proposals have different numbers" (Paxos Made Simple, §2.2), for which a proposer
//! "remembers (in stable storage) the highest-numbered proposal it has tried to issue" (§2.5). Ben-Or's protocol has
//! the same rule for rounds: At most one proposed value per round.

use crate::properties::name::Name;
use consensus_protocols::protocol::Command;

/// The names under which different protocols promise this property.
pub const NAMES: &[Name] = &[Name::OneValuePerBallot, Name::OneProposalPerRound];

/// Returns a command in `earlier` whose value differs from that of `command`. `earlier` holds the commands that were
/// already proposed or accepted in the same ballot.
pub fn violation(earlier: impl IntoIterator<Item = Command>, command: Command) -> Option<Command> {
    earlier.into_iter().find(|other| other.value != command.value)
}
