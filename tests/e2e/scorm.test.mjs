// SCORM packages in a learning platform's frame, with the runtime `scorm-again` and with Moodle's rules.
// The tests of the launcher alone package an empty page, and report its results themselves.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { strFromU8, unzipSync } from "fflate";
import { answerSet, CHALLENGE, EMPTY_PAGE, prepare, saveAs, SET, shipped, solve } from "./homework.mjs";
import { assertQuiet, button, eventually, runCli, headline, open, says, serve, setUp, until } from "./lib.mjs";
import { interactionsReport, MOODLE } from "./moodle.mjs";
import { DIST } from "./server.mjs";

const { scormPackage } = await import(pathToFileURL(join(DIST, "scorm.js")).href);
const RUNTIME = readFileSync(new URL("node_modules/scorm-again/dist/scorm12.min.js", import.meta.url), "utf8");
const PAGE = readFileSync(join(DIST, "consensus-playground.html"), "utf8");

/** A platform whose runtime starts with the data in its address, and which notes each call that fails. */
const PLATFORM = `<!doctype html><title>Platform</title><link rel="icon" href="data:,"><script>${RUNTIME}</script><script>
  const API = (window.API = new Scorm12API({ logLevel: 5 }));
  API.loadFromJSON(JSON.parse(decodeURIComponent(location.hash.slice(1))));
  window.failed = [];
  for (const name of ["LMSInitialize", "LMSGetValue", "LMSSetValue", "LMSCommit", "LMSFinish"]) {
    const call = API[name].bind(API);
    API[name] = (...values) => {
      const result = call(...values);
      if (API.LMSGetLastError() !== "0") failed.push([name, ...values]);
      return result;
    };
  }
</script><iframe src="/package/index.html" width="1300" height="850"></iframe>`;

let stage, host;
const folder = mkdtempSync(join(tmpdir(), "playground-scorm-"));
before(async () => {
  stage = await setUp();
  host = await serve({ folder, base: "/package/", pages: { "/": PLATFORM, "/moodle": MOODLE } });
});
after(async () => {
  await Promise.all([stage?.tearDown(), host?.close()]);
  rmSync(folder, { recursive: true });
});

/** Puts a package on the platform, and returns the texts of its files. */
function install(zip) {
  const files = Object.entries(unzipSync(zip)).map(([name, bytes]) => [name, strFromU8(bytes)]);
  for (const [name, text] of files) writeFileSync(join(folder, name), text);
  return Object.fromEntries(files);
}

/** Opens the package for the student s1. `leave` closes it, and returns what the platform then has. */
async function visit(cmi = {}) {
  const data = encodeURIComponent(JSON.stringify({ ...cmi, core: { ...cmi.core, student_id: "s1" } }));
  const page = await open(stage, { url: `${host.origin}/#${data}`, reducedMotion: "reduce" });
  const read = () => page.evaluate(() => JSON.parse(JSON.stringify(window.API.cmi)));
  const leave = async () => {
    await page.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
    await page.waitForFunction(() => window.API.isTerminated());
    // A platform may refuse a long link as a response.
    const failed = await page.evaluate(() => window.failed);
    assert.deepEqual(failed.filter(([, name, value]) => !(name.endsWith("student_response") && value.length > 255)), []);
    assertQuiet(page);
    const cmi = await read();
    await page.context().close();
    return cmi;
  };
  return { page, frame: page.frameLocator("iframe").frameLocator("iframe"), read, leave };
}

/** Dispatches the event with which the page in a package reports a result to the launcher. */
const report = (frame, detail) => frame.locator("html").evaluate((_, detail) => dispatchEvent(new CustomEvent("playground-result", { detail })), detail);

const PASSED_SET = { kind: "practice-set", id: SET.id, link: "#v2.answers", score: { right: 3, of: 3, pass: SET.pass } };
const installEmptySet = () => install(scormPackage({ document: JSON.stringify(SET), page: EMPTY_PAGE }));

function saved(content) {
  writeFileSync(join(folder, "own.json"), JSON.stringify(content));
  return join(folder, "own.json");
}

