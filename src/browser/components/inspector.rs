//! A node: what can be done to it, and what it knows. Its disk survives a crash, its memory does not.

use super::symbols::colour_class;
use crate::actions::{Actions, SLOW_US};
use crate::dom;
use crate::state::{Overlay, Screen};
use consensus_engine::protocol::Datum;
use consensus_engine::scenario::{Action as Intervention, Verb};
use consensus_presentation::details::node::{NodeDetail, PendingTimer, Variable};
use consensus_presentation::details::words;
use consensus_presentation::network::{self, cuts};
use consensus_presentation::stage::cluster::{Cluster, Node, Status};
use consensus_presentation::stage::logs::List;
use yew::prelude::*;

/// Returns what can be done to a node, and what it knows.
pub fn inspector(actions: &Actions, node: &Node, cluster: &Cluster, log: &List, detail: Option<&NodeDetail>) -> Html {
    let perform = |(label, verbs): (String, Vec<Verb>)| {
        let onclick = actions.on_with(verbs, |actions, verbs| {
            actions.intervene_together(&verbs.into_iter().map(Intervention::Step).collect::<Vec<_>>());
            // On a phone, the details hide what comes of it.
            if dom::media_matches("(max-width: 640px)") {
                actions.details(None);
            }
        });
        // A button that disappears takes the focus with it.
        html! { <li key={label.clone()}><button type="button" {onclick}>{ label }</button></li> }
    };
    let id = node.id;
    let links = actions.on_with(Overlay::Links(id), Actions::open);
    let see_as = actions.on_with(Some(id), Actions::see_as);
    let (has_liars, lies) = actions
        .playback
        .read(|session, _| (session.scenario().setup().has_liars(), session.world().lying().contains(id)));
    let is_offered =
        matches!(actions.state().screen, Screen::Run) && if has_liars { lies } else { node.status == Status::Leads };
    let lie = if is_offered { super::liars::explained_button(actions, "lie-node") } else { None };
    let proposal = Intervention::Step(Verb::Propose { node: id, value: String::new() });
    let takes_commands = node.up() && actions.playback.query(|player| player.allows(&proposal));
    html! {
        <>
            <ul class="action-list">
                { for verbs(actions, node, cluster).into_iter().map(perform) }
                if let Some(lie) = lie {
                    <li>{ lie }</li>
                }
                if cluster.nodes.len() > 1 {
                    <li><button type="button" onclick={links}>{ words::LINKS }</button></li>
                    <li><button type="button" id="see-as" onclick={see_as}>{ words::SEE_AS }</button></li>
                }
            </ul>
            if takes_commands {
                { super::command::field(actions, Some(id)) }
            }
            if let Some(detail) = detail {
                { state(detail, log) }
            }
        </>
    }
}

