// The commands of the npm package that run JavaScript, as a student and a lecturer use them.
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { install } from "../e2e/npm.mjs";
import { engine, exerciseFile, verdictOf, withMinimalEffort } from "./engine.mjs";
import { blocks } from "./guide.mjs";
import { MISTAKES, solution, wrongSolution } from "./mistakes.mjs";

const { command, node, write, folder, remove } = install();
after(remove);

const RIGHT = solution("broadcast");
const WRONG = wrongSolution("broadcast", MISTAKES.broadcast[0]);
const exercise = exerciseFile("broadcast.json");
write("right.js", RIGHT);
write("wrong.js", WRONG);
write("quick.json", JSON.stringify(withMinimalEffort(exercise)));

test("a pass says what was tried, and how far a search came", () => {
  const { status, stdout } = command("exercise", "quick.json", "right.js");
  assert.match(stdout, /^Passed\.\n.*does not prove.*\n {2}Fixed runs: \d+\.\n {2}Random runs: \d+ on 3 to 5 nodes.*\n {2}Search.*crashes: 0/);
  assert.match(stdout, /the first 5 states/);
  assert.equal(status, 0);
});

test("a failure has the engine's verdict, and `run` replays its link", () => {
  write("lab.json", exercise);
  const { status, stdout } = command("exercise", "lab.json", "wrong.js", "--json");
  const verdict = verdictOf(WRONG, { exercise });
  assert.deepEqual([status, JSON.parse(stdout)], [3, verdict]);
  const replayed = command("run", `https://example.org/playground/${verdict.link}`);
  assert.deepEqual([replayed.status, JSON.parse(replayed.stdout)], [3, engine.Run.open(verdict.link).report()]);
});

test("a failure is printed with its steps, and the wrong one is marked", () => {
  const { stdout } = command("exercise", "broadcast", "wrong.js");
  assert.match(stdout, /^✕ +(\d+)\. n\d receives Data from n\d \{command: [^}]+\}; n\d delivers .*\nThings go wrong in step \1 /m);
});

test("a long run is printed with its times, and without its repeated steps", () => {
  write("idle.js", wrongSolution("raft-log", MISTAKES["raft-log"].find(({ name }) => name.startsWith("never commits"))));
  const { stdout } = command("exercise", "raft-log", "idle.js");
  assert.match(stdout, /^ +\d+\. +\d+ ms {2}n\d receives Append[^]*^\d+ steps are left out/m);
  assert.ok(stdout.split("\n").length < 110);
});

test("`run` plays a scenario file to its end, and tells a failing handler", () => {
  const script = [{ do: "propose", node: 0, value: "x" }];
  const scenario = { version: 1, protocol: "javascript", nodes: 2, network: { model: "partially-synchronous" }, script, stop: { at_ms: 900 } };
  write("good.json", Buffer.from(`\ufeff${JSON.stringify({ ...scenario, code: RIGHT })}`, "utf16le"));
  const good = command("run", "good.json");
  assert.deepEqual([good.status, JSON.parse(good.stdout).nodes[1].delivered], [0, ["x"]]);
  write("bad.json", JSON.stringify({ ...scenario, code: RIGHT.replace("ctx.deliver(command)", "process.exit(0)") }));
  const bad = command("run", "bad.json");
  assert.match(bad.stderr, /line 16.*process is not available/);
  assert.equal(bad.status, 3);
});

