//! The store of the visitor's preferences.

use super::address;
use super::context::{AppContext, store};
use super::storage::{self, use_storage};
use yew::{hook, use_effect_with};

#[derive(Clone, PartialEq)]
pub(crate) struct Preferences {
    pub theme: Theme,
    /// Whether keyboard shortcuts are enabled.
    pub shortcuts_enabled: bool,
}

store!(Preferences, Preferences::stored());

/// The colour scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Theme {
    /// The scheme of the operating system.
    System,
    Light,
    Dark,
}

impl Theme {
    /// Returns the name that the style sheet and the storage use, or `None` for the system's scheme.
    pub(crate) fn name(self) -> Option<&'static str> {
        match self {
            Theme::System => None,
            Theme::Light => Some("light"),
            Theme::Dark => Some("dark"),
        }
    }
}

const THEME_KEY: &str = "theme";
const SHORTCUTS_KEY: &str = "shortcuts";

impl Preferences {
    fn stored() -> Preferences {
        let name = storage::read(THEME_KEY);
        let theme = [Theme::Light, Theme::Dark].into_iter().find(|theme| theme.name() == name.as_deref());
        Preferences {
            theme: theme.unwrap_or(Theme::System),
            shortcuts_enabled: storage::read(SHORTCUTS_KEY).as_deref() != Some("off"),
        }
    }
}

/// Applies a change that the visitor has made, and stores it unless the page is embedded.
pub(crate) fn change(cx: &AppContext, edit: impl Fn(&mut Preferences)) {
    cx.update(&edit);
    if address::embedded() {
        return;
    }
    let mut preferences = Preferences::stored();
    edit(&mut preferences);
    storage::write(THEME_KEY, preferences.theme.name().unwrap_or_default());
    storage::write(SHORTCUTS_KEY, if preferences.shortcuts_enabled { "on" } else { "off" });
}

/// Adopts the preferences that another tab stores. An iframe does not, because its host page sets its colour scheme.
#[hook]
pub fn use_stored_preferences(cx: &AppContext) {
    let cx = cx.clone();
    let storage_revision = use_storage();
    use_effect_with(storage_revision, move |_| {
        let stored = Preferences::stored();
        if !address::embedded() && *cx.get::<Preferences>() != stored {
            cx.update(|preferences| *preferences = stored);
        }
    });
}
