//! Logs of correct programs that look like mistakes.

use super::*;

fn with(mut message: Message, field: &str, value: Value) -> Message {
    message.1[field] = value;
    message
}

#[test]
fn a_thread_logs_a_request_after_its_node_has_moved_on() {
    Script::led(3).elect(1, 2, (0, 0), &[0]).pass(0, 2, append(1, (0, 0), &[], 0)).is_innocent();
    Script::led(3).elect(1, 3, (0, 0), &[2]).pass(2, 0, ask(2, (0, 0))).is_innocent();
    Script::led(3).elect(1, 3, (0, 0), &[2]).pass(1, 0, ask(2, (0, 0))).is_innocent();
}

#[test]
fn handlers_reply_in_another_order() {
    let both = Script::led(3).pass(0, 1, append(1, (1, 1), &[1], 0)).pass(0, 1, append(1, (0, 0), &[1], 0));
    let answered = both.pass(1, 0, appended(1, true)).pass(1, 0, appended(1, false));
    answered.call(0, 2, append(1, (0, 0), &[1], 0), appended(1, true)).elect(2, 2, (1, 1), &[1]).is_innocent();
    let old = Script::led(3).pass(0, 1, append(1, (0, 0), &[], 0));
    old.elect(2, 2, (0, 0), &[1]).pass(1, 0, appended(1, true)).is_innocent();
}

#[test]
fn a_reply_has_the_term_from_before_its_request_or_none() {
    for stale in [0, 2] {
        let again = Script::led(3).elect(2, 2, (0, 0), &[1]).send(2, 0, ask(3, (0, 0)));
        let elected = again.call(2, 1, ask(3, (0, 0)), vote(stale, true));
        elected.call(2, 0, append(3, (0, 0), &[3], 0), appended(stale / 2, true)).commit(2, 1).is_innocent();
    }
}

#[test]
fn a_pre_vote_binds_no_node() {
    let named = |(_, fields): Message, name| (name, fields);
    let (request, reply) = (named(ask(2, (0, 0)), "PreVote"), named(vote(2, true), "PreVoteReply"));
    let marks = [("IsPreVote", json!(true)), ("pre_election", json!(true)), ("phase", json!("PRE_VOTE"))];
    let flagged = marks.map(|(name, value)| (with(ask(2, (0, 0)), name, value), vote(2, true)));
    for (request, reply) in flagged.into_iter().chain([(request, reply)]) {
        let polled = Script::led(3).call(1, 2, request, reply).call(0, 2, append(1, (0, 0), &[], 0), appended(1, true));
        assert_eq!(broken(&[&polled.elect(0, 2, (0, 0), &[1, 2]).text()]), None);
    }
}

#[test]
fn a_later_leader_makes_a_log_less_up_to_date() {
    let first = Script::led(5).send(0, 1, append(1, (0, 0), &[1], 0)).elect(4, 2, (0, 0), &[2, 3]);
    let second = first.call(4, 1, append(2, (0, 0), &[2], 0), appended(2, true)).elect(0, 3, (1, 1), &[2, 3]);
    let replaced = second.clone().call(0, 1, append(3, (0, 0), &[1], 0), appended(3, true));
    replaced.elect(0, 4, (1, 1), &[1]).is_innocent();
    // This follower removes the conflicting entry when it refuses.
    second.call(0, 1, append(3, (1, 1), &[], 0), appended(3, false)).elect(2, 4, (0, 0), &[1]).is_innocent();
}

#[test]
fn a_snapshot_replaces_entries() {
    let committed = Script::led(3).call(0, 1, append(1, (0, 0), &[1, 1], 0), appended(1, true));
    let names = ["last_included_index", "lastIndex", "upTo"];
    for (name, index) in names.map(|index| ("InstallSnapshot", index)).into_iter().chain([("CatchUp", names[0])]) {
        let snapshot = (name, json!({"term": 1, index: 2, "last_included_term": 1}));
        let installed = committed.clone().call(0, 2, snapshot, (name, json!({"term": 1}))).commit(2, 2);
        installed.call(0, 2, append(1, (1, 2), &[1], 2), appended(1, true)).commit(0, 3).is_innocent();
    }
}

