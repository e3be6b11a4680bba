//! Renders a simulation run as a static SVG figure for printing. Errors are messages for the user.

use consensus_presentation::figure::{Figure, FigureError, Options, Request};
use consensus_presentation::player::Player;

/// Renders the requested figure. If the visitor has chosen one node's perspective, it shows only what that node knows.
pub fn figure(player: &Player, request: Request) -> Result<String, FigureError> {
    let request = Request { perspective: player.perspective(), ..request };
    Ok(Figure::try_of(player.session(), player.shown(), &request)?.svg())
}

/// Renders the kind of figure that explains the run best. `title` overrides the default title.
pub fn best_figure(player: &Player, title: Option<String>) -> Result<String, FigureError> {
    let request = Request { title, ..Request::default() };
    // Only the default figure, with one row of state per node, can show a single node's perspective.
    if player.perspective().is_some() {
        return figure(player, request);
    }
    let mut options = Options::default();
    options.best = true;
    Ok(Figure::try_with(player.session(), player.shown(), &request, &options)?.svg())
}
