//! A *stamp* records the title and the version of a challenge in the link that a student submits, as the parameter
//! `&task=TITLE.VERSION`.
//!
//! The link itself encodes only the student's run, not its goal. The stamp lets the grader name the challenge that it
//! needs, and distinguish a wrong answer from an answer to an earlier version. A student can edit the stamp, so it is
//! never a reason to accept an answer.

use super::Challenge;
use super::challenge::Limits;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_protocols::fingerprint;
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::scenario::link::Found;
use serde_json::json;

/// The word with which a student claims that a challenge is impossible. It is submitted alone, or after a link as in
/// `#v2.…&impossible`.
pub const CLAIM: &str = "impossible";

const PARAMETER: &str = "task=";

/// The number of hexadecimal digits of a version.
const VERSION_DIGITS: usize = 8;

/// Identifies the challenge for which a link was made.
#[derive(Clone, PartialEq, Eq)]
pub struct Stamp {
    /// The title of the challenge. Empty in a claim, or if that part of the link is damaged.
    pub title: String,
    /// A hash of everything that affects grading. The lecturer's file, the students' copy and all per-student instances
    /// have the same version.
    pub version: String,
}

impl Stamp {
    /// Returns the stamp of a challenge.
    pub fn of(challenge: &Challenge) -> Stamp {
        let instances = challenge.personal.as_ref().map(|personal| personal.instances);
        // Descriptive text, per-student seeds and hiding the variant must not affect the version.
        let normalized = |scenario: &Scenario| {
            let seed = if instances.is_some() { 0 } else { scenario.seed };
            let variant = scenario.variant_id();
            Scenario { title: String::new(), watch: String::new(), seed, variant, ..scenario.clone() }.to_value()
        };
        let Limits { interventions, crashes, late_us } = challenge.limits;
        let kept_assumptions: Vec<_> = Assumption::names()
            .filter(|(assumption, _)| challenge.keep.contains(assumption))
            .map(|(_, name)| name)
            .collect();
        let rules = json!([
            normalized(&challenge.scenario),
            challenge.goal.to_value(),
            challenge.allow,
            kept_assumptions,
            [interventions, crashes],
            [late_us, challenge.apart_us, instances],
            challenge.twin.as_ref().map(|twin| json!([twin.node.0, normalized(&twin.scenario)])),
        ]);
        let version = format!("{:0VERSION_DIGITS$x}", fingerprint::of(&rules.to_string()) as u32);
        Stamp { title: challenge.title.clone(), version }
    }

    /// Reads the stamp of a link, unless it has none or was cut off.
    pub fn read(link: &Found) -> Option<Stamp> {
        let value = link.parameters.split('&').find_map(|parameter| parameter.strip_prefix(PARAMETER))?;
        let (title, version) = value.split_once('.').filter(|(_, version)| version.len() == VERSION_DIGITS)?;
        let title = BASE64URL.decode(title).ok().and_then(|bytes| String::from_utf8(bytes).ok());
        Some(Stamp { title: title.unwrap_or_default(), version: version.to_owned() })
    }

    /// Returns the link to hand in for a solution.
    pub fn solution(&self, link: &str) -> String {
        format!("{link}&{PARAMETER}{}.{}", BASE64URL.encode(&self.title), self.version)
    }

    /// Returns the link to submit for the claim that the challenge is impossible. The title is omitted, because a line
    /// break inside it would separate the claim from the link.
    pub fn claim(&self, link: &str) -> String {
        format!("{link}&{PARAMETER}.{}&{CLAIM}", self.version)
    }
}
