//! Measures the space of the rows, and gives elements the places and sizes of the layout. The content-security policy refuses
//! `style` attributes in markup, so the program sets them on the elements.

use crate::dom;
use consensus_presentation::geometry::Rect;
use consensus_presentation::stage::layout::{Board, Room};
use gloo::timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

/// The smallest font for which the stage is laid out, px.
const SMALLEST_FONT: f64 = 10.0;

/// Returns the size of an element and of its font, and renders the component again when they change. A frame that is not
/// displayed has no size.
#[hook]
pub fn use_space(node: &NodeRef) -> Option<Room> {
    let space = use_state_eq(|| None);
    let (setter, node) = (space.setter(), node.clone());
    use_effect_with((), move |()| {
        let measure = |element: &Element| {
            let (width, height) = (element.client_width().into(), element.client_height().into());
            (width > 0.0).then(|| Room::new(width, height, dom::font_size(element).max(SMALLEST_FONT)))
        };
        setter.set(node.cast().as_ref().and_then(measure));
        // A new layout may change the element's height, which an observer must not do while it reports. So the layout waits,
        // but the measurement does not: a size that comes and goes between two frames is never reported.
        dom::on_resize(&node, move |element| {
            if let (Some(space), setter) = (measure(element), setter.clone()) {
                Timeout::new(0, move || setter.set(Some(space))).forget();
            }
        })
    });
    *space
}

/// Sets lengths of an element's style, px, whenever one of them changes. On a busy machine the browser paints between a
/// rendering and its effects, so an element that exists already gets its lengths together with its content.
#[hook]
fn use_lengths(node: &NodeRef, lengths: Vec<(&'static str, f64)>) {
    let (node, applied) = (node.clone(), use_mut_ref(Vec::new));
    let apply = move || {
        let Some(element) = node.cast::<Element>() else { return };
        if *applied.borrow() == lengths {
            return;
        }
        for (property, length) in &lengths {
            dom::set_style(&element, property, &format!("{length:.2}px"));
        }
        applied.borrow_mut().clone_from(&lengths);
    };
    apply();
    use_effect(apply);
}

/// Passes the sizes that all rows share to the style sheet.
#[hook]
pub fn use_sizes(stage: &NodeRef, board: &Board) {
    let (sizes, [least, usual, most]) = (board.sizes, board.heights);
    let lengths = vec![
        ("--past", sizes.gutter),
        ("--slot", sizes.slot),
        ("--role", sizes.role),
        ("--column", sizes.column),
        ("--gap", sizes.gap),
        ("--skip", sizes.skip),
        ("--row", sizes.row),
        ("--below", sizes.below),
        ("--head", sizes.head),
        ("--node", sizes.node),
        ("--cell", sizes.cell),
        ("--name-size", sizes.name),
        ("--work-size", sizes.work_font),
        ("--card-size", sizes.card),
        ("--least-height", least),
        ("--usual-height", usual),
        ("--most-height", most),
        ("--legend-height", board.legend.height),
    ];
    use_lengths(stage, lengths);
}

/// Returns the reference for an element that is to stand in `area` of its containing block.
#[hook]
pub fn use_place(area: Rect) -> NodeRef {
    let node = use_node_ref();
    use_lengths(&node, vec![("left", area.x), ("top", area.y), ("width", area.width), ("height", area.height)]);
    node
}

#[derive(Clone, PartialEq, Properties)]
pub struct PlacedProps {
    pub area: Rect,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub children: Html,
}

/// A box in its place.
#[component]
pub fn Placed(PlacedProps { area, class, children }: &PlacedProps) -> Html {
    let node = use_place(*area);
    html! { <div class={classes!("placed", class.clone())} ref={node}>{ children.clone() }</div> }
}
