//! Checks that the stage shows the whole log, and only the detail that matters, in the windows that people use.

use crate::load::{LAPTOP, ROOMS, frame, frame_with, leader, perform, play, player};
use consensus_narration::command::words::describe_clients;
use consensus_narration::headline::brief::{Brief, TextBox};
use consensus_presentation::player::Player;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Lateness, Scenario, Verb, library};
use consensus_stage::detail::{Detail, Topic};
use consensus_stage::layout::{Board, Layout, NoteKind, Part, Row};
use consensus_views::colour;
use consensus_views::geometry::Rect;
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::protocols::logs::overview::Fill;
use std::rc::Rc;
use test_support::players::{opening, player_of};

const NARROW_EMBED: (f64, f64) = ROOMS[3];

/// Returns the ids of the replicated logs and the broadcasts.
fn protocols() -> impl Iterator<Item = &'static str> {
    registry::ALL.iter().filter(|protocol| protocol.problem != Problem::Consensus).map(|protocol| protocol.id)
}

/// Returns a player at 6 s, after which `fault` lasts for 2.5 s.
fn after(id: &str, fault: Option<Verb>) -> Player {
    let mut player = player(id);
    player.run_to(6_000_000);
    if let Some(verb) = fault {
        perform(&mut player, verb);
    }
    play(&mut player, 2500);
    player
}

fn long_delays() -> Verb {
    Verb::Destabilize(Lateness { min_us: 1_000_000, max_us: 1_600_000, share_ppm: 1_000_000 })
}

fn partition() -> Verb {
    Verb::Partition { groups: vec![[1, 2].map(NodeId).into_iter().collect()] }
}

fn notes(board: &Board, kind: NoteKind) -> Vec<String> {
    let notes = board.notes.iter().filter(|note| note.kind == kind);
    notes.map(|note| format!("{}{}", note.lines[0].0, note.lines[0].1)).collect()
}

/// Checks in each room that every entry is drawn once, that nothing overlaps, and that the rows keep to their height.
fn assert_whole_log(player: &mut Player, case: &str) {
    for room in ROOMS {
        let Layout { board, .. } = frame(player, room);
        let case = format!("{case} in {room:?}");
        assert!(board.height <= room.1 || board.rows.len() > 5, "{case}: {} px", board.height);
        assert_eq!(board.legend.height, 24.0, "{case}");
        let mut next = (1, board.sizes.list());
        for span in &board.spans {
            assert!(span.first == next.0 && span.left >= next.1 && span.width > 0.0, "{case}: {:?}", board.spans);
            next = (span.last + 1, span.left + span.width);
        }
        assert!(next.1 <= room.0, "{case}: {:?}", board.spans);
        let labels = board.notes.iter().map(|note| note.area).chain(board.unequal);
        let boxes: Vec<Rect> = labels.chain(board.rows.iter().flat_map(|row| [row.disc, row.role_area])).collect();
        for (index, area) in boxes.iter().enumerate() {
            assert!(boxes[..index].iter().all(|other| !other.meets(area.grown(-0.01))), "{case}: {area:?}");
        }
        assert!(next.0 == 1 || !notes(&board, NoteKind::Committed).is_empty(), "{case}: {:?}", board.notes);
        assert_rows_match_the_nodes(player, &board, &case);
    }
}

/// Compares each row with what its node has stored and delivered.
fn assert_rows_match_the_nodes(player: &mut Player, board: &Board, case: &str) {
    let logs = player.view().logs;
    let overview = player.overview();
    let world = player.session().world();
    for node in world.up().iter() {
        // The colour of each index that the row draws, or `None` within a band.
        let mut drawn = Vec::new();
        for span in &board.spans {
            match span.part {
                Part::Tile(column) => {
                    let cell = logs.lists[node.index()].cells[column].as_ref();
                    drawn.extend(cell.map(|cell| (span.first, Some(cell.colour))));
                }
                Part::Segment(number) => match &overview.logs[node.index()].fills[number] {
                    Fill::Band { stored, .. } => drawn.extend((span.first..span.first + stored).map(|at| (at, None))),
                    Fill::Stripes(stripes) => {
                        let min_width = if board.sizes.compact { 0.6 } else { 0.8 };
                        assert!(span.width >= min_width * stripes.len() as f64, "{case}: {span:?}");
                        let present = (span.first..).zip(stripes).filter_map(|(at, stripe)| Some((at, (*stripe)?)));
                        drawn.extend(present.map(|(at, stripe)| (at, Some(stripe.colour))));
                    }
                },
            }
        }
        let delivered = world.application(node).delivered.iter();
        for (delivery, (index, colour)) in delivered.zip(&drawn) {
            let expected = colour::colour(delivery.command, world.values());
            assert!(*index == delivery.position && colour.is_none_or(|colour| colour == expected), "{case}: {node}");
        }
        let stored = if world.scenario().protocol.problem == Problem::Broadcast {
            0
        } else {
            world.cluster().summary(node).unwrap().last
        };
        let last = stored.max(world.application(node).position);
        assert!(drawn.last().map_or(0, |(index, _)| *index) >= last, "{case}: {node} has {last} entries");
    }
}

