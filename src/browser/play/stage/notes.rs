//! Renders the annotations between and across the nodes' rows: partition boundaries (*walls*), commit lines, text notes
//! and the violated property.

use super::positioning::Placed;
use crate::browser::widgets::symbols::quorum_dots;
use consensus_protocols::protocol::Problem;
use consensus_stage::layout::{Board, Note, NoteKind};
use consensus_stage::words;
use consensus_views::english;
use consensus_views::protocols::twins::{self, TwinStates};
use consensus_views::state::cluster::Cluster;
use consensus_views::state::violation::BrokenGuarantee;
use yew::prelude::*;

/// Renders the annotations of a layout. An *audience* is a frame around one twin of a Byzantine node and the nodes that
/// receive its messages.
pub(super) fn render(board: &Board, cluster: &Cluster, twins: Option<&TwinStates>, problem: Problem) -> Html {
    // Screen readers get the note of each side, whether or not it is drawn.
    let side_note = |side| {
        let (title, text) = twins::side_note(cluster, twins, side, problem)?.label(cluster);
        let wall =
            if cluster.divided() { format!("; {} to the other side", words::NO_MESSAGE_PASSES) } else { String::new() };
        Some(html! { <p class="hidden">{ format!("{}: {title}, {text}{wall}.", english::nodes(side.nodes)) }</p> })
    };
    html! {
        <>
            <>for frame in &board.audiences {
                <Placed class="audience" area={*frame} />
            }</>
            <>for wall in &board.walls {
                <Placed class="wall" area={*wall} />
            }</>
            <>for line in &board.commit_lines {
                <Placed class={classes!("line", line.stands_still.then_some("still"))} area={line.area} />
            }</>
            <>for marks in &board.progress {
                <Placed class="match-index" area={marks.matched} /><Placed class="next-index" area={marks.next} />
            }</>
            <>for note in &board.notes {
                <Remark note={note.clone()} />
            }</>
            <>{ for cluster.sides.iter().filter_map(side_note) }</>
            if let Some(area) = board.unequal {
                <Placed class="unequal" {area}><span aria-hidden="true">{ "≠" }</span></Placed>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct RemarkProps {
    note: Note,
}

#[component]
fn Remark(RemarkProps { note }: &RemarkProps) -> Html {
    let class = match note.kind {
        NoteKind::Side(_) => "side",
        NoteKind::Wall => "on-wall",
        NoteKind::Committed => "line-label",
        NoteKind::Waits(true) => "waits alarm",
        NoteKind::Waits(false) => "waits",
        NoteKind::Index => "index",
        _ => "on-links",
    };
    // Screen readers get the other facts from the entries, the nodes and the notes of the sides.
    let is_visual_only = note.kind != NoteKind::Network;
    html! {
        <Placed class={classes!("remark", class)} area={note.area}>
            for (bold, regular) in &note.lines {
                <p aria-hidden={is_visual_only.then_some("true")}>
                    if let NoteKind::Side(Some((have, need))) = note.kind {
                        { quorum_dots(have, need) }
                    }
                    <b>{ bold }</b>{ regular }
                </p>
            }
        </Placed>
    }
}

/// Renders the name, statement and citation of the violated property.
pub(super) fn broken_guarantee(guarantee: &BrokenGuarantee, twins: Option<&TwinStates>) -> Html {
    let [title, statement, citation] = words::broken(guarantee, twins);
    html! {
        <aside class="broken-guarantee" aria-label={words::BROKEN}>
            <h2>{ title }</h2>
            <p>{ statement }</p>
            <p class="soft">{ citation }</p>
        </aside>
    }
}
