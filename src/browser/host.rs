//! The page as the page around its frame controls it. `www/scripts/frame/` exchanges the messages, and calls a [`Remote`].

use crate::actions::Actions;
use crate::parts::Part;
use crate::route::{Pane, Route};
use crate::state::{Activity, LessonProgress, Notice, Screen, Theme};
use crate::{files, print};
use consensus_engine::scenario::library;
use consensus_presentation::beats::Beat;
use consensus_presentation::figure::{Figure, Request};
use consensus_presentation::labels::host as words;
use consensus_presentation::player::Player;
use gloo::utils::window;
use js_sys::{Function, Object, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The module `frame.js`.
    type Frame;

    /// Returns the function to call whenever the status may have changed.
    #[wasm_bindgen(method)]
    fn connect(frame: &Frame, remote: Remote) -> Function;
}

/// Connects an embedded page with the page around it, and reports each new state.
#[hook]
pub fn use_host(actions: &Actions, embed: bool) {
    let report = use_state(|| None::<Function>);
    let (remote, set_report) = (Remote { actions: actions.clone() }, report.setter());
    use_effect_with((), move |()| {
        if embed && window().parent().ok().flatten().is_some_and(|parent| parent != window()) {
            yew::platform::spawn_local(async move {
                // Without the module, the frame works as one that nobody controls.
                if let Ok(frame) = JsFuture::from(files::load("frame.js")).await {
                    set_report.set(Some(frame.unchecked_into::<Frame>().connect(remote)));
                }
            });
        }
    });
    use_effect(move || {
        if let Some(report) = &*report {
            let _ = report.call0(&JsValue::NULL);
        }
    });
}

/// What the page around a frame can do. An error is one sentence.
#[wasm_bindgen(skip_typescript)]
pub struct Remote {
    actions: Actions,
}

#[wasm_bindgen]
impl Remote {
    /// Returns the `Status` of `www/scripts/frame/messages.js`.
    pub fn status(&self) -> Object {
        let (state, playback) = (self.actions.state(), &self.actions.playback);
        let (kind, title, step) = match &state.screen {
            Screen::Practice(_) => ("practice", "", 0),
            Screen::Identify(_) | Screen::Sheet(_) | Screen::Handout(..) => ("homework", "", 0),
            Screen::Page(_) | Screen::Marks(_) => ("list", "", 0),
            Screen::Activity(Activity::Lesson(LessonProgress { lesson, step, .. })) => {
                ("lesson", &*lesson.title, step + 1)
            }
            Screen::Activity(Activity::Challenge(attempt)) => ("challenge", &*attempt.challenge.title, 0),
            Screen::Loading(_, None) => ("loading", "", 0),
            _ => ("run", &*state.scenario.title, 0),
        };
        let (event, hash, shown) =
            playback.read(|session, shown| (session.world().events(), session.world().trace().hash(), shown));
        let playing = playback.playing();
        let status = Object::new();
        for (name, value) in [
            ("kind", JsValue::from(kind)),
            ("title", title.into()),
            ("event", event.into()),
            ("ms", (shown as f64 / 1000.0).into()),
            ("hash", format!("{hash:016x}").into()),
            ("playing", playing.into()),
            ("beat", playback.query(|player| player.told().last().map(Beat::title).unwrap_or_default()).into()),
            ("ended", (!playing && playback.view().clock.over).into()),
            ("step", step.into()),
        ] {
            let _ = Reflect::set(&status, &name.into(), &value);
        }
        status
    }

    /// Returns why the page could not open what its address names.
    pub fn refusal(&self) -> Option<String> {
        let state = self.actions.state();
        match (&state.screen, &state.notice) {
            (Screen::Loading(_, reason), _) => reason.clone(),
            (Screen::Activity(_), _) => None,
            (_, Some(Notice::Refused(sentence))) => Some(sentence.clone()),
            _ => None,
        }
    }

    /// Returns the number of the program's part that opens a link or the text of a file.
    #[wasm_bindgen(js_name = partForText)]
    pub fn part_for_text(&self, text: &str) -> u8 {
        Part::for_text(text) as u8
    }

    /// Returns the number of the program's part that opens an address.
    #[wasm_bindgen(js_name = partForAddress)]
    pub fn part_for_address(&self, address: &str) -> u8 {
        Part::for_route(&Route::parse(address).0) as u8
    }

    /// Opens the run of a link.
    #[wasm_bindgen(js_name = openLink)]
    pub fn open_link(&self, link: &str) -> Result<(), String> {
        self.actions.open_link(link, Screen::Run)
    }

    /// Opens a scenario that comes with the playground. In a frame, no run plays by itself.
    #[wasm_bindgen(js_name = openShipped)]
    pub fn open_shipped(&self, name: &str) -> Result<(), String> {
        let shipped = library::find(name).ok_or_else(|| words::unknown_scenario(name))?;
        self.actions.start(shipped.scenario()?).map(|()| self.pause())
    }

    /// Opens a file with a scenario, a link, a lesson, a challenge or a practice set.
    #[wasm_bindgen(js_name = openFile)]
    pub fn open_file(&self, bytes: &[u8]) -> Result<(), String> {
        self.actions.open_embedded_file(bytes)
    }

