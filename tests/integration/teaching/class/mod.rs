//! Tests the reading and marking of class tables.

mod fuzz;
mod marks;
mod submissions;
mod tables;
