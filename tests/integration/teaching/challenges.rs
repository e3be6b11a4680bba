//! Tests the editor that turns a lecturer's run into a challenge. The *mark* is the event at which the student takes
//! over. A challenge is *fair* if its solution meets the goal and doing nothing does not.

use consensus_engine::learning::{Challenge, grade};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, LEADER, Model, Scenario, Scheduler, Verb, default_scenario, library};
use consensus_simulation::simulation::Random;
use consensus_teaching::authoring::challenge::{self, GROUPS, Goal, Review, words};
use consensus_teaching::authoring::{Draft, History};
use consensus_teaching::homework::{Assignment, Handout, Source};
use consensus_views::setup;
use std::collections::BTreeSet;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

fn group(nodes: &[u8]) -> NodeSet {
    nodes.iter().copied().map(NodeId).collect()
}

/// Returns the page's initial run, partitioned so that no side has a quorum.
fn without_a_quorum() -> Session {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    assert!(session.perform(Verb::Partition { groups: vec![group(&[0, 1]), group(&[2, 3]), group(&[4])] }));
    session
}

fn no_leader() -> Draft {
    let draft = challenge::from_run(&without_a_quorum().recording(), None, 7).unwrap();
    challenge::with_quorum_check(&draft, &challenge::proposals(&draft)).unwrap()
}

fn reviewed(draft: &Draft) -> Review {
    let mut review = Review::begin(draft).unwrap();
    while review.advance() {}
    review
}

/// Performs a few random actions in the protocol and network of a case. Returns the run and the mark.
fn random_run(Case { protocol, model, seed }: Case) -> (Session, Option<u32>) {
    let mut random = Random::stream(seed, 42);
    let nodes = random.within(3, 5) as u8;
    let mut scenario = setup::paced_for_viewing(default_scenario(protocol, model, nodes, seed));
    if let Some(variant) = protocol.variants.get(random.below(40) as usize) {
        scenario.variant = variant.id;
    }
    let is_manual = model == Model::Asynchronous && random.chance(400_000);
    if is_manual {
        (scenario.network.scheduler, scenario.network.links) = (Scheduler::Manual, Default::default());
    }
    let mut session = Session::try_new(scenario.checked().unwrap()).unwrap();
    session.run_pending_events();
    let (moves, mut mark) = (random.within(1, if is_manual { 12 } else { 4 }), None);
    for _ in 0..moves {
        if random.chance(200_000) {
            mark = Some(session.world().events());
        }
        let pause = 1000 << random.below(11);
        if is_manual {
            session.run_pending_events()
        } else {
            session.advance(session.world().now() + random.below(pause))
        }
        let node = NodeId(random.below(nodes.into()) as u8);
        let next = NodeId((node.0 + 1) % nodes);
        let id = session.world().in_flight().map(|(_, message)| message.id).last().unwrap_or(0);
        session.act(match random.below(if is_manual { 24 } else { 11 }) {
            0 | 1 => Action::Step(Verb::Crash { node }),
            2 => Action::Step(Verb::Restart { node, disk_lost: false }),
            3 => Action::Step(Verb::Pause { node }),
            4 => Action::Step(Verb::Slow { node, by_us: 400_000 }),
            5 | 6 => Action::Step(Verb::Partition { groups: vec![group(&[node.0]), group(&[next.0])] }),
            7 => Action::Step(Verb::Cut { from: node, to: next }),
            8 => Action::Step(Verb::Heal),
            9 => Action::DropMessage { id },
            10 => Action::HoldMessage { id },
            11..=14 => Action::Step(Verb::Fire { node, timer: 0 }),
            15..=18 => Action::Step(Verb::Settle),
            _ => Action::DeliverMessage { id },
        });
    }
    (session, mark)
}

