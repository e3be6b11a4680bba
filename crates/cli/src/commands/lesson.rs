//! `consensus lesson`: validates teaching material by parsing it and simulating its runs and solutions.
//!
//! A *lesson* is a guided sequence of steps, a *challenge* asks a student to steer a cluster to a goal, and a *practice
//! set* is a generated quiz. A *collection* is a course file, which holds such items and slide decks, either inline or
//! as references to other files.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input;
use crate::numbers::default_threads;
use crate::output::{notice, print};
use anyhow::{Result, bail};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::claim::Claim;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::grade::{grade, grade_claim};
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, Deck, DeckEntry, Document, Lesson, Slide};
use consensus_engine::session::Session;
use consensus_simulation::scenario::{bounds, json, link};
use consensus_teaching::collection::{Find, Name, Part};
use serde_json::Value;

/// Validate lessons, challenges and courses by simulating their runs and solutions
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The lesson, challenge, practice set or course files, or - for standard input
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
}

/// Checks every file, even if an earlier one has an error.
pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let mut exit = Exit::Success;
    for path in &arguments.files {
        let name = input::display_name(path);
        let checked =
            input::read_text(path, bounds::FILE_BYTES).and_then(|text| check_file(path, &text).prefix_error(name));
        match checked {
            Ok(kind) => print(format!("{name}: {kind} without mistakes"))?,
            Err(error) => {
                notice(error);
                exit = Exit::Error;
            }
        }
    }
    Ok(exit)
}

/// Detects the kind of a file from its fields, and checks it. Returns the kind, such as "a lesson".
fn check_file(path: &str, text: &str) -> Result<&'static str> {
    let json = json::parse(text.as_bytes())?;
    if PracticeSet::resembles(&json) {
        PracticeSet::read(&json)?;
        return Ok("a practice set");
    }
    match Document::from_json(text)? {
        Document::Challenge(challenge) => check_challenge(&challenge).map(|()| "a challenge"),
        Document::Lesson(lesson) => {
            lesson.check()?;
            Ok("a lesson")
        }
        Document::Progress(_) => bail!("the file is saved progress, which only the page reads"),
        Document::Collection(_) => {
            check_collection(&json, &|location| input::read_referenced_file(path, location)).map(|()| "a collection")
        }
    }
}

/// Checks the items of a collection. `find` loads those in other files. Items that ship with the program are skipped.
fn check_collection(collection: &Value, find: Find<'_>) -> Result<()> {
    for part in Part::ALL.into_iter().filter(|part| *part != Part::Scenario) {
        for (index, item) in part.items(collection).into_iter().enumerate() {
            let Some(name) = Name::of(part, item) else {
                let result = check_item(part, item, find);
                match part.field_in_group() {
                    // Errors in lessons and challenges already include an ID. Other items need their index.
                    Some(_) => result?,
                    None => result.prefix_error(format_args!("{}[{index}]", part.field()))?,
                }
                continue;
            };
            let found = name.find(find)?;
            if !found.location.shipped {
                check_item(part, &found.item, find).prefix_error(found.location.path)?;
            }
        }
    }
    check_slides(collection, find)
}

fn check_item(part: Part, item: &Value, find: Find<'_>) -> Result<()> {
    match part {
        Part::Lesson => Ok(Lesson::from_json(&item.to_string())?.check()?),
        Part::Challenge => check_challenge(&Challenge::from_json(&item.to_string())?),
        Part::Deck => check_slides(item, find),
        _ => Ok(part.check(item)?),
    }
}

fn check_slides(collection: &Value, find: Find<'_>) -> Result<()> {
    let entries = Deck::from_json(&collection.to_string())?.into_iter().flat_map(|deck| deck.entries);
    for (index, entry) in entries.enumerate() {
        check_slide(entry, find).prefix_error(format_args!("scenarios[{index}]"))?;
    }
    Ok(())
}

/// Checks that a slide's run can be opened, and that it reaches every event at which the narration pauses.
fn check_slide(entry: DeckEntry, find: Find<'_>) -> Result<()> {
    let Slide { run, narration } = match entry {
        DeckEntry::Slide(slide) => slide,
        DeckEntry::Plain(_) => return Ok(()),
        DeckEntry::File(name) => match Name::new(Part::Scenario, name).find(find)?.item {
            Value::String(link) => Slide::of(Run::Link(link)),
            scenario => Slide::of(Run::from_file(&scenario.to_string())?),
        },
    };
    let (recording, warning) = match run {
        Run::Scenario(scenario) => {
            Session::try_new(scenario.checked()?)?;
            return Ok(());
        }
        Run::Link(text) => link::decode(&text)?,
    };
    warning.into_iter().for_each(notice);
    let mut session = Session::open(recording)?;
    let Some(last_stop) = narration.and_then(|narration| Some(narration.stops.last()?.event)) else { return Ok(()) };
    session.seek(last_stop);
    let events = session.world().events();
    if events < last_stop {
        bail!("stops: the run ends after {events} events, before the last stop");
    }
    Ok(())
}

/// Checks that the reference solution solves the challenge or, if the challenge is declared impossible, that the model
/// checker finds no solution within its bounds. A handout (the students' copy) has no solution to check.
fn check_challenge(challenge: &Challenge) -> Result<()> {
    if challenge.handout {
        return Ok(());
    }
    challenge.check_dead_ends()?;
    let grade = match challenge.solution {
        Solution::Steps(_) => grade(challenge, &challenge.solved()?),
        Solution::Impossible { .. } => grade_claim(challenge, default_threads())?,
    };
    // A mismatch means that the challenge allows moves that the checker's bounds omit. By itself, it is only a warning.
    let mismatch = Claim::of(challenge)?.and_then(|claim| claim.mismatch);
    let Some(reason) = grade.reasons.first() else {
        if let Some(mismatch) = mismatch {
            notice(format_args!("{}: {mismatch}", challenge.id));
        }
        return Ok(());
    };
    let mismatch = mismatch.map_or(String::new(), |mismatch| format!("{mismatch}; "));
    bail!("{}: {mismatch}the reference solution is not met: {}", challenge.id, reason.sentence)
}
