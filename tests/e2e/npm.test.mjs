// The npm package: in Node, in TypeScript, in Vite, on a static host and as a command.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { unzipSync } from "fflate";
import { filesIn } from "../../tools/bundler/folder.mjs";
import * as homework from "./homework.mjs";
import { assertQuiet, runCli, open, says, setUp } from "./lib.mjs";
import { install } from "./npm.mjs";
import { DIST } from "./server.mjs";

const path = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const json = (name) => JSON.parse(readFileSync(path(name), "utf8"));

const SCENARIO = {
  version: 1,
  protocol: "vr",
  nodes: 3,
  network: { model: "partially-synchronous" },
  clients: { count: 1, operations: 5 },
  stop: { at_ms: 2000 },
};
const CHALLENGE = path("www/challenges/unseat-a-leader.json");
const INPUTS = {
  scenario: SCENARIO,
  wrong: readFileSync(path("www/scenarios/bugs/paxos-any-value.json"), "utf8"),
  challenge: readFileSync(CHALLENGE, "utf8"),
  solution: runCli("grade", CHALLENGE, "--solution").trim(),
};

/** Uses each part of the interface once, wherever it runs. */
async function tour({ Run, check, grade, linearize, list, position }, { scenario, wrong, challenge, solution }) {
  const run = new Run(scenario);
  run.runUntil({ commands_delivered: 2 });
  const effects = [run.intervene({ do: "crash", node: "leader" }), run.intervene({ do: "resume", node: 2 })];
  run.runToEnd();
  const answer = await new Promise((done, fail) =>
    check(wrong, { timeouts: 1 }, ({ answer, error }) => (error ? fail(error) : answer && done(answer))),
  );
  const operations = [
    { process: 0, type: "invoke", f: "write", value: 1 },
    { process: 0, type: "ok", f: "write", value: 1 },
    { process: 1, type: "invoke", f: "read", value: null },
    { process: 1, type: "ok", f: "read", value: 2 },
  ];
  const history = linearize(operations.map((operation) => JSON.stringify(operation)).join("\n"));
  const met = [solution, run.link()].map((link) => grade(challenge, link).met);
  const logs = position("S1: 1 1 2 | S2: 1 1 | S3: 1");
  const positions = { logs, reached: Run.open(logs.link).link() };
  return { effects, link: run.link(), report: run.report(), svg: run.export(), answer, history, met, catalogue: list(), positions };
}

let project, inNode;

/** Runs a module in Node, and returns the JSON that it prints. */
function script(source) {
  project.write("script.mjs", source);
  const { status, stdout, stderr } = project.node("script.mjs");
  assert.deepEqual({ status, stderr }, { status: 0, stderr: "" });
  return JSON.parse(stdout);
}

before(() => {
  project = install();
  inNode = script(`import * as playground from "consensus-playground";
    console.log(JSON.stringify(await (${tour})(playground, ${JSON.stringify(INPUTS)})));`);
});
after(() => project?.remove());

test("20 seeds in Node have the hashes of the command line", () => {
  const scenarios = Array.from({ length: 20 }, (_, seed) => ({ ...SCENARIO, seed }));
  const hashes = script(`import { Run } from "consensus-playground";
    const runs = ${JSON.stringify(scenarios)}.map((scenario) => new Run(scenario));
    runs.forEach((run) => run.runToEnd());
    console.log(JSON.stringify(runs.map((run) => run.hash)));`);
  assert.equal(new Set(hashes).size, 20);
  for (const [seed, scenario] of scenarios.entries()) {
    project.write("scenario.json", JSON.stringify(scenario));
    assert.equal(hashes[seed], JSON.parse(runCli("run", join(project.folder, "scenario.json"))).trace_hash);
  }
});

test("Node intervenes, exports, checks, grades and linearizes", () => {
  const { effects, link, report, svg, answer, history, met } = inNode;
  assert.equal(svg.trim(), runCli("export", link).trim());
  assert.deepEqual(met, [true, false]);
  assert.deepEqual(effects, [true, false]);
  assert.deepEqual(report.nodes.map((node) => node.up), [false, true, true]);
  assert.equal(JSON.parse(runCli("run", link)).trace_hash, report.trace_hash);
  assert.equal(answer.violated, "P2c");
  assert.equal(history.linearizable, false);
});

