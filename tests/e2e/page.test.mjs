// The page as a visitor meets it: the opening screen, the first suggestions, the tools, the keys and the choices.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import {
  actOn, assertQuiet, button, choose, counts, drawn, eventually, goesOn, runCli, headline, leaders, lists, moment, node, nodes, open,
  playUntil, press, reaches, says, setUp, speed, until,
} from "./lib.mjs";
import { playUntilPasses, skipUntil } from "./playing.mjs";
import { describeVisits, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const run = (page) => page.getByLabel("The run", { exact: true });
const focused = (page) => page.evaluate(() => document.activeElement.textContent || document.activeElement.ariaLabel);

describeVisits("the playground", stage, {}, (visit) => {
  // The bare address shows the opening screen only until the run has changed, so this test comes first.
  visit("the opening screen shows five equal lists, and little else", "", async (page) => {
    // While the run plays, words come and go. Paused, it shows the moment at which it opens.
    await headline(page, /^Five nodes, one log/);
    await leaders(page);
    await page.getByText(/^\d+ commands committed$/).waitFor();
    await page.getByText("total order broadcast").waitFor();
    const [first, ...others] = await lists(page);
    assert.equal(others.length, 4);
    assert(first.length > 5, `${first.length} commands`);
    for (const list of others) assert.deepEqual(list.slice(0, 5), first.slice(0, 5));
    const { controls, words, smallest, smallestText } = await counts(page);
    // These bounds catch a crowded screen.
    assert(controls.length <= 28, `${controls.length} controls: ${controls.join(" · ")}`);
    assert(words.length <= 100, `${words.length} words: ${words.join(" ")}`);
    assert(smallest >= 13.5, `${smallest} px: ${smallestText}`);
  });

  visit("a double click crashes the leader and does nothing else", OPENING, async (page) => {
    const { x, y, width, height } = await button(page, "Crash the leader").boundingBox();
    // The second click comes when the first one has put another button in that place.
    await page.mouse.click(x + width / 2, y + height / 2);
    await headline(page, /^n\d has crashed/);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await drawn(page);
    assert.equal(await nodes(page, /crashed/).count(), 1);
    assert.equal(await page.locator(".headline [aria-pressed=true]").count(), 0);
    await button(page, "Play").waitFor();
  });

  visit("after a suggestion by keyboard, the next key plays the run", OPENING, async (page) => {
    const [first] = await leaders(page);
    await button(page, "Crash the leader").focus();
    await page.keyboard.press("Enter");
    await headline(page, new RegExp(`^n${first} has crashed`));
    // The next key must not do anything to the node: it plays the run.
    await until(page, () => document.activeElement !== document.body);
    assert.doesNotMatch(await focused(page), /Restart/);
    await page.keyboard.press("Space");
    await button(page, "Pause").waitFor();
    assert.equal(await nodes(page, /crashed/).count(), 1);
  });

  visit("the suggestions lead from a crash to a new leader, a cut network and one that heals", OPENING, async (page) => {
    // Each step waits for the run to stop by itself, so that the faults come at the same events on every machine.
    const [first] = await leaders(page);
    await button(page, "Crash the leader").click();
    // A single event ends the telling of the election in beats.
    await press(page, ".");
    await playUntil(page, "a node is elected");
    await says(page.locator("#status"), /n\d leads term 2/);
    assert.notEqual((await leaders(page))[0], first);
    await button(page, `Restart n${first}`).click();
    await button(page, "Create a partition").click();
    await playUntil(page, "a node is elected");
    await page.getByText(/^stuck at \d+/).waitFor();
    await page.getByText("no message passes").first().waitFor();
    await page.getByText(/: no quorum$/).first().waitFor();
    await page.getByText(/: a quorum$/).first().waitFor();
    await says(page.locator("#status"), /n\d leads term \d\. n\d leads term \d\./);
    await leaders(page, 2);
    await button(page, "Heal the network").first().click();
    await page.getByText("no message passes").waitFor({ state: "detached" });
    // Nothing that was confirmed is lost, and each list is as long as the others again.
    await playUntilPasses(page, async () => {
      assert.equal(await page.locator(".leads .node").count(), 1);
      const all = await lists(page);
      const least = Math.min(...all.map((list) => list.length)) - 2;
      assert(least > 3);
      for (const list of all) assert.deepEqual(list.slice(0, least), all[0].slice(0, least));
    });
    await button(page, "Find out why, in a lesson").click();
    await page.getByRole("region", { name: "Lesson" }).getByText("Split brain", { exact: true }).waitFor();
    await page.goBack();
    await leaders(page);
  });

  visit("Undo names the last fault and takes only that back, and Send sends a command", OPENING, async (page) => {
    await press(page, "c");
    await nodes(page, /crashed/).waitFor();
    await actOn(page, 1, "Crash it");
    await nodes(page, /^n1, crashed/).waitFor();
    await button(page, "Undo: crash n1").click();
    await nodes(page, /^n1, crashed/).waitFor({ state: "detached" });
    assert.equal(await nodes(page, /crashed/).count(), 1);
    const { event } = await moment(page);
    await button(page, "Send").click();
    await goesOn(page, event);
  });

  visit("protocol, nodes and network are chosen in two clicks each", OPENING, async (page) => {
    const pick = async (present, next, sentence) => {
      await button(run(page), present).click();
      if (present === "Raft") await page.getByText("Other protocols").click();
      await page.getByRole("dialog").locator("button").and(page.getByRole("button", { name: next })).click();
      await says(run(page), sentence);
      await page.getByRole("dialog").waitFor({ state: "detached" });
    };
    await pick("5 nodes", /^7 survives/, /on 7 nodes/);
    await eventually(async () => assert.equal(await nodes(page, /^n\d+/).count(), 7));
    await pick("partially synchronous", /^Asynchronous/, /over an asynchronous network/);
    // The network stays, although FloodSet is made for another one.
    await pick("Raft", /^FloodSet(?! log)/, /^FloodSet on 7 nodes over an asynchronous network/);
    await pick("7 nodes", /^25\b/, /on 25 nodes/);
    await eventually(async () => assert.equal(await nodes(page, /^n\d+/).count(), 25));
  });

  visit("settings apply to a new run, and a wrong one is refused beside its field", `${OPENING}#dialog=settings`, async (page) => {
    const before = await moment(page);
    const dialog = page.getByRole("dialog", { name: "Settings of the run" });
    await dialog.getByLabel("Longest delay Δ (ms)").fill("1");
    await button(dialog, "Start the run").click();
    await says(dialog.getByRole("alert"), /^Enter at most 1, or raise “Longest delay/);
    await dialog.getByLabel("Longest delay Δ (ms)").fill("fast");
    await page.keyboard.press("Enter");
    await says(dialog.getByRole("alert").first(), /whole number/);
    assert.deepEqual(await moment(page), before, "the run is kept");
    await dialog.getByLabel("Longest delay Δ (ms)").fill("90");
    await button(dialog, "Start the run").click();
    await dialog.waitFor({ state: "detached" });
    assert.notEqual((await moment(page)).hash, before.hash);
    await choose(page, "All settings");
    assert.equal(await dialog.getByLabel("Longest delay Δ (ms)").inputValue(), "90");
  });

  visit("a new link opens although the page writes its own run into the address before it has read that link", OPENING, async (page) => {
    await page.evaluate((link) => {
      location.hash = link;
      // This event makes the page write its address at once. The browser reports the new link afterwards.
      dispatchEvent(new Event("pagehide"));
    }, runCli("link", "paxos-duel").trim());
    await says(run(page), /^Paxos/);
  });

  visit("with reduced motion nothing moves by itself, and a click shows the next beat", OPENING, async (page) => {
    const confirmed = () => Number(/(\d+) commands? committed/.exec(document.querySelector(".story").textContent)?.[1]);
    const first = await page.evaluate(confirmed);
    for (let beats = 0; (await page.evaluate(confirmed)) < first + 1; beats += 1) {
      assert(beats < 30, "another command is committed");
      await page.locator("#next-beat").click();
      await drawn(page);
    }
    const before = await moment(page);
    await drawn(page, 40);
    assert.deepEqual(await moment(page), before);
    await button(page, "Crash the leader").click();
    await nodes(page, /crashed/).waitFor();
    const { event } = await moment(page);
    await drawn(page, 40);
    assert.equal((await moment(page)).event, event);
    await button(page, "Play").waitFor();
  });

  // This test switches the keys off, so it comes last.
  visit("keys play, step, crash the leader, undo, and move between nodes", OPENING, async (page) => {
    const first = await moment(page);
    await press(page, ".");
    await reaches(page, first.event + 1);
    await press(page, ",");
    assert.deepEqual(await moment(page), first);
    await press(page, "Home");
    await reaches(page, 5);
    await press(page, "End");
    await reaches(page, first.event + 1);
    await press(page, "Space");
    await button(page, "Pause").waitFor();
    await press(page, "Space");
    await button(page, "Play").waitFor();
    const [leader] = await leaders(page);
    await press(page, "c");
    await nodes(page, new RegExp(`^n${leader}, crashed`)).waitFor();
    await press(page, "z");
    await leaders(page);
    // Arrow keys lead from node to node. Enter opens the menu of a node, and does nothing else to it.
    await node(page, 0).focus();
    await press(page, "ArrowDown", 2);
    assert.equal(await focused(page), "n2");
    await press(page, "Enter");
    await page.getByRole("dialog", { name: "n2" }).waitFor();
    await press(page, "Escape");
    await press(page, "ArrowDown", 2);
    await press(page, "Enter");
    await page.getByRole("dialog", { name: "n4" }).waitFor();
    assert.equal(await nodes(page, /crashed/).count(), 0);
    await press(page, "Escape");
    // The list of keys can switch them off.
    await press(page, "?");
    const dialog = page.getByRole("dialog", { name: "Keys" });
    await dialog.getByRole("checkbox").uncheck();
    await press(page, "Escape");
    await dialog.waitFor({ state: "detached" });
    const before = await moment(page);
    await press(page, ".");
    assert.deepEqual(await moment(page), before);
  });
});

test("the opening run plays by itself, and a reload returns to the moment that a changed run has played to", async () => {
  const page = await open(stage);
  const newest = async () => (await lists(page))[0].findLast(Boolean);
  const first = await newest();
  await skipUntil(page, async () => assert.notEqual(await newest(), first), 1000);
  await button(page, "Crash the leader").click();
  await speed(page, "Real time");
  const crashed = await moment(page);
  await skipUntil(page, async () => assert((await moment(page)).event > crashed.event + 200));
  const { event } = await moment(page);
  await page.reload();
  await page.locator("[data-event]").waitFor();
  assert((await moment(page)).event >= event);
  assertQuiet(page);
  await page.context().close();
});

test("after a crash of the program the page offers a link to the run, and can be started again", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await press(page, "c");
  await nodes(page, /crashed/).waitFor();
  const there = await moment(page);
  // An exception of the canvas leaves the program in the middle of a frame.
  await page.evaluate(() => {
    CanvasRenderingContext2D.prototype.clearRect = () => { throw new Error("no canvas any more"); };
  });
  for (let i = 0; i < 9 && (await page.getByRole("alert").count()) === 0; i++) await press(page, ".");
  const panel = page.getByRole("alert");
  await says(panel, /The playground has crashed/);
  const link = await panel.getByRole("link", { name: "Replay the run" }).getAttribute("href");
  await eventually(() => assert(page.complaints.some((line) => /no canvas any more/.test(line)), "the console shows it, too"));
  const other = await open(stage, { reducedMotion: "reduce", address: link });
  await reaches(other, there.event);
  assert.deepEqual(await moment(other), there);
  assertQuiet(other);
  await other.context().close();
  await panel.getByRole("link", { name: "Start again" }).click();
  await leaders(page);
  await page.context().close();
});
