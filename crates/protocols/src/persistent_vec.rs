//! A list with cheap clones, for state that grows with a run: logs, disks, histories and the trace.

use std::ops::{Index, IndexMut};
use std::sync::Arc;

/// The number of items in a chunk.
const CHUNK_SIZE: usize = 256;

/// A list that grows at its end. Clones share all full chunks.
///
/// Measured on two million items: `imbl::Vector` and `rpds::Vector` need about ten times as long to read a random item,
/// since they are trees.
///
/// Chunks begin at multiples of their size, so equal lists have equal chunks and the derived comparison and hash are
/// correct.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PersistentVec<T> {
    full: Arc<Vec<Arc<Vec<T>>>>,
    tail: Vec<T>,
}

impl<T> Default for PersistentVec<T> {
    fn default() -> Self {
        PersistentVec { full: Arc::default(), tail: Vec::new() }
    }
}

impl<T> PersistentVec<T> {
    /// Returns the number of items.
    #[inline]
    pub fn len(&self) -> usize {
        self.full.len() * CHUNK_SIZE + self.tail.len()
    }

    /// Returns whether the list is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the item at `index`.
    #[inline]
    pub fn get(&self, index: usize) -> Option<&T> {
        match self.full.get(index / CHUNK_SIZE) {
            Some(chunk) => chunk.get(index % CHUNK_SIZE),
            None => self.tail.get(index - self.full.len() * CHUNK_SIZE),
        }
    }

    /// Returns the last item.
    pub fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Returns all items, in either direction.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        self.from(0)
    }

    /// Returns the items from `first` on, in either direction. `iter().skip(first)` would read all items before them.
    pub fn from(&self, first: usize) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        (first..self.len()).map(|index| &self[index])
    }

    /// Returns the number of items for which `is_before` holds. As with [`slice::partition_point`], these items must
    /// precede all others.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low + (high - low) / 2;
            if is_before(&self[middle]) { low = middle + 1 } else { high = middle }
        }
        low
    }
}

impl<T: Clone> PersistentVec<T> {
    /// Appends an item.
    #[inline]
    pub fn push(&mut self, item: T) {
        self.tail.push(item);
        if self.tail.len() == CHUNK_SIZE {
            self.seal_tail();
        }
    }

    #[cold]
    fn seal_tail(&mut self) {
        let chunk = std::mem::replace(&mut self.tail, Vec::with_capacity(CHUNK_SIZE));
        Arc::make_mut(&mut self.full).push(Arc::new(chunk));
    }

    /// Returns a mutable reference to the item at `index`. A chunk that a clone shares is copied first.
    #[inline]
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        let tail_start = self.full.len() * CHUNK_SIZE;
        if index >= tail_start {
            return self.tail.get_mut(index - tail_start);
        }
        let chunk = &mut Arc::make_mut(&mut self.full)[index / CHUNK_SIZE];
        Arc::make_mut(chunk).get_mut(index % CHUNK_SIZE)
    }

    /// Returns a mutable reference to the last item.
    pub fn last_mut(&mut self) -> Option<&mut T> {
        self.len().checked_sub(1).and_then(|last| self.get_mut(last))
    }

    /// Removes all items from `len` on.
    pub fn truncate(&mut self, len: usize) {
        let chunk = len / CHUNK_SIZE;
        if chunk < self.full.len() {
            let full = Arc::make_mut(&mut self.full);
            self.tail.clear();
            self.tail.extend_from_slice(&full[chunk][..len % CHUNK_SIZE]);
            full.truncate(chunk);
        } else {
            self.tail.truncate(len - self.full.len() * CHUNK_SIZE);
        }
    }
}

impl<T> Index<usize> for PersistentVec<T> {
    type Output = T;

    #[inline]
    fn index(&self, index: usize) -> &T {
        self.get(index).expect("an index within the list")
    }
}

impl<T: Clone> IndexMut<usize> for PersistentVec<T> {
    #[inline]
    fn index_mut(&mut self, index: usize) -> &mut T {
        self.get_mut(index).expect("an index within the list")
    }
}

impl<T: Clone> FromIterator<T> for PersistentVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut list = PersistentVec::default();
        for item in items {
            list.push(item);
        }
        list
    }
}
