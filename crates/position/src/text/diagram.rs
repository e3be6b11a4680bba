//! Parses the rows of a user's text as a broadcast diagram, such as `P1: send a, deliver a`.
//!
//! ```text
//! events = { verb { verb } message { message } [ "to" names | "from" name ] | message verb | "crash" }
//! verb   = "send" | "receive" | "deliver"
//! ```
//!
//! A verb applies to all names up to the next verb, so `deliver a, b` is two events. Most checks here keep a remark,
//! such as "lost" in `receive a, lost`, from silently becoming a message.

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
    listed: Vec<ListItem>,
}

/// An item after the first in a list such as `receive a, b`. It may be a message or a remark.
struct ListItem {
    token: Token,
    follows_ordinary_word: bool,
}

/// The progress through the events of one row.
#[derive(Default)]
struct RowState<'a> {
    events: Vec<Event>,
    /// The verbs for the next message. There can be several, as in "receives and delivers a".
    verbs: Vec<Verb>,
    /// The last verb, until a message follows it.
    pending_verb: Option<&'a Token>,
    last_message: Option<String>,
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
    parser.check_list_items(&nodes, context)?;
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
    let mut reordered = Vec::new();
    let mut is_listing = false;
    for clause in body.split_inclusive(ends_clause) {
        let start = reordered.len();
        reordered.extend_from_slice(clause);
        // Do not reorder after a clause without a verb: in `a, b arrive`, the verb could apply to the whole list.
        if !is_listing && let Some(verb_offset) = trailing_verb_offset(clause) {
            reordered[start..=start + verb_offset].rotate_right(1);
        }
        is_listing = reordered[start].is_identifier() && verb(&reordered[start..]).is_none();
    }
    reordered
}

fn ends_clause(token: &Token) -> bool {
    token.is_symbol(SEPARATORS) || token.is_symbol("→.") || token.is_word("then")
}

