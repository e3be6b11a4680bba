//! Detects whether a user's text describes Raft logs, Paxos acceptors or broadcasts, and calls the matching parser. The
//! title decides first, then keywords, and finally which grammar accepts the rows.
//!
//! Guesses go through the [`Context`]: `assume` tells the user, `confirm` also needs the user's approval, and `choose`
//! offers two readings. The text is parsed once per reading, and `choose` returns `true` for the first.

use super::cluster::Cluster;
use super::context::Context;
use super::mistake::Result;
use super::tokens::{OPENERS, Token};
use super::words::{self, Meaning};
use super::{acceptors, diagram, logs, messages, prose};
use crate::position::{Acceptors, Kind, Position};

const AS_LOGS: &str = "The rows are read as Raft logs.";
const AS_ACCEPTORS: &str = "The rows are read as Paxos acceptors.";

/// Parses the rows for the detected protocol. `expected` is the one that the user has selected.
pub(super) fn read(cluster: &Cluster, expected: Option<Kind>, context: &mut Context) -> Result<Position> {
    let stated = cluster.kind.or_else(|| by_keywords(cluster));
    let kind = stated.unwrap_or_else(|| by_grammar(cluster, expected, context));
    let is_guessed_broadcast = cluster.kind.is_none() && kind == Kind::Broadcast && expected != Some(kind);
    if !is_guessed_broadcast {
        return read_as(kind, cluster, context);
    }
    // A keyword in a remark can suggest a broadcast. If more rows are valid as logs, report the mistake in the logs.
    let mut log_context = context.clone();
    read_as(kind, cluster, context).map_err(|mistake| match logs::read(cluster, &mut log_context) {
        Err(log_mistake) if log_mistake.line > mistake.line => log_mistake,
        _ => mistake,
    })
}

fn read_as(kind: Kind, cluster: &Cluster, context: &mut Context) -> Result<Position> {
    match kind {
        Kind::Raft => logs::read(cluster, context).map(Position::Raft),
        Kind::Paxos => acceptors::read(cluster, context).map(Position::Paxos),
        Kind::Broadcast => diagram::read(cluster, context).map(Position::Broadcast),
    }
}

/// Returns the kind of the first keyword that is neither in a remark nor a command, as in `1:send`.
pub(crate) fn by_keyword(tokens: &[Token]) -> Option<Kind> {
    let tokens = prose::before_final_parentheses(tokens);
    let detached =
        tokens.windows(2).filter(|pair| pair[1].after_space || !pair[0].is_symbol(":/")).map(|pair| &pair[1]);
    tokens.first().into_iter().chain(detached).find_map(|token| token.meaning.kind())
}

fn by_keywords(cluster: &Cluster) -> Option<Kind> {
    if let Some(kind) = cluster.bodies().find_map(by_keyword) {
        return Some(kind);
    }
    if cluster.bodies().any(|body| diagram::verb(body).is_some()) {
        return Some(Kind::Broadcast);
    }
    let has_raft_note = cluster.rows.iter().any(|row| row.notes.reject_raft_notes().is_err());
    let has_log = cluster.bodies().flat_map(prose::before_final_parentheses).any(|token| token.meaning == Meaning::Log);
    (has_raft_note || has_log).then_some(Kind::Raft)
}

/// Detects the protocol by trying each parser on a copy of the context. Asks the user if the result is ambiguous.
fn by_grammar(cluster: &Cluster, expected: Option<Kind>, context: &mut Context) -> Kind {
    let fits_logs = logs::read(cluster, &mut context.clone()).is_ok();
    let has_history = cluster.bodies().any(messages::starts_history);
    let fits_deliveries = diagram::read(cluster, &mut context.clone()).is_ok();
    let has_states = cluster.bodies().flatten().any(|token| token.is_number() || token.is_identifier());
    if expected == Some(Kind::Broadcast) && fits_deliveries && !(has_states && (fits_logs || has_history)) {
        return Kind::Broadcast;
    }
    match try_acceptors(cluster, context) {
        Ok(_) if has_history => Kind::Paxos,
        Ok(acceptors) => by_accepted_values(cluster, &acceptors, fits_logs, expected, context),
        Err(_) if fits_logs => {
            if cluster.bodies().any(has_tuple) {
                context.assume(AS_LOGS);
            }
            Kind::Raft
        }
        Err(_) if fits_deliveries && !has_history && !cluster.bodies().flatten().any(Token::is_number) => {
            let message = "These rows could be logs without terms, or lists of deliveries. Give each entry its \
                           term, or begin with a line “broadcast”.";
            context.confirm(cluster.rows[0].location, message, diagram::AS_DELIVERIES);
            Kind::Broadcast
        }
        // No grammar fits, so the result only selects the parser that reports the error.
        Err(_) if has_history => Kind::Paxos,
        Err(_) => expected.unwrap_or(Kind::Raft),
    }
}

