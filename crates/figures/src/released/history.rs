//! The released names of the page's space–time diagram.

pub use crate::spacetime::diagram::{FAR_US, STEP, SpacetimeDiagram as History, Window, following};

/// Items for the page. They are not offered to programs.
#[doc(hidden)]
pub mod internal {
    use super::{History, Window};
    use crate::drawing::Drawing;
    use consensus_engine::session::Session;

    /// Returns the diagram as a display list, and the event under the pointer.
    pub fn draw(history: &mut History, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        history.draw(session, window)
    }
}