test("Node answers a position as the command line does, and opens its run", () => {
  const { logs, reached } = inNode.positions;
  assert.deepEqual([logs.possible, logs.electable, logs.safe], [true, [0, 1], 2]);
  assert.deepEqual(logs, JSON.parse(runCli("position", "--json", logs.link)));
  assert.equal(JSON.parse(runCli("run", reached)).trace_hash, JSON.parse(runCli("run", logs.run)).trace_hash);
});

test("a wrong intervention throws one sentence and leaves the run alone", () => {
  const wrong = [{ do: "crash", node: 7 }, { do: "settle" }, { do: "crash", node: 0, at_ms: 5 }, 5];
  const { sentences, interventions } = script(`import { Run } from "consensus-playground";
    const run = new Run(${JSON.stringify(SCENARIO)});
    const sentences = ${JSON.stringify(wrong)}.map((step) => { try { run.intervene(step) } catch (error) { return error.message } });
    console.log(JSON.stringify({ sentences, interventions: run.report().interventions }));`);
  assert.match(sentences[0], /^node: expected a node/);
  assert.match(sentences[1], /settle needs the scheduler "manual"/);
  assert.match(sentences[2], /^at_ms: unknown field; crash has do, node$/);
  assert.equal(sentences[3], "intervene expects an intervention as an object");
  assert.deepEqual(interventions, []);
});

test("the types describe every export and the real results, and refuse a wrong call", () => {
  const [names, ofSite] = script(`const modules = ["consensus-playground", "consensus-playground/site/playground.js"];
    console.log(JSON.stringify(await Promise.all(modules.map(async (name) => Object.keys(await import(name))))));`);
  assert.deepEqual(ofSite, names);
  project.write(
    "use.mts",
    `import { ${names.join(", ")} } from "consensus-playground";
    export const report: ReturnType<Run["report"]> = ${JSON.stringify(inNode.report)};
    export const answer: import("consensus-playground").CheckAnswer = ${JSON.stringify(inNode.answer)};
    export const history: ReturnType<typeof linearize> = ${JSON.stringify(inNode.history)};
    export const logs: ReturnType<typeof position> = ${JSON.stringify(inNode.positions.logs)};
    export const catalogue: ReturnType<typeof list> = ${JSON.stringify(inNode.catalogue)};
    check("", { crashes: 1 }, ({ answer }) => answer?.verdict.length);
    // @ts-expect-error
    new Run("").intervene({ do: "crash" });
    // @ts-expect-error
    new Run("").report().hash;`,
  );
  const options = ["--noEmit", "--strict", "--module", "nodenext", "--lib", "es2022"];
  const { status, stdout } = project.node(path("node_modules/typescript/bin/tsc"), ...options, "use.mts");
  assert.deepEqual({ status, stdout }, { status: 0, stdout: "" });
});

test("the types refuse a misspelt field, and accept every way to pass a valid scenario", () => {
  const shipped = ["scenarios/raft-figure-8.json", "scenarios/outages/cloudflare-2020.json"].map((name) => json(`www/${name}`));
  const goals = readdirSync(path("www/challenges")).map((name) => json(`www/challenges/${name}`).goal);
  const wrong = [
    "new Run({ ...scenario, nodez: 5 })",
    'new Run({ ...scenario, network: { modell: "synchronous" } })',
    "new Run({ ...scenario, settings: { prevote: false } })",
    'new Run({ ...scenario, script: [{ do: "heal" }, { do: "drop", match: { knd: "Prepare" } }] })',
    'new Run({ ...scenario, script: [{ do: "expect", that: { leeders: 1 } }] })',
    'run.runUntil({ leeder: "any" })',
    "run.runUntil({ all: [{ never: { leaders: { at_leest: 2 } } }] })",
    'run.runUntil({ never: { leader: "any" }, for_s: 5 })',
  ];
  project.write(
    "fields.mts",
    `import { Run, type CheckAnswer } from "consensus-playground";
    const scenario = ${JSON.stringify(SCENARIO)};
    const run = new Run({ ...scenario, seed: 2, protocol: "Multi Paxos", settings: { preset: "figure-2" } });
    ${shipped.map((file) => `new Run(${JSON.stringify(file)}); new Run(${JSON.stringify(file)} as const);`).join("\n")}
    ${goals.map((goal) => `run.runUntil(${JSON.stringify(goal)});`).join("\n")}
    interface Own { nodes: number; network: { model: string } }
    declare const own: Own, any: object, record: Record<string, unknown>, steps: unknown[], answer: CheckAnswer;
    for (const given of [scenario, own, any, record, "", new Uint8Array(), new ArrayBuffer(0), { toJSON: () => scenario }]) new Run(given);
    new Run(own); new Run(record); new Run(answer.scenario!); run.runUntil(record);
    new Run({ nodes: record.nodes, network: record, script: steps, seed: undefined });
    export const start = <T extends object>(given: T) => new Run(given);
    ${wrong.map((call) => `// @ts-expect-error\n${call};`).join("\n")}`,
  );
  const options = ["--noEmit", "--strict", "--module", "nodenext", "--lib", "es2022"];
  const { status, stdout } = project.node(path("node_modules/typescript/bin/tsc"), ...options, "fields.mts");
  assert.deepEqual({ status, stdout }, { status: 0, stdout: "" });
});

