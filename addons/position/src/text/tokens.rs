//! The tokeniser for cluster states that users type or paste. It splits text into words, numbers and symbols, and
//! normalises typographic characters such as curly quotes. Helpers for slices of tokens are here too.

use super::mistake::{Location, Result};
use super::words::{self, Meaning};
use crate::position::{MAX_TEXT, MAX_WORD};

/// The symbols that separate the cells of a row.
pub(crate) const SEPARATORS: &str = "\t|;,";
pub(crate) const OPENERS: &str = "([{<";
pub(crate) const CLOSERS: &str = ")]}>";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TokenKind {
    Word,
    /// Digits, with at most one point between them.
    Number,
    /// Text in quotation marks.
    Quoted,
    Symbol,
}

#[derive(Clone, Debug)]
pub(super) struct Token {
    pub kind: TokenKind,
    pub text: String,
    /// The word normalised by [`words::key`]. Empty for the other kinds.
    pub key: String,
    pub meaning: Meaning,
    pub location: Location,
    /// Whether a space or the start of the line comes before it.
    pub after_space: bool,
    /// The number of spaces before it.
    pub spaces_before: usize,
}

impl Token {
    fn new(kind: TokenKind, text: String, location: Location, after_space: bool) -> Token {
        let key = if kind == TokenKind::Word { words::key(&text) } else { String::new() };
        Token { kind, meaning: Meaning::of(&key), text, key, location, after_space, spaces_before: 0 }
    }

    /// Creates a synthetic symbol that does not appear in the text.
    pub(crate) fn symbol(symbol: char, location: Location) -> Token {
        Token::new(TokenKind::Symbol, symbol.to_string(), location, true)
    }

    /// Returns whether the token is one of the characters in `symbols`.
    pub(crate) fn is_symbol(&self, symbols: &str) -> bool {
        self.kind == TokenKind::Symbol && symbols.contains(&self.text)
    }

    /// Returns whether the token is one of the space-separated words in `list`.
    pub(crate) fn is_word(&self, list: &str) -> bool {
        self.kind == TokenKind::Word && words::contains_word(list, &self.key)
    }

    /// Returns the column after the token's text.
    pub(crate) fn end_column(&self) -> usize {
        self.location.column + self.text.chars().count()
    }

    /// Returns the number of open brackets after the token, given the number before it.
    pub(crate) fn depth_after(&self, depth: usize) -> usize {
        if self.is_symbol(OPENERS) {
            depth + 1
        } else if self.is_symbol(CLOSERS) {
            depth.saturating_sub(1)
        } else {
            depth
        }
    }

    pub(crate) fn is_number(&self) -> bool {
        self.kind == TokenKind::Number
    }

    /// Returns whether the token can be a name or a value: quoted text, or a word that is not a keyword.
    pub(crate) fn is_identifier(&self) -> bool {
        self.kind == TokenKind::Quoted || (self.kind == TokenKind::Word && self.meaning == Meaning::None)
    }

    /// Returns whether the token marks an absent value, as `none`, `-` and `_` do.
    pub(crate) fn is_placeholder(&self) -> bool {
        self.meaning == Meaning::Nothing || self.is_symbol("-_")
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.meaning == Meaning::Unknown || self.is_symbol("?")
    }

    /// Fails with an error that quotes the token and says what was expected instead.
    pub(crate) fn unexpected<T>(&self, expected: &str) -> Result<T> {
        let text: String = self.text.chars().take(MAX_WORD).collect();
        self.location.fail(match self.meaning {
            Meaning::Unsupported => format!("A position does not record “{text}”, so leave it out."),
            Meaning::Restart => {
                "Only an acceptor’s history can have a restart, so type the state without it.".to_owned()
            }
            _ if self.is_word(words::ALTERNATIVE) => {
                "This row shows several cases, so type one case at a time.".to_owned()
            }
            _ => format!("Expected {expected}, but found “{text}”."),
        })
    }
}

/// Removes the leading tokens that satisfy `predicate`.
pub(crate) fn skip_while(tokens: &[Token], predicate: impl Fn(&Token) -> bool) -> &[Token] {
    &tokens[tokens.iter().take_while(|token| predicate(token)).count()..]
}

/// Removes the separators at both ends, such as a spreadsheet's empty cells.
pub(super) fn trim(tokens: &[Token]) -> &[Token] {
    let end = tokens.iter().rposition(|token| !token.is_symbol(SEPARATORS)).map_or(0, |last| last + 1);
    skip_while(&tokens[..end], |token| token.is_symbol(SEPARATORS))
}

pub(crate) fn count_numbers(tokens: &[Token]) -> usize {
    tokens.iter().filter(|token| token.is_number()).count()
}

