//! Tests the site search: ranking, spelling variants and highlighted excerpts.

use super::{challenges, lessons};
use consensus_teaching::search::{Hit, Index, Kind, Marked, Target};
use serde_json::{Value, json};

/// Builds an index of the shipped content, a few screens and the sections of the manual in `docs`.
fn index() -> Index {
    let mut index = Index::new();
    lessons().iter().for_each(|lesson| index.add_lesson(lesson));
    challenges().iter().for_each(|challenge| index.add_challenge(challenge));
    index.add_page("Homework", "Make a handout for your students.", "assignment", "?page=homework");
    index.add_page("Map", "Every protocol in every network.", "overview", "?page=map");
    index.add_page("Costs", "The messages of one command.", "cheap", "?page=costs");
    index.add_page("Test me", "Ten mixed questions.", "exam", "?page=test");
    index.add_exercise("Write an acceptor", "Program one role of Paxos.", "javascript", "?workbench=acceptor");
    let mut sections = Vec::new();
    let read =
        |page: &str| std::fs::read_to_string(format!("{}/../../docs/{page}.md", env!("CARGO_MANIFEST_DIR"))).unwrap();
    for part in read("SUMMARY").split("\n# ") {
        let pages = part.lines().filter_map(|line| line.split_once("](")?.1.strip_suffix(".md)"));
        for page in pages.filter(|page| *page != "glossary") {
            for (number, (heading, text)) in
                read(page).split("\n#").filter_map(|section| section.split_once('\n')).enumerate()
            {
                let mut section = section(heading.trim_matches(['#', ' ']), text, part.starts_with("Extend"));
                section["address"] = format!("manual/{page}.html#{number}").into();
                sections.push(section);
            }
        }
    }
    index.add_manual(&sections.into());
    index
}

fn section(heading: &str, text: &str, contributors: bool) -> Value {
    let address = format!("manual/{heading}");
    json!({"page": "A page", "heading": heading, "address": address, "text": text, "contributors": contributors})
}

fn name(hit: &Hit) -> String {
    format!("{:?} {}", hit.kind, hit.title.text)
}

fn with_brackets(marked: &Marked) -> String {
    marked
        .pieces()
        .iter()
        .map(|(text, marked)| if *marked { format!("[{text}]") } else { (*text).to_owned() })
        .collect()
}

#[test]
fn the_first_hit_is_what_a_person_expects() {
    let index = index();
    let table = [
        ("prevote", "Term Pre-vote"),
        ("prevo", "Term Pre-vote"),
        ("check_quorum", "Term Check quorum"),
        ("CheckQuorum", "Term Check quorum"),
        ("homework", "Page Homework"),
        ("how do I set homework?", "Page Homework"),
        ("assignments", "Page Homework"),
        ("map", "Page Map"),
        ("votes", "Practice Grant the vote?"),
        ("drill on votes", "Practice Grant the vote?"),
        ("flp", "Term FLP"),
        ("split brain", "Term Split brain"),
        ("splitbrain", "Term Split brain"),
        ("split br", "Term Split brain"),
        ("linearisability", "Term Linearizability"),
        ("lineariz", "Term Linearizability"),
        ("quorom", "Term Quorum"),
        ("qourum", "Term Quorum"),
        ("quo", "Term Quorum"),
        ("What is a quorum?", "Term Quorum"),
        ("entries", "Term Entry"),
        ("crashes", "Term Crash"),
        ("viewstamped", "Protocol Viewstamped Replication"),
        ("raft", "Protocol Raft"),
        ("benor", "Protocol Ben-Or"),
        ("ben or", "Protocol Ben-Or"),
        ("fsync", "Term Fsync (stable storage)"),
        ("gst", "Term GST (global stabilisation time)"),
        ("Δ", "Term Δ (delta)"),
        ("bivalent", "Term Valence"),
        ("failure detector", "Term Timeout"),
        ("cloudflare", "Scenario Cloudflare, 2020: link failure"),
        ("figure 8", "Scenario The commit rule: Raft’s Figure 8"),
        ("snapshot_every", "Setting Snapshot every"),
        ("why consensus", "Lesson Why consensus?"),
        ("write an acceptor", "Exercise Write an acceptor"),
        ("2PC", "Term Two-phase commit (2PC)"),
        ("two phase commit", "Term Two-phase commit (2PC)"),
        ("Dynamo", "Term Quorum reads and writes"),
        ("R + W > N", "Term Quorum reads and writes"),
        ("w+r>n", "Term Quorum reads and writes"),
        ("chain replication", "Term Chain replication"),
        ("EPaxos", "Term EPaxos (Egalitarian Paxos)"),
        ("blockchains", "Term Blockchain"),
        ("proof of work", "Term Blockchain"),
        ("CRDTs", "Term CRDT (conflict-free replicated data type)"),
        ("paxos", "Protocol Paxos"),
        ("commit", "Term Committed"),
        ("the stage", "Term Stage"),
        ("cheapest", "Page Costs"),
        ("cheaper", "Page Costs"),
        ("exam", "Page Test me"),
        ("Kafka", "Protocol Raft"),
        ("why do clusters have an odd size", "Term Majority"),
        ("odd number of nodes", "Term Majority"),
    ];
    let first = |query: &str| index.search(query).iter().take(3).map(name).collect::<Vec<_>>();
    let wrong: Vec<_> =
        table.iter().filter(|(query, hit)| first(query).first().is_none_or(|actual| actual != hit)).collect();
    let found: Vec<_> = wrong.iter().map(|(query, _)| (query, first(query))).collect();
    assert!(wrong.is_empty(), "if a new title now matches a query better, update `table` in {}: {found:#?}", file!());
}

