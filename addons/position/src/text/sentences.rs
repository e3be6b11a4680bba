//! Splits running text such as `A sends x, then B delivers x.` into one part for each subject.
//!
//! ```text
//! sentence = subject { adverb } verb …
//! subject  = name { ( "," | "and" ) name }         names of the same family as the line's first name
//! ```

use super::context::Context;
use super::names::{self, Family, Name};
use super::rows::head;
use super::tokens::{OPENERS, SEPARATORS, Token, skip_while, top_level_offsets};
use super::words::Meaning;

/// The words that agree with the written order of the events, and so add nothing.
pub(crate) const ADVERBS: &str = "also next later finally afterwards subsequently eventually immediately";

/// The words that can join two sentences.
const CONJUNCTIONS: &str = "and then but so while whereas meanwhile concurrently";

/// The words that can appear before a verb, but name no node.
pub(crate) const NOT_NAMES: &str =
    "after before when while once upon until if since he she they we who which nobody someone both neither";

/// Removes the number and the connecting words before a sentence, as in `2. Then B sends y`.
pub(crate) fn without_introduction(line: &[Token]) -> &[Token] {
    let unnumbered = match line {
        [number, mark, rest @ ..] if number.is_number() && mark.is_symbol(".)") => rest,
        _ => line,
    };
    let rest = skip_while(unnumbered, |token| is_connector(token) || token.is_word("first now"));
    if subject(rest).is_some() { rest } else { line }
}

/// Splits a row before each further subject.
pub(super) fn split(mut line: &[Token], context: &mut Context) -> Vec<Vec<Token>> {
    let mut parts = Vec::new();
    while let Some(start) = next_subject(line, context) {
        let connectors = line[..start].iter().rev().take_while(|token| is_connector(token)).count();
        parts.push(line[..start - connectors].to_vec());
        line = &line[start..];
    }
    parts.push(line.to_vec());
    parts
}

fn is_connector(token: &Token) -> bool {
    token.is_symbol(",;.&→") || token.is_word(CONJUNCTIONS) || token.is_word(ADVERBS)
}

/// Returns the offset of the second subject of a line.
fn next_subject(line: &[Token], context: &mut Context) -> Option<usize> {
    let first = head(skip_while(line, |token| token.is_symbol(SEPARATORS)))?;
    // After `Alice:`, a capitalised word is more likely a label than a name.
    if first.family() == Family::Word && first.symbol.is_some() {
        return None;
    }
    let is_capitalised = |text: &str| text.starts_with(char::is_uppercase);
    let is_node = |text: &str| match Family::of(text) {
        Family::Word => first.family() == Family::Word && is_capitalised(text) && is_capitalised(&first.name.text),
        family => family == first.family(),
    };

    // The names before the first verb or number share one state, as in `A and B deliver x`.
    let body_start = line.len() - first.body.len();
    let state_start = (body_start..line.len()).find(|&offset| line[offset].is_number() || is_verb(&line[offset]))?;
    top_level_offsets(line).filter(|&offset| offset > state_start).find(|&offset| {
        let previous = &line[offset - 1];
        let follows_value = previous.is_number() || (previous.is_identifier() && previous.meaning == Meaning::None);
        let may_lack_connector = follows_value && !previous.is_word(NOT_NAMES) && first.symbol.is_none();
        if !line[offset].after_space || !(is_connector(previous) || may_lack_connector) {
            return false;
        }
        let Some(Subject { names, has_commas, verb }) = subject(&line[offset..]) else { return false };
        if !names.iter().all(|name| is_node(&name.text)) {
            return false;
        }
        if !is_connector(previous) {
            let message = "This name could begin another node’s row, so put each node on its own line.";
            let readings = ["A name before a verb begins a row.", "A name before a verb is a value."];
            return names.len() == 1 && context.choose(line[offset].location, message, readings);
        }
        let is_singular = verb.key.ends_with('s');
        if is_singular {
            return names.len() == 1;
        }
        // In `A sent x to B and C, D sent y`, only a comma can end the list of receivers.
        let follows_name = line[..offset]
            .iter()
            .rfind(|token| !is_connector(token))
            .is_some_and(|last| last.is_identifier() && is_node(&last.text));
        !follows_name || (!has_commas && !previous.is_word("and"))
    })
}

/// The beginning of a sentence.
struct Subject<'a> {
    names: Vec<Name>,
    has_commas: bool,
    verb: &'a Token,
}

/// Parses the names and the verb with which a sentence begins.
fn subject(tokens: &[Token]) -> Option<Subject<'_>> {
    let mut names = Vec::new();
    let mut rest = tokens;
    loop {
        if rest.first().is_none_or(|word| is_connector(word) || word.is_word("first")) {
            return None;
        }
        let (name, after) = names::take(rest)?;
        names.push(name);
        if let Some(verb) = leading_verb(after) {
            let has_commas = tokens[..tokens.len() - after.len()].iter().any(|token| token.is_symbol(","));
            return Some(Subject { names, has_commas, verb });
        }
        rest = skip_while(after, |token| token.is_symbol(",&") || token.is_word("and"));
        if rest.len() == after.len() {
            return None;
        }
    }
}

/// Returns the first verb after a subject. `x is sent` and `x arrives` have none, because x is a message.
fn leading_verb(tokens: &[Token]) -> Option<&Token> {
    let tokens = skip_while(tokens, |token| token.is_word(ADVERBS) || token.is_word("then first now"));
    let (first, after) = tokens.split_first()?;
    if first.is_word("has have") && after.first().is_some_and(|next| next.is_number() || next.is_symbol(OPENERS)) {
        return Some(first);
    }
    let (verb, object) = skip_while(tokens, |token| token.is_word("is are has have the")).split_first()?;
    let fits = match verb.meaning {
        Meaning::Send | Meaning::Receive | Meaning::Deliver => {
            let has_object = object.first().is_some_and(|next| !is_connector(next) || next.is_word("and"));
            has_object && !object[0].is_word("from") && !first.is_word("is are arrive arrives arrived")
        }
        _ => is_verb(verb),
    };
    fits.then_some(first)
}

fn is_verb(token: &Token) -> bool {
    use Meaning::{Accepted, Deliver, Down, Leader, Promised, Receive, Send};
    matches!(token.meaning, Send | Receive | Deliver | Promised | Accepted | Down | Leader)
}
