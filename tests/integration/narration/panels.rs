//! Checks the text of the side panels.

use consensus_engine::session::Session;
use consensus_narration::algorithm::{Access, Algorithm};
use consensus_narration::details::messages::Messages;
use consensus_narration::details::node::{NodeDetail, WorldBefore};
use consensus_protocols::protocol::{NodeId, Value};
use consensus_simulation::scenario::library;
use consensus_simulation::simulation::Op;
use consensus_views::state::violation::BrokenGuarantee;
use std::collections::BTreeSet;

#[test]
fn no_panel_shows_the_raw_name_of_a_command() {
    let mut wrong = BTreeSet::new();
    for entry in library::all().chain(library::BUGS) {
        let mut session = Session::try_new(entry.try_scenario().unwrap()).unwrap();
        for event in (0..400).step_by(57).skip(1) {
            session.seek(event);
            let world = session.world();
            let values = (0..).map(Value).map_while(|value| Some((value, world.values().op(value)?)));
            let numbered = values.filter(|(_, op)| matches!(op, Op::Numbered { .. }));
            let raw: BTreeSet<String> = numbered.map(|(value, _)| world.values().show(value)).collect();
            let node = NodeDetail::of(&session, NodeId(0), &mut WorldBefore::default());
            let panels = [
                ("node", format!("{node:?}")),
                ("messages", format!("{:?}", Messages::of(world, 0))),
                ("algorithm", format!("{:?}", Algorithm::of(&session, None, Access::Full).map(|code| code.step))),
                ("violation", format!("{:?}", BrokenGuarantee::of(world))),
            ];
            for (panel, text) in panels {
                let is_raw = |part: &&str| {
                    part.split(|character: char| !character.is_alphanumeric()).any(|word| raw.contains(word))
                };
                let parts = text.split('"');
                wrong.extend(parts.filter(is_raw).map(|part| format!("{}, {panel}: {part}", entry.stem)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
