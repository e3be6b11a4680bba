//! The figure with which a run is printed.

use consensus_presentation::figure::{Figure, Options, Request};
use consensus_presentation::player::Player;

/// Returns the figure of `request` as SVG, as far as the page's perspective knows the run. An error is one sentence.
pub fn figure(player: &Player, request: Request) -> Result<String, String> {
    let request = Request { perspective: player.perspective(), ..request };
    Ok(Figure::of(player.session(), player.shown(), &request)?.svg())
}

/// Returns the figure that tells an embedded run best, under this title or else its own. An error is one sentence.
pub fn best_figure(player: &Player, title: Option<String>) -> Result<String, String> {
    // Only the rows can show what one node knows.
    if player.perspective().is_some() {
        return figure(player, Request { title, ..Request::default() });
    }
    let mut options = Options::default();
    options.best = true;
    Ok(Figure::with(player.session(), player.shown(), &Request { title, ..Request::default() }, &options)?.svg())
}