#[test]
fn a_topic_of_the_lecture_shows_its_lesson_first_or_right_after_its_term() {
    let index = index();
    let table = [
        ("total order broadcast", "two-orders-one-order"),
        ("FIFO", "the-answer-came-first"),
        ("causal", "the-answer-came-first"),
        ("split brain", "two-leaders"),
        ("FLP", "never-wrong-never-done"),
        ("quorum", "how-many-may-crash"),
        ("state machine replication", "same-order-same-state"),
        ("leader election", "electing-a-leader"),
        ("linearizability", "stale-reads"),
        ("byzantine", "a-log-with-a-liar"),
    ];
    for (query, lesson) in table {
        let hits = index.search(query);
        let hit = &hits[usize::from(hits[0].kind == Kind::Term)];
        let first: Vec<String> = hits.iter().take(3).map(name).collect();
        assert_eq!(hit.target, Target::Lesson { id: lesson.to_owned(), page: 0 }, "{query}: {first:?}");
    }
}

#[test]
fn lessons_and_runs_come_before_the_manual_and_pages_for_contributors_come_last() {
    let mut index = Index::new();
    lessons().iter().for_each(|lesson| index.add_lesson(lesson));
    let mut sections = vec![section("Heartbeat", "How to add a heartbeat.", true)];
    sections.extend((1..10).map(|number| section(&format!("Heartbeat {number}"), "A heartbeat is a message.", false)));
    index.add_manual(&sections.into());
    let hits = index.search("heartbeat");
    let manual = hits.iter().position(|hit| hit.kind == Kind::Manual).unwrap();
    let teaches = |hit: &Hit| matches!(hit.kind, Kind::Lesson | Kind::Scenario);
    assert!(hits[..manual].iter().any(teaches));
    assert_eq!(hits[manual..].iter().filter(|hit| teaches(hit)).map(name).collect::<Vec<_>>(), [""; 0]);
    assert_eq!(name(&hits[manual]), "Manual Heartbeat 1");
    assert_eq!(name(hits.last().unwrap()), "Manual Heartbeat", "other pages do not crowd it out");
}

#[test]
fn the_chapter_comes_before_the_manual() {
    let mut chapter = section("When the leader fails", "Three nodes survive a crash with a quorum of two.", false);
    chapter["chapter"] = true.into();
    let mut index = Index::new();
    index.add_manual(&json!([section("Quorum", "The size of a quorum.", false), chapter]));
    let kinds = index.search("quorum").into_iter().map(|hit| hit.kind);
    assert!(kinds.filter(|kind| matches!(kind, Kind::Chapter | Kind::Manual)).eq([Kind::Chapter, Kind::Manual]));
}

#[test]
fn a_complete_word_is_preferred_to_the_longer_words_that_begin_with_it() {
    let mut index = Index::new();
    index.add_page("Labels", "The names of the buttons.", "", "?labels");
    index.add_page("Planets", "They move.", "", "?planets");
    index.add_page("Courses", "Ready for Tuesday.", "lab lecture plan", "?courses");
    let found = |query: &str| index.search(query).iter().map(name).collect::<Vec<_>>();
    assert_eq!(found("lab")[0], "Page Courses");
    assert!(!found("lab").contains(&"Page Labels".to_owned()));
    assert_eq!(found("labe")[0], "Page Labels");
    assert_eq!(found("plan")[0], "Page Courses");
    assert!(found("plan").contains(&"Page Planets".to_owned()));
}

