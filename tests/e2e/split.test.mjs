// The split of the program, on small programs whose names are spelled as different compilers spell them.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import binaryen from "binaryen";
import { split } from "../../tools/bundler/split/index.mjs";
import { isLater, LATER, NEEDED } from "../../tools/bundler/split/modules.mjs";
import { startParts } from "../../www/scripts/loader/parts.js";

/** Returns a program whose `run` calls a large function with this name, which adds 100 to what `browser.give` returns. */
function program(name) {
  const module = binaryen.parseText(`(module
    (import "browser" "give" (func $give (result i32)))
    (import "browser" "join" (func $join))
    (memory $0 1)
    (export "memory" (memory $0))
    (export "joinRest" (func $join))
    (func (export "run") (result i32) (call $"${name}"))
    (func $"${name}" (result i32) call $give ${"i32.const 1 i32.add ".repeat(100)}))`);
  binaryen.setDebugInfo(true);
  return Buffer.from(module.emitBinary());
}

/** Splits a program and starts its first part. Returns the result of `run`, whether that needed the rest, and the warnings. */
async function run(bytes, options = {}) {
  const warnings = [];
  const { whole, parts } = split(bytes, { warn: (sentence) => warnings.push(sentence), ...options });
  assert.deepEqual(WebAssembly.Module.customSections(new WebAssembly.Module(whole), "name"), []);
  let [exports, neededRest] = [undefined, false];
  const browser = { give: () => 7, join: () => globalThis.playgroundParts.join(exports) };
  const bindings = { default: ({ module_or_path }) => ({ exports } = new WebAssembly.Instance(module_or_path, { browser })) };
  const restAtOnce = () => ((neededRest = true), new WebAssembly.Module(parts.get("rest.wasm")));
  await startParts(bindings, { first: new WebAssembly.Module(parts.get("first.wasm")) }, restAtOnce);
  return { result: exports.run(), neededRest, warnings };
}

test("a function moves to the rest under the names of Rust 1.95 and of 1.97", async () => {
  for (const name of ["consensus_audit::read::h0123456789abcdef", "<consensus_audit[5f3a9c]::Log>::read::<u8>"]) {
    assert.deepEqual(await run(program(name)), { result: 107, neededRest: true, warnings: [] }, name);
  }
});

test("only the place where a function is defined decides its part", () => {
  const names = {
    "<consensus_protocols::protocols::zab::Zab as consensus_protocols::protocol::Protocol>::on_timer::h01": true,
    "<consensus_protocols[a1]::protocols::zab::Zab as consensus_protocols[a1]::protocol::Protocol>::on_timer": true,
    "<consensus_protocols[a1]::protocols::raft::Raft as consensus_protocols[a1]::protocol::Protocol>::on_timer": false,
    "core::ptr::drop_in_place<consensus_audit::Log>::h01": false,
    "core[b2]::ptr::drop_glue::<fn(u8) -> consensus_audit[a1]::Log>": false,
    "consensus_playground[c3]::browser::components::marks::table::{closure#0}": true,
    "consensus_playground[c3]::browser::components::stage::row::{closure#0}": false,
    "consensus_auditor::read::h01": false,
  };
  assert.deepEqual(Object.fromEntries(Object.keys(names).map((name) => [name, isLater(name)])), names);
});

test("a program with unknown names, or one whose split takes too long, works whole and gets a warning", async () => {
  for (const [name, options, cause] of [["_Xq7", {}, /no name of a function matches/], ["consensus_audit::read", { timeout: 1 }, /ETIMEDOUT/]]) {
    const { warnings, ...outcome } = await run(program(name), options);
    assert.deepEqual(outcome, { result: 107, neededRest: false });
    assert.match(warnings.join(), cause);
  }
});

test("each listed module or function exists", () => {
  const file = (path) => [`${path}.rs`, `${path}/mod.rs`, `${path}/lib.rs`].map((name) => new URL(`../../${name}`, import.meta.url)).find(existsSync);
  const exists = (listed) => {
    const path = listed.replace(/^consensus_(\w+)/, (_, crate) => (crate === "playground" ? "src" : `crates/${crate}/src`)).split("::");
    return file(path.join("/")) || readFileSync(file(path.slice(0, -1).join("/")), "utf8").includes(`fn ${path.at(-1)}(`);
  };
  assert.deepEqual([...LATER, ...NEEDED].filter((listed) => !exists(listed)), []);
});
