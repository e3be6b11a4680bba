// Every beat as a slide: the dialog, the JavaScript interface, and the text of the command line's PDF.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { unzipSync } from "fflate";
import { extractText } from "unpdf";
import { assertAccessible, assertQuiet, button, runCli, open, scenarioFile, setUp } from "./lib.mjs";

const RUN = "paxos-two-phases";
const folder = mkdtempSync(join(tmpdir(), "slides-"));

let stage;
before(async () => (stage = await setUp()));
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

/** Returns the command line's slides of a run, as SVG documents. */
function slidesOf(run) {
  const names = runCli("export", run, "--each-beat", "--output", join(folder, "beat.svg"));
  return names.trim().split("\n").map((name) => readFileSync(name, "utf8"));
}

/** Clicks a button and returns the bytes of the file that it saves. */
async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await download.path());
}

test("the dialog fits a figure into a slide, and saves every beat with one action", async () => {
  const address = runCli("link", RUN).trim();
  const slides = slidesOf(address);
  const page = await open(stage, { address });
  await button(page, "Share").click();
  await button(page, "Make a figure").click();
  await page.getByLabel("Show").selectOption({ label: "The rows at one moment" });
  await page.getByLabel("Fit a slide").check();
  assert.match(String(await saved(page, "Save SVG")), /^<svg [^>]*width="640" height="360"/);
  await page.getByLabel("Show").selectOption({ label: "Every beat as a slide" });
  await page.getByLabel(`Slide 1 of ${slides.length}`).press("ArrowRight");
  await page.getByLabel(`Slide 2 of ${slides.length}`).waitFor();
  assert.equal(decodeURIComponent((await page.getByAltText("Preview").getAttribute("src")).split(",")[1]), slides[1]);
  const files = Object.entries(unzipSync(await saved(page, "Save slides")));
  assert.deepEqual(files.map(([name]) => name.split("/")[1]), slides.map((_, index) => `slide-0${index + 1}.png`));
  const pictures = files.map(([, bytes]) => Buffer.from(bytes));
  for (const png of pictures) assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1920, 1080]);
  assert.equal(new Set(pictures.map((png) => png.toString("base64"))).size, slides.length);
  await assertAccessible(page);
  const fromScript = await page.evaluate(async (file) => {
    const { Run } = await import(new URL("playground.js", document.baseURI).href);
    const run = new Run(file);
    run.runToEnd();
    return { ...run.exportEachBeat(), one: run.export({ slide: true }) };
  }, scenarioFile(RUN));
  assert.deepEqual(fromScript, { slides: slidesOf(RUN), advice: [], one: runCli("export", RUN, "--slide") });
  assertQuiet(page);
  await page.context().close();
});

test("each page of the PDF has the words of its slide as text", async () => {
  const path = join(folder, "beats.pdf");
  runCli("export", RUN, "--each-beat", "--title", "Übung → Ж", "--output", path);
  const { text } = await extractText(new Uint8Array(readFileSync(path)));
  const titles = slidesOf(RUN).map((svg) => svg.match(/<title>(.*)<\/title>/)[1]);
  assert.equal(text.length, titles.length);
  for (const [index, title] of titles.entries()) assert(text[index].startsWith(title) && text[index].includes("Übung → Ж"), text[index]);
});
