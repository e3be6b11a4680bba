//! The Rust examples of `docs/javascript.md`: crashing a node during a run, and model-checking a scenario.

use std::error::Error;

fn run() -> Result<(), Box<dyn Error>> {
    use consensus_engine::scenario::{library, link};
    use consensus_engine::{NodeId, Session, Verb};

    let scenario = library::find("raft-split-brain").ok_or("no such scenario")?.try_scenario()?;
    let mut session = Session::try_new(scenario)?;
    session.seek(500); // go to the moment after 500 events
    session.perform(Verb::Crash { node: NodeId(2) });
    session.run();
    assert!(!session.report().violated());
    println!("{}", link::try_encode(&session.recording())?); // opens this run on the page
    Ok(())
}

fn search() -> Result<(), Box<dyn Error>> {
    use consensus_engine::checker::{Bounds, Order, answer, cluster::Question};
    use consensus_engine::scenario::library;

    let scenario = library::find("paxos-own-value").ok_or("no such scenario")?.try_scenario()?;
    let bounds = Bounds { states: 1_000_000, ..Bounds::NONE };
    let answer = answer::try_ask(&scenario, &Question::default(), Order::Breadth, bounds, 1)?;
    assert!(answer.violated());
    println!("{}", answer.text());
    Ok(())
}

pub fn main() -> Result<(), Box<dyn Error>> {
    run()?;
    search()
}
