//! Replays the golden recordings: fixed runs whose event counts and trace hashes must never change. The native test and
//! the browser test share this module, so both check the same expected values.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Recording, library, link};

/// The expected results, one `NAME = EVENTS HASH` per line. A name is `library STEM`, `swarm PROTOCOL SEED` or `link
/// #v1.…`.
pub const GOLDEN: &str = include_str!("../testdata/golden.txt");

/// Returns the name and the expected line of each golden recording.
pub fn lines() -> impl Iterator<Item = (&'static str, &'static str)> {
    GOLDEN.lines().filter(|line| !line.is_empty()).map(|line| {
        let (name, _) = line.split_once(" = ").expect("NAME = EVENTS HASH");
        (name, line)
    })
}

/// Replays the recording called `name`, and formats the result as a line of [`GOLDEN`].
pub fn replay(name: &str) -> String {
    let words: Vec<&str> = name.split(' ').collect();
    let recording = match words[..] {
        ["library", stem] => {
            Recording::new(library::shipped(stem).expect("a shipped scenario").try_scenario().unwrap())
        }
        ["swarm", protocol, seed] => {
            let info = registry::find(protocol).expect("a protocol");
            let mut scenario = swarm::generate(info, "correct", seed.parse().expect("a seed"));
            scenario.stop.events = Some(5_000);
            Recording::new(scenario)
        }
        ["link", link] => link::decode(link).expect("a link").0,
        _ => panic!("{name}: no such kind of recording"),
    };
    let session = Session::open(recording).expect("a recording that opens");
    format!("{name} = {} {:016x}", session.world().events(), session.world().trace().hash())
}
