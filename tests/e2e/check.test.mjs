// The checker on the page: searches in a worker, the run of a violation, what can still be decided, and the adversary.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { button, choose, eventually, goTo, runCli, moment, open, openScenario, press, says, serve, setUp, until } from "./lib.mjs";
import { playUntilPasses } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const dialog = (page) => page.getByRole("dialog", { name: "Check all runs within bounds" });
const verdict = (page, pattern) => says(page.locator("#check-verdict"), pattern);
/** The sentence that names the promise that is broken. */
const broken = (page) => page.getByText(/^(A guarantee is broken|Broken): /).and(page.locator(":not(#announcements *)")).first();
const violated = (page) => broken(page).waitFor();

describeVisits("the checker", stage, {}, (visit) => {
  visit("a search shows its progress, can be stopped, and finds what a missing rule leads to", `${OPENING}#dialog=check`, async (page) => {
    await dialog(page).getByLabel("Maximum number of states").fill("100000000");
    await button(dialog(page), "Check").click();
    await dialog(page).getByText(/^[1-9][\d,]* distinct states, [1-9][\d,]* generated a second/).waitFor();
    await button(dialog(page), "Stop").click();
    await verdict(page, /^Inconclusive: you stopped/);
    await button(dialog(page), "Check").waitFor();

    await go(page, "?scenario=paxos-own-value#dialog=check");
    await dialog(page).getByLabel(/^Timeouts/).fill("1");
    await button(dialog(page), "Check").click();
    await verdict(page, /is violated/);
    assert((await dialog(page).getByRole("listitem").count()) > 3, "the steps to the violation are listed");
    await button(dialog(page), "Show the counterexample").click();
    // The run ends where the promise is broken, and can be played to this end again.
    await violated(page);
    const end = await moment(page);
    await press(page, "Home");
    await broken(page).waitFor({ state: "detached" });
    await playUntilPasses(page, async () => assert(await broken(page).isVisible()), "10 times faster");
    await press(page, "End");
    assert.equal((await moment(page)).event, end.event);
  });

  visit("random walks are offered when a search reaches its bound, and never claim a proof", "?scenario=paxos-own-value#dialog=check", async (page) => {
    await button(dialog(page), "Check").waitFor();
    assert.equal(await button(dialog(page), "Try random walks").count(), 0);
    await dialog(page).getByLabel("Maximum number of states").fill("5");
    await button(dialog(page), "Check").click();
    await verdict(page, /^Inconclusive: the bound on states/);
    await says(page.locator("#check-limits"), /may contain a counterexample/);
    await button(dialog(page), "Try random walks").click();
    await verdict(page, /is violated/);
    await says(page.locator("#check-why"), /^In the last step: n\d /);
    const native = await readFile(new URL("../../tests/integration/checker/testdata/walks.txt", import.meta.url), "utf8");
    const [, steps] = native.match(/^paxos own-value\n.* shortened to (\d+) /m);
    assert.equal(await dialog(page).getByRole("listitem").count(), Number(steps), "the same walk fails as natively");
    await button(dialog(page), "Show the counterexample").click();
    await violated(page);

    await go(page, "?scenario=paxos-one-value#dialog=check");
    await dialog(page).getByLabel("Maximum number of states").fill("5");
    await button(dialog(page), "Check").click();
    await button(dialog(page), "Try random walks").click();
    await verdict(page, /^No violation in 4000 random walks of up to 400 steps on 3 to 5 nodes\.$/);
    await says(page.locator("#check-limits"), /this is no proof/);
  });

  visit("a violation after the present moment continues the present run", OPENING, async (page) => {
    await openScenario(page, "paxos-own-value");
    await press(page, ".", 13);
    const from = await moment(page);
    await choose(page, "Check");
    await dialog(page).getByLabel("Start from the current moment").check();
    await dialog(page).getByLabel(/^Timeouts/).fill("0");
    await button(dialog(page), "Check").click();
    await verdict(page, /is violated/);
    await button(dialog(page), "Show the counterexample").click();
    await violated(page);
    assert((await moment(page)).event > from.event);
    await page.evaluate(() => document.activeElement.blur());
    for (let { event } = await moment(page); event > from.event; event -= 1) await press(page, ",");
    assert.deepEqual(await moment(page), from, "the run is unchanged up to there");
  });

  visit("the page says which values can still be decided", OPENING, async (page) => {
    await openScenario(page, "paxos-one-value");
    await press(page, ".", 17);
    await choose(page, "Check");
    await button(dialog(page), "What can still be decided?").click();
    await verdict(page, /^(Bivalent|Univalent|Inconclusive)/);
    await press(page, "Escape");
    await eventually(() => assert.equal(page.workers().length, 0, "the worker has ended"));
  });

  visit("an adversary keeps Paxos undecided for more than 1,500 deliveries, and a short link has the same run", "?scenario=paxos-one-value", async (page) => {
    const before = await moment(page);
    await choose(page, "Check");
    await button(dialog(page), "Let an adversary deliver the messages").click();
    await page.getByLabel("The run", { exact: true }).getByText("asynchronous", { exact: true }).waitFor();
    // The run before is one step back.
    await page.goBack();
    await until(page, (hash) => document.querySelector("[data-event]").dataset.hash === hash, before.hash);

    await go(page, "?scenario=paxos-adversary");
    await goTo(page, 1601);
    await says(page.locator(".lead"), /No node has decided/);
    const { hash } = await moment(page);
    await button(page, "Share").click();
    const link = new URL(await page.getByLabel("Link").inputValue()).hash;
    assert(link.length < 1000, `the link has ${link.length} characters`);
    assert.equal(JSON.parse(runCli("run", link)).trace_hash, hash);
  });

  visit("Ben-Or's rounds over many seeds are shown as a table", "?scenario=ben-or-decide-on-one#dialog=check", async (page) => {
    await button(dialog(page), "Count the rounds of 200 runs").click();
    await verdict(page, /^Done: 200 seeds\.$/);
    const rows = await page.getByRole("table").locator("tbody tr").evaluateAll((rows) =>
      rows.map((row) => [...row.querySelectorAll("td")].map((cell) => Number(cell.textContent))));
    for (const scheduler of [0, 1]) assert.equal(rows.reduce((sum, row) => sum + row[scheduler], 0), 200);
    assert(rows.length > 1, "the number of rounds depends on the seed");
  });
});

test("a check works after the server has gone, and if the worker cannot load the program", async () => {
  const host = await serve();
  const disconnections = [() => host.close(), (page) => page.context().route("**/*.wasm*", (route) => route.abort())];
  for (const disconnect of disconnections.reverse()) {
    const page = await open({ ...stage, host }, { reducedMotion: "reduce" });
    await openScenario(page, "paxos-own-value");
    await disconnect(page);
    await choose(page, "Check");
    await button(dialog(page), "Check").click();
    await verdict(page, /is violated/);
    await page.context().close();
  }
});
