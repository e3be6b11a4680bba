//! Writes the text of the beats (narrated steps of a run) about requests and their replies, including the count towards
//! a quorum.

use super::{MAX_NAMED, Narrator};
use crate::beats::beat::Fate;
use crate::beats::claim::{Answer, BeatClaim, Reason, Tally};
use crate::beats::item::Note;
use crate::beats::phrases;
use crate::beats::template::{Placeholders, nodes};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, Purpose};
use consensus_views::english::{joined, number, upper};
use consensus_views::protocols::narration::{MessageRole, Phrase};
use indexmap::IndexMap;

/// How a node replies to a request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    Granted,
    Rejected,
}

impl Narrator<'_> {
    /// Returns the title and the text for a request, by filling in the protocol's templates for its `kind`. `joins` is
    /// set if the senders join an election that another node has called.
    pub(super) fn sent(&self, kind: u8, from: NodeSet, to: NodeSet, epoch: u64, joins: bool) -> (String, String) {
        let first = &self.messages[0].contents;
        let phrase = phrases::of(self.protocol, kind, first.purpose);
        let last = first.commands.last();
        let node_count = u64::from(self.world.scenario().nodes);
        let others = usize::from(self.world.scenario().nodes) - 1;
        let is_to_all = to.len() == others && others > 1 && phrase.part != MessageRole::Report && !joins;
        let placeholders = Placeholders {
            from,
            twins: self.twins,
            to: if is_to_all { "all others".to_owned() } else { nodes(to) },
            epoch: self.epoch(epoch).unwrap_or_default(),
            number: epoch,
            turn: format!("n{0}, because {epoch} mod {node_count} = {0}", epoch % node_count),
            position: last.map_or(0, |(position, _)| *position),
            what: self.sent_commands(),
            kind: phrases::kind_name(self.protocol, kind),
            fields: &self.messages[0].fields,
            ..Placeholders::default()
        };
        if joins {
            return self.joined_election(&placeholders, phrase.reply);
        }
        if phrase.part != MessageRole::Round {
            return (placeholders.fill(phrase.name), placeholders.fill(phrase.sentence));
        }
        (placeholders.fill(phrase.name), self.round_sentence(phrase, &placeholders))
    }

    /// Names the commands that the beat's messages have in common.
    fn sent_commands(&self) -> String {
        let first = &self.messages[0];
        if self.messages.iter().all(|message| message.contents.commands == first.contents.commands) {
            return self.commands(&Vec::from_iter(first.commands()));
        }

        // Receivers that lag behind get earlier entries as well, so the messages may share only the last command.
        let last = first.contents.commands.last();
        let share_last = self.messages.iter().all(|message| message.contents.commands.last() == last);
        match last {
            Some((_, command)) if share_last => self.commands(&[*command]),
            _ => "entries".to_owned(),
        }
    }

    /// Describes a round in which every node sends to all. Nodes that received and sent the same values share a clause.
    fn round_sentence(&self, phrase: Phrase, placeholders: &Placeholders<'_>) -> String {
        let mut senders: IndexMap<(String, String), NodeSet> = IndexMap::new();
        for message in self.all_messages {
            let commands = Vec::from_iter(message.commands());
            let what = if commands.is_empty() { "no value".to_owned() } else { self.commands(&commands) };
            senders.entry((self.received_reports(message.from), what)).or_default().insert(message.from);
        }
        let clause = |((heard, what), from): ((String, String), NodeSet)| {
            format!(
                "{} {heard}{}",
                nodes(from),
                Placeholders { from, what, ..Placeholders::default() }.fill(phrase.reply)
            )
        };
        let clauses: Vec<String> = senders.into_iter().map(clause).collect();
        let is_listed = clauses.len() <= MAX_NAMED + 1 && !phrase.reply.is_empty();
        let details = if is_listed { format!(" {}.", upper(&clauses.join("; "))) } else { String::new() };
        format!("{} {}{details}", self.awaited_reports(), placeholders.fill(phrase.sentence))
    }

    /// Counts all-to-all votes, as in PBFT, towards a quorum. `from` holds the nodes that vote in this beat.
    pub(super) fn echoes(&self, from: NodeSet) -> String {
        let tally =
            |note: &Note| if let Note::Echoes { tally, leader } = note { Some((*tally, *leader)) } else { None };
        let Some((Tally { have, need }, leader)) = self.notes.iter().rev().find_map(tally) else {
            return String::new();
        };
        let first = &self.messages[0];
        let leader_vote = phrases::of(self.protocol, first.kind, first.contents.purpose).reply;
        let earlier: NodeSet = have.difference(from).difference(NodeSet::from_iter(leader));

        let mut also_counted = Vec::new();
        if let Some(leader) = leader {
            also_counted.push(Placeholders { to: leader.to_string(), ..Placeholders::default() }.fill(leader_vote));
        }
        if !earlier.is_empty() {
            also_counted.push(Placeholders::of(earlier).fill("the earlier vote{plural} of {from}"));
        }
        let subject =
            if also_counted.is_empty() { "That".to_owned() } else { format!("With {}, that", joined(&also_counted)) };

        let only = if have.len() < need { "only " } else { "" };
        let caveat = self.byzantine_caveat(have, need);
        let is_in_flight = have.len() >= need && self.all_messages.iter().any(|message| message.fate == Fate::InFlight);
        let condition = if is_in_flight { " once the votes arrive" } else { "" };
        format!("{subject} makes {only}{}{condition}; a quorum is {}.{caveat}", number(have.len()), number(need))
    }

    /// Returns a warning if the voters in `have` form a quorum only with a Byzantine vote that some do not receive.
    fn byzantine_caveat(&self, have: NodeSet, need: usize) -> &'static str {
        // A Byzantine node runs as two copies, each of which is heard only by its own audience.
        let byzantine = self.world.byzantine_nodes();
        let audiences = self.world.byzantine_config().audiences;
        let needs_byzantine_vote = have.len() >= need && have.difference(byzantine).len() < need;
        let spans_both_audiences = audiences.iter().all(|audience| !audience.is_disjoint(have));
        if needs_byzantine_vote && spans_both_audiences {
            " But a copy’s vote reaches only the nodes that hear that copy."
        } else {
            ""
        }
    }

    /// Returns what some nodes answer, as in "n0 and n2 vote for n1".
    pub(super) fn answer(&self, claim: &BeatClaim, from: NodeSet, verdict: Verdict) -> String {
        let BeatClaim::Answered { kind, asker, epoch, commands, .. } = claim else { return String::new() };
        let reply = self.messages.iter().find(|message| from.contains(message.from));
        let placeholders = Placeholders {
            from,
            past: verdict == Verdict::Granted && self.has_moved_on(),
            twins: self.twins,
            to: asker.to_string(),
            epoch: self.epoch(*epoch).unwrap_or_default(),
            what: if commands.is_empty() { "the entries".to_owned() } else { self.commands(commands) },
            reply: reply.map_or("", |message| phrases::kind_name(self.protocol, message.kind)),
            ..Placeholders::default()
        };
        // A built-in protocol's template depends only on the kind. For other protocols, any request's purpose selects
        // the generic one.
        let template = match phrases::of(self.protocol, *kind, Purpose::Store).reply {
            _ if verdict == Verdict::Rejected && phrases::are_defined(self.protocol) => "refuse{s}",
            "" => "answer{s}",
            template => template,
        };
        format!("{} {}", placeholders.fill("{from}"), placeholders.fill(template))
    }

    /// Returns the title and the text for the replies to a request from `asker`.
    pub(super) fn answers(
        &self,
        claim: &BeatClaim,
        asker: NodeId,
        answers: &[Answer],
        tally: Option<Tally>,
    ) -> (String, String) {
        let mut sentences = self.reply_sentences(claim, asker, answers, Verdict::Granted);
        let rejections = self.reply_sentences(claim, asker, answers, Verdict::Rejected);
        let has_grants = !sentences.is_empty();
        let has_rejections = !rejections.is_empty();

        let mut outcome = vec![self.moved_on("answered")];
        if let Some(tally) = tally {
            // A rejection does not name the entry that is being counted.
            if !has_grants
                && self.protocol.problem == Problem::Replication
                && let BeatClaim::Answered { commands, .. } = claim
                && let Some(last) = commands.last()
            {
                outcome.push(format!("{asker} is counting answers for {}.", self.commands(&[*last])));
            }
            outcome.push(self.tally(asker, answers, tally));
        }
        let given_up = self.given_up(claim);
        let is_waiting = given_up.is_none();
        outcome.extend(given_up);

        // The count directly follows the positive replies, if there are any.
        if has_grants {
            sentences.extend(outcome);
            sentences.extend(rejections);
        } else {
            sentences.extend(rejections);
            sentences.extend(outcome);
        }
        let has_quorum = tally.is_some_and(|tally| tally.have.len() >= tally.need);
        if has_quorum && has_rejections && is_waiting && self.narration().preemption.is_some() {
            sentences.push(format!("If a refusal comes first, {asker} gives up."));
        }
        sentences.extend([self.omitted_messages(), self.loss_remark()]);
        (self.replies_title(claim, asker, answers), sentences.join(" "))
    }

    /// Describes the replies with this verdict. Nodes with the same reason and kind of message share a sentence.
    fn reply_sentences(&self, claim: &BeatClaim, asker: NodeId, answers: &[Answer], verdict: Verdict) -> Vec<String> {
        let granted = verdict == Verdict::Granted;
        let mut groups: IndexMap<(String, u8), (NodeSet, &Option<Reason>)> = IndexMap::new();
        for (answer, message) in answers.iter().zip(self.messages).filter(|(answer, _)| answer.yes == granted) {
            let key = (self.reason(&answer.reason, NodeSet::default(), Some(asker)), message.kind);
            let (senders, _) = groups.entry(key).or_insert((NodeSet::default(), &answer.reason));
            senders.insert(answer.from);
        }
        let conjunction = if granted { "and" } else { "because" };
        let mut sentences = Vec::new();
        for (senders, reason) in groups.into_values() {
            let answer = self.answer(claim, senders, verdict);
            let reason = self.reason(reason, senders, Some(asker));
            let sentence =
                if reason.is_empty() { format!("{answer}.") } else { format!("{answer}, {conjunction} {reason}.") };
            sentences.push(upper(&sentence));
        }
        sentences
    }

    fn replies_title(&self, claim: &BeatClaim, asker: NodeId, answers: &[Answer]) -> String {
        let granting: NodeSet = answers.iter().filter(|answer| answer.yes).map(|answer| answer.from).collect();
        let rejecting: NodeSet = answers.iter().filter(|answer| !answer.yes).map(|answer| answer.from).collect();
        if rejecting.is_empty() && self.messages.iter().all(|message| message.kind == self.messages[0].kind) {
            self.answer(claim, granting, Verdict::Granted)
        } else if granting.is_empty() && phrases::are_defined(self.protocol) {
            Placeholders { to: asker.to_string(), ..Placeholders::of(rejecting) }.fill("{from} say{s} no to {to}")
        } else {
            format!("the answers to {asker}")
        }
    }

    /// Compares the number of positive replies with the quorum size. Names the counted nodes that are not in `answers`.
    ///
    /// For example: "With n0 itself, that makes three once the answers arrive; a quorum is three."
    fn tally(&self, asker: NodeId, answers: &[Answer], Tally { have, need }: Tally) -> String {
        let agreed: NodeSet = answers.iter().filter(|answer| answer.yes).map(|answer| answer.from).collect();
        let earlier = have.difference(agreed).difference(NodeSet::of(asker));
        let lost = agreed.difference(have);

        let mut also_counted = Vec::new();
        if have.contains(asker) {
            also_counted.push(format!("{asker} itself"));
        }
        if !earlier.is_empty() {
            also_counted.push(Placeholders::of(earlier).fill("the earlier answer{plural} of {from}"));
        }
        let mut qualifiers = Vec::new();
        if !also_counted.is_empty() {
            qualifiers.push(format!("with {}", joined(&also_counted)));
        }
        if !lost.is_empty() {
            qualifiers.push(Placeholders::of(lost).fill("without the lost answer{plural} of {from}"));
        }

        let only = if have.len() < need { "only " } else { "" };
        let is_in_flight = Note::support(self.notes).is_some_and(|support| !have.is_subset(support.from));
        let makes =
            format!("makes {only}{}{}", number(have.len()), if is_in_flight { " once the answers arrive" } else { "" });
        let sum = match have.len() {
            0 if lost.is_empty() => "No node has agreed so far".to_owned(),
            0 => format!("{asker} has received no support"),
            1 if have.contains(asker) => format!("So far, {asker} has only itself"),
            _ if qualifiers.is_empty() => format!("That {makes}"),
            _ => format!("{}, that {makes}", upper(&qualifiers.join(", but "))),
        };
        format!("{sum}; a quorum is {}.", number(need))
    }
}
