//! Builds a challenge from a lecturer's run. In a challenge, students take control of a run at some point (the
//! takeover), and must reach a goal with moves such as crashing a node.
//!
//! `split` divides the run into a scenario and a solution, [`proposals`](proposals()) lists the goals that the solution
//! reaches, and [`Review`] test-plays the result. The functions here store all of that in a [`Draft`].
//!
//! The lecturer's run is simulated for 10 s after the last move, or for as long as the lecturer watched it, up to 60 s
//! and 50,000 events. Students get twice that time, and at least 10 s after each of their moves. A goal that waiting
//! alone could reach, such as a given term or leader, has that time as its deadline, which the task states. Students
//! cannot intervene before the takeover.
//!
//! A draft's `file` is the JSON that is saved, and its `notes` are editor state. `ChallengeFile` and `ChallengeNotes`
//! are typed views of the two.

mod allowed;
mod error;
mod goal;
mod kept_texts;
mod proposals;
mod random_play;
mod review;
mod split;
pub mod words;

pub use allowed::{GROUPS, Group};
pub use error::ChallengeError;
pub use goal::Goal;
pub use kept_texts::{confirm_texts, unchecked_texts};
pub use proposals::{Proposal, proposals};
pub(super) use review::check_texts;
pub use review::{Review, text_error, without_goal, without_texts};
pub use split::{Takeover, takeovers};

use super::files::{ChallengeFile, ChallengeNotes, Fields, Header, Limits};
use super::{Draft, Kind};
use consensus_engine::learning::{Challenge, DocumentError};
use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::{Condition, Recording, Scenario, json, library, link};
use consensus_simulation::sorting::CompactSort;
use serde_json::{Value, json};

/// The maximum number of takeover points to try when looking for one that reproduces a script's violation.
const MAX_TAKEOVER_ATTEMPTS: usize = 40;

/// The highest move limit that a lecturer can set.
pub const MAX_MOVE_LIMIT: u16 = 1000;

/// The number of choices when a student is asked which rule a broken protocol variant omits.
const RULE_CHOICES: usize = 4;

/// Two rules count as the same if the Sørensen–Dice similarity of their texts reaches this value.
const SAME_RULE_SIMILARITY: f64 = 0.5;

/// Creates a challenge from a run. Students take over after `takeover` events, by default just before the lecturer's
/// first move. `tag` makes the challenge's id unique.
pub fn from_run(run: &Recording, takeover: Option<u32>, tag: u16) -> Result<Draft, ChallengeError> {
    let id = format!("{}-challenge-{tag:04x}", run.scenario.protocol.id);
    let mut draft = Draft::new(Kind::Challenge, json!({"version": 1, "id": id, "title": "", "mission": ""}));
    give_hints(&mut draft, true);
    let with_takeover = |takeover: Option<u32>| {
        let mut draft = draft.clone();
        set_run(&mut draft, run, takeover).map(|()| draft)
    };
    let first_attempt = with_takeover(takeover);
    let is_chosen_by_lecturer = takeover.is_some() || !run.interventions.is_empty();
    if is_chosen_by_lecturer || matches!(first_attempt, Err(ChallengeError::LongRun { .. })) {
        return first_attempt;
    }
    let reproduces_run = first_attempt.as_ref().is_ok_and(|draft| not_repeated(draft).is_none());
    if reproduces_run || violated_in(run).is_empty() {
        return first_attempt;
    }

    // The script violates a property, but the solution does not, because a script can act faster than a student.
    // Try later takeovers, which leave the fast part in the setup.
    for event in split::script_step_events(run).into_iter().take(MAX_TAKEOVER_ATTEMPTS) {
        if let Ok(candidate) = with_takeover(Some(event))
            && matches!(current_goal(&candidate), Some(Goal::Violated(_)))
        {
            return Ok(candidate);
        }
    }
    first_attempt
}

fn current_goal(draft: &Draft) -> Option<Goal> {
    Goal::of(&ChallengeFile::read(&draft.file).goal)
}

