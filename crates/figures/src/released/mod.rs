//! Backward compatibility: types and names that earlier releases published and that this crate no longer uses
//! internally, with the conversions to them. Each is re-exported at its original public path.

pub mod shapes;