test("the examples of the manual print what their comments say", () => {
  project.write("unseat.json", INPUTS.challenge);
  project.write("link.txt", INPUTS.solution);
  project.write("class.csv", `Ada,${INPUTS.solution}\n`);
  for (const document of ["docs/javascript.md", "tools/npm/README.md"]) {
    const examples = [...readFileSync(path(document), "utf8").matchAll(/```js\n(.*?)```/gs)].map(([, code]) => code);
    assert(examples.length > 0);
    for (const example of examples) {
      project.write("example.mjs", example);
      const expected = [...example.matchAll(/console\.log.*; \/\/ (.*)/g)].map(([, line]) => `${line}\n`).join("");
      const { stdout, stderr } = project.node("example.mjs");
      assert.deepEqual({ stdout, stderr }, { stdout: expected, stderr: "" });
    }
  }
});

test("no document lets npm look for the package in the public registry", () => {
  const manual = readdirSync(path("docs")).filter((name) => name.endsWith(".md")).map((name) => `docs/${name}`);
  for (const document of [...manual, "README.md", "tools/npm/README.md"]) {
    assert.doesNotMatch(readFileSync(path(document), "utf8"), /\b(npx|npm (exec|install|i)) (?!--offline )(-\S+ )*consensus-playground/, document);
  }
});

