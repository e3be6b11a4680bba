//! The scenarios, the map, Compare, the model checker, and imported histories and message logs.

pub mod check;
pub mod clients;
pub mod compare;
pub mod cost_chart;
pub mod delay_chart;
mod history_check;
pub mod map;
pub mod message_log;
mod rounds;
pub mod scenarios;
mod thumbnail;
