//! `headless export`.

use super::*;

#[test]
fn it_prints_the_rows_of_a_link_as_svg() {
    let link = good(&["link", "raft-split-brain", "--at-ms", "4500"]);
    let svg = good(&["export", link.trim()]);
    assert!(svg.starts_with("<svg ") && svg.contains("at 4.500 s") && svg.contains("old leader"), "{svg}");
    assert_eq!(good(&["export", &split_brain(), "--at-ms", "4500"]), svg);
}

#[test]
fn a_beginning_asks_for_the_space_time_diagram() {
    let svg = good(&["export", "paxos-own-value", "--from-event", "3", "--to-event", "20", "--title", "Mine"]);
    assert!(svg.contains("(events 3 to 19)") && svg.contains("<title>Mine</title>"), "{svg}");
    let diagram = good(&["export", "paxos-own-value", "--format", "mermaid"]);
    assert!(diagram.starts_with("sequenceDiagram\n") && diagram.contains("Agreement is violated"), "{diagram}");
}

#[test]
fn choices_that_do_not_fit_are_refused() {
    let refused = |options: &[&str]| bad(&[&["export", "paxos-own-value"], options].concat());
    assert!(refused(&["--from-ms", "30", "--to-ms", "20"]).starts_with("the stretch must begin before its end"));
    assert!(refused(&["--figure", "rows", "--from-ms", "1"]).starts_with("the rows show one moment"));
    assert!(refused(&["--figure", "rows", "--format", "mermaid"]).starts_with("Mermaid draws"));
    assert!(refused(&["--to-ms", "1", "--to-event", "1"]).contains("--to-event"));
    assert!(refused(&["--columns", "3"]).contains("from 4 to 60"));
}
