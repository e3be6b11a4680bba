//! Tokenises and stems text for the search index and for queries.

use std::ops::Range;

/// A word of a text.
#[derive(Clone)]
pub(super) struct Token {
    /// The normalised word: lower case, with "iz" replaced by "is" so that British and American spellings match.
    pub form: String,
    /// The word's byte range in the text.
    pub range: Range<usize>,
    /// Whether a hyphen or an underscore joins it to another word.
    pub is_in_compound: bool,
}

const JOINERS: [char; 2] = ['-', '_'];

const OPERATORS: &str = "+−×*/<>=≤≥";
/// The maximum length of an operand in a formula, such as "2f".
const MAX_OPERAND_CHARS: usize = 2;
/// The maximum number of operands in a formula that is treated as one token.
const MAX_OPERANDS: usize = 5;

/// Splits `text` into sequences of alphanumeric characters.
pub(super) fn split(text: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    let mut end = 0;
    while let Some(start) = text[end..].find(char::is_alphanumeric).map(|skipped| end + skipped) {
        end = text[start..]
            .find(|character: char| !character.is_alphanumeric())
            .map_or(text.len(), |length| start + length);
        let form = text[start..end].to_lowercase();
        let form = if form.contains("iz") { form.replace("iz", "is") } else { form };
        let is_in_compound = text[..start].ends_with(JOINERS) || text[end..].starts_with(JOINERS);
        tokens.push(Token { form, range: start..end, is_in_compound });
    }
    tokens
}

/// Returns the operator between two neighbouring words, if both are operands of a formula.
fn operator(text: &str, left: &Token, right: &Token) -> Option<String> {
    let sign = match &text[left.range.end..right.range.start] {
        " - " => "−",
        between => between.trim(),
    };
    let is_operand = |token: &Token| token.form.chars().count() <= MAX_OPERAND_CHARS;
    let is_operator = !sign.is_empty() && sign.chars().all(|sign| OPERATORS.contains(sign));
    (is_operator && is_operand(left) && is_operand(right)).then(|| sign.replace(">=", "≥").replace("<=", "≤"))
}

/// Returns the words, with each formula and each of its parts as one word: "n > 3f + 1" gives "n>3f", "n>3f+1", "3f"
/// and "3f+1". A single letter or digit of a formula means nothing by itself, and is left out.
pub(crate) fn with_formulas(text: &str) -> Vec<Token> {
    let words = split(text);
    let mut tokens = Vec::new();
    let mut follows_operator = false;
    for (index, word) in words.iter().enumerate() {
        let formulas = leading_formulas(text, &words[index..]);
        let precedes_operator = !formulas.is_empty();
        tokens.extend(formulas);

        let is_operand = follows_operator || precedes_operator;
        if !is_operand || word.form.chars().count() > 1 {
            tokens.push(word.clone());
        }
        follows_operator = precedes_operator;
    }
    tokens
}

/// Returns the formulas that start at the first of `words`, shortest first.
fn leading_formulas(text: &str, words: &[Token]) -> Vec<Token> {
    let start = words[0].range.start;
    let mut form = words[0].form.clone();
    let mut formulas = Vec::new();
    for (left, right) in words.iter().zip(&words[1..]).take(MAX_OPERANDS - 1) {
        let Some(sign) = operator(text, left, right) else { break };
        form = format!("{form}{sign}{}", right.form);
        formulas.push(Token { form: form.clone(), range: start..right.range.end, is_in_compound: false });
    }
    formulas
}

/// Returns the words and formulas, followed by a token for each joined pair: "pre-vote" gives "pre", "vote" and
/// "prevote".
pub(crate) fn with_compounds(text: &str) -> Vec<Token> {
    let mut tokens = with_formulas(text);
    for index in 1..tokens.len() {
        let (left, right) = (&tokens[index - 1], &tokens[index]);
        if right.range.start == left.range.end + 1 && text[left.range.end..].starts_with(JOINERS) {
            let form = format!("{}{}", left.form, right.form);
            tokens.push(Token { form, range: left.range.start..right.range.end, is_in_compound: false });
        }
    }
    tokens
}

/// Returns the singular of a regular plural. Other words may lose an "s", which does no harm: queries lose it too.
pub(crate) fn stem(form: &str) -> String {
    let ends_with_any = |endings: &[&str]| endings.iter().any(|ending| form.ends_with(ending));
    // "Entries" gives "entry", "crashes" gives "crash", and "votes" gives "vote". The minimum lengths protect short
    // words: "ties" must not become "ty", nor "has" become "ha".
    match form.len() {
        5.. if ends_with_any(&["ies"]) => format!("{}y", &form[..form.len() - 3]),
        5.. if ends_with_any(&["shes", "ches", "sses", "xes"]) => form[..form.len() - 2].to_owned(),
        4.. if ends_with_any(&["s"]) && !ends_with_any(&["ss"]) => form[..form.len() - 1].to_owned(),
        _ => form.to_owned(),
    }
}

/// Returns the words of which `form` may be a comparative, a superlative or a participle: "cheap" for "cheapest".
pub(crate) fn base_forms(form: &str) -> Vec<String> {
    let roots = ["est", "er", "ing", "ed"].into_iter().filter_map(|ending| form.strip_suffix(ending));
    roots.filter(|root| root.len() > 2).flat_map(|root| [root.to_owned(), format!("{root}e")]).collect()
}

/// Returns the stems of the words of a text.
pub(crate) fn stems(text: &str) -> Vec<String> {
    split(text).iter().map(|token| stem(&token.form)).collect()
}
