// Joins the parts into which `tools/bundler/split/` has cut the Rust program.
import { PART_FILES } from "./names.mjs";

/**
 * Compiles a part, given its number.
 * @typedef {object} PartSource
 * @property {(part: number) => Promise<WebAssembly.Module>} compile
 */

/** A running program. `src/browser/platform/parts.rs` calls its methods. It sends the event `added` for each part. */
export class Parts extends EventTarget {
  #source;
  /** @type {WebAssembly.Module[]} The parts that have been added, in their order. */
  #modules = [];
  /** @type {Promise<void> | undefined} The part that is on its way. */
  #download;
  /** @type {WebAssembly.Exports} */
  #exports = {};

  /** @param {PartSource} source */
  constructor(source) {
    super();
    this.#source = source;
  }

  /**
   * Starts the program with its first part, or its first few.
   * @param {{default(options: {module_or_path: WebAssembly.Module}): Promise<WebAssembly.Exports>}} bindings
   * @param {WebAssembly.Module[]} modules
   */
  async start(bindings, [first, ...others]) {
    Reflect.set(globalThis, "playgroundParts", this);
    this.#modules = [first];
    Object.assign(this.#exports, await bindings.default({ module_or_path: first }));
    for (const module of others) await this.#add(module);
    // The splitter has deferred the start, because another part can be added only once these exports are known.
    const { deferredStart } = this.#exports;
    if (typeof deferredStart === "function") deferredStart();
  }

  /** @param {number} part */
  has(part) {
    return part < this.#modules.length;
  }

  /**
   * Adds a part and the earlier ones. They are downloaded in turn, so that an earlier one gets the whole bandwidth.
   * Rejects if a download fails; the next call tries again.
   * @param {number} part
   */
  async tryLoad(part) {
    while (!this.has(part)) {
      await (this.#download ??= this.#source
        .compile(this.#modules.length)
        .then((module) => this.#add(module))
        .finally(() => (this.#download = undefined)));
    }
  }

  /**
   * Throws, because the program has called a function of a part that has not arrived. The program cannot continue after that.
   * @param {number} part
   */
  requirePart(part) {
    if (!this.has(part)) throw new Error(`${PART_FILES[part]} has not arrived yet.`);
  }

  /** Returns the parts that have arrived, for a worker. */
  modules() {
    return this.#modules;
  }

  /** @param {WebAssembly.Module} module */
  async #add(module) {
    // The instance writes its functions into the first part's table, and its static data into the memory.
    const { exports } = await WebAssembly.instantiate(module, { earlier: this.#exports });
    Object.assign(this.#exports, exports);
    this.#modules.push(module);
    this.dispatchEvent(new Event("added"));
  }
}
