//! Capitalises the names of client commands in text from the engine, to match the log cells on the page.
//!
//! A command is named after its client and its sequence number. The engine writes "b5", and the page shows "B5".

use crate::state::run;
use consensus_protocols::protocol::Value;
use consensus_simulation::simulation::{Op, World, letters};

/// The characters that may surround a command name.
const PUNCTUATION: &str = "“”\"()[]{}⟨⟩.,:;=";

/// Formats a value, with any command names in it capitalised.
pub fn name_value(value: Value, world: &World) -> String {
    let text = crate::colour::operand(value, world.values());
    if matches!(world.values().op(value), Some(Op::Write(..) | Op::Cas(..))) {
        name_commands(&text, world)
    } else {
        text
    }
}

/// Capitalises the command names in `sentence`. Node names and values that the user has typed stay unchanged.
pub fn name_commands(sentence: &str, world: &World) -> String {
    let format_token = |token: &str| {
        let word = token.trim_matches(|character: char| character.is_whitespace() || PUNCTUATION.contains(character));
        if is_command_name(word, world) { token.to_ascii_uppercase() } else { token.to_owned() }
    };
    let format_segment = |segment: &str| match segment.strip_suffix('”') {
        Some(quoted) if is_user_value(quoted, world) => segment.to_owned(),
        _ => segment.split_inclusive([' ', '=']).map(format_token).collect(),
    };
    sentence.split_inclusive(['“', '”']).map(format_segment).collect()
}

fn is_command_name(word: &str, world: &World) -> bool {
    let client_count = world.scenario().clients.as_ref().map_or(0, |clients| u32::from(clients.count));
    let prefix = word.trim_end_matches(|character: char| character.is_ascii_digit());
    let ends_with_number = prefix.len() < word.len();
    ends_with_number
        && (0..client_count).any(|client| letters(client) == prefix)
        && run::nodes(world).all(|node| node.to_string() != word)
        && !is_user_value(word, world)
}

/// Returns whether `text` is a value that the user has typed in this run.
fn is_user_value(text: &str, world: &World) -> bool {
    // Intern the text in a copy of the value table. An unknown text gets a new id, which the original table lacks.
    let value = world.values().clone().text(text);
    world.values().op(value).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::session::Session;
    use consensus_protocols::protocol::NodeId;
    use consensus_simulation::scenario::Verb;

    #[test]
    fn only_the_commands_of_clients_get_capital_letters() {
        let mut session = Session::try_new(setup::opening()).unwrap();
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
}
