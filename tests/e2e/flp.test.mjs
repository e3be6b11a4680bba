// The FLP screen with real programs. `tests/integration/flp/` tests its searches.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { assertAccessible, assertQuiet, button, eventually, loaded, open, says, setUp } from "./lib.mjs";
import { elements, visit } from "./notes.mjs";
import { describeVisits } from "./shared-page.mjs";
import { code, editor, write } from "./workbench.mjs";

const pages = {};
const stage = await setUp({ pages });
after(() => stage.tearDown());

/** Rounds of two phases, as in Ben-Or without a coin. It is safe until it gives up in round 4, some forty steps into a run. */
const LAST_ROUND = `protocol({
  problem: "consensus", restarts: false, messages: { Report: "store", Propose: "stored", Decided: "confirm" },
  start: () => ({ round: 1, phase: "Report", inbox: [], decided: false }),
  onRequest: (state, value, ctx) => ctx.send(ctx.nodes, { type: "Report", round: 1, value }),
  onMessage(state, from, message, ctx) {
    const decide = (value) => { state.decided = true; ctx.deliver(value); ctx.send(ctx.others, { type: "Decided", value }); };
    const enter = (type, value) => { state.phase = type; ctx.send(ctx.nodes, { type, round: state.round, value }); };
    if (state.decided) return;
    if (message.type === "Decided") return decide(message.value);
    state.inbox = [...state.inbox, message].filter(({ round }) => round >= state.round);
    const [one, other] = state.inbox.filter(({ round, type }) => round === state.round && type === state.phase).map(({ value }) => value);
    if (other === undefined) return;
    if (state.phase === "Report") return enter("Propose", one === other ? one : null);
    if ((one && other) || state.round === 4) return decide(one ?? other ?? "red");
    state.round += 1;
    enter("Report", one ?? other ?? "red");
  },
});`;

const link = (page, name) => page.getByRole("link", { name, exact: true });
const status = (page) => page.locator(".flp-status");

describeVisits("the FLP screen", stage, {}, (visit) => {
  visit("on a phone, the oldest message alone settles Paxos, and the tree leads back to a choice that the scheduler saves", { address: "?page=flp&show=play", viewport: { width: 390, height: 700 } }, async (page) => {
    await says(status(page), /^Both colours are possible\./);
    await loaded(page);
    while (/red or blue$/.test(await page.locator(".flp-oldest").innerText())) {
      await page.locator(".flp-oldest").click();
      await loaded(page);
    }
    await page.locator(".flp-oldest").click();
    await says(status(page), /^Now possible: only blue\./);
    await page.locator(".flp-tree button.flp-taken").nth(-2).click();
    await says(page.locator(".flp-oldest"), /^Accept.*only blue$/s);
    await button(page, "Let the FLP scheduler move").click();
    await says(page.locator(".flp-oldest"), /^Accept.*red or blue$/s);
    await loaded(page);
    await assertAccessible(page);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  });

  visit("each offered protocol gives up a guarantee, and so does one that is edited in Build", "?page=flp", async (page) => {
    await says(status(page), /gives up agreement\.\s*n0 decides red and n2 decides blue, with six messages/);
    await button(page, "Back").click();
    await says(page.locator(".flp-narration"), /^Step 1: n\d times out/);
    await assertAccessible(page);
    for (const [name, result] of [
      ["Always red", /gives up validity/],
      ["Ben-Or", /outside the theorem/],
      ["Paxos", /No node crashes.*Not proved/s],
      ["Ask a coordinator", /n0 crashes, and no node ever decides\. Proved/],
      ["Wait for everyone", /n0 crashes, and no node ever decides\. Proved/],
    ]) {
      await link(page, name).click();
      await says(status(page), result);
    }

    await button(page, "Edit").click();
    await eventually(async () => assert.match(await code(page), /title: "Wait for everyone"/));
    await write(page, LAST_ROUND);
    await button(page, "Try to beat FLP").click();
    await says(status(page), /gives up agreement/);
    await link(page, "Open this run").click();
    await editor(page).waitFor();
    await page.locator(".bench-run h2").waitFor();
  });
});

test("each picture embeds, and prints as the still that the native tests have drawn", async () => {
  const names = ["starts", "orders", "detour"];
  const body = names.map((name) => `<consensus-playground link="?page=flp&amp;show=${name}"></consensus-playground>`).join("");
  pages["/notes.html"] = `<!doctype html><title>notes</title><link rel="icon" href="data:,"><script src="${stage.host.url}embed.js"></script>${body}`;
  const page = await open(stage, { url: `${stage.host.origin}/notes.html` });
  for (const [index, name] of names.entries()) {
    const element = elements(page).nth(index);
    await (await visit(element)).locator(`[data-lemma=${name}] figcaption`).waitFor();
    const printed = await element.locator(".box img[src]").getAttribute("src");
    const still = readFileSync(new URL(`../../examples/mdbook/src/figures/${name}.svg`, import.meta.url), "utf8");
    assert.equal(decodeURIComponent(printed.slice(printed.indexOf(",") + 1)), still.replaceAll("\r\n", "\n"));
  }
  assertQuiet(page);
  await page.context().close();
});