#[test]
fn every_entry_is_drawn_in_healthy_slow_and_partitioned_runs() {
    for id in protocols() {
        for fault in [None, Some(long_delays()), Some(partition()), Some(Verb::Crash { node: NodeId(0) })] {
            let mut player = after(id, fault.clone());
            assert_whole_log(&mut player, &format!("{id} after {fault:?}"));
            assert!(frame(&mut player, NARROW_EMBED).board.spans.last().unwrap().last > 15, "{id}");
        }
    }
}

/// Returns a player of busy clients, at the moment when a node has delivered `entries`.
fn with_entries(id: &str, nodes: u8, entries: u64) -> Player {
    let scenario = Scenario::try_from_json(format!(
        r#"{{"version": 1, "protocol": "{id}", "nodes": {nodes}, "network": {{"model": "synchronous"}},
            "clients": {{"count": 6, "operations": 2000, "think_ms": 0}}, "stop": {{"at_ms": 3600000}}}}"#
    ));
    let mut player = player_of(&scenario.unwrap());
    while player.session().world().max_delivered_index() < entries {
        assert!(player.session().world().ended().is_none(), "{id}");
        play(&mut player, 1 + entries / 20);
    }
    player
}

#[test]
fn empty_short_and_very_long_logs_fit_and_so_do_25_nodes() {
    for id in protocols() {
        for (nodes, entries) in [(5, 0), (5, 5), (25, 30)] {
            assert_whole_log(&mut with_entries(id, nodes, entries), &format!("{id}, {nodes} nodes, {entries} entries"));
        }
    }
    for id in ["raft", "multi-paxos", "sequencer"] {
        let mut player = with_entries(id, 3, 10_000);
        assert_whole_log(&mut player, &format!("{id}, 10,000 entries"));
        let labels = notes(&frame(&mut player, LAPTOP).board, NoteKind::Index);
        assert!(labels.iter().any(|label| label.starts_with("1–") && label.ends_with('0')), "{id}: {labels:?}");
    }
}

#[test]
fn all_commands_have_labels_while_there_is_room_and_the_bar_keeps_growing() {
    let mut player = opening();
    let board = frame(&mut player, LAPTOP).board;
    let stripes: Vec<_> = board.spans.iter().filter(|span| matches!(span.part, Part::Segment(_))).collect();
    assert!(board.spans.len() > 8 && matches!(stripes[..], [no_op] if no_op.last == 1), "{:?}", board.spans);

    play(&mut player, 5000);
    let mut ends = Vec::new();
    for _ in 0..20 {
        play(&mut player, 400);
        let spans = frame(&mut player, LAPTOP).board.spans;
        ends.extend(spans.last().map(|span| span.left));
    }
    assert!(ends.windows(2).filter(|pair| pair[1] > pair[0]).count() >= 15, "{ends:?}");
}

#[test]
fn a_pile_of_retries_leaves_most_of_the_stripes_to_the_committed_log() {
    let mut player = after("raft", Some(long_delays()));
    play(&mut player, 60_000);
    let board = frame(&mut player, NARROW_EMBED).board;
    let line = board.commit_lines[0].area.x;
    assert!(board.spans.last().unwrap().last > player.overview().committed + 3, "{:?}", board.spans);
    let stripes = board.spans.iter().filter(|span| matches!(span.part, Part::Segment(_)));
    let uncommitted: f64 = stripes.clone().filter(|span| span.left > line).map(|span| span.width).sum();
    let committed = stripes.map(|span| span.width).sum::<f64>() - uncommitted;
    assert!(committed > 35.0 && committed > 2.0 * uncommitted, "{:?}", board.spans);
}

