//! The dialog with the settings of the network, the protocol and the workload. It edits a draft of the scenario, and
//! applying the draft starts a new run.

mod form;

use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::browser::play::actions::screens::start_edited;
use crate::browser::widgets::dialog::Dialog;
use consensus_presentation::forms::number::NumberFormat;
use consensus_presentation::forms::settings::{self, Conflict};
use consensus_protocols::protocol::known_settings::INITIAL_MEMBERS;
use consensus_protocols::protocol::{Problem, Setting, SettingKind, SettingValue};
use consensus_simulation::scenario::preset::Preset;
use consensus_simulation::scenario::{Links, Model, Scenario, Scheduler, StateMachine, bounds, default_clients};
use consensus_views::setup::{self, LateMessages, setting_words as words};
use form::{Edit, Form};
use std::iter::once;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SettingsProps {
    pub scenario: Rc<Scenario>,
}

/// The scenario as it is being edited, and why it could not be started.
struct Draft {
    scenario: Scenario,
    /// Whether GST has been above 0 in this dialog. Its field then stays, even while a 0 is typed into it.
    has_had_gst: bool,
    conflict: Option<Conflict>,
}

enum DraftAction {
    Edit(Edit),
    Reject(Conflict),
}

impl Reducible for Draft {
    type Action = DraftAction;

    fn reduce(self: Rc<Self>, action: DraftAction) -> Rc<Self> {
        let mut scenario = self.scenario.clone();
        let has_had_gst = self.has_had_gst || scenario.network.gst_us > 0;
        let conflict = match action {
            DraftAction::Edit(edit) => {
                edit(&mut scenario);
                None
            }
            DraftAction::Reject(conflict) => Some(conflict),
        };
        Rc::new(Draft { scenario, has_had_gst, conflict })
    }
}

impl Draft {
    /// Returns the scenario to start, without the title and the description (`watch`), which may no longer be true.
    fn finished(&self) -> Scenario {
        let mut scenario = Scenario { title: String::new(), watch: String::new(), ..self.scenario.clone() };
        // The draft keeps the clients' settings while their number is 0.
        scenario.clients.take_if(|clients| clients.count == 0 && clients.operations > 0);
        scenario
    }
}

#[component]
pub(crate) fn Settings(SettingsProps { scenario }: &SettingsProps) -> Html {
    let cx = use_app_context();
    let draft = use_reducer(|| Draft { scenario: (**scenario).clone(), has_had_gst: false, conflict: None });
    let apply = {
        let draft = draft.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let next = draft.finished();
            let conflict = Conflict::of(&next).or_else(|| {
                let error = start_edited(&cx, next).err()?;
                Some(Conflict { label: None, message: error.to_string() })
            });
            if let Some(conflict) = conflict {
                draft.dispatch(DraftAction::Reject(conflict));
                dom::focus_when_rendered("dialog :is([aria-invalid], .refused)".to_owned());
            }
        }
    };

    let dispatcher = draft.dispatcher();
    let on_edit = Callback::from(move |edit| dispatcher.dispatch(DraftAction::Edit(edit)));
    let form = Form { draft: &draft.scenario, conflict: draft.conflict.as_ref(), on_edit };
    html! {
        <Dialog title={words::TITLE}>
            <form onsubmit={apply}>
                <p class="soft">{ words::NOTE }</p>
                <div class="form">
                    { form.network(draft.has_had_gst, scenario.network.scheduler) }
                    { form.protocol() }
                    { form.workload() }
                </div>
                <div class="foot">
                    if let Some(Conflict { label: None, message }) = &draft.conflict {
                        <p class="refused" role="alert" tabindex="-1">{ message }</p>
                    }
                    <button type="submit" class="button">{ words::APPLY }</button>
                </div>
            </form>
        </Dialog>
    }
}

