//! The engine on the command line. See `headless --help`.

use consensus_engine::checker::cluster::bounds::UNCOUNTED;
use consensus_engine::checker::cluster::{self, EnabledReductions, Goal, Origin, Question, start};
use consensus_engine::checker::{Bounds, Order};
use consensus_engine::checker::{answer, request};
use consensus_engine::properties::{Name, Property, Status, linearizable};
use consensus_engine::protocol::{MAX_NODES, NodeId, NodeSet};
use consensus_engine::protocols::registry;
use consensus_engine::report::Report;
use consensus_engine::scenario::{Condition, Disk, Network, Recording, Scenario, Stop, bounds, link};
use consensus_engine::session::Session;
use consensus_engine::simulation::EndReason;
use consensus_engine::{catalogue, evaluation, report, storm, swarm};
use lexopt::prelude::*;
use std::process::ExitCode;

#[path = "headless/learning.rs"]
mod learning;

/// Threads that search together would often wait for the standard allocator.
#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const HELP: &str = "\
Runs, checks and compares consensus protocols without a browser.

headless run FILE|LINK [OPTION]...     run a scenario and print the report
headless link FILE [--at-ms T]         print the link of a scenario, which opens at its moment or at T
headless scenario FILE|LINK            print the run as a scenario file
headless explain FILE|LINK --event N   print the events that led to event N
headless check FILE|LINK [OPTION]...   search all runs of a scenario within bounds
headless swarm --protocol P [--variant V] [--runs N] [--seed S]
                                       run random scenarios with faults and print those that fail
headless storm FILE [--protocols A,B]  run a scenario on each protocol that replicates a log and survives the
                                       crash of a minority, and print a table
headless history FILE|LINK             print the operations of the clients as JSON lines
headless linearize FILE                decide whether a history is linearizable
headless list                          print all protocols and their settings as JSON
headless grade FILE LINK               decide whether a run meets the challenge in a file
headless grade FILE --submissions TABLE [--json]
                                       grade a class: a table with a link in each line
headless grade FILE --solution         print the link of the reference solution
headless lesson FILE...                check and play lessons, challenges and collections

Options of run:
  --brief                  print about 25 lines, with numbers in place of lists
  --until CONDITION        stop as soon as the condition holds, such as '{\"leader\": \"any\"}'
  --at STEP                stop after this step of the script; the first one is 0

Options of check:
  --at EVENT               start after this event of the run, not at its start
  --crashes K              the number of crashes; --crashes-at NODES: at these nodes only; --restarts: with restarts,
                           even if the protocol assumes that crashed nodes stay down
  --lost-disks N           the number of crashes that lose the disk
  --timeouts N             the number of timeouts of each kind at each node; also TIMER=N and TIMER@NODE=N
  --epochs N  --commands N  --retries N  --clients-stay
  --goal GOAL              reach this state first; can be given several times
  --property NAME          judge this property only
  --max-states N  --max-depth N  --max-mb N  --threads N  --dfs
  --no-REDUCTION           without a reduction: set, own-messages, fused-restarts, idle-timeouts, learners,
                           silent-crashes, timer-order, symmetry, latest, normal
  --json                   print the answer as JSON
  --out FILE               write the counterexample as a scenario

Exit codes: 0 success; 2 wrong input, with one line on standard error; 3 a promised property is violated, or a
challenge is not met; 4 an expectation is not met.";

const COMMANDS: &str = "run, check, link, scenario, explain, swarm, storm, history, linearize, list, grade and \
                        lesson";

/// The greatest size of a history file in bytes. A million operations of the usual length fit.
const HISTORY_BYTES: usize = 128 << 20;

/// Wrong input, explained in one sentence.
struct BadInput(String);

impl From<lexopt::Error> for BadInput {
    fn from(error: lexopt::Error) -> Self {
        BadInput(error.to_string())
    }
}

