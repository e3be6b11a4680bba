//! Parses the rows of a user's text as a broadcast diagram, such as `P1: send a, deliver a`.
//!
//! ```text
//! events = { verb { verb } message { message } [ "to" names | "from" name ] | message verb | "crash" }
//!        | message { message }                                       a list of deliveries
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
use super::sentences::ADVERBS;
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, check_case, check_length, skip_while};
use super::words::{ALTERNATIVE, Meaning};
use crate::position::{Diagram, Event, MAX_EVENTS, MAX_MESSAGES, Process};

pub(crate) const AS_DELIVERIES: &str = "A row without a verb is read as the messages that the process delivers.";

/// The verbs of the standard notation, and their short forms. They take no subject.
const BASE_FORMS: &str = "send receive deliver crash broadcast bcast multicast mcast recv rcv snd dlv";

/// The words that refer to messages without naming them.
const PRONOUNS: &str = "both them all everything either these those this that same";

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
    /// Whether it could be the subject of a verb after it, as in `send a, bob sends b`.
    may_be_subject: bool,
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
    /// The message that "it" stands for: the only one of the last verb, within the same sentence.
    referent: Option<&'a Token>,
    /// Whether the row says "deliver nothing".
    delivers_nothing: bool,
}

/// Parses all rows, and records its assumptions in `context`.
pub(super) fn read(cluster: &Cluster, context: &mut Context) -> Result<Diagram> {
    let mut nodes = Vec::new();
    let mut parser = Parser::default();
    for (row, down) in cluster.rows.iter().zip(cluster.crashed()?) {
        if let Some(down) = down
            && (cluster.rows[0].location..row.location).contains(&down)
        {
            let message = "This crash comes before the events of its process, so put “crash” into the row.";
            context.confirm(down, message, format!("{} crashes after its events.", row.name));
        }
        let body = verbs_first(&row.body);
        let RowState { mut events, delivers_nothing, .. } = parser.events(row, &body, cluster, down, context)?;
        if down.is_some() && !events.contains(&Event::Crash) {
            push_event(&mut events, Event::Crash, row.location)?;
        }
        let name = row.name.clone();
        nodes.push(if delivers_nothing {
            Process::with_explicit_deliveries(name, events)
        } else {
            Process { name, events, delivers_nothing: false }
        });
    }
    check_delivery_lists(cluster, &nodes, context)?;
    parser.check_subjects(cluster, context);
    parser.check_list_items(&nodes, context)?;
    for (message, name) in parser.senders {
        if !nodes[cluster.find(&name)?].events.contains(&Event::Send(message.clone())) {
            return name.location.fail(format!("The row of {} has no “send {message}”.", name.text));
        }
    }
    Ok(Diagram { nodes })
}

fn has_verb(body: &[Token]) -> bool {
    (0..body.len()).any(|offset| verb(&body[offset..]).is_some())
}