/// Asserts that a draft is fair, using only its saved file and the engine's grader.
fn assert_fair(draft: &Draft, name: &str) {
    let text = draft.text().unwrap_or_else(|error| panic!("{name}: {error}"));
    let challenge = Challenge::from_json(&text).unwrap();
    let solved = challenge.solved().unwrap_or_else(|error| panic!("{name}: {error}"));
    assert_eq!(grade(&challenge, &solved).reasons, [], "{name}: {text}");
    let opens = u64::from(challenge.open().unwrap().world().events());
    assert!(
        solved.interventions.iter().all(|intervention| intervention.event >= opens),
        "{name}: a move comes too early in {text}"
    );
    let mut idle = Session::try_new(challenge.scenario.clone()).unwrap();
    assert!(!idle.run_until(challenge.goal.clone()), "{name}: doing nothing meets {text}");
    assert_eq!(Draft::from_file(&text).unwrap().text().unwrap(), text, "{name}");
}

fn kind(goal: &Goal) -> String {
    format!("{goal:?}").split('(').next().unwrap().to_owned()
}

/// Makes a challenge from the run of a seed and judges it. Returns its goal, or `None` if the run achieves nothing.
fn made_from(seed: u64, session: &Session, mark: Option<u32>) -> Option<Goal> {
    let mut draft = match challenge::from_run(&session.recording(), mark, 0) {
        Ok(draft) => draft,
        Err(error) => {
            // A script cannot match a message that a node sends to itself.
            let is_unrepeatable = error.to_string().starts_with("A challenge cannot repeat");
            assert!(
                is_unrepeatable || [words::NO_MOVE, words::NOTHING_ACHIEVED].contains(&&*error.to_string()),
                "{seed}: {error}"
            );
            return None;
        }
    };
    // Each proposal must be true, not only the first.
    let proposals = challenge::proposals(&draft);
    let goal = proposals[seed as usize / 2 % proposals.len()].goal.clone();
    challenge::set_goal(&mut draft, &goal);
    assert_fair(&draft, &format!("seed {seed}"));
    assert_eq!(Goal::of(&draft.file["goal"]), Some(goal.clone()));
    Some(goal)
}

#[test]
fn a_cut_of_one_direction_in_the_picture_makes_a_fair_challenge() {
    let mut player = test_support::players::opening();
    test_support::hands::click(&mut player, test_support::hands::node(2), &["Its links", "Cut what it sends"]);
    assert!(made_from(0, player.session(), None).is_some());
}

#[test]
fn random_runs_make_fair_challenges() {
    assert_fair_challenges(TestEffort::new(40, 200).count as usize, 7, 12);
}

#[test]
#[ignore = "takes minutes"]
fn a_thousand_random_runs_make_fair_challenges() {
    assert_fair_challenges(1000, 9, registry::ALL.len());
}

/// Checks `count` random challenges, which must cover `min_goal_kinds` kinds of goal and `min_protocols` protocols.
fn assert_fair_challenges(count: usize, min_goal_kinds: usize, min_protocols: usize) {
    let made = |case: Case| {
        let (session, mark) = random_run(case);
        let goal = made_from(case.seed, &session, mark)?;
        Some((session.scenario().protocol.id, kind(&goal), session.world().network().manual()))
    };
    let all: Vec<_> = cases(0..6 * count as u64).filter_map(made).take(count).collect();
    let protocols: BTreeSet<_> = all.iter().map(|(protocol, ..)| protocol).collect();
    let goals: BTreeSet<_> = all.iter().map(|(_, goal, _)| goal).collect();
    assert!(all.len() == count && protocols.len() >= min_protocols, "{} of {protocols:?}", all.len());
    assert!(
        goals.len() >= min_goal_kinds && all.iter().filter(|(.., is_manual)| *is_manual).count() > count / 100,
        "{goals:?}"
    );
}

#[test]
fn a_partition_becomes_no_leader_for_five_seconds() {
    let draft = no_leader();
    assert_eq!(draft.title(), "No leader for at least 5 s");
    assert_eq!(draft.file["allow"], serde_json::json!(["partition", "heal"]));
    assert_fair(&draft, "the partition");
    let source = Source::read(&draft.text().unwrap(), &|_| unreachable!()).unwrap();
    assert!(!Handout::begin(&source).unwrap().text(false).contains("groups"));
}

