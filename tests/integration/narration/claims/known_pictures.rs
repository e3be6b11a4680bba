//! Regression tests for false statements in the protocol-specific pictures and the detail panels. Names such as `L2`
//! refer to the runs in `links.tsv`.

use crate::claims::known_cases::{open, view};
use consensus_engine::session::Session;
use consensus_narration::details::messages::Messages;
use consensus_narration::details::node::{NodeDetail, WorldBefore};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet};
use consensus_simulation::scenario::{Scenario, library};
use consensus_views::protocols::broadcast::orders::Orders;
use consensus_views::protocols::floodset::known_values::Knowledge;
use consensus_views::protocols::picture::Picture;
use consensus_views::protocols::{self, broadcast, paxos};
use std::collections::BTreeSet;
use std::rc::Rc;
use test_support::examples::primary_backup;

fn picture(session: &mut Session) -> Picture {
    Picture::clone(&view(session).picture)
}

fn knowledge(session: &mut Session) -> Rc<Knowledge> {
    let Picture::Knowledge(knowledge) = picture(session) else { panic!("not FloodSet") };
    knowledge
}

fn orders(session: &mut Session) -> Rc<Orders> {
    let Picture::Orders(orders) = picture(session) else { panic!("not a broadcast") };
    orders
}

/// Returns the end of a run of five nodes under the synchronous model, or under a manual scheduler.
fn run(protocol: &str, manual: bool, extra_fields: &str, script: &str) -> Session {
    let network = if manual { r#""asynchronous", "scheduler": "manual""# } else { r#""synchronous""# };
    let scenario = format!(
        r#"{{"version": 1, "protocol": "{protocol}", "nodes": 5, "seed": 1, {extra_fields} "network": {{"model": {network}}},
        "script": [{script}], "stop": {{"at_ms": 5000}}}}"#
    );
    let mut session = Session::try_new(Scenario::try_from_json(&scenario).unwrap()).unwrap();
    session.run();
    session
}

fn sentences(session: &Session) -> Vec<String> {
    Messages::of(session.world(), 0).lines.into_iter().map(|line| line.sentence).collect()
}

#[test]
fn the_sets_of_floodset_only_grow() {
    let knowledge = knowledge(&mut open("L2"));
    for node in 0..5 {
        let sets: Vec<&Vec<bool>> = knowledge.rounds.iter().filter_map(|round| round.known[node].as_ref()).collect();
        assert!(sets.len() > 1 && sets.windows(2).all(|pair| pair[0].iter().zip(pair[1]).all(|(was, is)| was <= is)));
    }
    assert!(knowledge.too_late.contains(NodeId(4)), "{knowledge:#?}");
}

#[test]
fn a_hidden_value_has_its_true_cause() {
    let hidden = knowledge(&mut open("L3")).concealment.clone().unwrap();
    assert!(hidden.crashed.is_empty() && !hidden.late.is_empty(), "{hidden:?}");
    let mut session = Session::try_new(library::shipped("floodset-rounds").unwrap().try_scenario().unwrap()).unwrap();
    session.run();
    let hidden = knowledge(&mut session).concealment.clone().unwrap();
    assert_eq!((hidden.from, hidden.rounds, hidden.crashed), (NodeId(3), 2, NodeSet(0b11)));
    assert!(hidden.revealed && hidden.late.is_empty() && hidden.lost.is_empty());
}

#[test]
fn orders_are_judged_on_the_whole_run() {
    let (earlier, later) = (orders(&mut open("L6")), orders(&mut open("L7")));
    assert!(earlier.inversion.is_some() && later.inversion.is_some());
    assert!(earlier.orders > 1 && later.orders >= earlier.orders);
    assert_eq!(orders(&mut open("L8")).common, 26);
}

#[test]
fn a_node_that_is_behind_says_so_in_its_row() {
    let orders = orders(&mut open("L9"));
    let behind: Vec<bool> = orders.sequences.iter().map(|sequence| sequence.is_out_of_sight()).collect();
    assert_eq!(behind, [false, false, false, false, true]);
    assert_eq!(broadcast::words::behind(&orders.sequences[4]), "Behind: it has delivered 6 of 27 messages.");
}

