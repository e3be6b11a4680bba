//! Parses the history of a Paxos acceptor: the messages that reached it, written as `p10 a10X p12`, `p1 a1vA`,
//! `prepare(10), accept(10, X)` or `promised 1, accepted 1 x, promised 2`.
//!
//! ```text
//! history = { prepare | accept | "ok" | "crash" | "restart" }
//! prepare = ( "p" | "prepare" ) ballot
//! accept  = ( "a" | "accept" ) [ ballot ] [ "v" ] value       without a ballot only directly after a prepare
//! ```
//!
//! `p10 a10X` means Prepare in ballot 10, then Accept of the value X in ballot 10. A row can also give an acceptor's
//! *state*, as `promised 1, accepted 1 x` does. It counts as a history only if it has several Prepares or several
//! Accepts, or uses a notation that only messages have.

use super::context::Context;
use super::mistake::Result;
use super::rows::Row;
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, skip_while};
use super::words::Meaning;

/// A message whose ballot and value are not validated yet. Only an Accept has a value.
pub(super) struct RawMessage {
    pub ballot: Token,
    pub value: Option<Token>,
    /// Whether the notation can only mean a message, as `p1` does. `promised 1` could also describe a state.
    is_unambiguous: bool,
}

/// Parses messages as far as possible, and returns them with the tokens after them. A restart changes nothing, and a
/// crash without one ends the history.
fn scan(body: &[Token]) -> (Vec<RawMessage>, &[Token]) {
    let mut messages = Vec::<RawMessage>::new();
    let mut rest = skip_while(body, is_delimiter);
    let mut is_down = false;
    while let [first, after @ ..] = rest {
        if matches!(first.meaning, Meaning::Down | Meaning::Restart) {
            is_down = first.meaning == Meaning::Down;
            rest = skip_while(after, is_delimiter);
            continue;
        }
        if first.is_word("ok") && !messages.is_empty() {
            rest = skip_while(after, is_delimiter);
            continue;
        }
        if is_down {
            break;
        }
        let next = message(rest).or_else(|| accept_after(messages.last()?, rest));
        let Some((message, after)) = next else { break };
        messages.push(message);
        rest = skip_while(after, is_delimiter);
    }
    (messages, rest)
}

/// Returns whether a row begins with messages that cannot describe a state.
pub(crate) fn starts_history(body: &[Token]) -> bool {
    let (messages, _) = scan(body);
    messages.iter().any(|message| message.is_unambiguous)
}

/// Returns whether a history ends with a crash.
pub(crate) fn ends_with_crash(body: &[Token]) -> bool {
    let last = body.iter().rfind(|token| matches!(token.meaning, Meaning::Down | Meaning::Restart));
    last.is_some_and(|token| token.meaning == Meaning::Down)
}

/// Asks the user to confirm a history whose name, parentheses or columns may carry a meaning of their own.
pub(crate) fn check_layout(row: &Row, messages: &[RawMessage], context: &mut Context) {
    let assumption = "Each row is read as a name and all messages that reached that acceptor.";
    // In `p1 a1x`, the name `p1` could be the Prepare for the Accept after it.
    if let Some(first) = messages.first()
        && first.value.is_some()
        && row.name == format!("p{}", first.ballot.text)
    {
        context.confirm(row.location, "This could be a name or a Prepare.", assumption);
    }

    let mut values = messages.iter().filter_map(|message| message.value.as_ref());
    if let Some(value) = values.find(|value| value.text.starts_with('v')) {
        context.assume(format!("The “v” of “{}” is read as part of the value.", value.text));
    }

    // A bracketed word after a message, as in `p1 (late)`.
    let is_bracketed_remark = |tokens: &&[Token]| {
        split_compact(&tokens[0]).is_some()
            && tokens[1].is_symbol(OPENERS)
            && tokens[1].after_space
            && tokens[2].is_identifier()
    };
    if let Some(tokens) = row.body.windows(3).find(is_bracketed_remark) {
        context.confirm(tokens[1].location, "These brackets could hold a remark or a lost message.", assumption);
    }

    // In `p1 a1x | p1 p2`, a later Prepare repeats the first ballot, so the columns could be separate cases.
    let has_columns = row.body.iter().skip(1).any(|token| token.is_symbol("|\t") || token.spaces_before > 1);
    if let [first, later @ ..] = messages
        && has_columns
        && let Some(repeated) =
            later.iter().find(|other| other.value.is_none() && other.ballot.text == first.ballot.text)
    {
        context.confirm(
            repeated.ballot.location,
            "Another case could begin here, so type one case at a time.",
            assumption,
        );
    }
}

