// The manual's recipes for MkDocs Material and VitePress, whose sites navigate without loading a page.
// `cargo xtask test site-generators` installs both, and names MkDocs's Python in `$PYTHON`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { anchor, button, drawn, eventually, node, open, says, setUp } from "../lib.mjs";
import { call, elements, frameOf, layoutShift, noteLayoutShifts, print, visit } from "../notes.mjs";
import { DIST } from "../server.mjs";

const MANUAL = readFileSync(new URL("../../../docs/embedding.md", import.meta.url), "utf8");
const PACKAGES = fileURLToPath(new URL("node_modules", import.meta.url));
const BASE = "/notes/";

const IN_ATTRIBUTE = MANUAL.match(/<div>\n<consensus-playground at=.*?<\/div>/s)[0];
const IN_SCRIPT = IN_ATTRIBUTE.replace(/ json='(.*)'>/s, '>\n<script type="application/json">$1</script>\n').replace("Tea or coffee", "In a script");
const TEXT = "A replicated log keeps the same commands in the same order on each node.\n\n".repeat(30);
const PAGES = {
  "index.md": "# Start\n\n[To the chapter](chapter.md)\n",
  "chapter.md": [
    "# Chapter",
    '<consensus-playground scenario="raft-first-run" at="1500"></consensus-playground>',
    TEXT,
    '<consensus-playground lesson="slow-or-dead" step="2"></consensus-playground>',
    TEXT,
    IN_ATTRIBUTE,
    TEXT,
    IN_SCRIPT,
    "[To the start](index.md)\n",
  ].join("\n\n"),
};

/** Each one has the folder of its pages, the place of the playground, its configuration, and what builds it into `site`. */
const GENERATORS = {
  "MkDocs Material": {
    pages: "docs",
    playground: "docs/playground",
    // Instant navigation follows only the links in the site map.
    files: (url) => ({
      "mkdocs.yml": [
        `site_name: Notes\nsite_url: ${url}\ntheme: {name: material, font: false, features: [navigation.instant]}`,
        ...MANUAL.match(/(?<=`)extra_\w+: .*?(?=`)/g),
      ].join("\n"),
    }),
    build: [process.env.PYTHON ?? "python3", "-m", "mkdocs", "build", "--quiet"],
    keepsScripts: true,
    reloadsStyles: true,
  },
  VitePress: {
    pages: ".",
    playground: "public/playground",
    files: () => ({ ".vitepress/config.mjs": MANUAL.match(/```js\n(const base = .*?)```/s)[1] }),
    build: [process.execPath, join(PACKAGES, "vitepress/bin/vitepress.js"), "build", "--outDir", "site"],
    keepsScripts: false,
  },
};

/** Builds the notes, and opens their first page. */
async function openNotes(t, { pages, playground, files, build: [program, ...words] }) {
  const folder = mkdtempSync(join(tmpdir(), "notes-"));
  const stage = await setUp({ folder: join(folder, "site"), base: BASE });
  t.after(() => stage.tearDown().then(() => rmSync(folder, { recursive: true })));
  const texts = [...Object.entries(PAGES).map(([name, text]) => [join(pages, name), text]), ...Object.entries(files(stage.host.url))];
  for (const [name, text] of texts) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  cpSync(DIST, join(folder, playground), { recursive: true });
  symlinkSync(PACKAGES, join(folder, "node_modules"), "junction");
  execFileSync(program, words, { cwd: folder, stdio: "pipe" });
  return open(stage, { url: stage.host.url, first: noteLayoutShifts });
}

/** Material loads its style sheets again as it starts, which can shift any page. This counts only the shifts after that. */
async function openWithLateScript(page, url) {
  await page.route("**/embed.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }), { times: 1 });
  await page.goto(url, { waitUntil: "networkidle" });
  await drawn(page);
  await page.evaluate(() => (window.shifted = 0));
  await page.addScriptTag({ url: new URL(`${BASE}playground/embed.js`, url).href });
}

for (const [name, generator] of Object.entries(GENERATORS)) {
  test(`${name}: each element shows its own item, prints, and is as it was after the site's navigation`, async (t) => {
    const page = await openNotes(t, generator);
    const [run, lesson, inAttribute, inScript] = [0, 1, 2, 3].map((place) => elements(page).nth(place));
    await page.waitForLoadState("networkidle");
    await page.evaluate(() => (window.isFirstPage = true));
    await anchor(page, "To the chapter").click();

    const frame = await frameOf(run);
    const printed = generator.keepsScripts ? /Five nodes.*n4 resumes.*Tea or coffee.*In a script/ : /Five nodes.*n4 resumes.*Tea or coffee.*names nothing/;
    await eventually(async () => assert.equal(await elements(page).locator("img[src]").count(), generator.keepsScripts ? 4 : 3));
    assert.equal(await elements(page).locator("iframe").count(), 1);
    assert.match(await print(page, `${name}.pdf`), printed);

    await node(frame, 1).click();
    await button(frame, "Crash it").click();
    const left = await call(run, "pause");
    await (await visit(lesson)).locator("#next-step").click();
    await eventually(async () => assert.equal((await call(lesson, "load")).step, 3));
    await visit(inAttribute);
    assert.equal((await call(inAttribute, "load")).title, "Tea or coffee");
    if (generator.keepsScripts) assert.equal((await call(inScript, "load")).title, "In a script");
    else await says(inScript.getByRole("alert"), /^The element names nothing to show/);

    const isAsLeft = async () => {
      await visit(run);
      assert.equal((await call(run, "load")).hash, left.hash);
      await visit(lesson);
      assert.equal((await call(lesson, "load")).step, 3);
    };
    await anchor(page, "To the start").click();
    await anchor(page, "To the chapter").click();
    await isAsLeft();
    assert(await page.evaluate(() => window.isFirstPage), "the site has navigated by itself");
    await page.reload();
    await isAsLeft();

    const direct = await page.context().newPage();
    await (generator.reloadsStyles ? openWithLateScript(direct, page.url()) : direct.goto(page.url()));
    await frameOf(elements(direct).first());
    assert((await layoutShift(direct)) < 0.02, `the page shifts by ${await layoutShift(direct)}`);
    // A frame that is removed cancels its requests, and the generators' pages have no icon.
    assert.deepEqual(page.complaints.filter((it) => !/^failed: .*\/playground\/|favicon/.test(it)), []);
  });
}
