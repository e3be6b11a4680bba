//! The node inspector: buttons that inject or repair faults at one node, and the node's durable and volatile state.

use super::algorithm;
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::{see_as, set_details};
use crate::browser::play::controls::{byzantine, command, faults};
use crate::browser::play::run::Run;
use crate::browser::play::stage::logs;
use crate::browser::widgets::symbols::colour_class;
use consensus_engine::learning::challenge;
use consensus_engine::protocol::Datum;
use consensus_engine::scenario::{Action as Intervention, Verb};
use consensus_narration::command::input::membership_change;
use consensus_narration::details::node::{NodeDetail, PendingTimer, Variable};
use consensus_narration::details::words;
use consensus_views::protocols::logs::List;
use consensus_views::state::cluster::{Cluster, Node, Status};
use yew::prelude::*;

/// Renders the available actions for `node`, followed by its state.
pub fn inspector(
    cx: &AppContext,
    run: &Run,
    node: &Node,
    cluster: &Cluster,
    log: &List,
    detail: Option<&NodeDetail>,
) -> Html {
    let action_button = |action| {
        faults::action_button(cx, action, |cx| {
            // On a phone, the panel would hide the action's effect.
            if dom::media_matches("(max-width: 640px)") {
                set_details(cx, None);
            }
        })
    };
    let id = node.id;
    let mut actions = faults::node_actions(run, node, cluster);
    let change = membership_change(run.world(), id).filter(|(_, verb)| run.allows(&Intervention::Step(verb.clone())));
    actions.extend(change.map(|(label, verb)| (label.to_owned(), vec![verb])));
    let open_links = cx.on_with(Overlay::Links(id), open_overlay);
    let see_as = cx.on_with(Some(id), see_as);
    let has_byzantine_nodes = run.session().scenario().setup().has_byzantine_nodes();
    let is_byzantine = run.world().byzantine_nodes().contains(id);
    // The button configures an existing Byzantine node or, if there is none, makes the leader Byzantine.
    let is_eligible = if has_byzantine_nodes { is_byzantine } else { node.status == Status::Leads };
    let is_offered = is_eligible && run.options.inspector_offers_byzantine;
    let byzantine_button = if is_offered { byzantine::explained_button(cx, run, "lie-node") } else { None };
    let proposal = Intervention::Step(Verb::Propose { node: id, value: String::new() });
    let takes_commands = node.up() && run.allows(&proposal);
    let task_verbs = &run.options.task_verbs;
    let is_for_task = |action: &Intervention| task_verbs.contains(&challenge::verb(action));
    let (task_actions, actions): (Vec<_>, Vec<_>) = actions
        .into_iter()
        .partition(|(_, verbs)| verbs.iter().any(|verb| is_for_task(&Intervention::Step(verb.clone()))));
    let rest = html! {
        <>
            <ul class="action-list">
                { for actions.into_iter().map(action_button) }
                if let Some(byzantine_button) = byzantine_button {
                    <li>{ byzantine_button }</li>
                }
                if cluster.nodes.len() > 1 {
                    <li><button type="button" onclick={open_links}>{ words::LINKS }</button></li>
                    <li><button type="button" id="see-as" onclick={see_as}>{ words::SEE_AS }</button></li>
                }
            </ul>
            if takes_commands && !is_for_task(&proposal) {
                { command::field(run, Some(id)) }
            }
            if let Some(detail) = detail {
                { state(detail, log) }
            }
        </>
    };
    if task_verbs.is_empty() {
        return rest;
    }
    html! {
        <>
            <ul class="action-list">{ for task_actions.into_iter().map(action_button) }</ul>
            if takes_commands && is_for_task(&proposal) {
                { command::field(run, Some(id)) }
            }
            <details class="more-actions"><summary>{ words::MORE_ACTIONS }</summary>{ rest }</details>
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
