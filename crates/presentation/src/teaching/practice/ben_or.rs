//! A question about Ben-Or: what a node does when the last awaited message of a phase arrives.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, choices};
use super::run::{self, NODES, Run};
use super::{Kind, search};
use crate::teaching::topics;
use consensus_engine::protocol::{NodeId, Protocol, Value};
use consensus_engine::protocols::ben_or::BenOr;
use consensus_engine::protocols::ben_or::message::BenOrMessage::{self, Proposal, Report};
use consensus_engine::simulation::Random;
use consensus_stage::english::{number, upper};
use serde_json::json;

pub const STEP: Kind = Kind {
    id: "ben-or-step",
    topic: topics::FLP.title,
    title: "Ben-Or: propose, decide or toss?",
    about: "The last message that you wait for arrives.",
    generate: |random| {
        let cases = [Case::Majority, Case::NoMajority, Case::Decides, Case::Adopts, Case::Adopts, Case::Tosses];
        search(random, &cases, play)
    },
};

const AFTER_REPORTS: &[&str] = &["It proposes 0", "It proposes 1", "It proposes “?”"];
const AFTER_PROPOSALS: &[&str] = &[
    "It decides 0",
    "It decides 1",
    "It takes 0 as its estimate, without deciding",
    "It takes 1 as its estimate, without deciding",
    "It tosses a coin",
];

#[derive(Clone, Copy, PartialEq)]
enum Case {
    Majority,
    NoMajority,
    Decides,
    Adopts,
    Tosses,
}

fn play(random: &mut Random, case: Case) -> Option<Posed> {
    let f = random.within(1, 2) as usize;
    let input = |node: u8| json!({"at_ms": 0, "do": "propose", "node": node, "value": random.below(2).to_string()});
    let script: Vec<_> = (0..NODES).map(input).collect();
    let fields = json!({"network": {"model": "asynchronous"}, "settings": {"f": f}, "script": script});
    let session = run::session(random, "ben-or", NODES, fields);
    let kind: &[&str] = if matches!(case, Case::Majority | Case::NoMajority) { &["Report"] } else { &["Proposal"] };
    Run::new(session, kind, |moment: &Moment<'_, BenOr>| step(moment, f, case)).play_script()
}

fn step(moment: &Moment<'_, BenOr>, f: usize, wanted: Case) -> Option<Question> {
    let (to, disk, (round, mut senders)) = (moment.to, moment.disk()?, moment.collects()?);
    let (reports, awaited) = (disk.proposal.is_none(), usize::from(NODES) - f);
    let vote = |message: &BenOrMessage| match *message {
        Report { round: own, value } if reports && own == round => Some(Some(value)),
        Proposal { round: own, value } if !reports && own == round => Some(value),
        _ => None,
    };
    if vote(moment.message).is_none() || senders.contains(moment.from) {
        return None;
    }
    senders.insert(moment.from);
    let mut votes = moment.received(vote);
    votes.retain(|(node, _)| senders.contains(*node));
    if senders.len() != awaited || votes.len() != awaited {
        return None;
    }
    let count = |value: u32| votes.iter().filter(|(_, vote)| *vote == Some(Value(value))).count();
    let value = u32::from(count(1) > count(0));
    let (most, enough) = (count(value), f + 1);
    let nodes = upper(&number(most));
    let (case, why) = match most {
        3.. if reports => {
            (Case::Majority, format!("{nodes} nodes report the value {value}, which is more than half of all five."))
        }
        _ if reports => {
            let why = "No value has three reports. It takes more than half of all five nodes, and not of those that \
                       were heard: only then can no two nodes propose different values in a round.";
            (Case::NoMajority, why.to_owned())
        }
        0 => {
            let why = "No proposal has a value, so no node can decide by the proposals of this round: it would need \
                       f + 1 of them, and one would be among these. The node is free to toss a coin.";
            (Case::Tosses, why.to_owned())
        }
        _ if most >= enough => {
            let why = format!(
                "{nodes} nodes propose the value {value}, and a decision takes f + 1 = {enough} such proposals. Every \
                 node that ends this round misses at most f proposals, so it sees this value and adopts it."
            );
            (Case::Decides, why)
        }
        _ => {
            let why = format!(
                "A decision takes f + 1 = {enough} proposals of the value {value}, and {to} has received only {}. \
                 Another node may have received enough and decided, so a single proposal obliges {to} to adopt the \
                 value {value}.",
                number(most)
            );
            (Case::Adopts, why)
        }
    };
    if case != wanted {
        return None;
    }
    let text = |vote: Option<Value>| vote.map_or("?".to_owned(), |value| value.0.to_string());
    let cells = votes.iter().map(|(node, vote)| Cell::new(node.index(), text(*vote)));
    let (name, offered) = if reports { ("reports", AFTER_REPORTS) } else { ("proposals", AFTER_PROPOSALS) };
    let row = Row::new(name, cells).fact("f", f).fact("own estimate", disk.estimate.0);
    let question = Question {
        ask: format!("What does {to} do now?"),
        given: format!(
            "You are {to} in round {round} of Ben-Or, with five nodes of which f = {f} may crash. You have waited for \
             {name} from n − f = {awaited} nodes, and the last of them arrives now. A node that proposes “?” \
             proposes no value."
        ),
        table: Table { counts: "from", columns: choices(NodeId::all(NODES.into())), rows: vec![row] },
        choices: choices(offered),
        why,
        handled: true,
        ..Question::default()
    };
    let broken = ["majority-of-received", "decide-on-one", "adopt-late"];
    Some(question.answered_by(BenOr::INFO.variants, &broken, |variant| {
        let reaction = moment.react(variant);
        let decided = reaction.delivered.first().map(|command| command.value.0 as usize);
        let sent = reaction.sent.iter().find_map(|message| match *message {
            Proposal { value, .. } => Some(value.map_or(2, |value| value.0 as usize)),
            Report { .. } if reaction.by_chance => Some(4),
            Report { value, .. } => Some(2 + value.0 as usize),
            BenOrMessage::Decided { .. } => None,
        });
        decided.or(sent).into_iter().collect()
    }))
}
