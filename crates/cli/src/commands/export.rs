//! `consensus export`: draws a simulated run as a figure or as slides.
//!
//! There are three figures: *rows* shows each node's state at one moment, *spacetime* shows the messages of an
//! interval, and a *storyboard* shows the key moments as panels. A *beat* is one narrated step of a run.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input::Source;
use crate::numbers::number;
use crate::{output, pdf, png};
use anyhow::{Context, Result, bail};
use consensus_engine::scenario::bounds;
use consensus_presentation::figure::{COLUMNS, Figure, Kind, Moment, Options, Request, Slides, WIDTH_MM, internal};
use std::io::{IsTerminal, stdout};
use std::path::{Path, PathBuf};

/// Print a figure of a run, or a slide for each beat: SVG, PNG, PDF or a Mermaid sequence diagram
#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    source: Source,
    /// What to draw; best is a storyboard for a run with faults, and otherwise spacetime [default: rows, or spacetime if an option of that diagram is given]
    #[arg(long, value_enum)]
    figure: Option<FigureName>,
    /// For a storyboard: a run with the same beginning, whose end becomes the last panel
    #[arg(long, value_name = "RUN")]
    otherwise: Option<String>,
    /// Mermaid is a sequence diagram of the interval [default: by the name of --output, otherwise svg]
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write to this file in place of standard output
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Fit the figure into a slide of 16:9, with type of at least 1/40 of its height
    #[arg(long)]
    slide: bool,
    /// Make a slide for each beat, up to 100: the pages of one PDF, or numbered files such as FILE-01.svg
    #[arg(long)]
    each_beat: bool,
    /// Draw this episode, such as an election or a command; standard error lists others [default: a scenario's point, or what a fault has caused, or the last one]
    #[arg(long, value_name = "N", value_parser = number(1, u32::MAX), conflicts_with_all = ["from_ms", "from_event"])]
    episode: Option<u32>,
    /// Begin the interval at this time, in place of an episode
    #[arg(long, value_name = "T", value_parser = number(0, bounds::AT_MS))]
    from_ms: Option<u64>,
    /// End the interval, or show the rows, at this time [default: the moment of the link, or the end of the run]
    #[arg(long, visible_alias = "at-ms", value_name = "T", value_parser = number(0, bounds::AT_MS))]
    to_ms: Option<u64>,
    /// Begin the interval with this event; the first one is 0
    #[arg(long, value_name = "N", value_parser = number(0, u32::MAX), conflicts_with = "from_ms")]
    from_event: Option<u32>,
    /// End the interval, or show the rows, after N events
    #[arg(long, value_name = "N", value_parser = number(0, u32::MAX), conflicts_with = "to_ms")]
    to_event: Option<u32>,
    /// The axis of the space–time diagram [default: rounds where they fit and no beginning is given; otherwise time or steps]
    #[arg(long, value_enum)]
    axis: Option<Axis>,
    /// Draw only these kinds of message, as in Prepare,Promise
    #[arg(long, value_name = "KINDS", value_delimiter = ',')]
    messages: Option<Vec<String>>,
    /// Whether to draw heartbeats and their replies [default: false; true for Mermaid with a beginning]
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    heartbeats: Option<bool>,
    /// The width of the space–time diagram or the storyboard on paper [default: 160]
    #[arg(long, value_name = "MM", value_parser = number(WIDTH_MM.0, WIDTH_MM.1))]
    width_mm: Option<u64>,
    /// Leave out all that reveals the outcome, as for an exam
    #[arg(long)]
    bare: bool,
    /// The width of a row, in log entries [default: up to 12, as far as print stays legible]
    #[arg(long, value_name = "N", value_parser = number(COLUMNS.0, COLUMNS.1))]
    columns: Option<u64>,
    /// The title in place of the scenario's; '' for none
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum FigureName {
    Rows,
    Spacetime,
    Storyboard,
    Best,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
pub(super) enum Format {
    Svg,
    Png,
    Pdf,
    Mermaid,
}

impl Format {
    /// Infers the format from the extension of `path`.
    pub(super) fn from_extension(path: &Path) -> Result<Format> {
        match path.extension().unwrap_or_default().to_ascii_lowercase().to_str() {
            Some("svg") => Ok(Format::Svg),
            Some("png") => Ok(Format::Png),
            Some("pdf") => Ok(Format::Pdf),
            Some("mmd" | "mermaid") => Ok(Format::Mermaid),
            _ => bail!("--output: expected a name that ends in .svg, .png, .pdf or .mmd, or else --format"),
        }
    }

    /// Fails if a binary format would be written to a terminal.
    pub(super) fn check_output(self, path: Option<&Path>) -> Result<()> {
        if matches!(self, Format::Png | Format::Pdf) && path.is_none() && stdout().is_terminal() {
            let name = if self == Format::Png { "PNG" } else { "PDF" };
            bail!("a terminal cannot show a {name}; name a file with --output");
        }
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Axis {
    Rounds,
    Time,
    Steps,
}

pub fn run(arguments: Arguments) -> Result<Exit> {
    let format = match (arguments.format, &arguments.output) {
        (Some(format), _) => format,
        (None, Some(path)) => Format::from_extension(path)?,
        (None, None) => Format::Svg,
    };
    format.check_output(arguments.output.as_deref())?;
    if format == Format::Mermaid && (arguments.slide || arguments.each_beat) {
        bail!("a slide is an SVG, a PNG or a PDF; Mermaid lays out its diagrams itself");
    }
    let request = figure_request(&arguments);
    let recording = arguments.source.recording()?;
    let left_at_us = recording.left_at_us;
    let mut session = crate::input::replay(recording)?;
    // A link can be made between two events. Use its time only if that is before the next event.
    let shown_us = left_at_us.filter(|time| session.next_at().is_none_or(|next| *time < next)).unwrap_or(0);
    let options = figure_options(&arguments)?;
    let path = arguments.output.as_deref();
    if arguments.each_beat {
        let title = request.title.as_ref().unwrap_or(&session.scenario().title);
        save_slides(&Slides::try_of(&session, shown_us, &request, &options)?, title, format, path)?;
    } else {
        save_figure(&Figure::try_with(&session, shown_us, &request, &options)?, format, path)?;
    }
    Ok(Exit::Success)
}

/// Collects the arguments that select the kind of figure and the interval that it shows.
fn figure_request(arguments: &Arguments) -> Request {
    let moment = |ms: Option<u64>, event: Option<u32>| match ms {
        Some(ms) => Some(Moment::Time(ms * 1000)),
        None => event.map(Moment::Event),
    };
    Request {
        kind: arguments.figure.map(|name| match name {
            FigureName::Rows => Kind::Rows,
            FigureName::Spacetime | FigureName::Storyboard | FigureName::Best => Kind::Spacetime,
        }),
        from: moment(arguments.from_ms, arguments.from_event),
        to: moment(arguments.to_ms, arguments.to_event),
        steps: match arguments.axis {
            Some(Axis::Steps) => Some(true),
            Some(Axis::Time) => Some(false),
            Some(Axis::Rounds) | None => None,
        },
        title: arguments.title.clone(),
        columns: arguments.columns,
        perspective: None,
    }
}

/// Collects the remaining drawing options, and reads the run given with `--otherwise`.
fn figure_options(arguments: &Arguments) -> Result<Options> {
    let mut options = Options::default();
    options.messages = arguments.messages.clone();
    options.heartbeats = arguments.heartbeats;
    options.width_mm = arguments.width_mm;
    options.bare = arguments.bare;
    options.rounds = arguments.axis == Some(Axis::Rounds);
    options.slide = arguments.slide;
    options.episode = arguments.episode.map(|number| number as usize);
    match arguments.figure {
        Some(FigureName::Best) => options.best = true,
        Some(name) => options.storyboard = matches!(name, FigureName::Storyboard),
        None => options.storyboard = arguments.otherwise.is_some(),
    }
    if let Some(source) = arguments.otherwise.clone() {
        options.otherwise = Some(Source { source }.recording()?);
    }
    Ok(options)
}

fn save_figure(figure: &Figure<'_>, format: Format, path: Option<&Path>) -> Result<()> {
    match format {
        Format::Svg => save(figure.svg().as_bytes(), path)?,
        Format::Png => save(&png::render(&figure.svg())?, path)?,
        Format::Pdf => {
            let document = internal::document(figure);
            save_pdf(std::slice::from_ref(document), &document.title, path)?;
        }
        Format::Mermaid => return save(figure.try_mermaid()?.as_bytes(), path),
    }
    figure.advice().iter().for_each(output::notice);
    Ok(())
}

/// Saves the slides as one PDF. For other formats, saves one numbered file per slide and prints its name.
fn save_slides(slides: &Slides, title: &str, format: Format, path: Option<&Path>) -> Result<()> {
    if format == Format::Pdf {
        save_pdf(internal::documents(slides), title, path)?;
    } else {
        let path =
            path.context("--each-beat: expected --output with a name for the numbered files, or --format pdf")?;
        let svgs = slides.svgs();
        for (svg, number) in svgs.iter().zip(1..) {
            let bytes = if format == Format::Png { png::render(svg)? } else { svg.as_bytes().to_vec() };
            let path = numbered_path(path, number, svgs.len());
            save(&bytes, Some(&path))?;
            output::print(path.display())?;
        }
    }
    slides.advice().iter().for_each(output::notice);
    Ok(())
}

/// Returns the path of one of `count` files, such as `run-07.svg`. Numbers are zero-padded, so that the names sort.
fn numbered_path(path: &Path, number: usize, count: usize) -> PathBuf {
    let mut name = path.file_stem().unwrap_or_default().to_owned();
    name.push(format!("-{number:0digits$}", digits = count.to_string().len().max(2)));
    path.with_file_name(name).with_added_extension(path.extension().unwrap_or_default())
}

pub(super) fn save_pdf(documents: &[internal::Document], title: &str, path: Option<&Path>) -> Result<()> {
    let (bytes, advice) = pdf::write(documents, title)?;
    save(&bytes, path)?;
    advice.iter().for_each(output::notice);
    Ok(())
}

/// Writes `bytes` to the file at `path`, or to standard output if `path` is `None`.
pub(super) fn save(bytes: &[u8], path: Option<&Path>) -> Result<()> {
    match path {
        Some(path) => std::fs::write(path, bytes).prefix_error(path.display()),
        None => output::write(|output| output.write_all(bytes)),
    }
}
