//! Hides which broken variant a scenario runs, for homework that asks which rule is missing.
//!
//! [`Scenario::variant`] then holds an *alias*, such as `hidden-3fa2c019`, so that files, links and reports show only
//! the alias. It is a hash of the variant's id, and therefore the same in every release. It is not a secret.

use super::Scenario;
use consensus_protocols::fingerprint;
use consensus_protocols::protocols::registry;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const PREFIX: &str = "hidden-";

/// The alias of each built-in variant, by the variant's id.
static ALIASES: LazyLock<BTreeMap<&str, String>> = LazyLock::new(|| {
    let variants = registry::ALL.iter().flat_map(|protocol| protocol.variants);
    variants.map(|variant| (variant.id, format!("{PREFIX}{:08x}", fingerprint::of(&variant.id) as u32))).collect()
});

/// Returns the alias of a variant, or `None` if it is not a built-in broken variant.
pub(super) fn alias(id: &str) -> Option<&'static str> {
    ALIASES.get(id).map(String::as_str)
}

/// Returns whether `name` has the form of an alias.
pub(super) fn is_alias(name: &str) -> bool {
    name.starts_with(PREFIX)
}

impl Scenario {
    /// Replaces the id of a broken variant with its alias. The run stays the same.
    pub fn hide_variant(&mut self) {
        self.variant = alias(self.variant).unwrap_or(self.variant);
    }

    /// Returns whether the scenario runs a broken variant that must not be named.
    pub fn hides_variant(&self) -> bool {
        is_alias(self.variant)
    }

    /// Returns the id of the variant that runs, even if it is hidden. Show [`Scenario::variant`] to users instead.
    pub fn variant_id(&self) -> &'static str {
        if !self.hides_variant() {
            return self.variant;
        }
        let mut ids = self.protocol.variants.iter().map(|variant| variant.id);
        ids.find(|id| alias(id) == Some(self.variant)).unwrap_or(self.variant)
    }
}
