//! Hooks that measure the available space and apply the computed layout to DOM elements. The Content Security Policy
//! forbids `style` attributes in markup, so the styles are set through the DOM API.

use crate::browser::platform::dom;
use consensus_protocols::protocol::NodeSet;
use consensus_stage::layout::{Board, Room};
use consensus_views::geometry::{Point, Rect};
use gloo::timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

/// The smallest font size that the layout supports, in pixels.
const MIN_FONT_SIZE: f64 = 10.0;

/// Returns an element's size and font size, and re-renders when they change. Returns `None` until the element has a
/// width, which it lacks in a hidden iframe.
#[hook]
pub fn use_available_space(node: &NodeRef) -> Option<Room> {
    let space = use_state_eq(|| None);
    let (setter, node) = (space.setter(), node.clone());
    use_effect_with((), move |()| {
        let measure = |element: &Element| {
            let (width, height) = (element.client_width().into(), element.client_height().into());
            let mut room = Room::new(width, height, dom::font_size(element).max(MIN_FONT_SIZE));
            room.panel = panel_width(element);
            (width > 0.0).then_some(room)
        };
        setter.set(node.cast().as_ref().and_then(measure));
        // A new layout may change the element's height, which is not allowed inside a `ResizeObserver` callback, so
        // defer the update. Measure right away, though: a later measurement could see a temporary size, and the
        // observer never reports a change that is reverted between two frames.
        dom::on_resize(&node, move |element| {
            if let Some(space) = measure(element) {
                let setter = setter.clone();
                Timeout::new(0, move || setter.set(Some(space))).forget();
            }
        })
    });
    *space
}

/// Returns the width that an open side panel takes from the page around `element`, through its right padding.
fn panel_width(element: &Element) -> f64 {
    let Ok(Some(page)) = element.closest(".page.with-details:not(.benched)") else { return 0.0 };
    dom::pixels(&page, "padding-right") - dom::pixels(&page, "padding-left")
}

/// Sets CSS properties to lengths in pixels whenever one changes. A busy browser may paint between a render and its
/// effects, so an existing element is updated during the render. The effect handles a newly created element.
#[hook]
fn use_lengths(node: &NodeRef, lengths: Vec<(&'static str, f64)>) {
    let node = node.clone();
    let applied = use_mut_ref(Vec::new);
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

/// Exposes the sizes that all rows share as CSS custom properties.
#[hook]
pub fn use_sizes(stage: &NodeRef, board: &Board) {
    let sizes = board.sizes;
    let [min_height, preferred_height, max_height] = board.heights;
    let lengths = vec![
        ("--past", sizes.gutter),
        ("--slot", sizes.slot),
        ("--role", sizes.role),
        ("--row-name", sizes.row_name),
        ("--column", sizes.column),
        ("--wide-column", sizes.wide_column),
        ("--gap", sizes.gap),
        ("--row", sizes.row),
        ("--below", sizes.below),
        ("--head", sizes.head),
        ("--node", sizes.node),
        ("--cell", sizes.cell),
        ("--name-size", sizes.name),
        ("--work-size", sizes.work_font),
        ("--card-size", sizes.card),
        ("--least-height", min_height),
        ("--usual-height", preferred_height),
        ("--most-height", max_height),
        ("--legend-height", board.legend.height),
        ("--waves-width", board.legend.waves_width),
    ];
    use_lengths(stage, lengths);
}

/// Returns a ref that positions a row at `area`, and its node at `disc`.
#[hook]
pub fn use_row_area(area: Rect, disc: Rect) -> NodeRef {
    let node = use_area(area);
    use_lengths(&node, vec![("--node-left", disc.x - area.x), ("--node-top", disc.y - area.y)]);
    node
}

/// Where a row was last rendered, and how it came there.
#[derive(Default)]
struct Slide {
    sides: Vec<NodeSet>,
    position: Point,
    /// The position before the last change of the sides, relative to the one after it.
    offset: Point,
    count: u32,
}

/// Returns the class that slides a row and its node to `disc` whenever the `sides` of the network change.
#[hook]
pub fn use_slide(row: &NodeRef, sides: &[NodeSet], disc: Rect) -> Option<&'static str> {
    let slide = use_mut_ref(Slide::default);
    let mut slide = slide.borrow_mut();
    let position = disc.middle();
    let node_count = |sides: &[NodeSet]| sides.iter().map(|side| side.len()).sum::<usize>();
    if slide.sides != sides && node_count(&slide.sides) == node_count(sides) {
        slide.offset = Point { x: slide.position.x - position.x, y: slide.position.y - position.y };
        slide.count += 1;
    }
    slide.sides = sides.to_vec();
    slide.position = position;
    use_lengths(row, vec![("--slide-x", slide.offset.x), ("--slide-y", slide.offset.y)]);
    (slide.count > 0).then_some(if slide.count.is_multiple_of(2) { "slides-even" } else { "slides-odd" })
}

/// Returns a ref that positions its element at `area` within the containing block.
#[hook]
pub fn use_area(area: Rect) -> NodeRef {
    let node = use_node_ref();
    use_lengths(&node, vec![("left", area.x), ("top", area.y), ("width", area.width), ("height", area.height)]);
    node
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PlacedProps {
    pub area: Rect,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub children: Html,
}

/// Renders a `div` positioned at `area`.
#[component]
pub(super) fn Placed(PlacedProps { area, class, children }: &PlacedProps) -> Html {
    let node = use_area(*area);
    html! { <div class={classes!("placed", class.clone())} ref={node}>{ children.clone() }</div> }
}