/// Returns the text of some tokens in quotation marks, shortened for a message.
pub(crate) fn quote(tokens: &[Token]) -> String {
    const MAX_QUOTED: usize = 80;
    let text = to_text(trim(tokens));
    match text.char_indices().nth(MAX_QUOTED) {
        Some((end, _)) => format!("“{}…”", &text[..end]),
        None => format!("“{text}”"),
    }
}

/// Returns the offsets of the tokens outside all brackets, including each outermost opening bracket.
pub(crate) fn top_level_offsets(tokens: &[Token]) -> impl Iterator<Item = usize> {
    let mut depth = 0_usize;
    (0..tokens.len()).filter(move |&offset| {
        let is_outside = depth == 0;
        depth = tokens[offset].depth_after(depth);
        is_outside
    })
}

/// Splits the tokens at each of `symbols` that is outside brackets.
pub(super) fn split<'a>(tokens: &'a [Token], symbols: &str) -> Vec<&'a [Token]> {
    let mut start = 0;
    let ends = top_level_offsets(tokens).filter(|&offset| tokens[offset].is_symbol(symbols)).chain([tokens.len()]);
    let mut parts = Vec::new();
    for end in ends {
        parts.push(&tokens[start..end]);
        start = end + 1;
    }
    parts
}

/// Returns the content of the brackets at the start of `tokens`, and the tokens after them.
pub(crate) fn split_bracketed(tokens: &[Token]) -> Option<(&[Token], &[Token])> {
    if !tokens.first()?.is_symbol(OPENERS) {
        return None;
    }
    let (group, rest) = tokens.split_at(top_level_offsets(tokens).nth(1).unwrap_or(tokens.len()));
    let (last, inner) = group[1..].split_last()?;
    last.is_symbol(CLOSERS).then_some((inner, rest))
}

/// Returns the text of some tokens.
pub(crate) fn to_text(tokens: &[Token]) -> String {
    let text: String =
        tokens.iter().flat_map(|token| [if token.after_space { " " } else { "" }, &token.text]).collect();
    text.trim().replace('\t', " ")
}

/// Returns a name, a value or a command if its length is within the limit.
pub(crate) fn check_length(text: String, what: &str, location: Location) -> Result<String> {
    match text.chars().count() {
        1..=MAX_WORD => Ok(text),
        _ => location.fail(format!("{what} can have 1 to {MAX_WORD} characters.")),
    }
}

/// Fails if a value or a message differs only in its case from an earlier one.
pub(crate) fn check_case<'a>(
    earlier: impl IntoIterator<Item = &'a String>,
    text: &str,
    location: Location,
) -> Result<()> {
    match earlier.into_iter().find(|other| *other != text && other.to_lowercase() == text.to_lowercase()) {
        Some(other) => {
            location.fail(format!("“{text}” and “{other}” differ only in case; spell them alike or rename one."))
        }
        None => Ok(()),
    }
}

/// Tokenises each line, and drops empty lines and Markdown code fences.
pub(crate) fn lines(text: &str) -> Result<Vec<Vec<Token>>> {
    if text.chars().nth(MAX_TEXT).is_some() {
        return Location::START.fail(format!("A position can have up to {MAX_TEXT} characters."));
    }
    let text = text.replace("\r\n", "\n");
    let lines = text.split(['\n', '\r', '\u{b}', '\u{85}', '\u{2028}', '\u{2029}']).zip(1..);
    let lines = lines.filter(|(line, _)| !line.trim_start().starts_with("```"));
    let mut lines = lines.map(|(line, number)| tokenise_line(line, number)).collect::<Result<Vec<_>>>()?;
    lines.retain(|line| !line.iter().all(|token| token.is_symbol(SEPARATORS)));
    Ok(lines)
}

/// Returns the plain form of a character, or `None` if it is invisible or only formats the text.
fn normalise(character: char) -> Option<char> {
    let shifted = |from: char, to: char| char::from_u32(character as u32 - from as u32 + to as u32);
    Some(match character {
        '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{ad}' | '`' | '$' => {
            return None;
        }
        '\t' => character,
        _ if character.is_whitespace() || character.is_control() => ' ',
        '\u{2010}'..='\u{2015}' | '−' | '─' | '═' => '-',
        '│' | '┃' | '║' | '¦' => '|',
        '\u{2500}'..='\u{257f}' => '+',
        '“' | '”' | '„' => '"',
        '‘' | '’' | '′' => '\'',
        '⟨' | '〈' => '<',
        '⟩' | '〉' => '>',
        '⇒' | '⟶' | '➔' => '→',
        '₀'..='₉' => return shifted('₀', '0'),
        '！'..='～' => return shifted('！', '!'),
        _ => character,
    })
}

