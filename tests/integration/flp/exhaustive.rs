//! Compares valences and verdicts with a plain search that shares no code with the playground.

use crate::programs::{COLOURS, Effect, Event, KINDS, State, handle, scenario};
use crate::verdicts::{assert_claim_holds, verdict};
use consensus_flp::{Choice, Colour, Colours, Failure, Game, Inputs, Valence, Work};
use consensus_simulation::simulation::Random;
use std::collections::BTreeSet;
use test_support::effort::TestEffort;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Cluster {
    states: [State; 3],
    /// The messages and timers, each with its node, in sorted order.
    pending: Vec<(u8, Event)>,
    decided: BTreeSet<u8>,
}

impl Cluster {
    fn start(name: &str, inputs: Inputs) -> Cluster {
        let input =
            |cluster: Cluster, node: u8| cluster.after(name, (node, Event::Input(inputs.0[usize::from(node)] as u8)));
        (0..3).fold(Cluster::default(), input)
    }

    fn after(&self, name: &str, (node, event): (u8, Event)) -> Cluster {
        let mut after = self.clone();
        if let Ok(index) = after.pending.binary_search(&(node, event)) {
            after.pending.remove(index);
        }
        for effect in handle(name, node, &mut after.states[usize::from(node)], event) {
            match effect {
                Effect::Send { to, kind, colour } => {
                    after.pending.push((to, Event::Message { from: node, kind, colour }))
                }
                Effect::SetTimer if after.pending.contains(&(node, Event::Timer)) => {}
                Effect::SetTimer => after.pending.push((node, Event::Timer)),
                Effect::Decide(colour) => _ = after.decided.insert(colour),
                Effect::Throw => unreachable!(),
            }
        }
        after.pending.sort();
        after
    }

    /// Returns all clusters that can be reached without going on from one that `is_final`.
    fn reachable(&self, name: &str, is_final: impl Fn(&Cluster) -> bool) -> BTreeSet<Cluster> {
        let (mut seen, mut stack) = (BTreeSet::new(), vec![self.clone()]);
        while let Some(cluster) = stack.pop() {
            if seen.insert(cluster.clone()) && !is_final(&cluster) {
                stack.extend(cluster.pending.iter().map(|step| cluster.after(name, *step)));
            }
        }
        seen
    }

    fn valence(&self, name: &str) -> Colours {
        let clusters = self.reachable(name, |cluster| !cluster.decided.is_empty());
        clusters.iter().flat_map(|cluster| &cluster.decided).map(|colour| Colour::ALL[usize::from(*colour)]).collect()
    }
}

fn step_of(Choice { node, from, label, .. }: &Choice) -> (u8, Event) {
    let index = |names: [&str; 2], text: &str| names.iter().position(|name| *name == text).unwrap() as u8;
    let message =
        |from| Event::Message { from, kind: index(KINDS, label.name), colour: index(COLOURS, &label.details) };
    (node.0, from.map_or(Event::Timer, |from| message(from.0)))
}

fn names(count: u64) -> impl Iterator<Item = String> {
    let templates = ["always-red", "timeout", "wait-for-everyone", "coordinator"].map(str::to_owned);
    templates.into_iter().chain((0..count).map(|seed| format!("random {seed}")))
}

#[test]
fn each_step_of_a_game_has_the_valence_that_a_plain_search_finds() {
    let mut counts = [0; 3];
    for (seed, name) in (0..).zip(names(TestEffort::new(30, 1000).seeds().end)) {
        let mut random = Random::stream(seed, 0);
        let mut game = Game::new(&scenario(&name)).unwrap();
        game.finish();
        let mut cluster = Cluster::start(&name, game.transcript().unwrap().inputs);
        loop {
            let choices = game.turn(game.cursor()).choices;
            let possible = BTreeSet::from_iter(cluster.pending.iter().copied().filter(|_| cluster.decided.is_empty()));
            assert_eq!(BTreeSet::from_iter(choices.iter().map(step_of)), possible, "{name}");
            for choice in &choices {
                let found = cluster.after(&name, step_of(choice)).valence(&name);
                assert_eq!(choice.valence, Some(Valence { found, is_exact: true }), "{name}: {choice:?}");
                counts[found.iter().count()] += 1;
            }
            if choices.is_empty() {
                break;
            }
            let index = random.below(choices.len() as u64) as usize;
            cluster = cluster.after(&name, step_of(&choices[index]));
            game.choose(game.cursor(), index);
            game.finish();
        }
    }
    assert!(counts.iter().all(|count| *count > 20), "{counts:?}");
}

#[test]
fn a_random_protocol_is_unsafe_exactly_if_a_plain_search_says_so_and_always_fails_in_the_simulator() {
    let mut counts = [0; 2];
    for name in names(TestEffort::new(16, 300).seeds().end) {
        let is_unsafe = Inputs::ALL.into_iter().any(|inputs| {
            let is_unwanted = |colour: &u8| !inputs.0.contains(&Colour::ALL[usize::from(*colour)]);
            let is_wrong = |cluster: &Cluster| cluster.decided.len() > 1 || cluster.decided.iter().any(is_unwanted);
            Cluster::start(&name, inputs).reachable(&name, is_wrong).iter().any(is_wrong)
        });
        let verdict = verdict(&scenario(&name));
        assert_eq!(matches!(verdict.failure.unwrap(), Failure::Unsafe(_)), is_unsafe, "{name}");
        assert_claim_holds(&verdict);
        counts[usize::from(is_unsafe)] += 1;
    }
    assert!(counts.iter().all(|count| *count > 4), "{counts:?}");
}
