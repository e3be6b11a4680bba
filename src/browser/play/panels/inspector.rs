//! The node inspector: buttons that inject or repair faults at one node, and the node's durable and volatile state.

use super::algorithm;
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::{see_as, set_details};
use crate::browser::play::actions::run::{SLOW_US, intervene_together};
use crate::browser::play::controls::{byzantine, command};
use crate::browser::play::run::Run;
use crate::browser::play::stage::logs;
use crate::browser::widgets::symbols::colour_class;
use consensus_engine::protocol::Datum;
use consensus_engine::scenario::{Action as Intervention, Verb};
use consensus_presentation::details::node::{NodeDetail, PendingTimer, Variable};
use consensus_presentation::details::words;
use consensus_presentation::network::{self, cuts};
use consensus_presentation::stage::cluster::{Cluster, Node, Status};
use consensus_presentation::stage::logs::List;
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
    let action_button = |(label, verbs): (String, Vec<Verb>)| {
        let onclick = cx.on_with(verbs, |cx, verbs| {
            intervene_together(cx, &verbs.into_iter().map(Intervention::Step).collect::<Vec<_>>());
            // On a phone, the panel would hide the action's effect.
            if dom::media_matches("(max-width: 640px)") {
                set_details(cx, None);
            }
        });
        // The key keeps Yew from reusing a focused button for a different action.
        html! { <li key={label.clone()}><button type="button" {onclick}>{ label }</button></li> }
    };
    let id = node.id;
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
    html! {
        <>
            <ul class="action-list">
                { for available_actions(run, node, cluster).into_iter().map(action_button) }
                if let Some(byzantine_button) = byzantine_button {
                    <li>{ byzantine_button }</li>
                }
                if cluster.nodes.len() > 1 {
                    <li><button type="button" onclick={open_links}>{ words::LINKS }</button></li>
                    <li><button type="button" id="see-as" onclick={see_as}>{ words::SEE_AS }</button></li>
                }
            </ul>
            if takes_commands {
                { command::field(run, Some(id)) }
            }
            if let Some(detail) = detail {
                { state(detail, log) }
            }
        </>
    }
}

/// Returns the actions that are currently allowed on `node`, each as a label and the scenario steps that it performs.
fn available_actions(run: &Run, node: &Node, cluster: &Cluster) -> Vec<(String, Vec<Verb>)> {
    let id = node.id;
    let mut verbs = Vec::new();
    let mut add = |label: &str, verb: Verb| verbs.push((label.to_owned(), vec![verb]));
    match node.status {
        Status::Crashed => {
            add(words::RESTART, Verb::Restart { node: id, disk_lost: false });
            add(words::RESTART_LOST, Verb::Restart { node: id, disk_lost: true });
        }
        Status::NotStarted => {}
        _ => {
            add(words::CRASH, Verb::Crash { node: id });
            match node.status {
                Status::Paused => add(words::RESUME, Verb::Resume { node: id }),
                _ => add(words::PAUSE, Verb::Pause { node: id }),
            }
            add(words::SKEW, Verb::Skew { node: id, by_us: SLOW_US as i64, ppm: 0 });
        }
    }

    let shares_partition = cluster.side(id).nodes.len() > 1;
    if shares_partition {
        add(words::ISOLATE, cuts::cut_off(run.world(), id));
    } else if cluster.sides.len() > 2 || !cluster.cuts.is_empty() {
        // With only two partitions and no cut links, Heal has the same effect as Reconnect.
        let steps = cuts::reconnect(run.world(), id);
        verbs.push((network::words::RECONNECT.to_owned(), steps));
    }
    let mut add = |label: &str, verb: Verb| verbs.push((label.to_owned(), vec![verb]));
    if cluster.divided() || !cluster.cuts.is_empty() {
        add(consensus_presentation::interventions::HEAL, Verb::Heal);
    }
    add(words::SLOW, Verb::Slow { node: id, by_us: node.slow_ms * 1000 + SLOW_US });
    if node.slow_ms > 0 {
        add(words::FAST, Verb::Slow { node: id, by_us: 0 });
    }
    // With manual scheduling, the user also decides when each timer fires.
    if cluster.manual {
        {
            let (world, names) = (run.world(), run.session().scenario().protocol.timers());
            for (timer, ..) in world.timers(id) {
                let name = names.get(usize::from(timer)).unwrap_or(&"");
                add(&words::fire(name), Verb::Fire { node: id, timer });
            }
        };
    }
    let allowed = |verb: &Verb| run.allows(&Intervention::Step(verb.clone()));
    verbs.retain(|(_, steps)| !steps.is_empty() && steps.iter().all(allowed));
    verbs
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
