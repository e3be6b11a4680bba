// The site on hosts as they are: offline, during a new deployment, and with wrong headers.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { navigate } from "./homework.mjs";
import { assertAccessible, assertQuiet, button, choose, closePages, eventually, headline, launch, open, refused, says, serve, until } from "./lib.mjs";
import { replaceParts } from "./parts.mjs";
import { DIST } from "./server.mjs";

const temporary = mkdtempSync(join(tmpdir(), "hosting-"));
/** Another build, in which the first group of lessons has another title. */
const NEXT = join(temporary, "next");
const COLLECTION = "lessons/collection.json";
const GROUP = JSON.parse(readFileSync(join(DIST, COLLECTION), "utf8")).groups[1].title;
const buildOf = (folder) => JSON.parse(readFileSync(join(folder, "files.json"), "utf8")).build;
const retitle = (folder, title) =>
  writeFileSync(join(folder, COLLECTION), readFileSync(join(DIST, COLLECTION), "utf8").replace(`"${GROUP}"`, `"${title}"`));

let browser;
before(async () => {
  browser = await launch();
  cpSync(DIST, NEXT, { recursive: true });
  // A comment in the bindings makes it another build.
  const bindings = join(NEXT, "consensus-playground.js");
  writeFileSync(bindings, `// next\n${readFileSync(bindings, "utf8")}`);
  // The debug profile only spares the single file its best compression: the parts of the program exist already.
  const env = { ...process.env, TRUNK_PROFILE: "debug" };
  execFileSync(process.execPath, [fileURLToPath(new URL("../../tools/bundler/build.mjs", import.meta.url)), NEXT], { env });
  retitle(NEXT, "Of the next build");
});
after(async () => {
  await browser?.close();
  rmSync(temporary, { recursive: true });
});

/** Serves a copy of the site until the test ends. `deploy` copies files of the next build over it, or all. */
async function hosted(t, options = {}) {
  const folder = mkdtempSync(join(temporary, "site-"));
  cpSync(DIST, folder, { recursive: true });
  const host = await serve({ folder, ...options });
  t.after(() => Promise.all([host.close(), closePages(browser)]));
  const deploy = (name = "") => cpSync(join(NEXT, name), join(folder, name), { recursive: true });
  return { host, browser, folder, deploy };
}

const started = (page) => page.locator("[data-event]").waitFor();
const running = (page) => page.evaluate(() => new URL(document.getElementById("boot").src).searchParams.get("build"));
const stored = (page) => page.evaluate(async () => (await caches.keys()).map((name) => name.split(" ").at(-1)));
const fetches = (page, name) => page.evaluate((name) => window.playgroundFiles.file(name).then(({ ok }) => ok, String), name);

/** Gives a lesson or a challenge on the host the title "Edited". */
function edit({ folder }, name) {
  const path = join(folder, name);
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), title: "Edited" }));
}

/** Opens the first exercise, and returns the sentence that says why the workbench cannot start. */
async function workbenchError(page) {
  await navigate(page, "?page=exercises");
  await page.locator(".ways a").first().click();
  const sentence = await says(page.getByRole("alert"), /^The workbench cannot start\./);
  await headline(page, /cannot be opened/);
  return sentence;
}