impl Form<'_> {
    /// Renders the fields that apply to the network model. An asynchronous network has no delay bound Δ, and a
    /// synchronous one has no late, lost or duplicated messages. Only a partially synchronous one has a global
    /// stabilisation time (GST), from which Δ holds.
    fn network(&self, has_had_gst: bool, original_scheduler: Scheduler) -> Html {
        let network = self.draft.network;

        let is_partially_synchronous = network.model == Model::PartiallySynchronous;
        let set_links =
            |next: &mut Scenario, index: usize| next.network.links = [Links::AnyOrder, Links::InOrder][index];
        let drift_format = NumberFormat::whole(0, bounds::DRIFT_PPM.into()).with_unit("ppm");
        let drift = self.number(words::DRIFT, drift_format, network.drift_ppm.into(), |next, ppm| {
            next.network.drift_ppm = ppm as u32
        });
        let delta =
            self.time(words::DELTA, 1..=bounds::DELAY_MS, network.delta_us, |next, us| next.network.delta_us = us);
        let min_delay =
            self.time(words::MIN, 0..=bounds::DELAY_MS, network.min_us, |next, us| next.network.min_us = us);
        let gst = self.time(words::GST, 0..=bounds::AT_MS, network.gst_us, |next, us| next.network.gst_us = us);
        let duplication =
            self.percent(words::DUPLICATION, network.duplication_ppm, |next, ppm| next.network.duplication_ppm = ppm);
        let loss_label = if is_partially_synchronous { words::LOSS_GST } else { words::LOSS };
        let links_index = usize::from(network.links == Links::InOrder);
        html! {
            <fieldset>
                <legend>{ words::NETWORK }</legend>
                if network.model != Model::Asynchronous {
                    { delta }
                }
                { min_delay }
                if network.model != Model::Synchronous && network.scheduler == Scheduler::Random {
                    { self.late_messages() }
                }
                if is_partially_synchronous {
                    if LateMessages::of(self.draft).is_none() || network.gst_us > 0 || has_had_gst {
                        <div class="setting">
                            { gst }
                            <p class="soft">{ words::GST_NOTE }</p>
                        </div>
                    }
                    { drift }
                }
                if network.model != Model::Synchronous {
                    { self.percent(loss_label, network.loss_ppm, |next, ppm| next.network.loss_ppm = ppm) }
                    { duplication }
                    { self.scheduler(original_scheduler) }
                }
                { self.select(words::LINKS, &[words::ANY_ORDER, words::IN_ORDER], links_index, set_links) }
            </fieldset>
        }
    }

    /// Renders the menu that gives a run with another scheduler the random one. *Take over* leads the other way.
    fn scheduler(&self, original: Scheduler) -> Html {
        let name = match original {
            Scheduler::Random => return html! {},
            Scheduler::Manual => words::MANUAL,
            Scheduler::Adversary => words::ADVERSARY,
        };
        let chosen = usize::from(self.draft.network.scheduler != Scheduler::Random);
        let set_scheduler = move |next: &mut Scenario, index: usize| {
            next.network.scheduler = [Scheduler::Random, original][index];
        };
        self.select(words::SCHEDULER, &[words::RANDOM, name], chosen, set_scheduler)
    }

    /// Renders the fields that control when and by how much messages are late.
    fn late_messages(&self) -> Html {
        let late = LateMessages::of(self.draft);
        let set_enabled = |next: &mut Scenario, index| {
            let is_enabled = index == 1;
            let late = if is_enabled { LateMessages::usual(next) } else { None };
            setup::set_late_messages(next, late)
        };
        let late_time = |label, limits_ms, us: u64, set: fn(&mut LateMessages, u64)| {
            self.time(label, limits_ms, us, move |next, us| edit_late_messages(next, |late| set(late, us)))
        };
        let period = |label, us, set| late_time(label, 0..=bounds::AT_MS, us, set);
        let delay = |label, us, set| late_time(label, 1..=bounds::DELAY_MS, us, set);
        let set_share = |next: &mut Scenario, ppm| edit_late_messages(next, |late| late.lateness.share_ppm = ppm);
        html! {
            <>
                { self.select(words::LATE, &words::LATE_CHOICES, late.is_some().into(), set_enabled) }
                if let Some(LateMessages { from_us, for_us, lateness }) = late {
                    if let (Some(for_us), Model::PartiallySynchronous) = (for_us, self.draft.network.model) {
                        { period(words::UNSTABLE_FROM, from_us, |late, us| late.from_us = us) }
                        <div class="setting">
                            { period(words::UNSTABLE_FOR, for_us, |late, us| late.for_us = Some(us)) }
                            <p class="soft">{ words::UNSTABLE_NOTE }</p>
                        </div>
                    }
                    { self.percent(words::LATE_SHARE, lateness.share_ppm, set_share) }
                    { delay(words::LATE_MIN, lateness.min_us, |late, us| late.lateness.min_us = us) }
                    { delay(words::LATE_MAX, lateness.max_us, |late, us| late.lateness.max_us = us) }
                }
            </>
        }
    }

    fn protocol(&self) -> Html {
        let info = self.draft.protocol;
        let titles: Vec<_> =
            info.variants.iter().map(|variant| format!("{}: {}", variant.code, variant.title)).collect();
        let names: Vec<_> = once(words::CORRECT).chain(titles.iter().map(String::as_str)).collect();
        let ids: Vec<_> = once("correct").chain(info.variants.iter().map(|variant| variant.id)).collect();
        let chosen = ids.iter().position(|id| *id == self.draft.variant).unwrap_or(0);
        html! {
            <fieldset>
                <legend>{ words::PROTOCOL }</legend>
                if !info.variants.is_empty() && !self.draft.hides_variant() {
                    { self.select(words::VARIANT, &names, chosen, move |next, index| next.variant = ids[index]) }
                }
                { self.preset() }
                { for info.settings.iter().map(|setting| self.setting(setting)) }
            </fieldset>
        }
    }

    /// Renders the menu that sets several settings at once, if the protocol has presets.
    fn preset(&self) -> Html {
        let protocol = self.draft.protocol.id;
        let chosen = setup::preset(self.draft);
        // The note below the menu describes the chosen preset, or the first preset if none is chosen.
        let Some(explained) = chosen.or(Preset::of(protocol).next()) else { return html! {} };
        let presets: Vec<_> = once(None).chain(Preset::of(protocol).map(Some)).collect();
        let names: Vec<_> =
            presets.iter().map(|preset| preset.map_or(words::NO_PRESET, |preset| preset.title)).collect();
        let index = presets.iter().position(|preset| *preset == chosen).unwrap_or(0);
        let menu = self.select(words::RULES, &names, index, move |next, index| setup::set_preset(next, presets[index]));
        html! { <div class="setting">{ menu }<p class="soft">{ explained.about }</p></div> }
    }

    fn setting(&self, setting: &'static Setting) -> Html {
        let name = setting.name;
        let label = words::label(setting.name);
        let unit = name.rsplit('_').next().filter(|unit| matches!(*unit, "ms" | "ppm")).unwrap_or_default();
        let format = |min, max| NumberFormat::whole(min, max).with_unit(unit);
        let field = match (setting.kind, settings::value(self.draft, name)) {
            (SettingKind::Integer { min, max, .. }, Some(SettingValue::Integer(value))) => {
                // The default is the size of the largest cluster, which means all nodes.
                let value = if name == INITIAL_MEMBERS && value == max { self.draft.nodes.into() } else { value };
                self.number(&label, format(min, max), value, move |next, value| {
                    setup::set(next, name, SettingValue::Integer(value))
                })
            }
            (SettingKind::Timeout { min, max, .. }, Some(SettingValue::Range(low, high))) => {
                self.range(&label, format(min, max), (low, high), move |next, (low, high)| {
                    setup::set(next, name, SettingValue::Range(low, high))
                })
            }
            (_, value) => {
                let set = move |next: &mut Scenario, index| setup::set(next, name, SettingValue::Flag(index == 0));
                self.select(&label, &["on", "off"], (value == Some(SettingValue::Flag(false))).into(), set)
            }
        };
        html! { <div class="setting">{ field }<p class="soft">{ setting.about.replace('`', "") }</p></div> }
    }

    fn workload(&self) -> Html {
        const MACHINES: [StateMachine; 3] = [StateMachine::Log, StateMachine::Register, StateMachine::Kv];
        if self.draft.protocol.problem == Problem::Consensus {
            return html! {};
        }
        let clients = self.draft.clients;
        let count = clients.map_or(0, |clients| clients.count);
        let set_count = |next: &mut Scenario, count: u64| {
            let clients = next.clients.get_or_insert_with(default_clients);
            clients.count = count as u16;
            if count > 0 && clients.operations == 0 {
                clients.operations = default_clients().operations;
            }
        };
        let set_machine = |next: &mut Scenario, index: usize| {
            if let Some(clients) = &mut next.clients {
                clients.state_machine = MACHINES[index];
            }
        };
        let set_think_time = |next: &mut Scenario, us| {
            if let Some(clients) = &mut next.clients {
                clients.think_us = us;
            }
        };
        let machine_index = |machine: StateMachine| MACHINES.iter().position(|other| *other == machine).unwrap_or(0);
        html! {
            <fieldset>
                <legend>{ words::WORKLOAD }</legend>
                { self.number(words::CLIENTS, NumberFormat::whole(0, bounds::CLIENTS.into()), count.into(), set_count) }
                if let Some(clients) = clients.filter(|clients| count > 0 || clients.operations == 0) {
                    { self.select(words::MACHINE, &words::MACHINES, machine_index(clients.state_machine), set_machine) }
                    { self.time(words::THINK, 0..=bounds::CLIENT_MS, clients.think_us, set_think_time) }
                }
            </fieldset>
        }
    }
}

/// Applies `edit` to the scenario's settings for late messages, if it has any.
fn edit_late_messages(scenario: &mut Scenario, edit: impl FnOnce(&mut LateMessages)) {
    let mut late = LateMessages::of(scenario);
    if let Some(late) = &mut late {
        edit(late);
    }
    setup::set_late_messages(scenario, late);
}
