//! The history variables of a search and the monitor of a run judge primary order alike and record the same.

use super::primaries::{Definition, step, zab};
use super::*;
use consensus_engine::checker::cluster::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use consensus_engine::checker::cluster::history_events::HistoryEvent;
use consensus_engine::checker::cluster::history_variables::HistoryVariables;
use consensus_simulation::properties::history::Entry;
use proptest::prelude::*;

const JUDGED: [Name; 4] =
    [Name::PrefixConsistency, Name::LocalPrimaryOrder, Name::GlobalPrimaryOrder, Name::PrimaryIntegrity];

/// History variables that record what a monitor observes, with the logs that a search would read from its nodes.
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
        let (node, told) = match *observation {
            Observation::Restarted { node, .. } => {
                self.logs[node.index()].clear();
                self.leads[node.index()] = None;
                (node, HistoryEvent::Restarted)
            }
            Observation::Fact { node, fact } => {
                let (log, leads) = (&mut self.logs[node.index()], &mut self.leads[node.index()]);
                let told = match fact {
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
                let Some(told) = told else { return };
                (node, told)
            }
            _ => return,
        };
        self.marks |= self.history.record(&self.checked, node, &told);
    }
}

proptest! {
    #![proptest_config(cases(2000))]

    /// The same event violates a property in both, whichever other properties are judged, and both record the same.
    #[test]
    fn history_variables_and_monitor_agree(steps in prop::collection::vec(step(), 1..60)) {
        let mut run = zab(3);
        let mut definition = Definition::default();
        let mut all = Recorder::new(&JUDGED);
        let mut single: Vec<Recorder> = JUDGED.iter().map(|name| Recorder::new(&[*name])).collect();
        for step in steps {
            let before = run.told.len();
            definition.step(&mut run, step);
            for observation in &run.told[before..] {
                all.record(observation);
                single.iter_mut().for_each(|recorder| recorder.record(observation));
            }
            for (name, own) in JUDGED.iter().zip(&single) {
                let found = run.found(*name).is_some();
                prop_assert_eq!(found, all.marks & all.checked.mark(*name) != 0, "{:?} {}", step, name.text());
                prop_assert_eq!(found, own.marks & own.checked.mark(*name) != 0, "{:?} {} alone", step, name.text());
            }
            let kept = run.monitor.snapshot().primaries;
            let open = PRIMARY_ORDER.iter().all(|name| run.found(*name).is_none());
            if open {
                prop_assert_eq!(&all.history.primaries, &kept, "{:?}", step);
            }
        }
    }
}