test("after one visit the page works offline, also after a new deployment, and has fetched no large extra", async (t) => {
  const site = await hosted(t, { cache: true });
  writeFileSync(join(site.folder, "own.json"), "{}");
  const page = await open(site, { serviceWorkers: "allow", reducedMotion: "reduce" });
  await started(page);
  assert.equal(await fetches(page, "own.json"), true);
  await until(page, () => navigator.serviceWorker.controller);
  assert.deepEqual(site.host.requests.filter((path) => /editor|interpreter|exercises|playground\.html/.test(path)), []);
  await eventually(async () => assert(await page.evaluate(() => caches.match("own.json", { ignoreSearch: true }).then(Boolean))));

  site.deploy();
  await page.reload();
  await started(page);
  assert.equal(await running(page), buildOf(NEXT));
  await eventually(async () => assert.deepEqual(await stored(page), [buildOf(NEXT)]));
  assertQuiet(page);

  const lesson = "lessons/why-consensus.json";
  const devtools = await page.context().newCDPSession(page);
  edit(site, lesson);
  // The host lets the browser keep the earlier text for ten minutes.
  await devtools.send("Network.clearBrowserCache");
  assert.equal(await fetches(page, lesson), true);
  const copy = (name) => caches.match(name, { ignoreSearch: true }).then((response) => response.text());
  await eventually(async () => assert((await page.evaluate(copy, lesson)).includes("Edited")));

  await site.host.close();
  await devtools.send("Network.clearBrowserCache");
  await page.goto(`${site.host.url}?offline`);
  await choose(page, "Lessons");
  await page.getByText("Going deeper").click();
  await page.getByText("Of the next build").waitFor();
  await page.locator("[data-lesson=why-consensus]").click();
  await page.locator("#next-step").waitFor();
  await eventually(async () => assert.match(await page.title(), /^Edited/, "the host's owner has edited the lesson since the first visit"));
  assert.equal(await fetches(page, "own.json"), true, "what was used once stays available");
  assert.match(await fetches(page, "consensus-playground.html"), /could not be loaded/);

  await t.test("it shows the licence notices, although they were never opened before", async () => {
    await navigate(page, "?protocol=raft");
    await choose(page, "More");
    await button(page, "Licences").click();
    const shown = page.getByRole("region", { name: "Licences" });
    assert((await shown.textContent()) === readFileSync(join(NEXT, "licences.txt"), "utf8"));
    await assertAccessible(page);
    await button(page, "Licences").click();
    await shown.waitFor({ state: "detached" });
    await page.keyboard.press("Escape");
  });

  await t.test("Build says that the site is unreachable, although the browser has a network", async () => {
    assert.match(await workbenchError(page), /You are offline or the site is down/);
    assert.match(page.url(), /[?&]workbench=/, "a reload tries the same exercise");
  });
});

test("the lists, the search and the screens show a lesson and a challenge as the host's owner has edited them", async (t) => {
  const site = await hosted(t);
  for (const name of ["lessons/why-consensus.json", "challenges/unseat-a-leader.json"]) edit(site, name);
  const read = (name) => readFileSync(join(site.folder, name), "utf8");
  writeFileSync(join(site.folder, "lessons/ours.json"), JSON.stringify({ ...JSON.parse(read("lessons/slow-or-dead.json")), title: "Ours" }));
  writeFileSync(join(site.folder, COLLECTION), read(COLLECTION).replace('"slow-or-dead"', '"ours"'));

  const page = await open(site, { address: "?lesson=slow-or-dead", reducedMotion: "reduce" });
  await eventually(async () => assert.match(await page.title(), /^Ours/, "a lesson under another name replaces the shipped one with its id"));
  await navigate(page, "?page=lessons");
  await page.locator("[data-lesson=why-consensus]").getByText("Edited").waitFor();
  await page.locator("[data-lesson=why-consensus]").click();
  await until(page, () => document.title.startsWith("Edited"));
  await button(page, "Share").click();
  assert.match(await page.getByRole("dialog").getByRole("textbox").first().inputValue(), /\?lesson=why-consensus/);
  await page.keyboard.press("Escape");
  await choose(page, "Challenges");
  await page.locator("[data-challenge=unseat-a-leader]").click();
  await until(page, () => document.title.startsWith("Edited"));
  await navigate(page, "?page=search&q=edited");
  for (const kind of ["lesson", "challenge"]) await page.locator(`.hit[href*="${kind}="] b`).getByText("Edited").first().waitFor();
  assertQuiet(page);
});

test("an open page takes a file that the host's owner has edited, and refuses those of the next build", async (t) => {
  const site = await hosted(t);
  retitle(site.folder, "Edited");
  const page = await open(site, { reducedMotion: "reduce" });
  await started(page);
  assert.equal(await fetches(page, COLLECTION), true);
  site.deploy();
  await choose(page, "Teach");
  await button(page, "Save as one file").click();
  await page.getByText("The playground was updated on its host. Reload the page.").waitFor();
  await choose(page, "Lessons");
  await refused(page, /was updated on its host/);
  assert.equal(await fetches(page, "lessons/paxos.json"), true, "a file that is the same in both builds");
});

const FRAME = `<!doctype html><iframe sandbox="allow-scripts" src="/some/sub-path/?view=embed"></iframe>`;

