// Says which of the Rust modules the opening run needs. Any list gives a program that works: it decides only how fast the page
// starts. `tests/e2e/start.test.mjs` fails if the opening run has to wait for the rest.

/**
 * @param {string} parent
 * @param {string} names
 */
const within = (parent, names) => names.split(/\s+/).map((name) => `${parent}::${name}`);

const OTHER_PROTOCOLS = "paxos multi_paxos zab vr floodset ben_or lamport floodset_log ben_or_log pbft";

/** The modules and functions that can arrive later. */
export const LATER = [
  ...within("consensus_protocols", "erased::handlers protocol::two_faced"),
  ...within("consensus_protocols::protocols", `${OTHER_PROTOCOLS} causal dissemination sequencer`),
  ...within("consensus_simulation", "catalogue properties::linearizable"),
  ...within("consensus_engine", "comparison learning"),
  ...within("consensus_stage", "algorithm check clients compare details events map"),
  ...within("consensus_stage::command", "chart cost journey progress states suggestions words"),
  ...within("consensus_stage::protocols", `${OTHER_PROTOCOLS} broadcast`),
  ...within("consensus_presentation", "position search teaching"),
  ...within("consensus_playground::browser", "app::dialog canvas::drawing canvas::spacetime checker components courses download drafts js learner print workbench"),
  ...within("consensus_playground::browser::actions", "challenge course deck files homework learning::bookmark learning::versions position practice steps"),
  ...within("consensus_playground::browser::components", "pages::page"),
  "consensus_audit",
  "consensus_checker",
  "consensus_figures",
  "consensus_position",
  "consensus_workbench",
];

/** What the opening run needs within those. */
export const NEEDED = [
  "consensus_figures::drawing::path",
  ...within("consensus_playground::browser::courses", "kept store"),
  ...within(
    "consensus_playground::browser::components",
    "announcer beats changes clock command curve deck focus glossary headline help keys liars link logical_clocks logs lookahead making network pages picture run stage symbols top",
  ),
];

const IS_LATER = new Map([...LATER.map((path) => /** @type {const} */ ([path, true])), ...NEEDED.map((path) => /** @type {const} */ ([path, false]))]);

/**
 * Returns whether a function can arrive later. The longest listed beginning of a path decides.
 * @param {string} name Its demangled name.
 */
export function isLater(name) {
  return definingPaths(name).some((path) => path.reduce((later, _, end) => IS_LATER.get(path.slice(0, end + 1).join("::")) ?? later, false));
}

/**
 * Returns the paths that say where a function is defined: its own, or those of its type and its trait. Compilers differ in the
 * hashes and the generic arguments that they put into a name, so both are left out.
 * @param {string} name
 */
function definingPaths(name) {
  let [kept, depth] = ["", 0];
  for (const letter of name.replace(/\[[\da-f]+\]|->/g, "")) {
    if (letter === "<" && (depth > 0 || /[\w:]$/.test(kept))) depth += 1;
    else if (depth === 0) kept += letter;
    else if (letter === ">") depth -= 1;
  }
  return (kept.match(/\w+(::\w+)+/g) ?? []).map((path) => path.split("::"));
}
