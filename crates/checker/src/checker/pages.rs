//! An append-only list for the search's per-state records. It grows by fixed-size pages, so unlike a `Vec` it never
//! needs twice its memory for a reallocation.

const PAGE_BYTES: usize = 1 << 16;

/// A paged list. All pages but the last are full.
#[derive(Clone, Debug)]
pub(crate) struct Pages<T> {
    pages: Vec<Vec<T>>,
}

impl<T> Default for Pages<T> {
    fn default() -> Self {
        Pages { pages: Vec::new() }
    }
}

impl<T: Copy> Pages<T> {
    const ITEMS_PER_PAGE: usize = PAGE_BYTES / size_of::<T>();

    /// Appends an item.
    #[inline]
    pub(super) fn push(&mut self, item: T) {
        match self.pages.last_mut() {
            Some(page) if page.len() < Self::ITEMS_PER_PAGE => page.push(item),
            _ => self.push_to_new_page(item),
        }
    }

    #[cold]
    fn push_to_new_page(&mut self, item: T) {
        // The first page grows with its items, so that small searches stay small.
        let capacity = if self.pages.is_empty() { 0 } else { Self::ITEMS_PER_PAGE };
        let mut page = Vec::with_capacity(capacity);
        page.push(item);
        self.pages.push(page);
    }

    /// Returns the item at `index`, if there is one.
    pub(super) fn get(&self, index: u64) -> Option<T> {
        let index = index as usize;
        self.pages.get(index / Self::ITEMS_PER_PAGE)?.get(index % Self::ITEMS_PER_PAGE).copied()
    }

    /// Returns the number of items.
    pub(super) fn count(&self) -> u64 {
        let in_full_pages = self.pages.len().saturating_sub(1) * Self::ITEMS_PER_PAGE;
        (in_full_pages + self.pages.last().map_or(0, Vec::len)) as u64
    }

    /// Returns the memory usage in bytes.
    pub(super) fn bytes(&self) -> u64 {
        let last_page_bytes = self.pages.last().map_or(0, |page| page.capacity() * size_of::<T>());
        (self.pages.len().saturating_sub(1) * PAGE_BYTES + last_page_bytes) as u64
    }
}
