//! Renders a simulation run as a static SVG figure for printing. Errors are messages for the user.

use crate::browser::navigation::state::{PinnedContent, ScreenState};
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, FigureError, Options, Request, has_storyboard};
use consensus_presentation::lanes::words::TITLE;
use consensus_presentation::player::{Player, lanes, outcome};

/// Renders the requested figure. If the visitor has chosen one node's perspective, it shows only what that node knows.
pub(crate) fn figure(player: &Player, request: Request) -> Result<String, FigureError> {
    if player.side_by_side().is_some() {
        return lanes::figure(player, request.title.as_deref().unwrap_or(TITLE));
    }
    let request = Request { perspective: player.perspective(), ..request };
    Ok(Figure::try_of(player.session(), player.shown(), &request)?.svg())
}

/// Renders the figure of an embedded run as its author has set it up, whatever the reader has done: at its last caption,
/// or else at its outcome. A run that the reader has opened from the map is drawn as it is.
pub(crate) fn embedded_figure(shown: &Player, state: &ScreenState) -> Result<String, FigureError> {
    let Some(PinnedContent::Run { player, layout, .. }) = &state.item else { return best_figure(shown, None, None) };
    let mut player = player.snapshot();
    let story_heading = player.story().map(|story| story.caption.clone()).filter(|heading| !heading.is_empty());
    let title = state.heading.clone().or(story_heading);
    let has_stops = player.has_captions() || player.side_by_side().is_some();
    player.show_last_stop();
    player.set_options(|options| options.perspective = layout.perspective);
    if has_stops {
        return figure(&player, Request { title, ..Request::default() });
    }
    best_figure(&player, outcome(&player), title)
}

/// Renders the kind of figure that explains the run best, up to its `outcome` if there is one.
fn best_figure(player: &Player, outcome: Option<Session>, title: Option<String>) -> Result<String, FigureError> {
    let request = Request { title, ..Request::default() };
    // Only the default figure, with one row of state per node, can show a single node's perspective.
    if player.perspective().is_some() || player.side_by_side().is_some() {
        return figure(player, request);
    }
    let mut options = Options::default();
    // A space–time diagram would show a single episode, whereas the rows show the outcome.
    options.best = outcome.as_ref().is_none_or(has_storyboard);
    Ok(Figure::with(outcome.as_ref().unwrap_or(player.session()), player.shown(), &request, &options)?.svg())
}
