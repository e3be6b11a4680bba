//! Renders a simulation run as a static SVG figure for printing. Errors are messages for the user.

use crate::browser::navigation::state::ScreenState;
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

/// Renders the kind of figure that explains the run best, up to its outcome if nobody has played it. `title` overrides
/// the default title.
pub(crate) fn best_figure(player: &Player, state: &ScreenState, title: Option<String>) -> Result<String, FigureError> {
    let request = Request { title, ..Request::default() };
    // Only the default figure, with one row of state per node, can show a single node's perspective.
    if player.perspective().is_some() || player.side_by_side().is_some() {
        return figure(player, request);
    }
    let finished = if state.is_unplayed(player) { outcome(player) } else { None };
    let mut options = Options::default();
    // A space–time diagram would show a single episode, whereas the rows show the outcome.
    options.best = finished.as_ref().is_none_or(has_storyboard);
    Ok(Figure::with(finished.as_ref().unwrap_or(player.session()), player.shown(), &request, &options)?.svg())
}
