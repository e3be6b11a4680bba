//! Parses the rows of a user's text as a broadcast diagram, such as `P1: send a, deliver a`.
//!
//! ```text
//! events = { verb { verb } message { message } [ "to" names | "from" name ] | message verb | "crash" }
//! verb   = "send" | "receive" | "deliver"
//! ```

use super::cluster::Cluster;
use super::context::Context;
use super::mistake::{Location, Result};
use super::names::{self, Family, Name};
use super::rows::Row;
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, check_case, check_length, skip_while};
use super::words::Meaning;
use crate::position::{Diagram, Event, MAX_EVENTS, MAX_MESSAGES, Process};

/// The messages seen so far, for the checks that need all rows.
#[derive(Default)]
struct Parser {
    messages: Vec<String>,
    /// Each message with the sender that a `from` clause claims for it.
    senders: Vec<(String, Name)>,
    /// The names that directly follow a verb somewhere, and so are certainly messages.
    certain: Vec<String>,
    /// The later items of lists such as `receive a, b`, each with whether the item before it is an ordinary word.
    listed: Vec<(Token, bool)>,
}

/// Parses all rows, and records its assumptions in `context`.
pub fn read(cluster: &Cluster, context: &mut Context) -> Result<Diagram> {
    let mut nodes = Vec::new();
    let mut parser = Parser::default();
    for (row, down) in cluster.rows.iter().zip(cluster.crashed()?) {
        let mut events = parser.events(row, cluster, down)?;
        if down.is_some() && !events.contains(&Event::Crash) {
            push_event(&mut events, Event::Crash, row.location)?;
        }
        nodes.push(Process { name: row.name.clone(), events });
    }
    // Check the list items: a word such as "lost" in `receive a, lost` is not a message.
    let sent =
        Vec::from_iter(nodes.iter().flat_map(|node| &node.events).filter(|event| matches!(event, Event::Send(_))));
    let is_name = |text: &String| nodes.iter().any(|node| node.name == *text);
    for (token, follows_word) in parser.listed.iter().filter(|(token, _)| !parser.certain.contains(&token.text)) {
        let is_sent = sent.is_empty() || sent.contains(&&Event::Send(token.text.clone()));
        if is_name(&token.text) && !parser.certain.iter().all(is_name) {
            return token
                .location
                .fail("A broadcast goes to every process, so leave out its sender and its receivers.");
        } else if is_ordinary_word(&token.key) && !(*follows_word && is_sent) {
            return token.unexpected(EXPECTED_EVENT);
        }
        let assumption = format!("“{}” is read as a message.", token.text);
        let is_repeated = parser.listed.iter().filter(|(other, _)| other.text == token.text).count() > 1;
        if is_ordinary_word(&token.key) && !is_repeated {
            context.confirm(token.location, "This word could be a message or a remark.", assumption);
        } else if is_ordinary_word(&token.key) || !is_sent {
            context.assume(assumption);
        }
    }
    for (message, name) in parser.senders {
        if !nodes[cluster.find(&name)?].events.contains(&Event::Send(message.clone())) {
            return name.location.fail(format!("The row of {} has no “send {message}”.", name.text));
        }
    }
    Ok(Diagram { nodes })
}

fn push_event(events: &mut Vec<Event>, event: Event, location: Location) -> Result<()> {
    events.push(event);
    if events.len() > MAX_EVENTS {
        location.fail(format!("A process can have up to {MAX_EVENTS} events."))
    } else {
        Ok(())
    }
}

/// The constructor of an event from its message's name.
pub type Verb = fn(String) -> Event;