impl From<String> for BadInput {
    fn from(sentence: String) -> Self {
        BadInput(sentence)
    }
}

fn main() -> ExitCode {
    match command() {
        Ok(code) => code,
        Err(BadInput(sentence)) => {
            eprintln!("{}", sentence.replace('\n', " "));
            ExitCode::from(2)
        }
    }
}

fn command() -> Result<ExitCode, BadInput> {
    let asks_for_help = std::env::args_os().skip(1).any(|argument| argument == "--help" || argument == "-h");
    let mut parser = lexopt::Parser::from_env();
    let name = match parser.next()? {
        _ if asks_for_help => "help".to_owned(),
        Some(Value(name)) => name.string()?,
        None => "help".to_owned(),
        Some(other) => return Err(other.unexpected().into()),
    };
    match name.as_str() {
        "help" => {
            print(HELP);
            Ok(ExitCode::SUCCESS)
        }
        "run" => run(&mut parser),
        "check" => check(&mut parser),
        "link" => make_link(&mut parser),
        "scenario" => make_scenario(&mut parser),
        "explain" => explain(&mut parser),
        "swarm" => run_swarm(&mut parser),
        "storm" => run_storm(&mut parser),
        "history" => {
            print(report::history(open(&one(&mut parser)?)?.world()).trim_end());
            Ok(ExitCode::SUCCESS)
        }
        "linearize" => linearize(&mut parser),
        "grade" => learning::grade(&mut parser),
        "lesson" => learning::check(&mut parser),
        "list" => {
            none(&mut parser)?;
            print(&catalogue::json());
            Ok(ExitCode::SUCCESS)
        }
        _ => Err(BadInput(format!("{name}: no such command; there are {COMMANDS}"))),
    }
}

/// Prints a line. A closed standard output is no error.
fn print(text: &str) {
    use std::io::Write;
    let _ = writeln!(std::io::stdout(), "{text}");
}

fn none(parser: &mut lexopt::Parser) -> Result<(), BadInput> {
    match parser.next()? {
        None => Ok(()),
        Some(other) => Err(other.unexpected().into()),
    }
}

/// Returns the file or the link that a command needs.
fn required(source: Option<String>) -> Result<String, BadInput> {
    source.ok_or_else(|| BadInput("expected a file or a link; see `headless --help`".to_owned()))
}

fn one(parser: &mut lexopt::Parser) -> Result<String, BadInput> {
    let value = match parser.next()? {
        Some(Value(value)) => Some(value.string()?),
        Some(other) => return Err(other.unexpected().into()),
        None => None,
    };
    let value = required(value)?;
    none(parser)?;
    Ok(value)
}

fn read(path: &str, most: usize) -> Result<Vec<u8>, BadInput> {
    use std::io::Read;
    let file = std::fs::File::open(path).map_err(|error| BadInput(format!("{path}: {error}")))?;
    let mut bytes = Vec::new();
    // Reading one byte more than allowed is enough, even for an endless file.
    file.take(most as u64 + 1).read_to_end(&mut bytes).map_err(|error| BadInput(format!("{path}: {error}")))?;
    if bytes.len() > most {
        return Err(BadInput(format!("{path}: larger than {most} bytes")));
    }
    Ok(bytes)
}

/// Reads a recording from a link, a scenario file, or a file that holds a link.
fn recording(source: &str) -> Result<Recording, BadInput> {
    if source.contains("://") && !source.contains("#v") {
        return Err(BadInput("the address has no run in it".to_owned()));
    }
    let mut link = source.to_owned();
    if std::path::Path::new(source).exists() || !source.contains("#v") {
        let file = read(source, bounds::FILE_BYTES)?;
        link = String::from_utf8_lossy(&file).into_owned();
        if link.trim_start().starts_with('{') || !link.contains("#v") {
            return Ok(Recording::new(Scenario::from_json(file)?));
        }
    }
    let (recording, notice) = link::decode(&link)?;
    if let Some(notice) = notice {
        eprintln!("{notice}");
    }
    Ok(recording)
}

