//! Tests that the model checker and the simulation's monitor agree on Zab's primary order properties. The checker keeps
//! the past events that these properties need in history variables.

use super::primaries::{Definition, step, zab};
use super::*;
use consensus_checker::checker::cluster::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use consensus_checker::checker::cluster::history_events::HistoryEvent;
use consensus_checker::checker::cluster::history_variables::HistoryVariables;
use consensus_simulation::properties::history::Entry;
use proptest::prelude::*;

const PROPERTIES: [Name; 4] =
    [Name::PrefixConsistency, Name::LocalPrimaryOrder, Name::GlobalPrimaryOrder, Name::PrimaryIntegrity];

/// Feeds a monitor's observations to the history variables. It also tracks the logs and leaders, which the model
/// checker would read from its nodes.
struct Recorder {
    checked: CheckedProperties,
    history: HistoryVariables,
    logs: [Vec<Entry>; 3],
    leads: [Option<u64>; 3],
    marks: u64,
}

impl Recorder {
    fn new(judged: &[Name]) -> Self {
        let checked = CheckedProperties {
            nodes: 3,
            problem: Problem::Replication,
            commands: Vec::new(),
            at: Vec::new(),
            done: Vec::new(),
            judged: judged.to_vec(),
            chosen: false,
        };
        let history = HistoryVariables::new(&checked);
        Recorder { checked, history, logs: Default::default(), leads: [None; 3], marks: 0 }
    }

    fn record(&mut self, observation: &Observation) {
        let (node, event) = match *observation {
            Observation::Restarted { node, .. } => {
                self.logs[node.index()].clear();
                self.leads[node.index()] = None;
                (node, HistoryEvent::Restarted)
            }
            Observation::Fact { node, fact } => {
                let (log, leads) = (&mut self.logs[node.index()], &mut self.leads[node.index()]);
                let event = match fact {
                    Fact::Appends { position, epoch, command } => {
                        let before = log[..position as usize - 1].to_vec();
                        log.push((epoch, command));
                        (*leads == Some(epoch)).then_some(HistoryEvent::Broadcasts { epoch, command, log: before })
                    }
                    Fact::Truncates { from } => {
                        log.truncate(from as usize - 1);
                        None
                    }
                    Fact::Leads { epoch } => {
                        *leads = Some(epoch);
                        None
                    }
                    Fact::StepsDown => {
                        *leads = None;
                        None
                    }
                    Fact::Commits { position } => {
                        Some(HistoryEvent::Commits { epoch: 0, log: log[..position as usize].to_vec() })
                    }
                    _ => None,
                };
                let Some(event) = event else { return };
                (node, event)
            }
            _ => return,
        };
        self.marks |= self.history.record(&self.checked, node, &event);
    }
}

proptest! {
    #![proptest_config(cases(2000))]

    /// Both detect a violation at the same step, whichever other properties are enabled. Until then, both hold the same
    /// record of the primaries.
    #[test]
    fn history_variables_and_monitor_agree(steps in prop::collection::vec(step(), 1..60)) {
        let mut run = zab(3);
        let mut definition = Definition::default();
        let mut all = Recorder::new(&PROPERTIES);
        let mut single: Vec<Recorder> = PROPERTIES.iter().map(|name| Recorder::new(&[*name])).collect();
        for step in steps {
            let before = run.observations.len();
            definition.step(&mut run, step);
            for observation in &run.observations[before..] {
                all.record(observation);
                single.iter_mut().for_each(|recorder| recorder.record(observation));
            }
            for (name, own) in PROPERTIES.iter().zip(&single) {
                let found = run.found(*name).is_some();
                prop_assert_eq!(found, all.marks & all.checked.mark(*name) != 0, "{:?} {}", step, name.text());
                prop_assert_eq!(found, own.marks & own.checked.mark(*name) != 0, "{:?} {} alone", step, name.text());
            }
            let monitored = run.monitor.snapshot().primaries;
            let none_violated = PRIMARY_ORDER.iter().all(|name| run.found(*name).is_none());
            if none_violated {
                prop_assert_eq!(&all.history.primaries, &monitored, "{:?}", step);
            }
        }
    }
}
