//! Fuzzy matching of student IDs and names, to compare what a student has typed with the cells of a class's table.

use crate::class::id_within;
use crate::homework::id_key;

/// How closely an entered ID matches a cell, ordered from the weakest match to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Closeness {
    /// The student entered `ali@example.org`, and the cell is `ali`.
    Login,
    /// They differ in accents, or one of them leaves out punctuation.
    Similar,
    /// The student entered `ali`, and the cell is `ali@example.org`.
    Address,
    /// They differ at most in case, or they are the same number.
    Equal,
}

/// Returns the normalized lookup keys of `text`. Two texts can match only if they share a key.
pub(crate) fn keys(text: &str) -> Vec<String> {
    let candidates = id_candidates(text).flat_map(|candidate| [Some(candidate), login(candidate)]).flatten();
    candidates.map(id_key).filter(|key| !key.is_empty()).collect()
}

/// Returns how closely the `entered` ID matches a cell, or `None` if they identify different people.
pub(crate) fn closeness(entered: &str, cell: &str) -> Option<Closeness> {
    id_candidates(cell).filter_map(|listed| closeness_to_id(entered, listed)).max()
}

fn closeness_to_id(entered: &str, listed: &str) -> Option<Closeness> {
    if let Some(quality) = compare(entered, listed) {
        return Some(quality);
    }
    // If either ID is an e-mail address, the part before its `@` can match the other ID.
    if let Some(listed_login) = login(listed)
        && let Some(quality) = compare(entered, listed_login)
    {
        return Some(quality.min(Closeness::Address));
    }
    let entered_login = login(entered)?;
    if ids_match(entered_login, listed) { Some(Closeness::Login) } else { None }
}

/// Returns whether two spellings can be the same ID. Unlike [`same_id`], this tolerates the omitted punctuation of a
/// typed ID: `mali` matches `m.ali`.
pub(crate) fn ids_match(left: &str, right: &str) -> bool {
    compare(left, right).is_some()
}

/// Returns whether two cells have the same ID for certain: they differ at most in case and accents.
pub(crate) fn same_id(left: &str, right: &str) -> bool {
    let punctuation =
        |id: &str| (separator_offsets(id), id.replace(|character: char| !character.is_ascii_punctuation(), ""));
    ids_match(left, right) && punctuation(left) == punctuation(right)
}

/// Returns whether two names could belong to the same person, as "Mira O." and "Okafor, Mira" could.
pub(crate) fn same_name(left: &str, right: &str) -> bool {
    let words =
        |name: &str| -> Vec<String> { name.split([' ', ',']).map(id_key).filter(|word| !word.is_empty()).collect() };
    let left = words(left);
    let right = words(right);
    abbreviates(&left, &right) || abbreviates(&right, &left)
}

/// Returns whether each word of `short` is a word of `full`, or the initial of one.
fn abbreviates(short: &[String], full: &[String]) -> bool {
    short.iter().all(|word| {
        let is_initial = word.chars().count() == 1;
        full.iter().any(|full_word| full_word == word || (is_initial && full_word.starts_with(word)))
    })
}

/// Returns whether the `entered` ID consists of words from a row's `name`, in any order. Ignores words of the name that
/// contain digits or equal the row's `id`.
pub(crate) fn is_in_name(entered: &str, name: &str, id: &str) -> bool {
    let is_word = |key: &String| *key != id_key(id) && !key.contains(|character: char| character.is_ascii_digit());
    let name_words: Vec<String> = name.split([' ', ',']).map(id_key).filter(is_word).collect();
    let mut entered_words = entered.split([' ', ',', '.', '_']).map(id_key).filter(|word| !word.is_empty());
    name_words.concat() == id_key(entered) || entered_words.all(|word| name_words.contains(&word))
}

/// Returns the whole cell, followed by the number or e-mail address inside it, if any.
fn id_candidates(cell: &str) -> impl Iterator<Item = &str> {
    [Some(cell), id_within(cell)].into_iter().flatten()
}

fn login(address: &str) -> Option<&str> {
    address.split_once('@').map(|(login, _)| login)
}

fn compare(left: &str, right: &str) -> Option<Closeness> {
    let key = id_key(left);
    if key.is_empty() || key != id_key(right) {
        return None;
    }
    if key.bytes().all(|byte| byte.is_ascii_digit()) || left.to_lowercase() == right.to_lowercase() {
        return Some(Closeness::Equal);
    }
    // A student may omit a dot, but would not move it: `m.ali` and `ma.li` are different people.
    let left = separator_offsets(left);
    let right = separator_offsets(right);
    let is_subset = |subset: &[usize], set: &[usize]| subset.iter().all(|offset| set.contains(offset));
    if is_subset(&left, &right) || is_subset(&right, &left) { Some(Closeness::Similar) } else { None }
}

/// Returns where punctuation or a space separates two letters, in characters from the end of the normalized ID.
fn separator_offsets(id: &str) -> Vec<usize> {
    let is_separator = |character: char| character.is_whitespace() || character.is_ascii_punctuation();
    let between_letters = |offset: &usize| {
        let (before, after) = id.split_at(*offset);
        !before.trim_end_matches(is_separator).ends_with(|character: char| character.is_ascii_digit())
            && !id_key(before).is_empty()
            && after.trim_start_matches(is_separator).starts_with(char::is_alphabetic)
    };
    let offsets = id.match_indices(is_separator).map(|(offset, _)| offset).filter(between_letters);
    offsets.map(|offset| id_key(&id[offset..]).chars().count()).collect()
}
