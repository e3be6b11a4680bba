//! The error for an invalid request carries its cause as data.

use super::print::options;
use super::{from, shipped};
use consensus_figures::figure::{Figure, FigureError, Request};

#[test]
fn an_unknown_message_kind_is_reported_with_the_known_ones() {
    let session = shipped("raft-election", 1000);
    let options = options(|options| options.messages = Some(vec!["Prepare".to_owned()]));
    let error = Figure::with(&session, 0, &Request::default(), &options).err().unwrap();
    let FigureError::UnknownMessageKind { name, known, .. } = error else { panic!("{error}") };
    assert_eq!(name, "Prepare");
    assert_eq!(known[0], "RequestVote");
}

#[test]
fn a_range_that_starts_too_late_is_reported_with_its_end() {
    let session = shipped("raft-election", 1000);
    let error = Figure::try_of(&session, 1_000_000, &from(2000)).err().unwrap();
    assert_eq!(error, FigureError::StartAfterEnd { end_us: 1_000_000, end_events: session.world().events() });
}
