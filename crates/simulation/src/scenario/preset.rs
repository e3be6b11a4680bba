//! Presets: one word for several settings of a protocol.

pub use crate::protocol::Preset;
use crate::protocol::{ProtocolInfo, SettingValue};
use crate::protocols::registry;

impl Preset {
    /// Returns the presets of the protocol with this id.
    pub fn of(protocol: &str) -> impl Iterator<Item = &'static Preset> {
        registry::find(protocol).into_iter().flat_map(|protocol| protocol.model().presets)
    }

    /// Returns the value that it gives to a setting of `protocol`, unless that is the default.
    pub fn value(&self, protocol: &ProtocolInfo, name: &str) -> Option<SettingValue> {
        let default = protocol.settings.iter().find(|setting| setting.name == name)?.default_value();
        self.settings.iter().find(|(own, value)| *own == name && *value != default).map(|(_, value)| *value)
    }
}
