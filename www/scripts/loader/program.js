import { PageParts } from "./downloads.js";
import { lastPartForStart } from "./first-parts.js";
import { holdInput } from "./held-input.js";
import { source } from "./hosted.js";
import { BINDINGS, PART, PART_FILES } from "./names.mjs";
import { isStored } from "./offline.js";
import { Parts } from "./parts.js";

/**
 * Starts the Rust program. A worker gets it from its page, compiled already, whole or in parts.
 * @param {Promise<WebAssembly.Module | WebAssembly.Module[]>} program
 */
export async function startProgram(program = source.program()) {
  const [bindings, compiled] = await Promise.all([source.load(BINDINGS), program]);
  // On the playground's own page, the bindings already belong to a program, which may still lack a part.
  await Reflect.get(globalThis, "playgroundParts")?.tryLoad(PART.rest);
  if (!Array.isArray(compiled)) return void (await bindings.default({ module_or_path: compiled }));
  const parts = new Parts({ compile: async (part) => compiled[part] });
  await parts.start(bindings, compiled);
}

/**
 * Starts the program of the page with its first parts. The program asks for the other parts itself.
 * @param {() => void} onComplete Is called once the whole program is there.
 */
export async function startPageProgram(onComplete) {
  if (!source.parts) return startProgram().then(onComplete);
  // An embed would otherwise ask for this script only after its start.
  if (top !== self) source.load("frame.js").catch(() => {});
  const { compile } = source.parts;
  // Stored parts load quickly, so none is left for later.
  const lastPart = (await isStored(PART_FILES[PART.rest])) ? PART.rest : lastPartForStart();
  const firstParts = Array.from({ length: lastPart + 1 }, (_, part) => compile(part));
  const [bindings, ...modules] = await Promise.all([source.load(BINDINGS), ...firstParts]);
  const parts = new PageParts(source.parts);
  parts.addEventListener("added", () => parts.has(PART.rest) && onComplete());
  holdInput(parts);
  await parts.start(bindings, modules);
}
