//! The settings of the network, the protocol and the workload. Applying them starts a new run.

use super::dialog::Dialog;
use crate::actions::use_actions;
use crate::dom;
use consensus_engine::protocol::{Problem, Setting, SettingKind, SettingValue};
use consensus_engine::scenario::preset::Preset;
use consensus_engine::scenario::{Links, Model, Scenario, Scheduler, StateMachine, default_clients};
use consensus_presentation::setup::setting_words as words;
use consensus_presentation::setup::{self, LateMessages};
use std::iter::once;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SettingsProps {
    pub scenario: Rc<Scenario>,
}

/// Applies the text of a field to a scenario. An error is a sentence about the field.
type Change = Rc<dyn Fn(&mut Scenario, &str) -> Result<(), &'static str>>;

fn change(change: impl Fn(&mut Scenario, &str) -> Result<(), &'static str> + 'static) -> Change {
    Rc::new(change)
}

/// Returns the change of a field that holds a whole number.
fn whole(set: impl Fn(&mut Scenario, u64) + 'static) -> Change {
    change(move |scenario, text| {
        set(scenario, text.trim().parse().map_err(|_| words::NOT_A_NUMBER)?);
        Ok(())
    })
}

/// Returns the change of a field that holds milliseconds.
fn milliseconds(set: impl Fn(&mut Scenario, u64) + 'static) -> Change {
    whole(move |scenario, ms| set(scenario, ms.saturating_mul(1000)))
}

const PPM_PER_PERCENT: f64 = 10_000.0;

fn percent(ppm: u32) -> String {
    (f64::from(ppm) / PPM_PER_PERCENT).to_string()
}

/// Returns the change of a field that holds a percentage.
fn percentage(set: impl Fn(&mut Scenario, u32) + 'static) -> Change {
    change(move |scenario, text| {
        // A number as in a scenario file.
        let percent = serde_json::from_str::<f64>(text).ok().filter(|percent| (0.0..=100.0).contains(percent));
        set(scenario, (percent.ok_or(words::NOT_A_SHARE)? * PPM_PER_PERCENT).round() as u32);
        Ok(())
    })
}

/// The dialog.
#[component]
pub fn Settings(SettingsProps { scenario }: &SettingsProps) -> Html {
    let actions = use_actions();
    let draft = use_state(|| (**scenario).clone());
    let error = use_state(|| None::<String>);
    let apply = {
        let (draft, error) = (draft.clone(), error.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let next = Scenario { title: String::new(), watch: String::new(), ..(*draft).clone() };
            if let Err(sentence) = actions.start(next) {
                error.set(Some(words::refusal(&sentence)));
            }
        }
    };
    let set = {
        let (draft, error) = (draft.clone(), error.clone());
        Callback::from(move |(label, change, text): (String, Change, String)| {
            let mut next = (*draft).clone();
            match change(&mut next, &text) {
                Ok(()) => {
                    draft.set(next);
                    error.set(None);
                }
                Err(sentence) => error.set(Some(format!("{label}: {sentence}"))),
            }
        })
    };
    let form = Form { draft: &draft, set };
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
                    if let Some(sentence) = &*error {
                        <p class="refused" role="alert">{ sentence }</p>
                    }
                    <button type="submit" class="button" disabled={error.is_some()}>{ words::APPLY }</button>
                </div>
            </form>
        </Dialog>
    }
}

struct Form<'a> {
    draft: &'a Scenario,
    /// Applies a change: the label of the field, the change, and the text of the field.
    set: Callback<(String, Change, String)>,
}

