//! Prunes the linearizability search by looking at the next few reads.
//!
//! The search is at a dead end if a remaining read returned a value that neither the register's current state nor any
//! remaining write can produce. A successful `cas` counts as a read of its old value. The work is added to `steps`,
//! which the search's budget limits.

use super::super::states::{INITIAL, StateId, Transition};
use super::RegisterSearch;

/// The number of reads that are examined.
const READS_AHEAD: usize = 4;
/// The maximum number of calls that are scanned for reads, or for the writes that explain one read.
const CALLS_AHEAD: usize = 256;
/// Scanning this many classes (groups of identical calls with unknown outcomes) counts as one step.
const CLASSES_PER_STEP: u64 = 4;

impl RegisterSearch {
    /// Returns whether one of the next reads cannot be linearized if the register is now in `state`.
    pub(super) fn is_dead_end(&mut self, state: StateId) -> bool {
        let mut reads = 0;
        let mut call_index = self.first_remaining();
        for _ in 0..CALLS_AHEAD {
            if call_index == self.sentinel() || reads == READS_AHEAD {
                break;
            }
            let action = self.calls[call_index as usize].action;
            if let Transition::Read(goal)
            | Transition::ReadBlank(goal)
            | Transition::Cas { old: goal, swapped: true, .. } = action
            {
                reads += 1;
                let matches_empty_register = matches!(action, Transition::ReadBlank(_));
                let is_possible = self.may_reach(state, goal, call_index)
                    || (matches_empty_register && self.may_reach(state, INITIAL, call_index));
                if !is_possible {
                    return true;
                }
            }
            call_index = self.next[call_index as usize];
        }
        self.steps += 1;
        false
    }

    /// Returns whether the register may get from `state` to `goal` before the call `reader` returns.
    fn may_reach(&mut self, state: StateId, goal: StateId, reader: u32) -> bool {
        let until = self.calls[reader as usize].returned;
        self.states.may_grow_into(state, goal)
            || self.returned_call_may_write(goal, reader, until)
            || self.open_call_may_write(goal, until)
    }

    /// Returns whether a remaining call other than `reader`, invoked by position `until`, can lead to `goal`. Also
    /// returns `true` if there are too many calls to examine.
    fn returned_call_may_write(&mut self, goal: StateId, reader: u32, until: u32) -> bool {
        let mut call_index = self.first_remaining();
        for _ in 0..=CALLS_AHEAD {
            if call_index == self.sentinel() || self.calls[call_index as usize].invoked > until {
                return false;
            }
            self.steps += 1;
            if call_index != reader && self.leads_to(self.calls[call_index as usize].action, goal) {
                return true;
            }
            call_index = self.next[call_index as usize];
        }
        true
    }

    /// Returns whether an unused call with an unknown outcome, invoked before position `until`, can lead to `goal`.
    fn open_call_may_write(&mut self, goal: StateId, until: u32) -> bool {
        let has_appends = self.relevance.is_none();
        if !has_appends {
            // Only a write of exactly `goal` helps.
            let Some(writers) = self.writers.get(&goal) else { return false };
            return writers.iter().any(|class| self.is_available(*class, until));
        }

        self.steps += self.classes.len() as u64 / CLASSES_PER_STEP;
        (0..self.classes.len() as u32)
            .any(|class| self.leads_to(self.classes[class as usize].action, goal) && self.is_available(class, until))
    }

    /// Returns whether `action` writes `goal`, or a value that appends can extend to `goal`.
    fn leads_to(&self, action: Transition, goal: StateId) -> bool {
        match action {
            Transition::Write(new) | Transition::Cas { new, swapped: true, .. } => self.states.may_grow_into(new, goal),
            _ => false,
        }
    }
}
