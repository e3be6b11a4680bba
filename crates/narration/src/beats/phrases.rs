//! Looks up the [`Phrase`] for a kind of message: the text templates that narrate it, and its role in the protocol.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{LeaderModel, Purpose};
use consensus_views::protocols::narration::{MessageRole, Narration, Phrase, phrase};

// Heartbeats are not narrated, and replies use the phrase of their request, so neither needs a sentence.
const ROUTINE: Phrase = phrase(MessageRole::Routine, "{kind}", "", "");
const ANSWER: Phrase = phrase(MessageRole::Answer, "{kind}", "", "");

const CALL: Phrase = phrase(MessageRole::Call, "{from} sends {kind}", "{from} sends {kind} to {to}.", "join{s} in");
const REPORT: Phrase = phrase(MessageRole::Report, "{from} send{s} {kind}", "{from} send{s} {kind} to {to}.", "");

/// Returns all of a protocol's text templates.
pub(crate) fn narration(protocol: &AnyProtocol) -> &'static Narration {
    &consensus_views::protocols::view(protocol).narration
}

/// Returns whether the protocol defines its own phrases. If not, it is narrated with generic ones.
pub(crate) fn are_defined(protocol: &AnyProtocol) -> bool {
    !narration(protocol).phrases.is_empty()
}

/// Returns the name of a kind of message.
pub(crate) fn kind_name(protocol: &AnyProtocol, kind: u8) -> &'static str {
    protocol.message_kinds().get(usize::from(kind)).map_or("message", |kind| kind.name)
}

/// Returns the phrase of a kind of message. For a protocol without phrases, it follows from the purpose of the message.
pub(super) fn of(protocol: &AnyProtocol, kind: u8, purpose: Purpose) -> Phrase {
    if are_defined(protocol) {
        let Some(kind) = protocol.message_kinds().get(usize::from(kind)) else { return ROUTINE };
        let listed = narration(protocol).phrases.iter().find(|(name, _)| *name == kind.name);
        let is_reply = kind.reply && !kind.heartbeat;
        return listed.map_or(if is_reply { ANSWER } else { ROUTINE }, |(.., phrase)| *phrase);
    }
    let generic_phrase =
        |part| phrase(part, "{from} sends {kind}", "{from} sends {kind} to {to}{with what}.", "answer{s} with {reply}");
    // If leadership rotates, any node calls for an election, and the nodes report to the next leader in line.
    let rotates = protocol.model().leadership == LeaderModel::Rotating;
    match purpose {
        Purpose::AskToLead if rotates => CALL,
        Purpose::Support if rotates => REPORT,
        Purpose::Alive => ROUTINE,
        Purpose::Stored | Purpose::Support | Purpose::Refuse => ANSWER,
        Purpose::AskToLead => generic_phrase(MessageRole::Election),
        Purpose::Store => generic_phrase(MessageRole::Command),
        Purpose::Confirm | Purpose::CatchUp => generic_phrase(MessageRole::Request),
    }
}

/// Returns the role of a kind of message, such as election request, reply or heartbeat.
pub fn part(protocol: &AnyProtocol, kind: u8, purpose: Purpose) -> MessageRole {
    of(protocol, kind, purpose).part
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::beats::template::Placeholders;
    use consensus_protocols::protocols::registry;

    #[test]
    fn each_narration_names_real_kinds_of_message_and_known_placeholders() {
        let operands = vec![String::new(); 10];
        for protocol in registry::ALL {
            let texts = narration(protocol);
            let named = texts.phrases.iter().map(|(kind, _)| kind).chain(&texts.pre_vote).chain(texts.synchronization);
            for name in named.chain(texts.coin_rounds.as_ref().map(|rounds| &rounds.reports.1)) {
                assert!(protocol.message_kinds().iter().any(|kind| kind.name == *name), "{protocol:?}: {name}");
            }
            let phrases = texts.phrases.iter().flat_map(|(_, phrase)| [phrase.name, phrase.sentence, phrase.reply]);
            let reasons = texts.reasons.iter().flat_map(|reason| reason.used.name().into_iter().chain([reason.words]));
            let commits = texts.commit_rules.iter().flat_map(|rule| [rule.sentence, rule.further]);
            for text in phrases
                .chain(reasons)
                .chain(commits)
                .chain([texts.commit, texts.removal, texts.timeout, texts.decision].into_iter().flatten())
            {
                assert!(
                    !Placeholders { operands: &operands, ..Placeholders::default() }.fill(text).contains('{'),
                    "{text}"
                );
            }
        }
    }
}
