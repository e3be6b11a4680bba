// Runs a protocol that is written in JavaScript, one handler call at a time. The engine (`addons/workbench/`) sends each call as
// JSON and validates the answer. Every call starts from the memory as it was after loading, so it depends on its input only.
import { FILE_NAME, FUEL } from "./limits.js";
import { Machine, Thrown } from "./machine.js";
import { INTERPRETER_BROKEN, NOT_ASYNCHRONOUS, OUT_OF_FUEL, TOO_DEEP } from "./sentences.js";

/**
 * @typedef {object} Interpreter
 * @property {(code: string) => string} load Replaces the program. Returns its description or `{error}`, as JSON.
 * @property {(request: string) => string} call Runs a handler. Returns its result, `{choose}` or `{error}`, as JSON.
 */

/** Sealing looks at every name in the program, which may take longer than a call. */
const SEALING_FUEL = 10 * FUEL;
/** Restoring this many bytes counts as one unit of fuel, as copying does inside the machine. */
const BYTES_PER_FUEL = 32;

/**
 * Starts an interpreter.
 * @param {BufferSource | Response | WebAssembly.Module} wasm The file `interpreter.wasm`.
 * @returns {Promise<Interpreter>}
 */
export async function createInterpreter(wasm) {
  const bytes = "arrayBuffer" in wasm ? await /** @type {Response} */ (wasm).arrayBuffer() : wasm;
  const module = bytes instanceof WebAssembly.Module ? bytes : await WebAssembly.compile(bytes);
  const machine = await Machine.start(module);
  const source = new TextDecoder().decode(WebAssembly.Module.customSections(module, "prelude")[0]);
  const prelude = machine.evaluate(source, "prelude.js");
  const [seal, handle, explain, locate] = ["seal", "handle", "explain", "locate"].map((name) =>
    machine.property(prelude, name),
  );
  const empty = machine.snapshot();
  let program = empty;

  /**
   * Runs `work` from a snapshot, and returns the JSON that it returns, parsed, or the failure.
   * @param {Uint8Array} snapshot
   * @param {() => string} work
   */
  function attempt(snapshot, work) {
    machine.restore(snapshot);
    machine.refuel(FUEL);
    try {
      const answer = JSON.parse(work());
      return machine.hasPendingJob() ? { error: { sentence: NOT_ASYNCHRONOUS } } : answer;
    } catch (error) {
      return failure(error);
    }
  }

  /**
   * Asks the prelude for the sentence and the line. After a trap the program's frames are still on the stack, so it
   * usually finds the line then, too.
   * @param {unknown} error
   */
  function failure(error) {
    const tooDeep = machine.isOutOfFrames() || (error instanceof Error && /stack|recursion/i.test(error.message));
    const limit = machine.isOutOfFuel() ? OUT_OF_FUEL : tooDeep ? TOO_DEEP : undefined;
    try {
      machine.refuel(FUEL);
      machine.liftLimits();
      const found = JSON.parse(error instanceof Thrown ? machine.call(explain, error.exception) : machine.call(locate, ""));
      const sentence = limit ?? found.sentence ?? INTERPRETER_BROKEN;
      return { error: { sentence, line: found.line }, logs: found.logs };
    } catch {
      return { error: { sentence: limit ?? INTERPRETER_BROKEN } };
    }
  }

  return {
    load(text) {
      const code = text.replace(/\r\n?/g, "\n");
      const description = attempt(empty, () => {
        machine.evaluate(code, FILE_NAME);
        machine.refuel(SEALING_FUEL);
        return machine.call(seal, code);
      });
      program = description.error ? empty : machine.snapshot();
      return JSON.stringify(description);
    },
    call(request) {
      const answer = attempt(program, () => machine.call(handle, request));
      // A call that stops at `choose` is repeated from its beginning, so its fuel counts too.
      if (!answer.error) answer.fuel = machine.usedFuel() + program.length / BYTES_PER_FUEL;
      return JSON.stringify(withSortedKeys(answer));
    },
  };
}

/**
 * Returns a copy whose keys are in one order, so that equal states have equal text.
 * @param {any} value
 * @returns {unknown}
 */
function withSortedKeys(value) {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(withSortedKeys);
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, withSortedKeys(value[key])]));
}