/// Decides between Raft and Paxos for rows that parse as `acceptors`. `fits_logs` says that they also parse as logs.
fn by_accepted_values(
    cluster: &Cluster,
    acceptors: &Acceptors,
    fits_logs: bool,
    expected: Option<Kind>,
    context: &mut Context,
) -> Kind {
    let values: Vec<&str> = acceptors.states().filter_map(|state| Some(&*state.accepted.as_ref()?.value)).collect();
    let expects_paxos = expected == Some(Kind::Paxos);
    if expects_paxos && (values.is_empty() || !fits_logs) {
        return Kind::Paxos;
    }

    // Short logs such as `1 1 2` also parse as acceptors, so only a value that is a word is evidence for Paxos.
    let has_word =
        values.iter().any(|value| !value.starts_with(char::is_numeric) && words::term_digits(value).is_none());
    if !expects_paxos && (!has_word || has_plain_log(cluster)) {
        return Kind::Raft;
    }
    if !fits_logs {
        check_mark_after_log(cluster, context);
        context.assume(AS_ACCEPTORS);
        return Kind::Paxos;
    }

    // Both grammars fit. `(3, red)` is the usual notation of a proposal, and `3:red` that of an entry. Follow the usual
    // notation if it agrees with the selected protocol (by default Paxos). Otherwise the user chooses.
    let usual = if has_word && cluster.bodies().any(has_tuple) { Kind::Paxos } else { Kind::Raft };
    if usual == expected.unwrap_or(Kind::Paxos) {
        context.assume(if usual == Kind::Raft { AS_LOGS } else { AS_ACCEPTORS });
        return usual;
    }
    let message = "These rows could be logs or acceptors, so begin with a line “raft” or “paxos”.";
    let is_raft = context.choose(cluster.rows[0].location, message, [AS_LOGS, AS_ACCEPTORS]);
    if is_raft { Kind::Raft } else { Kind::Paxos }
}

/// Parses the rows as acceptors, without recording any assumption.
fn try_acceptors(cluster: &Cluster, context: &Context) -> Result<Acceptors> {
    if let Ok(acceptors) = acceptors::read(cluster, &mut context.clone()) {
        return Ok(acceptors);
    }
    // Only the log parser accepts remarks in parentheses. Also try the rows without them, so that a remark does not
    // decide the protocol.
    let rows = logs::without_remarks(cluster, &mut context.clone());
    let without_remarks = Cluster { kind: None, rows, indexes: None, statements: cluster.statements.clone() };
    acceptors::read(&without_remarks, &mut context.clone())
}

/// Asks the user to confirm a row such as `1 2 x`, which could be a log with a mark after it.
fn check_mark_after_log(cluster: &Cluster, context: &mut Context) {
    for body in cluster.bodies() {
        if let [first, second, mark] = body
            && first.is_number()
            && second.is_number()
        {
            context.confirm(mark.location, "This could be an accepted value or a mark after a log.", AS_ACCEPTORS);
            return;
        }
    }
}

fn has_tuple(body: &[Token]) -> bool {
    body.first().is_some_and(|first| first.is_symbol("(<"))
        || body.windows(3).any(|tokens| tokens[0].is_symbol("(<") && tokens[2].is_symbol(","))
}

/// Returns whether a row has only numbers, and no row has brackets. A word in another row is then a typing error.
fn has_plain_log(cluster: &Cluster) -> bool {
    cluster.bodies().any(|body| !body.is_empty() && body.iter().all(Token::is_number))
        && !cluster.bodies().flatten().any(|token| token.is_symbol(OPENERS))
}