#[test]
fn a_goal_that_waiting_meets_or_the_solution_misses_is_rejected() {
    let mut draft = no_leader();
    challenge::set_goal(&mut draft, &Goal::Leaders(1));
    assert_eq!(Review::begin(&draft).unwrap_err().to_string(), words::NOTHING_WINS);
    challenge::set_goal(&mut draft, &Goal::NoLeader(600_000));
    assert!(Review::begin(&draft).unwrap_err().to_string().starts_with("Your own solution would fail."));
    challenge::set_goal(&mut draft, &Goal::NoLeader(5000));
    challenge::allow(&mut draft, &GROUPS[0], true);
    challenge::allow(&mut draft, GROUPS.iter().find(|group| group.verbs.contains(&"heal")).unwrap(), false);
    assert!(Review::begin(&draft).unwrap_err().to_string().contains("partition is not allowed"));
}

#[test]
fn random_play_tells_an_easy_goal_from_a_hard_one() {
    let draft = after_a_crash(&Goal::Epoch(2));
    assert!(reviewed(&draft).is_easy(), "{}", reviewed(&draft).chance());
    let figure_8 = challenge::from_shipped(include_str!("../../../www/challenges/winner-of-term-4.json"), 0).unwrap();
    assert!(!reviewed(&figure_8).is_easy(), "{}", reviewed(&figure_8).chance());
}

#[test]
fn generated_texts_follow_the_goal_and_edited_texts_are_kept() {
    let mut draft = no_leader();
    draft.set("/mission", "<b>Mine</b>".into());
    challenge::set_goal(&mut draft, &Goal::NoLeader(2500));
    assert_eq!((draft.title(), &draft.file["mission"]), ("No leader for at least 2.5 s", &"<b>Mine</b>".into()));
    let (run, _) = challenge::run_of(&draft).unwrap();
    challenge::set_run(&mut draft, &run, Some(300)).unwrap();
    assert_eq!((draft.title(), &draft.file["mission"]), ("No leader for at least 2.5 s", &"<b>Mine</b>".into()));
}

#[test]
fn actions_before_the_mark_become_part_of_the_scenario() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(1_000_000);
    session.perform(Verb::Crash { node: NodeId(0) });
    session.run_pending_events();
    session.perform(Verb::Crash { node: NodeId(1) });
    session.advance(2_000_000);
    let mark = session.world().events();
    session.advance(2_500_000);
    session.perform(Verb::Pause { node: NodeId(4) });
    let draft = challenge::from_run(&session.recording(), Some(mark), 0).unwrap();
    let challenge = Challenge::from_json(&draft.text().unwrap()).unwrap();
    assert_eq!(challenge.allow, ["pause", "resume"]);
    let events = |session: &Session| -> Vec<_> {
        session.world().trace().events.iter().map(|event| (event.at, event.kind, event.node)).collect()
    };
    let (authored, solved) = (events(&session), events(&Session::open(challenge.solved().unwrap()).unwrap()));
    assert_eq!(authored.iter().zip(&solved).find(|(authored, solved)| authored != solved), None, "{}", draft.file);
    assert!(solved.len() > authored.len());
}

#[test]
fn a_very_long_run_is_rejected_with_the_limit() {
    let mut run = without_a_quorum().recording();
    run.cursor = Some(100_001);
    let error = challenge::from_run(&run, None, 0).err().unwrap();
    assert!(error.to_string().contains("at most 100,000 events"), "{error}");
}

