//! The columns of the stage: as wide as the names in them, and as many as there is room for.

use crate::actions::use_actions;
use crate::dom;
use consensus_presentation::protocols::picture::Picture;
use consensus_presentation::stage::logs::Logs;
use indexmap::IndexSet;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Returns the names in the columns.
fn names(logs: &Logs, picture: &Picture) -> IndexSet<Rc<str>> {
    match picture {
        Picture::Lists => {
            let cells = logs.lists.iter().flat_map(|list| list.cells.iter().flatten().chain(&list.last_committed));
            cells.map(|cell| cell.text.clone()).filter(|name| !name.is_empty()).collect()
        }
        Picture::Orders(orders) => {
            let messages = orders.sequences.iter().flat_map(|sequence| sequence.messages.iter().flatten());
            messages.map(|message| message.text.clone()).collect()
        }
        Picture::Attempts(_) | Picture::Knowledge(_) | Picture::Votes(_) => IndexSet::new(),
    }
}

/// Returns the number of columns that are shown however little room there is. Names too long for them are cut off.
fn fewest(picture: &Picture) -> f64 {
    match picture {
        Picture::Orders(orders) => orders.total.clamp(1, 4) as f64,
        _ => 3.0,
    }
}

/// Returns the two lines of a name, as equal as its spaces allow.
fn halves(name: &str) -> (&str, &str) {
    let middle = name.match_indices(' ').map(|(at, _)| at).min_by_key(|at| (2 * at + 1).abs_diff(name.len()));
    middle.map_or((name, ""), |at| (&name[..at], &name[at + 1..]))
}

/// The width of the columns, px, and what it was measured for.
#[derive(Default)]
struct Measured {
    width: f64,
    stage: (f64, f64),
    names: IndexSet<Rc<str>>,
}

/// Sets the width of the columns, and tells the run how many fit. Returns the ruler, which belongs into the stage: an
/// invisible column with all names, whose width the style sheet decides. `size` is that of the stage.
#[hook]
pub fn use_columns(stage: &NodeRef, size: (f64, f64), logs: &Logs, picture: &Picture) -> Html {
    let (playback, stage, ruler) = (use_actions().playback, stage.clone(), use_node_ref());
    let names = names(logs, picture);
    let numbered = logs.lists.iter().flat_map(|list| list.cells.iter().flatten()).any(|cell| cell.numbered);
    // A term takes the room of a second line.
    let lines = names.iter().map(|name| if numbered { (&**name, "") } else { halves(name) });
    let lines: String = lines.flat_map(|(first, second)| [first, "\n", second, "\n"]).collect();
    let fewest = fewest(picture);
    let last = use_mut_ref(Measured::default);
    use_effect_with((size, lines.clone(), numbered, fewest, std::mem::discriminant(picture)), {
        let ruler = ruler.clone();
        move |_| {
            let (Some(stage), Some(ruler)) = (stage.cast::<Element>(), ruler.cast::<Element>()) else { return };
            let Some(list) = stage.query_selector(".list, .attempts").ok().flatten() else { return };
            let mut last = last.borrow_mut();
            // Columns do not shrink while a run goes on: more of them would bring back the long name that has just left.
            let goes_on = last.stage == size && names.iter().any(|name| last.names.contains(name));
            let wanted = ruler.get_bounding_client_rect().width().ceil().max(if goes_on { last.width } else { 1.0 });
            *last = Measured { width: wanted, stage: size, names };
            // The ruler's margins stand for the gap between columns, and for the words behind the last committed command.
            let [gap, words] = ["margin-left", "margin-right"].map(|side| dom::pixels(&ruler, side));
            let room = list.get_bounding_client_rect().width() + gap;
            let width = wanted.min((room / fewest - gap).floor().max(1.0));
            dom::set_style(&stage, "--column", &format!("{width:.0}px"));
            playback.set_options(|options| options.columns = ((room - words) / (width + gap)).floor().max(1.0) as u64);
        }
    });
    html! { <i class={classes!("ruler", numbered.then_some("numbered"))} data-names={lines} aria-hidden="true" ref={ruler}></i> }
}
