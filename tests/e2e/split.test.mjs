// The split of the program, on a small program.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import binaryen from "binaryen";
import { split } from "../../tools/bundler/split/index.mjs";
import { formatProfile, readProfile } from "../../tools/bundler/split/profile.mjs";
import { PART } from "../../www/scripts/loader/names.mjs";
import { Parts } from "../../www/scripts/loader/parts.js";

const folder = mkdtempSync(join(tmpdir(), "split-test-"));
after(() => rmSync(folder, { recursive: true }));

const { first, runs, embeds, rest } = PART;
const NAMES = ["consensus_stage::player::start", "consensus_figures::svg::write", "consensus_audit::reader::read"];
const [START, FIGURE, AUDIT] = NAMES;

/** Returns a program in which each function adds 200 to the result of the one before it. Its start calls the first one. */
function program() {
  const adding = (name, call) => `(func $"${name}" (result i32) ${call} ${"i32.const 1 i32.add ".repeat(200)})`;
  const module = binaryen.parseText(`(module
    (import "browser" "give" (func $give (result i32)))
    (import "browser" "loadBlocking" (func $load (param i32)))
    (memory $0 1)
    (table $0 1 1 funcref)
    (elem (i32.const 0) $"${FIGURE}")
    (export "memory" (memory $0))
    (func (export "__wbindgen_start") (i32.store (i32.const 0) (call $"${START}")))
    (func (export "started") (result i32) (i32.load (i32.const 0)))
    (export "figure" (func $"${FIGURE}"))
    (export "audit" (func $"${AUDIT}"))
    ${adding(START, "call $give")}
    ${adding(FIGURE, `call $"${START}"`)}
    ${adding(AUDIT, "(call_indirect (result i32) (i32.const 0))")})`);
  binaryen.setDebugInfo(true);
  return Buffer.from(module.emitBinary());
}

function profileOf(names, ranAtStart, ranInRuns) {
  const ranIn = (name) => (ranAtStart.includes(name) ? first : ranInRuns.includes(name) ? runs : undefined);
  const path = join(mkdtempSync(join(folder, "profile-")), "profile.json");
  writeFileSync(path, formatProfile(names.map((name) => ({ name, bytes: 300, ranIn: ranIn(name) }))));
  return path;
}

/** Splits and starts the program, and checks each result. Returns the last part that each needed, and the warnings. */
async function run(options) {
  const warnings = [];
  const { whole, parts: files } = split(program(), { warn: (sentence) => warnings.push(sentence), ...options });
  assert.deepEqual(WebAssembly.Module.customSections(new WebAssembly.Module(whole), "name"), []);
  const modules = [...files.values()].map((bytes) => new WebAssembly.Module(bytes));
  let lastPart = 0;
  const parts = new Parts({ compileBlocking: (part) => modules[(lastPart = part)] });
  const { exports } = new WebAssembly.Instance(modules[0], { browser: { give: () => 7, loadBlocking: (part) => parts.loadBlocking(part) } });
  await parts.start({ default: () => (exports.__wbindgen_start(), exports) }, modules.slice(0, 1));
  const needed = Object.entries({ started: 207, figure: 407, audit: 607 }).map(([name, result]) => (assert.equal(exports[name](), result), lastPart));
  return { needed, warnings };
}

test("each function goes into the part in which the recording first ran it", async () => {
  assert.deepEqual(await run({ profile: profileOf(NAMES, [START], [FIGURE]) }), { needed: [first, runs, rest], warnings: [] });
});

test("a wrong profile changes no result, even if the start needs the last part", async () => {
  assert.deepEqual(await run({ profile: profileOf(NAMES, [AUDIT], [FIGURE]) }), { needed: [rest, rest, rest], warnings: [] });
});

test("a function that the profile does not know stays with its first caller", async () => {
  assert.deepEqual(await run({ profile: profileOf([AUDIT], [], []) }), { needed: [first, first, rest], warnings: [] });
});

test("a profile holds for another compiler's hashes, and for the whole of a module", () => {
  const names = (hash) => ["player::start", "player::seek::{closure#0}", "map::draw"].map((path) => `consensus_stage[${hash}]::${path}`);
  const recorded = names("0123456789abcdef");
  assert.deepEqual(names("fedcba987654321").map(readProfile(profileOf(recorded, recorded.slice(0, 1), []))), [first, embeds, rest]);
});

test("a program with unknown names, or one whose split takes too long or gives too large a part, works whole and gets a warning", async () => {
  const failures = [
    [{ profile: profileOf([], [], []) }, /knows none of its functions/],
    [{ timeout: 1 }, /ETIMEDOUT/],
    [{ profile: profileOf(NAMES, [AUDIT], [FIGURE]), maxPartBytes: 8 }, /would have more than 8 bytes/],
  ];
  for (const [options, cause] of failures) {
    const { warnings, needed } = await run(options);
    assert.deepEqual(needed, [first, first, first]);
    assert.match(warnings.join(), cause);
  }
});
