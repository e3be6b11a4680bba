//! Reads a *collection*: a JSON file that lists the lessons, challenges and other items of a course, either inline or
//! by name. The page, the command line and the npm command all resolve those names with this module.

mod names;
mod part;

pub use names::{FileLocation, Files, Find, Found, LookupError, Name, Shipped, gather, names};
pub use part::{ItemError, Part};
