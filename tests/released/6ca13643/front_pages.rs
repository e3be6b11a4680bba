//! The examples on the front pages of `consensus-engine` and `consensus-presentation`.

pub fn engine() -> Result<(), Box<dyn std::error::Error>> {
    use consensus_engine::{Scenario, Session};

    let scenario = Scenario::try_from_json(
        r#"{
            "version": 1, "protocol": "raft", "nodes": 5, "seed": 1,
            "network": { "model": "partially-synchronous" },
            "clients": { "count": 1, "operations": 20 },
            "script": [{ "at_ms": 1000, "do": "crash", "node": "leader" }],
            "stop": { "at_ms": 10000 }
        }"#,
    )?;
    let mut session = Session::try_new(scenario)?;
    session.run();

    let report = session.report();
    assert!(!report.violated());
    assert!(report.leaders.len() >= 2, "another node takes over");
    for node in report.nodes.iter().filter(|node| node.up) {
        assert_eq!(node.delivered.len(), 20);
    }
    Ok(())
}

pub fn presentation() -> Result<(), Box<dyn std::error::Error>> {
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
