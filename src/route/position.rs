//! Parses and formats the URL of a *position*: a cluster state that the user has typed in, such as a set of Raft logs.
//!
//! The fragment is `#position=…`. A trailing `&ask` hides the analysis, so that the position can be set as a question.

use super::Page;
use consensus_position::address;

const ASK: &str = "ask";

impl Page {
    /// The position editor, with whatever the visitor last entered.
    pub(crate) const POSITION: Page = Page::Position { text: None, asks: false };

    /// Returns the screen that edits the position with this text.
    pub(crate) fn position(text: String) -> Page {
        Page::Position { text: Some(text), asks: false }
    }

    /// Returns the editor page for the position in `link`, or `None` if the link has no position.
    pub(crate) fn of_position_link(link: &str) -> Option<Page> {
        // Return early for other URLs, so that the home page does not call into a WebAssembly chunk that is loaded
        // later.
        let fragment = &link[link.find("#position")?..];
        // A mail program or a learning platform may have escaped `&` as `&amp;`.
        let asks = fragment.trim_end().split('&').any(|part| part.trim_start_matches("amp;") == ASK);
        Some(Page::Position { text: Some(address::text(fragment)?), asks })
    }

    /// Returns the URL fragment, including `#`, if this page holds the text of a position.
    pub(super) fn position_link(&self) -> Option<String> {
        let Page::Position { text: Some(text), asks } = self else { return None };
        let fragment = address::fragment(text);
        Some(if *asks { format!("{fragment}&{ASK}") } else { fragment })
    }
}