/// Returns the offset of the verb in a clause that names its message first.
fn trailing_verb_offset(clause: &[Token]) -> Option<usize> {
    let (message, rest) = clause.split_first()?;
    let (word, after) = skip_while(rest, |token| token.is_word("is was")).split_first()?;
    let is_verb = verb(std::slice::from_ref(word)).is_some();
    let is_last = after.first().is_none_or(|next| ends_clause(next) || next.is_word("from"));
    (message.is_identifier() && is_verb && is_last).then_some(clause.len() - after.len() - 1)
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

/// Fails if a verb could be part of a remark, or could apply to the message before it.
fn check_verb(verb: &Token, previous: Option<&Token>, body: &[Token]) -> Result<()> {
    if previous.is_some_and(|token| token.is_symbol("(")) && !body[0].is_symbol("(") {
        return verb.location.fail("This could be an event or a remark, so type an event without the parentheses.");
    }
    if verb.is_word("arrive arrives arrived") && previous.is_some_and(Token::is_identifier) {
        return verb.location.fail("Put a comma before and after an event such as “a arrives”.");
    }
    Ok(())
}

impl<'a> RowState<'a> {
    fn add_verb(&mut self, verb: Verb, token: &'a Token) {
        if self.pending_verb.is_none() {
            self.verbs.clear();
        }
        self.pending_verb = Some(token);
        self.verbs.push(verb);
    }

    /// Returns whether a token is a word such as "later", which agrees with the written order of the events. Fails on
    /// a word that negates or reorders events.
    fn is_connective(&self, token: &Token, after: &[Token]) -> Result<bool> {
        let negates_verb = token.is_word("not never no") && verb(after).is_some();
        if negates_verb || token.is_word("not doesn't didn't does did without") {
            return token.location.fail("A row lists only what happens, so leave out what does not.");
        }

        // Directly after a verb, "first" is the name of a message.
        let is_adverb_first = token.is_word("first") && self.pending_verb.is_none();
        if token.is_word("after once when while until") || (is_adverb_first && !self.events.is_empty()) {
            return token
                .location
                .fail(format!("Type the events in the order in which they happen, without “{}”.", token.text));
        }
        Ok(is_adverb_first || token.is_word("before but later finally"))
    }
}

impl Parser {
    /// Parses the events of a row. `down` locates a statement that the process has crashed. If the row spans several
    /// lines and the statement is between them, the crash is inserted there.
    fn events(&mut self, row: &Row, cluster: &Cluster, down: Option<Location>) -> Result<Vec<Event>> {
        let body = verbs_first(&row.body);
        let mut state = RowState::default();
        let mut rest = &body[..];
        while let [token, after @ ..] = rest {
            let lines_passed = row.location.line + 1..token.location.line;
            if down.is_some_and(|down| lines_passed.contains(&down.line)) && !state.events.contains(&Event::Crash) {
                push_event(&mut state.events, Event::Crash, token.location)?;
            }

            let previous = body[..body.len() - rest.len()].last();
            let leading_verb = verb(rest);
            rest = after;
            if let Some(verb) = leading_verb {
                check_verb(token, previous, &body)?;
                state.add_verb(verb, token);
            } else if token.meaning == Meaning::Down && state.pending_verb.is_none() {
                state.verbs.clear();
                push_event(&mut state.events, Event::Crash, token.location)?;
            } else if token.is_word("to") {
                let message = "A broadcast goes to every process, so leave out its receivers.";
                rest = after_receivers(after, row, cluster).ok_or_else(|| token.location.mistake(message))?;
            } else if token.is_word("from")
                && let Some(message) = &state.last_message
                && let Some((name, after)) = names::take(after)
            {
                self.senders.push((message.clone(), name));
                rest = after;
            } else if state.is_connective(token, after)? {
                // The word adds nothing.
            } else if token.meaning == Meaning::Nothing {
                // `delivers nothing` needs no message.
                state.pending_verb = None;
            } else if (token.is_identifier() || token.is_number()) && !token.is_word("message messages") {
                self.record_mention(&state, token, previous, after.first())?;
                self.apply_verbs(&mut state, token)?;
            } else if !token.is_placeholder() && !is_ignorable(token) {
                return token.unexpected(EXPECTED_EVENT);
            }
        }
        match state.pending_verb {
            Some(verb) => verb.location.fail(format!("Name the message, as in “{} a”.", verb.text)),
            None => Ok(state.events),
        }
    }

    /// Records whether a message's name follows a verb or continues a list. Fails if no message can appear here.
    fn record_mention(
        &mut self,
        state: &RowState,
        token: &Token,
        previous: Option<&Token>,
        next: Option<&Token>,
    ) -> Result<()> {
        if state.verbs.is_empty() {
            return token.unexpected(EXPECTED_EVENT);
        }
        let (None, Some(last_message)) = (state.pending_verb, &state.last_message) else {
            self.certain.push(token.text.clone());
            return Ok(());
        };

        if token.is_number() && !last_message.starts_with(char::is_numeric) {
            return token.location.fail("Leave out times and clocks; the order of the events is enough.");
        }
        let is_annotation = previous.is_some_and(|previous| previous.is_symbol(OPENERS) || previous.is_symbol(":"));
        let has_arguments = next.is_some_and(|next| next.is_symbol("(") && !next.after_space);
        if is_annotation || has_arguments {
            return token.unexpected(EXPECTED_EVENT);
        }
        self.listed.push(ListItem { token: token.clone(), follows_ordinary_word: is_ordinary_word(last_message) });
        Ok(())
    }

    /// Adds one event for each current verb, with the message that `token` names.
    fn apply_verbs(&mut self, state: &mut RowState, token: &Token) -> Result<()> {
        let message = self.message(token)?;
        for verb in &state.verbs {
            push_event(&mut state.events, verb(message.clone()), token.location)?;
        }
        state.pending_verb = None;
        state.last_message = Some(message);
        Ok(())
    }

    /// Checks the names that appear only as list items: a word such as "lost" in `receive a, lost` is not a message.
    fn check_list_items(&self, nodes: &[Process], context: &mut Context) -> Result<()> {
        let sends =
            Vec::from_iter(nodes.iter().flat_map(|node| &node.events).filter(|event| matches!(event, Event::Send(_))));
        let is_process_name = |text: &String| nodes.iter().any(|node| node.name == *text);
        let messages_have_process_names = self.certain.iter().all(is_process_name);
        for item in self.listed.iter().filter(|item| !self.certain.contains(&item.token.text)) {
            let token = &item.token;
            if is_process_name(&token.text) && !messages_have_process_names {
                return token
                    .location
                    .fail("A broadcast goes to every process, so leave out its sender and its receivers.");
            }

            let may_be_sent = sends.is_empty() || sends.contains(&&Event::Send(token.text.clone()));
            let is_word = is_ordinary_word(&token.key);
            let fits_list = item.follows_ordinary_word && may_be_sent;
            if is_word && !fits_list {
                return token.unexpected(EXPECTED_EVENT);
            }

            let assumption = format!("“{}” is read as a message.", token.text);
            let is_repeated = self.listed.iter().filter(|other| other.token.text == token.text).count() > 1;
            if is_word && !is_repeated {
                context.confirm(token.location, "This word could be a message or a remark.", assumption);
            } else if is_word || !may_be_sent {
                context.assume(assumption);
            }
        }
        Ok(())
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
