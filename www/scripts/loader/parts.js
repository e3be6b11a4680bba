// Joins the parts into which `tools/bundler/split/` has cut the Rust program.
import { PART } from "./names.mjs";

/**
 * Compiles a part, given its number.
 * @typedef {object} PartSource
 * @property {(part: number) => Promise<WebAssembly.Module>} compile
 * @property {(part: number) => WebAssembly.Module} compileBlocking
 */

/** A running program. `src/browser/platform/parts.rs` calls its methods. It sends the event `added` for each part. */
export class Parts extends EventTarget {
  #source;
  /** @type {WebAssembly.Module[]} The parts that have been added, in their order. */
  #modules = [];
  /** @type {Promise<WebAssembly.Module>[]} */
  #downloads = [];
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
    for (const module of others) this.#add(module);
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
      const next = this.#modules.length;
      const module = await (this.#downloads[next] ??= this.#source.compile(next).finally(() => delete this.#downloads[next]));
      if (!this.has(next)) this.#add(module);
    }
  }

  /**
   * Does the same as `tryLoad`, for a function that is called before its part has arrived.
   * @param {number} part
   */
  loadBlocking(part) {
    while (!this.has(part)) this.#add(this.#source.compileBlocking(this.#modules.length));
  }

  /** Returns all parts, for a worker. */
  modules() {
    this.loadBlocking(PART.rest);
    return this.#modules;
  }

  /** @param {WebAssembly.Module} module */
  #add(module) {
    // The instance writes its functions into the first part's table.
    Object.assign(this.#exports, new WebAssembly.Instance(module, { earlier: this.#exports }).exports);
    this.#modules.push(module);
    this.dispatchEvent(new Event("added"));
  }
}
