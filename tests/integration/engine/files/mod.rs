//! Tests the parsing of real-world input: text encodings, links altered by email clients, and hand-written JSON.

mod documents;
mod fuzz;
mod links;
mod text;
