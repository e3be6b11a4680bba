//! Runs each protocol in the three partial-connectivity cases of the Omni-Paxos paper, and tests the scenarios that
//! model real outages. `cargo xtask update` writes the table of results in `docs/networks.md`.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::library;
use consensus_simulation::simulation::World;

const CASES: [&str; 3] = ["quorum-loss", "constrained-election", "chained"];

/// The rows of the table: the suffix of the scenario's file name, and the row's title.
const ROWS: [(&str, &str); 7] = [
    ("raft", "Raft"),
    ("raft-without-pre-vote", "Raft without PreVote"),
    ("raft-without-check-quorum", "Raft without CheckQuorum"),
    ("raft-without-both", "Raft without PreVote and CheckQuorum"),
    ("multi-paxos", "Multi-Paxos"),
    ("zab", "Zab"),
    ("vr", "Viewstamped Replication"),
];

/// The table measures each run from this time on, in µs.
const MEASURE_FROM_US: u64 = 4_000_000;

fn run(stem: &str) -> Session {
    let scenario = library::shipped(stem).expect(stem).try_scenario().expect(stem);
    let mut session = Session::try_new(scenario).expect(stem);
    session.run();
    session
}

/// Returns how many commands were answered since [`MEASURE_FROM_US`], and how many leaders there were.
fn progress(world: &World) -> (usize, usize) {
    let answers = world.clients().history().iter().filter_map(|operation| operation.answered);
    let leaders = world.leaderships().iter().filter(|leadership| leadership.to.is_none_or(|to| to > MEASURE_FROM_US));
    (answers.filter(|(at, ..)| *at > MEASURE_FROM_US).count(), leaders.count())
}

/// Runs one case on one protocol, and formats the result as a Markdown link to the scenario.
fn table_cell(case: &str, row: &str) -> String {
    let stem = format!("partial/{case}-{row}");
    let session = run(&stem);
    let result = match progress(session.world()) {
        (0, _) => "stops".to_owned(),
        (answers, 1) => format!("{answers} commands"),
        (answers, leaders) => format!("{answers} commands, {leaders} leaders"),
    };
    format!("[{result}](../www/scenarios/{stem}.json)")
}

#[test]
fn the_table_of_partial_connectivity_is_up_to_date() {
    let row =
        |(row, title): (&str, &str)| format!("| {title} | {} |", CASES.map(|case| table_cell(case, row)).join(" | "));
    let header = "| | quorum loss | constrained election | chained |\n|---|---|---|---|\n";
    let text = super::documents::document("networks.md");
    let text = super::documents::with_rows(&text, header, &ROWS.map(row));
    super::compare_or_update("docs/networks.md", &text);
}

/// In the first two cases, only n2 reaches a majority. In the third, each end of the chain forms a majority with the
/// middle node.
#[test]
fn the_cases_are_what_the_paper_describes() {
    for case in CASES {
        for (row, _) in ROWS {
            let session = run(&format!("partial/{case}-{row}"));
            let (world, n2) = (session.world(), NodeId(2));
            let majority = world.up().len() / 2 + 1;
            let reaches_majority = |node: &NodeId| world.network().neighbors(*node, world.up()).len() >= majority;
            let hubs: Vec<NodeId> = world.up().iter().filter(reaches_majority).collect();
            if case == "chained" {
                assert_eq!((hubs.len(), world.largest_group(world.up()).len()), (3, 2), "{row}");
            } else {
                assert_eq!((&hubs[..], world.can_progress()), (&[n2][..], false), "{case} {row}");
            }
            let first = world.leaderships().iter().next().expect("a leader");
            assert!(first.from < 1_000_000 && (first.node != n2 || case == "chained"), "{case} {row}: {first:?}");
        }
    }
}

#[test]
fn a_cut_link_between_two_of_three_nodes_causes_repeated_leader_changes() {
    let session = run("outages/cloudflare-2020");
    let leaders = session.world().leaderships().iter().filter(|leadership| leadership.from > 1_000_000).count();
    assert!(leaders >= 5, "{leaders}");
    for flag in 0..2 {
        let mut scenario = session.scenario().clone();
        scenario.settings.remove(flag);
        let mut session = Session::try_new(scenario).unwrap();
        session.run();
        assert_eq!(session.world().leaderships().iter().count(), 1, "with either flag, the first leader stays");
    }
}

/// The real cluster was read-only. This one is not, and its text has to say so.
#[test]
fn the_text_on_cloudflare_says_how_the_run_differs_from_the_outage() {
    let session = run("outages/cloudflare-2020");
    let last = session.world().leaderships().last().expect("a leader");
    let applied = |at: u64| {
        let mut session = Session::try_new(session.scenario().clone()).unwrap();
        session.advance(at);
        session.world().application(NodeId(1)).applied
    };
    // The first election after the cut begins before 1.2 s.
    assert!(applied(last.from) > applied(1_200_000), "commands commit between the elections");
    assert_eq!((last.node, last.to), (NodeId(1), None));
    let text = &session.scenario().watch;
    assert!(text.contains("etcd stayed read-only") && text.contains("commands commit between elections"), "{text}");
    assert!(text.contains("n1, which reaches both, finally stays leader"), "{text}");
}

/// GitHub's failover tool used Raft, and its databases did not.
#[test]
fn the_text_on_github_says_what_raft_did_then_and_what_it_does_here() {
    let mut session = Session::try_new(run("outages/github-2018").scenario().clone()).unwrap();
    session.advance(43_000_000);
    let delivered: Vec<_> = session.report().nodes.iter().map(|node| node.delivered.join(" ")).collect();
    assert_eq!(delivered, ["old", "old", "old west east", "old west east", "old west east"]);
    let text = &session.scenario().watch;
    assert!(text.contains("Raft ran only the failover tool") && text.contains("every write in Raft"), "{text}");
}

#[test]
fn the_write_in_the_cut_off_data_centre_is_not_lost_with_consensus() {
    let report = run("outages/github-2018").report();
    let orders: Vec<_> = report.nodes.iter().map(|node| node.delivered.clone()).collect();
    assert_eq!(orders, vec![["old", "west", "east"]; 5]);
    assert_eq!(report.leaders.len(), 2);
}

#[test]
fn two_of_three_nodes_are_no_majority_of_four() {
    let stalled = run("outages/bonsai-four-nodes").report().stalled.expect("stalled");
    assert!(stalled.why.contains("A quorum is three, but at most two"), "{}", stalled.why);
}

#[test]
fn a_leader_whose_clock_is_set_back_answers_with_an_old_value() {
    let report = run("outages/clock-step").report();
    let violated: Vec<_> = report.properties.iter().filter(|property| property.status == "violated").collect();
    assert!(matches!(violated[..], [property] if property.name == "Linearizability"), "{}", report.json());
    assert!(report.leaders[0].to_ms.is_none_or(|to| to > report.leaders[1].from_ms + 1000), "{:?}", report.leaders);
}