#[test]
fn a_band_suggests_agreement_only_up_to_the_first_conflict_which_keeps_its_label() {
    let mut player = after("fifo", Some(long_delays()));
    perform(&mut player, Verb::Stabilize);
    play(&mut player, 60_000);
    let board = frame(&mut player, NARROW_EMBED).board;
    let overview = player.overview();
    let conflict = overview.conflict.unwrap();
    assert!(player.view().logs.columns.contains(&conflict) && board.unequal.is_some());
    let mut later_bands = 0;
    for (segment, fill) in overview.segments.iter().zip(&overview.logs[0].fills) {
        let Fill::Band { agreed, stored } = *fill else { continue };
        assert_eq!(agreed, if segment.first > conflict { 0 } else { stored }, "{segment:?}");
        later_bands += usize::from(segment.first > conflict);
    }
    assert!(later_bands > 0, "{:?}", overview.segments);
}

#[test]
fn an_entry_that_the_text_names_keeps_its_label() {
    let mut player = after("raft", None);
    let has_label = |player: &mut Player| {
        frame(player, NARROW_EMBED);
        player.view().logs.lists[0].cells.iter().flatten().any(|cell| &*cell.text == "B2")
    };
    player.set_task_text("Is B22 committed?".to_owned());
    assert!(!has_label(&mut player));
    player.set_task_text("Is B2 committed?".to_owned());
    assert!(has_label(&mut player));
}

#[test]
fn each_side_counts_the_commands_that_it_knows_to_be_committed() {
    // The partition comes at some moment between two commands, or while one is on its way.
    for wait_ms in (0..300).step_by(15) {
        let mut player = opening();
        play(&mut player, wait_ms);
        let old = leader(&player);
        let minority: NodeSet = [old, NodeId((old.0 + 1) % 5)].into_iter().collect();
        perform(&mut player, Verb::Partition { groups: vec![minority] });
        play(&mut player, 2500);
        let board = frame(&mut player, NARROW_EMBED).board;
        let world = player.session().world();
        let applied = |node| world.application(node).applied;
        let mut labels = notes(&board, NoteKind::Committed);
        labels.sort();
        let expected = [format!("{} committed", applied(leader(&player))), format!("stuck at {}", applied(old))];
        assert_eq!(labels, expected, "{wait_ms} ms");
    }
}

#[test]
fn a_lagging_node_says_how_far_it_is_behind() {
    let mut player = after("raft", Some(Verb::Crash { node: NodeId(0) }));
    let board = frame(&mut player, NARROW_EMBED).board;
    let world = player.session().world();
    let missing = world.max_delivered_index() - world.cluster().log_on_disk(NodeId(0), 0).len() as u64;
    let roles = |node: usize| Vec::from_iter(board.rows[node].role.iter().map(|line| line.text.as_str()));
    assert_eq!(roles(0), ["crashed", &format!("{missing} behind")]);
    assert_eq!(roles(1), [""; 0]);
}

#[test]
fn detail_appears_when_the_run_or_the_text_is_about_it() {
    use Topic::*;
    let topics = [NodeTerms, EntryTerms, Indexes, Timers, Leases, Work, Chosen, Clients, Waits, LateMessages];
    let shown = |player: &mut Player, task: &str| {
        let view = player.view();
        Vec::from_iter(topics.into_iter().filter(|topic| player.detail(&view, task).shows(*topic)))
    };
    let mut healthy = after("raft", None);
    assert_eq!(shown(&mut healthy, ""), []);
    assert_eq!(shown(&mut healthy, "Determine the latest terminal, and its termination. Please."), []);
    assert_eq!(shown(&mut healthy, "Which terms do the entries have?"), [NodeTerms, EntryTerms]);
    assert_eq!(shown(&mut healthy, "When does the lease end for the client?"), [Leases, Clients]);
    assert_eq!(shown(&mut after("raft", Some(partition())), ""), [NodeTerms, Waits]);
    assert_eq!(shown(&mut after("raft", Some(long_delays())), ""), [NodeTerms, Timers, Waits, LateMessages]);

    let mut pbft = after("pbft", None);
    assert!(frame(&mut pbft, LAPTOP).board.work.is_empty());
    assert_eq!(frame_with(&mut pbft, LAPTOP, Some(Detail::ALL)).board.work.len(), 5);
    perform(&mut pbft, Verb::Propose { node: NodeId(0), value: "red".to_owned() });
    assert_eq!(frame(&mut pbft, LAPTOP).board.work.len(), 5, "a followed command shows its votes");
}

