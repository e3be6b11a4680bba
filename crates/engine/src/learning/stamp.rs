//! The title and the version of a challenge, as a parameter after a link that is handed in: `&task=TITLE.VERSION`.
//!
//! A run does not hold its goal. With the stamp, marking can ask for a challenge by its title, and can tell a wrong answer
//! from one to an earlier version. A student can edit the stamp, so it never makes an answer count.

use super::Challenge;
use super::challenge::Limits;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_protocols::fingerprint;
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::scenario::link::Found;
use serde_json::json;

/// What stands in place of a link, or after it as in `#v2.…&impossible`, if a person claims that a challenge is impossible.
pub const CLAIM: &str = "impossible";

const PARAMETER: &str = "task=";

/// The number of hexadecimal digits of a version.
const DIGITS: usize = 8;

/// What a link says about its challenge.
#[derive(Clone, PartialEq, Eq)]
pub struct Stamp {
    /// It is empty in a claim, and if the link was damaged there.
    pub title: String,
    /// Changes with all that decides whether a run meets the challenge. A handout and its instances have that of their file.
    pub version: String,
}

impl Stamp {
    /// Returns the stamp of a challenge.
    pub fn of(challenge: &Challenge) -> Stamp {
        let instances = challenge.personal.as_ref().map(|personal| personal.instances);
        let run = |scenario: &Scenario| {
            let seed = if instances.is_some() { 0 } else { scenario.seed };
            Scenario { title: String::new(), watch: String::new(), seed, ..scenario.clone() }.to_value()
        };
        let Limits { interventions, crashes, late_us } = challenge.limits;
        let rules = json!([
            run(&challenge.scenario),
            challenge.goal.to_value(),
            challenge.allow,
            Assumption::names()
                .filter(|(own, _)| challenge.keep.contains(own))
                .map(|(_, name)| name)
                .collect::<Vec<_>>(),
            [interventions, crashes],
            [late_us, challenge.apart_us, instances],
            challenge.twin.as_ref().map(|twin| json!([twin.node.0, run(&twin.scenario)])),
        ]);
        let version = format!("{:0DIGITS$x}", fingerprint::of(&rules.to_string()) as u32);
        Stamp { title: challenge.title.clone(), version }
    }

    /// Reads the stamp of a link, unless it has none or was cut off.
    pub fn read(link: &Found) -> Option<Stamp> {
        let value = link.parameters.split('&').find_map(|parameter| parameter.strip_prefix(PARAMETER))?;
        let (title, version) = value.split_once('.').filter(|(_, version)| version.len() == DIGITS)?;
        let title = BASE64URL.decode(title).ok().and_then(|bytes| String::from_utf8(bytes).ok());
        Some(Stamp { title: title.unwrap_or_default(), version: version.to_owned() })
    }

    /// Returns the link to hand in for a solution.
    pub fn solution(&self, run: &str) -> String {
        format!("{run}&{PARAMETER}{}.{}", BASE64URL.encode(&self.title), self.version)
    }

    /// Returns the link to hand in for the claim that the challenge is impossible. It has no title: a line break in there
    /// would cut off the claim.
    pub fn claim(&self, run: &str) -> String {
        format!("{run}&{PARAMETER}.{}&{CLAIM}", self.version)
    }
}
