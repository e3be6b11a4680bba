// The engine for the JavaScript of other pages and for Node; see docs/javascript.md.
import start from "./consensus-playground.js";

const program = new URL("./consensus-playground_bg.wasm", import.meta.url);
// In Node, `fetch` cannot read a file. An import of "node:fs" would trouble bundlers.
const files = program.protocol === "file:" && globalThis.process?.getBuiltinModule?.("node:fs");
await start({ module_or_path: files ? files.readFileSync(program) : program });

export { Run, check, engine, linearize, list } from "./consensus-playground.js";
