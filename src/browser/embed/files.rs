//! Opens the file that a host page embeds.

use crate::browser::navigation::error::ActionError;
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::open_run_file;
use crate::browser::play::playback::Playback;
use crate::browser::teach::actions::files::open_if_activity;
use consensus_simulation::input;
use consensus_simulation::scenario::{bounds, json};

/// Opens a file that the host page has passed to this iframe. An embedded run starts paused.
pub(super) fn open_embedded_file(cx: &AppContext, bytes: &[u8]) -> Result<(), ActionError> {
    input::check_size(bytes.len() as u64, bounds::FILE_BYTES)?;
    let text = input::text(bytes)?;
    let scenario_fields = ["protocol", "nodes", "script"];
    let is_run = match json::parse(text.as_bytes()) {
        Ok(file) => scenario_fields.iter().any(|field| file.get(field).is_some()),
        // The text may be a link. If it is not, the scenario parser reports the syntax error.
        Err(_) => true,
    };
    if is_run {
        open_run_file(cx, &text)?;
        Playback::of(cx).pause();
        return Ok(());
    }
    match open_if_activity(cx, &text)? {
        None => Ok(()),
        Some(_) => Err(ActionError::NotEmbeddable),
    }
}
