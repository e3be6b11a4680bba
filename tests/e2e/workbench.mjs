// What the tests and the benchmark of the workbench share.
import { button, drawn, open } from "./lib.mjs";

/**
 * Returns a protocol in which each node decides the first value that it hears of. `extra` becomes line 9, in `onMessage`.
 * With `leader`, only n0 passes a value on, once, and the protocol is safe as long as n0 does not restart.
 */
export const program = ({ extra = "", leader = false } = {}) => `protocol({
  problem: "consensus", promises: ["Agreement"], restarts: false, messages: { Decide: "confirm" },
  start() { return { asked: false, done: false }; },
  onRequest(state, command, ctx) {
    if (${leader ? "ctx.me === 0 && " : ""}!state.asked) for (const node of ctx.nodes) ctx.send(node, { type: "Decide", command });
    state.asked = true;
  },
  onMessage(state, from, message, ctx) {
    ${extra}
    if (!state.done) ctx.deliver(message.command);
    state.done = true;
  },
});`;

export const editor = (page) => page.getByRole("textbox", { name: "The protocol, in JavaScript" });

/** Opens the page and waits for the editor. */
export async function openWorkbench(stage, { address = "?workbench", ...options } = {}) {
  const page = await open(stage, { address, ...options });
  await editor(page).waitFor();
  return page;
}

/** Returns the code in the editor, which shows all lines of a short program. */
export const code = async (page) => (await editor(page).locator(".cm-line").allTextContents()).join("\n");

/** Types a program in place of the one in the editor. */
export async function write(page, text) {
  await editor(page).focus();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

/** Returns the address that *Share* gives, from its `?` on. */
export async function shared(page) {
  await button(page, "Share").click();
  const { search, hash } = new URL(await page.getByRole("dialog").getByRole("textbox").first().inputValue());
  await page.keyboard.press("Escape");
  await drawn(page);
  return { search, hash };
}