#[test]
fn the_beats_of_an_election_keep_the_terms_and_the_tally_on_a_narrow_stage() {
    let mut player = opening();
    let node = leader(&player);
    perform(&mut player, Verb::Crash { node });
    let mut labels = Vec::new();
    while player.view().cluster.leaders().is_empty() {
        player.next_beat();
        player.pause();
        labels.push(frame(&mut player, NARROW_EMBED).board.rows);
    }
    let has =
        |rows: &[Row], start: &str| rows.iter().flat_map(|row| &row.role).any(|line| line.text.starts_with(start));
    assert!(labels.len() > 2 && labels.iter().all(|rows| has(rows, "term ")), "{labels:?}");
    assert!(labels.iter().any(|rows| has(rows, "●")), "{labels:?}");
    let world = player.session().world();
    let (index, count) = (world.max_delivered_index(), world.application(leader(&player)).applied);
    let board = frame(&mut player, ROOMS[1]).board;
    assert_eq!(notes(&board, NoteKind::Committed), [format!("{count} commands committed")]);
    assert!(notes(&board, NoteKind::Index).contains(&index.to_string()), "{:?}", board.notes);
}

#[test]
fn late_messages_are_dots_and_only_the_details_count_them() {
    let mut player = after("raft", Some(long_delays()));
    let Layout { board, flow, .. } = frame(&mut player, NARROW_EMBED);
    let world = player.session().world();
    let overdue = |flight| consensus_views::network::overdue(world, flight, player.shown()).is_some();
    let late = world.in_flight().filter(|(_, flight)| overdue(flight)).count();
    assert_eq!(notes(&board, NoteKind::Network), ["Every link is slow"]);
    let dots = flow.marks.iter().filter(|mark| mark.dot.is_some()).count();
    assert!(board.rows.iter().all(|row| row.inbox.cards.is_empty()) && dots > 30, "{dots}");
    let detailed = frame_with(&mut player, LAPTOP, Some(Detail::ALL)).board;
    assert_eq!(notes(&detailed, NoteKind::Network), [format!("Every link is slow: {late} late")]);
}

#[test]
fn an_explanation_and_a_status_that_lack_space_share_the_lines() {
    let whole = Brief {
        bold: String::new(),
        detail: "one two ".repeat(10).trim().to_owned(),
        status: "n0 is down. ".repeat(5).trim().to_owned(),
    };
    let within = |lines| whole.within(TextBox { width: 150.0, lines, font: 10.0 }, "More");
    assert_eq!(within(8), whole);
    let [short, long] = [within(2), within(4)];
    assert!(short.detail.starts_with("one two") && short.status.starts_with("n0 is down."), "{short:?}");
    assert!(short.status.len() < long.status.len() && long.detail.len() < whole.detail.len(), "{long:?}");
}

#[test]
fn the_topics_of_a_headline_do_not_depend_on_its_words() {
    let mut player = opening();
    let node = leader(&player);
    perform(&mut player, Verb::Partition { groups: vec![NodeSet::of(node)] });
    play(&mut player, 1500);
    let mut view = player.view();
    assert!(player.detail(&view, "").shows(Topic::Quorums), "{:?}", view.headline);
    let headline = Rc::make_mut(&mut view.headline);
    headline.title = "Zwei Knoten führen.".to_owned();
    headline.detail = "The lease".to_owned();
    let detail = player.detail(&view, "");
    assert!(detail.shows(Topic::Quorums) && !detail.shows(Topic::Leases));
}

