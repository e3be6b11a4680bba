//! The row above the lanes: the three menus, and the faults that happen in every lane.

use crate::browser::navigation::state::{Notice, Overlay};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom::ignore_double_click;
use crate::browser::play::actions::changes::undo_change;
use crate::browser::play::actions::lanes::{change_lanes, toggle_fault};
use crate::browser::play::controls::run_sentence::{menu_button, open_panel};
use crate::browser::play::headline::FullPageLink;
use crate::browser::play::run::use_run;
use crate::browser::widgets::notice::notice_line;
use consensus_presentation::lanes::{lane_to_add, words};
use consensus_presentation::player::lanes::{Toggle, toggles};
use consensus_simulation::scenario::side_by_side::LANES;
use consensus_views::setup::words as setup_words;
use yew::prelude::*;

const TOGGLE_IDS: [&str; 3] = ["toggle-crash", "toggle-cut", "toggle-adversary"];

#[derive(PartialEq, Properties)]
pub(crate) struct HeaderProps {
    pub overlay: Option<Overlay>,
    pub notice: Option<Notice>,
    /// An author's title and text, if there are any.
    pub caption: Option<(String, String)>,
    pub has_menus: bool,
    pub has_faults: bool,
    pub embed: bool,
    /// Buttons to show after those of the lanes.
    pub children: Html,
}

fn add_lane(cx: &AppContext) {
    change_lanes(cx, |setup| setup.lanes.push(lane_to_add(&setup.lanes)));
}

#[component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { overlay, notice, caption, has_menus, has_faults, embed, children } = props;
    let cx = &use_app_context();
    let run = &use_run();
    let Some(setup) = run.side_by_side() else { return html! {} };
    let menu = |id, text, hint, panel| menu_button(cx, overlay.as_ref(), id, text, hint, panel);
    let toggle = |(toggle, id): (Toggle, &'static str)| {
        let (cx, label, is_idle) = (cx.clone(), toggle.label.clone(), toggle.actions.is_empty());
        html! {
            <button type="button" class="button second" {id} aria-disabled={is_idle.to_string()}
                onclick={ignore_double_click(move || toggle_fault(&cx, &toggle))}>{ label }</button>
        }
    };
    let variants =
        setup.lanes.iter().flat_map(|lane| lane.protocol.variants.iter().find(|known| known.id == lane.variant));
    let mut rules = Vec::from_iter(variants.map(|variant| variant.rule));
    rules.dedup();
    let [title_lang, text_lang] = run.options.languages.clone();
    html! {
        <div class="lanes-header">
            if let Some((title, text)) = caption {
                <h1 lang={title_lang}>{ title }</h1>
                <p class="lead" lang={text_lang}>{ text }</p>
            } else {
                <h1 class="hidden">{ words::TITLE }</h1>
            }
            if *has_menus {
                <p class="run" aria-label={setup_words::LABEL}>
                    { menu("protocol", words::protocols(&setup.lanes), setup_words::PROTOCOLS, Overlay::Protocols) }
                    { menu("nodes", setup_words::nodes(setup.nodes), setup_words::NODES, Overlay::Nodes) }
                    { menu("network", words::networks(&setup.lanes), setup_words::MODELS, Overlay::Models) }
                    if setup.lanes.len() < *LANES.end() {
                        <button type="button" class="tool" id="add-lane" aria-label={words::ADD} onclick={cx.on(add_lane)}>
                            <span>{ words::ADD }</span>
                        </button>
                    }
                </p>
                { open_panel(cx, run, overlay.as_ref(), None) }
            }
            <div class="try">
                if *has_faults {
                    <>{ for toggles(run).into_iter().zip(TOGGLE_IDS).map(toggle) }</>
                    if !embed {
                        <button type="button" class="button second undo" onclick={cx.on(undo_change)}
                            aria-disabled={setup.actions.is_empty().to_string()}>{ words::UNDO }</button>
                    }
                }
                { children.clone() }
                if *embed {
                    <FullPageLink is_detailed=false />
                }
                if let Some(notice) = notice {
                    { notice_line(cx, notice) }
                }
            </div>
            for rule in rules {
                <p class="left-out"><b>{ words::RULE }{ ": " }</b>{ rule }</p>
            }
        </div>
    }
}