/// Replaces quotation marks by spaces in a line such as `"S1","1","2"`, where a spreadsheet has quoted every cell.
fn unquote_cells(characters: &mut [char]) {
    let has = |symbols: &[char]| characters.windows(symbols.len()).any(|window| window == symbols);
    let has_quoted_cells = SEPARATORS.chars().any(|separator| has(&['"', separator, '"']));
    let has_quoted_name = has(&['"', ':']);
    if has_quoted_cells && characters[0] == '"' && !has_quoted_name {
        for character in characters.iter_mut().filter(|character| **character == '"') {
            *character = ' ';
        }
    }
}

fn tokenise_line(line: &str, line_number: usize) -> Result<Vec<Token>> {
    let (mut characters, columns): (Vec<char>, Vec<usize>) =
        line.chars().zip(1..).filter_map(|(character, column)| Some((normalise(character)?, column))).unzip();
    unquote_cells(&mut characters);

    let mut tokens = Vec::new();
    let mut offset = 0;
    let mut after_space = true;
    while offset < characters.len() {
        let rest = &characters[offset..];
        let location = Location { line: line_number, column: columns[offset] };
        let take = |kind, length: usize| (kind, rest[..length].iter().collect::<String>(), length);
        let (kind, text, length) = match rest {
            // Markdown's bold markers
            ['*', '*', ..] => {
                offset += 2;
                continue;
            }
            // `Server #1` is a name, but `#2` among entries could begin a comment.
            ['#', '0'..='9', ..]
                if characters[..offset].contains(&':') && tokens.last().is_some_and(Token::is_number) =>
            {
                take(TokenKind::Symbol, 1)
            }
            [' ', ..] | ['#', '0'..='9', ..] => {
                offset += 1;
                after_space = true;
                continue;
            }
            ['#', ..] | ['/', '/', ..] if after_space => break,
            ['"' | '\'', ..] => match quoted(rest) {
                Some((text, length)) => (TokenKind::Quoted, text, length),
                None => return location.fail("This quotation mark is never closed."),
            },
            ['-' | '=', '>', ..] => (TokenKind::Symbol, "→".to_owned(), 2),
            ['<', '-', ..] | [':', '=', ..] => (TokenKind::Symbol, "←".to_owned(), 2),
            ['.', '.', '.', ..] => (TokenKind::Symbol, "…".to_owned(), 3),
            ['0'..='9', ..] => take(TokenKind::Number, number_length(rest)),
            ['⊥' | '∅', ..] => take(TokenKind::Word, 1),
            [character, ..] if character.is_alphanumeric() => {
                let (kind, text, length) = take(TokenKind::Word, word_length(rest));
                (kind, text.strip_suffix("'s").unwrap_or(&text).to_owned(), length)
            }
            _ => take(TokenKind::Symbol, 1),
        };
        let spaces_before = characters[..offset].iter().rev().take_while(|character| **character == ' ').count();
        let token = Token { spaces_before, ..Token::new(kind, text, location, after_space) };
        offset += length;
        after_space = token.is_symbol("\t");
        tokens.push(token);
    }
    Ok(tokens)
}

fn number_length(characters: &[char]) -> usize {
    let digits = |characters: &[char]| characters.iter().take_while(|character| character.is_ascii_digit()).count();
    let whole = digits(characters);
    match &characters[whole..] {
        ['.', rest @ ..] if digits(rest) > 0 => whole + 1 + digits(rest),
        _ => whole,
    }
}

/// Measures a word, which can contain `_`, `'`, combining accents, and hyphens between letters.
fn word_length(characters: &[char]) -> usize {
    let continues = |offset: &usize| match characters[offset - 1..] {
        [before, '-', after, ..] => before.is_alphabetic() && after.is_alphabetic(),
        [_, character, ..] => character.is_alphanumeric() || matches!(character, '_' | '\'' | '\u{300}'..='\u{36f}'),
        _ => false,
    };
    1 + (1..characters.len()).take_while(continues).count()
}

/// Parses a quoted string with backslash escapes. Returns its content and the number of characters consumed.
fn quoted(characters: &[char]) -> Option<(String, usize)> {
    let mut text = String::new();
    let mut offset = 1;
    while *characters.get(offset)? != characters[0] {
        if characters[offset] == '\\' {
            offset += 1;
        }
        text.push(*characters.get(offset)?);
        offset += 1;
    }
    Some((text.replace('\t', " "), offset + 1))
}

/// Returns whether `text` tokenises as a single word that is not a keyword.
pub(crate) fn is_bare_identifier(text: &str) -> bool {
    matches!(tokenise_line(text, 1).as_deref(), Ok([only]) if only.is_identifier() && only.text == text)
}