test("a folder is marked student by student, whatever the others hand in", () => {
  for (const path of ["class/Ada/src", "class/__MACOSX"]) mkdirSync(join(folder, path), { recursive: true });
  write("class/=cmd.js", 'throw new Error("\\x1b[2J\\"");');
  write("class/.DS_Store", "");
  write("class/Ada/notes.txt", "My second attempt is in src.");
  write("class/Ada/src/broadcast.js", Buffer.from(`\ufeff${RIGHT.replaceAll("\n", "\r\n")}`, "utf16le"));
  write("class/Alan.js", "while (true) {}");
  write("class/Grace.txt", `My link: https://example.org/${engine.linkOfCode(WRONG)}`);
  write("class/Leslie.pdf", "%PDF");
  const { status, stdout } = command("exercise", "quick.json", "--submissions", "class");
  const expected = [
    /^name +passed +reason$/,
    /^'=cmd\.js +no +.*line 1: Error: \\u001b\[2J/,
    /^Ada +yes +the best of 2 programs counts$/,
    /^Alan\.js +no +.*10 million steps/,
    /^Grace\.txt +no +.*No duplication/,
    /^Leslie\.pdf +unreadable +there is no file that ends in \.js/,
    /^1 of 5 passed, 1 unreadable$/,
  ];
  expected.forEach((line, i) => assert.match(stdout.split("\n")[i], line));
  assert.equal(status, 0);
  const csv = command("exercise", "quick.json", "--submissions", "class", "--csv").stdout.split("\r\n");
  assert.equal(csv[0], '\ufeff"Name","Solved","Verdict","Notes","Failing run"');
  assert.match(csv[1], /^"'=cmd\.js","no",".*line 1: Error: .*2J""\./);
  assert.match(csv[2], /^"Ada","yes","Passed\..*Random runs/);
  assert.match(csv[4], /,"#v2\.[\w-]+"$/);
});

test("a table of links is marked by the exercise's promises, not by the program's", () => {
  const modest = WRONG.replace('problem: "broadcast",', 'problem: "broadcast", promises: [],');
  write("class.csv", `Name;Link\nAda;${engine.linkOfCode(RIGHT)}\nAlan;${engine.linkOfCode(modest)}\nGrace;later\n`);
  const marks = JSON.parse(command("exercise", "quick.json", "--submissions", "class.csv", "--json").stdout);
  assert.deepEqual(marks.map(({ name, status }) => `${name} ${status}`), ["Ada yes", "Alan no", "Grace unreadable"]);
  assert.equal(marks[1].verdict.property, "No duplication");
});

test("the marks of a table keep its other columns and its separator", () => {
  write("groups.csv", `Name;Student ID;Group;Link\nAda;007;=A1;${engine.linkOfCode(WRONG)}\nGrace;008;B;\n`);
  const mark = (...flags) => command("exercise", "quick.json", "--submissions", "groups.csv", ...flags).stdout;
  const csv = mark("--csv").split("\r\n");
  assert.equal(csv[0], '\ufeff"Name";"Student ID";"Group";"Solved";"Verdict";"Notes";"Failing run"');
  assert.match(csv[1], /^"Ada";"007";"'=A1";"no";".*No duplication.*;"#v2\.[\w-]+"$/);
  assert.equal(csv[2], '"Grace";"008";"B";"unreadable";"there is no link to a run";"";""');
  const rows = JSON.parse(mark("--json", "--id-column", "Group")).map(({ id, line, cells }) => [id, line, cells[1].text]);
  assert.deepEqual(rows, [["=A1", 2, "007"], ["B", 3, "008"]]);
});

test("of two columns with programs, the lecturer chooses one", () => {
  const [right, wrong] = [RIGHT, WRONG].map((code) => engine.linkOfCode(code));
  write("two.csv", `Name,Link 1,Link 2\nAda,${right},${wrong}\nAlan,${wrong},${right}\n`);
  const mark = (...flags) => command("exercise", "quick.json", "--submissions", "two.csv", "--json", ...flags);
  const asked = mark();
  assert.equal(asked.status, 2);
  assert.match(asked.stderr, /choose with --answer-column$/m);
  assert.deepEqual(JSON.parse(mark("--answer-column", "Link 2").stdout).map(({ status }) => status), ["no", "yes"]);
});

test("wrong input gets one sentence and exit code 2", () => {
  write("empty.js", "");
  write("broken.json", '{"version": 1}');
  const cases = [
    [["exercise", "pax", "right.js"], /^pax: there is no such file, and the exercises are broadcast, /],
    [["exercise", "broadcast"], /expects an exercise and then one program/],
    [["exercise", "broadcast", "missing.js"], /^missing\.js: there is no such file/],
    [["exercise", "broadcast", "empty.js"], /^empty\.js: the file is empty/],
    [["exercise", "broken.json", "right.js"], /^broken\.json: .*id/],
    [["exercise", "broadcast", "right.js", "--csv"], /--csv needs --submissions/],
    [["test", "right.js", "--nodes", "many"], /from 1 to 25/],
    [["run", "#v2.abc"], /damaged/],
  ];
  for (const [words, sentence] of cases) {
    const { status, stdout, stderr } = command(...words);
    assert.match(stderr, sentence);
    assert.deepEqual([status, stdout, stderr.trim().split("\n").length], [2, "", 1]);
  }
});

test("the commands of the guide run", () => {
  mkdirSync(join(folder, "handed-in"));
  write("handed-in/Ada.js", wrongSolution("paxos", MISTAKES.paxos[0]));
  const statuses = blocks("sh").join("").trim().split("\n").map((line) => {
    const [words, target] = line.replace("npx --offline consensus-playground ", "").split(" > ");
    const { status, stdout, stderr } = command(...words.split(" "));
    assert.equal(stderr, "");
    if (target) write(target, stdout);
    else assert.match(stdout, /^Failed\..*is violated/);
    return status;
  });
  assert.deepEqual(statuses, [0, 3, 3, 0]);
});

test("the guide's two lines make an editor check a program against the types", () => {
  write("typed.js", blocks("js").at(-1) + blocks("js")[0].replace("ctx.send(0,", 'ctx.send("n0",'));
  const tsc = fileURLToPath(new URL("../../node_modules/typescript/bin/tsc", import.meta.url));
  const { stdout } = node(tsc, "--allowJs", "--noEmit", "--lib", "es2023", "--skipLibCheck", "typed.js");
  assert.match(stdout, /^typed\.js\(\d+,\d+\): error TS2345: Argument of type 'string'.*\n$/);
});