/// Checks the rows that list messages without a verb, because nearly any words would parse as such a list.
fn check_delivery_lists(cluster: &Cluster, nodes: &[Process], context: &mut Context) -> Result<()> {
    let has_verbs = cluster.bodies().any(has_verb);
    let is_sent = |name: &str| nodes.iter().any(|node| node.events.contains(&Event::Send(name.to_owned())));
    let mut lists = Vec::new();
    for (row, node) in cluster.rows.iter().zip(nodes).filter(|(row, _)| !has_verb(&row.body)) {
        let is_delivered = |token: &&Token| node.events.contains(&Event::Deliver(token.text.clone()));
        let list = Vec::from_iter(row.body.iter().filter(is_delivered));
        if has_verbs && let Some(unsent) = list.iter().find(|token| !is_sent(&token.text)) {
            return unsent.unexpected(EXPECTED_EVENT);
        }
        lists.push(list);
    }
    let Some(first) = lists.iter().flatten().next() else { return Ok(()) };
    context.assume(AS_DELIVERIES);
    if has_verbs {
        return Ok(());
    }

    let repeats_number =
        |list: &Vec<&Token>| list.windows(2).any(|pair| pair[0].is_number() && pair[0].text == pair[1].text);
    if lists.iter().any(repeats_number) {
        context.confirm(first.location, "These rows could be Raft logs or lists of deliveries.", AS_DELIVERIES);
    } else if lists.iter().all(|list| list.len() <= 1) {
        let message = "This could be one message or several, so put “deliver” before each message.";
        context.confirm(first.location, message, AS_DELIVERIES);
    }
    Ok(())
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
pub(super) type Verb = fn(String) -> Event;

/// Returns the event that the first token names. A single letter needs brackets, as in `d(a)`.
pub(super) fn verb(tokens: &[Token]) -> Option<Verb> {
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

const PROCESS_OR_MESSAGE: &str = "This could be a process or a message, so type one process on a line.";

/// Asks the user to confirm a word after a verb that may not be a message's name, as in `deliver both` or
/// `send update x`.
fn check_word(state: &RowState, token: &Token, next: Option<&Token>, context: &mut Context) {
    let is_short_name = |next: &Token| next.is_identifier() && !is_ordinary_word(&next.text);
    let describes_next =
        is_ordinary_word(&token.text) && token.kind == TokenKind::Word && next.is_some_and(is_short_name);
    if state.pending_verb.is_some() && (token.is_word(PRONOUNS) || describes_next) {
        let message = "This word could be a message or describe one, so type only the names of the messages.";
        context.confirm(token.location, message, format!("“{}” is read as a message.", token.text));
    }
}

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

/// Fails at a token that would drop or change the meaning of the name after it, as in `but never b` or `at t1`.
fn check_qualifier(token: &Token, after: &[Token], state: &RowState) -> Result<()> {
    let is_name = |token: &Token| token.is_identifier() || token.is_number();
    let Some(next) = skip_while(after, |next| next.is_word("the")).first().filter(|next| is_name(next)) else {
        return Ok(());
    };
    if token.is_word("no never neither nor except") && !next.is_word("but message messages") && verb(after).is_none() {
        return token.location.fail(ONLY_WHAT_HAPPENS);
    }
    if token.is_word(ALTERNATIVE) && state.pending_verb.is_none() {
        return token.unexpected(EXPECTED_EVENT);
    }
    let introduces_message = token.is_word("with") && state.pending_verb.is_some();
    if token.is_word("at by in of for with") && !introduces_message && verb(after).is_none() {
        let message =
            format!("A row lists only events and their messages, so leave out “{} {}”.", token.text, next.text);
        return token.location.fail(message);
    }
    // In `m1-m3`, the dash could stand for m2.
    let is_range_mark = token.is_symbol("-") || (token.is_symbol(".") && !next.after_space);
    let is_numbered = |text: &str| matches!(Family::of(text), Family::Numbered(_));
    if is_range_mark
        && state.pending_verb.is_none()
        && state.last_message.as_ref().is_some_and(|last| is_numbered(last) && is_numbered(&next.text))
        && verb(after).is_none()
    {
        return token.location.fail("This could be a range, so list each message, with commas.");
    }
    Ok(())
}

/// Skips words that only introduce a message, as in `a new message x`, `both x and y` or `in this order`. Returns the
/// tokens after them.
fn after_introduction<'a>(tokens: &'a [Token], state: &RowState) -> Option<&'a [Token]> {
    let (first, after) = tokens.split_first()?;
    let precedes_name = after.first().is_some_and(|next| {
        next.after_space
            && (next.is_identifier() || next.is_number())
            && verb(after).is_none()
            && !next.is_word("to from")
    });
    if first.is_word("both only msg") && precedes_name {
        return Some(after);
    }
    let is_before_verb = state.pending_verb.is_none() && verb(after).is_some();
    if first.is_word(ADVERBS) && (precedes_name || is_before_verb) {
        return Some(after);
    }
    match skip_while(after, |token| token.is_word("new the this that")) {
        [noun, rest @ ..] if first.is_word("a") && noun.is_word("message msg") && state.pending_verb.is_some() => {
            Some(rest)
        }
        [noun, rest @ ..] if first.is_word("in") && noun.is_word("order") => Some(rest),
        _ => None,
    }
}

const ONLY_WHAT_HAPPENS: &str = "A row lists only what happens, so leave out what does not.";

impl<'a> RowState<'a> {
    /// Fails if the last verb has no message.
    fn check_complete(&self) -> Result<()> {
        let Some(verb) = self.pending_verb else { return Ok(()) };
        verb.location.fail(format!("Name the message, as in “{} a”.", verb.text))
    }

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
            return token.location.fail(ONLY_WHAT_HAPPENS);
        }

        // Directly after a verb, "first" is the name of a message.
        let is_adverb_first = token.is_word("first") && self.pending_verb.is_none();
        let reorders = match self.events.len() {
            0 => token.is_word("before"),
            // `deliver y first, then x` is in order.
            1 if is_adverb_first => after.first().is_some_and(|next| !ends_clause(next) && !next.is_word("and")),
            _ => {
                is_adverb_first
                    || token.is_word("had")
                    || (token.is_word("last") && after.iter().any(Token::is_identifier))
            }
        };
        if reorders || token.is_word("after once when while until") {
            return token
                .location
                .fail(format!("Type the events in the order in which they happen, without “{}”.", token.text));
        }
        Ok(is_adverb_first || token.is_word("before but later finally"))
    }
}

