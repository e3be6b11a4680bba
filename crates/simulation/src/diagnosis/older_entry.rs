//! Diagnoses an entry from an older epoch (in Raft, an older term), which the leader must not commit by counting
//! replicas (Ongaro and Ousterhout 2014, §5.4.2).

use super::{Cause, Diagnosis, has_or_have, is_or_are, missing_answers, names, newest_leader};
use crate::english::capitalized;
use crate::simulation::World;
use consensus_protocols::protocol::NodeSet;

/// Finds an entry that cannot be committed until the newest leader appends an entry of its own epoch.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let (epoch, leader) = newest_leader(world)?;
    let index = world.cluster().summary(leader)?.committed + 1;
    let quorum = world.cluster().holders(leader, index).filter(|quorum| !quorum.suffices)?;
    let entry_epoch = world.cluster().log_entry(leader, index)?.epoch;
    let replication_status = if quorum.have.len() >= quorum.need {
        format!("{} {} a quorum that has it", names(quorum.have), is_or_are(quorum.have))
    } else {
        let faults = missing_answers::describe_faults(world, leader, world.members().difference(quorum.have));
        format!("As far as {leader} knows, only {} {} it{faults}", names(quorum.have), has_or_have(quorum.have))
    };
    let protocol = world.scenario().protocol;
    let index_word = capitalized(protocol.position_word);
    let epoch_word = protocol.epoch_word();
    let why = format!(
        "{index_word} {index} is of the older {epoch_word} {entry_epoch}, and waits for an entry of the leader's own: \
         {leader} leads {epoch_word} {epoch}, and commits it only together with a new command. {replication_status}."
    );
    Some(Diagnosis::pending(Cause::OlderEntry, why, NodeSet::of(leader)))
}
