//! Figures of a run for handouts and papers: the rows of the stage and the space–time diagram as SVG, and a sequence diagram
//! for Mermaid. `docs/figures.md` is their manual.
//!
//! ```text
//! Request → Figure ─┬─ rows:      the stage's views → table → sheet → SVG
//!                   └─ stretch ─┬─ spacetime → sheet → SVG
//!                               └─ mermaid
//! ```

mod mermaid;
mod rows;
mod sheet;
mod spacetime;
mod stretch;
mod svg;
mod symbol;
mod text;
pub mod words;

use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Recording, Scheduler};
use consensus_engine::session::Session;
use stretch::Stretch;

/// The fewest and the most entries that a row can be asked to show, and the default.
pub const COLUMNS: (u64, u64, u64) = (4, 60, 12);

/// Returns the pixels of a PNG for each pixel of an SVG of this size: enough for print, within the largest canvas that all
/// browsers provide.
pub fn png_scale(width: f64, height: f64) -> f64 {
    (16e6 / width / height).sqrt().min(3.0)
}

/// What a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The nodes at one moment, as on the stage.
    Rows,
    /// The messages and faults of a stretch, as in the history.
    Spacetime,
}

/// A moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// A virtual time, µs.
    Time(u64),
    /// The moment after this many events.
    Event(u32),
}

/// The choices for a figure. Each has a default.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Request {
    /// By default the rows, unless `from` or `steps` is given.
    pub kind: Option<Kind>,
    /// The beginning of the stretch. By default, the stretch has the last few dozen messages.
    pub from: Option<Moment>,
    /// The end of the stretch, and the moment of the rows. By default the cursor.
    pub to: Option<Moment>,
    /// Whether each event is one step on the axis. By default it is where a manual scheduler delivers the messages.
    pub steps: Option<bool>,
    /// By default the scenario's title. An empty one leaves the title to the caption of the host document.
    pub title: Option<String>,
    /// The room in a row, in entries of a log; see [`COLUMNS`].
    pub columns: Option<u64>,
    /// The node whose knowledge the rows show. By default they show everything.
    pub perspective: Option<NodeId>,
}

impl Request {
    /// Returns whether each event is one step unless a request says otherwise. Hardly any time passes under a manual scheduler.
    pub fn steps_by_default(session: &Session) -> bool {
        session.scenario().network.scheduler == Scheduler::Manual
    }

    /// Returns the kind of figure that it asks for.
    pub fn kind(&self) -> Kind {
        self.kind.unwrap_or(if self.from.is_some() || self.steps.is_some() { Kind::Spacetime } else { Kind::Rows })
    }
}

/// A run at the moment of a figure.
pub struct Figure<'a> {
    given: &'a Session,
    /// The same run, if the figure needs another cursor or a trace that `given` does not keep.
    replayed: Option<Session>,
    /// The time of the figure, µs.
    shown: u64,
    request: Request,
}

impl<'a> Figure<'a> {
    /// Prepares a figure of `session`, whose cursor stays where it is. `shown` is the time on the page, µs. An error is one
    /// sentence.
    pub fn of(session: &'a Session, shown: u64, request: &Request) -> Result<Figure<'a>, String> {
        if request.kind() == Kind::Rows && request.from.is_some() {
            return Err(words::ROWS_HAVE_NO_STRETCH.to_owned());
        }
        if request.columns.is_some_and(|columns| !(COLUMNS.0..=COLUMNS.1).contains(&columns)) {
            return Err(format!("a row has room for {} to {} columns", COLUMNS.0, COLUMNS.1));
        }
        let world = session.world();
        let bare = world.trace().events.len() < world.events() as usize;
        let mut figure = Figure { given: session, replayed: None, shown, request: request.clone() };
        if let Some(to) = request.to.or(bare.then_some(Moment::Event(world.events()))) {
            let (replayed, shown) = replay(session, to)?;
            (figure.replayed, figure.shown) = (Some(replayed), shown);
        }
        let world = figure.session().world();
        let shown = figure.shown.max(world.now());
        match request.from {
            Some(Moment::Time(from)) if from > shown => Err(words::begins_too_late(world, shown)),
            Some(Moment::Event(from)) if from >= world.events() => Err(words::begins_too_late(world, shown)),
            _ => Ok(Figure { shown, ..figure }),
        }
    }

    /// Returns the figure as a complete SVG document. It has no style sheet, no ids and no references.
    pub fn svg(&self) -> String {
        let session = self.session();
        let sheet = match self.request.kind() {
            Kind::Rows => {
                rows::draw(session, self.shown, self.request.columns.unwrap_or(COLUMNS.2), self.request.perspective)
            }
            Kind::Spacetime => {
                let steps = self.request.steps.unwrap_or_else(|| Request::steps_by_default(session));
                spacetime::draw(session.world(), &self.stretch(), steps)
            }
        };
        sheet.finish(session.world(), self.title())
    }

    /// Returns the stretch as a sequence diagram in Mermaid's syntax. An error is one sentence.
    pub fn mermaid(&self) -> Result<String, String> {
        if self.request.kind == Some(Kind::Rows) {
            return Err(words::ROWS_HAVE_NO_MERMAID.to_owned());
        }
        mermaid::write(self.session().world(), &self.stretch(), self.title())
    }

    fn session(&self) -> &Session {
        self.replayed.as_ref().unwrap_or(self.given)
    }

    fn title(&self) -> &str {
        self.request.title.as_deref().unwrap_or(&self.session().scenario().title).trim()
    }

    fn stretch(&self) -> Stretch {
        Stretch::of(self.session(), self.request.from, self.request.to.is_some(), self.shown)
    }
}

/// Plays the run of `session` again up to `to`, or to its end if that is earlier. Returns it with its time, µs.
fn replay(session: &Session, to: Moment) -> Result<(Session, u64), String> {
    let mut replayed = Session::open(Recording { cursor: Some(0), ..session.recording() })?;
    let mut shown = 0;
    match to {
        Moment::Event(event) => replayed.seek(event),
        Moment::Time(at) => {
            replayed.advance(at);
            // Under a manual scheduler, the last event can be later than announced.
            replayed.seek_time(at);
            if replayed.next_at().is_some() {
                shown = at;
            }
        }
    }
    Ok((replayed, shown))
}