#[test]
fn any_text_is_one_value() {
    let script = r#"{"at_ms": 1, "do": "propose", "node": 0, "value": "none"},
        {"at_ms": 1, "do": "propose", "node": 1, "value": "a, b"}"#;
    let knowledge = knowledge(&mut run("floodset", false, "", script));
    assert_eq!(knowledge.values.iter().map(|value| &*value.text).collect::<Vec<_>>(), ["none", "a, b"]);
    assert!(knowledge.decisions.iter().all(|decision| decision.as_ref().is_some_and(|label| &*label.text == "none")));
    let mut session = run("paxos", false, "", r#"{"at_ms": 1, "do": "propose", "node": 0, "value": "none"}"#);
    let Picture::Attempts(attempts) = picture(&mut session) else { panic!("not Paxos") };
    assert_eq!(paxos::words::outcome(attempts.chosen().unwrap(), &attempts).0, "“none” is chosen.");
    let node = NodeDetail::of(&session, NodeId(3), &mut WorldBefore::default());
    assert!(node.durable.iter().any(|variable| variable.sentence.as_deref() == Some("It has decided none.")));
}

#[test]
fn a_ballot_has_one_name_and_counts_acceptances() {
    let script = r#"{"do": "propose", "node": 0, "value": "red"},
        {"do": "deliver", "match": {"kind": "Prepare"}, "count": "all"},
        {"do": "deliver", "match": {"kind": "Promise"}, "count": "all"},
        {"do": "deliver", "match": {"kind": "Accept", "to": 1}, "count": 1}"#;
    let mut session = run("paxos", true, "", script);
    let Picture::Attempts(attempts) = picture(&mut session) else { panic!("not Paxos") };
    let attempt = attempts.shown().next().unwrap();
    assert_eq!(paxos::words::title(attempt), "Ballot 5");
    assert_eq!(paxos::words::outcome(attempt, &attempts).1, "Accepted by two of five; a quorum is three.");
    assert_eq!(paxos::words::has(&attempt.acceptors[1]), "had no value");
    let lines = Messages::of(session.world(), 0).lines;
    let accept = lines.iter().find(|line| line.kind == "Accept").unwrap();
    assert_eq!(accept.sentence, "Proposer n0 tells n2 to accept red in ballot 5.");
    assert_eq!(accept.fields.iter().map(|field| &field.paper).collect::<Vec<_>>(), ["bal = 5", "val = red"]);
}

#[test]
fn a_message_keeps_the_role_in_which_it_was_sent() {
    let script = r#"{"do": "fire", "node": 4, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "to": 2}, "count": 1},
        {"do": "deliver", "match": {"kind": "RequestVote", "to": 3}, "count": 1},
        {"do": "deliver", "match": {"kind": "RequestVoteResponse"}, "count": "all"}"#;
    let session = run("raft", true, r#""settings": {"pre_vote": false},"#, script);
    assert_eq!(session.world().cluster().role(NodeId(4)), Some(NodeRole::Leader));
    assert_eq!(sentences(&session)[0], "Candidate n4 requests a vote from n0 in term 1.");
}

#[test]
fn a_message_names_no_command_from_a_later_log() {
    let script = r#"{"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"},
        {"do": "propose", "node": 0, "value": "red"},
        {"do": "deliver", "match": {"kind": "AppendEntries", "to": 1}, "count": "all"}"#;
    let session = run("raft", true, r#""settings": {"pre_vote": false},"#, script);
    assert!(sentences(&session).contains(&"n1 tells n0 that their logs match up to index 2 (red).".to_owned()));
    let later = format!(r#"{script}, {{"do": "fire", "node": 1, "timer": "Election"}}"#);
    let session = run("raft", true, r#""settings": {"pre_vote": false},"#, &later);
    assert!(sentences(&session).contains(&"n1 tells n0 that their logs match up to index 2.".to_owned()));
}

#[test]
fn a_vote_that_a_variant_forgets_is_in_memory() {
    let script = r#"{"do": "fire", "node": 0, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "to": 1}, "count": 1}"#;
    for (variant, in_memory) in [("correct", false), ("volatile-term-and-vote", true)] {
        let session =
            run("raft", true, &format!(r#""variant": "{variant}", "settings": {{"pre_vote": false}},"#), script);
        let node = NodeDetail::of(&session, NodeId(1), &mut WorldBefore::default());
        let mut sentences = node.volatile.iter().filter_map(|variable| variable.sentence.as_deref());
        assert_eq!(sentences.any(|sentence| sentence == "It has voted for n0 in this term."), in_memory, "{variant}");
    }
}

#[test]
fn an_unknown_protocol_gets_neutral_sentences() {
    let unknown = consensus_protocols::protocol::ProtocolInfo {
        id: "unknown",
        ..**AnyProtocol::of::<primary_backup::PrimaryBackup>()
    };
    assert_eq!(protocols::view(&unknown).id, "");
    let mut session = primary_backup::run().unwrap();
    let mut said = BTreeSet::new();
    for event in 0..120 {
        session.seek(event);
        said.extend(sentences(&session));
    }
    for start in [
        "n0 sends Append to n1, with ",
        "n1 sends Ack to n0; it has stored position 1",
        "n0 sends Commit to n2; the log is committed up to position 1",
    ] {
        assert!(said.iter().any(|sentence| sentence.starts_with(start)), "{start}: {said:#?}");
    }
    let primary = NodeDetail::of(&session, NodeId(0), &mut WorldBefore::default());
    assert!(primary.pending[0].sentence.starts_with("This timer is due in "));
    assert_eq!(session.world().cluster().role(NodeId(1)), Some(NodeRole::Follower));
    assert_eq!(picture(&mut session), Picture::Lists);
}
