// The screen of positions: the board and its text, the answer and its runs, the address, and the question for students.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { anchor, assertAccessible, assertQuiet, button, eventually, headline, lists, open, press, record, says, setUp } from "./lib.mjs";
import { textFaults } from "./text-faults.mjs";
import { describeVisits } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const link = (text) => `#position=${encodeURIComponent(text)}`;
const field = (page) => page.getByRole("textbox", { name: /type/i });
const reads = (page, pattern) => eventually(async () => assert.match(await field(page).inputValue(), pattern));

describeVisits("positions", stage, {}, (visit) => {
  // This test needs the example, which the page shows until a position is edited.
  visit("a question hides its answer in a link, in a frame, on a slide and on paper", "?page=position", async (page, t) => {
    const verdict = await headline(page, /can occur/);
    const saved = async () => {
      const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save SVG").click()]);
      return readFileSync(await download.path(), "utf8");
    };
    await button(page, "Make a figure").click();
    assert((await saved()).includes(verdict));
    await press(page, "Escape");
    await button(page, "Ask my students").click();
    await assertAccessible(page);
    assert(!(await saved()).includes(verdict));
    const { hash } = new URL(await page.getByRole("dialog").getByRole("textbox").inputValue());
    for (const withAnswer of [false, true]) {
      await page.getByLabel(/^With the answer/).setChecked(withAnswer);
      await page.emulateMedia({ media: "print" });
      await says(page.locator("main"), /Can these logs occur\?/);
      await eventually(async () => assert.equal(/can be elected/.test(await page.locator("main").innerText()), withAnswer));
      await page.emulateMedia({ media: "screen" });
    }

    const frame = await open(stage, { address: `?view=embed${hash}`, reducedMotion: "reduce" });
    t.after(() => frame.context().close());
    await says(frame.locator("main"), /Can these logs occur\?/);
    assert.doesNotMatch(await frame.locator("main").innerHTML(), /can occur|at-risk|can be elected|textarea/);
    await button(frame, "Show the answer").click();
    assert.equal(await headline(frame, /can occur/), verdict);
    await assertAccessible(frame);
    const [tab] = await Promise.all([frame.context().waitForEvent("page"), button(frame, "Play on from here").click()]);
    await eventually(async () => assert.deepEqual((await lists(tab)).map((log) => log.length), [4, 3, 2, 5, 1]));
  });

  visit("the search finds the screen by a student's words", "?page=search", async (page) => {
    for (const query of ["exam", "my own logs", "can these logs occur", "acceptors"]) {
      await page.getByRole("searchbox").fill(query);
      await page.waitForURL((url) => url.searchParams.get("q") === query);
      assert.match((await page.locator(".hit").allInnerTexts()).slice(0, 5).join(), /Page\s+(Positions|Paxos acceptors)/, query);
    }
    await anchor(page, /^Page Paxos acceptors/).click();
    await reads(page, /promised/);
  });

  visit("keys alone edit the logs; the text, the answer and the address follow, and Back returns from the run", link("n0: 1\nn1: 1\nn2:"), async (page) => {
    const entries = await page.evaluate(() => history.length);
    await button(page, "n0").focus();
    await press(page, "ArrowRight", 2);
    await page.keyboard.type("2 1");
    await reads(page, /n0: 1 2 1\n/);
    await says(page.locator(".position > [role=status]"), /cannot occur/);
    await button(page, "n0, index 3: term 1, at fault").waitFor();
    await assertAccessible(page);
    for (const key of ["Backspace", "ArrowDown", "ArrowDown", "ArrowLeft", "Enter", "Tab", "Enter", "Escape"]) await press(page, key);
    await reads(page, /n0: 1 2\n[^]*down n2/);
    assert.equal(await page.evaluate(() => document.activeElement.ariaLabel), "n2");
    await page.waitForURL(/down/);
    assert.equal(await page.evaluate(() => history.length), entries);

    await page.reload();
    await headline(page, /can occur/);
    await button(page, "Play on from here").press("Enter");
    await eventually(async () => assert.deepEqual((await lists(page)).map((log) => log.length), [2, 1, 0]));
    await page.goBack();
    await button(page, "can be elected").first().press("Enter");
    await page.locator("#node-0").waitFor();
    await page.goBack();
    await reads(page, /down n2/);
  });

  visit("an ambiguous text offers its readings as buttons, and an assumption appears with the answer", link("Knoten,1,2,3\nS1,1,1,2\nS2,1,1,2\nS3,1,1,1"), async (page) => {
    const readings = page.getByRole("button", { name: /^Use this reading/ });
    await headline(page, /Choose what this text means/);
    assert.equal(await readings.count(), 2);
    await assertAccessible(page);
    await readings.filter({ hasText: "header" }).press("Enter");
    await reads(page, /^raft\nS1: 1 1 2\n/);
    await headline(page, /can occur/);
    await eventually(async () => assert.equal(await page.evaluate(() => document.activeElement.id), "position-text"));
    await button(page, "Undo").click();
    await readings.filter({ hasText: "as a node" }).click();
    await headline(page, /cannot occur/);

    await field(page).fill("A: 1 1\nB: 1 (received only one)");
    await says(page.locator(".position-answer"), /“received only one” is ignored/);
    await field(page).fill("A: 1e3");
    await says(page.locator(".position-example").first(), /raft\nS1: 1 1 2/);
    assert.doesNotMatch(await page.locator("h1").first().innerText(), /occur/);
  });

  visit("a hard position goes to a worker, which the next edit ends", link("n0: 1\nn1: 1\nn2: 1"), async (page) => {
    // Each further term makes the search longer. With 13, only the full search comes to an end.
    const hard = (term) => `1 3 | 1 3 | 2 | 1 4 | 2 | 1 5 6 | 1 5 7\ncurrent term ${term}`;
    const search = async (term) => (await Promise.all([page.waitForEvent("worker"), field(page).fill(hard(term))]))[0];
    const shown = await record(page);
    await Promise.all([(await search(25)).waitForEvent("close"), field(page).fill("1 | 1 | 1")]);
    await headline(page, /can occur/);
    await shown(({ title }) => /^Still searching/.test(title));
    await search(13);
    await headline(page, /cannot occur/);
  });
});

