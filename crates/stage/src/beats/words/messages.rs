//! The words for a round of messages, and for the answers to it.

use super::{NAMED, Words};
use crate::beats::beat::{BeatMessage, Fate};
use crate::beats::claim::{Answer, BeatClaim, Reason, Tally};
use crate::beats::item::Note;
use crate::beats::phrases;
use crate::beats::template::{Blanks, nodes};
use crate::english::{joined, number, upper};
use crate::protocols::narration::Part;
use consensus_engine::protocol::{NodeId, NodeSet, Problem, Purpose};
use indexmap::IndexMap;

impl Words<'_> {
    pub(super) fn sent(&self, kind: u8, from: NodeSet, to: NodeSet, epoch: u64, joins: bool) -> (String, String) {
        let first = &self.messages[0].contents;
        let phrase = phrases::of(self.protocol, kind, first.purpose);
        let commands = |message: &BeatMessage| self.commands(&Vec::from_iter(message.commands()));
        let same = self.messages.iter().all(|message| message.contents.commands == first.commands);
        // Receivers that lag behind get earlier entries as well.
        let last = first.commands.last();
        let shares_last = self.messages.iter().all(|message| message.contents.commands.last() == last);
        let size = u64::from(self.world.scenario().nodes);
        let others = usize::from(self.world.scenario().nodes) - 1;
        let is_to_all = to.len() == others && others > 1 && phrase.part != Part::Report && !joins;
        let blanks = Blanks {
            from,
            faces: self.faces,
            to: if is_to_all { "all others".to_owned() } else { nodes(to) },
            epoch: self.epoch(epoch).unwrap_or_default(),
            number: epoch,
            turn: format!("n{0}, because {epoch} mod {size} = {0}", epoch % size),
            position: last.map_or(0, |(position, _)| *position),
            what: match last {
                _ if same => commands(&self.messages[0]),
                Some((_, command)) if shares_last => self.commands(&[*command]),
                _ => "entries".to_owned(),
            },
            kind: phrases::kind_name(self.protocol, kind),
            fields: &self.messages[0].fields,
            ..Blanks::default()
        };
        if joins {
            return self.joining(&blanks, phrase.reply);
        }
        if phrase.part != Part::Round {
            return (blanks.fill(phrase.name), blanks.fill(phrase.sentence));
        }
        let mut senders: IndexMap<(String, String), NodeSet> = IndexMap::new();
        for message in self.all {
            let what = if message.contents.commands.is_empty() { "no value".to_owned() } else { commands(message) };
            senders.entry((self.heard(message.from), what)).or_default().insert(message.from);
        }
        let clause = |((heard, what), from): ((String, String), NodeSet)| {
            format!("{} {heard}{}", nodes(from), Blanks { from, what, ..Blanks::default() }.fill(phrase.reply))
        };
        let clauses: Vec<String> = senders.into_iter().map(clause).collect();
        let is_listed = clauses.len() <= NAMED + 1 && !phrase.reply.is_empty();
        let told = if is_listed { format!(" {}.", upper(&clauses.join("; "))) } else { String::new() };
        (blanks.fill(phrase.name), format!("{} {}{told}", self.awaited(), blanks.fill(phrase.sentence)))
    }

    /// Sums up the votes of a round that goes to all nodes. `from` are the nodes whose votes the beat tells.
    pub(super) fn echoes(&self, from: NodeSet) -> String {
        let tally =
            |note: &Note| if let Note::Echoes { tally, leader } = note { Some((*tally, *leader)) } else { None };
        let Some((Tally { have, need }, leader)) = self.notes.iter().rev().find_map(tally) else {
            return String::new();
        };
        let first = &self.messages[0];
        let own = phrases::of(self.protocol, first.kind, first.contents.purpose).reply;
        let earlier: NodeSet = have.difference(from).difference(NodeSet::from_iter(leader));
        let with = [
            leader.map(|leader| Blanks { to: leader.to_string(), ..Blanks::default() }.fill(own)),
            (!earlier.is_empty()).then(|| Blanks::of(earlier).fill("the earlier vote{plural} of {from}")),
        ];
        let with: Vec<String> = with.into_iter().flatten().collect();
        let that = if with.is_empty() { "That".to_owned() } else { format!("With {}, that", joined(&with)) };
        let only = if have.len() < need { "only " } else { "" };
        let (liars, audiences) = (self.world.lying(), self.world.liars().audiences);
        let needs_face = have.len() >= need && have.difference(liars).len() < need;
        let is_mixed = audiences.iter().all(|audience| !audience.is_disjoint(have));
        let but = if needs_face && is_mixed {
            " But a copy’s vote reaches only the nodes that hear that copy."
        } else {
            ""
        };
        let travels = have.len() >= need && self.all.iter().any(|message| message.fate == Fate::InFlight);
        let once = if travels { " once the votes arrive" } else { "" };
        format!("{that} makes {only}{}{once}; a quorum is {}.{but}", number(have.len()), number(need))
    }

    /// Returns what some nodes answer, as in "n0 and n2 vote for n1".
    pub(super) fn answer(&self, claim: &BeatClaim, from: NodeSet, yes: bool) -> String {
        let BeatClaim::Answered { kind, asker, epoch, commands, .. } = claim else { return String::new() };
        let reply = self.messages.iter().find(|message| from.contains(message.from));
        let blanks = Blanks {
            from,
            past: yes && self.has_moved_on(),
            faces: self.faces,
            to: asker.to_string(),
            epoch: self.epoch(*epoch).unwrap_or_default(),
            what: if commands.is_empty() { "the entries".to_owned() } else { self.commands(commands) },
            reply: reply.map_or("", |message| phrases::kind_name(self.protocol, message.kind)),
            ..Blanks::default()
        };
        let words = match phrases::of(self.protocol, *kind, Purpose::Store).reply {
            _ if !yes && phrases::exist(self.protocol) => "refuse{s}",
            "" => "answer{s}",
            words => words,
        };
        format!("{} {}", blanks.fill("{from}"), blanks.fill(words))
    }

    pub(super) fn answers(
        &self,
        claim: &BeatClaim,
        asker: NodeId,
        answers: &[Answer],
        tally: Option<Tally>,
    ) -> (String, String) {
        // Nodes with the same reason share a clause.
        let mut alike: IndexMap<(bool, String, u8), (NodeSet, &Option<Reason>)> = IndexMap::new();
        for (answer, message) in answers.iter().zip(self.messages) {
            let key = (!answer.yes, self.reason(&answer.reason, NodeSet::default(), Some(asker)), message.kind);
            alike.entry(key).or_insert((NodeSet::default(), &answer.reason)).0.insert(answer.from);
        }
        let mut alike = Vec::from_iter(&alike);
        alike.sort_by_key(|((refuses, ..), _)| *refuses);
        let clause = |((refuses, ..), (from, reason)): (&(bool, String, u8), &(NodeSet, &Option<Reason>))| {
            let (answer, reason) = (self.answer(claim, *from, !refuses), self.reason(reason, *from, Some(asker)));
            let link = if *refuses { "because" } else { "and" };
            upper(&if reason.is_empty() { format!("{answer}.") } else { format!("{answer}, {link} {reason}.") })
        };
        let mut sentences: Vec<String> = alike.iter().copied().map(clause).collect();
        // The tally comes after the sentences about the consents that it counts.
        let consents = alike.iter().filter(|((refuses, ..), _)| !refuses).count();
        let index = if consents > 0 { consents } else { sentences.len() };
        let given_up = self.given_up(claim);
        let is_preempted =
            tally.is_some_and(|tally| tally.have.len() >= tally.need) && answers.iter().any(|own| !own.yes);
        if is_preempted && self.narration().preemption.is_some() && given_up.is_none() {
            sentences.push(format!("If a refusal comes first, {asker} gives up."));
        }
        let tally = tally.map(|tally| self.tally(asker, answers, tally));
        // A refusal does not name the entry that the tally counts.
        let tally = match (tally, claim) {
            (Some(tally), BeatClaim::Answered { commands, .. })
                if let (0, Problem::Replication, Some(last)) = (consents, self.protocol.problem, commands.last()) =>
            {
                Some(format!("{asker} is counting answers for {}. {tally}", self.commands(&[*last])))
            }
            (tally, _) => tally,
        };
        sentences.splice(index..index, [self.moved_on("answered")].into_iter().chain(tally).chain(given_up));
        sentences.extend([self.left_out(), self.losses()]);
        let of = |yes| NodeSet::from_iter(answers.iter().filter(|own| own.yes == yes).map(|answer| answer.from));
        let name = match (of(true), of(false)) {
            (yes, NodeSet(0)) if self.messages.iter().all(|message| message.kind == self.messages[0].kind) => {
                self.answer(claim, yes, true)
            }
            (NodeSet(0), no) if phrases::exist(self.protocol) => {
                Blanks { to: asker.to_string(), ..Blanks::of(no) }.fill("{from} say{s} no to {to}")
            }
            _ => format!("the answers to {asker}"),
        };
        (name, sentences.join(" "))
    }

    /// Counts the nodes that have agreed. It names those whose consent is not among the `answers`.
    fn tally(&self, asker: NodeId, answers: &[Answer], Tally { have, need }: Tally) -> String {
        let agreed: NodeSet = answers.iter().filter(|answer| answer.yes).map(|answer| answer.from).collect();
        let (earlier, lost) = (have.difference(agreed).difference(NodeSet::of(asker)), agreed.difference(have));
        let with = [
            have.contains(asker).then(|| format!("{asker} itself")),
            (!earlier.is_empty()).then(|| Blanks::of(earlier).fill("the earlier answer{plural} of {from}")),
        ];
        let with: Vec<String> = with.into_iter().flatten().collect();
        let with = (!with.is_empty()).then(|| format!("with {}", joined(&with)));
        let without = (!lost.is_empty()).then(|| Blanks::of(lost).fill("without the lost answer{plural} of {from}"));
        let counted: Vec<String> = with.into_iter().chain(without).collect();
        let only = if have.len() < need { "only " } else { "" };
        let travels = Note::support(self.notes).is_some_and(|support| !have.is_subset(support.from));
        let makes =
            format!("makes {only}{}{}", number(have.len()), if travels { " once the answers arrive" } else { "" });
        let sum = match have.len() {
            0 if lost.is_empty() => "No node has agreed so far".to_owned(),
            0 => format!("{asker} has received no support"),
            1 if have.contains(asker) => format!("So far, {asker} has only itself"),
            _ if counted.is_empty() => format!("That {makes}"),
            _ => format!("{}, that {makes}", upper(&counted.join(", but "))),
        };
        format!("{sum}; a quorum is {}.", number(need))
    }
}
