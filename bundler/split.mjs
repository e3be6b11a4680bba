// Splits the Rust program into the part that plays the opening run, and the rest. `www/scripts/loader/parts.js` joins them.
//
// Each part imports the functions of the other that it calls, and the rest shares the first part's memory, tables and stack.
// So the list below decides only how fast the page starts: any list gives a program that works.
import binaryen from "binaryen";
import { FIRST_PART, REST } from "../www/scripts/loader/names.mjs";
import { similarOrder } from "./similar.mjs";

/** The modules that the opening run does not need. A function goes to the rest if its name has one, or if only those call it. */
const LATER = {
  engine: `audit checker learning swarm comparison catalogue erased::handlers properties::linearizable
    protocols::(paxos|multi_paxos|zab|vr|floodset|ben_or|sequencer|causal|dissemination|lamport|floodset_log|ben_or_log|pbft) protocol::two_faced`,
  presentation: `message_log teaching search figure spacetime clients compare map check scenarios::thumbnail algorithm details events
    command::(chart|cost|journey|progress|states|suggestions|words)
    protocols::(paxos|multi_paxos|zab|vr|floodset|ben_or|broadcast|lamport|floodset_log|ben_or_log|pbft)`,
  playground: `app::dialog checker js workbench courses::(?!kept|store) download drafts learner canvas::spacetime
    actions::(challenge|course|deck|files|homework|learning::versions|practice|steps)
    components::(algorithm|attempts|branches|challenge|challenge_editor|check|claim|clients|compare|cost_chart|course|details|draft_field|drafts|editor|events|figure|file|filter|front_page|handout|homework|inspector|judging|known_values|lesson|lessons|licences|map|marks|message_log|messages|more|orders|pages::page|pan_zoom|paper|partition|png|practice|properties|remember|scenarios|search|settings|share|spacetime|steps|teach|terms|test|votes|workbench|worksheet)`,
  workbench: "\\w+",
};
/** A smaller function stays, and so does one that only frees memory: the compiler merges such functions across modules. */
const SMALL_BYTES = 150;
const IS_LATER = new RegExp(
  Object.entries(LATER).map(([crate, modules]) => `consensus_${crate}::(${modules.split(/\s+/).join("|")})\\b`).join("|"),
);

/** A larger program is that of a quick build, which is not worth the time of a split or of the best compression. */
export const LARGE_BYTES = 10_000_000;
const EMPTY = Buffer.from("\0asm\x01\0\0\0");

/**
 * Returns the program without the names of its functions, and its two parts by their paths in the site.
 * @param {Buffer} program It must have those names.
 */
export function split(program) {
  if (program.length > LARGE_BYTES) return { whole: program, parts: new Map([[FIRST_PART, program], [REST, EMPTY]]) };
  const [first, rest] = [program, program].map((bytes) => binaryen.readBinary(bytes));
  for (const part of [first, rest]) part.setFeatures(FEATURES);
  const whole = Buffer.from(first.emitBinary());
  const defined = functions(first).filter(({ module }) => !module);
  const keys = new Map(defined.map(({ name }, number) => [name, number.toString(36)]));

  /**
   * Lets a part import these functions from the other one, and drops what it no longer needs. Returns those that it calls.
   * @param {binaryen.Module} part
   * @param {string} other
   * @param {binaryen.FunctionInfo[]} moved
   */
  function leaveTo(part, other, moved) {
    for (const { name, params, results } of moved) {
      part.removeFunction(name);
      part.addFunctionImport(name, other, `${keys.get(name)}`, params, results);
    }
    part.runPasses(["remove-unused-module-elements"]);
    return functions(part).filter(({ module }) => module === other).map(({ name }) => name);
  }

  const bodies = functionBodies(program);
  const later = defined.filter(({ name }, number) => IS_LATER.test(name) && bodies[number].length > SMALL_BYTES && !name.includes("drop_in_place"));
  // This comes first: in a table that is not exported, Binaryen would empty each function that the part itself cannot call.
  shareState(first, rest);
  const entries = leaveTo(first, "rest", later);
  keepInTable(rest, new Set(entries));
  for (const name of entries) rest.addFunctionExport(name, `${keys.get(name)}`);
  const helpers = leaveTo(rest, "first", functions(first).filter(({ module }) => !module));
  for (const name of helpers) first.addFunctionExport(name, `${keys.get(name)}`);

  const parts = new Map([[FIRST_PART, emitInSimilarOrder(first)], [REST, emitInSimilarOrder(rest)]]);
  for (const part of [first, rest]) part.dispose();
  return { whole, parts };
}

