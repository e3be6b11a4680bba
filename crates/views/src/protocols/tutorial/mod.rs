//! Tests the protocol of `docs/adding-a-protocol.md` with its view. This module is compiled into the crate's unit
//! tests, which register the view.

#[path = "../../../../engine/examples/primary_backup.rs"]
#[allow(dead_code, unreachable_pub)]
mod primary_backup;
mod view;

pub(super) use view::VIEW;

mod tests {
    use super::primary_backup;
    use crate::setup::{Family, Liveness, Promise};
    use consensus_simulation::scenario::Model;

    #[test]
    fn the_protocol_of_the_tutorial_is_classified() {
        let session = primary_backup::run().unwrap();
        let protocol = session.scenario().protocol;
        assert_eq!(Family::of(protocol), Family::WithoutCrashes);
        assert_eq!(Promise::of(protocol, Model::Asynchronous).progress, Liveness::Eventually);
    }
}