/// Returns the properties that a run violates, up to its cursor or to the end of its script.
fn violated_in(run: &Recording) -> Vec<Name> {
    let Ok(mut world) = Session::initial_world(run.clone()) else { return Vec::new() };
    let cursor = run.cursor.unwrap_or(u64::MAX);
    let is_manual = world.network().manual();
    loop {
        let should_continue = u64::from(world.events()) < cursor || is_manual || world.scripted();
        if !should_continue || !world.step() {
            break;
        }
    }
    proposals::violated(&world)
}

/// Returns a warning if the lecturer's run violates a property but replaying the solution does not.
pub fn not_repeated(draft: &Draft) -> Option<String> {
    ChallengeNotes::read(&draft.notes).not_repeated.as_deref().map(words::not_repeated)
}

/// Creates a draft from a built-in challenge. The copy gets a new id, to keep its marks and progress separate.
pub fn from_shipped(text: &str, tag: u16) -> Result<Draft, DocumentError> {
    let mut draft = Draft::new(Kind::Challenge, json::parse(text.as_bytes())?);
    let id = format!("{}-{tag:04x}", Challenge::from_json(text)?.id);
    Header::edit(&mut draft.file, |header| header.id = Some(id));
    Ok(draft)
}

/// Replaces the run of a draft. Keeps the lecturer's texts, and the goal if the new run reaches it. On error, the draft
/// is unchanged.
pub fn set_run(draft: &mut Draft, run: &Recording, takeover: Option<u32>) -> Result<(), ChallengeError> {
    let split = split::split_run(run, takeover)?;
    let mut next = draft.clone();
    kept_texts::record(&mut next);
    let takeover_event = split.takeover;
    ChallengeFile::edit(&mut next.file, |file| store_run(file, split));

    let proposed = proposals(&next);
    let lost_violation = unreproduced_violation(&next, run, &proposed);
    ChallengeNotes::edit(&mut next.notes, |notes| {
        notes.run = link::encode_long(run).ok();
        notes.takeover = Some(takeover_event);
        notes.not_repeated = lost_violation.map(|name| name.text().to_owned());
    });

    next = with_first_valid_goal(&next, &proposed).ok_or(ChallengeError::NoGoalReached)?;
    next.file = refresh_default_texts(draft, next.file);
    *draft = next;
    Ok(())
}

/// Writes the scenario, the solution and the moves that the solution needs into `file`.
fn store_run(file: &mut ChallengeFile, split: split::SplitRun) {
    let scenario = split.scenario.to_value();
    let old = Header::read(&file.scenario);
    let new = Header::read(&scenario);
    if new.protocol != old.protocol || new.variant != old.variant {
        file.rules = rule_choices(&split.scenario);
    }
    file.scenario = scenario;
    file.allow = Some(allowed::for_solution(&split.solution));
    // A solution has the JSON format of a scenario's script.
    file.solution = Scenario { script: split.solution, ..split.scenario }.to_value()["script"].take();
    // Clear the fields that describe the previous run.
    (file.impossible, file.why, file.twin, file.dead_ends) = Default::default();
}

/// Returns a property that the lecturer's moves in `run` violate, unless the draft's solution causes a violation too.
fn unreproduced_violation(draft: &Draft, run: &Recording, proposed: &[Proposal]) -> Option<Name> {
    if proposed.iter().any(|proposal| matches!(proposal.goal, Goal::Violated(_))) {
        return None;
    }
    let happens_without_moves =
        |name: &Name| scenario(draft).is_some_and(|setup| violated_in(&Recording::new(setup)).contains(name));
    violated_in(run).into_iter().find(|name| !happens_without_moves(name))
}

