//! Helpers shared by the tests of this crate and of the engine. Each test binary uses only some of them.
#![allow(dead_code)]

pub mod files;
pub mod scenarios;
