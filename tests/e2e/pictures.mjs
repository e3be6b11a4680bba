// Takes the pictures of the manual from the built page: `cargo xtask pictures`. `node tests/e2e/pictures.mjs map learn` takes only these.
import { mkdirSync, writeFileSync } from "node:fs";
import { crc32, deflateSync } from "node:zlib";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { anchor, button, choose, drawn, runCli, headline, loaded, open, press, setUp, until } from "./lib.mjs";

const FOLDER = new URL("../../docs/pictures/", import.meta.url);

/** Returns the link of a shipped scenario at a time in ms. */
const at = (scenario, ms) => runCli("link", scenario, "--at-ms", String(ms)).trim();

/** Crashes the leader, and opens the editor of the challenge that this run gives. */
async function makeChallenge(page) {
  await choose(page, "Your material");
  await button(page, "Make homework, a lesson or slides from a run").click();
  await button(page, "Crash the leader").first().click();
  await button(page, "Turn this run into a challenge").click();
  await page.getByText(/^Random moves met it/).waitFor();
}

/** Returns a grading worksheet of Moodle with a right answer, a late one, a draft and a missing one. */
function worksheet() {
  const link = runCli("grade", "www/challenges/unseat-a-leader.json", "--solution").trim();
  const answers = [
    ["Submitted for grading", link],
    ["Submitted for grading - 2 hours late", link],
    ["Draft (not submitted)", link],
    ["No submission", ""],
  ];
  const rows = answers.map(([status, answer], row) => `Participant ${row + 1},Student ${row + 1},${status},,10.00,${answer}\n`);
  return `Identifier,Full name,Status,Grade,Maximum grade,Online text\n${rows.join("")}`;
}

/** Each picture: the address that shows it, the size of the window, and what a visitor does there first. */
const PICTURES = {
  stage: { address: () => "", height: 700 },
  election: {
    address: () => "",
    height: 700,
    async arrange(page) {
      await button(page, "Crash the leader").first().click();
      for (let beat = 0; beat < 6 && !/ asks /.test(await headline(page, /./)); beat += 1) await press(page, "ArrowRight");
      await headline(page, / asks /);
    },
  },
  learn: { address: () => "?page=lessons", height: 760 },
  algorithm: {
    address: () => `${at("raft-election", 0)}&details=algorithm`,
    width: 1280,
    height: 720,
    arrange: (page) => press(page, "ArrowRight", 3),
  },
  diagram: { address: () => `${at("pbft-normal-case", 3000)}&screen=history`, height: 720 },
  map: {
    address: () => "?page=map&crash=on",
    height: 815,
    arrange: (page) => until(page, () => !document.querySelector("[aria-busy=true]")),
  },
  workbench: {
    address: () => "?workbench",
    width: 1280,
    height: 860,
    async arrange(page) {
      await page.locator(".cm-content").waitFor();
      await button(page, "Check").click();
      await headline(page, /^Your protocol breaks/);
    },
  },
  position: { address: () => "?page=position", width: 1280, height: 1050, arrange: (page) => headline(page, /can occur/) },
  "message-log": { address: () => "?page=logs", height: 660, arrange: (page) => headline(page, /^Broken rule/) },
  figure: {
    address: () => "",
    height: 760,
    async arrange(page) {
      const figure = runCli("export", "paxos-two-phases", "--axis", "rounds", "--width-mm", "220");
      await page.goto(`data:image/svg+xml,${encodeURIComponent(figure)}`);
    },
    only: "svg",
  },
  storyboard: {
    address: () => "",
    height: 760,
    arrange: (page) => page.goto(`data:image/svg+xml,${encodeURIComponent(runCli("export", "raft-figure-8", "--figure", "storyboard"))}`),
    only: "svg",
  },
  plan: { address: () => "?page=plan&plan=total-order", height: 750, arrange: (page) => anchor(page, "Present the slides").waitFor() },
  slide: { address: () => "?deck=courses/paxos-and-raft.json&slide=9", width: 1280, height: 720, arrange: (page) => headline(page, /chosen value/) },
  "challenge-editor": { address: () => "?page=course", height: 880, arrange: makeChallenge },
  "hand-out": {
    address: () => "?page=course",
    height: 670,
    async arrange(page) {
      await makeChallenge(page);
      await button(page, "Hand out").click();
      await button(page, "Save for your students").waitFor();
    },
  },
  "course-editor": {
    address: () => "?page=plan&plan=total-order",
    height: 860,
    async arrange(page) {
      await button(page, "Edit a copy").click();
      await button(page, "Add a practice set").waitFor();
    },
  },
  marking: {
    address: () => "?page=marking",
    width: 1280,
    height: 720,
    async arrange(page) {
      const table = worksheet();
      await page.locator("input[type=file]").first().setInputFiles({ name: "grades.csv", mimeType: "text/csv", buffer: Buffer.from(table) });
      await page.getByRole("row", { name: /Student 4/ }).waitFor();
    },
  },
};

/** Returns a chunk of a PNG file. */
function chunk(type, data) {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)]);
  bytes.writeUInt32BE(data.length);
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4);
  return bytes;
}

/** Returns a screenshot as a PNG with a palette, which is several times smaller. */
function withPalette(screenshot) {
  const { width, height, data } = PNG.sync.read(screenshot);
  const palette = gifenc.quantize(data, 128);
  const colours = gifenc.applyPalette(data, palette);
  // Each row begins with the number of its filter, and 0 is none.
  const rows = Buffer.alloc((width + 1) * height);
  for (let y = 0; y < height; y += 1) rows.set(colours.subarray(y * width, (y + 1) * width), y * (width + 1) + 1);
  const [signature, size] = [screenshot.subarray(0, 8), screenshot.subarray(16, 24)];
  const eightBitPalette = Buffer.from([8, 3, 0, 0, 0]);
  return Buffer.concat([
    signature,
    chunk("IHDR", Buffer.concat([size, eightBitPalette])),
    chunk("PLTE", Buffer.from(palette.flat())),
    chunk("IDAT", deflateSync(rows, { level: 9 })),
    chunk("IEND", Buffer.alloc(0)),
  ]);
}

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PICTURES);
mkdirSync(FOLDER, { recursive: true });
const stage = await setUp();
for (const name of names) {
  const { address, width = 1100, height, arrange, only } = PICTURES[name];
  const page = await open(stage, { address: address(), viewport: { width, height }, colorScheme: "light", reducedMotion: "reduce" });
  try {
    await arrange?.(page);
    await page.mouse.move(0, 0);
    await loaded(page);
    await drawn(page, 20);
    const bytes = withPalette(await (only ? page.locator(only) : page).screenshot());
    writeFileSync(new URL(`${name}.png`, FOLDER), bytes);
    console.log(`docs/pictures/${name}.png: ${Math.round(bytes.length / 1000)} kB`);
  } catch (error) {
    console.error(`${name}: ${error.message}`);
    process.exitCode = 1;
  }
  await page.context().close();
}
await stage.tearDown();
