//! Runs the example at the top of `src/lib.rs`. The crate has no doctests, because each would be linked as a separate
//! binary.

#[test]
fn the_example_runs() -> Result<(), Box<dyn std::error::Error>> {
    use consensus_engine::{scenario::Scenario, session::Session};
    use consensus_presentation::beats;
    use consensus_presentation::figure::{Figure, Request};

    // Run three nodes of Raft for two seconds.
    let json = r#"{"version": 1, "protocol": "raft", "nodes": 3,
        "network": {"model": "partially-synchronous"}, "stop": {"at_ms": 2000}}"#;
    let mut session = Session::try_new(Scenario::try_from_json(json)?)?;
    session.run();

    // Print the key moments, such as the first election.
    for beat in beats::between(&session, 0..session.world().events()) {
        println!("{}", beat.sentence);
    }

    // Draw the nodes and their logs.
    let figure = Figure::try_of(&session, session.world().now(), &Request::default())?;
    assert!(figure.svg().contains("<svg"));
    Ok(())
}

#[test]
fn the_documentation_shows_this_example() {
    let documented = include_str!("../../../crates/presentation/src/lib.rs").split("```").nth(1).unwrap();
    let lines = documented.lines().map(|line| line.trim_start_matches("//!").trim());
    for line in lines.filter(|line| !line.starts_with("# ")) {
        assert!(include_str!("example.rs").contains(line), "{line}");
    }
}