#[test]
fn a_new_leader_knows_a_commit_of_an_older_term() {
    let committed = Script::led(3).call(0, 1, append(1, (0, 0), &[1], 0), appended(1, true));
    committed.clone().elect(0, 2, (1, 1), &[2]).send(0, 2, append(2, (1, 1), &[], 1)).is_innocent();
    let told = committed.call(0, 1, append(1, (1, 1), &[], 1), appended(1, true));
    told.elect(1, 2, (1, 1), &[2]).send(1, 2, append(2, (1, 1), &[], 1)).commit(1, 1).is_innocent();
}

#[test]
fn a_stopped_process_still_prints() {
    let asked = Script::led(3).elect(0, 2, (0, 0), &[]).receive(0, 1, ask(2, (0, 0)));
    asked.clone().send(1, 0, vote(2, true)).local("restart", 1).elect(2, 2, (0, 0), &[1]).is_innocent();
    let unlogged = asked.clone().send(1, 0, vote(2, true)).elect(2, 2, (0, 0), &[1]).text();
    assert_eq!(broken(&[&unlogged.replace("start", "other")]), None);
    let late = asked.local("restart", 1).send(1, 0, vote(2, true)).send(1, 0, ask(3, (0, 0)));
    assert_eq!(broken(&[&late.elect(2, 2, (0, 0), &[1]).text()]), None);
}

#[test]
fn a_leader_loses_entries_that_it_has_sent_but_not_written() {
    let sent = Script::led(3).pass(0, 1, append(1, (0, 0), &[1], 0));
    sent.local("restart", 0).elect(0, 2, (0, 0), &[2]).is_innocent();
}

#[test]
fn learners_and_removed_members_do_not_count() {
    let learners =
        [3, 4].into_iter().fold(Script::led(3), |script, node| script.send(0, node, append(1, (0, 0), &[1], 0)));
    learners.call(0, 1, append(1, (0, 0), &[1], 0), appended(1, true)).commit(0, 1).is_innocent();

    let entry = with(append(1, (0, 0), &[], 0), "Entries", json!([{"Term": 1, "Type": "EntryConfChange"}]));
    let early = Script::led(4).call(0, 1, append(1, (0, 0), &[1], 0), appended(1, true)).commit(0, 1);
    assert_eq!(broken(&[&early.send(0, 1, entry.clone()).text()]), None);
    let smaller = Script::led(5).call(0, 1, entry, appended(1, true)).commit(0, 1);
    smaller.is_innocent();
    assert!(read(&[&smaller.text()]).unwrap().audit().unchecked[0].contains("members"));
}