impl Parser {
    /// Parses the `body` of a row. `down` locates a statement that the process has crashed. If the row spans several
    /// sentences and the statement is between them, the crash is inserted there.
    fn events<'a>(
        &mut self,
        row: &Row,
        body: &'a [Token],
        cluster: &Cluster,
        down: Option<Location>,
        context: &mut Context,
    ) -> Result<RowState<'a>> {
        let mut state = RowState::default();
        if !has_verb(body) {
            state.verbs.push(Event::Deliver);
        }
        let mut rest = body;
        while let [token, after @ ..] = rest {
            let passed = body[0].location..token.location;
            if down.is_some_and(|down| passed.contains(&down)) && !state.events.contains(&Event::Crash) {
                push_event(&mut state.events, Event::Crash, token.location)?;
            }
            if let Some(after) = after_introduction(rest, &state) {
                rest = after;
                continue;
            }
            check_qualifier(token, after, &state)?;

            let previous = body[..body.len() - rest.len()].last();
            let leading_verb = verb(rest);
            rest = after;
            if let Some(verb) = leading_verb {
                check_verb(token, previous, body)?;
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
                let delivers = state.verbs.iter().any(|verb| matches!(verb(String::new()), Event::Deliver(_)));
                state.delivers_nothing |= delivers && state.pending_verb.is_some();
                state.pending_verb = None;
            } else if token.is_word("it")
                && state.pending_verb.is_some()
                && let Some(referent) = state.referent
            {
                self.apply_verbs(&mut state, referent)?;
            } else if token.is_symbol(";.") || token.is_word("it") {
                state.check_complete()?;
                state.referent = None;
            } else if (token.is_identifier() || token.is_number()) && !token.is_word("message messages") {
                self.record_mention(&state, token, previous, after)?;
                check_word(&state, token, after.first(), context);
                self.apply_verbs(&mut state, token)?;
            } else if !token.is_placeholder() && !is_ignorable(token) {
                return token.unexpected(EXPECTED_EVENT);
            }
        }
        state.check_complete()?;
        Ok(state)
    }

    /// Records whether a message's name follows a verb or continues a list. Fails if no message can appear here.
    fn record_mention(
        &mut self,
        state: &RowState,
        token: &Token,
        previous: Option<&Token>,
        after: &[Token],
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
        let has_arguments = after.first().is_some_and(|next| next.is_symbol("(") && !next.after_space);
        if is_annotation || has_arguments {
            return token.unexpected(EXPECTED_EVENT);
        }
        let starts_clause =
            previous.is_some_and(|previous| !previous.is_identifier() || previous.is_word("before but"));
        let precedes_verb = after.first().is_some_and(|next| next.meaning == Meaning::Down || verb(after).is_some());
        self.listed.push(ListItem {
            token: token.clone(),
            follows_ordinary_word: is_ordinary_word(last_message),
            may_be_subject: starts_clause && precedes_verb && !after[0].is_word(BASE_FORMS) && after[0].key.len() > 1,
        });
        Ok(())
    }

    /// Adds one event for each current verb, with the message that `token` names.
    fn apply_verbs<'a>(&mut self, state: &mut RowState<'a>, token: &'a Token) -> Result<()> {
        let message = self.message(token)?;
        for verb in &state.verbs {
            push_event(&mut state.events, verb(message.clone()), token.location)?;
        }
        state.referent = state.pending_verb.and(Some(token));
        state.pending_verb = None;
        state.last_message = Some(message);
        Ok(())
    }

    /// Asks the user to confirm a process that begins within a line, if a message has the same name.
    fn check_subjects(&self, cluster: &Cluster, context: &mut Context) {
        if self.messages.iter().all(|message| cluster.rows.iter().any(|row| row.name == *message)) {
            return;
        }
        for row in cluster.rows.iter().filter(|row| self.messages.contains(&row.name)) {
            let line_start = Location { column: 1, ..row.location };
            if cluster.bodies().flatten().any(|token| (line_start..row.location).contains(&token.location)) {
                context.confirm(row.location, PROCESS_OR_MESSAGE, format!("“{}” is read as a process.", row.name));
            }
        }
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

            let family = Family::of(&token.text);
            let is_named_like_process = family != Family::Word
                && nodes.iter().any(|node| Family::of(&node.name) == family)
                && self.certain.iter().all(|message| Family::of(message) != family);
            if item.may_be_subject || is_named_like_process {
                return token.location.fail(PROCESS_OR_MESSAGE);
            }

            let may_be_sent = sends.is_empty() || sends.contains(&&Event::Send(token.text.clone()));
            let is_word = !token.is_number() && is_ordinary_word(&token.key);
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
