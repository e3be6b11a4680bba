//! Re-exports the web page's space–time diagram under the names that earlier releases published, such as `History`, for
//! backward compatibility.

pub use crate::spacetime::diagram::{FAR_US, STEP, SpacetimeDiagram as History, Window, following};

/// Items that only the web page uses. They are not part of the stable API.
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