test("a sandboxed frame starts with no mixture of two builds, and starts after the upload", async (t) => {
  for (const name of ["index.html", "boot.js", "style.css", "consensus-playground.js", "first.wasm", "runs.wasm", "embeds.wasm"]) {
    const site = await hosted(t, { cache: true, pages: { "/course.html": FRAME } });
    // With a stale profile, the frame could block for a later part before it has started.
    replaceParts(site.folder);
    site.deploy(name);
    const page = await open(site, { url: `${site.host.origin}/course.html` }).catch((error) => assert.fail(`${name}: ${error}`));
    await refused(page.frameLocator("iframe"), name === "embeds.wasm" ? /was updated on its host/ : /files of two versions/);
    if (name !== "index.html") continue;
    // The browser's cache now holds old files under new addresses.
    site.deploy();
    await page.reload();
    const frame = page.frameLocator("iframe");
    await frame.locator("[data-event], .cannot-start").waitFor();
    // A page that was just reloaded repairs the cache, and leaves the next reload to the visitor.
    if (await frame.locator(".cannot-start").count()) await page.reload();
    await started(frame);
  }
});

const everywhere = (name, value) => ({ headers: () => ({ [name]: value }) });
const typed = (ending, type) => ({ headers: (path) => (path.endsWith(ending) ? { "Content-Type": type } : {}) });
const policy = (text) => everywhere("Content-Security-Policy", text);

const CAUSES = {
  "a policy against WebAssembly": [policy("default-src 'self' data:"), /must add 'wasm-unsafe-eval' to script-src/],
  "a policy against requests": [policy("connect-src 'none'"), /must allow 'self' in connect-src/],
  "a policy against styles": [policy("style-src 'none'"), /must allow 'self' in style-src/],
  "scripts as plain text": [typed(".js", "text/plain"), /sends boot\.js with the MIME type “text\/plain”/],
  "styles as plain text": [typed(".css", "text/plain"), /sends style\.css with the MIME type “text\/plain”/],
  "a missing file": [{ remove: "first.wasm" }, /first\.wasm with status 404/],
  "a missing later part": [{ remove: "rest.wasm" }, /rest\.wasm with status 404/],
  "a missing header": [{ ...everywhere("Access-Control-Allow-Origin", null), framed: true }, /Access-Control-Allow-Origin: \*/],
  "an old browser": [{ first: () => (CSS.supports = (_, value) => !value) }, /lacks the CSS function color-mix\(\)/],
  "no WebAssembly": [{ first: () => delete window.WebAssembly }, /WebAssembly is switched off/],
  "a disk": [{ disk: true }, /From a disk, open consensus-playground\.html/],
};

for (const [cause, [{ remove, framed, first, disk, headers }, sentence]] of Object.entries(CAUSES)) {
  test(`a page that cannot start names its cause: ${cause}`, async (t) => {
    const site = await hosted(t, { headers, pages: { "/course.html": FRAME } });
    if (remove) {
      // With a stale profile, the page could block for the missing part, and would then report it in a native dialog.
      replaceParts(site.folder);
      rmSync(join(site.folder, remove));
    }
    const url = disk ? pathToFileURL(join(site.folder, "index.html")).href : framed ? `${site.host.origin}/course.html` : site.host.url;
    const page = await open(site, { url, first });
    await says((framed ? page.frameLocator("iframe") : page).getByRole("alert"), sentence);
  });
}

test("a host may have a strict policy of its own, send the program under any type, and add styles", async (t) => {
  const { headers } = typed(".wasm", "application/octet-stream");
  const strict = { "Content-Security-Policy": "default-src 'self' data: 'wasm-unsafe-eval'" };
  const site = await hosted(t, { headers: (path) => ({ ...strict, ...headers(path) }) });
  appendFileSync(join(site.folder, "style.css"), "h1 { color: red }");
  const page = await open(site, { reducedMotion: "reduce" });
  await started(page);

  await t.test("Build blames no network for a file that the host lacks", async () => {
    rmSync(join(site.folder, "editor.js"));
    assert.doesNotMatch(await workbenchError(page), /offline/);
  });
});

test("the styles have no text-decoration with several values, which WebKit drops", () => {
  assert.deepEqual(readFileSync(join(DIST, "style.css"), "utf8").match(/text-decoration:[\w-]+ [^!;}]+/g), null);
});