/// Returns what can be done to a node, with labels.
fn verbs(actions: &Actions, node: &Node, cluster: &Cluster) -> Vec<(String, Vec<Verb>)> {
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
    if cluster.side(id).nodes.len() > 1 {
        add(words::ISOLATE, actions.playback.read(|session, _| cuts::cut_off(session.world(), id)));
    } else if cluster.sides.len() > 2 || !cluster.cuts.is_empty() {
        // Otherwise, healing the network does the same.
        let steps = actions.playback.read(|session, _| cuts::reconnect(session.world(), id));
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
    if cluster.manual {
        actions.playback.read(|session, _| {
            let (world, names) = (session.world(), session.scenario().protocol.timers());
            for (timer, ..) in world.timers(id) {
                let name = names.get(usize::from(timer)).unwrap_or(&"");
                add(&words::fire(name), Verb::Fire { node: id, timer });
            }
        });
    }
    let allowed = |verb: &Verb| actions.playback.query(|player| player.allows(&Intervention::Step(verb.clone())));
    verbs.retain(|(_, steps)| !steps.is_empty() && steps.iter().all(allowed));
    verbs
}

fn state(node: &NodeDetail, log: &List) -> Html {
    let timer = |timer: &PendingTimer| {
        html! { <div><dt>{ &timer.sentence }</dt><dd class="paper">{ timer.name }</dd></div> }
    };
    html! {
        <>
            if let Some(why) = node.not_up {
                <p class="not-up">{ why }</p>
            }
            { variables("disk", words::DURABLE, node, log, &node.durable, html! {}) }
            if node.writing {
                <p class="soft">{ words::WRITING }</p>
            }
            { variables("memory", words::VOLATILE, node, log, &node.volatile, html! { { for node.pending.iter().map(timer) } }) }
            if !node.waits.is_empty() {
                <h3>{ words::WAITS }</h3>
                <ul class="plain">{ for node.waits.iter().map(|wait| html! { <li>{ wait }</li> }) }</ul>
            }
            if let Some(last) = &node.last {
                <h3>{ words::LAST }</h3>
                <p>{ &last.text }<span class="soft">{ ", " }{ words::jump(last.event) }</span></p>
                <super::algorithm::Reasons event={last.event} />
            }
            if !node.state.is_empty() {
                <h3>{ words::STATE }</h3>
                <p class="soft">{ &node.state }</p>
            }
        </>
    }
}

/// The last commands of a node's log. They look as they do in its `log` on the stage. Of those that the stage has moved
/// past, only the ones that the node knows to be committed have a look.
fn newest(node: &NodeDetail, log: &List) -> Html {
    // Before an omitted range, a cell with the same command would be another entry.
    let cells = if log.before.is_none() { Vec::from_iter(log.cells.iter().flatten()) } else { Vec::new() };
    let end_of_log = cells.chunk_by(|cell, next| cell.position + 1 == next.position).next_back().unwrap_or_default();
    let mut on_stage = end_of_log.iter().copied().filter(|cell| !cell.text.is_empty()).rev();
    let cell = |(name, colour, is_known): &(String, Option<u8>, bool)| {
        let off_stage = if *is_known { "confirmed" } else { "named" };
        let look = on_stage.next().filter(|cell| *cell.text == **name).map_or(off_stage, super::logs::look);
        let own = colour_class(*colour);
        html! { <span class={classes!("cell", look, own)}><span class="name">{ name }</span></span> }
    };
    let cells: Vec<Html> = node.newest.iter().rev().map(cell).collect();
    html! { <span class="newest">{ for cells.into_iter().rev() }</span> }
}

/// The variables with a sentence, and below them the others under their names in the paper.
fn variables(
    class: &'static str,
    (title, note): (&'static str, &'static str),
    node: &NodeDetail,
    log: &List,
    variables: &[Variable],
    more: Html,
) -> Html {
    if variables.is_empty() {
        return html! {};
    }
    let changed = |variable: &Variable| {
        let class = variable.changed.then_some("changed");
        (class, class.map(|_| html! { <span class="hidden">{ words::CHANGED }</span> }))
    };
    let sentence = |variable: &Variable| {
        let (class, note) = changed(variable);
        // The log is drawn as well.
        let list = variable.datum == Some(Datum::Log) && !node.newest.is_empty();
        html! {
            <div {class}>
                <dt>
                    { variable.sentence.as_deref() }{ note }
                    if list {
                        { newest(node, log) }
                    }
                </dt>
                <dd class="paper" title={variable.value.clone()}>{ variable.name }</dd>
            </div>
        }
    };
    let named = |variable: &Variable| {
        let (class, note) = changed(variable);
        html! { <div {class}><dt>{ variable.name }</dt><dd>{ &variable.value }{ note }</dd></div> }
    };
    let (told, rest): (Vec<&Variable>, Vec<&Variable>) =
        variables.iter().partition(|variable| variable.sentence.is_some());
    html! {
        <section class={classes!("box", class)}>
            <h3>{ title }<small>{ note }</small></h3>
            <dl class="told">{ for told.into_iter().map(sentence) }{ more }</dl>
            if !rest.is_empty() {
                <dl class="variables">{ for rest.into_iter().map(named) }</dl>
            }
        </section>
    }
}
