// Downloads the later parts of the program. After a failure the run goes on, and the visitor can try again.
import { Outdated } from "./deployment.js";
import { Parts } from "./parts.js";

/** The parts of a page. During a download, the root element has the attribute `data-loading`. */
export class PageParts extends Parts {
  /** @type {Promise<void> | undefined} Resolves when the notice of a failure is removed. */
  #notice;

  /** @param {import("./parts.js").PartSource} source */
  constructor({ compile, compileBlocking }) {
    const setLoading = (/** @type {boolean} */ isLoading) => document.documentElement.toggleAttribute("data-loading", isLoading);
    super({
      compile(part) {
        setLoading(true);
        return compile(part).finally(() => setLoading(false));
      },
      compileBlocking,
    });
  }

  /**
   * Loads a part, and offers a retry after each failure.
   * @param {number} part
   */
  async load(part) {
    while (!this.has(part)) await this.tryLoad(part).catch((error) => (this.#notice ??= this.#offerRetry(error)));
  }

  /**
   * @override
   * @param {number} part
   */
  loadBlocking(part) {
    while (!this.has(part)) {
      try {
        super.loadBlocking(part);
      } catch (error) {
        // The program is in the middle of a call, so only a native dialog can wait. If this throws, the page links to the run.
        if (error instanceof Outdated || !confirm(`${describe(error)} Try again?`)) throw error;
      }
    }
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
    document.body.prepend(notice);
    await new Promise((resolve) => {
      // The page writes its run into the address as it unloads.
      button.onclick = isOutdated ? () => location.reload() : resolve;
      window.addEventListener("online", resolve, { once: true });
      this.addEventListener("added", resolve, { once: true });
    });
    notice.remove();
    this.#notice = undefined;
  }
}

/** @param {unknown} error */
function describe(error) {
  if (error instanceof Outdated) return error.message;
  return `A part of the playground is missing. ${error instanceof Error ? error.message : ""}`;
}
