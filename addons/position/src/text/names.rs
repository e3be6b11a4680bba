//! Parses, compares and generates node names, such as `S1`, `Server 1`, `(a)` and `a)`.

use super::mistake::Location;
use super::tokens::{OPENERS, Token, TokenKind, skip_while, to_text, trim};
use super::words::{self, Meaning};

/// The maximum number of names after the first in a range such as `S1-S3`.
const MAX_RANGE_LEN: usize = 99;

#[derive(Clone, Debug)]
pub(super) struct Name {
    pub text: String,
    pub location: Location,
}

impl Name {
    pub(super) fn of(tokens: &[Token]) -> Name {
        Name { text: to_text(tokens), location: tokens[0].location }
    }
}

/// The pattern of a name. Names in one series, such as `S1` and `S2`, have the same family.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Family {
    /// `S1` or `Server 1`, with the text before the number.
    Numbered(String),
    /// `A`, `(a)` or `Node A`.
    Lettered { stem: String, is_uppercase: bool },
    /// `Follower` or `old leader`.
    Role,
    /// Any other text, which may not be a name at all.
    Word,
}

impl Family {
    pub(super) fn of(name: &str) -> Family {
        let (stem, end) = split_suffix(name);
        if name.split(' ').any(|word| words::contains_word("leader follower candidate", &key(word))) {
            Family::Role
        } else if end.starts_with(char::is_numeric) {
            Family::Numbered(key(stem))
        } else if let Ok(character) = end.parse::<char>() {
            Family::Lettered { stem: key(stem), is_uppercase: character.is_uppercase() }
        } else {
            Family::Word
        }
    }
}

/// Returns the family of the name with which a line begins.
pub(crate) fn leading_family(line: &[Token]) -> Option<Family> {
    let line = skip_while(trim(line), |token| token.is_symbol("-*•") || token.is_word("the new current log of"));
    if line.first()?.meaning == Meaning::Leader {
        return Some(Family::Role);
    }
    take(line).map(|(name, _)| Family::of(&name.text))
}

/// Returns whether the tokens begin with a colon that ends a name. In `1:x`, it joins a term and a command.
pub(crate) fn ends_name(tokens: &[Token]) -> bool {
    match tokens {
        [colon, next, ..] => colon.is_symbol(":") && (next.after_space || next.is_symbol(OPENERS)),
        [colon] => colon.is_symbol(":"),
        [] => false,
    }
}

/// Returns whether a token can follow a noun, as in `Node A` or `Server S1`.
fn is_short_id(token: &Token) -> bool {
    let letters = token.text.trim_end_matches(|character: char| character.is_ascii_digit());
    token.is_identifier() && letters.chars().count() == 1 && words::term_digits(&token.text).is_none()
}

/// Parses the name at the start of `tokens`, and returns it with the tokens after it.
pub(super) fn take(tokens: &[Token]) -> Option<(Name, &[Token])> {
    let (first, after) = tokens.split_first()?;
    if let Some(length) = bracketed_name_length(tokens).or_else(|| compound_name_length(tokens)) {
        let (name, rest) = tokens.split_at(length);
        return Some((Name::of(name), rest));
    }
    if first.is_number() {
        return take_number(first, after);
    }
    is_one_word_name(first, after).then(|| (Name::of(&tokens[..1]), after))
}

/// Returns the number of tokens in a leading name such as `(a)`, `(1)` or `a)`.
fn bracketed_name_length(tokens: &[Token]) -> Option<usize> {
    match tokens {
        [open, id, close, ..] if open.is_symbol("([") && is_short_id(id) && close.is_symbol(")]") => Some(3),
        [open, number, close, next, ..] if open.is_symbol("(") && number.is_number() && close.is_symbol(")") => {
            // `(1) (2)` and `(1), (2)` are entries.
            let starts_log = next.is_symbol("(,");
            (!starts_log).then_some(3)
        }
        [id, close, ..] if (id.is_identifier() || id.is_number()) && close.is_symbol(")") => Some(2),
        _ => None,
    }
}

/// Returns the number of tokens in a leading name that consists of a noun and an ID, such as `Server 1`.
fn compound_name_length(tokens: &[Token]) -> Option<usize> {
    let (noun, after) = tokens.split_first()?;
    let is_node = noun.meaning == Meaning::Node;
    if !is_node && !noun.is_word("follower candidate log") {
        return None;
    }
    match after {
        // `Server (a)`
        [open, id, close, ..] if open.is_symbol("(") && is_short_id(id) && close.is_symbol(")") => Some(4),
        // `Server-1`
        [dash, number, ..] if is_node && dash.is_symbol("-") && !dash.after_space && number.is_number() => Some(3),
        // `Server A`
        [id, ..] if is_short_id(id) => Some(2),
        // `Server 1` or `Follower 1:`
        [number, rest @ ..] if number.is_number() && (is_node || role_includes_number(noun, rest)) => Some(2),
        _ => None,
    }
}

/// Returns whether the number after `role` is part of the name. `Follower 1:` includes the number, but in
/// `Follower 1 1 2` the number starts the log.
fn role_includes_number(role: &Token, after_number: &[Token]) -> bool {
    match after_number.first() {
        Some(next) if next.is_symbol(":=(\t|[") => true,
        Some(next) if next.is_number() || next.is_symbol(",") => false,
        _ => role.is_word("follower"),
    }
}

