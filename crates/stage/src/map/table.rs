//! The table of the map. Protocols with the same promises share a row, and each square has one verdict and one run.

use super::{Cell, Map, SAMPLES, Trial, advance, height, start};
use crate::setup::{Family, Liveness, MODELS, Promise, Safety};
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::Model;

/// What the runs of a column meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Synchronous,
    PartiallySynchronous,
    /// An asynchronous network with random delays.
    Random,
    /// An asynchronous network whose delays an adversary chooses.
    Adversary,
    /// A synchronous network and a two-faced leader. No node crashes.
    Liar,
}

impl Column {
    pub const ALL: [Column; 5] =
        [Column::Synchronous, Column::PartiallySynchronous, Column::Random, Column::Adversary, Column::Liar];

    fn model(self) -> Model {
        match self {
            Column::Synchronous | Column::Liar => Model::Synchronous,
            Column::PartiallySynchronous => Model::PartiallySynchronous,
            Column::Random | Column::Adversary => Model::Asynchronous,
        }
    }
}

/// The problem that a part of the table is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    TotalOrder,
    OneValue,
    WeakerOrder,
}

impl Section {
    pub const ALL: [Section; 3] = [Section::TotalOrder, Section::OneValue, Section::WeakerOrder];
}

/// The protocols of one family to which theory promises the same in every column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The first of them. The row's curves are its runs.
    pub first: &'static AnyProtocol,
}

impl Row {
    /// Returns all rows, from the top.
    pub fn all() -> impl Iterator<Item = Row> {
        let rows = Family::all().flat_map(Family::protocols).map(|first| Row { first });
        rows.filter(|row| row.protocols().next() == Some(row.first))
    }

    pub fn protocols(self) -> impl Iterator<Item = &'static AnyProtocol> {
        let theory = |protocol: &AnyProtocol| {
            let promises = MODELS.map(|model| Promise::of(protocol, model));
            (promises.map(|promise| (promise.safety, promise.progress)), protocol.allows_liars())
        };
        Family::of(self.first).protocols().filter(move |other| theory(other) == theory(self.first))
    }

    pub fn section(self) -> Section {
        match Family::of(self.first) {
            Family::OneValue => Section::OneValue,
            Family::WeakerOrder => Section::WeakerOrder,
            _ => Section::TotalOrder,
        }
    }

    /// Returns its square in a column, or `None` if that needs a liar and its nodes cannot be made to lie.
    pub fn square(self, column: Column, crash: bool) -> Option<Square> {
        let lies = column == Column::Liar;
        (!lies || self.first.allows_liars()).then_some(Square { row: self, column, crash: crash && !lies })
    }
}

/// A row in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Square {
    pub row: Row,
    pub column: Column,
    /// Whether one node crashes.
    pub crash: bool,
}

/// What a run did, and whether theory promises it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It made progress, as theory promises.
    Promised,
    /// It made progress, which theory does not promise.
    Observed,
    /// It stayed safe, and stopped making progress.
    Stalls,
    /// It violated a safety property.
    Diverges,
}

/// The run that a square shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub verdict: Verdict,
    /// The progress at even steps of time, as in [`Run`](super::Run). It ends at a violation.
    pub curve: Vec<u64>,
    /// The progress that fills the picture.
    pub top: u64,
}

impl Square {
    /// Returns the runs of one of its protocols.
    pub fn trial(self, protocol: &'static AnyProtocol) -> Trial {
        let cell = Cell { protocol, model: self.column.model(), crash: self.crash };
        cell.trial(self.column == Column::Adversary).with_liar(self.column == Column::Liar)
    }

    /// Returns what theory promises without a liar.
    pub fn promise(self) -> Promise {
        Promise::of(self.row.first, self.column.model())
    }

    /// Plays the example of its first protocol. The clients never stop, so a flat curve is a stall.
    pub fn outcome(self) -> Option<Outcome> {
        let trial = self.trial(self.row.first);
        let (mut world, mut curve) = (start(trial.example(), true)?, Vec::new());
        for step in 0..=SAMPLES {
            advance(&mut world, trial.span() * step / SAMPLES);
            if world.monitor().violated().is_some() {
                break;
            }
            curve.push(height(&world));
        }
        let last = *curve.last()?;
        let decides = self.row.first.problem == Problem::Consensus;
        let progresses = if decides { last >= world.up().len() as u64 } else { last > curve[curve.len() / 2] };
        let Promise { safety, progress, .. } = self.promise();
        let verdict = match (world.monitor().violated(), progresses) {
            (Some(_), _) => Verdict::Diverges,
            (None, false) => Verdict::Stalls,
            (None, true) if progress == Liveness::NotPromised || safety == Safety::NoAgreement => Verdict::Observed,
            (None, true) => Verdict::Promised,
        };
        // The counted commands take half of the time.
        let top = trial.cell.most() * if decides { 1 } else { 2 };
        Some(Outcome { verdict, curve, top: top.max(last) })
    }

    /// Returns the runs of all seeds for each of its protocols, still to be computed.
    pub fn all_runs(self) -> Map {
        let cells = self.row.protocols().map(|protocol| (self.trial(protocol).cell, None)).collect();
        Map {
            cells,
            adversary: self.column == Column::Adversary,
            liar: self.column == Column::Liar,
            ..Map::new(self.crash)
        }
    }
}
