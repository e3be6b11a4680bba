//! Recognises the prose around a pasted cluster state, such as the title and question of an exercise, so that the
//! parser can skip it. Skipped text is quoted to the user as an assumption.
//!
//! ```text
//! title    = { "raft" | "paxos" | "broadcast" | "Figure" number | … }
//! question = [ label ":" ] question-word word … | word { word } "?"
//! heading  = word word { word } [ ":" ]                above the rows, and without keywords
//! remark   = "←" word … | "(" word … ")"               at the end of a row
//! pointer  = "^" { word }                              on a line of its own
//! ```
//!
//! Text is not skipped silently if it may change the answer: `← stale` is a remark, but `← leader` states a fact. A
//! node is recognised by a name with a pattern, such as `S1` or `(a)`; all other words have `Family::Word`.

use super::context::Context;
use super::mistake::{Location, Result};
use super::names::{self, Family};
use super::notes;
use super::tokens::{SEPARATORS, Token, TokenKind, quote, skip_while, split_bracketed, top_level_offsets, trim};
use super::words::{self, Meaning};

/// The words of a title that a number can follow.
const NUMBERED_TITLE_WORDS: &str =
    "figure fig question exercise problem exam quiz slide homework example part table lecture midterm final case";

/// The other words of a title.
const OTHER_TITLE_WORDS: &str =
    "logs log acceptors acceptor states diagram position basic singledecree spacetime causal fifo order";

/// The words that begin a question.
const QUESTION_WORDS: &str =
    "can could which who what is are was were has have does do did will would how why when explain justify";

/// The words that are no keywords, but may say that a node leads or cannot take part.
const STATUS_WORDS: &str = "primary master ldr elected stopped stops killed halted halts crashing failing unavailable \
                            unreachable disconnected isolated partitioned";

/// Returns what follows the title in a line, or the whole line if it has no title.
pub(crate) fn after_title(line: &[Token]) -> &[Token] {
    let mut rest = skip_while(line, |token| token.is_symbol(SEPARATORS));
    let initial_len = rest.len();
    loop {
        let has_begun = rest.len() < initial_len;
        rest = match rest {
            // In `broadcast a`, the word is an event.
            [verb, next, ..] if verb.meaning == Meaning::Send && (is_message(next) || next.is_symbol("(")) => break,
            [word, rest @ ..] if words::kind_named(&word.key).is_some() => rest,
            [word, number, rest @ ..] if word.is_word(NUMBERED_TITLE_WORDS) && number.is_number() => {
                skip_while(rest, |token| !token.after_space && !token.is_symbol(":"))
            }
            [word, rest @ ..]
                if word.is_word(NUMBERED_TITLE_WORDS)
                    || (has_begun && (word.is_word(OTHER_TITLE_WORDS) || word.is_symbol(":,.-\t;"))) =>
            {
                rest
            }
            _ => break,
        };
    }
    if rest.len() < initial_len { rest } else { line }
}

fn is_message(token: &Token) -> bool {
    token.is_number() || (token.is_identifier() && !token.is_word(OTHER_TITLE_WORDS))
}

fn is_word_or_punctuation(token: &Token) -> bool {
    token.is_symbol(",.?!()-/") || (token.kind == TokenKind::Word && !token.text.contains(char::is_numeric))
}

fn begins_with_node_name(tokens: &[Token]) -> bool {
    names::take(tokens).is_some_and(|(name, _)| Family::of(&name.text) != Family::Word)
}

/// Returns whether a line is a question.
pub(crate) fn is_question(line: &[Token]) -> bool {
    let line = trim(line);
    match line {
        // `Who can be elected`
        [first, _, ..] if first.is_word(QUESTION_WORDS) && !line.iter().any(|token| token.is_symbol(":")) => {
            line[1..].iter().any(|token| token.kind == TokenKind::Word || token.is_symbol("?"))
        }
        // `Q1: who can be elected?`
        [_, colon, word, .., mark] if colon.is_symbol(":") => word.is_word(QUESTION_WORDS) && mark.is_symbol("?"),
        // `Possible?`
        [.., word, mark] if word.kind == TokenKind::Word && mark.is_symbol("?") && !mark.after_space => {
            line.iter().all(is_word_or_punctuation) && !begins_with_node_name(line)
        }
        _ => false,
    }
}

/// Returns whether a line has only words that state nothing about the cluster.
pub(crate) fn is_heading(line: &[Token]) -> bool {
    use Meaning::{Filler, Log, Node, Nodes};
    let is_neutral = |token: &Token| {
        matches!(token.meaning, Meaning::None | Filler | Log | Node | Nodes) || words::kind_named(&token.key).is_some()
    };
    let line = match trim(line) {
        [before @ .., colon] if colon.is_symbol(":") => before,
        line => line,
    };
    if !line.iter().all(is_word_or_punctuation) || line.iter().any(|token| token.is_symbol("(") && !token.after_space) {
        return false;
    }
    match Vec::from_iter(line.iter().filter(|token| token.kind == TokenKind::Word))[..] {
        [] => false,
        [only] => only.is_word("logs acceptors servers nodes processes state states deliveries"),
        _ => line.iter().all(is_neutral) && !begins_with_node_name(line) && find_size(line).is_none(),
    }
}