const { Features } = binaryen;
/** Those that Rust and wasm-bindgen use. With others, Binaryen might write what a browser cannot read. */
const FEATURES =
  Features.MutableGlobals | Features.SignExt | Features.NontrappingFPToInt | Features.BulkMemory | Features.BulkMemoryOpt |
  Features.ReferenceTypes | Features.Multivalue | Features.SIMD128;

/**
 * @template T
 * @param {number} count
 * @param {(index: number) => T} item
 */
const all = (count, item) => Array.from({ length: count }, (_, index) => item(index));

/** @param {binaryen.Module} part */
const functions = (part) => all(part.getNumFunctions(), (index) => binaryen.getFunctionInfo(part.getFunctionByIndex(index)));

/**
 * Returns the bytes of a part, with its functions in an order that compresses well.
 * @param {binaryen.Module} part
 */
function emitInSimilarOrder(part) {
  const defined = functions(part).filter(({ module }) => !module);
  for (const index of similarOrder(functionBodies(Buffer.from(part.emitBinary())))) {
    const { name, params, results, vars, body } = defined[index];
    part.removeFunction(name);
    part.addFunction(name, params, results, vars, body);
  }
  return Buffer.from(part.emitBinary());
}

/**
 * Returns the bytes of each function that a program defines. Binaryen does not tell them.
 * @param {Buffer} program
 */
function functionBodies(program) {
  const CODE_SECTION = 10;
  let at = 8;
  const number = () => {
    let value = 0;
    for (let shift = 0, more = true; more; shift += 7) [value, more] = [value | ((program[at] & 127) << shift), program[at++] > 127];
    return value;
  };
  const skip = (/** @type {number} */ size) => program.subarray(at, (at += size));
  while (program[at++] !== CODE_SECTION) skip(number());
  number();
  return all(number(), () => skip(number()));
}

/**
 * Lets the rest use the state of the first part in place of its own.
 * @param {binaryen.Module} first
 * @param {binaryen.Module} rest
 */
function shareState(first, rest) {
  for (const { name } of all(rest.getNumExports(), (index) => binaryen.getExportInfo(rest.getExportByIndex(index)))) {
    rest.removeExport(name);
  }
  // This also removes the data, which would overwrite the running program's memory.
  const { initial } = rest.getMemoryInfo();
  rest.setMemory(initial, -1, null, [], false, false, "0");
  rest.addMemoryImport("0", "first", "memory");
  for (const [index, { name }] of all(rest.getNumTables(), (index) => binaryen.getTableInfo(rest.getTableByIndex(index))).entries()) {
    first.addTableExport(name, `table ${index}`);
    rest.addTableImport(name, "first", `table ${index}`);
  }
  for (const [index, global] of all(rest.getNumGlobals(), (index) => binaryen.getGlobalInfo(rest.getGlobalByIndex(index))).entries()) {
    first.addGlobalExport(global.name, `global ${index}`);
    rest.removeGlobal(global.name);
    rest.addGlobalImport(global.name, "first", `global ${index}`, global.type, global.mutable);
  }
}

/**
 * Lets the rest put its own functions into the table, and no others. Calls through it then take no detour through JavaScript.
 * @param {binaryen.Module} rest
 * @param {Set<string>} entries The functions of the rest that the first part refers to.
 */
function keepInTable(rest, entries) {
  const segments = all(rest.getNumElementSegments(), (index) => binaryen.getElementSegmentInfo(rest.getElementSegmentByIndex(index)));
  for (const { name, table, offset, data } of segments) {
    const start = Number(/** @type {binaryen.ConstInfo} */ (binaryen.getExpressionInfo(offset)).value);
    rest.removeElementSegment(name);
    for (const [place, entry] of data.entries()) {
      if (entries.has(entry)) rest.addActiveElementSegment(table, `${name} ${place}`, [entry], rest.i32.const(start + place));
    }
  }
}