test("on a phone, taps edit each kind, and a text with a mistake stays", async (t) => {
  const page = await open(stage, { address: "?page=position", reducedMotion: "reduce", viewport: { width: 390, height: 740 }, hasTouch: true });
  t.after(() => page.context().close());
  const assertLegible = async () => {
    await assertAccessible(page);
    assert.deepEqual(await page.evaluate(textFaults, { smallest: 11 }), []);
  };
  await assertLegible();
  await button(page, "Add an entry to n4").tap();
  await button(page, "2").tap();
  await reads(page, /n4: 1 2\b/);
  await field(page).fill("raft\nn0: 1 200\nn1: 1");
  await page.getByText(/^Line 2: /).waitFor();
  await page.getByText(/last text without a mistake/).waitFor();
  assert(await button(page, "Make a figure").isDisabled());

  await button(page, "Paxos acceptors").tap();
  await assertLegible();
  await button(page, "n2, accepted nothing").tap();
  await button(page, "2").tap();
  await reads(page, /n2: promised 3, accepted 2 blue/);
  await headline(page, /blue/);

  await button(page, "Broadcast diagram").tap();
  await assertAccessible(page);
  const diagram = page.locator(".position-diagram");
  const plain = await diagram.locator("text").count();
  await button(page, "Show vector clocks").tap();
  await eventually(async () => assert((await diagram.locator("text").count()) > plain));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);

  await button(page, "Raft logs").tap();
  await reads(page, /n0: 1 200/);
  assertQuiet(page);
});
