//! Tests the log viewer's model: event selection, pagination, diagram layout and the mapping of unrecognised names.

use consensus_audit::Kind;
use consensus_audit::message_log::*;

/// Opens a log with one event for each `(kind, sender, receiver, message type)`.
fn open_log(messages: &[(&str, u8, u8, &str)]) -> Opened {
    let line = |(kind, from, to, name): &(&str, u8, u8, &str)| {
        format!(r#"{{"kind":"{kind}","from":{from},"to":{to},"type":"{name}","fields":{{}}}}"#) + "\n"
    };
    Opening::new(vec![("a.log".to_owned(), messages.iter().map(line).collect::<String>().into())]).finish().unwrap()
}

fn descriptions(opened: &Opened, selection: &Selection) -> Vec<String> {
    selection.events(opened).into_iter().map(|event| opened.log.describe(event)).collect()
}

#[test]
fn the_example_opens_at_its_mistake_with_only_its_causes() {
    let opened = Opened::example().unwrap();
    let selection = Selection::of(&opened);
    let finding = opened.focus().unwrap();
    let events = selection.events(&opened);
    assert_eq!(events.last(), Some(&finding.event));
    assert!(finding.evidence.iter().all(|event| events.contains(event)));
    assert!(events.len() < selection.within(Scope::Past, &opened).events(&opened).len());
    assert_eq!(selection.within(Scope::All, &opened).events(&opened).len(), opened.log.len());
}

#[test]
fn a_causal_past_has_no_concurrent_event_and_filters_keep_the_chosen_one() {
    let opened = open_log(&[
        ("send", 0, 1, "A"),
        ("send", 0, 2, "B"),
        ("receive", 0, 1, "A"),
        ("receive", 0, 2, "B"),
        ("send", 1, 3, "C"),
        ("receive", 1, 3, "C"),
    ]);
    let last =
        (0..6).find(|event| opened.log.event(*event).kind == Kind::Receive && opened.log.message_type(*event) == "C");
    let mut selection = Selection { chosen: last, ..Selection::of(&opened) }.within(Scope::Past, &opened);
    let past = [
        "node 0 sends A to node 1",
        "node 1 receives A from node 0",
        "node 1 sends C to node 3",
        "node 3 receives C from node 1",
    ];
    assert_eq!(descriptions(&opened, &selection), past);
    selection.hidden = vec!["C".to_owned()];
    assert_eq!(descriptions(&opened, &selection), [past[0], past[1], past[3]]);
    selection.scope = Scope::All;
    selection.chosen = None;
    selection.node = Some(2);
    assert_eq!(descriptions(&opened, &selection), ["node 0 sends B to node 2", "node 2 receives B from node 0"]);
}

#[test]
fn each_message_has_one_arrow_and_only_one_without_a_receipt_is_lost() {
    let opened = open_log(&[("send", 0, 1, "A"), ("send", 0, 1, "B"), ("receive", 0, 1, "A")]);
    let whole_and_lost_flags = |events: &[usize]| {
        let arrows = Diagram::of(&opened.log, events, 200.0).arrows;
        assert!(arrows.iter().all(|arrow| arrow.from.y < arrow.to.y && arrow.from.x < arrow.to.x));
        Vec::from_iter(arrows.iter().map(|arrow| (arrow.is_whole, arrow.is_lost)))
    };
    assert_eq!(whole_and_lost_flags(&[0, 1, 2]), [(false, true), (true, false)]);
    assert_eq!(whole_and_lost_flags(&[0]), [(false, false)]);
    assert_eq!(whole_and_lost_flags(&[2]), [(false, false)]);
}

#[test]
fn a_page_is_full_wherever_it_ends() {
    let events = Vec::from_iter((0..40).map(|index| 2 * index));
    let page = |last| Selection { scope: Scope::All, chosen: None, node: None, hidden: Vec::new(), last }.page(&events);
    assert_eq!([page(0), page(41), page(999)], [0..PAGE, 21 - PAGE..21, 40 - PAGE..40]);
}

#[test]
fn long_names_keep_the_part_that_tells_them_apart() {
    let first_chars = |names: [&str; 2]| {
        let short = short_names(&names.map(str::to_owned), 30.0);
        String::from_iter(short.iter().filter_map(|name| name.chars().next()))
    };
    assert_eq!(first_chars(["10.0.0.1:8080", "10.0.0.2:8080"]), "12");
    assert_eq!(first_chars(["order-service", "payment-service"]), "op");
    assert_eq!(first_chars(["n1", "n2"]), "nn");
    let banks = short_names(&["bank-east", "bank-west", "clerk"].map(str::to_owned), 40.0);
    assert_ne!(banks[0], banks[1]);
}

#[test]
fn a_suspected_violation_shows_its_causes_and_is_worded_as_uncertain() {
    // Cut the log before the second vote is received, and hide its start and crash events. The node might then have
    // logged that vote and been killed before sending it, so the violation is only suspected.
    let text = String::from_iter(EXAMPLE.1.split_inclusive('\n').take(27));
    let text = text.replace("start\"", "other\"").replace("crash", "other");
    let opened = Opening::new(vec![("a.log".to_owned(), text.into())]).finish().unwrap();
    let (title, lead) = words::verdict(&opened.report);
    assert!(title == "Suspicion: One vote per term" && lead.contains("To settle it"), "{title}: {lead}");
    assert_eq!((Selection::of(&opened).scope, words::mark(&opened.report)), (Scope::Causes, "may break the rule"));
}

#[test]
fn an_unrecognised_name_stays_listed_after_it_is_mapped() {
    let opened =
        Opening::new(vec![("a.log".to_owned(), EXAMPLE.1.replace("VoteGranted", "Ballot").into())]).finish().unwrap();
    let [(voted, None)] = &opened.names[..] else { panic!("{:?}", opened.names) };
    assert_eq!((opened.focus().unwrap().rule, &*voted.name), ("One leader per term", "Ballot"));
    let renamed = Opening::renamed(&opened, vec![(voted.clone(), Some("voteGranted"))]).unwrap().finish().unwrap();
    assert_eq!(
        (words::verdict(&renamed.report).0.as_str(), renamed.names.len()),
        ("Broken rule: One vote per term", 1)
    );
    assert_eq!(
        Opening::renamed(&renamed, vec![(voted.clone(), None)]).unwrap().finish().unwrap().focus(),
        opened.focus()
    );
}

#[test]
fn a_long_log_is_read_in_steps_with_the_result_of_reading_it_at_once() {
    let text = EXAMPLE.1.replace('\n', &format!("\n{}\n", "other output ".repeat(2000)));
    let mut opening = Opening::new(vec![("a.log".to_owned(), text.clone().into())]);
    assert!(opening.advance().unwrap().is_none());
    let first_events = opening.events();
    let opened = opening.finish().unwrap();
    assert!((1..opened.log.len()).contains(&first_events), "{first_events}");

    let mut reader = consensus_audit::Reader::default();
    reader.read("a.log", text.as_bytes()).unwrap();
    let whole = reader.finish().unwrap();
    assert_eq!((opened.log.notices(), opened.report.audit), (whole.notices(), whole.audit()));
}
