// Downloads the later parts of the program. After a failure the run goes on, and the visitor can try again.
import { Outdated } from "./deployment.js";
import { PART } from "./names.mjs";
import { showNotice } from "./notice.js";
import { Parts } from "./parts.js";

/**
 * The parts of a page. During a download, the root element has the attribute `data-loading`. They send the event `stopped` if the
 * program calls a function that has not arrived.
 */
export class PageParts extends Parts {
  /** @type {Promise<void> | undefined} Resolves when the notice of a failure is removed. */
  #notice;
  /** Whether the program has called a function that had not arrived, and cannot continue. */
  isStopped = false;
  /** The number of calls of `tryLoad` that are under way. */
  #loads = 0;

  /** @param {import("./parts.js").PartSource} source */
  constructor(source) {
    super(source);
    // A stopped program fails again in each of its timers. These listeners precede its own, which would report a crash.
    for (const type of ["error", "unhandledrejection", "pagehide"]) addEventListener(type, (event) => this.isStopped && stop(event), true);
  }

  /**
   * @override
   * @param {number} part
   */
  async tryLoad(part) {
    this.#loads += 1;
    document.documentElement.toggleAttribute("data-loading", true);
    try {
      await super.tryLoad(part);
    } finally {
      this.#loads -= 1;
      document.documentElement.toggleAttribute("data-loading", this.#loads > 0);
    }
  }

  /**
   * Loads a part, and offers a retry after each failure.
   * @param {number} part
   */
  async load(part) {
    while (!this.has(part)) await this.tryLoad(part).catch((error) => (this.#notice ??= this.#offerRetry(error)));
  }

  /**
   * WebAssembly cannot wait in the middle of a call. If the part is missing, the page therefore waits for the whole program, and
   * starts again from its address, which holds the visitor's changes.
   * @override
   * @param {number} part
   */
  requirePart(part) {
    if (!this.has(part) && !this.isStopped) {
      this.isStopped = true;
      this.dispatchEvent(new Event("stopped"));
      this.load(PART.rest).then(() => location.reload());
    }
    super.requirePart(part);
  }

  /**
   * Shows a failure until the visitor asks for another attempt or comes back online, or until the part arrives in another way.
   * @param {unknown} error
   */
  async #offerRetry(error) {
    const isOutdated = error instanceof Outdated;
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: isOutdated ? "Reload" : "Try again" });
    const notice = Object.assign(document.createElement("p"), { className: "not-loaded" });
    notice.setAttribute("role", "alert");
    notice.append(describe(error), " ", button);
    const remove = showNotice(notice);
    await new Promise((resolve) => {
      // The page writes its run into the address as it unloads.
      button.onclick = isOutdated ? () => location.reload() : resolve;
      window.addEventListener("online", resolve, { once: true });
      this.addEventListener("added", resolve, { once: true });
    });
    remove();
    this.#notice = undefined;
  }
}

/** @param {unknown} error */
function describe(error) {
  if (error instanceof Outdated) return error.message;
  return `A part of the playground is missing. ${error instanceof Error ? error.message : ""}`;
}

/**
 * Keeps an event from the page and from the browser.
 * @param {Event} event
 */
export function stop(event) {
  event.stopImmediatePropagation();
  event.preventDefault();
}
