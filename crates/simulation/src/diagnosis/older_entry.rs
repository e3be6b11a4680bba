//! An entry of an older epoch that its leader may not commit by counting (Ongaro and Ousterhout 2014, §5.4.2).

use super::{Cause, Diagnosis, be, have, missing_answers, names, newest_leader};
use crate::english::capitalized;
use crate::simulation::World;
use consensus_protocols::protocol::NodeSet;

/// Finds an entry that no answer can commit, because the leader of the highest epoch has no entry of its own.
pub fn find(world: &World) -> Option<Diagnosis> {
    let (epoch, leader) = newest_leader(world)?;
    let position = world.cluster().summary(leader)?.committed + 1;
    let quorum = world.cluster().holders(leader, position).filter(|quorum| !quorum.suffices)?;
    let older = world.cluster().log_entry(leader, position)?.epoch;
    let holders = if quorum.have.len() >= quorum.need {
        format!("{} {} a quorum that has it", names(quorum.have), be(quorum.have))
    } else {
        let reasons = missing_answers::reasons(world, leader, world.members().difference(quorum.have));
        format!("As far as {leader} knows, only {} {} it{reasons}", names(quorum.have), have(quorum.have))
    };
    let info = world.scenario().protocol;
    let (place, word) = (capitalized(info.position_word), info.epoch_word());
    let why = format!(
        "{place} {position} is of the older {word} {older}, and waits for an entry of the leader's own: {leader} leads \
         {word} {epoch}, and commits it only together with a new command. {holders}."
    );
    Some(Diagnosis::pending(Cause::OlderEntry, why, NodeSet::of(leader)))
}
