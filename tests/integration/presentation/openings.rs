//! Tests what a visitor sees in the first seconds after choosing a protocol or a network.

use consensus_narration::beats::BeatClaim;
use consensus_presentation::player::{Player, changes};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Verb};
use consensus_views::setup;
use test_support::players::opening;

const LOGS: [&str; 4] = ["raft", "multi-paxos", "zab", "vr"];
const FRAME_MS: f64 = 20.0;

fn choose(id: &str) -> Player {
    let mut player = opening();
    changes::start_changed(&mut player, |scenario| setup::chosen_run(scenario, registry::find(id).unwrap())).unwrap();
    player
}

/// Plays for `seconds` of real time, and calls `on_frame` after each frame.
fn watch(player: &mut Player, seconds: u32, mut on_frame: impl FnMut(&Player)) {
    player.play();
    for frame in 0..seconds * 1000 / FRAME_MS as u32 {
        player.advance(f64::from(frame) * FRAME_MS);
        on_frame(player);
    }
}

#[test]
fn a_chosen_log_tells_its_election_and_commits_within_15_seconds() {
    for id in LOGS {
        let mut restarted = choose(id);
        restarted.run_to(1_000_000);
        assert!(restarted.act(Action::Step(Verb::Crash { node: NodeId(1) })));
        changes::start_again(&mut restarted).unwrap();
        let mut resized = choose(id);
        changes::start_changed(&mut resized, |scenario| setup::resized(scenario, 3)).unwrap();
        for mut player in [choose(id), restarted, resized] {
            assert_eq!((player.shown(), player.session().world().leaderships().len()), (0, 0), "{id}");
            let mut claims = Vec::new();
            watch(&mut player, 15, |player| claims.extend(player.beat().map(|beat| beat.claim.clone())));
            assert!(claims.iter().any(|claim| matches!(claim, BeatClaim::Leads { .. })), "{id}");
            assert!(matches!(claims.last(), Some(BeatClaim::Committed { .. })), "{id}: {:?}", claims.last());
            assert!(player.playing() && player.view().story.count > 0, "{id}");
        }
    }
}

#[test]
fn a_worse_network_never_seems_to_commit_more() {
    let mut wrong = Vec::new();
    for id in LOGS {
        let counts = setup::MODELS.map(|model| {
            let mut player = choose(id);
            changes::start_changed(&mut player, |scenario| setup::with_model(scenario, model)).unwrap();
            let mut counts = vec![player.view().story.count];
            for _ in 0..6 {
                watch(&mut player, 5, |_| {});
                counts.push(player.view().story.count);
            }
            counts
        });
        let [synchronous, worse @ ..] = &counts;
        // Retries commit together, so a worse network can be ahead by one for a moment.
        if worse.iter().any(|counts| counts.iter().zip(synchronous).any(|(count, best)| *count > best + 1)) {
            wrong.push((id, counts));
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}
