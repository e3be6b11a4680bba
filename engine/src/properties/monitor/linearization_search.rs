//! Online search for a linearization, operation by operation as they return.
//!
//! A configuration explains everything that has returned: it is the state of an object, and the pending operations that
//! took effect already, with their replies. When an operation returns, every configuration is extended by pending
//! operations, in every order, until that operation has taken effect with the reply that the client got. A
//! configuration that cannot be extended is dropped. If none is left, there is no linearization. This is just-in-time
//! linearization (Lowe, *Testing for linearizability*, 2017) on top of Wing and Gong's search (1993). Each object is
//! searched separately, which linearizability allows (Herlihy and Wing 1990, locality).

use super::reference_machine::{Register, agrees};
use crate::persistent_map::PersistentMap;
use crate::properties::observation::{Action, Operation, Reply};
use crate::protocol::Value;

/// The search gives up when one step has more configurations.
const LIMIT: usize = 20_000;

/// Whether there is a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Linearizable {
    Yes,
    No,
    /// There are too many configurations to follow.
    Unknown,
}

/// The state, and the pending operations that have taken effect, with their replies.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Configuration {
    register: Register,
    /// In the order of the operations' ids.
    taken: Vec<(u32, Reply)>,
}

/// One register, or the log.
#[derive(Clone, Debug)]
struct Object {
    /// The operations that have not returned.
    pending: Vec<(u32, Action)>,
    configurations: Vec<Configuration>,
    verdict: Linearizable,
}

/// The search over all objects, by key.
#[derive(Clone, Debug, Default)]
pub struct LinearizationSearch {
    objects: PersistentMap<Option<Value>, Object>,
}

impl LinearizationSearch {
    /// The operation `id` begins.
    pub fn invoked(&mut self, id: u32, operation: Operation) {
        let unused =
            Object { pending: Vec::new(), configurations: vec![Configuration::default()], verdict: Linearizable::Yes };
        let (object, _) = self.objects.entry(operation.key, unused);
        object.pending.push((id, operation.action));
    }

    /// The operation `id` on `key` returns. Returns the verdict on its object.
    pub fn returned(&mut self, id: u32, key: Option<Value>, reply: Reply) -> Linearizable {
        self.objects.get_mut(&key).map_or(Linearizable::Yes, |object| object.returned(id, reply))
    }

    /// Returns the verdict on the whole history.
    pub fn verdict(&self) -> Linearizable {
        let is_refuted = self.objects.iter().any(|(_, object)| object.verdict == Linearizable::No);
        if is_refuted { Linearizable::No } else { Linearizable::Yes }
    }
}

impl Object {
    fn returned(&mut self, id: u32, reply: Reply) -> Linearizable {
        if self.verdict != Linearizable::Yes {
            return self.verdict;
        }
        let (mut seen, mut count) = (PersistentMap::default(), 0);
        let mut waiting = std::mem::take(&mut self.configurations);
        waiting.retain(|configuration| seen.insert(configuration.clone(), ()).is_none());
        while let Some(mut configuration) = waiting.pop() {
            count += 1;
            let place = |id: u32| configuration.taken.binary_search_by_key(&id, |(taken, _)| *taken);
            if let Ok(at) = place(id) {
                if agrees(reply, configuration.taken.remove(at).1) {
                    self.configurations.push(configuration);
                }
                continue;
            }
            for &(next, action) in &self.pending {
                let Err(at) = place(next) else { continue };
                let (register, answer) = configuration.register.after(action);
                let mut further = Configuration { register, taken: configuration.taken.clone() };
                further.taken.insert(at, (next, answer));
                if seen.insert(further.clone(), ()).is_none() {
                    waiting.push(further);
                }
            }
            if count + waiting.len() > LIMIT {
                self.verdict = Linearizable::Unknown;
                return self.verdict;
            }
        }
        self.pending.retain(|(pending, _)| *pending != id);
        if self.configurations.is_empty() {
            self.verdict = Linearizable::No;
        }
        self.verdict
    }
}
