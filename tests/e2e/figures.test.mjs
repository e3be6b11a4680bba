// Figures: the dialog, the JavaScript interface, the room for their texts, and printing.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { extractText } from "unpdf";
import { PART } from "../../www/scripts/loader/names.mjs";
import { sample } from "./effort.mjs";
import { assertAccessible, button, eventually, runCli, headline, open, press, scenarioFile, setUp } from "./lib.mjs";
import { describeVisits, OPENING } from "./shared-page.mjs";

const CHAPTER = [
  "raft-split-brain", "raft-figure-8", "paxos-own-value", "paxos-duel", "floodset-rounds",
  "ben-or-coin", "fifo-two-orders", "sequencer-dies", "vr-view-change", "zab-epochs",
];

const pages = {};
const stage = await setUp({ pages });
after(() => stage.tearDown());

const link = (name, ...options) => runCli("link", name, ...options).trim();
const SPLIT_BRAIN = link("raft-split-brain", "--at-ms", "4500");

/** Clicks a button and returns the bytes of the file that it saves. */
async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await download.path());
}

/** Saves the previewed figure, checks that the dialog's command for a PDF draws the same, and returns the SVG. */
async function savedAsByCommand(page) {
  const svg = String(await saved(page, "Save SVG"));
  const command = await page.getByLabel("Command for a PDF").inputValue();
  const [, ...words] = command.replace(" --output=figure.pdf", "").replaceAll('"', "").split(" ");
  assert.equal(runCli(...words), svg, command);
  return svg;
}

/** Prints the page and returns the text on the paper. */
async function printed(page, name) {
  const pdf = await page.pdf({ format: "A4", path: process.env.KEEP_PDFS && `${process.env.KEEP_PDFS}/${name}.pdf` });
  const { text } = await extractText(new Uint8Array(pdf));
  return text.join(" ").replace(/\s+/g, " ");
}