#[test]
fn the_band_and_the_stripes_of_a_restarted_follower_agree_on_what_is_committed() {
    let mut player = after("raft", None);
    play(&mut player, 30_000);
    let node = NodeId((leader(&player).0 + 1) % 5);
    let partition = Verb::Partition { groups: vec![NodeSet::of(node)] };
    for verb in [partition, Verb::Crash { node }, Verb::Restart { node, disk_lost: false }] {
        perform(&mut player, verb);
        play(&mut player, 20);
    }
    frame(&mut player, NARROW_EMBED);
    let overview = player.overview();
    let log = &overview.logs[node.index()];
    let [Fill::Band { agreed, stored }, Fill::Stripes(stripes), ..] = &log.fills[..] else { panic!("{log:?}") };
    assert!(log.known == 0 && stripes[0].unwrap().is_committed);
    assert_eq!(agreed, stored);
}

#[test]
fn a_retry_is_marked_while_its_original_is_not_committed() {
    let mut player = opening();
    let node = leader(&player);
    perform(&mut player, Verb::Partition { groups: vec![NodeId::all(2).collect(), NodeSet::of(node)] });
    play(&mut player, 8000);
    player.set_options(|options| options.columns = 60);
    let logs = player.view().logs;
    let waiting = logs.lists[node.index()].cells.iter().flatten().filter(|cell| cell.style == EntryStyle::Waiting);
    let (repeats, originals): (Vec<_>, Vec<_>) = waiting.partition(|cell| cell.again);
    let side = player.view().cluster.sides.iter().position(|side| side.nodes.contains(node)).unwrap();
    assert!(!repeats.is_empty() && originals.len() == logs.lines[side].waiting, "{originals:?}");
}

#[test]
fn entries_bands_and_clients_describe_themselves() {
    let mut player = after("raft", None);
    frame(&mut player, ROOMS[2]);
    let no_op = player.describe_entry(NodeId(0), 0, 1).unwrap();
    for fact in ["no-op", "index 1 of n0’s log", "term 1", "is committed", "n0 knows"] {
        assert!(no_op.contains(fact), "{fact}: {no_op}");
    }
    assert!(
        player.describe_entry(NodeId(0), 0, 2).unwrap().starts_with("The command B1, from client B, is at index 2")
    );
    assert_eq!(player.describe_entry(NodeId(0), 0, 999), None);
    let (_, client) = &describe_clients(&player.commands())[0];
    assert!(client.starts_with("Client A: A1") && client.ends_with(" was answered."), "{client}");

    play(&mut player, 30_000);
    frame(&mut player, NARROW_EMBED);
    let band = player.describe_entry(NodeId(0), 0, 2).unwrap();
    assert!(band.starts_with("This band stands for entries 1 to") && band.ends_with("(agreed)."), "{band}");
}

#[test]
fn an_entry_that_will_be_replaced_keeps_its_label() {
    let mut player = opening();
    let node = leader(&player);
    perform(&mut player, Verb::Partition { groups: vec![NodeSet::of(node)] });
    play(&mut player, 5000);
    perform(&mut player, Verb::Heal);
    frame(&mut player, NARROW_EMBED);
    let logs = player.view().logs;
    assert!(logs.lists[node.index()].cells.iter().flatten().any(|cell| cell.style == EntryStyle::Replaced));
}

#[test]
fn the_rows_of_the_randomised_log_tell_an_epoch_and_show_its_coins() {
    let mut player = player_of(&library::find("ben-or-log-adversary").unwrap().try_scenario().unwrap());
    let mut steps = Vec::new();
    for _ in 0..4000 {
        play(&mut player, 10);
        let board = frame(&mut player, NARROW_EMBED).board;
        let lines = board.rows.iter().flat_map(|row| &row.role);
        let roles = lines.filter_map(|line| line.text.split([' ', ':']).next().map(str::to_owned));
        steps.extend(roles.filter(|role| ["shares", "votes", "coin"].contains(&role.as_str())));
        if steps.iter().any(|step| step == "coin") {
            break;
        }
    }
    assert!(steps.first().is_some_and(|step| step == "shares") && steps.iter().any(|step| step == "votes"));
    assert!(steps.iter().any(|step| step == "coin"));
}

#[test]
fn the_cost_of_a_command_leaves_out_the_writes_for_the_next_one() {
    for wait_ms in (0..300).step_by(20) {
        let mut player = opening();
        play(&mut player, wait_ms);
        let node = leader(&player);
        perform(&mut player, Verb::Propose { node, value: "tea".to_owned() });
        play(&mut player, 300);
        player.view();
        assert_eq!(player.commands().cost.as_ref().unwrap().1.writes, 5, "{wait_ms} ms");
    }
}
