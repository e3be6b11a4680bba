//! Checks that the logs show where they differ, and that they stay legible.

use crate::load::{LAPTOP, PHONE, frame, frame_in, frame_with, leader, perform, play, player};
use consensus_presentation::player::{Player, take_over};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Verb, link};
use consensus_stage::detail::Detail;
use consensus_stage::layout::{Part, Room};
use test_support::players::opening;

fn linked(text: &str) -> Player {
    let mut player = opening();
    player.open(link::decode(text.trim()).unwrap().0).unwrap();
    player
}

#[test]
fn the_columns_in_which_the_logs_of_figure_7_differ_are_the_last_to_be_folded() {
    let mut player = linked(include_str!("testdata/fig7-position.link"));
    for room in [LAPTOP, (900.0, 400.0), PHONE] {
        frame(&mut player, room);
        let columns = player.view().logs.columns.clone();
        // Logs differ at the indexes 4 to 11, and two begin to differ at 4 and 6. The last index always has a column.
        let differing = columns.iter().filter(|index| (4..=11).contains(*index)).count();
        assert_eq!(differing, (columns.len() - 1).min(8), "{room:?}: {columns:?}");
        assert!(columns.contains(&4) && (columns.len() < 3 || columns.contains(&6)), "{room:?}: {columns:?}");
    }
}

#[test]
fn details_mark_what_the_leader_knows_of_a_crashed_follower() {
    let mut player = player("raft");
    let down = NodeId((leader(&player).0 + 1) % 5);
    perform(&mut player, Verb::Crash { node: down });
    play(&mut player, 600);
    assert_eq!(frame(&mut player, LAPTOP).board.progress, []);
    let board = frame_with(&mut player, LAPTOP, Some(Detail::ALL)).board;
    let logs = player.view().logs.clone();
    let last = player.session().world().cluster().log_on_disk(down, 0).len() as u64;
    let behind = logs.progress.iter().position(|progress| progress.follower == down).unwrap();
    assert!((last - 1..=last).contains(&logs.progress[behind].match_index));
    let width = |index: usize| board.progress[index].matched.width;
    assert!(board.progress.len() == 4 && (0..4).all(|other| other == behind || width(other) > width(behind)));
}

#[test]
fn a_side_panel_leaves_the_tiles_legible() {
    let mut player = linked(include_str!("testdata/raft-same-colours.link"));
    let board = frame_in(&mut player, Room { panel: 424.0, ..Room::new(776.0, 400.0, 13.5) }, None).board;
    let mut tiles = board.spans.iter().filter(|span| matches!(span.part, Part::Tile(_))).peekable();
    assert!(tiles.peek().is_some() && tiles.all(|tile| tile.width >= 36.0), "{:?}", board.spans);
}

#[test]
fn the_ring_grows_once_when_the_visitor_takes_over() {
    let mut player = player("zab");
    let width = |player: &mut Player| frame(player, LAPTOP).board.sizes.gutter;
    let before = width(&mut player);
    take_over::toggle(&mut player);
    let after = width(&mut player);
    let node = leader(&player);
    for verb in [Verb::Settle, Verb::ProposeOnce { node, value: "x = 1".to_owned() }, Verb::Crash { node }] {
        perform(&mut player, verb);
        assert_eq!(width(&mut player), after);
    }
    assert!(after > before + 100.0, "{before}, {after}");
}

#[test]
fn a_long_command_widens_only_its_own_column() {
    let mut player = player("raft");
    let before = frame(&mut player, LAPTOP).board.sizes.column;
    let node = leader(&player);
    perform(&mut player, Verb::ProposeOnce { node, value: "abcdefghijklmnopqrstuvwx".to_owned() });
    play(&mut player, 40);
    let board = frame(&mut player, LAPTOP).board;
    let tiles = board.spans.iter().filter(|span| matches!(span.part, Part::Tile(_)));
    let wider = Vec::from_iter(tiles.map(|span| span.width).filter(|width| *width > before));
    assert!(matches!(wider[..], [width] if width > 3.0 * before), "{before}, {wider:?}");
}

#[test]
fn a_projector_shows_every_column_in_which_the_logs_of_figure_7_differ() {
    let mut player = linked(include_str!("testdata/fig7-position.link"));
    frame_in(&mut player, Room::new(1224.0, 440.0, 20.0), None);
    let columns = player.view().logs.columns.clone();
    assert!((4..=11).all(|index| columns.contains(&index)), "{columns:?}");
}
