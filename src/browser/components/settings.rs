//! The dialog with the settings of the network, the protocol and the workload. It edits a draft of the scenario, and
//! applying the draft starts a new run.

mod parsing;

use super::dialog::Dialog;
use crate::actions::use_actions;
use crate::dom;
use consensus_engine::protocol::{Problem, Setting, SettingKind, SettingValue};
use consensus_engine::scenario::preset::Preset;
use consensus_engine::scenario::{Links, Model, Scenario, Scheduler, StateMachine, default_clients};
use consensus_presentation::setup::setting_words as words;
use consensus_presentation::setup::{self, LateMessages};
use parsing::{FieldSetter, ParseError, field_setter, format_percent, integer_setter, ms_setter, percent_setter};
use std::iter::once;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SettingsProps {
    pub scenario: Rc<Scenario>,
}

/// Renders the dialog. It cannot be submitted while it shows an error.
#[component]
pub fn Settings(SettingsProps { scenario }: &SettingsProps) -> Html {
    let actions = use_actions();
    let draft = use_state(|| (**scenario).clone());
    let error = use_state(|| None::<String>);
    let apply = {
        let (draft, error) = (draft.clone(), error.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            // Clear the title and the description (`watch`), which may not be true of the changed scenario.
            let next = Scenario { title: String::new(), watch: String::new(), ..(*draft).clone() };
            if let Err(cause) = actions.start(next) {
                error.set(Some(words::refusal(&cause.to_string())));
            }
        }
    };
    let on_edit = {
        let (draft, error) = (draft.clone(), error.clone());
        Callback::from(move |FieldEdit { label, setter, text }: FieldEdit| {
            let mut next = (*draft).clone();
            match setter(&mut next, &text) {
                Ok(()) => {
                    draft.set(next);
                    error.set(None);
                }
                Err(cause) => error.set(Some(format!("{label}: {cause}"))),
            }
        })
    };
    let form = Form { draft: &draft, on_edit };
    html! {
        <Dialog title={words::TITLE}>
            <form onsubmit={apply}>
                <p class="soft">{ words::NOTE }</p>
                <div class="form">
                    { form.network() }
                    { form.protocol() }
                    { form.workload() }
                </div>
                <div class="foot">
                    if let Some(message) = &*error {
                        <p class="refused" role="alert">{ message }</p>
                    }
                    <button type="submit" class="button" disabled={error.is_some()}>{ words::APPLY }</button>
                </div>
            </form>
        </Dialog>
    }
}

/// The new text of a field, and the setter that applies it to the draft.
struct FieldEdit {
    label: String,
    setter: FieldSetter,
    text: String,
}

/// Renders the form's fields with the values of `draft`.
struct Form<'a> {
    draft: &'a Scenario,
    on_edit: Callback<FieldEdit>,
}