/// Fails at the first token that does not fit, if a row begins as a history.
pub(super) fn check(body: &[Token]) -> Result<()> {
    let is_accept = |token: &Token| {
        token.is_word("a acc accept") || (split_compact(token).is_some() && token.text.starts_with(['a', 'A']))
    };
    if starts_history(body)
        && let Some(offset) = body.iter().position(|token| token.is_symbol("?"))
        && let Some(last) = body[..offset]
            .iter()
            .rfind(|token| is_accept(token) || split_compact(token).is_some() || token.meaning == Meaning::Promised)
        && is_accept(last)
    {
        return last.location.fail(
            "This Accept has no known value. Delete it, and the answer says which value each majority of promises \
             forces.",
        );
    }
    match scan(body) {
        (messages, rest @ [first, ..]) if messages.iter().any(|message| message.is_unambiguous) => {
            match message(rest) {
                Some(_) => first.location.fail("This acceptor has crashed, so type “restart” before its next message."),
                None => first.unexpected("a message, such as “p1” or “a1X”"),
            }
        }
        _ => Ok(()),
    }
}

/// Parses `aX`, `a(X)` or `accept X` as an Accept in the ballot of the Prepare just before it.
fn accept_after<'a>(prepare: &RawMessage, tokens: &'a [Token]) -> Option<(RawMessage, &'a [Token])> {
    if prepare.value.is_some() {
        return None;
    }
    let (first, rest) = tokens.split_first()?;
    let (value, rest) = if first.is_word("a acc accept") {
        let (value, rest) =
            skip_while(rest, |token| token.is_symbol("(")).split_first().filter(|(value, _)| value.is_identifier())?;
        (value.clone(), rest)
    } else {
        if first.kind != TokenKind::Word || !first.is_identifier() {
            return None;
        }
        let text = first.text.strip_prefix('a')?;
        let is_value =
            text.starts_with(char::is_uppercase) || (text.len() == 1 && text.starts_with(char::is_alphabetic));
        if !is_value {
            return None;
        }
        (Token { kind: TokenKind::Quoted, text: text.to_owned(), ..first.clone() }, rest)
    };
    Some((RawMessage { ballot: prepare.ballot.clone(), value: Some(value), is_unambiguous: false }, rest))
}

/// Returns the messages of a row, or `None` unless the row is a history.
pub(super) fn read(body: &[Token]) -> Option<Vec<RawMessage>> {
    let (messages, []) = scan(body) else { return None };
    let accepts = messages.iter().filter(|message| message.value.is_some()).count();
    let prepares = messages.len() - accepts;
    // A state has at most one promise and one accepted proposal.
    if accepts > 1 || prepares > 1 {
        return Some(messages);
    }
    let has_state_word = body.iter().any(|token| token.meaning.kind().is_some() && !token.is_word("prepare accept"));
    (!has_state_word && messages.iter().any(|message| message.is_unambiguous)).then_some(messages)
}

fn is_delimiter(token: &Token) -> bool {
    [SEPARATORS, OPENERS, CLOSERS, ":=/.→"].iter().any(|symbols| token.is_symbol(symbols)) || token.is_word("and then")
}

/// Splits a word such as `a10X` into its number and the rest.
fn split_compact(token: &Token) -> Option<(&str, &str)> {
    if token.kind != TokenKind::Word {
        return None;
    }
    let rest = token.text.strip_prefix(['p', 'P', 'a', 'A'])?;
    let value = rest.trim_start_matches(|character: char| character.is_ascii_digit());
    (value.len() < rest.len()).then(|| rest.split_at(rest.len() - value.len()))
}

