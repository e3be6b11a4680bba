//! Tests the progress meters and messages for a challenge whose goal must hold for some duration.

use consensus_engine::learning::{Challenge, grade};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_simulation::scenario::{Action, link};
use consensus_teaching::learning::course::Activity;
use consensus_teaching::learning::meter::{meters, play_hint};
use serde_json::{Value, json};
use std::rc::Rc;

/// A student at a challenge with three nodes, which opens at 1 s and ends at 4 s.
struct Student {
    challenge: Rc<Challenge>,
    player: Player,
}

impl Student {
    fn at(goal: Value) -> Student {
        let file = json!({
            "version": 1, "id": "time", "title": "Time", "mission": "Wait.", "after": "Done.", "goal": goal,
            "allow": ["pause", "resume", "crash"], "solution": [],
            "scenario": {
                "version": 1, "protocol": "raft", "nodes": 3, "network": {"model": "partially-synchronous"},
                "opens_at_ms": 1000, "stop": {"at_ms": 4000}
            }
        });
        let challenge = Rc::new(Challenge::from_json(&file.to_string()).unwrap());
        let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
        let mut player = Player::new(challenge.open().unwrap(), options, || 0.0);
        player.set_challenge(challenge.clone());
        player.watch(vec![challenge.goal.clone()]);
        player.run_to(1_000_000);
        Student { challenge, player }
    }

    fn act(&mut self, at_ms: u64, verb: &str, node: u8) {
        self.player.run_to(at_ms * 1000);
        let action = json!({"do": verb, "node": node}).to_string();
        assert!(self.player.act(Action::from_json(&action, &self.challenge.scenario, false).unwrap()));
    }

    /// Plays frame by frame until the page stops, and returns whether the link meets the challenge.
    fn play_and_hand_in(&mut self) -> bool {
        self.player.set_speed(8);
        self.player.play();
        for frame in 0..10_000 {
            self.player.advance(f64::from(frame) * 100.0);
        }
        let met = grade(&self.challenge, &link::decode(&self.player.link().unwrap()).unwrap().0).met;
        assert_eq!(self.player.view().held, [met]);
        met
    }

    fn meter_texts(&self) -> Vec<String> {
        meters(&self.challenge.goal, &self.player).into_iter().map(|meter| meter.text).collect()
    }

    fn dead_end(&self) -> Option<String> {
        Activity::challenge(self.challenge.clone()).dead_end(self.player.session().world(), &[false])
    }
}

fn paused_for(ms: u64) -> Value {
    json!({"always": {"node": 0, "is": "paused"}, "for_ms": ms})
}

#[test]
fn the_longest_interval_follows_seeking_and_undo() {
    let mut student = Student::at(paused_for(5000));
    let longest = |rest: &str| [format!("Longest time in which n0 is paused: {rest}")];
    assert_eq!(student.meter_texts(), longest("0.0 of 5 s"));
    student.act(1000, "pause", 0);
    student.act(4280, "resume", 0);
    assert_eq!(student.meter_texts(), longest("3.2 of 5 s"));
    student.act(5000, "pause", 0);
    student.player.run_to(5_580_000);
    assert_eq!(student.meter_texts(), longest("3.2 of 5 s (now 0.5 s)"));
    student.player.seek_time(2_080_000);
    assert_eq!(student.meter_texts(), longest("1.0 of 5 s"));
    student.player.end();
    student.player.undo();
    assert_eq!(student.meter_texts(), longest("3.2 of 5 s"));
    assert!(!student.play_and_hand_in());
}

#[test]
fn a_late_start_leaves_time_for_the_whole_duration() {
    let mut student = Student::at(paused_for(30_000));
    student.act(3900, "pause", 0);
    assert!(student.play_and_hand_in());
}

#[test]
fn time_passes_in_a_run_without_events() {
    let (lasting, fixed) = (json!({"for_ms": 5000}), json!({"from_ms": 2000, "to_ms": 7000}));
    for mut goal in [lasting, fixed] {
        goal["never"] = json!({"leader": "any"});
        let mut student = Student::at(goal.clone());
        (0..3).for_each(|node| student.act(1000, "crash", node));
        assert!(student.play_and_hand_in(), "{goal}");
    }
}

#[test]
fn a_deadline_ends_the_attempt_when_the_duration_no_longer_fits() {
    let mut goal = paused_for(2000);
    goal["to_ms"] = json!(4000);
    let (mut in_time, mut late) = (Student::at(goal.clone()), Student::at(goal));
    assert_eq!(late.meter_texts(), ["Longest time in which n0 is paused, until 4 s: 0.0 of 2 s"]);
    in_time.act(1900, "pause", 0);
    in_time.player.run_to(3_000_000);
    assert_eq!(in_time.dead_end(), None);
    late.player.run_to(1_900_000);
    assert_eq!(late.dead_end(), None);
    late.act(2200, "pause", 0);
    assert_eq!(late.dead_end().unwrap(), "Too little time is left: the goal needs 2 s in which n0 is paused, by 4 s.");
}

#[test]
fn a_fixed_window_is_shown_before_it_begins_and_named_when_it_is_missed() {
    let mut student = Student::at(json!({"never": {"leader": "any"}, "from_ms": 2000, "to_ms": 7000}));
    assert_eq!(student.meter_texts(), ["Goal: no node leads at any time from 2 s to 7 s. That begins in 1.0 s."]);
    student.player.run_to(2_660_000);
    assert_eq!(student.meter_texts(), ["Goal: no node leads at any time from 2 s to 7 s. That ends in 4.3 s."]);
    let leader = student.player.session().world().leaderships()[0].node;
    let cause =
        format!("The goal requires that no node leads at any time from 2 s to 7 s. At 2 s, {leader} leads in term 1.");
    assert_eq!(student.dead_end(), Some(cause));
}

#[test]
fn a_paused_run_asks_for_play_after_a_move() {
    let mut student = Student::at(paused_for(5000));
    assert_eq!(play_hint(&student.player), None);
    student.act(1000, "pause", 0);
    student.player.pause();
    assert!(play_hint(&student.player).unwrap().contains("Press Play"));
    student.player.play();
    assert_eq!(play_hint(&student.player), None);
    student.player.pause();
    student.player.run_to(100_000_000);
    assert_eq!(play_hint(&student.player), None);
}
