//! No creation: "if a process delivers a message m with sender s, then m was previously broadcast by process s" (Cachin
//! et al., BEB3). A replicated log may deliver only commands that a client requested (TOB3) and leaders' no-ops.

use consensus_protocols::protocol::Command;

/// Returns whether delivering `command` breaks the property. `origin` is the broadcast or the request that it comes
/// from.
pub fn is_violated<T>(command: Command, origin: Option<&T>) -> bool {
    origin.is_none() && !command.is_noop()
}
