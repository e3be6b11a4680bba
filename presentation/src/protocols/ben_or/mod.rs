//! Ben-Or.

pub mod votes;
pub mod words;

use super::picture::Picture;
use super::{Presenter, neutral};
use std::rc::Rc;
use votes::Votes;

pub const PRESENTER: Presenter = Presenter {
    id: "ben-or",
    message: words::message,
    field: words::field,
    variable: words::variable,
    recorded: &votes::VARIABLES,
    picture: |perspective, cluster, past, room| Picture::Votes(Rc::new(Votes::of(perspective, cluster, past, room))),
    ..neutral::PRESENTER
};
