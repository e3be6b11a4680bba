// `<consensus-playground>` on a page of another origin, and the messages of a plain frame.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertAccessible, assertQuiet, button, drawn, eventually, goesOn, moment, open, press, reaches, runCli, says } from "./lib.mjs";
import { scenarioFile, serve, setUp, shareMoment } from "./lib.mjs";
import { linkOf, RUNS } from "./features/inputs.mjs";
import { openPage } from "./features/measure.mjs";
import { call, elements, frameOf, overflow, print, scheme } from "./notes.mjs";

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
  await shareMoment(there);
  const snippet = there.getByLabel("For course notes and slides");
  const html = await snippet.inputValue();
  const shared = await moment(there);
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
    [element('network="async"'), /^No network is called “async”\. Choose one of: synchronous, /],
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

test("an element opens the manual's scenario, a file as Windows saves it, and the JSON of a notebook's helper", async (t) => {
  const manual = readFileSync(new URL("../../docs/embedding.md", import.meta.url), "utf8");
  const written = (value) => element("", `<script type="application/json">${JSON.stringify(value)}</script>`);
  const duel = /Livelock: duelling proposers/;
  const figures = [
    [manual.match(/<consensus-playground at=.*?<\/consensus-playground>/s)[0], /Tea or coffee/],
    [written("paxos-duel"), duel],
    [written(runCli("link", "paxos-duel")), duel],
    [written(scenarioFile("paxos-duel")), duel],
  ];
  // Far below the window, the elements share the hidden frame that opens them for printing.
  const far = [...figures.map(([html]) => html), written("?lesson=paxos"), written("duel")];
  const page = await show(`${script()}<p style="height: 5000px"></p>${far.join("")}`);
  t.after(() => page.context().close());
  const all = await elements(page).all();
  for (const [index, [html, title]] of figures.entries()) assert.match(await all[index].locator("img[src]").getAttribute("alt"), title, html);
  await all.at(-2).locator(".box[data-words]").waitFor({ state: "attached" });
  await says(all.at(-1).getByRole("alert"), /^No scenario called "duel"/);

  const text = `\ufeff${scenarioFile("paxos-duel").replace("Livelock: duelling proposers", "Düell").replaceAll("\n", "\r\n")}`;
  await page.route("**/duel.json", (route) => route.fulfill({ body: Buffer.from(text, "utf16le"), contentType: "application/json" }));
  await page.evaluate((html) => (document.body.innerHTML = html), element('src="duel.json"'));
  await says((await frameOf(elements(page))).locator("h1"), /^Düell$/);
  assert.equal(await elements(page).locator("iframe").getAttribute("title"), "Düell");
});

test("a story that is told by hand and captioned in Share shows the author's state at each caption", async (t) => {
  const author = await open(stage, { address: "?protocol=raft&nodes=3", reducedMotion: "reduce" });
  await author.locator("#take-over").click();
  await author.locator("#start-blank").click();
  const hashes = new Map();
  const move = async (control) => {
    const before = await moment(author);
    await author.locator(control).click();
    await goesOn(author, before.event);
  };
  await move("#next-timer");
  await move("#deliver-round");
  await button(author, "Share").click();
  await author.getByLabel("Heading").fill("An election");
  await author.getByLabel("Words for stop 1").fill("<i>Caption</i> 1");
  // The caption outlasts the removal of its stop, a further move and a reload.
  const row = await author.locator(".slide-stops li").evaluateAll((rows) => rows.findIndex((row) => row.querySelector("textarea")));
  await author.locator(".slide-stops input").nth(row).uncheck();
  await author.locator(".slide-stops input").nth(row).check();
  await press(author, "Escape");
  await move("#deliver-round");
  await author.reload();
  await button(author, "Share").click();
  assert.equal(await author.getByLabel("Words for stop 1").inputValue(), "<i>Caption</i> 1");
  const fields = await author.getByLabel("Words for stop").all();
  for (const [index, field] of fields.entries()) await field.fill(`<i>Caption</i> ${index + 1}`);
  await says(author.locator(".stop-preview"), new RegExp(`Caption</i> ${fields.length}`));
  await assertAccessible(author);
  const [html, plainFrame] = await Promise.all(["For course notes", "For Moodle"].map((label) => author.getByLabel(label).inputValue()));
  assert.match(plainFrame, /^<iframe [^<]* height="560" sandbox="allow-scripts [^"]+" title="An election"><\/iframe>$/);
  const events = Array.from(html.matchAll(/data-event="(\d+)"/g), ([, event]) => Number(event));
  assert(events.length === fields.length && events.length > 2, html);
  await press(author, "Escape");
  for (let { event, hash } = await moment(author); event >= events[0]; { event, hash } = await moment(author)) {
    hashes.set(event, hash);
    await press(author, ",");
    await reaches(author, event - 1);
  }
  await author.context().close();

  const page = await show(html, { reducedMotion: "reduce" });
  const frame = await frameOf(elements(page));
  await drawn(frame);
  const inFull = await frame.locator("#in-full").evaluate((link) => link.href);
  for (const [index, event] of events.entries()) {
    await button(frame, index % 2 ? "Next beat" : "Play").click();
    await says(frame.locator(".lead"), new RegExp(`^${index + 1}/${events.length} <i>Caption</i> ${index + 1}`));
    assert.deepEqual(await moment(frame), { event, hash: hashes.get(event) });
  }
  await button(frame, "Next beat").click();
  await drawn(frame);
  assert.equal(await frame.locator(".notice").count(), 0);
  assert.match(await print(page, "story.pdf"), /An election.*Caption<\/i> 1/);
  assertQuiet(page);

  // The story opens in full, where a correction of any length reaches its only link and the address bar.
  await page.goto(inFull);
  await button(page, "Share").click();
  assert.equal(await page.getByLabel("Heading").inputValue(), "An election");
  const correction = "Corrected. ".repeat(28).trim();
  await page.getByLabel("Words for stop 1").fill(correction);
  await eventually(async () => assert.notEqual(page.url(), inFull));
  assert.equal(await page.getByText(/of 240 characters/).count(), 0);
  const addresses = () => page.locator(".copy input").evaluateAll((all) => all.map(({ value }) => value).filter((text) => text.startsWith("http")));
  await eventually(async () => assert.deepEqual(await addresses(), [page.url()]));

  // Its plain frame runs on a host that sends no CORS header.
  const host = await serve({ headers: () => ({ "Access-Control-Allow-Origin": null }) });
  t.after(host.close);
  pages["/frame.html"] = (await page.getByLabel("For Moodle").inputValue()).replace(stage.host.url, host.url);
  await page.goto(`${notes.origin}/frame.html`);
  await button(page.frameLocator("iframe"), "Next beat").click();
  await says(page.frameLocator("iframe").locator(".lead"), /Corrected\./);
  await page.context().close();
});