/// Returns the event that the first token names. A single letter needs brackets, as in `d(a)`.
pub fn verb(tokens: &[Token]) -> Option<Verb> {
    let has_arguments = matches!(tokens, [_, open, ..] if open.is_symbol("(") && !open.after_space);
    let is_short = |letters| has_arguments && tokens[0].is_word(letters);
    // An informal verb needs a space after it, because `get(x)` is a command in a Raft log.
    let is_informal =
        |word| matches!(tokens, [verb, next, ..] if verb.is_word(word) && next.after_space && next.is_identifier());
    match tokens.first()?.meaning {
        meaning if meaning == Meaning::Send || is_short("s b") || is_informal("post") => Some(Event::Send),
        meaning if meaning == Meaning::Receive || is_short("r") || is_informal("get") => Some(Event::Receive),
        meaning if meaning == Meaning::Deliver || is_short("d") => Some(Event::Deliver),
        _ => None,
    }
}

/// Returns the tokens after a list of receivers, or `None` unless the list has all other processes.
fn after_receivers<'a>(mut tokens: &'a [Token], sender: &Row, cluster: &Cluster) -> Option<&'a [Token]> {
    if tokens.first()?.is_word("all everyone everybody") {
        return Some(skip_while(&tokens[1..], |token| {
            token.meaning == Meaning::Nodes || token.is_word("other others")
        }));
    }
    let mut missing: Vec<&Row> = cluster.rows.iter().filter(|row| row.name != sender.name).collect();
    while let Some((name, rest)) =
        names::take(skip_while(tokens, |token| token.is_symbol(",&") || token.is_word("and")))
        && let Ok(index) = cluster.find(&name)
    {
        missing.retain(|row| row.name != cluster.rows[index].name);
        tokens = rest;
    }
    missing.is_empty().then_some(tokens)
}

/// Returns a row in which each clause such as `a arrives` or `b is sent` has its verb first.
fn verbs_first(body: &[Token]) -> Vec<Token> {
    let is_end = |token: &Token| token.is_symbol(SEPARATORS) || token.is_symbol("→.") || token.is_word("then");
    // Do not reorder after a clause without a verb: in `a, b arrive`, the verb could apply to the whole list.
    let mut reordered = Vec::new();
    let mut is_listing = false;
    for clause in body.split_inclusive(is_end) {
        let start = reordered.len();
        reordered.extend_from_slice(clause);
        if let [message, rest @ ..] = clause
            && let [word, after @ ..] = skip_while(rest, |token| token.is_word("is was"))
            && message.is_identifier()
            && !is_listing
            && verb(std::slice::from_ref(word)).is_some()
            && after.first().is_none_or(|next| is_end(next) || next.is_word("from"))
        {
            reordered[start..start + clause.len() - after.len()].rotate_right(1);
        }
        is_listing = reordered[start].is_identifier() && verb(&reordered[start..]).is_none();
    }
    reordered
}

/// Returns whether a text is a word such as `red`, unlike `a`, `m1` or `m'`.
fn is_ordinary_word(text: &str) -> bool {
    Family::of(text.trim_end_matches('\'')) == Family::Word
}

/// Returns whether a token that is neither a verb nor a message can be skipped.
fn is_ignorable(token: &Token) -> bool {
    let is_punctuation = [SEPARATORS, OPENERS, CLOSERS, ":.→+&"].iter().any(|symbols| token.is_symbol(symbols));
    is_punctuation || token.meaning == Meaning::Filler || token.is_identifier()
}

const EXPECTED_EVENT: &str = "an event, such as “send a”, “receive a” or “deliver a”";