test("the page packages a challenge as a handout, which passes only when it is solved", async () => {
  const title = `Unseat <b>&amp; "it"</title> ]]> $& \u0007`;
  const lecturer = await prepare(stage, JSON.stringify({ ...CHALLENGE, title }));
  const files = install(await saveAs(lecturer, "SCORM"));
  const manifest = await lecturer.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, "application/xml");
    const all = (name) => [...xml.querySelectorAll(name)];
    return [all("parsererror").length, all("title").map((it) => it.textContent), all("file").map((it) => it.getAttribute("href"))];
  }, files["imsmanifest.xml"]);
  await says(lecturer.locator("#saved"), /leave “Maximum grade” at 100/);
  await lecturer.context().close();
  const shown = title.replace("\u0007", " ");
  assert.deepEqual(manifest, [0, [shown, shown], Object.keys(files).slice(1)]);
  const packed = [...files["playground.html"].matchAll(/data-file="([^"]+\.(?:json|js))"( data-gzip="")?>([^<]*)</g)];
  const content = ([, , zipped, text]) => (zipped ? gunzipSync(Buffer.from(text, "base64")) : Buffer.from(text, "base64")).toString();
  const contents = packed.map(content).join();
  assert.match(contents, /"handout":true/);
  assert.doesNotMatch(contents, /"solution"/);

  const { frame, read, leave } = await visit();
  await says(frame.locator("#student"), /s1/);
  await frame.locator("#claim").click();
  await eventually(async () => assert.match((await read()).comments, /&impossible/));
  assert.equal((await read()).core.lesson_status, "incomplete");
  await frame.locator("#again").click();
  await frame.locator("#claim").click();
  await frame.locator("#again").click();
  assert.match((await read()).comments, /^#v2\.\S+&impossible $/, "a repeated claim is handed in once");
  await solve(frame);
  const { core, comments } = await leave();
  assert.deepEqual([core.lesson_status, core.score.raw], ["passed", "100"]);
  const link = comments.trim().split(" ").at(-1);
  assert.equal(JSON.parse(runCli("grade", saved(CHALLENGE), link, "--student", "s1")).met, true);
  assert.deepEqual(host.requests.filter((path) => !/^\/(package\/(index.html|launcher.js|playground.html))?$/.test(path)), []);
});

test("a lesson opens where it was left, and is completed at its end", async () => {
  const { steps, ...lesson } = shipped("lessons/paxos.json");
  const document = JSON.stringify({ ...lesson, steps: steps.slice(0, 2), remember: undefined });
  install(scormPackage({ document, page: PAGE }));
  const first = await visit();
  await first.frame.locator("#next-step").click();
  await first.frame.getByText("2 of 2").waitFor();
  await first.frame.getByRole("banner").getByRole("link", { name: lesson.title }).click();
  await first.frame.locator(".front-page").waitFor();
  const { core, suspend_data } = await first.leave();
  assert.equal(core.lesson_status, "incomplete");
  const second = await visit({ suspend_data, core: { lesson_status: core.lesson_status } });
  await button(second.frame, "Finish the lesson").click();
  const last = await second.leave();
  assert.deepEqual([last.core.lesson_status, last.core.score.raw], ["completed", ""]);
});