test("a story that does not fit into the memory is rejected, and its run can still be shared", async () => {
  const interventions = [{ event: 21_000, do: "crash", node: 2 }, { event: 59_000, do: "restart", node: 2 }];
  const page = await openPage(stage, linkOf({ ...RUNS.steady, interventions }, 0.3));
  await reaches(page, 59_700);
  await page.evaluate(() => window.memory.grow(500 * 16));
  await button(page, "Share").click();
  await page.getByLabel("As a story").check();
  await says(page.getByRole("alert"), /more than 500 MB of memory/);
  await page.getByLabel("Open at this moment").check();
  assert.match(await page.getByLabel("For course notes").inputValue(), /#v2\./);
  assertQuiet(page);
  await page.context().close();
});

test("three words give the run of the menus, whose figure is printed whatever the reader does", async () => {
  const author = await open(stage, { reducedMotion: "reduce" });
  for (const choice of ["#protocol", "#protocol-zab", "#nodes", "#nodes-3", "#network", "#network-2"]) await author.locator(choice).click();
  await author.waitForURL(/\/\?protocol=zab&nodes=3&network=asynchronous$/);
  await button(author, "Share").click();
  const [html, chosen] = [await author.getByLabel("For course notes").inputValue(), await moment(author)];
  assert.match(html, /<consensus-playground protocol="zab" nodes="3" network="asynchronous"><\/consensus-playground>$/);
  await author.goto(`${stage.host.url}?lesson=zab&step=99&stpe=2`);
  await says(author.locator(".notice"), /“step”\?.*does not exist/);
  await author.context().close();

  const page = await show(html.replace("></consensus", ' networks="x"></consensus'), { viewport: { width: 776, height: 700 } });
  const frame = await frameOf(elements(page));
  assert.deepEqual(await moment(frame), chosen);
  await says(frame.locator(".notice"), /Did you mean “network”/);
  await call(elements(page), "load");
  const paper = await print(page, "words.pdf");
  await frame.locator("#network").click();
  for (const card of await frame.locator(".panel .card").all()) assert((await card.boundingBox()).y < 400);
  await frame.locator("#network-0").click();
  await says(frame.locator("#network"), /^synchronous/);
  await call(elements(page), "seek", 500);
  assert.equal(await print(page, "words.pdf"), paper);
  await page.context().close();
});

test("an element that is not ready prints its still", async () => {
  const still = `<img alt="" loading="lazy" src="data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'><text y='20'>The still</text></svg>">`;
  pages["/silent.html"] = "<!doctype html><title>never starts</title>";
  const page = await show(script() + element('scenario="paxos-duel" page="silent.html"', still));
  assert.equal((await print(page, "still.pdf")).trim(), "The still");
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
