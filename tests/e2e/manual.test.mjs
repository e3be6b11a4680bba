// The manual in the site: its old addresses, its runs, and its text for the search.
// tour.test.mjs checks its links, and single-file.test.mjs and npm.test.mjs its place in the downloads.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { serializeOuter } from "parse5";
import { attribute, elements as tags, find } from "../../tools/bundler/dom.mjs";
import { render } from "../../tools/bundler/markdown.mjs";
import { assertAccessible, assertQuiet, button, closePages, eventually, runCli, headline, moment, open, serve, setUp, until } from "./lib.mjs";
import { FILES, HTML, leadsSomewhere, PAGES, SECTIONS } from "./links.mjs";
import { call, elements, frameOf, scheme } from "./notes.mjs";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const json = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));

let stage;
before(async () => (stage = await setUp()));
afterEach(() => closePages(stage.browser));
after(() => stage?.tearDown());

/** Opens a page of the manual until the test ends. */
async function read(t, name, options = {}) {
  const page = await open(stage, { url: `${stage.host.url}manual/${name}`, reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  return page;
}

const picturesAreLoaded = () => document.images.length > 0 && [...document.images].every((image) => image.naturalWidth > 0);

test("each document is a page, and the manual has only three files besides pages, pictures and sources", () => {
  const documents = readdirSync(join(ROOT, "docs")).filter((name) => name.endsWith(".md") && name !== "SUMMARY.md");
  const pages = documents.map((name) => name.replace("README", "index").replace(/md$/, "html"));
  assert.deepEqual([...PAGES.keys()], pages.sort());
  const others = FILES.map(([name]) => name).filter((name) => !HTML.has(name) && !/^(source|pictures)\//.test(name));
  assert.deepEqual(others, ["manual.css", "manual.js", "sections.json"]);
});

test("a heading's anchor is its text in lower case without punctuation, and a repeated one is numbered", () => {
  const anchors = [
    ["Lamport's `total_order` (1978)", "lamports-total_order-1978"],
    ["Δ, GST & *space–time*", "δ-gst--spacetime"],
    ["`--json`", "--json"],
    ["Run", "run"],
    ["Run 1", "run-1"],
    ["Run", "run-2"],
  ];
  const headings = tags(render(anchors.map(([text]) => `## ${text}`).join("\n")), "h2");
  assert.deepEqual(headings.map((heading) => attribute(heading, "id")), anchors.map(([, id]) => id));
});

test("each address of an earlier manual leads to a heading of this one", () => {
  const lost = [];
  for (const line of readFileSync(join(ROOT, "tests/released/9c5e5465/manual.txt"), "utf8").trim().split("\n")) {
    const [name, ...anchors] = line.split(" ");
    const all = HTML.has(name) ? tags(HTML.get(name)) : [];
    for (const anchor of anchors) {
      const found = all.find((it) => attribute(it, "id") === anchor) ?? all.find((it) => attribute(it, "data-moved") === "page");
      const address = found && attribute(found, "data-moved") ? attribute(found, "href") : `${name}#${anchor}`;
      if (!PAGES.has(address.split("#")[0]) || !leadsSomewhere(address, `manual/${name}`)) lost.push(`${name}#${anchor}`);
    }
  }
  assert.deepEqual(lost, []);
});

test("a browser follows an old address to its new place, and Back does not return to it", async (t) => {
  const page = await read(t, "glossary.html");
  for (const [old, now] of [
    ["marking.html", "homework.html#mark-it"],
    ["teaching.html#scorm-packages", "homework.html#as-a-scorm-package"],
    ["homework.html#with-a-text-editor", "file-formats.html#challenge"],
    ["limits.html#runs", "limits.html#sizes"],
  ]) {
    await page.goto(`${stage.host.url}manual/${old}`, { waitUntil: "commit" });
    await page.waitForURL(`${stage.host.url}manual/${now}`);
    await page.goBack();
    await headline(page, /^Glossary$/);
  }
});

test("each picture is small, and is shown with alternative text", () => {
  const shown = new Set();
  for (const [name, parsed] of PAGES) {
    for (const image of tags(parsed, "img")) {
      assert(attribute(image, "alt").length > 20, name);
      shown.add(attribute(image, "src").split("?")[0]);
    }
  }
  const pictures = FILES.filter(([name]) => name.startsWith("pictures/"));
  assert(pictures.length > 0);
  assert.deepEqual([...shown].sort(), pictures.map(([name]) => name));
  for (const [name, bytes] of pictures) assert(bytes.length < 80_000, name);
});

test("the link of a scenario opens its run in the playground, at the scenario's own moment", async (t) => {
  const file = "www/scenarios/bugs/raft-commit-older-term.json";
  const { title } = json(ROOT, file);
  const page = await read(t, "broken-variants.html");
  await page.getByRole("link", { name: title, exact: true }).click();
  await headline(page, new RegExp(title));
  const expected = JSON.parse(runCli("run", runCli("link", file).trim()));
  assert.equal((await moment(page)).hash, expected.trace_hash);
});

test("a link to a source file opens its text", async (t) => {
  const page = await read(t, "adding-a-protocol.html");
  await page.getByRole("link", { name: "primary_backup.rs" }).first().click();
  await page.waitForURL(/\.txt$/);
  assert.equal(await page.locator("pre").textContent(), readFileSync(join(ROOT, "crates/engine/examples/primary_backup.rs"), "utf8"));
});

test("every run in the manual opens", async (t) => {
  const withRuns = [...PAGES].filter(([, page]) => tags(page, "consensus-playground").length > 0);
  assert(withRuns.some(([name]) => name === "index.html"));
  const scriptOf = (page) => tags(page, "script").find((script) => attribute(script, "src")?.startsWith("../embed.js"));
  for (const [name, page] of withRuns) assert(scriptOf(page), name);

  // Far below the window, the elements share a hidden frame, which opens each of them to print it.
  const runs = withRuns.flatMap(([, page]) => tags(page, "consensus-playground").map((element) => serializeOuter(element)));
  const page = await read(t, "limits.html");
  await page.addScriptTag({ url: "../embed.js" });
  await page.locator("main").evaluate((main, runs) => {
    main.style.paddingTop = "9000px";
    main.innerHTML = runs.join("");
  }, [...runs, '<consensus-playground scenario="unknown"></consensus-playground>']);
  async function errorsOf(element) {
    await element.locator(".box:is([data-figure], [data-words])").or(element.getByRole("alert")).first().waitFor({ state: "attached" });
    return element.getByRole("alert").allInnerTexts();
  }
  for (const [index, run] of runs.entries()) assert.deepEqual(await errorsOf(elements(page).nth(index)), [], run);
  assert.match((await errorsOf(elements(page).last())).join(), /^No scenario called/, "a wrong element is found out");
});

test("the manual leads to the playground and its search, and takes the colours that were chosen there", async (t) => {
  const page = await read(t, "", { colorScheme: "light", first: () => localStorage.setItem("theme", "dark") });
  assert.equal(await scheme(page), "dark");
  assert.equal(await scheme(await frameOf(elements(page).first())), "dark");
  await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Limits" }).click();
  await page.locator("[aria-current=page]", { hasText: "Limits" }).waitFor();
  assert.equal(await page.getByRole("link", { name: "Consensus playground" }).evaluate(({ href }) => href), stage.host.url);
  await page.keyboard.type("/pre-vote");
  const [request] = await Promise.all([page.waitForRequest((it) => it.isNavigationRequest()), page.keyboard.press("Enter")]);
  assert.equal(request.url(), `${stage.host.url}?page=search&q=pre-vote`);
});

test("no page is wider than a phone, each picture loads, and pages are accessible in both colour schemes", async (t) => {
  const page = await read(t, "limits.html", { viewport: { width: 390, height: 844 } });
  for (const [name, document] of PAGES) {
    await page.goto(`${stage.host.url}manual/${name}`, { waitUntil: "domcontentloaded" });
    if (tags(document, "img").length > 0) await until(page, picturesAreLoaded);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, name);
    assert.equal(tags(find(document, "main"), "h1").length, 1, name);
  }
  for (const [colorScheme, width] of [["light", 390], ["dark", 1280]]) {
    const page = await read(t, "javascript.html", { colorScheme, viewport: { width, height: 720 } });
    await assertAccessible(page);
    assertQuiet(page);
  }
});

test("after one visit to the playground the manual works offline, with its runs and its text for the search", async (t) => {
  const host = await serve();
  t.after(() => host.close());
  const page = await open({ ...stage, host }, { serviceWorkers: "allow", reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await until(page, () => navigator.serviceWorker.controller);
  const missing = (names) =>
    Promise.all(names.map(async (name) => ((await caches.match(name, { ignoreSearch: true })) ? [] : name))).then((all) => all.flat());
  const needed = [...FILES.map(([name]) => `manual/${name}`), "embed.js", "notes/index.html"];
  await eventually(async () => assert.deepEqual(await page.evaluate(missing, needed), []));
  const firstPage = host.requests.findIndex((path) => /manual\/.*\.html$/.test(path));
  assert(firstPage > host.requests.findLastIndex((path) => path.endsWith(".wasm")), "the page's own files come first");

  await host.close();
  assert.deepEqual(await page.evaluate(async () => (await window.playgroundFiles.file("manual/sections.json")).json()), SECTIONS);
  await page.goto(`${host.url}notes/`);
  await headline(await frameOf(elements(page).first()), /^One seat, sold twice$/);
  await page.goto(`${host.url}manual/`);
  const frame = await frameOf(elements(page).first());
  const { event } = await call(elements(page).first(), "load");
  await button(frame, /^Play/).first().click();
  await eventually(async () => assert((await call(elements(page).first(), "load")).event > event));
  await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Limits" }).click();
  await headline(page, /^Limits and performance$/);
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).display), "grid");
  await page.goto(`${host.url}manual/stage.html`, { waitUntil: "commit" });
  await until(page, picturesAreLoaded);
});

test("the sections hold the plain text of each page but the glossary", () => {
  const pages = new Set(SECTIONS.filter(({ chapter }) => !chapter).map(({ address }) => address.match(/^manual\/(.*)#/)[1]));
  assert.deepEqual([...pages], [...PAGES.keys()].filter((name) => name !== "glossary.html"));
  const { text, ...place } = SECTIONS.find(({ address }) => address === "manual/hosting.html#host-the-playground");
  assert.deepEqual(place, { page: "Host the playground", heading: "Host the playground", address: "manual/hosting.html#host-the-playground" });
  assert.match(text, /^consensus-playground\.html · the whole playground in one file$/m, "a row is a line");
  assert.match(text, /^The playground is static\. .* cargo xtask package .*:$/m, "a paragraph is a line");
  assert.doesNotMatch(text, /USB stick/, "the next section begins at its heading");
  assert(SECTIONS.find(({ address }) => address === "notes/#is-a-quorum-the-same-as-consensus").chapter);
});