/// Parses `1.` or `1:` as the name "node 1". Consumes the point, but not the colon.
fn take_number<'a>(number: &Token, after: &'a [Token]) -> Option<(Name, &'a [Token])> {
    let rest = match after {
        [point, next, ..] if point.is_symbol(".") && next.after_space => &after[1..],
        _ if ends_name(after) => after,
        _ => return None,
    };
    Some((Name { text: format!("node {}", number.text), location: number.location }, rest))
}

fn is_one_word_name(word: &Token, after: &[Token]) -> bool {
    // `T1` is a name only before a colon. Otherwise it is an entry of term 1.
    if word.kind == TokenKind::Word && words::term_digits(&word.text).is_some() {
        return ends_name(after);
    }
    word.is_identifier() || word.meaning == Meaning::Node || word.is_word("follower candidate")
}

/// Rewrites a line that begins with a range, such as `S1-S3:`, `S1..3:` or `A-C:`, as one that lists the names.
pub(super) fn range(line: &[Token]) -> Option<Vec<Token>> {
    let (first, after) =
        line.split_first().filter(|(first, _)| first.kind == TokenKind::Word && first.is_identifier())?;
    let (from, to, rest) = match first.text.split_once('-') {
        Some((from, to)) => (from, to, after),
        None => {
            let (last, rest) =
                skip_while(after, |token| token.is_symbol("-.…") || token.is_word("to through")).split_first()?;
            let has_range_mark = rest.len() + 1 < after.len();
            // A number ends the range in `S1-3:`, but is an entry in `S1 - 3`.
            let can_end_range = last.is_identifier() || (!last.after_space && ends_name(rest));
            if !has_range_mark || !can_end_range {
                return None;
            }
            (first.text.as_str(), last.text.as_str(), rest)
        }
    };
    let (stem, end) = split_suffix(from);
    let is_countable = end.parse::<u16>().is_ok() || matches!(end.as_bytes(), [b'a'..=b'h' | b'A'..=b'H']);
    if !is_countable || words::term_digits(from).is_some() {
        return None;
    }

    // Expand ranges with too many nodes as well, so that the user gets the error about the node limit.
    let mut names: Vec<String> = series(from).take(MAX_RANGE_LEN).collect();
    let last = names.iter().position(|name| name == to || name.strip_prefix(stem) == Some(to))?;
    names.truncate(last + 1);

    let mut expanded = vec![Token { text: from.to_owned(), ..first.clone() }];
    for name in names {
        expanded.push(Token::symbol(',', first.location));
        expanded.push(Token { text: name, ..first.clone() });
    }
    expanded.extend_from_slice(rest);
    Some(expanded)
}

/// Normalises a name for comparison: lower case, without spaces, brackets, hyphens or underscores.
pub(super) fn key(name: &str) -> String {
    name.to_lowercase().replace(|character: char| character.is_whitespace() || "()[]-_".contains(character), "")
}

/// Splits a name before the number or the single letter with which it ends.
fn split_suffix(name: &str) -> (&str, &str) {
    let name = name.trim_end_matches([')', ']']);
    let stem = name.trim_end_matches(|character: char| character.is_ascii_digit());
    let stem = if stem == name { name.trim_end_matches(char::is_alphabetic) } else { stem };
    name.split_at(stem.len())
}

/// Returns the index of `wanted` in `names`. If it is unambiguous, `A` also matches `Node A`, and `2` or `server 2`
/// matches `S2`.
pub(super) fn find<'a>(names: impl Iterator<Item = &'a str> + Clone, wanted: &str) -> Option<usize> {
    if let Some(exact) = names.clone().position(|name| key(name) == key(wanted)) {
        return Some(exact);
    }
    let mut similar = names.enumerate().filter(|(_, name)| can_refer_to(wanted, name));
    let (index, _) = similar.next()?;
    similar.next().is_none().then_some(index)
}

/// Returns whether `reference` ends in the same number or letter as `name`, after a generic or abbreviated stem.
fn can_refer_to(reference: &str, name: &str) -> bool {
    let (stem, end) = split_suffix(reference);
    let (name_stem, name_end) = split_suffix(name);
    let is_generic = key(stem).is_empty() || Meaning::of(&key(stem)) == Meaning::Node;
    let abbreviates = key(name_stem).starts_with(&key(stem)) || key(name_stem).ends_with(&key(stem));
    !end.is_empty() && key(name_end) == key(end) && (is_generic || abbreviates)
}

/// Returns names that continue the series of the first one: `S2`, `S3` and so on after `S1`, or `(b)` after `(a)`.
pub(crate) fn series(first: &str) -> impl Iterator<Item = String> {
    let (stem, end) = split_suffix(first);
    let closer = &first[stem.len() + end.len()..];
    (1..).map(move |step: u8| match (end.parse::<u16>(), end.as_bytes()) {
        (Ok(number), _) => format!("{stem}{}{closer}", u32::from(number) + u32::from(step)),
        (_, [character @ (b'a'..=b'h' | b'A'..=b'H')]) => format!("{stem}{}{closer}", char::from(character + step)),
        _ => format!("n{step}"),
    })
}
