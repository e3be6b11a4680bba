//! Finds the phrase of a kind of message.

use crate::protocols::narration::{Narration, Part, Phrase, phrase};
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocol::Purpose;

const ROUTINE: Phrase = phrase(Part::Routine, "{kind}", "", "");
const ANSWER: Phrase = phrase(Part::Answer, "{kind}", "", "");

/// Returns the narration of a protocol.
pub fn narration(protocol: &AnyProtocol) -> &'static Narration {
    &crate::protocols::view(protocol).narration
}

/// Returns whether a protocol has phrases of its own.
pub fn exist(protocol: &AnyProtocol) -> bool {
    !narration(protocol).phrases.is_empty()
}

/// Returns the name of a kind of message.
pub fn kind_name(protocol: &AnyProtocol, kind: u8) -> &'static str {
    protocol.message_kinds().get(usize::from(kind)).map_or("message", |kind| kind.name)
}

/// Returns the phrase of a kind of message. For a protocol without phrases, it follows from the purpose of the message.
pub fn of(protocol: &AnyProtocol, kind: u8, purpose: Purpose) -> Phrase {
    if exist(protocol) {
        let Some(kind) = protocol.message_kinds().get(usize::from(kind)) else { return ROUTINE };
        let listed = narration(protocol).phrases.iter().find(|(name, _)| *name == kind.name);
        let answers = kind.reply && !kind.heartbeat;
        return listed.map_or(if answers { ANSWER } else { ROUTINE }, |(.., phrase)| *phrase);
    }
    let sends =
        |part| phrase(part, "{from} sends {kind}", "{from} sends {kind} to {to}{with what}.", "answer{s} with {reply}");
    match purpose {
        Purpose::Alive => ROUTINE,
        Purpose::Stored | Purpose::Support | Purpose::Refuse => ANSWER,
        Purpose::AskToLead => sends(Part::Election),
        Purpose::Store => sends(Part::Command),
        Purpose::Confirm | Purpose::CatchUp => sends(Part::Request),
    }
}

/// Returns the part that a kind of message plays.
#[doc(hidden)]
pub fn part(protocol: &AnyProtocol, kind: u8, purpose: Purpose) -> Part {
    of(protocol, kind, purpose).part
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::beats::template::Blanks;
    use consensus_engine::protocols::registry;

    #[test]
    fn each_narration_names_real_kinds_of_message_and_known_placeholders() {
        let operands = vec![String::new(); 10];
        for protocol in registry::ALL {
            let own = narration(protocol);
            let named = own.phrases.iter().map(|(kind, _)| kind).chain(&own.pre_vote).chain(own.synchronization);
            for name in named.chain(own.coin_rounds.as_ref().map(|rounds| &rounds.reports.1)) {
                assert!(protocol.message_kinds().iter().any(|kind| kind.name == *name), "{protocol:?}: {name}");
            }
            let phrases = own.phrases.iter().flat_map(|(_, phrase)| [phrase.name, phrase.sentence, phrase.reply]);
            let reasons = own.reasons.iter().flat_map(|told| told.used.name().into_iter().chain([told.words]));
            let commits = own.commit_rules.iter().flat_map(|rule| [rule.sentence, rule.further]);
            for text in phrases
                .chain(reasons)
                .chain(commits)
                .chain([own.commit, own.removal, own.timeout, own.decision].into_iter().flatten())
            {
                assert!(!Blanks { operands: &operands, ..Blanks::default() }.fill(text).contains('{'), "{text}");
            }
        }
    }
}