/** Opens a page that shows the results of the tour in `#app`, which is where the templates of Vite put their own content. */
async function assertSameAsInNode(folder, address) {
  const stage = await setUp({ folder });
  try {
    const page = await open(stage, { url: stage.host.url + address });
    assert.deepEqual(JSON.parse(await says(page.locator("#app"), /^\{/)), inNode);
    assertQuiet(page);
  } finally {
    await stage.tearDown();
  }
}

const pageThatImports = (module) => `<!doctype html><link rel="icon" href="data:,"><meta charset="utf-8"><pre id="app"></pre>
  <script type="module">
    import * as playground from "${module}";
    const app = document.getElementById("app");
    app.append(JSON.stringify(await (${tour})(playground, ${JSON.stringify(INPUTS)})));
  </script>`;

test("a page that Vite has built gets the same results", async () => {
  project.write("index.html", pageThatImports("consensus-playground"));
  const { status, stderr } = project.node(path("tests/e2e/node_modules/vite/bin/vite.js"), "build", "--base=./");
  assert.deepEqual({ status, stderr }, { status: 0, stderr: "" });
  await assertSameAsInNode(join(project.folder, "dist"), "");
});

test("the command copies the site with its manual and its notices, and a page beside it gets the same results from a static host", async () => {
  assert.equal(project.command("site", "playground").status, 0);
  assert.equal(project.command("site", "playground").status, 0);
  const documents = filesIn(DIST).filter(([name]) => name.startsWith("manual/") || name === "licences.txt");
  assert(documents.length > 1);
  for (const [name, bytes] of documents) assert(bytes.equals(readFileSync(join(project.folder, "playground", name))), name);
  project.write("static.html", pageThatImports("./playground/playground.js"));
  await assertSameAsInNode(project.folder, "static.html");
});

test("a lecturer without Rust makes a handout and a package, and marks a class, as `consensus` does", () => {
  const [file, table] = ["unseat.json", "class.csv"].map((name) => join(project.folder, name));
  project.write("unseat.json", `\uFEFF${JSON.stringify(homework.CHALLENGE)}`);
  assert.equal(project.command("handout", file).stdout, runCli("handout", file));

  const link = runCli("grade", file, "--solution", "--student", "Strauß").trim();
  project.write("class.csv", Buffer.from(`Name;Link\r\nSTRAUSS;${link}\r\nJosé;${link}\r\n`, "latin1"));
  const { stdout, stderr } = project.command("grade", file, "--submissions", table);
  assert.equal(stdout, runCli("grade", file, "--submissions", table, "--csv"));
  assert.match(stdout, /"STRAUSS";"yes".*\r\n"José";"no"/);
  assert.match(stderr, /Windows-1252/);

  project.write("class.csv", `Name,ID A,ID B,Link\nAda,strauss,jose,${link}\nBob,jose,strauss,${link}\n`);
  assert.match(project.command("grade", file, "--submissions", table).stderr, /“ID A” or “ID B”; choose with --id-column/);
  const chosen = [file, "--submissions", table, "--id-column", "ID B", "--name-column", "1", "--answer-column", "Link"];

  const lists = { groups: [{ title: "Time", lessons: ["slow-or-dead"] }], exercises: ["election"], decks: ["consensus"] };
  const challenges = [{ title: "Homework", challenges: ["unseat", "one-slow-node"] }];
  project.write("week5.json", JSON.stringify({ version: 1, title: "Week 5", challenges, ...lists }));
  const set = path("tests/released/84d26dc/practice.json");
  const [list, worksheet] = ["list.csv", "worksheet.csv"].map((name) => join(project.folder, name));
  project.write("list.csv", `Name,Login\n${[..."abcdefgh"].map((letter) => `X,${letter}1\n`).join("")}`);
  project.write("worksheet.csv", `\uFEFFID number,Grade,Maximum Grade,Online text\r\nStrauß,,10.00,${link}\r\n`);
  const timed = join(project.folder, "timed.csv");
  const row = (status, grade, day) => `Strauß,${status},${grade},10.00,2027-03-0${day} 10:00,${link}\n`;
  project.write("timed.csv", `ID number,Status,Grade,Maximum Grade,Submitted,Online text\n${row("Draft", "", 1)}${row("Done", "2", 1)}${row("Done", "", 5)}`);
  for (const words of [
    ["grade", file, "--submissions", timed, "--worksheet", "--deadline", "2027-03-02", "--accept", "draft", "--regrade"],
    ["grade", file, "--submissions", timed, "--json", "--deadline", "2027-03-02"],
    ["handout", file, "--class", list, "--id-column", "Login"],
    ["grade", file, "--submissions", worksheet, "--worksheet", "--points", "2.5"],
    ["grade", ...chosen, "--json"],
    ["grade", file, "--solution", "--student", "Strauß"],
    ["grade", file, link, "--student", "Strauß"],
    ["handout", join(project.folder, "week5.json")],
    ["handout", set, "--link"],
  ]) {
    const { status, stdout } = project.command(...words);
    assert.deepEqual([status, stdout], [0, runCli(...words)], words.join(" "));
  }
  assert.equal(project.command("grade", ...chosen, "--table").stdout, runCli("grade", ...chosen));
  assert.equal(project.command("grade", file, link, "--student", "José").status, 3);
  assert.equal(project.command("grade", file, "impossible").status, 3);

  assert.equal(project.command("scorm", file, "unseat.zip").status, 0);
  assert("imsmanifest.xml" in unzipSync(readFileSync(join(project.folder, "unseat.zip"))));
  project.write("wrong.json", JSON.stringify({ ...homework.CHALLENGE, personal: 1 }));
  const refused = project.command("scorm", "wrong.json", "wrong.zip");
  assert.deepEqual([refused.status, refused.stderr.split(":", 2)], [2, ["wrong.json", " personal"]]);
});

test("the command refuses wrong input with one sentence", () => {
  for (const [words, sentence] of [
    [["site", "."], /^\.: the folder holds other files/],
    [["site"], /^site expects one folder/],
    [["constructor"], /^there is no command "constructor"/],
  ]) {
    const { status, stderr } = project.command(...words);
    assert.equal(status, 2);
    assert.match(stderr, sentence);
  }
  assert(!existsSync(join(project.folder, "playground.js")));
  assert.equal(project.command("--version").stdout, `consensus-playground ${json("tools/npm/package.json").version}\n`);
});

test("the package has the version of the crates", () => {
  const [, version] = readFileSync(path("Cargo.toml"), "utf8").match(/^version = "(.*)"/m);
  assert.equal(json("tools/npm/package.json").version, version);
});
