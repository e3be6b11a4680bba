//! FloodSet.

pub mod concealment;
mod flooding;
pub mod known_values;
pub mod words;

use super::picture::Picture;
use super::{Presenter, neutral};
use known_values::Knowledge;
use std::rc::Rc;

pub const PRESENTER: Presenter = Presenter {
    id: "floodset",
    message: words::message,
    field: words::field,
    variable: words::variable,
    recorded: &known_values::VARIABLES,
    picture: |perspective, cluster, past, room| {
        Picture::Knowledge(Rc::new(Knowledge::of(perspective, cluster, past, room)))
    },
    ..neutral::PRESENTER
};