impl Parser {
    /// Parses the events of a row. `down` locates a statement that the process has crashed. If the row spans several
    /// lines and the statement is between them, the crash is inserted there.
    fn events(&mut self, row: &Row, cluster: &Cluster, down: Option<Location>) -> Result<Vec<Event>> {
        let body = verbs_first(&row.body);
        let mut events = Vec::new();
        let mut rest = &body[..];
        // Several verbs can share a message, as in "receives and delivers a".
        let mut verbs: Vec<Verb> = Vec::new();
        // The last verb, until a message follows it.
        let mut pending_verb: Option<&Token> = None;
        let mut last_message: Option<String> = None;
        while let [first, after @ ..] = rest {
            if down.is_some_and(|down| (row.location.line + 1..first.location.line).contains(&down.line))
                && !events.contains(&Event::Crash)
            {
                push_event(&mut events, Event::Crash, first.location)?;
            }
            let before = body[..body.len() - rest.len()].last();
            let is_negated = first.is_word("not never no") && verb(after).is_some();
            let verb = verb(rest);
            rest = after;
            if let Some(verb) = verb {
                if before.is_some_and(|token| token.is_symbol("(")) && !body[0].is_symbol("(") {
                    return first
                        .location
                        .fail("This could be an event or a remark, so type an event without the parentheses.");
                }
                if first.is_word("arrive arrives arrived") && before.is_some_and(Token::is_identifier) {
                    return first.location.fail("Put a comma before and after an event such as “a arrives”.");
                }
                if pending_verb.replace(first).is_none() {
                    verbs.clear();
                }
                verbs.push(verb);
            } else if first.meaning == Meaning::Down && pending_verb.is_none() {
                verbs.clear();
                push_event(&mut events, Event::Crash, first.location)?;
            } else if first.is_word("to") {
                let Some(after) = after_receivers(after, row, cluster) else {
                    return first.location.fail("A broadcast goes to every process, so leave out its receivers.");
                };
                rest = after;
            } else if first.is_word("from")
                && let Some(message) = &last_message
                && let Some((name, after)) = names::take(after)
            {
                self.senders.push((message.clone(), name));
                rest = after;
            } else if is_negated || first.is_word("not doesn't didn't does did without") {
                return first.location.fail("A row lists only what happens, so leave out what does not.");
            } else if first.is_word("after once when while until")
                || (first.is_word("first") && pending_verb.is_none() && !events.is_empty())
            {
                return first
                    .location
                    .fail(format!("Type the events in the order in which they happen, without “{}”.", first.text));
            } else if first.is_word("before but later finally") || (first.is_word("first") && pending_verb.is_none()) {
                // These words agree with the written order of the events, so skip them.
            } else if first.is_placeholder() {
                // `delivers nothing` needs no message.
                if first.meaning == Meaning::Nothing {
                    pending_verb = None;
                }
            } else if (first.is_identifier() || first.is_number()) && !first.is_word("message messages") {
                if verbs.is_empty() {
                    return first.unexpected(EXPECTED_EVENT);
                } else if let (None, Some(last_message)) = (pending_verb, &last_message) {
                    if first.is_number() && !last_message.starts_with(char::is_numeric) {
                        return first.location.fail("Leave out times and clocks; the order of the events is enough.");
                    } else if before.is_some_and(|token| token.is_symbol(OPENERS) || token.is_symbol(":"))
                        || after.first().is_some_and(|next| next.is_symbol("(") && !next.after_space)
                    {
                        return first.unexpected(EXPECTED_EVENT);
                    }
                    self.listed.push((first.clone(), is_ordinary_word(last_message)));
                } else {
                    self.certain.push(first.text.clone());
                }
                let message = self.message(first)?;
                for verb in &verbs {
                    push_event(&mut events, verb(message.clone()), first.location)?;
                }
                pending_verb = None;
                last_message = Some(message);
            } else if !is_ignorable(first) {
                return first.unexpected(EXPECTED_EVENT);
            }
        }
        match pending_verb {
            Some(verb) => verb.location.fail(format!("Name the message, as in “{} a”.", verb.text)),
            None => Ok(events),
        }
    }

    /// Validates and records the name of a message.
    fn message(&mut self, token: &Token) -> Result<String> {
        let message = check_length(token.text.clone(), "The name of a message", token.location)?;
        check_case(&self.messages, &message, token.location)?;
        if !self.messages.contains(&message) {
            self.messages.push(message.clone());
        }
        if self.messages.len() > MAX_MESSAGES {
            return token.location.fail(format!("A diagram can have up to {MAX_MESSAGES} messages."));
        }
        Ok(message)
    }
}
