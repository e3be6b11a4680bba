//! The structure of the map, the table of protocols against network models. Protocols with the same theoretical
//! guarantees share a row. Each table cell, a [`Square`], shows the progress curve of one run and a verdict on it.

use super::{Cell, Map, SAMPLES, Trial, advance, measure_progress, start};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Problem;
use consensus_simulation::scenario::Model;
use consensus_views::setup::{Family, Liveness, MODELS, Promise, Safety};

/// The network conditions and faults of one column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Synchronous,
    PartiallySynchronous,
    /// An asynchronous network with random delays.
    Random,
    /// An asynchronous network whose delays an adversary chooses.
    Adversary,
    /// A synchronous network and a Byzantine leader that equivocates. No node crashes.
    Byzantine,
}

impl Column {
    pub const ALL: [Column; 5] =
        [Column::Synchronous, Column::PartiallySynchronous, Column::Random, Column::Adversary, Column::Byzantine];

    fn model(self) -> Model {
        match self {
            Column::Synchronous | Column::Byzantine => Model::Synchronous,
            Column::PartiallySynchronous => Model::PartiallySynchronous,
            Column::Random | Column::Adversary => Model::Asynchronous,
        }
    }
}

/// A group of rows whose protocols solve the same problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    TotalOrder,
    OneValue,
    WeakerOrder,
}

impl Section {
    pub const ALL: [Section; 3] = [Section::TotalOrder, Section::OneValue, Section::WeakerOrder];
}

/// The protocols of one family that have the same guarantees in every column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The protocol that represents the row, and whose runs the curves show.
    pub first: &'static AnyProtocol,
}

impl Row {
    /// Returns all rows, from the top.
    pub fn all() -> impl Iterator<Item = Row> {
        let rows = Family::all().flat_map(Family::protocols).map(|first| Row { first });
        rows.filter(|row| row.protocols().next() == Some(row.first))
    }

    /// Returns all protocols that share this row.
    pub fn protocols(self) -> impl Iterator<Item = &'static AnyProtocol> {
        let guarantees = |protocol: &AnyProtocol| {
            let promises = MODELS.map(|model| Promise::of(protocol, model));
            (promises.map(|promise| (promise.safety, promise.progress)), protocol.allows_byzantine_nodes())
        };
        Family::of(self.first).protocols().filter(move |other| guarantees(other) == guarantees(self.first))
    }

    pub fn section(self) -> Section {
        match Family::of(self.first) {
            Family::OneValue => Section::OneValue,
            Family::WeakerOrder => Section::WeakerOrder,
            _ => Section::TotalOrder,
        }
    }

    /// Returns this row's square in `column`, or `None` in the Byzantine column if the protocol does not support that.
    pub fn square(self, column: Column, crash: bool) -> Option<Square> {
        let is_byzantine = column == Column::Byzantine;
        if is_byzantine && !self.first.allows_byzantine_nodes() {
            return None;
        }
        Some(Square { row: self, column, crash: crash && !is_byzantine })
    }
}

/// The intersection of a row and a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Square {
    pub row: Row,
    pub column: Column,
    /// Whether one node crashes.
    pub(crate) crash: bool,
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
    /// The progress at regular intervals, as in [`Run`](super::Run). The curve ends at a violation.
    pub curve: Vec<u64>,
    /// The upper end of the curve's vertical axis.
    pub top: u64,
}

impl Square {
    /// Returns the configuration that runs `protocol` under this square's conditions.
    pub fn trial(self, protocol: &'static AnyProtocol) -> Trial {
        let cell = Cell { protocol, model: self.column.model(), crash: self.crash };
        cell.trial(self.column == Column::Adversary).with_byzantine(self.column == Column::Byzantine)
    }

    /// Returns the theoretical guarantees, assuming that no node is Byzantine.
    pub(crate) fn promise(self) -> Promise {
        Promise::of(self.row.first, self.column.model())
    }

    /// Simulates the example run of the row's first protocol. The clients never stop, so a flat curve is a stall.
    pub fn outcome(self) -> Option<Outcome> {
        let trial = self.trial(self.row.first);
        let mut world = start(trial.example())?;
        let mut curve = Vec::new();
        for step in 0..=SAMPLES {
            advance(&mut world, trial.span() * step / SAMPLES);
            if world.monitor().violated().is_some() {
                break;
            }
            curve.push(measure_progress(&world));
        }

        let final_progress = *curve.last()?;
        let is_single_decision = self.row.first.problem == Problem::Consensus;
        let progresses = if is_single_decision {
            // At least as many nodes have decided as are up.
            final_progress >= world.up().len() as u64
        } else {
            // The curve still rises in its second half.
            final_progress > curve[curve.len() / 2]
        };

        let Promise { safety, progress, .. } = self.promise();
        let verdict = if world.monitor().violated().is_some() {
            Verdict::Diverges
        } else if !progresses {
            Verdict::Stalls
        } else if progress == Liveness::NotPromised || safety == Safety::NoAgreement {
            Verdict::Observed
        } else {
            Verdict::Promised
        };

        // The fixed workload takes half the time axis, so clients that never stop get twice as far.
        let fixed_workload = trial.cell.max();
        let expected_progress = if is_single_decision { fixed_workload } else { 2 * fixed_workload };
        Some(Outcome { verdict, curve, top: expected_progress.max(final_progress) })
    }

    /// Returns a [`Map`] that will compute the runs of all seeds for each protocol of the row.
    pub fn all_runs(self) -> Map {
        let cells = self.row.protocols().map(|protocol| (self.trial(protocol).cell, None)).collect();
        Map {
            cells,
            adversary: self.column == Column::Adversary,
            byzantine: self.column == Column::Byzantine,
            ..Map::new(self.crash)
        }
    }
}