/// Parses one leading message, compact (`a1X`) or spelled out (`accept(1, X)`), and returns it with the remaining
/// tokens.
fn message(tokens: &[Token]) -> Option<(RawMessage, &[Token])> {
    let (first, rest) = tokens.split_first()?;
    if split_compact(first).is_some() { compact_message(first, rest) } else { spelled_message(first, rest) }
}

/// Parses a message such as `p1`, `a1X` or `a1 X`.
fn compact_message<'a>(first: &'a Token, mut rest: &'a [Token]) -> Option<(RawMessage, &'a [Token])> {
    let (digits, mut attached_value) = split_compact(first)?;
    let mut number = digits.to_owned();
    // The tokeniser splits `a5.1X` into `a5`, `.`, `1` and `X`.
    if let [point, proposer, after @ ..] = rest
        && attached_value.is_empty()
        && point.is_symbol(".")
        && proposer.is_number()
        && !proposer.after_space
    {
        number = format!("{digits}.{}", proposer.text);
        rest = after;
        if let [word, after @ ..] = rest
            && word.kind == TokenKind::Word
            && !word.after_space
        {
            attached_value = word.text.as_str();
            rest = after;
        }
    }

    let is_accept = first.text.starts_with(['a', 'A']);
    let value = match attached_value {
        "" if !is_accept => None,
        _ if !is_accept => return None,
        "" => {
            let (value, after) = take_value(rest)?;
            let is_next_message = split_compact(value).is_some() || value.is_word("ok");
            if is_next_message {
                return None;
            }
            rest = after;
            Some(value.clone())
        }
        text => Some(Token { kind: TokenKind::Quoted, text: without_value_marker(text).to_owned(), ..first.clone() }),
    };
    let ballot = Token { kind: TokenKind::Number, text: number, ..first.clone() };
    Some((RawMessage { ballot, value, is_unambiguous: true }, rest))
}

/// Removes the `v` that introduces the value in `a1vA`, but not the first letter of a word such as `violet`.
fn without_value_marker(text: &str) -> &str {
    match text.strip_prefix('v') {
        Some(value) if value.len() == 1 || value.starts_with(|character: char| !character.is_lowercase()) => value,
        _ => text,
    }
}

/// Parses a message such as `prepare 1`, `p(1)` or `accept(1, X)`.
fn spelled_message<'a>(first: &Token, rest: &'a [Token]) -> Option<(RawMessage, &'a [Token])> {
    let has_arguments = rest.first().is_some_and(|open| open.is_symbol("(") && !open.after_space);
    let is_accept = first.is_word("acc accept accepts accepted") || (has_arguments && first.is_word("a"));
    let is_prepare =
        first.is_word("prep prepare prepared promise promises promised") || (has_arguments && first.is_word("p"));
    if !is_accept && !is_prepare {
        return None;
    }

    let (ballot, rest) = skip_labels(rest).split_first().filter(|(ballot, _)| ballot.is_number())?;
    let is_unambiguous = has_arguments || first.is_word("prep prepare");
    if is_prepare {
        return Some((RawMessage { ballot: ballot.clone(), value: None, is_unambiguous }, rest));
    }
    let (value, rest) = take_value(rest)?;
    Some((RawMessage { ballot: ballot.clone(), value: Some(value.clone()), is_unambiguous }, rest))
}

fn take_value(tokens: &[Token]) -> Option<(&Token, &[Token])> {
    skip_labels(tokens).split_first().filter(|(value, _)| value.is_identifier() || value.is_number())
}

/// Skips punctuation and words such as "ballot" and "value".
fn skip_labels(tokens: &[Token]) -> &[Token] {
    skip_while(tokens, |token| is_delimiter(token) || matches!(token.meaning, Meaning::Ballot | Meaning::Value))
}
