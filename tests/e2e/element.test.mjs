// `<consensus-playground>` on a page of another origin, and the messages of a plain frame.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertQuiet, button, drawn, eventually, runCli, moment, open, says, scenarioFile, serve, setUp } from "./lib.mjs";
import { call, elements, frameOf, overflow, scheme } from "./notes.mjs";

const pages = {};
let stage, notes;
before(async () => {
  stage = await setUp();
  notes = await serve({ base: "/nothing/", pages });
});
after(() => Promise.all([stage?.tearDown(), notes?.close()]));

const script = () => `<script src="${stage.host.url}embed.js"></script>`;
const element = (attributes, content = "") => `<consensus-playground ${attributes}>${content}</consensus-playground>`;

/** Opens notes with this body. */
function show(body, options) {
  pages["/notes.html"] = `<!doctype html><html lang="en"><title>notes</title><link rel="icon" href="data:,"><body>${body}`;
  return open(stage, { url: `${notes.origin}/notes.html`, ...options });
}

test("what Share offers shows the same run, and the host plays, seeks and listens", async () => {
  const there = await open(stage, { reducedMotion: "reduce" });
  await button(there, "Crash the leader").click();
  await button(there, "Share").click();
  const snippet = there.getByLabel("For course notes and slides");
  const html = await snippet.inputValue();
  const shared = await moment(there);
  await there.getByLabel("Start just before the first fault").check();
  await eventually(async () => assert.notEqual(await snippet.inputValue(), html));
  const [, earlyLink] = (await snippet.inputValue()).match(/ link="(.*?)"/);
  await there.context().close();

  const page = await show(html);
  const run = elements(page);
  const frame = await frameOf(run);
  assert.deepEqual(await moment(frame), shared);
  await run.evaluate((it) => it.addEventListener("change", ({ detail }) => (window.last = detail)));
  assert.equal((await call(run, "seek", shared.event + 500)).event, shared.event + 500, "beyond what was computed");
  assert.equal((await call(run, "step", -500)).hash, shared.hash);
  assert.equal((await call(run, "seek", { ms: 5000 })).ms, 5000);
  assert.equal((await call(run, "play")).playing, true);
  await page.waitForFunction(() => window.last.playing && window.last.ms > 5000);
  await button(frame, "Pause").click();
  await page.waitForFunction(() => !window.last.playing);
  assert.equal((await moment(frame)).hash, await page.evaluate(() => window.last.hash));
  await assert.rejects(call(run, "seek", -1), /seek expects the number of an event/);

  await page.evaluate(() => (document.body.style.color = "oklch(0.9 0.02 250)"));
  await eventually(async () => assert.equal(await scheme(frame), "dark"));
  await run.evaluate((it) => it.setAttribute("theme", "light"));
  await eventually(async () => assert.equal(await scheme(frame), "light"));

  const before = await call(run, "load");
  await run.evaluate((it) => document.body.prepend(it));
  assert.equal((await call(run, "load")).hash, before.hash, "a move in the document keeps the place");
  await run.evaluate((it, link) => it.setAttribute("link", link), earlyLink);
  assert((await call(run, "load")).event < shared.event);
  assert.equal((await call(run, "seek", shared.event)).hash, shared.hash, "the crash is still to come");
  await run.evaluate((it) => {
    it.removeAttribute("link");
    it.setAttribute("scenario", "paxos-duel");
  });
  assert.equal((await call(run, "load")).title, "Livelock: duelling proposers");
  await page.context().close();
});

test("a run is 560 px tall at any width and at every beat; a lower element scales it", async () => {
  const page = await show(script() + element('scenario="raft-split-brain" at="2500" sandbox'), { viewport: { width: 375, height: 667 } });
  const run = elements(page);
  const frame = await frameOf(run);
  const heights = [];
  do {
    await drawn(frame);
    await eventually(async () => assert.equal(await overflow(frame), 0));
    heights.push((await run.boundingBox()).height);
  } while (await call(run, "next"));
  assert(heights.length > 3);
  assert.deepEqual(new Set(heights), new Set([560]));
  await frame.locator("#show-details").click();
  await eventually(async () => assert((await run.boundingBox()).height > 560));
  await frame.locator("#show-details").click();

  await page.setViewportSize({ width: 860, height: 667 });
  await eventually(async () => assert.equal((await run.boundingBox()).height, 560));
  await run.evaluate((it) => it.setAttribute("height", "300"));
  await eventually(async () => assert.equal(Math.round((await run.locator("iframe").boundingBox()).height), 300));
  assert.equal(await overflow(frame), 0);
  assertQuiet(page);
  await page.context().close();
});

