// The entry of the package, for Node and for bundlers. A static host serves `site/playground.js`, which exports the same.
import start from "./site/consensus-playground.js";

// Bundlers recognise this form of an address, and copy the file.
await start({ module_or_path: await content(new URL("./site/consensus-playground_bg.wasm", import.meta.url)) });

export { Run, check, engine, grade, gradeClass, handout, linearize, list, namedFiles } from "./site/consensus-playground.js";
export { Trial, allowCode, codeOf, describeCode, linkOfCode, readExercise, readSubmission, readSubmissions, useInterpreter } from "./site/consensus-playground.js";

/** @param {URL} address */
function content(address) {
  // In Node, `fetch` cannot read a file. An import of "node:fs" would trouble bundlers.
  return address.protocol === "file:" ? globalThis.process.getBuiltinModule("node:fs").readFileSync(address) : fetch(address);
}
