//! Tests `Act::breaks_rule`, which decides whether a single action of a node is unsafe, such as committing an entry
//! that too few nodes hold. The tests use plain data and run no simulation.

use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::properties::local_rules::{Acceptances, Act, Entry};

const ENTRY: Entry = Entry { position: 1, epoch: Some(1), command: Command::NOOP };

#[test]
fn half_of_the_nodes_are_enough_copies() {
    for (nodes, enough) in [(1, 1), (2, 1), (3, 2), (4, 2), (5, 3)] {
        for copies in 0..=nodes {
            let (entry, holders, command) = (ENTRY, NodeSet::all(copies), ENTRY.command);
            let acceptances =
                vec![Acceptances { ballot: 1, command, acceptors: holders, proposers: NodeSet::default() }];
            for act in [
                Act::Commits { entry, holders },
                Act::Removes { entry, committer: NodeId(0), holders: Some(holders) },
                Act::Loses { entry, holders },
                Act::Decides { command, acceptances },
            ] {
                assert_eq!(act.breaks_rule(NodeId(1), nodes), copies < enough, "{act:?} among {nodes}");
            }
        }
    }
}

#[test]
fn without_known_holders_only_the_committer_is_blamed_for_a_removal() {
    let removal = Act::Removes { entry: ENTRY, committer: NodeId(0), holders: None };
    assert!(removal.breaks_rule(NodeId(0), 3) && !removal.breaks_rule(NodeId(1), 3));
}

#[test]
fn a_proposer_counts_in_its_own_ballot_only() {
    let (command, [n0, n1]) = (ENTRY.command, [NodeId(0), NodeId(1)].map(NodeSet::of));
    let ballot = |ballot, acceptors, proposers| Acceptances { ballot, command, acceptors, proposers };
    let is_unchosen = |acceptances| Act::Decides { command, acceptances }.breaks_rule(NodeId(0), 3);
    assert!(!is_unchosen(vec![ballot(1, n1, n0)]));
    assert!(is_unchosen(vec![ballot(1, n1, n1), ballot(2, n0, n0)]));
}
