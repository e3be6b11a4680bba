// SCORM packages in a learning platform's frame, with the runtime `scorm-again`.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { strFromU8, unzipSync } from "fflate";
import { answerSet, CHALLENGE, download, prepare, SET, shipped, solve } from "./homework.mjs";
import { assertQuiet, button, eventually, headless, headline, open, says, serve, setUp } from "./lib.mjs";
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
  host = await serve({ folder, base: "/package/", pages: { "/": PLATFORM } });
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
    assert.deepEqual(await page.evaluate(() => window.failed), []);
    assertQuiet(page);
    const cmi = await read();
    await page.context().close();
    return cmi;
  };
  return { page, frame: page.frameLocator("iframe").frameLocator("iframe"), read, leave };
}

function saved(content) {
  writeFileSync(join(folder, "own.json"), JSON.stringify(content));
  return join(folder, "own.json");
}

test("the page packages a challenge as a handout, which passes only when it is solved", async () => {
  const title = `Unseat <b>&amp; "it"</title> ]]> $& \u0007`;
  const lecturer = await prepare(stage, JSON.stringify({ ...CHALLENGE, title }));
  const files = install(await download(lecturer, "Save as a SCORM package"));
  const manifest = await lecturer.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, "application/xml");
    const all = (name) => [...xml.querySelectorAll(name)];
    return [all("parsererror").length, all("title").map((it) => it.textContent), all("file").map((it) => it.getAttribute("href"))];
  }, files["imsmanifest.xml"]);
  await lecturer.context().close();
  const shown = title.replace("\u0007", " ");
  assert.deepEqual(manifest, [0, [shown, shown], Object.keys(files).slice(1)]);
  const packed = [...files["playground.html"].matchAll(/data-file="([^"]+\.(?:json|js))"( data-gzip)?>([^<]*)</g)];
  const content = ([, , zipped, text]) => (zipped ? gunzipSync(Buffer.from(text, "base64")) : Buffer.from(text, "base64")).toString();
  assert.match(packed.map(content).join(), /"handout":true/);
  assert.doesNotMatch(packed.map(content).join(), /"solution"/);

  const { frame, read, leave } = await visit();
  await says(frame.locator("#student"), /s1/);
  await frame.locator("#claim").click();
  await eventually(async () => assert.match((await read()).comments, /&impossible/));
  assert.equal((await read()).core.lesson_status, "incomplete");
  await frame.locator("#again").click();
  await solve(frame);
  const { core, comments } = await leave();
  assert.deepEqual([core.lesson_status, core.score.raw], ["passed", "100"]);
  const link = comments.trim().split(" ").at(-1);
  assert.equal(JSON.parse(headless("grade", saved(CHALLENGE), link, "--student", "s1")).met, true);
  assert.deepEqual(host.requests.filter((path) => !/^\/(package\/(index.html|launcher.js|playground.html))?$/.test(path)), []);
});

test("a lesson opens where it was left, and is completed at its end", async () => {
  const { steps, ...lesson } = shipped("lessons/paxos.json");
  const document = JSON.stringify({ ...lesson, steps: steps.slice(0, 2), remember: undefined });
  install(scormPackage({ document, page: PAGE }));
  const first = await visit();
  await first.frame.locator("#next-step").click();
  await first.frame.getByText("2 of 2").waitFor();
  const { core, suspend_data } = await first.leave();
  assert.equal(core.lesson_status, "incomplete");
  const second = await visit({ suspend_data, core: { lesson_status: core.lesson_status } });
  await button(second.frame, "Finish the lesson").click();
  const last = await second.leave();
  assert.deepEqual([last.core.lesson_status, last.core.score.raw], ["completed", ""]);
});

test("a practice set reports its score", async () => {
  install(scormPackage({ document: JSON.stringify(SET), page: PAGE }));
  const { frame, leave } = await visit();
  await answerSet(frame, headless("grade", saved(SET), "--solution", "--student", "s1"), { wrong: 2 });
  await headline(frame, /^Hand in/);
  const { core } = await leave();
  assert.deepEqual([core.lesson_status, core.score.raw], ["failed", "33.33"]);
});

test("a collection hands in the link of each challenge, and each one once", async () => {
  const challenges = ["first", "second"].map((id) => ({ ...CHALLENGE, id }));
  const document = headless("handout", saved({ version: 1, title: "Week", challenges: [{ title: "Both", challenges }] }));
  install(scormPackage({ document, page: PAGE }));
  const { frame, leave } = await visit({ comments: "#v2.earlier " });
  await frame.locator("#claim").click();
  await frame.locator("#again").click();
  await frame.locator("#claim").click();
  await frame.locator("#again").waitFor();
  assert.match((await leave()).comments, /^#v2\.earlier #v2\.\S+&impossible $/);
});

test("a full challenge makes no package", () => {
  assert.throws(() => scormPackage({ document: JSON.stringify(CHALLENGE), page: PAGE }), /make it from the handout/);
});