test("a practice set reports its score, and its page does not solve it", async () => {
  install(scormPackage({ document: JSON.stringify(SET), page: PAGE }));
  const { frame, leave } = await visit();
  await answerSet(frame, runCli("grade", saved(SET), "--solution", "--student", "s1"), { wrong: 2 });
  await headline(frame, /^Hand in/);
  const solveByScript = async (_, set) => (await globalThis.playgroundFiles.load("consensus-playground.js")).solution(set, { student: "s1" });
  await assert.rejects(frame.locator("html").evaluate(solveByScript, SET), /students’ copy does not mark/);
  const { core, comments } = await leave();
  assert.deepEqual([core.lesson_status, core.score.raw], ["failed", "33.33"]);
  assert.match(comments, /^#v2\.\S+ $/);
});

test("a collection hands in the link of each challenge, and each one once", async () => {
  const challenges = ["first", "second"].map((id) => ({ ...CHALLENGE, id }));
  const document = runCli("handout", saved({ version: 1, title: "Week", challenges: [{ title: "Both", challenges }] }));
  install(scormPackage({ document, page: EMPTY_PAGE }));
  const { frame, leave } = await visit({ comments: "#v2.earlier " });
  assert.equal(await frame.locator("html").evaluate(() => location.search), "?challenge=first&student=s1");
  const claim = { kind: "claim", id: "first", link: "#v2.claim&impossible" };
  await report(frame, claim);
  await report(frame, claim);
  assert.equal((await leave()).comments, "#v2.earlier #v2.claim&impossible ");
});

test("a course opens on its front page, and counts its practice set beside its challenge", async () => {
  const course = { version: 1, id: "ds", title: "Course", challenges: [{ title: "One", challenges: [CHALLENGE] }], practice: [SET], exercises: ["election"] };
  install(scormPackage({ document: runCli("handout", saved(course)), page: PAGE }));
  const { frame, read, leave } = await visit();
  await button(frame, /^Week 5/).click();
  await answerSet(frame, runCli("grade", saved(SET), "--solution", "--student", "s1"));
  await headline(frame, /^Hand in/);
  const halfway = (await read()).core;
  assert.deepEqual([halfway.lesson_status, halfway.score.raw], ["incomplete", "50"]);
  await frame.getByRole("link", { name: "Course" }).click();
  await button(frame, /^Unseat/).click();
  await solve(frame);
  const { core, interactions } = await leave();
  assert.deepEqual([core.lesson_status, core.score.raw, interactions[1].id], ["passed", "100", SET.id]);
});

test("a full challenge makes no package", () => {
  assert.throws(() => scormPackage({ document: JSON.stringify(CHALLENGE), page: PAGE }), /make it from the handout/);
});

/** Opens the package in Moodle. `leave` closes it, and returns what the server then has. */
async function visitMoodle(activity = {}) {
  const page = await open(stage, { url: `${host.origin}/moodle#${encodeURIComponent(JSON.stringify(activity))}`, reducedMotion: "reduce" });
  const launcher = page.frameLocator("iframe");
  const server = () => page.evaluate(() => window.server);
  const leave = async () => {
    await page.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
    await page.waitForFunction(() => window.ended);
    assertQuiet(page);
    const stored = await server();
    await page.context().close();
    return stored;
  };
  return { page, launcher, frame: launcher.frameLocator("iframe"), status: launcher.locator("[role=status]"), server, leave };
}

const result = (stored) => [stored["cmi.core.lesson_status"], stored["cmi.core.score.raw"]];

/** Passes the set in Moodle after `fail` has broken something, and returns the visit once it warns. */
async function loseResult(fail) {
  installEmptySet();
  const visit = await visitMoodle();
  // The launcher's first request finds out whether it may ask the server at all.
  await until(visit.page, () => frames[0].performance.getEntriesByType("resource").some(({ initiatorType }) => initiatorType === "fetch"));
  await fail(visit.page);
  await report(visit.frame, PASSED_SET);
  await says(visit.status, /has not received your result/);
  assert.deepEqual(result(await visit.server()), ["incomplete", undefined]);
  return visit;
}

async function assertReceived({ page, status, server }) {
  await says(status, /has received your result: 100 of 100 points/);
  const stored = await server();
  assert.deepEqual([...result(stored), stored["cmi.core.score.max"], stored["cmi.core.exit"]], ["passed", "100", "100", "suspend"]);
  assert.equal(stored["cmi.interactions.0.student_response"], PASSED_SET.link);
  assert.equal(stored["cmi.comments"].trim(), stored["cmi.interactions.0.student_response"]);
  await page.context().close();
}

/** Makes the server unreachable, while the browser believes that it is online. */
const dropRequests = (page) => page.route("**/package/*", (route) => route.abort());

test("a result that is lost without a connection is sent again on reconnecting", async () => {
  const visit = await loseResult((page) => page.context().setOffline(true));
  await visit.page.context().setOffline(false);
  await assertReceived(visit);
});

test("a result that is lost on its way is sent with the exit", async () => {
  const { page, server } = await loseResult(dropRequests);
  page.on("dialog", (dialog) => dialog.accept());
  await page.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
  await page.waitForFunction(() => window.ended);
  assert.deepEqual(result(await server()), ["passed", "100"]);
  await page.context().close();
});

test("a result that is lost until the exit is sent at the next visit", async () => {
  const visit = await loseResult(dropRequests);
  visit.page.on("dialog", (dialog) => dialog.accept());
  await visit.page.evaluate(() => (window.refuses = true));
  await visit.page.route("**/moodle", (route) => visit.page.unroute("**/package/*").then(() => route.continue()));
  await visit.page.reload();
  await assertReceived(visit);
});

test("a result that Moodle refuses keeps its warning until it is received", async () => {
  const visit = await loseResult((page) => page.evaluate(() => (window.refuses = true)));
  await button(visit.launcher, "Send again").click();
  await says(visit.status, /has not received your result/);
  await visit.page.evaluate(() => (window.refuses = false));
  await button(visit.launcher, "Send again").click();
  await assertReceived(visit);
});

test("a visit for review or as a preview says that it does not count", async () => {
  installEmptySet();
  const failed = { "cmi.core.lesson_status": "failed", "cmi.core.score.raw": "0" };
  for (const [activity, reason, left] of [
    [{ stored: failed }, /does not count: your attempt has ended as “failed”.*start a new attempt/, failed],
    [{ preview: true }, /does not count: it is a preview.*“Maximum grade” at 100/, { "cmi.core.lesson_status": "browsed" }],
  ]) {
    const { frame, status, leave } = await visitMoodle(activity);
    await report(frame, PASSED_SET);
    await says(status, reason);
    assert.deepEqual(await leave(), left);
  }
});

test("Moodle's interactions report can be marked, unless its standard mode refuses the link", async () => {
  const second = { ...CHALLENGE, id: "second" };
  const week = { version: 1, title: "Week", challenges: [{ title: "Both", challenges: [CHALLENGE, second] }] };
  const document = runCli("handout", saved(week));
  async function handIn(page, standard, solveIn) {
    install(scormPackage({ document, page }));
    const { frame, status, leave } = await visitMoodle({ standard, stored: { "cmi.suspend_data": "00?challenge=second&student=s1" } });
    await solveIn(frame);
    await says(status, /has received your result: 50 of 100 points/);
    const stored = await leave();
    assert.deepEqual(result(stored), ["incomplete", "50"]);
    return stored;
  }

  writeFileSync(join(folder, "report.txt"), interactionsReport(await handIn(PAGE, false, solve)));
  const [mark] = JSON.parse(runCli("grade", saved(second), "--submissions", join(folder, "report.txt"), "--json"));
  assert.deepEqual([mark.status, mark.id], ["met", "s1"]);

  for (const length of [255, 256]) {
    const link = "#v2.".padEnd(length, "A");
    const stored = await handIn(EMPTY_PAGE, true, (frame) => report(frame, { kind: "challenge", id: second.id, link }));
    assert.deepEqual([stored["cmi.comments"].trim(), interactionsReport(stored).includes(link)], [link, length <= 255]);
  }
});

test("a result counts after the package has returned from the back/forward cache", async () => {
  installEmptySet();
  for (const reconnects of [true, false]) {
    const { page, frame, read } = await visit();
    await page.evaluate((reconnects) => {
      // By the standard, a finished visit cannot begin again, but some platforms allow it.
      if (reconnects) window.API.LMSFinish = window.API.LMSInitialize = () => "true";
      for (const name of ["pagehide", "pageshow"]) frames[0].dispatchEvent(new PageTransitionEvent(name, { persisted: true }));
    }, reconnects);
    await report(frame, PASSED_SET);
    if (!reconnects) {
      await says(page.frameLocator("iframe").locator("p"), /has ended this visit/);
      await page.waitForFunction(() => Object.keys(localStorage).some((name) => name.includes(":unconfirmed:")));
      await page.reload();
    }
    await eventually(async () => assert.equal((await read()).core.lesson_status, "passed"));
    await page.context().close();
  }
});
