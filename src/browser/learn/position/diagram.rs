//! Renders the space–time diagram of broadcasts and deliveries that the user typed.

use consensus_figures::figure::inline_svg;
use consensus_position::{Answer, Cell, Diagram, diagram, words};
use consensus_views::geometry::px;
use std::rc::Rc;
use yew::prelude::*;

/// Diagrams narrower than this many pixels are scaled up if there is space.
const ENLARGE_BELOW_WIDTH: f64 = 480.0;

#[derive(PartialEq, Properties)]
pub(super) struct BroadcastDiagramProps {
    pub diagram: Diagram,
    pub answer: Option<Rc<Answer>>,
    /// The events of the finding that the user hovers over.
    pub highlighted: Vec<Cell>,
}

/// Renders the diagram and a toggle for its vector clocks. While the answer is hidden there is no toggle, because the
/// clocks would give the answer away.
#[component]
pub(super) fn BroadcastDiagram(BroadcastDiagramProps { diagram, answer, highlighted }: &BroadcastDiagramProps) -> Html {
    let clocks_enabled = use_state(|| false);
    let shows_clocks = *clocks_enabled && answer.is_some();
    let picture = diagram::draw(diagram, answer.as_deref(), shows_clocks);
    let highlight_points = highlighted.iter().filter_map(|cell| picture.points.get(cell.row)?.get(cell.column));
    let (width, height) = (px(picture.width), px(picture.height));
    html! {
        <>
            <div class={classes!("position-diagram", (picture.width < ENLARGE_BELOW_WIDTH).then_some("enlarged"))}
                role="img" aria-label={picture.description.clone()} tabindex="0">
                <svg viewBox={format!("0 0 {width} {height}")} {width} {height} aria-hidden="true">
                    for point in highlight_points {
                        <circle class="lit" cx={px(point.x)} cy={px(point.y)} r="16" />
                    }
                    { Html::from_html_unchecked(inline_svg(&picture.drawing).into()) }
                </svg>
            </div>
            if answer.is_some() {
                <p class="aids">
                    <button type="button" class="tool" aria-pressed={shows_clocks.to_string()}
                        onclick={move |_| clocks_enabled.set(!shows_clocks)}>
                        { words::CLOCKS }
                    </button>
                </p>
            }
        </>
    }
}
