//! The scenarios, the map, Compare, the model checker, and imported histories and message logs.

pub(super) mod check;
pub(super) mod clients;
pub(super) mod compare;
pub(super) mod cost_chart;
pub(super) mod delay_chart;
mod history_check;
pub(super) mod map;
pub(super) mod message_log;
mod rounds;
pub(super) mod scenarios;
mod thumbnail;
