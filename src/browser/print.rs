//! The figure with which an embedded run is printed.

use consensus_engine::protocol::Problem;
use consensus_presentation::figure::{COLUMNS, Figure, Kind, Request};
use consensus_presentation::player::Player;

/// The greatest width of a figure of rows, px. In a column of 160 mm, its smallest letters then have 6.7 pt.
const WIDEST: u32 = 740;

/// Chooses the figure. An exercise is printed under its own words, and its figure must not show what happens next.
fn request(player: &Player, is_exercise: bool) -> Request {
    Request { title: is_exercise.then(String::new), perspective: player.perspective(), ..Request::default() }
}

/// Returns the figure as SVG. Rows show fewer entries until they fit a column. Logs that are whole stay whole, because their
/// beginning may be the point: the element prints such a figure sideways. An error is one sentence.
pub fn figure(player: &Player, is_exercise: bool) -> Result<String, String> {
    let request = request(player, is_exercise);
    let draw = |columns| Figure::of(player.session(), player.shown(), &Request { columns, ..request.clone() });
    let mut figure = draw(request.columns)?;
    if request.kind() != Kind::Rows || figure.width() <= WIDEST {
        return Ok(figure.svg());
    }
    let most = request.columns.unwrap_or(COLUMNS.2);
    let has_logs = player.session().scenario().protocol.problem == Problem::Replication;
    if has_logs && draw(Some(COLUMNS.1))?.svg() == figure.svg() {
        return Ok(figure.svg());
    }
    for columns in (COLUMNS.0..most).rev() {
        figure = draw(Some(columns))?;
        if figure.width() <= WIDEST {
            break;
        }
    }
    Ok(figure.svg())
}
