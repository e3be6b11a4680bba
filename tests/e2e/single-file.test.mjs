// The playground as one HTML file, saved from a site and opened from a disk without a network.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { unzipSync } from "fflate";
import { FOR_OTHERS } from "../../tools/bundler/contents.mjs";
import { filesIn } from "../../tools/bundler/folder.mjs";
import { PART_FILES } from "../../www/scripts/loader/names.mjs";
import { navigate } from "./homework.mjs";
import { assertQuiet, button, choose, runCli, moment, open, reaches, says, scenarioFile, setUp, until } from "./lib.mjs";
import { DIST } from "./server.mjs";
import { countWorkerMessages } from "./workers.mjs";

const NAME = "consensus-playground.html";
const folder = mkdtempSync(join(tmpdir(), "single file "));
const { files } = JSON.parse(readFileSync(join(DIST, "files.json"), "utf8"));
const NOTICES = readFileSync(join(DIST, "licences.txt"), "utf8");

let stage;
before(async () => {
  stage = await setUp();
  execFileSync(process.execPath, [fileURLToPath(new URL("../../tools/bundler/package.mjs", import.meta.url)), DIST, folder]);
});
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

async function fromDisk(t, address = "", name = NAME) {
  const page = await open(stage, { url: pathToFileURL(join(folder, name)) + address, offline: true, reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await page.locator("[data-event]").waitFor();
  return page;
}

async function shared(page) {
  await button(page, "Share").click();
  return page.getByLabel("The link opens").inputValue();
}

test("from a disk", async (t) => {
  const page = await fromDisk(t);

  await t.test("it says where its links open, notes beside it can frame it, and Open in full leads to the file", async () => {
    assert.match(await shared(page), /^file:.*\.html#v2\./);
    await page.getByText(/names a file on your computer/).waitFor();
    writeFileSync(join(folder, "notes.html"), `<!doctype html>${await page.getByLabel(/^For course notes.*file next to your page/).inputValue()}`);
    await page.keyboard.press("Escape");
    const notes = await page.context().newPage();
    await notes.goto(pathToFileURL(join(folder, "notes.html")).href);
    const address = await notes.frameLocator("iframe").getByRole("link", { name: "Open in full" }).evaluate(({ href }) => href);
    assert(address.startsWith(`${pathToFileURL(join(folder, NAME))}#v2.`), address);
    await notes.close();
  });

  await t.test("it shows the licence notices", async () => {
    await choose(page, "More");
    await button(page, "Licences").click();
    assert((await page.getByRole("region", { name: "Licences" }).textContent()) === NOTICES);
    await page.keyboard.press("Escape");
  });

  await t.test("it has lessons, and marks a class", async () => {
    await choose(page, "Lessons");
    await page.locator("[data-lesson]").first().click();
    const first = await page.locator("h1").innerText();
    await page.locator("#next-step").click();
    await until(page, (first) => document.querySelector("h1").innerText !== first, first);
    await navigate(page, "?page=lessons");
    await page.locator("[data-lesson]").first().waitFor();
    const link = runCli("grade", "www/challenges/unseat-a-leader.json", "--solution").trim();
    const buffer = Buffer.from(`Ada,${pathToFileURL(join(folder, NAME))}?challenge=unseat-a-leader${link}`);
    await page.locator("input[type=file]").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer });
    await page.getByText(/1 of 1/).first().waitFor();
  });

  await t.test("it holds every file that the page loads on demand", async () => {
    const entries = /^(index\.html|notes\/.*|boot\.js|worker\.js|copies\.json|.*\.css)$/;
    const sizes = await page.evaluate(
      (names) => Promise.all(names.map(async (name) => {
        const { file, load } = window.playgroundFiles;
        return /^[^/]+\.js$/.test(name) ? Object.keys(await load(name)).length : (await (await file(name)).blob()).size;
      })),
      Object.keys(files).filter((name) => !entries.test(name) && !PART_FILES.includes(name) && !FOR_OTHERS.test(name) && !/^manual\/(?!sections)/.test(name)),
    );
    assert(sizes.length > 70 && sizes.every((size) => size > 0), String(sizes));
    assertQuiet(page);
  });

  await t.test("of the manual, it holds only the sections", async () => {
    const packed = await page.locator("script[data-file^=manual]").evaluateAll((all) => all.map(({ dataset }) => dataset.file));
    assert.deepEqual(packed, ["manual/sections.json"]);
    const sections = await page.evaluate(async () => (await window.playgroundFiles.file("manual/sections.json")).text());
    assert(sections === readFileSync(join(DIST, "manual/sections.json"), "utf8"));
  });

  await t.test("its copy of itself starts, and takes the files that are put into its head", async () => {
    const copy = await page.evaluate(async (name) => (await window.playgroundFiles.file(name)).text(), NAME);
    const collection = { version: 1, title: "Own", groups: [{ title: "Week 5", lessons: ["paxos", "zab"] }] };
    const own = `<script type="text/plain" data-file="lessons/collection.json">${btoa(JSON.stringify(collection))}</script>`;
    writeFileSync(join(folder, "own.html"), copy.replace("</head>", `${own}</head>`));
    const started = await fromDisk(t, "?page=lessons", "own.html");
    await started.getByText("Week 5").waitFor();
    assertQuiet(started);
  });
});

test("Check runs in a worker, and the policy admits no other script", async (t) => {
  writeFileSync(join(folder, "scenario.json"), scenarioFile("paxos-own-value"));
  const page = await fromDisk(t, runCli("link", join(folder, "scenario.json")).trim().replace(/^[^#]*/, ""));
  await page.evaluate(countWorkerMessages);
  await choose(page, "Check");
  await button(page.getByRole("dialog"), "Check").click();
  await says(page.locator("#check-verdict"), /is violated/);
  assert(await page.evaluate(() => window.workerMessages > 2), "the worker has answered");
  assertQuiet(page);
  const ran = await page.evaluate(async () => {
    document.head.append(Object.assign(document.createElement("script"), { textContent: "window.ran = true" }));
    await import(URL.createObjectURL(new Blob(["window.ran = true"], { type: "text/javascript" }))).catch(() => {});
    return window.ran;
  });
  assert.equal(ran, undefined);
});

test("a file that was saved from a site shares links to that site", async (t) => {
  const url = stage.host.url.replace("127.0.0.1", "course.localhost");
  const site = await open(stage, { url: `${url}?page=teach`, reducedMotion: "reduce" });
  const download = site.waitForEvent("download");
  await button(site, "Save as one file").click();
  assert.equal((await download).suggestedFilename(), NAME);
  await (await download).saveAs(join(folder, "saved.html"));

  const page = await fromDisk(t, "", "saved.html");
  await page.keyboard.press("c");
  const link = await shared(page);
  assert(link.startsWith(`${url}#v2.`), link);
  const { event, hash } = await moment(page);
  await site.goto(link);
  await reaches(site, event);
  assert.equal((await moment(site)).hash, hash);
  await site.context().close();
});

test("the archive holds the whole site, with its manual and its licences", () => {
  const archive = unzipSync(readFileSync(join(folder, "consensus-playground-site.zip")));
  const wanted = [...Object.keys(files), "files.json", "service-worker.js", "LICENSE-MIT", "licences.txt", "manual/index.html"];
  assert.deepEqual(wanted.filter((name) => !archive[`consensus-playground/${name}`]), []);
  for (const [name, bytes] of filesIn(DIST)) assert(bytes.equals(archive[`consensus-playground/${name}`]), name);
});
