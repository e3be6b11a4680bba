//! Names the commands of clients in the engine's texts as their cells do: "b5" becomes "B5".

use crate::state::run;
use consensus_engine::protocol::Value;
use consensus_engine::simulation::{Op, World, letters};

/// Returns a value as text, with the command of a client named as in its cell.
pub fn name_value(value: Value, world: &World) -> String {
    let text = crate::colour::operand(value, world.values());
    if matches!(world.values().op(value), Some(Op::Write(..) | Op::Cas(..))) {
        name_commands(&text, world)
    } else {
        text
    }
}

/// Returns a sentence of the engine with the commands of clients named as in their cells: "b5" becomes "B5". A value that a
/// person has typed stays as it is, and so does the name of a node.
pub fn name_commands(sentence: &str, world: &World) -> String {
    let clients = world.scenario().clients.as_ref().map_or(0, |clients| u32::from(clients.count));
    // A text that the run has not seen gets a new number.
    let is_typed = |text: &str| world.values().op(world.values().clone().text(text)).is_some();
    let is_command = |word: &str| {
        let client = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        client.len() < word.len()
            && (0..clients).any(|number| letters(number) == client)
            && run::nodes(world).all(|node| node.to_string() != word)
            && !is_typed(word)
    };
    let name = |token: &str| {
        let word = token.trim_matches(|letter: char| letter.is_whitespace() || "“”\"()[]{}⟨⟩.,:;=".contains(letter));
        if is_command(word) { token.to_ascii_uppercase() } else { token.to_owned() }
    };
    let parts = sentence.split_inclusive(['“', '”']);
    let part = |part: &str| match part.strip_suffix('”') {
        Some(quoted) if is_typed(quoted) => part.to_owned(),
        _ => part.split_inclusive([' ', '=']).map(name).collect(),
    };
    parts.map(part).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::algorithm::{Access, Algorithm};
    use crate::details::messages::Messages;
    use crate::details::node::{NodeDetail, WorldBefore};
    use crate::setup;
    use crate::state::violation::BrokenGuarantee;
    use consensus_engine::protocol::NodeId;
    use consensus_engine::scenario::{Verb, library};
    use consensus_engine::session::Session;
    use std::collections::BTreeSet;

    #[test]
    fn only_the_commands_of_clients_get_capital_letters() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        for value in ["a77", "my b2"] {
            session.perform(Verb::Propose { node: NodeId(0), value: value.to_owned() });
        }
        session.play(setup::OPENING_US + 100_000, 100_000);
        assert_eq!(
            name_commands("n1 has b5, “write a2”, a77, “my b2” and z3 in a log.", session.world()),
            "n1 has B5, “write A2”, a77, “my b2” and z3 in a log."
        );
    }

    #[test]
    fn no_panel_shows_the_raw_name_of_a_command() {
        let mut wrong = BTreeSet::new();
        for entry in library::all().chain(library::BUGS) {
            let mut session = Session::new(entry.scenario().unwrap()).unwrap();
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
                        part.split(|letter: char| !letter.is_alphanumeric()).any(|word| raw.contains(word))
                    };
                    let parts = text.split('"');
                    wrong.extend(parts.filter(is_raw).map(|part| format!("{}, {panel}: {part}", entry.stem)));
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }
}