impl Form<'_> {
    fn input(&self, label: &str, value: String, change: Change) -> Html {
        let name = label.to_owned();
        let oninput = self.set.reform(move |event: InputEvent| (name.clone(), change.clone(), dom::value(&event)));
        html! {
            <label class="row">
                <span>{ label }</span>
                <input class="short" inputmode="decimal" data-setting={label.to_owned()} {value} {oninput} />
            </label>
        }
    }

    /// Returns a menu. `choose` gets the place of the option that is chosen.
    fn choice(
        &self,
        label: &str,
        names: &[&str],
        chosen: usize,
        choose: impl Fn(&mut Scenario, usize) + 'static,
    ) -> Html {
        let (name, change) = (label.to_owned(), whole(move |scenario, place| choose(scenario, place as usize)));
        let onchange = self.set.reform(move |event: Event| (name.clone(), change.clone(), dom::value(&event)));
        let option = |(place, name): (usize, &&str)| {
            // A browser ignores the attribute of an option that a person has chosen before, so a changed option is a new one.
            let selected = place == chosen;
            html! { <option key={format!("{place}{selected}")} value={place.to_string()} {selected}>{ *name }</option> }
        };
        html! {
            <label class="row">
                <span>{ label }</span>
                <select data-setting={label.to_owned()} {onchange}>{ for names.iter().enumerate().map(option) }</select>
            </label>
        }
    }

    fn network(&self) -> Html {
        let network = self.draft.network;
        let ms = |us: u64| (us / 1000).to_string();
        let partial = network.model == Model::PartiallySynchronous;
        const SCHEDULERS: [Scheduler; 3] = [Scheduler::Random, Scheduler::Manual, Scheduler::Adversary];
        let chosen = SCHEDULERS.iter().position(|own| *own == network.scheduler).unwrap_or(0);
        // The adversary is listed only while it is chosen.
        let schedulers = &[words::RANDOM, words::MANUAL, words::ADVERSARY][..=chosen.max(1)];
        let scheduler = |next: &mut Scenario, place: usize| {
            next.network.scheduler = SCHEDULERS[place];
            // Links can only keep an order that no person changes.
            if next.network.scheduler == Scheduler::Manual {
                next.network.links = Links::AnyOrder;
                setup::set_late_messages(next, None);
            }
        };
        let links = |next: &mut Scenario, place: usize| next.network.links = [Links::AnyOrder, Links::InOrder][place];
        let drift = whole(|next, ppm| next.network.drift_ppm = ppm.try_into().unwrap_or(u32::MAX));
        html! {
            <fieldset>
                <legend>{ words::NETWORK }</legend>
                if network.model != Model::Asynchronous {
                    { self.input(words::DELTA, ms(network.delta_us), milliseconds(|next, us| next.network.delta_us = us)) }
                }
                { self.input(words::MIN, ms(network.min_us), milliseconds(|next, us| next.network.min_us = us)) }
                if network.model != Model::Synchronous && network.scheduler == Scheduler::Random {
                    { self.late_messages() }
                }
                if partial {
                    if LateMessages::of(self.draft).is_none() || network.gst_us > 0 {
                        <div class="setting">
                            { self.input(words::GST, ms(network.gst_us), milliseconds(|next, us| next.network.gst_us = us)) }
                            <p class="soft">{ words::GST_NOTE }</p>
                        </div>
                    }
                    { self.input(words::DRIFT, network.drift_ppm.to_string(), drift) }
                }
                if network.model != Model::Synchronous {
                    { self.input(if partial { words::LOSS_GST } else { words::LOSS }, percent(network.loss_ppm),
                        percentage(|next, ppm| next.network.loss_ppm = ppm)) }
                    { self.input(words::DUPLICATION, percent(network.duplication_ppm),
                        percentage(|next, ppm| next.network.duplication_ppm = ppm)) }
                    { self.choice(words::SCHEDULER, schedulers, chosen, scheduler) }
                }
                { self.choice(words::LINKS, &[words::ANY_ORDER, words::IN_ORDER], (network.links == Links::InOrder).into(), links) }
            </fieldset>
        }
    }

    /// Returns the fields of the steps that make messages late.
    fn late_messages(&self) -> Html {
        let late = LateMessages::of(self.draft);
        let switch = |next: &mut Scenario, place| {
            setup::set_late_messages(next, if place == 1 { LateMessages::usual(next) } else { None })
        };
        let edit = |next: &mut Scenario, edit: &dyn Fn(&mut LateMessages)| {
            let mut late = LateMessages::of(next);
            late.iter_mut().for_each(edit);
            setup::set_late_messages(next, late);
        };
        let time = |label, us: u64, set: fn(&mut LateMessages, u64)| {
            self.input(label, (us / 1000).to_string(), milliseconds(move |next, us| edit(next, &|late| set(late, us))))
        };
        let share = percentage(move |next, ppm| edit(next, &|late| late.lateness.share_ppm = ppm));
        html! {
            <>
                { self.choice(words::LATE, &words::LATE_CHOICES, late.is_some().into(), switch) }
                if let Some(LateMessages { from_us, for_us, lateness }) = late {
                    if let (Some(for_us), Model::PartiallySynchronous) = (for_us, self.draft.network.model) {
                        { time(words::UNSTABLE_FROM, from_us, |late, us| late.from_us = us) }
                        <div class="setting">
                            { time(words::UNSTABLE_FOR, for_us, |late, us| late.for_us = Some(us)) }
                            <p class="soft">{ words::UNSTABLE_NOTE }</p>
                        </div>
                    }
                    { self.input(words::LATE_SHARE, percent(lateness.share_ppm), share) }
                    { time(words::LATE_MIN, lateness.min_us, |late, us| late.lateness.min_us = us) }
                    { time(words::LATE_MAX, lateness.max_us, |late, us| late.lateness.max_us = us) }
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
                    { self.choice(words::VARIANT, &names, chosen, move |next, place| next.variant = ids[place]) }
                }
                { self.preset() }
                { for info.settings.iter().map(|setting| self.setting(setting)) }
            </fieldset>
        }
    }

    /// Returns the menu that sets several settings at once, if the protocol has presets.
    fn preset(&self) -> Html {
        let (protocol, chosen) = (self.draft.protocol.id, setup::preset(self.draft));
        let Some(explained) = chosen.or(Preset::of(protocol).next()) else { return html! {} };
        let presets: Vec<_> = once(None).chain(Preset::of(protocol).map(Some)).collect();
        let names: Vec<_> =
            presets.iter().map(|preset| preset.map_or(words::NO_PRESET, |preset| preset.title)).collect();
        let place = presets.iter().position(|preset| *preset == chosen).unwrap_or(0);
        let menu = self.choice(words::RULES, &names, place, move |next, place| setup::set_preset(next, presets[place]));
        html! { <div class="setting">{ menu }<p class="soft">{ explained.about }</p></div> }
    }

    fn setting(&self, setting: &'static Setting) -> Html {
        let (name, label) = (setting.name, words::label(setting.name));
        let given = self.draft.settings.iter().find(|(given, _)| *given == name).map(|(_, value)| *value);
        let field = match (setting.kind, given) {
            (SettingKind::Flag { default }, given) => {
                let on = if let Some(SettingValue::Flag(flag)) = given { flag } else { default };
                let set = move |next: &mut Scenario, place| setup::set(next, name, SettingValue::Flag(place == 0));
                self.choice(&label, &["on", "off"], (!on).into(), set)
            }
            (SettingKind::Integer { default, .. }, given) => {
                let value = if let Some(SettingValue::Integer(value)) = given { value } else { default };
                let set = change(move |next, text| {
                    let value = text.trim().parse().map_err(|_| words::NOT_A_NUMBER)?;
                    setup::set(next, name, SettingValue::Integer(value));
                    Ok(())
                });
                self.input(&label, value.to_string(), set)
            }
            (SettingKind::Timeout { default, .. }, given) => {
                let (low, high) = if let Some(SettingValue::Range(low, high)) = given { (low, high) } else { default };
                let set = change(move |next, text| {
                    let (low, high) = text.split_once(['–', '-']).ok_or(words::NOT_A_RANGE)?;
                    let number = |text: &str| text.trim().parse().map_err(|_| words::NOT_A_RANGE);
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
        let count = whole(|next, count| {
            let mut clients = next.clients.unwrap_or_else(default_clients);
            clients.count = count.try_into().unwrap_or(u16::MAX);
            next.clients = (count > 0).then_some(clients);
        });
        let machine = |next: &mut Scenario, place: usize| {
            next.clients.iter_mut().for_each(|own| own.state_machine = MACHINES[place])
        };
        let think = milliseconds(|next, us| next.clients.iter_mut().for_each(|clients| clients.think_us = us));
        html! {
            <fieldset>
                <legend>{ words::WORKLOAD }</legend>
                { self.input(words::CLIENTS, clients.map_or(0, |clients| clients.count).to_string(), count) }
                if let Some(clients) = clients {
                    { self.choice(words::MACHINE, &words::MACHINES, MACHINES.iter().position(|own| *own == clients.state_machine).unwrap_or(0), machine) }
                    { self.input(words::THINK, (clients.think_us / 1000).to_string(), think) }
                }
            </fieldset>
        }
    }
}
