//! The node inspector: the durable and volatile state of one node.

use super::algorithm;
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::layout::see_as;
use crate::browser::play::stage::logs;
use crate::browser::widgets::symbols::colour_class;
use consensus_narration::details::node::{NodeDetail, PendingTimer, Variable};
use consensus_narration::details::words;
use consensus_protocols::protocol::{Datum, NodeId};
use consensus_views::protocols::logs::List;
use consensus_views::state::cluster::Cluster;
use yew::prelude::*;

/// Renders the state of `node`, below the button that shows the cluster from its perspective.
pub(super) fn inspector(
    cx: &AppContext,
    node: NodeId,
    cluster: &Cluster,
    log: &List,
    detail: Option<&NodeDetail>,
) -> Html {
    html! {
        <>
            if cluster.nodes.len() > 1 {
                <p class="action-list">
                    <button type="button" id="see-as" onclick={cx.on_with(Some(node), see_as)}>{ words::SEE_AS }</button>
                </p>
            }
            if let Some(detail) = detail {
                { state(detail, log) }
            }
        </>
    }
}

fn state(node: &NodeDetail, log: &List) -> Html {
    let timer = |timer: &PendingTimer| {
        html! { <div><dt>{ &timer.sentence }</dt><dd class="paper">{ timer.name }</dd></div> }
    };
    let timer_rows = html! { { for node.pending.iter().map(timer) } };
    html! {
        <>
            if let Some(reason) = node.not_up {
                <p class="not-up">{ reason }</p>
            }
            { variables("disk", words::DURABLE, node, log, &node.durable, html! {}) }
            if node.writing {
                <p class="soft">{ words::WRITING }</p>
            }
            { variables("memory", words::VOLATILE, node, log, &node.volatile, timer_rows) }
            if !node.waits.is_empty() {
                <h3>{ words::WAITS }</h3>
                <ul class="plain">{ for node.waits.iter().map(|wait| html! { <li>{ wait }</li> }) }</ul>
            }
            if let Some(last) = &node.last {
                <h3>{ words::LAST }</h3>
                <p>{ &last.text }<span class="soft">{ ", " }{ words::jump(last.event) }</span></p>
                <algorithm::Reasons event={last.event} />
            }
            if !node.state.is_empty() {
                <h3>{ words::STATE }</h3>
                <p class="soft">{ &node.state }</p>
            }
        </>
    }
}

/// Renders the last commands of a node's log. Those that are visible in the main picture (`log`) get the same style as
/// there. The others are styled as committed if the node knows that, and otherwise neutrally.
fn log_tail(node: &NodeDetail, log: &List) -> Html {
    // The main picture may omit the newest entries of a log that is far behind, so there is nothing to match.
    let is_lagging = log.before.is_some();
    let stage_cells = if is_lagging { Vec::new() } else { Vec::from_iter(log.cells.iter().flatten()) };
    // Match only cells after the last gap in the visible log. An equal command before the gap is a different entry.
    let after_last_gap =
        stage_cells.chunk_by(|cell, next| cell.position + 1 == next.position).next_back().unwrap_or_default();
    let mut visible_commands = after_last_gap.iter().copied().filter(|cell| !cell.text.is_empty()).rev();

    // Pair the two lists from their newest commands backwards.
    let mut cells = Vec::new();
    for (name, colour, is_committed) in node.newest.iter().rev() {
        let style = match visible_commands.next() {
            Some(cell) if *cell.text == **name => logs::status_class(cell),
            _ if *is_committed => "confirmed",
            _ => "named",
        };
        let colour = colour_class(*colour);
        cells.push(html! { <span class={classes!("cell", style, colour)}><span class="name">{ name }</span></span> });
    }
    html! { <span class="newest">{ for cells.into_iter().rev() }</span> }
}

/// Renders a box of variables: first those with a description, then the rest by their names in the protocol's paper.
fn variables(
    class: &'static str,
    (title, note): (&'static str, &'static str),
    node: &NodeDetail,
    log: &List,
    variables: &[Variable],
    extra_rows: Html,
) -> Html {
    if variables.is_empty() {
        return html! {};
    }
    let change_marker = |variable: &Variable| {
        let class = variable.changed.then_some("changed");
        (class, class.map(|_| html! { <span class="hidden">{ words::CHANGED }</span> }))
    };
    let described_row = |variable: &Variable| {
        let (class, note) = change_marker(variable);
        let shows_log = variable.datum == Some(Datum::Log) && !node.newest.is_empty();
        html! {
            <div {class}>
                <dt>
                    { variable.sentence.as_deref() }{ note }
                    if shows_log {
                        { log_tail(node, log) }
                    }
                </dt>
                <dd class="paper" title={variable.value.clone()}>{ variable.name }</dd>
            </div>
        }
    };
    let raw_row = |variable: &Variable| {
        let (class, note) = change_marker(variable);
        html! { <div {class}><dt>{ variable.name }</dt><dd>{ &variable.value }{ note }</dd></div> }
    };
    let (described, raw): (Vec<&Variable>, Vec<&Variable>) =
        variables.iter().partition(|variable| variable.sentence.is_some());
    html! {
        <section class={classes!("box", class)}>
            <h3>{ title }<small>{ note }</small></h3>
            <dl class="told">{ for described.into_iter().map(described_row) }{ extra_rows }</dl>
            if !raw.is_empty() {
                <dl class="variables">{ for raw.into_iter().map(raw_row) }</dl>
            }
        </section>
    }
}