#[test]
fn the_faults_of_a_shipped_scenario_become_the_solution() {
    let (mut made, mut goals, mut not_reproduced) = (0, BTreeSet::new(), Vec::new());
    for shipped in library::all().chain(library::BUGS) {
        let scenario: Scenario = shipped.try_scenario().unwrap();
        let Ok(draft) = challenge::from_run(&Session::try_new(scenario).unwrap().recording(), None, 0) else {
            continue;
        };
        assert_fair(&draft, shipped.stem);
        goals.extend(challenge::proposals(&draft).iter().map(|proposal| kind(&proposal.goal)));
        not_reproduced.extend(challenge::not_repeated(&draft).map(|_| shipped.stem));
        made += 1;
    }
    assert!(made > library::all().count(), "only {made}");
    assert!(["Differ", "Stuck", "Violated"].iter().all(|goal| goals.contains(*goal)), "{goals:?}");
    // For these scenarios, the editor warns that the solution does not reproduce the violation.
    assert_eq!(not_reproduced, ["multi-paxos-executes-twice", "raft-entries-before-term", "zab-epoch-before-history"]);
}

#[test]
fn every_shipped_challenge_is_a_starting_point() {
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/challenges")).unwrap() {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        let (original, draft) = (Challenge::from_json(&text).unwrap(), challenge::from_shipped(&text, 0xabc).unwrap());
        assert_eq!((Review::begin(&draft).err(), challenge::text_error(&draft)), (None, None), "{}", original.id);
        let id = format!("{}-0abc", original.id);
        assert_eq!(Challenge::from_json(&draft.text().unwrap()).unwrap(), Challenge { id, ..original });
    }
}

#[test]
fn only_the_rules_of_a_challenge_change_its_marks() {
    let (given, mut draft) = (no_leader(), no_leader());
    draft.set("/title", "Another title".into());
    assert!(!challenge::marks_differ(&given, &draft));
    challenge::set_goal(&mut draft, &Goal::NoLeader(8000));
    assert!(challenge::marks_differ(&given, &draft));
}

/// Returns a challenge with this goal, made by crashing the leader in the page's initial run.
fn after_a_crash(goal: &Goal) -> Draft {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    session.perform(Verb::Crash { node: LEADER });
    let mut draft = challenge::from_run(&session.recording(), None, 0).unwrap();
    challenge::set_goal(&mut draft, goal);
    draft
}

#[test]
fn moves_before_the_start_or_after_the_deadline_do_not_win() {
    let challenge = Challenge::from_json(&after_a_crash(&Goal::Epoch(2)).text().unwrap()).unwrap();
    let reasons = |at_us: u64| {
        let mut session = Session::try_new(challenge.scenario.clone()).unwrap();
        session.prolong(at_us + 5_000_000);
        session.advance(at_us);
        assert!(session.perform(Verb::Crash { node: LEADER }));
        session.advance(at_us + 3_000_000);
        grade(&challenge, &session.recording()).reasons.into_iter().map(|reason| reason.sentence).collect::<String>()
    };
    assert_eq!(reasons(5_000_000), "");
    assert!(reasons(1_000_000).starts_with("Intervention 1 does not count: moves begin at"));
    assert!(reasons(60_000_000).starts_with("The goal is not reached."));
    assert!(challenge.mission.contains("by 23 s of the run"), "{}", challenge.mission);
}

#[test]
fn typing_in_one_field_is_one_step_of_undo() {
    let (first, mut history) = (no_leader(), History::default());
    let mut draft = first.clone();
    for (field, text) in [("/title", "a"), ("/title", "ab"), ("/mission", "c")] {
        history.record(draft.clone(), Some(field));
        draft.set(field, text.into());
    }
    let last = draft.clone();
    history.undo(&mut draft);
    assert_eq!((draft.title(), &draft.file["mission"]), ("ab", &first.file["mission"]));
    history.undo(&mut draft);
    assert_eq!((&draft, history.can_undo()), (&first, false));
    history.redo(&mut draft);
    history.redo(&mut draft);
    assert_eq!(draft, last);
}