fn open(source: &str) -> Result<Session, BadInput> {
    let session = Session::open(recording(source)?)?;
    match session.world().ended() {
        Some(EndReason::Refused(sentence)) => Err(BadInput(sentence.clone())),
        _ => Ok(session),
    }
}

fn run(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let (mut source, mut brief, mut until, mut at) = (None, false, None, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("brief") => brief = true,
            Long("until") => until = Some(parser.value()?.string()?),
            Long("at") => at = Some(number(parser, "at", 0, bounds::STEPS as u64)? as usize),
            Value(value) if source.is_none() => source = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let source = required(source)?;
    let recording = recording(&source)?;
    let cursor = recording.cursor;
    let mut world = Session::start(recording)?;
    let mut unmet = None;
    if let Some(text) = until {
        let condition = Condition::from_json(&text, world.scenario().nodes);
        let condition = condition.map_err(|sentence| format!("--until: {sentence}"))?;
        if !evaluation::run_until(condition, &mut world) {
            unmet = Some("--until: the run ended before the condition held".to_owned());
        }
    } else if let Some(step) = at {
        while world.next_step() <= step && world.step() {}
        if world.next_step() <= step {
            unmet = Some(format!("--at: the run ended before step {step} of the script"));
        }
    } else {
        while cursor.is_none_or(|cursor| u64::from(world.events()) < cursor) && world.step() {}
    }
    match world.ended() {
        Some(EndReason::Refused(sentence)) => return Err(BadInput(sentence.clone())),
        Some(EndReason::Unmet(sentence)) => unmet = Some(sentence.clone()),
        _ => {}
    }
    let report = Report::of(&world);
    print(&if brief { report.brief_json() } else { report.json() });
    if let Some(sentence) = unmet {
        eprintln!("{sentence}");
        return Ok(ExitCode::from(4));
    }
    Ok(if report.violated() { ExitCode::from(3) } else { ExitCode::SUCCESS })
}

fn check(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let (mut source, mut out, mut json, mut at) = (None, None, false, None);
    let (mut question, mut order) = (Question::default(), Order::Breadth);
    let mut bounds = Bounds { bytes: 3 << 30, ..Bounds::NONE };
    let mut threads = std::thread::available_parallelism().map_or(1, usize::from);
    let (mut timeouts, mut goals): (Vec<String>, Vec<String>) = Default::default();
    while let Some(argument) = parser.next()? {
        match argument {
            Long("crashes") => question.bounds.crashes = number(parser, "crashes", 0, 255)? as u8,
            Long("crashes-at") => {
                let nodes = parser.value()?.string()?;
                let node = |text: &str| text.parse().ok().filter(|node| usize::from(*node) < MAX_NODES).map(NodeId);
                let nodes: Option<NodeSet> = nodes.split(',').map(node).collect();
                question.bounds.crashes_at =
                    Some(nodes.ok_or_else(|| "--crashes-at: expected nodes, as 0,2".to_owned())?);
            }
            Long("lost-disks") => question.bounds.lost_disks = number(parser, "lost-disks", 0, 15)? as u8,
            Long("restarts") => question.bounds.restarts = true,
            Long("retries") => question.bounds.retries = number(parser, "retries", 0, 15)? as u8,
            Long("clients-stay") => question.bounds.clients_stay = true,
            Long("timeouts") => timeouts.push(parser.value()?.string()?),
            Long("epochs") => question.bounds.epochs = Some(number(parser, "epochs", 0, u64::MAX)?),
            Long("commands") => question.bounds.commands = number(parser, "commands", 0, 255)? as u8,
            Long("max-states") => bounds.states = number(parser, "max-states", 0, u64::MAX)?,
            Long("max-depth") => bounds.depth = number(parser, "max-depth", 0, u32::MAX.into())? as u32,
            Long("max-mb") => bounds.bytes = number(parser, "max-mb", 0, u64::MAX)?.saturating_mul(1 << 20),
            Long("property") => {
                let name = parser.value()?.string()?;
                question.only.push(Name::of(&name).ok_or_else(|| format!("--property: there is no {name:?}"))?);
            }
            Long("goal") => goals.push(parser.value()?.string()?),
            Long("threads") => threads = number(parser, "threads", 1, u64::MAX)? as usize,
            Long("dfs") => order = Order::Depth,
            Long("json") => json = true,
            Long("at") => at = Some(number(parser, "at", 0, u32::MAX.into())? as u32),
            Long("out") => out = Some(parser.value()?.string()?),
            Long(option) if option.starts_with("no-") => without(&mut question.reductions, &option[3..])?,
            Value(value) if source.is_none() => source = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let source = required(source)?;
    let recording = recording(&source)?;
    let scenario = recording.scenario.clone();
    for text in timeouts {
        let number = |text: &str| match text {
            "free" => Ok(u8::MAX),
            text => text.parse::<u8>().ok().filter(|most| *most < UNCOUNTED).ok_or_else(|| {
                format!("--timeouts: expected a number up to {}, or free, found {text:?}", UNCOUNTED - 1)
            }),
        };
        let Some((name, most)) = text.split_once('=') else {
            question.bounds.timeouts = number(&text)?;
            continue;
        };
        request::bound_timer(&mut question.bounds, name, number(most)?, &scenario)
            .map_err(|sentence| format!("--timeouts: {sentence}"))?;
    }
    for goal in goals {
        let goal = Goal::parse(&goal, scenario.nodes).map_err(|sentence| format!("--goal: {sentence}"))?;
        question.bounds.goals.push(goal);
    }
    refuse_contradictions(&question, &scenario)?;
    let session = match at {
        Some(event) => Some(Session::open(Recording { cursor: Some(event.into()), ..recording })?),
        None => None,
    };
    let origin = match (&session, at) {
        (Some(session), Some(event)) if session.world().events() < event => {
            return Err(BadInput(format!("--at: the run has {} events", session.world().events())));
        }
        (Some(session), _) => Origin::Run(session.world()),
        (None, _) => Origin::Start(&scenario),
    };
    let answer = answer::ask_from(origin, &question, order, bounds, threads)?;
    print(&if json { answer.json() } else { answer.text() });
    let found = answer
        .counterexample
        .as_ref()
        .and_then(|found| Some((found.run.as_ref().ok()?.file.as_ref()?, found.property)));
    if let (Some(path), Some((file, property))) = (out, found) {
        std::fs::write(&path, at_leisure(file, property)?.to_json()).map_err(|error| format!("{path}: {error}"))?;
    }
    Ok(if answer.violated() { ExitCode::from(3) } else { ExitCode::SUCCESS })
}

/// Returns a counterexample for a person to watch: it opens at its start, and messages and writes take time, unless it would
/// no longer violate the property.
fn at_leisure(file: &Scenario, property: &str) -> Result<Scenario, BadInput> {
    let file = Scenario { opens_at_us: Some(0), ..file.clone() };
    let network = Network { min_us: 1000, ..file.network };
    // The writes are events, too.
    let stop = Stop { at_us: None, events: None, quiescent: true };
    let slow = Scenario { network, disk: Disk::default(), stop, ..file.clone() };
    let mut session = Session::new(slow.clone())?;
    session.run();
    let violates = |it: &Property| it.name == property && matches!(it.status, Status::Violated { .. });
    Ok(if session.properties().iter().any(violates) { slow } else { file })
}

/// Reads the value of `--option`.
fn number(parser: &mut lexopt::Parser, option: &str, least: u64, most: u64) -> Result<u64, BadInput> {
    let text = parser.value()?.string()?;
    let number = text.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| BadInput(format!("--{option}: expected a number from {least} to {most}, found {text:?}")))
}

/// Refuses bounds that contradict each other: their verdict would say less than it seems to.
fn refuse_contradictions(question: &Question, scenario: &Scenario) -> Result<(), BadInput> {
    let cluster::ClusterBounds { crashes, crashes_at, lost_disks, .. } = &question.bounds;
    let last = NodeId(scenario.nodes - 1);
    if crashes_at.is_some_and(|nodes| nodes.iter().any(|node| node > last)) {
        return Err(BadInput(format!("--crashes-at: the nodes are 0 to {}", last.0)));
    }
    if crashes_at.is_some() && *crashes == 0 {
        return Err(BadInput("--crashes-at: no node crashes without --crashes".to_owned()));
    }
    if lost_disks > crashes {
        return Err(BadInput(format!("--lost-disks: only a crash loses a disk, and --crashes is {crashes}")));
    }
    let unjudged = question.only.iter().find(|name| !start::judges(scenario.protocol, **name));
    match unjudged {
        Some(name) => {
            Err(BadInput(format!("--property: the search cannot judge {} of {}", name.text(), scenario.protocol.title)))
        }
        None => Ok(()),
    }
}

/// Switches a reduction off.
fn without(reductions: &mut EnabledReductions, name: &str) -> Result<(), BadInput> {
    let reduction = request::named(reductions, name);
    *reduction.ok_or_else(|| format!("--no-{name}: there is no such reduction"))? = false;
    Ok(())
}

fn make_link(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let (mut source, mut at_ms) = (None, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("at-ms") => at_ms = Some(number(parser, "at-ms", 0, bounds::AT_MS)?),
            Value(value) if source.is_none() => source = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let source = required(source)?;
    let mut recording = recording(&source)?;
    let opens_at_us = recording.scenario.opens_at_us.filter(|_| recording.cursor.is_none());
    if let Some(at_us) = at_ms.map(|ms| ms * 1000).or(opens_at_us) {
        let mut session = Session::open(Recording { cursor: None, ..recording })?;
        session.seek_time(at_us);
        recording = session.recording();
        recording.left_at_us = (recording.cursor.is_some() && at_us > session.world().now()).then_some(at_us);
    }
    print(&link::encode(&recording)?);
    Ok(ExitCode::SUCCESS)
}

fn make_scenario(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let mut recording = recording(&one(parser)?)?;
    if recording.cursor.is_some_and(|events| events > 0) {
        let at_us = Session::open(recording.clone())?.world().now().max(recording.left_at_us.unwrap_or(0));
        recording.scenario.opens_at_us = Some(at_us.div_ceil(1000).min(bounds::AT_MS) * 1000);
    }
    print(Session::as_scenario(recording)?.to_json().trim_end());
    Ok(ExitCode::SUCCESS)
}

fn explain(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let (mut source, mut event) = (None, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("event") => event = Some(parser.value()?.parse::<u32>()?),
            Value(value) if source.is_none() => source = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let source = required(source)?;
    let event = event.ok_or_else(|| BadInput("--event: expected the number of an event".to_owned()))?;
    let session = open(&source)?;
    let Some(past) = session.past(event) else {
        return Err(BadInput(format!(
            "--event: the run has events 0 to {}",
            session.world().events().saturating_sub(1)
        )));
    };
    for number in past {
        let at = session.head().trace().events[number as usize].at;
        let line = session.line(number).unwrap_or_default();
        print(&format!("{number:>7} {:>12} ms  {line}", format!("{}.{:03}", at / 1000, at % 1000)));
    }
    Ok(ExitCode::SUCCESS)
}

fn run_swarm(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let (mut protocol, mut variant, mut runs, mut seed) = (None, "correct".to_owned(), 1000u64, 1u64);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("protocol") => protocol = Some(parser.value()?.string()?),
            Long("variant") => variant = parser.value()?.string()?,
            Long("runs") => runs = parser.value()?.parse()?,
            Long("seed") => seed = parser.value()?.parse()?,
            other => return Err(other.unexpected().into()),
        }
    }
    let info = protocol.and_then(|id| registry::find(&id)).ok_or_else(|| {
        let known: Vec<_> = registry::ALL.iter().map(|info| info.id).collect();
        BadInput(format!("--protocol: expected one of {}", known.join(", ")))
    })?;
    let ids = || std::iter::once("correct").chain(info.variants.iter().map(|variant| variant.id));
    let variant = ids()
        .find(|id| *id == variant)
        .ok_or_else(|| BadInput(format!("--variant: expected one of {}", ids().collect::<Vec<_>>().join(", "))))?;
    let (mut done, mut events, mut failures) = (0u64, 0u64, 0u32);
    for seed in (0..runs).map(|run| seed.wrapping_add(run)) {
        let scenario = swarm::generate(info, variant, seed);
        let outcome = swarm::judge(&scenario).map_err(|sentence| format!("seed {seed}: {sentence}"))?;
        done += 1;
        events += u64::from(outcome.events);
        let Some(failure) = outcome.failure else { continue };
        failures += 1;
        let smallest = swarm::minimize(&scenario, &failure.property);
        let why = swarm::judge(&smallest)?.failure.map_or(failure.why, |failure| failure.why);
        print(&format!("seed {seed}: {} is violated: {why}", failure.property));
        print(&smallest.to_json());
        if failures == 10 {
            print("10 seeds failed; the rest was not run");
            break;
        }
    }
    print(&format!("{}, {variant}: {done} runs, {events} events, {failures} failed", info.id));
    Ok(if failures > 0 { ExitCode::from(3) } else { ExitCode::SUCCESS })
}

fn run_storm(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let (mut source, mut chosen) = (None, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("protocols") => chosen = Some(parser.value()?.string()?),
            Value(value) if source.is_none() => source = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let source = required(source)?;
    let scenario = recording(&source)?.scenario;
    let known = || storm::protocols().map(|info| info.id).collect::<Vec<_>>().join(", ");
    let named = |id: &str| {
        let info = storm::protocols().find(|info| info.id == id);
        info.ok_or_else(|| {
            let needed = "replicates a log and survives the crash of a minority";
            BadInput(format!("--protocols: {id:?} is not a protocol that {needed}; choose from {}", known()))
        })
    };
    let protocols = match &chosen {
        Some(ids) => ids.split(',').map(named).collect::<Result<Vec<_>, BadInput>>()?,
        None => storm::protocols().collect(),
    };
    let mut rows = Vec::new();
    for info in protocols {
        let session = storm::run(&scenario, info).map_err(|sentence| format!("{source}: {}: {sentence}", info.id))?;
        if let Some(EndReason::Refused(sentence)) = session.world().ended() {
            return Err(BadInput(format!("{source}: {}: {sentence}", info.id)));
        }
        rows.push(storm::StormResult::of(session.world()));
    }
    print(storm::table(&rows).trim_end());
    let violated = rows.iter().any(|row| row.violated.is_some());
    Ok(if violated { ExitCode::from(3) } else { ExitCode::SUCCESS })
}

fn linearize(parser: &mut lexopt::Parser) -> Result<ExitCode, BadInput> {
    let path = one(parser)?;
    let bytes = read(&path, HISTORY_BYTES)?;
    let text = String::from_utf8(bytes).map_err(|_| format!("{path}: not UTF-8 text"))?;
    let history = linearizable::parse(&text).map_err(|sentence| format!("{path}: {sentence}"))?;
    let verdict = linearizable::check(&history);
    print(&serde_json::to_string(&verdict).map_err(|error| error.to_string())?);
    match verdict.linearizable {
        Some(true) => Ok(ExitCode::SUCCESS),
        Some(false) => Ok(ExitCode::from(3)),
        None => Err(BadInput(format!("{path}: the search was not settled within its steps"))),
    }
}
