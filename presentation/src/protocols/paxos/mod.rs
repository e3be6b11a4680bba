//! Paxos.

pub mod attempts;
pub mod words;

use super::Presenter;
use super::picture::Picture;
use attempts::Attempts;
use std::rc::Rc;

pub const PRESENTER: Presenter = Presenter {
    id: "paxos",
    message: words::message,
    field: words::field,
    variable: words::variable,
    election: "begins a new ballot",
    election_rule: |_| None,
    decides_by_position: true,
    recorded: &attempts::RECORDED,
    picture: |perspective, cluster, past, room| {
        Picture::Attempts(Rc::new(Attempts::of(perspective, cluster, past, room)))
    },
};