describeVisits("figures", stage, { colorScheme: "dark" }, (visit) => {
  visit("the dialog saves what the command line prints, and a PNG", SPLIT_BRAIN, async (page) => {
    await button(page, "Share").click();
    await button(page, "Make a figure").click();
    const storyboard = await savedAsByCommand(page);
    assert.match(storyboard, /\(a\) n4 leads/);
    assert.equal(storyboard, runCli("export", SPLIT_BRAIN, "--figure=best"));
    await page.getByLabel("Show").selectOption({ label: "The rows at one moment" });
    const svg = await savedAsByCommand(page);
    assert.equal(svg, runCli("export", SPLIT_BRAIN));
    const png = await saved(page, "Save PNG");
    assert.equal(png.toString("latin1", 1, 4), "PNG");
    assert.equal(png.readUInt32BE(16), 3 * Number(svg.match(/width="(\d+)"/)[1]));
    await page.getByLabel("Show").selectOption({ label: "A space–time diagram" });
    await page.getByLabel("Episode").selectOption({ index: 2 });
    assert.equal(await savedAsByCommand(page), runCli("export", SPLIT_BRAIN, "--episode=2"));
    await page.getByLabel("From", { exact: true }).fill("4400");
    await page.keyboard.press("Tab");
    assert.equal(String(await saved(page, "Save Mermaid")), runCli("export", SPLIT_BRAIN, "--from-ms=4400", "--format=mermaid", "--heartbeats=false"));
    await page.getByLabel("From", { exact: true }).fill("3200");
    await page.getByLabel("To", { exact: true }).fill("3360");
    // The dialog is drawn again when a field is left, and that would empty the next one.
    await press(page, "Tab");
    await page.getByLabel("Width, mm").fill("120");
    await page.getByLabel("PreVote", { exact: true }).uncheck();
    await page.getByLabel(/^Bare/).check();
    await page.getByRole("status").filter({ hasText: /may still reveal the outcome/ }).waitFor();
    const bare = await savedAsByCommand(page);
    assert.match(bare, /width="120mm".*RequestVote/s);
    assert.doesNotMatch(bare, /PreVote\(|becomes leader|clients in the minority|outcome/);
    await assertAccessible(page);
  });

  visit("the history offers and prints its visible stretch", link("raft-split-brain", "--at-ms", "3400"), async (page) => {
    await headline(page, /clients in the minority/);
    assert.match(await printed(page, "stage"), /Split brain: clients in the minority.*at 3\.400 s.*no message passes/);
    await button(page, "Diagram").click();
    assert.match(await printed(page, "history"), /becomes leader of term 2.*RequestVote/);
    await button(page, "Time").click();
    // It has zoomed in on the election, from the 2.920 s at which it opens.
    await eventually(async () => assert.match(await printed(page, "history"), /from 3\.\d+ s to 3\.400 s.*becomes leader of term 2/));
    assert.equal(await page.locator(".printed > svg").count(), 0);
    await button(page, "Make a figure").click();
    assert.match(String(await saved(page, "Save SVG")), /from 3\.\d+ s to 3\.400 s/);
  });

  visit("in the figures of a run, no text covers another one or leaves the paper", OPENING, async (page) => {
    const { faults, refusal, bare, advice } = await page.evaluate(async (files) => {
      const { Run } = await import(new URL("playground.js", document.baseURI).href);
      const place = document.body.appendChild(document.createElement("div"));
      const faults = [];
      for (const file of files) {
        const run = new Run(file);
        run.seek(1500);
        for (const options of [undefined, { figure: "spacetime" }, { figure: "storyboard" }, { from: 0, steps: true }]) {
          place.innerHTML = run.export(options);
          const paper = place.firstChild.getBoundingClientRect();
          const texts = [...place.querySelectorAll("text")].map((text) => [text.textContent, text.getBoundingClientRect()]);
          for (const [i, [text, a]] of texts.entries()) {
            if (a.left < paper.left || a.right > paper.right || a.bottom > paper.bottom) faults.push(`outside: ${text}`);
            const covers = ([, b]) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 2 && b.top < a.bottom - 2;
            faults.push(...texts.slice(0, i).filter(covers).map(([other]) => `${text} / ${other}`));
          }
        }
      }
      place.remove();
      const choices = { bare: true, widthMm: 120, messages: ["RequestVote"] };
      const [bare, advice] = [new Run(files[0]).export(choices), new Run(files[0]).exportAdvice(choices)];
      try {
        return new Run(files[0]).export({ form: "svg" });
      } catch (error) {
        return { faults, bare, advice, refusal: error.message };
      }
    }, sample(CHAPTER).map(scenarioFile));
    assert.deepEqual(faults, []);
    assert.equal(bare, runCli("export", CHAPTER[0], "--bare", "--width-mm=120", "--messages=RequestVote"));
    assert.match(advice[0], /may still reveal the outcome/);
    assert.equal(refusal, 'export has no option "form"');
  });
});

test("a chapter prints the run of each frame without being scrolled", async () => {
  // A sandboxed frame that is out of sight gets no animation frames.
  const frame = (name) => `<h2>${name}</h2><iframe title="${name}" sandbox="allow-scripts" width="100%" height="640"
    style="break-inside: avoid" src="${stage.host.url}?view=embed${link(name)}"></iframe>`;
  pages["/chapter.html"] = `<!doctype html><title>a chapter</title><link rel="icon" href="data:,">${CHAPTER.map(frame).join("")}`;
  const page = await open(stage, { url: `${stage.host.origin}/chapter.html`, colorScheme: "dark" });
  for (const frame of page.frames().slice(1)) {
    await eventually(async () => assert.doesNotMatch(await frame.evaluate(() => document.querySelector("h1").textContent), /Try to break it/));
    // Until the code of the figures has arrived, a frame prints its screen.
    await eventually(async () => assert(await frame.evaluate((part) => window.playgroundParts.has(part), PART.rest)));
  }
  const parts = (await printed(page, "chapter")).split(new RegExp(CHAPTER.join("|"))).slice(1);
  assert.equal(parts.length, CHAPTER.length);
  for (const [place, name] of CHAPTER.entries()) {
    const caption = runCli("export", link(name), "--figure=best", "--title=").match(/<title>(.*)<\/title>/)[1];
    assert(parts[place].includes(caption), `${caption}: ${parts[place]}`);
  }
  assert(parts[4].includes(JSON.parse(scenarioFile(CHAPTER[4])).title), parts[4]);
  await page.context().close();
});
