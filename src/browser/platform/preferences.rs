//! The store of the visitor's preferences.

use super::context::store;
use super::storage;

#[derive(Clone)]
pub struct Preferences {
    pub theme: Theme,
    /// Whether keyboard shortcuts are enabled.
    pub shortcuts_enabled: bool,
}

store!(Preferences, Preferences { theme: stored_theme(), shortcuts_enabled: true });

/// The colour scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// The scheme of the operating system.
    System,
    Light,
    Dark,
}

pub const THEME_KEY: &str = "theme";

pub(super) fn stored_theme() -> Theme {
    match storage::read(THEME_KEY).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::System,
    }
}
