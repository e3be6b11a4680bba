import { holdInput } from "./held-input.js";
import { source } from "./hosted.js";
import { BINDINGS } from "./names.mjs";
import { startParts } from "./parts.js";

/**
 * Starts the Rust program. A worker gets it from its page, compiled already, whole or in parts.
 * @param {Promise<WebAssembly.Module | import("./parts.js").Parts>} program
 */
export async function startProgram(program = source.program()) {
  const [bindings, module] = await Promise.all([source.load(BINDINGS), program]);
  await ("first" in module ? startParts(bindings, module) : bindings.default({ module_or_path: module }));
}

/** Starts the program of the page. A run of the opening protocol begins to play before all of the program is there. */
export async function startPageProgram() {
  const { parts } = source;
  if (!parts) return startProgram();
  // Without motion, the picture in the HTML is as good as the first part's. A frame does not play by itself either.
  if (top !== self || matchMedia("(prefers-reduced-motion: reduce)").matches) {
    return startProgram(Promise.all([parts.first(), parts.rest()]).then(([first, rest]) => ({ first, rest })));
  }
  const [bindings, first] = await Promise.all([source.load(BINDINGS), parts.first()]);
  const passOn = holdInput();
  const [add, rest] = await Promise.all([startParts(bindings, { first }, parts.restAtOnce), parts.rest()]).catch((error) => {
    // The run would play on behind the sentence about the failure.
    /** @type {HTMLElement | null} */ (document.querySelector("#play[aria-label=Pause]"))?.click();
    throw error;
  });
  add(rest);
  document.dispatchEvent(new Event("program-complete"));
  passOn();
}