test("each mistake is one sentence inside its element, and markup stays text", async () => {
  const cases = [
    [element('scenario="<b>raft</b>"'), /^No scenario called "<b>raft<\/b>" comes with the playground/],
    [element('link="#v2.AAAA"'), /link/],
    [element('src="missing.json"'), /^missing\.json could not be loaded: there is no such file\.$/],
    [element('src="notes.html"'), /the host sends a web page/],
    [element("", '<script type="application/json">{"version": 1, "protocol": "raff"}</script>'), /^protocol: .*raff/],
    [element("", '{"lessons": ["paxos"]}'), /no collection or saved progress/],
    [element(""), /^The element names nothing to show/],
    [element('senario="paxos-duel"', "A run of Paxos"), /^The element names nothing to show/],
    [element("json='{\"version\": 1,'"), /JSON|line 1/],
    [element('lesson="unknown"'), /collection/],
    [element('practice="unknown"'), /unknown/],
    [element('scenario="paxos-duel" link="x"'), /^The element has link and scenario: keep one of them\.$/],
    [element('scenario="paxos-duel" at="3,5"'), /expects milliseconds/],
  ];
  // Far below the window: the mistakes are found without scrolling, so that they are printed, too.
  const page = await show(`${script()}<p style="height: 5000px"></p>${cases.map(([html]) => html).join("")}`);
  for (const [place, [, sentence]] of cases.entries()) await says(elements(page).nth(place).getByRole("alert"), sentence);
  await assert.rejects(call(elements(page).first(), "play"), /No scenario called/);
  await eventually(async () => assert.equal(await page.locator("iframe").count(), 0, "no frame shows another run"));
  await page.context().close();
});

test("the manual's scenario opens inside an element, and a scenario file opens as Windows saves it", async () => {
  const manual = readFileSync(new URL("../../docs/embedding.md", import.meta.url), "utf8");
  const page = await show(script() + manual.match(/<consensus-playground at=.*?<\/consensus-playground>/s)[0]);
  assert.equal((await call(elements(page), "load")).title, "Tea or coffee");
  const text = `\ufeff${scenarioFile("paxos-duel").replace("Livelock: duelling proposers", "Düell").replaceAll("\n", "\r\n")}`;
  await page.route("**/duel.json", (route) => route.fulfill({ body: Buffer.from(text, "utf16le"), contentType: "application/json" }));
  await page.evaluate((html) => (document.body.innerHTML = html), element('src="duel.json"'));
  await says((await frameOf(elements(page))).locator("h1"), /^Düell$/);
  assert.equal(await elements(page).locator("iframe").getAttribute("title"), "Düell");
  await page.context().close();
});

test("a notebook's helper may write a name, a link or the text of a file as JSON", async () => {
  const values = ["paxos-duel", runCli("link", "paxos-duel"), scenarioFile("paxos-duel"), "?lesson=paxos", "duel"];
  const written = (value) => element("", `<script type="application/json">${JSON.stringify(value)}</script>`);
  const page = await show(script() + values.map(written).join(""));
  const [name, link, text, lesson, unknown] = await elements(page).all();
  for (const run of [name, link, text]) assert.equal((await call(run, "load")).title, JSON.parse(values[2]).title);
  assert.equal((await call(lesson, "load")).kind, "lesson");
  await says(unknown.getByRole("alert"), /^No scenario called "duel"/);
  await page.context().close();
});

test("Share says which HTML survives Moodle's editor", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await button(page, "Share").click();
  assert.match(await page.getByLabel("Moodle’s editor removes").inputValue(), /<consensus-playground/);
  assert.match(await page.getByLabel("For Moodle").inputValue(), /^<iframe [^<]* title="[^"]+"><\/iframe>$/);
  await page.context().close();
});

test("a plain frame obeys its parent, and no other window", async () => {
  const link = runCli("link", "www/scenarios/paxos-duel.json").trim();
  const page = await show(`<script>reports = []; onmessage = ({ data }) => reports.push(data)</script>
    <iframe src="${stage.host.url}?view=embed${link}"></iframe><iframe srcdoc="a sibling"></iframe>`);
  const report = async (wanted) => {
    const found = (wanted) => window.reports.find((it) => Object.entries(wanted).every(([name, value]) => it[name] === value));
    return (await page.waitForFunction(found, wanted)).jsonValue();
  };
  const send = (from, message) => from.evaluate((message) => top.frames[0].postMessage(message, "*"), message);
  const { status } = await report({ playground: "ready" });
  assert.equal(status.title, "Livelock: duelling proposers");
  await send(page.frames()[2], { playground: "seek", event: 3 });
  await send(page, { playground: "step", count: 2, id: "a" });
  assert.equal((await report({ id: "a" })).result.event, status.event + 2);
  await send(page, { playground: "constructor", id: "b" });
  assert.match((await report({ id: "b" })).error, /there is no command "constructor"/);
  assertQuiet(page);
  await page.context().close();
});
