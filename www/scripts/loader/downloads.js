// Downloads the later parts of the program. After a failure the run goes on, and the visitor can try again.
import { Outdated } from "./deployment.js";
import { PART } from "./names.mjs";

/** @import { PartSource } from "./parts.js" */

/**
 * Returns a source that asks the visitor to retry until a download succeeds. During a download, the root element has the
 * attribute `data-loading`.
 * @param {PartSource} source
 * @returns {PartSource & {complete: Promise<void>}}
 */
export function withRetries(source) {
  let markComplete = () => {};
  const root = document.documentElement;
  return {
    complete: new Promise((resolve) => (markComplete = resolve)),

    async compile(part) {
      for (;;) {
        root.toggleAttribute("data-loading", true);
        try {
          const module = await source.compile(part).finally(() => root.removeAttribute("data-loading"));
          if (part === PART.rest) markComplete();
          return module;
        } catch (error) {
          await offerRetry(error);
        }
      }
    },

    compileBlocking(part) {
      for (;;) {
        try {
          return source.compileBlocking(part);
        } catch (error) {
          // The program is in the middle of a call, so only a native dialog can wait. If this throws, the page links to the run.
          if (error instanceof Outdated || !confirm(`${describe(error)} Try again?`)) throw error;
        }
      }
    },
  };
}

/** @param {unknown} error */
function describe(error) {
  if (error instanceof Outdated) return error.message;
  return `A part of the playground is missing. ${error instanceof Error ? error.message : ""}`;
}

/**
 * Shows the failure, and resolves when the visitor asks for another attempt or comes back online.
 * @param {unknown} error
 */
async function offerRetry(error) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: error instanceof Outdated ? "Reload" : "Try again" });
  const notice = Object.assign(document.createElement("p"), { className: "not-loaded" });
  notice.setAttribute("role", "alert");
  notice.append(describe(error), " ", button);
  document.body.prepend(notice);
  await new Promise((resolve) => {
    // The page writes its run into the address as it unloads.
    button.onclick = error instanceof Outdated ? () => location.reload() : resolve;
    addEventListener("online", resolve, { once: true });
  });
  notice.remove();
}
