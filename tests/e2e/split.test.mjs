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
    (import "browser" "requirePart" (func $load (param i32)))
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
async function run(options, bytes = program(), results = { started: 207, figure: 407, audit: 607 }) {
  const warnings = [];
  const { whole, parts: files } = split(bytes, { warn: (sentence) => warnings.push(sentence), ...options });
  assert.deepEqual(WebAssembly.Module.customSections(new WebAssembly.Module(whole), "name"), []);
  const modules = [...files.values()].map((bytes) => new WebAssembly.Module(bytes));
  /** Returns the result of an export, with the parts up to `lastPart`. */
  async function call(name, lastPart) {
    const parts = new Parts({});
    const { exports } = new WebAssembly.Instance(modules[0], { browser: { give: () => 7, requirePart: (part) => parts.requirePart(part) } });
    await parts.start({ default: () => (exports.__wbindgen_start(), exports) }, modules.slice(0, lastPart + 1));
    return exports[name]();
  }
  const needed = [];
  for (const [name, expected] of Object.entries(results)) {
    const outcomes = await Promise.all(modules.map((_, part) => call(name, part).catch(({ message }) => message)));
    const part = outcomes.indexOf(expected);
    // Without a part, a call fails. It never gives another result.
    for (const [index, outcome] of outcomes.entries()) assert(index < part ? /has not arrived/.test(outcome) : outcome === expected, `${name}: ${outcomes}`);
    needed.push(part);
  }
  return { needed, warnings, ...(options.keepFiles && { files }) };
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

test("static data goes into the first part that can reach it, also through a pointer or from an address beside it", async () => {
  const padding = "i32.const 0 i32.add ".repeat(200);
  const module = binaryen.parseText(`(module
    (import "browser" "requirePart" (func $require (param i32)))
    (memory $0 1)
    (data (i32.const 5000) "EARL" "LATE" "\\94\\13\\00\\00" "DEEP")
    (export "memory" (memory $0))
    (func (export "__wbindgen_start"))
    (func $"${START}" (export "early") (result i32) (i32.load (i32.const 5000)) ${padding})
    (func $"${FIGURE}" (export "beside") (result i32) (i32.load (i32.add (i32.const 4000) (i32.const 1004))) ${padding})
    (func $"${AUDIT}" (export "deep") (result i32) (i32.load (i32.load (i32.const 5008))) ${padding}))`);
  const symbols = [0, 4, 8, 12].flatMap((offset) => [1, 0, 1, 120, 0, offset, 4]);
  module.addCustomSection("linking", Uint8Array.from([2, 8, 1 + symbols.length, 4, ...symbols]));
  // The second relocation has the addend -1004.
  module.addCustomSection("reloc.CODE", Uint8Array.from([0, 3, 4, 0, 0, 0, 4, 0, 1, 0x94, 0x78, 4, 0, 2, 0]));
  module.addCustomSection("reloc.DATA", Uint8Array.from([0, 1, 5, 0, 3, 0]));
  binaryen.setDebugInfo(true);
  const word = (text) => Buffer.from(text).readInt32LE();
  const results = { early: word("EARL"), beside: word("LATE"), deep: word("DEEP") };
  const { files, ...outcome } = await run({ profile: profileOf(NAMES, [START], [FIGURE]), keepFiles: true }, Buffer.from(module.emitBinary()), results);
  assert.deepEqual(outcome, { needed: [first, runs, rest], warnings: [] });
  assert.deepEqual(["EARL", "LATE", "DEEP"].map((text) => [...files.values()].findIndex((bytes) => bytes.includes(text))), [first, runs, rest]);
});

test("a profile holds for another compiler's hashes, and for the whole of a module", () => {
  const names = (hash) => ["player::start", "player::seek::{closure#0}", "map::draw"].map((path) => `consensus_stage[${hash}]::${path}`);
  const recorded = names("0123456789abcdef");
  assert.deepEqual(names("fedcba987654321").map(readProfile(profileOf(recorded, recorded.slice(0, 1), []))), [first, embeds, rest]);
});

test("a program with unknown names, or one whose split takes too long, works whole and gets a warning", async () => {
  const failures = [
    [{ profile: profileOf([], [], []) }, /knows none of its functions/],
    [{ timeout: 1 }, /ETIMEDOUT/],
  ];
  for (const [options, cause] of failures) {
    const { warnings, needed } = await run(options);
    assert.deepEqual(needed, [first, first, first]);
    assert.match(warnings.join(), cause);
  }
});
