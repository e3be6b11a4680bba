//! An ordered map with cheap clones, for state that grows with a run.

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The maximum number of entries in a chunk.
pub const CHUNK_SIZE: usize = 64;

type Chunk<K, V> = Arc<Vec<(K, V)>>;

/// An ordered map in sorted chunks. Clones share chunks, and a write copies only the chunk that it changes.
///
/// Measured by the engine's benchmark: with `imbl::OrdMap` in its place, Multi-Paxos runs at about 70 % of the speed; with
/// `BTreeMap`, a run of a million events needs 328 MB instead of 115 MB.
#[derive(Clone, Debug)]
pub struct PersistentMap<K, V = ()> {
    /// No chunk is empty. The keys of a chunk are lower than those of the next one.
    chunks: Arc<Vec<Chunk<K, V>>>,
}

/// Where a key is stored, or where it would be inserted.
struct Location {
    chunk: usize,
    /// The index within the chunk.
    index: usize,
    found: bool,
}

impl<K, V> Default for PersistentMap<K, V> {
    fn default() -> Self {
        PersistentMap { chunks: Arc::default() }
    }
}

impl<K: Ord + Clone, V: Clone> PersistentMap<K, V> {
    /// Returns whether the map is empty.
    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    /// Returns the chunk and the index at which `key` is or belongs, and whether it is there.
    fn find(&self, key: &K) -> Location {
        let Some(last_chunk) = self.chunks.len().checked_sub(1) else {
            return Location { chunk: 0, index: 0, found: false };
        };
        // Fast path: most keys are greater than or equal to the current maximum.
        let last_index = self.chunks[last_chunk].len() - 1;
        match self.chunks[last_chunk][last_index].0.cmp(key) {
            Ordering::Less => return Location { chunk: last_chunk, index: last_index + 1, found: false },
            Ordering::Equal => return Location { chunk: last_chunk, index: last_index, found: true },
            Ordering::Greater => {}
        }
        // Other keys are usually near the end, so run an exponential search backwards from the last chunk.
        let (mut start, mut end) = (last_chunk, last_chunk + 1);
        let mut step = 1;
        while start > 0 && self.chunks[start][0].0 > *key {
            end = start;
            start = start.saturating_sub(step);
            step *= 2;
        }
        let chunk = start + self.chunks[start..end].partition_point(|chunk| chunk[0].0 <= *key).saturating_sub(1);
        match self.chunks[chunk].binary_search_by(|(other, _)| other.cmp(key)) {
            Ok(index) => Location { chunk, index, found: true },
            Err(index) => Location { chunk, index, found: false },
        }
    }

    /// Returns the lowest key.
    pub fn first_key(&self) -> Option<&K> {
        let (key, _) = self.chunks.first()?.first()?;
        Some(key)
    }

    /// Returns the value of `key`.
    pub fn get(&self, key: &K) -> Option<&V> {
        let Location { chunk, index, found } = self.find(key);
        found.then(|| &self.chunks[chunk][index].1)
    }

    /// Returns a mutable reference to the value of `key`.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let Location { chunk, index, found } = self.find(key);
        if !found {
            return None;
        }
        let chunks = Arc::make_mut(&mut self.chunks);
        let (_, value) = &mut Arc::make_mut(&mut chunks[chunk])[index];
        Some(value)
    }

    /// Returns whether the map has `key`.
    pub fn contains(&self, key: &K) -> bool {
        self.find(key).found
    }

    /// Inserts `value` if `key` is absent. Returns a mutable reference to the stored value, and whether the key was
    /// already present.
    pub fn entry(&mut self, key: K, value: V) -> (&mut V, bool) {
        let Location { mut chunk, mut index, found } = self.find(&key);
        let chunks = Arc::make_mut(&mut self.chunks);
        if chunks.is_empty() {
            chunks.push(Arc::default());
        }
        if !found && chunks[chunk].len() == CHUNK_SIZE {
            // Split the full chunk in half. When appending, start a new chunk instead, so that ascending keys fill
            // their chunks completely.
            let is_append = chunk + 1 == chunks.len() && index == CHUNK_SIZE;
            let split_at = if is_append { CHUNK_SIZE } else { CHUNK_SIZE / 2 };
            let lower = Arc::make_mut(&mut chunks[chunk]);
            let upper = lower.split_off(split_at);
            lower.shrink_to_fit();
            chunks.insert(chunk + 1, Arc::new(upper));
            if index >= split_at {
                chunk += 1;
                index -= split_at;
            }
        }
        let entries = Arc::make_mut(&mut chunks[chunk]);
        if !found {
            entries.insert(index, (key, value));
        }
        (&mut entries[index].1, found)
    }

    /// Sets the value of `key` and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (slot, found) = self.entry(key, value.clone());
        found.then(|| std::mem::replace(slot, value))
    }

    /// Removes `key` and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let Location { chunk, index, found } = self.find(key);
        if !found {
            return None;
        }
        let chunks = Arc::make_mut(&mut self.chunks);
        let entries = Arc::make_mut(&mut chunks[chunk]);
        let (_, value) = entries.remove(index);
        if entries.is_empty() {
            chunks.remove(chunk);
        }
        Some(value)
    }

    /// Returns all entries from `key` on, in order.
    pub fn from(&self, key: K) -> impl Iterator<Item = (&K, &V)> {
        let Location { chunk, index, .. } = self.find(&key);
        let rest = self.chunks.iter().skip(chunk).flat_map(|entries| entries.iter());
        rest.skip(index).map(|(key, value)| (key, value))
    }

    /// Returns the last entry before `key`.
    pub fn before(&self, key: &K) -> Option<(&K, &V)> {
        let Location { chunk, index, .. } = self.find(key);
        let (key, value) = match index.checked_sub(1) {
            Some(index) => &self.chunks[chunk][index],
            None => self.chunks[chunk.checked_sub(1)?].last()?,
        };
        Some((key, value))
    }

    /// Returns the number of entries. This visits all chunks.
    pub fn len(&self) -> usize {
        self.chunk_sizes().sum()
    }

    /// Returns the number of entries in each chunk.
    pub fn chunk_sizes(&self) -> impl Iterator<Item = usize> {
        self.chunks.iter().map(|entries| entries.len())
    }

    /// Returns all entries, in order.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> + Clone {
        self.chunks.iter().flat_map(|entries| entries.iter()).map(|(key, value)| (key, value))
    }
}

// Maps with the same entries are equal, however these are divided into chunks.

impl<K: Ord + Clone, V: Clone + PartialEq> PartialEq for PersistentMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Ord + Clone, V: Clone + Eq> Eq for PersistentMap<K, V> {}

impl<K: Ord + Clone + Hash, V: Clone + Hash> Hash for PersistentMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter().for_each(|entry| entry.hash(state));
    }
}
