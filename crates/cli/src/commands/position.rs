//! `consensus position`: decides whether a *position* is reachable. A position is a protocol state that a user has
//! typed, such as the Raft logs in an exam question. The answer is printed as text or JSON, or drawn as a figure.

use super::export::{self, Format};
use crate::exit::Exit;
use crate::{input, output, png};
use anyhow::{Result, bail};
use consensus_position::address;
use consensus_position::figure::{Sheet, Shows, sheet};
use consensus_position::report::Report;
use consensus_simulation::scenario::bounds;
use std::path::{Path, PathBuf};

/// Check whether a state written as text (Raft logs, Paxos acceptors or a broadcast diagram) can occur, and what it
/// implies
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// A text file that describes the state, a playground link to the state (or a file containing one), or - for
    /// standard input
    #[arg(value_name = "FILE|LINK", value_hint = clap::ValueHint::FilePath)]
    source: String,
    /// Print the result as JSON, with links to the runs that demonstrate it
    #[arg(long, conflicts_with_all = ["figure", "format", "output", "slide"])]
    json: bool,
    /// Draw a figure instead of printing text, and exit with 0 regardless of the verdict [default: answer, if --format,
    /// --output or --slide is given]
    #[arg(long, value_enum)]
    figure: Option<FigureName>,
    /// The format of the figure [default: inferred from the extension of --output, or svg]
    #[arg(long, value_enum)]
    format: Option<ImageFormat>,
    /// Write the figure to this file instead of standard output
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Lay out the figure as a 16:9 slide
    #[arg(long)]
    slide: bool,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum FigureName {
    Question,
    Answer,
    Storyboard,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum ImageFormat {
    Svg,
    Png,
    Pdf,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let (name, text) = read_source(&arguments.source)?;
    let report = match Report::of(&text) {
        Ok(report) => report,
        Err(error) => {
            format!("{name}: {error}").lines().for_each(output::notice);
            return Ok(Exit::Error);
        }
    };
    if arguments.figure.is_some() || arguments.format.is_some() || arguments.output.is_some() || arguments.slide {
        let content = match arguments.figure {
            Some(FigureName::Question) => Shows::Question,
            Some(FigureName::Answer) | None => Shows::Answer,
            Some(FigureName::Storyboard) => Shows::Storyboard,
        };
        // `reading` describes the assumptions that the parser made about the text.
        let answer = report.answer.with_parser_assumptions(&report.reading);
        save_figure(&sheet(&report.position, &answer, content, arguments.slide), &arguments)?;
        if !report.reading.is_empty() {
            output::notice(&report.reading);
        }
        return Ok(Exit::Success);
    }
    if arguments.json {
        output::print_json(&report.json()?)?;
    } else {
        output::print(report.text())?;
    }
    let Some(possible) = report.answer.possible else {
        output::notice(format_args!("{name}: inconclusive: the search was not settled within its steps"));
        return Ok(Exit::Inconclusive);
    };
    Ok(Exit::verdict(!possible))
}

/// Returns the name of `source` for error messages, and its text. An existing file takes precedence over a link.
fn read_source(source: &str) -> Result<(&str, String)> {
    if !Path::new(source).exists() {
        if address::text(source).is_some() {
            return Ok(("the link", source.to_owned()));
        }
        if source.contains("://") || source.starts_with('#') {
            bail!("the address has no position in it");
        }
    }
    Ok((input::display_name(source), input::read_text(source, bounds::FILE_BYTES)?))
}

fn save_figure(sheet: &Sheet, arguments: &Arguments) -> Result<()> {
    let path = arguments.output.as_deref();
    let format = match (arguments.format, path) {
        (Some(ImageFormat::Svg), _) | (None, None) => Some(Format::Svg),
        (Some(ImageFormat::Png), _) => Some(Format::Png),
        (Some(ImageFormat::Pdf), _) => Some(Format::Pdf),
        (None, Some(path)) => Format::from_extension(path).ok(),
    };
    if let Some(format) = format {
        format.check_output(path)?;
    }
    match format {
        Some(Format::Svg) => export::save(sheet.svg().as_bytes(), path)?,
        Some(Format::Png) => export::save(&png::render(&sheet.svg())?, path)?,
        Some(Format::Pdf) => export::save_pdf(std::slice::from_ref(sheet.document()), &sheet.document().title, path)?,
        Some(Format::Mermaid) | None => {
            bail!("--output: expected a name that ends in .svg, .png or .pdf, or else --format");
        }
    }
    sheet.advice().iter().for_each(output::notice);
    Ok(())
}
