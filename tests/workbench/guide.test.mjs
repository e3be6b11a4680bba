// The code of docs/your-own-protocol.md does what the guide says. Its commands run in command.test.mjs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { exerciseFile, INDEX, verdictOf } from "./engine.mjs";
import { blocks, GUIDE } from "./guide.mjs";

const [first, repair, retry, log] = blocks("js");
const lines = (code) => code.trim().split("\n").map((line) => line.trim());

test("the first protocol is the first template, and the two swapped lines repair it", () => {
  assert.ok(exerciseFile(INDEX.templates[0].file).endsWith(first));
  assert.match(verdictOf(first, { what: "check" }).sentence, /^Agreement is violated/);
  const repaired = lines(first).join("\n").replace(lines(repair).reverse().join("\n"), repair);
  const { passed, sentence } = verdictOf(repaired);
  assert.ok(passed, sentence);
  assert.match(verdictOf(repaired.replace('"Agreement"', '"Termination"')).sentence, /Termination is violated/);
});

test("the timer is that of the coordinator", () => {
  const template = lines(exerciseFile(INDEX.templates[1].file)).join("\n");
  for (const part of retry.split("\n\n")) assert.ok(template.includes(lines(part).join("\n")), part);
});

test("the log is right on one node, and violates Agreement on three", () => {
  const { passed, sentence } = verdictOf(log, { nodes: 1 });
  assert.ok(passed, sentence);
  assert.equal(verdictOf(log).property, "Agreement");
});

test("the guide names every exercise and all of ctx", () => {
  for (const { id } of INDEX.exercises) assert.ok(GUIDE.includes(`| \`${id}\` |`), id);
  const { sentence } = verdictOf('protocol({ problem: "broadcast", onRequest: (state, command, ctx) => ctx.missing });');
  for (const name of sentence.match(/Use one of (.*)\./)[1].split(", ")) assert.match(GUIDE, new RegExp(`\`${name}[(\`]`));
});
