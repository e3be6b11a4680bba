//! Draws the lanes for printing.

use super::Player;
use crate::lanes::words;
use consensus_figures::figure::{Figure, FigureError, Request, svg};

/// Returns an SVG figure with the rows of each lane under its name.
pub fn figure(player: &Player, title: &str) -> Result<String, FigureError> {
    let mut figures = Vec::new();
    if let Some(lanes) = &player.lanes {
        for (lane, setup) in lanes.lanes.iter().zip(&lanes.setup.lanes) {
            let request = Request { title: Some(words::name(*setup, &lanes.setup.lanes)), ..Request::default() };
            figures.push(Figure::try_of(lane.player.session(), player.shown(), &request)?);
        }
    }
    Ok(svg::write_stacked(title, &Vec::from_iter(figures.iter().map(Figure::document))))
}