/// Finds a phrase such as `five servers`.
pub(crate) fn find_size(tokens: &[Token]) -> Option<(usize, Location)> {
    (0..tokens.len()).find_map(|offset| {
        let (size, _) = notes::size(&tokens[offset..])?;
        Some((size, tokens[offset].location))
    })
}

/// Records that a title, question or heading is skipped. Fails if it mentions a node's crash, which could change the
/// answer.
pub(crate) fn ignore(tokens: &[Token], context: &mut Context) -> Result<()> {
    let is_node = |token: &Token| token.is_identifier() && token.text != "a" && Family::of(&token.text) != Family::Word;
    if let Some(crash) = tokens.iter().find(|token| token.meaning == Meaning::Down)
        && tokens.iter().any(is_node)
    {
        return crash.location.fail("State this crash in a line such as “down S1”, and put “#” before the question.");
    }
    // A question states only what follows its "if".
    let stated = if is_question(after_title(tokens)) {
        skip_while(tokens, |token| !token.is_word("if suppose assume"))
    } else {
        tokens
    };
    let names_leader = |token: &Token| token.is_word("leader") && stated.iter().any(is_node);
    let is_status = |token: &&Token| names_leader(token) || (token.is_word(STATUS_WORDS) && !token.is_word("elected"));
    if let Some(status) = stated.iter().find(is_status) {
        let message = "This may change the answer, so state it in a line such as “down S1” or “leader S1”.";
        context.confirm(status.location, message, ignored(tokens));
    }
    if tokens.iter().any(|token| token.kind != TokenKind::Symbol && words::kind_named(&token.key).is_none()) {
        context.assume(ignored(tokens));
    }
    Ok(())
}

/// Returns the assumption that some tokens are ignored.
pub(crate) fn ignored(tokens: &[Token]) -> String {
    format!("{} is ignored.", quote(tokens))
}

/// Returns whether a remark may say something that changes the answer.
pub(crate) fn may_state_fact(remark: &[Token]) -> bool {
    use Meaning::{CurrentTerm, Down, Leader, Restart, Term};
    let is_fact = |token: &Token| {
        matches!(token.meaning, Leader | Down | Restart | Term | CurrentTerm)
            || token.is_word(STATUS_WORDS)
            || words::term_digits(&token.text).is_some()
    };
    remark.iter().any(is_fact) || find_size(remark).is_some()
}

/// Returns whether a line only points at a cell of another one, as `^ commit point` does, and records that it is
/// skipped.
pub(crate) fn skip_pointer_line(line: &[Token], context: &mut Context) -> bool {
    const POINTERS: &str = "^↑↓▲▼⬆⬇";
    let line = trim(line);
    let has_pointer = line.first().into_iter().chain(line.last()).any(|token| token.is_symbol(POINTERS));
    let is_remark = |token: &Token| {
        token.is_symbol(POINTERS)
            || token.is_symbol("\t=")
            || (is_word_or_punctuation(token) && token.meaning.kind().is_none())
    };
    // A number is part of the remark only after a word, as in `^ commit index 3`.
    let text = match line {
        [first, .., number] if first.is_symbol(POINTERS) && number.is_number() && line.len() > 2 => {
            &line[..line.len() - 1]
        }
        _ => line,
    };
    if !has_pointer || !text.iter().all(is_remark) || may_state_fact(line) || begins_with_node_name(line) {
        return false;
    }
    context.assume(ignored(line));
    true
}

/// Removes a remark after an arrow. In `x ← y`, the arrow is part of a command.
pub(crate) fn without_arrow_remark<'a>(line: &'a [Token], context: &mut Context) -> &'a [Token] {
    let begins_remark =
        |&offset: &usize| line[offset].is_symbol("←") && line[offset].after_space && !line[offset - 1].is_identifier();
    let Some(arrow) = top_level_offsets(line).skip(1).find(begins_remark) else { return line };
    let remark = skip_while(&line[arrow..], |token| token.is_symbol("←-"));
    let labels_header = line[0].is_number() && remark.iter().any(|token| token.meaning == Meaning::Index);
    let may_hide_row = remark.iter().any(|token| token.is_symbol("|:"));
    let is_text = remark.first().is_some_and(|first| first.kind == TokenKind::Word);
    if !is_text || labels_header || may_hide_row || may_state_fact(remark) {
        return line;
    }
    context.assume(ignored(remark));
    &line[..arrow]
}

/// Splits a row that ends with words in parentheses into the tokens before them and the tokens in them.
pub(crate) fn final_parentheses(row: &[Token]) -> Option<(&[Token], &[Token])> {
    let last_group = top_level_offsets(row).filter(|&offset| !row[offset].is_symbol(SEPARATORS)).last()?;
    let (before, group) = row.split_at(last_group);
    let (inner, _) = split_bracketed(group)?;
    let is_remark =
        !before.is_empty() && group[0].is_symbol("(") && group[0].after_space && inner.first()?.kind == TokenKind::Word;
    is_remark.then_some((before, inner))
}

/// Returns a row without the words in parentheses at its end.
pub(crate) fn before_final_parentheses(row: &[Token]) -> &[Token] {
    final_parentheses(row).map_or(row, |(before, _)| before)
}