impl Form<'_> {
    fn input(&self, label: &str, value: String, setter: FieldSetter) -> Html {
        let name = label.to_owned();
        let oninput = self.on_edit.reform(move |event: InputEvent| FieldEdit {
            label: name.clone(),
            setter: setter.clone(),
            text: dom::value(&event),
        });
        html! {
            <label class="row">
                <span>{ label }</span>
                <input class="short" inputmode="decimal" data-setting={label.to_owned()} {value} {oninput} />
            </label>
        }
    }

    /// Renders a drop-down menu. `choose` receives the index of the selected option.
    fn select(
        &self,
        label: &str,
        names: &[&str],
        chosen: usize,
        choose: impl Fn(&mut Scenario, usize) + 'static,
    ) -> Html {
        let name = label.to_owned();
        let setter = integer_setter(move |scenario, index| choose(scenario, index as usize));
        let onchange = self.on_edit.reform(move |event: Event| FieldEdit {
            label: name.clone(),
            setter: setter.clone(),
            text: dom::value(&event),
        });
        let option = |(index, name): (usize, &&str)| {
            // Browsers ignore the `selected` attribute once the user has picked the option. Including it in the key
            // makes Yew recreate the element.
            let selected = index == chosen;
            html! { <option key={format!("{index}{selected}")} value={index.to_string()} {selected}>{ *name }</option> }
        };
        html! {
            <label class="row">
                <span>{ label }</span>
                <select data-setting={label.to_owned()} {onchange}>{ for names.iter().enumerate().map(option) }</select>
            </label>
        }
    }

    /// Renders the fields that apply to the network model. An asynchronous network has no delay bound Δ, and a
    /// synchronous one has no late, lost or duplicated messages. Only a partially synchronous one has a global
    /// stabilisation time (GST), from which Δ holds.
    fn network(&self) -> Html {
        let network = self.draft.network;
        let ms = |us: u64| (us / 1000).to_string();
        let is_partially_synchronous = network.model == Model::PartiallySynchronous;
        let set_links =
            |next: &mut Scenario, index: usize| next.network.links = [Links::AnyOrder, Links::InOrder][index];
        let set_drift = integer_setter(|next, ppm| next.network.drift_ppm = ppm.try_into().unwrap_or(u32::MAX));
        let set_delta = ms_setter(|next, us| next.network.delta_us = us);
        let set_min_delay = ms_setter(|next, us| next.network.min_us = us);
        let set_gst = ms_setter(|next, us| next.network.gst_us = us);
        let set_loss = percent_setter(|next, ppm| next.network.loss_ppm = ppm);
        let set_duplication = percent_setter(|next, ppm| next.network.duplication_ppm = ppm);
        let loss_label = if is_partially_synchronous { words::LOSS_GST } else { words::LOSS };
        let links_index = usize::from(network.links == Links::InOrder);
        html! {
            <fieldset>
                <legend>{ words::NETWORK }</legend>
                if network.model != Model::Asynchronous {
                    { self.input(words::DELTA, ms(network.delta_us), set_delta) }
                }
                { self.input(words::MIN, ms(network.min_us), set_min_delay) }
                if network.model != Model::Synchronous && network.scheduler == Scheduler::Random {
                    { self.late_messages() }
                }
                if is_partially_synchronous {
                    if LateMessages::of(self.draft).is_none() || network.gst_us > 0 {
                        <div class="setting">
                            { self.input(words::GST, ms(network.gst_us), set_gst) }
                            <p class="soft">{ words::GST_NOTE }</p>
                        </div>
                    }
                    { self.input(words::DRIFT, network.drift_ppm.to_string(), set_drift) }
                }
                if network.model != Model::Synchronous {
                    { self.input(loss_label, format_percent(network.loss_ppm), set_loss) }
                    { self.input(words::DUPLICATION, format_percent(network.duplication_ppm), set_duplication) }
                    { self.scheduler() }
                }
                { self.select(words::LINKS, &[words::ANY_ORDER, words::IN_ORDER], links_index, set_links) }
            </fieldset>
        }
    }

    /// Renders the menu that selects who decides when messages arrive.
    fn scheduler(&self) -> Html {
        const SCHEDULERS: [Scheduler; 3] = [Scheduler::Random, Scheduler::Manual, Scheduler::Adversary];
        let chosen = SCHEDULERS.iter().position(|candidate| *candidate == self.draft.network.scheduler).unwrap_or(0);
        let mut names = vec![words::RANDOM, words::MANUAL];
        if self.draft.network.scheduler == Scheduler::Adversary {
            names.push(words::ADVERSARY);
        }
        let set_scheduler = |next: &mut Scenario, index: usize| {
            next.network.scheduler = SCHEDULERS[index];
            // With manual delivery the user picks the order, so links cannot guarantee one.
            if next.network.scheduler == Scheduler::Manual {
                next.network.links = Links::AnyOrder;
                setup::set_late_messages(next, None);
            }
        };
        self.select(words::SCHEDULER, &names, chosen, set_scheduler)
    }

    /// Renders the fields that control when and by how much messages are late.
    fn late_messages(&self) -> Html {
        let late = LateMessages::of(self.draft);
        let set_enabled = |next: &mut Scenario, index| {
            let is_enabled = index == 1;
            let late = if is_enabled { LateMessages::usual(next) } else { None };
            setup::set_late_messages(next, late)
        };
        let time_input = |label, us: u64, set: fn(&mut LateMessages, u64)| {
            self.input(
                label,
                (us / 1000).to_string(),
                ms_setter(move |next, us| edit_late_messages(next, |late| set(late, us))),
            )
        };
        let set_share = percent_setter(move |next, ppm| edit_late_messages(next, |late| late.lateness.share_ppm = ppm));
        html! {
            <>
                { self.select(words::LATE, &words::LATE_CHOICES, late.is_some().into(), set_enabled) }
                if let Some(LateMessages { from_us, for_us, lateness }) = late {
                    if let (Some(for_us), Model::PartiallySynchronous) = (for_us, self.draft.network.model) {
                        { time_input(words::UNSTABLE_FROM, from_us, |late, us| late.from_us = us) }
                        <div class="setting">
                            { time_input(words::UNSTABLE_FOR, for_us, |late, us| late.for_us = Some(us)) }
                            <p class="soft">{ words::UNSTABLE_NOTE }</p>
                        </div>
                    }
                    { self.input(words::LATE_SHARE, format_percent(lateness.share_ppm), set_share) }
                    { time_input(words::LATE_MIN, lateness.min_us, |late, us| late.lateness.min_us = us) }
                    { time_input(words::LATE_MAX, lateness.max_us, |late, us| late.lateness.max_us = us) }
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
                if !info.variants.is_empty() {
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
        let configured =
            self.draft.settings.iter().find(|(configured, _)| *configured == name).map(|(_, value)| *value);
        let field = match (setting.kind, configured) {
            (SettingKind::Flag { default }, configured) => {
                let on = if let Some(SettingValue::Flag(flag)) = configured { flag } else { default };
                let set = move |next: &mut Scenario, index| setup::set(next, name, SettingValue::Flag(index == 0));
                self.select(&label, &["on", "off"], (!on).into(), set)
            }
            (SettingKind::Integer { default, .. }, configured) => {
                let value = if let Some(SettingValue::Integer(value)) = configured { value } else { default };
                let set = field_setter(move |next, text| {
                    let value = text.trim().parse().map_err(|_| ParseError::Integer)?;
                    setup::set(next, name, SettingValue::Integer(value));
                    Ok(())
                });
                self.input(&label, value.to_string(), set)
            }
            (SettingKind::Timeout { default, .. }, configured) => {
                let (low, high) =
                    if let Some(SettingValue::Range(low, high)) = configured { (low, high) } else { default };
                let set = field_setter(move |next, text| {
                    let (low, high) = text.split_once(['–', '-']).ok_or(ParseError::Range)?;
                    let number = |text: &str| text.trim().parse().map_err(|_| ParseError::Range);
                    setup::set(next, name, SettingValue::Range(number(low)?, number(high)?));
                    Ok(())
                });
                self.input(&label, format!("{low}–{high}"), set)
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
        let set_count = integer_setter(|next, count| {
            let mut clients = next.clients.unwrap_or_else(default_clients);
            clients.count = count.try_into().unwrap_or(u16::MAX);
            next.clients = (count > 0).then_some(clients);
        });
        let set_machine = |next: &mut Scenario, index: usize| {
            if let Some(clients) = &mut next.clients {
                clients.state_machine = MACHINES[index];
            }
        };
        let set_think_time = ms_setter(|next, us| {
            if let Some(clients) = &mut next.clients {
                clients.think_us = us;
            }
        });
        let machine_index = |machine: StateMachine| MACHINES.iter().position(|other| *other == machine).unwrap_or(0);
        html! {
            <fieldset>
                <legend>{ words::WORKLOAD }</legend>
                { self.input(words::CLIENTS, clients.map_or(0, |clients| clients.count).to_string(), set_count) }
                if let Some(clients) = clients {
                    { self.select(words::MACHINE, &words::MACHINES, machine_index(clients.state_machine), set_machine) }
                    { self.input(words::THINK, (clients.think_us / 1000).to_string(), set_think_time) }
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