/// Returns the draft with the first goal that passes the review, trying its current goal before the `proposed` goals.
fn with_first_valid_goal(draft: &Draft, proposed: &[Proposal]) -> Option<Draft> {
    let with_current_goal = match current_goal(draft) {
        // Rewrite the condition, because its time window depends on the scenario.
        Some(goal) => with_goal(draft, &goal),
        None => draft.clone(),
    };
    let alternatives = proposed.iter().map(|proposal| with_goal(draft, &proposal.goal));
    std::iter::once(with_current_goal).chain(alternatives).find(|candidate| Review::begin(candidate).is_ok())
}

/// Returns the run that a draft was made from, and the number of events before the takeover. If that run was not
/// stored, replays the solution.
pub fn run_of(draft: &Draft) -> Result<(Recording, u32), ChallengeError> {
    if let ChallengeNotes { run: Some(run), takeover: Some(takeover), .. } = ChallengeNotes::read(&draft.notes) {
        let (recording, ..) = link::decode(&run)?;
        return Ok((recording, takeover));
    }
    let challenge = Challenge::from_json(&without_goal(draft).to_string())?;
    Ok((challenge.solved()?, challenge.open()?.world().events()))
}

/// Describes the goal of a draft as an English clause.
pub fn goal_in_words(draft: &Draft) -> Option<String> {
    let file = ChallengeFile::read(&draft.file);
    Some(Condition::from_json(&file.goal.to_string(), scenario_of(&file)?.nodes).ok()?.in_words())
}

/// Sets the maximum number of moves. `None` removes the limit.
pub fn limit_moves(draft: &mut Draft, max: Option<u16>) {
    kept_texts::record(draft);
    ChallengeFile::edit(&mut draft.file, |file| {
        Limits::edit(&mut file.limits, |limits| limits.interventions = max.map(|max| max.clamp(1, MAX_MOVE_LIMIT)));
        if file.limits == json!({}) {
            file.limits = Value::Null;
        }
    });
}

/// Returns the hints of a draft, in their order.
pub fn hints(draft: &Draft) -> Vec<String> {
    let ChallengeFile { hint, hints, .. } = ChallengeFile::read(&draft.file);
    hint.into_iter().chain(hints).collect()
}

/// Sets the hint at `index`, extending the list if necessary. Removes trailing empty hints.
pub fn set_hint(draft: &mut Draft, index: usize, text: String) {
    let mut hints = hints(draft);
    hints.resize(hints.len().max(index + 1), String::new());
    hints[index] = text;
    while hints.pop_if(|hint| hint.is_empty()).is_some() {}
    ChallengeFile::edit(&mut draft.file, |file| (file.hint, file.hints) = (None, hints));
}

/// Returns whether students get the hints. An imported file's hints may reveal the solution, so the lecturer must opt
/// in.
pub fn gives_hints(draft: &Draft) -> bool {
    ChallengeNotes::read(&draft.notes).gives_hints
}

fn give_hints(draft: &mut Draft, gives: bool) {
    ChallengeNotes::edit(&mut draft.notes, |notes| notes.gives_hints = gives);
}

/// Returns whether the same submission could be marked differently under two versions of a challenge.
pub fn marks_differ(one: &Draft, other: &Draft) -> bool {
    let rules = |draft: &Draft| (without_texts(draft), ChallengeFile::read(&draft.file).personal);
    rules(one) != rules(other)
}

/// Replaces the goal of a draft, and updates the generated texts to match.
pub fn set_goal(draft: &mut Draft, goal: &Goal) {
    kept_texts::record(draft);
    draft.file = refresh_default_texts(draft, with_goal(draft, goal).file);
}

/// Returns a copy of the draft with `check_quorum` on and the goal "no leader", if that goal is unreachable only
/// because an isolated leader never steps down.
pub fn with_quorum_check(draft: &Draft, proposed: &[Proposal]) -> Option<Draft> {
    let is_wanted = |proposal: &Proposal| matches!(proposal.goal, Goal::NoLeader(_));
    let setting = "/scenario/settings/check_quorum";
    if proposed.iter().any(is_wanted) || draft.file.pointer(setting)? != false {
        return None;
    }
    let mut next = draft.clone();
    next.set(setting, true.into());
    // The stored run was recorded without `check_quorum`, so it no longer applies.
    ChallengeNotes::edit(&mut next.notes, |notes| notes.run = None);
    let goal = proposals(&next).into_iter().find(is_wanted)?.goal;
    set_goal(&mut next, &goal);
    Some(next)
}