#[test]
fn equal_moments_for_the_takeover_are_numbered() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    for _ in 0..2 {
        assert!(session.perform(Verb::Crash { node: NodeId(0) }));
        assert!(session.perform(Verb::Restart { node: NodeId(0), disk_lost: false }));
    }
    let moments = challenge::takeovers(&session.recording(), 0);
    let numbers: Vec<_> = moments.iter().map(|moment| moment.words.rsplit_once(" (").map(|(_, end)| end)).collect();
    assert_eq!(numbers, [None, Some("1 of 2)"), Some("1 of 2)"), Some("2 of 2)"), Some("2 of 2)")], "{moments:?}");
}

#[test]
fn marking_says_which_challenge_the_links_name() {
    use consensus_teaching::class::Table;
    use consensus_teaching::marks::Class;
    let authored = Challenge::from_json(&no_leader().text().unwrap()).unwrap();
    let link = consensus_simulation::scenario::link::try_encode(&authored.solved().unwrap()).unwrap();
    let table = Table::read(format!("Ada,https://a.org/?challenge={}{link}", authored.id).as_bytes()).unwrap();
    let doubt = |offered: Option<Challenge>| {
        Class::of(table.clone(), offered.map(|challenge| Assignment::Challenge(challenge.into())).as_slice())
            .doubt(None)
    };
    assert!(doubt(None).unwrap().contains("a challenge on Raft with 5 nodes, which this browser does not have"));
    let stamped = consensus_engine::learning::Stamp::of(&authored).solution(&link);
    let stamped = Table::read(format!("Ada,https://a.org/?challenge={}{stamped}", authored.id).as_bytes()).unwrap();
    let other =
        Class::of(stamped, &[Assignment::Challenge(Challenge { id: "other".to_owned(), ..authored.clone() }.into())]);
    assert_eq!(other.first_choice(), None, "another challenge with the same scenario must not be taken");
    assert!(other.doubt(None).unwrap().contains(&format!("“{}”, which this browser does not have", authored.title)));
    assert!(doubt(Some(authored.with_seed(authored.scenario.seed + 1))).unwrap().contains("another version"));
}

#[test]
fn a_text_that_was_written_for_other_rules_is_not_saved_until_it_is_checked() {
    let saved = |draft: &Draft| consensus_teaching::authoring::saved(draft).map_err(|error| error.to_string());
    let mut written = no_leader();
    challenge::set_goal(&mut written, &Goal::NoLeader(5000));
    let mut generated = written.clone();
    challenge::set_goal(&mut generated, &Goal::NoLeader(8000));
    assert!(saved(&generated).unwrap().contains("at least 8 s"));
    written.set("/mission", "Partition the nodes, so that nobody leads for five seconds.".into());
    assert!(saved(&written).is_ok());

    let changes: [fn(&mut Draft); 3] = [
        |draft| challenge::set_goal(draft, &Goal::NoLeader(8000)),
        |draft| challenge::allow(draft, &GROUPS[0], !GROUPS[0].is_allowed(&draft.file)),
        |draft| challenge::limit_moves(draft, Some(2)),
    ];
    for change in changes {
        let mut changed = written.clone();
        change(&mut changed);
        assert!(saved(&changed).unwrap_err().contains("have changed since you wrote “Task”."));
        let mut confirmed = changed.clone();
        challenge::confirm_texts(&mut confirmed);
        assert!(saved(&confirmed).is_ok());
        changed.set("/mission", "Keep the cluster without a leader.".into());
        assert!(saved(&changed).is_ok());
    }

    written.set("/title", "Five seconds".into());
    challenge::set_hint(&mut written, 0, "Wait for 5 s.".to_owned());
    for (ms, unchecked) in [(8000, &["Title", "Task", "Hint"][..]), (7000, &["Title", "Task", "Hint"]), (5000, &[])] {
        challenge::set_goal(&mut written, &Goal::NoLeader(ms));
        assert_eq!(challenge::unchecked_texts(&written), unchecked, "{ms}");
    }
}