    /// Opens the exercise that an address names, from its `?` on. The status says when it has loaded.
    #[wasm_bindgen(js_name = openAddress)]
    pub fn open_address(&self, address: &str) {
        self.actions.arrive(Route::parse(address).0);
    }

    /// Makes what the frame shows the item on which it stays.
    #[wasm_bindgen(js_name = holdItem)]
    pub fn hold_item(&self) {
        self.actions.hold_item();
    }

    /// Returns where the visitor is, unless the run is too long for a link.
    pub fn place(&self) -> Option<String> {
        self.actions.place().ok()
    }

    /// Goes back to a place in the item that has just been opened.
    #[wasm_bindgen(js_name = returnTo)]
    pub fn return_to(&self, place: &str) -> Result<(), String> {
        self.actions.return_to_place(place)
    }

    /// Makes the present moment the first stop of a clicker.
    #[wasm_bindgen(js_name = beginHere)]
    pub fn begin_here(&self) {
        self.actions.playback.change(Player::begin_here);
    }

    /// Shows the present moment at once. A frame outside the window gets no animation frames.
    pub fn publish(&self) {
        self.actions.playback.publish();
    }

    /// Plays the run. A run that has ended begins again.
    pub fn play(&self) {
        if !self.actions.playback.playing() {
            self.actions.playback.change(Player::toggle);
        }
    }

    /// Pauses the run.
    pub fn pause(&self) {
        self.actions.playback.pause();
    }

    /// Goes to the moment after `event` events.
    pub fn seek(&self, event: u32) {
        self.actions.playback.change(|player| player.jump_to_event(event));
    }

    /// Goes to a virtual time.
    #[wasm_bindgen(js_name = seekTime)]
    pub fn seek_time(&self, ms: f64) {
        self.actions.playback.change(|player| player.jump_to_time((ms * 1000.0).round() as u64));
    }

    /// Goes to the next stop of a run, or to the next step of a lesson. Returns false if there is none.
    #[wasm_bindgen(js_name = next)]
    pub fn next_stop(&self) -> bool {
        self.turn(|progress| (!progress.is_last()).then_some(progress.step + 1), Player::next_stop)
    }

    /// Does the same as `next`, but plays the messages on the way, unless the visitor has asked for less motion.
    #[wasm_bindgen(js_name = playToNext)]
    pub fn play_to_next_stop(&self) -> bool {
        let in_run = if crate::dom::reduced_motion() { Player::next_stop } else { Player::play_to_next_stop };
        self.turn(|progress| (!progress.is_last()).then_some(progress.step + 1), in_run)
    }

    /// Goes to the previous stop of a run, or to the previous step of a lesson. Returns false if there is none.
    #[wasm_bindgen(js_name = previous)]
    pub fn previous_stop(&self) -> bool {
        self.turn(|progress| progress.step.checked_sub(1), Player::previous_stop)
    }

    /// Returns the link to this moment.
    pub fn link(&self) -> Result<String, String> {
        self.actions.link()
    }

    /// Returns the figure of this moment, as SVG.
    pub fn figure(&self) -> Result<String, String> {
        self.actions.playback.query(|player| {
            let request = Request { perspective: player.perspective(), ..Request::default() };
            Ok(Figure::of(player.session(), player.shown(), &request)?.svg())
        })
    }

    /// Returns the figure for paper as SVG, if the frame shows a run that can be drawn.
    #[wasm_bindgen(js_name = printedFigure)]
    pub fn printed_figure(&self) -> Option<String> {
        let state = self.actions.state();
        let draw = |player: &Player| match state.activity() {
            // An exercise is printed under its own words, and its figure must not show what happens next.
            Some(_) => print::figure(player, Request { title: Some(String::new()), ..Request::default() }),
            None => print::best_figure(player, None),
        };
        if state.has_run() { self.actions.playback.query(draw).ok() } else { None }
    }

    /// Selects the dark or the light colour scheme, or that of the system.
    #[wasm_bindgen(js_name = setDark)]
    pub fn set_dark(&self, dark: Option<bool>) {
        let theme = dark.map_or(Theme::System, |dark| if dark { Theme::Dark } else { Theme::Light });
        self.actions.update(|state| state.theme = theme);
    }

    /// Switches the view for a lecture room on or off.
    #[wasm_bindgen(js_name = setLecture)]
    pub fn set_lecture(&self, lecture: bool) {
        self.actions.update(|state| state.lecture = lecture);
    }
}

impl Remote {
    /// Opens another step of a lesson, or moves the run. A challenge and a practice question have no stops.
    fn turn(&self, in_lesson: fn(&LessonProgress) -> Option<usize>, in_run: fn(&mut Player) -> bool) -> bool {
        let state = self.actions.state();
        match (state.lesson(), state.layout.pane) {
            (Some(progress), Pane::Stage) => {
                in_lesson(progress).map(|step| self.actions.open_step(progress.lesson.clone(), step)).is_some()
            }
            (_, Pane::Stage | Pane::Diagram) if state.has_run() && state.activity().is_none() => {
                self.actions.playback.change(in_run)
            }
            _ => false,
        }
    }
}