#[test]
fn a_damaged_line_may_be_the_missing_reply() {
    let whole = Script::led(3).call(0, 1, append(1, (0, 0), &[1], 0), appended(1, true)).commit(0, 1);
    let more = whole.call(0, 1, append(1, (1, 1), &[1], 1), appended(1, true)).commit(0, 2);
    for damaged in 0..more.lines.len() {
        let mut script = more.clone();
        let mut without_kind = more.clone();
        without_kind.lines[damaged].1 = more.lines[damaged].1.replace(r#""kind":"receive","#, "");
        assert_eq!(broken(&[&without_kind.text()]), None, "line {damaged}");
        let line = &mut script.lines[damaged].1;
        line.truncate(line.len() - 2);
        assert_eq!(broken(&[&script.text()]), None, "line {damaged}");
    }
}

#[test]
fn another_run_begins_with_term_1_again() {
    let run = Script::led(3).elect(1, 2, (0, 0), &[0, 2]).text();
    let without_starts: String = run.split_inclusive('\n').skip(3).collect();
    let joined = read(&[&without_starts.repeat(2)]).unwrap().report();
    assert!(joined.audit.finding.is_none() && joined.suspicions[0].guess.contains("one cluster"), "{joined:?}");
    assert_eq!(broken(&[&run.repeat(2)]), None);
    assert_eq!(broken(&[&without_starts, &without_starts]), None);
    for heading in ["=== RUN   TestElection", "Test: one client (4A) ...", r#"{"Output":"=== RUN   TestA\n"}"#] {
        assert_eq!(broken(&[&format!("{heading}\n{without_starts}").repeat(2)]), None, "{heading}");
    }
}

#[test]
fn a_leader_writes_an_entry_and_crashes_before_it_sends_it() {
    let again = Script::led(3).local("restart", 0).elect(0, 2, (1, 1), &[1]);
    let replicated = again.call(0, 1, append(2, (0, 0), &[1], 0), appended(2, true)).elect(1, 3, (1, 1), &[2]);
    replicated.call(1, 0, append(3, (1, 1), &[3], 0), appended(3, true)).is_innocent();
}

#[test]
fn a_log_begins_at_index_0_and_has_two_ways_to_be_empty() {
    let led = Script { nodes: 3, ..Script::default() }.local("start", 1).elect(0, 1, (-1, -1), &[1]);
    let counted = led.clone().call(0, 1, with(append(1, (-1, -1), &[], -1), "Entries", json!(1)), appended(1, true));
    counted.call(0, 1, append(1, (1, 0), &[], 0), appended(1, true)).is_innocent();
    led.call(0, 1, append(1, (0, -1), &[], -1), appended(1, true)).elect(1, 2, (-1, -1), &[0]).is_innocent();
}

#[test]
fn a_reply_to_a_request_from_before_the_log_comes_late() {
    let handled = Script::led(3).pass(0, 1, append(1, (0, 0), &[], 0)).elect(2, 2, (0, 0), &[1]);
    handled.pass(0, 1, append(1, (0, 0), &[1], 0)).pass(1, 0, appended(1, true)).is_innocent();
}

#[test]
fn a_receipt_may_be_that_of_an_earlier_equal_reply() {
    let delayed = Script::led(3).pass(0, 1, append(1, (0, 0), &[], 0)).send(1, 0, appended(1, true));
    let stopped = delayed.pass(0, 1, append(1, (0, 0), &[1], 0)).send(1, 0, appended(1, true)).local("restart", 1);
    stopped.receive(1, 0, appended(1, true)).elect(1, 2, (0, 0), &[2]).is_innocent();
}

#[test]
fn threads_of_an_earlier_run_still_print() {
    let begun = (0..3).fold(Script::led(5), |script, node| script.local("start", node));
    let leftovers: [fn(Script) -> Script; 3] = [
        |script| script.send(0, 1, append(1, (0, 0), &[], 0)),
        |script| script.send(1, 2, vote(2, true)),
        |script| script.send(1, 3, ask(1, (0, 0))).send(1, 4, ask(1, (0, 0))),
    ];
    for leftover in leftovers {
        let elected = leftover(Script { nodes: 3, ..begun.clone() }).elect(1, 1, (0, 0), &[0]);
        assert_eq!(broken(&[&elected.pass(1, 0, append(1, (0, 0), &[], 0)).text()]), None);
    }
}

#[test]
fn only_some_nodes_take_part_in_the_first_run() {
    let first = Script::led(3).pass(0, 1, append(1, (0, 0), &[], 0));
    let second = (0..5).fold(Script { nodes: 5, ..first }, |script, node| script.local("start", node));
    let files = second.elect(3, 1, (0, 0), &[0, 4]).pass(3, 4, append(1, (0, 0), &[], 0)).files();
    let audit = read(&Vec::from_iter(files.iter().map(String::as_str))).unwrap().audit();
    assert_eq!(audit.finding, None);
    assert!(audit.unchecked.iter().any(|sentence| sentence.contains("different numbers of runs")));
}

#[test]
fn a_stopped_process_handles_a_late_request() {
    let asked = Script::led(3).elect(0, 2, (0, 0), &[]).local("restart", 1).receive(0, 1, ask(2, (0, 0)));
    assert_eq!(broken(&[&asked.send(1, 0, vote(2, true)).elect(2, 2, (0, 0), &[1]).text()]), None);
    let next = (0..3).fold(Script::led(3), |script, node| script.local("start", node));
    let late = next.receive(0, 1, append(1, (1, 4), &[], 4)).pass(1, 0, appended(1, true));
    assert_eq!(broken(&[&late.elect(2, 1, (0, 0), &[0, 1]).text()]), None);
}

#[test]
fn a_node_logs_a_start_when_it_restarts() {
    let stored = Script::led(3).elect(0, 2, (0, 0), &[1]).call(0, 2, append(2, (0, 0), &[2], 0), appended(2, true));
    let late = stored.local("start", 2).pass(1, 2, ask(2, (0, 0))).elect(0, 3, (2, 1), &[1]);
    assert_eq!(broken(&[&late.call(0, 2, append(3, (2, 1), &[], 0), appended(3, true)).text()]), None);
}

#[test]
fn a_vote_and_a_pre_vote_are_pending_at_once() {
    let both = Script::led(3).elect(0, 2, (0, 0), &[1]).pass(2, 1, ask(2, (0, 0)));
    let both = both.pass(2, 1, with(ask(3, (0, 0)), "PreVote", json!(true)));
    both.pass(1, 2, vote(2, false)).pass(1, 2, vote(2, true)).is_innocent();
}

#[test]
fn a_reply_with_a_match_index_has_the_term_from_before_its_request() {
    let reply = with(appended(1, true), "MatchIndex", json!(1));
    Script::led(3).elect(0, 2, (0, 0), &[1]).call(0, 2, append(2, (0, 0), &[2], 0), reply).commit(0, 1).is_innocent();
}

#[test]
fn a_refusal_repeats_the_term_of_its_request() {
    let moved_on = Script::led(3).elect(2, 3, (0, 0), &[1]);
    moved_on.call(0, 1, append(1, (0, 0), &[], 0), appended(1, false)).is_innocent();
}

#[test]
fn an_unknown_field_reports_entries_whose_own_reply_was_lost() {
    let named = |message, name, call: u8| with(message, name, json!(call));
    let entries = named(append(1, (0, 0), &[1, 1], 0), "msg_id", 1);
    let lost = Script::led(3).pass(0, 1, entries).send(1, 0, named(appended(1, true), "in_reply_to", 1));
    let (heartbeat, reply) =
        (named(append(1, (0, 0), &[], 0), "msg_id", 2), named(appended(1, true), "in_reply_to", 2));
    lost.clone().call(0, 1, heartbeat.clone(), with(reply.clone(), "NextIndex", json!(3))).commit(0, 2).is_innocent();
    assert_eq!(broken(&[&lost.call(0, 1, heartbeat, reply).commit(0, 2).text()]), Some("Commits have a majority"));
}

#[test]
fn the_nodes_start_with_an_entry_from_bootstrapping() {
    for (term, first) in [(1, (0, 1)), (1, (1, 1)), (2, (1, 1)), (2, (1, 3))] {
        let started = (0..3).fold(Script { nodes: 3, ..Script::default() }, |script, node| script.local("start", node));
        let elected = started.commit(0, first.1).elect(0, term, first, &[1, 2]);
        let run =
            elected.call(0, 1, append(term, first, &[term], first.1), appended(term, true)).commit(0, first.1 + 1);
        run.is_innocent();
        let audit = read(&[&format!("=== RUN   TestA\n{}", run.text()).repeat(2)]).unwrap().audit();
        assert_eq!((audit.finding, audit.unchecked), (None, Vec::new()), "{first:?}");
    }
}