/// Allows or forbids a group of moves.
pub fn allow(draft: &mut Draft, group: &Group, on: bool) {
    kept_texts::record(draft);
    let mut file = draft.file.clone();
    ChallengeFile::edit(&mut file, |file| {
        let allowed = file.allow.get_or_insert_default();
        allowed.retain(|verb| !group.verbs.contains(&verb.as_str()));
        if on {
            allowed.extend(group.verbs.iter().map(|verb| (*verb).to_owned()));
        }
    });
    draft.file = refresh_default_texts(draft, file);
}

/// Returns the scenario of a draft.
pub fn scenario(draft: &Draft) -> Option<Scenario> {
    scenario_of(&ChallengeFile::read(&draft.file))
}

/// Returns the scenario in the file of a challenge.
fn scenario_of(file: &ChallengeFile) -> Option<Scenario> {
    match &file.scenario {
        Value::String(name) => library::find(name)?.try_scenario().ok(),
        scenario => Scenario::try_from_json(scenario.to_string()).ok(),
    }
}

fn with_goal(draft: &Draft, goal: &Goal) -> Draft {
    let mut next = draft.clone();
    if let Some(scenario) = scenario(draft) {
        ChallengeFile::edit(&mut next.file, |file| file.goal = goal.condition(&scenario));
    }
    next
}

/// Regenerates the title, mission and closing text of `file` from its goal and allowed moves. Keeps any text that the
/// lecturer had customised in `before`.
fn refresh_default_texts(before: &Draft, mut file: Value) -> Value {
    let defaults = |file: &ChallengeFile| Some(words::default_texts(&Goal::of(&file.goal)?, &scenario_of(file)?, file));
    let before = ChallengeFile::read(&before.file);
    let old_defaults = defaults(&before).unwrap_or_default();
    let old_texts = [before.title, before.mission, before.after];
    ChallengeFile::edit(&mut file, |file| {
        let Some(new_defaults) = defaults(file) else { return };
        let fields = [&mut file.title, &mut file.mission, &mut file.after];
        for (index, (field, new_default)) in fields.into_iter().zip(new_defaults).enumerate() {
            if old_texts[index].is_empty() || old_texts[index] == old_defaults[index] {
                *field = new_default;
            }
        }
    });
    file
}

/// Returns the choices for the question of which rule a broken variant omits: the right answer, then three distractors.
/// Returns an empty list for a correct protocol.
fn rule_choices(scenario: &Scenario) -> Vec<String> {
    let Some(broken) = scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant) else {
        return Vec::new();
    };
    // `P5a` and `P5b` are parts of one rule.
    let rule_number = |code: &'static str| code.trim_end_matches(|character: char| character.is_ascii_lowercase());
    // Two variants can break one rule in different ways.
    let differ = |one: &str, other: &str| strsim::sorensen_dice(one, other) < SAME_RULE_SIMILARITY;
    // Prefer distractors from the same protocol, then from protocols that solve the same problem.
    let mut protocols = registry::ALL.to_vec();
    protocols
        .compact_sort_by_key(|other| (other.id != scenario.protocol.id, other.problem != scenario.protocol.problem));
    let mut rules = vec![broken.rule];
    for other in protocols.iter().flat_map(|protocol| protocol.variants.iter()) {
        if rules.len() < RULE_CHOICES
            && rule_number(other.code) != rule_number(broken.code)
            && rules.iter().all(|rule| differ(rule, other.rule))
        {
            rules.push(other.rule);
        }
    }
    rules.into_iter().map(str::to_owned).collect()
}