#[test]
fn a_formula_is_found_as_a_whole_however_it_is_spaced() {
    let index = index();
    let marked = |query: &str| index.search(query).iter().map(|hit| with_brackets(&hit.excerpt)).collect::<Vec<_>>();
    assert!(marked("R + W > N").iter().all(|excerpt| excerpt.contains("[R + W > N]")), "{:#?}", marked("R + W > N"));
    assert!(marked("3f+1")[0].contains("[3f + 1]"), "{:#?}", marked("3f+1"));
    assert_eq!(marked("3f+1"), marked("3f + 1"));
    assert_eq!(marked("q + w < z"), [""; 0]);
}

#[test]
fn a_scenario_is_listed_once_and_a_longer_word_comes_after_the_word_itself() {
    let index = index();
    for query in ["exam", "example", "leader", "agreement", "variant"] {
        let mut runs: Vec<String> =
            index.search(query).iter().filter(|hit| hit.kind == Kind::Scenario).map(name).collect();
        runs.sort();
        assert!(runs.windows(2).all(|pair| pair[0] != pair[1]), "{query}: {runs:?}");
    }
    let first: Vec<Kind> = index.search("exam").iter().take(7).map(|hit| hit.kind).collect();
    assert!(first.iter().all(|kind| matches!(kind, Kind::Page | Kind::Practice)), "{first:?}");
}

#[test]
fn every_spelling_of_pre_vote_finds_the_term_its_run_its_setting_and_its_lines() {
    let index = index();
    for query in ["prevote", "pre vote", "Pre-Vote", "pre_votes"] {
        let hits = index.search(query);
        let first: Vec<&Target> =
            hits.iter().filter(|hit| hit.kind != Kind::Lesson).take(3).map(|hit| &hit.target).collect();
        let setting = Target::Setting { protocol: Some("raft"), label: "Pre vote".to_owned() };
        assert_eq!(first, [&Target::Term("pre-vote"), &Target::Example("pre-vote"), &setting], "{query}");
        assert_eq!(with_brackets(&hits[0].title), "[Pre-vote]");
        let line = |hit: &Hit| matches!(hit.target, Target::Line { protocol: "raft", needs: Some("pre_vote"), .. });
        assert!(hits.iter().any(line), "{query}");
    }
}

#[test]
fn a_hit_leads_to_the_step_and_marks_the_words_in_its_excerpt() {
    let hits = index().search("overloaded");
    assert_eq!(hits[0].target, Target::Lesson { id: "slow-or-dead".to_owned(), page: 0 });
    assert!(with_brackets(&hits[0].excerpt).contains("it is only [overloaded], and"), "{:?}", hits[0]);
    let hits = index().search("cut the power");
    assert_eq!(hits[0].target, Target::Lesson { id: "crash-and-recovery".to_owned(), page: 2 });
    assert_eq!(hits[0].context, "Step 3");
}

#[test]
fn the_manual_can_come_later_and_its_damaged_sections_are_left_out() {
    let mut index = Index::new();
    assert_eq!(index.search("gradebook"), []);
    let text = format!("{}The gradebook has a column. {}", "Größe é ".repeat(40), "More words. ".repeat(40));
    let section =
        json!({"page": "Marking", "heading": "Moodle", "address": "manual/homework.html#with-moodle", "text": text});
    index.add_manual(&json!([7, {"text": "gradebook"}, section]));
    let [hit] = &index.search("gradebooks")[..] else { panic!("not one hit") };
    assert_eq!((hit.kind, &*hit.title.text, &*hit.context), (Kind::Manual, "Moodle", "Marking"));
    let excerpt = with_brackets(&hit.excerpt);
    assert!(
        excerpt.starts_with("… ") && excerpt.ends_with(" …") && excerpt.contains("The [gradebook] has"),
        "{excerpt}"
    );
    assert!(excerpt.len() < 200, "{excerpt}");
}

#[test]
fn odd_queries_give_no_hits_or_well_formed_ones() {
    let index = index();
    for query in ["", "  ", "?!-_", "xqzzyk", "🙂", &"x".repeat(5000)] {
        assert_eq!(index.search(query), [], "{query}");
    }
    for query in ["a", "the", "İ e", "←n0", "é s", &"leader log ".repeat(50)] {
        let hits = index.search(query);
        assert!(!hits.is_empty(), "{query}");
        for marked in hits.iter().flat_map(|hit| [&hit.title, &hit.excerpt]) {
            assert_eq!(marked.pieces().iter().map(|(text, _)| *text).collect::<String>(), marked.text);
        }
    }
}
