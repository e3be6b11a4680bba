//! One value per ballot: "different proposals have different numbers" (Paxos Made Simple, §2.2), for which a proposer
//! "remembers (in stable storage) the highest-numbered proposal it has tried to issue" (§2.5). Ben-Or's protocol has
//! the same rule for rounds: At most one proposed value per round.

use crate::properties::name::Name;
use consensus_protocols::protocol::Command;

/// The names of the property.
pub const NAMES: &[Name] = &[Name::OneValuePerBallot, Name::OneProposalPerRound];

/// Returns the command with another value among those that the ballot `carried` when `command` is proposed or accepted.
pub fn violation(carried: impl IntoIterator<Item = Command>, command: Command) -> Option<Command> {
    carried.into_iter().find(|other| other.value != command.value)
}
